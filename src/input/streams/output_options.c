/* output_options - how a command prints, and what standard output can show */
#include "input/streams/output_options.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/text.h"
#include "io/environment.h"

static bool is_locale_utf8(void)
{
	static const char *const names[] = {"LC_ALL", "LC_CTYPE", "LANG"};

	ARRAY_EACH(name, names, COUNT_OF(names)) {
		const char *locale = getenv(*name);

		if (!locale || !*locale)
			continue;
		const char *dot = strchr(locale, '.');

		return text_is_same_word(dot ? dot + 1 : locale, "utf8");
	}
	return false;
}

struct text_look look_of_output(int color)
{
	struct text_look look = {.color = color_wanted(color, stdout)};
	struct winsize size;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0) {
		look.width = size.ws_col;
		look.is_ascii = !is_locale_utf8();
	}
	return look;
}

struct text_look look_of_text(const struct output_options *set)
{
	struct text_look look = look_of_output(set->color);

	look.is_verbose = set->verbose;
	return look;
}

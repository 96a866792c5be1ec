/* manual_link - finds the page of codes in a published or an installed copy of the manual */
#include "output/check/check_report_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/path.h"
#include "base/platform.h"

#define PAGE_OF_CODES "reference/codes.md"

/* Accepts only what stays a valid URI if a path and a fragment are appended. */
static bool is_web_directory(const char *url)
{
	static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
	                              "-._~:/@!$&'()*+,;=%";
	const bool has_scheme = !strncmp(url, "https://", 8) || !strncmp(url, "http://", 7);

	return has_scheme && !url[strspn(url, allowed)];
}

/* `make install` puts the program into PREFIX/bin, and `make` at the top of the sources. */
static void add_local_page(struct strbuf *sb)
{
	static const char *const manuals[] = {"../share/doc/faultline/docs", "docs"};
	CLEANUP(free_pointer) char *program = platform_program_path();

	if (!program)
		return;
	ARRAY_EACH(manual, manuals, COUNT_OF(manuals)) {
		CLEANUP(sb_release) struct strbuf path = {0};

		sb_addn(&path, program, (size_t)(path_file_name(program) - program));
		sb_addf(&path, "%s/" PAGE_OF_CODES, *manual);
		CLEANUP(free_pointer) char *page = path_real(sb_text(&path));

		if (page) {
			sb_add_uri(sb, page);
			return;
		}
	}
}

bool sb_add_page_of_codes(struct strbuf *sb)
{
	const char *url = getenv(MANUAL_URL_VARIABLE);

	if (!url || !*url) {
		add_local_page(sb);
		return true;
	}
	if (!is_web_directory(url))
		return false;
	sb_addf(sb, "%s%s" PAGE_OF_CODES, url, url[strlen(url) - 1] == '/' ? "" : "/");
	return true;
}

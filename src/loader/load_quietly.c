/* load_quietly - loads without reporting errors, such as the names in a file for completion */
#include "loader/load_quietly.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "loader/loader.h"

/* Reads only regular files: a FIFO would block, and a terminal would wait for input. */
static bool read_regular(struct source *s, const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	struct stat st;
	const char *why;

	if (fd < 0)
		return false;
	bool ok = !fstat(fd, &st) && S_ISREG(st.st_mode) && source_read_from(s, fd, path, &why);
	close(fd);
	return ok;
}

static bool has_no_domains(const char *line, size_t len)
{
	static const char *const keys[] = {"services:", "lesson:", "exercise:", "former_names:",
	                                   "rules:", "systems:", "links:",
	                                   "domains:"};

	for (size_t i = 0; i < COUNT_OF(keys); i++)
		if (len >= strlen(keys[i]) && !memcmp(line, keys[i], strlen(keys[i])))
			return true;
	return false;
}

struct model *load_quietly(struct source *s)
{
	CLEANUP(diag_release) struct diag_list diags = {.cap = 1};
	struct model *m = NULL;

	load_model(s, &diags, &m);
	return m;
}

struct model *load_text_quietly(const char *text, size_t len)
{
	CLEANUP(source_release) struct source source;

	source_from_text(&source, "<text>", text, len);
	return load_quietly(&source);
}

/*
 * Loads a file without the sections that have no domains. This only looks at how lines start, so it
 * can break a valid file. Then it returns NULL.
 */
static struct model *load_places(const struct source *s)
{
	CLEANUP(sb_release) struct strbuf places = {0};
	size_t at = 0, len;
	bool skipping = false;

	for (const char *line; (line = source_next_line(s, &at, &len));) {
		if (len && !strchr(" \t#-", *line))
			skipping = has_no_domains(line, len);
		if (skipping)
			continue;
		sb_addn(&places, line, len);
		sb_addc(&places, '\n');
	}
	return load_text_quietly(sb_text(&places), places.len);
}

struct model *load_names(const char *path, bool only_places)
{
	CLEANUP(source_release) struct source s = {0};

	if (!read_regular(&s, path))
		return NULL;
	struct model *m = only_places ? load_places(&s) : NULL;
	return m ? m : load_quietly(&s);
}

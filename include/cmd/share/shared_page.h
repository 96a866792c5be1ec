/*
 * shared_page - the web page that `faultline share` writes
 *
 * The page is a template from the build, with the explorer in WebAssembly. This directory fills in
 * a packed model (web/shared_file.h) as struct share_options says, and can anonymize it first
 * (neutral_names.h). The page gets no YAML text, so it has none of the file's comments.
 */
#ifndef CMD_SHARE_SHARED_PAGE_H
#define CMD_SHARE_SHARED_PAGE_H

#include <string.h>

#include "input/command_input.h"
#include "input/lessons.h"

/* The options of `share`. A text is NULL if its option isn't set. */
struct share_options {
	const char *output; /* path of the page; without it, the page goes to standard output */
	const char *lesson; /* the lesson that the page opens with its questions */
	const char *title;  /* replaces the file's title */
	const char *say;    /* a message that the page shows first */
	bool rename;        /* replace names with neutral ones, and remove descriptions */
};

/*
 * Writes the page, and says on standard error what it contains. An existing file is replaced only
 * if it is empty or a web page. Returns an exit status.
 */
int shared_page_write(const struct input_request *in, const struct share_options *set,
                      struct command_input *s);

/* Returns whether the program was built with the page. */
bool shared_page_is_built(void);
/* Adds the page with the placement in `s` and its planned steps. */
void sb_add_shared_page(struct strbuf *sb, const struct command_input *s,
                        const struct input_request *in, const struct share_options *set);
/* Adds only the data that the page reads. Returns its title, which is valid as long as `arena`. */
const char *sb_add_shared_data(struct strbuf *sb, const struct command_input *s,
                               const struct input_request *in, const struct share_options *set,
                               struct arena *arena);
/* Returns whether the placement in `s` is a built-in lesson or the demo. */
static inline bool shared_page_has_builtin(const struct command_input *s)
{
	return !strcmp(s->source.name, "<demo>") || lesson_of_source(s->source.name);
}
/* Adds which names and texts of the file the page contains, without a full stop. */
void sb_add_shared_contents(struct strbuf *sb, const struct command_input *s,
                            const struct share_options *set);

#endif

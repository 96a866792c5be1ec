/* shared_page - the web page that `faultline share` writes, with the packed placement */
#ifndef CLI_SHARE_SHARED_PAGE_P_H
#define CLI_SHARE_SHARED_PAGE_P_H

#include <string.h>

#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/explore/lessons_p.h"

/* Returns whether the program was built with the page. */
bool has_shared_page(void);
/* Adds the page with the placement in `s` and its planned steps. */
void sb_add_shared_page(struct strbuf *sb, const struct command_input *s,
                        const struct options *set);
/* Adds only the data that the page reads. Returns its title, which is valid as long as `arena`. */
const char *sb_add_shared_data(struct strbuf *sb, const struct command_input *s,
                               const struct options *set, struct arena *arena);
/* Returns whether the placement in `s` is a built-in lesson or the example. */
static inline bool is_builtin_placement(const struct command_input *s)
{
	return !strcmp(s->source.name, "<example>") || lesson_of_source(s->source.name);
}
/* Adds which names and texts of the file the page contains, without a full stop. */
void sb_add_shared_contents(struct strbuf *sb, const struct command_input *s,
                            const struct options *set);

#endif

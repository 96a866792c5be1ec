/* user_preferences - finds and reads the user's config.yaml */
#include "explorer/user_preferences.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "io/user_files.h"

void user_preferences_read(struct user_preferences *p)
{
	CLEANUP(raw_preferences_release) struct raw_preferences said = {0};

	*p = (struct user_preferences){
		.path = user_file_path("XDG_CONFIG_HOME", ".config", "config.yaml"), .wants = {.theme = -1}};
	if (!p->path || (access(p->path, F_OK) != 0 && errno == ENOENT))
		return;
	p->found = true;
	if (!source_read(&p->source, p->path, &p->why))
		return;
	p->why = NULL;
	load_preferences(&p->source, &p->diags, &said);
	preferences_make(&said, &p->diags, &p->wants);
}

void sb_add_preferences_errors(struct strbuf *sb, const struct user_preferences *p)
{
	if (p->why)
		sb_addf(sb, "%s can't be read: %s", p->path, p->why);
	else if (p->diags.errors)
		sb_addf(sb, "%s has %zu %s; run 'faultline keys --check' to see %s", p->path, p->diags.errors,
		        p->diags.errors == 1 ? "mistake" : "mistakes", p->diags.errors == 1 ? "it" : "them");
}

void user_preferences_release(struct user_preferences *p)
{
	preferences_release(&p->wants);
	diag_release(&p->diags);
	source_release(&p->source);
	free(p->path);
}

/* user_preferences - finds and reads the user's config.yaml */
#ifndef EXPLORER_USER_PREFERENCES_H
#define EXPLORER_USER_PREFERENCES_H

#include "ui/ui.h"

/* The user's config.yaml: $XDG_CONFIG_HOME/faultline/config.yaml, or the same under ~/.config. */

struct user_preferences {
	char *path;               /* NULL if HOME and XDG_CONFIG_HOME are not set */
	bool found; /* the file exists */
	const char *why;          /* why it can't be read, or NULL */
	struct source source;
	struct diag_list diags;   /* errors in it; valid settings still apply */
	struct preferences wants; /* the theme, colors and keys to use */
};

/*
 * Fills `p` from the file, or with the defaults if there is none. Prints nothing: p->why says why
 * the file can't be read, and p->diags has its errors.
 */
void user_preferences_read(struct user_preferences *p);
/* Adds a sentence about errors in the file, or nothing. */
void sb_add_preferences_errors(struct strbuf *sb, const struct user_preferences *p);
void user_preferences_release(struct user_preferences *p);

#endif

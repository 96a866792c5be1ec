/* user_files - the paths of the user's configuration and journal */
#include "io/user_files.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/strbuf.h"

char *user_file_path(const char *variable, const char *usual, const char *name)
{
	const char *folder = getenv(variable), *home = getenv("HOME");
	struct strbuf path = {0};

	/* the XDG base directory specification says that relative paths must be ignored */
	if (folder && *folder == '/')
		sb_addf(&path, "%s/faultline/%s", folder, name);
	else if (home && *home == '/')
		sb_addf(&path, "%s/%s/faultline/%s", home, usual, name);
	return path.text;
}

char *user_journal_path(const char *option, const char **ret_why)
{
	const char *named = option ? option : getenv("FAULTLINE_JOURNAL");

	*ret_why = NULL;
	if (named && strcmp(named, "/dev/null") == 0)
		return NULL;
	if (named && *named)
		return xstrdup(named);
	char *usual = user_file_path("XDG_STATE_HOME", ".local/state", "journal.db");
	const char *home = getenv("HOME");
	if (usual && home && !strncmp(usual, home, strlen(home)) && access(home, F_OK) != 0) {
		/* accounts of services can have a directory that was never created */
		*ret_why = "sessions are not saved: the directory in HOME doesn't exist; use --journal FILE";
		free(usual);
		return NULL;
	}
	if (!usual)
		*ret_why = "sessions are not saved: HOME and XDG_STATE_HOME are not set; use --journal FILE";
	return usual;
}

/* open_journal - finds and opens the journal, and finds sessions in it */
#include "input/sql/open_journal.h"

#include <stdlib.h>
#include <string.h>

#include "io/error_messages.h"
#include "io/user_files.h"

struct journal *journal_open_required(const char *option, enum journal_mode mode, int *ret_status)
{
	const char *why;
	CLEANUP(free_pointer) char *path = user_journal_path(option, &why);
	struct journal *j = path ? journal_open(path, mode) : NULL;

	*ret_status = EXIT_OK;
	if (!j) {
		*ret_status = report_argument_error("%s", why ? why : "the journal is disabled");
		return NULL;
	}
	if (journal_error(j) == JOURNAL_FINE || journal_error(j) == JOURNAL_MISSING)
		return j;
	*ret_status = journal_report_error(j);
	journal_close(j);
	return NULL;
}

bool journal_parse_id(const char *text, int64_t *ret)
{
	char *end;
	long long n;

	if (*text < '1' || *text > '9' || strlen(text) > 18)
		return false;
	n = strtoll(text, &end, 10);
	*ret = n;
	return !*end;
}

int journal_find_session(struct journal *j, const char *word, int64_t *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list found = {0};
	int status = EXIT_OK;

	if (journal_parse_id(word, ret))
		return EXIT_OK;
	*ret = 0;
	if (!journal_list(j, &(struct log_filter){.text = word}, &arena, &found))
		status = journal_report_error(j);
	for (size_t i = 0; i < found.len && !*ret; i++) /* newest first */
		if (!strcmp(found.at[i].name, word))
			*ret = found.at[i].id;
	if (status == EXIT_OK && !*ret)
		status = report_argument_error("no session named '%s'; run 'faultline log' to list them",
		                               word);
	return status;
}

/* survive_option - reads the failure of `suggest --survive` */
#include "cmd/suggest/survive_option_p.h"

#include <string.h>

#include "base/text.h"
#include "cli/level_and_service_options.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define HOW_TO_WRITE "write a level such as 'az', or a failure such as '2 rack' or 'az + node'"

int report_invalid_failure(const char *failure)
{
	return report_argument_error("can't add '%s' to the 'survive' of any service; " HOW_TO_WRITE,
	                             failure);
}

int survive_option(const char *failure, const struct model *m, struct strbuf *ret)
{
	bool is_complete = false; /* the last word can end a failure */
	CLEANUP(arena_release) struct arena arena = {0};

	for (const char *at = failure + strspn(failure, " "); *at; at += strspn(at, " ")) {
		const char *word = arena_strndup(&arena, at, *at == '+' ? 1 : strcspn(at, " +"));
		const bool is_level = word[strspn(word, "0123456789")] &&
		                      !text_is_any_of(word, "+", "then", "repair");
		uint8_t level;
		const int status = is_level ? level_option(word, m, &level) : EXIT_OK;

		if (status != EXIT_OK)
			return status;
		if (text_is_any_of(word, "+", "then") != is_complete)
			return report_invalid_failure(failure);
		is_complete = is_level || !strcmp(word, "repair");
		sb_addf(ret, "%s%s", ret->len ? " " : "", is_level ? level_label(m, level) : word);
		at += strlen(word);
	}
	if (!ret->len)
		return report_argument_error("--survive is empty; " HOW_TO_WRITE);
	return is_complete ? EXIT_OK : report_invalid_failure(failure);
}

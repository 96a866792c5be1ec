/* environment_options - options from an environment variable */
#include "cmd/environment_options_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/shell_words.h"
#include "base/text.h"
#include "cli/options.h"

/* Returns whether the variable has only valid options, without files, --help and --version. */
static bool has_only_options(enum options_result result, const struct parsed_options *parsed,
                             struct strbuf *why)
{
	if (result == OPTIONS_HELP || result == OPTIONS_VERSION)
		sb_addf(why, "'--%s' is for the command line", result == OPTIONS_HELP ? "help" : "version");
	if (result == OPTIONS_OK && parsed->words.len) {
		sb_add(why, "it is for options, and ");
		sb_add_quoted(why, parsed->words.at[0], strlen(parsed->words.at[0]));
		sb_add(why, " is none");
	}
	return result == OPTIONS_OK && !parsed->words.len;
}

bool options_from_environment(const char *variable, const struct option_row *rows, void *settings,
                              struct parsed_options *parsed, struct arena *a, struct strbuf *why)
{
	const char *text = getenv(variable), *problem = NULL;
	CLEANUP(vec_release) word_list words = {0};

	if (!text || !*text)
		return true;
	sb_addf(why, "%s: ", variable);
	vec_push(&words, variable); /* in place of the program's name */
	bool ok = shell_split_words(text, a, &words, &problem);
	sb_add(why, problem ? problem : "");
	if (ok) {
		int argc = (int)words.len;

		vec_push(&words, NULL);
		parsed->source = SOURCE_ENVIRONMENT;
		ok = has_only_options(options_parse(rows, argc, (char **)words.at, settings, parsed, why),
		                      parsed, why);
	}
	if (ok)
		sb_clear(why);
	return ok;
}

/* An option of the command line, and one of the environment that doesn't apply beside it. */
static const struct { const char *option, *overrides; } contradictions[] = {
	{"select", "ignore"}, {"ignore", "select"}, {"tolerance", "quiet"},
	/* these can't be combined */
	{"after", "record"}, {"after", "new-only"}, {"new-only", "after"}, {"new-only", "record"},
	{"record", "after"}, {"record", "new-only"},
};

/* Returns the row of an option that was set there, or NULL. */
static const struct option_row *row_set_by(const struct option_row *rows, const char *name,
                                           const struct parsed_options *parsed,
                                           enum option_source source)
{
	for (size_t i = 0; rows[i].name; i++)
		if (parsed->sources[i] == source && !strcmp(rows[i].name, name))
			return &rows[i];
	return NULL;
}

void drop_overridden_options(const struct option_row *rows, void *settings,
                             struct parsed_options *parsed)
{
	for (size_t i = 0; i < COUNT_OF(contradictions); i++) {
		const struct option_row *row =
			row_set_by(rows, contradictions[i].overrides, parsed, SOURCE_ENVIRONMENT);

		if (!row || !row_set_by(rows, contradictions[i].option, parsed, SOURCE_COMMAND_LINE))
			continue;
		void *field = (char *)settings + row->offset;
		if (row->kind == OPTION_FLAG)
			*(bool *)field = false;
		else
			*(const char **)field = NULL;
		parsed->sources[row - rows] = SOURCE_NONE;
	}
}

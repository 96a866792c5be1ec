/* unknown_word - explains which command to use for words of other programs, such as "validate" */
#include "cmd/unknown_word_p.h"

#include <string.h>

#include "base/shell_words.h"
#include "cli/command.h"
#include "cmd/help/help_command_p.h"
#include "input/file_arguments.h"
#include "io/error_messages.h"
#include "io/input_file.h"

/* FILE in a line is replaced with the file that the user named. */
static const struct { const char *words, *line;
} known[] = {
	{"validate lint test verify status health doctor audit", "check FILE"},
	{"plan maintenance upgrade rollout patch restart", "batches FILE"},
	{"simulate sim play run try what-if", "whatif FILE ACTIONS..."},
	{"show view open ui tui gui start edit map tree", "FILE"},
	{"fix move repair rebalance reassign optimize", "suggest FILE"},
	{"spof single-points", "cuts FILE --failures 1"},
	{"risk risks impact rank", "worst FILE"},
	{"probability availability nines", "odds FILE"},
	{"cost costs price", "traffic FILE"},
	{"tolerance survive", "check FILE --tolerance"},
	{"query select", "sql FILE \"SELECT ...\""},
	{"monitor follow live tail", "watch -- COMMAND"},
	{"convert read load", "import FILE"},
	{"init new create generate", "import FILE -o cluster.yaml"},
	{"history sessions", "log"},
	{"learn tutorial demo", "lesson"},
	{"fail failure stop shutdown", "whatif FILE kill DOMAIN"},
	{"slowdown degrade lag", "whatif FILE slow DOMAIN 200ms"},
	{"version", "--version"},
};

/* Removes the first file from the words and returns it. Returns "FILE" if there is none. */
static const char *take_file(word_list *words)
{
	for (size_t i = 0; i < words->len; i++)
		if (input_file_has_type(words->at[i], S_IFREG)) {
			const char *file = words->at[i];

			memmove(words->at + i, words->at + i + 1, (--words->len - i) * sizeof(*words->at));
			return file;
		}
	return "FILE";
}

static void add_line(struct strbuf *sb, const char *line, const char *file)
{
	const char *at = strstr(line, "FILE");

	sb_add(sb, "faultline ");
	if (at) {
		sb_addn(sb, line, (size_t)(at - line));
		sb_add_for_bash(sb, file, '\0');
		line = at + strlen("FILE");
	}
	sb_add(sb, line);
}

/* Adds a line such as "faultline whatif FILE drain b1". */
static void add_action_line(struct strbuf *sb, const char *command, const char *file,
                            const char *action, const word_list *rest)
{
	sb_addf(sb, "faultline %s ", command);
	sb_add_for_bash(sb, file, '\0');
	sb_addf(sb, " %s", action);
	for (size_t i = 0; i < rest->len; i++) {
		sb_addc(sb, ' ');
		sb_add_for_bash(sb, rest->at[i], '\0');
	}
	sb_add(sb, rest->len ? "" : " ...");
}

int explain_unknown_word(const struct command *const *all, char *const *words)
{
	const char *word = *words, *line = NULL, *file;
	bool action = argument_is_action(word), asks = words_contain("drain kill cut isolate", word);
	CLEANUP(sb_release) struct strbuf sb = {0};
	CLEANUP(vec_release) word_list rest = {0};

	for (size_t i = 0; i < COUNT_OF(known) && !line; i++)
		line = words_contain(known[i].words, word) ? known[i].line : NULL;
	if (!line && !action && input_file_has_type(word, S_IFDIR)) {
		sb_add_for_bash(&sb, word, '\0');
		return report_argument_error(
			"'%s' is a directory; to check the files in it, run: faultline check %s", word,
			sb_text(&sb));
	}
	if (!line && !action)
		return unknown_command(all, "command or file", word);
	for (words++; *words; words++)
		vec_push(&rest, *words);
	file = take_file(&rest);
	if (action)
		add_action_line(&sb, "whatif", file, word, &rest);
	else
		add_line(&sb, line, file);
	if (asks) {
		sb_add(&sb, "; or ask whether that is safe now: ");
		add_action_line(&sb, "can", file, word, &rest);
	}
	return report_argument_error(action ? "'%s' is an action; run: %s" :
	                             "there is no command '%s'; run: %s", word, sb_text(&sb));
}

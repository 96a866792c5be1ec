/* log_command - `faultline log`, to list saved sessions, or show one step by step */
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/log/session_log.h"
#include "input/sql/open_journal.h"
#include "io/error_messages.h"

#define OWN_OPTIONS struct log_options

static const struct option_row log_option_rows[] = {
	FORMAT_ROW,
	OPTION_ROW(0, "file", OPTION_TEXT, file, .argument = "FILE",
               .help = "only sessions of this file"),
	OPTION_ROW(0, "since", OPTION_TEXT, since, .argument = "WHEN",
               .help = "only since this date (2026-11-24) or age (7d)"),
	OPTION_ROW('t', "text", OPTION_TEXT, grep, .argument = "TEXT",
               .help = "only sessions with this text in the name, file name or actions"),
	OPTION_ROW(0, "source", OPTION_FLAG, source, .help = "print the saved file of a session"),
	OPTION_ROW(0, "export", OPTION_TEXT, export, .argument = "FILE.yaml",
               .help = "export a session as a scenario with its placement; '-' prints only "
                       "the scenario, to append to the placement"),
	OPTION_ROW(0, "delete", OPTION_TEXT, remove, .argument = "ID", .help = "delete a session"),
	OPTION_ROW(0, "prune", OPTION_TEXT, prune, .argument = "AGE",
               .help = "delete sessions and recorded checks older than this, such as 90d"),
	JOURNAL_ROW(journal),
	OPTIONS_END,
};

static int check_arguments(const struct input_request *in, const struct log_options *set)
{
	bool about_one = set->source || set->export, forgets = set->remove || set->prune;

	if (in->nwords > 1)
		return report_usage_error("log takes at most one session id or name");
	if (about_one && !in->nwords)
		return report_usage_error(
			"--source and --export are about one session: give its number");
	if (forgets && (in->nwords || about_one || (set->remove && set->prune)))
		return report_usage_error("--delete and --prune can't be combined with other options");
	return EXIT_OK;
}

static int run_log(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct log_options *set = call->options;
	int status = check_arguments(in, set);
	struct journal *j;

	if (status != EXIT_OK)
		return status;
	j = journal_open_required(set->journal,
	                          set->remove || set->prune ? JOURNAL_WRITE : JOURNAL_READ, &status);
	if (j)
		status = session_log_run(in, set, j);
	journal_close(j);
	return status;
}

const struct command log_command = {
	.name = "log",
	.topic = TOPIC_SESSIONS,
	.arguments = "[ID]",
	.summary = "list saved sessions, or show one step by step",
	.examples = "  faultline log\n"
				"  faultline log 3\n",
	.about =
		"Without ID, lists the saved sessions of the explorer, newest first. With ID (a number or\n"
		"name), shows the session as one 'faultline whatif' command, its steps, and changes to the\n"
		"file since then.\n\n"
		"Sessions are stored in $XDG_STATE_HOME/faultline/journal.db (by default under\n"
		"~/.local/state), or in the file named by FAULTLINE_JOURNAL or --journal. Use /dev/null to\n"
		"disable saving. Only you can read the journal, and several programs can use it at once.\n"
		"A session includes the text of its files up to 64 MiB, and your edits of the placement.\n"
		"Lessons and live clusters are not saved.\n\n"
		"A newer version upgrades the journal and keeps a copy of the old one beside it. To go\n"
		"back to an older version, pass that copy with --journal.\n",
	.options = log_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_log,
};

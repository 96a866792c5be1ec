/* log_command - `faultline log`, to list saved sessions, or show one step by step */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/path.h"
#include "base/prose.h"
#include "base/timestamp.h"
#include "cli/command_p.h"
#include "cli/open_journal_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/input_file.h"
#include "io/output_file.h"
#include "io/text_output.h"
#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "model/model.h"
#include "output/log/log_report.h"
#include "sql/journal/saved_file.h"
#include "yaml/quoting.h"

static const struct option_row log_options[] = {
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
	JOURNAL_ROWS,
	OPTIONS_END,
};

static int list(const struct invocation *in, struct journal *j)
{
	bool missing = journal_error(j) == JOURNAL_MISSING;
	struct log_filter filter = {.file = in->set.file, .text = in->set.grep};
	CLEANUP(free_pointer) char *path = in->set.file ? path_real(in->set.file) : NULL;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list all = {0};
	int status = EXIT_OK;

	filter.path = path;
	if (in->set.since && !timestamp_parse(in->set.since, &filter.since))
		status = report_usage_error("--since is a day (2026-11-24) or an age (7d), not '%s'",
		                            in->set.since);
	else if (!missing && !journal_list(j, &filter, &arena, &all))
		status = report_journal_error(j);
	else
		log_print_sessions(result_output(), (enum format)in->set.format, &all);
	return status;
}

/* ---- export as a scenario ---- */

static int write_new(const char *path, const struct strbuf *text)
{
	return output_file_write_new(path, text) ? EXIT_OK : report_write_error(path, errno);
}

/* Adds the path of a file relative to a directory, such as "../cluster.yaml". Both are real. */
static void add_relative_path(struct strbuf *sb, const char *path, const char *folder)
{
	CLEANUP(sb_release) struct strbuf from = {0};
	size_t same = 0;

	sb_addf(&from, "%s%s", folder, strcmp(folder, "/") ? "/" : "");
	for (size_t i = 0; path[i] && path[i] == sb_text(&from)[i]; i++)
		same = path[i] == '/' ? i + 1 : same;
	for (const char *at = sb_text(&from) + same; (at = strchr(at, '/')); at++)
		sb_add(sb, "../");
	sb_add(sb, path + same);
}

/* Returns whether a placement file is valid. Otherwise, adds the first reason. */
static bool is_valid(const char *path, struct strbuf *ret_why)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(source_release) struct source source = {0};
	struct model *m = NULL;
	const char *why = "it is invalid";

	if (input_file_read(&source, path, &why))
		load_model(&source, &diags, &m);
	if (m) {
		model_free(m);
		return true;
	}
	for (size_t i = diags.all.len; i--;)
		if (diags.all.at[i].severity == SEVERITY_ERROR)
			why = diags.all.at[i].message;
	sb_add(ret_why, why);
	return false;
}

/* Adds the saved placement, with the scenario before those that it has. */
static void add_saved_placement(struct strbuf *sb, const struct saved_session *e,
                                const struct strbuf *scenario)
{
	const char *key = strstr(e->text, "\nscenarios:"), *rest = key ? strchr(key + 1, '\n') : NULL;
	const char *value = key ? key + strlen("\nscenarios:") : "";

	/* scenarios in the line of the key, or with another indentation, can't be continued */
	if (key && (!rest || !strchr("#\r\n", value[strspn(value, " ")]) || strspn(rest + 1, " ") > 2))
		return;
	sb_addn(sb, e->text, rest ? (size_t)(key - e->text) : e->len);
	sb_addf(sb, "\n%s%s", sb_text(scenario), rest ? rest + 1 : "");
}

/*
 * Writes a file that includes the placement file, or without one has the saved placement. Writes
 * only the scenario if that isn't valid.
 */
static int export_to_file(const char *path, const struct saved_session *e,
                          const struct strbuf *scenario)
{
	CLEANUP(free_pointer) char *folder = path_directory(path);
	CLEANUP(free_pointer)
	char *placement = saved_file_is_placement(e) ? path_real(e->about.path) : NULL;
	CLEANUP(sb_release) struct strbuf text = {0}, include = {0}, why = {0}, command = {0};

	if (folder && placement) {
		add_relative_path(&include, placement, folder);
		sb_add(&text, "faultline: 1\ninclude: ");
		sb_add_yaml(&text, sb_text(&include));
		sb_addf(&text, "\n\n%s", sb_text(scenario));
	} else if (e->text && !e->ninclusions) {
		add_saved_placement(&text, e, scenario);
	}
	if (text.len) {
		int status = write_new(path, &text);
		if (status != EXIT_OK)
			return status;
		if (is_valid(path, &why)) {
			sb_add_command(&command, "faultline", path, "");
			print_note("to run the scenario, press 'o' in: %s", sb_text(&command));
			return EXIT_OK;
		}
		unlink(path);
	} else {
		sb_add(&why, e->text && !e->ninclusions ? "the saved placement has scenarios already" :
		                                          "the placement file doesn't exist");
	}
	int status = write_new(path, scenario);
	if (status == EXIT_OK)
		print_note("the file has only the scenario, to append to a placement file: %s",
		           sb_text(&why));
	return status;
}

static bool is_valid_text(const struct strbuf *text)
{
	struct model *m = load_text_quietly(sb_text(text), text->len);
	bool is_valid = m != NULL;

	model_free(m);
	return is_valid;
}

/* Prints the scenario, and warns if it would break the saved placement at its end. */
static void print_scenario(const struct saved_session *e, const struct strbuf *scenario)
{
	CLEANUP(sb_release) struct strbuf file = {0};

	printf("\n%s", sb_text(scenario)); /* the placement may not end with a newline */
	if (!e->text)
		return;
	sb_addn(&file, e->text, e->len);
	if (!is_valid_text(&file)) /* for example, because it includes other files */
		return;
	sb_addf(&file, "\n%s", sb_text(scenario));
	if (!is_valid_text(&file))
		print_note("the placement isn't valid with this text at its end, for example because it "
		           "has 'scenarios' already; merge them by hand, or use --export FILE.yaml");
}

static int export(const struct invocation *in, const struct saved_session *e)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	int status = EXIT_OK;

	if (e->about.nsteps == e->about.nundone)
		return report_argument_error("session %lld has no steps to export", (long long)e->about.id);
	sb_add_scenario(&text, e);
	if (strcmp(in->set.export, "-") == 0)
		print_scenario(e, &text);
	else
		status = export_to_file(in->set.export, e, &text);
	return status;
}

static int show_found(const struct invocation *in, const struct saved_session *e)
{
	if (in->set.source) {
		if (!e->text)
			return report_argument_error("the file of session %lld was too large to save",
			                             (long long)e->about.id);
		if (isatty(STDOUT_FILENO))
			text_output_print_clean(e->text, e->len);
		else
			fwrite(e->text, 1, e->len, stdout);
		return EXIT_OK;
	}
	if (in->set.export)
		return export(in, e);
	log_print_session(result_output(), (enum format)in->set.format, e);
	return EXIT_OK;
}

static int report_missing_session(int64_t id)
{
	return report_argument_error("no session %lld; run 'faultline log' to list them",
	                             (long long)id);
}

static int show(const struct invocation *in, struct journal *j, int64_t id)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct saved_session e;
	enum journal_found found = journal_error(j) == JOURNAL_MISSING ?
	                               JOURNAL_NO_SUCH : journal_read(j, id, &arena, &e);

	return found == JOURNAL_FOUND   ? show_found(in, &e) :
	       found == JOURNAL_NO_SUCH ? report_missing_session(id) : report_journal_error(j);
}

/* ---- deleting ---- */

static int delete_session(const struct invocation *in, struct journal *j)
{
	int64_t id;
	bool found;

	if (!parse_id(in->set.remove, &id))
		return report_usage_error("--delete takes the number of a session, not '%s'",
		                          in->set.remove);
	if (!journal_delete(j, id, &found))
		return report_journal_error(j);
	if (!found)
		return report_missing_session(id);
	printf("session %lld deleted\n", (long long)id);
	return EXIT_OK;
}

/* ---- the command ---- */

static int check_arguments(const struct invocation *in)
{
	bool about_one = in->set.source || in->set.export, forgets = in->set.remove || in->set.prune;

	if (in->nwords > 1)
		return report_usage_error("log takes at most one session id or name");
	if (about_one && !in->nwords)
		return report_usage_error(
			"--source and --export are about one session: give its number");
	if (forgets && (in->nwords || about_one || (in->set.remove && in->set.prune)))
		return report_usage_error("--delete and --prune can't be combined with other options");
	return EXIT_OK;
}

static int answer(const struct invocation *in, struct journal *j)
{
	int64_t id;

	if (in->set.remove)
		return delete_session(in, j);
	if (in->set.prune) {
		CLEANUP(sb_release) struct strbuf text = {0};
		struct pruned pruned;
		const char *why;
		duration age;

		if (!duration_parse(in->set.prune, &age, &why))
			return report_usage_error("--prune takes an age, like 90d: %s", why);
		if (!journal_prune(j, timestamp_now() - age / 1000, &pruned))
			return report_journal_error(j);
		sb_add_count(&text, pruned.sessions, "session", "sessions");
		sb_add(&text, " and ");
		sb_add_count(&text, pruned.checks, "check", "checks");
		printf("%s %s deleted\n", sb_text(&text),
		       pruned.sessions + pruned.checks == 1 ? "is" : "are");
		return EXIT_OK;
	}
	if (!in->nwords)
		return list(in, j);
	int status = find_session(j, in->words[0], &id);
	return status == EXIT_OK ? show(in, j, id) : status;
}

static int run(const struct invocation *in)
{
	int status = check_arguments(in);
	struct journal *j;

	if (status != EXIT_OK)
		return status;
	j = open_needed_journal(in, in->set.remove || in->set.prune ? JOURNAL_WRITE : JOURNAL_READ,
	                        &status);
	if (j)
		status = answer(in, j);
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
	.options = log_options,
	.run = run,
};

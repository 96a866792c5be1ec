/* session_log - runs `log`: lists, shows, exports and deletes saved sessions */
#include "cmd/log/session_log.h"

#include <stdio.h>
#include <unistd.h>

#include "base/path.h"
#include "base/prose.h"
#include "base/timestamp.h"
#include "cmd/log/export_scenario_p.h"
#include "cmd/log/session_placement_p.h"
#include "input/sql/open_journal.h"
#include "io/error_messages.h"
#include "io/text_output.h"
#include "loader/load_quietly.h"
#include "model/model.h"
#include "output/log/log_report.h"
#include "session/old_replace.h"
#include "sql/journal/saved_file.h"

static int list(const struct input_request *in, const struct log_options *set, struct journal *j)
{
	bool missing = journal_error(j) == JOURNAL_MISSING;
	struct log_filter filter = {.file = set->file, .text = set->grep};
	CLEANUP(free_pointer) char *path = set->file ? path_real(set->file) : NULL;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list all = {0};
	int status = EXIT_OK;

	filter.path = path;
	if (set->since && !timestamp_parse(set->since, &filter.since))
		status = report_usage_error("--since is a day (2026-11-24) or an age (7d), not '%s'",
		                            set->since);
	else if (!missing && !journal_list(j, &filter, &arena, &all))
		status = journal_report_error(j);
	else
		log_print_sessions(result_output(), (enum format)in->output.format, &all);
	return status;
}

static int print_source(const struct saved_session *e)
{
	if (!e->text)
		return report_argument_error("the file of session %lld was too large to save",
		                             (long long)e->about.id);
	if (isatty(STDOUT_FILENO))
		text_output_print_clean(e->text, e->len);
	else
		fwrite(e->text, 1, e->len, stdout);
	if (e->tried)
		print_note("this is the file before the session's edits; --export FILE.yaml has them");
	return EXIT_OK;
}

static int show_found(const struct input_request *in, const struct log_options *set,
                      const struct saved_session *e)
{
	CLEANUP(arena_release) struct arena arena = {0};
	int status = EXIT_OK;

	if (set->source)
		return print_source(e);
	struct session_placement placement = find_session_placement(e, &arena);

	if (set->export)
		status = export_scenario(set->export, e, &placement);
	else
		log_print_session(result_output(), (enum format)in->output.format, e, &placement);
	vec_free(&placement.edits);
	return status;
}

static int report_missing_session(int64_t id)
{
	return report_argument_error("no session %lld; run 'faultline log' to list them",
	                             (long long)id);
}

/* The command and the scenario that repeat an old session must have its results. */
static void translate_old_steps(struct saved_session *e, struct arena *arena)
{
	CLEANUP(source_release) struct source source = {0};
	struct model *m = NULL;
	const char *problem;

	if (!old_replace_occurs_in(e))
		return;
	if (e->text)
		source_from_text(&source, e->about.file, e->text, e->len);
	if (e->text && saved_file_add_inclusions(&source, e, &problem))
		m = load_quietly(&source);
	if (m)
		old_replace_translate_session(e, m, arena);
	else
		print_note("when this session was saved, 'replace' didn't wipe running machines");
	model_free(m);
}

static int show(const struct input_request *in, const struct log_options *set, struct journal *j,
                int64_t id)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct saved_session e;
	enum journal_found found = journal_error(j) == JOURNAL_MISSING ?
	                               JOURNAL_NO_SUCH : journal_read(j, id, &arena, &e);

	if (found == JOURNAL_FOUND)
		translate_old_steps(&e, &arena);
	return found == JOURNAL_FOUND   ? show_found(in, set, &e) :
	       found == JOURNAL_NO_SUCH ? report_missing_session(id) :
	                                  journal_report_error(j);
}

/* ---- deleting ---- */

static int delete_session(const struct log_options *set, struct journal *j)
{
	int64_t id;
	bool found;

	if (!journal_parse_id(set->remove, &id))
		return report_usage_error("--delete takes the number of a session, not '%s'", set->remove);
	if (!journal_delete(j, id, &found))
		return journal_report_error(j);
	if (!found)
		return report_missing_session(id);
	printf("session %lld deleted\n", (long long)id);
	return EXIT_OK;
}

int session_log_run(const struct input_request *in, const struct log_options *set,
                    struct journal *j)
{
	int64_t id;

	if (set->remove)
		return delete_session(set, j);
	if (set->prune) {
		CLEANUP(sb_release) struct strbuf text = {0};
		struct pruned pruned;
		const char *why;
		duration age;

		if (!duration_parse(set->prune, &age, &why))
			return report_usage_error("--prune takes an age, like 90d: %s", why);
		if (!journal_prune(j, timestamp_now() - age / 1000, &pruned))
			return journal_report_error(j);
		sb_add_count(&text, pruned.sessions, "session", "sessions");
		sb_add(&text, " and ");
		sb_add_count(&text, pruned.checks, "check", "checks");
		printf("%s %s deleted\n", sb_text(&text),
		       pruned.sessions + pruned.checks == 1 ? "is" : "are");
		return EXIT_OK;
	}
	if (!in->nwords)
		return list(in, set, j);
	int status = journal_find_session(j, in->words[0], &id);
	return status == EXIT_OK ? show(in, set, j, id) : status;
}

/* log_report - saved sessions as text, JSON and YAML */
#include <stdio.h>
#include <string.h>

#include "base/path.h"
#include "base/prose.h"
#include "base/text.h"
#include "base/timestamp.h"
#include "engine/outcome.h"
#include "model/scenario.h"
#include "output/json.h"
#include "output/log/file_changes.h"
#include "output/log/log_report.h"
#include "words/phrases.h"
#include "words/vocabulary.h"
#include "yaml/quoting.h"

/* Adds text such as "2 steps, 1 undone". */
static void sb_add_steps(struct strbuf *sb, const struct session_info *e)
{
	sb_add_count(sb, e->nsteps, "step", "steps");
	if (e->nundone)
		sb_addf(sb, ", %u undone", e->nundone);
}

/* ---- list of sessions ---- */

static void json_time(struct json *j, const char *key, int64_t ms)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_utc(&text, ms);
	json_text(j, key, sb_text(&text));
}

static void json_about(struct json *j, const struct session_info *e)
{
	json_add(j, "id: %jd, name: ?%s, file: %s, path: ?%s, sha256: %s", (intmax_t)e->id,
	         *e->name ? e->name : NULL, e->file, *e->path ? e->path : NULL, e->hash);
	json_time(j, "began", e->began);
	json_time(j, "last", e->last);
}

static void sessions_json(FILE *out, const session_list *all)
{
	struct json j = json_report(out, NULL);

	json_open_array(&j, "explorations");
	for (size_t i = 0; i < all->len; i++) {
		json_open_object(&j, NULL);
		json_about(&j, &all->at[i]);
		json_add(&j, "steps: %u, undone: %u}", all->at[i].nsteps, all->at[i].nundone);
	}
	json_end(&j);
}

static void sessions_text(FILE *out, const session_list *all)
{
	if (!all->len) {
		fputs("no saved sessions\n", out);
		return;
	}
	VEC_EACH(e, all) {
		CLEANUP(sb_release) struct strbuf line = {0}, steps = {0};

		sb_add_steps(&steps, e);
		sb_addf(&line, "%5lld  ", (long long)e->id);
		sb_add_timestamp(&line, e->last);
		sb_addf(&line, "  %-18s ", sb_text(&steps));
		sb_add_clean(&line, e->file, strlen(e->file));
		if (*e->name) {
			sb_add(&line, "  ");
			sb_add_quoted(&line, e->name, strlen(e->name));
		}
		fprintf(out, "%s\n", sb_text(&line));
	}
}

/* ---- one session ---- */

#define PLAIN_CHARACTERS "_/.:@%+,-"

/* Adds the steps in force. What `sb` has already is the step before them. */
static void add_actions(struct strbuf *sb, const struct saved_session *e)
{
	ARRAY_EACH(step, e->steps, e->nsteps)
		if (!step->undone)
			sb_addf(sb, "%s%s", sb->len ? " then " : "", saved_step_to_replay(step));
}

static bool mentions_as_found(const struct saved_session *e)
{
	bool found = e->text && strstr(e->text, AS_FOUND);

	for (size_t i = 0; i < e->ninclusions && !found; i++)
		found = e->inclusions[i].text && strstr(e->inclusions[i].text, AS_FOUND);
	return found;
}

void sb_add_command(struct strbuf *sb, const char *command, const char *file, const char *actions)
{
	CLEANUP(sb_release) struct strbuf line = {0};

	sb_add(&line, command);
	if (file) {
		sb_add(&line, *file == '-' && file[1] ? " ./" : " ");
		sb_add_shell_word(&line, file, PLAIN_CHARACTERS);
	}
	if (*actions) {
		sb_addc(&line, ' ');
		sb_add_shell_word(&line, actions, " " PLAIN_CHARACTERS); /* several words */
	}
	sb_add_clean(sb, sb_text(&line), line.len);
}

const char *why_files_differ(const struct session_placement *p)
{
	if (p->is_on_disk)
		return NULL;
	return p->edits.len ? "no file has exactly the edited placement" :
	                      "no file has the placement of the session";
}

/* Adds the command that gives the last answer of a session. Adds nothing if there is none. */
static void add_repeating_command(struct strbuf *sb, const struct saved_session *e,
                                  const struct session_placement *p)
{
	const struct session_info *about = &e->about;
	CLEANUP(sb_release) struct strbuf actions = {0};

	if (!p->is_on_disk && (p->edits.len || !p->text))
		return;
	/*
	 * a session begins with everything up, and has the steps of 'as-found' unless they were undone
	 */
	if (mentions_as_found(e))
		sb_add(&actions, "heal");
	add_actions(&actions, e);
	const char *file = path_leads_to(about->file, about->path) ? about->file : about->path;

	if (!p->is_on_disk)
		sb_addf(sb, "faultline log %lld --source | ", (long long)about->id);
	sb_add_command(sb, "faultline whatif", p->is_on_disk ? file : "-", sb_text(&actions));
	if (e->usual_load)
		sb_addf(sb, " --load %g%%", *e->usual_load * 100);
}

/* Adds the edits, and how to get the answer again. */
static void add_way_to_repeat(struct strbuf *sb, const struct saved_session *e,
                              const struct session_placement *p)
{
	VEC_EACH(edit, &p->edits)
		sb_addf(sb, "%-8s%s\n", edit == p->edits.at ? "edits:" : "", *edit);
	sb_add(sb, p->edits.len ? "\n" : "");
	const size_t before = sb->len;

	add_repeating_command(sb, e, p);
	if (sb->len == before)
		sb_addf(sb, "No command gives this answer: %s.\nTo open the session: faultline replay %lld",
		        why_files_differ(p), (long long)e->about.id);
}

static void add_nonzero_count(struct strbuf *sb, uint32_t n, const char *what)
{
	if (n)
		sb_addf(sb, "%s%u %s", sb->len ? ", " : "", n, what);
}

/* Adds "1 service stops; shards: 1 DOWN, 3 running; RPO 0, RTO unbounded". */
static void add_outcome(struct strbuf *sb, const struct saved_outcome *o)
{
	static const enum health healths[STATUSES] = {
		[STATUS_OK] = HEALTH_RUNNING, [STATUS_DEGRADED] = HEALTH_DEGRADED,
		[STATUS_AT_RISK] = HEALTH_NO_SPARE, [STATUS_WRITE_ONLY] = HEALTH_NO_READS,
		[STATUS_READ_ONLY] = HEALTH_READ_ONLY, [STATUS_STALE] = HEALTH_STALE_READS,
		[STATUS_DOWN] = HEALTH_DOWN, [STATUS_SPLIT] = HEALTH_SPLIT_BRAIN};
	static const char *const missing[DATA_VERDICTS] = {
		[DATA_RECENT_LOST] = "may lack recent writes", [DATA_STALE] = "only on lagging replicas",
		[DATA_BACKUP] = "only in a backup", [DATA_LOST] = "without a copy"};
	CLEANUP(sb_release) struct strbuf shards = {0}, data = {0};

	for (int s = STATUSES - 1; s >= 0; s--)
		add_nonzero_count(&shards, o->status[s], health_word(healths[s]));
	for (int d = DATA_VERDICTS - 1; missing[d]; d--)
		add_nonzero_count(&data, o->data[d], missing[d]);
	if (o->stopped) {
		sb_add_count(sb, o->stopped, "service stops", "services stop");
		sb_add(sb, "; ");
	}
	sb_addf(sb, "shards: %s", sb_text(&shards));
	if (data.len)
		sb_addf(sb, "; data: %s", sb_text(&data));
	sb_add_phrase(sb, NULL, "; RPO {time %jd}, RTO {time %jd}", o->rpo, o->rto);
}

static void session_text(FILE *out, const struct saved_session *e,
                         const struct session_placement *p)
{
	const struct session_info *about = &e->about;
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, "session %lld", (long long)about->id);
	if (*about->name) {
		sb_addc(&text, ' ');
		sb_add_quoted(&text, about->name, strlen(about->name));
	}
	sb_add(&text, " of ");
	sb_add_timestamp(&text, about->began);
	sb_add(&text, ": ");
	sb_add_steps(&text, about);
	sb_addc(&text, '\n');
	sb_add_file_changes(&text, e);
	sb_add(&text, "\n\n");
	add_way_to_repeat(&text, e, p);
	sb_add(&text, "\n\n");
	for (size_t i = 0; i < e->nsteps; i++) {
		sb_addf(&text, "%3zu  ", i + 1);
		sb_add_timestamp(&text, e->steps[i].at);
		sb_add_phrase(&text, NULL, "  {text %s}", e->steps[i].actions);
		sb_add(&text, e->steps[i].undone ? "  (undone)\n       " : "\n       ");
		add_outcome(&text, &e->steps[i].outcome);
		sb_addc(&text, '\n');
	}
	fputs(sb_text(&text), out);
}

static void session_json(FILE *out, const struct saved_session *e,
                         const struct session_placement *p)
{
	struct json j = json_report(out, NULL);
	CLEANUP(sb_release) struct strbuf actions = {0}, command = {0};

	sb_add(&actions, e->tried ? e->tried : "");
	add_actions(&actions, e);
	add_repeating_command(&command, e, p);
	json_about(&j, &e->about);
	json_add(&j, "actions: %s, command: ?%s, edits: [", sb_text(&actions),
	         command.len ? sb_text(&command) : NULL);
	VEC_EACH(edit, &p->edits)
		json_text(&j, NULL, *edit);
	json_add(&j, "], steps: [");
	for (const struct saved_step *s = e->steps; s < e->steps + e->nsteps; s++) {
		json_add(&j, "{actions: %s", s->actions);
		json_time(&j, "at", s->at);
		json_add(&j, "undone: !%d, status: {", s->undone);
		for (int i = 0; i < STATUSES; i++)
			json_int(&j, status_names[i], s->outcome.status[i]);
		json_add(&j, "}, data: {");
		for (int i = 0; i < DATA_VERDICTS; i++)
			json_int(&j, data_names[i], s->outcome.data[i]);
		json_add(&j, "}, services_stopped: %u, rpo_s: seconds %jd, rto_s: seconds %jd}",
		         s->outcome.stopped, s->outcome.rpo, s->outcome.rto);
	}
	json_end(&j);
}

/* ---- YAML ---- */

void sb_add_scenario(struct strbuf *sb, const struct saved_session *e)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	if (*e->about.name)
		sb_add_clean(&name, e->about.name, strlen(e->about.name));
	else
		sb_addf(&name, "exploration-%lld", (long long)e->about.id);
	sb_add(sb, "scenarios:\n  ");
	sb_add_yaml(sb, sb_text(&name));
	sb_add(sb, ":\n");
	for (size_t i = 0; i < e->nsteps; i++) {
		if (e->steps[i].undone)
			continue;
		sb_add(sb, "    - ");
		sb_add_yaml(sb, saved_step_to_replay(&e->steps[i]));
		sb_addc(sb, '\n');
	}
}

void log_print_sessions(FILE *out, enum format format, const session_list *all)
{
	(format == FORMAT_JSON ? sessions_json : sessions_text)(out, all);
}

void log_print_session(FILE *out, enum format format, const struct saved_session *e,
                       const struct session_placement *p)
{
	(format == FORMAT_JSON ? session_json : session_text)(out, e, p);
}

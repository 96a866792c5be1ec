/*
 * shard_details - the details of a shard: its state, its replicas, and the single failures that
 * would hurt it next.
 */
#include "ui/view/details/details_p.h"

#include <string.h>

#include "analysis/whatif/leaders.h"
#include "base/text.h"
#include "engine/harm.h"
#include "model/names.h"
#include "output/words/forecast_words.h"
#include "output/words/loss_lines.h"
#include "output/words/name_words.h"
#include "output/words/state_words.h"
#include "output/words/step_lines.h"
#include "output/words/unknown_lines.h"
#include "output/words/why_words.h"
#include "ui/view/view_p.h"

/* ---- next failures that would hurt ---- */

/* Sorts the worst first. Places with the same severity stay in the order of the file. */
static int compare_failures(const void *a, const void *b)
{
	const struct shard_failure *x = a, *y = b;

	return order_by(ORDER(y->severity, x->severity), ORDER(x->place, y->place));
}

/* Returns whether a domain inside it is at least as bad by itself, with the same latency. */
static bool is_failure_implied(const struct model *m, const shard_failures *all,
                               const struct shard_failure *d)
{
	VEC_EACH(other, all)
		if (other != d && d->place < m->ndomains && domain_contains(m, d->place, other->place) &&
		    other->severity >= d->severity && other->after == d->after)
			return true;
	return false;
}

/* Needs the list in the order of the file, so that containing domains come first. */
static void sort_failures(const struct model *m, shard_failures *all)
{
	VEC_KEEP(d, all, !is_failure_implied(m, all, d));
	vec_sort(all, compare_failures);
}

static place_id end_of_places(const struct ui *ui)
{
	return ui->m->ndomains + ui->m->nshared;
}

#define MAX_COMPARED 100000u /* shards of a file for which what an answer rests on is found */
#define PLACES_PER_VISIT 16 /* places without a replica to skip for one visit of the budget */

/* Records the failure of `p` if it adds a problem, or changes the latency. */
static void try_failure(struct ui *ui, uint32_t shard, place_id p)
{
	struct why *w = WHY(ui);
	struct shard_failure harm = {.place = p}, delay;

	harm.flags = shard_flags_if_killed(ui->state, shard, p, &harm.outcome);
	harm.severity = health_of(harm.flags) * HEALTH_LEVELS + health_of_data(harm.flags);
	if (health_is_problem(health_of(harm.flags)))
		vec_push(&w->harmful, harm);
	if (details_find_delay(ui, shard, p, &delay))
		vec_push(&w->delays, delay);
}

/* Tries the failure of each place that contains a replica. Others can't hurt the shard. */
bool details_work_shard(struct ui *ui, uint32_t shard, uint32_t *budget)
{
	struct why *w = WHY(ui);

	if (w->shard != shard || w->version != state_version(ui->state)) {
		w->shard = shard;
		w->version = state_version(ui->state);
		w->next_place = ROOT + 1;
		vec_clear(&w->harmful);
		vec_clear(&w->delays);
	}
	if (w->next_place == end_of_places(ui))
		return false;
	for (; w->next_place < end_of_places(ui) && *budget; w->next_place++) {
		place_id p = w->next_place;
		bool has_replica = shard_has_replica_in(ui->m, shard, p);
		uint32_t cost = has_replica ? 1 + shard_size(ui->m, shard) / 8 : p % PLACES_PER_VISIT == 0;

		*budget -= cost < *budget ? cost : *budget;
		if (!has_replica || (p < ui->m->ndomains && state_gone(ui->state, p) & GONE_LOST))
			continue;
		try_failure(ui, shard, p);
	}
	if (w->next_place < end_of_places(ui))
		return true;
	sort_failures(ui->m, &w->harmful);
	sort_failures(ui->m, &w->delays);
	named_unknown_release(&w->unknown);
	if (state_position(ui->state) && ui->m->nshards <= MAX_COMPARED)
		named_unknown_find(ui->state, DURATION_NONE, model_service_of(ui->m, shard), &w->unknown);
	return false;
}

static bool are_failures_known(const struct ui *ui, uint32_t shard)
{
	const struct why *w = WHY(ui);

	return w->shard == shard && w->version == state_version(ui->state) &&
	       w->next_place == end_of_places(ui);
}

/* Adds "stale reads, may lose 1 s", as the forecast of a service with one shard. */
static void add_harm(struct strbuf *sb, const struct ui *ui, uint32_t shard,
                     const struct shard_failure *d)
{
	struct service_change forecast = {
		.then = service_health_of_equal_shards(d->flags, 1), .added = d->flags};

	forecast.then.missing = missing_data_of(&d->outcome);
	forecast.then.pause = d->outcome.rto;
	sb_add_service_change(sb, ui->m, model_service_of(ui->m, shard), &forecast, UI_MAX_W);
}

static void write_next_failures(struct ui *ui, uint32_t shard, int width)
{
	struct why *w = WHY(ui);
	struct lines *ls = &w->lines;

	if (ui->forecasts_hidden || !are_failures_known(ui, shard)) {
		lines_start(ls, STYLE_FRAME, "Next failures that would hurt");
		lines_addf(ls, STYLE_FAINT, " %s", ui->forecasts_hidden ? "?" : glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	if (!w->harmful.len && !outcome_is_running(state_outcome(ui->state, shard)))
		return;
	if (!w->harmful.len) {
		lines_start(ls, STYLE_FRAME, "Next failures that would hurt: ");
		if (ui_is_narrow(ui))
			lines_begin(ls, NO_PLACE);
		lines_add(ls, STYLE_OK, "none, it survives any single one");
		return;
	}
	lines_start(ls, STYLE_FRAME, ui_is_narrow(ui) ? "Next failures that would hurt"
	                                              : "Next failures that would hurt, worst first");
	VEC_EACH(d, &w->harmful) {
		CLEANUP(sb_release) struct strbuf name = {0}, level = {0}, harm = {0};

		sb_add_short(&name, ui->m, d->place);
		sb_add_place_level(&level, ui->m, d->place, false);
		lines_begin(ls, d->place);
		lines_addf(ls, STYLE_FAINT, "  %s ", sb_text(&level));
		lines_addf(ls, STYLE_PLAIN, "%s: ", sb_text(&name));
		add_harm(&harm, ui, shard, d);
		lines_add(ls, style_of_forecast(health_of(d->flags)), sb_text(&harm));
		if (ui_is_narrow(ui))
			lines_wrap_last(ls, width);
	}
}

/* ---- dependencies ---- */

static void write_labeled(struct ui *ui, const char *label, enum text_style style, int from,
                          int width, const char *text)
{
	lines_start(&WHY(ui)->lines, STYLE_FRAME, label);
	lines_wrap_on(&WHY(ui)->lines, style, from, from <= 11 ? from : 4, width, text);
}

/* Adds all direct and indirect dependents, nearest first. */
static void add_dependents(struct strbuf *sb, const struct ui *ui, uint32_t service)
{
	const struct service *all = ui->m->services;
	/* from `service`, which has 1; 0: not a dependent, as far as is known */
	CLEANUP(free_pointer) uint32_t *distance = xcalloc(ui->m->nservices, sizeof(*distance));
	size_t before = 0;

	distance[service] = 1;
	for (uint32_t d = 1; d == 1 || sb->len > before; d++) {
		before = sb->len;
		for (uint32_t s = 0; s < ui->m->nservices; s++) {
			for (uint32_t i = 0; i < all[s].nneeds && !distance[s]; i++)
				distance[s] = distance[all[s].needs[i].service] == d ? d + 1 : 0;
			if (distance[s] == d + 1)
				sb_addf(sb, "%s%s", sb->len ? ", " : "", service_name(ui, s));
		}
	}
}

static void write_dependencies(struct ui *ui, uint32_t shard, int width)
{
	static const char *const without[] = {
		[NEED_PASS] = "down", [NEED_DOWN] = "down", [NEED_READ_ONLY] = "read-only",
		[NEED_FREEZE] = "can't decide", [NEED_START] = "can't start",
		[NEED_NO_NEW_MEMBERS] = "no new members",
	};
	uint32_t service = model_service_of(ui->m, shard);
	const struct service *sv = &ui->m->services[service];
	CLEANUP(sb_release) struct strbuf needs = {0}, needed = {0};

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		if (service_is_part(&ui->m->services[need->service]))
			continue;
		sb_add(&needs, needs.len ? ", " : "");
		sb_add_needed_service(&needs, ui->m, need->service);
		sb_addf(&needs, " (%s without it)", without[need->mode]);
	}
	add_dependents(&needed, ui, service);
	if (needs.len)
		write_labeled(ui, "needs", STYLE_PLAIN, 11, width, sb_text(&needs));
	if (needed.len)
		write_labeled(ui, "needed by", STYLE_PLAIN, 11, width, sb_text(&needed));
}

/* ---- the state of the shard and of its replicas ---- */

static const struct status_look *look_of_replica(enum replica_state state)
{
	static const struct status_look up = {STYLE_PLAIN, "up"}, others[REPLICA_STATES] = {
		[REPLICA_BEHIND] = {STYLE_FAINT, "behind"},
		[REPLICA_CUT_OFF] = {STYLE_CUT, "CUT OFF"},
		[REPLICA_WAITS] = {STYLE_FAINT, "waits"},
		[REPLICA_SHUT_DOWN] = {STYLE_DRAINED, "SHUT DOWN"},
		[REPLICA_FAILED] = {STYLE_KILLED, "DEAD"},
	};

	return others[state].word ? &others[state] : &up;
}

/* Adds where a replica is and what failed around it: "in a-rack-1, which lost feed-7 (power)". */
static void add_replica_location(struct strbuf *sb, const struct ui *ui, domain_id d)
{
	domain_id inside = d;
	place_id with = find_failed_place(ui, d, &inside);
	bool is_itself = with == NO_PLACE || inside == d;

	if (is_itself)
		inside = ui->m->domains[d].parent;
	if (inside != ROOT)
		sb_addf(sb, "in %s", place_name(ui->m, inside));
	if (with != NO_PLACE && with >= ui->m->ndomains) {
		sb_add(sb, is_itself ? "; it lost " : ", which lost ");
		sb_add_place_and_kind(sb, ui->m, with);
	} else if (with != NO_PLACE && with != d) {
		sb_addf(sb, ", which %s",
		        state_mark(ui->state, with) == MARK_KILLED ? "failed" : "is shut down");
	}
}

/* The replicas of a shard, and where the columns of their rows begin. */
struct replica_rows {
	const struct shard_why *why;
	const struct shard_snapshot *now;
	struct leaders leaders;
	int names_w, text_x;
};

static const struct status_look *look_in_row(const struct ui *ui, const struct replica_rows *rows,
                                             uint32_t i)
{
	return look_of_replica(replica_state_of(ui->state, rows->why, rows->now, i));
}

static const char *role_name_of(const struct replica_rows *rows, uint32_t i)
{
	const struct replica_why *r = &rows->why->replicas[i];

	if (leader_is_known(&rows->leaders, i))
		return "leader";
	if (r->role >= ROLES)
		return "no member";
	return role_word(r->live ? r->role_there : r->configured_role);
}

/* Writes "b09  up     leader, in c-rack-1". */
static void write_replica(struct ui *ui, const struct replica_rows *rows, uint32_t i, int width)
{
	const struct replica_why *r = &rows->why->replicas[i];
	const struct status_look *look = look_in_row(ui, rows, i);
	struct lines *ls = &WHY(ui)->lines;
	CLEANUP(free_pointer) char *name = ui_short_name(ui, r->place);
	CLEANUP(sb_release) struct strbuf text = {0}, place = {0};

	lines_begin(ls, r->place);
	lines_add(ls, STYLE_STRONG, name);
	if (text_cells(name) > rows->names_w)
		lines_begin(ls, r->place);
	lines_tab(ls, rows->names_w + 1, look->style, "");
	lines_addf(ls, look->style, " %s ", look->word);
	add_replica_location(&place, ui, r->place);
	sb_addf(&text, "%s%s%s", role_name_of(rows, i), place.len ? ", " : "", sb_text(&place));
	if (r->side)
		sb_addf(&text, ", accepts writes on side %u", r->side);
	else if (r->follows_side)
		sb_addf(&text, ", follows side %u", r->follows_side);
	lines_wrap_on(ls, r->live ? STYLE_PLAIN : STYLE_FAINT, rows->text_x, rows->text_x, width,
	              sb_text(&text));
}

static void write_replicas(struct ui *ui, uint32_t shard, int width)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(ui->state, shard);
	const struct shard_snapshot now = snapshot_of(ui->state, &why);
	struct replica_rows rows = {&why, &now, .leaders = leaders_of(ui->state, &why)};
	int states_w = 0;

	for (uint32_t i = 0; i < why.nreplicas; i++) {
		CLEANUP(free_pointer) char *name = ui_short_name(ui, why.replicas[i].place);

		if (text_cells(name) <= LONG_NAME)
			rows.names_w = larger(rows.names_w, text_cells(name));
		states_w = larger(states_w, text_cells(look_in_row(ui, &rows, i)->word));
	}
	rows.text_x = rows.names_w + states_w + 5;
	for (uint32_t i = 0; i < why.nreplicas; i++)
		write_replica(ui, &rows, i, width);
}

/* ---- lost data and possible repairs ---- */

/* Adds how to bring back what the shard lacks, and how to continue without it. */
static void write_fixes(struct ui *ui, uint32_t shard, int width)
{
	struct outcome then;
	bool can_continue = accept_helps(ui, shard, &then);
	bool loses_writes = can_continue && shard_flags_of(&then) & LOSS_FLAGS;
	place_id lacks[2];
	uint32_t n = find_places_to_restore(ui, shard, 2, lacks);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!(shard_flags_of(state_outcome(ui->state, shard)) & SHARD_NO_WRITES))
		return;
	if (ui_is_narrow(ui)) { /* the last row has the command that heals */
		if (can_continue)
			details_write_action(ui, STYLE_PLAIN, width,
			                     loses_writes ? "Give up the missing writes:" : "Don't wait:",
			                     "accept-group", n || !then.started ? "continue with what is up" : "start it");
		return;
	}
	if (n)
		sb_addf(&text, "%s %s to bring back %s. ", ui_press_word(ui, "Press"),
		        ui_key(ui, "restore"), n == 1 ? place_name(ui->m, lacks[0]) : "what it lacks");
	if (can_continue)
		sb_addf(&text, "%s%s %s to %s%s.", n ? "Or " : "", ui_press_word(ui, n ? "press" : "Press"),
		        ui_key(ui, "accept-group"),
		        n || !then.started ? "continue with what is up" : "start it",
		        loses_writes ? ": the missing writes are then permanently lost" : "");
	if (text.len)
		lines_wrap(&WHY(ui)->lines, NO_PLACE, STYLE_PLAIN, 0, width, sb_text(&text));
}

/* ---- the row and the labeled lines of `whatif` ---- */

static void add_delay(struct document *doc, struct ui *ui, uint32_t shard)
{
	if (!ui->current.slower)
		return;
	const struct service_delay is = current_slower_shard(ui, shard);

	if (is.longer > 0)
		document_add_slower(doc, ui->state, model_service_of(ui->m, shard), &is);
}

static void write_labeled_lines(struct ui *ui, const struct outcome_table *t, uint32_t shard,
                                int width)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	CLEANUP(sb_release) struct strbuf root_cause = {0};

	document_add_causes(&doc, t, DETAIL_ALL);
	if (why_first_link(&root_cause, ui->state, shard))
		document_line(&doc, LABEL_WHY, "%s", sb_text(&root_cause));
	document_add_ways_out(&doc, t, current_ways_out(ui), DETAIL_ALL);
	document_add_pauses(&doc, t, DETAIL_ALL);
	add_delay(&doc, ui, shard);
	document_add_loss_condition_of(&doc, t);
	document_remove_subjects(&doc);
	if (!ui->forecasts_hidden && are_failures_known(ui, shard))
		document_add_named_unknown(&doc, &WHY(ui)->unknown, DETAIL_DECISIVE);
	details_write_document(ui, &doc, 0, width);
}

void details_write_shard(struct ui *ui, uint32_t shard, int width)
{
	CLEANUP(outcome_table_release) struct outcome_table t;
	CLEANUP(document_release) struct document row = {.model = ui->m};

	outcome_table_of_shard(
		&t,
		&(struct outcome_source){.state = ui->state,
	                             .machines = ui->current.overloads ? ui->current.machines : NULL},
		shard);
	details_begin_section(ui, DETAILS_SENTENCE);
	document_add_outcome_rows(&row, &t, TENSE_NOW, ui_is_narrow(ui) ? DETAIL_DECISIVE : DETAIL_ALL);
	vec_clear(&row.lines); /* all labeled lines follow the replicas */
	details_write_document(ui, &row, 0, width);
	details_begin_section(ui, DETAILS_REPLICAS);
	write_replicas(ui, shard, width);
	details_begin_section(ui, DETAILS_REPAIRS);
	write_labeled_lines(ui, &t, shard, width);
	write_fixes(ui, shard, width);
	details_begin_section(ui, DETAILS_MISSED);
	details_write_missed_of_shard(ui, shard, width);
	lines_begin(&WHY(ui)->lines, NO_PLACE);
	details_begin_section(ui, DETAILS_FAILURES);
	WHY(ui)->heading = WHY(ui)->lines.all.len;
	write_next_failures(ui, shard, width);
	details_begin_section(ui, DETAILS_DELAYS);
	if (are_failures_known(ui, shard) && !ui->forecasts_hidden)
		details_write_delays_of_shard(ui, width);
	details_begin_section(ui, DETAILS_TRAFFIC);
	details_write_traffic_of_shard(ui, shard, width);
	details_begin_section(ui, DETAILS_NEEDS);
	write_dependencies(ui, shard, width);
}

void details_write_selected_place(struct ui *ui, place_id p)
{
	struct domain_status status = domain_status_of(ui, p);
	struct lines *ls = &WHY(ui)->lines;
	const char *mark = mark_after_name(ui, p);
	CLEANUP(sb_release) struct strbuf name = {0}, level = {0};

	details_begin_section(ui, DETAILS_ACTED_ON);
	sb_add_short(&name, ui->m, p);
	sb_add_place_level(&level, ui->m, p, false);
	lines_begin(ls, p);
	lines_addf(ls, STYLE_FAINT, "  %s ", sb_text(&level));
	lines_addf(ls, STYLE_PLAIN, "%s  ", sb_text(&name));
	if (status.origin == ORIGIN_NONE)
		lines_addf(ls, STYLE_FAINT, *mark ? "up, %s" : "up", mark);
	else
		lines_addf(ls, domain_status_look(&status)->style, " %s ",
		           domain_status_look(&status)->word);
}

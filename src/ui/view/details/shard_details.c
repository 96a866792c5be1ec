/*
 * shard_details - the details of a shard: its state, its replicas, and the single failures that
 * would hurt it next.
 */
#include "ui/view/details/details_p.h"

#include <string.h>

#include "analysis/whatif/leaders.h"
#include "base/bisect.h"
#include "base/text.h"
#include "model/names.h"
#include "ui/view/view_p.h"
#include "words/loss_lines.h"
#include "words/name_words.h"
#include "words/recovery_words.h"
#include "words/state_words.h"
#include "words/step_lines.h"
#include "words/unknown_lines.h"
#include "words/why_words.h"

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

static void sort_failures(const struct model *m, shard_failures *all)
{
	vec_sort(all, bisect_compare); /* by place, so that containing domains come first */
	VEC_KEEP(d, all, !is_failure_implied(m, all, d));
	vec_sort(all, compare_failures);
}

#define MAX_COMPARED 100000u /* shards of a file for which what an answer rests on is found */

/* A doubt ranks just above the same failure without one. */
static int64_t severity_of_failure(const struct shard_failure *f)
{
	const enum health health = MAX(health_of(f->flags),
	                               f->is_in_doubt ? HEALTH_PAUSE : HEALTH_RUNNING);

	return 2 * (health * HEALTH_LEVELS + health_of_data(f->flags)) + f->is_in_doubt;
}

/* Records the last failure if it adds a problem, or changes the latency. */
static void record_failure(struct ui *ui, uint32_t shard)
{
	struct why *w = WHY(ui);
	const struct next_failures *f = &w->failures;
	const struct shard_failure harm = {f->place, .flags = next_failures_harm(f, shard),
	                                   .missing = state_missing_data(f->then, shard),
	                                   .pause = state_outcome(f->then, shard)->rto};
	struct shard_failure delay;

	if (health_is_problem(health_of(harm.flags)))
		vec_push(&w->harmful, harm);
	if (details_find_delay(ui, shard, f->place, f->then, &delay))
		vec_push(&w->delays, delay);
}

static struct shard_failure *find_or_add_failure(shard_failures *all, place_id p)
{
	VEC_EACH(failure, all)
		if (failure->place == p)
			return failure;
	vec_push(all, (struct shard_failure){.place = p});
	return &all->at[all->len - 1];
}

static void record_caveats(struct ui *ui, uint32_t shard)
{
	struct why *w = WHY(ui);
	CLEANUP(vec_release) struct failure_caveats caveats;

	failure_caveats_find(ui->state, model_service_of(ui->m, shard), &caveats);
	w->lacks_caveats = caveats.is_incomplete;
	VEC_EACH(caveat, &caveats.all) {
		if (caveat->kind == CAVEAT_DOUBT)
			find_or_add_failure(&w->harmful, caveat->place)->is_in_doubt = true;
		else if (caveat->kind == CAVEAT_OVERLOAD)
			find_or_add_failure(&w->harmful, caveat->place)->flags |= SHARD_OVERLOAD;
	}
	VEC_EACH(failure, &w->harmful)
		failure->severity = severity_of_failure(failure);
}

/* The search replays all services, so a large file only pays for it if a result can be in doubt. */
static bool can_afford_unknowns(const struct ui *ui)
{
	CLEANUP(vec_release) unknown_list open = {0};

	unknowns_list_open(ui->m, &open);
	return ui->m->nshards <= MAX_COMPARED && (open.len || !is_too_large_for_frame(ui));
}

bool details_work_shard(struct ui *ui, uint32_t shard, uint32_t *budget)
{
	struct why *w = WHY(ui);

	if (w->shard != shard || w->version != state_version(ui->state)) {
		w->shard = shard;
		w->version = state_version(ui->state);
		w->knows_failures = false;
		next_failures_end(&w->failures);
		next_failures_begin(&w->failures, ui->state, &(watched_shards){.at = &shard, .len = 1},
		                    NULL);
		vec_clear(&w->harmful);
		vec_clear(&w->delays);
	}
	if (w->knows_failures)
		return false;
	while (*budget && next_failures_advance(&w->failures)) {
		record_failure(ui, shard);
		*budget -= (uint32_t)MIN(next_failures_work(&w->failures), (uint64_t)*budget);
	}
	if (!*budget)
		return true;
	if (ui->report.is_slow && must_wait(ui, UINT64_MAX, *budget)) /* the rest tries the unknowns */
		return false;
	next_failures_end(&w->failures);
	w->knows_failures = true;
	record_caveats(ui, shard);
	sort_failures(ui->m, &w->harmful);
	sort_failures(ui->m, &w->delays);
	const struct basis_question own = {WHOLE_BASIS, DURATION_NONE, model_service_of(ui->m, shard),
	                                   false};

	answer_basis_release(&w->basis);
	if (state_position(ui->state) && can_afford_unknowns(ui))
		answer_basis_find(ui->state, own, &w->basis);
	return false;
}

static bool are_failures_known(const struct ui *ui, uint32_t shard)
{
	const struct why *w = WHY(ui);

	return w->shard == shard && w->version == state_version(ui->state) && w->knows_failures;
}

/* Adds "read-only, may lose 1 s". */
static void add_harm(struct strbuf *sb, const struct ui *ui, const struct shard_failure *d)
{
	struct service_health then = service_health_of_equal_shards(d->flags, 1);

	then.missing = d->missing;
	then.pause = d->pause;
	sb_add_future_outcome(sb, ui->m, &then, d->is_in_doubt);
}

/* Begins a row about a place: "rack a-rack-1". */
static void begin_place_row(struct document *doc, place_id p)
{
	document_row(doc)->link.place = p;
	document_cell(doc, TONE_PLAIN, "%s {place %u}",
	              TEXT(&doc->arena, sb_add_place_level, doc->model, p, false), p);
}

static void describe_next_failures(struct document *doc, const struct ui *ui, uint32_t shard)
{
	static const char title[] = "Next failures that would hurt";
	const shard_failures *harmful = &WHY(ui)->harmful;

	if (ui->lasting.forecasts_hidden || !are_failures_known(ui, shard)) {
		document_headline(doc, title, TONE_FAINT, "%s",
		                  ui->lasting.forecasts_hidden ? "?" : glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	if (WHY(ui)->lacks_caveats)
		document_line(doc, LABEL_NOT_CHECKED,
		              "doubts and overloads, because the file is too large");
	if (harmful->len)
		document_headline(doc, title, TONE_FAINT, "%s", "");
	else if (outcome_is_running(state_outcome(ui->state, shard)))
		document_headline(
			doc, title, TONE_FAINT,
			WHY(ui)->lacks_caveats ? "none found" : "none, it survives any single one");
	VEC_EACH(d, harmful) {
		begin_place_row(doc, d->place);
		document_cell(doc, health_terms[health_of(d->flags)].tone, "%s",
		              TEXT(&doc->arena, add_harm, ui, d));
	}
}

/* ---- dependencies ---- */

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

static void add_dependencies(struct document *doc, const struct ui *ui, uint32_t shard)
{
	static const char *const without[] = {
		[NEED_PASS] = "down", [NEED_DOWN] = "down", [NEED_READ_ONLY] = "read-only",
		[NEED_FREEZE] = "can't decide", [NEED_START] = "can't start",
		[NEED_NO_NEW_MEMBERS] = "no new members",
	};
	uint32_t service = model_service_of(ui->m, shard);
	const struct service *sv = &ui->m->services[service];
	const char *dependents = TEXT(&doc->arena, add_dependents, ui, service);

	ARRAY_EACH(need, sv->needs, service_count_distinct_needs(sv))
		if (!service_is_part(&ui->m->services[need->service]))
			document_line(doc, LABEL_NEEDS, "%s (%s without it)",
			              TEXT(&doc->arena, sb_add_needed_service, ui->m, need->service),
			              without[need->mode]);
	if (*dependents)
		document_line(doc, LABEL_NEEDED_BY, "{text %s}", dependents);
}

/* ---- the state of the shard and of its replicas ---- */

static void add_state_cell(struct document *doc, enum replica_state state)
{
	static const struct document_cell cells[REPLICA_STATES] = {
		[REPLICA_BEHIND] = {"behind", TONE_FAINT},
		[REPLICA_CUT_OFF] = {"CUT OFF", TONE_WARNING},
		[REPLICA_WAITS] = {"waits", TONE_FAINT},
		[REPLICA_SHUT_DOWN] = {"SHUT DOWN", TONE_WARNING},
		[REPLICA_FAILED] = {"DEAD", TONE_BAD},
	};

	document_cell(doc, cells[state].tone, "%s", cells[state].text ? cells[state].text : "up");
}

/* Adds where a replica is and what failed around it: "in a-rack-1, which lost feed-7 (power)". */
static void add_replica_location(struct strbuf *sb, const struct ui *ui, domain_id d)
{
	domain_id inside = d;
	place_id with = find_failed_place(ui, d, &inside);
	bool is_itself = with == NO_PLACE || inside == d;

	if (is_itself)
		inside = domain_written_parent(ui->m, d);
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

static const char *word_for_role(uint8_t role)
{
	return role == ROLE_VOTER ? "replica" : role_info[role].name;
}

/* Adds "leader, in c-rack-1". */
static void add_role(struct strbuf *sb, const struct ui *ui, const struct replica_why *r,
                     bool is_leader)
{
	CLEANUP(sb_release) struct strbuf place = {0};

	if (is_leader)
		sb_add(sb, "leader");
	else if (r->role >= ROLES)
		sb_add(sb, "no member");
	else
		sb_add(sb, word_for_role(r->live ? r->role_there : r->configured_role));
	add_replica_location(&place, ui, r->place);
	if (place.len)
		sb_addf(sb, ", %s", sb_text(&place));
	if (r->side)
		sb_addf(sb, ", accepts writes on side %u", r->side);
	else if (r->follows_side)
		sb_addf(sb, ", follows side %u", r->follows_side);
}

static void describe_replicas(struct document *doc, const struct ui *ui, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_closest_side(ui->state, shard);
	const struct shard_snapshot now = snapshot_of(ui->state, &why);
	const struct leaders leaders = leaders_of(ui->state, &why);

	for (uint32_t i = 0; i < why.nreplicas; i++) {
		const struct replica_why *r = &why.replicas[i];

		document_row(doc)->link.place = r->place;
		document_cell(doc, TONE_STRONG, "{place %u}", r->place);
		add_state_cell(doc, replica_state_of(ui->state, &why, &now, i));
		document_cell(doc, r->live ? TONE_PLAIN : TONE_FAINT, "{text %s}",
		              TEXT(&doc->arena, add_role, ui, r, leader_is_known(&leaders, i)));
	}
}

/* Adds how to bring back what the shard lacks, and how to continue without it. */
static void add_recovery_commands(struct document *doc, const struct ui *ui, uint32_t shard)
{
	place_id lacks[2];
	const uint32_t n = find_places_to_restore(ui, shard, 2, lacks);
	struct outcome then;

	if (!(shard_flags_of(state_outcome(ui->state, shard)) & SHARD_NO_WRITES))
		return;
	if (n == 1)
		details_add_command(doc, ui, "restore",
		                    document_text(doc, "bring back {place %u}", *lacks));
	else if (n)
		details_add_command(doc, ui, "restore", "bring back what it lacks");
	const struct recovery_step *step = find_ready_step(ui, shard);

	if (step) {
		details_add_command(doc, ui, "accept-group",
		                    TEXT(&doc->arena, sb_add_recovery_action, step, NULL));
		if (step->loss.extent)
			document_detail(doc, "%s", TEXT(&doc->arena, sb_add_cost, step->loss));
	}
	if (step || !accept_helps(ui, shard, &then))
		return;
	details_add_command(doc, ui, "accept-group",
	                    n || !then.started ? "continue with what is up" : "start it");
	if (shard_flags_of(&then) & LOSS_FLAGS)
		document_detail(doc, "the missing writes are then permanently lost");
}

/* ---- the row and the labeled lines of `whatif` ---- */

static void add_delay_of_shard(struct document *doc, struct ui *ui, uint32_t shard)
{
	if (!ui->current.slower)
		return;
	const struct service_delay is = current_slower_shard(ui, shard);

	if (is.longer > 0)
		document_add_slower(doc, ui->state, model_service_of(ui->m, shard), &is);
}

static void write_labeled_lines(struct ui *ui, const struct outcome_table *t, uint32_t shard)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	CLEANUP(sb_release) struct strbuf root_cause = {0};

	document_add_causes(&doc, t, DETAIL_ALL);
	if (why_first_link(&root_cause, ui->state, shard))
		document_line(&doc, LABEL_WHY, "%s", sb_text(&root_cause));
	if (!is_too_large_for_frame(ui)) /* the list of `W` finds them in the background */
		document_add_ways_out(&doc, t, current_ways_out(ui), DETAIL_ALL);
	document_add_pauses(&doc, t, DETAIL_ALL);
	add_delay_of_shard(&doc, ui, shard);
	document_add_loss_condition_of(&doc, t);
	document_remove_subjects(&doc);
	if (!ui->lasting.forecasts_hidden && are_failures_known(ui, shard)) {
		document_add_open_unknowns(&doc, &WHY(ui)->basis.doubts, DETAIL_ALL);
		document_add_assumptions(&doc, &WHY(ui)->basis.assumptions, DETAIL_ALL);
	}
	add_recovery_commands(&doc, ui, shard);
	details_add_missed_of_shard(&doc, ui, shard);
	details_write(ui, DETAILS_CAUSES, &doc);
}

/* The title of the details has the name. */
static void drop_first_cell(struct document_row *row)
{
	row->ncells--;
	memmove(row->cells, row->cells + 1, row->ncells * sizeof(*row->cells));
}

/* Below the list of shards, it adds only what the selected row lacks. */
/* If the row of a shard is too wide, its RPO and RTO become a line below it. */
static void move_times_below_row(struct document *doc, const struct ui *ui)
{
	enum { MARGINS_W = 4, CELL_GAP = 2, RPO_COLUMN = 3 };
	int cells = MARGINS_W - CELL_GAP;

	if (doc->rows.len != 1 || ui_is_narrow(ui))
		return;
	struct document_row *row = doc->rows.at;

	for (size_t i = 0; i < row->ncells; i++)
		cells += larger(text_cells(row->cells[i].text), text_cells(doc->headings.cells[i].text)) +
		         CELL_GAP;
	if (cells <= ui->w)
		return;
	document_line(doc, LABEL_COST, "RPO %s, RTO %s", row->cells[RPO_COLUMN].text,
	              row->cells[RPO_COLUMN + 1].text);
	row->ncells = doc->headings.ncells = RPO_COLUMN;
}

static void describe_outcome(struct document *doc, const struct ui *ui,
                             const struct outcome_table *t)
{
	if (!layout_has(&ui->layout, VIEW_SHARDS)) {
		document_add_outcome_rows(doc, t, TENSE_NOW, DETAIL_ALL);
		vec_clear(&doc->lines); /* all labeled lines follow the replicas */
		drop_first_cell(&doc->headings);
		VEC_EACH(row, &doc->rows)
			drop_first_cell(row);
		move_times_below_row(doc, ui);
		return;
	}
	const char *quorum = quorum_in_words(&doc->arena, ui, t->lines.at->now);

	if (!shards_show_quorum(ui) || text_cells(quorum) > SHARDS_QUORUM_W)
		document_headline(doc, "Quorum", TONE_FAINT, "%s", quorum);
}

static void write_state(struct ui *ui, uint32_t shard)
{
	const struct outcome_source source = {
		.state = ui->state,
		.machines = ui->current.overloads ? ui->current.machines : NULL,
		.unknowns = is_shard_in_doubt(ui, shard) ? ui->report.doubts : NULL};
	CLEANUP(outcome_table_release) struct outcome_table t;
	CLEANUP(document_release) struct document row = {.model = ui->m}, replicas = {.model = ui->m};

	outcome_table_of_shard(&t, &source, shard);
	details_unnumber_sides(&t);
	describe_outcome(&row, ui, &t);
	details_write(ui, DETAILS_STATE, &row);
	describe_replicas(&replicas, ui, shard);
	details_write(ui, DETAILS_REPLICAS, &replicas);
	write_labeled_lines(ui, &t, shard);
}

void details_write_shard(struct ui *ui, uint32_t shard)
{
	CLEANUP(document_release) struct document next = {.model = ui->m}, facts = {.model = ui->m};

	write_state(ui, shard);
	details_write_gap(ui);
	describe_next_failures(&next, ui, shard);
	details_write(ui, DETAILS_FAILURES, &next);
	if (are_failures_known(ui, shard) && !ui->lasting.forecasts_hidden)
		details_add_delays_of_shard(&facts, ui);
	details_add_traffic_of_shard(&facts, ui, shard);
	add_dependencies(&facts, ui, shard);
	details_write(ui, DETAILS_FACTS, &facts);
}

void details_write_selected_place(struct ui *ui, place_id p)
{
	const struct domain_status status = domain_status_of(ui, p);
	const char *mark = mark_after_name(ui, p);
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	begin_place_row(&doc, p);
	if (status.origin == ORIGIN_NONE)
		document_cell(&doc, TONE_FAINT, "up%s%s", *mark ? ", " : "", mark);
	else
		document_cell(&doc, TONE_BAD, "%s", domain_status_look(&status)->word);
	details_write(ui, DETAILS_ACTED_ON, &doc);
}

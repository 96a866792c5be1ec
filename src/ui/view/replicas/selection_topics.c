/* selection_topics - what the pane says about a living domain, a failed one, and a service */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "output/words/forecast_words.h"
#include "output/words/outcome_text.h"
#include "output/words/reason_words.h"

/* ---- labeled lines as topics ---- */

/* ---- what stays in view, whatever is selected ---- */

/* Names the services that are in doubt, and the first reason. */
static void brief_doubts(struct briefing *b, const struct ui *ui, bool says_why)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	const struct document_line *reason = NULL;

	document_add_doubts(&doc, ui);
	VEC_EACH(line, &ui->report.answer.lines)
		if (line->label == LABEL_UNKNOWN && says_why && !reason)
			reason = line;
	if (!doc.lines.len)
		return;
	const char *names = doc.lines.at->text;

	briefing_topic(b, document_labels[LABEL_UNCERTAIN], TOPIC_REMINDER, STYLE_PLAIN);
	if (!reason)
		briefing_item(b, names);
	else if (!strncmp(reason->text, names, strlen(names)))
		briefing_item(b, reason->text);
	else
		briefing_item(b, arena_printf(&b->arena, "%s: %s", names, reason->text));
}

void brief_unshown_harm(struct briefing *b, const struct ui *ui, int width, bool has_losses)
{
	enum { LONGEST_LABEL_W = 14 };
	const struct list *lines = &REPLICAS(ui)->list;
	CLEANUP(free_pointer)
	struct told_of_service *told = find_told_facts(ui, lines->top, list_end(lines), NULL);
	CLEANUP(sb_release) struct strbuf harm = {0};

	for (uint32_t service = 0; told && service < ui->m->nservices; service++)
		told[service].loss |= has_losses;
	if (told)
		add_unshown_harm(&harm, ui, told, width - LONGEST_LABEL_W);
	briefing_topic(b, "also now", TOPIC_NAMES, STYLE_STOPS);
	if (harm.len)
		briefing_item(b, sb_text(&harm));
}

void brief_conditions(struct briefing *b, const struct ui *ui)
{
	for (enum document_label label = 0; label < DOCUMENT_LABELS; label++)
		brief_lines(b, &ui->report.conditions, label, TOPIC_REMINDER);
}

void brief_findings(struct briefing *b, const struct document *doc)
{
	briefing_topic(b, "weak spot", TOPIC_REMINDER, STYLE_PLAIN);
	VEC_EACH(line, &doc->lines)
		if (line->label == LABEL_RISK || line->label == LABEL_WHY)
			briefing_item(b, line->text);
	for (enum document_label label = 0; label < DOCUMENT_LABELS; label++)
		if (label != LABEL_RISK && label != LABEL_WHY)
			brief_lines(b, doc, label, TOPIC_REMINDER);
}

/* ---- a living domain ---- */

/* Names the services of the file with this impact. */
static void brief_impact(struct briefing *b, const struct ui *ui, const struct cached_forecast *f,
                         enum impact impact, const char *label)
{
	uint32_t last = NO_SERVICE;

	briefing_topic(b, label, TOPIC_NAMES, STYLE_AT_RISK);
	for (size_t row = 0; row < f->nchanges; row++) {
		const uint32_t service = REPLICAS(ui)->table.rows.at[row].service;

		if (service == last || !(f->changes[row].impacts >> impact & 1) ||
		    ui->m->services[service].implied)
			continue;
		briefing_item(b, TEXT(&b->arena, sb_add_name_of_service, ui->m, service));
		last = service;
	}
}

/* Names the outages that get worse, and the pauses that are longer than their services accept. */
static void brief_lesser_harm(struct briefing *b, const struct ui *ui,
                              const struct cached_forecast *f)
{
	CLEANUP(vec_release) service_rows rows = {0};

	if (f->impacted.all.count[IMPACT_ANY])
		list_service_rows(ui, &rows);
	briefing_topic(b, "also", TOPIC_EXTRA, STYLE_PLAIN);
	VEC_EACH(row, &rows) {
		const struct service_change change = change_of_service_row(row, f);
		const struct service_health then = service_health_of_requests(&change.then);

		if ((then.worst == HEALTH_PAUSE && f->impacted.all.count[IMPACT_PAUSE]) ||
		    (change.worsens_outage && !(change.added & STOP_FLAGS)))
			briefing_item(
				b, arena_printf(&b->arena, "%s %s",
			                    TEXT(&b->arena, sb_add_row_name, ui->m, row->service),
			                    TEXT(&b->arena, sb_add_service_word, ui->m, &then, MOOD_WOULD)));
	}
}

static void brief_no_stop(struct briefing *b, const struct ui *ui, const struct cached_forecast *f)
{
	briefing_topic(b, "would stop", TOPIC_NAMES, STYLE_PLAIN);
	if (f->is_uncertain)
		briefing_item(b, "unknown");
	else
		briefing_item(b, has_stopped_service(ui) ? "nothing else" : "nothing");
}

/* Several are only counted, so that they don't push the missed requirements off the screen. */
static void brief_unknowns(struct briefing *b, const struct cached_forecast *f)
{
	uint32_t n = 0;

	VEC_EACH(line, &f->answer.lines)
		n += line->label == LABEL_UNKNOWN;
	if (n < 2) {
		brief_lines(b, &f->answer, LABEL_UNKNOWN, TOPIC_REMINDER);
		return;
	}
	briefing_topic(b, document_labels[LABEL_UNKNOWN], TOPIC_REMINDER, STYLE_PLAIN);
	briefing_item(b, arena_printf(&b->arena, "%u missing facts could make this worse", n));
}

void brief_failure(struct briefing *b, const struct ui *ui, const struct cached_forecast *f)
{
	brief_impact(b, ui, f, IMPACT_STOP, "would stop");
	brief_future_losses(b, ui, &f->losses, REPLICAS(ui)->pane.width);
	brief_impact(b, ui, f, IMPACT_SPLIT, "would split");
	brief_impact(b, ui, f, IMPACT_SOME_REQUESTS, "impairs");
	brief_impact(b, ui, f, IMPACT_OVERLOAD, "overloads");
	if (!f->impacted.all.count[IMPACT_STOP])
		brief_no_stop(b, ui, f);
	brief_lines(b, &ui->report.answer, LABEL_SIDES, TOPIC_REMINDER);
	brief_unknowns(b, f);
	brief_doubts(b, ui, !f->is_uncertain);
	brief_lines(b, &ui->report.answer, LABEL_STATUS, TOPIC_REMINDER);
	brief_lines(b, &f->answer, LABEL_WHY, TOPIC_EXTRA);
	brief_lines(b, &f->answer, LABEL_LOAD, TOPIC_EXTRA);
	brief_lesser_harm(b, ui, f);
}

/* ---- a failed domain ---- */

/* Until the ways are known, and in a very large file, it leads to the plan. */
static void brief_ways_out(struct briefing *b, const struct ui *ui, const struct document *doc,
                           enum health worst)
{
	brief_lines(b, doc, LABEL_WAY_OUT, TOPIC_SENTENCES);
	if (!ui->report.has_ways_out && health_is_failing(worst) && !ui->lasting.forecasts_hidden)
		briefing_item(b, arena_printf(&b->arena, "%s %s for the plan", ui_press_word(ui, "press"),
		                              ui_key(ui, "revive")));
}

/* Counts the steps of the plan, if they are for several services. Otherwise returns 0. */
static size_t count_steps_of_long_plan(const struct recovery_plan *plan)
{
	uint32_t last = NO_SERVICE, nservices = 0;
	size_t n = 0;

	VEC_EACH(step, &plan->steps) {
		if (!step->recovery_action)
			continue;
		nservices += step->service != last;
		last = step->service;
		n++;
	}
	return nservices > 1 ? n : 0;
}

/* For several services, it only says what to bring back, and leaves the rest to the plan. */
static void brief_ways_out_of_all(struct briefing *b, const struct ui *ui)
{
	const struct document *comebacks = &ui->report.comebacks;
	const struct ways_out *ways = ui->report.has_ways_out ? current_ways_out(ui) : NULL;
	const size_t n = ways ? count_steps_of_long_plan(&ways->plan) : 0;

	brief_ways_out(b, ui, n ? comebacks : &ui->report.ways_out, ui->report.worst);
	if (n)
		briefing_item(b, arena_printf(&b->arena, "%s%s %s for a plan with %zu steps",
		                              comebacks->lines.len ? "or " : "", ui_press_word(ui, "press"),
		                              ui_key(ui, "revive"), n));
}

void brief_present(struct briefing *b, const struct ui *ui)
{
	static const enum document_label effects[] = {LABEL_NOT_CHECKED, LABEL_LOAD, LABEL_SLOWER,
	                                              LABEL_REPAIRS};
	const struct document *answer = &ui->report.answer;

	brief_lines(b, answer, LABEL_STATUS, TOPIC_SENTENCES);
	brief_lines(b, answer, LABEL_SIDES, TOPIC_SENTENCES);
	brief_lines(b, &ui->report.stops, LABEL_WHY, TOPIC_SENTENCES);
	if (ui->report.loss_causes.lines.len) /* `why` would seem to be about the losses */
		b->topics.at[b->topics.len - 1].label = health_is_outage(ui->report.worst) ? "outage" :
		                                                                             "also";
	if (!ui->lasting.forecasts_hidden)
		brief_ways_out_of_all(b, ui);
	brief_doubts(b, ui, true);
	brief_conditions(b, ui);
	ARRAY_EACH(label, effects, COUNT_OF(effects))
		brief_lines(b, answer, *label, TOPIC_REMINDER);
	brief_lines(b, &ui->report.ways_out, LABEL_RISK, TOPIC_REMINDER);
	brief_lines(b, answer, LABEL_NO_EFFECT, TOPIC_EXTRA);
	brief_lines(b, answer, LABEL_THEN, TOPIC_EXTRA);
	brief_lines(b, answer, LABEL_PAUSES, TOPIC_EXTRA);
}

/* ---- a service ---- */

/* Names each replica with its column of the grid, and its state: "a3 in zone-a (dead)". */
void brief_replicas(struct briefing *b, const struct ui *ui, uint32_t shard)
{
	const struct replicas *v = REPLICAS(ui);
	const uint8_t *states = replica_table_states(&v->table, shard);

	briefing_topic(b, "replicas", TOPIC_NAMES, STYLE_PLAIN);
	for (uint32_t i = 0; i < shard_size(ui->m, shard); i++) {
		const domain_id d = shard_places(ui->m, shard)[i];
		const domain_id around = domain_at_level(ui->m, d, v->columns.level);
		CLEANUP(sb_release) struct strbuf text = {0};

		if (d == ROOT)
			continue;
		sb_add_place(&text, ui->m, d);
		if (around != NO_DOMAIN && around != d)
			sb_addf(&text, " in %s", TEXT(&b->arena, sb_add_place, ui->m, around));
		if (states[i] != REPLICA_UP)
			sb_addf(&text, " (%s)", replica_state_words[states[i]]);
		briefing_item(b, sb_text(&text));
	}
}

void brief_replica_counts(struct briefing *b, const struct ui *ui, const struct service_row *row)
{
	const struct replicas *v = REPLICAS(ui);
	CLEANUP(free_pointer) uint32_t *counts = xcalloc(v->columns.all.len, sizeof(*counts));

	ARRAY_EACH(part, v->table.rows.at + row->first, row->nrows)
		ARRAY_EACH(d, shard_places(ui->m, part->first), shard_size(ui->m, part->first))
			counts[v->columns.of[*d].first] += part->nshards;
	briefing_topic(b, "replicas", TOPIC_NAMES, STYLE_PLAIN);
	for (size_t i = 0; i < v->columns.all.len; i++)
		if (counts[i])
			briefing_item(b, arena_printf(&b->arena, "%u in %s", counts[i],
			                              TEXT(&b->arena, add_header_name, ui, v->columns.all.at[i],
			                                   HEADER_FULL)));
}

void document_add_reasons_of_shard(struct document *doc, const struct ui *ui, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(ui->state, shard);
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};

	reasons_for_outcome(&reasons);
	document_add_reasons(doc, &reasons);
}

void brief_shard(struct briefing *b, const struct ui *ui, uint32_t shard)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	CLEANUP(outcome_table_release) struct outcome_table t;

	outcome_table_of_shard(&t, &(struct outcome_source){.state = ui->state}, shard);
	if (t.worst != HEALTH_RUNNING)
		document_add_reasons_of_shard(&doc, ui, shard);
	if (ui->report.has_ways_out && health_is_problem(t.worst) && !ui->lasting.forecasts_hidden)
		document_add_ways_out(&doc, &t, current_ways_out(ui), DETAIL_ALL);
	document_remove_subjects(&doc);
	brief_lines(b, &doc, LABEL_WHY, TOPIC_SENTENCES);
	brief_ways_out(b, ui, &doc, t.worst);
	brief_lines(b, &ui->report.answer, LABEL_SIDES, TOPIC_REMINDER);
	if (ui->report.uncertain[model_service_of(ui->m, shard)])
		brief_doubts(b, ui, true);
	brief_lines(b, &doc, LABEL_RISK, TOPIC_EXTRA);
}

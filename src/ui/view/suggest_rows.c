/* suggest_rows - asks for the plan of `S`, and lists its edits, what it leaves, and instructions */
#include "ui/view/suggest_rows_p.h"

#include "analysis/survive/uncovered.h"
#include "analysis/whatif/lookahead.h"
#include "base/text.h"
#include "output/suggest/edit_plan_words.h"
#include "output/suggest/suggest_words.h"
#include "ui/view/overlay_p.h"
#include "words/advice_words.h"

#define MAX_SECONDS 20.0
enum { SERVICES_NAMED = 4 };

typedef VEC(uint32_t) service_numbers;

struct plan_writer {
	FILE *out;
	struct document doc; /* only holds texts */
	struct suggest_scope scope;
	struct state *real;    /* has only the steps that a real cluster has reported */
	uncovered_harms harms; /* of the other steps, as far as the selection needs those services */
	bool is_editable;      /* a shared page has no text for new requirements */
	struct edit_plan plan;
	planned_lines lines;     /* of its fixes */
	bool *is_left_out;       /* [service] */
	service_numbers unfixed; /* those, and the harmed ones that it does nothing about */
};

/* ---- the question ---- */

/* Returns [nservices], to be freed: the harmed services if there are any, or else the selection. */
static bool *find_services_to_plan_for(struct plan_writer *w, const struct ui *ui)
{
	const struct model *m = w->doc.model;
	CLEANUP(free_pointer) bool *is_needed = xcalloc(m->nservices + 1ul, sizeof(*is_needed));
	bool *is_asked = xcalloc(m->nservices + 1ul, sizeof(*is_asked));

	for (uint32_t v = 0; v < m->nservices; v++)
		is_asked[v] = is_needed[v] = w->scope.service == NO_SERVICE ||
		                             v == service_owner(m, w->scope.service);
	services_mark_dependencies(m, is_needed);
	if (state_position(w->real) < state_position(ui->state))
		find_uncovered_harms(w->real, ui->state, &w->doc.arena, &w->harms);
	VEC_KEEP(harm, &w->harms, is_needed[harm->service]);
	if (w->harms.len)
		memset(is_asked, false, m->nservices);
	VEC_EACH(harm, &w->harms)
		is_asked[harm->service] = true;
	return is_asked;
}

static void find_plan(struct plan_writer *w, const struct ui *ui)
{
	static const struct model_text no_text; /* for members that real steps have changed */
	const struct ui_checker *checker = &ui->requirements.checker;
	CLEANUP(free_pointer) bool *is_asked = find_services_to_plan_for(w, ui);
	struct work_limit limit = {.deadline = monotonic_now() + MAX_SECONDS};
	struct plan_question q = {
		.model = w->doc.model,
		.text = state_engine(w->real) == state_first_engine(w->real) ? &checker->text : &no_text,
		.scope = is_asked,
		.moves = {w->scope.service, .shard = w->scope.shard == NO_SHARD ? NULL : &w->scope.shard},
		.down = state_position(w->real) ? w->real : NULL,
		.evacuates = state_count_marks(w->real, MARK_KILLED) > 0,
		.simulated = w->harms.len ? ui->state : NULL,
		.filter = {checker->suppress, checker->with},
		.work_limit = &limit};

	w->is_editable = q.text->edit != NULL;
	VEC_EACH(harm, &w->harms)
		if (harm->survive && w->is_editable)
			vec_push(&q.requirements,
			         (struct new_requirement){harm->service, .failure = harm->survive});
	edit_plan_find(&q, &w->plan);
	vec_free(&q.requirements);
}

/* ---- rows ---- */

static void send_row(struct plan_writer *w, enum plan_row_kind kind, const char *label,
                     const char *text)
{
	struct plan_row row = {.kind = kind};
	CLEANUP(sb_release) struct strbuf record = {0};

	snprintf(row.label, sizeof(row.label), "%s", label);
	sb_addn(&record, (const char *)&row, sizeof(row));
	sb_addn(&record, text, strlen(text) + 1);
	overlay_write_row(w->out, &(struct document){0}, record.text, record.len);
}

static void write_change(struct plan_writer *w)
{
	const struct model_change *change = &w->plan.change;
	const struct plan_row row = {PLAN_ROW_CHANGE, (uint32_t)change->nsettings,
	                             .nedits = (uint32_t)change->nedits};
	CLEANUP(sb_release) struct strbuf record = {0};

	sb_addn(&record, (const char *)&row, sizeof(row));
	ARRAY_EACH(setting, change->settings, change->nsettings)
		sb_addn(&record, (const char *)setting, sizeof(*setting));
	ARRAY_EACH(edit, change->edits, change->nedits)
		sb_addn(&record, (const char *)edit, sizeof(*edit));
	overlay_write_row(w->out, &(struct document){0}, record.text, record.len);
}

struct model_change change_of_plan_row(const struct plan_row *row)
{
	const struct setting_edit *settings = (const struct setting_edit *)(row + 1);

	return (struct model_change){(const struct replica_edit *)(settings + row->nsettings),
	                             row->nedits, settings, row->nsettings};
}

/* ---- the headline ---- */

static enum plan_forecast forecast_for(const struct plan_writer *w, uint32_t service)
{
	return w->plan.forecasts ? w->plan.forecasts[service] : FORECAST_STOPS;
}

/* Returns why the plan does nothing about a service's harm, or NULL. */
static const char *why_unplanned(struct plan_writer *w, const struct uncovered_harm *harm)
{
	if (forecast_for(w, harm->service) == FORECAST_UNHARMED)
		return NULL;
	if (!harm->survive)
		return document_text(&w->doc, "'survive' can't describe what happened to {service %u}",
		                     harm->service);
	if (w->is_editable || harm->is_covered || w->doc.model->services[harm->service].may_stop)
		return NULL;
	return document_text(&w->doc, "{service %u} isn't required to survive this, so it gets no fix",
	                     harm->service);
}

/* Sets `unfixed` and `is_left_out`. */
static void list_unfixed(struct plan_writer *w)
{
	w->is_left_out = xcalloc(w->doc.model->nservices + 1ul, sizeof(*w->is_left_out));
	VEC_EACH(one, &w->plan.left_out) {
		w->is_left_out[one->service] = true;
		vec_push(&w->unfixed, one->service);
	}
	VEC_EACH(harm, &w->harms)
		if (!w->is_left_out[harm->service] && why_unplanned(w, harm))
			vec_push(&w->unfixed, harm->service);
}

static const char *list_service_names(struct plan_writer *w, const service_numbers *services)
{
	return document_list(&w->doc, services->at, services->len, SERVICES_NAMED,
	                     sb_add_name_of_service);
}

static const char *name_harmed(struct plan_writer *w)
{
	CLEANUP(vec_release) service_numbers services = {0};

	VEC_EACH(harm, &w->harms)
		vec_push(&services, harm->service);
	return list_service_names(w, &services);
}

static const char *headline_without_edits(struct plan_writer *w)
{
	struct document *doc = &w->doc;
	const char *wait = TEXT(&doc->arena, sb_add_wait_for_drained, w->real, NULL);

	if (w->harms.len)
		return document_text(doc, "Nothing has to change: the requirements of %s allow this.",
		                     name_harmed(w));
	if (w->scope.shard != NO_SHARD)
		return document_text(doc, "Nothing has to change for {shard %u}%s.", w->scope.shard, wait);
	if (w->scope.service != NO_SERVICE)
		return document_text(doc, "Nothing has to change for {service %u}%s.", w->scope.service,
		                     wait);
	if (w->plan.ntrusted)
		return document_text(
			doc,
			"Nothing has to move; {count %zu} [requirement is|requirements are] taken on trust.",
			w->plan.ntrusted);
	return document_text(doc, "Nothing has to change: all requirements are met%s.", wait);
}

/* Names the harmed services with this forecast, unless they are unfixed. Returns NULL for none. */
static const char *name_with_forecast(struct plan_writer *w, enum plan_forecast forecast)
{
	CLEANUP(vec_release) service_numbers services = {0};

	VEC_EACH(harm, &w->harms) {
		const bool is_unfixed = w->is_left_out[harm->service] || why_unplanned(w, harm);

		if (forecast_for(w, harm->service) == forecast &&
		    (forecast == FORECAST_UNHARMED || !is_unfixed))
			vec_push(&services, harm->service);
	}
	return services.len ? list_service_names(w, &services) : NULL;
}

/* Adds a sentence for each thing that the failure on the screen would do after the edits. */
static void add_forecasts(struct strbuf *sb, struct plan_writer *w, const struct ui *ui)
{
	const char *unharmed = name_with_forecast(w, FORECAST_UNHARMED);
	const char *running = name_with_forecast(w, FORECAST_RUNS_WITH_HARM);
	const char *stopped = name_with_forecast(w, FORECAST_STOPS);

	if (unharmed)
		sb_addf(sb, "With these edits, %s would survive this failure.", unharmed);
	else
		sb_add(sb, w->unfixed.len ? "These edits help." :
		                            "These edits meet the requirements of the harmed services.");
	if (running)
		sb_addf(sb, " %s would keep running, with no more harm than the file allows.", running);
	if (stopped)
		sb_addf(sb, " %s would still stop, which the file allows.", stopped);
	if (!running && !stopped && !w->unfixed.len && w->scope.service == NO_SERVICE &&
	    w->harms.len < model_count_own_services(ui->m))
		sb_add(sb, " It harms no other service.");
}

static bool waits_for_left_out(const struct plan_writer *w, const struct left_out_service *one)
{
	return one->cause != one->service && w->is_left_out[one->cause];
}

static void add_headline_for_edits(struct strbuf *sb, struct plan_writer *w, const struct ui *ui)
{
	CLEANUP(vec_release) service_numbers deciding = {0};

	VEC_EACH(one, &w->plan.left_out)
		if (!waits_for_left_out(w, one))
			vec_push(&deciding, one->service);
	if (w->harms.len)
		add_forecasts(sb, w, ui);
	else if (w->unfixed.len)
		sb_add(sb, "These edits help.");
	else
		sb_add(sb, w->scope.service == NO_SERVICE ? "These edits meet all requirements." :
		                                            "These edits meet its requirements.");
	if (deciding.len)
		sb_addf(sb, " %s.", name_services_to_decide_on(&w->doc, deciding.at, deciding.len));
	else if (w->unfixed.len)
		sb_add(sb, " The others are listed below.");
}

static void add_headline(struct strbuf *sb, struct plan_writer *w, const struct ui *ui)
{
	CLEANUP(vec_release) place_list skipped = {0};

	VEC_EACH(one, &w->plan.left_out)
		if (one->skipped_host != ROOT)
			vec_push(&skipped, one->skipped_host);
	if (skipped.len)
		sb_addf(sb, "%s ", name_skipped_hosts(&w->doc, &skipped));
	if (w->plan.is_incomplete)
		sb_add(sb, "The search stopped after 20 s. It had found this much, which can't be applied; "
		           "select one service for a whole plan.");
	else if (w->plan.fixes.len)
		add_headline_for_edits(sb, w, ui);
	else
		sb_add(sb,
		       w->unfixed.len ? "No edit helps without your decision." : headline_without_edits(w));
}

/* ---- the edits ---- */

static void list_steps(struct plan_writer *w)
{
	VEC_EACH(fix, &w->plan.fixes) {
		const size_t first = w->lines.len;

		planned_fix_list_lines(&w->doc.arena, fix, &w->lines);
		planned_lines_name_crossings(&w->doc, &fix->advice, w->lines.at + first,
		                             w->lines.len - first);
	}
}

static enum plan_row_kind kind_of_line(const struct planned_line *line)
{
	if (!line->label)
		return PLAN_ROW_EDIT;
	if (text_is_any_of(line->label, PLAN_COST, ADVICE_DOWNTIME))
		return PLAN_ROW_COST;
	return strcmp(line->label, PLAN_WHY) ? PLAN_ROW_NOTE : PLAN_ROW_REASON;
}

/* Moves can't copy what no replica has any more. */
static void write_lost_data(struct plan_writer *w)
{
	CLEANUP(vec_release) VEC(uint32_t) shards = {0};

	ARRAY_EACH(edit, w->plan.change.edits, w->plan.change.nedits)
		if (state_position(w->real) && suggest_has_nothing_to_copy(w->real, edit->shard) &&
		    (!shards.len || shards.at[shards.len - 1] != edit->shard))
			vec_push(&shards, edit->shard);
	if (shards.len)
		send_row(w, PLAN_ROW_COST, "risk",
		         document_text(&w->doc, "the moves don't bring back the data of %s",
		                       document_list(&w->doc, shards.at, shards.len, SERVICES_NAMED,
		                                     sb_add_name_of_shard)));
}

static void write_edits(struct plan_writer *w)
{
	VEC_EACH(line, &w->lines)
		if (kind_of_line(line) != PLAN_ROW_NOTE)
			send_row(w, kind_of_line(line), line->label ? line->label : "", line->text);
	write_lost_data(w);
	document_add_new_requirements(&w->doc, &w->plan, false);
	VEC_EACH(line, &w->doc.lines) {
		if (line->label != LABEL_REQUIRES)
			continue;
		send_row(w, PLAN_ROW_EDIT, "", line->text);
		send_row(w, PLAN_ROW_REASON, PLAN_WHY, "so that 'faultline check' requires it from now on");
	}
}

/* ---- below them ---- */

static bool survives_on_screen(const struct plan_writer *w, uint32_t service)
{
	return w->plan.forecasts && w->plan.forecasts[service] == FORECAST_UNHARMED;
}

static void write_left_out(struct plan_writer *w, const struct left_out_service *one)
{
	const bool waits_for_listed = waits_for_left_out(w, one);

	send_row(w, PLAN_ROW_LACK, "",
	         waits_for_listed ?
	             document_text(&w->doc, "{service %u} depends on {service %u}, so fix that first",
	                           one->service, one->cause) :
	             name_reason_to_leave_out(&w->doc, one));
	if (one->why)
		send_row(w, PLAN_ROW_NOTE, PLAN_WHY, one->why);
	if (one->fix && !waits_for_listed)
		send_row(w, PLAN_ROW_NOTE, "fix", one->fix);
}

static void write_unfixed(struct plan_writer *w)
{
	size_t nsurviving = 0;

	VEC_EACH(v, &w->unfixed)
		nsurviving += survives_on_screen(w, *v);
	if (w->unfixed.len > nsurviving)
		send_row(w, PLAN_ROW_HEADING, "",
		         w->plan.fixes.len ? "Not fixed by these edits" : "Not fixed");
	VEC_EACH(one, &w->plan.left_out)
		if (!survives_on_screen(w, one->service))
			write_left_out(w, one);
	VEC_EACH(harm, &w->harms)
		if (!w->is_left_out[harm->service] && why_unplanned(w, harm))
			send_row(w, PLAN_ROW_LACK, "", why_unplanned(w, harm));
	if (nsurviving)
		send_row(w, PLAN_ROW_HEADING, "", "Fixed for this failure, but not for all others");
	VEC_EACH(one, &w->plan.left_out)
		if (survives_on_screen(w, one->service))
			write_left_out(w, one);
}

static void write_left_to_user(struct plan_writer *w)
{
	bool is_first = true;

	VEC_EACH(line, &w->doc.lines) {
		if (line->label != LABEL_FIX)
			continue;
		if (is_first)
			send_row(w, PLAN_ROW_HEADING, "", "Left to you");
		is_first = false;
		send_row(w, PLAN_ROW_ITEM, "", line->text);
	}
}

static void write_instructions(struct plan_writer *w)
{
	CLEANUP(vec_release) word_list said = {0};
	uint32_t last = NO_SERVICE;

	VEC_EACH(line, &w->lines) {
		if (kind_of_line(line) != PLAN_ROW_NOTE ||
		    advice_line_is_repeated(line->label, line->text, &said))
			continue;
		if (last == NO_SERVICE)
			send_row(w, PLAN_ROW_HEADING, "", "Later, by hand, on the real servers");
		if (last != line->service)
			send_row(w, PLAN_ROW_ITEM, "", document_text(&w->doc, "{service %u}", line->service));
		send_row(w, PLAN_ROW_NOTE, line->label, line->text);
		last = line->service;
	}
}

void write_plan_rows(FILE *out, const struct ui *ui, struct suggest_scope scope)
{
	struct plan_writer w = {out, .scope = scope,
	                        .real = state_after_first_steps(ui->state, count_real_steps(ui))};

	w.doc.model = engine_model(state_engine(w.real));
	find_plan(&w, ui);
	list_unfixed(&w);
	list_steps(&w);
	write_change(&w);
	send_row(&w, PLAN_ROW_HEADLINE, "", TEXT(&w.doc.arena, add_headline, &w, ui));
	write_edits(&w);
	write_unfixed(&w);
	write_left_to_user(&w);
	write_instructions(&w);
	free_all(w.lines.at, w.harms.at, w.is_left_out, w.unfixed.at);
	edit_plan_release(&w.plan);
	document_release(&w.doc);
	state_free(w.real);
}

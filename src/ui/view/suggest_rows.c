/* suggest_rows - asks for the plan of `S`, and lists its edits, what it leaves, and instructions */
#include "ui/view/suggest_rows_p.h"

#include "analysis/survive/uncovered.h"
#include "analysis/whatif/lookahead.h"
#include "base/text.h"
#include "output/suggest/edit_plan_words.h"
#include "output/suggest/suggest_words.h"
#include "output/words/advice_words.h"
#include "ui/view/overlay_p.h"

#define MAX_SECONDS 20.0
enum { SERVICES_NAMED = 4 };

struct plan_writer {
	FILE *out;
	struct document doc; /* only holds texts */
	struct suggest_scope scope;
	struct state *real;    /* has only the steps that a real cluster has reported */
	uncovered_harms harms; /* of the other steps, as far as the selection needs those services */
	bool is_editable;      /* a shared page has no text for new requirements */
	struct edit_plan plan;
	planned_lines lines; /* of its fixes */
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

/* Returns why the plan does nothing about a service's harm, or NULL. */
static const char *why_unplanned(struct plan_writer *w, const struct uncovered_harm *harm)
{
	if (!harm->survive)
		return document_text(&w->doc, "'survive' can't describe what happened to {service %u}",
		                     harm->service);
	if (w->is_editable || harm->is_covered || w->doc.model->services[harm->service].may_stop)
		return NULL;
	return document_text(&w->doc,
	                     "{service %u} needs 'survive: [{text %s}]' in its file for a plan",
	                     harm->service, harm->survive);
}

/* Drops the harms of the services that the plan leaves out, which say what they lack instead. */
static void drop_harms_of_left_out(struct plan_writer *w)
{
	CLEANUP(free_pointer) bool *is_left_out = xcalloc(w->doc.model->nservices + 1ul, sizeof(bool));

	VEC_EACH(one, &w->plan.left_out)
		is_left_out[one->service] = true;
	VEC_KEEP(harm, &w->harms, !is_left_out[harm->service]);
}

static size_t count_unfixed(struct plan_writer *w)
{
	size_t n = w->plan.left_out.len;

	VEC_EACH(harm, &w->harms)
		n += why_unplanned(w, harm) != NULL;
	return n;
}

static const char *name_harmed(struct plan_writer *w)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(harm, &w->harms)
		vec_push(&services, harm->service);
	return document_list(&w->doc, services.at, services.len, SERVICES_NAMED,
	                     sb_add_name_of_service);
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

static const char *headline_for_harms(struct plan_writer *w, const struct ui *ui)
{
	const struct model *m = w->doc.model;
	const size_t nharmed = w->harms.len;
	const bool is_exact = !state_partitioned(ui->state) && !state_position(w->real);

	VEC_KEEP(harm, &w->harms,
	         !m->services[harm->service].may_stop && !m->services[harm->service].outside);
	if (!w->harms.len)
		return "These edits meet the requirements of the harmed services.";
	const bool spares_others = w->scope.service == NO_SERVICE && w->harms.len == nharmed &&
	                           nharmed < model_count_own_services(m);

	return document_text(&w->doc, "With these edits, %s would survive %s.%s", name_harmed(w),
	                     is_exact ? "this failure" : "a failure of such domains",
	                     spares_others ? " It harms no other service." : "");
}

static const char *choose_headline(struct plan_writer *w, const struct ui *ui)
{
	const size_t nunfixed = count_unfixed(w);

	if (w->plan.is_incomplete)
		return "The search stopped after 20 s. It had found this much, which can't be applied; "
			   "select one service for a whole plan.";
	if (!w->plan.fixes.len)
		return nunfixed ? "No edit helps without your decision." : headline_without_edits(w);
	if (nunfixed)
		return document_text(
			&w->doc, "These edits help, but {count %zu} [service needs|services need] more.",
			nunfixed);
	if (w->harms.len)
		return headline_for_harms(w, ui);
	return w->scope.service == NO_SERVICE ? "These edits meet all requirements." :
	                                        "These edits meet its requirements.";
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

static void write_unfixed(struct plan_writer *w)
{
	if (count_unfixed(w))
		send_row(w, PLAN_ROW_HEADING, "",
		         w->plan.fixes.len ? "Not fixed by these edits" : "Not fixed");
	VEC_EACH(one, &w->plan.left_out) {
		send_row(w, PLAN_ROW_LACK, "",
		         document_text(&w->doc, "{service %u} lacks %s", one->service, one->lacks));
		if (one->why)
			send_row(w, PLAN_ROW_NOTE, PLAN_WHY, one->why);
		if (one->fix)
			send_row(w, PLAN_ROW_NOTE, "then", one->fix);
	}
	VEC_EACH(harm, &w->harms)
		if (why_unplanned(w, harm))
			send_row(w, PLAN_ROW_LACK, "", why_unplanned(w, harm));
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
	drop_harms_of_left_out(&w);
	list_steps(&w);
	write_change(&w);
	send_row(&w, PLAN_ROW_HEADLINE, "", choose_headline(&w, ui));
	write_edits(&w);
	write_unfixed(&w);
	write_left_to_user(&w);
	write_instructions(&w);
	free_all(w.lines.at, w.harms.at);
	edit_plan_release(&w.plan);
	document_release(&w.doc);
	state_free(w.real);
}

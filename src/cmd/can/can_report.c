/* can_report - puts the answer of `faultline can` together, and prints it */
#include "base/prose.h"
#include "cmd/can/can_p.h"

#include "analysis/can/network_steps.h"
#include "words/need_mode_lines.h"
#include "words/outcome_text.h"
#include "words/shared_lines.h"
#include "words/step_lines.h"
#include "words/topology_assumptions.h"
#include "words/unknown_lines.h"

/* ---- the table ---- */

static void add_table(struct can_parts *c, struct outcome_table *t)
{
	const struct maintenance_question *q = c->question;
	CLEANUP(free_pointer) bool *concerned = maintenance_find_concerned_shards(q, c->result);
	CLEANUP(free_pointer) unknown_bits *uncertain = NULL;
	const deciding_list *unknowns = &c->result->unknowns;

	if (unknowns->len)
		uncertain = unknowns_find_uncertain_shards(c->result->after, q->pause, unknowns);
	outcome_table_init(t, &(struct outcome_source){
		.state = c->result->after, .only = concerned, .machines = c->result->machines,
		.unknowns = uncertain, .nunknowns = unknowns->len,
		.accepted_pause = q->pause == DURATION_NONE ? NULL : &q->pause});
	document_add_outcome_rows(&c->form, t, TENSE_THEN, c->report->detail);
}

/* ---- lines of every answer ---- */

static void add_age(struct can_parts *c)
{
	static const struct { int64_t seconds; const char *name; } units[] = {
		{86400, "days"}, {3600, "hours"}, {60, "minutes"},
	};
	const struct old_export *oldest = &c->report->oldest;
	size_t unit = 0;

	if (!oldest->name)
		return;
	while (unit + 1 < COUNT_OF(units) && oldest->seconds < 2 * units[unit].seconds)
		unit++;
	document_line(&c->form, LABEL_ASSUMES,
	              "nothing has changed since {file %s} was written, %ju %s ago", oldest->name,
	              (uintmax_t)(oldest->seconds / units[unit].seconds), units[unit].name);
}

static void find_unchecked_groups(struct can_parts *c)
{
	CLEANUP(vec_release) unknown_list unknowns = {0};

	unknowns_list_taken_groups(c->question->start, c->question->step, &unknowns);
	VEC_EACH(u, &unknowns)
		vec_push(&c->groups, (*u)->group);
}

static void add_unchecked_groups_line(struct can_parts *c)
{
	enum { MAX_GROUPS = 12 };
	const size_t n = c->groups.len;
	CLEANUP(sb_release) struct strbuf names = {0};

	if (!n)
		return;
	sb_add_names(&names, c->groups.at,
	             c->report->detail == DETAIL_ALL || n <= MAX_GROUPS + 1 ? n : MAX_GROUPS, n);
	document_line(&c->form, LABEL_NOT_CHECKED,
	              n == 1 ? "the group %s has machines there, but no service imports it" :
	                       "the groups %s have machines there, but no service imports them",
	              sb_text(&names));
}

static void add_unchecked(struct can_parts *c)
{
	CLEANUP(vec_release) unknown_list unknowns = {0};

	add_unchecked_groups_line(c);
	unknowns_list_unchecked(c->question->start, c->question->step, &unknowns);
	VEC_EACH(u, &unknowns)
		add_unknown_text(c, LABEL_NOT_CHECKED, *u);
}

static void add_lines(struct can_parts *c, const struct outcome_table *t)
{
	const struct maintenance_result *a = c->result;
	const enum detail detail = c->report->detail;

	add_can_members(c);
	add_age(c);
	if (step_cuts_network(c->form.model, c->question->step))
		document_add_sides(&c->form, t, NULL);
	document_add_causes(&c->form, t, detail);
	if (a->allowed) {
		add_can_precautions(c, t);
		add_unchecked(c);
		document_add_topology_assumptions(&c->form, c->question->step);
	} else {
		add_can_objections(c);
		add_can_advice(c);
		if (!a->unknowns.len)
			document_add_saved_plan(&c->form);
	}
	if (detail == DETAIL_ALL)
		document_add_leader_moves(&c->form, &a->leader_moves, a->machines);
	if (detail == DETAIL_ALL && !a->allowed)
		document_add_pauses(&c->form, t, detail);
	else if (!a->allowed)
		document_add_hidden_pauses(&c->form, t);
	document_add_data_conditions(&c->form, a->after);
	document_add_assumptions_of_answer(&c->form, &c->basis, detail);
	if (detail == DETAIL_ALL)
		document_add_need_modes(&c->form, a->after);
	document_add_lowered_quorums(&c->form, a->after);
	document_add_assumed_unknowns(&c->form);
	document_add_ignored_settings(&c->form, a->after);
	document_add_shared_assumptions(&c->form, a->after);
	document_add_worst_cases(&c->form, a->after, detail);
}

/* ---- the answer ---- */

static void can_parts_begin(struct can_parts *c, const struct can_report *r)
{
	const struct maintenance_result *a = r->result;
	CLEANUP(outcome_table_release) struct outcome_table t;

	*c = (struct can_parts){.question = r->question, .result = a, .report = r,
	                        .form.model = engine_model(state_engine(a->after))};
	c->form.pause_limit = r->question->pause;
	caveats_find(r->question, a, r->from_exports, &c->caveats);
	/* the doubts are part of the result */
	const unsigned parts = a->allowed ? BASIS_CAUSES | BASIS_ASSUMPTIONS : BASIS_CAUSES;

	if (!maintenance_is_undecided(a))
		answer_basis_find(a->after,
		                  (struct basis_question){parts, r->question->pause, NO_SERVICE, false},
		                  &c->basis);
	if (a->allowed) {
		find_drained_pods(c);
		find_unchecked_groups(c);
	}
	add_table(c, &t);
	set_can_headline(c, &t);
	add_lines(c, &t);
	aim_can_commands(c);
}

static void can_parts_release(struct can_parts *c)
{
	for (int fact = 0; fact < DRAIN_FACTS; fact++)
		vec_free(&c->drained[fact]);
	vec_free(&c->groups);
	caveats_release(&c->caveats);
	answer_basis_release(&c->basis);
	document_release(&c->form);
}

void can_print(FILE *out, enum format format, const struct can_report *r)
{
	CLEANUP(can_parts_release) struct can_parts c;

	can_parts_begin(&c, r);
	if (format == FORMAT_JSON)
		can_json(out, &c);
	else
		document_print(out, &c.form, r->look);
}

/* level_table - joins the harm at each level with the results of requirements */
#include "check/level_table.h"

#include "analysis/survive/survive.h"
#include "analysis/whatif/failure_caveats.h"

/* ---- columns ---- */

/* If there are too many levels, those without a requirement go first, and the widest of them. */
static void choose_levels(struct level_table *t)
{
	const struct model *m = t->model;
	CLEANUP(vec_release) VEC(uint8_t) levels = {0};
	struct level_set required = {{false}};
	size_t optional = MAX_LEVEL_COLUMNS;

	for (uint32_t level = m->nlevels; level > 0; level--)
		if (m->level_count[level])
			vec_push(&levels, (uint8_t)level);
	if (model_has_own_shared_domains(m))
		vec_push(&levels, LEVEL_SHARED);
	ARRAY_EACH(sv, m->services, m->nservices)
		survive_levels(sv, &required);
	VEC_EACH(level, &levels)
		if (required.has[level_index(*level)] && optional)
			optional--;
	VEC_EACH(level, &levels) {
		const bool is_required = required.has[level_index(*level)];

		if (t->nlevels == MAX_LEVEL_COLUMNS || (!is_required && !optional))
			continue;
		optional -= !is_required;
		t->levels[t->nlevels++] = *level;
	}
}

void level_table_begin(struct level_table *ret, struct analysis *a,
                       const struct requirement_results *results)
{
	*ret = (struct level_table){
		.model = engine_model(analysis_engine(a)), .results = results, .search.a = a};
	choose_levels(ret);
	separate_failures_find(a, &ret->separate);
}

void level_table_release(struct level_table *t)
{
	vec_free(&t->rows);
	separate_failures_release(&t->separate);
	other_role_harms_release(&t->other_roles);
}

/* ---- marks ---- */

static bool is_single_failure(const struct survive_requirement *requirement, uint8_t level)
{
	const struct survive_term *term = requirement->steps->terms;

	return requirement->nsteps == 1 && requirement->steps->nterms == 1 && term->count == 1 &&
	       term->level == level;
}

/* Returns the targets that must survive one failure of a level, as bits. */
static uint8_t targets_at_level(const struct service *sv, uint8_t level)
{
	uint8_t targets = 0;

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		for (enum target t = 0; t < TARGETS; t++)
			if (is_single_failure(requirement, level) && requirement->targets[t])
				targets |= (uint8_t)(1u << t);
	return targets;
}

static const struct survive_requirement *failure_at_level(const struct service *sv, uint8_t level)
{
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		if (is_single_failure(requirement, level))
			return requirement;
	return NULL;
}

enum level_mark level_mark_of(enum requirement_status status)
{
	static const enum level_mark marks[REQUIREMENT_STATUSES] = {
		[REQUIREMENT_MET] = LEVEL_MET,
		[REQUIREMENT_TRUSTED] = LEVEL_MET,
		[REQUIREMENT_UNCERTAIN] = LEVEL_UNCERTAIN,
		[REQUIREMENT_MISSED] = LEVEL_MISSED};

	return marks[status];
}

static enum level_mark find_mark(const struct level_table *t, uint32_t service, uint8_t level)
{
	const struct service *sv = &t->model->services[service];
	enum level_mark worst = LEVEL_UNMARKED;

	if (!t->results)
		return worst;
	for (uint32_t i = 0; i < sv->nsurvive; i++) {
		const struct requirement_result *r = requirement_result_of(
			t->results, service, service_count_anti_affinity(sv) + i);

		if (is_single_failure(&sv->survive[i], level))
			worst = MAX(worst, level_mark_of(result_with_limits(r)));
	}
	return worst;
}

/* ---- rows ---- */

static void include_other_roles(struct level_table *t, uint32_t service, struct level_harm *harms)
{
	if (!t->other_roles.of)
		other_role_harms_find(t->search.a, &t->other_roles);
	const struct level_harm *others = t->other_roles.of[service];

	for (unsigned i = 0; others && i < t->nlevels; i++)
		level_harm_merge(&harms[i], &others[level_index(t->levels[i])]);
}

/* Replaces the harm of each required failure by what happens within that failure's own limits. */
static void use_separate_limits(struct level_table *t, uint32_t service, struct level_harm *harms)
{
	const struct service *sv = &t->model->services[service];

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive) {
		struct harm_search search = {
			.a = analysis_for_requirement(&t->separate, service, requirement)};

		for (unsigned i = 0; i < t->nlevels; i++)
			if (is_single_failure(requirement, t->levels[i]))
				level_harms_find(&search, service, &t->levels[i], 1, &harms[i]);
	}
}

const struct level_row *level_table_add_row(struct level_table *t, uint32_t service)
{
	struct level_row row = {.service = service};
	struct level_harm harms[MAX_LEVEL_COLUMNS];

	level_harms_find(&t->search, service, t->levels, t->nlevels, harms);
	if (service_is_separated(&t->separate, service))
		use_separate_limits(t, service, harms);
	include_other_roles(t, service, harms);
	for (unsigned i = 0; i < t->nlevels; i++)
		row.cells[i] = (struct level_cell){
			harms[i], .mark = find_mark(t, service, t->levels[i]),
			.required = targets_at_level(&t->model->services[service], t->levels[i]),
			.failure = failure_at_level(&t->model->services[service], t->levels[i])};
	vec_push(&t->rows, row);
	return &t->rows.at[t->rows.len - 1];
}

struct level_harm level_table_harm_of(struct level_table *t, const struct level_row *row,
                                      const struct survive_requirement *requirement)
{
	for (unsigned i = 0; i < t->nlevels; i++)
		if (is_single_failure(requirement, t->levels[i]))
			return row->cells[i].harm;
	struct harm_search own = {
		.a = analysis_for_requirement(&t->separate, row->service, requirement)};
	struct level_harm harm = requirement_harm_find(own.a == t->search.a ? &t->search : &own,
	                                               row->service, requirement);

	for (unsigned i = 0; i < t->nlevels; i++) /* only these have the other roles */
		if (t->levels[i] == requirement->steps->terms->level)
			level_harm_merge(&harm, &row->cells[i].harm);
	return harm;
}

/* ---- caveats ---- */

/* A cell can meet its requirement either way, and still show a result that is too good. */
static void add_caveats_to_cell(struct analysis *a, uint32_t service, uint8_t level,
                                struct level_cell *cell)
{
	if (health_is_outage(cell->harm.requests))
		return;
	const struct failure_caveat *doubt = caveat_at_level(a, service, level, CAVEAT_DOUBT);

	cell->is_overloaded = caveat_at_level(a, service, level, CAVEAT_OVERLOAD);
	cell->is_cut_off = caveat_at_level(a, service, level, CAVEAT_CUT_OFF);
	if (!doubt || cell->mark > LEVEL_MET)
		return;
	cell->unknown = doubt->unknown;
	if (cell->mark == LEVEL_UNMARKED)
		cell->mark = LEVEL_UNCERTAIN;
}

void level_table_add_caveats(struct level_table *t)
{
	VEC_EACH(row, &t->rows)
		for (unsigned i = 0; i < t->nlevels; i++)
			add_caveats_to_cell(t->search.a, row->service, t->levels[i], &row->cells[i]);
}

/* ---- the order of rows ---- */

/* Prefers the cause of a missed requirement to that of the narrowest failure. */
static uint32_t awaited_service(const struct level_table *t, const struct level_row *row)
{
	uint32_t awaited = NO_SERVICE;

	ARRAY_EACH(cell, row->cells, t->nlevels) {
		if (cell->harm.requests != HEALTH_WAITS)
			continue;
		if (cell->mark == LEVEL_MISSED)
			return cell->harm.waits_for;
		if (awaited == NO_SERVICE)
			awaited = cell->harm.waits_for;
	}
	return awaited;
}

/* A service in the forest of rows. Its links are services, or NO_SERVICE. */
struct row_node {
	struct level_row row;
	bool has_row, is_child, is_placed;
	uint32_t first_child, next_sibling;
};

static void link_rows(const struct level_table *t, struct row_node *nodes)
{
	VEC_EACH(row, &t->rows)
		nodes[row->service] = (struct row_node){*row, .has_row = true, .first_child = NO_SERVICE,
		                                        .next_sibling = NO_SERVICE};
	for (size_t i = t->rows.len; i-- > 0;) {
		const uint32_t service = t->rows.at[i].service;
		const uint32_t parent = awaited_service(t, &t->rows.at[i]);

		if (parent == NO_SERVICE || !nodes[parent].has_row)
			continue;
		nodes[service].is_child = true;
		nodes[service].next_sibling = nodes[parent].first_child;
		nodes[parent].first_child = service;
	}
}

static void place_tree(struct level_table *t, struct row_node *nodes, uint32_t service,
                       unsigned depth)
{
	struct row_node *node = &nodes[service];

	if (node->is_placed || depth > UINT8_MAX)
		return;
	node->is_placed = true;
	node->row.depth = (uint8_t)depth;
	vec_push(&t->rows, node->row);
	for (uint32_t child = node->first_child; child != NO_SERVICE; child = nodes[child].next_sibling)
		place_tree(t, nodes, child, depth + 1);
}

void level_table_nest(struct level_table *t)
{
	CLEANUP(free_pointer)
	struct row_node *nodes = xcalloc(t->model->nservices + 1ul, sizeof(*nodes));
	CLEANUP(vec_release) VEC(uint32_t) order = {0};

	link_rows(t, nodes);
	VEC_EACH(row, &t->rows)
		vec_push(&order, row->service);
	vec_clear(&t->rows);
	VEC_EACH(service, &order)
		if (!nodes[*service].is_child)
			place_tree(t, nodes, *service, 0);
	VEC_EACH(service, &order) /* those that wait in a circle, or too deep down */
		place_tree(t, nodes, *service, 0);
}

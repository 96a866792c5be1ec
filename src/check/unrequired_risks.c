/* unrequired_risks - what can happen to services in the failures that `survive` doesn't list */
#include "check/unrequired_risks.h"

#include "analysis/survive/split_brains.h"
#include "analysis/survive/survive.h"
#include "base/sort.h"

/* Returns the number of domains that fail with a place. */
static uint32_t size_of_place(const struct model *m, place_id p)
{
	if (p < m->ndomains)
		return m->domains[p].end - p;
	const struct shared *shared = &m->shared[p - m->ndomains];
	uint32_t size = 0;

	ARRAY_EACH(member, shared->members, shared->nmembers)
		size += size_of_place(m, *member);
	return size;
}

/* Returns whether a level has a single domain, whose failure nothing could survive. */
static bool is_everything(const struct model *m, uint8_t level)
{
	return level != LEVEL_SHARED && m->level_count[level] == 1 && m->level_count[1] == 1 &&
	       m->level_count[m->nlevels] != 1;
}

/* ---- services without `survive` ---- */

static struct level_harm without_accepted(const struct service *sv, struct level_harm harm)
{
	harm.pause = 0;
	if (sv->may_stop || !health_is_outage(harm.requests))
		harm.requests = HEALTH_RUNNING;
	if (sv->may_lose == DURATION_NONE ||
	    (sv->may_lose && !duration_exceeds(harm.rpo, sv->may_lose)))
		harm.missing = (struct missing_data){0};
	return harm;
}

/* Returns what is wrong short of an outage or a loss, or NULL. */
static const char *name_caveat_of_cell(const struct level_cell *cell)
{
	if (cell->harm.requests == HEALTH_SOME_REQUESTS_FAIL)
		return "some requests fail";
	if (cell->is_cut_off)
		return "cut off";
	if (cell->is_overloaded)
		return "overloaded";
	return cell->unknown ? "in doubt" : NULL;
}

static bool is_harmful(const struct level_harm *harm)
{
	return harm->requests || harm->missing.flags;
}

/* Returns the size of the smallest failure that a harm names, or 0 if it needs none. */
static uint32_t size_of_cause(const struct model *m, const struct level_harm *harm)
{
	uint32_t smallest = UINT32_MAX;

	for (enum harm_part part = 0; part < PART_PAUSE; part++)
		if (harm->places[part] != NO_PLACE)
			smallest = MIN(smallest, size_of_place(m, harm->places[part]));
	return smallest == UINT32_MAX ? 0 : smallest;
}

/* Levels go from narrow to wide, but a shared domain can be of any size. */
static bool is_smaller_risk(const struct model *m, const struct first_risk *risk,
                            const struct first_risk *known)
{
	if (!is_harmful(&known->harm) && known->caveat)
		return is_harmful(&risk->harm);
	if (!is_harmful(&known->harm))
		return is_harmful(&risk->harm) || risk->caveat || risk->level != LEVEL_SHARED;
	return is_harmful(&risk->harm) && risk->level == LEVEL_SHARED &&
	       size_of_cause(m, &risk->harm) < size_of_cause(m, &known->harm);
}

/* Returns false if first_risks_list() leaves out the service of the row. */
static bool first_risk_find(const struct level_table *t, const struct level_row *row,
                            struct first_risk *ret)
{
	const struct service *sv = &t->model->services[row->service];
	bool has_accepted_risk = false;

	*ret = (struct first_risk){.service = row->service};
	if (sv->nsurvive || sv->outside)
		return false;
	for (unsigned i = 0; i < t->nlevels; i++) {
		const struct level_harm *harm = &row->cells[i].harm;
		const struct first_risk risk = {row->service, t->levels[i], without_accepted(sv, *harm),
		                                name_caveat_of_cell(&row->cells[i])};

		if (is_everything(t->model, risk.level))
			continue;
		has_accepted_risk |= health_is_outage(harm->requests) || harm->missing.flags;
		if (is_smaller_risk(t->model, &risk, ret))
			*ret = risk;
	}
	return is_harmful(&ret->harm) || (ret->level && !has_accepted_risk);
}

static int worst_risk_first(const void *a, const void *b)
{
	const struct first_risk *x = a, *y = b;
	const int by_loss = data_amount_compare(missing_data_amount(x->harm.missing, LOSS_FLAGS),
	                                        missing_data_amount(y->harm.missing, LOSS_FLAGS));
	const int by_outage = ORDER(y->harm.requests != 0, x->harm.requests != 0);

	return order_by(by_loss, order_by(by_outage, ORDER(y->level, x->level)));
}

void first_risks_list(const struct level_table *t, first_risks *ret)
{
	struct first_risk risk;

	VEC_EACH(row, &t->rows)
		if (first_risk_find(t, row, &risk))
			vec_push(ret, risk);
	sort_stable(ret->at, ret->len, sizeof(*ret->at), worst_risk_first);
}

const char *first_risk_text(struct document *doc, const struct first_risk *risk)
{
	const struct level_cell cell = {.harm = risk->harm};
	const bool is_harmless = !is_harmful(&risk->harm) && !risk->harm.is_incomplete;
	const char *lesser = risk->caveat ? risk->caveat : "no outage or loss";

	return document_text(doc, "%s if one {kind %u} fails",
	                     is_harmless ? lesser : level_worst_case(doc, risk->service, &cell),
	                     risk->level);
}

/* ---- total losses and split brains ---- */

/* Returns whether the data must survive one failure of a level, also as a part of a wider one. */
static bool is_data_required(const struct service *sv, uint8_t level)
{
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement) {
			const bool covers = level == LEVEL_SHARED ?
			                        term->level == level :
			                        term->level != LEVEL_SHARED && term->level <= level;

			if (covers && (requirement->targets[TARGET_DATA] || requirement->rpo.set))
				return true;
		}
	return false;
}

static void add_wipeout(const struct level_table *t, const struct level_row *row, grave_risks *ret)
{
	const struct service *sv = &t->model->services[row->service];
	struct first_risk first;
	const bool has_row = first_risk_find(t, row, &first);

	for (unsigned i = 0; i < t->nlevels; i++) {
		const struct missing_data missing = row->cells[i].harm.missing;

		if (!(missing.flags & (SHARD_DATA_OFFLINE | SHARD_DATA_LOST)))
			continue;
		if (is_data_required(sv, t->levels[i]) || is_everything(t->model, t->levels[i]))
			continue;
		if (!has_row || first.level != t->levels[i])
			vec_push(ret, (struct grave_risk){missing.whole ? LOSES_ALL_DATA : LOSES_SOME_SHARDS,
			                                  t->levels[i], row->service});
		return;
	}
}

static int by_harm_and_level(const void *a, const void *b)
{
	const struct grave_risk *x = a, *y = b;

	return order_by(ORDER(x->harm, y->harm), ORDER(y->level, x->level));
}

void grave_risks_list(const struct level_table *t, grave_risks *ret)
{
	CLEANUP(split_search_release) struct split_search splits = {.a = t->search.a};

	VEC_EACH(row, &t->rows) {
		if (t->model->services[row->service].may_lose == DURATION_NONE)
			continue;
		const uint8_t split = level_of_split_brain(&splits, row->service);

		add_wipeout(t, row, ret);
		if (split)
			vec_push(ret, (struct grave_risk){HAS_SPLIT_BRAIN, split, row->service});
	}
	sort_stable(ret->at, ret->len, sizeof(*ret->at), by_harm_and_level);
}

/* topology_assumptions - says how levels were read where the file leaves them open */
#include "words/topology_assumptions.h"

#include "base/text.h"
#include "model/guessed_levels.h"
#include "model/level_names.h"
#include "model/short_branches.h"
#include "words/document/document.h"

static struct stated_assumption assumption_of_text(const char *id, const char *text,
                                                   const char *fix, struct arena *arena)
{
	return (struct stated_assumption){id,
	                                  NO_SERVICE,
	                                  .before = TEXT(arena, sb_add_clean, text, strlen(text)),
	                                  .name = "",
	                                  .after = "",
	                                  .fix = *fix ? fix : NULL,
	                                  .shows_fix = *fix};
}

/* Says how the branches that skip a level were read. */
static void assume_skipped_level(const struct model *m, uint8_t level, struct arena *arena,
                                 assumption_list *ret)
{
	CLEANUP(vec_release) domain_list hidden = {0};

	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].level == level && place_written(m, d) == d + 1)
			vec_push(&hidden, d);
	if (hidden.len)
		vec_push(ret,
		         assumption_of_text("short-branch", TEXT(arena, sb_add_skipped_level, m, &hidden),
		                            TEXT(arena, sb_add_spelling_as_places, m, &hidden), arena));
}

/* Returns whether each branch of a domain lacks a level, so that the domain could be narrower. */
static bool could_be_narrower(const struct model *m, domain_id d, unsigned last)
{
	if (m->domains[d].is_hidden)
		return true;
	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		if (!could_be_narrower(m, child, last))
			return false;
	return m->domains[d].level < last;
}

static bool takes_child_of(const struct model *m, const struct step *step, domain_id parent)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->place != ROOT && a->place < m->ndomains && m->domains[a->place].parent == parent)
			return true;
	return false;
}

/* Appends the children that could be narrower. One key alone shares no domain with another. */
static void list_wide_children(const struct model *m, domain_id parent, unsigned last,
                               domain_list *ret)
{
	const size_t first = ret->len;

	for (domain_id d = parent + 1; d < m->domains[parent].end; d = m->domains[d].end)
		if (!m->domains[d].is_hidden && could_be_narrower(m, d, last))
			vec_push(ret, d);
	if (ret->len == first + 1 && !m->domains[ret->at[first]].is_list_item)
		ret->len = first;
}

/* Says at which level such siblings were read. Only the shape counts, so no name silences this. */
static void assume_wide_siblings(const struct model *m, const struct step *step, uint8_t level,
                                 struct arena *arena, assumption_list *ret)
{
	const unsigned machines = level_of_list_items(m);
	const unsigned last = MIN(machines ? machines : m->nlevels, model_lowest_level(m));
	CLEANUP(vec_release) domain_list wide = {0};

	for (domain_id parent = ROOT; parent < m->ndomains; parent++)
		if (m->domains[parent].level + 1 == level && (!step || takes_child_of(m, step, parent)))
			list_wide_children(m, parent, last, &wide);
	if (wide.len)
		vec_push(ret, assumption_of_text("short-branch",
		                                 TEXT(arena, sb_add_levels_as_read, m, &wide), "", arena));
}

void assumptions_add_topology(const struct model *m, const struct step *step, struct arena *arena,
                              assumption_list *ret)
{
	if (!step && levels_rest_on_names(m))
		vec_push(ret,
		         assumption_of_text(UNKNOWN_NAMED_LEVELS, TEXT(arena, sb_add_guessed_levels, m),
		                            "set 'levels'", arena));
	for (uint8_t level = 1; level < m->nlevels; level++) {
		if (!step)
			assume_skipped_level(m, level, arena, ret);
		if (!m->is_imported)
			assume_wide_siblings(m, step, level, arena, ret);
	}
}

void document_add_topology_assumptions(struct document *doc, const struct step *step)
{
	CLEANUP(vec_release) assumption_list left = {0};

	assumptions_add_topology(doc->model, step, &doc->arena, &left);
	while (left.len)
		document_line(doc, LABEL_ASSUMES, "%s", document_take_assumption(doc, &left));
}

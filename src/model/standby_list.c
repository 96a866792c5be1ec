/* standby_list - follows the moves of a fix in synchronous_standby_names */
#include "model/standby_list.h"

#include "base/ascii.h"
#include "base/text.h"
#include "model/names.h"

enum { MAX_APPLICATION_NAME = 63 };

typedef VEC(struct listed_standby) listed_standbys;

/* ---- names ---- */

static bool has_only_word_characters_or(const char *name, const char *others)
{
	for (const char *c = name; *c; c++)
		if (!ascii_is_letter(*c) && !ascii_is_digit(*c) && *c != '_' && !strchr(others, *c))
			return false;
	return true;
}

static bool needs_double_quotes(const char *name)
{
	return ascii_is_digit(*name) || !has_only_word_characters_or(name, "") ||
	       text_is_same_word(name, "any") || text_is_same_word(name, "first");
}

void sb_add_standby_list(struct strbuf *sb, const struct standby_list *list)
{
	sb_addf(sb, "%s %u (", list->is_any ? "ANY" : "FIRST", list->needed);
	ARRAY_EACH(standby, list->at, list->n) {
		const char *quote = needs_double_quotes(standby->name) ? "\"" : "";

		sb_addf(sb, "%s%s%s%s", standby > list->at ? ", " : "", quote, standby->name, quote);
	}
	sb_add(sb, ")");
}

/* Returns whether PostgreSQL takes a name as it is, and tells it from those in the list. */
static bool is_free_application_name(const struct standby_list *list, const char *name)
{
	ARRAY_EACH(standby, list->at, list->n)
		if (text_is_same_word(standby->name, name))
			return false;
	return strlen(name) <= MAX_APPLICATION_NAME && has_only_word_characters_or(name, ".-");
}

/* ---- a move ---- */

const struct listed_standby *standby_list_find(const struct standby_list *list, domain_id place)
{
	ARRAY_EACH(standby, list->at, list->n)
		if (standby->place == place)
			return standby;
	return NULL;
}

static bool is_running_on(const struct advice *fix, domain_id place)
{
	return place != NO_DOMAIN && !(fix->is_down && fix->is_down[place]);
}

static void replace_listed_standby(const struct standby_list *list, domain_id old,
                                   struct listed_standby new, listed_standbys *ret)
{
	ARRAY_EACH(standby, list->at, list->n)
		vec_push(ret, standby->place == old ? new : *standby);
}

static bool is_left_in(const struct model_change *fix, domain_id place)
{
	ARRAY_EACH(edit, fix->edits, fix->nedits)
		if (edit->from == place && edit->to != place)
			return true;
	return false;
}

/* Returns the first standby that runs, preferably one that stays; or NULL. */
static const struct listed_standby *find_successor(const struct standby_list *list,
                                                   const struct advice *fix)
{
	const struct listed_standby *leaving = NULL;

	ARRAY_EACH(standby, list->at, list->n) {
		if (standby->place == list->primary || !is_running_on(fix, standby->place))
			continue;
		if (!is_left_in(&fix->change, standby->place))
			return standby;
		if (!leaving)
			leaving = standby;
	}
	return leaving;
}

/*
 * Lists the successor first, so that it takes over, and the new member in its place, as a saved
 * plan does. Returns the successor's place, or NO_DOMAIN.
 */
static domain_id replace_primary(const struct standby_list *list, const struct advice *fix,
                                 struct listed_standby new, listed_standbys *ret)
{
	const struct listed_standby *successor = find_successor(list, fix);

	if (!successor)
		return NO_DOMAIN;
	vec_push(ret, *successor);
	replace_listed_standby(list, successor->place, new, ret);
	VEC_KEEP(standby, ret, standby->place != list->primary);
	return successor->place;
}

/* If the primary is down, any running member may have replaced it, and can't confirm for itself. */
static bool has_enough_standbys(const struct standby_list *list, const struct advice *step)
{
	const bool may_list_primary = !is_running_on(step, list->primary) ||
	                              standby_list_find(list, list->primary);
	uint32_t nrunning = 0;

	ARRAY_EACH(standby, list->at, list->n)
		nrunning += is_running_on(step, standby->place);
	return nrunning >= list->needed + may_list_primary;
}

const struct standby_list *standby_list_after(struct arena *arena, const struct standby_list *list,
                                              const struct advice *fix, const struct advice *step)
{
	const struct replica_edit *edit = step->change.edits;
	CLEANUP(vec_release) listed_standbys all = {0};
	struct standby_list after = *list;

	if (step->change.nedits == 1 && edit->from != list->primary &&
	    !standby_list_find(list, edit->from))
		return list;
	if (step->change.nedits != 1 || !edit_is_move(edit) || advice_needs_new_machine(step))
		return NULL;
	const struct listed_standby new = {place_name(step->model, edit->to), edit->to};

	if (!is_free_application_name(list, new.name))
		return NULL;
	if (edit->from == list->primary)
		after.primary = replace_primary(list, fix, new, &all);
	else
		replace_listed_standby(list, edit->from, new, &all);
	after.at = ARENA_COPY(arena, &all);
	after.n = (uint32_t)all.len;
	if (after.primary == NO_DOMAIN || !has_enough_standbys(&after, step))
		return NULL;
	return arena_copy(arena, &after, sizeof(after));
}

/* objectives - reads `rpo` and `rto`, and gives each failure in `survive` its own limits */
#include <string.h>

#include "base/messages.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/objectives.h"

/* An entry of a mapping such as {zone: 1m}. */
struct listed_limit {
	struct survive_requirement failure;
	struct time_requirement limit;
	const struct listed_limit *next;
};

/* ---- reading ---- */

static struct time_requirement take_limit(struct loader *l)
{
	const struct scalar text = take_text(l, "a duration");
	struct time_requirement limit = {.pos = text.pos};

	limit.set = parse_duration(l, text, &limit.limit);
	return limit;
}

static const struct listed_limit *find_listed_limit(const struct listed_limit *all,
                                                    const struct survive_requirement *failure)
{
	while (all && !failures_are_same(&all->failure, failure))
		all = all->next;
	return all;
}

/* Reads the value of an entry, and puts it before `all`. Returns the new first one. */
static const struct listed_limit *read_listed_limit(struct loader *l, const struct entry *key,
                                                    const struct listed_limit *all)
{
	struct listed_limit entry = {.limit = take_limit(l), .next = all};

	if (!parse_failure(l, (struct scalar){key->name, key->pos}, &entry.failure) || !entry.limit.set)
		return all;
	const struct listed_limit *same = find_listed_limit(all, &entry.failure);

	if (same)
		report_duplicate(l, DUPLICATE_KEY, key->name, key->len, key->pos, same->failure.pos);
	entry.limit.is_by_failure = true;
	return same ? all : arena_copy(&l->arena, &entry, sizeof(entry));
}

void read_objective(struct loader *l, void *target, const struct field *field)
{
	struct service_draft *draft = target;
	const bool is_rpo = !strcmp(field->name, "rpo");
	struct time_requirement *largest = is_rpo ? &draft->service.rpo : &draft->service.rto;
	const struct listed_limit **all = is_rpo ? &draft->rpo_by_failure : &draft->rto_by_failure;

	if (!is_at(l, EVENT_MAPPING)) {
		*largest = take_limit(l);
		return;
	}
	const struct src_pos pos = current_event(l)->pos;
	const size_t errors = l->errors.count;

	ENTRIES_EACH(e, l, "a duration")
		*all = read_listed_limit(l, &e.now, *all);
	for (const struct listed_limit *entry = *all; entry; entry = entry->next)
		if (!largest->set || entry->limit.limit >= largest->limit)
			*largest = entry->limit;
	if (!*all && l->errors.count == errors)
		add_hint(l, error_at(l, BAD_SURVIVE, pos, MSG_LIMIT_WITHOUT_ENTRIES, field->name),
		         "give a time for each failure in 'survive', or one for all");
}

/* ---- applying ---- */

static bool is_in_survive(const struct service *s, const struct survive_requirement *failure)
{
	ARRAY_EACH(required, s->survive, s->nsurvive)
		if (failures_are_same(required, failure))
			return true;
	return false;
}

static void report_stray_limits(struct loader *l, const struct service *s, const char *key,
                                const struct listed_limit *all)
{
	for (; all; all = all->next) {
		if (is_in_survive(s, &all->failure))
			continue;
		const char *text = shown(l, all->failure.text);
		struct diag *d = error_at(l, BAD_SURVIVE, all->failure.pos, MSG_LIMIT_OUTSIDE_SURVIVE, key,
		                          text);

		add_hint(l, d, "add '%s' to 'survive', or remove this entry", text);
	}
}

static struct time_requirement limit_for(const struct survive_requirement *failure,
                                         struct time_requirement largest,
                                         const struct listed_limit *all)
{
	const struct listed_limit *own = find_listed_limit(all, failure);

	largest.is_cap = largest.is_by_failure;
	return own ? own->limit : largest;
}

/*
 * Returns whether a limit allows a loss or a manual step. It doesn't in the strict form of
 * `survive`, with `writes` or `reads`. For a mapping, only the limit's own failure decides that.
 */
static bool is_allowance(const struct service *s, const struct survive_requirement *failure,
                         const struct time_requirement *limit)
{
	ARRAY_EACH(other, s->survive, s->nsurvive)
		if (!other->targets[TARGET_DATA] &&
		    (!limit->is_by_failure || failures_are_same(other, failure)))
			return false;
	return limit_is_stated(limit);
}

void apply_objectives(struct loader *l, struct service_draft *draft)
{
	struct service *s = &draft->service;

	report_stray_limits(l, s, "rpo", draft->rpo_by_failure);
	report_stray_limits(l, s, "rto", draft->rto_by_failure);
	ARRAY_EACH(failure, s->survive, s->nsurvive) {
		failure->rpo = limit_for(failure, s->rpo, draft->rpo_by_failure);
		failure->rto = limit_for(failure, s->rto, draft->rto_by_failure);
		failure->rpo_allows_loss = is_allowance(s, failure, &failure->rpo) && !s->may_lose_pos.line;
		if (is_allowance(s, failure, &failure->rto) && failure->targets[TARGET_WRITES])
			failure->by_hand_within = failure->rto.limit;
	}
}

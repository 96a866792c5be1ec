/* survival_lacks - says what a service lacks if the plan can't make it survive a failure */
#include "advice/survival_p.h"

#include <string.h>

#include "analysis/fault.h"
#include "base/prose.h"
#include "output/words/advice_words.h"
#include "output/words/phrases.h"

enum { STEPS_NAMED = 3 };

static const char *condition_of(const struct advice *fix)
{
	ARRAY_EACH(note, fix->notes, fix->nnotes)
		if (note->kind == NOTE_IF)
			return note->text;
	return NULL;
}

/* Returns a shard that the fix edits although the file doesn't list it, or NO_SHARD. */
static uint32_t find_unlisted_shard(const struct advice *fix)
{
	ARRAY_EACH(edit, fix->change.edits, fix->change.nedits)
		if (shard_why_unmovable(fix->model, edit->shard))
			return edit->shard;
	return NO_SHARD;
}

enum obstacle obstacle_of_fix(const struct advice *fix)
{
	if (fix->kind != ADVICE_CHANGES || fix->nsteps || condition_of(fix) ||
	    find_unlisted_shard(fix) != NO_SHARD)
		return OBSTACLE_FINAL;
	return advice_needs_new_machine(fix) ? OBSTACLE_MACHINE : OBSTACLE_NONE;
}

/* Returns the piece of a finding's advice with the most final obstacle, or NULL. */
static const struct advice *find_hardest_piece(const struct diag *d)
{
	const struct advice *hardest = NULL;

	for (size_t i = 0; d->advice && i < d->advice->n; i++) {
		const struct advice *piece = &d->advice->at[i];

		if (!piece->is_alternative &&
		    (!hardest || obstacle_of_fix(piece) > obstacle_of_fix(hardest)))
			hardest = piece;
	}
	return hardest;
}

enum obstacle obstacle_of_finding(const struct diag *d)
{
	const struct advice *piece = find_hardest_piece(d);

	if (d->advice && d->advice->lacks)
		return OBSTACLE_FINAL;
	if (piece)
		return obstacle_of_fix(piece);
	return d->fault && d->advice && !d->advice->ran_out ? OBSTACLE_FINAL : OBSTACLE_NONE;
}

/* ---- words ---- */

static void add_edits(struct strbuf *sb, const struct advice *fix)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) advice_lines steps = {0};

	advice_list_edits(&arena, fix, STEPS_NAMED, &steps);
	VEC_EACH(step, &steps)
		sb_addf(sb, step == steps.at ? "%s" : "; %s", step->text);
}

static void add_new_machines(struct strbuf *sb, const struct advice *fix)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list places = {0};
	CLEANUP(table_release) struct table machines = {0};
	uint32_t service = NO_SERVICE;

	for (size_t i = 0; i < fix->change.nedits; i++) {
		const domain_id parent = advice_parent_of_new_machine(fix, i);

		if (parent == NO_DOMAIN)
			continue;
		service = MIN(service, model_service_of(fix->model, fix->change.edits[i].shard));
		table_find_or_add(&machines, fix->change.edits[i].to, 0);
		if (parent != ROOT)
			word_list_add_once(&places,
			                   TEXT(&arena, sb_add_phrase, fix->model, "{place %u}", parent));
	}
	sb_add_phrase(sb, fix->model, "%s for {service %u}%s",
	              machines.len == 1 ? "a new machine" : "new machines", service,
	              places.len ? " in " : "");
	sb_add_names(sb, places.at, STEPS_NAMED < places.len ? STEPS_NAMED : places.len, places.len);
}

static bool only_lowers_survive(const struct advice *fix)
{
	ARRAY_EACH(setting, fix->change.settings, fix->change.nsettings)
		if (!strcmp(setting->key, "survive"))
			return true;
	return false;
}

/* Returns an edit that accepts a loss or a pause and keeps the requirement, or NULL. */
static const char *name_acceptance(struct arena *arena, const struct diag *d)
{
	for (size_t i = 0; d->advice && i < d->advice->n; i++)
		if (d->advice->at[i].kind == ADVICE_ACCEPTS && !only_lowers_survive(&d->advice->at[i]) &&
		    !advice_is_partial(&d->advice->at[i]))
			return TEXT(arena, add_edits, &d->advice->at[i]);
	return NULL;
}

/* Sets `lacks` and `fix` by a piece of advice that the plan can't follow. */
static void describe_obstacle(struct arena *arena, const struct advice *piece,
                              struct unmet_wish *ret)
{
	const char *edits = TEXT(arena, add_edits, piece);
	const uint32_t unlisted = find_unlisted_shard(piece);

	if (piece->kind == ADVICE_LACKS) {
		ret->lacks = edits;
		return;
	}
	ret->fix = edits;
	if (piece->kind == ADVICE_ACCEPTS)
		ret->lacks = "your consent to a risk";
	else if (advice_needs_new_machine(piece))
		ret->lacks = TEXT(arena, add_new_machines, piece);
	else if (unlisted != NO_SHARD)
		ret->lacks = TEXT(
			arena, sb_add_phrase, piece->model, "a change of {service %u}, which is %s",
			model_service_of(piece->model, unlisted), shard_why_unmovable(piece->model, unlisted));
	else if (condition_of(piece))
		ret->lacks = arena_printf(arena, "your confirmation that %s", condition_of(piece));
	else
		ret->lacks = "a fix that works together with the others";
}

static const char *copy_or_null(struct arena *arena, const char *text)
{
	return text ? arena_strdup(arena, text) : NULL;
}

struct unmet_wish describe_unmet_wish(struct arena *arena, const struct model *m,
                                      struct survival_wish wish, const struct diag *d)
{
	const struct advice *piece = find_hardest_piece(d);
	struct unmet_wish ret = {wish, .why = copy_or_null(arena, d->message)};

	if (!d->message) {
		ret.lacks = "a missing fact, which 'faultline check' names";
	} else if (d->advice && d->advice->lacks) {
		ret.lacks = arena_strdup(arena, d->advice->lacks);
	} else if (piece && !(piece->kind == ADVICE_ACCEPTS && only_lowers_survive(piece))) {
		describe_obstacle(arena, piece, &ret);
	} else if (!d->fault) {
		ret.lacks = arena_printf(arena, "an answer: %s",
		                         d->details && *d->details ? *d->details : d->message);
		ret.fix = copy_or_null(arena, d->hint);
	} else {
		ret.lacks = TEXT(
			arena, sb_add_phrase, m,
			d->advice && d->advice->ran_out ?
				"a fix, for which the search was too short; plan for {service %u} alone" :
				"a fix for {service %u}, and none was found",
			wish.service);
		ret.fix = d->advice ? NULL : copy_or_null(arena, d->hint);
	}
	if (!ret.fix)
		ret.fix = name_acceptance(arena, d);
	return ret;
}

/*
 * states - decides whether a member was up or down, or whether that is unknown.
 *
 * A member is up only if an export of its own system says so. Each other one that has replicas and
 * isn't known to be down gets an unknown here, whether or not its reader thought of it.
 */
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

static const struct unknown_form unknown_word = {
	.id = "state-word", .interpretation = INTERPRET_STATE,
	.text = MSG_UNKNOWN_STATE,
}, no_word = {
	.id = "no-state", .interpretation = INTERPRET_STATE, .text = MSG_NO_STATE_IN_EXPORT,
}, not_listed = {
	.id = "unlisted", .interpretation = INTERPRET_STATE, .text = MSG_NO_STATE_ANYWHERE,
}, unseen = {
	.id = "unseen", .interpretation = INTERPRET_STATE,
	.text = MSG_UNLISTED_MEMBERS,
	.fix = "add an output that lists all members",
};
const struct unknown_form states_not_shown = {
	.id = "states", .interpretation = INTERPRET_STATE, .text = "no output shows which {title} machines are down", .message = "",
};

/* ---- what readers saw ---- */

static bool is_kind_word(const struct reader *r, const char *key, struct slice word)
{
	const char *words = kind_text(r, key);

	return word.len && words && slice_is_like_any(word, words);
}

enum seen_state state_of_word(const struct reader *r, struct slice word)
{
	if (is_kind_word(r, "down", word))
		return SEEN_DOWN;
	return is_kind_word(r, "up", word) ? SEEN_UP : SEEN_NOTHING;
}

enum seen_state inv_state_word(struct reader *r, uint32_t machine, struct slice word,
                               struct slice where)
{
	enum seen_state state = state_of_word(r, word);

	if (state != SEEN_NOTHING) {
		inv_set_flags(r, machine, state == SEEN_UP ? FOUND_UP : FOUND_DOWN);
		return state;
	}
	const struct unknown_form *form = word.len ? &unknown_word : &no_word;

	inv_add_detail(r, inv_unknown_add_machine(r, where, form, machine), word);
	return state;
}

void inv_lacks_states(struct reader *r)
{
	r->inv->work->sources.at[r->source].stateless = true;
}

void inv_shows_all_up(struct reader *r)
{
	r->inv->work->sources.at[r->source].shows_all_up = true;
}

void inv_lists_all_up(struct reader *r)
{
	r->inv->work->sources.at[r->source].lists_all_up = true;
}

uint32_t inv_unseen_member(struct reader *r, struct slice where)
{
	struct slice name;

	do
		name = inv_printf(r, "unseen-%u", ++r->inv->work->unseen);
	while (machine_named(r->inv, name) != NOTHING);
	uint32_t machine = inv_machine(r, name, where);

	inv_set_flags(r, machine, FOUND_IN_LOCATED_EXPORT | FOUND_PLACEHOLDER | FOUND_NAMELESS);
	inv_unknown_add_machine(r, where, &unseen, machine);
	return machine;
}

/* ---- before machines are matched ---- */

/* Returns whether an output with states of all that are up has a machine without that state. */
static bool is_not_shown_up(const struct inventory *inv, const struct named_machine *named)
{
	return inv->work->sources.at[named->source].shows_all_up && !(named->flags & FOUND_UP);
}

/* Marks the machines that a list of all that are up lacks, whatever other outputs say. */
static void mark_unlisted_machines(struct inventory *inv, uint16_t list)
{
	const char *word = text_of_kind(inv->work->sources.at[list].kind->name, "machine", NULL);
	CLEANUP(free_pointer) bool *listed = xcalloc(inv->machines.len + 1, sizeof(*listed));

	VEC_EACH(named, &inv->work->named_machines)
		listed[named->machine] |= named->source == list && (named->flags & FOUND_UP);
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		struct found_machine *m = &inv->machines.at[i];

		if (!listed[i] && !strcmp(word, m->word) && !(m->flags & FOUND_DISPUTED))
			m->flags |= FOUND_DOWN;
	}
}

void compare_states(struct inventory *inv)
{
	VEC_EACH(named, &inv->work->named_machines)
		if (is_not_shown_up(inv, named))
			inv->machines.at[named->machine].flags |= FOUND_DOWN;
	for (uint16_t i = 0; i < inv->work->sources.len; i++)
		if (inv->work->sources.at[i].lists_all_up)
			mark_unlisted_machines(inv, i);
	VEC_EACH(m, &inv->machines)
		if (m->flags & FOUND_UP)
			m->flags &= ~(uint32_t)(FOUND_SUSPECT | FOUND_UNCLEAR);
	/* a member of another system with the same name can be up while this one isn't */
	VEC_EACH(u, &inv->unknowns)
		VEC_EACH(i, &u->machines)
			if (u->form->starts_down && !(inv->machines.at[*i].up_for & u->kind_bit))
				inv->machines.at[*i].flags |= FOUND_SUSPECT;
}

/* ---- members whose state is unknown ---- */

static bool shows_states(const struct inventory *inv, const struct kind *kind)
{
	VEC_EACH(o, &inv->work->sources)
		if (o->kind == kind && !o->topology && !o->stateless && !o->auxiliary)
			return true;
	return false;
}

/* Returns whether the state of a machine is unknown to one of these kinds. */
static bool is_state_unknown(const struct found_machine *m, uint32_t kinds)
{
	if (m->flags & FOUND_DOWN)
		return false;
	if (m->flags & FOUND_SUSPECT)
		return true;
	return kinds ? kinds & ~m->up_for : m->flags & FOUND_UNCLEAR;
}

/*
 * Removes the machines from an unknown of a reader whose state another export shows, or that
 * another unknown has. Marks the others in `explained`.
 */
static void keep_unknown_machines(const struct inventory *inv, struct found_unknown *u,
                                  bool *explained)
{
	VEC_KEEP(i, &u->machines,
	         is_state_unknown(&inv->machines.at[*i], inv->machines.at[*i].member_of) &&
	         inv->machines.at[*i].domain != NOTHING && !explained[*i] && (explained[*i] = true));
	u->n = u->machines.len;
}

/* Returns the first output of a kind, or the first one without states. */
static const struct read_output *first_output(const struct inventory *inv, uint32_t kind_bit,
                                              bool stateless)
{
	VEC_EACH(o, &inv->work->sources)
		if (o->kind_bit == kind_bit && !o->topology && (o->stateless || !stateless))
			return o;
	return NULL;
}

/* Tables that people write need no states. */
static bool needs_state(const struct kind *kind, const struct found_machine *m)
{
	return !has_own_tables(kind) || (m->flags & (FOUND_SUSPECT | FOUND_UNCLEAR));
}

static void suspect_states_of_kind(struct inventory *inv, const struct read_output *o,
                                   bool *explained)
{
	const struct read_output *stateless =
		shows_states(inv, o->kind) ? NULL : first_output(inv, o->kind_bit, true);
	bool none = stateless && text_of_kind(o->kind->name, "states", NULL);

	VEC_EACH(m, &inv->machines) /* --topology can have states, too */
		none &= !(m->up_for & o->kind_bit);
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];

		if (explained[i] || !(m->member_of & o->kind_bit) || !is_state_unknown(m, o->kind_bit) ||
		    !needs_state(o->kind, m))
			continue;
		struct found_unknown *u = add_unknown(inv, (struct found_unknown){
			.form = none ? &states_not_shown : &not_listed, .kind = o->kind,
			.pos = none ? stateless->pos : m->pos, .relative = none ? stateless->relative : NULL,
		});

		vec_push(&u->machines, i);
		explained[i] = true;
	}
}

static void find_members_of_kinds(struct inventory *inv)
{
	for (size_t shard_id = 0; shard_id + 1 < inv->shards.len; shard_id++) {
		const struct found_shard *shard = &inv->shards.at[shard_id];
		uint32_t kind_bit = inv->work->sources.at[shard->source].kind_bit;

		for (uint32_t i = shard->first; i < shard->first + shard->nreplicas; i++)
			if (!inv->replicas.at[i].missing) /* it is stopped, whatever its machine does */
				inv->machines.at[inv->replicas.at[i].machine].member_of |= kind_bit;
	}
}

void suspect_unknown_states(struct inventory *inv)
{
	CLEANUP(free_pointer) bool *explained = xcalloc(inv->machines.len + 1, sizeof(*explained));
	uint32_t done = 0;

	find_members_of_kinds(inv);
	VEC_EACH(u, &inv->unknowns)
		if (form_changes(u->form) == CHANGES_STATES)
			keep_unknown_machines(inv, u, explained);
	REMOVE_UNKNOWNS(u, inv, !u->n);
	VEC_EACH(o, &inv->work->sources) {
		if (o->topology || (done & o->kind_bit))
			continue;
		done |= o->kind_bit;
		suspect_states_of_kind(inv, o, explained);
	}
}

void inventory_report_unknown_states(const struct inventory *inv,
                                     const struct inventory *const *all, size_t n,
                                     struct diag_list *diags)
{
	const struct kind *reported = NULL;

	VEC_EACH(o, &inv->work->sources) {
		const char *states = text_of_kind(o->kind->name, "states", NULL);
		bool known = o->topology || !o->stateless || !states || o->kind == reported;
		for (size_t k = 0; k < n && !known; k++)
			known = shows_states(all[k], o->kind);
		if (known)
			continue;
		/* a placement file can be meant for the healthy state only */
		diag_add(diags, NOTE_INCOMPLETE, inv->options.in_file ? SEVERITY_NOTE : SEVERITY_WARNING,
		         o->pos, MSG_STATES_MISSING, title_of_kind(o->kind, o->relative), states);
		reported = o->kind;
	}
}

void link_missing_states(struct inventory *inv)
{
	VEC_EACH(u, &inv->unknowns) {
		if (u->form != &states_not_shown)
			continue;
		VEC_EACH(d, &inv->diags->all)
			if (!(*d)->unknown && !strcmp((*d)->code, NOTE_INCOMPLETE) &&
			    (*d)->pos.file == u->pos.file && (*d)->pos.line == u->pos.line)
				(*d)->unknown = arena_strdup(&inv->diags->arena, u->id);
	}
}

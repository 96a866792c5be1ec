/*
 * unsimulated_members - raises unknowns for listed members whose roles the system leaves out
 *
 * A role with data, metadata or a vote is in `vital_roles` of settings.yaml, and a failure that
 * takes too many of its members is in doubt. Answers only name the members with other roles.
 */
#include "base/bisect.h"
#include "base/prose.h"
#include "base/text.h"
#include "loader/system/system_p.h"
#include "model/actions.h"
#include "model/names.h"

enum { MEMBERS_NAMED = 3 };

/* Lists the distinct machines of the current service that have one of two roles, sorted. */
static void list_machines_with_role(const struct system_use *u, const char *word, const char *other,
                                    domain_list *ret)
{
	CLEANUP(table_release) struct table seen = {0};

	for (uint32_t i = 0; i < u->s->nshards; i++) {
		const struct listed_members listed = listed_members_of(&u->l->builder,
		                                                       u->s->first_shard + i);

		for (uint32_t k = 0; k < listed.n; k++) {
			const char *own = role_word_of(u->l, listed.roles[k]);
			const bool has_role = text_is_same_word(own, word) ||
			                      (other && text_is_same_word(own, other));
			const uint32_t next = (uint32_t)ret->len;

			if (has_role && table_find_or_add(&seen, listed.places[k], next) == next)
				vec_push(ret, listed.places[k]);
		}
	}
	vec_sort(ret, bisect_compare);
}

/* Returns "the role 'namenode' of fs (a2 and b2) isn't simulated". */
static const char *describe_role(const struct system_use *u, const char *word,
                                 const domain_list *machines)
{
	struct model *m = u->l->builder.model;
	const size_t named = MIN(machines->len, (size_t)MEMBERS_NAMED);
	const char *names[MEMBERS_NAMED];

	for (size_t i = 0; i < named; i++)
		names[i] = place_name(m, machines->at[i]);
	return arena_printf(&m->arena, "the role '%s' of %s (%s) isn't simulated", shown(u->l, word),
	                    str_text(m->strings, u->s->name),
	                    TEXT(&u->l->arena, sb_add_names, names, named, machines->len));
}

/* Returns how many of `n` members may fail. `needs` is a value from `vital_roles`. */
static uint32_t count_spare_members(const struct yaml_node *needs, uint32_t n)
{
	if (yaml_is(needs, "one"))
		return n - 1;
	return yaml_is(needs, "majority") ? (n - 1) / 2 : 0;
}

static void make_doubt(struct unknown *d, const struct yaml_node *vital)
{
	d->interpretation = INTERPRET_GAP;
	d->is_plausible = true;
	d->gap.is_about_members = true;
	d->gap.verbs = VERBS_THAT_TAKE_DOWN;
	d->gap.spare = count_spare_members(yaml_get(vital, "needs"), d->nmachines);
	d->worse = yaml_text(yaml_get(vital, "if"));
	d->fix = yaml_text(yaml_get(vital, "fix"));
}

/* `vital` is the entry of `vital_roles` for the word, or NULL. */
static void add_unsimulated_role(const struct system_use *u, const char *word,
                                 const struct yaml_node *vital)
{
	struct loader *l = u->l;
	CLEANUP(vec_release) domain_list own = {0};
	domain_list machines = {0};

	list_machines_with_role(u, word, NULL, &own);
	if (!own.len)
		return;
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len,
	                                  arena_printf(&l->arena, "role-%s", shown(l, word)));

	list_machines_with_role(u, word, yaml_text(yaml_get(vital, "also")), &machines);
	d.text = describe_role(u, word, &own);
	d.machines = ARENA_MOVE(&l->builder.model->arena, &machines, &d.nmachines);
	d.pos = u->s->pos;
	if (vital)
		make_doubt(&d, vital);
	vec_push(&l->unknowns, d);
}

void suspect_unsimulated_members(const struct system_use *u, const struct service_draft *draft)
{
	if (!u->l->role_words.len || !u->s->nshards)
		return;
	const struct product_settings rows = rows_of_product(draft, u->system);

	VEC_EACH(word, &u->l->role_words) {
		const struct yaml_node *vital = product_settings_find(&rows, "vital_roles", word->text);
		const struct yaml_node *vote = product_settings_find(&rows, "quorum_roles", word->text);
		const bool is_in_quorum = vote && !yaml_is(vote->value, NON_MEMBER);

		if (vital || (is_word_for_non_member(u, word->text) && !is_in_quorum))
			add_unsimulated_role(u, word->text, vital ? vital->value : NULL);
	}
}

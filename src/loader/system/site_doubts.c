/* site_doubts - the doubts about a stretched service whose sites could count in two ways */
#include "loader/system/system_p.h"

static const struct changed_semantics *with_both_counts(struct arena *arena,
                                                        const struct service *s)
{
	struct changed_semantics other = service_changeable_semantics(s);

	other.sem.trusts_either_count = false;
	other.by_roles = arena_copy(arena, s->by_roles, s->nby_roles * sizeof(*s->by_roles));
	ARRAY_EACH(by_roles, other.by_roles, other.nby_roles)
		by_roles->sem.trusts_either_count = false;
	return arena_copy(arena, &other, sizeof(other));
}

void suspect_uncertain_sites(const struct system_use *u, const struct service_draft *draft,
                             struct system *written)
{
	struct arena *arena = &u->l->builder.model->arena;
	const struct data_sites sites = find_uncertain_sites(u);
	const char *name = draft->entry.name;
	struct unknown d = {.interpretation = INTERPRET_VALUE,
	                    .is_plausible = true,
	                    .service = (uint32_t)u->l->services.len,
	                    .pos = u->s->pos};

	if (!sites.n)
		return;
	if (u->s->sem.site_tolerates) {
		d.id = arena_printf(arena, "%s-storage-policy", name);
		d.text = arena_printf(arena, "%s doesn't state its storage policy", name);
		d.worse = "it keeps one copy in each site";
		d.fix = "write the policy's number for each site, such as 'failures_to_tolerate: 1'";
		add_plausible(u->l, draft, written, d, &(struct other_value){"site_tolerates", "0"}, 1);
		return;
	}
	d.id = arena_printf(arena, "%s-unequal-sites", name);
	d.text = arena_printf(arena, "the sites of %s are unequal, with %u and %u hosts", name,
	                      sites.hosts[0], sites.hosts[1]);
	d.worse = "it needs a majority of both its hosts and its sites";
	d.fix = "list the hosts that have one volume's copies, as many in each site";
	d.value.otherwise = with_both_counts(arena, u->s);
	vec_push(&u->l->unknowns, d);
}

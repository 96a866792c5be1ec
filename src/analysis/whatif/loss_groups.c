/* loss_groups - groups shards by the data that they miss */
#include "analysis/whatif/loss_groups.h"

#include "base/bisect.h"
#include "model/implied.h"

static struct loss_group *find_or_add_group(loss_groups *groups, struct missing_data missing)
{
	VEC_EACH(group, groups)
		if (missing_data_compare(group->missing, missing) == 0 &&
		    group->missing.whole_shard == missing.whole_shard)
			return group;
	vec_push(groups, (struct loss_group){.missing = missing});
	return &groups->at[groups->len - 1];
}

void loss_groups_add(loss_groups *groups, struct missing_data missing, uint32_t service,
                     uint32_t nshards)
{
	struct loss_group *group = find_or_add_group(groups, missing);

	group->nshards += nshards;
	if (!group->services.len || group->services.at[group->services.len - 1] != service)
		vec_push(&group->services, service);
}

static void sort_services(struct loss_group *group)
{
	vec_sort(&group->services, bisect_compare);
	VEC_KEEP(v, &group->services, v == group->services.at || v[-1] != *v);
}

static int worst_group_first(const void *pa, const void *pb)
{
	const struct loss_group *a = pa, *b = pb;

	return missing_data_compare(a->missing, b->missing);
}

void loss_groups_sort(loss_groups *groups)
{
	VEC_EACH(group, groups)
		sort_services(group);
	vec_sort(groups, worst_group_first);
}

void loss_groups_of_state(const struct state *s, loss_groups *ret)
{
	const struct model *m = engine_model(state_engine(s));
	const uint32_t nown = model_count_own_shards(m);

	for (uint32_t shard = 0; shard < nown; shard++) {
		const struct missing_data missing = state_missing_data(s, shard);

		if (missing.flags)
			loss_groups_add(ret, missing, model_service_of(m, shard), 1);
	}
	loss_groups_sort(ret);
}

shard_flags loss_groups_flags(const loss_groups *groups)
{
	shard_flags flags = 0;

	VEC_EACH(group, groups)
		flags |= group->missing.flags;
	return flags;
}

void loss_groups_release(loss_groups *groups)
{
	VEC_EACH(group, groups)
		vec_free(&group->services);
	vec_free(groups);
}

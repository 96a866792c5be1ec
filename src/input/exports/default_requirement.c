/* default_requirement - chooses the `survive` requirement of imported services */
#include "input/exports/default_requirement_p.h"

#include <string.h>

#include "analysis/survive/survive.h"
#include "base/table.h"
#include "import/inventory/found_domains.h"
#include "import/inventory/inventory.h"
#include "loader/load_quietly.h"
#include "model/names.h"
#include "yaml/quoting.h"

/* ---- does the system keep acknowledged writes? ---- */

static void add_setting(struct strbuf *sb, const char *key, const char *value, bool yaml)
{
	sb_addf(sb, "    %s: ", key);
	if (yaml)
		sb_add(sb, value);
	else
		sb_add_yaml(sb, value);
	sb_addc(sb, '\n');
}

/*
 * Adds a placement file for the simulation: the service with one shard, whose replicas have no
 * domains in common. With two levels, the topology is {x0-0: {x1-0}, x0-1: {x1-1}, x0-2: {x1-2}}.
 */
static void add_placement(struct strbuf *sb, const struct inventory *inv,
                          const struct found_service *s, const struct found_shard *shard)
{
	size_t levels = inv->levels.len;

	sb_add(sb, "faultline: 1\nlevels: [");
	for (size_t i = 0; i < levels; i++) {
		sb_add(sb, i ? ", " : "");
		sb_add_yaml(sb, inv->levels.at[i].name);
	}
	sb_add(sb, "]\ntopology: {");
	for (unsigned i = 0; i < shard->nreplicas; i++) {
		for (size_t level = 0; level < levels; level++)
			sb_addf(sb, "%sx%zu-%u", level ? ": {" : i ? ", " : "", level, i);
		sb_repeat(sb, "}", levels - 1);
	}
	sb_add(sb, "}\nservices:\n  s:\n");
	if (s->system)
		add_setting(sb, "system", s->system, false);
	VEC_EACH(set, &s->settings)
		if (strcmp(set->key, "needs") != 0 && strcmp(set->key, "spread") != 0)
			add_setting(sb, set->key, set->value, set->yaml);
	sb_add(sb, "    survive: {data: [");
	sb_add_yaml(sb, inv->levels.at[levels - 1].name);
	sb_add(sb, "]}\n    replicas:\n");
	for (unsigned i = 0; i < shard->nreplicas; i++) {
		const struct found_replica *r = &inv->replicas.at[shard->first + i];

		sb_addf(sb, "      - {at: x%zu-%u%s%s}\n", levels - 1, i, r->usual ? "" : ", role: ",
		        r->usual ? "" : role_info[r->role].name);
	}
}

/*
 * Returns whether writes need a second in-sync replica. Otherwise, a single one can acknowledge
 * them.
 */
static bool needs_second_in_sync(const struct quorums *q, uint32_t replicas)
{
	for (uint32_t i = 0; i < q->write.nterms; i++)
		if (q->write.terms[i].scope != SCOPE_WHOLE || term_votes(&q->write.terms[i], replicas) > 1)
			return true;
	return false;
}

/* Returns whether acknowledged writes survive the failure of any single replica. */
static bool keeps_writes(const char *placement, size_t len)
{
	struct model *m = load_text_quietly(placement, len);
	bool keeps = false;

	if (m) {
		struct engine *e = engine_new(m);
		struct analysis *a = analysis_new(e);
		struct survival s;

		analysis_survive(a, 0, &m->services[0].survive[0], &s);
		const struct quorums *q = &m->services[0].sem.quorums;

		keeps = s.holds[TARGET_DATA] && !s.undecided &&
		        (q->ack_rule != ACK_INSYNC || needs_second_in_sync(q, m->nreplicas));
		analysis_free(a);
		engine_free(e);
	}
	model_free(m);
	return keeps;
}

/*
 * The same for a service with this smallest shard. `known` has the results by the hash of the
 * placement, because many services differ only in their names.
 */
static bool service_keeps_writes(struct table *known, const struct inventory *inv,
                                 const struct found_service *s, const struct found_shard *shard)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	add_placement(&sb, inv, s, shard);
	uint64_t key = hash_bytes(sb_text(&sb), sb.len);
	uint32_t at = table_first(known, key);
	if (at != TABLE_END)
		return table_value(known, at);
	bool keeps = keeps_writes(sb_text(&sb), sb.len);
	table_add(known, key, keeps);
	return keeps;
}

/* ---- the level ---- */

/*
 * Returns the widest level from `from` on with at least three domains, or NULL. With fewer, no
 * majority survives the failure of one.
 */
static const char *widest_level_of_three(const struct inventory *inv, size_t from)
{
	for (size_t i = from; i < inv->levels.len; i++) {
		size_t n = 0;

		VEC_EACH(d, &inv->domains)
			n += d->depth == i + 1 && !name_is_unknown(d->name, inv->levels.at[i].name) &&
			     (d->machine == NOTHING ||
			      !(inv->machines.at[d->machine].flags & FOUND_UNASSIGNED));
		if (n >= 3)
			return inv->levels.at[i].name;
	}
	return NULL;
}

/*
 * Returns the first level that a shard of the service can span. The shards of federated clusters
 * can't be spread over the domains that have one each.
 */
static size_t first_spanned_level(const struct inventory *inv, const struct found_shard *shard,
                                  uint32_t service)
{
	bool federated = inv->services.at[service].federated;

	for (size_t level = 0; federated && level < inv->levels.len; level++) {
		bool several = false, apart = true;
		uint32_t first = NOTHING;

		for (const struct found_shard *one = shard; one->service == service; one++) {
			uint32_t own = found_domain_at(inv, &inv->replicas.at[one->first], level);
			for (uint32_t i = 1; i < one->nreplicas; i++)
				apart &= found_domain_at(inv, &inv->replicas.at[one->first + i], level) == own;
			several |= first != NOTHING && own != first;
			first = own;
		}
		if (several)
			return apart ? level + 1 : level;
	}
	return 0;
}

const char *check_requirement_level(struct inventory *inv, const char *level)
{
	struct strbuf sb = {0};

	sb_addf(&sb, "there is no level '%s'; the levels are: ", level);
	for (size_t i = 0; i < inv->levels.len; i++) {
		if (!strcmp(inv->levels.at[i].name, level)) {
			sb_release(&sb);
			return NULL;
		}
		sb_addf(&sb, "%s%s", i ? ", " : "", inv->levels.at[i].name);
	}
	return sb_to_arena(&sb, &inv->arena);
}

static void add_requirement(struct inventory *inv, struct found_service *s, const char *level,
                            bool data, bool exempts)
{
	struct strbuf sb = {0};

	for (enum target t = 0; t < TARGETS; t++) {
		if (s->is_standby_cluster ? t != TARGET_READS : t == TARGET_DATA && !data)
			continue;
		sb_addf(&sb, "%s%s: [", sb.len ? ", " : "{", target_names[t]);
		sb_add_yaml(&sb, level);
		sb_addc(&sb, ']');
	}
	sb_add(&sb, exempts ? ", min_replicas: 2}" : "}");
	vec_push(&s->settings, (struct found_setting){
		.key = "survive", .value = sb_to_arena(&sb, &inv->arena), .yaml = true,
		.comment = "default requirement",
	});
}

void add_default_requirements(struct inventory *inv, const char *level, bool refers)
{
	CLEANUP(table_release) struct table known = {0};
	const struct found_shard *shard = inv->shards.at;

	if (!level && !widest_level_of_three(inv, 0)) {
		inv->no_requirement = "no default requirement: no level has three domains";
		return;
	}
	VEC_EACH(service, &inv->service_order) {
		struct found_service *s = &inv->services.at[*service];
		const struct found_shard *smallest = NULL;
		const char *own = level ?
		                      level :
		                      widest_level_of_three(inv, first_spanned_level(inv, shard, *service));
		bool exempts = refers; /* shards that are meant to have a single replica */

		for (; shard->service == *service; shard++) {
			exempts |= shard->nreplicas < 2 && !shard->lacks_copy;
			if (shard->nreplicas > 1 && (!smallest || shard->nreplicas < smallest->nreplicas))
				smallest = shard;
		}
		if (smallest && own)
			add_requirement(inv, s, own, service_keeps_writes(&known, inv, s, smallest), exempts);
	}
}

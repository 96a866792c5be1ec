/* namesake - doubts that a service without `system` is Raft, if it is named after a product */
#include <string.h>

#include "base/ascii.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

/* ---- names ---- */

/* Returns whether a word begins or ends before name[at], as in "orders-pg", "pg1" or "ordersPg". */
static bool is_word_boundary(const char *name, size_t at)
{
	if (!at || !ascii_is_letter(name[at - 1]) || !ascii_is_letter(name[at]))
		return true;
	return ascii_lower(name[at - 1]) == name[at - 1] && ascii_lower(name[at]) != name[at];
}

/* Names such as "s3" are more often those of numbered services. */
static const char *product_at(const char *name, size_t start, size_t end)
{
	if (!is_word_boundary(name, start) || !is_word_boundary(name, end))
		return NULL;
	const char *product = product_spelled_like(name + start, end - start);

	return product && !is_whole_number(product + 1) ? product : NULL;
}

/* The last product in a name says what it is, as in "kafka-zookeeper". A longer name wins. */
static const char *last_product_in(const char *name)
{
	for (size_t end = strlen(name); end > 0; end--)
		for (size_t start = 0; start < end; start++) {
			const char *product = product_at(name, start, end);

			if (product)
				return product;
		}
	return NULL;
}

/* ---- rules ---- */

static bool is_majority(const struct expr *e)
{
	return e->nterms == 1 && e->terms->count == COUNT_MAJORITY && e->terms->scope == SCOPE_WHOLE;
}

static bool commits_by_majority(const struct semantics *sem)
{
	return is_majority(&sem->quorums.write) && sem->quorums.ack_rule == ACK_EXPR &&
	       is_majority(&sem->quorums.ack) && sem->min_fragments == 1 && !sem->flush;
}

static bool keeps_fewer_copies(const struct loader *l, const struct service_draft *draft,
                               const struct system *system)
{
	enum { USUAL_COPIES = 3 };
	const uint32_t roles = l->builder.shards.at[draft->service.first_shard].roles;

	if (!draft->replicas.line || draft->factor.text ||
	    l->builder.rolesets.at[roles].len <= USUAL_COPIES)
		return false;
	ARRAY_EACH(premise, system->assumes, system->nassumes)
		if (premise->copies.text)
			return true;
	return false;
}

static bool first_shard_has(const struct loader *l, const struct service *s, enum role role)
{
	const struct builder *b = &l->builder;
	const struct roleset *set = &b->rolesets.at[b->shards.at[s->first_shard].roles];

	return memchr(set->roles, (int)role, set->len);
}

static bool has_other_witness(const struct loader *l, const struct service_draft *draft,
                              const struct system *system)
{
	ARRAY_EACH(own, system->role_names, system->nrole_names)
		if (!strcmp(own->role.text, role_info[ROLE_ARBITER].name))
			return first_shard_has(l, &draft->service, ROLE_WITNESS);
	return false;
}

/*
 * Other timers only count if they miss the `rto`. Raft's witness has the log, but a product that
 * calls its witness an arbiter only lets it vote.
 */
static bool works_like_raft(struct loader *l, const struct service_draft *draft,
                            const char *product)
{
	const char *name = system_meant_by(product) ?
	                       product : system_of_layout(product, LAYOUT_ON_ZONES, &l->arena);

	if (!name) /* it can be set up in several ways */
		return false;
	struct system *system = find_system(l, name, draft->entry.pos);
	const struct changed_semantics *real = resolve_otherwise(l, draft, system, NULL, 0);

	return system && real && commits_by_majority(&real->sem) &&
	       !keeps_fewer_copies(l, draft, system) && !has_other_witness(l, draft, system) &&
	       !time_exceeds(duration_add(real->sem.detect, real->sem.elect), &draft->service.rto);
}

static bool describes_own_rules(const struct loader *l, const struct service_draft *draft)
{
	const struct scalar *fields = draft->layer.fields;

	if (draft->service.without_system)
		return false;
	return fields[SYSTEM_WRITE].text || fields[SYSTEM_ACK].text ||
	       (fields[SYSTEM_FAILOVER].text && first_shard_has(l, &draft->service, ROLE_STANDBY));
}

/* A single server stops with its machine, whatever it runs. */
static bool is_replicated(const struct builder *b, const struct service *s)
{
	return s->nshards && b->replicas.len - b->first_replica.at[s->first_shard] > s->nshards;
}

static const char *find_namesake(struct loader *l, const struct service_draft *draft,
                                 const struct system *system)
{
	if (l->errors.count || !is_replicated(&l->builder, &draft->service))
		return NULL;
	if (draft->system.text || system->pos.line || describes_own_rules(l, draft))
		return NULL;
	const char *product = last_product_in(draft->entry.name);

	return product && !works_like_raft(l, draft, product) ? product : NULL;
}

void suspect_namesake(struct loader *l, const struct service_draft *draft,
                      const struct system *system)
{
	struct arena *arena = &l->builder.model->arena;
	const char *product = find_namesake(l, draft, system);

	if (!product)
		return;
	const struct unknown d = {
		.id = arena_printf(arena, "%s-system", draft->entry.name),
		.text = arena_printf(arena, "%s counts as Raft, but its name suggests %s",
	                         draft->entry.name, product),
		.worse = "it has that product's rules",
		.fix = arena_printf(
			arena, l->source->is_imported ? "add a column 'system', with %s" : "write 'system: %s'",
			product),
		.is_plausible = true,
		.is_namesake = true,
		.service = (uint32_t)l->services.len,
		.pos = draft->service.pos,
	};

	suspect_every_machine(l, &draft->service, d);
}

/*
 * default_system - raises the unknowns about a service that counts as Raft for lack of a `system`
 *
 * That is an assumption, unless its name, its `lag` or its roles speak against it.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "loader/roles_p.h"
#include "loader/system/stated_members_p.h"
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

static bool has_other_witness(const struct loader *l, const struct service_draft *draft,
                              const struct system *system)
{
	ARRAY_EACH(own, system->role_names, system->nrole_names)
		if (!strcmp(own->role.text, role_info[ROLE_ARBITER].name))
			return lists_role(&l->builder, &draft->service, ROLE_WITNESS);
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
	                       product :
	                       system_of_layout(product, LAYOUT_ON_ZONES, &l->arena);

	if (!name) /* it can be set up in several ways */
		return false;
	struct system *system = find_system(l, name, draft->entry.pos);
	const struct changed_semantics *real = resolve_otherwise(l, draft, system, NULL, 0);

	return system && real && commits_by_majority(&real->sem) &&
	       !keeps_fewer_copies(l, draft, system) && !has_other_witness(l, draft, system) &&
	       !time_exceeds(duration_add(real->sem.detect, real->sem.elect), &draft->service.rto);
}

/* ---- doubts ---- */

static bool describes_own_rules(const struct loader *l, const struct service_draft *draft)
{
	const struct scalar *fields = draft->layer.fields;

	return fields[SYSTEM_WRITE].text || fields[SYSTEM_ACK].text ||
	       (fields[SYSTEM_FAILOVER].text && lists_role(&l->builder, &draft->service, ROLE_STANDBY));
}

/* A single server stops with its machine, whatever it runs. */
static bool is_replicated(const struct builder *b, const struct service *s)
{
	return s->nshards && b->replicas.len - b->first_replica.at[s->first_shard] > s->nshards;
}

/* Returns the product in the name of a service, if it has other rules than Raft; or NULL. */
static const char *find_namesake(struct loader *l, const struct service_draft *draft)
{
	if (!draft->service.without_system && describes_own_rules(l, draft))
		return NULL;
	const char *product = last_product_in(draft->entry.name);

	return product && !works_like_raft(l, draft, product) ? product : NULL;
}

/* Returns a key of the service that a primary with standbys has, and Raft doesn't; or NULL. */
static const char *find_sign_of_standbys(struct loader *l, const struct service_draft *draft)
{
	const struct scalar lag = draft->layer.fields[SYSTEM_LAG];
	const bool has_own_rules = describes_own_rules(l, draft);

	if (describe_stated_members(l, draft).voters < 2)
		return NULL;
	if (!has_own_rules && lag.text && draft->service.sem.lag)
		return arena_printf(&l->arena, "lag: %s", shown(l, lag.text));
	if (has_own_rules && draft->layer.fields[SYSTEM_FAILOVER].text)
		return NULL; /* a quorum alone doesn't say who replaces a primary */
	VEC_EACH(word, &l->role_words)
		if ((word->order == ROLE_LEADS || word->order == ROLE_FOLLOWS) &&
		    !text_is_same_word(word->text, "leader"))
			return arena_printf(&l->arena, "role: %s", shown(l, word->text));
	return NULL;
}

static const char *how_to_set_system(const struct loader *l, const char *system)
{
	return arena_printf(
		&l->builder.model->arena,
		l->source->is_imported ? "add a column 'system', with %s" : "write 'system: %s'", system);
}

static void doubt_raft(struct loader *l, const struct service_draft *draft)
{
	struct arena *arena = &l->builder.model->arena;
	const char *name = draft->entry.name, *product = find_namesake(l, draft);
	const char *sign = product ? NULL : find_sign_of_standbys(l, draft);

	if (!product && !sign)
		return;
	struct unknown d = {.id = arena_printf(arena, "%s-system", name),
	                    .is_plausible = true,
	                    .is_namesake = product,
	                    .service = (uint32_t)l->services.len,
	                    .pos = draft->service.pos};

	if (product) {
		d.text = arena_printf(arena, "%s counts as Raft, but its name suggests %s", name, product);
		d.worse = "it has that product's rules";
		d.fix = how_to_set_system(l, product);
	} else {
		d.text = arena_printf(arena, "%s has no 'system' and counts as Raft, but has '%s'", name,
		                      sign);
		d.worse = "it is a primary with standbys";
		d.fix = arena_printf(arena, "%s, or the product that it runs; if it is Raft, %s",
		                     how_to_set_system(l, "primary-standby"), how_to_set_system(l, "raft"));
	}
	suspect_every_machine(l, &draft->service, d);
}

/* Without a system, a service needs a majority, and its standbys take over. Few do both. */
static void add_unset_system(struct loader *l, const struct service_draft *draft,
                             struct system *raft)
{
	struct unknown d = {
		.id = "system",
		.interpretation = INTERPRET_STATED,
		.service = (uint32_t)l->services.len,
		.assumes = "the system is raft, which needs a majority, since 'system' is not set",
		.fix = "set 'system' to what it runs, or to stateless for an app",
	};

	vec_push(&l->unknowns, d);
	if (!lists_role(&l->builder, &draft->service, ROLE_STANDBY))
		return;
	d.id = "standbys";
	d.assumes = "its standbys take over automatically, since 'system' is not set";
	d.text = arena_printf(&l->builder.model->arena,
	                      "%s has standbys, but no 'system' that says who promotes them",
	                      draft->entry.name);
	d.fix = "if a person promotes them, set primary-standby; otherwise, set 'failover: auto'";
	add_plausible(l, draft, raft, d, &(struct other_value){"failover", "manual"}, 1);
}

void suspect_default_system(struct loader *l, const struct service_draft *draft,
                            struct system *system)
{
	if (l->errors.count || !draft->service.nshards || draft->system.text || system->pos.line)
		return;
	if (draft->service.without_system)
		add_unset_system(l, draft, system);
	if (is_replicated(&l->builder, &draft->service))
		doubt_raft(l, draft);
}

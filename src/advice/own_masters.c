/*
 * own_masters - moves the masters that a service lists among its replicas
 *
 * In the model, they are a service of their own, which the file lacks. So the fix is a new list.
 */
#include "advice/adviser_p.h"

#include "model/names.h"
#include "words/phrases.h"

static const struct service *find_masters(const struct model *m, const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (m->services[need->service].quorum_name)
			return &m->services[need->service];
	return NULL;
}

static void apply_move_of_master(struct written_node *nodes, size_t n,
                                 const struct replica_edit *move)
{
	ARRAY_EACH(node, nodes, n)
		if (node->votes && node->place == move->from) {
			node->place = move->to;
			return;
		}
}

static void add_listed_nodes(struct strbuf *sb, const struct model *m,
                             const struct written_node *nodes, size_t n)
{
	ARRAY_EACH(node, nodes, n) {
		sb_add(sb, node == nodes ? "[" : ", ");
		sb_add(sb, *node->role ? "{at: " : "");
		sb_add_short(sb, m, node->place);
		if (*node->role)
			sb_addf(sb, ", role: %s}", node->role);
	}
	sb_addc(sb, ']');
}

bool draft_moves_of_masters(struct adviser *adviser, struct layout_plan plan,
                            struct advice_draft *ret)
{
	const struct model *m = adviser->m;
	const struct offers *offers = offers_of(&m->services[plan.service]);
	const struct service *masters = find_masters(m, &m->services[plan.service]);
	CLEANUP(vec_release) edit_list moves = {0};
	struct setting_edit list;

	if (!offers->nnodes || !masters)
		return false;
	plan.spreads_quorum = true;
	plan.shards = &masters->first_shard;
	plan.nshards = 1;
	if (!plan_layout(adviser, &plan, &moves))
		return false;
	struct written_node *nodes = arena_copy(&adviser->arena, offers->nodes,
	                                        offers->nnodes * sizeof(*nodes));

	VEC_EACH(move, &moves) {
		apply_move_of_master(nodes, offers->nnodes, move);
		draft_check_host(adviser, plan.service, move->to, ret);
		draft_add_how(ret, plan.service,
		              TEXT(&adviser->arena, sb_add_phrase, m,
		                   "one of its {text %s} moves from {place %u} to {place %u}",
		                   masters->quorum_name, move->from, move->to));
	}
	draft_add_how_to_move(adviser, ret, plan.service);
	if (!setting_edit_of(plan.service, "replicas",
	                     TEXT(&adviser->arena, add_listed_nodes, m, nodes, offers->nnodes), NULL,
	                     &list))
		return false;
	vec_push(&ret->settings, list);
	return true;
}

/*
 * kubernetes_control_plane - finds the control plane by the roles of nodes
 *
 * K3s and Talos run etcd outside of pods, so that only labels show it.
 */
#include "import/readers/kubernetes_p.h"

#define ETCD_SERVICE "etcd.kube-system"
#define SERVERS_SERVICE "control-plane"

unsigned kube_role_of_label(struct slice key, struct slice value)
{
	if (slice_is(value, "false"))
		return 0;
	if (slice_is(key, "node-role.kubernetes.io/etcd"))
		return KUBE_ROLE_ETCD;
	if (slice_is_any(key, "node-role.kubernetes.io/control-plane|node-role.kubernetes.io/controlplane|"
	                      "node-role.kubernetes.io/master|node.kubernetes.io/microk8s-controlplane"))
		return KUBE_ROLE_SERVER;
	return 0;
}

struct kube_member kube_etcd_member(const struct kube_node *node)
{
	struct reader *r = node->r;

	return (struct kube_member){
		.service = inv_service(r, slice_of(ETCD_SERVICE), node->where), .node = node->machine,
		.name = inv_printf(r, "etcd-%.*s", SLICE_ARGS(node->name)), .where = node->where,
		.ordinal = NOTHING, .pod = NOTHING, .is_scheduled = true, .system = kube_etcd,
	};
}

/* Any API server is enough, unless they also hold the store. */
static void add_servers(const kube_node_list *nodes, const struct kube_node *first, bool sees_store)
{
	static const struct unknown_form store = {
		.id = "store", .interpretation = INTERPRET_VALUE, .message = "",
		.text = "the exports don't show whether etcd runs on the nodes of the control plane",
		.fix = "if it does, give them the label node-role.kubernetes.io/etcd=true",
	};
	struct reader *r = first->r;
	const uint32_t service = inv_service(r, slice_of(SERVERS_SERVICE), first->where);
	const uint32_t shard = (uint32_t)r->inv->shards.len;
	CLEANUP(table_release) struct table added = {0};

	inv_single_shard(r, slice_of(SERVERS_SERVICE), first->where);
	r->inv->services.at[service].system = "stateless";
	for (uint32_t i = 0; i < nodes->len; i++) {
		const struct kube_node *node = &nodes->at[i];

		if (node->roles & KUBE_ROLE_SERVER && table_find_or_add(&added, node->machine, i) == i)
			inv_add_replica(r, shard, node->machine, ROLE_VOTER, 1);
	}
	if (!sees_store)
		inv_add_unknown_value(r, first->where, &store, service, "system", "etcd");
}

void kube_add_api_servers(const kube_node_list *nodes, struct table *etcd_nodes)
{
	const struct kube_node *server_apart = NULL;

	VEC_EACH(node, nodes)
		if (!server_apart && node->roles & KUBE_ROLE_SERVER &&
		    table_first(etcd_nodes, node->machine) == TABLE_END)
			server_apart = node;
	if (server_apart)
		add_servers(nodes, server_apart, etcd_nodes->len > 0);
}

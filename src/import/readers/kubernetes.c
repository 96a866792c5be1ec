/*
 * kubernetes - reads nodes with their locations, and the pods that run on them.
 *
 * Other exports refer to pods and nodes by different names and addresses, so all of them are
 * recorded. A workload that keeps data, such as a StatefulSet, becomes a service: see
 * kubernetes_workloads.c. Its system can only be guessed from its containers.
 */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/readers/kubernetes_p.h"
#include "import/text_table_p.h"
#include "kubernetes/pods/workload_kinds.h"

struct kube_object {
	struct reader *r;
	struct slice where;
	struct slice kind, name, space;
	struct slice owner_kind, owner;
	struct slice owner_api; /* "apps/v1"; empty if the export was trimmed */
	bool has_controller;    /* otherwise, kubectl drain refuses the pod */
	enum pod_keeper keeper;
	struct slice on_node, phase, ready, restarts, provider;
	struct slice hostname, host_address, pod_address;
	struct slice labels, containers; /* their positions, to be read later */
	slice_list addresses, pod_addresses, host_paths, claims;
	struct slice first_ordinal, replicas; /* of a StatefulSet: its first number, and how many */
	uint64_t ready_replicas;
	struct slice deleted; /* when its deletion ends; empty unless it is terminating */
	struct slice role, own_role; /* the label 'role', and that of Spilo or CloudNativePG */
	struct slice template_labels, scratch; /* positions; the latter is that of an emptyDir */
	struct slice template_hash;
	bool on_host_network;
	bool is_evicted;      /* it is about to be deleted */
	struct kube_system system; /* only of pods that can be members */
};

/* ---- names ---- */

/* Rook replaces dots by dashes when it writes the names of nodes into its CRUSH map. */
static uint32_t kube_node(struct reader *r, struct slice name, struct slice where)
{
	uint32_t node = inv_machine(r, name, where);
	char *dashed = arena_strndup(&r->inv->arena, name.at, name.len);

	for (char *c = dashed; *c; c++)
		*c = *c == '.' ? '-' : *c;
	inv_add_alias(r, node, slice_of(dashed));
	inv_set_flags(r, node, FOUND_IN_LIST | FOUND_CAN_HOST);
	return node;
}

/* Adds a name of a pod, alone and with its namespace. */
static void kube_add_pod_name(struct reader *r, uint32_t pod, struct slice name, struct slice space)
{
	if (!name.len)
		return;
	inv_pod_name(r, pod, name);
	if (space.len)
		inv_pod_name(r, pod, inv_printf(r, "%.*s/%.*s", SLICE_ARGS(space), SLICE_ARGS(name)));
}

/* ---- nodes ---- */

static void add_kube_node(const struct kube_object *o)
{
	struct reader *r = o->r;
	uint32_t node = kube_node(r, o->name, o->where);
	bool has_zone = slice_begins(o->provider, "aws://") || slice_begins(o->provider, "gce://");
	struct slice rest = has_zone ? slice_from(o->provider, 6) : (struct slice){0}, part;
	unsigned roles = 0;
	struct jr j;

	r->inv->work->sources.at[r->source].stateless = false;
	/* "aws:///us-east-1a/i-0ab" or "gce://project/europe-west1-b/name"; a label overrides this */
	if (slice_cut(&rest, '/', &part) && slice_cut(&rest, '/', &part))
		inv_add_label(r, node, inv_tag_level(r, slice_of("zone")), part);
	kube_set_node_state(r, node, o->ready, o->where);
	if (slice_find(o->provider, "/")) /* the instance, as in "aws:///eu-west-3a/i-0ab" */
		inv_add_alias(r, node, slice_after_last(o->provider, '/'));
	VEC_EACH(address, &o->addresses)
		inv_add_alias(r, node, *address);
	jr_reopen(r->json, o->labels, &j);
	for (unsigned in = jr_enter(&j, JR_OBJECT); jr_more(&j, in);) {
		const struct slice key = j.key, value = jr_text(&j);

		roles |= kube_role_of_label(key, value);
		if (slice_is(key, "kubernetes.io/hostname"))
			inv_add_alias(r, node, value);
		else
			inv_add_label(r, node, inv_tag_level(r, key), value);
	}
	kube_note_node(r, (struct kube_node){
		.name = o->name, .where = o->where, .machine = node, .roles = roles,
	});
}

/* ---- pods ---- */

/* Whether a pod keeps data in a directory of its node. Most pods only read files of the system. */
static bool has_data_on_host(const struct kube_object *o)
{
	static const char *const others[] = {
		"/dev/", "/etc/", "/lib/", "/proc/", "/run/", "/sys/", "/usr/", "/var/log/", "/var/run/",
	};
	bool has = false;

	VEC_EACH(path, &o->host_paths) {
		struct slice whole = inv_printf(o->r, "%.*s/", SLICE_ARGS(*path));
		bool is_data = path->len && !slice_is(*path, "/");

		for (size_t i = 0; i < COUNT_OF(others); i++)
			is_data &= !slice_begins(whole, others[i]);
		has |= is_data;
	}
	return has;
}

/* A pod stays Ready while it shuts down. One that has not started can lack the condition. */
static enum seen_state state_of_pod(const struct kube_object *o)
{
	if (o->deleted.len || o->is_evicted)
		return SEEN_DOWN;
	if (o->on_node.len && slice_is_any(o->phase, "Pending|Succeeded|Failed|Unknown"))
		return SEEN_DOWN;
	return state_of_word(o->r, o->ready);
}

static bool is_labeled_as_leader(const struct kube_object *o)
{
	return slice_is_any(o->own_role.len ? o->own_role : o->role, "master|primary");
}

/* Returns the number at the end of the name of a pod in a set, or NOTHING. */
static uint32_t ordinal_of(const struct kube_object *o)
{
	struct slice end = slice_after_last(o->name, '-');
	uint64_t number;

	if (o->keeper != KEPT_BY_IDENTITY || o->name.len != o->owner.len + 1 + end.len ||
	    !slice_uint(end, &number) || number >= NOTHING)
		return NOTHING;
	return (uint32_t)number;
}

static bool has_volumes(const struct kube_object *o)
{
	return o->claims.len || has_data_on_host(o);
}

/* Returns whether a pod belongs to a resource of an operator, such as StrimziPodSet or Workflow. */
static bool has_operator(const struct kube_object *o)
{
	return o->keeper == KEPT_BY_OPERATOR;
}

static bool has_known_system(const struct kube_object *o)
{
	return o->system.members || o->system.divided;
}

/* Returns JSON that begins with the labels, or nothing without any. */
static struct slice labels_of(const struct kube_object *o)
{
	const struct slice labels = slice_is(o->kind, "Pod") ? o->labels : o->template_labels;

	return labels.at ? slice_between(labels.at, o->r->json->end) : labels;
}

static struct slice workload_of(const struct kube_object *o)
{
	struct reader *r = o->r;

	if (!o->owner.len)
		return o->name;
	const char *hash = o->template_hash.len ? inv_copy_text(r, o->template_hash) : NULL;
	const char *kind = o->owner_kind.len ? inv_copy_text(r, o->owner_kind) : "";
	const char *owner = inv_copy_text(r, o->owner);
	return (struct slice){o->owner.at, workload_name_length(kind, owner, hash)};
}

/* kubectl drain skips static pods and the built-in DaemonSets, but not those of OpenKruise. */
static bool stays_in_drain(const struct kube_object *o)
{
	return pod_is_bound_to_node(o->keeper) && !slice_find(o->owner_api, ".");
}

/* Returns the number of the pod. `node` is NOTHING while it is pending. */
static uint32_t add_pod_for_drains(const struct kube_object *o, uint32_t node, bool is_member)
{
	return kube_note_pod(
		o->r,
		(struct kube_pod){
			.name = o->name,
			.space = o->space,
			.labels = labels_of(o),
			.node = node,
			.where = o->where,
			.owner = o->owner,
			.workload = workload_of(o),
			.keeper = o->keeper,
			.stays = stays_in_drain(o),
			.has_controller = o->has_controller,
			.is_member = is_member,
			.is_leaving = o->deleted.len > 0,
			.has_scratch = o->scratch.at != NULL,
			.has_shards_on_host = !is_member && o->system.is_sharded && has_data_on_host(o),
			.is_healthy = state_of_pod(o) != SEEN_DOWN,
			.asks_budget = !stays_in_drain(o) && !o->deleted.len &&
	                       !slice_is_any(o->phase, "Pending|Succeeded|Failed"),
			.is_movable = o->has_controller && !pod_is_bound_to_node(o->keeper) && !has_volumes(o),
		});
}

/*
 * Adds a pod as a member of its workload, and returns the service. `workload` is empty for
 * etcd of a control plane.
 */
static uint32_t add_pod_as_member(const struct kube_object *o, struct slice workload, uint32_t node,
                                  uint32_t pod)
{
	struct reader *r = o->r;
	const struct kube_system *system = workload.len ? &o->system : &kube_etcd;
	struct slice name = kube_workload_name(r, workload.len ? workload : slice_of("etcd"), o->space,
	                                       system, labels_of(o));
	const struct kube_member member = {
		.service = inv_service(r, name, o->where), .node = node, .name = o->name, .where = o->where,
		.set = o->owner, .ordinal = ordinal_of(o), .state = state_of_pod(o), .pod = pod,
		.has_status = o->phase.len || o->ready.len, .is_scheduled = o->on_node.len > 0,
		.leads = is_labeled_as_leader(o), .system = *system,
		.is_stateless = !has_volumes(o) && !has_operator(o) && o->keeper != KEPT_BY_IDENTITY,
		.has_data_on_host = has_data_on_host(o), .is_of_control_plane = !workload.len,
	};

	kube_add_member(r, &member, &o->claims);
	return member.service;
}

/* A pod on the host network has the addresses of its node, which don't identify it. */
static void add_pod_names(const struct kube_object *o, uint32_t pod)
{
	struct reader *r = o->r;

	kube_add_pod_name(r, pod, o->name, o->space);
	if (!slice_equal(o->hostname, o->name))
		kube_add_pod_name(r, pod, o->hostname, o->space);
	if (o->on_host_network || slice_equal(o->pod_address, o->host_address))
		return;
	inv_pod_name(r, pod, o->pod_address);
	VEC_EACH(address, &o->pod_addresses)
		inv_pod_name(r, pod, *address);
}

/* If other exports have shards, the pods are only needed to find the machines of these. */
static void finish_pods(struct reader *r)
{
	if (r->inv->options.uses_all_pods)
		withdraw_note(r, MSG_KUBERNETES_PODS_WITHOUT_DATA);
	if (r->inv->shards.len)
		withdraw_note(r, MSG_KUBERNETES_OWNER_UNKNOWN);
}

/* Returns whether a pod is a replica of a workload that is imported. */
static bool is_in_set(const struct kube_object *o)
{
	const char *per = o->r->inv->options.per;

	if (o->keeper == KEPT_AS_TASK || o->keeper == KEPT_BY_NODE)
		return false;
	if (o->claims.len || o->keeper == KEPT_BY_IDENTITY ||
	    (o->owner_kind.len && per && !strcmp(per, kind_text(o->r, "per"))))
		return true;
	if (!has_operator(o))
		return false;
	if (!slice_is_any(o->restarts, "Never|OnFailure"))
		return true;
	/* it is a task, as of a Job, unless it has data: some operators restart members themselves */
	return has_data_on_host(o) || has_known_system(o);
}

/* Returns whether a pod that has ended is still a member. Others are done, or were replaced. */
static bool comes_back(const struct kube_object *o)
{
	return o->keeper == KEPT_BY_IDENTITY || o->keeper == KEPT_BY_NODE ||
	       (has_operator(o) && slice_is(o->restarts, "Always"));
}

/* A static pod can lack its owner, but its name always ends with that of its node. */
static enum pod_keeper keeper_of(const struct kube_object *o)
{
	const struct slice name = o->name, node = o->on_node;
	const bool is_named_as_static = node.len && name.len > node.len &&
	                                !memcmp(name.at + name.len - node.len, node.at, node.len);
	const bool is_of_system = slice_is(o->space, "kube-system") || slice_begins(name, "etcd-");

	if (!o->owner_kind.len && is_named_as_static && is_of_system)
		return KEPT_BY_NODE;
	return pod_keeper_of(o->owner_kind.at, o->owner_kind.len);
}

static bool is_control_plane_etcd(const struct kube_object *o)
{
	return o->keeper == KEPT_BY_NODE && slice_begins(o->name, "etcd-");
}

static void add_pod(const struct kube_object *o)
{
	bool in_set = is_in_set(o);
	bool wanted = in_set || is_control_plane_etcd(o);
	uint32_t service = NOTHING;

	kube_note_namespace(o->r, o->space);
	if (slice_is_any(o->phase, "Succeeded|Failed") && !(wanted && comes_back(o))) {
		if (wanted && has_operator(o) && slice_is(o->phase, "Failed") && has_known_system(o))
			count_note(o->r, o->where, NOTE_SKIPPED, MSG_KUBERNETES_FAILED_PODS);
		return;
	}
	if (!o->on_node.len && (!wanted || o->r->topology)) {
		add_pod_for_drains(o, NOTHING, false);
		count_note(o->r, o->where, NOTE_SKIPPED, MSG_KUBERNETES_PODS_WITHOUT_DATA);
		return;
	}
	/* a pod on no node counts as a machine that is down */
	uint32_t node = o->on_node.len ? kube_node(o->r, o->on_node, o->where) :
	                                 inv_machine(o->r, o->name, o->where);
	inv_set_flags(o->r, node, o->on_node.len ? 0 : FOUND_DOWN);
	inv_add_alias(o->r, node, o->host_address);
	uint32_t pod = o->on_node.len ? add_pod_for_drains(o, node, wanted) : NOTHING;

	if (wanted)
		service = add_pod_as_member(o, in_set ? workload_of(o) : (struct slice){0}, node, pod);
	else
		count_note(o->r, o->where, NOTE_SKIPPED, MSG_KUBERNETES_PODS_WITHOUT_DATA);
	add_pod_names(o, inv_pod(o->r, node, service));
}

/* ---- objects ---- */

static void read_condition(struct jr *j, void *target)
{
	struct kube_object *o = target;
	struct slice type = {0}, status = {0};

	jr_read(j, NULL, {"type", .text = &type}, {"status", .text = &status});
	if (slice_is(type, "Ready"))
		o->ready = status;
	o->is_evicted |= slice_is(type, "DisruptionTarget") && slice_is(status, "True");
}

/*
 * The owner is the reference with 'controller: true'. Without one, an operator may still keep the
 * pod, but nothing that is built in does. The API requires 'apiVersion', so a reference that lacks
 * both was trimmed.
 */
static void read_owner(struct jr *j, void *target)
{
	struct kube_object *o = target;
	struct slice api = {0}, kind = {0}, name = {0}, stated = {0};

	jr_read(j, NULL, {"apiVersion", .text = &api}, {"kind", .text = &kind}, {"name", .text = &name},
	        {"controller", .place = &stated});
	const bool is_trimmed = !api.len && !stated.at;
	const bool may_keep = is_trimmed || slice_find(api, ".") || slice_is(kind, "Node");
	const bool controls = slice_find(stated, "true");

	if (!controls && (o->has_controller || !may_keep))
		return;
	o->owner_api = api;
	o->owner_kind = kind;
	o->owner = name;
	o->has_controller = kind.len && (controls || is_trimmed);
}

static void read_known_labels(struct kube_object *o)
{
	struct jr labels;

	jr_reopen(o->r->json, o->labels, &labels);
	jr_read(&labels, NULL, {"role", .text = &o->role}, {"spilo-role", .text = &o->own_role},
	        {TEMPLATE_HASH_LABEL, .text = &o->template_hash});
	jr_reopen(o->r->json, o->labels, &labels);
	/* jr_read() takes a dot for a level */
	for (unsigned in = jr_enter(&labels, JR_OBJECT); has_operator(o) && jr_more(&labels, in);)
		if (jr_key_is(&labels, "cnpg.io/instanceRole"))
			o->own_role = jr_text(&labels);
}

static void add_stateful_set(const struct kube_object *o)
{
	const struct kube_system system =
		kube_read_system(o->r, o->containers, (struct slice){0}, &o->claims);
	struct kube_set set = {
		.name = o->name, .space = o->space, .where = o->where, .ready = o->ready_replicas,
		.service = kube_workload_name(o->r, o->name, o->space, &system, labels_of(o)),
	};

	slice_uint(o->first_ordinal, &set.first);
	if (slice_uint(o->replicas, &set.replicas))
		kube_add_set(o->r, &set);
}

static void read_object(struct jr *j, void *target)
{
	struct kube_object o = {.r = target, .where = j->token};

	jr_read(
		j, &o, {"kind", .text = &o.kind}, {"metadata.name", .text = &o.name},
		{"metadata.namespace", .text = &o.space}, {"metadata.labels", .place = &o.labels},
		{"metadata.deletionTimestamp", .text = &o.deleted},
		{"metadata.ownerReferences[]", .call = read_owner}, {"spec.nodeName", .text = &o.on_node},
		{"spec.hostname", .text = &o.hostname}, {"spec.hostNetwork", .flag = &o.on_host_network},
		{"spec.restartPolicy", .text = &o.restarts}, {"spec.providerID", .text = &o.provider},
		{"spec.containers", .place = &o.containers},
		{"spec.template.spec.containers", .place = &o.containers},
		{"spec.volumes[].persistentVolumeClaim.claimName", .texts = &o.claims},
		{"spec.template.metadata.labels", .place = &o.template_labels},
		{"spec.volumes[].emptyDir", .place = &o.scratch},
		{"spec.volumes[].hostPath.path", .texts = &o.host_paths},
		{"spec.replicas", .text = &o.replicas}, {"spec.ordinals.start", .text = &o.first_ordinal},
		{"status.readyReplicas", .number = &o.ready_replicas}, {"status.phase", .text = &o.phase},
		{"status.podIP", .text = &o.pod_address}, {"status.hostIP", .text = &o.host_address},
		{"status.podIPs[].ip", .texts = &o.pod_addresses},
		{"status.addresses[].address", .texts = &o.addresses},
		{"status.conditions[]", .call = read_condition});
	o.keeper = keeper_of(&o);
	read_known_labels(&o);
	if (!o.kind.len && o.containers.at)
		o.kind = slice_of("Pod"); /* items of a PodList have no 'kind' */
	/* the containers are most of an export, and those of other pods don't matter */
	if (slice_is(o.kind, "Pod") && (is_in_set(&o) || has_operator(&o) || has_data_on_host(&o)))
		o.system = kube_read_system(o.r, o.containers, labels_of(&o), &o.claims);
	if (!o.name.len)
		jr_fail(j, o.where, "an object without 'metadata.name'");
	else if (slice_is(o.kind, "Pod"))
		add_pod(&o);
	else if (slice_is(o.kind, "StatefulSet"))
		add_stateful_set(&o);
	else if (slice_is(o.kind, "PodDisruptionBudget"))
		kube_add_budget(o.r, o.where);
	else if (!o.kind.len || slice_is(o.kind, "Node"))
		add_kube_node(&o);
	free_all(o.addresses.at, o.pod_addresses.at, o.host_paths.at, o.claims.at);
}

static void read_objects(struct reader *r)
{
	static const struct unknown_form pages = {
		"pages",
		INTERPRET_MORE,
		MSG_KUBERNETES_PAGES,
		.run = "kubectl get nodes,pods -A -o json",
		.lacks_only_rows = true,
	};
	bool whole = !r->endless;
	struct slice next = {0};

	inv_lacks_states(r); /* pods don't show them: see add_kube_node() */
	inv_call_at_end(r, finish_pods);
	jr_next(r->json);
	for (unsigned in = jr_enter(r->json, JR_OBJECT); jr_more(r->json, in);) {
		whole |= jr_key_is(r->json, "kind"); /* kubectl writes it after the items */
		if (jr_key_is(r->json, "items"))
			jr_each(r->json, read_object, r);
		else if (jr_key_is(r->json, "metadata"))
			jr_read(r->json, NULL, {"continue", .text = &next});
	}
	if (next.len) /* a last page looks like a whole list, of this or another resource */
		inv_add_unknown(r, next, &pages);
	if (!whole)
		report_truncated(r, slice_between(r->json->at, r->json->end), MSG_KUBERNETES_LIST_CUT);
}

/* Reads a single object, as printed by "kubectl get node w1". */
static void read_single_object(struct reader *r)
{
	inv_lacks_states(r);
	jr_next(r->json);
	read_object(r->json, r);
}

/* ---- tables of kubectl ---- */

/* These tables don't have the workloads of pods, only the locations of nodes and pods. */

static bool is_none(struct slice cell)
{
	return !cell.len || slice_is(cell, "<none>") || slice_is(cell, "<unknown>");
}

/* "1/1" */
static bool is_ready_count(struct slice cell)
{
	struct slice of, all = cell;
	uint64_t n;

	return slice_cut(&all, '/', &of) && slice_uint(of, &n) && slice_uint(all, &n);
}

static bool is_age(struct slice cell)
{
	return cell_is_measure(cell) || slice_is(cell, "<unknown>");
}

static bool is_pod_address(struct slice cell)
{
	return cell_is_ip(cell) || is_none(cell);
}

/* ---- kubectl get pods -o wide ---- */

enum pod_cell { POD_SPACE, POD_NAME, POD_STATUS, POD_ADDRESS, POD_NODE, POD_CELLS };

static const struct table_form kube_pod_table = {
	.ncells = POD_CELLS, .is_row_word = is_ready_count, .columns = {
		{{"Namespace"}, NULL, CELL_FILLED},
		{{"Name"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"Status"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"IP"}, is_pod_address, CELL_FILLED},
		{{"Node"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"Ready"}, is_ready_count, CELL_REQUIRED | CELL_FILLED},
		{{"Restarts"}, NULL, CELL_FILLED | CELL_WORDS},
		{{"Age"}, is_age, CELL_FILLED},
		{{"Nominated Node"}, NULL, CELL_FILLED},
		{{"Readiness Gates"}, NULL, CELL_FILLED},
	},
};

static void read_table_of_pods(struct reader *r)
{
	struct text_table t = text_table_open(r, &kube_pod_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		if (is_none(cells[POD_NODE]) || slice_is(cells[POD_STATUS], "Completed"))
			continue;
		uint32_t pod = inv_pod(r, kube_node(r, cells[POD_NODE], t.row.line), NOTHING);
		kube_add_pod_name(r, pod, cells[POD_NAME], cells[POD_SPACE]);
		/* names of pods in a StatefulSet end with a number: "kafka-0" */
		bool numbered = slice_find(cells[POD_NAME], "-") &&
		                cell_is_number(slice_after_last(cells[POD_NAME], '-'));
		if (!r->topology && (numbered || text_is_any_of(r->inv->options.per, "workload")))
			count_note(r, cells[POD_NAME], NOTE_SKIPPED, MSG_KUBERNETES_OWNER_UNKNOWN);
		if (!is_none(cells[POD_ADDRESS]))
			inv_pod_name(r, pod, cells[POD_ADDRESS]);
	}
	inv_call_at_end(r, finish_pods);
}

/* ---- kubectl get nodes -L topology.kubernetes.io/zone ---- */

enum kubernetes_node_cell {
	NODE_NAME, NODE_STATUS, NODE_INTERNAL, NODE_EXTERNAL, NODE_REGION, NODE_ZONE, NODE_RACK,
	NODE_LABELS, NODE_CELLS
};

static bool is_version(struct slice cell)
{
	return cell.len > 1 && *cell.at == 'v' && cell.at[1] >= '0' && cell.at[1] <= '9';
}

static bool has_equals(struct slice cell)
{
	return is_none(cell) || memchr(cell.at, '=', cell.len);
}

static const struct table_form node_table = {
	.ncells = NODE_CELLS, .is_row_word = is_version, .columns = {
		{{"Name"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"Status"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"Internal-IP"}, is_pod_address, CELL_FILLED},
		{{"External-IP"}, is_pod_address, CELL_FILLED},
		{{"Region"}, NULL, 0},
		{{"Zone"}, NULL, 0},
		{{"Rack"}, NULL, 0},
		{{"Labels"}, has_equals, CELL_FILLED},
		{{"Roles"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"Age"}, is_age, CELL_FILLED},
		{{"Version"}, is_version, CELL_REQUIRED | CELL_FILLED},
		{{"OS-Image"}, NULL, CELL_FILLED | CELL_WORDS},
		{{"Kernel-Version"}, NULL, CELL_FILLED},
		{{"Container-Runtime"}, NULL, CELL_FILLED},
	},
};

/* Without a column of locations, the table is useless. */
static bool is_table_of_nodes(struct slice line)
{
	return (slice_find(line, "ZONE") || slice_find(line, "REGION") || slice_find(line, "RACK") ||
	        slice_find(line, "LABELS")) && has_table_headings(&node_table, line, false);
}

static void read_table_of_nodes(struct reader *r)
{
	static const struct { enum kubernetes_node_cell cell; const char *level; } places[] = {
		{NODE_REGION, "region"}, {NODE_ZONE, "zone"}, {NODE_RACK, "rack"},
	};
	struct text_table t = text_table_open(r, &node_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		uint32_t node = kube_node(r, cells[NODE_NAME], t.row.line);
		/* "Ready,SchedulingDisabled" */
		kube_set_node_state(r, node, slice_before(cells[NODE_STATUS], ","), t.row.line);
		for (enum kubernetes_node_cell i = NODE_INTERNAL; i <= NODE_EXTERNAL; i++)
			if (!is_none(cells[i]))
				inv_add_alias(r, node, cells[i]);
		if (!is_none(cells[NODE_LABELS]))
			inv_add_listed_labels(r, node, cells[NODE_LABELS]);
		for (size_t i = 0; i < COUNT_OF(places); i++)
			inv_add_label(r, node, inv_tag_level(r, slice_of(places[i].level)),
			              cells[places[i].cell]);
	}
}

static const struct export_shape kubernetes_shapes[] = {
	{.name = "objects", .form = FORM_JSON, .read = read_objects,
	 .marks = {"kind=NodeList", "kind=PodList", "items[].kind=Node", "items[].kind=Pod", "kind=List items"}},
	{.name = "object", .form = FORM_JSON, .read = read_single_object,
	 .marks = {"kind=Node metadata.name", "kind=Pod metadata.name"}},
	{.name = "pods-table", .table = &kube_pod_table, .read = read_table_of_pods},
	{.name = "nodes-table", .fits = is_table_of_nodes, .read = read_table_of_nodes},
	{.name = "nodes", .marks = {"^NAME*STATUS*ROLES*AGE"}},
	{.name = "pods", .marks = {"^NAME*READY*STATUS*RESTARTS", "^NAMESPACE*NAME*READY*STATUS"}},
	{.name = "yaml", .form = FORM_YAML, .marks = {"^apiVersion: v1"}},
	{.name = NULL},
};
const struct kind kubernetes_kind = {
	.name = "kubernetes", .shapes = kubernetes_shapes, .release = kube_release,
};

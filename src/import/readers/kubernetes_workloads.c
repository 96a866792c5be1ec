/*
 * kubernetes_workloads - makes a shard of the pods of each workload, with the pods that are
 * missing, and raises unknowns for what pods don't show.
 */
#include <inttypes.h>
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "import/readers/kubernetes_p.h"

#define PODS_COMMAND "kubectl get pods -A -o json"
#define SETS_COMMAND "kubectl get statefulsets -A -o json"
#define BUDGETS_COMMAND "kubectl get poddisruptionbudgets -A -o json"
#define MAX_MISSING_PODS 64u /* of one set; more are only counted */

struct listed_pod {
	struct kube_member pod;
	struct reader *r;      /* of its export */
	uint32_t shard;
	uint64_t volumes;      /* the same for pods with the same claims; 0 without any */
};

struct stateful_set { struct kube_set set; struct reader *r; bool has_pods; };

struct kubernetes {
	VEC(struct listed_pod) members;
	VEC(struct stateful_set) sets;
	struct table set_index;      /* by the name of the service */
	struct table shard_index;    /* by service */
	struct kube_budgets budgets;
	kube_node_list nodes;
	VEC(uint32_t) ready_nodes;
	bool has_nodes;              /* some export has the states of nodes */
	struct reader *reader;       /* a copy of the last one, which lives as long as the inventory */
	struct reader *first_pods;   /* of the first export with pods, or NULL */
	struct slice space;          /* of its first pod */
	bool has_other_spaces;
	uint32_t zones;              /* of all nodes; set after all exports are read */
};

/* The pods of one workload. */
struct pod_set {
	struct kubernetes *all;
	struct reader *r;
	const struct listed_pod *pods;
	size_t n;
	uint32_t service, shard;
	struct kube_system system;
	bool is_stateless;
	uint32_t missing; /* pods that its StatefulSets should have, and don't */
};

/* ---- what readers add ---- */

static void finish_workloads(struct reader *r);

static struct kubernetes *kubernetes_data(struct reader *r)
{
	inv_call_at_end(r, finish_workloads);
	return inv_kind_memory(r, sizeof(struct kubernetes));
}

static struct reader *lasting_reader(struct reader *r)
{
	struct kubernetes *all = kubernetes_data(r);

	if (!all->reader || all->reader->source != r->source)
		all->reader = arena_copy(&r->inv->arena, r, sizeof(*r));
	return all->reader;
}

void kube_release(void *memory)
{
	struct kubernetes *all = memory;

	free_all(all->members.at, all->sets.at, all->nodes.at, all->ready_nodes.at);
	kube_budgets_release(&all->budgets);
	table_release(&all->set_index);
	table_release(&all->shard_index);
}

struct slice kube_workload_name(struct reader *r, struct slice workload, struct slice space,
                                const struct kube_system *system, struct slice labels)
{
	const char *dash = text_find_last_byte(workload.at, '-', workload.len);
	CLEANUP(arena_release) struct arena arena = {0};

	if (system->grouped) {
		const char *group = workload_group(&arena, system->grouped, inv_copy_text(r, workload),
		                                   kube_read_labels(labels, &arena));

		workload = group ? slice_of(group) : workload;
	}
	if (system->is_arbiter && dash) /* "db-arbiter" belongs to "db" */
		workload = slice_between(workload.at, dash);
	return inv_printf(r, "%.*s.%.*s", SLICE_ARGS(workload), SLICE_ARGS(space));
}

void kube_note_node(struct reader *r, struct kube_node node)
{
	if (r->topology)
		return;
	node.r = lasting_reader(r);
	vec_push(&kubernetes_data(r)->nodes, node);
}

/* Whether a node that is ready counts as up depends on its pods: see set_node_states(). */
void kube_set_node_state(struct reader *r, uint32_t node, struct slice ready, struct slice where)
{
	struct kubernetes *all = kubernetes_data(r);

	all->has_nodes = true;
	if (state_of_word(r, ready) == SEEN_UP)
		vec_push(&all->ready_nodes, node);
	else
		inv_state_word(r, node, ready, where);
}

void kube_note_namespace(struct reader *r, struct slice space)
{
	struct kubernetes *all = kubernetes_data(r);

	if (r->topology)
		return;
	if (!all->first_pods) {
		all->first_pods = lasting_reader(r);
		all->space = space;
	}
	all->has_other_spaces |= !slice_equal(space, all->space);
}

void kube_add_member(struct reader *r, const struct kube_member *m, const slice_list *claims)
{
	struct kubernetes *all = kubernetes_data(r);

	if (r->topology)
		return;
	struct listed_pod member = {
		.pod = *m, .r = lasting_reader(r),
		.shard = table_find_or_add(&all->shard_index, m->service, (uint32_t)r->inv->shards.len),
	};

	if (member.shard == r->inv->shards.len)
		inv_single_shard(r, slice_of(r->inv->services.at[m->service].name), m->where);
	VEC_EACH(claim, claims)
		member.volumes += slice_hash(*claim);
	vec_push(&all->members, member);
}

void kube_add_set(struct reader *r, const struct kube_set *set)
{
	struct kubernetes *all = kubernetes_data(r);

	if (r->topology)
		return;
	table_add(&all->set_index, slice_hash(set->service), (uint32_t)all->sets.len);
	vec_push(&all->sets, (struct stateful_set){.set = *set, .r = lasting_reader(r)});
}

uint32_t kube_note_pod(struct reader *r, struct kube_pod pod)
{
	if (r->topology)
		return NOTHING;
	pod.r = lasting_reader(r);
	return kube_add_pod(&kubernetes_data(r)->budgets, pod);
}

void kube_add_budget(struct reader *r, struct slice where)
{
	if (!r->topology)
		kube_read_budget(&kubernetes_data(r)->budgets, lasting_reader(r), r->json, where);
}

/* ---- nodes ---- */

/* A pod without any status was written by hand or filtered, and only its node has a state. */
static bool is_unclear(const struct listed_pod *m)
{
	return m->pod.state == SEEN_NOTHING && m->pod.has_status && m->pod.is_scheduled &&
	       m->pod.system.members;
}

/*
 * A node is up if it is ready and the states of its members are known. Without a list of nodes, the
 * states of pods are enough, because those of a node that fails are marked as not ready.
 */
static void set_node_states(struct reader *r, struct kubernetes *all)
{
	static const struct unknown_form unclear = {
		"pod-states", INTERPRET_STATE, MSG_KUBERNETES_UNCLEAR,
		.run = PODS_COMMAND,
	};
	CLEANUP(free_pointer)
	bool *is_uncertain = xcalloc(r->inv->machines.len + 1, sizeof(*is_uncertain));

	VEC_EACH(m, &all->members) {
		if (is_unclear(m)) {
			is_uncertain[m->pod.node] = true;
			inv_unknown_add_machine(m->r, m->pod.where, &unclear, m->pod.node);
		} else if (!all->has_nodes && m->pod.is_scheduled && m->pod.state != SEEN_NOTHING) {
			vec_push(&all->ready_nodes, m->pod.node);
		}
	}
	VEC_EACH(node, &all->ready_nodes)
		if (!is_uncertain[*node])
			inv_set_flags(r, *node, FOUND_UP);
}

/* ---- pods that are missing ---- */

static bool has_ordinal(const struct pod_set *w, struct slice set, uint64_t ordinal)
{
	ARRAY_EACH(m, w->pods, w->n)
		if (m->pod.ordinal == ordinal && slice_equal(m->pod.set, set))
			return true;
	return false;
}

static size_t count_pods_of(const struct pod_set *w, struct slice set)
{
	size_t n = 0;

	ARRAY_EACH(m, w->pods, w->n)
		n += slice_equal(m->pod.set, set);
	return n;
}

/* Returns the numbers that the pods of a set have at least. They usually begin with 0. */
static struct kube_set infer_set(const struct pod_set *w)
{
	struct kube_set set = {.name = w->pods->pod.set};

	ARRAY_EACH(m, w->pods, w->n)
		if (m->pod.ordinal != NOTHING && m->pod.ordinal >= set.replicas &&
		    slice_equal(m->pod.set, set.name))
			set.replicas = m->pod.ordinal + 1;
	return set;
}

/* A pod that doesn't exist is a machine of its own, as is one on no node. */
static void add_missing_pod(const struct pod_set *w, struct slice name, bool is_certain)
{
	static const struct unknown_form gap = {
		"missing-pods", INTERPRET_STATE, MSG_KUBERNETES_GAP,
		.run = SETS_COMMAND, .starts_down = true,
	};
	struct slice where = w->pods->pod.where;
	uint32_t machine = inv_machine(w->r, name, where);

	inv_set_flags(w->r, machine, FOUND_IN_LOCATED_EXPORT | FOUND_PLACEHOLDER);
	if (is_certain)
		inv_set_flags(w->r, machine, FOUND_DOWN);
	else
		inv_unknown_add_machine(w->r, where, &gap, machine);
	inv_add_replica(w->r, w->shard, machine, ROLE_VOTER, 2);
}

/* Only members of a known system are added. Others are counted. */
static void add_missing_pods(struct pod_set *w, const struct kube_set *set, bool is_listed)
{
	if (set->replicas > w->n + MAX_MISSING_PODS) {
		w->missing += MAX_MISSING_PODS;
		if (w->system.members)
			inv_check_count(w->r, w->pods->pod.where, "pods of a StatefulSet", set->replicas, w->n);
		return;
	}
	for (uint64_t i = 0; i < set->replicas; i++) {
		if (has_ordinal(w, set->name, set->first + i))
			continue;
		w->missing++;
		if (w->system.members)
			add_missing_pod(w, inv_printf(w->r, "%.*s-%" PRIu64, SLICE_ARGS(set->name), set->first + i),
			                is_listed);
	}
}

/* A workload can have a second StatefulSet, for arbiters. Several exports can have the same one. */
static void compare_with_sets(struct pod_set *w)
{
	const struct slice name = slice_of(w->r->inv->services.at[w->service].name);
	const struct kube_set inferred = infer_set(w);
	CLEANUP(table_release) struct table seen = {0};

	TABLE_EACH(at, &w->all->set_index, slice_hash(name)) {
		const uint32_t number = table_value(&w->all->set_index, at);
		struct stateful_set *s = &w->all->sets.at[number];

		if (!slice_equal(name, s->set.service))
			continue;
		s->has_pods = count_pods_of(w, s->set.name) > 0;
		if (table_find_or_add(&seen, slice_hash(s->set.name), number) == number)
			add_missing_pods(w, &s->set, true);
	}
	if (table_first(&seen, slice_hash(inferred.name)) == TABLE_END)
		add_missing_pods(w, &inferred, false);
}

/* ---- what pods don't show ---- */

/* Returns a form with the name of the workload as its ID, so that each is settled alone. */
static const struct unknown_form *form_for(const struct pod_set *w, struct unknown_form form)
{
	form.id = w->r->inv->services.at[w->service].name;
	form.message = ""; /* the comment of the service says it */
	return arena_copy(&w->r->inv->arena, &form, sizeof(form));
}

static bool workload_has_volumes(const struct pod_set *w)
{
	ARRAY_EACH(m, w->pods, w->n)
		if (m->volumes || m->pod.has_data_on_host)
			return true;
	return false;
}

/* Systems such as Pulsar also have pods without any data. */
static bool keeps_shards(const struct pod_set *w)
{
	return w->system.divided || (w->system.is_sharded && workload_has_volumes(w));
}

/* Returns what the workload's budget permits, if all of its pods on nodes have the same one. */
static struct kube_allowance find_allowance(const struct pod_set *w)
{
	struct kube_allowance found = {.budget = NOTHING};

	ARRAY_EACH(m, w->pods, w->n) {
		if (m->pod.pod == NOTHING)
			continue;
		const struct kube_allowance own = kube_allowance_of(&w->all->budgets, m->pod.pod);

		if (own.budget == NOTHING || (found.budget != NOTHING && own.budget != found.budget))
			return (struct kube_allowance){.budget = NOTHING};
		found = own;
	}
	return found;
}

/*
 * Returns how many more pods may be down, in the opinion of the workload's owner. That is at most
 * one in all if other pods count for the budget, too. For a sharded system it is none, because a
 * budget can't see a shard whose only good copy is in one pod.
 */
static uint32_t count_spare_pods(const struct pod_set *w, struct kube_allowance allowance)
{
	uint32_t down = w->missing;

	if (keeps_shards(w))
		return 0;
	if (allowance.pods <= w->n)
		return allowance.evictions;
	ARRAY_EACH(m, w->pods, w->n)
		down += m->pod.state == SEEN_DOWN || !m->pod.is_scheduled;
	return allowance.evictions && !down;
}

static const char *describe_copies(const struct pod_set *w, bool has_budget, uint32_t spare)
{
	if (w->system.on_cordon == CORDON_CHECKS_COPIES)
		return "{detail} is evicted only if other nodes have a healthy copy of all of its data";
	if (has_budget && keeps_shards(w))
		return "pods don't show how {detail} replicates its data, and its disruption budget can't see shards";
	if (w->n == 1 && !w->system.members)
		return spare ? "{detail} is down while its only pod restarts, which its disruption budget permits" :
		               "{detail} has a single pod, and no disruption budget lets it restart";
	if (!has_budget)
		return "pods don't show how {detail} replicates its data";
	if (!spare)
		return "pods don't show how {detail} replicates its data, and it has no pod to spare";
	return inv_printf(w->r, "pods don't show how {detail} replicates its data, but by its disruption "
	                  "budget, it can spare %u pod%s", spare, spare > 1 ? "s" : "").at;
}

static const char *how_to_settle_copies(const struct pod_set *w, bool has_budget)
{
	const char *kind = w->system.importer;

	if (kind)
		return inv_printf(w->r, "add its own exports: see 'faultline import --how %s'", kind).at;
	if (w->system.on_cordon == CORDON_CHECKS_COPIES)
		return "check that all volumes are healthy, and have several replicas";
	if (keeps_shards(w))
		return KUBE_CHECK_SHARDS;
	if (has_budget)
		return "import the pods into a file, and set the system of the service";
	return "add its disruption budget to the exports, or import the pods into a file and set the system of the service";
}

/* Each pod can have the only copy of some data, or be needed for a quorum. */
static void suspect_copies(const struct pod_set *w)
{
	const struct kube_allowance allowance = find_allowance(w);
	const bool has_budget = allowance.budget != NOTHING;
	const uint32_t spare = has_budget ? count_spare_pods(w, allowance) : 0;
	const struct unknown_form *form = form_for(w, (struct unknown_form){
		.interpretation = INTERPRET_MORE, .text = describe_copies(w, has_budget, spare),
		.fix = how_to_settle_copies(w, has_budget),
	});
	struct found_unknown *u = NULL;

	ARRAY_EACH(m, w->pods, w->n) {
		if (!m->pod.is_scheduled || m->pod.state == SEEN_DOWN)
			continue;
		u = u ? u : inv_add_unknown(w->r, m->pod.where, form);
		vec_push(&u->machines, m->pod.node);
	}
	if (!u)
		return;
	u->detail = form->id;
	u->spare = spare;
	u->restarts = w->n == 1 && !w->system.members ? form->id : NULL;
	vec_push(&u->services, w->service);
}

/* A drain only restarts such a pod elsewhere. Its budget can still forbid that. */
static void let_restart(const struct pod_set *w)
{
	const struct unknown_form *form = form_for(w, (struct unknown_form){
		.interpretation = INTERPRET_MORE, .text = "{detail} has no data, and is down while its only pod restarts",
	});

	if (!w->pods->pod.is_scheduled)
		return;
	struct found_unknown *u = inv_add_unknown(w->r, w->pods->pod.where, form);

	u->detail = u->restarts = form->id;
	u->spare = 1;
	u->is_movable = true;
	vec_push(&u->machines, w->pods->pod.node);
	vec_push(&u->services, w->service);
}

static const struct kube_member *find_leader(const struct pod_set *w)
{
	ARRAY_EACH(m, w->pods, w->n)
		if (m->pod.leads)
			return &m->pod;
	return NULL;
}

/*
 * With an asynchronous system, it matters which pod leads. Under this reading, any pod can have the
 * only copy of a write.
 */
static void suspect_leader(const struct pod_set *w)
{
	const struct unknown_form form = {
		.interpretation = INTERPRET_VALUE, .text = MSG_KUBERNETES_LEADER_UNKNOWN,
		.run = "patronictl list -f json",
	};
	static const struct unknown_form leaders = {
		"leaders",
		INTERPRET_LEADER,
		"pods don't show which member of a quorum leads",
		.message = "",
	};
	const char *system = w->system.without_leader;

	if (w->n < 2 || find_leader(w))
		return;
	vec_push(&inv_add_unknown(w->r, w->pods->pod.where, &leaders)->services, w->service);
	if (!system)
		return;
	const struct unknown_form *own = form_for(w, form);

	inv_add_unknown_value(w->r, w->pods->pod.where, own, w->service, "system", system)->detail =
		own->id;
}

/*
 * Notes that pods don't name Patroni's consensus store. On the same nodes, it would be among the
 * pods, so has_quorum_elsewhere() of the loader looks for this unknown.
 */
static void assume_store_elsewhere(const struct pod_set *w)
{
	static const struct unknown_form store = {
		.id = "consensus-store",
		.interpretation = INTERPRET_NONE,
		.text = "pods don't show whether Patroni's consensus store is the Kubernetes API",
		.message = "",
	};

	if (!strcmp(w->system.members, "postgres-patroni"))
		vec_push(&inv_add_unknown(w->r, w->pods->pod.where, &store)->services, w->service);
}

/* Returns whether all pods have the same volumes, so that any of them has all data. */
static bool shares_volumes(const struct pod_set *w)
{
	ARRAY_EACH(m, w->pods, w->n)
		if (!m->volumes || m->volumes != w->pods->volumes || m->pod.has_data_on_host)
			return false;
	return true;
}

static void check_namespaces(const struct kubernetes *all)
{
	static const struct unknown_form one_namespace = {
		"namespaces", INTERPRET_NONE, "all pods are in the namespace '{detail}', so others can be missing",
		.run = PODS_COMMAND, .message = "",
	};
	struct reader *r = all->first_pods;

	if (r && all->space.len && !all->has_other_spaces && !r->inv->options.in_file)
		inv_add_detail(r, inv_add_unknown(r, r->text, &one_namespace), all->space);
}

/* An empty list doesn't show its kind, so a cluster without any budget gets this, too. */
static void check_budgets(const struct kubernetes *all)
{
	static const struct unknown_form no_budgets = {
		"no-budgets", INTERPRET_NONE, "the exports have no disruption budgets", .run = BUDGETS_COMMAND,
		.message = "",
	};
	struct reader *r = all->first_pods;

	if (r && !all->budgets.all.len && !r->inv->options.in_file)
		inv_add_unknown(r, r->text, &no_budgets);
}

static void check_sets_without_pods(const struct kubernetes *all)
{
	static const struct unknown_form no_pods = {
		"pods", INTERPRET_MORE, MSG_KUBERNETES_NO_PODS, .run = PODS_COMMAND,
	};

	VEC_EACH(s, &all->sets)
		if (!s->has_pods && s->set.ready)
			inv_add_detail(s->r, inv_add_unknown(s->r, s->set.where, &no_pods), s->set.name);
}

/* ---- budgets that an operator lifts ---- */

static const struct kube_member *find_ready_standby(const struct pod_set *w,
                                                    const struct kube_member *leader)
{
	ARRAY_EACH(m, w->pods, w->n)
		if (m->pod.state == SEEN_UP && m->pod.pod != NOTHING && m->pod.node != leader->node)
			return &m->pod;
	return NULL;
}

/* After the switchover, the old leader counts for the budget of the standbys. */
static void expect_switchover(const struct pod_set *w)
{
	const struct kube_member *leader = find_leader(w);
	const struct kube_member *standby = leader ? find_ready_standby(w, leader) : NULL;

	if (!standby || leader->pod == NOTHING)
		return;
	if (kube_lift_budget(&w->all->budgets, leader->pod, standby->pod))
		kube_add_drain_fact(w->r, leader->node, DRAIN_SWITCHOVER,
		                    w->r->inv->services.at[w->service].name);
}

static void lift_budgets(const struct pod_set *w)
{
	if (w->system.on_cordon == CORDON_SWITCHES_OVER)
		expect_switchover(w);
	if (w->system.on_cordon != CORDON_CHECKS_COPIES)
		return;
	ARRAY_EACH(m, w->pods, w->n) /* suspect_copies() says what it depends on */
		if (m->pod.pod != NOTHING)
			kube_lift_budget(&w->all->budgets, m->pod.pod, NOTHING);
}

/* ---- workloads ---- */

static unsigned rank_of(const struct kube_member *pod)
{
	if (!pod->is_scheduled)
		return 2;
	return pod->leads ? 0 : 1;
}

static const char *comment_on(const struct pod_set *w)
{
	const char *kind = w->system.importer;

	if (kind)
		return inv_printf(w->r, "has many shards: 'faultline import --how %s' shows how to import them",
		                  kind).at;
	return w->system.members ? NULL : "not known from its image: set the system";
}

static uint32_t count_zones(const struct inventory *inv)
{
	CLEANUP(table_release) struct table seen = {0};
	uint32_t n = 0;

	VEC_EACH(label, &inv->labels) {
		if (strcmp(inv->levels.at[label->level].name, "az") != 0)
			continue;
		n += table_find_or_add(&seen, hash_bytes(label->value, strlen(label->value)), n) == n;
	}
	return n;
}

/* Requires as many pods as the same workload in a manifest, if its number of copies is known. */
static void set_quorums(const struct pod_set *w)
{
	const uint32_t zones = w->all->zones >= ZONES_TO_SURVIVE_ONE ? w->all->zones : 0;
	const uint32_t present = (uint32_t)w->n;
	const uint32_t needs = pods_for_copies(&w->system.data, present + w->missing, zones);
	const struct slice quorum = inv_printf(w->r, "%u", needs < present ? needs : present);

	if (needs < 2) {
		inv_set_parameter(w->r, w->service, "ack", slice_of("insync"));
		return;
	}
	inv_set_parameter(w->r, w->service, "write", quorum);
	inv_set_parameter(w->r, w->service, "read", quorum);
}

/*
 * As stated, each pod of an unknown system has all of its data, unless it is the only one. An
 * unknown has the other reading.
 */
static void describe_unknown_system(const struct pod_set *w)
{
	const bool has_data = w->system.divided || workload_has_volumes(w);

	if (w->n == 1 && !w->missing && (w->system.has_no_data || !has_data)) {
		w->r->inv->services.at[w->service].lacks_volumes = !w->system.has_no_data;
		let_restart(w);
		return;
	}
	if (w->system.has_no_data || (w->n > 1 && !w->system.divided && shares_volumes(w)))
		return;
	if (!has_data) {
		w->r->inv->services.at[w->service].lacks_volumes = true;
	} else if (w->n == 1) {
		inv_set_system(w->r, w->shard, "volumes");
	} else {
		inv_set_parameter(w->r, w->service, "rebuild", slice_of("1"));
		set_quorums(w);
	}
	if (has_data || !w->is_stateless)
		suspect_copies(w);
}

/* Without the other members, arbiters would be a shard that has no data. */
static enum role role_of(const struct pod_set *w, const struct kube_member *pod)
{
	return pod->system.is_arbiter && !w->system.is_arbiter ? ROLE_ARBITER : ROLE_VOTER;
}

static void add_pod_set(struct pod_set *w)
{
	struct found_service *service = &w->r->inv->services.at[w->service];

	service->comment = comment_on(w);
	if (w->system.members)
		service->system = w->system.members;
	ARRAY_EACH(m, w->pods, w->n) {
		inv_add_replica(w->r, w->shard, m->pod.node, role_of(w, &m->pod), rank_of(&m->pod));
		inv_set_instance(w->r, (uint64_t)(m - w->pods));
		if (m->pod.state == SEEN_DOWN)
			inv_mark_lagging(w->r);
	}
	compare_with_sets(w);
	lift_budgets(w);
	if (!w->system.members) {
		describe_unknown_system(w);
		return;
	}
	suspect_leader(w);
	assume_store_elsewhere(w);
	if (!w->system.explains_data)
		suspect_copies(w);
}

static int compare_members(const void *a, const void *b)
{
	const struct listed_pod *x = a, *y = b;
	size_t len = x->pod.name.len < y->pod.name.len ? x->pod.name.len : y->pod.name.len;

	if (x->pod.service != y->pod.service)
		return x->pod.service < y->pod.service ? -1 : 1;
	if (x->pod.name.len != y->pod.name.len)
		return x->pod.name.len < y->pod.name.len ? -1 : 1;
	return memcmp(x->pod.name.at, y->pod.name.at, len);
}

/* Several exports can have the same pod. It is ready only if none says otherwise. */
static void remove_repeated_pods(struct kubernetes *all)
{
	size_t kept = 0;

	vec_sort(&all->members, compare_members);
	VEC_EACH(m, &all->members) {
		struct listed_pod *last = kept ? &all->members.at[kept - 1] : NULL;

		if (!last || compare_members(last, m))
			all->members.at[kept++] = *m;
		else if (m->pod.node != last->pod.node)
			report_error(m->r, m->pod.where, MSG_KUBERNETES_POD_MOVED, SLICE_ARGS(m->pod.name));
		else if (m->pod.state == SEEN_DOWN)
			last->pod.state = SEEN_DOWN;
	}
	all->members.len = kept;
}

/* The pods of a workload can differ, as during an update. The one that shows the most counts. */
static void add_to_system(struct kube_system *all, const struct kube_system *pod)
{
	if (!all->members) {
		all->members = pod->members;
		all->without_leader = pod->without_leader;
		all->explains_data = pod->explains_data;
	}
	if (!all->divided) {
		all->divided = pod->divided;
		all->importer = pod->importer;
	}
	if (!all->data.quorum)
		all->data = pod->data;
	all->is_sharded |= pod->is_sharded;
	all->explains_data &= !all->divided;
	all->is_arbiter &= pod->is_arbiter;
	all->has_no_data &= pod->has_no_data;
}

/* Returns the workload of the pods from `first` on. */
static struct pod_set workload_at(struct kubernetes *all, size_t first)
{
	const struct listed_pod *pods = &all->members.at[first];
	struct pod_set w = {
		.all = all, .r = pods->r, .pods = pods, .service = pods->pod.service, .shard = pods->shard,
		.system = pods->pod.system, .is_stateless = true,
	};

	for (; first + w.n < all->members.len && pods[w.n].pod.service == w.service; w.n++) {
		add_to_system(&w.system, &pods[w.n].pod.system);
		w.is_stateless &= pods[w.n].pod.is_stateless;
	}
	return w;
}

/* Without pods, the nodes only give locations to other exports. */
static void add_nodes(struct kubernetes *all)
{
	CLEANUP(table_release) struct table etcd_nodes = {0};

	if (!all->first_pods)
		return;
	VEC_EACH(m, &all->members)
		if (m->pod.is_of_control_plane)
			table_find_or_add(&etcd_nodes, m->pod.node, 0);
	VEC_EACH(node, &all->nodes) {
		if (!(node->roles & KUBE_ROLE_ETCD) || !table_add_new(&etcd_nodes, node->machine))
			continue;
		const struct kube_member member = kube_etcd_member(node);

		kube_add_member(node->r, &member, &(slice_list){0});
	}
	kube_add_api_servers(&all->nodes, &etcd_nodes);
	VEC_EACH(node, &all->nodes)
		kube_add_drain_fact(node->r, node->machine, DRAIN_NODE, inv_copy_text(node->r, node->name));
}

static void finish_workloads(struct reader *r)
{
	struct kubernetes *all = inv_kind_memory(r, sizeof(*all));

	add_nodes(all);
	remove_repeated_pods(all);
	set_node_states(r, all);
	kube_match_budgets(&all->budgets);
	all->zones = count_zones(r->inv);
	for (size_t first = 0; first < all->members.len;) {
		struct pod_set w = workload_at(all, first);

		add_pod_set(&w);
		first += w.n;
	}
	kube_state_budgets(&all->budgets);
	kube_state_evictions(&all->budgets);
	check_namespaces(all);
	check_budgets(all);
	check_sets_without_pods(all);
}

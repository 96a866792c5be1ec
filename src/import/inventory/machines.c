/*
 * machines - finds the machine that replicas run on, and copies its location to them.
 *
 * Lists of machines (FOUND_IN_LIST), such as nodes of Kubernetes or rows of CSV, have locations.
 * Other exports have the members that run there, often with different names. If a host has several
 * members, or members are pods, the host becomes a level.
 */
#include <string.h>

#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

/*
 * Finds the machine that a name refers to. The name can be that of a node, its ID, a pod, a host
 * with or without its domain, or an address.
 *
 * Lists of machines and pods define the names, and other exports use them. A name that several
 * machines have refers to none of them.
 */

struct machine_match {
	uint32_t machine;  /* or NOTHING */
	uint32_t pod;      /* set if the name belongs to a pod on that machine; or NOTHING */
	const char *known; /* the name as the list has it */
	bool several;      /* ambiguous: the name matches several machines */
};

struct known_name {
	const char *text;
	uint32_t machine; /* for a pod: the machine that it runs on */
	uint32_t pod;     /* or NOTHING */
};

typedef VEC(struct known_name) name_list;

struct identities {
	const struct inventory *inv;
	name_list names; /* sorted by text */
	VEC(uint32_t) same;           /* for each machine: the entry that represents it */
	/* for each machine: another entry of the same machine; these form a ring */
	VEC(uint32_t) next;
};

/* ---- comparing names ---- */

static int compare_known_names(const void *a, const void *b)
{
	const struct known_name *x = a, *y = b;

	return order_by(compare_host_names(x->text, y->text),
	                order_by(ORDER(x->machine, y->machine), ORDER(x->pod, y->pod)));
}

/* ---- collecting names ---- */

/* Returns whether lists of machines have it, so that names in other exports can refer to it. */
static bool is_known_machine(const struct inventory *inv, uint32_t machine)
{
	unsigned flags = inv->machines.at[machine].flags;

	if (!(flags & FOUND_IN_LIST))
		return false;
	/* a member with a port is one process, even if it has no replicas: others don't run on it */
	return (flags & FOUND_CAN_HOST) || !(flags & (FOUND_HAS_REPLICAS | FOUND_ADDRESS));
}

static void add_name(struct identities *ids, const char *text, uint32_t machine, uint32_t pod)
{
	struct slice host = host_of(slice_of(text));

	vec_push(&ids->names, (struct known_name){text, machine, pod});
	if (host.len && host.len < strlen(text)) /* "db1:5432" */
		vec_push(&ids->names, (struct known_name){
			arena_strndup(&((struct inventory *)ids->inv)->arena, host.at, host.len), machine, pod,
		});
}

static void find_names(struct identities *ids)
{
	const struct inventory *inv = ids->inv;
	const struct inventory_work *w = inv->work;

	for (uint32_t i = 0; i < inv->machines.len; i++)
		if (is_known_machine(inv, i))
			add_name(ids, inv->machines.at[i].name, i, NOTHING);
	VEC_EACH(a, &w->aliases) {
		const char *number = inv->machines.at[a->machine].number;
		if (is_known_machine(inv, a->machine) && (!number || strcmp(number, a->name) != 0))
			add_name(ids, a->name, a->machine, NOTHING);
	}
	VEC_EACH(name, &w->pod_names)
		add_name(ids, name->name, w->pods.at[name->pod].machine, name->pod);
	vec_sort(&ids->names, compare_known_names);
}

/* ---- entries of several lists that are one machine ---- */

static bool can_merge_entries(const struct identities *ids, uint32_t a, uint32_t b)
{
	uint32_t i = a, k = b;

	do {
		do {
			/* two entries of one list are different machines; each table of people is a list */
			const struct found_machine *m = &ids->inv->machines.at[i],
			                           *n = &ids->inv->machines.at[k];
			if (m->list == n->list &&
			    (!has_own_tables(m->list) || m->list_source == n->list_source))
				return false;
		} while ((k = ids->next.at[k]) != b);
	} while ((i = ids->next.at[i]) != a);
	return true;
}

static bool are_merged(const struct identities *ids, uint32_t a, uint32_t b)
{
	uint32_t i = a;

	while (i != b && (i = ids->next.at[i]) != a)
		continue;
	return i == b;
}

static void merge_entries(struct identities *ids, uint32_t a, uint32_t b)
{
	uint32_t next = ids->next.at[a];

	if (are_merged(ids, a, b) || !can_merge_entries(ids, a, b))
		return;
	ids->next.at[a] = ids->next.at[b];
	ids->next.at[b] = next;
}

static size_t end_of_equal_names(const name_list *names, size_t first)
{
	size_t end = first + 1;

	while (end < names->len && !compare_host_names(names->at[end].text, names->at[first].text))
		end++;
	return end;
}

/*
 * Returns the machine that has a name. Returns NOTHING if there is none, or if several have it that
 * can't be merged.
 */
static uint32_t unique_machine(const struct identities *ids, size_t first, size_t end)
{
	uint32_t bearer = NOTHING;

	for (size_t i = first; i < end; i++) {
		const struct known_name *name = &ids->names.at[i];
		if (name->pod != NOTHING || name->machine == bearer)
			continue;
		if (bearer != NOTHING && !are_merged(ids, bearer, name->machine) &&
		    !can_merge_entries(ids, bearer, name->machine))
			return NOTHING;
		bearer = bearer == NOTHING ? name->machine : bearer;
	}
	return bearer;
}

static void merge_equal_names(struct identities *ids)
{
	for (size_t first = 0, end; first < ids->names.len; first = end) {
		end = end_of_equal_names(&ids->names, first);
		uint32_t bearer = end - first > 1 ? unique_machine(ids, first, end) : NOTHING;
		for (size_t i = first; i < end && bearer != NOTHING; i++)
			if (ids->names.at[i].pod == NOTHING && ids->names.at[i].machine != bearer)
				merge_entries(ids, bearer, ids->names.at[i].machine);
	}
}

/*
 * Returns for each name the only one that continues it with a domain, or SIZE_MAX. Names are
 * sorted, so those that continue one follow it. The loop goes backwards, and ends[i] is the end of
 * the names that continue names->at[i].
 */
static size_t *longer_names(const name_list *names)
{
	size_t n = names->len, *longer = xmalloc((n + 1) * sizeof(*longer));
	CLEANUP(free_pointer) size_t *ends = xcalloc(n + 1, sizeof(*ends));

	for (size_t i = n; i--;) {
		const char *text = names->at[i].text;
		size_t next = i + 1, branches = 0;
		if (next < n && !compare_host_names(text, names->at[next].text)) {
			longer[i] = longer[next];
			ends[i] = ends[next];
			continue;
		}
		for (ends[i] = next; ends[i] < n &&
		     continues_with_domain(names->at[ends[i]].text, text); branches++)
			ends[i] = ends[ends[i]];
		longer[i] = branches == 1 && !is_address(text) ? next : SIZE_MAX;
	}
	return longer;
}

static void merge_names_with_domains(struct identities *ids)
{
	CLEANUP(free_pointer) size_t *longer = longer_names(&ids->names);

	for (size_t first = 0, end; first < ids->names.len; first = end) {
		size_t next = longer[first];
		end = end_of_equal_names(&ids->names, first);
		if (next == SIZE_MAX)
			continue;
		uint32_t bearer = unique_machine(ids, first, end),
		         other = unique_machine(ids, next, end_of_equal_names(&ids->names, next));
		if (bearer != NOTHING && other != NOTHING)
			merge_entries(ids, bearer, other);
	}
}

/*
 * Returns whether entry `a` is better than `b` to represent a machine. Entries of systems are
 * better than those of tables. Then names are better than addresses, and short names better than
 * long ones.
 */
static bool is_better_entry(const struct inventory *inv, uint32_t a, uint32_t b)
{
	const struct found_machine *m = &inv->machines.at[a], *n = &inv->machines.at[b];

	if (has_own_tables(m->list) != has_own_tables(n->list))
		return has_own_tables(n->list);
	if (is_address(m->name) != is_address(n->name))
		return is_address(n->name);
	if (strlen(m->name) != strlen(n->name))
		return strlen(m->name) < strlen(n->name);
	return strcmp(m->name, n->name) < 0;
}

/* Finds out which entries of lists are the same machine. */
static void identify_machines(struct identities *ids, const struct inventory *inv)
{
	ids->inv = inv;
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		vec_push(&ids->same, i);
		vec_push(&ids->next, i);
	}
	find_names(ids);
	merge_equal_names(ids);
	merge_names_with_domains(ids);
	for (uint32_t i = 0; i < ids->next.len; i++)
		for (uint32_t k = ids->next.at[i]; k != i; k = ids->next.at[k])
			ids->same.at[i] = is_better_entry(inv, k, ids->same.at[i]) ? k : ids->same.at[i];
}

/* ---- looking up a name ---- */

static size_t find_text(const struct identities *ids, const char *text)
{
	size_t first = 0, end = ids->names.len;

	while (first < end) {
		size_t middle = first + (end - first) / 2;
		if (compare_host_names(ids->names.at[middle].text, text) < 0)
			first = middle + 1;
		else
			end = middle;
	}
	return first;
}

/* Adds a machine that has the name to the result. Ignores `self`. */
static void add_candidate(const struct identities *ids, struct machine_match *ret, size_t name,
                          uint32_t self)
{
	const struct known_name *known = &ids->names.at[name];
	uint32_t machine = ids->same.at[known->machine];

	if (machine == ids->same.at[self])
		return;
	ret->several |= ret->machine != NOTHING && ret->machine != machine;
	if (ret->machine == NOTHING)
		*ret = (struct machine_match){machine, known->pod, known->text, false};
	else if (ret->pod == NOTHING)
		ret->pod = known->pod;
}

/* Finds the machine with this name, or with `longer`, the one whose name continues it. */
static struct machine_match find_name(const struct identities *ids, const char *text, bool longer,
                                      uint32_t self)
{
	struct machine_match found = {NOTHING, NOTHING, NULL, false};

	for (size_t i = find_text(ids, text); i < ids->names.len && !found.several; i++) {
		bool equal = !compare_host_names(ids->names.at[i].text, text);
		if (!equal && !(longer && continues_with_domain(ids->names.at[i].text, text)))
			break;
		if (equal != longer)
			add_candidate(ids, &found, i, self);
	}
	return found;
}

/*
 * Looks up "db-0.db.shop.svc.cluster.local" as "shop/db-0". The parts are the pod, its service and
 * its namespace.
 */
static struct machine_match find_pod_in_namespace(const struct identities *ids, const char *text,
                                                  uint32_t self)
{
	struct slice rest = slice_of(text), pod, service, space;
	CLEANUP(sb_release) struct strbuf name = {0};

	if (slice_cut(&rest, '.', &pod) && slice_cut(&rest, '.', &service) &&
	    slice_cut(&rest, '.', &space))
		sb_addf(&name, "%.*s/%.*s", SLICE_ARGS(space), SLICE_ARGS(pod));
	return find_name(ids, sb_text(&name), false, self);
}

static struct machine_match find_shorter_name(const struct identities *ids, const char *text,
                                              uint32_t self)
{
	struct machine_match found = {NOTHING, NOTHING, NULL, false};
	CLEANUP(sb_release) struct strbuf shorter = {0};

	sb_add(&shorter, text);
	for (char *dot; found.machine == NOTHING && (dot = strrchr(shorter.text, '.'));) {
		*dot = '\0';
		found = find_name(ids, shorter.text, false, self);
	}
	return found;
}

/* Finds the machine that a name of `self`, or of its host, refers to. `self` itself is ignored. */
static struct machine_match find_machine_by_name(const struct identities *ids, const char *text,
                                                 uint32_t self)
{
	struct machine_match found = find_name(ids, text, false, self);

	if (found.machine != NOTHING || is_address(text))
		return found;
	found = find_pod_in_namespace(ids, text, self);
	if (found.machine == NOTHING)
		found = find_name(ids, text, true, self);
	if (found.machine == NOTHING)
		found = find_shorter_name(ids, text, self);
	return found;
}

/* ---- machines ---- */

/* such as a pod on a virtual machine on a server; prevents endless loops */
#define MAX_HOST_DEPTH 8

struct relation { /* links from a machine to entries of lists */
	uint32_t entry;   /* the entry with its name, or NOTHING */
	uint32_t host;    /* the entry that it runs on, or NOTHING */
	uint32_t pod;     /* the pod that it is, or NOTHING */
	uint32_t members; /* how many machines run on it */
};

/*
 * A match by a short name or a number. It is valid only if all names that match `known` can belong
 * to one machine. `text` is the whole name, or the kind's word for a machine with this number.
 */
struct loose_match { const char *known, *text; uint32_t machine; bool is_host; };

struct matching {
	struct inventory *inv;
	struct identities ids;
	VEC(struct relation) relations; /* by machine */
	VEC(struct loose_match) loose;
	uint32_t host_level;
};

/* ---- names ---- */

static void choose_names(struct inventory *inv)
{
	CLEANUP(table_release) struct table hosts = {0};

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		struct found_machine *m = &inv->machines.at[i];
		if (m->unconfirmed_name && !(m->flags & FOUND_CONFIRMED)) {
			m->name = m->unconfirmed_name;
			m->word = "node";
		}
		if (m->flags & FOUND_ADDRESS)
			table_add(&hosts, hash_text(0, m->host), i);
	}
	/* remove the port from an address whose host has no other member */
	VEC_EACH(m, &inv->machines) {
		uint32_t members = 0;
		if (!(m->flags & FOUND_ADDRESS))
			continue;
		TABLE_EACH(at, &hosts, hash_text(0, m->host))
			members += !strcmp(inv->machines.at[table_value(&hosts, at)].host, m->host);
		if (members > 1)
			continue;
		m->address = m->name;
		m->name = m->host;
		m->flags |= FOUND_HOSTNAME;
	}
}

/* ---- labels ---- */

/*
 * Copies the labels and flags of another entry of the machine, or of its host. The machine keeps
 * its own labels, unless only the other one is from --topology.
 */
static void copy_labels_and_flags(struct inventory *inv, uint32_t machine, uint32_t other)
{
	const unsigned taken = FOUND_DOWN | FOUND_SUSPECT | FOUND_UNCLEAR | FOUND_IN_LOCATED_EXPORT;

	for (uint32_t l = inv->machines.at[other].labels; l != NOTHING; l = inv->labels.at[l].next) {
		struct found_label label = inv->labels.at[l],
		                   *own = find_machine_label(inv, machine, label.level);
		if (!own) {
			add_machine_label(inv, machine, label);
		} else if (is_topology(inv->work, label.source) && !is_topology(inv->work, own->source) &&
		           strcmp(own->value, label.value) != 0) {
			own->value = label.value;
			own->source = label.source;
			note_location_override(inv, label.pos);
		}
	}
	copy_shared_links(inv, machine, other);
	inv->machines.at[machine].flags |= inv->machines.at[other].flags & taken;
}

/* ---- merging entries of one machine from several lists ---- */

/* Moves all replicas to the entry that represents the machine, and marks the others. */
static void merge_list_entries(struct matching *m)
{
	const unsigned kept = FOUND_HAS_REPLICAS | FOUND_CAN_HOST;
	struct inventory *inv = m->inv;
	bool moved = false;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		uint32_t entry = m->ids.same.at[i];
		if (entry == i)
			continue;
		copy_labels_and_flags(inv, entry, i);
		copy_disk(inv, entry, i);
		moved |= (inv->machines.at[i].flags & FOUND_HAS_REPLICAS) != 0;
		inv->machines.at[entry].flags |= inv->machines.at[i].flags & kept;
		inv->machines.at[entry].up_for |= inv->machines.at[i].up_for;
		inv->machines.at[i].flags |= FOUND_MERGED;
	}
	if (moved)
		VEC_EACH(replica, &inv->replicas)
			replica->machine = m->ids.same.at[replica->machine];
}

/* ---- links from members to entries of lists ---- */

/*
 * Looks up a name of a machine, and records what it matches. `is_host`: it is the name of its host.
 * `number`: the name is only a number, which machines of other kinds can have, too.
 */
static void match_name(struct matching *m, uint32_t machine, const char *name, bool is_host,
                       bool number)
{
	const struct inventory *inv = m->inv;
	uint32_t self = m->ids.same.at[machine];
	struct relation *relation = &m->relations.at[self];
	struct machine_match found = {.machine = NOTHING};

	if (name && !(inv->machines.at[machine].flags & FOUND_FORGOTTEN))
		found = find_machine_by_name(&m->ids, name, self);
	if (found.several)
		m->inv->machines.at[self].ambiguous_name = name;
	bool loose = found.machine != NOTHING && strlen(found.known) < strlen(name);
	if (found.machine == NOTHING || found.several ||
	    /* "osd.3" must not match "osd" */
	    (loose && !is_host && inv->machines.at[machine].number) ||
	    (!is_host && found.pod == NOTHING && is_known_machine(inv, self)))
		return;
	is_host |= found.pod != NOTHING || is_address(name);
	if ((is_host ? relation->host : relation->entry) != NOTHING)
		return;
	if (is_host) {
		relation->host = found.machine;
		relation->pod = found.pod;
		m->inv->machines.at[self].flags |= found.pod != NOTHING ? FOUND_POD : 0;
	} else {
		relation->entry = found.machine;
	}
	if (number || loose)
		vec_push(&m->loose, (struct loose_match){
			found.known, number ? inv->machines.at[machine].word : name, self, is_host,
		});
}

static int compare_loose_matches(const void *a, const void *b)
{
	const struct loose_match *x = a, *y = b;
	int order = strcmp(x->known, y->known);

	return order ? order : compare_host_names(x->text, y->text);
}

/*
 * Removes ambiguous matches. For example, "db1.eu" and "db1.us" can't both be "db1", and neither
 * can broker 12 and OSD 12 both be "12".
 */
static void drop_ambiguous_matches(struct matching *m)
{
	vec_sort(&m->loose, compare_loose_matches);
	for (size_t first = 0, end; first < m->loose.len; first = end) {
		bool agree = true;
		for (end = first + 1;
		     end < m->loose.len && !strcmp(m->loose.at[end].known, m->loose.at[first].known); end++)
			agree &= can_be_same_host(m->loose.at[end - 1].text, m->loose.at[end].text);
		for (size_t i = first; i < end && !agree; i++) {
			struct relation *relation = &m->relations.at[m->loose.at[i].machine];
			m->inv->machines.at[m->loose.at[i].machine].ambiguous_name = m->loose.at[i].known;
			if (m->loose.at[i].is_host)
				relation->host = relation->pod = NOTHING;
			else
				relation->entry = NOTHING;
		}
	}
}

static void match_all_names(struct matching *m)
{
	struct inventory *inv = m->inv;

	for (uint32_t i = 0; i < inv->machines.len; i++)
		vec_push(&m->relations, (struct relation){NOTHING, NOTHING, NOTHING, 0});
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *machine = &inv->machines.at[i];
		const struct found_label *host = find_machine_label(inv, i, m->host_level);
		match_name(m, i, machine->host, true, false);
		match_name(m, i, host ? host->value : NULL, true, false);
		match_name(m, i, machine->name, false, false);
	}
	VEC_EACH(a, &inv->work->aliases) {
		const char *number = inv->machines.at[a->machine].number;
		match_name(m, a->machine, a->name, false, number && !strcmp(number, a->name));
	}
	drop_ambiguous_matches(m);
	VEC_EACH(relation, &m->relations) {
		if (relation->host == NOTHING)
			relation->host = relation->entry;
		if (relation->host != NOTHING)
			m->relations.at[relation->host].members++;
	}
}

/* ---- the host level ---- */

/* Returns whether a name is an IP address that nobody has masked, and that only one host has. */
static bool is_address_of_host(const char *name)
{
	struct slice text = slice_of(name);
	bool is_v4 = slice_has_only(text, "0123456789.") && slice_count(text, '.') == 3,
	     is_v6 = slice_has_only(text, "0123456789abcdefABCDEF:") && slice_count(text, ':') > 1;

	return (is_v4 || is_v6) && !slice_is_any(text, "0.0.0.0|::");
}

/* Entries of lists of hosts can have the same private address at different sites. */
static bool can_be_host(const struct inventory *inv, const struct alias *a)
{
	const struct found_machine *m = &inv->machines.at[a->machine];

	return !m->host && !(m->flags & (FOUND_CAN_HOST | FOUND_FORGOTTEN)) &&
	       is_address_of_host(a->name);
}

/* If two members have the same address, they are on one host. Addresses are then hosts for all. */
static void use_addresses_as_hosts(struct inventory *inv)
{
	CLEANUP(table_release) struct table members = {0};
	bool shared = false;

	VEC_EACH(a, &inv->work->aliases)
		if (can_be_host(inv, a))
			shared |= table_find_or_add(&members, hash_text(0, a->name), a->machine) != a->machine;
	VEC_EACH(a, &inv->work->aliases)
		if (shared && can_be_host(inv, a))
			inv->machines.at[a->machine].host = a->name;
}

/*
 * Finds hosts that are in no list. If members refer to a host with and without its domain, gives
 * both the same name. Returns whether a host has several members.
 */
static bool merge_unlisted_hosts(struct matching *m)
{
	struct inventory *inv = m->inv;
	CLEANUP(vec_release) name_list names = {0};
	bool several = false;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *machine = &inv->machines.at[i];
		const struct found_label *label = find_machine_label(inv, i, m->host_level);
		if (label)
			vec_push(&names, (struct known_name){label->value, i, NOTHING});
		else if (m->relations.at[i].host == NOTHING && machine->host &&
		         (!is_known_machine(inv, i) || (machine->flags & FOUND_HAS_REPLICAS)))
			vec_push(&names, (struct known_name){machine->host, i, NOTHING});
	}
	vec_sort(&names, compare_known_names);
	CLEANUP(free_pointer) size_t *longer = longer_names(&names);
	for (size_t i = 0; i < names.len; i++) {
		size_t same = longer[i], end = same == SIZE_MAX ? same : end_of_equal_names(&names, same);
		several |= same != SIZE_MAX ||
		           (i && !compare_host_names(names.at[i - 1].text, names.at[i].text));
		for (; same < end; same++)
			names.at[same].text = names.at[i].text;
	}
	VEC_EACH(name, &names) {
		struct found_label *label = find_machine_label(inv, name->machine, m->host_level);
		*(label ? &label->value : &inv->machines.at[name->machine].host) = name->text;
	}
	return several;
}

/*
 * Returns whether hosts must be a level. This is so if exports have that level, if a host has
 * several members or also replicas of its own, or if members are pods.
 */
static bool is_host_level_needed(struct matching *m)
{
	struct inventory *inv = m->inv;
	bool need = merge_unlisted_hosts(m);

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct relation *relation = &m->relations.at[i];
		need |= find_machine_label(inv, i, m->host_level) != NULL;
		if (relation->host != NOTHING)
			need |= relation->pod != NOTHING || m->relations.at[relation->host].members > 1 ||
			        (inv->machines.at[relation->host].flags & FOUND_HAS_REPLICAS);
	}
	return need;
}

/*
 * Sets the host of each machine. A machine from a list that runs on no other one is a host itself,
 * except for members such as OSDs (FOUND_CONFIRMED).
 */
static void add_host_level(struct matching *m)
{
	struct inventory *inv = m->inv;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		struct found_machine *machine = &inv->machines.at[i];
		uint32_t host = m->relations.at[i].host;
		bool itself = host == NOTHING && is_known_machine(inv, i) &&
		              !(machine->flags & FOUND_CONFIRMED);
		const char *name = itself          ? machine->name :
		                   host != NOTHING ? inv->machines.at[host].name :
		                                     machine->host;
		if (!name || (machine->flags & FOUND_MERGED) || find_machine_label(inv, i, m->host_level))
			continue;
		add_machine_label(inv, i, (struct found_label){
			.level = (uint16_t)m->host_level, .value = name, .pos = machine->pos,
		});
		machine->flags |= itself ? FOUND_IS_HOST : 0;
	}
}

/* ---- locations ---- */

static void copy_locations(struct matching *m)
{
	struct inventory *inv = m->inv;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct relation *relation = &m->relations.at[i];
		if (relation->entry != NOTHING) {
			copy_labels_and_flags(inv, i, relation->entry);
			copy_disk(inv, i, relation->entry);
		}
		uint32_t host = relation->host;
		for (int n = 0; host != NOTHING && host != i && n < MAX_HOST_DEPTH; n++) {
			copy_labels_and_flags(inv, i, host);
			inv->machines.at[i].outer_host = host;
			host = m->relations.at[host].host;
		}
	}
	/* copy the disks of hosts to their members, unless several members share them */
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *machine = &inv->machines.at[i];
		const struct relation *relation = &m->relations.at[i];
		if (relation->host != NOTHING && m->relations.at[relation->host].members == 1)
			copy_disk(inv, i, relation->host);
		if (relation->members > 1 && !(machine->flags & FOUND_HAS_REPLICAS) &&
		    machine->capacity > 0)
			count_note_at(inv, machine->pos, NOTE_SKIPPED,
			              "[host has|hosts have] several members that share [its|their] disks, whose sizes are skipped");
	}
}

/* Skips the replicas of a pod if another export has them, too, as a member's. */
static void skip_duplicate_workloads(struct matching *m)
{
	struct inventory *inv = m->inv;

	for (size_t i = 0; i < inv->machines.len && !inv->options.in_file; i++) {
		uint32_t pod = m->relations.at[i].pod;
		uint32_t service = pod == NOTHING || !(inv->machines.at[i].flags & FOUND_HAS_REPLICAS) ?
		                   NOTHING : inv->work->pods.at[pod].service;
		if (service == NOTHING || inv->services.at[service].superseded)
			continue;
		inv->services.at[service].superseded = true;
		count_note_at(inv, inv->services.at[service].pos, NOTE_SKIPPED,
		              "[workload is|workloads are] skipped: [another export has|other exports have] the shards of [its|their] pods");
	}
}

void match_machines(struct inventory *inv)
{
	struct matching m = {.inv = inv};

	choose_names(inv);
	join_spellings(inv);
	compare_states(inv);
	use_addresses_as_hosts(inv);
	VEC_EACH(machine, &inv->machines)
		if (inv->work->sources.at[machine->source].located)
			machine->flags |= FOUND_IN_LOCATED_EXPORT;
	m.host_level = level_number(inv, "host");
	identify_machines(&m.ids, inv);
	merge_list_entries(&m);
	match_all_names(&m);
	skip_duplicate_workloads(&m);
	bool hosts = is_host_level_needed(&m);
	copy_locations(&m);
	if (hosts)
		add_host_level(&m);
	/* removes entries without replicas that only represent a member or its host */
	VEC_EACH(relation, &m.relations) {
		const uint32_t others[] = {relation->entry, relation->host};
		for (size_t k = 0; k < 2; k++)
			if (others[k] != NOTHING && !(inv->machines.at[others[k]].flags & FOUND_HAS_REPLICAS))
				inv->machines.at[others[k]].flags |= FOUND_MERGED;
	}
	free_all(m.ids.names.at, m.ids.same.at, m.ids.next.at, m.relations.at, m.loose.at);
}

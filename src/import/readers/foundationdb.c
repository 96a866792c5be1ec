/*
 * foundationdb - reads the machines of a cluster with their locations, and its coordinators.
 *
 * The status doesn't show which machines have the same data. It is not needed for redundancy modes
 * that depend only on halls or datacenters. For a failed machine, only the address is known.
 * According to the manual, any field can be missing at any time, especially while the database is
 * unavailable.
 */
#include <string.h>

#include "base/messages.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"

struct fdb_process {
	struct slice address;
	struct slice machine, zone, dc, hall;  /* its locality */
	struct slice where;
	bool stores;                           /* has data or the transaction log */
};

struct known_address { /* a coordinator, or a process that doesn't answer */
	struct slice address, where;
	struct slice reachable; /* for a coordinator: "true", "false" or empty */
	bool coordinator;
};

struct foundationdb_cluster {
	struct reader *r;
	VEC(struct fdb_process) processes;
	VEC(struct known_address) addresses;
	struct slice mode;
	uint64_t ncoordinators;                          /* as configured; 0: unknown */
	struct slice quorum, available, reachable, data; /* the states of the cluster */
	uint32_t coordinators, stored;                   /* shards, or NOTHING */
};

/* ---- reading ---- */

static void read_process(struct jr *j, void *target)
{
	struct foundationdb_cluster *c = target;
	struct fdb_process p = {.where = j->token};
	CLEANUP(vec_release) slice_list roles = {0};

	jr_read(j, &p, {"address", .text = &p.address}, {"locality.machineid", .text = &p.machine},
	        {"locality.zoneid", .text = &p.zone}, {"locality.dcid", .text = &p.dc},
	        {"locality.data_hall", .text = &p.hall}, {"roles[].role", .texts = &roles});
	VEC_EACH(role, &roles)
		p.stores |= slice_is_any(*role, "storage|log");
	if (p.address.len)
		vec_push(&c->processes, p);
}

static void read_known_address(struct jr *j, void *target)
{
	struct foundationdb_cluster *c = target;
	struct known_address to = {.where = j->token};

	jr_read(j, NULL, {"address", .text = &to.address}, {"reachable", .text = &to.reachable});
	if (to.address.len)
		vec_push(&c->addresses, to);
}

static void read_coordinator(struct jr *j, void *target)
{
	struct foundationdb_cluster *c = target;
	size_t first = c->addresses.len;

	read_known_address(j, c);
	if (first < c->addresses.len)
		c->addresses.at[first].coordinator = true;
}

/* ---- machines and services ---- */

static struct slice without_suffix(struct slice s, const char *suffix)
{
	size_t len = strlen(suffix);

	if (s.len > len && !memcmp(s.at + s.len - len, suffix, len))
		s.len -= len;
	return s;
}

/* Returns "10.0.0.1" for "10.0.0.1:4500:tls(fromHostname)". */
static struct slice host_of_process(struct slice address)
{
	return host_of(without_suffix(without_suffix(address, "(fromHostname)"), ":tls"));
}

static uint32_t machine_of_process(struct reader *r, const struct fdb_process *p)
{
	struct slice host = host_of_process(p->address);
	/* generated IDs have 16 or 32 hexadecimal digits */
	bool generated = slice_has_only(p->machine, "0123456789abcdef") &&
	                 (p->machine.len == 16 || p->machine.len == 32);
	bool named = p->machine.len && !generated;
	uint32_t machine = inv_machine(r, named ? p->machine : host, p->where);

	inv_set_host(r, machine, host);
	inv_add_alias(r, machine, host);
	return machine;
}

static uint32_t machine_at_known_address(const struct foundationdb_cluster *c,
                                         const struct known_address *to)
{
	struct slice host = host_of_process(to->address);

	VEC_EACH(process, &c->processes)
		if (slice_equal(host_of_process(process->address), host))
			return machine_of_process(c->r, process);
	return inv_machine(c->r, host, to->where);
}

/* Sets the locations of machines. Zones are a level only if some zone is not a single machine. */
static void add_process_locations(const struct foundationdb_cluster *c)
{
	struct reader *r = c->r;
	uint32_t dc = inv_level(r, slice_of("dc")), hall = inv_level(r, slice_of("hall")),
	         zone = inv_level(r, slice_of("fault-domain"));
	bool zones = false;

	VEC_EACH(process, &c->processes)
		zones |= !slice_equal(process->zone, process->machine);
	VEC_EACH(p, &c->processes) {
		uint32_t machine = machine_of_process(r, p);
		inv_set_flags(r, machine, FOUND_IN_LIST | FOUND_UP); /* it reports to the cluster */
		inv_add_label(r, machine, dc, p->dc);
		inv_add_label(r, machine, hall, p->hall);
		if (zones)
			inv_add_label(r, machine, zone, p->zone);
	}
}

static void add_coordinators(struct foundationdb_cluster *c)
{
	struct reader *r = c->r;
	uint32_t shard = NOTHING;
	uint64_t listed = 0;

	VEC_EACH(to, &c->addresses) {
		uint32_t machine = machine_at_known_address(c, to);
		if (!to->coordinator) {
			inv_set_flags(r, machine, FOUND_DOWN);
			continue;
		}
		inv_state_word(r, machine, to->reachable, to->where);
		listed++;
		if (shard == NOTHING)
			shard = inv_single_shard(r, slice_of("coordinators"), to->where);
		inv_add_replica(r, shard, machine, ROLE_VOTER, 1);
		inv_set_instance(r, listed);
	}
	if (shard != NOTHING)
		inv_set_system(r, shard, "coordinators");
	c->coordinators = shard;
	inv_check_count(r, r->text, "coordinators", c->ncoordinators, listed);
}

/*
 * Adds all machines that store data as one shard. A machine with several processes is added once.
 */
static void add_data_shard(struct foundationdb_cluster *c)
{
	struct reader *r = c->r;
	const char *system = kind_subtext(r, "modes", inv_copy_text(r, c->mode));
	CLEANUP(table_release) struct table taken = {0};
	uint32_t shard = NOTHING;

	if (!system)
		count_note(r, c->mode.len ? c->mode : r->text, NOTE_SKIPPED,
		           MSG_FOUNDATIONDB_ONLY_COORDINATORS);
	for (size_t i = 0; i < c->processes.len && system; i++) {
		uint32_t machine = machine_of_process(r, &c->processes.at[i]);
		if (!c->processes.at[i].stores || !table_add_new(&taken, hash_mix(machine)))
			continue;
		if (shard == NOTHING)
			shard = inv_single_shard(r, slice_of("data"), c->mode);
		inv_add_replica(r, shard, machine, ROLE_VOTER, 1);
	}
	if (shard != NOTHING)
		r->inv->services.at[r->inv->shards.at[shard].service].system = system;
	c->stored = shard;
}

/*
 * Marks the shards that serve nothing. If the machines with the data are unknown, marks the
 * coordinators instead.
 */
static void mark_unavailable_database(const struct foundationdb_cluster *c)
{
	bool down = slice_is(c->available, "false") || slice_is(c->reachable, "false") ||
	            slice_is(c->data, "missing_data");

	if (c->coordinators != NOTHING && slice_is(c->quorum, "false"))
		inv_mark_unavailable(c->r, c->coordinators, MAJORITY);
	if (down && c->stored != NOTHING) {
		inv_mark_unavailable(c->r, c->stored, 1);
	} else if (down && c->coordinators != NOTHING) {
		inv_mark_unavailable(c->r, c->coordinators, 1);
		count_note(c->r, c->available, NOTE_GUESSED, MSG_FOUNDATIONDB_UNAVAILABLE);
	}
}

static void read_fdb_status(struct reader *r)
{
	struct foundationdb_cluster c = {.r = r, .coordinators = NOTHING, .stored = NOTHING};

	read_json(r, &c, {"client.coordinators.coordinators[]", .call = read_coordinator},
	          {"client.coordinators.quorum_reachable", .text = &c.quorum},
	          {"client.database_status.available", .text = &c.available},
	          {"cluster.configuration.coordinators_count", .number = &c.ncoordinators},
	          {"cluster.configuration.redundancy_mode", .text = &c.mode},
	          {"cluster.data.state.name", .text = &c.data},
	          {"cluster.database_available", .text = &c.reachable},
	          {"cluster.messages[].unreachable_processes[]", .call = read_known_address},
	          {"cluster.processes.*", .call = read_process});
	add_process_locations(&c);
	add_coordinators(&c);
	add_data_shard(&c);
	mark_unavailable_database(&c);
	inv_add_dependency(r, "coordinators", "down");
	free_all(c.processes.at, c.addresses.at);
}

static const struct export_shape foundationdb_shapes[] = {
	{.name = "status", .form = FORM_JSON, .read = read_fdb_status,
	 .marks = {"client.coordinators.quorum_reachable", "cluster.processes.*.fault_domain"}},
	{.name = "text", .marks = {"^Redundancy mode *- ", "^Using cluster file `"}},
	{.name = NULL},
};
const struct kind foundationdb_kind = {.name = "foundationdb", .shapes = foundationdb_shapes};

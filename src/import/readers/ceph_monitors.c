/* ceph_monitors - reads the monitors of Ceph, and finds their hosts among those of the OSDs */
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/readers/ceph_p.h"

struct monitor { struct slice name, rank, place, address, where; };

struct monitors {
	VEC(struct monitor) all;
	slice_list quorum; /* ranks of the monitors in it */
	bool stretched;
};

/* ---- hosts ---- */

/* Returns the host of an OSD that has the address or the name of a monitor, or NULL. */
static const char *find_monitor_host(struct reader *r, const struct ceph_monitor *m)
{
	const struct inventory *inv = r->inv;

	for (const struct ceph_osd *osd = ceph_data(r)->osds; osd; osd = osd->next) {
		if (!m->address.len || !slice_equal(osd->address, m->address) ||
		    slice_is_any(m->address, "0.0.0.0|::|127.0.0.1|::1"))
			continue;
		const uint32_t machine = machine_named(inv, inv_numbered_name(r, osd->number));

		if (machine != NOTHING && inv->machines.at[machine].host)
			return inv->machines.at[machine].host;
	}
	VEC_EACH(osd, &inv->machines)
		if (osd->number && osd->host && can_be_same_host(osd->host, m->name))
			return osd->host;
	return NULL;
}

/* Rook calls its monitors a, b and c, and others number them. */
static bool can_be_host_name(const char *name)
{
	const struct slice text = slice_of(name);
	const struct slice number = slice_strip(slice_after(text, "mon"), "-_.");

	if (slice_begins(text, "mon") && slice_has_only(number, "0123456789"))
		return false;
	return !slice_has_only(text, "0123456789") &&
	       !(text.len <= 2 && slice_has_only(text, "abcdefghijklmnopqrstuvwxyz"));
}

static bool has_osd_addresses(struct reader *r)
{
	for (const struct ceph_osd *osd = ceph_data(r)->osds; osd; osd = osd->next)
		if (osd->address.len)
			return true;
	return false;
}

/* Monitors on unknown hosts are on different ones, which is enough while the quorum has a spare. */
static void place_monitors(struct reader *r)
{
	static const struct unknown_form no_host = {
		"monitor-hosts", INTERPRET_MORE, MSG_CEPH_NO_HOST,
		.fix = "import the outputs into a file, and put each monitor on its host",
	};
	const uint32_t level = inv_unordered_level(r, slice_of("host"));

	for (const struct ceph_monitor *m = ceph_data(r)->monitors; m; m = m->next) {
		const char *host = find_monitor_host(r, m);
		struct found_label *label = find_machine_label(r->inv, m->machine, level);
		/* in Kubernetes, a monitor has the address of its service, not of its host */
		const bool is_apart = m->address.len && has_osd_addresses(r) && strlen(m->name) > 2;

		if (host && label && !strcmp(label->value, m->name))
			label->value = host;
		else if (!host && !m->has_spare && !can_be_host_name(m->name) && !is_apart)
			inv_add_unknown(r, m->where, &no_host);
	}
}

/* ---- ceph mon dump ---- */

static void read_monitor(struct jr *j, void *target)
{
	struct monitor m = {.where = j->token};

	jr_read(j, NULL, {"name", .text = &m.name}, {"rank", .text = &m.rank},
	        {"crush_location", .text = &m.place}, {"addr", .text = &m.address},
	        {"public_addr", .text = &m.address});
	if (m.name.len)
		vec_push(&((struct monitors *)target)->all, m);
	else
		jr_fail(j, m.where, "a monitor must have 'name'");
}

/* Without the ranks of a quorum, the state is unknown. */
static void set_monitor_state(struct reader *r, const struct monitors *ms, const struct monitor *m,
                              uint32_t machine)
{
	bool in_quorum = false;

	VEC_EACH(rank, &ms->quorum)
		in_quorum |= slice_equal(*rank, m->rank);
	if (ms->quorum.len && m->rank.len)
		inv_set_flags(r, machine, in_quorum ? FOUND_UP : FOUND_DOWN);
}

/* Keeps a monitor whose location doesn't name its host for place_monitors(). */
static void remember_monitor(struct reader *r, const struct monitors *ms, const struct monitor *m,
                             uint32_t machine)
{
	if (r->topology || slice_find(m->place, "host="))
		return;
	const struct ceph_monitor own = {
		.next = ceph_data(r)->monitors, .machine = machine, .name = inv_copy_text(r, m->name),
		.address = host_of(m->address), .where = m->where,
		.has_spare = ms->quorum.len > ms->all.len / 2 + 1,
	};

	ceph_data(r)->monitors = arena_copy(&r->inv->arena, &own, sizeof(own));
	inv_call_at_end(r, place_monitors);
}

void ceph_read_monitors(struct reader *r)
{
	struct monitors ms = {0};
	uint64_t last;

	read_json(r, &ms, {"mons[]", .call = read_monitor}, {"quorum[]", .texts = &ms.quorum},
	          {"stretch_mode", .flag = &ms.stretched});
	ceph_data(r)->stretched |= ms.stretched;
	/* Add the service of the monitors. Each is usually named after its host. */
	uint32_t shard = inv_single_shard(r, slice_of("mons"), r->text),
	         host = inv_level(r, slice_of("host"));
	inv_set_system(r, shard, "monitors");
	VEC_EACH(m, &ms.all) {
		const char *name = arena_printf(&r->inv->arena, "mon.%.*s", SLICE_ARGS(m->name));
		uint32_t machine = inv_machine(r, slice_of(name), m->where);
		inv_add_label(r, machine, host, m->name);
		/* "{datacenter=site-a,host=ceph1}"; only this has the location of a tiebreaker */
		if (m->place.len > 1 && *m->place.at == '{')
			inv_add_listed_labels(r, machine, (struct slice){m->place.at + 1, m->place.len - 2});
		set_monitor_state(r, &ms, m, machine);
		inv_add_replica(r, shard, machine, ROLE_VOTER, 1);
		remember_monitor(r, &ms, m, machine);
	}
	VEC_EACH(rank, &ms.quorum)
		if (slice_uint(*rank, &last))
			inv_check_count(r, *rank, "monitors", last + 1, ms.all.len);
	inv_add_dependency(r, "mons", "freeze");
	ceph_combine_exports(r);
	free_all(ms.all.at, ms.quorum.at);
}

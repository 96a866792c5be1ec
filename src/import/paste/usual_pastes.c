/* usual_pastes - finds the members in outputs that people paste, but that can't be checked */
#include "import/paste/usual_pastes_p.h"

#include <math.h>

#include "base/ascii.h"
#include "import/text/lines_p.h"

#define MAX_SEARCHED ((size_t)256 << 10) /* bytes at the beginning of a text */

/* Both count from 0, and return an empty text after the last one. */
static struct slice nth_word(struct slice line, unsigned n)
{
	for (struct slice word; slice_word(&line, &word);)
		if (!n--)
			return word;
	return slice_of("");
}

static struct slice nth_cell(struct slice line, unsigned n)
{
	for (struct slice cell; slice_cut(&line, '|', &cell);)
		if (!n--)
			return slice_trim(cell);
	return slice_of("");
}

static bool is_digits(struct slice s)
{
	return slice_has_only(s, "0123456789");
}

/* "0x00000001 1 A,V,NMW 192.0.2.1 (local)"; the third word only with a QDevice */
static void read_pvecm_line(struct pasted_members *m, struct slice line)
{
	uint64_t votes;

	if (slice_begins(line, "Expected votes:"))
		slice_uint(nth_word(line, 2), &m->unlisted);
	if (!slice_begins(line, "0x") || !slice_uint(nth_word(line, 1), &votes))
		return;
	const struct slice name = slice_after_last(slice_before(line, " ("), ' ');
	const uint64_t expected = votes ? votes : 1;

	m->unlisted -= expected < m->unlisted ? expected : m->unlisted;
	vec_push(&m->all, (struct pasted_member){
						  .name = name,
						  .is_witness = slice_is(name, "Qdevice"),
						  .is_down = !votes,
					  });
}

/* "sentinel monitor cache 192.0.2.1 6379 2" */
static void read_sentinel_line(struct pasted_members *m, struct slice line)
{
	const struct slice key = nth_word(line, 1);

	if (slice_begins(line, "sentinel ") && slice_is_any(key, "monitor|known-replica|known-slave"))
		vec_push(&m->all, (struct pasted_member){
							  .name = nth_word(line, 3),
							  .service = nth_word(line, 2),
							  .leads = slice_is(key, "monitor"),
						  });
}

/* "1 | p1 | primary | * running | ..."; a witness has no data */
static void read_repmgr_line(struct pasted_members *m, struct slice line)
{
	const struct slice role = nth_cell(line, 2);
	const bool is_down = !slice_find(nth_cell(line, 3), "running");
	const struct slice location = nth_cell(line, 5);
	const bool has_location = m->heading.len && slice_is(nth_cell(m->heading, 5), "Location");

	if (slice_is(role, "Role"))
		m->heading = line;
	else if (slice_is_any(role, "primary|standby"))
		vec_push(&m->all, (struct pasted_member){
							  .name = nth_cell(line, 1),
							  .in = {has_location ? location : slice_of("")},
							  .leads = slice_is(role, "primary") && !is_down,
							  .is_down = is_down,
						  });
}

/* "| p1 | 192.0.2.1 | Leader | running | 4 | |"; other columns can precede the name */
static void read_patroni_line(struct pasted_members *m, struct slice line)
{
	for (unsigned i = 3; i <= 5; i++) {
		const struct slice role = nth_cell(line, i), state = nth_cell(line, i + 1);

		if (slice_is_any(role, "Leader|Standby Leader|Replica|Sync Standby|Quorum Standby") &&
		    slice_is_any(nth_word(state, 0),
		                 "running|streaming|in|starting|stopping|stopped|crashed|"
		                 "start|stop|restart|restarting|creating|unknown"))
			vec_push(&m->all,
			         (struct pasted_member){
						 .name = slice_strip(nth_cell(line, i - 2), "+ "),
						 .leads = slice_find(role, "Leader"),
						 .is_down = !slice_is_any(state, "running|streaming|in archive recovery"),
					 });
	}
}

/*
 * Reads "-3 1.0 host h1", or one of its OSDs. A host is only the heading until its first OSD makes
 * it a member, and counts as down if any of them is.
 */
static void read_osd_tree_line(struct pasted_members *m, struct slice line)
{
	const bool is_osd = slice_find(line, " osd.");

	if (is_osd && m->heading.len) {
		vec_push(&m->all, (struct pasted_member){.name = m->heading, .owns = -1});
		m->heading.len = 0;
	}
	if (slice_find(line, " host "))
		m->heading = slice_after_last(line, ' ');
	else if (m->all.len && is_osd && !slice_find(line, " up"))
		m->all.at[m->all.len - 1].is_down = true;
	else if (slice_begins(line, "-") && (m->all.len || !slice_find(line, " root ")))
		m->has_other_domains = true; /* a bucket such as a rack, or a second root */
}

static void add_listed_members(struct pasted_members *m, struct slice list, bool is_down)
{
	for (struct slice name; list.len && slice_cut(&list, ',', &name);)
		vec_push(&m->all, (struct pasted_member){.name = slice_trim(name), .is_down = is_down});
}

/* "mon: 3 daemons, quorum a,b (age 2h), out of quorum: c" */
static void read_ceph_status_line(struct pasted_members *m, struct slice line)
{
	if (!slice_begins(line, "mon: "))
		return;
	add_listed_members(m, nth_word(line, 4), false);
	add_listed_members(m, slice_after(line, "out of quorum: "), true);
}

/* Returns the number in a line's word such as "33.3%" or "33,3%", or -1 if there is none. */
static double find_percentage(struct slice line)
{
	const struct slice number = slice_after_last(slice_before(line, "%"), ' ');
	const struct slice whole = slice_before(slice_before(number, "."), ",");
	uint64_t percent;

	if (!slice_find(line, "%") || !slice_has_only(number, "0123456789.,") ||
	    !slice_uint(whole, &percent))
		return -1;
	const bool has_tenths = number.len > whole.len + 1 && ascii_is_digit(number.at[whole.len + 1]);

	return (double)percent + (has_tenths ? (number.at[whole.len + 1] - '0') / 10.0 : 0);
}

/* "UN 192.0.2.1 1.1 GiB ...", below its datacenter, which has its own copies */
static void read_nodetool_line(struct pasted_members *m, struct slice line)
{
	if (slice_begins(line, "Datacenter: "))
		m->heading = nth_word(line, 1);
	else if (slice_begins(line,
	                      "-- ")) /* a plain "Owns" adds up to 100% with any number of copies */
		m->has_ownership = slice_find(line, "(effective)");
	else if (slice_is_any(nth_word(line, 0), "UN|UL|UJ|UM|DN|DL|DJ|DM|DS|?N"))
		vec_push(&m->all, (struct pasted_member){
							  .name = nth_word(line, 1),
							  .in = {m->heading, slice_after_last(line, ' ')},
							  .owns = m->has_ownership ? find_percentage(line) : -1,
							  .is_down = *line.at != 'U',
						  });
}

#define OWNERSHIP_TOLERANCE 5.0 /* percentage points: the rounding errors of 100 members */

int pasted_copies(const struct pasted_members *m, struct slice dc)
{
	double sum = 0;

	VEC_EACH(member, &m->all) {
		if (!slice_equal(member->in[PASTED_DC], dc))
			continue;
		if (member->owns < 0 || member->owns > 100)
			return -1;
		sum += member->owns;
	}
	const int copies = (int)(sum / 100 + 0.5);

	return fabs(sum - 100.0 * copies) <= OWNERSHIP_TOLERANCE ? copies : -1;
}

/* "rabbit@q1", below "Disk Nodes", and again below "Running Nodes" */
static void read_rabbitmq_line(struct pasted_members *m, struct slice line)
{
	const struct slice name = slice_after(line, "@");

	if (!name.len)
		m->heading = line;
	else if (slice_is_any(m->heading, "Disk Nodes|RAM Nodes"))
		vec_push(&m->all, (struct pasted_member){.name = name, .is_down = true});
	else if (slice_is(m->heading, "Running Nodes"))
		VEC_EACH(member, &m->all)
			member->is_down &= !slice_equal(member->name, name);
}

/* "db-0 1/1 Running 2 (1h ago) 2d 192.0.2.1 w1 ...", perhaps after a namespace */
static void read_pod_line(struct pasted_members *m, struct slice line)
{
	const unsigned first = slice_find(nth_word(line, 1), "/") ? 0 : 1;
	const struct slice pod = nth_word(line, first), ordinal = slice_after_last(pod, '-');
	const struct slice node = nth_word(line, first + (slice_find(line, " ago)") ? 8 : 6));

	if (is_digits(ordinal) && ordinal.len < pod.len && !slice_is(node, "<none>"))
		vec_push(&m->all, (struct pasted_member){
							  .name = node,
							  .service = slice_between(pod.at, ordinal.at - 1),
							  .is_down = !slice_is(nth_word(line, first + 2), "Running"),
						  });
}

static const struct usual_paste pastes[] = {
	{"the status of a Proxmox VE cluster",
     {"Votequorum information", "0x0"},
     read_pvecm_line,
     "vms",
     "system: proxmox-ha",
     "check that each host has one vote",
     .is_foreign = true},
	{"a Redis Sentinel configuration",
     {"sentinel monitor ", " "},
     read_sentinel_line,
     "redis",
     "system: redis-sentinel",
     "add the replicas that are missing",
     true,
     .kind = "sentinel",
     .shares_machines = true},
	{"repmgr's list of PostgreSQL servers",
     {"ID ", "| Upstream"},
     read_repmgr_line,
     "postgres",
     "system: postgres-streaming",
     "use postgres-patroni if repmgrd promotes standbys",
     .kind = "postgres"},
	{"Patroni's list of members without its headings",
     {"| ", " Leader "},
     read_patroni_line,
     "postgres",
     "system: postgres-patroni",
     "use postgres-patroni-sync if a standby is synchronous",
     true,
     .kind = "patroni"},
	{"Patroni's list of members without its headings",
     {"| ", "| Replica "},
     read_patroni_line,
     "postgres",
     "system: postgres-patroni",
     "add the leader",
     true,
     .kind = "patroni"},
	{"Ceph's tree of OSDs",
     {"ID ", "TYPE NAME"},
     read_osd_tree_line,
     "pool",
     "system: ceph",
     .kind = "ceph",
     .needs_copies = true},
	{"the status of a Ceph cluster",
     {"mon: ", " daemons, quorum "},
     read_ceph_status_line,
     "monitors",
     "system: ceph-mon",
     "add the OSDs and pools",
     .kind = "ceph"},
	{"the status of a Cassandra cluster",
     {"-- ", " Host ID"},
     read_nodetool_line,
     "keyspace",
     "system: cassandra",
     .kind = "cassandra",
     .needs_copies = true},
	{"the status of a RabbitMQ cluster",
     {"Disk Nodes", "Running Nodes"},
     read_rabbitmq_line,
     "queues",
     "system: rabbitmq-quorum",
     "check that all queues are quorum queues on these nodes",
     .kind = "rabbitmq",
     .shares_machines = true},
	{"a list of Kubernetes pods",
     {"NAME", " NOMINATED NODE"},
     read_pod_line,
     "pods",
     "system: SYSTEM",
     "replace SYSTEM with one of 'faultline systems'",
     .kind = "kubernetes",
     .shares_machines = true},
};

/* Recognizes "config: |", below which a YAML file can quote anything. */
static bool begins_yaml_text(struct slice line)
{
	const struct slice sign = slice_after_last(line, ' ');

	return slice_has_only(sign, "|>-+") && sign.at >= line.at + 2 && *line.at != '|' &&
	       strchr(":-", sign.at[-2]) && strchr("|>", *sign.at);
}

/* Returns whether the text has the marks of a paste, and a member. */
static bool is_paste(const struct usual_paste *paste, struct slice text)
{
	struct pasted_members m = {0};
	bool is_marked = false;

	if (!slice_find(text, paste->marks[0]) || !slice_find(text, paste->marks[1]))
		return false;
	for (struct text_lines lines = lines_of(text); !m.all.len && lines_next(&lines);) {
		const struct slice line = slice_trim(lines.now);

		if (begins_yaml_text(line))
			break;
		is_marked |= slice_begins(line, paste->marks[0]);
		if (is_marked && line.len)
			paste->read_line(&m, line);
	}
	const bool has_member = m.all.len > 0;

	vec_free(&m.all);
	return has_member;
}

const struct usual_paste *find_usual_paste(struct slice text)
{
	text.len = text.len < MAX_SEARCHED ? text.len : MAX_SEARCHED;
	ARRAY_EACH(paste, pastes, COUNT_OF(pastes))
		if (is_paste(paste, text))
			return paste;
	return NULL;
}

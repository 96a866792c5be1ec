/*
 * hdfs - reads datanodes and racks, and the blocks of files from fsck.
 *
 * There are millions of blocks, but far fewer sets of datanodes. All blocks on the same datanodes
 * become one shard, unless --per block is set.
 */
#include <string.h>

#include "base/amount.h"
#include "base/bisect.h"
#include "base/messages.h"
#include "base/sort.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/last_line_p.h"
#include "import/text_table_p.h"

/* ---- datanodes and their racks ---- */

struct racks {
	struct reader *r;
	size_t parts;                 /* number of levels in the last path, which `levels` belongs to */
	uint32_t levels[MAX_LEVELS];
};

/* Returns the machine of a datanode. Its address is its name until another export has its host. */
static uint32_t datanode_machine(struct reader *r, struct slice address, struct slice where)
{
	uint32_t machine = inv_machine(r, address, where);

	if (!r->inv->machines.at[machine].host)
		inv_set_host(r, machine, address);
	if (r->inv->machines.at[machine].host) /* not for ":9866" */
		inv_set_flags(r, machine, FOUND_ADDRESS);
	return machine;
}

/* Sets the location from a path such as "/dc1/rack7". "/default-rack" means that none is set. */
static void add_rack_labels(struct racks *racks, uint32_t machine, struct slice path)
{
	size_t parts = slice_count(path, '/');
	struct slice name;

	if (!slice_begins(path, "/") || slice_is(path, "/default-rack"))
		return;
	if (parts >= MAX_LEVELS) {
		report_error(racks->r, path, MSG_HDFS_RACK_TOO_DEEP, MAX_LEVELS);
		return;
	}
	/* the last part is the rack, and the first of several is the datacenter */
	for (size_t i = 0; i < parts && parts != racks->parts; i++) {
		struct slice between = inv_printf(racks->r, "level-%zu", i + 1);
		racks->levels[i] = inv_level(racks->r, i + 1 == parts ? slice_of("rack") :
		                                       !i ? slice_of("dc") : between);
	}
	racks->parts = parts;
	path = slice_from(path, 1);
	for (size_t i = 0; slice_cut(&path, '/', &name); i++)
		inv_add_label(racks->r, machine, racks->levels[i], name);
}

/* ---- hdfs fsck ---- */

/*
 * Erasure coding of a file. "RS-6-3-1024k" has 6 data shards with cells of 1024 KiB. A small file
 * has fewer data shards, because it has fewer cells.
 */
struct coding {
	struct slice policy;  /* at: NULL if the file is replicated */
	uint64_t data, cell;  /* number of data shards; size of a cell in bytes */
	bool few;             /* the file has fewer cells than the policy has data shards */
};

struct block_set { /* blocks on the same datanodes */
	struct slice first;   /* the block with the lowest number */
	struct slice where;
	uint64_t blocks;
	size_t from, n;       /* range in `members` */
	bool lost;            /* no replica is live: these are corrupt, or there is none */
	struct coding coding; /* `data` is the number of fragments needed to reconstruct a block */
};

struct blocks {
	struct racks racks;
	bool each;                    /* --per block: keep blocks separate */
	VEC(struct block_set) sets;
	VEC(uint32_t) members;        /* machines of all sets, sorted within each set */
	struct table index;           /* sets, by hash of their members */
	struct coding coding;         /* of the current file */
	uint64_t lines, declared;     /* blocks that are listed, and that their files count */
	bool begun, ended;
};

static const struct unknown_form
	no_erasure_policy =
		{
			.id = "policies",
			.interpretation = INTERPRET_MORE,
			.run = "hdfs fsck / -files -blocks -racks",
			.text = "[block is|blocks are] erasure-coded with [an unknown policy|unknown policies]",
			.message = MSG_HDFS_ERASURE_CODED,
},
	one_path =
		{
			.id = "path",
			.interpretation = INTERPRET_MORE,
			.run = "hdfs fsck / -files -blocks -racks",
			.text = "fsck checked only one path",
			.message = MSG_HDFS_ONE_PATH,
},
	no_details = {
		.id = "replicas",
		.interpretation = INTERPRET_MORE,
		.code = NOTE_GUESSED,
		.run = "hdfs fsck / -files -blocks -racks -replicaDetails",
		.text = "[block has|blocks have] replicas that don't count, and fsck doesn't say which",
		.message = MSG_HDFS_UNCOUNTED_REPLICAS,
};

struct block_line { struct slice name, rest; uint64_t len; };

/*
 * Reads a line such as "0. BP-…:blk_1073741825_1001 len=134217728 Live_repl=3 [/r1/10.0.0.1:9866,
 * …]". The name is then "blk_1073741825".
 */
static bool read_block_line(struct slice line, struct block_line *ret)
{
	static const char length[] = "len=";
	struct slice rest = line, number, name, len;
	uint64_t bytes = 0;

	if (!slice_word(&rest, &number) || number.at[number.len - 1] != '.' ||
	    !slice_word(&rest, &name) || !slice_word(&rest, &len) || !slice_begins(len, length))
		return false;
	slice_uint(slice_from(len, strlen(length)), &bytes);
	const char *at = slice_find(name, "blk_");
	if (!at)
		return false;
	const char *end = name.at + name.len, *stamp = memchr(at + 4, '_', (size_t)(end - at - 4));
	*ret = (struct block_line){slice_between(at, stamp ? stamp : end), rest, bytes};
	return true;
}

static bool is_fsck(struct slice line)
{
	struct block_line block;

	return read_block_line(line, &block);
}

/*
 * Adds a block to the set with the same datanodes, or to a new set. Its datanodes are the members
 * from `from` on.
 */
static void add_block(struct blocks *b, const struct block_line *block, size_t from, bool lost)
{
	size_t n = b->members.len - from, size = n * sizeof(*b->members.at);
	uint32_t *members = b->members.at + from;
	struct coding coding = b->coding;
	uint64_t cells = coding.cell ? (block->len + coding.cell - 1) / coding.cell : 0;

	/* a block with few cells needs only as many fragments */
	coding.few = cells && cells < coding.data;
	if (coding.few)
		coding.data = cells;
	if (n)
		sort_stable(members, n, sizeof(*members), bisect_compare);
	uint64_t key = n ? hash_bytes(members, size) : 0;
	if (!b->each) {
		TABLE_EACH(at, &b->index, key) {
			struct block_set *set = &b->sets.at[table_value(&b->index, at)];
			if (set->n != n || set->lost != lost || set->coding.data != coding.data ||
			    !slice_equal(set->coding.policy, coding.policy) ||
			    (n && memcmp(b->members.at + set->from, members, size) != 0))
				continue;
			if (block->name.len != set->first.len ? block->name.len < set->first.len :
			    memcmp(block->name.at, set->first.at, block->name.len) < 0)
				set->first = block->name;
			set->blocks++;
			b->members.len = from;
			return;
		}
		table_add(&b->index, key, (uint32_t)b->sets.len);
	}
	vec_push(&b->sets, (struct block_set){block->name, block->name, 1, from, n, lost, coding});
}

static const char storage[] = "DatanodeInfoWithStorage[";

/*
 * Reads a replica such as "/dc1/rack7/10.0.0.1:9866(LIVE)" or
 * "DatanodeInfoWithStorage[10.0.0.1:9866,DS-…,DISK]". For erasure coding, the internal block
 * precedes it: "blk_-42:/dc1/…".
 */
static bool read_block_replica(struct blocks *b, struct slice copy)
{
	if (slice_begins(copy, "blk_") && slice_find(copy, ":"))
		copy = slice_after(copy, ":");
	bool stored = slice_begins(copy, storage);
	struct slice rest = slice_from(copy, stored ? strlen(storage) : 0), address = {0}, rack = {0};

	slice_cut(&rest, stored ? ',' : '(', &address);
	if (!stored && slice_find(address, "/")) {
		rack = address;
		address = slice_after_last(address, '/');
		rack.len -= address.len + 1;
	}
	if (!address.len)
		return false;
	if (!host_of(address).len) {
		report_error(b->racks.r, copy, MSG_HDFS_NO_HOST);
		return true;
	}
	uint32_t machine = datanode_machine(b->racks.r, address, copy);
	/* the namenode forgets the replicas of dead datanodes */
	inv_set_flags(b->racks.r, machine, slice_find(copy, "(IN MAINTENANCE)") ? FOUND_DOWN : FOUND_UP);
	add_rack_labels(&b->racks, machine, rack);
	vec_push(&b->members, machine);
	return true;
}

/* Returns the text between the outer brackets. Reports an error if there are none. */
static struct slice find_replica_list(struct reader *r, const struct block_line *block)
{
	const char *end = block->rest.at + block->rest.len, *open = slice_find(block->rest, "[");
	bool stored = slice_find(block->rest, storage); /* entries with storages have brackets, too */

	if (open && end - open > 1 + stored && end[-1] == ']' &&
	    (!stored || end[-2] == ']' || end[-2] == ')'))
		return slice_between(open + 1, end - 1);
	if (end == r->text.at + r->text.len)
		report_truncated(r, block->name, MSG_HDFS_LAST_LINE_CUT);
	else if (open)
		report_error(r, block->name, MSG_HDFS_DATANODES_CUT);
	else
		report_error(r, block->name, MSG_HDFS_NO_DATANODES);
	return (struct slice){0};
}

/* `lost`: none of the replicas is live, so that even corrupt ones are imported. */
static void read_block_replicas(struct blocks *b, const struct block_line *block, bool lost)
{
	struct reader *r = b->racks.r;
	struct slice list = find_replica_list(r, block), copy;
	size_t from = b->members.len;
	bool details = slice_find(list, ")");
	struct slice after = slice_after(block->rest, "repl="), number = {0};
	uint64_t live = 0; /* from "Live_repl=3", or "repl=3" in old versions */

	if (slice_word(&after, &number))
		slice_uint(number, &live);
	while (list.len) {
		copy = slice_trim(slice_before(list, ", "));
		list = slice_after(list, ", ");
		/* the namenode doesn't count replicas that -replicaDetails marks with these words */
		if (!lost && (slice_find(copy, "(CORRUPT)") || slice_find(copy, "(EXCESS)") ||
		              slice_find(copy, "(DECOMMISSIONED)")))
			count_note(r, copy, NOTE_SKIPPED, MSG_HDFS_BAD_REPLICAS);
		else if (!read_block_replica(b, copy))
			report_error(r, block->name, MSG_HDFS_NO_ADDRESS);
	}
	if (b->members.len == from)
		return;
	if (!details && !lost && b->members.len - from > live)
		inv_add_unknown(r, block->name, &no_details);
	add_block(b, block, from, lost);
}

static void read_block(struct blocks *b, const struct block_line *block)
{
	bool lost = slice_find(block->rest, "MISSING!") || slice_find(block->rest, "repl=0");

	b->lines++;
	if (slice_find(block->rest, "[blk_") && !b->coding.data)
		inv_add_unknown(b->racks.r, block->name, &no_erasure_policy);
	else if (lost && !slice_find(block->rest, "["))
		add_block(b, block, b->members.len, true);
	else
		read_block_replicas(b, block, lost);
}

/*
 * Reads the policy from a line such as "/f 6291456 bytes, erasure-coded: policy=RS-6-3-1024k, 1
 * block(s): OK". The blocks of the file follow it.
 */
static void read_file_line(struct blocks *b, struct slice line)
{
	struct slice rest = slice_after(line, "erasure-coded: policy="), policy = {0}, parts, part = {0};
	uint64_t cell = 0, blocks;

	if (slice_uint(slice_after_last(slice_before(line, " block(s)"), ' '), &blocks))
		b->declared += blocks;
	b->coding = (struct coding){0};
	slice_cut(&rest, ',', &policy);
	parts = policy;
	if (!slice_cut(&parts, '-', &part) || !slice_cut(&parts, '-', &part) ||
	    !slice_uint(part, &b->coding.data) || !b->coding.data)
		return;
	b->coding.policy = policy;
	while (slice_cut(&parts, '-', &part))
		continue;
	if (part.len > 1 && part.at[part.len - 1] == 'k' &&
	    slice_uint((struct slice){part.at, part.len - 1}, &cell) && cell < 1u << 20)
		b->coding.cell = cell << 10;
}

/* Reads lines that are not blocks, such as those of files and the end of the output. */
static void read_other_fsck_line(struct blocks *b, struct slice line)
{
	if (slice_begins(line, "/") && slice_find(line, " block(s)"))
		read_file_line(b, line);
	if (slice_begins(line, "FSCK started by")) {
		b->begun = true;
		if (!slice_find(line, " for path / "))
			inv_add_unknown(b->racks.r, line, &one_path);
	} else if (slice_begins(line, "FSCK ended")) {
		b->ended = true;
	} else if (slice_find(line, "Under replicated ") && slice_find(line, "Target Replicas is")) {
		count_note(b->racks.r, line, NOTE_SKIPPED, MSG_HDFS_UNDER_REPLICATED);
	}
}

/*
 * Returns the service of a set. Erasure-coded blocks have one for each policy, such as
 * "RS-6-3-1024k", and for small files "RS-6-3-1024k-of-2".
 */
static uint32_t service_of_block_set(struct reader *r, const struct block_set *set)
{
	const struct coding *c = &set->coding;

	if (!c->data)
		return inv_service(r, (struct slice){0}, set->where);
	struct slice data = inv_printf(r, "%llu", (unsigned long long)c->data), name = c->policy;
	if (c->few)
		name = inv_printf(r, "%.*s-of-%s", SLICE_ARGS(name), data.at);
	uint32_t service = inv_service(r, name, set->where);
	r->inv->services.at[service].system = kind_text(r, "coded");
	inv_set_parameter(r, service, kind_text(r, "data"), data);
	return service;
}

/* Adds a shard for each set, with a name such as "blk_1073741825 and 41 more". */
static void add_block_sets(struct blocks *b)
{
	struct reader *r = b->racks.r;

	VEC_EACH(set, &b->sets) {
		struct slice name = set->first;
		if (set->blocks > 1)
			name = inv_printf(r, "%.*s and %llu more", SLICE_ARGS(name), (unsigned long long)set->blocks - 1);
		uint32_t shard = inv_add_shard(r, service_of_block_set(r, set), name, set->where);
		if (set->lost)
			inv_mark_unavailable(r, shard, 1);
		for (size_t k = 0; k < set->n; k++) {
			inv_add_replica(r, shard, b->members.at[set->from + k], ROLE_VOTER, 1);
			if (set->coding.data) /* a datanode can have several fragments */
				inv_set_instance(r, k);
		}
	}
}

/*
 * Returns the next block in the line of its file, which some versions and terminals don't break:
 * "/f 42 bytes, replicated: replication=2, 1 block(s): OK 0. BP-…". Removes it from `rest`.
 */
static bool next_block_in_line(struct slice *rest, struct slice *ret)
{
	static const char pool[] = ". BP-";
	const char *at = slice_find(*rest, pool), *begin = at, *end = rest->at + rest->len, *next;

	while (begin && begin > rest->at && ascii_is_digit(begin[-1]))
		begin--;
	if (!at || begin == at)
		return false;
	next = slice_find(slice_between(at + 1, end), pool);
	while (next && ascii_is_digit(next[-1]))
		next--;
	*ret = slice_trim(slice_between(begin, next ? next : end));
	*rest = slice_between(next ? next : end, end);
	return true;
}

static void read_fsck(struct reader *r)
{
	const char *per = r->inv->options.per;
	struct blocks b = {.racks.r = r, .each = per && !strcmp(per, kind_text(r, "per"))};
	struct text_lines lines = lines_of(r->text);
	size_t errors = r->inv->diags->errors;

	while (lines_next(&lines) && r->inv->diags->errors == errors) {
		struct slice line = slice_trim(lines.now), rest = {0}, one;
		struct block_line block;

		if (read_block_line(line, &block)) {
			read_block(&b, &block);
			continue;
		}
		read_other_fsck_line(&b, line);
		if (slice_begins(line, "/"))
			rest = slice_after(line, " block(s)");
		while (rest.len && next_block_in_line(&rest, &one))
			if (read_block_line(one, &block))
				read_block(&b, &block);
	}
	if (r->inv->diags->errors == errors && b.begun && !b.ended)
		report_truncated(r, slice_from(r->text, r->text.len), MSG_HDFS_FSCK_CUT);
	else if (r->inv->diags->errors == errors && !b.lines)
		report_error(r, r->text, MSG_HDFS_NO_BLOCKS);
	inv_check_count(r, r->text, "blocks", b.declared, b.lines);
	add_block_sets(&b);
	free_all(b.sets.at, b.members.at, b.index.slots);
}

/* ---- hdfs dfsadmin -report, and -printTopology ---- */

struct datanodes {
	struct racks racks;
	uint32_t machine;     /* the datanode that the following lines describe, or NOTHING */
	struct slice rack;    /* in the topology: rack of the following datanodes */
	double capacity;      /* of the datanode */
	enum seen_state state; /* of the following datanodes */
	/* the heading has their number; lists without a number repeat datanodes */
	bool counted;
	uint64_t announced, listed;
};

static uint32_t list_datanode(struct datanodes *d, struct slice address)
{
	uint32_t machine = datanode_machine(d->racks.r, address, address);

	inv_set_flags(d->racks.r, machine, FOUND_IN_LIST | (d->state == SEEN_DOWN ? FOUND_DOWN : 0) |
	                                   (d->state == SEEN_UP ? FOUND_UP : 0));
	inv_add_alias(d->racks.r, machine, host_of(address));
	d->listed += d->counted;
	return machine;
}

/*
 * Reads lines such as "Configured Capacity: 1000204886016 (931.51 GB)". Files outside HDFS also use
 * the disk, so what remains is subtracted from the capacity.
 */
static void read_datanode_disk(struct datanodes *d, struct slice capacity, struct slice remaining)
{
	struct reader *r = d->racks.r;
	struct slice bytes;

	if (slice_word(&capacity, &bytes)) {
		d->capacity = read_disk_number(r, bytes, 1);
		inv_set_disk(r, d->machine, d->capacity, AMOUNT_NONE);
	} else if (slice_word(&remaining, &bytes)) {
		double available = read_disk_number(r, bytes, 1);
		inv_set_disk(r, d->machine, d->capacity, disk_use(r, d->capacity, available, bytes));
	}
}

/* Reads a line such as "10.0.0.1:9866 (dn1) In Service". The name can be missing. */
static void read_topology_datanode(struct datanodes *d, struct slice line)
{
	struct slice rest = line, address, host;

	if (!slice_word(&rest, &address) || !cell_is_endpoint(address))
		return;
	uint32_t machine = list_datanode(d, address);
	inv_set_flags(d->racks.r, machine, slice_find(rest, "In Maintenance") ? FOUND_DOWN : 0);
	if (slice_word(&rest, &host) && slice_begins(host, "(") && host.at[host.len - 1] == ')')
		inv_set_host(d->racks.r, machine, slice_between(host.at + 1, host.at + host.len - 1));
	add_rack_labels(&d->racks, machine, d->rack);
}

/* Reads a heading such as "Dead datanodes (1):". Decommissioned datanodes can be listed twice. */
static void read_datanode_heading(struct datanodes *d, struct slice line)
{
	struct slice rest = line, number = {0};
	bool dead = slice_begins(line, "Dead");
	uint64_t n;

	d->state = state_of_word(d->racks.r, slice_before(line, " datanodes"));
	d->counted = (dead || slice_begins(line, "Live")) && slice_cut(&rest, '(', &number) &&
	             slice_cut(&rest, ')', &number) && slice_uint(number, &n);
	d->announced += d->counted ? n : 0;
}

/*
 * In safe mode, the namenode accepts no writes. It is imported only then, because the report has
 * neither its name nor its location.
 */
static void add_namenode_in_safe_mode(struct reader *r)
{
	struct slice all = slice_between(r->locator.text, r->text.at + r->text.len);
	const char *at = slice_find(all, "Safe mode is ON");

	if (!at)
		return;
	uint32_t shard = inv_single_shard(r, slice_of("namenode"), r->text),
	         machine = inv_machine(r, slice_of("namenode"), r->text);
	inv_set_system(r, shard, "namenode");
	inv_set_flags(r, machine, FOUND_IN_LOCATED_EXPORT | FOUND_UP);
	inv_add_replica(r, shard, machine, ROLE_VOTER, 0);
	inv_mark_unavailable(r, shard, 1);
	inv_add_dependency(r, "namenode", "read-only");
	count_note(r, slice_between(at, at + strlen("Safe mode is ON")), NOTE_GUESSED,
	           MSG_HDFS_SAFE_MODE);
}

/* Nothing counts the dead datanodes before their heading, and they come after the live ones. */
static void judge_end_of_report(struct reader *r)
{
	const struct slice line = unterminated_line(r->text);

	if (is_piece_of(line, "Dead datanodes (") ||
	    continues_above(line, slice_between(r->text.at, line.at)))
		inv_judge_last_line(r, line, LINE_CUT);
}

static void read_datanodes(struct reader *r)
{
	static const struct unknown_form short_report = {
		.id = "datanodes", .interpretation = INTERPRET_MORE, .run = "hdfs dfsadmin -report",
		.text = MSG_HDFS_DATANODES_MISSING,
	};
	struct datanodes d = {.racks.r = r, .machine = NOTHING};

	LINES_EACH(lines, r->text) {
		struct slice line = slice_trim(lines.now), name = slice_value(line, "Name", ':'),
		             host = slice_value(line, "Hostname", ':'),
		             rack = slice_value(line, "Rack", ':'),
		             capacity = slice_value(line, "Configured Capacity", ':'),
		             remaining = slice_value(line, "DFS Remaining", ':'), address;

		if (!line.len) {
			d.machine = NOTHING;
		} else if (slice_find(line, " datanodes")) {
			read_datanode_heading(&d, line);
		} else if (name.len && slice_word(&name, &address)) {
			d.machine = list_datanode(&d, address);
			d.capacity = AMOUNT_NONE;
		} else if (d.machine == NOTHING && rack.len) {
			d.rack = rack;
			d.state = SEEN_NOTHING; /* a topology can follow a report */
			d.counted = false;
		} else if (d.machine == NOTHING && d.rack.len) {
			read_topology_datanode(&d, line);
		} else if (d.machine != NOTHING && host.len) {
			inv_set_host(r, d.machine, host);
		} else if (d.machine != NOTHING && rack.len) {
			add_rack_labels(&d.racks, d.machine, rack);
		} else if (d.machine != NOTHING && (capacity.len || remaining.len)) {
			read_datanode_disk(&d, capacity, remaining);
		}
	}
	judge_end_of_report(r);
	if (d.listed < d.announced)
		inv_add_unknown(r, r->text, &short_report);
	add_namenode_in_safe_mode(r);
}

static const struct export_shape hdfs_shapes[] = {
	{.name = "fsck", .fits = is_fsck, .read = read_fsck,
	 .marks = {"^FSCK started by", "^FSCK ended at", "^/* bytes, * block(s)", "^/* <dir>"}},
	{.name = "datanodes", .read = read_datanodes,
	 .marks = {"^Rack: /", "^Live datanodes", "^Dead datanodes"}},
	{.name = NULL},
};
const struct kind hdfs_kind = {.name = "hdfs", .shapes = hdfs_shapes};

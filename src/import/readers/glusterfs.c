/*
 * glusterfs - reads the volumes of GlusterFS, with the bricks of each replica set. The list of
 * peers shows which machines were down.
 */
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/last_line_p.h"
#include "import/text/lines_p.h"

/* ---- gluster volume info ---- */

struct volume {
	struct slice name, where, quorum_type, quorum_count;
	uint64_t size; /* bricks of a replica set */
	uint64_t bricks, declared; /* listed so far, and in all */
	uint32_t service, shard;
	bool dispersed, stopped;
};

/*
 * Sets the size of a replica set from "2 x 3 = 6", "1 x (2 + 1) = 3" with an arbiter, or "4" if the
 * files are only distributed.
 */
static void read_set_size(struct volume *v, struct slice text)
{
	struct slice sets = slice_before(text, "="), set = slice_after(sets, "x"), part;
	uint64_t n;

	slice_uint(slice_trim(slice_after_last(text, '=')), &v->declared);
	v->size = set.len ? 0 : 1;
	set = slice_trim(set);
	if (slice_begins(set, "("))
		set = slice_before(slice_after(set, "("), ")");
	while (slice_cut(&set, '+', &part))
		if (slice_uint(slice_trim(part), &n))
			v->size += n;
}

/* Reads "n1:/data/brick (arbiter)". */
static void add_brick(struct reader *r, struct volume *v, struct slice brick, struct slice line,
                      bool several)
{
	struct slice host = host_of(slice_before(brick, ":/"));

	if (!v->size || !host.len) {
		report_error(r, line, MSG_GLUSTERFS_BAD_BRICK);
		return;
	}
	if (v->bricks % v->size == 0) { /* a replica set begins, and has the name that is in logs */
		struct slice name = v->name;
		if (several)
			name = inv_printf(r, "%.*s-%s-%u", SLICE_ARGS(name), v->size > 1 ? "replicate" : "client",
			                  (unsigned)(v->bricks / v->size));
		v->shard = inv_add_shard(r, v->service, name, line);
		if (v->stopped)
			inv_mark_unavailable(r, v->shard, MAJORITY);
	}
	v->bricks++;
	inv_add_replica(r, v->shard, inv_machine_at_address(r, host, line),
	                slice_find(brick, "(arbiter)") ? ROLE_ARBITER : ROLE_VOTER, 0);
	inv_set_instance(r, v->bricks);
}

/* Returns the number of a line such as "Brick3: n1:/data/brick", or 0 for other lines. */
static uint64_t number_of_brick(struct slice line)
{
	uint64_t n = 0;

	if (slice_begins(line, "Brick"))
		slice_uint(slice_before(slice_after(line, "Brick"), ":"), &n);
	return n;
}

/* Reads the line of a brick. One that is repeated would shift all later bricks to other sets. */
static void read_brick(struct reader *r, struct volume *v, struct slice line, slice_list *read,
                       bool several)
{
	const uint64_t number = number_of_brick(line);
	const struct slice brick = slice_trim(slice_after(line, ":"));

	if (!v->bricks) {
		v->service = inv_service(r, v->name, v->where);
		vec_clear(read);
	}
	if (number <= read->len && number_of_brick(read->at[number - 1]) == number) {
		if (!slice_equal(line, read->at[number - 1]))
			report_repeated(r->inv, locate_text(&r->locator, read->at[number - 1]),
			                locate_text(&r->locator, line), inv_copy_text(r, v->name),
			                "has other bricks in each");
		return;
	}
	if (!slice_find(brick, ":/") || has_open_bracket(brick))
		inv_cut_line(r, line);
	vec_push(read, line);
	add_brick(r, v, brick, line, several);
}

/* A fixed quorum of half the bricks or less lets both sides of a partition write. */
static void set_fixed_quorum(struct reader *r, const struct volume *v)
{
	uint64_t count;

	if (!v->quorum_count.at) {
		inv_lacks_field(r, v->quorum_type, slice_of("cluster.quorum-count"));
		return;
	}
	if (!slice_uint(v->quorum_count, &count) || count < 1 || count > MAX_REPLICAS) {
		report_error(r, v->quorum_count, MSG_GLUSTERFS_BAD_QUORUM_COUNT,
		             SLICE_ARGS(v->quorum_count));
		return;
	}
	const char *votes = arena_printf(&r->inv->arena, "%u", (unsigned)count);
	const char *sides = 2 * count > v->size ? "auto" : "none";

	inv_set_parameter(r, v->service, "sides", slice_of(sides));
	inv_set_parameter(r, v->service, "write", slice_of(votes));
	inv_set_parameter(r, v->service, "read", slice_of(votes));
}

static void set_quorum(struct reader *r, const struct volume *v)
{
	if (slice_is(v->quorum_type, "auto") || slice_is(v->quorum_type, "none"))
		inv_set_parameter(r, v->service, "cluster.quorum-type", v->quorum_type);
	else if (slice_is(v->quorum_type, "fixed"))
		set_fixed_quorum(r, v);
	else
		report_error(r, v->quorum_type, MSG_GLUSTERFS_BAD_QUORUM_TYPE, SLICE_ARGS(v->quorum_type));
}

static void end_volume(struct reader *r, const struct volume *v)
{
	if (!v->name.len || v->dispersed)
		return;
	if (!v->declared)
		inv_lacks_field(r, v->where, slice_of("Number of Bricks"));
	inv_check_count(r, v->where, "bricks of a volume", v->declared, v->bricks);
	if (v->bricks && v->quorum_type.at)
		set_quorum(r, v);
}

static void read_volumes(struct reader *r)
{
	struct text_lines lines = lines_of(r->text);
	struct volume v = {0};
	CLEANUP(vec_release) slice_list bricks = {0}; /* the lines of its bricks */
	bool several = false;

	inv_lacks_states(r);
	while (lines_next(&lines)) {
		struct slice line = slice_trim(lines.now), value;

		if ((value = slice_value(line, "Volume Name", ':')).at) {
			end_volume(r, &v);
			v = (struct volume){.name = value, .where = line};
		} else if ((value = slice_value(line, "Type", ':')).at) {
			v.dispersed = slice_find(value, "isperse");
			if (v.dispersed)
				count_note(r, v.where, NOTE_SKIPPED, MSG_GLUSTERFS_DISPERSED);
		} else if ((value = slice_value(line, "Status", ':')).at) {
			v.stopped = !slice_is(value, "Started");
		} else if ((value = slice_value(line, "Number of Bricks", ':')).at) {
			read_set_size(&v, value);
			several = !slice_begins(value, "1 x") && !slice_is(value, "1");
		} else if (number_of_brick(line) && !v.dispersed && v.name.len) {
			read_brick(r, &v, line, &bricks, several);
		} else if ((value = slice_value(line, "cluster.quorum-type", ':')).at) {
			v.quorum_type = value;
		} else if ((value = slice_value(line, "cluster.quorum-count", ':')).at) {
			v.quorum_count = value;
		}
	}
	end_volume(r, &v);
}

/* ---- gluster pool list ---- */

/*
 * A list of peers calls the machine that printed it localhost. If only one machine with bricks is
 * in no list, it is that one.
 */
static void find_localhost(struct reader *r)
{
	uint32_t found = NOTHING;
	size_t n = 0;

	VEC_EACH(named, &r->inv->work->named_machines) {
		if (r->inv->work->sources.at[named->source].kind != r->kind || named->machine == found ||
		    (r->inv->machines.at[named->machine].flags & FOUND_IN_LIST))
			continue;
		found = named->machine;
		n++;
	}
	if (n == 1)
		inv_set_flags(r, found, FOUND_UP);
}

/* Reads rows of an ID, a host and a state, with any spaces and tabs between them. */
static void read_peers(struct reader *r)
{
	LINES_EACH(lines, r->text) {
		struct slice rest = slice_trim(lines.now), id, host, state;

		if (!slice_word(&rest, &id))
			break; /* other text can follow */
		if (slice_is(id, "UUID"))
			continue;
		if (!slice_word(&rest, &host) || !slice_word(&rest, &state) ||
		    state_of_word(r, state) == SEEN_NOTHING) {
			report_error(r, lines.now, MSG_GLUSTERFS_BAD_PEER);
			return;
		}
		r->inv->work->mentions++;
		if (slice_is(host, "localhost")) {
			inv_call_at_end(r, find_localhost);
			continue;
		}
		uint32_t machine = inv_machine_at_address(r, host, lines.now);

		inv_add_id(r, machine, id);
		inv_set_flags(r, machine, FOUND_IN_LIST);
		inv_state_word(r, machine, state, lines.now);
	}
}

static const struct export_shape glusterfs_shapes[] = {
	{.name = "volumes", .read = read_volumes, .marks = {"^Volume Name:"}},
	{.name = "peers", .read = read_peers, .marks = {"^UUID*Hostname*State"}},
	{.name = NULL},
};
const struct kind glusterfs_kind = {.name = "glusterfs", .shapes = glusterfs_shapes};

/*
 * redis_check - parses the output of 'redis-cli --cluster check'
 *
 * The tool connects to each node, and lists only those that answer. The others appear in an error,
 * or as the unknown master of a replica.
 */
#include "import/readers/redis_check_p.h"

#include "import/text/lines_p.h"

#define NODES_COMMAND "redis-cli -h HOST CLUSTER NODES"

struct cluster_check {
	struct reader *r;
	checked_nodes *nodes;
	slice_list unreached; /* addresses */
	uint64_t counted_replicas, listed_replicas;
};

static bool parse_node_heading(struct slice line, struct checked_node *ret)
{
	struct checked_node n = {.where = line};
	struct slice role;

	if (!slice_word(&line, &role) || !slice_is_any(role, "M:|S:") || !slice_word(&line, &n.id) ||
	    n.id.len != 40 || !slice_word(&line, &n.address))
		return false;
	*ret = n;
	return true;
}

bool is_checked_node_line(struct slice line)
{
	return parse_node_heading(line, &(struct checked_node){0});
}

/* Reads "slots:[0-99],[200] (101 slots) master". redis-trib.rb prints no brackets. */
static void read_slots_line(struct slice line, struct checked_node *n)
{
	const struct slice ranges = slice_inside(line, "slots:", "(");

	if (!ranges.at || !slice_uint(slice_inside(line, "(", " slots)"), &n->nslots))
		return;
	n->slots = slice_strip(slice_before(ranges, ","), "[] ");
	n->flags = slice_trim(slice_after(line, " slots)"));
}

static void read_node_detail(struct cluster_check *c, struct slice line, struct checked_node *n)
{
	uint64_t count;

	if (slice_begins(line, "slots:")) {
		read_slots_line(line, n);
	} else if (slice_begins(line, "replicates ")) {
		n->master = slice_after_last(line, ' ');
		c->listed_replicas++;
	} else if (slice_uint(slice_before(line, " additional replica"), &count)) {
		c->counted_replicas += count;
	}
}

/* Returns whether the line is the verdict below the nodes. */
static bool read_check_line(struct cluster_check *c, struct slice line)
{
	static const struct unknown_form disputed = {
		"slots",
		INTERPRET_MORE,
		"the nodes in {file} don't agree on who has the slots",
		.run = NODES_COMMAND,
	};
	struct checked_node node;

	if (slice_begins(line, ">>> Performing Cluster Check")) {
		vec_clear(c->nodes); /* --cluster create prints its plan first */
		c->counted_replicas = c->listed_replicas = 0;
	} else if (slice_begins(line, "Could not connect to ") &&
	           slice_inside(line, " at ", ": ").len) {
		vec_push(&c->unreached, slice_inside(line, " at ", ": "));
	} else if (slice_begins(line, "[ERR] Nodes don't agree")) {
		inv_add_unknown(c->r, line, &disputed);
	} else if (parse_node_heading(line, &node)) {
		vec_push(c->nodes, node);
	} else if (c->nodes->len) {
		read_node_detail(c, line, &c->nodes->at[c->nodes->len - 1]);
	}
	return slice_find(line, " agree about ");
}

/* Adds the masters that only their replicas name, and returns their number. */
static size_t add_unlisted_masters(struct cluster_check *c)
{
	CLEANUP(table_release) struct table ids = {0};
	const uint32_t listed = (uint32_t)c->nodes->len;

	for (uint32_t i = 0; i < listed; i++)
		table_find_or_add(&ids, slice_hash(c->nodes->at[i].id), i);
	for (uint32_t i = 0; i < listed; i++) {
		const struct slice id = c->nodes->at[i].master;
		const uint32_t next = (uint32_t)c->nodes->len;

		if (id.len && table_find_or_add(&ids, slice_hash(id), next) == next)
			vec_push(c->nodes, (struct checked_node){
								   .id = id,
								   .flags = slice_of("master,fail"),
								   .where = id,
								   .slots = inv_printf(c->r, "of-%.8s", inv_copy_text(c->r, id)),
							   });
	}
	return c->nodes->len - listed;
}

static void add_failed_nodes(struct cluster_check *c)
{
	if (add_unlisted_masters(c) == 1 && c->unreached.len == 1) {
		c->nodes->at[c->nodes->len - 1].address = c->unreached.at[0];
		return;
	}
	VEC_EACH(address, &c->unreached)
		vec_push(c->nodes, (struct checked_node){
							   .id = *address,
							   .address = *address,
							   .flags = slice_of("fail"),
							   .where = *address,
						   });
}

bool take_cluster_check(struct reader *r, struct slice *rest, checked_nodes *ret)
{
	struct cluster_check c = {.r = r, .nodes = ret};
	struct text_lines lines = lines_of(*rest);

	while (lines_next(&lines) && !read_check_line(&c, slice_trim(lines.now)))
		continue;
	*rest = slice_between(lines.at, lines.end);
	VEC_EACH(n, ret)
		if (!n->flags.len)
			inv_lacks_field(r, n->where, slice_of("slots"));
	if (ret->len) {
		inv_check_count(r, ret->at->where, "replicas", c.counted_replicas, c.listed_replicas);
		add_failed_nodes(&c);
	}
	vec_free(&c.unreached);
	return ret->len > 0;
}

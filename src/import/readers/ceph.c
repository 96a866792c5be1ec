/*
 * ceph - reads placement groups, pools, and the tree of OSDs.
 *
 * Different commands print parts of this, and their files come in any order. Placement groups have
 * the number of their pool, the OSD map has its name, and the CRUSH map has its rule. Therefore,
 * all data is kept, and combined after each file.
 */
#include "import/readers/ceph_p.h"

#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/lines_p.h"

/* ---- the CRUSH map: buckets and their OSDs ---- */

struct ceph_bucket {
	int64_t id; /* negative; for OSDs, their number */
	struct slice name, type, status, where;
	struct slice kb, kb_used; /* of an OSD; empty if unknown */
	uint64_t type_id;
	uint32_t parent;
	struct src_pos name_pos; /* see inv_add_common_label() */
};

/* A bucket or an OSD that is in the bucket with the index `parent`. */
struct ceph_child { uint32_t parent; int64_t id; };

struct ceph_buckets {
	struct reader *r;
	VEC(struct ceph_bucket) all;
	VEC(struct ceph_child) children;
	struct table index;
};

static bool ceph_parse_id(struct slice text, int64_t *ret)
{
	bool negative = slice_begins(text, "-");
	uint64_t number;

	if (negative)
		text = slice_from(text, 1);
	if (!slice_uint(text, &number) || number > INT32_MAX)
		return false;
	*ret = negative ? -(int64_t)number : (int64_t)number;
	return true;
}

static void ceph_add_bucket(struct ceph_buckets *b, struct ceph_bucket bucket)
{
	bucket.parent = NOTHING;
	table_add(&b->index, (uint64_t)bucket.id, (uint32_t)b->all.len);
	vec_push(&b->all, bucket);
}

static int compare_bucket_types(const void *a, const void *b)
{
	const struct ceph_bucket *x = *(const struct ceph_bucket *const *)a,
	                         *y = *(const struct ceph_bucket *const *)b;

	return ORDER(y->type_id, x->type_id);
}

/* Bucket types become levels, the widest first. The root contains everything and is not a level. */
static void add_levels_in_order(struct ceph_buckets *b)
{
	CLEANUP(vec_release) VEC(const struct ceph_bucket *) sorted = {0};

	VEC_EACH(one, &b->all)
		if (one->id < 0 && !slice_is(one->type, "root"))
			vec_push(&sorted, one);
	vec_sort(&sorted, compare_bucket_types);
	VEC_EACH(one, &sorted) {
		struct ceph *ceph = ceph_data(b->r);
		const struct ceph_type *type = ceph->types;
		inv_level(b->r, (*one)->type);
		while (type && type->id != (*one)->type_id)
			type = type->next;
		const struct ceph_type new = {ceph->types, (*one)->type_id,
		                              inv_copy_text(b->r, (*one)->type)};
		if (!type)
			ceph->types = arena_copy(&b->r->inv->arena, &new, sizeof(new));
	}
}

/*
 * Sets the location of an OSD. Its host is also set with inv_set_host(), because other exports know
 * it.
 */
static void add_osd_location(struct ceph_buckets *b, const struct ceph_bucket *osd)
{
	uint32_t machine = inv_numbered_machine(b->r, (uint64_t)osd->id, osd->where), steps = 0;

	inv_set_flags(b->r, machine, FOUND_CONFIRMED | FOUND_IN_LIST);
	if (osd->status.len) /* the CRUSH map has no states */
		inv_state_word(b->r, machine, osd->status, osd->where);
	inv_set_disk(b->r, machine, read_disk_number(b->r, osd->kb, 1024),
	             read_disk_number(b->r, osd->kb_used, 1024));
	for (uint32_t i = osd->parent; i != NOTHING && steps < MAX_LEVELS;
	     i = b->all.at[i].parent, steps++) {
		struct ceph_bucket *bucket = &b->all.at[i];
		if (slice_is(bucket->type, "host"))
			inv_set_host(b->r, machine, bucket->name);
		if (!slice_is(bucket->type, "root"))
			inv_add_common_label(b->r, machine, inv_level(b->r, bucket->type), bucket->name,
			                     &bucket->name_pos);
	}
}

/* ---- rules ---- */

/*
 * A rule takes a bucket, chooses buckets and OSDs in it, and emits them. It can do so several
 * times, for example once for each site. Rules are evaluated after all buckets are known.
 */

struct crush_step {
	struct slice op, type; /* "take", "chooseleaf_firstn", "emit" */
	struct slice item;     /* the bucket of a "take" step, without its device class */
	uint64_t most;         /* number to choose; 0: depends on the pool */
};

struct crush_rule {
	struct slice id, name, where;
	size_t first, end; /* its steps */
};

struct crush_map {
	struct ceph_buckets buckets; /* the first member, because read_bucket() gets the map */
	VEC(struct crush_rule) rules;
	VEC(struct crush_step) steps;
};

/* Maximum number of replicas in one domain of a type. */
struct type_limit { struct slice type; uint64_t most; };

/* The steps of a rule from "take" to "emit". */
struct crush_part {
	uint32_t bucket; /* the bucket of "take"; NOTHING if it is not in the map */
	struct type_limit limits[MAX_LEVEL_LIMITS]; /* the narrowest type first */
	size_t nlimits;
	uint64_t total;  /* number of replicas; 0: depends on the pool */
};

/*
 * Computes the limits from the last step to the first. For example, "choose 2 datacenter,
 * chooseleaf 2 host" places 2 replicas in each datacenter and 1 on each host. Types above a step
 * whose number depends on the pool have no limit.
 */
static void add_limits(struct crush_part *part, const struct crush_step *steps, size_t n)
{
	part->total = 1;
	while (n-- && part->total) {
		if (!slice_begins(steps[n].op, "choose") || !steps[n].type.len)
			continue;
		if (!slice_is(steps[n].type, "osd") && part->nlimits < MAX_LEVEL_LIMITS)
			part->limits[part->nlimits++] = (struct type_limit){steps[n].type, part->total};
		part->total = steps[n].most > MAX_REPLICAS ? 0 : part->total * steps[n].most;
		part->total = part->total > MAX_REPLICAS ? 0 : part->total;
	}
}

typedef VEC(struct crush_part) part_list;

/* Returns whether no OSD is in two of the buckets that the parts take. */
static bool have_no_common_osd(const struct ceph_buckets *b, const part_list *parts)
{
	VEC_EACH(one, parts) {
		uint32_t around = one->bucket;
		for (uint32_t steps = 0; around != NOTHING && steps < MAX_LEVELS; steps++) {
			VEC_EACH(other, parts)
				if (other != one && other->bucket == around)
					return false;
			around = b->all.at[around].parent;
		}
	}
	return true;
}

/* Two types can be the same level, such as "zone" and "az". The smaller limit counts. */
static void add_limit(struct reader *r, struct level_limits *limits, struct slice type,
                      uint64_t most)
{
	uint32_t level = inv_unordered_level(r, type);

	for (size_t i = 0; i < limits->n; i++) {
		if (limits->at[i].level != level)
			continue;
		limits->at[i].most = most < limits->at[i].most ? (uint32_t)most : limits->at[i].most;
		return;
	}
	if (limits->n < MAX_LEVEL_LIMITS && most <= MAX_REPLICAS)
		limits->at[limits->n++] = (struct level_limit){level, (uint32_t)most};
}

/*
 * Adds a limit for the buckets that the parts take. For example, if each part takes a datacenter, a
 * datacenter has the replicas of one part. Does nothing if the types of these buckets differ.
 */
static void add_limit_of_taken_buckets(const struct ceph_buckets *b, const part_list *parts,
                                       struct level_limits *limits)
{
	struct slice type = b->all.at[parts->at[0].bucket].type;
	uint64_t most = 0;

	VEC_EACH(part, parts) {
		if (!part->total || !slice_equal(b->all.at[part->bucket].type, type))
			return;
		most = part->total > most ? part->total : most;
	}
	if (type.len && !slice_is(type, "root"))
		add_limit(b->r, limits, type, most);
}

/*
 * Returns the limit of a type for all parts of the rule. `apart`: the parts choose different OSDs.
 * Returns 0 if a part has no limit.
 */
static uint64_t total_limit(const part_list *parts, struct slice type, bool apart)
{
	uint64_t all = 0;

	VEC_EACH(one, parts) {
		uint64_t own = 0;
		for (size_t i = one->nlimits; i--;)
			if (slice_equal(one->limits[i].type, type))
				own = one->limits[i].most;
		if (!own)
			return 0;
		all = !apart ? all + own : own > all ? own : all;
	}
	return all;
}

/* Returns the bucket that a step `take` names, or NOTHING. */
static uint32_t taken_bucket(const struct ceph_buckets *b, struct slice name)
{
	if (!name.len)
		return NOTHING;
	for (uint32_t i = 0; i < b->all.len; i++)
		if (slice_equal(b->all.at[i].name, name))
			return i;
	return NOTHING;
}

/* Returns false if the rule has limits that `spread` can't express. */
static bool find_spread(const struct crush_map *m, const struct crush_rule *rule,
                        struct level_limits *ret)
{
	const struct ceph_buckets *b = &m->buckets;
	CLEANUP(vec_release) part_list parts = {0};
	bool apart = true, known = true, any = false;

	for (size_t i = rule->first, first = i; i < rule->end; i++) {
		if (slice_is(m->steps.at[i].op, "take"))
			first = i;
		if (!slice_is(m->steps.at[i].op, "emit"))
			continue;
		struct crush_part part = {.bucket = taken_bucket(b, m->steps.at[first].item)};
		add_limits(&part, m->steps.at + first, i - first);
		known &= part.bucket != NOTHING;
		any |= part.nlimits > 0;
		vec_push(&parts, part);
	}
	if (parts.len > 1 && known)
		apart = have_no_common_osd(b, &parts);
	if (parts.len > 1 && known && apart)
		add_limit_of_taken_buckets(b, &parts, ret);
	for (size_t i = parts.len == 1 || (parts.len && known) ? parts.at->nlimits : 0; i--;) {
		uint64_t most = total_limit(&parts, parts.at->limits[i].type, apart);
		if (most)
			add_limit(b->r, ret, parts.at->limits[i].type, most);
	}
	return ret->n || !any;
}

static void remember_rules(struct crush_map *m)
{
	struct reader *r = m->buckets.r;
	struct ceph *ceph = ceph_data(r);

	VEC_EACH(rule, &m->rules) {
		struct ceph_rule *kept = arena_alloc(&r->inv->arena, sizeof(*kept));
		*kept = (struct ceph_rule){
			.next = ceph->rules, .id = inv_copy_text(r, rule->id),
			.name = inv_copy_text(r, rule->name),
			.pos = locate_text(&r->locator, rule->where),
		};
		kept->unread = !find_spread(m, rule, &kept->spread);
		ceph->rules = kept;
	}
}

/* Adds what was read. The tree of OSDs is a map without rules. */
static void finish_crush_map(struct crush_map *m)
{
	static const struct unknown_form partial_tree = {
		"tree", INTERPRET_MORE, "{file} lacks [an OSD|OSDs] of its buckets", .run = "ceph osd tree -f json",
		.message = MSG_CEPH_OSDS_MISSING,
	};
	struct ceph_buckets *b = &m->buckets;

	VEC_EACH(child, &b->children) {
		uint32_t at = table_first(&b->index, (uint64_t)child->id);
		if (at != TABLE_END)
			b->all.at[table_value(&b->index, at)].parent = child->parent;
		else if (child->id >= 0)
			inv_add_unknown(b->r, b->all.at[child->parent].where, &partial_tree);
	}
	add_levels_in_order(b);
	VEC_EACH(one, &b->all)
		if (one->id >= 0)
			add_osd_location(b, one);
	remember_rules(m);
	free_all(m->rules.at, m->steps.at, b->all.at, b->children.at, b->index.slots);
	ceph_combine_exports(b->r);
}

/* ---- ceph osd crush dump, ceph osd tree ---- */

/* Reads what is in the next bucket. The CRUSH map has objects, and the tree only the IDs. */
static void read_child(struct jr *j, void *target)
{
	struct ceph_buckets *b = target;
	struct slice where = j->token, id = {0};
	struct ceph_child child = {.parent = (uint32_t)b->all.len};
	bool item = j->event == JR_OBJECT;

	if (item)
		jr_read(j, NULL, {"id", .text = &id});
	if (ceph_parse_id(item ? id : jr_text(j), &child.id))
		vec_push(&b->children, child);
	else
		jr_fail(j, where, item ? "an item of a bucket must have 'id'" :
		                         "the ID of a bucket or an OSD is expected");
}

static void read_bucket(struct jr *j, void *target)
{
	struct ceph_buckets *b = target;
	struct ceph_bucket one = {.where = j->token};
	size_t children = b->children.len;
	struct slice id = {0};

	jr_read(j, b, {"id", .text = &id}, {"name", .text = &one.name}, {"type", .text = &one.type},
	        {"type_name", .text = &one.type}, {"type_id", .number = &one.type_id},
	        {"status", .text = &one.status}, {"kb", .text = &one.kb},
	        {"kb_used", .text = &one.kb_used}, {"children[]", .call = read_child},
	        {"items[]", .call = read_child});
	bool valid = ceph_parse_id(id, &one.id) && (one.id >= 0 || (one.name.len && one.type.len));
	if (!valid)
		jr_fail(j, one.where, strcmp(b->r->shape->name, "crush") ?
		                      "a node must have 'id', 'name' and 'type'" :
		                      "a bucket must have 'id', 'name' and 'type_name'");
	if (valid && !slice_find(one.name, "~"))
		ceph_add_bucket(b, one);
	else /* "default~ssd" is the shadow copy of a bucket for one class of devices */
		b->children.len = children;
}

/* A removed OSD has a placeholder such as "device0", which is skipped. */
static void read_crush_device(struct jr *j, void *target)
{
	struct ceph_bucket osd = {.where = j->token};
	struct slice id = {0}, name = {0};

	jr_read(j, NULL, {"id", .text = &id}, {"name", .text = &name});
	if (!ceph_parse_id(id, &osd.id) || osd.id < 0 || !name.len)
		jr_fail(j, osd.where, "a device must have 'id' and 'name'");
	else if (slice_begins(name, "osd."))
		ceph_add_bucket(target, osd);
}

static void read_step(struct jr *j, void *target)
{
	struct slice where = j->token, number = {0};
	struct crush_step step = {0};

	jr_read(j, NULL, {"op", .text = &step.op}, {"num", .text = &number},
	        {"type", .text = &step.type}, {"item_name", .text = &step.item});
	if (!step.op.len)
		jr_fail(j, where, "a step of a rule must have 'op'");
	slice_uint(number, &step.most);
	/* "default~ssd" is the shadow copy of a bucket for one class of devices */
	step.item = slice_before(step.item, "~");
	vec_push(&((struct crush_map *)target)->steps, step);
}

static void read_rule(struct jr *j, void *target)
{
	struct crush_map *m = target;
	struct crush_rule rule = {.where = j->token, .first = m->steps.len};

	jr_read(j, m, {"rule_id", .text = &rule.id}, {"rule_name", .text = &rule.name},
	        {"steps[]", .call = read_step});
	if (!rule.id.len || !rule.name.len)
		jr_fail(j, rule.where, "a rule must have 'rule_id' and 'rule_name'");
	rule.end = m->steps.len;
	vec_push(&m->rules, rule);
}

static void ceph_read_crush(struct reader *r)
{
	struct crush_map m = {.buckets.r = r};

	read_json(r, &m, {"devices[]", .call = read_crush_device}, {"buckets[]", .call = read_bucket},
	          {"rules[]", .call = read_rule}, {"nodes[]", .call = read_bucket},
	          {"stray[]", .call = read_bucket});
	finish_crush_map(&m);
}

/* ---- crushtool -d ---- */

struct named_item { uint32_t bucket; struct slice name; };

struct crush_text {
	struct crush_map map;
	struct table types, names; /* by hash of the name: the ID of a type, the index of a bucket */
	VEC(struct named_item) items;
	uint32_t open;             /* index of the current bucket, or NOTHING */
	bool in_rule;              /* the last rule is the current one */
};

/* Handles lines such as "host host1 {" and "rule replicated_rule {". */
static void open_block(struct crush_text *t, struct slice kind, struct slice name)
{
	uint32_t type = table_first(&t->types, slice_hash(kind));

	t->in_rule = slice_is(kind, "rule");
	if (t->in_rule) {
		vec_push(&t->map.rules, (struct crush_rule){
			.name = name, .where = name, .first = t->map.steps.len, .end = t->map.steps.len,
		});
		return;
	}
	t->open = (uint32_t)t->map.buckets.all.len;
	table_add(&t->names, slice_hash(name), t->open);
	vec_push(&t->map.buckets.all, (struct ceph_bucket){
		.id = -1, .name = name, .type = kind, .where = name, .parent = NOTHING,
		.type_id = type == TABLE_END ? 0 : table_value(&t->types, type),
	});
}

/*
 * Handles steps such as "take default class hdd", "chooseleaf firstn 0 type rack" and "choosemsr 4
 * type host".
 */
static void read_step_words(struct crush_map *m, struct slice rest)
{
	struct crush_step step = {0};
	struct slice word;

	slice_word(&rest, &step.op);
	if (slice_is(step.op, "take"))
		slice_word(&rest, &step.item);
	while (slice_word(&rest, &word)) {
		if (slice_is(word, "type"))
			slice_word(&rest, &step.type);
		else
			slice_uint(word, &step.most);
	}
	vec_push(&m->steps, step);
	m->rules.at[m->rules.len - 1].end = m->steps.len;
}

static void read_crushmap_line(struct crush_text *t, struct slice line)
{
	struct slice rest = line, word, second = {0}, third = {0};
	uint64_t number;

	if (!slice_word(&rest, &word) || *word.at == '#')
		return;
	if (t->in_rule || t->open != NOTHING) {
		struct crush_rule *rule = t->in_rule ? &t->map.rules.at[t->map.rules.len - 1] : NULL;
		struct slice name;
		if (slice_is(word, "}")) {
			t->in_rule = false;
			t->open = NOTHING;
		} else if (rule && slice_is(word, "id")) {
			slice_word(&rest, &rule->id);
		} else if (rule && slice_is(word, "step")) {
			read_step_words(&t->map, rest);
		} else if (t->open != NOTHING && slice_is(word, "item") && slice_word(&rest, &name)) {
			vec_push(&t->items, (struct named_item){t->open, name});
		}
		return;
	}
	slice_word(&rest, &second);
	slice_word(&rest, &third);
	if (slice_is(third, "{"))
		open_block(t, word, second);
	else if (slice_is(word, "type") && slice_uint(second, &number) && number < UINT16_MAX)
		table_add(&t->types, slice_hash(third), (uint32_t)number);
	else if (slice_is(word, "device") && slice_uint(second, &number) && number < INT32_MAX &&
	         slice_begins(third, "osd."))
		ceph_add_bucket(&t->map.buckets,
		                (struct ceph_bucket){.id = (int64_t)number, .where = line});
}

/* Links buckets to their parents. In this format, buckets refer to their items by name. */
static void link_items_to_parents(struct crush_text *t)
{
	struct ceph_buckets *b = &t->map.buckets;

	VEC_EACH(item, &t->items) {
		struct slice osd = slice_begins(item->name, "osd.") ? slice_after(item->name, ".") :
		                                                      (struct slice){0};
		uint32_t at = table_first(&t->names, slice_hash(item->name));
		uint64_t number;
		if (slice_uint(osd, &number) && number < INT32_MAX)
			vec_push(&b->children, (struct ceph_child){item->bucket, (int64_t)number});
		else if (at != TABLE_END)
			b->all.at[table_value(&t->names, at)].parent = item->bucket;
		else
			report_error(b->r, item->name, MSG_CEPH_UNKNOWN_BUCKET, SLICE_ARGS(item->name));
	}
}

static void ceph_read_crushmap(struct reader *r)
{
	struct crush_text t = {.map.buckets.r = r, .open = NOTHING};
	struct text_lines lines = lines_of(r->text);

	while (lines_next(&lines))
		read_crushmap_line(&t, lines.now);
	if (t.in_rule || t.open != NOTHING)
		report_truncated(r, lines.now, MSG_CEPH_OPEN_BRACES);
	link_items_to_parents(&t);
	finish_crush_map(&t.map);
	free_all(t.types.slots, t.names.slots, t.items.at);
}

#define NO_OSD "2147483647" /* CRUSH_ITEM_NONE: no OSD was found for a replica */

/* ---- pools and their services ---- */

static uint32_t service_of_pool(struct reader *r, struct slice number)
{
	const char *name = arena_printf(&r->inv->arena, "pool-%.*s", SLICE_ARGS(number));

	return inv_service(r, slice_of(name), number);
}

/* ---- ceph osd dump ---- */

struct dumped_pool {
	struct slice number, name, type, size, min_size, rule, profile, barrier;
	uint64_t stripe, groups;
};

static void add_pool(struct reader *r, const struct dumped_pool *d)
{
	struct ceph *ceph = ceph_data(r);
	struct ceph_pool *pool = arena_alloc(&r->inv->arena, sizeof(*pool));
	uint32_t service = service_of_pool(r, d->number);
	struct found_service *s = &r->inv->services.at[service];
	bool erasure = slice_is(d->type, "3");

	s->merge_into = inv_copy_text(r, d->name);
	s->comment = arena_printf(&r->inv->arena, "pool %.*s", SLICE_ARGS(d->number));
	if (erasure)
		s->system = kind_text(r, "erasure");
	*pool = (struct ceph_pool){
		ceph->pools, service, inv_copy_text(r, d->rule),
		erasure ? inv_copy_text(r, d->profile) : "",
		inv_copy_text(r, d->size), inv_copy_text(r, d->min_size), inv_copy_text(r, d->barrier),
		erasure ? d->stripe : 0, d->groups,
	};
	ceph->pools = pool;
}

static void read_pool(struct jr *j, void *target)
{
	struct dumped_pool pool = {0};
	struct slice where = j->token;

	jr_read(j, &pool, {"pool", .text = &pool.number}, {"pool_id", .text = &pool.number},
	        {"pool_name", .text = &pool.name}, {"type", .text = &pool.type},
	        {"size", .text = &pool.size}, {"min_size", .text = &pool.min_size},
	        {"crush_rule", .text = &pool.rule}, {"crush_ruleset", .text = &pool.rule},
	        {"peering_crush_bucket_barrier", .text = &pool.barrier},
	        {"erasure_code_profile", .text = &pool.profile},
	        {"stripe_width", .number = &pool.stripe}, {"pg_num", .number = &pool.groups});
	if (pool.number.len && pool.name.len)
		add_pool(target, &pool);
	else
		jr_fail(j, where, "a pool must have 'pool' and 'pool_name'");
}

/*
 * An OSD that is up needs a machine only if another output names it, and may say that it is down.
 */
static void dispute_osd_states(struct reader *r)
{
	for (const struct ceph_osd *osd = ceph_data(r)->osds; osd; osd = osd->next) {
		const uint32_t machine = machine_named(r->inv, inv_numbered_name(r, osd->number));

		if (osd->is_up && machine != NOTHING && (r->inv->machines.at[machine].flags & FOUND_DOWN))
			inv_set_flags(r, machine, FOUND_UP);
	}
}

static void read_osd(struct jr *j, void *target)
{
	struct reader *r = target;
	struct slice where = j->token, id = {0}, up = {0}, address = {0};
	uint64_t number;

	jr_read(j, NULL, {"osd", .text = &id}, {"up", .text = &up}, {"public_addr", .text = &address});
	if (!slice_uint(id, &number)) {
		jr_fail(j, where, "an OSD must have its number in 'osd'");
		return;
	}
	const struct ceph_osd osd = {
		ceph_data(r)->osds, number, host_of(address), state_of_word(r, up) == SEEN_UP,
	};

	ceph_data(r)->osds = arena_copy(&r->inv->arena, &osd, sizeof(osd));
	inv_call_at_end(r, dispute_osd_states);
	if (osd.is_up)
		return;
	uint32_t machine = inv_numbered_machine(r, number, where);

	inv_set_flags(r, machine, FOUND_CONFIRMED);
	inv_state_word(r, machine, up, where);
}

/* Reads the number of data fragments of an erasure code profile. */
static void read_profile(struct jr *j, void *target)
{
	struct reader *r = target;
	struct ceph *ceph = ceph_data(r);
	struct slice name = j->key, k = {0};

	jr_read(j, NULL, {"k", .text = &k});
	const struct ceph_profile p = {ceph->profiles, inv_copy_text(r, name), inv_copy_text(r, k)};
	if (k.at)
		ceph->profiles = arena_copy(&r->inv->arena, &p, sizeof(p));
}

static void read_stretch_mode(struct jr *j, void *target)
{
	struct slice enabled = {0}, sites = {0};

	jr_read(j, NULL, {"stretch_mode_enabled", .text = &enabled},
	        {"stretch_mode_bucket", .text = &sites});
	if (slice_is_any(enabled, "true|1"))
		ceph_data(target)->sites = inv_copy_text(target, sites);
}

static void read_osd_dump(struct reader *r)
{
	/* "[]" is for 'ceph osd pool ls detail' */
	read_json(r, r, {"[]", .call = read_pool}, {"pools[]", .call = read_pool},
	          {"osds[]", .call = read_osd}, {"erasure_code_profiles.*", .call = read_profile},
	          {"stretch_mode", .call = read_stretch_mode});
	ceph_combine_exports(r);
}

/* ---- ceph pg dump ---- */

struct placement_group {
	struct reader *r;
	struct slice id, primary, state;
	slice_list acting, up; /* current OSDs, and the OSDs that CRUSH assigns */
	/* of a degraded group, the OSDs that lack no objects: "2", or "2(0)" with erasure coding */
	slice_list complete;
	/* pool of the previous placement group, because most have the same one */
	struct slice pool;
	struct ceph_seen *seen;
	bool only_stuck; /* the output is that of dump_stuck */
};

/* Returns whether a state such as "active+undersized+degraded" has a word. */
static bool has_state(struct slice state, const char *word)
{
	return slice_list_has(state, '+', word);
}

static void remember_inactive_group(struct reader *r, uint32_t shard, struct slice state)
{
	struct ceph *ceph = ceph_data(r);
	const struct ceph_inactive i = {
		ceph->inactive, shard,
		has_state(state, "down") || has_state(state, "incomplete") ? INACTIVE_WAITS :
		has_state(state, "peered") || has_state(state, "stale")    ? INACTIVE_TOO_FEW :
		                                                             INACTIVE_OTHER,
	};

	ceph->inactive = arena_copy(&r->inv->arena, &i, sizeof(i));
}

static void report_moving_group(const struct placement_group *g, struct slice where)
{
	bool same = !g->up.len || g->up.len == g->acting.len;

	for (size_t i = 0; same && i < g->up.len; i++)
		same = slice_equal(g->up.at[i], g->acting.at[i]);
	if (!same)
		count_note(g->r, where, NOTE_SKIPPED, MSG_CEPH_GROUPS_MOVING);
}

static uint32_t service_of_group(struct placement_group *g)
{
	struct slice pool = slice_between(g->id.at, memchr(g->id.at, '.', g->id.len));

	if (!g->pool.at || !slice_equal(pool, g->pool)) {
		struct ceph *ceph = ceph_data(g->r);
		const struct ceph_seen new = {.next = ceph->seen, .service = service_of_pool(g->r, pool)};
		g->seen = ceph->seen;
		while (g->seen && g->seen->service != new.service)
			g->seen = g->seen->next;
		if (!g->seen)
			g->seen = ceph->seen = arena_copy(&g->r->inv->arena, &new, sizeof(new));
	}
	g->pool = pool;
	bool undersized = has_state(g->state, "undersized"), gaps = false;
	VEC_EACH(id, &g->acting)
		gaps |= slice_is(*id, NO_OSD);
	uint32_t replicas = (uint32_t)g->acting.len + (undersized && !gaps);
	g->seen->replicas = replicas > g->seen->replicas ? replicas : g->seen->replicas;
	g->seen->undersized |= undersized;
	g->seen->groups++;
	return g->seen->service;
}

/* Only the full form of 'ceph pg dump' shows which OSDs of a degraded group lack objects. */
static bool lacks_objects(const struct placement_group *g, struct slice osd)
{
	if (!has_state(g->state, "degraded") || !g->complete.len)
		return false;
	VEC_EACH(complete, &g->complete)
		if (slice_equal(slice_before(*complete, "("), osd))
			return false;
	return true;
}

/* A group is degraded if an OSD is missing, or if one lacks objects until it has recovered. */
static bool has_incomplete_osd(const struct placement_group *g)
{
	return has_state(g->state, "degraded") &&
	       (!has_state(g->state, "undersized") || slice_find(g->state, "recover"));
}

/* A stale group was active when its OSDs last reported it. */
static bool is_active(const struct placement_group *g)
{
	return has_state(g->state, "active") && !has_state(g->state, "stale");
}

/* A manager that has just started reports all groups as "unknown". */
static bool is_known_to_be_inactive(const struct placement_group *g)
{
	struct slice rest = g->state, word;

	while (slice_cut(&rest, '+', &word))
		if (slice_is_any(word, "stale|down|incomplete|peered|peering|activating|creating|inactive"))
			return true;
	return false;
}

static void add_acting_osds(const struct placement_group *g, uint32_t shard, struct slice where)
{
	static const struct unknown_form degraded = {
		"degraded", INTERPRET_MORE,
		MSG_CEPH_DEGRADED,
		.run = "ceph pg dump pgs -f json", .fix = "wait until it has recovered", .code = NOTE_GUESSED,
	};
	bool active = is_active(g), is_unclear = active && has_incomplete_osd(g) && !g->complete.len;
	struct reader *r = g->r;
	uint64_t osd;

	for (size_t i = 0; i < g->acting.len; i++) {
		struct slice id = g->acting.at[i];
		if (slice_is(id, NO_OSD) || !slice_uint(id, &osd))
			continue; /* ceph_finish_groups() adds it */
		uint32_t machine = inv_numbered_machine(r, osd, where);
		inv_set_flags(r, machine, FOUND_CONFIRMED | (active ? FOUND_UP : 0));
		inv_add_replica(r, shard, machine, ROLE_VOTER,
		                slice_equal(id, g->primary) ? 0 : (unsigned)i + 1);
		inv_set_instance(r, i); /* during a backfill, an OSD can have several fragments */
		if (is_unclear)
			inv_unknown_add_machine(r, where, &degraded, machine);
		else if (active && lacks_objects(g, id))
			inv_mark_lagging(r);
	}
}

static void check_group_state(const struct placement_group *g, uint32_t shard, struct slice where)
{
	static const struct unknown_form unknown_state = {
		"groups", INTERPRET_MORE, MSG_CEPH_UNKNOWN_STATE,
		.run = "ceph pg dump pgs_brief -f json",
	};
	struct reader *r = g->r;

	if (!g->state.len) {
		inv_lacks_field(r, where, slice_of("state"));
	} else if (!is_active(g)) {
		remember_inactive_group(r, shard, g->state);
		if (!is_known_to_be_inactive(g))
			inv_add_detail(r, inv_add_unknown(r, where, &unknown_state), g->state);
	} else if (!g->acting.len) {
		inv_lacks_field(r, where, slice_of("acting"));
	}
}

static void read_pg(struct jr *j, void *target)
{
	struct placement_group *g = target;
	struct slice where = j->token;

	g->id = g->primary = g->state = (struct slice){0};
	vec_clear(&g->acting);
	vec_clear(&g->up);
	vec_clear(&g->complete);
	jr_read(j, g, {"pgid", .text = &g->id}, {"state", .text = &g->state}, {"up[]", .texts = &g->up},
	        {"acting[]", .texts = &g->acting}, {"avail_no_missing[]", .texts = &g->complete},
	        {"acting_primary", .text = &g->primary});
	if (!g->id.len || !memchr(g->id.at, '.', g->id.len)) {
		jr_fail(j, where, "a placement group has no 'pgid' like 1.1f");
		return;
	}
	uint32_t shard = inv_add_shard(g->r, service_of_group(g), g->id, where);
	if (!g->r->topology)
		check_group_state(g, shard, where);
	add_acting_osds(g, shard, where);
	report_moving_group(g, where);
}

static void read_stuck_pg(struct jr *j, void *target)
{
	struct placement_group *g = target;

	g->only_stuck = true;
	read_pg(j, g);
}

static void read_pgs(struct reader *r)
{
	static const struct unknown_form not_ready = {
		"not-ready", INTERPRET_MORE, MSG_CEPH_NOT_READY,
		.run = "ceph pg dump pgs_brief -f json",
	}, only_stuck = {
		"stuck", INTERPRET_MORE, MSG_CEPH_ONLY_STUCK,
		.run = "ceph pg dump pgs_brief -f json",
	};
	struct placement_group g = {.r = r};
	struct slice ready = {0};

	/* the path depends on the command and the version */
	read_json(r, &g, {"[]", .call = read_pg}, {"pg_ready", .text = &ready},
	          {"pg_stats[]", .call = read_pg}, {"pg_map.pg_stats[]", .call = read_pg},
	          {"stuck_pg_stats[]", .call = read_stuck_pg});
	if (slice_is(ready, "false"))
		inv_add_unknown(r, ready, &not_ready);
	if (g.only_stuck)
		inv_add_unknown(r, r->text, &only_stuck);
	inv_call_at_end(r, ceph_finish_groups);
	free_all(g.acting.at, g.up.at, g.complete.at);
}

/* ---- ceph osd df ---- */

/*
 * Releases have different columns, but the size and the use of an OSD always follow its two
 * weights, and what is available comes last: " 4  ssd  0.87329  1.00000  894 GiB  8.1 GiB  8.0 GiB
 * 0 B  92 MiB  886 GiB  0.90  0.92", or "0 0.14999 1.00000 51174M  5025M 46148M  9.82 1.07".
 */

/* Reads a size of one or two words: "51174M", "894 GiB". */
static struct slice next_size(struct slice *rest)
{
	struct slice number = {0}, unit, after;

	if (!slice_word(rest, &number))
		return number;
	after = *rest;
	if (ascii_is_digit(number.at[number.len - 1]) && slice_word(&after, &unit) &&
	    !ascii_is_digit(*unit.at)) {
		*rest = after;
		return slice_between(number.at, unit.at + unit.len);
	}
	return number;
}

/* The buckets around the current row of 'ceph osd df tree', the outermost first. */
struct open_bucket { struct slice type, name; };
typedef VEC(struct open_bucket) open_bucket_list;

/*
 * Opens the bucket of a row that ends with "host ceph1". A bucket of the same type ends, and so
 * does everything in it. Spaces are not used, because many pastes have lost them.
 */
static void open_bucket(open_bucket_list *open, struct slice rest)
{
	struct slice type = {0}, name = {0}, word;

	while (slice_word(&rest, &word)) {
		type = name;
		name = word;
	}
	for (size_t i = 0; i < open->len; i++)
		if (slice_equal(open->at[i].type, type))
			open->len = i;
	vec_push(open, (struct open_bucket){type, name});
}

/* Returns the word in the column STATUS, which old releases lack. */
static struct slice find_osd_status(const struct reader *r, struct slice rest)
{
	struct slice word;

	while (slice_word(&rest, &word))
		if (!ascii_is_digit(*word.at) && state_of_word(r, word) != SEEN_NOTHING)
			return word;
	return (struct slice){0};
}

/* Returns the last size in a row. It is followed by percentages, which have no unit. */
static struct slice last_size(struct slice rest)
{
	struct slice last = {0}, size;

	while ((size = next_size(&rest)).len && !(slice_find(size, ".") && ascii_is_digit(size.at[size.len - 1])))
		last = size;
	return last;
}

static void read_osd_row(struct reader *r, uint64_t osd, struct slice rest,
                         const open_bucket_list *open)
{
	struct slice line = rest, weight = {0}, reweight;

	slice_word(&rest, &weight);
	if (weight.len && !ascii_is_digit(*weight.at)) /* the device class */
		slice_word(&rest, &weight);
	if (!slice_word(&rest, &reweight))
		return;
	uint32_t machine = inv_numbered_machine(r, osd, line);
	double size = read_disk_size(r, next_size(&rest), true),
	       use = read_disk_size(r, next_size(&rest), true),
	       available = read_disk_size(r, last_size(rest), true);
	struct slice status = find_osd_status(r, rest);
	inv_set_flags(r, machine, FOUND_CONFIRMED | FOUND_IN_LIST);
	if (status.len)
		inv_state_word(r, machine, status, line);
	for (size_t i = 0; i < open->len; i++) {
		if (slice_is(open->at[i].type, "host"))
			inv_set_host(r, machine, open->at[i].name);
		if (!slice_is(open->at[i].type, "root"))
			inv_add_label(r, machine, inv_level(r, open->at[i].type), open->at[i].name);
	}
	if (disk_adds_up(r, size, use, available, line))
		inv_set_disk(r, machine, size, use);
}

/* ceph osd df, as text */
static void ceph_read_disks(struct reader *r)
{
	CLEANUP(vec_release) open_bucket_list open = {0};

	LINES_EACH(lines, r->text) {
		struct slice rest = lines.now, id;
		int64_t number;
		if (!slice_word(&rest, &id) || !ceph_parse_id(id, &number))
			continue; /* headings and totals */
		if (number < 0)
			open_bucket(&open, rest);
		else
			read_osd_row(r, (uint64_t)number, rest, &open);
	}
}

static const struct export_shape ceph_shapes[] = {
	/* 'ceph osd df' prints the same with more keys */
	{.name = "tree", .form = FORM_JSON, .general = true, .read = ceph_read_crush,
	 .marks = {"nodes[].type_id stray"}},
	{.name = "df", .form = FORM_JSON, .read = ceph_read_crush, .marks = {"nodes[].type_id nodes[].kb_used"}},
	{.name = "df-text", .read = ceph_read_disks, .marks = {"^ID*WEIGHT*REWEIGHT*SIZE*USE*AVAIL"}},
	{.name = "dump", .form = FORM_JSON, .read = read_osd_dump,
	 .marks = {"pools[].pool_name osds[].osd"}},
	{.name = "pools", .form = FORM_JSON, .read = read_osd_dump,
	 .marks = {"[].pool_name [].crush_rule [].min_size"}},
	{.name = "pgs", .form = FORM_JSON, .read = read_pgs,
	 .marks = {"pg_stats[].pgid", "pg_map.pg_stats[].pgid", "stuck_pg_stats[].pgid",
	           "[].pgid [].acting"}},
	{.name = "crush", .form = FORM_JSON, .read = ceph_read_crush,
	 .marks = {"buckets[].type_name rules[].steps"}},
	{.name = "crushmap", .read = ceph_read_crushmap, .marks = {"^# begin crush map"}},
	{.name = "monitors", .form = FORM_JSON, .read = ceph_read_monitors, .marks = {"mons[].rank quorum"}},
	{.name = "tree-text", .marks = {"^ID*WEIGHT*TYPE NAME"}},
	{.name = "pgs-text", .marks = {"^PG_STAT*ACTING"}},
	{.name = "dump-text", .marks = {"^pool * size * min_size * crush_rule"}},
	{.name = "rules", .form = FORM_JSON, .marks = {"[].rule_id [].steps", "rule_id steps[].op"}},
	{.name = "status", .form = FORM_JSON, .marks = {"health.status pgmap.num_pgs", "health.status fsid"}},
	{.name = "status", .marks = {"^health: HEALTH_", "^HEALTH_OK", "^HEALTH_WARN", "^HEALTH_ERR",
	                             "^ID*HOST*USED*AVAIL*STATE"}},
	{.name = NULL},
};
const struct kind ceph_kind = {.name = "ceph", .shapes = ceph_shapes};

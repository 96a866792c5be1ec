/* inventory - adds what readers find to an inventory: machines, labels, services and shards */
#include "import/inventory/inventory_p.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/messages.h"
#include "base/sort.h"
#include "base/text.h"
#include "import/column_names_p.h"
#include "import/inventory/inventory.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"
#include "import/text/placeholders_p.h"
#include "yaml/quoting.h"

#define MAX_TEXT_BYTES ((size_t)32 << 10) /* bytes; a path in a file can have many such names */
#define MAX_KEY 1000u /* characters of a key as YAML, which permits 1,024 */

void inventory_init(struct inventory *inv, const struct import_options *options,
                    struct diag_list *diags)
{
	*inv = (struct inventory){.options = *options, .diags = diags};
	inv->work = xcalloc(1, sizeof(*inv->work));
}

static void release_work(struct inventory_work *w)
{
	VEC_EACH(known, &w->memories)
		if (known->kind->release)
			known->kind->release(known->memory);
	VEC_EACH(c, &w->cleaned)
		clean_release(*c);
	free_all(w->machine_index.slots, w->number_index.slots, w->alias_index.slots,
	         w->service_index.slots, w->shard_index.slots, w->shared_index.slots,
	         w->member_index.slots, w->seen_index.slots, w->seen.at, w->shared_links.at,
	         w->aliases.at, w->printed_ids.at, w->pods.at, w->pod_names.at, w->ordered_levels.at,
	         w->replica_shards.at, w->notes.at, w->dependencies.at, w->needed_stores.at,
	         w->disks.at, w->named_machines.at, w->service_kinds.at, w->memories.at,
	         w->end_callbacks.at, w->sources.at, w->cleaned.at, w->replies.at, w->views.at,
	         w->paged_lists.at, w->page_index.slots, w->reports.at, w->samples.at,
	         w->sample_index.slots, w);
}

void inventory_release(struct inventory *inv)
{
	VEC_EACH(service, &inv->services)
		vec_free(&service->settings);
	VEC_EACH(shared, &inv->shared)
		vec_free(&shared->members);
	VEC_EACH(unknown, &inv->unknowns)
		release_unknown(unknown);
	free_all(inv->machines.at, inv->labels.at, inv->levels.at, inv->services.at, inv->shards.at,
	         inv->replicas.at, inv->domains.at, inv->stops.at, inv->shared.at,
	         inv->service_order.at, inv->other_names.at, inv->unknowns.at, inv->drain_facts.at,
	         inv->trusted.at, inv->row_errors.at);
	if (inv->work)
		release_work(inv->work);
	arena_release(&inv->arena);
	*inv = (struct inventory){0};
}

/* ---- texts and messages ---- */

static bool is_long_key(struct slice s)
{
	CLEANUP(sb_release) struct strbuf key = {0};
	const size_t longest_escape = 10;

	if (s.len <= MAX_KEY / longest_escape)
		return false;
	CLEANUP(free_pointer) char *text = xstrndup(s.at, s.len);
	sb_add_yaml(&key, text);
	return key.len > MAX_KEY && utf8_count(sb_text(&key), key.len) > (int)MAX_KEY;
}

const char *inv_copy_text(struct reader *r, struct slice s)
{
	if (s.len > MAX_TEXT_BYTES) {
		report_error(r, s, MSG_VALUE_TOO_MANY_BYTES, MAX_TEXT_BYTES);
		s.len = 0;
	} else if (s.len && memchr(s.at, '\0', s.len)) {
		report_error(r, s, MSG_VALUE_HAS_NUL);
		s.len = 0;
	} else if (is_long_key(s)) {
		report_error(r, s, MSG_VALUE_TOO_MANY_CHARACTERS, MAX_KEY);
		s.len = 0;
	}
	return slice_copy(&r->inv->arena, s);
}

struct slice inv_printf(struct reader *r, const char *fmt, ...)
{
	struct strbuf text = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	return slice_of(sb_to_arena(&text, &r->inv->arena));
}

void *inv_kind_memory(struct reader *r, size_t size)
{
	struct inventory_work *w = r->inv->work;

	VEC_EACH(known, &w->memories)
		if (known->kind == r->kind)
			return known->memory;
	void *memory = arena_alloc(&r->inv->arena, size);
	vec_push(&w->memories, (struct kind_memory){r->kind, memory});
	return memory;
}

void inv_call_at_end(struct reader *r, void (*finish)(struct reader *r))
{
	struct inventory_work *w = r->inv->work;

	VEC_EACH(callback, &w->end_callbacks)
		if (callback->finish == finish)
			return;
	vec_push(&w->end_callbacks, (struct end_callback){*r, finish});
}

void report_empty(struct inventory *inv, struct src_pos pos, bool failed)
{
	struct diag *d = diag_error(inv->diags, "FL090", pos, "this export is empty");

	diag_hint(inv->diags, d, "%s",
	          failed ? "the command that wrote it may have failed: run it again, and read its messages" :
	                   "the command found nothing: check its arguments, or omit this file");
}

void report_refused(struct inventory *inv, const struct kind *kind, const char *why,
                    struct src_pos pos)
{
	struct diag *d = diag_error(inv->diags, "FL091", pos, "%s", why);

	diag_hint(inv->diags, d, "'faultline import --how %s' shows what to run", kind->name);
}

void report_at(struct reader *r, const char *code, struct slice where, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	diag_vadd(r->inv->diags, code, SEVERITY_ERROR, locate_text(&r->locator, where), fmt, ap);
	va_end(ap);
}

/* ---- machines ---- */

static void add_named_machine(struct reader *r, uint32_t machine)
{
	r->inv->machines.at[machine].named = (uint32_t)r->inv->work->named_machines.len;
	vec_push(&r->inv->work->named_machines,
	         (struct named_machine){.machine = machine, .source = r->source});
}

static uint32_t add_machine(struct reader *r, const char *name, struct slice where)
{
	struct inventory *inv = r->inv;
	const char *word = kind_text(r, "machine");

	if (inv->machines.len == MAX_DOMAINS)
		report_error(r, where, MSG_TOO_MANY_MACHINES, MAX_DOMAINS);
	vec_push(&inv->machines, (struct found_machine){
		.name = name, .word = word ? word : "node", .labels = NOTHING, .shared_links = NOTHING,
		.domain = NOTHING, .outer_host = NOTHING, .pos = locate_text(&r->locator, where),
		.source = r->source, .capacity = AMOUNT_NONE, .used = AMOUNT_NONE,
	});
	add_named_machine(r, (uint32_t)inv->machines.len - 1);
	if (r->topology)
		inv_set_flags(r, (uint32_t)inv->machines.len - 1, FOUND_IN_LIST);
	return (uint32_t)inv->machines.len - 1;
}

void inv_set_flags(struct reader *r, uint32_t machine, unsigned flags)
{
	struct found_machine *m = &r->inv->machines.at[machine];

	m->flags |= flags;
	if (flags & FOUND_UP)
		m->up_for |= r->inv->work->sources.at[r->source].kind_bit;
	if (flags & FOUND_IN_LIST) { /* which list counts doesn't depend on the order of lists */
		bool table = has_own_tables(r->kind), other = has_own_tables(m->list);
		if (!m->list || (table != other ? other : strcmp(m->list->name, r->kind->name) >= 0)) {
			m->list = r->kind;
			m->list_source = r->source;
		}
	}
	r->inv->work->named_machines.at[m->named].flags |= flags;
}

/*
 * Handles a machine that is named again. Exports are read one after the other, so it is known now
 * whether the previous one that named it has locations.
 */
static uint32_t find_named_machine(struct reader *r, uint32_t machine)
{
	struct found_machine *m = &r->inv->machines.at[machine];

	if (m->source != r->source) {
		m->flags |= r->inv->work->sources.at[m->source].located ? FOUND_IN_LOCATED_EXPORT : 0;
		m->source = r->source;
		add_named_machine(r, machine);
	}
	return machine;
}

uint32_t machine_named(const struct inventory *inv, struct slice name)
{
	const struct table *index = &inv->work->machine_index;
	uint64_t key = slice_hash(name);

	TABLE_EACH(at, index, key)
		if (slice_is(name, inv->machines.at[table_value(index, at)].name))
			return table_value(index, at);
	return NOTHING;
}

uint32_t inv_machine(struct reader *r, struct slice name, struct slice where)
{
	struct inventory *inv = r->inv;
	uint32_t machine = machine_named(inv, name);

	inv->work->mentions++;
	if (machine != NOTHING)
		return find_named_machine(r, machine);
	table_add(&inv->work->machine_index, slice_hash(name), (uint32_t)inv->machines.len);
	return add_machine(r, inv_copy_text(r, name), where);
}

/* The pattern of a kind is for example "broker-{}". */
struct slice inv_numbered_name(struct reader *r, uint64_t number)
{
	const char *form = kind_text(r, "numbered"), *hole = form ? strstr(form, "{}") : NULL;

	return inv_printf(r, "%.*s%" PRIu64 "%s", hole ? (int)(hole - form) : 0, hole ? form : "",
	                  number, hole ? hole + 2 : "");
}

uint32_t inv_numbered_machine(struct reader *r, uint64_t number, struct slice where)
{
	struct table *index = &r->inv->work->number_index;
	uint64_t key = hash_mix(hash_mix((uintptr_t)r->kind) ^ number);
	uint32_t at = table_first(index, key);

	r->inv->work->mentions++;
	if (at != TABLE_END)
		return find_named_machine(r, table_value(index, at));
	uint32_t machine = inv_machine(r, inv_numbered_name(r, number), where);
	table_add(index, key, machine);
	if (kind_text(r, "numbered")) { /* the number alone becomes an alias */
		struct slice digits = inv_printf(r, "%" PRIu64, number);
		r->inv->machines.at[machine].number = digits.at;
		inv_add_alias(r, machine, digits);
	}
	return machine;
}

void inv_add_alias(struct reader *r, uint32_t machine, struct slice name)
{
	struct inventory_work *w = r->inv->work;
	uint64_t key = slice_hash(name);

	if (!name.len)
		return;
	TABLE_EACH(at, &w->alias_index, key) {
		const struct alias *a = &w->aliases.at[table_value(&w->alias_index, at)];
		if (a->machine == machine && slice_is(name, a->name))
			return;
	}
	table_add(&w->alias_index, key, (uint32_t)w->aliases.len);
	vec_push(&w->aliases, (struct alias){inv_copy_text(r, name), machine});
}

void inv_add_id(struct reader *r, uint32_t machine, struct slice id)
{
	if (id.len && machine != NOTHING)
		vec_push(&r->inv->work->printed_ids, (struct alias){inv_copy_text(r, id), machine});
}

uint32_t inv_pod(struct reader *r, uint32_t machine, uint32_t service)
{
	vec_push(&r->inv->work->pods, (struct pod){machine, r->topology ? NOTHING : service});
	return (uint32_t)r->inv->work->pods.len - 1;
}

void inv_pod_name(struct reader *r, uint32_t pod, struct slice name)
{
	if (name.len)
		vec_push(&r->inv->work->pod_names, (struct pod_name){inv_copy_text(r, name), pod});
}

void inv_set_host(struct reader *r, uint32_t machine, struct slice host)
{
	struct found_machine *m = &r->inv->machines.at[machine];

	host = host_of(slice_trim(host));
	if (host.len)
		m->host = r->inv->work->named_machines.at[m->named].host = inv_copy_text(r, host);
}

uint32_t inv_machine_at_address(struct reader *r, struct slice address, struct slice where)
{
	uint32_t machine = inv_machine(r, address, where);

	inv_set_host(r, machine, address);
	if (r->inv->machines.at[machine].host) /* not for ":3306" */
		inv_set_flags(r, machine, FOUND_ADDRESS);
	return machine;
}

uint32_t machine_with_alias(const struct inventory *inv, const char *name)
{
	const struct inventory_work *w = inv->work;

	TABLE_EACH(at, &w->alias_index, hash_bytes(name, strlen(name)))
		if (!strcmp(w->aliases.at[table_value(&w->alias_index, at)].name, name))
			return w->aliases.at[table_value(&w->alias_index, at)].machine;
	return NOTHING;
}

bool reader_of_kind(struct inventory *inv, const char *kind, struct reader *ret)
{
	for (uint16_t i = 0; i < inv->work->sources.len; i++) {
		const struct read_output *o = &inv->work->sources.at[i];

		if (!kind || strcmp(o->kind->name, kind) != 0)
			continue;
		*ret = (struct reader){
			.inv = inv, .kind = o->kind, .shape = o->shape, .source = i, .locator = o->locator};
		return true;
	}
	return false;
}

/* ---- labels ---- */

void add_machine_label(struct inventory *inv, uint32_t machine, struct found_label label)
{
	label.next = inv->machines.at[machine].labels;
	vec_push(&inv->labels, label);
	inv->machines.at[machine].labels = (uint32_t)inv->labels.len - 1;
}

uint32_t level_number(struct inventory *inv, const char *name)
{
	for (size_t i = 0; i < inv->levels.len; i++)
		if (!strcmp(inv->levels.at[i].name, name))
			return (uint32_t)i;
	vec_push(&inv->levels, (struct found_level){.name = name});
	return (uint32_t)inv->levels.len - 1;
}

const char *level_set_by_user(struct reader *r, struct slice label)
{
	const struct import_options *o = &r->inv->options;

	for (size_t i = 0; i < o->nlevels; i++) {
		const char *equals = strchr(o->levels[i], '=');
		if (equals && slice_is(label, equals + 1))
			return arena_strndup(&r->inv->arena, o->levels[i], (size_t)(equals - o->levels[i]));
	}
	return NULL;
}

uint32_t inv_unordered_level(struct reader *r, struct slice label)
{
	const char *asked = level_set_by_user(r, label);
	const char *name = level_for_heading(label);

	if (asked) {
		uint32_t level = level_number(r->inv, asked);
		r->inv->levels.at[level].set_by_user = true;
		return level;
	}
	return level_number(r->inv, name ? name : inv_copy_text(r, label));
}

static uint32_t record_level_order(struct reader *r, uint32_t level)
{
	struct inventory_work *w = r->inv->work;

	for (size_t i = w->ordered_levels.len; i &&
	     w->ordered_levels.at[i - 1].source == r->source; i--)
		if (w->ordered_levels.at[i - 1].level == level)
			return level;
	vec_push(&w->ordered_levels, (struct ordered_level){level, r->source});
	return level;
}

uint32_t inv_level(struct reader *r, struct slice name)
{
	return record_level_order(r, inv_unordered_level(r, name));
}

uint32_t inv_exact_level(struct reader *r, const char *name)
{
	return record_level_order(r, level_number(r->inv, name));
}

uint32_t inv_tag_level(struct reader *r, struct slice name)
{
	const char *plain = inv_copy_text(r, name);
	const char *level = level_set_by_user(r, name) ? plain : kind_subtext(r, "labels", plain);

	if (!level)
		level = level_for_heading(name);
	return level ? inv_unordered_level(r, slice_of(level)) : NOTHING;
}

void note_location_override(struct inventory *inv, struct src_pos pos)
{
	count_note_at(inv, pos, NOTE_GUESSED, MSG_LOCATION_OVERRIDDEN);
}

/*
 * Returns whether `value` replaces the value of a label. --topology has precedence. In a single
 * export, the last row counts. The export of a system comes before a table. Between other exports,
 * the values are compared, so that the order of files doesn't matter.
 */
static bool is_label_replaced(struct reader *r, const struct found_label *label, struct slice value)
{
	bool other = is_topology(r->inv->work, label->source), same = label->source == r->source;

	if (slice_is(value, label->value))
		return r->topology || !other;
	if (r->topology != other) {
		note_location_override(r->inv, locate_text(&r->locator, value));
		return r->topology;
	}
	count_note(r, value, NOTE_GUESSED, same ? MSG_TWO_LOCATIONS : MSG_LOCATIONS_DIFFER);
	bool is_table = has_own_tables(r->kind);
	if (is_table != has_own_tables(r->inv->work->sources.at[label->source].kind))
		return !is_table;
	return same || natural_order(inv_copy_text(r, value), label->value) < 0;
}

/* Says that a value is ignored. A variable shows that the level exists, unlike "N/A". */
static void note_placeholder(struct reader *r, uint32_t level, struct slice value)
{
	r->inv->levels.at[level].is_expected |= has_template_variable(value);
	if (!slice_is_like(value, "unknown"))
		count_note(r, value, NOTE_GUESSED, MSG_LOCATION_PLACEHOLDER);
}

void inv_add_common_label(struct reader *r, uint32_t machine, uint32_t level, struct slice value,
                          struct src_pos *pos)
{
	struct inventory *inv = r->inv;

	value = slice_trim(value);
	if (level == NOTHING || !value.len)
		return;
	if (is_placeholder(value)) {
		note_placeholder(r, level, value);
		return;
	}
	if (strcmp(inv->levels.at[level].name, "host") != 0)
		inv->work->sources.at[r->source].located = true;
	struct found_label *label = find_machine_label(inv, machine, level);
	if (!label) {
		if (!pos->line)
			*pos = locate_text(&r->locator, value);
		add_machine_label(inv, machine, (struct found_label){
			.level = (uint16_t)level, .source = r->source, .value = inv_copy_text(r, value),
			.pos = *pos,
		});
	} else if (is_label_replaced(r, label, value)) {
		label->value = slice_is(value, label->value) ? label->value : inv_copy_text(r, value);
		label->source = r->source;
	}
}

void inv_add_label(struct reader *r, uint32_t machine, uint32_t level, struct slice value)
{
	inv_add_common_label(r, machine, level, value, &(struct src_pos){0});
}

/* ---- services ---- */

uint32_t inv_service(struct reader *r, struct slice name, struct slice where)
{
	struct inventory *inv = r->inv;
	struct table *index = &inv->work->service_index;

	if (!r->unnamed) /* cached, because there can be a million rows without a name */
		r->unnamed = inv->options.service ? inv->options.service : kind_text(r, "service");
	r->unnamed = r->unnamed ? r->unnamed : r->kind->name;
	if (!name.at || !name.len)
		name = slice_of(r->unnamed);
	uint64_t key = slice_hash(name) ^ (uintptr_t)r->kind;
	TABLE_EACH(at, index, key) {
		uint32_t service = table_value(index, at);
		if (slice_is(name, inv->services.at[service].name) &&
		    inv->work->service_kinds.at[service] == r->kind)
			return service;
	}
	table_add(index, key, (uint32_t)inv->services.len);
	vec_push(&inv->work->service_kinds, r->kind);
	vec_push(&inv->services, (struct found_service){
		.name = inv_copy_text(r, name), .system = kind_text(r, "system"),
		.pos = locate_text(&r->locator, where),
	});
	return (uint32_t)inv->services.len - 1;
}

static void set_parameter(struct found_service *s, struct found_setting setting)
{
	VEC_EACH(one, &s->settings) {
		if (!strcmp(one->key, setting.key)) {
			*one = setting;
			return;
		}
	}
	vec_push(&s->settings, setting);
}

void inv_set_parameter(struct reader *r, uint32_t service, const char *key, struct slice value)
{
	set_parameter(&r->inv->services.at[service],
	              (struct found_setting){.key = key, .value = inv_copy_text(r, value)});
}

void inv_mark_standby_cluster(struct reader *r, uint32_t service)
{
	struct found_service *s = &r->inv->services.at[service];

	s->is_standby_cluster = true;
	set_parameter(s, (struct found_setting){.key = "writes_from",
	                                        .value = "primary-cluster",
	                                        .comment = "a standby cluster: it accepts no writes"});
}

void inv_set_level_parameter(struct reader *r, uint32_t service, const char *key,
                             const struct level_limits *levels, const char *comment)
{
	struct level_limits *own = arena_alloc(&r->inv->arena, sizeof(*own));

	*own = *levels;
	set_parameter(&r->inv->services.at[service],
	              (struct found_setting){.key = key, .value = "", .comment = comment,
	                                     .levels = own});
}

void inv_add_dependency(struct reader *r, const char *service, const char *mode)
{
	struct inventory_work *w = r->inv->work;

	VEC_EACH(dependency, &w->dependencies)
		if (dependency->kind == r->kind && !strcmp(dependency->service, service))
			return; /* another file of this kind added it */
	vec_push(&w->dependencies, (struct found_dependency){r->kind, service, mode});
}

/* ---- shards ---- */

uint32_t inv_add_shard(struct reader *r, uint32_t service, struct slice name, struct slice where)
{
	struct inventory *inv = r->inv;

	vec_push(&inv->shards, (struct found_shard){
		.name = inv_copy_text(r, name), .service = service, .first = (uint32_t)inv->replicas.len,
		.at = where.at, .len = (uint16_t)(where.len < UINT16_MAX ? where.len : UINT16_MAX),
		.source = r->source,
	});
	return (uint32_t)inv->shards.len - 1;
}

static int compare_shard_positions(const void *a, const void *b)
{
	const struct found_shard *x = *(const struct found_shard *const *)a,
	                         *y = *(const struct found_shard *const *)b;

	return x->at < y->at ? -1 : x->at > y->at;
}

/* Looks up shards in the order of the text, because each search continues from the last one. */
void inventory_shard_positions(struct inventory *inv, struct src_pos *ret)
{
	const struct found_shard *shards = inv->shards.at, **order;
	size_t n = inv->shards.len - 1;

	order = xcalloc(n + 1, sizeof(*order));
	for (size_t i = 0; i < n; i++)
		order[i] = &shards[i];
	sort_stable(order, n, sizeof(*order), compare_shard_positions);
	for (size_t i = 0; i < n; i++)
		ret[order[i] - shards] = order[i]->at ? position_of_shard(inv, order[i]) :
		                                        (struct src_pos){0};
	free(order);
}

uint32_t inv_shard(struct reader *r, uint32_t service, struct slice name, struct slice where)
{
	struct inventory *inv = r->inv;
	struct table *index = &inv->work->shard_index;
	uint64_t key = slice_hash(name) ^ hash_mix(hash_pair(service, r->source));

	TABLE_EACH(at, index, key)
		if (slice_is(name, inv->shards.at[table_value(index, at)].name))
			return table_value(index, at);
	table_add(index, key, (uint32_t)inv->shards.len);
	return inv_add_shard(r, service, name, where);
}

void inv_add_replica(struct reader *r, uint32_t shard, uint32_t machine, enum role role,
                     unsigned rank)
{
	struct inventory *inv = r->inv;

	if (r->topology)
		return;
	if (shard + 1 != inv->shards.len && !inv->work->replicas_unordered) {
		/*
		 * Starts to record the shard of each replica. Called when replicas don't follow their
		 * shard.
		 */
		inv->work->replicas_unordered = true;
		for (size_t other = 0; other < inv->shards.len; other++) {
			size_t end = other + 1 < inv->shards.len ? inv->shards.at[other + 1].first :
			                                           inv->replicas.len;
			for (size_t i = inv->shards.at[other].first; i < end; i++)
				vec_push(&inv->work->replica_shards, (uint32_t)other);
		}
	}
	if (inv->work->replicas_unordered)
		vec_push(&inv->work->replica_shards, shard);
	vec_push(&inv->replicas, (struct found_replica){
		.machine = machine, .role = (uint8_t)role,
		.rank = (uint16_t)(rank < UINT16_MAX ? rank : UINT16_MAX),
	});
	inv->machines.at[machine].flags |= FOUND_HAS_REPLICAS;
}

void inv_set_lag(struct reader *r, uint32_t machine, uint64_t amount, const char *unit)
{
	r->inv->machines.at[machine].lag = inv_printf(r, "%" PRIu64 " %s", amount, unit).at;
}

void inv_mark_unavailable(struct reader *r, uint32_t shard, unsigned enough)
{
	r->inv->work->mentions++;
	r->inv->shards.at[shard].enough =
		enough == MAJORITY ? MAJORITY : enough < MAJORITY ? (uint8_t)enough : MAJORITY - 1;
}

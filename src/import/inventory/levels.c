/*
 * levels - finds the levels of the location tree and their order, and turns racks into cloud zones.
 *
 * The order is that of --level, then that of the exports, then the usual one in column_names.c.
 */
#include <inttypes.h>
#include <string.h>

#include "base/intern.h"
#include "base/messages.h"
#include "base/prose.h"
#include "import/column_names_p.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"
#include "yaml/quoting.h"

static bool is_own_machine(const struct inventory *inv, size_t machine)
{
	return !(inv->machines.at[machine].flags & FOUND_MERGED);
}

/* ---- zones ---- */

/*
 * Returns the length of the region in a zone's name such as "us-east-1a", "europe-west1-b" or
 * "usw2-az2". Returns 0 if it is not a zone's name.
 */
static size_t region_length(const char *zone)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz", digits[] = "0123456789";
	size_t word = strspn(zone, letters), at = word + strspn(zone + word, digits), words = 0;

	if (word && at > word && !strncmp(zone + at, "-az", 3) && zone[at + 3] &&
	    !zone[at + 3 + strspn(zone + at + 3, digits)])
		return at;
	for (at = word; word && zone[at] == '-' && (word = strspn(zone + at + 1, letters)); words++)
		at += 1 + word;
	/* after "us-east" comes "-1a", and after "europe-west" comes "1-b" */
	bool dash = zone[at] == '-';
	size_t numbers = strspn(zone + at + dash, digits), end = at + dash + numbers;
	const char *last = zone + end + !dash;
	return words && numbers && (dash || zone[end] == '-') && *last && strchr(letters, *last) &&
	       !last[1] ? end : 0;
}

static struct found_label *find_own_label(struct inventory *inv, uint32_t machine, uint32_t level)
{
	return is_own_machine(inv, machine) ? find_machine_label(inv, machine, level) : NULL;
}

/* Returns whether machines have this level. With `zones`, all values must be names of zones. */
static bool is_used(struct inventory *inv, uint32_t level, bool zones)
{
	bool any = false;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_label *label = find_own_label(inv, i, level);
		if (label && zones && !region_length(label->value))
			return false;
		any |= label != NULL;
	}
	return any;
}

/* Returns whether each machine has the region of its zone at another level, too. */
static bool has_regions(struct inventory *inv, uint32_t zone)
{
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_label *label = find_own_label(inv, i, zone);
		size_t len = label ? region_length(label->value) : 0;
		bool found = !label;
		for (uint32_t l = label ? inv->machines.at[i].labels : NOTHING; l != NOTHING && !found;
		     l = inv->labels.at[l].next)
			found = slice_is((struct slice){label->value, len}, inv->labels.at[l].value);
		if (!found)
			return false;
	}
	return true;
}

/*
 * Turns racks with names of cloud zones into zones, and adds a region level for zones. --level
 * prevents both.
 */
static void detect_cloud_zones(struct inventory *inv)
{
	uint32_t rack = level_number(inv, "rack"), zone = level_number(inv, "az"),
	         region = level_number(inv, "region");

	if (!inv->levels.at[rack].set_by_user && !is_used(inv, zone, false) &&
	    is_used(inv, rack, true)) {
		const char *name = inv->levels.at[rack].name;
		inv->levels.at[rack].name = inv->levels.at[zone].name;
		inv->levels.at[zone].name = name;
		zone = rack;
		if (!inv->options.without_options)
			count_note_at(inv, (struct src_pos){0}, NOTE_GUESSED,
			              inv->options.in_file ? MSG_RACKS_ARE_ZONES_IN_FILE : MSG_RACKS_ARE_ZONES);
	}
	if (!inv->levels.at[zone].set_by_user && !is_used(inv, region, false) &&
	    is_used(inv, zone, true) && !has_regions(inv, zone)) {
		for (uint32_t i = 0; i < inv->machines.len; i++) {
			const struct found_label *label = find_own_label(inv, i, zone);
			if (!label)
				continue;
			struct found_label above = *label;
			above.level = (uint16_t)region;
			above.value = arena_strndup(&inv->arena, label->value, region_length(label->value));
			add_machine_label(inv, i, above);
		}
	}
}

/* ---- racks of one export that are the zones of another ---- */

/* Turns the racks of a machine into zones. If it has a zone already, removes its rack instead. */
static void turn_machine_racks_into_zones(struct inventory *inv, uint32_t machine, uint32_t rack,
                                          uint32_t zone)
{
	uint32_t *link = &inv->machines.at[machine].labels, own = NOTHING;

	for (uint32_t l = *link; l != NOTHING; l = inv->labels.at[l].next)
		own = inv->labels.at[l].level == zone ? l : own;
	while (*link != NOTHING) {
		struct found_label *label = &inv->labels.at[*link];
		bool is_zone = label->level == rack && inv->work->sources.at[label->source].zones;
		if (is_zone && own != NOTHING) {
			*link = label->next;
			continue;
		}
		if (is_zone)
			label->level = (uint16_t)zone;
		link = &label->next;
	}
}

void turn_racks_into_zones(struct inventory *inv)
{
	uint32_t rack = level_number(inv, "rack"), zone = level_number(inv, "az");
	struct strings *zones = strings_new();
	bool any = false;

	VEC_EACH(label, &inv->labels)
		any |= label->level == zone && str_intern(zones, label->value, strlen(label->value));
	if (any && !inv->levels.at[rack].set_by_user) {
		/* in exports of brokers and databases on Kubernetes, often all racks are zones */
		VEC_EACH(source, &inv->work->sources)
			source->zones = true;
		VEC_EACH(label, &inv->labels)
			if (label->level == rack && !str_find(zones, label->value, strlen(label->value)) &&
			    !region_length(label->value))
				inv->work->sources.at[label->source].zones = false;
		for (uint32_t i = 0; i < inv->machines.len; i++)
			turn_machine_racks_into_zones(inv, i, rack, zone);
	}
	strings_free(zones);
}

/* ---- order ---- */

struct ordering {
	struct inventory *inv;
	VEC(uint32_t) levels;
};

/* Returns the position of a level in the usual order, or SIZE_MAX. */
static size_t usual_level_rank(const struct ordering *o, uint32_t level)
{
	return level_rank(o->inv->levels.at[level].name);
}

/* Returns whether the level at a position is usually smaller than one with this rank. */
static bool is_smaller(const struct ordering *o, size_t at, size_t rank)
{
	size_t own = usual_level_rank(o, o->levels.at[at]);

	return own != SIZE_MAX && own > rank;
}

static size_t position_of(const struct ordering *o, uint32_t level)
{
	size_t at = 0;

	while (at < o->levels.len && o->levels.at[at] != level)
		at++;
	return at;
}

static void insert_at(struct ordering *o, size_t at, uint32_t level)
{
	vec_push(&o->levels, level);
	for (size_t i = o->levels.len - 1; i > at; i--)
		o->levels.at[i] = o->levels.at[i - 1];
	o->levels.at[at] = level;
}

/* The levels of one export, in its order. */
struct chain { const struct ordered_level *at; size_t n; };

/*
 * Inserts the levels of an export. A new level goes between its neighbors in that export. Between
 * these, it goes to its usual position, or directly after the larger neighbor if it has none.
 */
static void insert_export_levels(struct ordering *o, struct chain c)
{
	for (size_t i = 0; i < c.n; i++) {
		size_t from = 0, to = o->levels.len, rank = usual_level_rank(o, c.at[i].level);
		if (position_of(o, c.at[i].level) < o->levels.len)
			continue;
		for (size_t k = 0; k < c.n; k++) {
			size_t at = position_of(o, c.at[k].level);
			if (at < o->levels.len && k < i && at >= from)
				from = at + 1;
			else if (at < to && k > i)
				to = at;
		}
		while (from < to && (rank == SIZE_MAX ? !i : !is_smaller(o, from, rank)))
			from++;
		insert_at(o, from, c.at[i].level);
	}
}

/* Sorts by descending length and then by name, so that the order of the exports doesn't matter. */
static int compare_chains(const void *a, const void *b, void *inventory)
{
	const struct chain *x = a, *y = b;
	const struct found_level *levels = ((const struct inventory *)inventory)->levels.at;
	int order = ORDER(y->n, x->n);

	for (size_t i = 0; i < x->n && !order; i++)
		order = strcmp(levels[x->at[i].level].name, levels[y->at[i].level].name);
	return order;
}

static void insert_all_export_levels(struct ordering *o)
{
	CLEANUP(vec_release) VEC(struct chain) chains = {0};

	VEC_EACH(level, &o->inv->work->ordered_levels) {
		if (!chains.len || level->source != chains.at[chains.len - 1].at->source)
			vec_push(&chains, (struct chain){.at = level});
		chains.at[chains.len - 1].n++;
	}
	vec_sort_with(&chains, compare_chains, o->inv);
	VEC_EACH(one, &chains)
		insert_export_levels(o, *one);
}

static void insert_user_levels(struct ordering *o)
{
	const struct import_options *options = &o->inv->options;

	for (size_t i = 0; i < options->nlevels; i++) {
		char *name =
			arena_strndup(&o->inv->arena, options->levels[i], strcspn(options->levels[i], "="));
		uint32_t level = level_number(o->inv, name);
		if (position_of(o, level) == o->levels.len)
			insert_at(o, o->levels.len, level);
	}
}

/*
 * Returns the name for the level of the machines. If all are of one kind, it is that kind's word.
 * But if a level above them has that name, it is "member".
 */
static const char *choose_machine_level_name(struct inventory *inv)
{
	const char *word = NULL;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];
		if (is_own_machine(inv, i) && !(m->flags & FOUND_IS_HOST))
			word = !word || !strcmp(word, m->word) ? m->word : "node";
	}
	for (size_t i = 0; word && i < inv->levels.len; i++)
		if ((inv->levels.at[i].machines || inv->levels.at[i].is_expected) &&
		    (!strcmp(inv->levels.at[i].name, word) ||
		     (!strcmp(word, "node") && !strcmp(inv->levels.at[i].name, "host"))))
			return "member";
	return word ? word : "node";
}

/*
 * Returns a valid name for a level. It has no spaces or colons, and is different from "shared",
 * "root" and the names before it.
 */
static const char *valid_level_name(struct inventory *inv, const char *name,
                                    const struct found_level *before, size_t n)
{
	char *clean = arena_strdup(&inv->arena, make_valid_name(inv, name, (struct src_pos){0}));
	bool taken = !strcmp(clean, "shared") || !strcmp(clean, "root");

	for (char *c = clean; *c; c++)
		if (*c == ' ' || *c == ':')
			*c = '-';
	for (size_t i = 0; i < n; i++)
		taken |= !strcmp(before[i].name, clean);
	return taken ? arena_printf(&inv->arena, "%s-%zu", clean, n + 1) : clean;
}

/* Returns the value of a parameter that contains levels, or NULL if no machine has any of them. */
static const char *value_with_levels(struct inventory *inv, const struct level_limits *levels,
                                     const uint16_t *renumbered, const struct found_level *used)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	for (size_t i = 0; i < levels->n; i++) {
		uint16_t level = renumbered[levels->at[i].level];
		if (level == UINT16_MAX) {
			count_note_at(inv, (struct src_pos){0}, NOTE_SKIPPED,
			              "[level of a placement rule has|levels of placement rules have] no domains here, so the [rule is|rules are] imported without [it|them]");
			continue;
		}
		sb_add(&sb, sb.len ? ", " : "");
		sb_add_yaml(&sb, used[level].name);
		if (levels->at[i].most)
			sb_addf(&sb, ": %" PRIu32, levels->at[i].most);
	}
	if (!sb.len)
		return NULL;
	return arena_printf(&inv->arena, levels->at[0].most ? "{%s}" : "%s", sb_text(&sb));
}

static void set_level_parameters(struct inventory *inv, const uint16_t *renumbered,
                                 const struct found_level *used)
{
	VEC_EACH(s, &inv->services) {
		size_t kept = 0;
		VEC_EACH(one, &s->settings) {
			struct found_setting setting = *one;
			if (setting.levels) {
				setting.value = value_with_levels(inv, setting.levels, renumbered, used);
				setting.yaml = true;
			}
			if (setting.value)
				s->settings.at[kept++] = setting;
		}
		s->settings.len = kept;
	}
}

/* ---- order and duplicates by the values of machines ---- */

/* Returns whether machines in the same domain of `inner` are also in the same domain of `outer`. */
static bool is_level_nested(struct inventory *inv, uint32_t inner, uint32_t outer)
{
	CLEANUP(table_release) struct table first = {0};

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_label *a = find_own_label(inv, i, inner),
		                         *b = find_own_label(inv, i, outer);
		if (!a || !b)
			continue;
		uint32_t same = table_find_or_add(&first, hash_text(0, a->value), i);
		if (strcmp(find_own_label(inv, same, outer)->value, b->value) != 0)
			return false;
	}
	return true;
}

/*
 * Returns whether two levels can also be nested the other way round, such as zones in datacenters.
 * The domains of the machines show which order is right.
 */
static bool can_be_swapped(const char *larger, const char *smaller)
{
	static const char *const pairs[][2] = {{"az", "dc"}, {"az", "location"}, {"country", "region"}};

	for (size_t i = 0; i < COUNT_OF(pairs); i++)
		if (!strcmp(larger, pairs[i][0]) && !strcmp(smaller, pairs[i][1]))
			return true;
	return false;
}

static void swap_levels(struct ordering *o)
{
	for (size_t i = 1; i < o->levels.len; i++) {
		uint32_t larger = o->levels.at[i - 1], smaller = o->levels.at[i];
		const struct found_level *levels = o->inv->levels.at;
		if (levels[larger].set_by_user || levels[smaller].set_by_user ||
		    !can_be_swapped(levels[larger].name, levels[smaller].name) ||
		    !is_level_nested(o->inv, larger, smaller) || is_level_nested(o->inv, smaller, larger))
			continue;
		o->levels.at[i - 1] = smaller;
		o->levels.at[i] = larger;
	}
}

/*
 * Returns whether two levels are the same with different names. For example, the region of a cloud
 * can be the datacenter of a database.
 */
static bool are_same_level(struct inventory *inv, uint32_t a, uint32_t b)
{
	bool any = false;

	if (inv->levels.at[a].set_by_user || inv->levels.at[b].set_by_user ||
	    !strcmp(inv->levels.at[b].name, "host"))
		return false;
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_label *x = find_own_label(inv, i, a), *y = find_own_label(inv, i, b);
		if (x && y && strcmp(x->value, y->value) != 0)
			return false;
		any |= x && y;
	}
	return any;
}

/* Keeps only the levels that machines have, in order, and updates the level numbers of labels. */
static void keep_used_levels(struct inventory *inv, const struct ordering *o)
{
	VEC(struct found_level) used = {0};
	CLEANUP(vec_release) VEC(uint16_t) renumbered = {0};

	for (uint32_t i = 0; i < inv->machines.len; i++)
		for (uint32_t l = is_own_machine(inv, i) ? inv->machines.at[i].labels : NOTHING;
		     l != NOTHING; l = inv->labels.at[l].next)
			inv->levels.at[inv->labels.at[l].level].machines++;
	for (size_t i = 0; i < inv->levels.len; i++)
		vec_push(&renumbered, UINT16_MAX);
	uint32_t last = NOTHING;
	VEC_EACH(at, &o->levels) {
		struct found_level *level = &inv->levels.at[*at];
		if (!level->machines && !level->is_expected)
			continue;
		if (last != NOTHING && are_same_level(inv, last, *at)) {
			renumbered.at[*at] = renumbered.at[last];
			continue;
		}
		last = *at;
		renumbered.at[*at] = (uint16_t)used.len;
		level->name = valid_level_name(inv, level->name, used.at, used.len);
		vec_push(&used, *level);
	}
	set_level_parameters(inv, renumbered.at, used.at);
	const char *own = choose_machine_level_name(inv);
	vec_push(&used, (struct found_level){.name = own});
	VEC_EACH(label, &inv->labels)
		label->level = renumbered.at[label->level];
	vec_free(&inv->levels);
	memcpy(&inv->levels, &used, sizeof(used));
}

void choose_levels(struct inventory *inv)
{
	struct ordering o = {.inv = inv};

	detect_cloud_zones(inv);
	insert_user_levels(&o);
	insert_all_export_levels(&o);
	for (uint32_t i = 0; i < inv->levels.len; i++)
		insert_export_levels(&o, (struct chain){&(struct ordered_level){.level = i}, 1});
	swap_levels(&o);
	keep_used_levels(inv, &o);
	vec_free(&o.levels);
}

/* ---- locations ---- */

/*
 * Reports machines without a location.
 *
 * Without the locations of all replicas, results about zones and racks would be wrong. So it is an
 * error if some machines have a location and others don't. Machines that were down, or that are in
 * an export with locations, are put into 'unknown' instead.
 */

#define MAX_REPORTED_NAMES 5u

struct locating {
	struct inventory *inv;
	VEC(uint32_t) unlocated; /* machines without a location */
	uint32_t example;        /* a label for the example in the hint, or NOTHING */
	bool any;                /* some machine has a location */
	bool listed;             /* a list of machines has locations; it should be complete */
};

/* Compares the name, also with its kind as a prefix: see name_apart() in shards.c. */
bool is_dependency(const struct inventory *inv, uint32_t service,
                   const struct found_dependency *dependency)
{
	const char *name = inv->services.at[service].name;
	size_t len = strlen(dependency->kind->name);

	if (!strncmp(name, dependency->kind->name, len) && name[len] == '-' &&
	    !strcmp(name + len + 1, dependency->service))
		return true;
	return !strcmp(name, dependency->service);
}

bool is_coordinator(const struct inventory *inv, uint32_t service)
{
	VEC_EACH(d, &inv->work->dependencies)
		if (d->kind == inv->work->service_kinds.at[service] && is_dependency(inv, service, d))
			return true;
	return false;
}

/*
 * Returns the label of the zone, or that of the largest level other than hosts. Returns NOTHING if
 * there is none.
 */
static uint32_t find_location_label(const struct inventory *inv, uint32_t machine)
{
	uint32_t found = NOTHING;

	for (uint32_t l = inv->machines.at[machine].labels; l != NOTHING; l = inv->labels.at[l].next) {
		uint16_t level = inv->labels.at[l].level;
		const char *name = level != UINT16_MAX ? inv->levels.at[level].name : "host";
		if (!strcmp(name, "az"))
			return l;
		if (strcmp(name, "host") != 0 && (found == NOTHING || level < inv->labels.at[found].level))
			found = l;
	}
	return found;
}

static void find_located_machines(struct locating *l)
{
	const struct inventory *inv = l->inv;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		uint32_t label = inv->machines.at[i].flags & FOUND_MERGED ? NOTHING :
		                                                            find_location_label(inv, i);
		if (label == NOTHING)
			continue;
		l->any = true;
		l->listed |= (inv->machines.at[i].flags & FOUND_CAN_HOST) ||
		             is_topology(inv->work, inv->labels.at[label].source);
		l->example = l->example == NOTHING ? label : l->example;
	}
}

/*
 * Collects the machines of one service that have no location. Exports with the locations of brokers
 * omit controllers on machines of their own, so these are not reported. A list of machines should
 * have them.
 */
static void find_machines_without_location(struct locating *l, const struct found_shard *first,
                                           const struct found_shard *end)
{
	const struct inventory *inv = l->inv;
	size_t before = l->unlocated.len;
	bool located = true;

	VEC_EACH(d, &inv->work->dependencies)
		located &= inv->work->service_kinds.at[first->service] != d->kind ||
		           !is_dependency(inv, first->service, d);
	located |= l->listed;
	for (const struct found_shard *shard = first; shard < end; shard++)
		for (uint32_t i = shard->first; i < shard->first + shard->nreplicas; i++) {
			uint32_t machine = inv->replicas.at[i].machine;
			if (find_location_label(inv, machine) != NOTHING)
				located = true;
			else if (!starts_down(&inv->machines.at[machine]) &&
			         !(inv->machines.at[machine].flags & FOUND_IN_LOCATED_EXPORT))
				vec_push(&l->unlocated, machine);
		}
	if (!located)
		l->unlocated.len = before;
}

/* Returns the name of a machine's host, or of the machine if it has none. */
static const char *name_for_table(const struct inventory *inv, uint32_t machine)
{
	const struct found_machine *m = &inv->machines.at[machine];

	if (m->outer_host != NOTHING)
		return inv->machines.at[m->outer_host].name;
	for (uint32_t l = m->labels; l != NOTHING; l = inv->labels.at[l].next)
		if (inv->labels.at[l].level != UINT16_MAX)
			return inv->labels.at[l].value;
	return m->name;
}

/* ---- hints ---- */

static void report_missing_names(struct locating *l)
{
	CLEANUP(sb_release) struct strbuf list = {0}, hint = {0};
	CLEANUP(vec_release) VEC(const char *) names = {0};
	const struct inventory *inv = l->inv;
	const struct found_machine *first = &inv->machines.at[*l->unlocated.at];
	const struct found_label *example = &inv->labels.at[l->example];
	bool kubernetes = inv->work->pods.len;
	size_t n = 0;

	VEC_EACH(machine, &l->unlocated) {
		vec_push(&names, name_for_table(inv, *machine));
		first = &inv->machines.at[*machine] < first ? &inv->machines.at[*machine] : first;
	}
	vec_sort(&names, compare_naturally);
	VEC_EACH(name, &names)
		if (!n || strcmp(*name, names.at[n - 1]) != 0)
			names.at[n++] = *name;
	VEC_EACH(machine, &inv->machines)
		kubernetes |= machine->list == &kubernetes_kind;
	sb_add_names(&list, names.at, n < MAX_REPORTED_NAMES ? n : MAX_REPORTED_NAMES, n);
	struct diag *d = diag_error(inv->diags, "FL093", first->pos,
	                            "no export has the location of %s, which %s replicas",
	                            sb_text(&list), n == 1 ? "has" : "have");
	diag_identity(inv->diags, d, ID_NO_LOCATION, names.at[0]);
	if (first->ambiguous_name)
		sb_addf(&hint, "'%s' is the name of several machines; ", first->ambiguous_name);
	bool is_node = first->outer_host != NOTHING || (first->flags & FOUND_CAN_HOST);
	if (kubernetes)
		sb_addf(&hint, "add the output of 'kubectl get %s -o json', or ",
		        is_node ? "nodes" : "pods -A");
	sb_addf(&hint, "add a table %s: 'node,%s' and a row such as '%s,%s'",
	        inv->options.without_options ? "as another file" : "with --topology",
	        inv->levels.at[example->level].name, names.at[0], example->value);
	diag_hint(inv->diags, d, "%s", sb_text(&hint));
}

/*
 * Notes that no export has locations, and which command prints them. The hint is for the kind of
 * the first service.
 */
static void report_no_locations(const struct inventory *inv)
{
	const struct kind *kind = inv->work->service_kinds.at[inv->service_order.at[0]];
	const char *command = text_of_kind(kind->name, "locations", NULL);
	static const char consequence[] = "are side by side, and results don't cover zones or racks";
	CLEANUP(sb_release) struct strbuf advice = {0};

	sb_addf(&advice, "%s%sadd them with %s", command ? command : "", command ? "; " : "",
	        inv->options.without_options ? "another file" : "--topology FILE");
	struct diag *d = diag_add(inv->diags, "FL093", SEVERITY_NOTE, (struct src_pos){0},
	                          "no export has locations, so all %s %s; %s",
	                          inv->levels.len > 1 ? "hosts" : "machines", consequence,
	                          sb_text(&advice));
	diag_identity(inv->diags, d, ID_NO_LOCATIONS, consequence, sb_text(&advice));
}

/* ---- machines in 'unknown' ---- */

static void report_partial_locations(struct inventory *inv)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	size_t n = 0;

	VEC_EACH(d, &inv->domains)
		if (d->machine != NOTHING &&
		    (inv->machines.at[d->machine].flags & (FOUND_UNKNOWN_LEVEL | FOUND_UNASSIGNED)) ==
		    FOUND_UNKNOWN_LEVEL && n++ < 3)
			sb_addf(&names, "%s%s", n > 1 ? ", " : "", inv->machines.at[d->machine].name);
	if (!n)
		return;
	withdraw_note(&(struct reader){.inv = inv}, MSG_LOCATION_PLACEHOLDER); /* this one says more */
	if (n > 3)
		sb_addf(&names, " and %zu more", n - 3);
	struct diag *d = diag_add(inv->diags, NOTE_GUESSED, SEVERITY_NOTE, (struct src_pos){0},
	                          "%s %s in 'unknown': not all of the location is known%s",
	                          sb_text(&names), prose_is_or_are(n),
	                          inv->options.in_file         ? "" :
	                          inv->options.without_options ? "; add an export or a table that has it" :
	                                                         "; --topology FILE adds it");
	diag_identity(inv->diags, d, ID_PARTIAL_LOCATION, sb_text(&names), prose_is_or_are(n),
	              inv->options.in_file ? "" : "; --topology FILE says where machines are");
}

void report_missing_locations(struct inventory *inv)
{
	struct locating l = {.inv = inv, .example = NOTHING};
	const struct found_shard *shards = inv->shards.at, *end = shards + inv->shards.len - 1;

	find_located_machines(&l);
	for (const struct found_shard *first = shards, *next; l.any && first < end; first = next) {
		for (next = first + 1; next < end && next->service == first->service; next++)
			continue;
		find_machines_without_location(&l, first, next);
	}
	if (l.unlocated.len && !inv->options.in_file)
		report_missing_names(&l);
	else
		report_partial_locations(inv);
	if (!l.any && shards < end && !inv->options.in_file)
		report_no_locations(inv);
	vec_free(&l.unlocated);
}

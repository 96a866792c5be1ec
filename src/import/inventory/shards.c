/*
 * shards - sorts services and shards, and the replicas of each shard. Merges duplicate shards, and
 * skips shards that can't be imported.
 */
#include <stdlib.h>
#include <string.h>

#include "base/glob.h"
#include "base/intern.h"
#include "base/messages.h"
#include "base/path.h"
#include "base/sort.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"

/* ---- repeated ---- */

/*
 * Finds outputs of one command from different times, such as before and after a failure. Together,
 * they would describe a cluster that never existed.
 */

static bool has_repeated_outputs(const struct inventory *inv)
{
	CLEANUP(table_release) struct table by_format = {0};

	for (uint16_t i = 0; i < inv->work->sources.len; i++) {
		const struct read_output *o = &inv->work->sources.at[i];
		uint64_t key = hash_mix((uintptr_t)o->shape ^ o->pos.file);

		if (!table_add_new(&by_format, key))
			return true;
	}
	return false;
}

void report_repeated(struct inventory *inv, struct src_pos first, struct src_pos second,
                     const char *name, const char *difference)
{
	struct diag *d = diag_error(inv->diags, "FL095", second, MSG_OUTPUT_TWICE, name, difference);

	d->also = first;
	d->also_message = "the earlier output";
	diag_hint(inv->diags, d, "keep only the output that shows the cluster as it is now");
}

void report_other_view(struct reader *r, struct slice self, uint64_t state, struct slice where,
                       const char *name, const char *difference)
{
	struct inventory_work *w = r->inv->work;
	const struct member_view now = {self, state, locate_text(&r->locator, where)};

	VEC_EACH(v, &w->views)
		if (self.len && slice_equal(v->self, self) && v->pos.file == now.pos.file &&
		    v->state != state) {
			report_repeated(r->inv, v->pos, now.pos, name, difference);
			return;
		}
	vec_push(&w->views, now);
}

static void report_sources(struct inventory *inv, uint16_t a, uint16_t b, uint32_t machine,
                           const char *difference)
{
	const struct read_output *sources = inv->work->sources.at;

	report_repeated(inv, sources[a < b ? a : b].pos, sources[a < b ? b : a].pos,
	                inv->machines.at[machine].name, difference);
}

/* Replicas also show who was down, but only for some shards, so other lists can differ. */
static bool was_down(const struct inventory *inv, const struct named_machine *m)
{
	return (m->flags & FOUND_DOWN) ||
	       (inv->work->sources.at[m->source].shows_all_up && !(m->flags & FOUND_UP));
}

bool report_repeated_states(struct inventory *inv)
{
	CLEANUP(table_release) struct table by_machine = {0};
	const struct inventory_work *w = inv->work;
	const struct named_machine *all = w->named_machines.at;

	if (!has_repeated_outputs(inv))
		return false;
	for (uint32_t i = 0; i < w->named_machines.len; i++) {
		const struct named_machine *now = &all[i];

		TABLE_EACH(at, &by_machine, now->machine) {
			const struct named_machine *before = &all[table_value(&by_machine, at)];

			if (was_down(inv, before) == was_down(inv, now) ||
			    w->sources.at[before->source].stateless || w->sources.at[now->source].stateless ||
			    !are_repeated(inv, before->source, now->source))
				continue;
			report_sources(inv, before->source, now->source, now->machine,
			               "is down in only one of them");
			return true;
		}
		table_add(&by_machine, now->machine, i);
	}
	return false;
}

/* Raises an unknown for two outputs that disagree about a shard, if one command printed both. */
static void suspect_different_times(struct inventory *inv, uint16_t first, uint16_t second)
{
	static const struct unknown_form times = {
		.id = "times", .interpretation = INTERPRET_MORE,
		.text = MSG_DIFFERENT_TIMES,
		.fix = "use only the newer one",
	};
	const struct read_output *a = &inv->work->sources.at[first < second ? first : second],
	                         *b = &inv->work->sources.at[first < second ? second : first];

	if (a == b || a->shape != b->shape || a->view)
		return;
	add_unknown(inv, (struct found_unknown){
		.form = &times, .kind = a->kind, .file = a->file, .detail = path_file_name(b->file),
		.pos = b->pos,
	});
}

/* Returns whether one file has two versions of a shard, after reporting it as an error. */
static bool report_repeated_shard(struct inventory *inv, const struct found_shard *a,
                                  const struct found_shard *b)
{
	const struct found_replica *replicas = inv->replicas.at;
	/* lines of two outputs can follow each other without anything between them */
	const bool is_one_file = a->source == b->source || are_repeated(inv, a->source, b->source);

	if (a->inexact || b->inexact)
		return false;
	for (uint32_t i = a->first; i < a->first + a->nreplicas; i++)
		for (uint32_t k = b->first; k < b->first + b->nreplicas; k++) {
			const struct found_replica *x = &replicas[i], *y = &replicas[k];
			bool leads = x->rank != y->rank && !(x->rank && y->rank);
			const char *difference = leads ? "leads in only one of them" :
			                         x->role != y->role ? "has another role in each" :
			                         x->lagging != y->lagging ? "is in sync in only one of them" : NULL;

			if (x->machine != y->machine || !difference)
				continue;
			if (is_one_file) {
				report_sources(inv, a->source, b->source, x->machine, difference);
				return true;
			}
			if (leads || x->role != y->role) /* merge_states() keeps a lag */
				suspect_different_times(inv, a->source, b->source);
		}
	return false;
}

/* ---- services ---- */

/*
 * Merges services that belong together, unless --per asks for separate ones. The merged service has
 * the settings of the first.
 */
static void merge_services(struct inventory *inv)
{
	struct strings *names = strings_new();
	CLEANUP(table_release) struct table targets = {0}; /* by the number of the name */

	for (uint32_t i = 0; i < inv->services.len; i++) {
		struct found_service *s = &inv->services.at[i];
		const char *per = text_of_kind(inv->work->service_kinds.at[i]->name, "per", NULL);
		s->target = i;
		if (!s->merge_into || (inv->options.per && per && !strcmp(inv->options.per, per)))
			continue;
		str_id name = str_intern(names, s->merge_into, strlen(s->merge_into));
		s->target = table_find_or_add(&targets, name, i);
		s->name = s->target == i ? s->merge_into : s->name;
	}
	strings_free(names);
}

static int compare_service_names(const void *a, const void *b, void *context)
{
	const struct inventory *inv = context;
	uint32_t s = *(const uint32_t *)a, t = *(const uint32_t *)b;
	int order = natural_order(inv->services.at[s].name, inv->services.at[t].name);

	return order_by(order, ORDER(s, t));
}

static void name_services(struct inventory *inv)
{
	VEC_EACH(s, &inv->services)
		s->name = make_valid_name(inv, s->name, s->pos);
	for (size_t i = 0; i < inv->services.len; i++)
		if (inv->services.at[i].target == i)
			vec_push(&inv->service_order, (uint32_t)i);
	vec_sort_with(&inv->service_order, compare_service_names, inv);
	/* Make names of services unique. If two kinds use a name, the second service gets a prefix. */
	struct strings *names = strings_new();
	VEC_EACH(service, &inv->service_order) {
		const char *own = inv->services.at[*service].name, *name = own;
		const char *kind = inv->work->service_kinds.at[*service]->name;
		for (unsigned n = 1; str_find(names, name, strlen(name)); n++)
			name = n == 1 ? arena_printf(&inv->arena, "%s-%s", kind, own) :
			                arena_printf(&inv->arena, "%s-%s-%u", kind, own, n);
		inv->services.at[*service].name = name;
		str_intern(names, name, strlen(name));
	}
	strings_free(names);
}

/* ---- replicas ---- */

void gather_replicas(struct inventory *inv)
{
	struct inventory_work *w = inv->work;
	VEC(struct found_replica) gathered = {0};
	uint32_t first = 0;

	if (!w->replicas_unordered)
		return;
	CLEANUP(free_pointer) uint32_t *next = xcalloc(inv->shards.len + 1, sizeof(*next));
	VEC_EACH(shard, &w->replica_shards)
		next[*shard]++;
	for (size_t shard_id = 0; shard_id < inv->shards.len; shard_id++) {
		uint32_t n = next[shard_id];
		inv->shards.at[shard_id].first = next[shard_id] = first;
		first += n;
	}
	vec_reserve(&gathered, inv->replicas.len);
	for (size_t i = 0; i < w->replica_shards.len; i++)
		gathered.at[next[w->replica_shards.at[i]]++] = inv->replicas.at[i];
	free(inv->replicas.at);
	inv->replicas.at = gathered.at;
	inv->replicas.cap = gathered.cap;
	vec_free(&w->replica_shards);
	w->replicas_unordered = false;
}

/* Insertion sort, because there are few replicas and they are mostly in order. */
static void sort_replicas(const struct inventory *inv, struct found_replica *replicas, size_t n)
{
	for (size_t i = 1; i < n; i++) {
		struct found_replica replica = replicas[i];
		const char *name = inv->machines.at[replica.machine].name;
		size_t at = i;
		for (; at; at--) {
			const struct found_replica *before = &replicas[at - 1];
			if (before->rank != replica.rank ? before->rank < replica.rank :
			    natural_order(name, inv->machines.at[before->machine].name) >= 0)
				break;
			replicas[at] = *before;
		}
		replicas[at] = replica;
	}
}

/* ---- selection of shards ---- */

static bool has_found_voter(const struct found_replica *replicas, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (replicas[i].role == ROLE_VOTER)
			return true;
	return false;
}

static void suspect_skipped_shard(struct inventory *inv, const struct found_shard *shard)
{
	static const struct unknown_form no_voter = {
		.id = "voters", .interpretation = INTERPRET_MORE,
		.text = MSG_SHARD_WITHOUT_VOTER_SKIPPED,
		.fix = "export the shards again, with their replicas",
	};
	struct found_unknown *u = add_unknown(inv, (struct found_unknown){
		.form = &no_voter, .kind = inv->work->service_kinds.at[shard->service],
	});

	if (u->n == 1)
		u->pos = position_of_shard(inv, shard);
}

static bool is_shard_imported(struct inventory *inv, const struct found_shard *shard,
                              size_t replicas)
{
	const struct import_options *o = &inv->options;

	if (inv->services.at[shard->service].superseded)
		return false;
	if (shard->inexact && !replicas) /* its export only has the states of members */
		return false;
	if ((o->nonly && !glob_matches_any(o->only, o->nonly, shard->name)) ||
	    glob_matches_any(o->except, o->nexcept, shard->name))
		return false;
	if (has_found_voter(inv->replicas.at + shard->first, replicas) || (shard->enough && replicas))
		return true;
	suspect_skipped_shard(inv, shard);
	return false;
}

/*
 * A file can't have such a shard, and importing only some of its replicas would give wrong results.
 */
static bool is_too_large(struct inventory *inv, const struct found_shard *shard, uint32_t replicas)
{
	if (replicas <= MAX_REPLICAS)
		return false;
	diag_error(inv->diags, "FL091", position_of_shard(inv, shard), MSG_TOO_MANY_REPLICAS,
	           shard->name, MAX_REPLICAS);
	return true;
}

/*
 * Removes shards that are not wanted, and packs the others. Usually there are none to remove, and
 * nothing moves.
 */
static void filter_shards(struct inventory *inv)
{
	struct found_shard *shards = inv->shards.at;
	size_t kept = 0;
	uint32_t replicas = 0;

	for (uint32_t i = 0; i < inv->shards.len; i++) {
		struct found_shard g = shards[i];
		uint32_t n = end_of_replicas(inv, i) - g.first;
		g.service = inv->services.at[g.service].target;
		if (!is_valid_name(g.name)) /* patterns match the names as they are in the file */
			g.name = make_valid_name(inv, g.name, position_of_shard(inv, &g));
		if (!is_shard_imported(inv, &g, n) || is_too_large(inv, &g, n))
			continue;
		sort_replicas(inv, inv->replicas.at + g.first, n);
		if (g.enough && !has_found_voter(inv->replicas.at + g.first, n)) {
			/* a shard must have a leader: the first standby, or else the first replica */
			struct found_replica *own = inv->replicas.at + g.first, *leader = own;
			while (leader < own + n && leader->role != ROLE_STANDBY)
				leader++;
			(leader < own + n ? leader : own)->role = ROLE_VOTER;
		}
		if (g.first != replicas)
			memmove(inv->replicas.at + replicas, inv->replicas.at + g.first,
			        n * sizeof(*inv->replicas.at));
		g.first = replicas;
		g.nreplicas = (uint16_t)n;
		replicas += n;
		shards[kept++] = g;
	}
	inv->shards.len = kept;
	inv->replicas.len = replicas;
}

/* ---- order of shards ---- */

/* Element to sort: a shard with its key. */
struct sorted_shard {
	uint32_t service; /* its position in the order of services */
	uint32_t shard;
	uint64_t key;     /* see natural_key(): if two are equal, compare the names */
};

static int compare_sorted_shards(const void *a, const void *b, void *inventory)
{
	const struct sorted_shard *x = a, *y = b;
	const struct inventory *inv = inventory;
	int order = order_by(ORDER(x->service, y->service), ORDER(x->key, y->key));

	if (!order)
		order = natural_order(inv->shards.at[x->shard].name, inv->shards.at[y->shard].name);
	return order_by(order, ORDER(x->shard, y->shard));
}

static bool are_sorted(const struct inventory *inv, const uint32_t *ranks)
{
	for (size_t i = 1; i < inv->shards.len; i++) {
		const struct found_shard *shard = &inv->shards.at[i];
		if (shard[-1].service == shard->service ? natural_order(shard[-1].name, shard->name) >= 0 :
		                                          ranks[shard[-1].service] > ranks[shard->service])
			return false;
	}
	return true;
}

/*
 * Returns an element for each shard, in sorted order. `ranks` has the position of each service. The
 * caller frees the array.
 */
static struct sorted_shard *sort_all_shards(struct inventory *inv, const uint32_t *ranks)
{
	struct sorted_shard *rows = xmalloc((inv->shards.len + 1) * sizeof(*rows));
	struct common_start { const char *name; size_t len; } *starts =
		xcalloc(inv->services.len + 1, sizeof(*starts)); /* of the names in each service */

	VEC_EACH(shard, &inv->shards) {
		struct common_start *start = &starts[shard->service];
		start->len = start->name ? natural_start(start->name, shard->name, start->len) :
		                           strlen(shard->name);
		start->name = shard->name;
	}
	for (uint32_t i = 0; i < inv->shards.len; i++) {
		const struct found_shard *shard = &inv->shards.at[i];
		rows[i] = (struct sorted_shard){ranks[shard->service], i,
		                                natural_key(shard->name + starts[shard->service].len)};
	}
	sort_stable_with(rows, inv->shards.len, sizeof(*rows), compare_sorted_shards, inv);
	free(starts);
	return rows;
}

/* ---- duplicate shards ---- */

#define MAX_CONFLICTS 100 /* after so many errors, stop */

/* Returns how many replicas of a shard are on machines that another one has, too. */
static uint32_t count_common_machines(const struct inventory *inv, const struct found_shard *shard,
                                      const struct found_shard *h)
{
	const struct found_replica *replicas = inv->replicas.at;
	uint32_t n = 0;

	for (uint32_t i = shard->first; i < shard->first + shard->nreplicas; i++) {
		uint32_t k = h->first, end = h->first + h->nreplicas;
		while (k < end && replicas[k].machine != replicas[i].machine)
			k++;
		n += k < end;
	}
	return n;
}

static void report_conflict(struct inventory *inv, const struct found_shard *shard,
                            const struct found_shard *first)
{
	struct diag *d = diag_error(
		inv->diags, "FL095", position_of_shard(inv, shard),
		"shard '%s' is on other machines here than in another export or line", shard->name);

	d->also = position_of_shard(inv, first);
	d->also_message = "first named here";
	if (are_repeated(inv, shard->source, first->source))
		diag_hint(inv->diags, d, "the output of the same command is in here twice: keep only the one "
		                         "that shows the cluster as it is now");
}

/* Adds what another export says about the state of the same shard. */
static void merge_states(const struct inventory *inv, struct found_shard *shard,
                         const struct found_shard *other)
{
	struct found_replica *replicas = inv->replicas.at;

	shard->enough = shard->enough ? shard->enough : other->enough;
	for (uint32_t i = shard->first; i < shard->first + shard->nreplicas; i++)
		for (uint32_t k = other->first; k < other->first + other->nreplicas; k++)
			replicas[i].lagging |=
				replicas[k].lagging && replicas[k].machine == replicas[i].machine;
}

/* Removes the replicas of merged shards, because users of the inventory count replicas. */
static void pack_replicas(struct inventory *inv)
{
	VEC(struct found_replica) packed = {0};

	vec_reserve(&packed, inv->replicas.len + 1);
	VEC_EACH(shard, &inv->shards) {
		memcpy(packed.at + packed.len, inv->replicas.at + shard->first,
		       shard->nreplicas * sizeof(*packed.at));
		shard->first = (uint32_t)packed.len;
		packed.len += shard->nreplicas;
	}
	vec_free(&inv->replicas);
	memcpy(&inv->replicas, &packed, sizeof(packed));
}

/*
 * Keeps one shard of each name. Returns false if two with the same name are on different machines.
 */
static bool merge_duplicate_shards(struct inventory *inv, const struct sorted_shard *rows)
{
	struct found_shard *shards = inv->shards.at, *last = shards;
	size_t differing = 0;

	for (size_t i = 1; i < inv->shards.len && differing < MAX_CONFLICTS; i++) {
		struct found_shard *shard = &shards[i];
		if (rows[i].key != rows[i - 1].key || shard->service != last->service ||
		    strcmp(shard->name, last->name) != 0) {
			*++last = *shard;
			continue;
		}
		if (report_repeated_shard(inv, last, shard))
			return false;
		uint32_t common = count_common_machines(inv, shard, last);
		bool same = common == shard->nreplicas && common == last->nreplicas;
		/* an exact export can correct one that is not, if they have a machine in common */
		if (!same && !(common && shard->inexact != last->inexact)) {
			report_conflict(inv, shard, last);
			differing++;
			continue;
		}
		struct found_shard other = last->inexact ? *last : *shard;
		*last = last->inexact ? *shard : *last;
		merge_states(inv, last, &other);
	}
	if (!differing && inv->shards.len && last + 1 != shards + inv->shards.len) {
		inv->shards.len = (size_t)(last + 1 - shards);
		pack_replicas(inv);
	}
	return !differing;
}

static bool sort_shards(struct inventory *inv, const uint32_t *ranks)
{
	if (are_sorted(inv, ranks))
		return true;
	CLEANUP(free_pointer) struct sorted_shard *rows = sort_all_shards(inv, ranks);
	/*
	 * Copy the shards into new memory in sorted order. This is faster than moving them in place,
	 * where each step would depend on the previous one.
	 */
	VEC(struct found_shard) sorted = {0};
	vec_reserve_large(&sorted, inv->shards.len + 1);
	for (size_t i = 0; i < inv->shards.len; i++)
		sorted.at[i] = inv->shards.at[rows[i].shard];
	free(inv->shards.at);
	inv->shards.at = sorted.at;
	inv->shards.cap = sorted.cap;
	return merge_duplicate_shards(inv, rows);
}

/* ---- all steps ---- */

bool finish_shards(struct inventory *inv)
{
	gather_replicas(inv);
	vec_reserve(&inv->replicas, 1); /* even shards without replicas need a valid pointer */
	merge_services(inv);
	name_services(inv);
	CLEANUP(free_pointer) uint32_t *ranks = xcalloc(inv->services.len + 1, sizeof(*ranks));
	for (size_t i = 0; i < inv->service_order.len; i++)
		ranks[inv->service_order.at[i]] = (uint32_t)i;
	filter_shards(inv);
	bool ok = sort_shards(inv, ranks);
	CLEANUP(free_pointer) bool *filled = xcalloc(inv->services.len + 1, sizeof(*filled));
	VEC_EACH(shard, &inv->shards)
		filled[shard->service] = true;
	VEC_KEEP(service, &inv->service_order, filled[*service]);
	vec_push(&inv->shards, (struct found_shard){.service = NOTHING});
	return ok;
}

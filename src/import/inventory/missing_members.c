/*
 * missing_members - finds members that earlier exports of a cluster had, and these lack.
 *
 * Many systems drop a failed member from their lists. inventory_finish() therefore saves all
 * members, and the next import gets them back: see import_options.earlier. A member that is missing
 * then is probably down. It is saved again, until it is back or the user forgets it.
 *
 * The saved text has a line for each item, with cells separated by tabs. Replicas belong to the
 * shard above them, and labels to the machine above them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/lines_p.h"

#define FIRST_LINE "faultline members 1"
#define MAX_SAVED_REPLICAS 100000u /* with more, only machines are saved */
#define MAX_CELLS 8
#define MAX_NAMED 3 /* machines in a message */

/*
 * Returns for each machine whether the kind of the first export names it. Only these identify a
 * cluster: others can belong to a service that several clusters share, such as a consensus store.
 * The caller frees the result.
 */
static bool *find_own_machines(const struct inventory *inv)
{
	const struct read_output *outputs = inv->work->sources.at;
	bool *own = xcalloc(inv->machines.len + 1, sizeof(*own));

	VEC_EACH(named, &inv->work->named_machines)
		own[named->machine] |= outputs[named->source].kind == outputs->kind;
	return own;
}

/* ---- writing ---- */

/* Adds a line of cells. Characters that have a meaning in the text are escaped as in a URL. */
static void add_line(struct strbuf *sb, size_t n, const char *const cells[])
{
	for (size_t i = 0; i < n; i++) {
		sb_add(sb, i ? "\t" : "");
		for (const char *c = cells[i]; c && *c; c++)
			if ((unsigned char)*c < ' ' || *c == '%')
				sb_addf(sb, "%%%02x", (unsigned)(unsigned char)*c);
			else
				sb_addc(sb, *c);
	}
	sb_addc(sb, '\n');
}

static void save_machine(struct strbuf *sb, const struct inventory *inv, uint32_t machine, bool own)
{
	const struct found_machine *m = &inv->machines.at[machine];
	const unsigned kept = FOUND_IN_LIST | FOUND_HOSTNAME | FOUND_CONFIRMED | FOUND_ADDRESS |
	                      FOUND_CAN_HOST;
	char flags[16];

	snprintf(flags, sizeof(flags), "%u", m->flags & kept);
	add_line(sb, 8, (const char *const[]){
		"machine", inv->work->sources.at[m->source].kind->name, flags, m->name, m->host, m->number,
		m->unconfirmed_name, own ? "" : "other",
	});
	for (uint32_t l = m->labels; l != NOTHING; l = inv->labels.at[l].next)
		add_line(sb, 3, (const char *const[]){
			"label", inv->levels.at[inv->labels.at[l].level].name, inv->labels.at[l].value,
		});
}

static void save_shard(struct strbuf *sb, const struct inventory *inv, uint32_t shard)
{
	const struct found_shard *found = &inv->shards.at[shard];
	const struct found_service *s = &inv->services.at[found->service];

	add_line(sb, 6, (const char *const[]){
		"shard", inv->work->service_kinds.at[found->service]->name, s->name, found->name, s->system,
		s->single ? "1" : "0",
	});
	for (uint32_t i = found->first; i < end_of_replicas(inv, shard); i++)
		add_line(sb, 3, (const char *const[]){
			"replica", role_info[inv->replicas.at[i].role].name,
			inv->machines.at[inv->replicas.at[i].machine].name,
		});
}

/* An inexact shard only has the states of members that another export lists. */
static bool is_saved(const struct inventory *inv, uint32_t shard)
{
	return !inv->shards.at[shard].inexact &&
	       inv->shards.at[shard].first < end_of_replicas(inv, shard);
}

static bool is_machine_saved(const struct inventory *inv, uint32_t machine)
{
	const unsigned unsaved = FOUND_MERGED | FOUND_FORGOTTEN | FOUND_UNASSIGNED | FOUND_NAMELESS;

	return !(inv->machines.at[machine].flags & unsaved);
}

void save_members(struct inventory *inv)
{
	CLEANUP(free_pointer) bool *own = find_own_machines(inv);
	struct strbuf sb = {0};

	gather_replicas(inv);
	sb_add(&sb, FIRST_LINE "\n");
	for (uint32_t i = 0; i < inv->machines.len; i++)
		if (is_machine_saved(inv, i))
			save_machine(&sb, inv, i, own[i]);
	VEC_EACH(a, &inv->work->aliases)
		if (is_machine_saved(inv, a->machine))
			add_line(&sb, 3, (const char *const[]){
				"alias", inv->machines.at[a->machine].name, a->name,
			});
	for (uint32_t i = 0; i < inv->shards.len && inv->replicas.len <= MAX_SAVED_REPLICAS; i++)
		if (is_saved(inv, i))
			save_shard(&sb, inv, i);
	inv->members = sb_to_arena(&sb, &inv->arena);
}

/* ---- reading ---- */

struct saved_label { const char *level, *value; };
struct saved_machine {
	const char *kind, *name, *host, *number, *unconfirmed_name;
	unsigned flags;
	size_t labels, end; /* its labels are from `labels` to `end` */
	uint32_t machine;   /* in the inventory */
	bool own;           /* see find_own_machines() */
	bool missing;
};
struct saved_alias { const char *machine, *name; };
struct saved_replica { const char *machine; enum role role; };
struct saved_shard {
	const char *kind, *service, *name, *system;
	bool single;
	size_t replicas, end;
};

struct saved_members {
	struct arena arena;
	VEC(struct saved_machine) machines;
	VEC(struct saved_label) labels;
	VEC(struct saved_alias) aliases;
	VEC(struct saved_shard) shards;
	VEC(struct saved_replica) replicas;
	struct table by_name; /* machines */
};

/* Returns a cell without escapes, or NULL if it is empty. */
static const char *cell_text(struct saved_members *all, struct slice cell)
{
	struct strbuf sb = {0};
	uint64_t escaped;

	if (!cell.len)
		return NULL;
	for (size_t i = 0; i < cell.len; i++)
		if (cell.at[i] == '%' && i + 2 < cell.len &&
		    slice_hex((struct slice){cell.at + i + 1, 2}, &escaped)) {
			sb_addc(&sb, (char)escaped);
			i += 2;
		} else {
			sb_addc(&sb, cell.at[i]);
		}
	return sb_to_arena(&sb, &all->arena);
}

static enum role role_named(const char *name)
{
	enum role role = ROLE_VOTER;

	for (enum role i = 0; i < ROLES; i++)
		role = !strcmp(role_info[i].name, name ? name : "") ? i : role;
	return role;
}

static void read_line(struct saved_members *all, const char *const *cells)
{
	const char *what = cells[0] ? cells[0] : "";

	if (!strcmp(what, "machine") && cells[3]) {
		table_add(&all->by_name, hash_bytes(cells[3], strlen(cells[3])),
		          (uint32_t)all->machines.len);
		vec_push(&all->machines, (struct saved_machine){
			.kind = cells[1], .flags = (unsigned)strtoul(cells[2] ? cells[2] : "0", NULL, 10),
			.name = cells[3], .host = cells[4], .number = cells[5], .unconfirmed_name = cells[6],
			.labels = all->labels.len, .end = all->labels.len, .machine = NOTHING, .own = !cells[7],
		});
	} else if (!strcmp(what, "label") && all->machines.len && cells[1] && cells[2]) {
		vec_push(&all->labels, (struct saved_label){cells[1], cells[2]});
		all->machines.at[all->machines.len - 1].end = all->labels.len;
	} else if (!strcmp(what, "alias") && cells[1] && cells[2]) {
		vec_push(&all->aliases, (struct saved_alias){cells[1], cells[2]});
	} else if (!strcmp(what, "shard") && cells[2] && cells[3]) {
		vec_push(&all->shards, (struct saved_shard){
			.kind = cells[1], .service = cells[2], .name = cells[3], .system = cells[4],
			.single = cells[5] && !strcmp(cells[5], "1"),
			.replicas = all->replicas.len, .end = all->replicas.len,
		});
	} else if (!strcmp(what, "replica") && all->shards.len && cells[2]) {
		vec_push(&all->replicas, (struct saved_replica){cells[2], role_named(cells[1])});
		all->shards.at[all->shards.len - 1].end = all->replicas.len;
	}
}

/* Reads what save_members() wrote. Anything else is ignored. */
static void read_members(struct saved_members *all, const char *text)
{
	struct text_lines lines = lines_of(slice_of(text));

	if (!lines_next(&lines) || !slice_is(lines.now, FIRST_LINE))
		return;
	while (lines_next(&lines)) {
		const char *cells[MAX_CELLS] = {0};
		struct slice rest = lines.now, cell;

		for (size_t i = 0; i < MAX_CELLS && slice_cut(&rest, '\t', &cell); i++)
			cells[i] = cell_text(all, cell);
		read_line(all, cells);
	}
}

const char *inventory_members_without_locations(const char *members, struct arena *arena)
{
	struct text_lines lines = lines_of(slice_of(members));
	struct strbuf kept = {0};

	while (lines_next(&lines)) {
		struct slice rest = lines.now, what;

		if (slice_cut(&rest, '\t', &what) && !slice_is(what, "label"))
			sb_addf(&kept, "%.*s\n", (int)lines.now.len, lines.now.at);
	}
	return sb_to_arena(&kept, arena);
}

static struct saved_machine *saved_machine_named(const struct saved_members *all, const char *name)
{
	TABLE_EACH(at, &all->by_name, hash_bytes(name, strlen(name)))
		if (!strcmp(all->machines.at[table_value(&all->by_name, at)].name, name))
			return &all->machines.at[table_value(&all->by_name, at)];
	return NULL;
}

/* ---- comparing ---- */

/* Returns the machine with this name, or NOTHING. Ignores entries that others replaced. */
static uint32_t find_present(const struct inventory *inv, const char *name)
{
	uint32_t machine = machine_named(inv, slice_of(name));

	return machine == NOTHING || (inv->machines.at[machine].flags & FOUND_FORGOTTEN) ? NOTHING :
	                                                                                   machine;
}

/*
 * Returns the only address that can belong to a saved machine, or NOTHING. Some exports list the
 * names of members that are up, and the addresses of all that are configured.
 */
static uint32_t find_by_address(const struct inventory *inv, const struct saved_members *all,
                                const struct saved_machine *m)
{
	uint32_t found = NOTHING;

	for (uint32_t i = 0; i < inv->machines.len && m->host && !is_address(m->name); i++)
		if ((inv->machines.at[i].flags & (FOUND_ADDRESS | FOUND_FORGOTTEN)) == FOUND_ADDRESS &&
		    has_host(inv->machines.at[i].name, m->host) &&
		    !saved_machine_named(all, inv->machines.at[i].name))
			found = i;
	for (size_t i = 0; i < all->machines.len && found != NOTHING; i++)
		if (&all->machines.at[i] != m && all->machines.at[i].host &&
		    !strcmp(all->machines.at[i].host, m->host))
			return NOTHING;
	return found;
}

/* Gives a machine that is only known by its address or ID the name that it had before. */
static void restore_name(struct inventory *inv, uint32_t machine, const char *name)
{
	inv->machines.at[machine].name = arena_strdup(&inv->arena, name);
	inv->machines.at[machine].flags &= ~(uint32_t)(FOUND_ADDRESS | FOUND_NAMELESS);
	table_add(&inv->work->machine_index, hash_bytes(name, strlen(name)), machine);
}

/* Marks the machines that these exports lack. Returns whether they are of the same cluster. */
static bool find_missing_machines(struct inventory *inv, struct saved_members *all)
{
	CLEANUP(free_pointer) bool *own = find_own_machines(inv);
	bool same = false;

	VEC_EACH(m, &all->machines) {
		m->machine = find_present(inv, m->name);
		if (m->machine == NOTHING)
			m->machine = machine_with_alias(inv, m->name);
		if (m->machine == NOTHING && (m->machine = find_by_address(inv, all, m)) != NOTHING)
			restore_name(inv, m->machine, m->name);
		m->missing = m->machine == NOTHING;
		if (m->missing || !m->own || !own[m->machine])
			continue;
		/* clusters can have machines with the same names, but not with the same addresses */
		const char *host = inv->machines.at[m->machine].host;
		same |= !host || !m->host || !strcmp(host, m->host);
	}
	return same;
}

#define VANISHED_FORM(down) { \
	.id = "missing", .interpretation = INTERPRET_STATE, .starts_down = (down), .message = "", \
	.text = "only earlier outputs have {machines} as [a member|members]", \
	.fix = "use --forget after removing a member on purpose", \
}
/* If other exports have the machine, only its replicas start as stopped. */
static const struct unknown_form vanished = VANISHED_FORM(true),
								 vanished_from = VANISHED_FORM(false);

static void add_missing_machine(struct reader *r, const struct saved_members *all,
                                struct saved_machine *saved)
{
	struct inventory *inv = r->inv;
	uint32_t machine = inv_machine(r, slice_of(saved->name), (struct slice){0});
	struct found_machine *m = &inv->machines.at[machine];

	m->flags = 0; /* another export can have replaced it: see FOUND_FORGOTTEN */
	m->host = saved->host ? inv_copy_text(r, slice_of(saved->host)) : NULL;
	m->unconfirmed_name = saved->unconfirmed_name ?
	                          inv_copy_text(r, slice_of(saved->unconfirmed_name)) : NULL;
	m->number = saved->number ? inv_copy_text(r, slice_of(saved->number)) : NULL;
	inv_set_flags(r, machine, saved->flags | FOUND_MISSING);
	inv_unknown_add_machine(r, (struct slice){0}, &vanished, machine);
	for (size_t i = saved->labels; i < saved->end; i++) {
		uint32_t level = level_number(inv, inv_copy_text(r, slice_of(all->labels.at[i].level)));

		add_machine_label(inv, machine, (struct found_label){
			.level = (uint16_t)level, .source = r->source,
			.value = inv_copy_text(r, slice_of(all->labels.at[i].value)),
		});
	}
	saved->machine = machine;
}

/* ---- replicas ---- */

/* A replica to add to a shard. Adding moves replicas, so all are found first. */
struct vanished_replica { uint32_t shard, machine; enum role role; };
typedef VEC(struct vanished_replica) missing_list;

/*
 * Returns the role that a former leader has now. If a standby has become the leader, the two have
 * exchanged their roles.
 */
static enum role role_after_failover(const struct inventory *inv, const struct saved_members *all,
                                     const struct saved_shard *s, uint32_t shard, enum role before)
{
	for (size_t i = s->replicas; i < s->end && before == ROLE_VOTER; i++) {
		const struct saved_replica *other = &all->replicas.at[i];
		const struct saved_machine *m = saved_machine_named(all, other->machine);

		FOUND_REPLICAS_EACH(replica, inv, shard)
			if (m && replica->machine == m->machine && other->role != ROLE_VOTER &&
			    replica->role == ROLE_VOTER)
				return other->role;
	}
	return before;
}

/* Several servers can each print the shard, and then it was saved several times. */
static bool has_vanished(const missing_list *all, uint32_t shard, uint32_t machine)
{
	VEC_EACH(v, all)
		if (v->shard == shard && v->machine == machine)
			return true;
	return false;
}

/*
 * Finds the replicas that a shard has lost. Those that moved to other machines are not lost. A
 * machine that is still there has lost a replica only if the system drops failed members from its
 * list. In others, that replica was removed.
 */
static void find_missing_replicas(struct inventory *inv, const struct saved_members *all,
                                  const struct saved_shard *s, uint32_t shard, missing_list *ret)
{
	bool drops = text_of_kind(s->kind, "drops", NULL);
	size_t now = end_of_replicas(inv, shard) - inv->shards.at[shard].first,
	       before = s->end - s->replicas;

	for (size_t i = s->replicas; i < s->end && now < before; i++) {
		const struct saved_replica *replica = &all->replicas.at[i];
		const struct saved_machine *m = saved_machine_named(all, replica->machine);

		if (!m || m->machine == NOTHING || !(m->missing || drops))
			continue;
		uint32_t k = inv->shards.at[shard].first, end = end_of_replicas(inv, shard);
		while (k < end && inv->replicas.at[k].machine != m->machine)
			k++;
		if (k < end || (drops && has_vanished(ret, shard, m->machine)))
			continue;
		vec_push(ret, (struct vanished_replica){
			shard, m->machine, role_after_failover(inv, all, s, shard, replica->role),
		});
		now++;
	}
}

/* Adds a shard whose machines are all missing. Others were deleted, and their machines remain. */
static void add_missing_shard(struct reader *r, const struct saved_members *all,
                              const struct saved_shard *s)
{
	for (size_t i = s->replicas; i < s->end; i++) {
		const struct saved_machine *m = saved_machine_named(all, all->replicas.at[i].machine);

		if (!m || !m->missing || m->machine == NOTHING)
			return;
	}
	uint32_t service = inv_service(r, slice_of(s->service), (struct slice){0});
	struct found_service *own = &r->inv->services.at[service];

	if (s->system)
		own->system = inv_copy_text(r, slice_of(s->system));
	own->single = s->single;
	uint32_t shard = inv_add_shard(r, service, slice_of(s->name), (struct slice){0});
	for (size_t i = s->replicas; i < s->end; i++)
		inv_add_replica(r, shard, saved_machine_named(all, all->replicas.at[i].machine)->machine,
		                all->replicas.at[i].role, 0);
}

static uint64_t shard_key(const char *kind, const char *service, const char *name)
{
	return hash_text(hash_text(hash_text(0, kind), service), name);
}

static void add_missing_replicas(struct inventory *inv, const struct saved_members *all)
{
	CLEANUP(table_release) struct table index = {0};
	CLEANUP(vec_release) missing_list missing = {0};
	CLEANUP(vec_release) VEC(const struct saved_shard *) gone = {0};
	struct reader r;

	gather_replicas(inv);
	for (uint32_t i = 0; i < inv->shards.len; i++) {
		uint32_t service = inv->shards.at[i].service;

		if (is_saved(inv, i))
			table_add(&index, shard_key(inv->work->service_kinds.at[service]->name,
			                            inv->services.at[service].name, inv->shards.at[i].name), i);
	}
	VEC_EACH(s, &all->shards) {
		bool found = false;

		TABLE_EACH(at, &index, shard_key(s->kind, s->service, s->name)) {
			find_missing_replicas(inv, all, s, table_value(&index, at), &missing);
			found = true;
		}
		if (!found)
			vec_push(&gone, s);
	}
	VEC_EACH(m, &missing) {
		uint32_t service = inv->shards.at[m->shard].service;

		if (!reader_of_kind(inv, inv->work->service_kinds.at[service]->name, &r))
			continue;
		inv_add_replica(&r, m->shard, m->machine, m->role, UINT16_MAX);
		inv->replicas.at[inv->replicas.len - 1].missing = true;
		inv_unknown_add_seen_machine(&r, &vanished_from, m->machine);
	}
	VEC_EACH(g, &gone)
		if (reader_of_kind(inv, (*g)->kind, &r))
			add_missing_shard(&r, all, *g);
}

/* ---- messages ---- */

/* Says which members are missing, because the systems themselves don't. */
static void report_missing(struct inventory *inv)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	CLEANUP(table_release) struct table named = {0};
	size_t n = 0;

	for (size_t i = 0; i < inv->machines.len + inv->replicas.len; i++) {
		uint32_t machine = i < inv->machines.len ? (uint32_t)i :
		                                           inv->replicas.at[i - inv->machines.len].machine;
		bool missing = i < inv->machines.len ? inv->machines.at[i].flags & FOUND_MISSING :
		                                       inv->replicas.at[i - inv->machines.len].missing;

		if (!missing || !table_add_new(&named, machine))
			continue;
		if (n++ < MAX_NAMED)
			sb_addf(&names, "%s%s", n > 1 ? ", " : "", inv->machines.at[machine].name);
	}
	if (n > MAX_NAMED)
		sb_addf(&names, " and %zu more", n - MAX_NAMED);
	inv->missing = n;
	if (n)
		diag_add(inv->diags, NOTE_GUESSED, SEVERITY_NOTE, (struct src_pos){0}, MSG_MEMBERS_VANISHED,
		         sb_text(&names), n == 1 ? "was" : "were", n == 1 ? "counts" : "count",
		         n == 1 ? "it was" : "they were");
}

static void add_all_missing(struct inventory *inv, struct saved_members *all)
{
	struct reader r;

	/* Elasticsearch only knows the ID of a voting node that has left: restore its name */
	VEC_EACH(a, &all->aliases) {
		uint32_t machine = find_present(inv, a->name);

		if (machine != NOTHING && starts_down(&inv->machines.at[machine]) &&
		    find_present(inv, a->machine) == NOTHING)
			restore_name(inv, machine, a->machine);
	}
	VEC_EACH(machine, &all->machines)
		if (machine->missing && reader_of_kind(inv, machine->kind, &r))
			add_missing_machine(&r, all, machine);
	VEC_EACH(a, &all->aliases) {
		const struct saved_machine *m = saved_machine_named(all, a->machine);

		if (m && m->missing && m->machine != NOTHING && reader_of_kind(inv, m->kind, &r))
			inv_add_alias(&r, m->machine, slice_of(a->name));
	}
	add_missing_replicas(inv, all);
}

void add_missing_members(struct inventory *inv)
{
	const struct import_options *o = &inv->options;

	inv->same_cluster = SIZE_MAX;
	for (size_t i = 0; i < o->nearlier && inv->same_cluster == SIZE_MAX; i++) {
		struct saved_members all = {0};

		read_members(&all, o->earlier[i]);
		if (find_missing_machines(inv, &all)) {
			inv->same_cluster = i;
			if (!o->forgets)
				add_all_missing(inv, &all);
		}
		free_all(all.machines.at, all.labels.at, all.aliases.at, all.shards.at, all.replicas.at,
		         all.by_name.slots);
		arena_release(&all.arena);
	}
	report_missing(inv);
}

/*
 * from - reads the key `from`, which imports domains or shards from exports of other systems
 *
 * Requirements, parameters and the location of replicas are set in the placement file. Exports are
 * untrusted: they must be in the directory of the file or below it, they can't refer to other
 * files, and messages quote them only if their format was recognized.
 */

#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "import/exports.h"
#include "import/inventory/found_domains.h"
#include "loader/files_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/sections/export_contents_p.h"
#include "loader/sections/from_p.h"
#include "loader/sections/groups_p.h"
#include "loader/sections/sections_p.h"
#include "loader/system/system_p.h"
#include "loader/unknowns_p.h"
#include "loader/values_p.h"

/*
 * The cache is emptied before the next export if the cached ones have more bytes. Their contents
 * need about as much memory again.
 */
#define MAX_CACHED_BYTES ((uint64_t)256 << 20)

/* ---- fields of 'from' ---- */

struct from_text {
	setting_list files;
	struct text_array only, except;
	struct scalar kind, names, service;
	VEC(const char *) levels;  /* "LEVEL=LABEL" */
	const char *machine_level; /* as in struct import_options */
};

static void read_files(struct loader *l, void *target, const struct field *field)
{
	take_texts(l, FIELD_TARGET(target, field), "text");
}

static void read_level_keys(struct loader *l, void *target, const struct field *field)
{
	struct from_text *from = target;

	(void)field;
	ENTRIES_EACH(e, l, MSG_A_LEVEL_MAPPING) {
		struct scalar key = take_text(l, "the name of a label or column");
		if (key.text)
			vec_push(&from->levels, arena_printf(&l->arena, "%s=%s", e.now.name, key.text));
	}
}

RECORD(from, MSG_A_FROM_MAPPING, NULL, {"file", read_files, offsetof(struct from_text, files)},
       {"kind", read_setting, offsetof(struct from_text, kind)}, {"levels", read_level_keys, 0},
       {"only", read_text_array, offsetof(struct from_text, only)},
       {"except", read_text_array, offsetof(struct from_text, except)},
       {"names", read_setting, offsetof(struct from_text, names)},
       {"service", read_setting, offsetof(struct from_text, service)});
enum { FROM_FILE, FROM_KIND, FROM_LEVELS, FROM_FIELDS = COUNT_OF(from_fields) };

/* Returns the place of a level among the entries "LEVEL=LABEL" of a `from`, or their number. */
static size_t find_level_entry(const struct from_text *from, const char *level)
{
	size_t i = 0;

	while (i < from->levels.len && (strcspn(from->levels.at[i], "=") != strlen(level) ||
	                                strncmp(from->levels.at[i], level, strlen(level)) != 0))
		i++;
	return i;
}

/* Puts the file's own levels first, in its order. Each is its own label, unless it has another. */
static void add_own_levels(struct loader *l, struct from_text *from)
{
	const struct own_levels *own = l->own_levels;

	for (size_t i = 0; i + 1 < own->n; i++) {
		const size_t at = find_level_entry(from, own->names[i]);

		if (at == from->levels.len)
			vec_push(&from->levels, arena_printf(&l->arena, "%s=%s", own->names[i], own->names[i]));
		const char *entry = from->levels.at[at];

		from->levels.at[at] = from->levels.at[i];
		from->levels.at[i] = entry;
	}
	from->machine_level = own->n ? own->names[own->n - 1] : NULL;
}

static void check_kind(struct loader *l, struct scalar kind)
{
	const char *near;

	if (!kind.text || export_kind_exists(kind.text, &near))
		return;
	struct diag *d = error_at(l, UNKNOWN_WORD, kind.pos, MSG_UNKNOWN_EXPORT_KIND,
	                          shown(l, kind.text));
	if (near)
		add_hint(l, d, "did you mean '%s'?", near);
	else
		add_hint(l, d, "'faultline import' lists the kinds");
}

/* ---- reading exports ---- */

/*
 * Copies a diagnostic of the exports' readers into the loader's list. Warnings and notes get the
 * position of the `from` key, where an ignore comment can suppress them. Errors keep their position
 * in the export.
 */
static void forward_diag(struct loader *l, const struct imported_export *t, const struct diag *d)
{
	struct diag *own;
	enum load_code code = 0;

	/* the placement file sets locations and parameters, so guesses about them don't matter */
	if (!t->topology && !strcmp(d->code, load_codes[GUESSED_OF_EXPORT].code))
		return;
	while (strcmp(load_codes[code].code, d->code) != 0)
		code++;
	if (d->severity == SEVERITY_ERROR) {
		own = error_at(l, code, d->pos.line ? d->pos : t->pos, "%s", d->message);
		if (d->pos.line && d->pos.file != t->pos.file)
			load_error_also(own, t->pos, "imported here");
	} else {
		own = diag_add(l->errors.diags, d->code, d->severity, t->pos, "%s", d->message);
		if (d->pos.line)
			load_error_also(own, d->pos, "here");
	}
	if (d->identity)
		diag_identity(l->errors.diags, own, "%s", d->identity);
	if (d->hint)
		add_hint(l, own, "%s", d->hint);
	if (d->unknown)
		own->unknown = arena_strdup(&l->errors.diags->arena, d->unknown);
}

static bool read_export(struct loader *l, struct export_contents *r, const char *kind,
                        struct scalar written)
{
	const struct source *parent = source_file(l->source, written.pos.file);
	const struct source *file = find_file(l, parent, written, true);
	size_t before = r->diags.all.len;

	if (!file)
		return false;
	if (file->file) /* then it isn't searched for ignore comments */
		l->source->files->all.at[file->file - 1]->source.is_export = true;
	l->cached_bytes += file->len;
	struct export e = {
		.name = file->name, .text = file->text, .len = file->len, .encoding = file->encoding,
		.file = file->file, .kind = kind,
	};
	bool ok = inventory_read(&r->inv, &e);
	/* messages about an unrecognized file must not quote it */
	for (size_t i = before; i < r->diags.all.len && !e.title; i++)
		r->diags.all.at[i]->pos = written.pos;
	return ok;
}

static bool read_inventory(struct loader *l, struct export_contents *r,
                           const struct from_text *from)
{
	struct import_options options = {
		.yaml = yaml_to_json,
		.in_file = true,
		.levels = from->levels.at,
		.nlevels = from->levels.len,
		.machine_level = from->machine_level,
		.own_systems = l->own_pods,
	};
	bool ok = true;

	inventory_init(&r->inv, &options, &r->diags);
	for (size_t i = 0; i < from->files.len; i++)
		ok = read_export(l, r, from->kind.text, from->files.at[i]) && ok;
	ok = ok && inventory_finish(&r->inv);
	for (uint32_t shard = 0; ok && shard + 1 < r->inv.shards.len; shard++) {
		size_t n = r->services.len;

		if (!n || r->services.at[n - 1].service != r->inv.shards.at[shard].service)
			vec_push(&r->services, (struct service_shards){
				.service = r->inv.shards.at[shard].service, .first = shard,
			});
		r->services.at[r->services.len - 1].end = shard + 1;
	}
	r->is_taken = xcalloc(r->inv.shards.len + 1, sizeof(*r->is_taken));
	return ok;
}

/* ---- cache ---- */

void release_cached_exports(struct loader *l)
{
	for (size_t i = 0; i < l->cached_contents.len; i++) {
		CLEANUP(free_pointer) struct export_contents *r = l->cached_contents.at[i];

		inventory_release(&r->inv);
		diag_release(&r->diags);
		free_all(r->services.at, r->is_taken);
		table_release(&r->known_states);
		table_release(&r->groups);
		sb_release(&r->cache_key);
	}
	vec_free(&l->cached_contents);
	l->cached_bytes = 0;
}

/*
 * Texts can't contain a NUL, so it separates them. The number of the including file is part of the
 * key because paths are relative to it.
 */
static void make_cache_key(struct strbuf *sb, const struct from_text *from)
{
	for (size_t i = 0; i < from->files.len; i++) {
		sb_addf(sb, "%u ", from->files.at[i].pos.file);
		sb_add(sb, from->files.at[i].text);
		sb_addc(sb, '\0');
	}
	sb_addc(sb, '\0');
	sb_add(sb, from->kind.text ? from->kind.text : "");
	sb_addc(sb, '\0');
	sb_add(sb, from->machine_level ? from->machine_level : "");
	for (size_t i = 0; i < from->levels.len; i++) {
		sb_addc(sb, '\0');
		sb_add(sb, from->levels.at[i]);
	}
}

static struct export_contents *find_cached(const struct loader *l, const struct strbuf *cache_key)
{
	for (size_t i = 0; i < l->cached_contents.len; i++) {
		struct export_contents *r = l->cached_contents.at[i];

		if (r->cache_key.len == cache_key->len &&
		    !memcmp(r->cache_key.text, cache_key->text, cache_key->len))
			return r;
	}
	return NULL;
}

static bool has_unknown(const struct inventory *inv, const char *id)
{
	VEC_EACH(u, &inv->unknowns)
		if (!strcmp(u->id, id))
			return true;
	return false;
}

/*
 * The topology is read before the systems of the file. These can recognize more pods, so `inv` has
 * the same exports again, and may lack unknowns that they raised the first time.
 */
static void withdraw_settled_unknowns(struct loader *l, const struct inventory *inv,
                                      const struct from_text *from)
{
	CLEANUP(sb_release) struct strbuf key = {0};

	make_cache_key(&key, from);
	sb_add(&key, "/0");
	const struct export_contents *first = find_cached(l, &key);
	if (!first)
		return;
	VEC_EACH(u, &first->inv.unknowns)
		if (!has_unknown(inv, u->id))
			withdraw_exported_unknown(l, u->id);
}

/*
 * Returns false if the exports have errors. Then the cache doesn't find them again, so that all
 * errors are reported each time.
 */
static bool find_contents(struct loader *l, struct imported_export *t, const struct from_text *from)
{
	CLEANUP(sb_release) struct strbuf cache_key = {0};
	bool ok = true;

	make_cache_key(&cache_key, from);
	sb_addf(&cache_key, "/%u", (unsigned)l->own_pods.n);
	t->contents = find_cached(l, &cache_key);
	if (!t->contents) {
		if (l->cached_bytes > MAX_CACHED_BYTES)
			release_cached_exports(l);
		t->contents = xcalloc(1, sizeof(*t->contents));
		vec_push(&l->cached_contents, t->contents);
		ok = read_inventory(l, t->contents, from);
		if (ok) {
			t->contents->cache_key = cache_key;
			cache_key = (struct strbuf){0};
		}
		if (ok && l->own_pods.n)
			withdraw_settled_unknowns(l, &t->contents->inv, from);
	}
	for (size_t i = 0; i < t->contents->diags.all.len; i++)
		forward_diag(l, t, t->contents->diags.all.at[i]);
	return ok;
}

/* Notes once if neither these exports nor those of the topology show which machines were down. */
static void check_states(struct loader *l, const struct imported_export *t)
{
	CLEANUP(vec_release) VEC(const struct inventory *) all = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};

	if (t->contents->states_checked)
		return;
	t->contents->states_checked = true;
	VEC_EACH(contents, &l->cached_contents)
		if (*contents == t->contents || (*contents)->has_topology)
			vec_push(&all, &(*contents)->inv);
	inventory_report_unknown_states(&t->contents->inv, all.at, all.len, &diags);
	DIAG_EACH(d, &diags)
		forward_diag(l, t, d);
}

/* ---- filters and parameters ---- */

static void store_settings(struct loader *l, const struct found_service *s)
{
	VEC_EACH(set, &s->settings) {
		bool known = set->yaml;
		for (size_t k = 0; k < l->exported_parameters.len && !known; k++)
			known = !strcmp(l->exported_parameters.at[k].key, set->key) &&
			        !strcmp(l->exported_parameters.at[k].value, set->value);
		if (!known)
			vec_push(&l->exported_parameters, (struct exported_parameter){
												  arena_strdup(&l->arena, set->key),
												  arena_strdup(&l->arena, set->value),
												  s->pos,
											  });
	}
}

static void store_system(struct loader *l, const struct found_service *s)
{
	const struct exported_system *last = l->exported_systems;
	const uint32_t service = (uint32_t)l->services.len;

	if (!s->rules_out || (last && last->service == service && last->rules_out == s->rules_out))
		return;
	const struct exported_system own = {
		last, service, arena_strdup(&l->arena, s->system), s->rules_out, s->pos,
	};
	l->exported_systems = arena_copy(&l->arena, &own, sizeof(own));
}

static void store_datacenters(struct loader *l, const struct inventory *inv,
                              const struct service_shards *shards)
{
	const uint32_t n = inventory_count_domains(inv, "dc", shards->first, shards->end);

	if (l->exported_datacenters.service != l->services.len)
		l->exported_datacenters.n = 0;
	l->exported_datacenters.service = (uint32_t)l->services.len;
	l->exported_datacenters.n = MAX(l->exported_datacenters.n, n);
}

/* Reports the errors in the rows of these shards, if they are selected. */
static void report_row_errors(struct loader *l, const struct imported_export *t,
                              const struct service_shards *shards)
{
	const struct inventory *inv = &t->contents->inv;

	VEC_EACH(e, &inv->row_errors) {
		uint32_t at = e->service == shards->service ? next_selected(t, shards->first, shards->end) :
		                                              shards->end;

		while (at < shards->end && strcmp(inv->shards.at[at].name, e->shard) != 0)
			at = next_selected(t, at + 1, shards->end);
		if (at < shards->end)
			forward_diag(l, t,
			             &(struct diag){.code = "FL091",
			                            .severity = SEVERITY_ERROR,
			                            .pos = e->pos,
			                            .message = e->message});
	}
}

static void store_service_settings(struct loader *l, const struct imported_export *t)
{
	const struct inventory *inv = &t->contents->inv;
	struct did_you_mean s = did_you_mean_begin(t->service.text ? t->service.text : "");
	bool any = false;

	for (size_t i = first_service_in_rows(t); i < t->contents->services.len; i++) {
		struct service_shards *shards = &t->contents->services.at[i];
		const struct found_service *found = &inv->services.at[shards->service];

		if (shards->first >= t->rows.end)
			break;
		if (next_selected(t, shards->first, shards->end) == shards->end)
			continue;
		did_you_mean_offer(&s, found->name);
		if (!is_service_selected(t, shards->service))
			continue;
		any = shards->taken = true;
		vec_push(&l->taken_services, arena_strdup(&l->arena, found->name));
		report_row_errors(l, t, shards);
		store_settings(l, found);
		store_system(l, found);
		store_datacenters(l, inv, shards);
	}
	if (t->service.text)
		t->contents->selected = t->pos;
	if (any || !t->service.text)
		return;
	struct diag *d = error_at(l, NO_SHARDS, t->service.pos, MSG_EXPORT_LACKS_SERVICE,
	                          shown(l, t->service.text));
	if (s.best)
		load_error_suggest(&l->errors, d, &s);
	else if (inv->service_order.len)
		add_hint(l, d, "its first service is '%s'",
		         shown(l, inv->services.at[*inv->service_order.at].name));
}

/* ---- taking ---- */

/* Returns the value of `file`: "a.csv", or "[a.csv, b.csv]". */
static const char *files_as_written(struct loader *l, const setting_list *files)
{
	CLEANUP(sb_release) struct strbuf names = {0};

	VEC_EACH(file, files)
		sb_addf(&names, "%s%s", names.len ? ", " : "", shown(l, file->text));
	return arena_printf(&l->arena, files->len > 1 ? "[%s]" : "%s", sb_text(&names));
}

/* `service` is set for the key `replicas`. */
static struct imported_export *read_from(struct loader *l, bool topology, const char *service,
                                         struct src_pos pos)
{
	struct imported_export *t = xcalloc(1, sizeof(*t));
	struct src_pos seen[FROM_FIELDS] = {{0}};
	struct from_text from = {0};
	size_t errors = l->errors.count;

	t->topology = topology;
	t->pos = pos;
	t->rows.end = UINT32_MAX;
	if (is_at(l, EVENT_LIST) || (is_at(l, EVENT_SCALAR) && !is_empty_value(l))) {
		take_texts(l, &from.files, "the name of a file");
	} else {
		record_read(l, &from_record, &from, seen);
	}
	if (topology)
		add_own_levels(l, &from);
	if (!seen[FROM_FILE].line && !from.files.len && !is_at(l, EVENT_STOP))
		error_at(l, MISSING_KEY, t->pos, MSG_FROM_WITHOUT_FILE);
	for (size_t i = FROM_LEVELS; i < FROM_FIELDS; i++)
		if (seen[i].line && (i == FROM_LEVELS) != t->topology)
			error_at(l, UNKNOWN_KEY, seen[i], MSG_FROM_KEY_MISPLACED, from_fields[i].name,
			         t->topology ? "a service" : "the topology");
	check_kind(l, from.kind);
	t->written_files = files_as_written(l, &from.files);
	t->names = from.names;
	t->service = from.service;
	t->only = from.only;
	t->except = from.except;
	bool ok = l->errors.count == errors && !is_at(l, EVENT_STOP) && find_contents(l, t, &from);
	vec_free(&from.files);
	vec_free(&from.levels);
	if (!ok || (service && !select_own_rows(l, t, service))) {
		import_release(t);
		return NULL;
	}
	t->contents->has_topology |= topology;
	l->has_exported_topology |= topology;
	if (!topology) {
		check_states(l, t);
		store_service_settings(l, t);
	}
	if (t->names.text)
		t->contents->names = t->names;
	return t;
}

struct imported_export *import_exports(struct loader *l, bool topology, struct src_pos pos)
{
	return read_from(l, topology, NULL, pos);
}

struct imported_export *import_members(struct loader *l, const char *service, struct src_pos pos)
{
	return read_from(l, false, service, pos);
}

void import_release(struct imported_export *t)
{
	if (!t)
		return;
	free(t->domains);
	free(t);
}

const struct inventory *import_inventory(const struct imported_export *t)
{
	return &t->contents->inv;
}

bool import_is_one_service(const struct imported_export *t)
{
	return t->contents->services.len == 1 || t->service.text;
}

const struct found_shard *import_next_shard(struct imported_export *t,
                                            const struct found_shard *last)
{
	const struct found_shard *shard = next_selected_shard(t, last);

	if (shard)
		t->contents->is_taken[shard - t->contents->inv.shards.at] = true;
	return shard;
}

/* ---- mapping machines to domains ---- */

static domain_id find_machine(struct loader *l, const struct imported_export *t,
                              const struct found_machine *m)
{
	const struct found_domain *own = &t->contents->inv.domains.at[m->domain];
	domain_id found = look_up_machine(l, t, m);

	if (found != NO_DOMAIN && own->down)
		vec_push(&l->found_down, found);
	if (found != NO_DOMAIN || (m->flags & FOUND_PLACEHOLDER))
		return found;
	struct src_pos pos = m->pos.line ? m->pos : t->pos;
	struct diag *d = error_at(l, NO_DOMAIN_FOR_MACHINE, pos, MSG_FROM_DOMAIN_UNCLEAR,
	                          shown(l, t->names.text ? mapped_name(l, t, m) : own->reference));
	load_error_also(d, t->pos, "imported here");
	if (m->number)
		add_hint(l, d, "add it to the topology, or map its name with 'names: \"%s{}\"'",
		         *m->word ? (char[]){*m->word, '\0'} : "");
	else
		add_hint(l, d, "add it to the topology, or add an export that lists the machines");
	return NO_DOMAIN;
}

bool import_leaves_out(const struct imported_export *t, uint32_t machine)
{
	return (t->contents->inv.machines.at[machine].flags & FOUND_PLACEHOLDER) && t->domains &&
	       t->domains[machine] == NO_DOMAIN;
}

bool import_domains_of(struct loader *l, struct imported_export *t, const struct found_shard *shard,
                       domain_list *ret)
{
	const struct found_replica *copies = t->contents->inv.replicas.at + shard->first;
	bool whole = true;

	if (!t->domains)
		t->domains = xcalloc(t->contents->inv.machines.len, sizeof(*t->domains));
	vec_reserve(ret, shard->nreplicas);
	for (uint32_t i = 0; i < shard->nreplicas; i++) {
		domain_id *d = &t->domains[copies[i].machine];
		if (*d == ROOT)
			*d = find_machine(l, t, &t->contents->inv.machines.at[copies[i].machine]);
		ret->at[i] = *d;
		whole &= *d != NO_DOMAIN || import_leaves_out(t, copies[i].machine);
	}
	ret->len = whole ? shard->nreplicas : 0;
	return whole;
}

/* ---- unknowns ---- */

#define ALL_KINDS (UINT32_MAX >> 1) /* as found_machine.up_for */

static uint8_t level_of_machines(const struct loader *l, const domain_list *machines)
{
	return machines->len ? l->builder.model->domains[machines->at[0]].level : 0;
}

/* `machines` replace those of the unknown. */
static void add_exported_unknown(struct loader *l, const struct imported_export *t,
                                 const struct found_unknown *u, enum interpretation interpretation,
                                 const domain_list *machines)
{
	struct unknown exported = {
		.id = u->id,
		.text = u->text,
		.run = u->run,
		.fix = u->fix,
		.interpretation = interpretation,
		.machines = machines->at,
		.nmachines = (uint32_t)machines->len,
		.pos = t->pos,
	};

	if (unknown_row(&exported)->details == DETAILS_PODS)
		exported.pods = (struct unknown_pods){
			.spare = u->spare, .is_movable = u->is_movable, .is_of_from = !t->topology};
	else if (unknown_row(&exported)->details == DETAILS_LOCATION)
		exported.location.level = u->form->is_about_shared ? LEVEL_SHARED :
		                                                     level_of_machines(l, machines);
	if (unknown_row(&exported)->changes == CHANGES_SHARDS && !t->topology)
		vec_push(&l->partial_services, (uint32_t)l->services.len);
	add_stated_unknown(l, &(struct stated_unknown){.unknown = exported});
}

/* The file describes its services itself, and an unknown whose machines it lacks isn't about it. */
static void add_if_relevant(struct loader *l, const struct imported_export *t,
                            const struct found_unknown *u, const domain_list *machines)
{
	if (!u->services.len && (machines->len || !u->machines.len))
		add_exported_unknown(l, t, u, u->form->interpretation, machines);
}

/* Without services from these exports, a file can be meant for the healthy state only. */
void import_topology_unknowns(struct loader *l, struct imported_export *t, const domain_id *domains)
{
	const struct inventory *inv = &t->contents->inv;

	VEC_EACH(m, &inv->machines)
		if (m->domain != NOTHING && domains[m->domain] != NO_DOMAIN)
			table_add(&t->contents->known_states, hash_mix(domains[m->domain]),
			          m->flags & FOUND_DOWN ? ALL_KINDS : m->up_for);
	VEC_EACH(u, &inv->unknowns) {
		CLEANUP(vec_release) domain_list machines = {0};

		if (u->form->lacks_only_rows) /* naming a machine that is missing is an error */
			continue;
		VEC_EACH(machine, &u->machines) {
			const struct found_machine *m = &inv->machines.at[*machine];
			bool matters = form_changes(u->form) != CHANGES_STATES ||
			               (m->flags & (FOUND_SUSPECT | FOUND_UNCLEAR));

			if (matters && domains[m->domain] != NO_DOMAIN)
				vec_push(&machines, domains[m->domain]);
		}
		add_if_relevant(l, t, u, &machines);
	}
}

/* Returns whether the exports of the topology show the state of a member in this domain. */
static bool is_state_in_topology(const struct loader *l, const struct found_machine *m,
                                 domain_id domain)
{
	VEC_EACH(contents, &l->cached_contents) {
		const struct table *known = &(*contents)->known_states;
		uint32_t at = table_first(known, hash_mix(domain));

		if (at != TABLE_END && !(m->member_of & ~table_value(known, at)) &&
		    (table_value(known, at) == ALL_KINDS || !(m->flags & FOUND_SUSPECT)))
			return true;
	}
	return false;
}

/*
 * Returns the domain of an uncertain machine, or NO_DOMAIN if the unknown doesn't apply to it here.
 */
static domain_id find_uncertain_machine(struct loader *l, const struct imported_export *t,
                                        const struct found_unknown *u, uint32_t machine)
{
	const struct found_machine *m = &t->contents->inv.machines.at[machine];
	domain_id used = t->domains ? t->domains[machine] : ROOT;

	if (form_changes(u->form) != CHANGES_STATES)
		return used != ROOT ? used : look_up_machine(l, t, m);
	return used == ROOT || used == NO_DOMAIN || is_state_in_topology(l, m, used) ? NO_DOMAIN : used;
}

void import_service_unknowns(struct loader *l, const struct imported_export *t)
{
	VEC_EACH(u, &t->contents->inv.unknowns) {
		CLEANUP(vec_release) domain_list machines = {0};
		bool is_left_out = false;

		VEC_EACH(machine, &u->machines) {
			domain_id domain = find_uncertain_machine(l, t, u, *machine);

			if (domain != NO_DOMAIN)
				vec_push(&machines, domain);
			is_left_out |= import_leaves_out(t, *machine);
		}
		if (is_left_out && form_changes(u->form) == CHANGES_STATES)
			add_exported_unknown(l, t, u, INTERPRET_MORE, &(domain_list){0});
		else
			add_if_relevant(l, t, u, &machines);
	}
}

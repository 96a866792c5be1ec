/*
 * from_exports - makes a placement of the exports of a cluster
 *
 * exports_read() reads one export after the other into an inventory, exports_combine() completes
 * it, and exports_to_placement() writes it as a placement.
 */
#include "input/exports/from_exports.h"

#include <string.h>

#include "base/messages.h"
#include "base/path.h"
#include "base/text.h"
#include "import/inventory/inventory.h"
#include "import/paste/sketch.h"
#include "import/setting_output.h"
#include "input/exports/default_requirement_p.h"
#include "input/exports/imported.h"
#include "input/exports/settings_from_outputs.h"
#include "input/exports/write_placement.h"
#include "kubernetes/manifests.h"

/* ---- reading ---- */

void exports_begin(struct exports *e, const struct import_options *options)
{
	*e = (struct exports){0};
	source_from_text(&e->source, "<import>", "", 0);
	inventory_init(&e->inv, options, &e->diags);
	e->inv.options.yaml = yaml_to_json;
}

/* Returns the format that the caller sets for a file, or NULL. */
static const char *find_kind(const struct exports *e, const char *path)
{
	const char *kind = NULL;

	for (size_t i = 0; i < e->nformats; i++) {
		const char *from = e->formats[i], *equals = strrchr(from, '=');
		if (!equals)
			kind = kind ? kind : from;
		else if (strlen(path) == (size_t)(equals - from) && !strncmp(path, from, strlen(path)))
			return equals + 1;
	}
	return kind;
}

const struct export *exports_read(struct exports *e, struct source *file, const char *path,
                                  bool topology)
{
	const struct source *kept = source_add_export(&e->source, file);

	if (!kept)
		return NULL;
	vec_push(&e->files, (struct export){
		.name = kept->name, .text = kept->text, .len = kept->len, .encoding = kept->encoding,
		.file = kept->file, .kind = find_kind(e, path), .topology = topology,
	});
	struct export *x = &e->files.at[e->files.len - 1];

	inventory_read(&e->inv, x);
	/* without directories: others may read the title */
	sb_addf(&e->title, "%s%s", e->title.len ? "\n" : "",
	        !strcmp(path, "-") ? "standard input" : path_file_name(path));
	if (x->system)
		word_list_add_once(&e->systems, x->system);
	return x;
}

bool exports_take_output(struct exports *e, struct source *file)
{
	const struct source *kept = setting_output_is_known(file->text, file->len)
		? source_add_export(&e->source, file) : NULL;

	if (kept)
		vec_push(&e->settings, kept);
	return kept;
}

void exports_end(struct exports *e)
{
	inventory_release(&e->inv);
	diag_release(&e->diags);
	source_release(&e->source);
	free_all(e->files.at, e->settings.at, e->title.text, e->systems.at);
}

/* ---- the command that imports ---- */

void sb_add_import_word(struct strbuf *sb, const char *option, const char *word)
{
	sb_addf(sb, "%s ", option);
	sb_add_shell_word(sb, word, "_./=:,@%+-");
}

/* ---- completing the inventory ---- */

static bool has_unknown(const struct inventory *inv, const struct found_unknown *wanted)
{
	VEC_EACH(u, &inv->unknowns)
		if (form_changes(u->form) == form_changes(wanted->form) && !strcmp(u->id, wanted->id))
			return true;
	return false;
}

/*
 * Reads the exports again as `from` will. That takes a file to select what it needs, and to
 * describe its services itself, so it raises fewer unknowns. The new file has to state the others.
 */
static void find_unknowns_lost_by_reference(struct exports *e)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(inventory_release) struct inventory again;
	struct import_options options = e->inv.options;

	options.in_file = true;
	inventory_init(&again, &options, &diags);
	VEC_EACH(file, &e->files) {
		struct export copy = *file;

		inventory_read(&again, &copy);
	}
	const bool ok = inventory_finish(&again);

	VEC_EACH(u, &e->inv.unknowns)
		u->is_lost_by_reference = !ok || u->services.len || !has_unknown(&again, u);
}

bool exports_combine(struct exports *e, bool refers)
{
	if (!e->files.len && e->settings.len) {
		struct diag *d = diag_error(&e->diags, "FL092", (struct src_pos){.file = 1},
		                            MSG_ONLY_SETTINGS);
		diag_hint(&e->diags, d, "add the placement file or the cluster's other exports");
		return false;
	}
	if (!inventory_finish(&e->inv))
		return false;
	if (e->settings.len)
		settings_take_from_outputs(e);
	if (refers)
		find_unknowns_lost_by_reference(e);
	if (e->survive && !strcmp(e->survive, "none"))
		return true;
	e->wrong_level = e->survive ? check_requirement_level(&e->inv, e->survive) : NULL;
	if (!e->wrong_level)
		add_default_requirements(&e->inv, e->survive, refers);
	return !e->wrong_level;
}

/* ---- a placement in memory ---- */

/* Reports an error if there are only machines, because then there is nothing to check. */
static bool has_shards(struct exports *e)
{
	const char *shape = e->files.at->shape;
	struct diag *d;

	if (e->inv.shards.len > 1 || e->allows_no_shards || e->inv.options.uses_all_pods)
		return true;
	d = diag_add(&e->diags, "FL092", SEVERITY_ERROR, (struct src_pos){.file = 1},
	             MSG_ONLY_MACHINES);
	if (manifest_has_room_to_check(&e->source, false))
		diag_hint(&e->diags, d, "'faultline check' shows whether these pods have room after a failure");
	else
		diag_hint(&e->diags, d, "add another export; 'faultline import --how %.*s' shows what to run",
		          (int)strcspn(shape, ":"), shape);
	diag_add_sketch(&e->diags, d, e->files.at->text, e->files.at->len);
	return false;
}

/*
 * Saves the positions of shards and services, and other names of machines, because the inventory is
 * freed. Positions refer to the exports, which remain as files of the source.
 */
static void save_positions_and_names(struct inventory *inv, struct imported *ret)
{
	struct arena *a = &ret->arena;

	ret->nshards = (uint32_t)inv->shards.len - 1;
	ret->shards = arena_alloc(a, (ret->nshards + 1) * sizeof(*ret->shards));
	inventory_shard_positions(inv, ret->shards);
	ret->services = arena_alloc(a, (inv->service_order.len + 1) * sizeof(*ret->services));
	VEC_EACH(service, &inv->service_order)
		ret->services[ret->nservices++] = inv->services.at[*service].pos;
	ret->names = arena_alloc(a, (inv->other_names.len + 1) * sizeof(*ret->names));
	VEC_EACH(other, &inv->other_names)
		ret->names[ret->nnames++] = (struct imported_name){
			arena_strdup(a, other->name), arena_strdup(a, inv->domains.at[other->domain].reference),
		};
}

static void save_members_seen(const struct inventory *inv, struct imported *ret)
{
	struct arena *a = &ret->arena;

	ret->members_seen = arena_alloc(a, (inv->machines.len + 1) * sizeof(*ret->members_seen));
	VEC_EACH(m, &inv->machines) {
		if ((!m->lag && !m->fault && !m->contact) || m->domain == NOTHING)
			continue;
		ret->members_seen[ret->nmembers_seen++] = (struct imported_member){
			.domain = arena_strdup(a, inv->domains.at[m->domain].reference),
			.lag = arena_strdup_or_null(a, m->lag),
			.fault = m->fault,
			.contact = arena_strdup_or_null(a, m->contact),
			.is_unasked = m->is_unasked,
		};
	}
	ret->ntrusted = (uint32_t)inv->trusted.len;
	if (ret->ntrusted)
		ret->trusted = arena_copy(a, inv->trusted.at, ret->ntrusted * sizeof(*ret->trusted));
}

static void save_drain_facts(const struct inventory *inv, struct imported *ret)
{
	struct arena *a = &ret->arena;

	ret->drain_facts = arena_alloc(a, (inv->drain_facts.len + 1) * sizeof(*ret->drain_facts));
	VEC_EACH(found, &inv->drain_facts) {
		const uint32_t domain = inv->machines.at[found->machine].domain;

		if (domain != NOTHING)
			ret->drain_facts[ret->ndrain_facts++] = (struct imported_drain_fact){
				found->fact, arena_strdup(a, found->name),
				arena_strdup(a, inv->domains.at[domain].reference),
			};
	}
}

bool exports_to_placement(struct exports *e, struct source *ret, struct imported *ret_imported)
{
	bool ok = exports_combine(e, false);
	struct imported *i = ret_imported;

	*i = (struct imported){
		.any = true, .missing = e->inv.missing, .same_cluster = e->inv.same_cluster,
	};
	if (e->wrong_level)
		i->wrong_level = arena_strdup(&i->arena, e->wrong_level);
	if (ok && e->inv.members)
		i->members = arena_strdup(&i->arena, e->inv.members);
	ok = ok && has_shards(e);
	if (ok) {
		size_t len = 0;
		CLEANUP(free_pointer) char *text = exports_placement_text(e, &len);

		save_positions_and_names(&e->inv, i);
		save_members_seen(&e->inv, i);
		i->kind = arena_strndup(&i->arena, e->files.at->shape, strcspn(e->files.at->shape, ":"));
		save_drain_facts(&e->inv, i);
		source_set_text(&e->source, text, len);
	}
	*ret = e->source;
	i->diags = e->diags;
	e->source = (struct source){0};
	e->diags = (struct diag_list){0};
	exports_end(e);
	return ok;
}

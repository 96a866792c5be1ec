/* from_manifests - makes the worst placement that Kubernetes manifests permit */
#include "input/exports/from_manifests.h"

#include <stdio.h>
#include <string.h>

#include "analysis/analysis.h"
#include "analysis/survive/survive.h"
#include "base/extent.h"
#include "base/messages.h"
#include "base/path.h"
#include "input/exports/from_exports.h"
#include "input/exports/imported.h"
#include "loader/load_quietly.h"
#include "yaml/quoting.h"

/* ---- systems ---- */

#define MAX_MEMBERS 100u /* that are evaluated one by one */

static uint32_t needed_of(struct model *m, uint32_t replicas)
{
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct tolerance t;

	analysis_tolerance(a, 0, &t);
	int32_t survived = t.at[TARGET_WRITES][2];
	analysis_free(a);
	engine_free(e);
	if (survived == TOLERANCE_UNBREAKABLE || survived < 0)
		return survived < 0 ? replicas : 0;
	return replicas > (uint32_t)survived ? replicas - (uint32_t)survived : 1;
}

bool members_needed(const char *system, uint32_t replicas, uint32_t *ret)
{
	uint32_t members = replicas < MAX_MEMBERS ? replicas : MAX_MEMBERS;
	CLEANUP(sb_release) struct strbuf text = {0};

	/* a placement with one shard, whose replicas are on different nodes */
	sb_add(&text, "faultline: 1\nlevels: [az, node]\ntopology: {a: [");
	for (uint32_t i = 0; i < members; i++)
		sb_addf(&text, "%sn%u", i ? ", " : "", i);
	sb_add(&text, "]}\nservices: {s: {system: ");
	sb_add_yaml(&text, system);
	sb_add(&text, ", replicas: [");
	for (uint32_t i = 0; i < members; i++)
		sb_addf(&text, "%sn%u", i ? ", " : "", i);
	sb_add(&text, "]}}\n");
	struct model *model = load_text_quietly(sb_text(&text), text.len);
	if (!model)
		return false;
	*ret = needed_of(model, members);
	if (replicas > members) /* the same share of them */
		*ret = *ret <= 1 ? *ret : (uint32_t)((uint64_t)*ret * replicas / members);
	model_free(model);
	return true;
}

/* ---- as a placement ---- */

static void keep_positions(const struct manifests *m, struct imported *ret)
{
	size_t n;
	const struct src_pos *positions = manifests_positions(m, &n);

	ret->nshards = ret->nservices = (uint32_t)n;
	ret->shards = n ? arena_copy(&ret->arena, positions, n * sizeof(*positions)) : NULL;
	ret->services = ret->shards;
}

/* Moves the findings from index `first` on out of those of the import. */
static void keep_findings(size_t first, struct imported *ret)
{
	for (size_t i = first; i < ret->diags.all.len; i++) {
		const struct diag *d = ret->diags.all.at[i];
		struct diag *kept = diag_add(&ret->findings, d->code, d->severity, d->pos, "%s", d->message);

		kept->service = arena_strdup_or_null(&ret->arena, d->service);
		kept->extent = extent_copy(&ret->arena, d->extent);
		diag_discount(&ret->diags, d->severity);
	}
	ret->diags.all.len = first;
}

static bool write_placement(const struct manifests *m, const char *nodes, struct source *ret)
{
	CLEANUP(sb_release) struct strbuf command = {0};
	CLEANUP(free_pointer) char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);

	if (!out) {
		out_of_memory(0);
		return false;
	}
	/* "faultline import etcd.yaml --nodes 3x3" */
	sb_add(&command, "faultline import");
	for (size_t i = 1; i < source_nfiles(ret); i++) {
		const char *name = path_file_name(source_file(ret, i)->name);

		sb_add_import_word(&command, "", !strcmp(name, "<stdin>") ? "-" : name);
	}
	if (nodes)
		sb_add_import_word(&command, " --nodes", nodes);
	bool any = manifests_placement(m, sb_text(&command), out);
	fclose(out);
	source_set_text(ret, text, len);
	return any;
}

bool manifests_to_placement(const struct cluster *cluster, const char *nodes,
                            struct manifest_options set, struct source *sources, size_t n,
                            struct source *ret, struct imported *ret_imported)
{
	struct diag_list *diags = &ret_imported->diags;

	set.members_needed = members_needed;
	struct manifests *m = manifests_new(cluster, &set);
	*ret_imported = (struct imported){.any = true, .manifests = true};
	source_from_text(ret, sources[0].name, "", 0);
	for (size_t i = 0; i < n; i++) {
		const struct source *kept = source_add_export(ret, &sources[i]);

		if (kept)
			manifests_add(m, kept, diags);
		else
			source_release(&sources[i]);
	}
	if (!diags->errors) {
		size_t warnings = diags->all.len;

		manifests_check(m);
		keep_findings(warnings, ret_imported);
		if (write_placement(m, nodes, ret))
			keep_positions(m, ret_imported);
		else
			diag_error(diags, "FL092", ((struct src_pos){.file = 1}), MSG_NO_WORKLOADS);
	}
	manifests_free(m);
	return !diags->errors;
}

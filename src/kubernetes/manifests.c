/* manifests - reads the files of a run, and checks their workloads in order */

#include "kubernetes/manifests.h"

#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/table.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/operators/operators_p.h"
#include "kubernetes/resources/arbiters_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/resources/volumes_p.h"
#include "kubernetes/rules/requirements_p.h"
#include "kubernetes/rules/resource_findings_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/scheduler/assumed_nodes_p.h"
#include "kubernetes/scheduler/pod_index_p.h"
#include "kubernetes/workloads_p.h"

const char *const manifest_finding_names[] = {
	[FINDING_ZONE] = "zone", [FINDING_HOST] = "host", [FINDING_BUDGET] = "budget",
	[FINDING_PENDING] = "pending", [FINDING_NO_MATCH] = "no-match",
};

/* ---- files of the same cluster ---- */

/*
 * Finds which files of a run belong to the same cluster. Usually all do. If two files have the same
 * workload, they are for different clusters, such as staging and production. If they are in one
 * directory, each file of it is a cluster of its own. If they are in different directories, the
 * files of each directory belong together.
 */

/* Marks the scopes in which two files have the same workload. */
static void find_repeats(const struct manifests *m, bool *repeats)
{
	CLEANUP(table_release) struct table files = {0};

	VEC_EACH(w, &m->workloads) {
		const struct workload_result *r = &w->result;
		uint32_t file = (uint32_t)r->file, scope = m->files.at[file].scope;
		uint64_t hash = hash_text(hash_text(hash_text(scope, r->name), r->namespace), r->kind);

		repeats[scope] |= table_find_or_add(&files, hash, file) != file;
	}
}

/* Sets the scope of each file, once all workloads are known. */
static void assign_scopes(struct manifests *m)
{
	CLEANUP(table_release) struct table directories = {0};
	const uint32_t n = (uint32_t)m->files.len, shared = n;
	uint32_t *narrow = xcalloc(n + 1, sizeof(*narrow)); /* for each file, unless all share one */
	bool *repeats = xcalloc(n + 1, sizeof(*repeats));

	for (uint32_t i = 0; i < n; i++) {
		const char *name = m->files.at[i].path, *slash = strrchr(name, '/');
		uint64_t hash = hash_bytes(name, slash ? (size_t)(slash - name) : 0);

		m->files.at[i].scope = table_find_or_add(&directories, hash, i);
	}
	find_repeats(m, repeats);
	for (uint32_t i = 0; i < n; i++) {
		uint32_t directory = m->files.at[i].scope;

		narrow[i] = repeats[directory] ? i : directory;
		m->files.at[i].scope = repeats[directory] ? i : shared;
	}
	find_repeats(m, repeats);
	for (uint32_t i = 0; i < n && repeats[shared]; i++)
		m->files.at[i].scope = narrow[i];
	bool *is_used = xcalloc(n + 1, sizeof(*is_used));
	VEC_EACH(w, &m->workloads)
		is_used[m->files.at[w->result.file].scope] = true;
	VEC_EACH(file, &m->files)
		file->scope_has_workloads = is_used[file->scope];
	free_all(repeats, narrow, is_used);
}

/* ---- a run ---- */

struct manifests *manifests_new(const struct cluster *cluster, const struct manifest_options *set)
{
	struct manifests *m = xcalloc(1, sizeof(*m));

	m->cluster = cluster;
	m->set = *set;
	return m;
}

void manifests_free(struct manifests *m)
{
	if (!m)
		return;
	for (size_t i = 0; i < m->files.len; i++)
		yaml_tree_release(&m->files.at[i].tree);
	for (size_t i = 0; i < m->workloads.len; i++)
		free(m->workloads.at[i].worst.pods);
	table_release(&m->other_kinds);
	table_release(&m->running_kinds);
	table_release(&m->running_names);
	table_release(&m->running_daemons);
	for (size_t i = 0; i < m->rooms.len; i++)
		vec_free(&m->rooms.at[i].room_results);
	manifests_free(m->former);
	diag_release(&m->former_diags);
	placement_cache_release(&m->cache);
	cluster_free(m->named_cluster);
	arena_release(&m->arena);
	free_all(m->files.at, m->workloads.at, m->budgets.at, m->operated.at, m->daemon_sets.at,
	         m->other_pods.at, m->running.at, m->rooms.at, m->results.at, m->positions.at,
	         m->unchecked.at, m->claims.at, m->limit_ranges.at, m->secrets.at, m->config_maps.at,
	         m->origins.at, m);
}

/*
 * The first expression of a template, or NULL. "{{ .Values.name }}" is also YAML: a mapping whose
 * key is a mapping. No manifest has such a key.
 */
static const struct yaml_node *find_expression(const struct yaml_node *node)
{
	const struct yaml_node *found = NULL;

	for (const struct yaml_node *i = node ? node->first : NULL; i && !found; i = i->next) {
		if (node->kind == YAML_MAPPING && i->kind == YAML_MAPPING)
			return node;
		found = find_expression(i);
		if (!found && node->kind == YAML_MAPPING)
			found = find_expression(i->value);
	}
	return found;
}

/* Adds a hint to the last error if the file has one object after another, as `jq -c` prints. */
static void hint_at_json_objects(const struct source *source, struct diag_list *diags)
{
	struct diag *last = diags->all.len ? diags->all.at[diags->all.len - 1] : NULL;
	size_t len = 0;
	const char *line = last && last->pos.line > 1 ? source_line(source, last->pos.line, &len) : "";

	if (len && *line == '{' && *source->text == '{')
		diag_hint(diags, last, "write '---' between JSON objects, or print a list with: jq -s .");
}

bool manifests_add(struct manifests *m, const struct source *source, struct diag_list *diags)
{
	const struct manifest_settings *set = m->set.files ? &m->set.files[m->files.len] : NULL;

	vec_push(&m->files, (struct manifest_file){
							.source = source,
							.diags = diags,
							.path = set && set->real_path ? set->real_path : source->name,
							.is_affected = !set || !set->is_unchanged,
							.has_variables = source->len && memchr(source->text, '$', source->len),
						});
	bool ok = yaml_tree_read_manifest(&m->files.at[m->files.len - 1].tree, source, diags);
	if (!ok)
		hint_at_json_objects(source, diags);
	size_t file = m->files.len - 1;
	bool may_be_template = ok && memmem(source->text, source->len, "{{", 2);
	VEC_EACH(document, &m->files.at[file].tree.documents) {
		const struct yaml_node *expression = may_be_template ? find_expression(*document) : NULL;

		if (expression) {
			diag_error(diags, "FL001", expression->pos, MSG_TEMPLATE_EXPRESSION);
			return false;
		}
	}
	VEC_EACH(document, &m->files.at[file].tree.documents)
		if (m->set.running)
			read_exported(m, file, *document, NULL);
		else
			read_document(m, file, *document, NULL, 0);
	return ok;
}

void manifests_add_former(struct manifests *m, const struct source *source)
{
	if (!m->former)
		m->former = manifests_new(m->cluster, &(struct manifest_options){0});
	manifests_add(m->former, source, &m->former_diags);
}

/* ---- checking ---- */

/* Returns false if the work was stopped before there was a result. */
static bool check_workload(struct manifests *m, struct workload *w)
{
	struct workload_result *r = &w->result;

	find_requirements(m, w);
	struct placement_question q = question_of(m, w);
	place_workload(&q, w, w->required == FAILURE_OF_HOST ? FAILURE_OF_HOST : FAILURE_OF_ZONE,
	               &w->worst);
	if (work_ended(m->set.work_limit))
		return false;
	memcpy(r->first, w->worst.first, sizeof(r->first));
	memcpy(r->worst, w->worst.worst, sizeof(r->worst));
	r->exact = w->worst.exact;
	r->found[FINDING_PENDING] = w->worst.pending;
	if (w->required != FAILURE_OF_NOTHING)
		r->found[w->required == FAILURE_OF_ZONE ? FINDING_ZONE : FINDING_HOST] =
			w->worst.fails[w->required];
	report_workload(m, w);
	report_failed_domains(m, w);
	return true;
}

static int compare_files(const void *a, const void *b)
{
	const struct workload *x = a, *y = b;

	return order_by(ORDER(x->result.file, y->result.file),
	                order_by(ORDER(x->pos.line, y->pos.line), ORDER(x->pos.col, y->pos.col)));
}

static void check_running_pods(struct manifests *m)
{
	/* Uses the nodes of the exports, if they have any. */
	const struct yaml_tree **trees = arena_alloc(&m->arena, (m->files.len + 1) * sizeof(*trees));
	struct amount_reader amounts = {
		.arena = &m->arena, .diags = m->files.at->diags, .severity = SEVERITY_WARNING,
	};

	for (size_t i = 0; i < m->files.len; i++)
		trees[i] = &m->files.at[i].tree;
	m->named_cluster = cluster_of_exports(trees, m->files.len, &amounts);
	m->files.at->has_wrong_amounts |= amounts.failed;
	if (m->named_cluster->nodes.len || !m->cluster)
		m->cluster = m->named_cluster;
	for (size_t i = 0; i < m->workloads.len; i++)
		find_requirements(m, &m->workloads.at[i]);
	count_other_pods(m);
	check_room(m);
}

/* Workloads without replicas have nothing to check, but selectors may be meant for their pods. */
static void drop_idle_workloads(struct manifests *m)
{
	VEC_EACH(w, &m->workloads)
		if (!w->result.replicas)
			vec_push(&m->other_pods, (struct other_pods){
				.rules = {.labels = w->rules.labels, .namespace = w->result.namespace},
				.file = w->result.file,
			});
	VEC_KEEP(w, &m->workloads, w->result.replicas);
}

static void apply_other_size(const struct manifests *m, struct workload *w)
{
	for (size_t i = 0; m->set.sizes && i < m->set.sizes->all.len; i++) {
		const struct placed_workload *size = &m->set.sizes->all.at[i];

		if (strcmp(size->name, w->result.name) != 0 ||
		    strcmp(size->namespace, w->result.namespace) != 0)
			continue;
		w->result.replicas = size->replicas;
		w->peak = size->peak;
	}
}

/* Adds what workloads get from other resources, once all files are read, and sorts them. */
static void complete_workloads(struct manifests *m)
{
	VEC_EACH(r, &m->operated) {
		report_variables(r);
		read_operator_resource(r);
	}
	assign_scopes(m);
	VEC_EACH(w, &m->workloads) {
		apply_autoscaler(m, w);
		apply_other_size(m, w);
	}
	mark_affected_workloads(m);
	const bool names_patched = set_changed_aside(m);

	set_unknown_aside(m);
	VEC_EACH(r, &m->unchecked)
		if (!names_patched || !is_listed_patch(r))
			report_unchecked_resource(r);
	drop_idle_workloads(m);
	vec_sort(&m->workloads, compare_files);
	VEC_EACH(w, &m->workloads)
		find_volume_scope(m, w);
	apply_limit_ranges(m);
	name_zones(m);
	VEC_EACH(w, &m->workloads) {
		assume_labels(m, w);
		limit_early_disks(m, w);
	}
	find_pool_groups(m);
	find_arbiters(m);
	mark_affected_budgets(m);
	count_other_pods(m);
	limit_other_pods(m);
	narrow_selectors(m);
}

/* Keeps the results of the first `checked` workloads, and drops the others. */
static void store_results(struct manifests *m, size_t checked)
{
	m->checked_files =
		checked < m->workloads.len ? m->workloads.at[checked].result.file : m->files.len;
	for (size_t i = checked; i < m->workloads.len; i++)
		free(m->workloads.at[i].worst.pods);
	m->workloads.len = checked;
	for (size_t i = 0; i < m->workloads.len; i++) {
		vec_push(&m->results, m->workloads.at[i].result);
		if (has_placed_pods(m, &m->workloads.at[i]))
			vec_push(&m->positions, m->workloads.at[i].pos);
	}
}

/* Findings with the same fix have one cause, unless something more specific is known. */
static void set_causes(struct manifests *m)
{
	VEC_EACH(file, &m->files)
		DIAG_EACH(d, file->diags)
			if (!d->cause && d->service && d->severity != SEVERITY_ERROR)
				d->cause = d->hint;
}

void manifests_check(struct manifests *m)
{
	size_t checked = 0;

	if (m->set.running) {
		check_running_pods(m);
		return;
	}
	complete_workloads(m);
	while (checked < m->workloads.len && check_workload(m, &m->workloads.at[checked]))
		work_set_progress(m->set.work_limit, "checking workloads", ++checked, m->workloads.len);
	if (checked == m->workloads.len) {
		check_pool_groups(m);
		report_topics(m);
	}
	report_all_pods(m);
	if (checked == m->workloads.len)
		check_room(m);
	VEC_EACH(file, &m->files)
		report_duplicate_keys(file);
	store_results(m, checked);
	set_causes(m);
	set_origins(m);
}

bool manifests_are_affected(const struct manifests *m, size_t file)
{
	return m->files.at[file].is_affected;
}

bool manifests_are_checked(const struct manifests *m, size_t file)
{
	return file < m->checked_files;
}

const struct workload_result *manifests_results(const struct manifests *m, size_t *ret_n)
{
	*ret_n = m->results.len;
	return m->results.at;
}

const struct room_report *manifests_room(const struct manifests *m, size_t file)
{
	for (size_t i = 0; i < m->rooms.len; i++)
		if (m->rooms.at[i].file == file)
			return &m->rooms.at[i].report;
	return NULL;
}

const struct src_pos *manifests_positions(const struct manifests *m, size_t *ret_n)
{
	*ret_n = m->positions.len;
	return m->positions.at;
}

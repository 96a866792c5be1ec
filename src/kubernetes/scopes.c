/*
 * scopes - finds which files of a run belong to the same cluster
 *
 * Usually all do. If two files have the same workload, they are for different clusters, such as
 * staging and production. If they are in one directory, each file of it is a cluster of its own. If
 * they are in different directories, the files of each directory belong together.
 */
#include <string.h>

#include "base/table.h"
#include "kubernetes/workloads_p.h"

/* Marks the scopes in which two files have the same workload. */
static void find_repeats(const struct manifests *m, bool *repeats)
{
	CLEANUP(table_release) struct table files = {0};

	VEC_EACH(w, &m->workloads) {
		const struct workload_result *r = &w->result;
		uint32_t file = (uint32_t)r->file, scope = m->files.at[file].scope;
		uint64_t hash = hash_text(hash_text(hash_text(scope, r->name), r->space), r->kind);

		repeats[scope] |= table_find_or_add(&files, hash, file) != file;
	}
}

void assign_scopes(struct manifests *m)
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

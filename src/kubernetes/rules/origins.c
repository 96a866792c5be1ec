/* origins - tells each finding which resource and which Helm template it is in */
#include <string.h>

#include "kubernetes/manifests_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/rules/resource_findings_p.h"

/* Where a resource begins, and what its findings say about it. */
struct resource_origin {
	size_t file;
	struct src_pos pos;
	const char *resource, *template;
};

/*
 * The file of a Helm chart that a document comes from: `helm template` writes "# Source: FILE"
 * before it.
 */
static const char *chart_file(struct manifests *m, const struct manifest_file *f,
                              const struct yaml_node *resource)
{
	static const char mark[] = "# Source: ";

	for (uint32_t number = resource->pos.line; --number;) {
		size_t len;
		const char *line = source_line(f->source, number, &len);

		if (len > strlen(mark) && !memcmp(line, mark, strlen(mark)))
			return arena_strndup(&m->arena, line + strlen(mark), len - strlen(mark));
		if (len && *line != '#')
			return NULL;
	}
	return NULL;
}

void add_origin(struct resource *r)
{
	struct manifests *m = r->m;
	const char *resource = r->names_no_namespace ?
	                           arena_printf(&m->arena, "%s %s", r->kind, r->name) :
	                           arena_printf(&m->arena, "%s %s/%s", r->kind, r->namespace, r->name);

	if (r->node->pos.col == 1)
		r->template = chart_file(m, &m->files.at[r->file], r->node);
	vec_push(&m->origins, (struct resource_origin){r->file, r->node->pos, resource, r->template});
}

/* Returns the last resource of a file that begins at or before a position, or NULL. */
static const struct resource_origin *origin_at(const struct manifests *m, size_t file,
                                               struct src_pos pos)
{
	size_t low = 0, high = m->origins.len;

	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		const struct resource_origin *o = &m->origins.at[middle];
		const int in_file = order_by(ORDER(o->pos.line, pos.line), ORDER(o->pos.col, pos.col));

		if (order_by(ORDER(o->file, file), in_file) <= 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low && m->origins.at[low - 1].file == file ? &m->origins.at[low - 1] : NULL;
}

void set_origins(struct manifests *m)
{
	for (size_t file = 0; file < m->files.len; file++) {
		/* these files share one list, which nobody reads */
		if (m->set.files && m->set.files[file].is_context)
			continue;
		struct diag_list *diags = m->files.at[file].diags;

		DIAG_EACH(d, diags) {
			const struct resource_origin *o = d->resource ? NULL : origin_at(m, file, d->pos);

			/* an error in the syntax is in a resource that wasn't read */
			if (!o || !strcmp(d->code, "FL001"))
				continue;
			d->resource = arena_strdup(&diags->arena, o->resource);
			d->template = arena_strdup_or_null(&diags->arena, o->template);
		}
	}
}

/*
 * recognition - whether a file is a Kubernetes manifest, before it is parsed.
 *
 * Exports of nodes and pods belong to `import`. A list that also has other resources, as
 * `kubectl get statefulsets,pdb -o yaml` prints it, is a manifest.
 */
#include <stdio.h>
#include <string.h>

#include "base/path.h"
#include "base/text.h"
#include "kubernetes/manifests.h"
#include "kubernetes/operators/operators_p.h"
#include "yaml/tree.h"

/* The value after a key, without the blanks and quotes around it. Returns its length. */
static size_t value_after(const char *at, const char *end, const char **ret)
{
	size_t len = 0;

	while (at < end && strchr(" \t\":", *at))
		at++;
	while (at + len < end && !strchr(" \t\r\n\",}#", at[len]))
		len++;
	*ret = at;
	return len;
}

/* Whether the text has a key at a place where YAML and JSON can have one. */
static bool is_key_at(const char *text, const char *at, const char *end, size_t len)
{
	char before = at > text ? at[-1] : '\n';

	if (before == '"')
		return at + len < end && at[len] == '"';
	return strchr("\n\r {,-", before) && at + len < end && at[len] == ':';
}

/* What the values of some keys say about a file. */
struct key_facts {
	bool version, node, pod, single_pod, list, checked_kind;
	bool other_kind; /* than nodes, pods and lists */
	bool adds_to_pods; /* StatefulSets or budgets, which `import` reads beside pods */
	bool node_name, replicas, id;
};

static void note_kind(struct key_facts *f, const char *kind)
{
	bool node = text_is_any_of(kind, "Node", "NodeList"),
		 pod = text_is_any_of(kind, "Pod", "PodList");

	f->node |= node;
	f->pod |= pod;
	f->single_pod |= !strcmp(kind, "Pod");
	bool other = *kind && !node && !pod && strcmp(kind, "List") != 0;

	f->list |= !strcmp(kind, "List");
	f->other_kind |= other;
	f->adds_to_pods |= text_is_any_of(kind, "StatefulSet", "PodDisruptionBudget");
	f->checked_kind |= is_operator_resource(kind, NULL) ||
	                   text_is_any_of(kind, "StatefulSet", "Deployment", "DaemonSet",
	                                  "PodDisruptionBudget", "Rollout");
}

/* Finds nothing if the file has no version, as those of Kubernetes do. */
static struct key_facts find_facts(const struct source *s)
{
	enum { VERSION, KIND, NODE_NAME, REPLICAS, ID };
	static const char *const keys[] = {"apiVersion", "kind", "nodeName", "replicas", "uid"};
	const char *end = s->text + s->len, *value;
	struct key_facts f = {0};

	for (int key = 0; key < (int)COUNT_OF(keys) && (f.version || !key); key++) {
		size_t key_len = strlen(keys[key]);

		for (const char *at = s->text; (at = memmem(at, (size_t)(end - at), keys[key], key_len));
		     at += key_len) {
			size_t len =
				is_key_at(s->text, at, end, key_len) ? value_after(at + key_len, end, &value) : 0;
			char kind[64];

			if (!len)
				continue;
			f.version |= key == VERSION && len > 1 && (memchr(value, '/', len) || *value == 'v');
			f.node_name |= key == NODE_NAME;
			f.replicas |= key == REPLICAS;
			f.id |= key == ID;
			if (key == VERSION ? f.version : key != KIND)
				break;
			snprintf(kind, sizeof(kind), "%.*s", (int)len, value);
			if (key == KIND)
				note_kind(&f, kind);
		}
	}
	return f;
}

/* A file can't be both: a placement file has its key at the beginning of a line. */
static bool has_placement(const struct source *s)
{
	static const char key[] = "\nfaultline:";

	return !strncmp(s->text, key + 1, strlen(key) - 1) || memmem(s->text, s->len, key, strlen(key));
}

/* Nothing but comments and separators, such as the output of a chart that is turned off. */
static bool is_blank_text(const struct source *s)
{
	size_t at = 0, len;
	const char *line;

	while ((line = source_next_line(s, &at, &len)))
		if (len && *line != '#' && strspn(line, "- \t") < len)
			return false;
	return true;
}

bool manifest_is_recognized(const struct source *source, bool any_kind)
{
	if (!source->text || has_placement(source))
		return false;
	if (any_kind && is_blank_text(source))
		return true;
	struct key_facts f = find_facts(source);
	/* pods that run somewhere: the actual placement is known */
	if (!any_kind)
		return f.checked_kind && !(f.pod && f.node_name);
	/* pods that were never in a cluster, such as static ones: in an export, each has an ID */
	bool has_new_pods = f.single_pod && !f.node && !f.id;
	return (f.other_kind || has_new_pods) && !(f.pod && f.node_name && !f.replicas);
}

static bool is_checked_resource(struct arena *a, const struct yaml_node *node)
{
	const char *kind = yaml_text(yaml_get(node, "kind"));
	const char *version = yaml_text(yaml_get(node, "apiVersion"));

	if (text_is_any_of(kind, "StatefulSet", "Deployment", "Rollout", "PodDisruptionBudget"))
		return true;
	return kind && version &&
	       is_operator_resource(kind, arena_strndup(a, version, strcspn(version, "/")));
}

bool manifest_has_checked_resource(const struct source *source)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	CLEANUP(diag_release) struct diag_list ignored = {0};

	if (!yaml_tree_read_manifest(&tree, source, &ignored))
		return true;
	VEC_EACH(document, &tree.documents) {
		if (is_checked_resource(&tree.arena, *document))
			return true;
		YAML_EACH(item, yaml_get(*document, "items"))
			if (is_checked_resource(&tree.arena, item) || yaml_get(item, "items"))
				return true;
	}
	return false;
}

/* ---- templates of Helm charts ---- */

/* Whether "{{" begins a line, an item or a value. `line` has no indentation. */
static bool begins_expression(const char *line, size_t len)
{
	const char *at = memmem(line, len, "{{", 2);
	size_t before = at ? (size_t)(at - line) : 0;

	if (!at || strcspn(line, "\"'#") < before)
		return false;
	while (before && line[before - 1] == ' ')
		before--;
	return !before || line[before - 1] == ':' || (before == 1 && *line == '-');
}

/* Whether a line ends with the header of a block of text, such as "|" or ">-". */
static bool begins_block(const char *line, size_t len)
{
	while (len && strchr(" +-123456789", line[len - 1]))
		len--;
	return len && *line != '#' && strchr("|>", line[len - 1]);
}

/* Whether an expression is outside of quotes, comments and blocks of text. */
static bool has_bare_expression(const struct source *s)
{
	size_t at = 0, len, block = SIZE_MAX; /* lines that are indented further are text */
	const char *line;

	while ((line = source_next_line(s, &at, &len))) {
		size_t indent = strspn(line, " ");

		if (indent >= len || indent > block)
			continue;
		if (begins_expression(line + indent, len - indent))
			return true;
		block = begins_block(line + indent, len - indent) ? indent : SIZE_MAX;
	}
	return false;
}

/* Whether the wrong value has an expression, or the line of an error in the syntax. */
static bool is_at_expression(const struct source *s, const struct diag *d)
{
	size_t len = 0, end = (size_t)d->pos.col + d->pos.width;
	const char *line = d->pos.line ? source_line(s, d->pos.line, &len) : "";
	size_t first = d->pos.col && d->pos.col <= len ? d->pos.col - 1 : 0;

	if (!strcmp(d->code, "FL001"))
		return memmem(line, len, "{{", 2);
	return memmem(line + first, (end < len ? end : len) - first, "{{", 2);
}

bool manifest_is_template(const struct source *source, const struct diag_list *diags)
{
	DIAG_EACH(d, diags)
		if (d->severity == SEVERITY_ERROR && is_at_expression(source, d))
			return true;
	return diags->errors && has_bare_expression(source);
}

/* ---- patches for Kustomize ---- */

static bool has_path(const struct yaml_node *patches, const char *path)
{
	YAML_EACH(p, patches) {
		const char *written = yaml_text(p->kind == YAML_TEXT ? p : yaml_get(p, "path"));
		CLEANUP(free_pointer) char *simple = written ? path_simplified(written) : NULL;

		if (simple && !strcmp(simple, path))
			return true;
	}
	return false;
}

enum kustomize_use manifest_kustomize_use(const struct source *kustomization, const char *path)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	CLEANUP(diag_release) struct diag_list ignored = {0};
	const char *name = path_file_name(path);

	if (!memmem(kustomization->text, kustomization->len, name, strlen(name)) ||
	    !yaml_tree_read_manifest(&tree, kustomization, &ignored) || !tree.documents.len)
		return KUSTOMIZE_UNUSED;
	const struct yaml_node *top = *tree.documents.at;
	if (has_path(yaml_get(top, "resources"), path))
		return KUSTOMIZE_RESOURCE;
	return has_path(yaml_get(top, "patches"), path) ||
	       has_path(yaml_get(top, "patchesStrategicMerge"), path) ? KUSTOMIZE_PATCH :
	                                                                KUSTOMIZE_UNUSED;
}

/* ---- exports ---- */

/* Other kinds can be those of owners and volume claims. An empty list has none at all. */
static bool is_list_beside_pods(const struct key_facts *f)
{
	return f->list && (f->adds_to_pods || !f->other_kind);
}

bool manifest_adds_to_exported_pods(const struct source *source)
{
	const struct key_facts f = source->text ? find_facts(source) : (struct key_facts){0};

	return f.list && f.adds_to_pods;
}

bool manifest_has_room_to_check(const struct source *source, bool has_nodes)
{
	bool has_pods = false;
	size_t n = source_nfiles(source);

	for (size_t i = 1; i < n; i++) {
		const struct source *file = source_file(source, i);
		struct key_facts f = file->text ? find_facts(file) : (struct key_facts){0};

		if (!f.node && !f.pod && !is_list_beside_pods(&f))
			return false;
		has_nodes |= f.node;
		has_pods |= f.pod;
	}
	return has_nodes && has_pods;
}

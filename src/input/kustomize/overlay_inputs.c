/* overlay_inputs - reads the files of a built overlay, and lists the values that it overrides */
#include "input/kustomize/overlay_build.h"

#include <stdlib.h>

#include "base/path.h"
#include "base/text.h"
#include "loader/settings.h"

#define MAX_BYTES ((size_t)64 << 20)
#define MAX_OVERRIDES 100000u /* aliases can multiply them */

/* ---- files ---- */

/* Takes over the source of `file`. */
static const struct origin_file *add_file(struct origins *o, struct origin_file file)
{
	CLEANUP(diag_release) struct diag_list ignored = {0};
	struct origin_file *added = xcalloc(1, sizeof(*added));

	*added = file;
	yaml_tree_read_manifest(&added->tree, &added->source, &ignored);
	vec_push(&o->files, added);
	return added;
}

static const struct origin_file *read_origin(struct origins *o, const char *path,
                                             enum origin_role role)
{
	struct origin_file file = {.path = path, .role = role};
	const char *why;

	return settings_read_file(&file.source, path, path, MAX_BYTES, &why) ? add_file(o, file) : NULL;
}

static const struct origin_file *find_read_file(const struct origins *o, const char *path)
{
	VEC_EACH(file, &o->files)
		if (!strcmp((*file)->path, path))
			return *file;
	return NULL;
}

struct override_reader {
	struct origins *origins;
	const char *directory;
	const struct origin_file *file; /* the kustomization */
};

/* Returns NULL unless `name` is the path of a file that has been read. */
static const struct origin_file *find_named_file(const struct override_reader *r,
                                                 const struct yaml_node *name)
{
	CLEANUP(sb_release) struct strbuf path = {0};

	if (!yaml_text(name))
		return NULL;
	sb_addf(&path, "%s/%s", r->directory, name->text);
	CLEANUP(free_pointer) char *simple = path_simplified(sb_text(&path)), *real = path_real(simple);

	return real ? find_read_file(r->origins, real) : NULL;
}

static const struct origin_file *read_inline_text(const struct override_reader *r,
                                                  const struct yaml_node *text)
{
	if (!yaml_text(text))
		return NULL;
	struct origin_file file = {.path = r->file->path,
	                           .role = ORIGIN_KUSTOMIZATION,
	                           .outer = r->file,
	                           .outer_pos = text->pos};

	source_from_text(&file.source, file.path, text->text, text->len);
	return add_file(r->origins, file);
}

/* ---- overrides ---- */

static void add_override(struct origins *o, struct override one)
{
	if (one.field && one.value && o->overrides.len < MAX_OVERRIDES)
		vec_push(&o->overrides, one);
}

static struct override override_for(const struct origin_file *file, const struct yaml_node *target)
{
	return (struct override){
		.file = file,
		.kind = yaml_text(kustomization_field(target, "kind")),
		.name = yaml_text(kustomization_field(target, "name")),
		.labels = yaml_text(kustomization_field(target, "labelSelector")),
		.has_other_conditions = kustomization_field(target, "annotationSelector") ||
	                            kustomization_field(target, "namespace"),
		.field = "",
		.separator = '/',
	};
}

/* RFC 6902 */
static void add_operation(struct origins *o, struct override one, const struct yaml_node *operation)
{
	const char *op = yaml_text(yaml_get(operation, "op"));

	one.field = yaml_text(yaml_get(operation, "path"));
	one.is_copy = text_is_any_of(op, "copy", "move");
	one.value = yaml_get(operation, one.is_copy ? "from" : "value");
	if (!text_is_any_of(op, "test", "remove"))
		add_override(o, one);
}

static void add_patch(struct origins *o, const struct origin_file *file,
                      const struct yaml_node *target, const struct yaml_node *patch)
{
	struct override one = override_for(file, target);

	if (patch->kind == YAML_LIST) {
		YAML_EACH(operation, patch)
			add_operation(o, one, operation);
		return;
	}
	if (!target) {
		one.kind = yaml_text(yaml_get(patch, "kind"));
		one.name = yaml_text(yaml_path(patch, "metadata.name"));
	}
	one.value = patch;
	add_override(o, one);
}

/* In patchesStrategicMerge, the item itself is the path or the text. */
static void read_patch(const struct override_reader *r, const struct yaml_node *item)
{
	const struct origin_file *file = find_named_file(
		r, yaml_text(item) ? item : kustomization_field(item, "path"));

	if (!file)
		file = read_inline_text(r, yaml_text(item) ? item : kustomization_field(item, "patch"));
	if (!file)
		return;
	VEC_EACH(document, &file->tree.documents)
		add_patch(r->origins, file, kustomization_field(item, "target"), *document);
}

static void add_count(struct origins *o, const struct origin_file *file,
                      const struct yaml_node *replica, const char *field)
{
	struct override one = override_for(file, replica);

	one.field = field;
	one.value = kustomization_field(replica, "count");
	add_override(o, one);
}

static void read_count(const struct override_reader *r, const struct yaml_node *item)
{
	add_count(r->origins, r->file, item, "spec/replicas");
}

/* Only a ReplicaCountTransformer has the key 'replica'. */
static void read_transformer(const struct override_reader *r, const struct yaml_node *item)
{
	const struct origin_file *file = find_named_file(r, item);

	if (!file)
		return;
	VEC_EACH(document, &file->tree.documents)
		YAML_EACH(spec, kustomization_field(*document, "fieldSpecs"))
			add_count(r->origins, file, kustomization_field(*document, "replica"),
			          yaml_text(kustomization_field(spec, "path")));
}

static void add_replacement(struct origins *o, const struct origin_file *file,
                            const struct yaml_node *replacement)
{
	YAML_EACH(target, kustomization_field(replacement, "targets")) {
		struct override one = override_for(file, kustomization_field(target, "select"));

		one.has_other_conditions |= kustomization_field(target, "reject") != NULL;
		one.separator = '.';
		one.is_copy = true;
		YAML_EACH(field, kustomization_field(target, "fieldPaths")) {
			one.field = yaml_text(field);
			one.value = field;
			add_override(o, one);
		}
	}
}

static void read_replacement(const struct override_reader *r, const struct yaml_node *item)
{
	const struct origin_file *file = find_named_file(r, kustomization_field(item, "path"));

	add_replacement(r->origins, r->file, item);
	if (!file)
		return;
	VEC_EACH(document, &file->tree.documents) {
		add_replacement(r->origins, file, *document);
		YAML_EACH(listed, *document)
			add_replacement(r->origins, file, listed);
	}
}

/* In the order in which Kustomize applies them: see its configureBuiltinTransformers. */
static const struct {
	const char *name;
	void (*read)(const struct override_reader *r, const struct yaml_node *item);
} overriding_keys[] = {
	{"patchesStrategicMerge", read_patch}, {"patches", read_patch},
	{"patchesJson6902", read_patch},       {"replicas", read_count},
	{"replacements", read_replacement},    {"transformers", read_transformer},
};

/* Its bases and components come first. */
static void read_overrides(struct origins *o, const struct kustomization *k)
{
	if (find_read_file(o, k->path))
		return;
	const struct override_reader r = {o, k->directory,
	                                  read_origin(o, k->path, ORIGIN_KUSTOMIZATION)};

	if (!r.file || !r.file->tree.documents.len)
		return;
	VEC_EACH(child, &k->children)
		read_overrides(o, *child);
	ARRAY_EACH(key, overriding_keys, COUNT_OF(overriding_keys))
		YAML_EACH(item, kustomization_field(r.file->tree.documents.at[0], key->name))
			key->read(&r, item);
}

void origins_read(struct origins *ret, const struct source *built, const kustomization_list *parts)
{
	CLEANUP(diag_release) struct diag_list ignored = {0};

	*ret = (struct origins){0};
	yaml_tree_read_manifest(&ret->built, built, &ignored);
	VEC_EACH(part, parts)
		VEC_EACH(path, &(*part)->resources)
			read_origin(ret, *path, ORIGIN_RESOURCE);
	VEC_EACH(part, parts)
		VEC_EACH(path, &(*part)->patches)
			read_origin(ret, *path, ORIGIN_PATCH);
	read_overrides(ret, parts->at[0]);
}

void origins_release(struct origins *o)
{
	VEC_EACH(file, &o->files) {
		yaml_tree_release(&(*file)->tree);
		source_release(&(*file)->source);
		free(*file);
	}
	free_all(o->files.at, o->overrides.at);
	yaml_tree_release(&o->built);
}

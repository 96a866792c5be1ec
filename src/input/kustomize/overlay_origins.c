/* overlay_origins - finds the line of a file from which Kustomize has built a value */
#include "input/kustomize/overlay_build.h"

#include <stdlib.h>

/* ---- the path to a value in the output ---- */

#define MAX_LEVELS 32

struct path_level {
	const char *key; /* NULL in a list */
	size_t index;
	const struct yaml_node *node;
};

struct built_value {
	const struct yaml_node *resource;
	const char *kind, *name;
	struct path_level levels[MAX_LEVELS];
	size_t depth;
	bool is_scalar; /* otherwise the position is that of a key, a list or a mapping */
};

static bool is_after(struct src_pos a, struct src_pos b)
{
	return a.line != b.line ? a.line > b.line : a.col > b.col;
}

static struct path_level level_at(const struct yaml_node *parent, struct src_pos pos)
{
	const struct yaml_node *child = parent->first;
	size_t index = 0;

	for (; child->next && !is_after(child->next->pos, pos); index++)
		child = child->next;
	if (parent->kind == YAML_LIST)
		return (struct path_level){NULL, index, child};
	return (struct path_level){yaml_text(child) ? child->text : "", index, child->value};
}

static struct built_value find_built_value(const struct origins *o, struct src_pos pos)
{
	struct built_value v = {0};

	VEC_EACH(document, &o->built.documents)
		if ((*document)->pos.line <= pos.line)
			v.resource = *document;
	v.kind = yaml_text(yaml_get(v.resource, "kind"));
	v.name = yaml_text(yaml_path(v.resource, "metadata.name"));
	const struct yaml_node *node = v.resource;

	while (v.depth < MAX_LEVELS && yaml_first(node) && !is_after(node->first->pos, pos)) {
		v.levels[v.depth] = level_at(node, pos);
		node = v.levels[v.depth++].node;
	}
	v.is_scalar = yaml_text(node) && !is_after(node->pos, pos);
	return v;
}

/* ---- the same place in another document ---- */

struct match {
	const struct origin_file *file;
	const struct yaml_node *name; /* of the resource, in a manifest */
	const struct yaml_node *node; /* the deepest one on the same path */
	size_t depth;
	bool has_value;
};

static size_t score_of(const struct match *m)
{
	return 2 * m->depth + m->has_value;
}

/* Items of lists are the same if their name or topologyKey is. `otherwise`: if they have none. */
static bool is_same_item(const struct yaml_node *written, const struct yaml_node *built,
                         bool otherwise)
{
	const char *key = yaml_get(built, "name") ? "name" : "topologyKey";
	const char *id = yaml_text(yaml_get(built, key));

	return id ? yaml_is(yaml_get(written, key), id) : otherwise;
}

static const struct yaml_node *find_child(const struct yaml_node *written,
                                          const struct path_level *level)
{
	size_t i = 0;

	if (level->key)
		return yaml_get(written, level->key);
	YAML_EACH(item, written->kind == YAML_LIST ? written : NULL)
		if (is_same_item(item, level->node, i++ == level->index))
			return item;
	return NULL;
}

/* Follows the rest of the path to a value, as far as the node of `m` has it. */
static struct match follow(const struct built_value *v, struct match m)
{
	for (; m.depth < v->depth; m.depth++) {
		const struct yaml_node *child = find_child(m.node, &v->levels[m.depth]);

		if (!child)
			return m;
		m.node = child;
	}
	const char *text = v->depth ? yaml_text(v->levels[v->depth - 1].node) : NULL;

	m.has_value = text && yaml_is(m.node, text);
	return m;
}

/* ---- manifests ---- */

static bool is_closer(const struct match *a, const struct match *b)
{
	return a->name->len != b->name->len ? a->name->len > b->name->len : score_of(a) > score_of(b);
}

/* Searches the files with the roles up to `last`. */
static struct match match_manifests(const struct origins *o, const struct built_value *v,
                                    enum origin_role last)
{
	struct match best = {0};

	if (!v->kind || !v->name)
		return best;
	for (size_t i = 0; i < o->files.len && o->files.at[i]->role <= last; i++)
		VEC_EACH(document, &o->files.at[i]->tree.documents) {
			const struct yaml_node *name = yaml_path(*document, "metadata.name");

			if (!yaml_text(name) || !yaml_is(yaml_get(*document, "kind"), v->kind) ||
			    !manifest_may_be_renamed(v->name, name->text))
				continue;
			const struct match found = follow(
				v, (struct match){.file = o->files.at[i], .name = name, .node = *document});

			if (!best.file || is_closer(&found, &best))
				best = found;
		}
	if (best.depth < 2) /* the name says more than the start of 'spec' */
		best.node = best.name;
	return best;
}

/* ---- the resources that an override selects ---- */

enum selects { SELECTS_NOT, SELECTS_MAYBE, SELECTS_SURELY };

static bool is_pattern(const char *text)
{
	return strpbrk(text, "{*+?[(|\\^$") != NULL;
}

/* The name can be the written one, or have any of the prefixes and suffixes that came later. */
static enum selects selects_name(const char *target, const char *built, const char *written)
{
	if (!target)
		return SELECTS_SURELY;
	if (is_pattern(target))
		return SELECTS_MAYBE;
	return manifest_may_be_renamed(built, target) && manifest_may_be_renamed(target, written) ?
	           SELECTS_SURELY :
	           SELECTS_NOT;
}

/* `term` is "KEY=VALUE", in `len` bytes. */
static bool has_pair(const struct yaml_node *mapping, const char *term, size_t len)
{
	CLEANUP(free_pointer) char *key = xstrndup(term, len);
	char *equals = strchr(key, '=');

	if (!equals)
		return false;
	*equals = '\0';
	return yaml_is(yaml_get(mapping, key), equals + 1);
}

/* Other labels don't rule it out, because a later overlay may have changed them. */
static enum selects selects_labels(const char *selector, const struct yaml_node *labels)
{
	for (const char *term = selector; term && *term; term += strspn(term, ", ")) {
		const size_t len = strcspn(term, ",");

		if (!has_pair(labels, term, len))
			return SELECTS_MAYBE;
		term += len;
	}
	return SELECTS_SURELY;
}

static enum selects selects_resource(const struct override *one, const struct built_value *v,
                                     const char *written_name)
{
	const enum selects conditions[] = {
		selects_name(one->kind, v->kind, v->kind),
		selects_name(one->name, v->name, written_name),
		selects_labels(one->labels, yaml_path(v->resource, "metadata.labels")),
	};
	enum selects weakest = one->has_other_conditions ? SELECTS_MAYBE : SELECTS_SURELY;

	ARRAY_EACH(condition, conditions, COUNT_OF(conditions))
		if (*condition < weakest)
			weakest = *condition;
	return weakest;
}

/* ---- the field that an override writes ---- */

/* JSON pointers have "~0" for '~' and "~1" for '/'. Replacements have keys with dots in "[]". */
static const char *read_segment(struct strbuf *ret, const char *at, char separator)
{
	const bool has_brackets = *at == '[';
	const char end = has_brackets ? ']' : separator;

	for (at += has_brackets; *at && *at != end; at++)
		if (*at == '~' && at[1])
			sb_addc(ret, *++at == '1' ? '/' : '~');
		else
			sb_addc(ret, *at);
	return at + (*at == ']');
}

/* In a list, a segment is an index, "KEY=VALUE", "*" for all items, or "-" for a new one. */
static bool leads_to(const char *segment, const struct path_level *level,
                     const struct yaml_node *value)
{
	if (level->key)
		return !strcmp(segment, level->key);
	if (!strcmp(segment, "-"))
		return is_same_item(value, level->node, true);
	if (strchr(segment, '='))
		return has_pair(level->node, segment, strlen(segment));
	return !strcmp(segment, "*") || strtoul(segment, NULL, 10) == level->index;
}

/* The match has no file if the override writes somewhere else. */
static struct match match_override(const struct override *one, const struct built_value *v)
{
	struct match m = {.file = one->file, .node = one->value};

	for (const char *at = one->field; *at; m.depth++) {
		CLEANUP(sb_release) struct strbuf segment = {0};

		at = read_segment(&segment, at + (*at == one->separator), one->separator);
		if (m.depth == v->depth || !leads_to(sb_text(&segment), &v->levels[m.depth], one->value))
			return (struct match){0};
	}
	if (!one->is_copy)
		return follow(v, m);
	m.depth = v->depth;
	m.has_value = true;
	return m;
}

/* Of several places with the built value, only a change to the last one has an effect. */
static struct match apply_overrides(const struct origins *o, const struct built_value *v,
                                    struct match base)
{
	struct match best = base;

	VEC_EACH(one, &o->overrides) {
		const enum selects selects = selects_resource(one, v, base.name->text);

		if (selects == SELECTS_NOT)
			continue;
		const struct match found = match_override(one, v);
		const bool sets_again = selects == SELECTS_SURELY && v->is_scalar && found.has_value;

		if (sets_again || score_of(&found) > score_of(&best))
			best = found;
	}
	return best;
}

/* ---- positions ---- */

/* Returns the position of the whole text if escapes or folding have changed the line. */
static struct src_pos position_in_outer_file(const struct origin_file *text, struct src_pos pos)
{
	size_t len;
	const char *start = source_line(&text->source, pos.line, &len);
	CLEANUP(free_pointer) char *wanted = xstrndup(start, len);
	/* the first line of a block is below its '|' */
	const uint32_t numbers[] = {text->outer_pos.line + pos.line, text->outer_pos.line};

	ARRAY_EACH(number, numbers, COUNT_OF(numbers)) {
		start = source_line(&text->outer->source, *number, &len);
		CLEANUP(free_pointer) char *line = xstrndup(start, len);
		const char *found = strstr(line, wanted);

		if (!found)
			continue;
		for (const char *at = line; at < found; at++)
			pos.col += (*at & 0xc0) != 0x80; /* columns count code points */
		pos.line = *number;
		return pos;
	}
	return text->outer_pos;
}

static struct value_origin origin_of(struct match m)
{
	if (!m.file)
		return (struct value_origin){0};
	if (m.file->outer)
		return (struct value_origin){m.file->outer, position_in_outer_file(m.file, m.node->pos)};
	return (struct value_origin){m.file, m.node->pos};
}

struct value_origin origins_find_in_manifests(const struct origins *o, struct src_pos pos)
{
	const struct built_value v = find_built_value(o, pos);

	return origin_of(match_manifests(o, &v, ORIGIN_PATCH));
}

struct value_origin origins_find(const struct origins *o, struct src_pos pos)
{
	const struct built_value v = find_built_value(o, pos);
	const struct match base = match_manifests(o, &v, ORIGIN_RESOURCE);

	if (!base.file)
		return origins_find_in_manifests(o, pos);
	const struct value_origin resource = {base.file, base.name->pos};

	if (v.depth < 2 || v.levels[1].node == yaml_path(v.resource, "metadata.name"))
		return resource; /* every patch repeats its name */
	const struct match best = apply_overrides(o, &v, base);

	return v.is_scalar && !best.has_value ? resource : origin_of(best);
}

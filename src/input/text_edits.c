/* text_edits - what a change has edited in a placement, in the words of its files */
#include "input/text_edits.h"

#include "base/path.h"
#include "base/table.h"
#include "base/text.h"
#include "model/names.h"
#include "words/phrases.h"
#include "yaml/tree.h"

#define MAX_EDITED_BYTES ((size_t)1 << 20) /* a tree takes about 30 times as much */
#define MAX_EDITED_NODES 500000u           /* with aliases expanded */
#define SHOWN_BYTES 40u                    /* of a value, before further items are left out */

/* A key of a mapping or an item of a list, and the file that has it. */
struct edited_node {
	const struct yaml_node *node;
	uint16_t file;
	uint64_t identity;
	const struct edited_node *partner; /* in the other version, or NULL */
};
typedef VEC(struct edited_node) edited_nodes;

/* Where a value is in the new version. */
struct edit_site {
	const char *service;
	const char *path, *name; /* "topology.eu.eu-a", and "eu-a" */
	uint16_t file;
	uint32_t line;
};

struct found_edit {
	struct edit_site site;
	const char *before, *now; /* NULL if something is added, or removed */
	const char *moved_from;
};

struct edit_search {
	const word_list *renames;
	VEC(struct yaml_tree) trees;
	edited_nodes old_services, new_services;
	VEC(struct found_edit) found;
	bool has_failed;
	struct arena *arena;
};

/* ---- values ---- */

/* The order of keys doesn't count. */
uint64_t hash_yaml(const struct yaml_node *node)
{
	uint64_t hash = hash_text(node->kind, node->kind == YAML_TEXT ? node->text : NULL);

	YAML_EACH(child, node)
		hash = (node->kind == YAML_LIST ? hash_mix(hash + 1) : hash) + hash_yaml(child);
	return hash_mix(node->value ? hash_mix(hash) + hash_yaml(node->value) : hash);
}

static void add_flow_yaml(struct strbuf *sb, const struct yaml_node *node);

/* Adds a further item of a list. Returns false if there is no room for it. */
static bool add_flow_item(struct strbuf *sb, const struct yaml_node *item, bool is_first)
{
	const bool has_room = sb->len < SHOWN_BYTES;

	sb_add(sb, is_first ? "" : ", ");
	if (has_room)
		add_flow_yaml(sb, item);
	else
		sb_add(sb, "...");
	return has_room;
}

/* Adds a value, or a key with its value, on one line. */
static void add_flow_yaml(struct strbuf *sb, const struct yaml_node *node)
{
	if (node->kind == YAML_TEXT) {
		sb_add(sb, !node->len ? "\"\"" : node->len > 2 * SHOWN_BYTES ? "..." : node->text);
	} else {
		sb_addc(sb, node->kind == YAML_LIST ? '[' : '{');
		YAML_EACH(child, node)
			if (!add_flow_item(sb, child, child == node->first))
				break;
		sb_addc(sb, node->kind == YAML_LIST ? ']' : '}');
	}
	if (node->value) {
		sb_add(sb, ": ");
		add_flow_yaml(sb, node->value);
	}
}

static const char *show_yaml(struct edit_search *s, const struct yaml_node *node)
{
	return TEXT(s->arena, add_flow_yaml, node);
}

/* Returns the items without a partner, or NULL if there are none. */
static const char *show_unpaired(struct edit_search *s, const edited_nodes *items)
{
	struct strbuf sb = {0};

	VEC_EACH(item, items)
		if (!item->partner && !add_flow_item(&sb, item->node, !sb.len))
			break;
	return sb.len ? sb_to_arena(&sb, s->arena) : NULL;
}

/* ---- comparing ---- */

/* Lists the keys of a mapping by name, or the items of a list by value. */
static void list_yaml_children(const struct yaml_node *parent, uint16_t file, edited_nodes *ret)
{
	YAML_EACH(child, parent)
		if (!child->value)
			vec_push(ret, (struct edited_node){child, file, hash_yaml(child), NULL});
		else if (child->kind == YAML_TEXT)
			vec_push(ret, (struct edited_node){child, file, hash_text(0, child->text), NULL});
}

/* Makes identities unique, by numbering those that repeat. */
static void number_repeated_nodes(edited_nodes *all)
{
	CLEANUP(table_release) struct table firsts = {0};
	CLEANUP(free_pointer) uint32_t *counts = xcalloc(all->len + 1, sizeof(*counts));

	VEC_EACH(one, all) {
		const uint32_t first = table_find_or_add(&firsts, one->identity, (uint32_t)(one - all->at));

		one->identity = hash_mix(one->identity + counts[first]++);
	}
}

static void pair_edited_nodes(edited_nodes *old, edited_nodes *now)
{
	CLEANUP(table_release) struct table index = {0};

	number_repeated_nodes(old);
	number_repeated_nodes(now);
	VEC_EACH(one, old)
		table_add(&index, one->identity, (uint32_t)(one - old->at));
	VEC_EACH(one, now) {
		const uint32_t at = table_first(&index, one->identity);

		if (at == TABLE_END)
			continue;
		one->partner = &old->at[table_value(&index, at)];
		old->at[table_value(&index, at)].partner = one;
	}
}

static void note_edit(struct edit_search *s, struct edit_site site, const char *before,
                      const char *now)
{
	vec_push(&s->found, (struct found_edit){site, before, now, NULL});
}

static void compare_yaml(struct edit_search *s, struct edit_site site, const struct yaml_node *old,
                         const struct yaml_node *now);

static void compare_yaml_keys(struct edit_search *s, struct edit_site site, const edited_nodes *old,
                              const edited_nodes *now)
{
	VEC_EACH(key, old)
		if (!key->partner)
			note_edit(s, site, show_yaml(s, key->node), NULL);
	VEC_EACH(key, now) {
		struct edit_site inner = site;

		inner.line = key->node->pos.line;
		if (!key->partner) {
			note_edit(s, inner, NULL, show_yaml(s, key->node));
			continue;
		}
		inner.name = key->node->text;
		inner.path = arena_printf(s->arena, "%.200s%s%s", site.path, *site.path ? "." : "",
		                          inner.name);
		compare_yaml(s, inner, key->partner->node->value, key->node->value);
	}
}

static void compare_yaml(struct edit_search *s, struct edit_site site, const struct yaml_node *old,
                         const struct yaml_node *now)
{
	CLEANUP(vec_release) edited_nodes were = {0}, are = {0};

	if (hash_yaml(old) == hash_yaml(now))
		return;
	if (old->kind == now->kind) {
		list_yaml_children(old, site.file, &were);
		list_yaml_children(now, site.file, &are);
		pair_edited_nodes(&were, &are);
	}
	if (old->kind == YAML_MAPPING && now->kind == YAML_MAPPING) {
		compare_yaml_keys(s, site, &were, &are);
		return;
	}
	const char *removed = show_unpaired(s, &were), *added = show_unpaired(s, &are);

	if (removed || added)
		note_edit(s, site, removed, added);
	else
		note_edit(s, site, show_yaml(s, old), show_yaml(s, now));
}

/* ---- files ---- */

/* Returns the top-level mapping of a file, or NULL. */
static const struct yaml_node *read_edited_file(struct edit_search *s, const struct source *file)
{
	CLEANUP(diag_release) struct diag_list errors = {.cap = 1};
	struct yaml_tree tree = {0};
	const bool is_read = file->len <= MAX_EDITED_BYTES && yaml_tree_read(&tree, file, &errors);
	const struct yaml_node *top = is_read && tree.documents.len ? *tree.documents.at : NULL;

	vec_push(&s->trees, tree);
	if (top && top->kind == YAML_MAPPING && top->size <= MAX_EDITED_NODES)
		return top;
	s->has_failed = true;
	return NULL;
}

static void list_sections(const struct yaml_node *top, edited_nodes *ret)
{
	list_yaml_children(top, 0, ret);
	VEC_KEEP(key, ret,
	         !text_is_any_of(key->node->text, "services", "title", "description", "scenarios",
	                         "lesson", "former_names"));
}

/* Compares all but the services, which it collects. One of the files can be NULL. */
static void compare_edited_files(struct edit_search *s, const struct source *old,
                                 const struct source *now)
{
	CLEANUP(vec_release) edited_nodes were = {0}, are = {0};

	if (old && now && old->len == now->len && !memcmp(old->text, now->text, now->len))
		return;
	const struct yaml_node *was = old ? read_edited_file(s, old) : NULL;
	const struct yaml_node *is = now ? read_edited_file(s, now) : NULL;

	list_yaml_children(yaml_get(was, "services"), 0, &s->old_services);
	if (is)
		list_yaml_children(yaml_get(is, "services"), now->file, &s->new_services);
	if (!was || !is)
		return;
	list_sections(was, &were);
	list_sections(is, &are);
	pair_edited_nodes(&were, &are);
	compare_yaml_keys(s, (struct edit_site){NULL, "", "", now->file, 1}, &were, &are);
}

static void list_edited_files(struct edited_text text, edited_nodes *ret)
{
	for (size_t i = 0; i < source_nfiles(text.source); i++) {
		const struct source *file = source_file(text.source, i);
		CLEANUP(free_pointer) char *path = path_simplified(file->name + text.prefix);

		if (!file->is_export && file->text)
			vec_push(ret, (struct edited_node){.file = file->file, .identity = hash_text(0, path)});
	}
}

static void compare_all_files(struct edit_search *s, struct edited_text old, struct edited_text now)
{
	CLEANUP(vec_release) edited_nodes were = {0}, are = {0};

	list_edited_files(old, &were);
	list_edited_files(now, &are);
	pair_edited_nodes(&were, &are);
	VEC_EACH(one, &are)
		compare_edited_files(s, one->partner ? source_file(old.source, one->partner->file) : NULL,
		                     source_file(now.source, one->file));
	VEC_EACH(one, &were)
		if (!one->partner)
			compare_edited_files(s, source_file(old.source, one->file), NULL);
}

static void compare_edited_services(struct edit_search *s)
{
	VEC_KEEP(key, &s->old_services, key->node->value);
	VEC_KEEP(key, &s->new_services, key->node->value);
	VEC_EACH(key, &s->old_services)
		for (size_t i = 0; s->renames && i < s->renames->len; i += 2)
			if (!strcmp(key->node->text, s->renames->at[i]))
				key->identity = hash_text(0, s->renames->at[i + 1]);
	pair_edited_nodes(&s->old_services, &s->new_services);
	VEC_EACH(key, &s->new_services) {
		const char *name = arena_strdup(s->arena, key->node->text);
		struct edit_site site = {name, "services", name, key->file, key->node->pos.line};
		const struct yaml_node *old = key->partner ? key->partner->node : NULL;

		if (!old || strcmp(old->text, name) != 0)
			note_edit(s, site, old ? old->text : NULL, name);
		site.path = name;
		if (old)
			compare_yaml(s, site, old->value, key->node->value);
	}
}

/* ---- the result ---- */

/* Joins the removal of a domain, or of any other value, with its addition elsewhere. */
static void join_moved_values(struct edit_search *s)
{
	CLEANUP(table_release) struct table removed = {0};

	VEC_EACH(e, &s->found)
		if (!e->now)
			table_find_or_add(&removed, hash_text(0, e->before), (uint32_t)(e - s->found.at));
	VEC_EACH(e, &s->found) {
		const uint32_t at = e->before ? TABLE_END : table_first(&removed, hash_text(0, e->now));
		struct found_edit *origin = at == TABLE_END ? NULL :
		                                              &s->found.at[table_value(&removed, at)];

		if (origin && origin->before && strcmp(origin->site.name, e->site.name) != 0) {
			e->moved_from = origin->site.name;
			origin->before = NULL;
		}
	}
	VEC_KEEP(e, &s->found, e->before || e->now);
}

static void add_edit_line(struct strbuf *sb, const struct found_edit *e, const char *file)
{
	sb_add_phrase(sb, NULL, "{file %s}:%u: edit: ", file, e->site.line);
	if (e->moved_from) {
		sb_add_phrase(sb, NULL, "moved '{text %s}' from {text %s} to {text %s}", e->now,
		              e->moved_from, e->site.name);
		return;
	}
	if (*e->site.path)
		sb_add_phrase(sb, NULL, "{text %s}: ", e->site.path);
	if (e->before && e->now)
		sb_add_phrase(sb, NULL, "{text %s} -> {text %s}", e->before, e->now);
	else if (e->now)
		sb_add_phrase(sb, NULL, "added '{text %s}'", e->now);
	else
		sb_add_phrase(sb, NULL, "removed '{text %s}'", e->before);
}

static int services_first(const void *a, const void *b)
{
	const struct found_edit *x = a, *y = b;

	return ORDER(x->site.service == NULL, y->site.service == NULL);
}

void text_edits_find(struct edited_text old, struct edited_text now, const word_list *renames,
                     struct text_edits *ret)
{
	struct edit_search s = {.renames = renames, .arena = &ret->arena};

	compare_all_files(&s, old, now);
	join_moved_values(&s);
	compare_edited_services(&s);
	if (s.has_failed)
		vec_clear(&s.found);
	vec_sort(&s.found, services_first);
	VEC_EACH(e, &s.found) {
		const char *file = source_file(now.source, e->site.file)->name + now.prefix;
		const char *line = TEXT(&ret->arena, add_edit_line, e, file);

		vec_push(&ret->all, (struct text_edit){e->site.service, e->site.file, line});
	}
	VEC_EACH(tree, &s.trees)
		yaml_tree_release(tree);
	free_all(s.trees.at, s.old_services.at, s.new_services.at, s.found.at);
}

static bool is_marked_by_name(const struct model *m, const char *name, const bool *marked)
{
	const uint32_t service = service_named(m, name, strlen(name));

	return service != NO_SERVICE && marked[service];
}

void text_edits_keep_causes(struct text_edits *e, const struct model *m, bool *marked)
{
	services_mark_dependencies(m, marked);
	VEC_KEEP(edit, &e->all, !edit->service || is_marked_by_name(m, edit->service, marked));
}

void text_edits_release(struct text_edits *e)
{
	vec_free(&e->all);
	arena_release(&e->arena);
}

/* tree - reads a whole YAML or JSON file into a tree of values, and looks up keys in it */
#include "yaml/tree.h"

#include <math.h>
#include <string.h>

#include "base/ascii.h"
#include "base/intern.h"
#include "base/mem.h"
#include "base/messages.h"
#include "base/text.h"
#include "yaml/encoding.h"
#include "yaml/errors.h"
#include "yaml/mapping.h"
#include "yaml/mistakes.h"
#include "yaml/reader.h"
#include "yaml/source.h"

#define MAX_TREE_NODES 20000000u /* also the most after aliases are expanded */
#define MAX_TREE_DEPTH 200u
#define MAX_MERGED_KEYS 1000000u
#define MAX_WHOLE_NUMBER 1e15 /* doubles are exact below it */

struct open_container {
	struct yaml_container children;
	str_id anchor;          /* 0: none */
};

struct yaml_tree_builder {
	struct yaml_tree *tree;
	const struct source *source;
	struct load_errors errors;
	struct yaml_reader *reader;
	struct yaml_resolver resolver;
	VEC(struct open_container) open;
	struct strings *names;
	VEC(struct yaml_node *) anchors; /* by name: the latest complete node, or NULL */
	uint32_t nodes;
	struct src_pos pos;              /* of the last event */
	bool failed;
};

/* ---- errors ---- */

static void fail_large(struct yaml_tree_builder *b)
{
	load_error(&b->errors, TOO_MANY_NODES, b->pos, MSG_TOO_MANY_VALUES, MAX_TREE_NODES);
	b->failed = true;
}

/* ---- nodes ---- */

/* Puts a node in the innermost open container, or makes it a document. */
static void attach_node(struct yaml_tree_builder *b, struct yaml_node *node)
{
	if (b->open.len)
		yaml_append(&b->open.at[b->open.len - 1].children, node);
	else
		vec_push(&b->tree->documents, node);
}

static struct yaml_node *new_node(struct yaml_tree_builder *b, enum yaml_kind kind)
{
	struct yaml_node *node = arena_alloc(&b->tree->arena, sizeof(*node));

	node->kind = kind;
	node->pos = b->pos;
	node->size = 1;
	if (++b->nodes > MAX_TREE_NODES)
		fail_large(b);
	return node;
}

static void end_node(struct yaml_tree_builder *b, struct yaml_node *node, str_id anchor)
{
	if (anchor)
		b->anchors.at[anchor] = node;
	struct yaml_node *in = b->open.len ? b->open.at[b->open.len - 1].children.node : NULL;
	if (in && node->size > MAX_TREE_NODES - in->size)
		fail_large(b);
	else if (in)
		in->size += node->size;
}

/* ---- anchors ---- */

static str_id anchor_of(struct yaml_tree_builder *b, const struct node_event *ev)
{
	if (!ev->anchor)
		return 0;
	str_id id = str_intern(b->names, ev->anchor, strlen(ev->anchor));

	while (b->anchors.len <= id)
		vec_push(&b->anchors, NULL);
	b->anchors.at[id] = NULL; /* an alias inside the node itself would never end */
	return id;
}

static void add_alias(struct yaml_tree_builder *b, const struct node_event *ev)
{
	str_id id = str_find(b->names, ev->text, strlen(ev->text));
	struct yaml_node *target = id && id < b->anchors.len ? b->anchors.at[id] : NULL;

	if (!target) {
		load_error(&b->errors, UNKNOWN_ANCHOR, b->pos, MSG_UNKNOWN_ANCHOR,
		           load_shown_text(&b->errors, ev->text));
		b->failed = true;
		return;
	}
	struct yaml_node *node = new_node(b, target->kind);
	*node = *target;
	node->pos = b->pos;
	node->next = node->value = NULL;
	node->replaces = NULL;
	attach_node(b, node);
	end_node(b, node, 0);
}

/* ---- events ---- */

/* Parses the numbers of YAML 1.1 that aren't plain decimals: 010, 0x8, 0o10, 0b11, +8, 1_0, 8.0. */
static bool is_unusual_number(const struct yaml_node *node, double *ret)
{
	char digits[32], *end;
	size_t n = 0;
	const char *text = node->text + (*node->text == '+');

	if (!ascii_is_digit(*text) || node->len >= sizeof(digits))
		return false;
	if (*text != '0' && strspn(node->text, "0123456789") == node->len)
		return false;
	for (; *text; text++)
		if (*text != '_')
			digits[n++] = *text;
	digits[n] = '\0';
	if (n > 2 && *digits == '0' && strchr("ob", digits[1]))
		*ret = (double)strtoull(digits + 2, &end, digits[1] == 'o' ? 8 : 2);
	else
		*ret = (double)strtoull(digits, &end, 0);
	if (*end && strspn(digits, "0123456789.eE+-") == n)
		*ret = strtod(digits, &end);
	return !*end;
}

static void simplify_number(struct arena *a, struct yaml_node *node)
{
	double value;

	if (!is_unusual_number(node, &value) || value >= MAX_WHOLE_NUMBER || value != floor(value))
		return;
	node->text = arena_printf(a, "%.0f", value);
	node->len = (uint32_t)strlen(node->text);
}

static void add_scalar(struct yaml_tree_builder *b, const struct node_event *ev)
{
	str_id anchor = anchor_of(b, ev);
	struct yaml_node *node = new_node(b, YAML_TEXT);

	node->plain = ev->plain;
	node->len = ev->len;
	node->text = arena_strndup(&b->tree->arena, ev->text, ev->len);
	if (node->plain && b->resolver.is_like_kubectl)
		simplify_number(&b->tree->arena, node);
	attach_node(b, node);
	end_node(b, node, anchor);
}

static void open_tree_node(struct yaml_tree_builder *b, const struct node_event *ev,
                           enum yaml_kind kind)
{
	str_id anchor = anchor_of(b, ev);
	struct yaml_node *node = new_node(b, kind);

	if (b->open.len == MAX_TREE_DEPTH) {
		load_error(&b->errors, TOO_DEEP, b->pos, MSG_TREE_TOO_DEEP, MAX_TREE_DEPTH);
		b->failed = true;
		return;
	}
	attach_node(b, node);
	vec_push(&b->open, (struct open_container){.children.node = node, .anchor = anchor});
}

/* After an error, the node stays open, so that its document counts as incomplete. */
static void close_tree_node(struct yaml_tree_builder *b)
{
	const struct open_container last = b->open.at[b->open.len - 1];
	struct yaml_node *node = last.children.node;
	const struct yaml_node *invalid = node->kind == YAML_MAPPING ?
	                                      yaml_resolve_mapping(&b->resolver, node) :
	                                      NULL;

	if (invalid) {
		load_error(&b->errors, BAD_MERGE, invalid->pos, MSG_BAD_MERGE);
		b->failed = true;
	} else if (b->resolver.merged_keys > MAX_MERGED_KEYS) {
		load_error(&b->errors, TOO_MANY_NODES, b->pos, MSG_TOO_MANY_VALUES, MAX_MERGED_KEYS);
		b->failed = true;
	} else {
		b->open.len--;
		end_node(b, node, last.anchor);
	}
}

static void read_documents(struct yaml_tree_builder *b)
{
	const struct node_event *ev;
	bool ended = false;

	while (!ended && !b->failed && (ev = yaml_reader_next(b->reader))) {
		ended = ev->kind == EVENT_END;
		b->pos = ev->pos;
		switch (ev->kind) {
		case EVENT_DOCUMENT:
			vec_clear(&b->anchors);
			break;
		case EVENT_SCALAR: add_scalar(b, ev); break;
		case EVENT_ALIAS: add_alias(b, ev); break;
		case EVENT_MAPPING:
			open_tree_node(b, ev, YAML_MAPPING);
			break;
		case EVENT_LIST:
			open_tree_node(b, ev, YAML_LIST);
			break;
		case EVENT_MAPPING_END:
		case EVENT_LIST_END:
			close_tree_node(b);
			break;
		default:
			break;
		}
	}
	if (!ended && !b->failed) {
		yaml_report_reader_problem(&b->errors, b->source, b->reader, b->pos);
		b->failed = true;
	}
}

static bool build_tree(struct yaml_tree *t, const struct source *source, bool is_like_kubectl,
                       struct diag_list *diags)
{
	struct yaml_tree_builder b = {.tree = t, .source = source, .errors = {.diags = diags}};

	*t = (struct yaml_tree){0};
	b.resolver = (struct yaml_resolver){&t->arena, is_like_kubectl, &t->duplicates, 0};
	b.failed = !encoding_check(&b.errors, source);
	if (!b.failed) {
		b.names = strings_new();
		b.reader = yaml_reader_new(source);
		read_documents(&b);
		t->first_tag = yaml_first_tag(b.reader);
		yaml_reader_free(b.reader);
		strings_free(b.names);
	}
	if (b.open.len && t->documents.len)
		t->documents.len--; /* it is not complete */
	/* "---" without anything after it */
	VEC_KEEP(d, &t->documents, (*d)->kind != YAML_TEXT || yaml_text(*d));
	vec_free(&b.open);
	vec_free(&b.anchors);
	load_errors_release(&b.errors);
	return !b.failed;
}

bool yaml_tree_read(struct yaml_tree *t, const struct source *source, struct diag_list *diags)
{
	return build_tree(t, source, false, diags);
}

bool yaml_tree_read_manifest(struct yaml_tree *t, const struct source *source,
                             struct diag_list *diags)
{
	return build_tree(t, source, true, diags);
}

/* ---- looking up ---- */

const struct yaml_node *yaml_key(const struct yaml_node *mapping, const char *key)
{
	const size_t len = strlen(key);

	if (!mapping || mapping->kind != YAML_MAPPING)
		return NULL;
	YAML_EACH(k, mapping)
		if (k->kind == YAML_TEXT && k->len == len && !memcmp(k->text, key, len))
			return k;
	return NULL;
}

const struct yaml_node *yaml_value_of(const struct yaml_node *key)
{
	if (key && key->replaces)
		key->replaces->is_read = true;
	return key ? key->value : NULL;
}

const struct yaml_node *yaml_get(const struct yaml_node *mapping, const char *key)
{
	return yaml_value_of(yaml_key(mapping, key));
}

const struct yaml_node *yaml_path(const struct yaml_node *mapping, const char *path)
{
	char key[64];

	while (mapping && *path) {
		size_t len = strcspn(path, ".");

		if (len >= sizeof(key))
			return NULL;
		memcpy(key, path, len);
		key[len] = '\0';
		mapping = yaml_get(mapping, key);
		path += len + (path[len] == '.');
	}
	return mapping;
}

const char *yaml_text(const struct yaml_node *node)
{
	if (!node || node->kind != YAML_TEXT)
		return NULL;
	if (node->plain && (!node->len || !strcmp(node->text, "~") || !ascii_casecmp(node->text, "null")))
		return NULL;
	return node->text;
}

bool yaml_is_boolean(const struct yaml_node *node, bool value)
{
	if (!node || !node->plain)
		return yaml_is(node, value ? "true" : "false");
	if (value)
		return text_is_any_of(node->text, "true", "True", "TRUE", "yes", "Yes", "YES", "y", "Y",
		                      "on", "On", "ON");
	return text_is_any_of(node->text, "false", "False", "FALSE", "no", "No", "NO", "n", "N", "off",
	                      "Off", "OFF");
}

void yaml_tree_release(struct yaml_tree *t)
{
	vec_free(&t->documents);
	vec_free(&t->duplicates);
	arena_release(&t->arena);
}

/* nodes - reads a text as a tree of nodes with their byte offsets */
#include "yaml/nodes.h"

#include <string.h>
#include <yaml.h>

#include "base/mem.h"
#include "base/work_meter.h"
#include "yaml/mapping.h"
#include "yaml/reader.h"
#include "yaml/source.h"
#include "yaml/surrogates_p.h"

/* A list or mapping that hasn't ended yet. */
struct open_node {
	struct text_node *node;      /* NULL if not stored */
	struct yaml_container children;
	bool mapping, flow, at_value;
	struct text_entry *requested; /* requested entry whose value comes next, or NULL */
};

struct node_reader {
	struct text_nodes *nodes;
	const struct source *source;
	size_t index, at;            /* libyaml counts code points, so both are tracked */
	VEC(struct open_node) open;
	struct text_entry *entries;
	size_t nentries, next;
	bool ignored;                /* the last top-level key is ignored ("x-...") */
};

/* ---- places ---- */

static size_t byte_at(struct node_reader *r, const yaml_mark_t *mark)
{
	const char *text = r->source->text;

	for (; r->index < mark->index; r->index++) {
		unsigned char c = (unsigned char)text[r->at];
		r->at += c < 0x80 ? 1 : c < 0xe0 ? 2 : c < 0xf0 ? 3 : 4;
	}
	for (; r->index > mark->index; r->index--)
		do
			r->at--;
		while (((unsigned char)text[r->at] & 0xc0) == 0x80);
	return r->at;
}

/* Skips white space and comments. */
static size_t skip_blanks(const char *text, size_t at)
{
	for (;;) {
		at += strspn(text + at, " \t\r\n");
		if (text[at] != '#')
			return at;
		at += strcspn(text + at, "\r\n");
	}
}

static size_t skip_properties(const char *text, size_t at)
{
	while (text[at] == '&' || text[at] == '!')
		at = skip_blanks(text, at + strcspn(text + at, " \t\r\n"));
	return at;
}

/* ---- anchors ---- */

static void name_anchor(struct text_nodes *nodes, struct text_node *node)
{
	str_id name = str_intern(nodes->names, node->anchor, strlen(node->anchor));

	while (nodes->latest.len <= name)
		vec_push(&nodes->latest, NULL);
	nodes->latest.at[name] = node;
}

/* ---- nodes ---- */

/* Returns the requested entry with its key at `mark`, or NULL. Keys come in file order. */
static struct text_entry *find_requested(struct node_reader *r, const yaml_mark_t *mark)
{
	uint32_t line = (uint32_t)mark->line + 1, col = (uint32_t)mark->column + 1;

	for (; r->next < r->nentries; r->next++) {
		struct text_entry *e = &r->entries[r->next];

		if (e->key_pos.line > line || (e->key_pos.line == line && e->key_pos.col > col))
			return NULL;
		if (e->key_pos.line == line && e->key_pos.col == col)
			return e;
	}
	return NULL;
}

/* Creates a node, or returns NULL if it doesn't need to be stored. */
static struct text_node *begin_node_range(struct node_reader *r, const yaml_event_t *ev,
                                          enum node_event_kind kind, const yaml_char_t *anchor)
{
	struct open_node *in = r->open.len ? &r->open.at[r->open.len - 1] : NULL;
	bool is_key = in && in->mapping && !in->at_value;
	struct text_entry *own = is_key ? find_requested(r, &ev->start_mark) : NULL,
	                  *of = in && !is_key ? in->requested : NULL;

	if (in) {
		in->requested = own;
		in->at_value = is_key;
	}
	if (is_key && r->open.len == 1)
		r->ignored =
			ev->type == YAML_SCALAR_EVENT && !strncmp((const char *)ev->data.scalar.value, "x-", 2);
	if (!anchor && !own && !of && !(in && in->node))
		return NULL;
	struct text_node *node = arena_alloc(&r->nodes->arena, sizeof(*node));
	*node = (struct text_node){.kind = kind, .ignored = r->ignored, .entry = of};
	if (anchor)
		node->anchor = arena_strdup(&r->nodes->arena, (const char *)anchor);
	node->start = node->content = byte_at(r, &ev->start_mark);
	if (kind != EVENT_ALIAS)
		node->content = skip_properties(r->source->text, node->start);
	if (in && in->node) {
		if (in->node->last)
			in->node->last->next = node;
		else
			in->node->first = node;
		in->node->last = node;
		yaml_append(&in->children, &node->meaning);
	}
	if (own) {
		own->key = node;
		own->flow = in->flow;
	}
	if (of)
		of->value = node;
	return node;
}

static void take_alias(struct node_reader *r, const yaml_event_t *ev)
{
	struct text_node *node = begin_node_range(r, ev, EVENT_ALIAS, ev->data.alias.anchor);

	node->end = byte_at(r, &ev->end_mark);
	str_id name = str_find(r->nodes->names, node->anchor, strlen(node->anchor));
	struct text_node *target = name < r->nodes->latest.len ? r->nodes->latest.at[name] : NULL;
	node->target = target;
	if (!target)
		return;
	node->meaning = target->meaning;
	node->meaning.next = node->meaning.value = NULL;
	if (target->last_alias)
		target->last_alias->next_alias = node;
	else
		target->aliases = node;
	target->last_alias = node;
}

/* The end of a plain or block scalar in libyaml includes white space after it. */
static void take_scalar(struct node_reader *r, const yaml_event_t *ev)
{
	const yaml_scalar_style_t style = ev->data.scalar.style;
	struct text_node *node = begin_node_range(r, ev, EVENT_SCALAR, ev->data.scalar.anchor);

	if (!node)
		return;
	node->end = byte_at(r, &ev->end_mark);
	while (node->end > node->start && strchr(" \t\r\n", r->source->text[node->end - 1]))
		node->end--;
	node->content = MIN(node->content, node->end);
	node->quote = style == YAML_SINGLE_QUOTED_SCALAR_STYLE ? '\'' :
	              style == YAML_DOUBLE_QUOTED_SCALAR_STYLE ? '"' : '\0';
	node->len = ev->data.scalar.length;
	node->text = arena_strndup(&r->nodes->arena, (const char *)ev->data.scalar.value, node->len);
	node->meaning.text = node->text;
	node->meaning.len = (uint32_t)node->len;
	node->meaning.plain = style == YAML_PLAIN_SCALAR_STYLE;
	if (node->anchor)
		name_anchor(r->nodes, node);
}

static void open_node(struct node_reader *r, const yaml_event_t *ev, enum node_event_kind kind,
                      const yaml_char_t *anchor, bool flow)
{
	struct text_node *node = begin_node_range(r, ev, kind, anchor);

	if (node) {
		node->flow = flow;
		node->meaning.kind = kind == EVENT_MAPPING ? YAML_MAPPING : YAML_LIST;
	}
	if (node && node->anchor)
		name_anchor(r->nodes, node);
	vec_push(&r->open, (struct open_node){.node = node,
	                                      .children.node = node ? &node->meaning : NULL,
	                                      .mapping = kind == EVENT_MAPPING,
	                                      .flow = flow});
}

/* In block style, a node ends with its last child. */
static void close_node(struct node_reader *r, const yaml_event_t *ev)
{
	struct text_node *node = r->open.at[--r->open.len].node;

	if (node && node->kind == EVENT_MAPPING)
		yaml_resolve_mapping(&(struct yaml_resolver){.arena = &r->nodes->arena}, &node->meaning);
	if (node && node->flow)
		node->end = byte_at(r, &ev->end_mark);
	else if (node)
		node->end = node->last ? node->last->end : node->content;
}

void nodes_read(struct text_nodes *nodes, const struct source *source, struct text_entry *entries,
                size_t nentries)
{
	size_t mark = source_has_mark(source) ? 3 : 0;
	struct node_reader r = {.nodes = nodes, .source = source, .at = mark, .entries = entries,
	                        .nentries = nentries};
	CLEANUP(free_pointer) char *masked = surrogates_mask(source->text, source->len);
	const char *text = masked ? masked : source->text;
	yaml_parser_t parser;
	bool more = true;

	work_count(WORK_BYTE, source->len);
	nodes->names = strings_new();
	if (!yaml_parser_initialize(&parser))
		out_of_memory(0);
	yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
	yaml_parser_set_input_string(&parser, (const unsigned char *)text + mark, source->len - mark);
	while (more) {
		yaml_event_t event;

		if (!yaml_parser_parse(&parser, &event))
			break; /* for lack of memory, because the text was loaded before */
		more = event.type != YAML_STREAM_END_EVENT;
		if (masked)
			surrogates_unmask(&event);
		switch (event.type) {
		case YAML_ALIAS_EVENT:
			take_alias(&r, &event);
			break;
		case YAML_SCALAR_EVENT:
			take_scalar(&r, &event);
			break;
		case YAML_SEQUENCE_START_EVENT:
			open_node(&r, &event, EVENT_LIST, event.data.sequence_start.anchor,
			          event.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE);
			break;
		case YAML_MAPPING_START_EVENT:
			open_node(&r, &event, EVENT_MAPPING, event.data.mapping_start.anchor,
			          event.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE);
			break;
		case YAML_SEQUENCE_END_EVENT:
		case YAML_MAPPING_END_EVENT:
			close_node(&r, &event);
			break;
		default:
			break;
		}
		yaml_event_delete(&event);
	}
	if (parser.error == YAML_MEMORY_ERROR)
		out_of_memory(0);
	yaml_parser_delete(&parser);
	vec_free(&r.open);
}

void nodes_release(struct text_nodes *nodes)
{
	strings_free(nodes->names);
	vec_free(&nodes->latest);
	arena_release(&nodes->arena);
}

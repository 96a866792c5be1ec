/*
 * rewrite_lists - plans and applies the changes to the lists of replicas in a text
 *
 * Several shards can share a list of replicas: by a range in their key, by aliases, or because
 * services share a mapping of shards. If all of them move in the same way, the shared list is
 * changed. Otherwise, shards with different moves get their own list, in place of the alias or next
 * to the range. If the list with the anchor changes, the anchor and the old list move to the first
 * alias that still needs them. Here, a replica that is added or removed counts as a move.
 */
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/ranges.h"
#include "base/sort.h"
#include "loader/rewrite/rewrite_p.h"
#include "loader/roles_p.h"
#include "model/level_names.h"
#include "model/names.h"
#include "systems/product_settings.h"
#include "yaml/quoting.h"

/* ---- lists of replicas in the text ---- */

/* The moves of one shard, sorted by replica. */
struct moving_shard {
	const struct model *model;
	uint32_t shard;
	const struct list_change *at;
	size_t n;
};

/* An item of a list. With a range, it means several replicas. */
struct replica_item {
	struct text_node *node;
	/* node with the name of the domain; NULL if it comes from a merge, an alias or a level's key */
	struct text_node *reference;
	const struct text_node *name; /* the same, after following aliases */
	const struct text_node *role; /* NULL if the item has none */
	struct range range;
	uint32_t first;
};

struct replica_items {
	VEC(struct replica_item) all;
	uint32_t nreplicas;
};
static inline uint32_t item_end(const struct replica_item *item)
{
	return item->first + (uint32_t)item->range.count;
}

/* Follows aliases. Returns `node` itself if it isn't one. */
static inline struct text_node *node_meant(const struct text_node *node)
{
	while (node && node->kind == EVENT_ALIAS)
		node = node->target;
	return (struct text_node *)(uintptr_t)node;
}

/* ---- reading ---- */

/* Returns the value of a key or NULL. *ret_merged is whether it comes from a merge. */
static struct text_node *mapping_value(const struct text_node *mapping, const char *key,
                                       bool *ret_merged)
{
	const struct yaml_node *found = yaml_key(&mapping->meaning, key);

	*ret_merged = found && found->is_merged;
	return text_of_value(yaml_value_of(found));
}

/* Returns the level that a key of a replica without `at` names, as in {rack: r1}; or else 0. */
static unsigned level_of_key(const struct model *m, const struct text_node *item,
                             const struct text_node *key)
{
	if (key->kind != EVENT_SCALAR || yaml_key(&item->meaning, "at"))
		return 0;
	return level_named(m, key->text, key->len);
}

static struct text_node *narrowest_domain(const struct model *m, const struct text_node *item)
{
	struct text_node *found = NULL;
	unsigned deepest = 0;

	for (struct text_node *k = item->first; k; k = k->next->next) {
		const unsigned level = level_of_key(m, item, node_meant(k));

		found = level > deepest ? k->next : found;
		deepest = MAX(deepest, level);
	}
	return found;
}

static bool item_read(const struct model *m, struct replica_item *ret, struct text_node *node)
{
	struct text_node *meant = node_meant(node), *reference = node, *role = NULL;
	const char *why;
	bool merged = false;

	if (meant->kind == EVENT_MAPPING) {
		role = mapping_value(meant, "role", &merged);
		reference = mapping_value(meant, "at", &merged);
	}
	*ret = (struct replica_item){
		.node = node,
		.name = node_meant(reference ? reference : narrowest_domain(m, meant)),
		.role = role ? node_meant(role) : NULL};
	if (!ret->name || ret->name->kind != EVENT_SCALAR)
		return false;
	/* the text of an alias is elsewhere */
	ret->reference = merged || (meant != node && meant->kind == EVENT_MAPPING) ? NULL : reference;
	return range_parse(&ret->range, ret->name->text, ret->name->len, &why);
}

/* `list` must not be an alias. Returns false if it isn't a list or an item has no valid domain. */
static bool items_read(const struct model *m, struct replica_items *ret,
                       const struct text_node *list)
{
	*ret = (struct replica_items){0};
	if (!list || list->kind != EVENT_LIST)
		return false;
	for (struct text_node *n = list->first; n; n = n->next) {
		struct replica_item item;

		if (!item_read(m, &item, n))
			return false;
		vec_push(&ret->all, item);
	}
	/* numbered as in the model, where a member that is called the primary comes first */
	for (enum role_order order = ROLE_LEADS; order <= ROLE_BACKS_UP; order++)
		VEC_EACH(item, &ret->all) {
			if ((item->role ? role_order(item->role->text) : ROLE_IN_PLACE) != order)
				continue;
			item->first = ret->nreplicas;
			ret->nreplicas += (uint32_t)item->range.count;
		}
	return true;
}

/* ---- scalars ---- */

static bool wants_quotes(const char *text)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_add_yaml(&yaml, text);
	return *sb_text(&yaml) == '"';
}

/* Returns whether a text needs no quotes here, even if other YAML tools read it as a number. */
static bool needs_no_quotes(const char *text)
{
	static const char first[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_/",
	                  others[] =
	                      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_/.-";

	return *text && strchr(first, *text) && !text[strspn(text, others)];
}

/* Uses the quotes of the old text. For example, a number without quotes stays without them. */
static void sb_add_scalar(struct strbuf *sb, const char *text, const struct text_node *old)
{
	char quote = old->quote == '"' && strchr(text, '\\') ? '\'' : old->quote;
	bool fits = !wants_quotes(text) ||
	            (needs_no_quotes(text) && (old->quote || wants_quotes(old->text)));

	if (!fits && (old->quote != '\'' || strchr(text, '\'')))
		sb_add_yaml(sb, text);
	else if (quote)
		sb_addf(sb, "%c%s%c", quote, text, quote);
	else
		sb_add(sb, text);
}

/* ---- references ---- */

static size_t count_parts(const char *reference)
{
	size_t n = 1;

	while ((reference = strchr(reference, '/'))) {
		reference++;
		n++;
	}
	return n;
}

/* Returns the last `parts` parts of a path, without a leading slash. */
static const char *last_parts(const char *path, size_t parts)
{
	const char *at = path + strlen(path);

	while (at > path + 1 && parts)
		if (*--at == '/')
			parts--;
	return at + (*at == '/');
}

/* Appends a domain in the style of `old`, which is a reference to `from`. */
static void sb_add_moved(struct strbuf *sb, const struct model *m, domain_id from, domain_id to,
                         const struct text_node *old)
{
	CLEANUP(sb_release) struct strbuf before = {0}, shortest = {0}, path = {0};
	size_t parts = count_parts(old->text);

	sb_add_short(&before, m, from);
	sb_add_short(&shortest, m, to);
	sb_add_path(&path, m, to);
	if (*old->text == '/')
		sb_add_scalar(sb, sb_text(&path), old);
	else if (parts > count_parts(sb_text(&before)) && parts > count_parts(sb_text(&shortest)))
		/* keeps references that are longer than necessary */
		sb_add_scalar(sb, last_parts(sb_text(&path), parts), old);
	else
		sb_add_scalar(sb, sb_text(&shortest), old);
}

/* ---- changed items ---- */

struct item_writer {
	struct strbuf *sb;
	const char *between;
	const struct text_node *old;
	const char *role; /* as written, or NULL */
	struct text_node *item; /* the one that is replaced, or NULL */
	const struct model *model; /* set with `item` */
	bool has_new_role, drops_lag;
	bool any;
};

/* Returns whether a setting of a replica stands for a role, as `arbiterOnly: true` does. */
static bool is_flag_for_role(const char *key, const char *value)
{
	const struct product_settings all = product_settings_of_all();
	const struct yaml_node *setting = product_settings_find(&all, "members", key);
	const struct yaml_node *role = setting ? product_setting_meaning(setting, value) : NULL;

	return role && role->len;
}

/* Adds ", priority: 0" for each setting of a replica, unless it would override a new role. */
static void add_member_settings(struct strbuf *sb, const struct item_writer *w)
{
	const struct text_node *item = node_meant(w->item);

	for (struct text_node *k = item->kind == EVENT_MAPPING ? item->first : NULL; k;
	     k = k->next->next) {
		const struct text_node *key = node_meant(k), *value = node_meant(k->next);

		if (key->kind == EVENT_SCALAR && value->kind == EVENT_SCALAR &&
		    strcmp(key->text, "at") != 0 && strcmp(key->text, "role") != 0 &&
		    !level_of_key(w->model, item, key) &&
		    !(w->has_new_role && w->drops_lag && !strcmp(key->text, "lag")) &&
		    !(w->has_new_role && is_flag_for_role(key->text, value->text)))
			sb_addf(sb, ", %s: %s", key->text, value->text);
	}
}

static void add_item(struct item_writer *w, const char *scalar)
{
	CLEANUP(sb_release) struct strbuf keys = {0};

	sb_add(w->sb, w->any ? w->between : "");
	w->any = true;
	if (w->role)
		sb_addf(&keys, ", role: %s", w->role);
	if (w->item)
		add_member_settings(&keys, w);
	if (keys.len)
		sb_addf(w->sb, "{at: %s%s}", scalar, sb_text(&keys));
	else
		sb_add(w->sb, scalar);
}

static void write_one(void *context, const char *name)
{
	CLEANUP(sb_release) struct strbuf scalar = {0};
	struct item_writer *w = context;

	sb_add_scalar(&scalar, name, w->old);
	add_item(w, sb_text(&scalar));
}

static const struct list_change *next_move(const struct moving_shard *shard_moves,
                                            uint32_t replica)
{
	for (size_t i = 0; i < shard_moves->n; i++)
		if (shard_moves->at[i].replica >= replica)
			return &shard_moves->at[i];
	return NULL;
}

static domain_id old_place(const struct moving_shard *shard_moves, uint32_t replica)
{
	return shard_places(shard_moves->model, shard_moves->shard)[replica];
}

/* Appends a replica that has moved from `from`, or that is new. */
static void add_moved_item(struct item_writer *w, const struct model *m, domain_id from,
                           const struct list_change *move)
{
	CLEANUP(sb_release) struct strbuf moved = {0};
	const char *written_role = w->role;

	w->has_new_role = move->role != ROLES;
	w->drops_lag = move->drops_lag;
	if (w->has_new_role)
		w->role = role_info[move->role].name;
	sb_add_moved(&moved, m, from, move->to, w->old);
	add_item(w, sb_text(&moved));
	w->role = written_role;
	w->has_new_role = false;
}

/* Appends an item with its moves, in flow style: "a, b, {at: c, role: learner}". */
static void item_write(struct item_writer *w, const struct replica_item *item,
                       const struct moving_shard *shard_moves)
{
	uint32_t end = item_end(item);

	w->old = item->name;
	w->item = item->node;
	w->model = shard_moves->model;
	w->role = item->role ? item->role->text : NULL;
	for (uint32_t at = item->first; at < end; at++) {
		const struct list_change *move = next_move(shard_moves, at);
		uint32_t stay = move && move->replica < end ? move->replica : end;

		if (stay > at)
			range_write(&item->range, at - item->first, stay - 1 - item->first, write_one, w);
		if (stay < end && move->to != NO_DOMAIN)
			add_moved_item(w, shard_moves->model, old_place(shard_moves, stay), move);
		at = stay;
	}
}

/* Appends the new replicas in the style of the first item. */
static void new_items_write(struct item_writer *w, const struct replica_items *items,
                            const struct moving_shard *shard_moves)
{
	w->old = items->all.at->name;
	w->role = NULL;
	w->item = NULL;
	ARRAY_EACH(move, shard_moves->at, shard_moves->n)
		if (move->replica >= items->nreplicas)
			add_moved_item(w, shard_moves->model, old_place(shard_moves, items->all.at->first),
			               move);
}

/* Appends a list with its moves: "[a, b]". */
static void items_write(struct strbuf *sb, const struct replica_items *items,
                        const struct moving_shard *shard_moves)
{
	struct item_writer w = {.sb = sb, .between = ", "};

	sb_addc(sb, '[');
	VEC_EACH(item, &items->all)
		item_write(&w, item, shard_moves);
	new_items_write(&w, items, shard_moves);
	sb_addc(sb, ']');
}

/* Appends a node without changes, on one line. */
static void sb_add_node(struct strbuf *sb, const struct text_node *node)
{
	const struct text_node *meant = node_meant(node);
	bool list = node->kind == EVENT_LIST;

	if (meant->kind == EVENT_SCALAR) /* a copied anchor would change later aliases */
		node = meant;
	if (node->kind == EVENT_ALIAS) {
		sb_addf(sb, "*%s", node->anchor);
		return;
	}
	if (node->kind == EVENT_SCALAR) {
		/* a merge key; in quotes it would be a normal key */
		if (!node->quote && !strcmp(node->text, "<<"))
			sb_add(sb, node->text);
		else if (node->len || node->quote) /* an empty value differs from "" */
			sb_add_scalar(sb, node->text, node);
		return;
	}
	sb_addc(sb, list ? '[' : '{');
	bool is_key = !list;
	for (const struct text_node *n = node->first; n; n = n->next) {
		sb_add_node(sb, n);
		if (n->next)
			sb_add(sb, is_key ? ": " : ", ");
		is_key = !list && !is_key;
	}
	sb_addc(sb, list ? ']' : '}');
}

/* ---- rewrite ---- */

/* What happens to a node. */
enum node_fate {
	NODE_UNDECIDED,
	NODE_REPLACED, /* replaced by other text */
	NODE_CHANGED, /* changed in place, for all its aliases */
	NODE_CONFLICTING, /* its aliases need different lists */
};

/* The shards whose list of replicas is at the same position. */
struct listing {
	struct text_node *site;     /* the list, or an alias of it */
	struct text_node *list;     /* the list, after following aliases */
	VEC(uint32_t) shards;       /* in ascending order */
	bool alike;                 /* all its shards move in the same way */
	bool is_inherited;          /* its service has it by an alias or a merge key */
	const char *why;            /* reason why it can't be changed, or NULL */
};

struct lost_anchor { const struct text_node *node; bool overwritten; };

struct rewriting {
	const struct model *model;
	const struct list_change *moves; /* sorted by shard and replica */
	size_t nmoves;
	struct rewritten *ret;
	/* the remaining members are for the current file */
	const struct source *source;
	struct text_entry *entries;       /* sorted by position; listings[i] belongs to entries[i] */
	struct listing *listings;
	struct text_nodes nodes;
	struct service_texts services;
	text_changes changes;
	VEC(struct lost_anchor) lost;
};

const char not_editable[] = "written in a form that can't be edited automatically; edit it by hand";

/* ---- moves of a shard ---- */

static struct moving_shard moves_of(const struct rewriting *w, uint32_t shard)
{
	size_t first = bisect_first_from(w->moves, w->nmoves, sizeof(*w->moves), shard);
	struct moving_shard ret = {.model = w->model, .shard = shard, .at = w->moves + first};

	while (first + ret.n < w->nmoves && ret.at[ret.n].shard == shard)
		ret.n++;
	return ret;
}

static bool move_alike(const struct rewriting *w, uint32_t one, uint32_t other)
{
	struct moving_shard a = moves_of(w, one), b = moves_of(w, other);
	bool alike = a.n == b.n;

	for (size_t i = 0; i < a.n && alike; i++)
		alike = a.at[i].replica == b.at[i].replica && a.at[i].to == b.at[i].to &&
		        a.at[i].role == b.at[i].role;
	return alike;
}

/* ---- changes ---- */

static void add_change(struct rewriting *w, text_changes *to, size_t start, size_t end,
                       struct strbuf *text)
{
	vec_push(to, (struct text_change){start, end, sb_to_arena(text, &w->ret->arena)});
}

static int by_start(const void *a, const void *b)
{
	const struct text_change *x = a, *y = b;

	return order_by(ORDER(x->start, y->start), ORDER(x->end, y->end));
}

/* Appends a part of the text with its changes. Returns false if changes overlap. */
static bool add_changed(struct strbuf *sb, const struct source *s, size_t start, size_t end,
                        const text_changes *changes)
{
	VEC_EACH(c, changes) {
		if (c->start < start || c->end > end)
			return false;
		sb_addn(sb, s->text + start, c->start - start);
		sb_add(sb, c->text);
		start = c->end;
	}
	sb_addn(sb, s->text + start, end - start);
	return true;
}

/* ---- anchors ---- */

static void record_lost_anchor(struct rewriting *w, const struct text_node *node, bool overwritten)
{
	if (node->aliases)
		vec_push(&w->lost, (struct lost_anchor){node, overwritten});
}

/* Marks a node and everything in it as replaced by other text. */
static void mark_replaced(struct rewriting *w, struct text_node *node)
{
	node->fate = NODE_REPLACED;
	if (node->kind != EVENT_ALIAS)
		record_lost_anchor(w, node, true);
	for (struct text_node *n = node->first; n; n = n->next)
		mark_replaced(w, n);
}

/* Removes the anchor of a node and the spaces around it. */
static void remove_anchor(struct rewriting *w, const struct text_node *node)
{
	const char *text = w->source->text;
	size_t at = node->start, end;
	struct strbuf nothing = {0};

	while (text[at] != '&')
		at++;
	end = at + 1 + strlen(node->anchor);
	end += strspn(text + end, " \t");
	if (text[end] == '\n' || text[end] == '\r')
		while (at && text[at - 1] == ' ')
			at--;
	add_change(w, &w->changes, at, end, &nothing);
}

/* Moves an anchor with the old contents to its first remaining alias. */
static void move_anchor(struct rewriting *w, const struct lost_anchor *lost)
{
	const struct text_node *new_owner = lost->node->aliases;
	struct strbuf text = {0};

	while (new_owner && new_owner->fate == NODE_REPLACED)
		new_owner = new_owner->next_alias;
	if (!new_owner)
		return;
	sb_addf(&text, "&%s ", lost->node->anchor);
	sb_add_node(&text, lost->node);
	add_change(w, &w->changes, new_owner->start, new_owner->end, &text);
	if (!lost->overwritten)
		remove_anchor(w, lost->node);
}

/* ---- changing a list in place ---- */

/* Changes the domain of an item with one replica. Its role, comment and quotes stay. */
static void change_reference(struct rewriting *w, const struct replica_item *item, domain_id from,
                             const struct list_change *move, text_changes *to)
{
	struct text_node *reference = item->reference;
	struct strbuf text = {0};

	sb_add_moved(&text, w->model, from, move->to, item->name);
	add_change(w, to, reference->content, reference->end, &text);
	if (reference->kind == EVENT_ALIAS)
		reference->fate = NODE_REPLACED;
	else
		record_lost_anchor(w, reference, false);
	if (item->node != reference)
		record_lost_anchor(w, item->node, false);
}

static bool is_item_removed(const struct replica_item *item, const struct moving_shard *shard_moves)
{
	uint32_t removed = 0;

	ARRAY_EACH(move, shard_moves->at, shard_moves->n)
		removed += move->to == NO_DOMAIN && move->replica - item->first < item->range.count;
	return removed == item->range.count;
}

static void erase_item(struct rewriting *w, const struct text_node *list,
                       const struct replica_items *items, size_t i, bool ends_list,
                       text_changes *to)
{
	CLEANUP(vec_release) byte_ranges erased = {0};

	find_bytes_of_item(w->source, list, i ? items->all.at[i - 1].node : NULL,
	                   items->all.at[i].node, ends_list, &erased);
	VEC_EACH(range, &erased)
		add_change(w, to, range->start, range->end, &(struct strbuf){0});
	mark_replaced(w, items->all.at[i].node);
}

/* An item with a range, or one that gets a role, is written again. */
static void change_item(struct rewriting *w, const struct replica_item *item,
                        const struct moving_shard *shard_moves, const char *between,
                        text_changes *to)
{
	const struct list_change *move = next_move(shard_moves, item->first);
	struct strbuf text = {0};

	if (!move || move->replica >= item_end(item))
		return;
	if (item->reference && item->range.count == 1 && move->role == ROLES) {
		change_reference(w, item, old_place(shard_moves, item->first), move, to);
		return;
	}
	item_write(&(struct item_writer){.sb = &text, .between = between}, item, shard_moves);
	add_change(w, to, item->node->start, item->node->end, &text);
	mark_replaced(w, item->node);
}

/* Changes, removes and appends the items of a list. At least one of them must stay. */
static void change_items(struct rewriting *w, const struct text_node *list,
                         const struct replica_items *items, const struct moving_shard *shard_moves,
                         text_changes *to)
{
	CLEANUP(sb_release) struct strbuf between = {0};
	struct strbuf added = {0};
	size_t last = items->all.len - 1;

	while (last && is_item_removed(&items->all.at[last], shard_moves))
		last--;
	sb_add_item_separator(&between, w->source, list);
	for (size_t i = 0; i < items->all.len; i++) {
		if (i != last && is_item_removed(&items->all.at[i], shard_moves))
			erase_item(w, list, items, i, i > last, to);
		else
			change_item(w, &items->all.at[i], shard_moves, sb_text(&between), to);
	}
	new_items_write(&(struct item_writer){.sb = &added, .between = sb_text(&between), .any = true},
	                items, shard_moves);
	end_list(w->source, list, items->all.at[last].node, sb_to_arena(&added, &w->ret->arena), to);
}

/* ---- inherited lists ---- */

/* Gives a service its own `replicas`, in place of those from an alias or a merge key. */
static void override_list(struct rewriting *w, const struct text_node *service,
                          const struct replica_items *items, const struct moving_shard *shard_moves)
{
	CLEANUP(sb_release) struct strbuf list = {0};
	struct strbuf text = {0};

	items_write(&list, items, shard_moves);
	if (service->kind == EVENT_ALIAS) {
		sb_addf(&text, "{<<: *%s, replicas: %s}", service->anchor, sb_text(&list));
		add_change(w, &w->changes, service->start, service->end, &text);
		return;
	}
	const struct text_node *merge = text_of_value(yaml_value_of(service->meaning.merge));
	const size_t end = find_end_of_item(w->source, service, merge);

	sb_add_separator(&text, w->source, service->flow, service->first->start, "");
	sb_addf(&text, "replicas: %s", sb_text(&list));
	add_change(w, &w->changes, end, end, &text);
}

/* ---- lists shared by several shards ---- */

static bool is_list_of_alike(const struct rewriting *w, const struct text_node *node,
                             uint32_t shard)
{
	const struct listing *l = node->entry ? &w->listings[node->entry - w->entries] : NULL;

	return l && l->site == node && l->alike && move_alike(w, l->shards.at[0], shard);
}

/* Returns whether all shards that use this list move like `shard`. */
static bool all_users_move_alike(const struct rewriting *w, struct text_node *list, uint32_t shard)
{
	bool agreed = list->ignored || is_list_of_alike(w, list, shard);

	if (list->fate != NODE_UNDECIDED)
		return list->fate == NODE_CHANGED;
	for (const struct text_node *n = list->aliases; n && agreed; n = n->next_alias)
		agreed = is_list_of_alike(w, n, shard);
	if (!agreed)
		list->fate = NODE_CONFLICTING;
	return agreed;
}

static void change_listing(struct rewriting *w, struct listing *l,
                           const struct replica_items *items)
{
	struct moving_shard shard_moves = moves_of(w, l->shards.at[0]);
	struct strbuf text = {0};

	if (l->list->aliases && all_users_move_alike(w, l->list, shard_moves.shard)) {
		if (l->list->fate != NODE_CHANGED)
			change_items(w, l->list, items, &shard_moves, &w->changes);
		l->list->fate = NODE_CHANGED;
	} else if (l->site == l->list) {
		record_lost_anchor(w, l->list, false);
		change_items(w, l->list, items, &shard_moves, &w->changes);
	} else {
		items_write(&text, items, &shard_moves);
		add_change(w, &w->changes, l->site->start, l->site->end, &text);
		l->site->fate = NODE_REPLACED;
	}
}

/* ---- splitting a range of shards ---- */

/* Returns whether a node has no anchors and aliases, so that its text can be copied. */
static bool is_copyable(const struct text_node *node)
{
	bool copyable = !node->anchor;

	for (const struct text_node *n = node->first; n && copyable; n = n->next)
		copyable = is_copyable(n);
	return copyable;
}

/*
 * Splits an entry for a range of shards into several entries. The first shards that don't move keep
 * the existing text. Other entries are inserted before and after it.
 */
struct split_writer {
	struct rewriting *w;
	const struct listing *listing;
	const struct text_entry *entry;
	const struct replica_items *items;
	/* text after the kept part or, before there is one, from the start */
	struct strbuf text;
	struct moving_shard shard_moves;     /* moves of the shards that are being written */
	bool copyable, any, kept;
};

/* Returns whether the changes stay inside the list. With dashes, lines around it can change. */
static bool changes_only_inside(const struct split_writer *d)
{
	ARRAY_EACH(move, d->shard_moves.at, d->shard_moves.n)
		if (move->to == NO_DOMAIN || move->replica >= d->items->nreplicas)
			return d->listing->list->flow;
	return true;
}

/* Appends the list for these shards. It keeps its layout if it can be copied. */
static void add_split_list(struct split_writer *d)
{
	const struct text_node *site = d->listing->site, *key = d->entry->key;
	const struct source *s = d->w->source;
	CLEANUP(vec_release) text_changes changes = {0};

	if ((d->copyable && changes_only_inside(d)) ||
	    (!d->shard_moves.n && site->kind == EVENT_ALIAS)) {
		sb_addn(&d->text, s->text + key->end, site->start - key->end);
		if (d->shard_moves.n)
			change_items(d->w, d->listing->list, d->items, &d->shard_moves, &changes);
		vec_sort(&changes, by_start);
		add_changed(&d->text, s, site->start, site->end, &changes);
	} else {
		sb_add(&d->text, ": ");
		items_write(&d->text, d->items, &d->shard_moves);
	}
}

static void write_split_entry(void *context, const char *name)
{
	struct split_writer *d = context;
	const struct text_node *key = d->entry->key;

	if (d->any)
		sb_add_separator(&d->text, d->w->source, d->entry->flow, key->start, "");
	d->any = true;
	sb_add_scalar(&d->text, name, key);
	if (d->shard_moves.n || d->kept) {
		add_split_list(d);
		return;
	}
	d->kept = true;
	add_change(d->w, &d->w->changes, key->start, key->end, &d->text);
}

/*
 * Consecutive shards with the same moves share an entry. Returns NULL or the reason why the list
 * can't be split.
 */
static const char *split_listing(struct rewriting *w, struct listing *l, struct text_entry *e,
                                 const struct replica_items *items)
{
	struct split_writer d = {.w = w, .listing = l, .entry = e, .items = items};
	const char *after_key = w->source->text + e->key->end, *why;
	struct range range;

	/* the entry must have the form "key: value", without a question mark */
	if (e->key->kind != EVENT_SCALAR || e->key->anchor ||
	    after_key[strspn(after_key, " \t")] != ':')
		return not_editable;
	if (!range_parse(&range, e->key->text, e->key->len, &why) || range.count != l->shards.len ||
	    l->shards.at[l->shards.len - 1] - l->shards.at[0] != l->shards.len - 1)
		return "in a list that is shared by shards of several services; give each service its own list";
	d.copyable = is_copyable(l->site);
	for (uint32_t i = 0, end; i < l->shards.len; i = end) {
		for (end = i + 1;
		     end < l->shards.len && move_alike(w, l->shards.at[i], l->shards.at[end]);)
			end++;
		d.shard_moves = moves_of(w, l->shards.at[i]);
		range_write(&range, i, end - 1, write_split_entry, &d);
	}
	struct text_node *site = d.listing->site;
	if (!d.kept)
		mark_replaced(d.w, site);
	if (!d.kept || d.text.len)
		add_change(d.w, &d.w->changes, d.kept ? site->end : d.entry->key->start, site->end,
		           &d.text);
	return NULL;
}

/* ---- finding the text of a list ---- */

static int compare_pos(struct src_pos a, struct src_pos b)
{
	return order_by(ORDER(a.file, b.file), order_by(ORDER(a.line, b.line), ORDER(a.col, b.col)));
}

/* Finds the list of replicas in the text. Returns NULL or the reason why it can't be changed. */
static const char *find_listing(struct rewriting *w, struct listing *l, const struct text_entry *e)
{
	const struct model *m = w->model;
	const struct service *service = &m->services[model_service_of(m, l->shards.at[0])];
	bool merged = false;

	l->site = e->value;
	if (!compare_pos(service->pos, e->key_pos)) {
		const struct text_node *fields = node_meant(e->value);

		l->site = mapping_value(fields, "replicas", &merged);
		l->is_inherited = merged || fields != e->value;
		const bool is_passed_on = e->value->aliases &&
		                          is_key_inherited(&w->services, w->source, m,
		                                           (uint32_t)(service - m->services), "replicas");

		if (is_passed_on || (l->is_inherited && !l->alike))
			return "shared by services through an alias or a merge key; write 'replicas' in each service";
	}
	l->list = node_meant(l->site);
	if (l->list && l->list->kind == EVENT_MAPPING) /* as in `s1: {replicas: [...]}` */
		l->list = node_meant(mapping_value(l->list, "replicas", &merged));
	return shard_why_unmovable(m, l->shards.at[0]);
}

static const char *write_listing(struct rewriting *w, struct listing *l, struct text_entry *e)
{
	struct replica_items items;
	const char *why = not_editable;

	if (items_read(w->model, &items, l->list) &&
	    items.nreplicas == shard_size(w->model, l->shards.at[0])) {
		const struct moving_shard shard_moves = moves_of(w, l->shards.at[0]);

		why = NULL;
		if (l->is_inherited)
			override_list(w, e->value, &items, &shard_moves);
		else if (l->alike)
			change_listing(w, l, &items);
		else
			why = split_listing(w, l, e, &items);
	}
	vec_free(&items.all);
	return why;
}

/* ---- changing a file ---- */

static bool all_shards_move_alike(struct rewriting *w, const struct listing *l)
{
	for (size_t i = 1; i < l->shards.len; i++)
		if (!move_alike(w, l->shards.at[0], l->shards.at[i]))
			return false;
	return true;
}

/* Reports the shards with moves in a list that can't be changed. */
static void skip_listing(struct rewriting *w, const struct listing *l)
{
	VEC_EACH(shard, &l->shards)
		if (moves_of(w, *shard).n)
			vec_push(&w->ret->skipped, (struct unwritten_moves){.shard = *shard, .why = l->why});
}

/* Collects the changes for the `n` lists of a file in w->changes. */
static void plan_changes(struct rewriting *w, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		struct listing *l = &w->listings[i];

		l->alike = all_shards_move_alike(w, l);
		l->why = find_listing(w, l, &w->entries[i]);
	}
	service_texts_release(&w->services);
	for (size_t i = 0; i < n; i++) {
		struct listing *l = &w->listings[i];

		if (!l->why)
			l->why = write_listing(w, l, &w->entries[i]);
		if (l->why)
			skip_listing(w, l);
	}
	for (size_t i = 0; i < w->lost.len; i++)
		move_anchor(w, &w->lost.at[i]);
}

static struct rewritten_file *rewritten_file_of(struct rewritten *r, uint16_t file)
{
	size_t i = 0;

	while (i < r->files.len && r->files.at[i].file < file)
		i++;
	if (i < r->files.len && r->files.at[i].file == file)
		return &r->files.at[i];
	vec_push(&r->files, (struct rewritten_file){0});
	memmove(r->files.at + i + 1, r->files.at + i, (r->files.len - 1 - i) * sizeof(*r->files.at));
	r->files.at[i] = (struct rewritten_file){.file = file};
	return &r->files.at[i];
}

bool add_text_changes(struct rewritten *r, const struct source *source, const text_changes *changes)
{
	if (!changes->len)
		return true;
	struct rewritten_file *file = rewritten_file_of(r, source->file);

	VEC_EACH(change, changes)
		vec_push(&file->changes, *change);
	vec_sort(&file->changes, by_start);
	sb_clear(&file->text);
	return add_changed(&file->text, source, 0, source->len, &file->changes);
}

/* Returns false if changes overlap. */
static bool write_file(struct rewriting *w, const struct source *source, size_t n)
{
	w->source = source;
	w->nodes = (struct text_nodes){0};
	nodes_read(&w->nodes, source, w->entries, n);
	plan_changes(w, n);
	const bool ok = add_text_changes(w->ret, source, &w->changes);
	vec_free(&w->changes);
	vec_free(&w->lost);
	nodes_release(&w->nodes);
	return ok;
}

/* ---- all files ---- */

static int by_key(const void *a, const void *b)
{
	return compare_pos(((const struct text_entry *)a)->key_pos,
	                   ((const struct text_entry *)b)->key_pos);
}

/* Finds the positions of the shards that move, and returns their number. */
static size_t find_entries(struct rewriting *w)
{
	size_t n = 0, kept = 0;

	w->entries = xcalloc(w->nmoves + 1, sizeof(*w->entries));
	for (size_t i = 0; i < w->nmoves; i++)
		if (!i || w->moves[i].shard != w->moves[i - 1].shard)
			w->entries[n++].key_pos = shard_position(w->model, w->moves[i].shard);
	sort_stable(w->entries, n, sizeof(*w->entries), by_key);
	for (size_t i = 0; i < n; i++)
		if (!i || by_key(&w->entries[i], &w->entries[kept - 1]))
			w->entries[kept++] = w->entries[i];
	return kept;
}

/* Assigns all shards at these positions to the listings, including shards that don't move. */
static void find_shards(struct rewriting *w, size_t nentries)
{
	const struct model *m = w->model;
	const uint32_t nservices = model_count_own_services(m); /* implied ones share their positions */

	ARRAY_EACH(service, m->services, nservices) {
		for (uint32_t shard = service->first_shard; shard < service->first_shard + service->nshards;
		     shard++) {
			struct text_entry key = {
				.key_pos = {m->shards[shard].line, m->shards[shard].col, 1, service->pos.file},
			};
			const struct text_entry *e = bsearch(&key, w->entries, nentries, sizeof(key), by_key);

			if (e)
				vec_push(&w->listings[e - w->entries].shards, shard);
		}
	}
}

bool rewrite_lists(const struct source *source, const struct model *m,
                   const struct list_change *changes, size_t nchanges, struct rewritten *ret)
{
	struct rewriting all = {.model = m, .moves = changes, .nmoves = nchanges, .ret = ret};
	struct rewriting *w = &all;
	size_t n = find_entries(w);
	CLEANUP(free_pointer) struct text_entry *entries = w->entries;
	CLEANUP(free_pointer) struct listing *listings = xcalloc(n + 1, sizeof(*listings));
	bool ok = true;

	w->listings = listings;
	find_shards(w, n);
	for (size_t i = 0, end; i < n && ok; i = end) {
		uint16_t file = entries[i].key_pos.file;

		for (end = i + 1; end < n && entries[end].key_pos.file == file;)
			end++;
		w->entries = entries + i;
		w->listings = listings + i;
		ok = write_file(w, source_file(source, file), end - i);
	}
	for (size_t i = 0; i < n; i++)
		vec_free(&listings[i].shards);
	return ok;
}

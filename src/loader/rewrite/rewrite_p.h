/*
 * rewrite - declarations of the files that change replicas in a text
 *
 * rewrite.c says what has to change, and checks the result. rewrite_lists.c finds the lists of
 * replicas and changes them, and list_layout.c removes and appends items in the style of a list.
 */
#ifndef LOADER_REWRITE_REWRITE_P_H
#define LOADER_REWRITE_REWRITE_P_H

#include "loader/rewrite/rewrite.h"
#include "yaml/nodes.h"

/* ---- rewrite_lists.c ---- */

struct list_change {
	uint32_t shard;
	uint32_t replica; /* new replicas have the numbers after the existing ones */
	domain_id to;     /* NO_DOMAIN: it is removed */
	uint8_t role;     /* to be written; ROLES: the file implies it */
	bool drops_lag;   /* with a new role */
};

extern const char not_editable[]; /* a reason for struct unwritten_moves */

/*
 * Adds the changed files and the skipped shards to `ret`. `changes` are sorted by shard and
 * replica. Returns false if the changes of the text overlap.
 */
bool rewrite_lists(const struct source *source, const struct model *m,
                   const struct list_change *changes, size_t n, struct rewritten *ret);

/* Adds changes of one file to `r`, and updates its text. Returns false if any overlap. */
bool add_text_changes(struct rewritten *r, const struct source *source,
                      const text_changes *changes);

/* ---- rewrite_keys.c ---- */

/* Adds the settings of a change to `ret`. Returns false if one can't be written. */
bool rewrite_keys(const struct source *source, const struct model *m,
                  const struct model_change *change, struct rewritten *ret);
/* Returns whether a change removes `lag` from the replica of a service on a domain. */
bool change_removes_lag_on(const struct model *m, const struct model_change *change,
                           uint32_t service, domain_id d);

/* ---- extend_survive.c ---- */

/*
 * Adds the changes that give `old`, a value of `survive`, the further failures of a new value.
 * Returns false if the new one isn't only longer. The texts are in the arena.
 */
bool extend_survive(const struct source *source, const struct text_node *old, const char *value,
                    struct arena *arena, text_changes *ret);

/* ---- inheritance.c ---- */

typedef VEC(struct text_entry) text_entries;
/* Orders text entries as nodes_read() expects them. */
int by_key_position(const void *a, const void *b);
/* Returns a key that a mapping has itself, and not through a merge key; or NULL. */
const struct text_node *find_own_key(const struct text_node *mapping, const char *name);
/* Returns the name for a setting. An anchor keeps its spelling, which others may override. */
const char *key_to_write(const struct text_node *service, const struct setting_edit *setting);

/* The text of all services in a file, which is parsed on first use. Starts as zeros. */
struct service_texts {
	const struct source *file;
	text_entries entries;
	struct text_nodes nodes;
};
void service_texts_release(struct service_texts *t);
/* Returns whether a service in another entry of `file` gets this key from `service`. */
bool is_key_inherited(struct service_texts *t, const struct source *file, const struct model *m,
                      uint32_t service, const char *key);
/* See model_text.find_inherited. */
void find_inherited_settings(const struct source *source, const struct model *m,
                             const struct model_change *change, inherited_settings *ret);

/* ---- list_layout.c ---- */

/*
 * Appends the separator of a list or mapping: a comma in flow style, otherwise a new line with the
 * indentation of the byte at offset `first`, and `dash`.
 */
void sb_add_separator(struct strbuf *sb, const struct source *s, bool flow, size_t first,
                      const char *dash);
/* Returns the line break that the first line of a file has. */
const char *line_end_of(const struct source *source);
/* Adds what has to be erased with a key of a mapping and its value. Comments stay. */
void find_bytes_of_key(const struct source *s, const struct text_node *mapping,
                       const struct text_node *key, text_changes *ret);
/* Appends what stands between the items of this list. */
void sb_add_item_separator(struct strbuf *sb, const struct source *s, const struct text_node *list);

struct byte_range { size_t start, end; };
typedef VEC(struct byte_range) byte_ranges;

/*
 * Adds what has to be erased with an item of a list: its dash or comma, and a line of its own.
 * `before` is the item before it, or NULL. `ends_list`: all items after it are erased, too.
 */
void find_bytes_of_item(const struct source *s, const struct text_node *list,
                        const struct text_node *before, const struct text_node *item,
                        bool ends_list, byte_ranges *ret);
/* Returns where new items can follow this one. A comment in its line stays with it. */
size_t find_end_of_item(const struct source *s, const struct text_node *list,
                        const struct text_node *item);
/*
 * Adds the changes that end a list after `last`, its last remaining item. `added` has the new
 * items, each after sb_add_item_separator(), and must last as long as the changes. It can be empty.
 */
void end_list(const struct source *s, const struct text_node *list, const struct text_node *last,
              const char *added, text_changes *ret);
/*
 * Renames the moved members of a shard in its service's settings. Returns like add_text_changes().
 */
bool rewrite_member_names(const struct source *source, const struct model *m,
                          const struct new_members *shard, struct rewritten *ret);

#endif

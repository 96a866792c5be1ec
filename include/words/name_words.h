/* name_words - the sanitized names of places, levels, services and shards, and lists of them. */
#ifndef WORDS_NAME_WORDS_H
#define WORDS_NAME_WORDS_H

#include "base/intern.h"
#include "base/strbuf.h"
#include "model/ids.h"
#include "model/model.h"

/* Adds the name of a service, a shard or a level. */
void sb_add_name(struct strbuf *sb, const struct model *m, str_id name);
void sb_add_name_of_service(struct strbuf *sb, const struct model *m, uint32_t service);
void sb_add_name_of_shard(struct strbuf *sb, const struct model *m, uint32_t shard);
/* Returns whether the name of a shard alone could be taken for another service, or its shard. */
bool shard_name_is_ambiguous(const struct model *m, uint32_t shard);
void sb_add_level(struct strbuf *sb, const struct model *m, uint8_t level);
/* Adds the level as used in a sentence: "rack", "shared domain", or with `many` "AZs". */
void sb_add_level_word(struct strbuf *sb, const struct model *m, uint8_t level, bool many);
/* The same for the level of a place, or "root" for the top domain. */
void sb_add_place_level(struct strbuf *sb, const struct model *m, place_id p, bool many);
/* Adds the shortest end of the path that is unique: "dc-b/rack-1". */
void sb_add_place(struct strbuf *sb, const struct model *m, place_id p);
/*
 * Like sb_add_place(), but adds the level to a name of one character or only digits, and to an
 * unknown domain.
 */
void sb_add_plain_place(struct strbuf *sb, const struct model *m, place_id p);
/* Adds the name of the place, service or shard `id`. sb_add_place() is such a function. */
typedef void add_item_fn(struct strbuf *sb, const struct model *m, uint32_t id);
/* Adds "a, b and 3 more", with at most `most` places, services or shards. `add` writes each. */
void sb_add_list_of(struct strbuf *sb, const struct model *m, const uint32_t *ids, size_t n,
                    size_t most, add_item_fn *add);
/*
 * Adds "az a, zone-b and node n1": with the level, unless the name has it. Long lists are
 * shortened.
 */
void sb_add_places(struct strbuf *sb, const struct model *m, const place_id *places, uint32_t n);

/* Adds "1036.80 USD", in the currency of the file if it has one. */
void sb_add_money(struct strbuf *sb, const struct model *m, double price);

#endif

/* actions - the grammar that the parser, the writer and the completion of actions share */
#ifndef MODEL_ACTIONS_P_H
#define MODEL_ACTIONS_P_H

#include "base/shell_words.h"
#include "model/actions.h"
#include "model/ids.h"

/* The operands of an action. With `each`, several operands are separate actions. */
struct verb_form {
	size_t least, most; /* number of operands */
	bool each;
	const char *takes; /* describes them, for error messages */
};
enum operand { OPERAND_PLACE, OPERAND_SERVICE, OPERAND_ROLE };

/* ---- actions.c ---- */

extern const struct verb_form verb_forms[VERBS];
extern const char and_word[], then_word[], disk_word[], on_word[], promote_word[];
extern const char word_separators[];

/* Returns the type of operand n, from 0. */
enum operand operand_at(enum verb verb, size_t n);
/* Returns VERBS if no action has this name. */
enum verb verb_named(const char *word);
/* Like verb_named(), but also accepts "promote" for `accept`. */
enum verb verb_beginning_with(const char *word);
/* Returns whether the word is "and" or "then". */
bool is_connective(const char *word);
/*
 * Adds the next word of *text, and moves *text behind it. Any part of a word can be in quotes.
 * Returns false if a quote is not closed.
 */
bool sb_add_word_of(struct strbuf *sb, const char **text);
/*
 * Finds SERVICE or SERVICE/SHARD, and tries the shards from `from` on first. *ret_shard is NO_SHARD
 * for a plain SERVICE. Returns false if there is none.
 */
bool find_service_or_shard(const struct model *m, const char *word, uint32_t from,
                           uint32_t *ret_service, uint32_t *ret_shard);
/*
 * Returns the role of an `add` that names none: USUAL_ROLE if the service has default roles, or
 * else ROLE_VOTER.
 */
uint8_t role_without_name(const struct model *m, uint32_t service);
/*
 * Returns the highest level that a member with this role can be on; 0 is the root. That is the
 * deepest level in an `in` of the service's dependencies and, if the role votes, in
 * service_levels().
 */
unsigned highest_member_level(const struct model *m, uint32_t service, uint8_t role);

/* ---- action_text.c ---- */

/* Adds the shortest unambiguous reference that the grammar accepts for a place. */
void sb_add_reference(struct strbuf *sb, const struct model *m, place_id p);
/* Adds SERVICE or SERVICE/SHARD, as the grammar accepts it. */
void sb_add_service_reference(struct strbuf *sb, const struct model *m, uint32_t service,
                              uint32_t shard);

/* Splits a text into words, which are in the arena. Returns false if a quote is not closed. */
bool split_action_words(const char *text, struct arena *arena, word_list *ret);

#endif

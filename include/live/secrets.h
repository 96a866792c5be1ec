/* secrets - hides passwords and tokens in commands that are shown */
#ifndef LIVE_SECRETS_H
#define LIVE_SECRETS_H

#include "base/shell_words.h"

/*
 * Adds the words of a command as they can be shown: with PASSWORD in place of passwords, tokens and
 * other secrets. `program` gets the options; NULL: the words name it. Results belong to the arena.
 */
void sb_add_without_secrets(struct arena *a, const char *program, const char *const *words,
                            size_t n, word_list *ret);

/* The characters in names of options, variables and hosts. */
#define NAME_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-"

/*
 * Adds `word`, with `instead` in place of the secret in an address such as
 * "https://ana:SECRET@es1:9200". With `whole`, omits all of "ana:SECRET@".
 */
void sb_add_masked_address(struct strbuf *sb, const char *word, bool whole, const char *instead);

/* Returns "https://ana:PASSWORD@es1:9200" for a word with such an address. */
const char *address_without_password(struct arena *a, const char *word);

#endif

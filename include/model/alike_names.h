/* alike_names - whether two domains may be one, because their names are spellings of each other */
#ifndef MODEL_ALIKE_NAMES_H
#define MODEL_ALIKE_NAMES_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Returns a name without differences of width or case, except for the case of an ASCII name. The
 * caller frees *ret_owned, which may hold the result.
 */
const char *name_in_plain_letters(const char *name, char **ret_owned);
/* Returns whether two names differ at most in case, in width, or in a period at the end. */
bool names_are_typed_alike(const char *a, const char *b);
/* Returns a hash that is equal for such names. */
uint64_t hash_of_typed_name(const char *name);
/*
 * Returns whether two domains of one level may be the same: their names differ only in that or in a
 * DNS suffix, as pve1 and pve1.example.com do, and nothing puts them in different places. Equal
 * names count only inside two domains that may be one. But if an export has a hypervisor in two
 * places, one of them may be out of date.
 */
bool domains_may_be_one(const struct model *m, domain_id a, domain_id b);

#endif

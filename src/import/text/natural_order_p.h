/* natural_order - orders names with numbers in them: "n2" is before "n10" */
#ifndef IMPORT_TEXT_NATURAL_ORDER_P_H
#define IMPORT_TEXT_NATURAL_ORDER_P_H

#include <stddef.h>
#include <stdint.h>

/*
 * Compares names with numbers in them: "n2" is before "n10". Names that differ only in leading
 * zeros are compared by bytes.
 */
int natural_order(const char *a, const char *b);
/* The same for sorting an array of names. */
int compare_naturally(const void *a, const void *b);
/*
 * Returns a sort key for a name. Of two names in natural order, the later one has a greater or
 * equal key. Names with equal keys must be compared.
 */
uint64_t natural_key(const char *name);
/*
 * Returns the length of the common beginning of two names, at most `most`. It doesn't end inside a
 * number, so the rest of the names has the same order as the names.
 */
size_t natural_start(const char *a, const char *b, size_t most);

#endif

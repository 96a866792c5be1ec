/* kind_texts - finds texts about a kind of export, which come from readers/X.yaml */
#ifndef IMPORT_KIND_TEXTS_P_H
#define IMPORT_KIND_TEXTS_P_H

#include <stddef.h>

/* Texts about each kind, from readers/X.yaml, which kinds.awk converts at build time. */
struct kind_text { const char *path, *value; }; /* "readers/kafka/system", "kafka" */
extern const struct kind_text kind_texts[]; /* in the order of paths */
extern const size_t kind_texts_len;
/* Messages of commands that failed: for each, "failures/NAME/sign", then "failures/NAME/cause". */
extern const struct kind_text known_failures[];
extern const size_t known_failures_len;

#endif

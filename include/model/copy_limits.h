/* copy_limits - the limits of a struct copies, and which of them the input confirms */
#ifndef MODEL_COPY_LIMITS_H
#define MODEL_COPY_LIMITS_H

#include "base/strbuf.h"
#include "model/ids.h"
#include "model/semantics.h"

struct service;

/* Returns the widest limit that is only assumed, or NULL. */
const struct copy_limit *copies_unconfirmed_limit(const struct copies *c);
/* Replaces the limits with the confirmed ones. */
void copies_keep_confirmed(struct copies *c);
/* Adds the key and value that confirm these limits: the product's own setting, or else a rule. */
void sb_add_spread_confirmation(struct strbuf *sb, const struct model *m, const struct service *sv,
                                const struct copies *c);

#endif

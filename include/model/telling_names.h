/* telling_names - what the name of a domain says about its level */
#ifndef MODEL_TELLING_NAMES_H
#define MODEL_TELLING_NAMES_H

#include <stdbool.h>

#include "base/strbuf.h"
#include "model/ids.h"

/* Returns whether a name looks like a region of a cloud provider: us-east-1, europe-west1. */
bool name_is_cloud_region(const char *name);
/* Returns whether a name looks like one of their zones: us-east-1a, europe-west1-b. */
bool name_is_cloud_zone(const char *name);
/* Returns whether a name begins like r7. */
bool name_is_numbered_rack(const char *name);
/* Returns whether a name is `stem` and a number: pg2 or PG-02 for "pg". */
bool name_is_numbered(const char *name, const char *stem);

/* Returns whether the name of a domain contains that of a level, or another common word for it. */
bool domain_is_named_for_level(const struct model *m, domain_id d, const char *level);
/* Returns whether a domain is named like a machine: node-7, n1, or pg-2 beside a service pg. */
bool domain_is_named_as_machine(const struct model *m, domain_id d);
/*
 * Adds the naming scheme of a domain, in which '#' is a number, '@' a last letter and '^' the name
 * of the parent: "row-#" for row-12, and "^-@" for eu-a in eu.
 */
void sb_add_name_scheme(struct strbuf *sb, const struct model *m, domain_id d);

#endif

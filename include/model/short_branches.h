/* short_branches - finds and describes the domains that skip a level: see model/topology.h */
#ifndef MODEL_SHORT_BRANCHES_H
#define MODEL_SHORT_BRANCHES_H

#include "base/strbuf.h"
#include "model/topology.h"

/* Replaces `ret` with the hidden parents that the children of a written domain have at a level. */
void list_hidden_parents(const struct model *m, domain_id parent, uint8_t level, domain_list *ret);

/* Returns whether two domains may share a level, because both skip it inside the same parent. */
bool domains_skip_level_together(const struct model *m, domain_id a, domain_id b, uint8_t level);

/* Adds "fra and ams are datacenters". Neither this nor the functions below escape names. */
void sb_add_levels_as_read(struct strbuf *sb, const struct model *m, const domain_list *domains);

/* These functions take hidden domains of one level. */

/* Adds "vm1 and vm2 are nodes without a rack". */
void sb_add_skipped_level(struct strbuf *sb, const struct model *m, const domain_list *hidden);
/* For siblings, adds the line that keeps them apart: "cloud: {cloud-rack-1: [vm1], ...}". */
void sb_add_level_written_out(struct strbuf *sb, const struct model *m, const domain_list *hidden);
/*
 * Adds "if fra is a site, write 'eu: {fra: [], ams: []}'" for the first siblings whose names
 * don't tell what they are. Returns false if there are none.
 */
bool sb_add_spelling_as_places(struct strbuf *sb, const struct model *m, const domain_list *hidden);

#endif

/*
 * short_branches - gives each domain its level, also in branches that skip some
 *
 * A domain that belongs to a narrower level than its depth gets hidden parents (model/topology.h).
 * Names decide first, because services are read after the topology is sealed. If the services then
 * contradict the names, the file is loaded once more, with that evidence.
 */
#ifndef LOADER_SECTIONS_SHORT_BRANCHES_P_H
#define LOADER_SECTIONS_SHORT_BRANCHES_P_H

#include "loader/loader_p.h"

/* What the services say about a leaf of a short branch. */
enum level_evidence {
	EVIDENCE_NONE,
	EVIDENCE_OF_PLACE,
	EVIDENCE_OF_MACHINE,
	EVIDENCE_OF_LEVEL, /* plus the level that a replica states */
};

/* ---- branch_levels.c ---- */

/*
 * Returns the level of each domain in l->builder, for the caller to free, or NULL if each is at its
 * depth. Sets `has_guessed_level` of the domains.
 */
uint8_t *decide_domain_levels(struct loader *l);

/* ---- short_branches.c ---- */

/* Inserts the hidden parents. Call it just before the domains are sealed. */
void pad_short_branches(struct loader *l);

#endif

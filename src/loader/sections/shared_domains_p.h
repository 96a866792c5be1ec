/* shared_domains - the members of shared domains, which are read when the topology is sealed */
#ifndef LOADER_SECTIONS_SHARED_DOMAINS_P_H
#define LOADER_SECTIONS_SHARED_DOMAINS_P_H

#include "loader/loader_p.h"

/* A shared domain whose members stay on the tape until domains can be resolved. */
struct shared_draft {
	struct shared shared;
	struct tape_range members;
	struct events *events; /* the file with `members` */
	struct scalar paired_with;
};

/* Reports a shared domain whose name a topology domain has, too. */
void check_shared_name(struct loader *l, const struct shared *s);
/* Reports an error and returns false if the members of all shared domains exceed the limits. */
bool check_size_of_members(struct loader *l);
/* Reads the members of a shared domain from the tape, once domains can be resolved. */
void read_stored_members(struct loader *l, struct shared *s, const struct shared_draft *draft);

/* Resolves `paired_with`, once all members are read. */
void pair_shared_domains(struct loader *l);

#endif

/* quorum_key - what several rules need to know about the key `quorum` */
#include <string.h>

#include "check/check_p.h"

bool is_set_by_quorum_key(const struct service *sv, enum quorum_field field)
{
	return sv->set_by[field].n == 1 && !strcmp(sv->set_by[field].at[0], "quorum");
}

bool has_only_primary_as_voter(const struct placement_class *f)
{
	return count_voters(f) == 1 && memchr(f->roles, ROLE_STANDBY, f->n);
}

void explain_quorum_of_primary(struct finding_text *ret)
{
	sb_add(&ret->why, "the other replicas are standbys, which don't vote");
	sb_add(&ret->hint, "write 'role: voter' for each replica that counts");
	sb_add(&ret->alternative, "remove 'quorum' if the primary writes alone");
}

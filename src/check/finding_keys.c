/* finding_keys - recognizes a finding in another version of its placement */
#include "analysis/fault.h"
#include "base/table.h"
#include "check/missed_requirements.h"

uint64_t requirement_of_finding(const struct diag *d)
{
	return hash_text(hash_text(0, d->service), d->requirement);
}

uint64_t key_of_finding(const struct diag *d)
{
	uint64_t key = hash_text(requirement_of_finding(d), d->code);

	if (d->unknown && d->requirement)
		key = hash_text(key, d->unknown);
	/* a time is one requirement, whichever failure is the worst for it */
	if (!d->fault || d->fault->limit == LIMIT_RPO || d->fault->limit == LIMIT_RTO)
		return key;
	/* further machines can take the fault from a risk of lag, which doesn't cure it */
	if (d->fault->ailment == AILMENT_LAG)
		return key;
	return hash_mix(key ^ hash_pair(d->fault->level, d->fault->ncauses > 0));
}

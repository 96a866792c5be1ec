/*
 * vault_seal - Vault servers that start sealed: `returns_without: vote`
 *
 * Source: HashiCorp Vault documentation 1.18, seal and unseal.
 *
 * 1. A server that starts is sealed, however briefly it was down. It neither votes nor serves.
 * 2. It stays sealed until an operator unseals it, which is the action `repair`.
 */
#include "engine/verdict/before_step_p.h"
#include "engine/verdict/protocols_p.h"

bool vault_stays_sealed(struct eval *ev, const struct step_input *now, uint16_t i)
{
	const bool starts =
		is_marked(ev->before->faults[i]) || was_restarted(now->events, now->faults, i);
	const bool was_sealed = unready_before(ev->before, i) & (UNREADY_WAITING | UNREADY_STOPPED);

	if (!starts && !was_sealed)
		return false;
	const bool is_unsealed = is_completed_by_operator(ev, i);
	ev->completed |= is_unsealed;
	return !is_unsealed;
}

/* written_roles - the roles that a service lists, and what the words of the file mean */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"

enum role role_meant_in(const struct loader *l, const struct system *system, uint8_t written)
{
	if (written < ROLES)
		return (enum role)written;
	ARRAY_EACH(name, system->role_names, system->nrole_names) {
		if (!text_is_same_word(name->word, role_word_of(l, written)))
			continue;
		for (enum role role = 0; role < ROLES; role++)
			if (!strcmp(name->role.text, role_info[role].name))
				return role;
		break;
	}
	return ROLE_VOTER;
}

bool lists_role(const struct builder *b, const struct service *s, enum role role)
{
	uint32_t checked = UINT32_MAX;

	ARRAY_EACH(shard, b->shards.at + s->first_shard, s->nshards) {
		const struct roleset *roles = &b->rolesets.at[shard->roles];

		if (shard->roles != checked && memchr(roles->roles, (int)role, roles->len))
			return true;
		checked = shard->roles;
	}
	return false;
}

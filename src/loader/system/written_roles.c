/* written_roles - the role that a word of the file means, before a service's system is resolved */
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

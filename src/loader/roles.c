/* roles - reads the roles of replicas */

#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "loader/loader_p.h"
#include "loader/roles_p.h"
#include "loader/values_p.h"

/*
 * Words that mean the same in every system. The member that leads comes first in a list, and one
 * that is called a secondary leads only if nobody else can.
 */
static const struct { const char *word; enum role_order order;
} common_words[] = {
	{"primary", ROLE_LEADS},    {"master", ROLE_LEADS},    {"leader", ROLE_LEADS},
	{"main", ROLE_LEADS},       {"active", ROLE_LEADS},    {"source", ROLE_LEADS},
	{"writer", ROLE_LEADS},     {"principal", ROLE_LEADS}, {"secondary", ROLE_FOLLOWS},
	{"replica", ROLE_FOLLOWS},  {"slave", ROLE_FOLLOWS},   {"passive", ROLE_FOLLOWS},
	{"tertiary", ROLE_FOLLOWS}, {"backup", ROLE_BACKS_UP},
};

/* Terms of some systems, and what to write instead in others. */
static const struct { const char *word, *help;
} other_words[] = {
	{"async", "an asynchronous replica is a 'standby', or a 'learner' if it never takes over"},
	{"asynchronous",
     "an asynchronous replica is a 'standby', or a 'learner' if it never takes over"},
	{"sync", HINT_SYNC_STANDBY},
	{"synchronous", HINT_SYNC_STANDBY},
	{"sync-standby", HINT_SYNC_STANDBY},
	{"sync-replica", HINT_SYNC_STANDBY},
	{"synchronous-standby", HINT_SYNC_STANDBY},
	{"observer", "a replica without a vote is a 'learner'; Data Guard's observer is a 'witness'"},
	{"non-voter", "a replica without a vote is a 'learner'"},
	{"non-voting", "a replica without a vote is a 'learner'"},
	{"standby-leader", "list both clusters in one service with the system patroni-standby-cluster"},
	{"client", "a client has no vote and no data, so leave it out"},
	{"data", "a node with data needs no role"},
	{"reader", "Aurora instances are a service with the system aurora-instances"},
	{"tiebreaker", "a member that votes and has no data is an 'arbiter'"},
};

enum role_order role_order(const char *word)
{
	for (size_t i = 0; i < COUNT_OF(common_words); i++)
		if (text_is_same_word(common_words[i].word, word))
			return common_words[i].order;
	return ROLE_IN_PLACE;
}

/* Returns the program's role with this name in any spelling, or ROLES. */
static uint8_t own_role(const char *word)
{
	uint8_t role = 0;

	while (role < ROLES && !text_is_same_word(role_info[role].name, word))
		role++;
	return role;
}

bool is_role_word(const char *word)
{
	return own_role(word) < ROLES || role_order(word) != ROLE_IN_PLACE;
}

static bool report_other_word(struct loader *l, struct scalar s)
{
	for (size_t i = 0; i < COUNT_OF(other_words); i++)
		if (text_is_same_word(s.text, other_words[i].word)) {
			struct diag *d = error_at(l, UNKNOWN_ROLE, s.pos, MSG_BAD_ROLE, shown(l, s.text));

			add_hint(l, d, "%s", other_words[i].help);
			return true;
		}
	return false;
}

enum role find_role(struct loader *l, struct scalar s)
{
	const char *names[ROLES + 1] = {0};
	uint8_t own = own_role(s.text);

	if (own < ROLES)
		return (enum role)own;
	if (report_other_word(l, s))
		return ROLE_VOTER;
	for (int i = 0; i < ROLES; i++)
		names[i] = role_info[i].name;
	int role = parse_word(l, UNKNOWN_ROLE, "role", s, names);
	return role < 0 ? ROLE_VOTER : (enum role)role;
}

uint8_t read_role(struct loader *l, struct scalar s)
{
	uint8_t own = s.text ? own_role(s.text) : ROLE_UNSET;
	size_t i = 0;

	if (own < ROLES || !s.text)
		return own;
	while (i < l->role_words.len && strcmp(s.text, l->role_words.at[i].text) != 0)
		i++;
	if (i == MAX_ROLE_WORDS)
		return (uint8_t)find_role(l, s);
	if (i == l->role_words.len)
		vec_push(&l->role_words, (struct role_word){s.text, role_order(s.text)});
	if (l->role_words.at[i].order == ROLE_IN_PLACE) /* perhaps nobody knows it */
		vec_push(&l->role_uses, (struct role_use){(uint8_t)i, s.pos});
	return (uint8_t)(ROLE_UNSET + 1 + i);
}

enum role_order order_of_role(const struct loader *l, uint8_t role)
{
	if (role == ROLE_BACKUP)
		return ROLE_BACKS_UP;
	return role > ROLE_UNSET ? l->role_words.at[role - ROLE_UNSET - 1].order : ROLE_IN_PLACE;
}

void order_by_role(const struct loader *l, uint8_t *roles, domain_id *places, size_t n)
{
	CLEANUP(vec_release) VEC(uint8_t) old_roles = {0};
	CLEANUP(vec_release) domain_list old_places = {0};
	size_t next = 1;

	while (next < n && order_of_role(l, roles[next - 1]) <= order_of_role(l, roles[next]))
		next++;
	if (next >= n)
		return;
	for (size_t i = 0; i < n; i++) {
		vec_push(&old_roles, roles[i]);
		vec_push(&old_places, places ? places[i] : ROOT);
	}
	next = 0;
	for (enum role_order order = ROLE_LEADS; order <= ROLE_BACKS_UP; order++)
		for (size_t i = 0; i < n; i++) {
			if (order_of_role(l, old_roles.at[i]) != order)
				continue;
			if (places)
				places[next] = old_places.at[i];
			roles[next++] = old_roles.at[i];
		}
}

bool has_voter(const uint8_t *roles, size_t n, bool lead)
{
	for (size_t i = 0; i < n; i++)
		if (roles[i] == ROLE_VOTER || roles[i] >= ROLES || (!lead && roles[i] == ROLE_FOLLOWER))
			return true;
	return false;
}

/* Compares the engine with its twin: members that are back without their data. */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "votes_without_data",
		.keys =
			{
				"empty: votes|votes|follows|follows|quorum|",
				"write: majority|majority|majority|2|any",
				"ack: insync|leader||",
				"leader: one|one|none",
				"rebuild: 1|1|1|2|0",
				"failover: auto|auto|operator",
				"needs: {dep: freeze}|||",
				"start_empty: accept|auto||",
			},
		.sizes = "3|3|4|5",
		.roles = "voter|voter|voter|voter|arbiter|follower|witness|backup",
		.verbs = MARKS "|replace|replace|replace|accept|flip|" CUTS,
	},
	{
		.name = "empty_leaders",
		.keys =
			{
				"empty: leads|leads|wipes|",
				"write: any|any|any|majority",
				"ack: leader|leader|insync",
				"flush: never|never|10s|",
				"start_empty: accept|",
				"restart: as-before|as-before|all||",
				"fencing: none|none|",
				"min_standbys: 1||",
				"needs: {dep: freeze}|",
				"failover: auto|auto|manual",
				"handover: before|",
			},
		.sizes = "2|3|3|4",
		.roles = "standby|standby|standby|voter|backup",
		.verbs = MARKS "|replace|replace|reboot|accept|flip|flip|" CUTS,
	},
	{
		.name = "added_members",
		.keys =
			{
				"write: majority|majority|any|2",
				"ack: insync|leader||",
				"leader: one|one|none",
				"rebuild: 1|1|2",
				"member_changes: acknowledged|acknowledged|majority||",
				"catch_up: new||",
				"empty: votes|quorum||",
			},
		.sizes = "2|3|3",
		.roles = "voter|voter|voter|learner|standby|witness",
		.verbs = MARKS "|add|add|add|remove|replace|accept|" CUTS,
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

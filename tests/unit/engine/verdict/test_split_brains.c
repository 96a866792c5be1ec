/* Compares the engine with its twin: sides of a partition that accept writes at the same time. */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "with_leaders",
		.keys =
			{
				"write: any|any|2",
				"ack: leader|insync|",
				"fencing: none|none|operator",
				"restart: as-before||",
				"old_leader: rebuilt|",
				"needs: {dep: freeze}||",
				"coordinator: decides||",
				"detector: coordinator||",
				"min_standbys: 1|||",
				"unclean: auto||",
				"failover: auto|auto|manual",
				"flush: 10s||",
				"after_crash: rejoins||",
				"rebuild: 1|1|1|0",
			},
		.sizes = "2|3|4|4",
		.roles = "voter|voter|standby|standby|learner|arbiter",
		.verbs = MARKS "|accept|reboot|flip|isolate|join|" CUTS "|" CUTS,
	},
	{
		.name = "without_leaders",
		.keys =
			{
				"write: any|any|2|majority",
				"read: any",
				"ack: insync|1|",
				"leader: none",
				"fencing: none|none|none|operator",
				"after_split: discard|",
				"rebuild: 1|1|2|0",
				"catch_up: new||",
				"returns_without: writes||",
				"fallback: " FALLBACK_MODES "||||||",
				"flush: 10s||",
				"lag: 0s",
			},
		.sizes = "3|4|4|5",
		.roles = "voter|voter|voter|voter|standby|witness|arbiter|backup",
		.verbs = MARKS "|accept|replace|repair|isolate|join|" CUTS "|" CUTS,
	},
	{
		.name = "merged_members",
		.keys =
			{
				"write: any|any|majority",
				"read: any",
				"ack: insync|1|",
				"leader: none",
				"fencing: none",
				"electorate: live|live|leaving",
				"floor: 2||",
				"rebuild: 1|1|2",
				"lag: 0s",
			},
		.sizes = "3|4|5",
		.roles = "voter|voter|voter|witness|arbiter",
		.verbs = MARKS "|drain|accept|join|" CUTS "|" CUTS,
	},
	{
		.name = "old_primaries",
		.keys =
			{
				"write: any",
				"ack: leader",
				"fencing: none|none|none|operator",
				"restart: as-before|as-before|",
				"old_leader: rebuilt|",
				"needs: {dep: freeze}|{dep: freeze}|",
				"min_standbys: 1||",
				"flush: never|10s||",
				"empty: leads|",
			},
		.sizes = "2|3|3|4",
		.roles = "standby|standby|standby|voter|witness",
		.verbs = MARKS "|flip|replace|" CUTS,
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

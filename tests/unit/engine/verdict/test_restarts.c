/* Compares the engine with its twin: how shards start again after an outage. */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "component",
		.keys =
			{
				"restart: component",
				"leader: none|none|one",
				"ack: insync|insync|",
				"electorate: live|live|settled|",
				"rebuild: 1|1|1|0",
				"needs: {dep: start}||",
				"fencing: none|||",
				"handover: none|",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|voter|voter|arbiter|standby",
		.verbs = MARKS "|heal|kill|replace|reboot|stop|accept|flip|" CUTS,
	},
	{
		.name = "admitted_or_meeting",
		.keys =
			{
				"restart: admitted|admitted|meet",
				"write: majority|any",
				"leader: one|none",
				"electorate: live|settled|",
				"stale: serve|serve|synced|",
				"needs: {dep: start}|{dep: down}|{dep: {mode: down, in: zone}}||",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|voter|voter|arbiter|learner",
		.verbs = MARKS "|drain|replace|reboot|stop|accept|flip|" CUTS,
	},
	{
		.name = "all_manual_or_sealed",
		.keys =
			{
				"restart: all|all|manual|",
				"returns_without: vote|||",
				"write: any|any|majority",
				"ack: leader|leader|insync",
				"leader: one|one|one|none",
				"stale: synced|serve|",
				"empty: wipes||",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|standby|standby|learner",
		.verbs = MARKS "|replace|reboot|stop|accept|repair|isolate|" CUTS,
	},
	{
		.name = "blame",
		.keys =
			{
				"blame: stale",
				"leader: none|none|one",
				"write: majority|any|2",
				"ack: insync|insync|",
				"read: any|",
				"restart: any|",
			},
		.sizes = "3|3|4",
		.roles = "voter|voter|witness|arbiter|learner",
		.verbs = MARKS "|drain|heal|replace|stop|accept|" CUTS,
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

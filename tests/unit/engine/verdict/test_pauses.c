/* Compares the engine with its twin: how long writes pause, and which clients are served. */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "waits_for_members",
		.keys =
			{
				"write: any|2|majority|majority",
				"ack: insync|2|leader|",
				"leader: one|one|none",
				"confirm: chosen|listed|listed|",
				"rejoin: late|late-vote|",
				"after_crash: rejoins|",
				"handover: before|announced|none|lossy|",
				"switchover: 64s|",
				"detect_member: 16s|500ms|",
				"detect_slow: 32s|250ms|",
				"resume: 256s|3s||",
				"cold_start: 128s|",
				"elect: 0s||",
				"elect_after_cut: 512s|",
				"needs: {dep: freeze}|{dep: {mode: down, in: zone}}||",
				"rebuild: 1|1|1|0",
			},
		.sizes = "2|3|4|4",
		.roles = "voter|voter|voter|voter|standby|witness|arbiter",
		.verbs = MARKS "|drain|reboot|stop|flip|accept|" CUTS,
	},
	{
		.name = "local_quorums",
		.keys =
			{
				"write: majority in local zone|any in local zone|any in 2 zone|majority in most zone|any in each zone and 2",
				"read: majority in local zone|any in local zone|all in local zone|any",
				"ack: all in local zone|any in 2 zone and 3|2 in any zone and any in 2 zone|insync|",
				"leader: one|none|none",
				"rebuild: 1|1|2",
				"electorate: live||",
				"failover: auto|quorum",
				"needs: {dep: pass}|{dep: {mode: pass, in: zone}}|||",
			},
		.sizes = "4|5|6",
		.roles = "voter|voter|voter|voter|voter|standby|arbiter|witness",
		.verbs = MARKS "|accept|flip|" CUTS,
	},
	{
		.name = "dependencies_in_each_zone",
		.keys =
			{
				"needs: {dep: {mode: down, in: zone}}|{dep: {mode: pass, in: zone}}",
				"write: any|2|majority",
				"ack: insync|leader|",
				"leader: one|none",
				"restart: component|admitted|clean||",
				"handover: none||",
				"flush: 10s||",
				"after_crash: rejoins|",
				"failover: auto|manual",
			},
		.sizes = "3|4",
		.roles = "voter|voter|voter|standby|arbiter|backup",
		.verbs = MARKS "|flip|flip|flip|flip|accept|accept|replace|reboot|restore|isolate",
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

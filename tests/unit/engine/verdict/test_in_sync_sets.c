/*
 * Compares the engine with its twin: leaders that a coordinator chooses among the in-sync replicas,
 * as in Kafka.
 */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "clean_or_last",
		.keys =
			{
				"restart: clean|clean|last",
				"write: any|2",
				"read: any|2",
				"ack: insync",
				"stale: committed|",
				"flush: 30s|",
				"after_crash: rejoins|",
				"unclean: auto||||",
				"coordinator: decides|",
				"electorate: live|||",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|voter|voter|voter|witness|learner",
		.verbs = MARKS "|heal|replace|reboot|stop|accept|isolate|join",
	},
	{
		.name = "with_controllers",
		.keys =
			{
				"restart: clean|clean|clean|last",
				"write: any|2",
				"read: any|2",
				"ack: insync|insync|insync|leader",
				"stale: committed|",
				"flush: 30s|",
				"after_crash: rejoins|",
				"coordinator: decides|decides|decides|both",
				"frozen: leader|stops||",
				"needs: {dep: freeze}|{dep: freeze}|{dep: freeze}|{dep: read-only}",
				"detect_slow: 32s|1s|",
			},
		.sizes = "2|3|3",
		.roles = "voter|voter|voter|voter|standby",
		.verbs = MARKS "|drain|flip|flip|flip|replace|accept|" CUTS,
	},
	{
		.name = "restarts_while_frozen",
		.keys =
			{
				"write: any|any|2|majority",
				"ack: insync|insync|leader|",
				"after_crash: rejoins|rejoins|",
				"flush: 10s|",
				"frozen: leader|members|failsafe||",
				"coordinator: members|||",
				"needs: {dep: freeze}",
				"restart: clean||",
			},
		.sizes = "2|3|3",
		.roles = "voter|voter|voter|standby",
		.verbs = MARKS "|flip|flip|reboot|reboot|reboot|isolate",
	},
	{
		.name = "stopped_members",
		.keys =
			{
				"write: any|2|2|all|majority",
				"ack: insync|insync|2|leader|",
				"leader: one|one|one|none",
				"rebuild: 1|1|1|0|2",
				"unclean: voters|auto||",
				"lower_quorum: accept|",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|voter|voter|standby|witness",
		.verbs = MARKS "|stop|stop|stop|replace|accept",
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

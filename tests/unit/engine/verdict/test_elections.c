/* Compares the engine with its twin: shards whose members elect the leader. */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "arbiters",
		.keys =
			{
				"ack: leader|leader|1|insync|",
				"arbiter_votes: ties|ties|never|||",
				"force_keeps: data|",
				"after_crash: rejoins|",
				"flush: 10s|",
				"step_down: lease|5s|",
				"elect_after_cut: 32s|",
				"unclean: auto|failure|||",
				"failover: auto|auto|manual|operator",
				"needs: {dep: freeze}|||",
				"stale: serve|leader|",
			},
		.sizes = "3|3|4|5",
		.roles = "voter|voter|voter|arbiter|arbiter|follower|witness|standby",
		.verbs = MARKS "|heal|reboot|replace|accept|flip|" CUTS,
	},
	{
		.name = "current_members",
		.keys =
			{
				"electorate: live|live|settled|leaving",
				"floor: 1|2|3",
				"write: majority|majority|majority|any",
				"ack: insync|leader||",
				"leader: one|one|none",
				"flush: 10s||",
				"fencing: none||",
				"failover: auto|quorum|manual",
				"partial: pause|||",
				"handover: lossy||",
			},
		.sizes = "3|4|5",
		.roles = "voter|voter|voter|voter|arbiter|witness|standby",
		.verbs = MARKS "|drain|drain|replace|accept|" CUTS,
	},
	{
		.name = "leaving_members",
		.keys =
			{
				"electorate: live|live|leaving",
				"floor: 1|2|2|3",
				"write: majority|majority|all",
				"leader: one|one|none",
			},
		.sizes = "3|4|4|5",
		.roles = "voter|voter|learner|backup|arbiter",
		.verbs = "kill|drain|drain|drain|heal|heal|heal|isolate|join",
	},
	{
		.name = "paused_members",
		.keys =
			{
				"partial: pause",
				"write: any|majority",
				"ack: insync|leader|",
				"leader: one|one|none",
				"electorate: live|",
				"restart: all|manual||",
				"needs: {dep: start}|{dep: freeze}||",
				"flush: 10s||",
				"unflushed: leader|",
			},
		.sizes = "3|3|4|5",
		.roles = "voter|voter|voter|voter|standby|backup",
		.verbs = MARKS "|cut|cut|accept|restore|stop|replace|flip|" CUTS,
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

/* Compares the engine with its twin: which writes are missing after a series of failures. */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "gaps",
		.keys =
			{
				"returns_without: writes|writes|writes|",
				"catch_up: new|",
				"leader: none|none|one",
				"write: 2|any|majority",
				"read: any|2",
				"ack: insync|2|",
				"rebuild: 1|2|2",
				"stale: serve|",
				"flush: 10s||",
				"restart: any||",
				"needs: {dep: no-new-members}||||",
			},
		.sizes = "3|4|4",
		.roles = "voter|voter|voter|voter|voter|learner|witness|backup",
		.verbs = MARKS "|flip|heal|drain|repair|replace|reboot|accept|isolate|join",
	},
	{
		.name = "unflushed",
		.keys =
			{
				"flush: 10s|10s|100ms|",
				"follower_flush: 20s|",
				"unflushed: leader||",
				"write: any|2|majority|majority",
				"ack: leader|insync|2|",
				"leader: one|one|one|none",
				"rebuild: 1|1|1|2",
				"after_crash: rejoins|",
				"handover: lossy|||",
				"unclean: auto||",
				"coordinator: decides||",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|voter|voter|standby|witness|learner",
		.verbs = MARKS "|heal|reboot|reboot|replace|accept|isolate|join",
	},
	{
		.name = "fragments_and_scattered_writes",
		.keys =
			{
				"write: 2|3|majority|any|2 and any in 2 zone",
				"ack: 1|2|3|insync|leader|",
				"leader: one|none",
				"rebuild: 1|2|2|3",
				"new_writes: elsewhere||",
				"unclean: auto||",
				"coordinator: decides||",
				"handover: lossy|||",
			},
		.sizes = "3|4|5",
		.roles = "voter|voter|voter|voter|voter|standby|witness|backup",
		.verbs = MARKS "|heal|drain|replace|accept|isolate|join",
	},
	{
		.name = "scattered_writes",
		.keys =
			{
				"write: 2|2|3|any in 2 zone and 2|any",
				"ack: 1|2|2|insync",
				"leader: none|none|one",
				"new_writes: elsewhere",
				"empty: votes||",
				"start_empty: accept|",
			},
		.sizes = "3|4|5",
		.roles = "voter|voter|voter|backup|backup|arbiter",
		.verbs = MARKS "|kill|replace|replace|accept|restore",
	},
	{
		.name = "too_few_fragments",
		.keys =
			{
				"write: any|any|2",
				"read: any",
				"ack: insync|insync|2",
				"leader: none",
				"rebuild: 2|2|3",
				"flush: 10s|10s|",
				"catch_up: new|||",
				"returns_without: writes|||",
			},
		.sizes = "3|3|4",
		.roles = "voter",
		.verbs = MARKS "|kill|kill|heal|reboot",
	},
	{
		.name = "clean_shutdowns",
		.keys =
			{
				"write: any|any|2",
				"read: any",
				"ack: 1|1|2",
				"leader: none",
				"handover: lossy||||",
				"fencing: none|||",
			},
		.sizes = "2|3|3|4",
		.roles = "voter|voter|voter|voter|learner|witness",
		.verbs = MARKS "|drain|drain|replace|isolate|" CUTS,
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

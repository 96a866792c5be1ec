/*
 * Compares the engine with its twin: restores, and the choice between a backup and the survivors.
 */
#include "base/mem.h"
#include "lib/themes.h"

static const struct theme themes[] = {
	{
		.name = "restores",
		.keys =
			{
				"write: any|2|majority",
				"ack: leader|insync|",
				"leader: one|one|none",
				"rebuild: 1|1|1|2|0",
				"restart: manual|last|component|||",
				"start_empty: accept|auto|",
				"empty: votes|leads||",
				"needs: {dep: start}|{dep: freeze}|{dep: {mode: down, in: zone}}||",
				"fallback: " FALLBACK_MODES "||||||",
				"cold_start: 128s|",
			},
		.sizes = "2|3|4|4",
		.roles = "backup|backup|backup, every: 1h|voter|voter|standby|witness",
		.verbs = MARKS "|kill|replace|replace|restore|restore|accept|stop|flip|isolate|join",
	},
	{
		.name = "ways_back",
		.keys =
			{
				"write: any|any|2|majority",
				"ack: leader|insync|",
				"leader: one|one|one|none",
				"rebuild: 1|1|1|0",
				"failover: manual|manual|operator|refill|auto|none",
				"promoted_by: manager||",
				"learners: promoted|",
				"lower_quorum: planned|accept||",
				"rpo: 1s|2h|8h|",
				"rto: 10m|30m|2h|",
				"promote: 2h||",
				"restore: 1m|",
				"recreate: 7m||",
				"data_in: needs|none||||",
				"needs: {dep: start}|{dep: freeze}|{dep: pass}|",
				"coordinator: both||",
				"resume: 256s||",
				"cold_start: 128s|",
			},
		.sizes = "2|3|4",
		.roles = "backup|backup, every: 1h|voter|standby|standby, lag: 3h|learner",
		.verbs = MARKS "|kill|flip|accept|restore|replace|isolate",
	},
};

int main(void)
{
	return themes_hold(themes, COUNT_OF(themes));
}

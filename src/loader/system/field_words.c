/* field_words - the words of those fields of systems that schemas list, too */
#include <stddef.h>

#include "loader/schema_keys.h"
#include "model/model.h"

const char *const failover_words[] = {
	[FAILOVER_AUTO] = "auto", [FAILOVER_MANUAL] = "manual", [FAILOVER_NONE] = "none",
	[FAILOVER_QUORUM] = "quorum", [FAILOVER_REFILL] = "refill", [FAILOVER_OPERATOR] = "operator",
	[FAILOVER_SHARD] = "shard",
	NULL,
};
const char *const fencing_words[] = {[FENCING_QUORUM] = "quorum", [FENCING_NONE] = "none",
                                     [FENCING_OPERATOR] = "operator", NULL};
const char *const electorate_words[] = {"configured", "live", "settled", "leaving", NULL};
const char *const returns_without_words[] = {"nothing", "writes", "vote", NULL};
const char *const shard_outage_words[] = {"alone", "all", "pools", NULL};
const char *const restart_words[] = {"quorum", "all", "last", "clean", "manual",
                                     "component", "any", NULL};
const char *const frozen_words[] = {"serves", "leader", "stops", "members", NULL};
const char *const empty_words[] = {"waits", "votes", "follows", "quorum", "leads",
                                  "wipes", NULL};
const char *const rejoin_words[] = {"ready", "late", "late-vote", NULL};
const char *const handover_words[] = {"before", "announced", "none", "lossy", NULL};
const char *const confirm_words[] = {"any", "chosen", "each-other", NULL};
const char *const disk_words[] = {"leader", "quorum", "own", NULL};
const char *const coordinator_words[] = {"leaders", "members", "both", "decides", NULL};
const char *const member_changes_words[] = {"any", "majority", "healthy", "acknowledged",
                                          "present", "others", NULL};

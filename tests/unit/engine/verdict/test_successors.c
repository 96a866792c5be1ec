/* Tests who may replace a leader: `never_promotes` and `promote ... on`. The twin has neither. */
#include "base/mem.h"
#include "lib/sentences.h"

#define ALONE TIMES "write: any, read: any, ack: leader, "
#define TWO_STANDBYS "replicas: [a, " STANDBY("x") ", " STANDBY("p") "]"
#define THREE_STANDBYS "replicas: [a, " STANDBY("x") ", " STANDBY("p") ", " STANDBY("b") "]"
#define TIMELINE ALONE "never_promotes: old-timeline, "
#define MINORITY ALONE "never_promotes: minority, "
#define UNWATCHED(replicas) \
	ALONE "never_promotes: unwatched, needs: {w: freeze}, " replicas AND_SERVICE( \
		"w", "rebuild: 0, replicas: [q]")
#define BY_HAND ALONE "failover: manual, "
#define TWO_OF_FOUR \
	TIMES "write: 2, failover: manual, replicas: [a, x, " STANDBY("p") ", " STANDBY("b") "]"

static const struct sentence rows[] = {
	/* ---- old-timeline ---- */
	{"old-timeline: a member that was away during a failover is skipped", TIMELINE TWO_STANDBYS,
     "drain p then kill a then kill x and heal p", "writes no, leader x"},
	{"old-timeline: an unclean election skips it, too", TIMELINE "unclean: auto, " TWO_STANDBYS,
     "drain p then kill a then kill x and heal p", "writes no, unclean no"},
	{"old-timeline: it stays so while there is no leader", TIMELINE TWO_STANDBYS,
     "drain p then kill a then kill x then heal p then drain p then heal p", "writes no"},
	{"old-timeline: being away without a failover doesn't count", TIMELINE TWO_STANDBYS,
     "drain p then kill a x and heal p", "writes yes, leader p"},
	{"old-timeline: it is eligible once it has followed", TIMELINE TWO_STANDBYS,
     "drain p then kill a then heal p then kill x", "writes yes, leader p"},
	{"old-timeline: one eligible member is enough", TIMELINE THREE_STANDBYS,
     "drain p then kill a then kill x and heal p", "writes yes, leader b"},
	{"old-timeline: a learner is no eligible member",
     TIMELINE "replicas: [a, " STANDBY("x") ", " STANDBY("p") ", " LEARNER("b") "]",
     "drain p then kill a then kill x and heal p", "writes no"},
	{"old-timeline: an eligible voter takes over",
     TIMES "write: any, ack: insync, never_promotes: old-timeline, replicas: [a, x, p, b]",
     "drain p then kill a then kill x and heal p", "writes yes, leader b"},
	{"old-timeline: the leader itself can return", TIMELINE TWO_STANDBYS,
     "drain p then kill a then kill x then heal p x", "writes yes, leader x"},
	{"old-timeline: an operator can promote any", TIMELINE TWO_STANDBYS,
     "drain p then kill a then kill x and heal p then promote s", "writes yes, leader p"},

	/* ---- unwatched ---- */
	{"unwatched: standbys that lacked their leader unseen are skipped", UNWATCHED(TWO_STANDBYS),
     "kill q then kill a then heal q", "writes no, leader a"},
	{"unwatched: not if the leader was up meanwhile", UNWATCHED(TWO_STANDBYS),
     "kill q then drain p then heal q and kill a", "writes yes, leader x"},
	{"unwatched: not if the coordinator was only cut off", UNWATCHED(TWO_STANDBYS),
     "isolate q then kill a then join q", "writes yes, leader x"},
	{"unwatched: one that starts later has forgotten it", UNWATCHED(TWO_STANDBYS),
     "kill q then kill a then drain x p then heal q x", "writes yes, leader x"},
	{"unwatched: so has one that started while the coordinator was down", UNWATCHED(TWO_STANDBYS),
     "kill q then kill a x p then heal x then heal q", "writes yes, leader x"},
	{"unwatched: it doesn't apply to voters", UNWATCHED("replicas: [a, x]"),
     "kill q then kill a then heal q", "writes yes, leader x"},
	{"unwatched: the leader's return ends it", UNWATCHED(TWO_STANDBYS),
     "kill q then kill a then heal then kill a", "writes yes, leader x"},

	/* ---- minority ---- */
	{"minority: half of the followers are too few", MINORITY TWO_STANDBYS, "kill a p", "writes no"},
	{"minority: more than half are enough", MINORITY THREE_STANDBYS, "kill a p",
     "writes yes, leader x"},
	{"minority: the only follower is enough", MINORITY "replicas: [a, " STANDBY("x") "]", "kill a",
     "writes yes, leader x"},
	{"minority: a leader needs no followers", MINORITY TWO_STANDBYS, "kill p", "writes yes"},
	{"minority: a backup is no follower",
     MINORITY "replicas: [a, " STANDBY("x") ", " BACKUP("p") "]", "kill a p", "writes yes"},
	{"minority: nor is a member that was away during the last failover", MINORITY THREE_STANDBYS,
     "drain b then kill a then kill x", "writes yes, leader p"},
	{"minority: it only holds up standbys", MINORITY "replicas: [a, x, p]", "kill a p",
     "writes yes, leader x"},
	{"minority: it only holds up an automatic failover",
     MINORITY
     "failover: manual, replicas: [a, x, " STANDBY("p") ", " STANDBY("b") ", " STANDBY("c") "]",
     "kill a b c", "writes yes, leader x"},
	{"minority: it needs a leader",
     TIMES "write: any, leader: none, never_promotes: minority, " TWO_STANDBYS, "kill a p",
     "writes yes"},
	{"minority: the side with most followers takes over", MINORITY THREE_STANDBYS,
     "kill a and isolate x", "writes yes, leader p"},

	/* ---- a member that the operator names ---- */
	{"promote on: that standby leads, and not the first", BY_HAND TWO_STANDBYS,
     "kill a then promote s on p", "writes yes, leader p"},
	{"promote on: so does a learner", BY_HAND "replicas: [a, " STANDBY("x") ", " LEARNER("p") "]",
     "kill a then promote s on p", "writes yes, leader p"},
	{"promote on: so does a voter", ALONE "failover: operator, replicas: [a, x, p]",
     "kill a then promote s on p", "writes yes, leader p"},
	{"promote on: a standby takes the free seat beside a voter",
     ALONE "failover: operator, replicas: [a, x, " STANDBY("p") "]", "kill a then promote s on p",
     "writes yes, leader p"},
	{"promote on: a voter that is up keeps its seat", TWO_OF_FOUR,
     "kill a then promote s on b then kill x", "writes no, leader b"},
	{"promote on: no other standby gets one", TWO_OF_FOUR, "kill a then promote s on b then kill p",
     "writes yes, leader b"},
	{"promote on: a follower never leads",
     ALONE "failover: operator, replicas: [a, x, " FOLLOWER("p") "]", "kill a then promote s on p",
     "writes yes, leader x"},
	{"promote on: not one that still follows a primary",
     TIMES "write: 2, replicas: [a, x, " STANDBY("p") "], failover: manual",
     "kill x then promote s on p", "writes no, accepted no, leader a"},
	{"promote on: the primary itself can be named",
     TIMES "write: 2, replicas: [a, x, " STANDBY("p") "], failover: manual",
     "kill x then promote s on a", "writes yes, accepted yes, leader a"},
	{"promote on: of a domain with the primary, that one is meant",
     TIMES "write: 2, replicas: [" STANDBY("b") ", a, x], failover: manual",
     "kill x then promote s on d1", "writes yes, leader a"},
	{"promote on: naming the primary lowers its quorum",
     TIMES "write: any, min_standbys: 1, lower_quorum: planned, " TWO_STANDBYS,
     "kill x p then promote s on a", "writes yes, fallback yes, leader a"},
	{"promote on: naming another doesn't",
     TIMES "write: any, min_standbys: 2, lower_quorum: planned, " TWO_STANDBYS,
     "kill x then promote s on p", "writes no, fallback no"},
	{"promote on: an elected leader can be passed over", TIMES "replicas: [a, b, x, y, z]",
     "kill x y z then promote s on b", "writes yes, leader b"},
	{"promote on: without a leader, nobody is followed",
     TIMES "leader: none, replicas: [a, b, x, y, z]", "kill x y z then promote s on b",
     "writes yes, accepted yes"},
	{"promote on: its side of a partition goes on", BY_HAND TWO_STANDBYS,
     "kill a and isolate p then promote s on p", "writes yes, leader p, live 1"},
	{"promote on: not one without its data", BY_HAND TWO_STANDBYS,
     "kill a and replace p then promote s on p", "writes no, accepted no"},
	{"promote on: behind a partition, it starts a second side",
     BY_HAND "fencing: operator, " TWO_STANDBYS, "isolate a then promote s on p",
     "split yes, accepted yes"},
	{"promote on: which it leads after they meet", BY_HAND "fencing: operator, " TWO_STANDBYS,
     "isolate a then promote s on p then join a", "split no, leader p"},
	{"promote on: no other member is promoted instead", BY_HAND "fencing: operator, " TWO_STANDBYS,
     "isolate x then promote s on p", "split no, accepted no"},
};

int main(void)
{
	return sentences_hold(rows, COUNT_OF(rows), 1);
}

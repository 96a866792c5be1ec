/* Tests combinations of rules with partitions and dependencies. See lib/sentences.h. */
#include "lib/sentences.h"

#define LIVE "electorate: live, "
#define APART "fencing: none, leader: none, write: any, read: any, "

static const struct sentence rows[] = {
	/* ---- unreachable replicas ---- */
	{"a member of E that is cut off and loses its place in E counts as killed",
     TIMES "ack: insync, " THREE, "isolate x", "leader a, writes yes, rto 10s"},
	{"a member of E that is cut off: one that is empty was missed before",
     TIMES "ack: insync, " THREE, "kill a b then replace b then heal and cut a b",
     "leader a, writes yes, rto 2s, empty 1"},
	{"a member of E that is cut off and loses its seat: the seat that an accept gave it in the same step",
     TIMES "write: majority in most dc, replicas: [a, b, " LEARNER("p") ", " STANDBY("c") "]",
     "isolate c then kill a b and accept s", "accepted yes, leader p, rto 0"},
	{"a drained member sends its last writes to a copy that it reaches",
     TIMES "write: any, read: any, ack: 1, leader: none, replicas: [a, x]",
     "drain a then replace a", "data safe"},
	{"a drained member that reaches none takes them with it",
     TIMES "write: any, read: any, ack: 1, leader: none, replicas: [a, x]",
     "isolate a and drain a then replace a", "data tail, rpo 1s"},
	{"nor can it send them to one that is drained with it",
     TIMES "write: any, read: any, ack: 1, leader: none, replicas: [a, b, x]",
     "isolate d1 and drain a b then replace a", "data tail, rpo 1s"},

	/* ---- the side that writes ---- */
	{"without a leader, the side that reaches the most domains comes first: so others still reach it",
     TIMES "needs: {db: down}, replicas: [p]" AND_SERVICE(
		 "db", "write: 1, read: 1, ack: insync, leader: none, replicas: [a, x]"),
     "isolate a", "reads yes, writes yes"},
	{"if a link is cut, and all sides reach most domains, the first one in the file comes first",
     TIMES "write: majority, leader: none, replicas: [a, x, p]", "cut d1 d3", "writes yes, live 2"},
	{"with one, too: a coordinator that isn't in the file is likely there, and chooses another leader",
     TIMES "needs: {db: down}, replicas: [p]" AND_SERVICE(
		 "db", "write: 1, read: 1, ack: insync, replicas: [a, x]"),
     "isolate a", "reads yes, writes yes"},
	{"a coordinator in the file decides instead: if only the leader reaches it, its side comes first",
     TIMES "write: 1, read: 1, ack: insync, needs: {c: freeze}, replicas: [a, x]" AND_SERVICE(
		 "c", "replicas: [a]"),
     "isolate a", "leader a, writes yes"},

	/* ---- restore ---- */
	{"restore: where writes would be no though its needs were met: by a promotion on one side of a cut they go on",
     TIMES "write: 3 in local dc, needs: {db: {mode: down, in: dc}}, replicas: [" BACKUP(
		 "c") ", " STANDBY("c") ", a, x, b]" AND_SERVICE("db", "rebuild: 3, replicas: [a]"),
     "isolate d1 then restore s", "restored no, data safe, writes no"},
	{"restore: though its needs were met: under a cut, too, what is lost is restored",
     TIMES "write: 1, read: 1, needs: {db: down}, replicas: [a, x, " BACKUP("p") "]" AND_SERVICE(
		 "db", "replicas: [y]"),
     "kill a x y then replace a and isolate x then restore s",
     "restored yes, data backup, writes no, live 2"},
	{"restore: fills the voters whose domain is neither killed nor drained: on all sides of a cut",
     TIMES "write: any, fencing: none, replicas: [a, x, " BACKUP("p") "]",
     "drain x then drain a then replace a x and cut a x then restore s",
     "restored yes, split yes, sides 2"},

	/* ---- unclean leader election ---- */
	{"unclean: auto: where an accept would bring them back",
     TIMES "unclean: auto, failover: none, replicas: [a, " STANDBY("x") "]", "kill a",
     "unclean yes, leader x, writes yes"},
	{"unclean: auto: would bring them back: not where who then leads can't write",
     TIMES "unclean: auto, failover: none, replicas: [a, " FOLLOWER("x") ", " STANDBY("p") ", b]",
     "isolate b then cut d1 d2 and drain a and join b",
     "unclean no, writes no, reads yes, leader a, live 3"},

	/* ---- accept ---- */
	{"the leader, by the rule of 3.3, has the title at once, though writes stay no",
     TIMES "write: 2, replicas: [a, x]", "kill a and accept s",
     "accepted yes, writes no, leader x"},
	{"has the title at once: and keeps it when the old leader is back",
     TIMES "write: 2, replicas: [a, x]", "kill a and accept s then heal",
     "writes no, leader x, live 2"},
	{"has the title at once: and keeps it though others come and go",
     TIMES "write: 2, replicas: [a, x, y]", "kill a x and accept s then heal x then drain x",
     "writes no, leader y"},

	/* ---- services reached by others ---- */
	{"a group goes on for it only where it reaches a candidate that can write, or read: by the electorate of the verdict",
     TIMES "needs: {db: down}, replicas: [p]" AND_SERVICE("db", LIVE "read: all, " THREE),
     "isolate x", "reads no, writes no"},
	{"by the electorate of the verdict: in the next step it is another",
     TIMES "needs: {db: down}, replicas: [p]" AND_SERVICE("db", LIVE "read: all, " THREE),
     "isolate x then heal", "reads yes, writes yes"},
	{"judged from the one that reads best (a candidate, else a live copy): so that one answers others, too",
     TIMES "needs: {db: down}, replicas: [y]" AND_SERVICE(
		 "db", "read: any, replicas: [a, " FOLLOWER("b") ", " FOLLOWER("x") "]"),
     "kill a and isolate q", "reads yes, writes yes"},
	{"its stale makes reads stale: a copy that is cut off serves what is old from the first step on",
     TIMES "needs: {db: pass}, replicas: [x]" AND_SERVICE(
		 "db", "read: 1, stale: serve, replicas: [a, b, x]"),
     "isolate x", "reads stale, writes no"},

	/* ---- RTO with dependencies ---- */
	{"unbounded where its replica is dead, although others continue elsewhere",
     TIMES "needs: {db: {mode: down, in: dc}}, replicas: [a]" AND_SERVICE(
		 "db", TIMES "replicas: [b, x, p]"),
     "kill b", "writes no, rto unbounded"},
	{"unbounded where a cut keeps it from one",
     TIMES "needs: {db: {mode: down, in: dc}}, replicas: [a]" AND_SERVICE(
		 "db", TIMES "replicas: [b, x, p]"),
     "isolate b", "writes no, rto unbounded"},
	{"the largest RTO of the needed services that hold it: one that takes over there, and then its own election",
     TIMES "needs: {db: {mode: down, in: dc}}, replicas: [a]" AND_SERVICE(
		 "db", TIMES "failover: manual, write: 1, read: 1, replicas: [x, " STANDBY("b") "]"),
     "kill x", "writes no, rto 1902s"},
	{"takes no writes until the needed service is back: who is frozen waits for that one, whatever else holds it",
     TIMES "needs: {ctl: freeze, db: {mode: down, in: dc}}, replicas: [a]" AND_SERVICE(
		 "ctl", "write: 2, replicas: [x]") AND_SERVICE("db", "replicas: [b]"),
     "drain b then heal a then heal b", "writes no, rto unbounded"},

	/* ---- sides that merge ---- */
	{"diverged: merges on join: whoever had a vote on one side has one",
     TIMES APART LIVE "replicas: [a, x, p]",
     "isolate a and isolate x then join a and join x then drain a x",
     "split no, writes yes, live 1"},
	/* p votes on one side and follows on the other; later, c is promoted and writes with q */
	{"frozen: members: a voter that was down already stops no writes, even if it followed another side",
     TIMES "write: 2, read: any, ack: insync, leader: none, fencing: none, frozen: members, "
           "needs: {ctl: freeze}, replicas: [a, p, b, q, " STANDBY("c") ", " STANDBY(
			   "x") ", " STANDBY("y") "]" AND_SERVICE("ctl", APART "replicas: [a, z]"),
     "drain c p q then isolate d1 then heal p then join d1 and drain a z "
     "then drain b p x y and heal z c q then drain z",
     "split no, writes yes, live 2"},

	/* ---- status ---- */
	{"degraded if writes or reads are partial and were yes at the start: of that group, not of one like it",
     TIMES "needs: {two: down, near: {mode: pass, in: dc}}, groups: {g: [a], far: [x]}" AND_SERVICE(
		 "two", "read: 1 in local dc, replicas: [a, p]") AND_SERVICE("near", "replicas: [b]"),
     "kill p", "writes partial, status degraded"},
	{"the death of some one more replica would stop it: none would, as the side promotes its standby",
     TIMES "write: 2, rebuild: 2, fencing: none, replicas: [a, b, p, " STANDBY("x") "]",
     "isolate d1 then isolate d3 and join d1", "split no, writes yes, status degraded, live 3"},
	{"min_standbys: an old primary only counts the stale replicas that it reaches",
     TIMES "write: any, fencing: none, old_leader: rebuilt, min_standbys: 1, unclean: auto, "
           "replicas: [a, " STANDBY("x") ", " STANDBY("p") "]",
     "kill a p then isolate a then heal a p", "split no, rpo 1s"},
	{"detector: coordinator: without a leader, it keeps no side from writing",
     TIMES "write: any, read: any, leader: none, fencing: none, detector: coordinator, " THREE,
     "isolate x", "split yes"},
};

int main(void)
{
	return sentences_hold(rows, sizeof(rows) / sizeof(rows[0]), PLAYERS);
}

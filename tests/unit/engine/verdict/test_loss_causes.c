/* Tests why writes are missing, and which of them stay so. The twin doesn't know either. */
#include "base/mem.h"
#include "lib/sentences.h"

#define ALONE TIMES "write: any, read: any, ack: leader, "
#define PAIR "replicas: [a, " STANDBY("x") "]"
#define AS_BEFORE ALONE "restart: as-before, fencing: none, "
#define SCATTERED TIMES "leader: none, write: 2, read: any, ack: 2, new_writes: elsewhere, "
#define MACHINE TIMES "rebuild: 0, restart: manual, replicas: [a, " BACKUP("p") "], "

static const struct sentence rows[] = {
	/* ---- lag and absence ---- */
	{"a standby that followed lacks its lag", ALONE PAIR, "kill a",
     "data stale, causes lag, rpo 1s, final stale, final_rpo 1s, final_causes lag, discarded no"},
	{"nothing limits a lag that isn't known", "write: any, ack: leader, " PAIR, "kill a",
     "causes unlimited, rpo unbounded"},
	{"a standby that was away lacks any number of writes", ALONE PAIR,
     "drain x then kill a and heal x", "causes absence, rpo unbounded"},
	{"writes come back with the leader if nobody has replaced it", ALONE "failover: manual, " PAIR,
     "kill a", "causes lag, final safe, final_rpo 0s, final_causes none"},
	{"a minority can lag without a limit", TIMES THREE, "kill a b",
     "data tail, causes lag+unlimited, rpo unbounded, final safe"},
	{"a wiped majority without a leader leaves no limit", TIMES "leader: none, " THREE,
     "kill a b then replace a b", "causes unlimited, final tail, final_rpo unbounded"},
	{"without a copy, only the backup is left", TIMES "replicas: [a, " BACKUP("p") "]", "kill a",
     "data backup, causes no-copy, final safe"},

	/* ---- data that isn't on the members ---- */
	{"a machine that is restored goes back to its own backup", MACHINE "data_in: needs",
     "kill a then heal a then restore s", "restored yes, data backup, rpo 24h"},
	{"one that is only started again loses nothing", MACHINE "data_in: needs",
     "kill a then heal a then accept s", "restored no, writes yes, data safe"},
	{"one without data has nothing to lose", MACHINE "data_in: none",
     "kill a then heal a then restore s", "restored yes, data safe, causes none"},

	/* ---- memory ---- */
	{"a single server has only its own memory to lose", TIMES "flush: 10s, replicas: [a]",
     "kill a and heal a", "data tail, causes crash, rpo 10s"},
	{"the others copy a leader that has lost its memory", ALONE "flush: 10s, " PAIR,
     "kill a and heal a", "causes leader-crash, rpo 10s, final tail"},
	{"a member that is out of sync doesn't replace such a leader",
     TIMES "write: any, ack: insync, after_crash: rejoins, flush: 10s, replicas: [a, x, " LEARNER(
		 "p") "]",
     "drain x then kill a and heal a x", "leader a, causes leader-crash"},
	{"one that stayed in sync does",
     TIMES "write: any, ack: insync, after_crash: rejoins, flush: 10s, replicas: [a, x, " LEARNER(
		 "p") "]",
     "kill a and heal a", "leader x, causes none"},
	{"elected members each lose their own memory", TIMES "flush: 10s, " THREE,
     "kill a b x then heal", "causes crash, rpo 10s"},
	{"without a leader, nobody is copied", TIMES "leader: none, flush: 10s, " THREE,
     "kill a b x then heal", "causes crash, rpo 10s"},
	{"what was only in memory stays missing when all return", TIMES "flush: 10s, " THREE,
     "kill a b x", "data lost, final tail, final_rpo 10s, final_causes crash"},

	/* ---- leaders that write on ---- */
	{"a leader that is cut off writes until it notices", ALONE PAIR, "isolate a",
     "causes lag+cut-off, rpo 11s"},
	{"a leader that steps down at once adds nothing", ALONE "step_down: 0s, " PAIR, "isolate a",
     "causes lag, rpo 1s"},
	{"a leader writes on after the loss of its quorum", TIMES "ack: leader, " THREE,
     "drain b x then kill a and heal b x", "causes lag+lone, rpo 11s"},
	{"a new leader drops the writes that readers couldn't see",
     TIMES "write: any, read: 2, ack: insync, stale: committed, replicas: [a, b]",
     "drain b then kill a and heal a", "causes no-commit, rpo unbounded"},
	{"a standby that was only cut off may take over", ALONE "restart: all, " PAIR,
     "cut a x then drain a", "writes no, causes stale-standby, final tail"},

	/* ---- sides ---- */
	{"one side of a split brain will lose its writes", ALONE "fencing: none, " PAIR, "isolate a",
     "split yes, causes split, discarded no"},
	{"it does so when they meet", ALONE "fencing: none, " PAIR, "isolate a then join a",
     "split no, causes split, discarded yes"},
	{"or when it stops", ALONE "fencing: none, " PAIR, "isolate a then drain a",
     "split no, causes split, discarded yes"},
	{"a primary that starts alone doesn't know that it was replaced",
     ALONE "fencing: none, old_leader: rebuilt, " PAIR, "drain a then isolate a and heal a",
     "split yes, causes old-leader"},
	{"it loses its writes when its successor returns",
     ALONE "fencing: none, old_leader: rebuilt, " PAIR,
     "drain a then drain x and isolate a and heal a then heal x and join a",
     "causes old-leader, discarded yes, leader x"},
	{"an old primary that stays down isn't the cause of a later split",
     AS_BEFORE "replicas: [a, " STANDBY("x") ", " STANDBY("p") "]", "drain a then isolate x",
     "split yes, causes split"},

	/* ---- writes that stay on some of the members ---- */
	{"the other members are up with their share", SCATTERED THREE, "kill a b",
     "data lost, part_up yes, part_left no"},
	{"their share is left when the rest is gone for good", SCATTERED THREE, "replace a b",
     "data lost, part_up yes, part_left yes"},
	{"a share can be left while it is down", SCATTERED THREE, "kill x and replace a b",
     "part_up no, part_left yes"},
	{"new disks have no share", SCATTERED THREE, "replace a b x", "part_up no, part_left no"},
	{"nor do new disks that vote", SCATTERED "empty: votes, " THREE, "replace a b x",
     "data lost, part_up no, part_left no"},
	{"nor does an arbiter", SCATTERED "replicas: [a, b, " ARBITER("x") "]", "kill a b",
     "data lost, part_up no"},
	{"there are no parts while nothing is lost", SCATTERED THREE, "kill a", "part_up no"},
	{"nor if each member has all writes", TIMES "rebuild: 2, " THREE, "kill a b",
     "data lost, part_up no"},
};

int main(void)
{
	return sentences_hold(rows, COUNT_OF(rows), 1);
}

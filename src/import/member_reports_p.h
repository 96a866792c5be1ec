/*
 * member_reports - what outputs say about a single member: that it has answered for itself,
 * whether it replicates, and where it is in the log.
 *
 * Readers only report this. import/inventory/member_replies.c decides who is up, and
 * inventory/positions.c who has caught up, with the same rules for all kinds.
 */
#ifndef IMPORT_MEMBER_REPORTS_P_H
#define IMPORT_MEMBER_REPORTS_P_H

#include "base/duration.h"
#include "import/reader_p.h"

enum member_state {
	REPORT_READY,
	REPORT_SYNCING, /* it runs, but is still joining or copying data */
	REPORT_CUT_OFF, /* it can't reach its leader or the majority */
	REPORT_PAUSED,  /* it applies no writes */
	REPORT_LOCKED,  /* it is locked against writes, as for a backup */
	REPORT_OUTSIDE, /* it has joined no cluster, or another one */
	REPORT_DOWN,    /* only its manager answers */
	REPORT_SILENT,  /* it was asked, and didn't reply */
};

/* A member's position in the replication log, in the `unit` from readers/KIND.yaml. */
struct log_position {
	bool is_known;
	uint64_t applied;
	/* the last position that it has received or knows to be committed; can be 0 */
	uint64_t end;
	bool has_own_origin; /* members count from different points, so only their progress compares */
	/* positions that one command printed have the same `sample`, and later ones a higher `time` */
	uint32_t sample;
	int64_t time;
};

struct member_report {
	uint32_t machine;     /* NOTHING: the member with `name`, or else the one at `server` */
	struct slice name;    /* the member's name, ID or address */
	struct slice cluster; /* the ID of the cluster that it is in, if it says so */
	struct slice shard;   /* empty if the member has only one log */
	bool is_own;          /* the member itself said this, not another one */
	bool leads;           /* it considers itself the leader */
	bool is_delayed;      /* it lags on purpose, so its position doesn't matter */
	enum member_state state;
	struct log_position position;
	uint64_t lag;     /* how far it is behind, if the output states that instead of a position */
	bool shows_pause; /* `state` would show if it were paused or locked */
	bool has_silence;
	duration silence; /* time since its last contact with the leader, if `has_silence` */

	const struct kind *kind; /* set by inv_report_member(), as is `server` if the file names it */
	const char *server;      /* the address that was asked, or NULL */
};

/*
 * Records a report. inventory_finish() evaluates all of them together. Ignores it in an export that
 * is only read for its topology.
 */
void inv_report_member(struct reader *r, struct member_report report);
/* For a system that removes failed voters: marks the last added replica as still a voter. */
void inv_mark_current_voter(struct reader *r);
/*
 * Reads a position of the reader's output. `applied` can be empty if there is only `end`. Each is a
 * number, "0x2000001a", an LSN such as "16/B374D848", or a GTID set such as "UUID:1-5:7".
 */
struct log_position read_position(const struct reader *r, struct slice applied, struct slice end);
/* Reads what a server said about itself, with the keys under `member` in readers/KIND.yaml. */
void read_member_reply(struct reader *r, const char *server, struct slice text);
/* Returns whether a line of such an answer has only the beginning of a state: "Mode: foll". */
bool ends_inside_state(const struct reader *r, struct slice line);

#endif

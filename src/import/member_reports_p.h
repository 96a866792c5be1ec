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
	REPORT_SYNCING, /* it runs, but it joins, or copies data */
	REPORT_CUT_OFF, /* from its leader, or from the majority */
	REPORT_PAUSED,  /* it applies no writes */
	REPORT_LOCKED,  /* against writes, as for a backup */
	REPORT_OUTSIDE, /* it has joined no cluster, or another one */
	REPORT_DOWN,    /* only its manager answers */
	REPORT_SILENT,  /* it was asked in vain */
};

/* In the `unit` of the kind. */
struct log_position {
	bool is_known;
	uint64_t applied;
	uint64_t end;        /* of what it has received or knows to be committed; can be 0 */
	bool has_own_origin; /* members count from different points, so only their progress compares */
	/* positions that one command printed have the same `sample`, and later ones a higher `time` */
	uint32_t sample;
	int64_t time;
};

struct member_report {
	uint32_t machine;   /* NOTHING: the member with `name`, or else the one at `server` */
	struct slice name;  /* or an ID or an address */
	struct slice cluster; /* the ID of the cluster that it is in, if it says so */
	struct slice shard; /* empty if the member has only one log */
	bool is_own;        /* the member itself said this, not another one */
	bool leads;         /* in its own view */
	bool is_delayed;    /* on purpose, so its position doesn't matter */
	enum member_state state;
	struct log_position position;
	uint64_t lag; /* if the output states one instead of a position */
	bool shows_pause; /* `state` would show if it were paused or locked */
	bool has_silence;
	duration silence; /* since its last contact with the leader */

	const struct kind *kind; /* set by inv_report_member(), as is `server` if the file names it */
	const char *server;      /* the address that was asked, or NULL */
};

void inv_report_member(struct reader *r, struct member_report report);
/* For a system that removes failed voters: the last replica is still among them. */
void inv_mark_current_voter(struct reader *r);
/*
 * Reads a position of the reader's output. `applied` can be empty if there is only `end`. Each is a
 * number, "0x2000001a", an LSN such as "16/B374D848", or a GTID set such as "UUID:1-5:7".
 */
struct log_position read_position(const struct reader *r, struct slice applied, struct slice end);
/* Reads what a server said about itself, with the keys under `member` of the kind. */
void read_member_reply(struct reader *r, const char *server, struct slice text);

#endif

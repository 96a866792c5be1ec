/*
 * situation_words - the columns Quorum, Now and Data of a table of shards, and the sentences below
 * it. Words in capitals need action. The text is sanitized.
 */
#ifndef WORDS_SITUATION_WORDS_H
#define WORDS_SITUATION_WORDS_H

#include "analysis/situation.h"
#include "base/strbuf.h"

enum verdict_column { VERDICT_QUORUM, VERDICT_NOW, VERDICT_DATA, VERDICT_COLUMNS };
extern const char *const verdict_titles[VERDICT_COLUMNS];

/* How much a cell says. The shortest forms of all three columns have about 30 cells together. */
enum wording { WORDING_FULL, WORDING_BRIEF, WORDING_SHORTEST, WORDINGS };

/* A situation, and what a row of shards adds to it. */
struct row_facts {
	const struct model *model;
	const struct situation *now;
	duration pause;     /* the longest one in the last step, if the shards accept writes */
	bool pauses_differ;
	duration slower;    /* how much longer writes take because of slow domains */
	bool is_overloaded; /* a machine with a replica must carry more than it can */
	uint16_t sides[2];  /* of now->speakers: see engine/partition_sides.h; 0 if not known */
};

/* Adds "2 up, needs 2", "12 drives, needs 12", "primary down" or "1 of 2 up". */
void sb_add_quorum_cell(struct strbuf *sb, const struct row_facts *f, enum wording form);
/* Adds "running", "up after 9 s", "READ-ONLY", "DOWN" or "WAITS FOR etcd". */
void sb_add_now_cell(struct strbuf *sb, const struct row_facts *f, enum wording form);
/* Adds "safe", "may lose 1 s", "LOST 1 s", "OFFLINE" or "LOST". */
void sb_add_data_cell(struct strbuf *sb, const struct row_facts *f, enum wording form);

/* ---- situation_notes.c ---- */

/* Shards with the same situation. */
struct noted_shards {
	uint32_t first, n;
	uint8_t alike_to_level; /* they have their replicas in the same domains of this level */
	place_id back;          /* a place whose return is known to end their outage, or NO_PLACE */
	const uint16_t *sides;  /* see engine/partition_sides.h; may be NULL */
	unsigned kept_side;     /* of a split brain: the one that keeps its writes, or 0 if not known */
};

/*
 * Adds the cause of a problem, its remedy, and what the loss of data depends on, to follow the name
 * of the shards and a colon: "2 of its 3 replicas were in zone-a. It recovers when a2 or a4 is
 * back."
 */
void sb_add_problem_note(struct strbuf *sb, const struct state *s, const struct situation *now,
                         const struct noted_shards *of);

/* Adds what has happened to a shard, to follow its name: "lost quorum", "waits for etcd". */
void sb_add_outage_predicate(struct strbuf *sb, const struct model *m, const struct situation *now,
                             bool many);

#endif

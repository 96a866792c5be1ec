/*
 * events - YAML events with aliases expanded, which can be stored on a tape and replayed.
 *
 * The caller looks at the current event, `now`, and advances with events_next(). The *tape* is an
 * array of earlier events. It has the nodes with an anchor, so that aliases can replay them, and
 * the nodes that the caller stores to read later. Once the event is EVENT_STOP, as after a syntax
 * error, it stays that.
 */
#ifndef YAML_EVENTS_H
#define YAML_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/intern.h"
#include "yaml/errors.h"
#include "yaml/reader.h"

#define MAX_YAML_DEPTH 110 /* nested lists and mappings: 100 topology levels, and 10 around them */

/* Size of YAML after expansion. */
struct expanded_size {
	uint64_t nodes, bytes; /* bytes of text */
};

/* Counts what was read, for the limits. Files that are loaded together share it. */
struct load_budget {
	struct expanded_size read;
	uint64_t text; /* size of all opened files in bytes */
};
/* Returns whether the limits permit this total for everything that is read. */
bool load_budget_allows(const struct load_budget *b, struct expanded_size total);

/* A node on the tape. */
struct tape_range {
	uint32_t start, end; /* indexes into events.tape; `end` is exclusive */
	struct expanded_size amount;
};

/* An event on the tape: a compact struct node_event. */
struct taped {
	uint8_t kind, plain;
	uint16_t width;
	uint32_t line, col;
	uint32_t text, len; /* offset in events.tape_text; for an alias, the index of its anchor */
};

struct anchor {
	struct tape_range range;
	uint32_t depth; /* nesting depth of the contents */
	bool complete;  /* the end of its node has been read */
};

/* A node that is being written to the tape. */
struct tape_recording {
	uint32_t anchor; /* index in `anchors`, or NO_ANCHOR */
	uint32_t start;
	uint32_t outer;  /* depth of the node itself */
	uint32_t deepest;
	struct expanded_size before; /* budget used before the node */
};

/* A part of the tape that is being read. */
struct replay {
	uint32_t at, end;
	bool resumes;       /* `saved` becomes the current event again at the end */
	struct node_event saved;
};

struct events {
	struct load_errors *errors;
	const struct source *source;
	struct yaml_reader *reader;
	struct node_event now; /* the current event */
	uint32_t documents, depth;
	struct load_budget *budget;
	VEC(struct taped) tape;
	VEC(char) tape_text;
	struct tape_range stored; /* the result of events_store() */
	VEC(struct anchor) anchors;
	VEC(struct tape_recording) recordings;
	VEC(struct replay) replays;
	struct strings *anchor_names;
	VEC(uint32_t) latest;        /* by str_id: index of the latest anchor with this name */
};

/*
 * Starts reading a source. Afterwards, the current event is the first one of the root node. Borrows
 * its arguments, and adds the size of the text to the budget.
 */
void events_init(struct events *es, struct load_errors *errors, const struct source *source,
                 struct load_budget *budget);
/* Frees the reader of a file that was read to its end. The tape stays usable. */
void events_close_reader(struct events *es);
void events_release(struct events *es);

void events_next(struct events *es);
/* Skips the node that starts at the current event. */
void events_skip(struct events *es);
/*
 * Skips the node but stores it on the tape, for events_replay(). The range is empty if the events
 * stop inside the node.
 */
struct tape_range events_store(struct events *es);
/* Inserts a stored node before the current event. */
void events_replay(struct events *es, struct tape_range range);
/*
 * Charges the budget with `amount` for each of `times` repetitions, at most 2^32 - 1. If that
 * exceeds the limits, reports an error at `pos` and returns false.
 */
bool events_repeat(struct events *es, uint64_t times, struct expanded_size amount,
                   struct src_pos pos);
/* Sets the current event to EVENT_STOP. */
static inline void events_stop(struct events *es)
{
	es->now.kind = EVENT_STOP;
}

#endif

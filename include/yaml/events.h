/* events - YAML events with aliases expanded, which can be stored on a tape and replayed */
#ifndef YAML_EVENTS_H
#define YAML_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/intern.h"
#include "yaml/errors.h"
#include "yaml/reader.h"

#define MAX_YAML_DEPTH 110 /* of lists and mappings: all levels of a topology, and those around */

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
	uint32_t start, end;
	struct expanded_size amount;
};

struct taped {
	uint8_t kind, plain;
	uint16_t width;
	uint32_t line, col;
	uint32_t text, len; /* for an alias, `text` is the index of its anchor */
};

struct anchor {
	struct tape_range range;
	uint32_t depth; /* nesting depth of the contents */
	bool complete;
};

struct tape_recording {
	uint32_t anchor; /* index in `anchors`, or NO_ANCHOR */
	uint32_t start;
	uint32_t outer;  /* depth of the node itself */
	uint32_t deepest;
	struct expanded_size before; /* budget used before the node */
};

struct replay {
	uint32_t at, end;
	bool resumes;       /* `saved` becomes the current event again at the end */
	struct node_event saved;
};

struct events {
	struct load_errors *errors;
	const struct source *source;
	struct yaml_reader *reader;
	struct node_event now;
	uint32_t documents, depth;
	struct load_budget *budget;
	VEC(struct taped) tape;
	VEC(char) tape_text;
	struct tape_range stored;
	VEC(struct anchor) anchors;
	VEC(struct tape_recording) recordings;
	VEC(struct replay) replays;
	struct strings *anchor_names;
	VEC(uint32_t) latest;        /* by str_id: index of the latest anchor with this name */
};

/* Afterwards, the current event is the first one of the root node. */
void events_init(struct events *es, struct load_errors *errors, const struct source *source,
                 struct load_budget *budget);
/* Frees the reader of a file that was read to its end. The tape stays usable. */
void events_close_reader(struct events *es);
void events_release(struct events *es);

void events_next(struct events *es);
/* Skips the node that starts at the current event. */
void events_skip(struct events *es);
/* Skips the node but stores it on the tape. */
struct tape_range events_store(struct events *es);
/* Inserts a stored node before the current event. */
void events_replay(struct events *es, struct tape_range range);
/*
 * Counts `amount` `times` more times, at most 2^32 - 1. If that exceeds the limits, reports an
 * error at `pos` and returns false.
 */
bool events_repeat(struct events *es, uint64_t times, struct expanded_size amount,
                   struct src_pos pos);
/* Sets the current event to EVENT_STOP. */
static inline void events_stop(struct events *es)
{
	es->now.kind = EVENT_STOP;
}

#endif

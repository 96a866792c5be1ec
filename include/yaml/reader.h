/*
 * reader - reads the events of a YAML text, without expanding aliases
 *
 * libyaml buffers a whole scalar before it returns an event. To limit that, it gets no more text
 * once a scalar would be too long.
 */
#ifndef YAML_READER_H
#define YAML_READER_H

#include <stdbool.h>
#include <stdint.h>

#include "base/diag.h"
#include "yaml/source.h"

/* EVENT_STOP: reading has been given up. EVENT_LIST and EVENT_MAPPING start their nodes. */
enum node_event_kind {
	EVENT_STOP, EVENT_SCALAR, EVENT_ALIAS, EVENT_LIST, EVENT_LIST_END, EVENT_MAPPING,
	EVENT_MAPPING_END, EVENT_DOCUMENT /* its start */, EVENT_END /* of the file */,
	EVENT_OTHER /* has no meaning */,
};

struct node_event {
	uint8_t kind;       /* enum node_event_kind */
	bool plain;         /* a scalar without quotes */
	bool block;         /* a mapping in block style */
	bool replayed;      /* comes from the tape of events.c */
	uint32_t tape;      /* index on the tape, or NO_TAPE */
	const char *text;   /* text of a scalar, NUL-terminated, or name of an alias */
	uint32_t len;       /* length of a scalar's text in bytes */
	struct src_pos pos;
	const char *anchor; /* name of its anchor, or NULL; not replayed */
};

/* The reason why there are no more events. */
struct yaml_problem {
	bool endless;       /* a name, value or comment is too long */
	const char *what, *context; /* messages of libyaml; `context` can be NULL */
	struct src_pos pos, context_pos;
	struct src_pos reached;       /* last position read by libyaml */
};

struct yaml_reader;

/* Borrows the text of the source. */
struct yaml_reader *yaml_reader_new(const struct source *source);
void yaml_reader_free(struct yaml_reader *r);

/* Returns the next event, or NULL after the end or an error. It is valid until the next call. */
const struct node_event *yaml_reader_next(struct yaml_reader *r);
/* Returns the error after which yaml_reader_next() has returned NULL. */
const struct yaml_problem *yaml_problem(const struct yaml_reader *r);
/* Returns the position of the first value so far with a tag, such as !!binary; or line 0. */
struct src_pos yaml_first_tag(const struct yaml_reader *r);

#endif

/* json_reader - reads JSON as a stream, or by a table of paths */
#ifndef IMPORT_TEXT_JSON_READER_P_H
#define IMPORT_TEXT_JSON_READER_P_H

#include "base/strbuf.h"
#include "import/text/slice_p.h"

/*
 * Reads JSON as a stream of values, each with its key.
 *
 *	jr_next(j);                                    reads the beginning of an object
 *	for (unsigned in = jr_enter(j, JR_OBJECT); jr_more(j, in);)
 *		if (jr_key_is(j, "partitions"))
 *			read_partitions(j);            skips what it doesn't read
 *
 * jr_read() does the same with a list of paths. Numbers are returned as text, because a double
 * can't hold large ones exactly. After an error or the end, all functions return no more values, so
 * that loops end without checks. Accepts exactly RFC 8259. Nesting deeper than JR_DEPTH is an
 * error.
 */

#define JR_DEPTH 100u

enum jr_event {
	JR_END, /* after the last value, or after an error */
	JR_OBJECT, JR_ARRAY, JR_CLOSE, JR_STRING, JR_NUMBER, JR_TRUE, JR_FALSE, JR_NULL,
};

struct jr {
	enum jr_event event; /* the last event */
	struct slice key;    /* decoded key of the value; at: NULL in an array */
	struct slice value;  /* for a scalar: the decoded string, or the number as written */
	struct slice token;  /* position of the value, for messages */
	unsigned depth;      /* number of open containers, including one that has just begun */

	bool shell;           /* set this after jr_init() to accept output of MongoDB's shells */

	const char *at;       /* after JR_END: the end of the value */

	const char *end;      /* private from here on */
	struct slice text;
	struct arena *arena; /* memory for strings that contained escapes */
	struct {
		bool array, filled;
		struct slice key;
		uint64_t index;
	} levels[JR_DEPTH + 1];
	bool done;            /* the top-level value is complete */
	const char *fault;    /* error message, or NULL */
	bool truncated;       /* the text ended inside the value */
};

static inline void jr_init(struct jr *j, struct slice text, struct arena *arena)
{
	*j = (struct jr){.text = text, .at = text.at, .end = text.at + text.len, .arena = arena};
}
/* Reads the next scalar, or the beginning or end of a container. Returns the new j->event. */
enum jr_event jr_next(struct jr *j);

/*
 * Begins a loop over the container that was just read. Returns a value for jr_more(). Returns 0,
 * which ends the loop at once, if it is not a container of this kind.
 */
static inline unsigned jr_enter(const struct jr *j, enum jr_event kind)
{
	return j->event == kind ? j->depth : 0;
}
/*
 * Reads the next value of a container, and skips the unread rest of the previous one. Returns false
 * at the end of the container. `in` is the result of jr_enter().
 */
bool jr_more(struct jr *j, unsigned in);
static inline bool jr_key_is(const struct jr *j, const char *key)
{
	return j->key.at && *j->key.at == *key && slice_is(j->key, key);
}

/*
 * Returns a scalar as text. Returns an empty slice for null, arrays and objects, except for objects
 * that a database puts around a scalar, such as {"$numberLong": "5"}.
 */
struct slice jr_text(struct jr *j);

/*
 * Reads values of the object or array that has just begun, each into the variable of its field. A
 * path has keys separated by dots, "[]" for each element of an array, and "*" for any key:
 * "site.name", "roles[].role". The last one of duplicate keys counts. It is fastest if the table
 * has the paths in the order of the text, and ends with a NULL path. An empty path alone means the
 * whole value.
 */
struct jr_field {
	const char *path;
	struct slice *text;   /* unchanged for null */
	uint64_t *number;     /* from a number or a string; unchanged for null */
	bool *flag;
	slice_list *texts;    /* the text is added */
	number_list *numbers; /* the number is added; anything else is an error */
	struct slice *place;  /* the position of the value, to read it later with jr_reopen() */
	/* is called with `target` while the value is the current one */
	void (*call)(struct jr *j, void *target);
};
void jr_fields(struct jr *j, const struct jr_field *fields, void *target);
/* The same with the fields as arguments: jr_read(j, &s, {"id", .text = &s.id}) */
#define jr_read(j, target, ...) \
	jr_fields(j, (const struct jr_field[]){__VA_ARGS__, {.path = NULL}}, target)
/* Sets `ret` to a second reader at the value at `place`. If place.at is NULL, it has no values. */
static inline void jr_reopen(const struct jr *j, struct slice place, struct jr *ret)
{
	jr_init(ret, slice_between(place.at ? place.at : j->end, j->end), j->arena);
	ret->shell = j->shell;
	if (place.at)
		jr_next(ret);
}
/* Calls a function for each value of the array that has just begun. */
static inline void jr_each(struct jr *j, void (*call)(struct jr *j, void *target), void *target)
{
	for (unsigned in = jr_enter(j, JR_ARRAY); jr_more(j, in);)
		call(j, target);
}

/* Records an error such as "a number is expected". Only the first one is kept. */
void jr_fail(struct jr *j, struct slice where, const char *sentence);
/* Adds the path of the current value, such as "partitions[1234].replicas[2]". */
void jr_add_path(const struct jr *j, struct strbuf *sb);

#endif

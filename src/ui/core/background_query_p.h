/*
 * background_query - slow queries, which run in a child process while the user continues. Each row
 * of the result has a record, whose type depends on the query, and sanitized texts.
 */
#ifndef UI_BACKGROUND_QUERY_P_H
#define UI_BACKGROUND_QUERY_P_H

#include "ui/core/views_p.h"

/* `record`, `texts`: offsets in `arrived` */
struct query_row { size_t record, texts; uint32_t record_bytes, ntexts; };
struct background_query {
	struct sandboxed_child *working; /* NULL if no query is running */
	struct strbuf arrived;           /* all bytes that the child has sent */
	VEC(struct query_row) rows;      /* the rows that have arrived completely */
	size_t bytes_read;               /* bytes of `arrived` that are in `rows` */
	bool started, stopped;           /* stopped: by the user */
	uint64_t version;                /* state_version() at the start of the query */
	uint64_t subject;                /* what the query of a view is about, besides the state */
	const char *why;                 /* why the result is missing or incomplete, or NULL */
};
/* Writes a row, in the child process, and releases its texts. */
void query_write_row(FILE *out, const void *record, size_t size, struct strbuf *texts,
                     uint32_t ntexts);
/*
 * Return a row's record, and its i-th text, or "" if it has fewer. Both are valid until the next
 * background_query_wait().
 */
const void *query_record(const struct background_query *q, size_t row);
const char *query_text(const struct background_query *q, size_t row, uint32_t i);

/*
 * Starts `work` in a child process, with the ui as its context. It may modify all memory, because
 * the child has a copy, and must return 0. `limits`: NULL for the usual ones.
 */
void background_query_start(struct ui *ui, struct background_query *q,
                            const struct sandbox_limits *limits, sandbox_work *work);
/* Waits up to `ms` milliseconds for rows. Returns false when the query has ended. */
bool background_query_wait(struct ui *ui, struct background_query *q, int ms);
/* Ends the child process, frees the rows, and zeroes `q`. */
void background_query_end(struct background_query *q);

/* Returns the query of a view, or NULL if it isn't about the current state and subject. */
const struct background_query *view_query(const struct ui *ui, enum view_id view);
/* Starts the query of a view unless it is already about the current state and subject. */
void view_query_start(struct ui *ui, enum view_id view);
/*
 * A `work` function for views: starts the open view's query, and collects its rows. Returns whether
 * there is more to do.
 */
bool open_query_work(struct ui *ui, uint32_t *budget);
/* Stops the query of the open view and keeps its rows. Returns false if it isn't running. */
bool open_query_stop(struct ui *ui);

#endif

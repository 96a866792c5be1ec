/*
 * background_query - runs slow queries in a child process, which has a copy of the current state.
 * The explorer stays responsive, and the child is ended when its answer is no longer needed.
 */
#include "ui/core/core_p.h"

#include <stdio.h>
#include <string.h>

#include "engine/invariants.h"

/* ---- rows ---- */

/* The record and the texts follow, each padded to a multiple of ALIGNMENT bytes. */
struct row_header { uint32_t record_bytes, text_bytes, ntexts, unused; };
#define ALIGNMENT 8

static size_t padded(size_t bytes)
{
	return (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
}

void query_write_row(FILE *out, const void *record, size_t size, struct strbuf *texts,
                     uint32_t ntexts)
{
	static const char padding[ALIGNMENT];
	struct row_header h = {(uint32_t)size, 0, ntexts, 0};

	for (uint32_t i = 0; i < ntexts; i++)
		h.text_bytes += (uint32_t)strlen(sb_text(&texts[i])) + 1;
	fwrite(&h, sizeof(h), 1, out);
	if (size)
		fwrite(record, size, 1, out);
	fwrite(padding, 1, padded(size) - size, out);
	for (uint32_t i = 0; i < ntexts; i++) {
		fwrite(sb_text(&texts[i]), 1, strlen(sb_text(&texts[i])) + 1, out);
		sb_release(&texts[i]);
	}
	fwrite(padding, 1, padded(h.text_bytes) - h.text_bytes, out);
	/* at most every 10 ms, because a system call for each of many rows is slow */
	static double last; /* a child process has its own copy, and only one query */
	if (monotonic_now() - last >= 0.01) {
		fflush(out);
		last = monotonic_now();
	}
}

/* Adds the next row if it has arrived completely. */
static bool take_row(struct background_query *q)
{
	struct row_header h;
	struct query_row row = {.record = q->bytes_read + sizeof(h)};

	if (q->arrived.len < row.record)
		return false;
	memcpy(&h, q->arrived.text + q->bytes_read, sizeof(h));
	row.record_bytes = h.record_bytes;
	row.texts = row.record + padded(h.record_bytes);
	row.ntexts = h.ntexts;
	if (q->arrived.len < row.texts + padded(h.text_bytes))
		return false;
	vec_push(&q->rows, row);
	q->bytes_read = row.texts + padded(h.text_bytes);
	return true;
}

const void *query_record(const struct background_query *q, size_t row)
{
	return q->arrived.text + q->rows.at[row].record;
}

const char *query_text(const struct background_query *q, size_t row, uint32_t i)
{
	const char *text = q->arrived.text + q->rows.at[row].texts;

	if (i >= q->rows.at[row].ntexts)
		return "";
	while (i-- > 0)
		text += strlen(text) + 1;
	return text;
}

/* ---- the child process ---- */

void background_query_end(struct background_query *q)
{
	if (q->working)
		sandbox_finish(q->working);
	sb_release(&q->arrived);
	vec_free(&q->rows);
	*q = (struct background_query){.working = NULL};
}

void background_query_start(struct ui *ui, struct background_query *q,
                            const struct sandbox_limits *limits, sandbox_work *work)
{
	static const struct sandbox_limits usual = {.seconds = 60, .bytes = (size_t)4 << 30};

	background_query_end(q);
	q->started = true;
	q->version = state_version(ui->state);
	q->working = sandbox_start(limits ? limits : &usual, work, ui, &q->why);
}

/* Tells the user that a query has crashed. In a test, this ends the process. */
static void report_crash(struct ui *ui)
{
	static const char message[] = "A background calculation crashed. This is a bug in faultline.";

	ui_say(ui, "%s", message);
	if (!engine_asserts_invariants())
		return;
	fprintf(stderr, "faultline: %s\n", message);
	abort();
}

static void finish_query(struct ui *ui, struct background_query *q)
{
	static const char *const why[] = {
		[SANDBOX_LATE] = "it takes too long",
		[SANDBOX_LARGE] = "it takes too much memory",
		[SANDBOX_KILLED] = "the system has ended it",
		[SANDBOX_CRASHED] = "it was ended by a mistake in the program",
	};
	struct sandbox_end end = sandbox_finish(q->working);

	if (end.how == SANDBOX_DONE && end.status) /* a sanitizer exits without a signal */
		end.how = SANDBOX_CRASHED;
	q->why = why[end.how];
	q->working = NULL;
	if (end.how == SANDBOX_CRASHED)
		report_crash(ui);
}

bool background_query_wait(struct ui *ui, struct background_query *q, int ms)
{
	if (!q->working)
		return false;
	if (!sandbox_read(q->working, ms, &q->arrived))
		finish_query(ui, q);
	while (take_row(q))
		continue;
	return q->working;
}

/* ---- queries of views ---- */

static uint64_t subject_of(const struct ui *ui, enum view_id view)
{
	return ui->views[view]->subject ? ui->views[view]->subject(ui) : 0;
}

const struct background_query *view_query(const struct ui *ui, enum view_id view)
{
	const struct background_query *q = &ui->queries[view];

	return q->started && q->version == state_version(ui->state) &&
	       q->subject == subject_of(ui, view) ? q : NULL;
}

void view_query_start(struct ui *ui, enum view_id view)
{
	if (view_query(ui, view))
		return;
	background_query_start(ui, &ui->queries[view], NULL, ui->views[view]->query);
	ui->queries[view].subject = subject_of(ui, view);
}

bool open_query_work(struct ui *ui, uint32_t *budget)
{
	(void)budget;
	view_query_start(ui, ui->open);
	return false;
}

bool open_query_stop(struct ui *ui)
{
	struct background_query *q = &ui->queries[ui->open];

	if (!q->working)
		return false;
	sandbox_finish(q->working);
	q->working = NULL;
	q->stopped = true;
	return true;
}

/* events - YAML events with aliases expanded, which can be replayed */
#include "yaml/events.h"

#include <string.h>

#include "base/mem.h"
#include "base/messages.h"
#include "yaml/errors.h"
#include "yaml/mistakes.h"
#include "yaml/reader.h"
#include "yaml/source.h"

#define NO_TAPE UINT32_MAX

/*
 * There is always a current event. Its text is valid until events_next(). Nodes with an anchor, and
 * captured ones, are stored on a tape, from which aliases and ranges are replayed. After an error,
 * the current event stays EVENT_STOP, so readers just leave their loops.
 *
 * Limits protect from files that expand to huge sizes. An alias counts with its full size when it
 * is read, before it is expanded.
 */
#define MAX_NODES 100000000u
#define MAX_MORE_BYTES ((size_t)256 << 20) /* added by aliases, ranges and rules */
#define MAX_TAPE 30000000u          /* events of 20 bytes each */

#define NO_ANCHOR UINT32_MAX

/* ---- limits and the tape ---- */

bool load_budget_allows(const struct load_budget *b, struct expanded_size total)
{
	return total.nodes <= MAX_NODES && total.bytes <= b->text * 2 + MAX_MORE_BYTES;
}

static bool check_total(struct events *es, struct src_pos pos)
{
	const struct load_budget *b = es->budget;

	if (load_budget_allows(b, b->read))
		return true;
	if (b->read.nodes > MAX_NODES)
		load_error(es->errors, TOO_MANY_NODES, pos, MSG_TOO_MANY_NODES, MAX_NODES);
	else
		load_error(es->errors, TOO_MANY_NODES, pos, MSG_TOO_MUCH_TEXT, MAX_MORE_BYTES >> 20);
	events_stop(es);
	return false;
}

bool events_repeat(struct events *es, uint64_t times, struct expanded_size amount,
                   struct src_pos pos)
{
	es->budget->read.nodes += times * amount.nodes;
	es->budget->read.bytes += times * amount.bytes;
	return check_total(es, pos);
}

static bool check_depth(struct events *es, uint32_t depth)
{
	if (depth <= MAX_YAML_DEPTH)
		return true;
	load_error(es->errors, TOO_DEEP, es->now.pos, MSG_NESTED_TOO_DEEP, MAX_YAML_DEPTH);
	events_stop(es);
	return false;
}

static void store_event(struct events *es, uint32_t text)
{
	const struct node_event *ev = &es->now;

	if (es->tape.len >= MAX_TAPE) {
		struct diag *d = load_error(es->errors, TOO_MUCH_KEPT, ev->pos, MSG_TOO_MUCH_BUFFERED,
		                            MAX_TAPE);
		load_error_hint(es->errors, d, "use fewer anchors, and put 'services' last");
		events_stop(es);
		return;
	}
	es->now.tape = (uint32_t)es->tape.len;
	vec_push(&es->tape, (struct taped){
		.kind = (uint8_t)ev->kind, .plain = ev->plain, .line = ev->pos.line, .col = ev->pos.col,
		.width = ev->pos.width,
		.text = text, .len = ev->len,
	});
}

/* Appends the text of the current event, with a NUL, and returns its offset. */
static uint32_t store_text(struct events *es)
{
	size_t at = es->tape_text.len, len = es->now.len + 1u;

	if (es->now.kind != EVENT_SCALAR)
		return 0;
	vec_reserve(&es->tape_text, at + len);
	memcpy(es->tape_text.at + at, es->now.text, len);
	es->tape_text.len = at + len;
	return (uint32_t)at;
}

static void begin_recording(struct events *es, uint32_t anchor, uint32_t outer,
                            struct expanded_size before)
{
	vec_push(&es->recordings, (struct tape_recording){
		.anchor = anchor, .start = es->now.tape, .outer = outer, .deepest = es->depth,
		.before = before,
	});
}

static void end_recordings_of_node(struct events *es)
{
	while (es->recordings.len && es->recordings.at[es->recordings.len - 1].outer == es->depth) {
		struct tape_recording r = es->recordings.at[--es->recordings.len];
		struct expanded_size now = es->budget->read;
		struct tape_range range = {r.start, (uint32_t)es->tape.len,
		                           {now.nodes - r.before.nodes, now.bytes - r.before.bytes}};
		if (es->recordings.len && es->recordings.at[es->recordings.len - 1].deepest < r.deepest)
			es->recordings.at[es->recordings.len - 1].deepest = r.deepest;
		if (r.anchor == NO_ANCHOR)
			es->stored = range;
		else
			es->anchors.at[r.anchor] = (struct anchor){range, r.deepest - r.outer, true};
	}
}

/* ---- anchors ---- */

static uint32_t new_anchor(struct events *es, const char *name)
{
	str_id id = str_intern(es->anchor_names, name, strlen(name));
	uint32_t number = (uint32_t)es->anchors.len;

	vec_push(&es->anchors, (struct anchor){0});
	while (es->latest.len <= id)
		vec_push(&es->latest, NO_ANCHOR);
	es->latest.at[id] = number;
	return number;
}

static void report_unknown_anchor(struct events *es, const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);

	for (str_id id = 1; id < es->latest.len && load_may_suggest(es->errors, 1); id++)
		if (es->latest.at[id] != NO_ANCHOR)
			did_you_mean_offer(&s, str_text(es->anchor_names, id));
	struct diag *d = load_error(es->errors, UNKNOWN_ANCHOR, es->now.pos, MSG_UNDEFINED_ALIAS,
	                            load_shown_text(es->errors, name));
	if (s.best)
		load_error_suggest(es->errors, d, &s);
	else
		load_error_hint(es->errors, d, "put quotes around text that begins with '*'");
}

/* An alias counts as much as the node that it refers to. */
static void handle_alias(struct events *es)
{
	const char *name = es->now.text;
	str_id id = str_find(es->anchor_names, name, strlen(name));
	uint32_t number = id && id < es->latest.len ? es->latest.at[id] : NO_ANCHOR;

	if (number == NO_ANCHOR) {
		report_unknown_anchor(es, name);
		events_stop(es);
		return;
	}
	const struct anchor *a = &es->anchors.at[number];
	if (!a->complete) {
		load_error(es->errors, RECURSIVE_ALIAS, es->now.pos, MSG_RECURSIVE_ALIAS,
		           load_shown_text(es->errors, name));
		events_stop(es);
		return;
	}
	if (!check_depth(es, es->depth + a->depth) ||
	    !events_repeat(es, 1, a->range.amount, es->now.pos))
		return;
	if (es->recordings.len) {
		struct tape_recording *r = &es->recordings.at[es->recordings.len - 1];
		r->deepest = MAX(r->deepest, es->depth + a->depth);
		store_event(es, number);
	}
	es->now.tape = number;
	end_recordings_of_node(es);
}

/* ---- reading new events ---- */

/* Counts a scalar, or the start of a list or mapping, and stores it on the tape if needed. */
static void begin_node(struct events *es)
{
	bool scalar = es->now.kind == EVENT_SCALAR, anchored = es->now.anchor;
	uint32_t outer = es->depth;
	struct expanded_size before = es->budget->read;

	if (es->now.len > MAX_SCALAR_BYTES) {
		yaml_report_too_long(es->errors, es->now.pos);
		events_stop(es);
		return;
	}
	es->budget->read.nodes++;
	es->budget->read.bytes += es->now.len;
	if (es->budget->read.nodes > MAX_NODES && !check_total(es, es->now.pos))
		return;
	es->depth += !scalar;
	if (!check_depth(es, es->depth))
		return;
	if (!anchored && !es->recordings.len)
		return;
	store_event(es, store_text(es));
	if (anchored)
		begin_recording(es, new_anchor(es, es->now.anchor), outer, before);
	else if (es->recordings.at[es->recordings.len - 1].deepest < es->depth)
		es->recordings.at[es->recordings.len - 1].deepest = es->depth;
	if (scalar)
		end_recordings_of_node(es);
}

/* Accepts further documents only if they are empty, as after a trailing `---`. */
static void begin_document(struct events *es)
{
	if (!es->documents++)
		return;
	const struct node_event *content = yaml_reader_next(es->reader);

	if (content && content->kind == EVENT_SCALAR && content->plain && !content->len)
		return;
	load_error(es->errors, SEVERAL_DOCUMENTS, es->now.pos, MSG_SECOND_DOCUMENT);
	events_stop(es);
}

static void read_event(struct events *es)
{
	do {
		const struct node_event *next = yaml_reader_next(es->reader);

		if (!next && es->now.kind == EVENT_END)
			return;
		if (!next) {
			yaml_report_reader_problem(es->errors, es->source, es->reader, es->now.pos);
			events_stop(es);
			return;
		}
		es->now = *next;
		es->now.tape = NO_TAPE;
		switch (next->kind) {
		case EVENT_SCALAR:
		case EVENT_LIST:
		case EVENT_MAPPING:
			begin_node(es);
			break;
		case EVENT_LIST_END:
		case EVENT_MAPPING_END:
			es->depth--;
			if (es->recordings.len) {
				store_event(es, 0);
				end_recordings_of_node(es);
			}
			break;
		case EVENT_ALIAS:
			handle_alias(es);
			break;
		case EVENT_DOCUMENT:
			begin_document(es);
			break;
		default:
			break;
		}
	} while (es->now.kind == EVENT_DOCUMENT || es->now.kind == EVENT_OTHER);
}

/* ---- replaying ---- */

static void begin_replay(struct events *es, struct tape_range range, bool resumes)
{
	vec_push(&es->replays, (struct replay){.at = range.start, .end = range.end, .resumes = resumes,
	                                       .saved = es->now});
}

void events_next(struct events *es)
{
	while (es->now.kind != EVENT_STOP) {
		struct replay *r = es->replays.len ? &es->replays.at[es->replays.len - 1] : NULL;
		if (!r) {
			read_event(es);
		} else if (r->at < r->end) {
			const struct taped *t = &es->tape.at[r->at];
			es->now = (struct node_event){
				.kind = t->kind, .plain = t->plain, .replayed = true,
				.text = t->kind == EVENT_SCALAR ? es->tape_text.at + t->text : NULL, .len = t->len,
				.tape = t->kind == EVENT_ALIAS ? t->text : r->at,
				.pos = {t->line, t->col, t->width, es->source->file},
			};
			r->at++;
		} else {
			es->replays.len--;
			if (!r->resumes)
				continue;
			es->now = r->saved;
			return;
		}
		if (es->now.kind != EVENT_ALIAS)
			return;
		begin_replay(es, es->anchors.at[es->now.tape].range, false);
	}
}

void events_replay(struct events *es, struct tape_range range)
{
	if (es->now.kind == EVENT_STOP)
		return;
	begin_replay(es, range, true);
	events_next(es);
}

static struct tape_range skip_replayed(struct events *es)
{
	struct tape_range range = {es->now.tape, es->now.tape, {0, 0}};
	uint32_t depth = 0;

	do {
		const struct taped *t = &es->tape.at[range.end++];
		bool opens = t->kind == EVENT_LIST || t->kind == EVENT_MAPPING;
		bool closes = t->kind == EVENT_LIST_END || t->kind == EVENT_MAPPING_END;
		depth += opens;
		depth -= closes;
		struct expanded_size own = {!closes, t->len};
		const struct expanded_size *amount =
			t->kind == EVENT_ALIAS ? &es->anchors.at[t->text].range.amount : &own;
		range.amount.nodes += amount->nodes;
		range.amount.bytes += amount->bytes;
	} while (depth);

	es->replays.at[es->replays.len - 1].at = range.end;
	events_next(es);
	return range;
}

static bool opens_node(enum node_event_kind kind)
{
	return kind == EVENT_LIST || kind == EVENT_MAPPING;
}

void events_skip(struct events *es)
{
	if (es->now.kind == EVENT_STOP)
		return;
	if (es->now.replayed) {
		skip_replayed(es);
		return;
	}
	uint32_t outer = es->depth - opens_node(es->now.kind);
	while (es->depth > outer && es->now.kind != EVENT_STOP)
		read_event(es);
	events_next(es);
}

struct tape_range events_store(struct events *es)
{
	if (es->now.kind == EVENT_STOP)
		return (struct tape_range){0};
	if (es->now.replayed)
		return skip_replayed(es);
	if (es->now.tape == NO_TAPE)
		store_event(es, store_text(es));
	if (!opens_node(es->now.kind)) {
		struct tape_range range = {es->now.tape, es->now.tape + 1, {1, es->now.len}};
		events_next(es);
		return range;
	}
	size_t others = es->recordings.len;
	begin_recording(es, NO_ANCHOR, es->depth - 1,
	                (struct expanded_size){es->budget->read.nodes - 1, es->budget->read.bytes});
	while (es->recordings.len > others && es->now.kind != EVENT_STOP)
		read_event(es);
	struct tape_range range = es->stored;
	events_next(es);
	return es->now.kind == EVENT_STOP ? (struct tape_range){0} : range;
}

/* ---- life ---- */

void events_init(struct events *es, struct load_errors *errors, const struct source *source,
                 struct load_budget *budget)
{
	*es = (struct events){.errors = errors, .source = source, .reader = yaml_reader_new(source),
	                      .budget = budget,
	                      .anchor_names = strings_new()};
	budget->text += source->len;
	es->now.kind = EVENT_OTHER;
	events_next(es);
}

void events_release(struct events *es)
{
	yaml_reader_free(es->reader);
	strings_free(es->anchor_names);
	vec_free(&es->tape);
	vec_free(&es->tape_text);
	vec_free(&es->anchors);
	vec_free(&es->recordings);
	vec_free(&es->replays);
	vec_free(&es->latest);
}

void events_close_reader(struct events *es)
{
	yaml_reader_free(es->reader);
	es->reader = NULL;
}

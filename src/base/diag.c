/* diag - a list of messages */
#include "base/diag.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/sort.h"
#include "base/text.h"

static const char *const severity_names[] = {
	[SEVERITY_NOTE] = "note", [SEVERITY_WARNING] = "warning", [SEVERITY_ERROR] = "error",
};

const char *severity_name(enum severity s)
{
	return severity_names[s];
}

void diag_append(struct diag_list *dl, const struct diag_list *from, size_t first)
{
	for (size_t i = first; i < from->all.len; i++) {
		vec_push(&dl->all, from->all.at[i]);
		diag_count(dl, from->all.at[i].severity);
	}
}

static const char *clean_copy(struct diag_list *dl, const struct strbuf *text)
{
	sb_clear(&dl->clean);
	sb_add_clean(&dl->clean, sb_text(text), text->len);
	return arena_strndup(&dl->arena, sb_text(&dl->clean), dl->clean.len);
}

/* Returns a formatted text without control characters, in the list's arena. */
__attribute__((format(printf, 2, 0)))
static const char *clean_message(struct diag_list *dl, const char *fmt, va_list ap)
{
	sb_clear(&dl->raw);
	sb_vaddf(&dl->raw, fmt, ap);
	return clean_copy(dl, &dl->raw);
}

/* Drops the last message that is less severe. Returns false if there is none. */
static bool drop_less_severe(struct diag_list *dl, enum severity severity)
{
	size_t i = dl->all.len;

	while (i && dl->all.at[i - 1].severity >= severity)
		i--;
	if (!i)
		return false;
	memmove(&dl->all.at[i - 1], &dl->all.at[i], (dl->all.len - i) * sizeof(*dl->all.at));
	dl->all.len--;
	dl->dropped++;
	return true;
}

struct diag *diag_add_text(struct diag_list *dl, const char *code, enum severity severity,
                           struct src_pos pos, const struct strbuf *text)
{
	diag_count(dl, severity);
	if (dl->cap && dl->all.len >= dl->cap && !drop_less_severe(dl, severity)) {
		dl->dropped++;
		dl->scratch = (struct diag){.code = code, .severity = severity, .pos = pos,
		                            .message = ""};
		return &dl->scratch;
	}
	vec_push(&dl->all, (struct diag){.code = code, .severity = severity, .pos = pos,
	                                 .message = clean_copy(dl, text)});
	return &dl->all.at[dl->all.len - 1];
}

struct diag *diag_vadd(struct diag_list *dl, const char *code, enum severity severity,
                       struct src_pos pos, const char *fmt, va_list ap)
{
	const char *released = message_identity(fmt);
	va_list again;

	va_copy(again, ap);
	sb_clear(&dl->raw);
	sb_vaddf(&dl->raw, fmt, ap);
	struct diag *d = diag_add_text(dl, code, severity, pos, &dl->raw);
	if (released != fmt && d != &dl->scratch)
		d->identity = clean_message(dl, released, again);
	else if ((released = message_identity(sb_text(&dl->raw))) != sb_text(&dl->raw))
		diag_identity(dl, d, "%s", released);
	va_end(again);
	return d;
}

struct diag *diag_add(struct diag_list *dl, const char *code, enum severity severity,
                      struct src_pos pos, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	struct diag *d = diag_vadd(dl, code, severity, pos, fmt, ap);
	va_end(ap);
	return d;
}

void diag_hint(struct diag_list *dl, struct diag *d, const char *fmt, ...)
{
	va_list ap;

	if (d == &dl->scratch)
		return;
	va_start(ap, fmt);
	d->hint = clean_message(dl, fmt, ap);
	va_end(ap);
}

void diag_identity(struct diag_list *dl, struct diag *d, const char *fmt, ...)
{
	va_list ap;

	if (d == &dl->scratch)
		return;
	va_start(ap, fmt);
	d->identity = clean_message(dl, fmt, ap);
	va_end(ap);
}

/* Compares pointers into an array, so that equal messages keep their order. */
static int compare_diags(const void *a, const void *b)
{
	const struct diag *x = *(const struct diag *const *)a, *y = *(const struct diag *const *)b;
	uint64_t x_line = (uint64_t)x->pos.file << 32 | x->pos.line;
	uint64_t y_line = (uint64_t)y->pos.file << 32 | y->pos.line;

	if (x_line != y_line)
		return x_line < y_line ? -1 : 1;
	if (x->pos.col != y->pos.col)
		return x->pos.col < y->pos.col ? -1 : 1;
	int order = x->code == y->code ? 0 : strcmp(x->code, y->code);
	return order ? order : (x > y) - (x < y);
}

void diag_sort(struct diag_list *dl)
{
	struct diag *all = dl->all.at;
	CLEANUP(free_pointer) const struct diag **order = xcalloc(dl->all.len + 1, sizeof(*order));

	for (size_t i = 0; i < dl->all.len; i++)
		order[i] = &all[i];
	sort_stable(order, dl->all.len, sizeof(*order), compare_diags);
	/* messages are large, so each moves to its place, along the cycles of the permutation */
	for (size_t i = 0; i < dl->all.len; i++) {
		struct diag first = all[i];
		size_t to = i;

		for (const struct diag *from; (from = order[to]) != &all[i]; to = (size_t)(from - all)) {
			all[to] = *from;
			order[to] = &all[to];
		}
		all[to] = first;
		order[to] = &all[to];
	}
}

void diag_limit(struct diag_list *dl, size_t cap)
{
	dl->cap = cap;
	if (!cap || dl->all.len <= cap)
		return;
	size_t left[SEVERITY_ERROR + 1] = {0}, room = cap, kept = 0;
	for (size_t i = 0; i < dl->all.len; i++)
		left[dl->all.at[i].severity]++;
	for (int severity = SEVERITY_ERROR; severity >= 0; severity--) {
		left[severity] = left[severity] < room ? left[severity] : room;
		room -= left[severity];
	}
	for (size_t i = 0; i < dl->all.len; i++)
		if (left[dl->all.at[i].severity]) {
			left[dl->all.at[i].severity]--;
			dl->all.at[kept++] = dl->all.at[i];
		}
	dl->dropped += dl->all.len - cap;
	dl->all.len = cap;
}

void diag_release(struct diag_list *dl)
{
	arena_release(&dl->arena);
	free_all(dl->all.at, dl->raw.text, dl->clean.text);
	*dl = (struct diag_list){.cap = dl->cap};
}

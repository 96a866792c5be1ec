/* diag - a list of messages */
#include "base/diag.h"

#include <stdarg.h>
#include <string.h>

#include "base/messages.h"
#include "base/table.h"
#include "base/text.h"

static const char *const severity_names[] = {
	[SEVERITY_NOTE] = "note", [SEVERITY_WARNING] = "warning", [SEVERITY_ERROR] = "error",
};

const char *severity_name(enum severity s)
{
	return severity_names[s];
}

static struct diag *store_diag(struct diag_list *dl, const struct diag *d)
{
	struct diag *stored = arena_copy(&dl->arena, d, sizeof(*d));

	vec_push(&dl->all, stored);
	return stored;
}

void diag_add_copy(struct diag_list *dl, const struct diag *d)
{
	store_diag(dl, d);
	diag_count(dl, d->severity);
}

void diag_append(struct diag_list *dl, const struct diag_list *from, size_t first)
{
	for (size_t i = first; i < from->all.len; i++)
		diag_add_copy(dl, from->all.at[i]);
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

	while (i && dl->all.at[i - 1]->severity >= severity)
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
	return store_diag(
		dl, &(struct diag){
				.code = code, .severity = severity, .pos = pos, .message = clean_copy(dl, text)});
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

void diag_add_detail(struct arena *a, struct diag *d, const char *text)
{
	CLEANUP(vec_release) VEC(const char *) details = {0};

	for (const char **old = d->details; old && *old; old++)
		vec_push(&details, *old);
	vec_push(&details, TEXT(a, sb_add_clean, text, strlen(text)));
	vec_push(&details, NULL);
	d->details = ARENA_COPY(a, &details);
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

int diag_compare(const struct diag *x, const struct diag *y)
{
	uint64_t x_line = (uint64_t)x->pos.file << 32 | x->pos.line;
	uint64_t y_line = (uint64_t)y->pos.file << 32 | y->pos.line;

	if (x_line != y_line)
		return x_line < y_line ? -1 : 1;
	if (x->pos.col != y->pos.col)
		return x->pos.col < y->pos.col ? -1 : 1;
	return x->code == y->code ? 0 : strcmp(x->code, y->code);
}

static int compare_diags(const void *a, const void *b)
{
	return diag_compare(*(struct diag *const *)a, *(struct diag *const *)b);
}

void diag_sort(struct diag_list *dl)
{
	vec_sort(&dl->all, compare_diags);
}

void diag_limit(struct diag_list *dl, size_t cap)
{
	dl->cap = cap;
	if (!cap || dl->all.len <= cap)
		return;
	size_t left[SEVERITY_ERROR + 1] = {0}, room = cap, kept = 0;
	for (size_t i = 0; i < dl->all.len; i++)
		left[dl->all.at[i]->severity]++;
	for (int severity = SEVERITY_ERROR; severity >= 0; severity--) {
		left[severity] = left[severity] < room ? left[severity] : room;
		room -= left[severity];
	}
	for (size_t i = 0; i < dl->all.len; i++)
		if (left[dl->all.at[i]->severity]) {
			left[dl->all.at[i]->severity]--;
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

void diag_set_add(struct table *set, const struct diag *d)
{
	table_find_or_add(set, (uintptr_t)d, 0);
}

bool diag_set_has(const struct table *set, const struct diag *d)
{
	return table_first(set, (uintptr_t)d) != TABLE_END;
}

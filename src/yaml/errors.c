/* errors - reports errors in the user's file, each only once */
#include "yaml/errors.h"

#include <stdarg.h>

#include "base/mem.h"
#include "base/messages.h"
#include "base/strbuf.h"
#include "base/text.h"
#include "yaml/codes.h"

#define SHOWN_CELLS 60              /* maximum width of a name in a message */
#define MAX_COMPARISONS 20000000u   /* takes a few seconds */

static bool is_repeated(struct load_errors *f, enum load_code code, struct src_pos pos)
{
	uint64_t key = hash_mix(hash_pair(pos.line, pos.col)) ^ (uint64_t)code ^
	               (uint64_t)pos.file << 32;
	return !table_add_new(&f->reported, key);
}

static bool is_full(const struct load_errors *f)
{
	return f->diags->cap && f->diags->errors > f->diags->cap;
}

/* Returns whether an error may be caused by a part that couldn't be read. */
static bool is_consequence(const struct load_errors *f, enum load_code code)
{
	switch (code) {
	case UNKNOWN_DOMAIN: case BELOW_LEVELS:
	case UNKNOWN_PARAMETER: case UNKNOWN_NEED: case NO_SHARDS: case BAD_SCENARIO: case BAD_LESSON:
		return f->incomplete;
	case UNKNOWN_LEVEL:
		return f->incomplete && !f->has_all_levels;
	case UNKNOWN_SYSTEM:
		return f->incomplete && f->has_own_systems;
	default:
		return false;
	}
}

struct diag *load_error(struct load_errors *f, enum load_code code, struct src_pos pos,
                        const char *fmt, ...)
{
	va_list ap;

	f->count++;
	f->unknown_words += code == UNKNOWN_KEY || code == UNKNOWN_SYSTEM;
	if (f->broken.line && f->broken.file == pos.file)
		return &f->diags->scratch;
	if (is_full(f))
		diag_error(f->diags, load_codes[code].code, pos, "%s", "");
	if (is_full(f) || is_repeated(f, code, pos))
		return &f->diags->scratch;
	va_start(ap, fmt);
	struct diag *d = diag_vadd(is_consequence(f, code) ? &f->hidden : f->diags,
	                           load_codes[code].code, SEVERITY_ERROR, pos, fmt, ap);
	va_end(ap);
	return d;
}

void load_error_suggest(struct load_errors *f, struct diag *d, const struct did_you_mean *s)
{
	CLEANUP(sb_release) struct strbuf close = {0};

	sb_add_close(&close, s);
	if (s->best)
		load_error_hint(f, d, "did you mean %s?", sb_text(&close));
}

struct diag *load_error_at(const struct load_errors *f, struct src_pos pos)
{
	DIAG_EACH(d, f->diags)
		if (pos_equal(d->pos, pos))
			return d;
	return NULL;
}

void load_error_remove(struct load_errors *f, const struct diag *d)
{
	DIAG_REMOVE(other, f->diags, other == d);
}

static bool is_in_list(const struct diag_list *dl, const struct diag *wanted)
{
	DIAG_EACH(d, dl)
		if (d == wanted)
			return true;
	return false;
}

void load_error_only(struct load_errors *f, const struct diag *only)
{
	if (!is_in_list(f->diags, only))
		return; /* it wasn't stored because of the limit */
	f->broken = only->pos;
	DIAG_REMOVE(d, f->diags, d != only && d->pos.file == only->pos.file);
}

const char *load_shown_name(struct load_errors *f, const char *text, size_t len)
{
	if (is_full(f))
		return "";
	CLEANUP(sb_release) struct strbuf clean = {0};
	size_t most = SHOWN_CELLS * 4; /* maximum length of a code point in bytes */
	sb_add_clean(&clean, text, len < most ? len : most);
	size_t fit = text_fit(sb_text(&clean), SHOWN_CELLS);
	bool cut = fit < clean.len || len > most;
	return arena_printf(&f->arena, "%.*s%s", (int)fit, sb_text(&clean), cut ? "\xe2\x80\xa6" : "");
}

bool load_may_suggest(struct load_errors *f, size_t candidates)
{
	f->comparisons += candidates;
	return f->comparisons <= MAX_COMPARISONS && !is_full(f);
}

void load_errors_finish(struct load_errors *f)
{
	if (f->diags->errors > f->errors_before)
		return;
	DIAG_EACH(from, &f->hidden) {
		struct diag *d = diag_error(f->diags, from->code, from->pos, "%s", from->message);

		d->hint = from->hint; /* in `diags` already */
		d->also = from->also;
		d->also_message = from->also_message;
	}
	const struct src_pos start = {.line = 1, .col = 1};
	if (f->diags->errors == f->errors_before)
		diag_error(f->diags, load_codes[YAML_SYNTAX].code, start, MSG_NO_REASON);
}

void load_error_also(struct diag *d, struct src_pos also, const char *message)
{
	d->also = also;
	d->also_message = message;
}

void load_errors_release(struct load_errors *f)
{
	diag_release(&f->hidden);
	table_release(&f->reported);
	arena_release(&f->arena);
}

/* unknowns - collects the doubts and notes that readers and the steps of an import raise */
#include <string.h>

#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

/* ---- doubts ---- */

static bool is_same_text(const char *a, const char *b)
{
	return a == b || (a && b && !strcmp(a, b));
}

static struct found_doubt *find_doubt(struct inventory *inv, const struct found_doubt *like)
{
	VEC_EACH(d, &inv->doubts)
		if (d->form == like->form && d->kind == like->kind && is_same_text(d->key, like->key) &&
		    is_same_text(d->value, like->value))
			return d;
	return NULL;
}

struct found_doubt *add_doubt(struct inventory *inv, struct found_doubt doubt)
{
	struct found_doubt *known = find_doubt(inv, &doubt);

	if (!known) {
		doubt.order = inv->work->raised++;
		vec_push(&inv->doubts, doubt);
		known = &inv->doubts.at[inv->doubts.len - 1];
	}
	known->n++;
	return known;
}

/* Only the first occurrence is located, because there can be one in each of a million rows. */
static struct found_doubt *add_doubt_at(struct reader *r, struct slice where,
                                        struct found_doubt doubt)
{
	doubt.kind = r->kind;
	doubt.kind_bit = r->inv->work->sources.at[r->source].kind_bit;
	doubt.file = r->file;
	struct found_doubt *d = add_doubt(r->inv, doubt);

	if (d->n == 1)
		d->pos = locate_text(&r->locator, where);
	return d;
}

struct found_doubt *inv_doubt(struct reader *r, struct slice where, const struct doubt_form *form)
{
	return add_doubt_at(r, where, (struct found_doubt){.form = form});
}

struct found_doubt *inv_doubt_once(struct reader *r, struct slice where,
                                   const struct doubt_form *form, struct slice detail)
{
	struct found_doubt *d = inv_doubt(r, where, arena_copy(&r->inv->arena, form, sizeof(*form)));

	d->detail = arena_strndup(&r->inv->arena, detail.at, detail.len);
	return d;
}

#define LONGEST_DETAIL 60u /* bytes */

void inv_add_detail(struct reader *r, struct found_doubt *d, struct slice detail)
{
	size_t len = detail.len < LONGEST_DETAIL ? detail.len : LONGEST_DETAIL;

	if (!d->detail)
		d->detail = arena_strndup(&r->inv->arena, len ? detail.at : "", len);
}

struct found_doubt *inv_doubt_machine(struct reader *r, struct slice where,
                                      const struct doubt_form *form, uint32_t machine)
{
	struct found_doubt *d = inv_doubt(r, where, form);

	if (!d->machines.len || d->machines.at[d->machines.len - 1] != machine)
		vec_push(&d->machines, machine);
	if (form->reading == READING_STATE)
		r->inv->machines.at[machine].flags |= form->starts_down ? FOUND_SUSPECT : FOUND_UNCLEAR;
	return d;
}

void inv_doubt_seen_machine(struct reader *r, const struct doubt_form *form, uint32_t machine)
{
	struct found_doubt *d = inv_doubt_machine(r, (struct slice){0}, form, machine);

	if (d->n == 1)
		d->pos = r->inv->machines.at[machine].pos;
}

struct found_doubt *inv_doubt_value(struct reader *r, struct slice where,
                                    const struct doubt_form *form, uint32_t service,
                                    const char *key, const char *value)
{
	struct found_doubt *d =
		add_doubt_at(r, where, (struct found_doubt){.form = form, .key = key, .value = value});

	vec_push(&d->services, service);
	return d;
}

void release_doubt(struct found_doubt *d)
{
	vec_free(&d->machines);
	vec_free(&d->services);
}

void inv_settle(struct reader *r, const struct doubt_form *form)
{
	REMOVE_DOUBTS(d, r->inv, d->form == form && d->kind == r->kind);
}

void inventory_settle_value(struct inventory *inv, uint32_t service, const char *key)
{
	VEC_EACH(d, &inv->doubts)
		if (is_same_text(d->key, key))
			VEC_KEEP(other, &d->services, *other != service);
	REMOVE_DOUBTS(d, inv, d->key && !d->services.len);
}

/* ---- notes ---- */

/* Returns the form of a note about something that was skipped. Each text has one. */
static const struct doubt_form *form_of_skipped(struct inventory *inv, const char *text)
{
	const struct doubt_form form = {.id = "skipped", .reading = READING_NONE, .text = text};

	return arena_copy(&inv->arena, &form, sizeof(form));
}

/* Counts a message again. Returns false, and does nothing, if it was not counted before. */
static bool recount_note(struct inventory *inv, const char *text)
{
	VEC_EACH(note, &inv->work->notes) {
		if (is_same_text(note->text, text)) {
			note->n++;
			return true;
		}
	}
	VEC_EACH(d, &inv->doubts) {
		if (is_same_text(d->form->text, text)) {
			d->n++;
			return true;
		}
	}
	return false;
}

static void add_note(struct inventory *inv, const struct kind *kind, struct src_pos pos,
                     const char *code, const char *text)
{
	if (!strcmp(code, NOTE_GUESSED))
		vec_push(&inv->work->notes, (struct counted_note){text, 1, pos, inv->work->raised++});
	else
		add_doubt(inv, (struct found_doubt){
			.form = form_of_skipped(inv, text), .kind = kind, .pos = pos,
		});
}

void count_note_at(struct inventory *inv, struct src_pos pos, const char *code, const char *text)
{
	if (!recount_note(inv, text))
		add_note(inv, NULL, pos, code, text);
}

void count_shard_note(struct inventory *inv, const struct found_shard *g, const char *code,
                      const char *text)
{
	if (!recount_note(inv, text))
		add_note(inv, inv->work->service_kinds.at[g->service], position_of_shard(inv, g), code,
		         text);
}

void count_note(struct reader *r, struct slice where, const char *code, const char *text)
{
	if (!recount_note(r->inv, text))
		add_note(r->inv, r->kind, locate_text(&r->locator, where), code, text);
}

void withdraw_note(struct reader *r, const char *text)
{
	VEC_KEEP(note, &r->inv->work->notes, strcmp(note->text, text) != 0);
	REMOVE_DOUBTS(d, r->inv, !strcmp(d->form->text, text));
}

/* unknowns - collects the unknowns and notes that readers and the steps of an import raise */
#include <string.h>

#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

/* ---- unknowns ---- */

static bool is_same_text(const char *a, const char *b)
{
	return a == b || (a && b && !strcmp(a, b));
}

static struct found_unknown *find_unknown(struct inventory *inv, const struct found_unknown *like)
{
	VEC_EACH(u, &inv->unknowns)
		if (u->form == like->form && u->kind == like->kind && is_same_text(u->key, like->key) &&
		    is_same_text(u->value, like->value))
			return u;
	return NULL;
}

struct found_unknown *add_unknown(struct inventory *inv, struct found_unknown unknown)
{
	struct found_unknown *known = find_unknown(inv, &unknown);

	if (!known) {
		unknown.order = inv->work->raised++;
		vec_push(&inv->unknowns, unknown);
		known = &inv->unknowns.at[inv->unknowns.len - 1];
	}
	known->n++;
	return known;
}

/* Only the first occurrence is located, because there can be one in each of a million rows. */
static struct found_unknown *add_unknown_at(struct reader *r, struct slice where,
                                            struct found_unknown unknown)
{
	unknown.kind = r->kind;
	unknown.kind_bit = r->inv->work->sources.at[r->source].kind_bit;
	unknown.file = r->file;
	struct found_unknown *u = add_unknown(r->inv, unknown);

	if (u->n == 1)
		u->pos = locate_text(&r->locator, where);
	return u;
}

struct found_unknown *inv_add_unknown(struct reader *r, struct slice where,
                                      const struct unknown_form *form)
{
	return add_unknown_at(r, where, (struct found_unknown){.form = form});
}

struct found_unknown *inv_add_unknown_once(struct reader *r, struct slice where,
                                           const struct unknown_form *form, struct slice detail)
{
	struct found_unknown *u = inv_add_unknown(r, where,
	                                          arena_copy(&r->inv->arena, form, sizeof(*form)));

	u->detail = arena_strndup(&r->inv->arena, detail.at, detail.len);
	return u;
}

#define LONGEST_DETAIL 60u /* bytes */

void inv_add_detail(struct reader *r, struct found_unknown *u, struct slice detail)
{
	size_t len = detail.len < LONGEST_DETAIL ? detail.len : LONGEST_DETAIL;

	if (!u->detail)
		u->detail = arena_strndup(&r->inv->arena, len ? detail.at : "", len);
}

struct found_unknown *inv_unknown_add_machine(struct reader *r, struct slice where,
                                              const struct unknown_form *form, uint32_t machine)
{
	struct found_unknown *u = inv_add_unknown(r, where, form);

	if (!u->machines.len || u->machines.at[u->machines.len - 1] != machine)
		vec_push(&u->machines, machine);
	if (form_changes(form) == CHANGES_STATES)
		r->inv->machines.at[machine].flags |= form->starts_down ? FOUND_SUSPECT : FOUND_UNCLEAR;
	return u;
}

void inv_unknown_add_seen_machine(struct reader *r, const struct unknown_form *form,
                                  uint32_t machine)
{
	struct found_unknown *u = inv_unknown_add_machine(r, (struct slice){0}, form, machine);

	if (u->n == 1)
		u->pos = r->inv->machines.at[machine].pos;
}

struct found_unknown *inv_add_unknown_value(struct reader *r, struct slice where,
                                            const struct unknown_form *form, uint32_t service,
                                            const char *key, const char *value)
{
	struct found_unknown *u =
		add_unknown_at(r, where, (struct found_unknown){.form = form, .key = key, .value = value});

	vec_push(&u->services, service);
	return u;
}

void release_unknown(struct found_unknown *u)
{
	vec_free(&u->machines);
	vec_free(&u->services);
}

void inv_settle(struct reader *r, const struct unknown_form *form)
{
	REMOVE_UNKNOWNS(d, r->inv, d->form == form && d->kind == r->kind);
}

void inventory_settle_value(struct inventory *inv, uint32_t service, const char *key)
{
	VEC_EACH(u, &inv->unknowns)
		if (is_same_text(u->key, key))
			VEC_KEEP(other, &u->services, *other != service);
	REMOVE_UNKNOWNS(u, inv, u->key && !u->services.len);
}

/* ---- notes ---- */

/* Returns the form of a note about something that was skipped. Each text has one. */
static const struct unknown_form *form_of_skipped(struct inventory *inv, const char *text)
{
	const struct unknown_form form = {
		.id = "skipped", .interpretation = INTERPRET_NONE, .text = text};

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
	VEC_EACH(u, &inv->unknowns) {
		if (is_same_text(u->form->text, text)) {
			u->n++;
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
		add_unknown(inv, (struct found_unknown){
			.form = form_of_skipped(inv, text), .kind = kind, .pos = pos,
		});
}

void count_note_at(struct inventory *inv, struct src_pos pos, const char *code, const char *text)
{
	if (!recount_note(inv, text))
		add_note(inv, NULL, pos, code, text);
}

void count_shard_note(struct inventory *inv, const struct found_shard *shard, const char *code,
                      const char *text)
{
	if (!recount_note(inv, text))
		add_note(inv, inv->work->service_kinds.at[shard->service], position_of_shard(inv, shard),
		         code, text);
}

void count_note(struct reader *r, struct slice where, const char *code, const char *text)
{
	if (!recount_note(r->inv, text))
		add_note(r->inv, r->kind, locate_text(&r->locator, where), code, text);
}

void withdraw_note(struct reader *r, const char *text)
{
	VEC_KEEP(note, &r->inv->work->notes, strcmp(note->text, text) != 0);
	REMOVE_UNKNOWNS(d, r->inv, !strcmp(d->form->text, text));
}

/* finish_unknowns - gives doubts their machines, IDs and texts, and reports them as findings */
#include <inttypes.h>
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/path.h"
#include "base/prose.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

#define MAX_NAMED 3u /* machines in a text */

/* ---- machines and services ---- */

static int compare_domains(const void *a, const void *b, void *inventory)
{
	const struct found_machine *machines = ((const struct inventory *)inventory)->machines.at;
	uint32_t x = machines[*(const uint32_t *)a].domain, y = machines[*(const uint32_t *)b].domain;

	return (x > y) - (x < y);
}

/*
 * Marks the machines that the exports of a kind name, and the others on their hosts. If they name
 * one that is no known machine, it can be any.
 */
static void mark_machines_of_kind(const struct inventory *inv, const struct kind *kind, bool *ret)
{
	CLEANUP(table_release) struct table hosts = {0};
	bool has_stranger = false;

	VEC_EACH(entry, &inv->work->named_machines) {
		const char *host = inv->machines.at[entry->machine].host;

		if (inv->work->sources.at[entry->source].kind != kind)
			continue;
		ret[entry->machine] = true;
		has_stranger |= (inv->machines.at[entry->machine].flags & FOUND_FORGOTTEN) != 0;
		if (host)
			table_find_or_add(&hosts, hash_text(0, host), 0);
	}
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const char *host = inv->machines.at[i].host;

		ret[i] |= has_stranger || (host && table_first(&hosts, hash_text(0, host)) != TABLE_END);
	}
}

/*
 * Adds the machines that can have unseen shards of the doubt's kind: all, except for members of
 * other systems on other hosts. Adds none if that excludes none.
 */
static void add_machines_of_kind(const struct inventory *inv, struct found_doubt *d)
{
	CLEANUP(free_pointer) bool *own = xcalloc(inv->machines.len + 1, sizeof(*own));
	uint32_t kind_bit = 0, with_members = 0;
	bool excludes = false;

	mark_machines_of_kind(inv, d->kind, own);
	VEC_EACH(o, &inv->work->sources)
		kind_bit |= o->kind == d->kind ? o->kind_bit : 0;
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];

		if (m->domain == NOTHING)
			continue;
		with_members |= m->member_of;
		if (own[i] || !m->member_of)
			vec_push(&d->machines, i);
		else
			excludes = true;
	}
	/* a kind without members only has locations, and these are about all machines */
	if (!excludes || !(with_members & kind_bit))
		vec_clear(&d->machines);
}

static void finish_machines(struct inventory *inv, struct found_doubt *d)
{
	size_t kept = 0;

	VEC_KEEP(i, &d->machines, inv->machines.at[*i].domain != NOTHING);
	if (d->form->reading == READING_MORE && !d->machines.len && d->kind)
		add_machines_of_kind(inv, d);
	vec_sort_with(&d->machines, compare_domains, inv);
	VEC_EACH(i, &d->machines)
		if (!kept || d->spare || compare_domains(i, &d->machines.at[kept - 1], inv))
			d->machines.at[kept++] = *i;
	d->machines.len = kept;
}

/* Replaces services by those that they were merged into, in the order of the placement. */
static void finish_doubted_services(const struct inventory *inv, struct found_doubt *d)
{
	if (!d->services.len)
		return;
	CLEANUP(free_pointer) bool *doubted = xcalloc(inv->services.len, sizeof(*doubted));

	VEC_EACH(service, &d->services)
		doubted[inv->services.at[*service].target] = true;
	vec_clear(&d->services);
	VEC_EACH(service, &inv->service_order)
		if (doubted[*service])
			vec_push(&d->services, *service);
	if (!d->services.len) /* they aren't imported */
		d->n = 0;
	else if (d->restarts)
		d->restarts = inv->services.at[*d->services.at].name;
	if (d->form->reading == READING_MORE)
		vec_clear(&d->services);
}

/* ---- texts ---- */

static const char *machine_name(const struct inventory *inv, uint32_t machine)
{
	return inv->domains.at[inv->machines.at[machine].domain].reference;
}

static void add_machine_names(struct strbuf *sb, const struct inventory *inv,
                              const struct found_doubt *d)
{
	const char *names[MAX_NAMED];
	size_t n = d->machines.len < MAX_NAMED ? d->machines.len : MAX_NAMED;

	for (size_t i = 0; i < n; i++)
		names[i] = machine_name(inv, d->machines.at[i]);
	sb_add_names(sb, names, n, d->machines.len);
}

/* Adds the value of a placeholder such as "{file}". Returns its length, or 0 for other text. */
static size_t add_placeholder(struct strbuf *sb, const struct inventory *inv,
                              const struct found_doubt *d, struct slice rest)
{
	const char *value = NULL;

	if (slice_begins(rest, "{machines}"))
		add_machine_names(sb, inv, d);
	else if (slice_begins(rest, "{file}"))
		value = d->file ? path_file_name(d->file) : "the output";
	else if (slice_begins(rest, "{title}"))
		value = d->kind ? title_of_kind(d->kind, d->relative) : NULL;
	else if (slice_begins(rest, "{detail}"))
		value = d->detail;
	else
		return 0;
	if (value)
		sb_add_clean(sb, value, strlen(value));
	return slice_before(rest, "}").len + 1;
}

/* Adds "3 pods are on no node" for the text "[pod is|pods are] on no node". */
static void add_counted_text(struct strbuf *sb, const char *text, uint64_t n)
{
	struct slice rest = slice_of(text), part, one;

	if (slice_find(rest, "[") && !slice_find(rest, "{machines}") && !slice_begins(rest, "{"))
		sb_addf(sb, "%" PRIu64 " ", n);
	while (slice_cut(&rest, '[', &part)) {
		sb_addn(sb, part.at, part.len);
		if (!slice_cut(&rest, '|', &one) || !slice_cut(&rest, ']', &part))
			break;
		part = n == 1 ? one : part;
		sb_addn(sb, part.at, part.len);
	}
}

static const char *filled_text(struct inventory *inv, const struct found_doubt *d, const char *text)
{
	CLEANUP(sb_release) struct strbuf counted = {0};
	struct strbuf filled = {0};

	add_counted_text(&counted, text, strstr(text, "{machines}") ? d->machines.len : d->n);
	for (struct slice rest = slice_of(sb_text(&counted)); rest.len;) {
		size_t len = add_placeholder(&filled, inv, d, rest);

		if (!len)
			sb_addc(&filled, *rest.at);
		rest = slice_from(rest, len ? len : 1);
	}
	return sb_to_arena(&filled, &inv->arena);
}

/* ---- IDs ---- */

static bool is_id_taken(const struct inventory *inv, const char *id)
{
	VEC_EACH(d, &inv->doubts)
		if (d->id && !strcmp(d->id, id))
			return true;
	return false;
}

/* Returns "state-n3" for the state of one machine, or else an ID such as "netbox-pages". */
static const char *choose_id(struct inventory *inv, const struct found_doubt *d)
{
	bool is_one = d->form->reading == READING_STATE && d->machines.len == 1;
	char *own = arena_printf(&inv->arena, "%s-%s",
	                         is_one ? "state" : d->kind ? d->kind->name : "exports",
	                         is_one ? machine_name(inv, *d->machines.at) : d->form->id);

	for (char *c = own; *c; c++)
		if (!is_letter(*c) && !is_digit(*c) && !strchr("._@", *c))
			*c = '-';
	const char *id = own;

	for (unsigned n = 2; is_id_taken(inv, id); n++)
		id = arena_printf(&inv->arena, "%s-%u", own, n);
	return id;
}

/* ---- findings ---- */

static const char *code_of(const struct doubt_form *form)
{
	if (form->code)
		return form->code;
	if (form->reading == READING_NONE)
		return NOTE_SKIPPED;
	return form->reading == READING_VALUE || form->starts_down ? NOTE_GUESSED : NOTE_INCOMPLETE;
}

static struct diag *report_doubt_text(struct inventory *inv, const struct found_doubt *d,
                                const char *code, const char *message)
{
	const char *now = filled_text(inv, d, message),
			   *released = filled_text(inv, d, message_identity(message));
	enum severity severity = !strcmp(code, NOTE_INCOMPLETE) ? SEVERITY_WARNING : SEVERITY_NOTE;
	struct diag *finding = diag_add(inv->diags, code, severity, d->pos, "%s", now);

	if (strcmp(now, released) != 0)
		diag_identity(inv->diags, finding, "%s", released);
	return finding;
}

static void report_doubt(struct inventory *inv, const struct found_doubt *d)
{
	const struct doubt_form *form = d->form;

	if (form->message && !*form->message)
		return;
	struct diag *finding =
		report_doubt_text(inv, d, code_of(form), form->message ? form->message : form->text);

	if (form->message) /* it has its own advice */
		return;
	if (d->run)
		diag_hint(inv->diags, finding, "add the output of: %s", d->run);
	else if (d->fix)
		diag_hint(inv->diags, finding, "%s", d->fix);
}

static void report_doubts_and_notes(struct inventory *inv)
{
	size_t next = 0;

	VEC_EACH(note, &inv->work->notes) {
		while (next < inv->doubts.len && inv->doubts.at[next].order < note->order)
			report_doubt(inv, &inv->doubts.at[next++]);
		report_doubt_text(inv, &(struct found_doubt){.pos = note->pos, .n = note->n}, NOTE_GUESSED,
		            note->text);
	}
	while (next < inv->doubts.len)
		report_doubt(inv, &inv->doubts.at[next++]);
}

static void word_doubt(struct inventory *inv, struct found_doubt *d)
{
	d->id = choose_id(inv, d);
	d->text = filled_text(inv, d, d->form->text);
	d->fix = d->form->fix;
	if (!d->run)
		d->run = d->form->run;
	if (!d->run && !d->fix && d->form->reading == READING_STATE && d->kind)
		d->run = text_of_kind(d->kind->name, "states", NULL);
}

void finish_doubts(struct inventory *inv)
{
	VEC_EACH(d, &inv->doubts) {
		finish_machines(inv, d);
		finish_doubted_services(inv, d);
	}
	REMOVE_DOUBTS(d, inv, !d->n);
	VEC_EACH(d, &inv->doubts)
		word_doubt(inv, d);
	report_doubts_and_notes(inv);
}

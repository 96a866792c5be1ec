/* finish_unknowns - gives unknowns their machines, IDs and texts, and reports them as findings */
#include <inttypes.h>
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/path.h"
#include "base/prose.h"
#include "base/template.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

#define MAX_NAMED 3u /* machines in a text */

/* ---- machines and services ---- */

static int compare_domains(const void *a, const void *b, void *inventory)
{
	const struct found_machine *machines = ((const struct inventory *)inventory)->machines.at;
	uint32_t x = machines[*(const uint32_t *)a].domain, y = machines[*(const uint32_t *)b].domain;

	return ORDER(x, y);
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
 * Adds the machines that can have unseen shards of the unknown's kind: all, except for members of
 * other systems on other hosts. Adds none if that excludes none.
 */
static void add_machines_of_kind(const struct inventory *inv, struct found_unknown *u)
{
	CLEANUP(free_pointer) bool *own = xcalloc(inv->machines.len + 1, sizeof(*own));
	uint32_t kind_bit = 0, with_members = 0;
	bool excludes = false;

	mark_machines_of_kind(inv, u->kind, own);
	VEC_EACH(o, &inv->work->sources)
		kind_bit |= o->kind == u->kind ? o->kind_bit : 0;
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];

		if (m->domain == NOTHING)
			continue;
		with_members |= m->member_of;
		if (own[i] || !m->member_of)
			vec_push(&u->machines, i);
		else
			excludes = true;
	}
	/* a kind without members only has locations, and these are about all machines */
	if (!excludes || !(with_members & kind_bit))
		vec_clear(&u->machines);
}

static void finish_machines(struct inventory *inv, struct found_unknown *u)
{
	size_t kept = 0;

	VEC_KEEP(i, &u->machines, inv->machines.at[*i].domain != NOTHING);
	if (form_changes(u->form) == CHANGES_SHARDS && !u->machines.len && u->kind)
		add_machines_of_kind(inv, u);
	vec_sort_with(&u->machines, compare_domains, inv);
	VEC_EACH(i, &u->machines)
		if (!kept || u->spare || compare_domains(i, &u->machines.at[kept - 1], inv))
			u->machines.at[kept++] = *i;
	u->machines.len = kept;
}

/* Replaces services by those that they were merged into, in the order of the placement. */
static void finish_uncertain_services(const struct inventory *inv, struct found_unknown *u)
{
	if (!u->services.len)
		return;
	CLEANUP(free_pointer) bool *uncertain = xcalloc(inv->services.len, sizeof(*uncertain));

	VEC_EACH(service, &u->services)
		uncertain[inv->services.at[*service].target] = true;
	vec_clear(&u->services);
	VEC_EACH(service, &inv->service_order)
		if (uncertain[*service])
			vec_push(&u->services, *service);
	if (!u->services.len) /* they aren't imported */
		u->n = 0;
	else if (u->restarts)
		u->restarts = inv->services.at[*u->services.at].name;
	if (form_changes(u->form) == CHANGES_SHARDS)
		vec_clear(&u->services);
}

/* ---- texts ---- */

static const char *machine_name(const struct inventory *inv, uint32_t machine)
{
	return inv->domains.at[inv->machines.at[machine].domain].reference;
}

static void add_machine_names(struct strbuf *sb, const struct inventory *inv,
                              const struct found_unknown *u)
{
	const char *names[MAX_NAMED];
	size_t n = u->machines.len < MAX_NAMED ? u->machines.len : MAX_NAMED;

	for (size_t i = 0; i < n; i++)
		names[i] = machine_name(inv, u->machines.at[i]);
	sb_add_names(sb, names, n, u->machines.len);
}

struct unknown_context {
	const struct inventory *inv;
	const struct found_unknown *unknown;
};

static bool fill_slot(struct template_writer *w, const char *slot)
{
	const struct unknown_context *context = w->context;
	const struct found_unknown *u = context->unknown;
	const char *value = NULL;

	if (!strcmp(slot, "machines"))
		add_machine_names(w->sb, context->inv, u);
	else if (!strcmp(slot, "file"))
		value = u->file ? path_file_name(u->file) : "the output";
	else if (!strcmp(slot, "title"))
		value = u->kind ? title_of_kind(u->kind, u->relative) : NULL;
	else if (!strcmp(slot, "detail"))
		value = u->detail;
	else
		return false;
	if (value)
		sb_add_clean(w->sb, value, strlen(value));
	return true;
}

/* Returns "3 pods are on no node" for the text "[pod is|pods are] on no node". */
static const char *filled_text(struct inventory *inv, const struct found_unknown *u,
                               const char *text)
{
	const struct unknown_context context = {inv, u};
	struct strbuf filled = {0};
	struct template_writer w = {.sb = &filled, .fill = fill_slot, .context = &context};

	w.count = u->n;
	if (template_has_slot(text, "machines"))
		w.count = u->machines.len;
	else if (template_has_plural(text) && *text != '{')
		sb_addf(&filled, "%" PRIu64 " ", w.count);
	template_write(&w, text);
	return sb_to_arena(&filled, &inv->arena);
}

/* ---- IDs ---- */

static bool is_id_taken(const struct inventory *inv, const char *id)
{
	VEC_EACH(u, &inv->unknowns)
		if (u->id && !strcmp(u->id, id))
			return true;
	return false;
}

/* Returns "state-n3" for the state of one machine, or else an ID such as "netbox-pages". */
static const char *choose_id(struct inventory *inv, const struct found_unknown *u)
{
	bool is_one = form_changes(u->form) == CHANGES_STATES && u->machines.len == 1;
	char *own = arena_printf(&inv->arena, "%s-%s",
	                         is_one ? "state" : u->kind ? u->kind->name : "exports",
	                         is_one ? machine_name(inv, *u->machines.at) : u->form->id);

	for (char *c = own; *c; c++)
		if (!ascii_is_alnum(*c) && !strchr("._@", *c))
			*c = '-';
	const char *id = own;

	for (unsigned n = 2; is_id_taken(inv, id); n++)
		id = arena_printf(&inv->arena, "%s-%u", own, n);
	return id;
}

/* ---- findings ---- */

static const char *code_of(const struct unknown_form *form)
{
	if (form->code)
		return form->code;
	if (form_changes(form) == CHANGES_NOTHING)
		return NOTE_SKIPPED;
	return form_changes(form) == CHANGES_SEMANTICS || form->starts_down ? NOTE_GUESSED :
	                                                                      NOTE_INCOMPLETE;
}

static struct diag *report_unknown_text(struct inventory *inv, const struct found_unknown *u,
                                const char *code, const char *message)
{
	const char *now = filled_text(inv, u, message),
			   *released = filled_text(inv, u, message_identity(message));
	enum severity severity = !strcmp(code, NOTE_INCOMPLETE) ? SEVERITY_WARNING : SEVERITY_NOTE;
	struct diag *finding = diag_add(inv->diags, code, severity, u->pos, "%s", now);

	if (strcmp(now, released) != 0)
		diag_identity(inv->diags, finding, "%s", released);
	return finding;
}

/* Adds what settles an unknown to its finding, unless the message says so already. */
static void add_settling_hint(struct inventory *inv, const struct found_unknown *u,
                              struct diag *finding)
{
	const char *advice = u->run ? u->run : u->fix;

	if (advice && strstr(finding->message, advice))
		return;
	if (advice)
		diag_hint(inv->diags, finding, "%s%s", u->run ? "add the output of: " : "", advice);
	else if (finding->severity == SEVERITY_WARNING && u->kind)
		diag_hint(inv->diags, finding, "export it again, as 'faultline import --how %s' shows",
		          u->kind->name);
}

static void report_unknown(struct inventory *inv, const struct found_unknown *u)
{
	const struct unknown_form *form = u->form;

	if (form->message && !*form->message)
		return;
	struct diag *finding =
		report_unknown_text(inv, u, code_of(form), form->message ? form->message : form->text);

	finding->unknown = arena_strdup(&inv->diags->arena, u->id);
	if (!form->message || finding->severity == SEVERITY_WARNING)
		add_settling_hint(inv, u, finding);
}

static void report_unknowns_and_notes(struct inventory *inv)
{
	size_t next = 0;

	VEC_EACH(note, &inv->work->notes) {
		while (next < inv->unknowns.len && inv->unknowns.at[next].order < note->order)
			report_unknown(inv, &inv->unknowns.at[next++]);
		report_unknown_text(inv, &(struct found_unknown){.pos = note->pos, .n = note->n},
		                    NOTE_GUESSED, note->text);
	}
	while (next < inv->unknowns.len)
		report_unknown(inv, &inv->unknowns.at[next++]);
}

static void word_unknown(struct inventory *inv, struct found_unknown *u)
{
	u->id = choose_id(inv, u);
	u->text = filled_text(inv, u, u->form->text);
	u->fix = u->form->fix;
	if (!u->run)
		u->run = u->form->run;
	if (!u->run && !u->fix && form_changes(u->form) == CHANGES_STATES && u->kind)
		u->run = text_of_kind(u->kind->name, "states", NULL);
}

void finish_unknowns(struct inventory *inv)
{
	VEC_EACH(u, &inv->unknowns) {
		finish_machines(inv, u);
		finish_uncertain_services(inv, u);
	}
	REMOVE_UNKNOWNS(u, inv, !u->n);
	VEC_EACH(u, &inv->unknowns)
		word_unknown(inv, u);
	report_unknowns_and_notes(inv);
}

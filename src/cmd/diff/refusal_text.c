/* refusal_text - the short form of a change for the worse, for hooks */
#include "base/prose.h"
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"
#include "words/phrases.h"

enum { REFUSAL_ROWS = 5, ROWS_OF_SERVICE = 2, REFUSAL_NAMES = 3 };

/* Returns the services that are worse and have no row, or NULL. `rows` is [service + 1] or NULL. */
static const char *name_worse_services(struct document *doc, const struct diff *d,
                                       const uint8_t *rows)
{
	CLEANUP(vec_release) VEC(uint32_t) worse = {0};

	for (uint32_t v = 0; v < doc->model->nservices; v++)
		if (d->service_senses[v] & DIFF_WORSE && !(rows && rows[v + 1]))
			vec_push(&worse, v);
	if (!worse.len)
		return NULL;
	return document_list(doc, worse.at, worse.len, REFUSAL_NAMES, sb_add_name_of_service);
}

/* Prints the headline. `services` can be NULL. */
static void print_worse_headline(FILE *out, const struct diff *d, const char *services,
                                 struct text_look look)
{
	CLEANUP(document_release) struct document doc = {.model = NULL};
	const char *now = d->files[DIFF_NEW].name, *old = d->files[DIFF_OLD].name;

	if (services)
		document_headline(&doc, NULL, TONE_PLAIN, "{file %s} is worse than {file %s} for %s", now,
		                  old, services);
	else
		document_headline(&doc, NULL, TONE_PLAIN, "{file %s} is worse than {file %s}", now, old);
	document_print(out, &doc, look);
}

void diff_text_verdict(FILE *out, const struct diff *d, struct text_look look)
{
	CLEANUP(document_release) struct document worst = {.model = diff_model(d, DIFF_NEW)};

	print_worse_headline(out, d, name_worse_services(&worst, d, NULL), look);
	if (!diff_has_unrequired_harm(d))
		return;
	diff_describe_sense(d, DIFF_WORSE, true, &worst);
	worst.rows.len = MIN(worst.rows.len, 1);
	worst.wrapping = look.width ? 1 << 1 : 0;
	document_print(out, &worst, look);
}

void diff_text_invalid(FILE *out, const word_list *names)
{
	CLEANUP(sb_release) struct strbuf list = {0};

	sb_add_names(&list, names->at, names->len > 2 ? 1 : names->len, names->len);
	phrase_print(out, NULL, "{text %s} %s invalid: see 'faultline check'\n", sb_text(&list),
	             prose_is_or_are(names->len));
}

static void add_new_finding_rows(struct document *doc, const struct diff *d, bool quotes_findings)
{
	VEC_EACH(type, &d->finding_types[DIFF_NEW]) {
		const struct diag *f = type->first;
		const uint32_t service = diff_service_named(d, f->service);

		if (!diff_finding_counts(d, DIFF_NEW, f))
			continue;
		document_row(doc)->service = service == NO_SERVICE ? 0 :
		                                                     service_owner(doc->model, service) + 1;
		document_cell(doc, TONE_PLAIN, "{text %s}", f->service ? f->service : "the file");
		document_cell(doc, TONE_PLAIN, "%s",
		              quotes_findings || f->severity == SEVERITY_NOTE ? f->message : "finding");
		document_cell(doc, TONE_PLAIN, "-");
		document_cell(doc, TONE_BAD, "%s %s", severity_name(f->severity), f->code);
	}
}

/* Keeps a row for each service, then second ones while there is room. Counts them in `rows`. */
static void keep_gravest_rows(struct document *doc, const bool *wanted, uint8_t *rows)
{
	CLEANUP(free_pointer) bool *is_kept = xcalloc(doc->rows.len + 1, sizeof(*is_kept));
	size_t kept = 0;

	for (uint8_t round = 0; round < ROWS_OF_SERVICE; round++)
		for (size_t i = 0; i < doc->rows.len && kept < REFUSAL_ROWS; i++) {
			const uint32_t subject = doc->rows.at[i].service;

			if (is_kept[i] || rows[subject] > round || (wanted && subject && !wanted[subject - 1]))
				continue;
			is_kept[i] = true;
			rows[subject]++;
			kept++;
		}
	VEC_KEEP(row, &doc->rows, is_kept[row - doc->rows.at]);
}

void diff_describe_costs(struct document *doc, const struct diff *d)
{
	CLEANUP(free_pointer) uint8_t *rows = xcalloc(doc->model->nservices + 1ul, sizeof(*rows));

	diff_describe_sense(d, DIFF_ACCEPTED, true, doc);
	keep_gravest_rows(doc, NULL, rows);
	if (!doc->rows.len)
		return;
	document_headline(doc, NULL, TONE_PLAIN, "{file %s} passes at a cost", d->files[DIFF_NEW].name);
	diff_add_applied_edits(doc, d);
}

/* Whoever skips the hook after this refusal won't see the usual list of removed services. */
static void add_removed_row(struct document *doc, const struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD);
	CLEANUP(vec_release) VEC(uint32_t) removed = {0};

	for (uint32_t v = 0, n = model_count_own_services(old); v < n; v++)
		if (diff_is_removed(d, v))
			vec_push(&removed, v);
	if (!removed.len)
		return;
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "removed: %s",
	              TEXT(&doc->arena, sb_add_list_of, old, removed.at, removed.len, REFUSAL_NAMES,
	                   sb_add_name_of_service));
}

static void add_unprotected_row(struct document *doc, const struct diff *d)
{
	CLEANUP(vec_release) first_risks risks = {0};
	CLEANUP(vec_release) VEC(uint32_t) added = {0};

	diff_list_added_risks(d, &risks);
	VEC_EACH(risk, &risks)
		vec_push(&added, risk->service);
	if (!added.len)
		return;
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "added without 'survive': %s",
	              TEXT(&doc->arena, sb_add_list_of, doc->model, added.at, added.len, REFUSAL_NAMES,
	                   sb_add_name_of_service));
}

/* Says how to accept a pause, for the first service without `rto` whose pause has become long. */
static void print_pause_advice(FILE *out, const struct diff *d, struct text_look look)
{
	CLEANUP(document_release) struct document doc = {.model = diff_model(d, DIFF_NEW)};

	VEC_EACH(c, &d->results[ON_FAILURE]) {
		const struct service *sv = &doc.model->services[c->service];

		if (c->requests_sense != DIFF_WORSE || c->at[DIFF_NEW].requests != HEALTH_PAUSE ||
		    sv->rto.set)
			continue;
		document_line(&doc, LABEL_FIX, "to accept the pause, set %s for {service %u}",
		              sv->nsurvive ? "'rto'" : "'rto' and 'survive'", c->service);
		break;
	}
	document_print(out, &doc, look);
}

void diff_print_way_to_cancel(FILE *out, const struct diff *d, struct text_look look)
{
	CLEANUP(document_release) struct document doc = {.model = NULL};

	if (!(diff_senses(d) & DIFF_WORSE) || !diff_reverts_planned_step(d))
		return;
	document_line(&doc, LABEL_INSTEAD, "to cancel the planned step, skip the hooks once");
	document_command(&doc, "git commit --no-verify");
	document_print(out, &doc, look);
}

void diff_text_refusal(FILE *out, const struct diff *d, const struct refusal_form *form,
                       struct text_look look)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(document_release) struct document changed = {.model = m};
	CLEANUP(document_release) struct document worse = {.model = m, .is_verbose = true};
	CLEANUP(free_pointer) uint8_t *rows = xcalloc(m->nservices + 1ul, sizeof(*rows));

	diff_describe_sense(d, DIFF_WORSE, true, &worse);
	add_new_finding_rows(&worse, d, form->quotes_findings);
	keep_gravest_rows(&worse, form->has_rows, rows);
	const char *others = name_worse_services(&changed, d, rows);

	if (others) {
		document_row(&worse);
		document_cell(&worse, TONE_PLAIN, "also worse: %s", others);
	}
	add_removed_row(&worse, d);
	add_unprotected_row(&worse, d);
	diff_add_enough_values(&worse, d);
	if (form->lists_changes)
		diff_describe_edits(d, &changed);
	worse.wrapping = look.width ? 1 << 1 : 0;
	print_worse_headline(out, d, NULL, look);
	document_print(out, &changed, look);
	document_print(out, &worse, look);
	print_pause_advice(out, d, look);
	diff_print_way_to_cancel(out, d, look);
}

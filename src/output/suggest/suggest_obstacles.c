/* suggest_obstacles - the services that moves can't fix, and the changes that would */
#include "analysis/fault.h"
#include "base/shell_words.h"
#include "base/table.h"
#include "model/names.h"
#include "model/offers.h"
#include "output/suggest/suggest_text.h"
#include "output/suggest/suggest_words.h"
#include "output/words/advice_words.h"
#include "output/words/phrases.h"
#include "output/words/unit_words.h"

/* ---- the advice for a service ---- */

uint32_t suggest_service_of_finding(const struct model *m, const struct diag *d)
{
	return d->service ? service_named(m, d->service, strlen(d->service)) : NO_SERVICE;
}

static bool has_causes(const struct diag *d)
{
	return d->fault && d->fault->ncauses;
}

static bool is_same_lack(const struct lacking_domains *a, const struct lacking_domains *b)
{
	if (a->service != b->service || !a->other != !b->other)
		return false;
	return a->other ? !strcmp(a->other, b->other) : a->level == b->level;
}

static bool is_same_piece(const struct advice *a, const struct advice *b)
{
	if (a->kind != b->kind)
		return false;
	if (a->kind == ADVICE_LACKS)
		return is_same_lack(&a->lacking, &b->lacking);
	return model_change_equals(&a->change, &b->change);
}

/* Returns the position of a piece, or list->len. */
static size_t find_piece(const suggested_advice *list, const struct advice *a)
{
	size_t i = 0;

	while (i < list->len &&
	       (!is_same_piece(&list->at[i], a) || list->at[i].is_alternative > a->is_alternative))
		i++;
	return i;
}

static bool are_steps_listed(const suggested_advice *list, const struct advice *a)
{
	CLEANUP(vec_release) VEC(struct model_change) listed = {0};

	VEC_EACH(known, list)
		if (!known->is_alternative)
			vec_push(&listed, known->change);
	return a->kind != ADVICE_LACKS && model_change_is_among(&a->change, listed.at, listed.len);
}

static void add_piece(suggested_advice *list, const struct advice *a)
{
	if (find_piece(list, a) == list->len && !are_steps_listed(list, a))
		vec_push(list, *a);
}

/* Inserts an alternative after the piece that it replaces, if that is listed. */
static void add_alternative(suggested_advice *list, const struct advice *replaced,
                            const struct advice *a)
{
	size_t at = find_piece(list, replaced);

	if (at == list->len || find_piece(list, a) < list->len)
		return;
	for (at++; at < list->len && list->at[at].is_alternative;)
		at++;
	vec_push(list, *a);
	memmove(&list->at[at + 1], &list->at[at], (list->len - 1 - at) * sizeof(*a));
	list->at[at] = *a;
}

static bool is_about(const struct diag *d, uint32_t service)
{
	ARRAY_EACH(cause, d->fault->causes, d->fault->ncauses)
		if (cause->service == service)
			return true;
	return service == NO_SERVICE || d->fault->service == service;
}

/* Returns whether another finding with the same requirement has a change that meets all of it. */
static bool has_full_fix(const struct suggestions *s, const struct diag *d)
{
	DIAG_EACH(other, &s->missed) {
		if (!other->advice || !other->advice->n || other->fault->service != d->fault->service)
			continue;
		if (!d->requirement || !other->requirement || strcmp(d->requirement, other->requirement))
			continue;
		if (other->advice->at->kind == ADVICE_CHANGES && !advice_is_partial(other->advice->at))
			return true;
	}
	return false;
}

static void add_advice_of_finding(const struct suggestions *s, const struct diag *d,
                                  suggested_advice *ret)
{
	const size_t before = ret->len;

	ARRAY_EACH(a, d->advice->at, d->advice->n) {
		if (!a->is_alternative)
			add_piece(ret, a);
		else if (ret->len > before ||
		         (!has_causes(d) && !(advice_is_partial(a) && has_full_fix(s, d))))
			add_alternative(ret, d->advice->at, a);
	}
}

void suggest_list_advice(const struct suggestions *s, uint32_t service, suggested_advice *ret)
{
	for (int of_effects = 0; of_effects < 2; of_effects++)
		DIAG_EACH(d, &s->missed)
			if (d->advice && has_causes(d) == of_effects && is_about(d, service))
				add_advice_of_finding(s, d, ret);
}

/* The fixes that are printed so far. */
struct printed_fixes {
	VEC(struct model_change) changes;
	word_list notes;
	uint32_t nsteps;
};

/* In a fix for several services, a note begins with "for db, ". */
static bool is_note_printed(const struct printed_fixes *printed, const char *text)
{
	const char *rest = strncmp(text, "for ", strlen("for ")) ? NULL : strstr(text, ", ");

	return rest && (word_list_has(&printed->notes, text) ||
	                word_list_has(&printed->notes, rest + strlen(", ")));
}

static void add_new_notes(struct document *doc, const struct advice *advice,
                          struct printed_fixes *printed)
{
	CLEANUP(vec_release) advice_lines notes = {0};

	advice_list_notes(&doc->arena, advice, &notes);
	VEC_EACH(note, &notes) {
		if (!is_note_printed(printed, note->text) && !strstr(note->text, ADVICE_IF_ALONE))
			document_detail(doc, "%s: %s", note->label, note->text);
		vec_push(&printed->notes, note->text);
	}
}

const struct diag *suggest_finding_of_advice(const struct suggestions *s,
                                             const struct advice *advice)
{
	for (int of_effects = 0; of_effects < 2; of_effects++)
		DIAG_EACH(d, &s->missed)
			for (size_t i = 0; d->advice && has_causes(d) == of_effects && i < d->advice->n; i++)
				if (is_same_piece(&d->advice->at[i], advice))
					return d;
	return NULL;
}

/*
 * Returns the message of a finding, with the service in place of a shard that the file doesn't
 * name.
 */
static const char *name_reason(struct document *doc, const struct diag *d)
{
	const char *rest = *d->message == '\'' ? strchr(d->message + 1, '\'') : NULL;

	if (!rest || !d->fault || !service_has_unwritten_shards(doc->model, d->fault->service))
		return d->message;
	return document_text(doc, "'{service %u}%s", d->fault->service, rest);
}

static void add_fix(struct document *doc, const struct suggestions *s, const struct advice *whole,
                    struct printed_fixes *printed)
{
	enum { STEPS_SHOWN = 6 };
	const bool is_planned = whole->kind == ADVICE_CHANGES && !whole->is_alternative;
	const struct advice advice = is_planned ?
	                                 advice_without(&doc->arena, whole, printed->changes.at,
	                                                printed->changes.len) :
	                                 *whole;
	const struct diag *reason = whole->is_alternative ? NULL : suggest_finding_of_advice(s, whole);
	CLEANUP(vec_release) advice_lines steps = {0}, all = {0};

	advice_list_steps(&doc->arena, &advice, STEPS_SHOWN, &steps);
	if (!steps.len)
		return;
	document_line(doc, LABEL_FIX, "%s%s%s", advice.is_alternative ? "or " : "",
	              advice.kind == ADVICE_LACKS ? "get " : "", steps.at->text);
	ARRAY_EACH(step, steps.at + 1, steps.len - 1)
		if (step->label)
			document_detail(doc, "%s: %s", step->label, step->text);
		else
			document_detail(doc, "and %s", step->text);
	if (reason)
		document_detail(doc, "why: %s", name_reason(doc, reason));
	add_new_notes(doc, &advice, printed);
	if (!is_planned)
		return;
	advice_list_edits(&doc->arena, &advice, SIZE_MAX, &all);
	printed->nsteps += (uint32_t)all.len;
	vec_push(&printed->changes, advice.change);
}

static bool is_advised(const suggested_advice *all, const struct diag *d)
{
	if (fault_is_apart(d->fault) && d->advice->n) /* it may move the other service */
		return true;
	VEC_EACH(a, all)
		if (advice_service(a) == d->fault->service)
			return true;
	return false;
}

static bool is_fixed_by_plan(const struct diag *d)
{
	if (!d->advice || !d->advice->n || d->advice->at->kind != ADVICE_CHANGES)
		return false;
	ARRAY_EACH(note, d->advice->at->notes, d->advice->at->nnotes)
		if (note->kind == NOTE_REMAINS)
			return false;
	return true;
}

/* Returns whether a line of the document quotes a finding. */
static bool is_miss_named(struct document *doc, const struct diag *d)
{
	const char *reason = name_reason(doc, d);

	VEC_EACH(line, &doc->lines)
		if (strstr(line->text, reason))
			return true;
	return false;
}

/* Returns the number of steps in the plan. */
static uint32_t add_fixes(const struct suggest_facts *f, struct document *doc)
{
	const struct suggestions *s = f->suggestions;
	const struct state *start = analysis_start(f->analysis);
	CLEANUP(vec_release) suggested_advice all = {0};
	struct printed_fixes printed = {.nsteps = 0};

	VEC_EACH(u, &s->unsolved) {
		if (u->why->can_wait)
			document_line(doc, LABEL_FIX, "%s", suggest_advise_waiting(start));
		else if (start && u->why->lacking.count)
			add_piece(&all, &(struct advice){doc->model, ADVICE_LACKS, .lacking = u->why->lacking});
	}
	suggest_list_advice(s, NO_SERVICE, &all);
	VEC_EACH(advice, &all)
		add_fix(doc, s, advice, &printed);
	free_all(printed.changes.at, printed.notes.at);
	DIAG_EACH(d, &s->missed) {
		if (!is_fixed_by_plan(d) && !is_miss_named(doc, d))
			document_line(doc, LABEL_MISSED, "%s", name_reason(doc, d));
		if (d->advice && d->advice->ran_out)
			document_line(doc, LABEL_NOT_CHECKED,
			              "further fixes; --service tries more for one service");
		else if (d->advice && d->advice->lacks)
			document_line(doc, LABEL_FIX, "get %s", d->advice->lacks);
		else if (d->advice && !has_causes(d) && !is_advised(&all, d))
			document_line(doc, LABEL_FIX, "none was found for {text %s}", d->service);
		else if (!d->advice && d->hint)
			document_line(doc, LABEL_FIX, "%s", d->hint);
	}
	return printed.nsteps;
}

/* ---- shards without a solution ---- */

/* Returns the service, "orders, orders-37" or "orders, 12 partitions". */
static const char *name_shards(struct document *doc, uint32_t first, uint32_t n)
{
	const uint32_t service = model_service_of(doc->model, first);
	const struct service *sv = &doc->model->services[service];

	if (n == sv->nshards)
		return document_text(doc, "{service %u}", service);
	if (n == 1 && !service_has_unwritten_shards(doc->model, service))
		return document_text(doc, "{service %u}, {shard %u}", service, first);
	return document_text(doc, "{service %u}, %u {text %s}", service, n, unit_word(sv, n > 1));
}

/* A search that gave up has a result of its own for each shard, and they all say the same. */
static bool has_same_reason(const struct infeasibility *a, const struct infeasibility *b)
{
	return a == b || (!a->proven && !b->proven && !a->crowded_out && !b->crowded_out);
}

/* Adds a line for each reason among `n` shards of a service. */
static void add_unsolved_lines(struct document *doc, const struct unsolved_shard *all, size_t n)
{
	CLEANUP(free_pointer) bool *is_counted = xcalloc(n + 1, sizeof(*is_counted));

	for (size_t i = 0; i < n; i++) {
		uint32_t alike = 0;

		if (is_counted[i])
			continue;
		for (size_t k = i; k < n; k++)
			if (has_same_reason(all[i].why, all[k].why)) {
				is_counted[k] = true;
				alike++;
			}
		document_line(doc, LABEL_WHY, "%s", suggest_why_moves_fail(doc, all[i].why));
		document_subject(doc, "%s", name_shards(doc, all[i].shard, alike));
	}
}

/* ---- what `check` finds after the moves ---- */

void sb_add_unmet_requirement(struct strbuf *sb, const struct diag *d)
{
	const bool is_failure = d->fault && d->fault->requirement != NO_REQUIREMENT &&
	                        d->fault->limit < LIMIT_RPO;

	sb_add_phrase(sb, NULL, is_failure ? "survive: {text %s}" : "{text %s}",
	              d->requirement ? d->requirement : "-");
}

const char *suggest_why_still_missed(const struct diag *d)
{
	const bool has_reason = d->fault && !d->fault->limit && d->details;

	return has_reason ? d->details[0] : d->message;
}

static bool has_finding(const struct suggestions *s, uint32_t service)
{
	DIAG_EACH(d, &s->missed)
		if (d->fault && is_about(d, service))
			return true;
	return false;
}

struct plan_extent suggest_describe_fixes(const struct suggest_facts *f, struct document *doc)
{
	const struct model *m = doc->model;
	const struct suggestions *s = f->suggestions;
	CLEANUP(table_release) struct table unfixed = {0};

	for (size_t first = 0, end = 0; first < s->unsolved.len; first = end) {
		const uint32_t service = model_service_of(m, s->unsolved.at[first].shard);

		while (end < s->unsolved.len && model_service_of(m, s->unsolved.at[end].shard) == service)
			end++;
		if (has_finding(s, service)) /* `check` knows nothing of domains to evacuate */
			continue;
		add_unsolved_lines(doc, &s->unsolved.at[first], end - first);
		table_add(&unfixed, service, 0);
	}
	DIAG_EACH(d, &s->missed)
		if (!is_fixed_by_plan(d))
			table_find_or_add(&unfixed, suggest_service_of_finding(m, d), 0);
	return (struct plan_extent){add_fixes(f, doc), (uint32_t)unfixed.len};
}

/* suggest_obstacles - lists the advice for what the moves leave */
#include "analysis/fault.h"
#include "model/names.h"
#include "output/suggest/suggest_text.h"
#include "words/phrases.h"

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

bool suggest_is_same_advice(const struct advice *a, const struct advice *b)
{
	if (a->kind != b->kind)
		return false;
	if (a->kind == ADVICE_LACKS)
		return is_same_lack(&a->lacking, &b->lacking);
	if (a->change.nedits != b->change.nedits || a->change.nsettings != b->change.nsettings)
		return false;
	return model_change_equals(&a->change, &b->change) ||
	       model_change_is_among(&a->change, &b->change, 1);
}

/* Returns the position of a piece, or list->len. */
static size_t find_piece(const suggested_advice *list, const struct advice *a)
{
	size_t i = 0;

	while (i < list->len && (!suggest_is_same_advice(&list->at[i], a) ||
	                         list->at[i].is_alternative > a->is_alternative))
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

void suggest_add_advice(suggested_advice *list, const struct advice *a)
{
	if (find_piece(list, a) < list->len || are_steps_listed(list, a))
		return;
	VEC_KEEP(known, list, !known->is_alternative || !suggest_is_same_advice(known, a));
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
	return service == NO_SERVICE || d->fault->service == service ||
	       fault_has_cause(d->fault, service);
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
			suggest_add_advice(ret, a);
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

const struct diag *suggest_finding_of_advice(const struct suggestions *s,
                                             const struct advice *advice)
{
	for (int of_effects = 0; of_effects < 2; of_effects++)
		DIAG_EACH(d, &s->missed)
			for (size_t i = 0; d->advice && has_causes(d) == of_effects && i < d->advice->n; i++)
				if (suggest_is_same_advice(&d->advice->at[i], advice))
					return d;
	return NULL;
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

bool suggest_has_finding(const struct suggestions *s, uint32_t service)
{
	DIAG_EACH(d, &s->missed)
		if (d->fault && is_about(d, service))
			return true;
	return false;
}

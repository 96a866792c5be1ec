/* survival_words - the requirements that a plan adds, and what the other services lack */
#include "output/suggest/survival_words.h"

#include <string.h>

enum { MAX_WISHING_NAMED = 50 };

bool survival_list_alike_met(const struct survival_plan *plan, size_t i, wishing_services *ret)
{
	vec_clear(ret);
	VEC_EACH(wish, &plan->met) {
		if (strcmp(wish->failure, plan->met.at[i].failure) != 0)
			continue;
		if (wish < plan->met.at + i)
			return false;
		vec_push(ret, wish->service);
	}
	return true;
}

static bool lack_the_same(const struct unmet_wish *a, const struct unmet_wish *b)
{
	return !strcmp(a->wish.failure, b->wish.failure) && !strcmp(a->lacks, b->lacks) &&
	       (!a->fix || !b->fix || !strcmp(a->fix, b->fix));
}

/* Returns the first wish that lacks the same as this one. */
static const struct unmet_wish *first_alike(const struct survival_plan *plan,
                                            const struct unmet_wish *wish)
{
	const struct unmet_wish *first = plan->unmet.at;

	while (!lack_the_same(first, wish))
		first++;
	return first == wish ? wish : first_alike(plan, first);
}

bool survival_list_alike_unmet(const struct survival_plan *plan, size_t i, wishing_services *ret)
{
	const struct unmet_wish *own = &plan->unmet.at[i];

	vec_clear(ret);
	if (first_alike(plan, own) != own)
		return false;
	ARRAY_EACH(other, own, plan->unmet.len - i)
		if (!strcmp(other->lacks, own->lacks) && first_alike(plan, other) == own)
			vec_push(ret, other->wish.service);
	return true;
}

static const char *name_wishing(struct document *doc, const wishing_services *services)
{
	return document_list(doc, services->at, services->len, MAX_WISHING_NAMED,
	                     sb_add_name_of_service);
}

void document_add_new_requirements(struct document *doc, const struct survival_plan *plan,
                                   bool is_done)
{
	CLEANUP(vec_release) wishing_services services = {0};

	for (size_t i = 0; i < plan->met.len; i++)
		if (survival_list_alike_met(plan, i, &services))
			document_line(doc, LABEL_REQUIRES, "%s '{text %s}' to the 'survive' of %s",
			              is_done ? "added" : "add", plan->met.at[i].failure,
			              name_wishing(doc, &services));
}

void document_add_unmet_wishes(struct document *doc, const struct survival_plan *plan)
{
	CLEANUP(vec_release) wishing_services services = {0};

	for (size_t i = 0; i < plan->unmet.len; i++) {
		const struct unmet_wish *u = &plan->unmet.at[i];

		if (!survival_list_alike_unmet(plan, i, &services))
			continue;
		document_line(doc, LABEL_LEFT_OUT, services.len == 1 ? "%s lacks %s" : "%s lack %s",
		              name_wishing(doc, &services), u->lacks);
		if (u->fix)
			document_detail(doc, "%s", u->fix);
	}
}

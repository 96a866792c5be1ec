/* unrequired_failures - the total losses and split brains that no requirement is about */
#include "base/text.h"
#include "check/unrequired_risks.h"
#include "output/check/summary_p.h"
#include "words/outcome_text.h"

/* Adds a line for the first risk and the following ones that are the same. Returns their number. */
static size_t add_same_risks(struct document *doc, const struct grave_risk *all, size_t n)
{
	static const char *const harms[] = {
		[LOSES_ALL_DATA] = "may lose all data",
		[LOSES_SOME_SHARDS] = "may lose some shards",
		[HAS_SPLIT_BRAIN] = "can have a split brain",
	};
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (size_t i = 0; i < n && all[i].harm == all->harm && all[i].level == all->level; i++)
		vec_push(&services, all[i].service);
	document_line(doc, LABEL_OTHER_RISKS, "%s %s if one {kind %u} %s",
	              document_list(doc, services.at, services.len, MAX_HARMED_NAMED, sb_add_row_name),
	              harms[all->harm], all->level,
	              all->harm == HAS_SPLIT_BRAIN ? "is cut off" : "fails");
	return services.len;
}

/* Returns whether a warning says that the service fails over without fencing. */
static bool has_fencing_warning(const struct model *m, uint32_t service,
                                const struct diag_list *printed)
{
	DIAG_EACH(d, printed)
		if (d->severity > SEVERITY_NOTE && text_is_any_of(d->code, "FL449") &&
		    text_is_any_of(d->service, str_text(m->strings, m->services[service].name)))
			return true;
	return false;
}

void add_unrequired_failures(struct document *doc, const struct level_table *t,
                             const struct diag_list *printed)
{
	CLEANUP(vec_release) grave_risks risks = {0};

	grave_risks_list(t, &risks);
	/* without requirements, the table has every loss already */
	VEC_KEEP(risk, &risks,
	         risk->harm == HAS_SPLIT_BRAIN ?
	             !has_fencing_warning(t->model, risk->service, printed) :
	             model_requires_survival(t->model));
	for (size_t i = 0; i < risks.len;)
		i += add_same_risks(doc, risks.at + i, risks.len - i);
}

/* unrequired_failures - the total losses and split brains that no requirement is about */
#include "check/unrequired_risks.h"
#include "output/check/summary_p.h"
#include "output/words/outcome_text.h"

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

void add_unrequired_failures(struct document *doc, const struct level_table *t)
{
	CLEANUP(vec_release) grave_risks risks = {0};

	grave_risks_list(t, &risks);
	/* without requirements, the table has every loss already */
	VEC_KEEP(risk, &risks, risk->harm == HAS_SPLIT_BRAIN || model_requires_survival(t->model));
	for (size_t i = 0; i < risks.len;)
		i += add_same_risks(doc, risks.at + i, risks.len - i);
}

/*
 * rack_labels - finds the levels that a setting such as broker.rack stands for on single replicas
 *
 * The labels can have any text. They stand for a level if two machines have the same label exactly
 * if they are in the same domain of that level.
 */
#include "loader/system/rack_labels_p.h"

#include "base/table.h"

static bool labels_follow_level(const struct model *m, const rack_labels *labels, unsigned level)
{
	CLEANUP(table_release) struct table by_text = {0}, by_domain = {0};

	for (uint32_t i = 0; i < labels->len; i++) {
		const domain_id domain = domain_at_level(m, labels->at[i].machine, level);
		const uint32_t first_in_domain = table_find_or_add(&by_domain, domain, i);
		const uint32_t first_with_text = table_find_or_add(&by_text,
		                                                   hash_text(0, labels->at[i].text), i);

		if (domain == NO_DOMAIN || first_in_domain != first_with_text)
			return false;
	}
	return true;
}

void sb_add_labeled_levels(struct strbuf *sb, const struct model *m, const rack_labels *labels)
{
	for (unsigned level = 1; level < m->nlevels; level++)
		if (labels_follow_level(m, labels, level))
			sb_addf(sb, "%s,", level_label(m, level));
	sb_add(sb, level_label(m, m->nlevels));
}

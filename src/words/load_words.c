/* load_words - sentences about leaders and the load of machines. */
#include "words/load_words.h"

#include <math.h>

#include "base/prose.h"
#include "words/phrases.h"

unsigned load_percent(double share)
{
	double percent = rint(100 * share);

	if (percent > 1e9)
		return 1000000000;
	return share > 1 && percent < 101 ? 101 : (unsigned)percent;
}

/* ---- leaders ---- */

void sb_add_leads(struct strbuf *sb, const struct model *m, domain_id machine,
                  const struct machine_load *load)
{
	sb_add_phrase(sb, m, "{place %u} leads %s", machine, load->certain ? "" : "about ");
	sb_add_count(sb, (uint64_t)rint(load->leads), "shard", "shards");
	sb_addf(sb, " instead of %.0f", rint(load->leads_before));
}

/* ---- load ---- */

bool load_has_changed(const struct model *m, const struct machine_load *machines)
{
	for (domain_id d = 1; d < m->ndomains; d++)
		if (machines[d].up && machines[d].now != machines[d].before)
			return true;
	return false;
}

void sb_add_overload(struct strbuf *sb, const struct model *m, domain_id machine,
                     const struct machine_load *load, enum load_mood mood)
{
	static const char *const verbs[][2] = {
		[LOAD_MUST] = {"may run at", "would run at"},
		[LOAD_WOULD] = {"might run at", "would run at"},
		[LOAD_STILL] = {"may still run at", "would still run at"},
	};

	sb_add_phrase(sb, m, "{place %u} %s %u%% of capacity%s", machine, verbs[mood][load->certain],
	              load_percent(load->now), load->certain ? " or more" : "");
}

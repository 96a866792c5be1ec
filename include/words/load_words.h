/* load_words - sentences about leaders and the load of machines: see analysis/load/load.h */
#ifndef WORDS_LOAD_WORDS_H
#define WORDS_LOAD_WORDS_H

#include "analysis/load/load.h"
#include "base/strbuf.h"

/* Rounds a share of capacity to a whole percentage. A share above 1 gives at least 101. */
unsigned load_percent(double share);

/*
 * Adds "b05 leads 10 shards instead of 5", or "about 10" if elections decide. `load` is this
 * machine's element, and not the whole array.
 */
void sb_add_leads(struct strbuf *sb, const struct model *m, domain_id machine,
                  const struct machine_load *load);

/* Returns whether the load of a machine that is up has changed. */
bool load_has_changed(const struct model *m, const struct machine_load *machines);

/* The wording of an overload: after a failure, after a user's step, or despite a suggestion. */
enum load_mood { LOAD_MUST, LOAD_WOULD, LOAD_STILL };
/* Adds "b05 would run at 120% of capacity or more", or "b05 may run at 120% of capacity". */
void sb_add_overload(struct strbuf *sb, const struct model *m, domain_id machine,
                     const struct machine_load *load, enum load_mood mood);
/* Adds " --load 60%" if the command has set the load of all machines that have none. */
static inline void sb_add_load_option(struct strbuf *sb, const struct model *m)
{
	if (m->usual_load >= 0)
		sb_addf(sb, " --load %g%%", m->usual_load * 100);
}

#endif

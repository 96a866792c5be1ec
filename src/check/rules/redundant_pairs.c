/* redundant_pairs - says that overlapping shared domains don't back each other up, FL447 */
#include "analysis/shared_overlap.h"
#include "base/messages.h"
#include "base/table.h"
#include "check/check_p.h"
#include "words/phrases.h"

static void report_redundant_pair(const struct check *c, const struct shared *s, place_id partner)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add_phrase(&w.message, c->m, "members of both '{name %u}' and '{place %u}' fail with either",
	              s->name, partner);
	sb_add(&w.why, "the file doesn't say that they are a redundant pair");
	sb_add_phrase(
		&w.hint, c->m,
		"confirm that either one is enough, then add 'paired_with: {place %u}' to {name %u}",
		partner, s->name);
	sb_add(&w.alternative, "if they do need both, give each its own 'kind'");
	identify(c, &w, ID_SHARED_OVERLAP, s->kind);
	report_text(c, "FL447", s->pos, NULL, &w);
}

/* Reports one pair of each kind. */
void evaluate_redundant_pairs(const struct check *c)
{
	CLEANUP(free_pointer) place_id *partners = shared_find_overlaps(c->m);
	CLEANUP(table_release) struct table kinds = {0};

	for (uint32_t i = 0; i < c->m->nshared; i++) {
		const struct shared *s = &c->m->shared[i];

		if (partners[i] != NO_PLACE && table_find_or_add(&kinds, hash_mix(s->kind), i) == i)
			report_redundant_pair(c, s, partners[i]);
	}
}

/*
 * doubts_beside_errors - rewords a doubt about a requirement that is known to be missed
 *
 * The doubt stays, because it is about another harm, such as lost data beside an outage. It is
 * still there after the error is fixed or accepted.
 */
#include "base/table.h"
#include "base/text.h"
#include "check/check_p.h"
#include "check/result_findings.h"
#include "words/phrases.h"

/* Returns a hash of the service and the requirement of a finding, and of a shard or NULL. */
static uint64_t hash_subject(const struct diag *d, const char *shard)
{
	return hash_text(hash_text(hash_text(0, d->service), d->requirement), shard);
}

static bool is_about_requirement(const struct diag *d)
{
	return d->service && d->requirement;
}

static void add_further_doubt(struct strbuf *sb, const struct diag *d)
{
	const bool is_rule = text_is_any_of(d->requirement, "spread", "anti_affinity", "apart_from",
	                                    "rpo", "rto", "may_lose");

	sb_add_phrase(sb, NULL,
	              is_rule ? "even with its error fixed, '{text %s}' may not meet its '{text %s}'" :
	                        "even with its error fixed, '{text %s}' may not survive '{text %s}'",
	              d->shard ? d->shard : d->service,
	              text_is_any_of(d->requirement, "spread") ? "anti_affinity" : d->requirement);
}

void reword_doubts_beside_errors(const struct check *c)
{
	CLEANUP(table_release) struct table missed = {0};

	DIAG_EACH(d, c->diags) {
		if (!is_about_requirement(d) || status_of_finding(d) != REQUIREMENT_MISSED)
			continue;
		table_find_or_add(&missed, hash_subject(d, NULL), 0);
		table_find_or_add(&missed, hash_subject(d, d->shard), 0);
	}
	DIAG_EACH(d, c->diags)
		if (is_about_requirement(d) && text_is_any_of(d->code, "FL422", "FL430") &&
		    table_first(&missed, hash_subject(d, d->shard)) != TABLE_END)
			d->message = TEXT(&c->diags->arena, add_further_doubt, d);
}

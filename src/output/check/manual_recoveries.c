/* manual_recoveries - the services that meet their `rto` by hand */
#include "check/result_assumptions.h"
#include "output/check/check_report_p.h"
#include "words/why_words.h"

enum { MAX_RECOVERIES = 8 };

/* Adds the parts of a recovery's time, without those that are seconds among hours. */
static void add_recovery(struct document *doc, const struct manual_recovery *r)
{
	const duration minute = (duration)60 * 1000 * 1000;
	struct outcome shown = r->outcome;

	for (enum rto_part p = 0; p < RTO_PARTS && shown.rto >= 60 * minute; p++)
		if (p != RTO_NEEDS && rto_part_length(shard_semantics(doc->model, r->shard), p) < minute)
			shown.rto_parts &= (uint16_t) ~(1u << p);
	document_line(doc, LABEL_BY_HAND, "%s",
	              TEXT(&doc->arena, why_rto, doc->model, r->shard, &shown, 0));
	document_subject(doc, "{service %u}", r->service);
}

void add_manual_recoveries(struct report *r, const struct requirement_results *results)
{
	struct document *doc = &r->state->closing;
	const size_t all = results->by_hand.len;
	const size_t shown = r->set.verbose || all <= MAX_RECOVERIES + 1 ? all : MAX_RECOVERIES;

	ARRAY_EACH(recovery, results->by_hand.at, shown)
		add_recovery(doc, recovery);
	if (shown < all)
		document_line(doc, LABEL_BY_HAND, "and %zu more; add --verbose", all - shown);
}

void manual_recoveries_json(struct json *j, const struct model *m,
                            const struct requirement_results *results)
{
	static const char *const ways[] = {
		[WAY_NONE] = "wait",
		[WAY_ALONE] = "run-alone",
		[WAY_PROMOTE] = "promote",
		[WAY_RESTORE] = "restore",
	};

	if (!results->by_hand.len)
		return;
	json_add(j, "by_hand: [");
	VEC_EACH(r, &results->by_hand) {
		const struct outcome *o = &r->outcome;
		const uint32_t cause = o->way || !o->wait.length ? r->service : o->wait.cause;
		const bool is_assumed = assumed_parts_of_recoveries(m, results, cause);

		json_add(j, "{service: %s, way: %s, rto_s: seconds %jd, time_assumed: !%d}",
		         str_text(m->strings, m->services[r->service].name), ways[o->way], o->rto,
		         is_assumed);
	}
	json_close(j);
}

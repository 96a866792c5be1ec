/* traffic - checks bandwidth, re-replication and the cost of leaders, FL310 to FL312, FL415 */
#include <math.h>

#include "analysis/traffic/traffic.h"
#include "base/amount.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "words/phrases.h"

/* Sets the reason, and the rest of the identity. */
static void explain_flow(const struct check *c, const struct traffic_flow *f, double bytes_per_s,
                         struct finding_text *w)
{
	char sent[32], bandwidth[32];

	sb_addf(&w->why, "it has %s, and replication sends %s", bandwidth_text(f->bandwidth, bandwidth),
	        rate_text(bytes_per_s, sent));
	identify(c, w, "%s go from ", sent);
	identify_places(c, w, &f->from, 1);
	identify(c, w, " to ");
	identify_places(c, w, &f->to, 1);
	identify(c, w, ID_LINK_BANDWIDTH, bandwidth);
}

/* Rounds up to three significant digits. */
static double round_up(double bytes)
{
	double unit = pow(10, floor(log10(bytes)) - 2);

	return ceil(bytes / unit) * unit;
}

static const struct extent *measure_overload(const struct check *c, double needed, double capacity)
{
	const double percent = capacity > 0 ? fmin(100 * needed / capacity, INT32_MAX) : INT32_MAX;

	return extent_of(&c->diags->arena, MEASURE_LOAD, "", llround(percent));
}

static void evaluate_flow(struct check *c, const struct traffic_flow *f)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	place_id domains[3] = {f->from, f->to, f->worst};
	const bool is_always = f->bytes_per_s > f->bandwidth;
	const double sent = is_always ? f->bytes_per_s : f->worst_bytes_per_s;
	char text[32];

	if (f->assumed || (!is_always && (f->worst == NO_PLACE || sent <= f->bandwidth)))
		return;
	if (is_always) {
		sb_add_phrase(&w.message, c->m, "the link from {domain %u} to {domain %u} is overloaded",
		              f->from, f->to);
	} else {
		set_failure(c, f->worst, &w);
		sb_add_phrase(&w.message, c->m, "the link from {domain %u} to {domain %u} is overloaded if %s",
		              f->from, f->to, sb_text(&w.when));
		identify(c, &w, "when ");
		identify_failures(c, &w);
		identify(c, &w, ", ");
	}
	w.domains = domains;
	w.ndomains = is_always ? 2 : 3;
	explain_flow(c, f, sent, &w);
	sb_addf(&w.hint, "use a link of %s", bandwidth_text(round_up(sent), text));
	w.extent = measure_overload(c, sent, f->bandwidth);
	select_service(c, f->service);
	report_text(c, is_always ? "FL310" : "FL311", c->sv->pos, NULL, &w);
}

/* ---- re-replication that takes too long ---- */

/*
 * Returns the average time in seconds between failures at the level, or INFINITY if it is unknown.
 */
static double seconds_between_failures(const struct model *m, uint8_t level)
{
	double a_second = 0;

	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].level == level) {
			duration mtbf = place_attributes(m, d).mtbf;

			a_second += mtbf == DURATION_NONE ? 0 : 1 / duration_seconds(mtbf);
		}
	return a_second > 0 ? 1 / a_second : INFINITY;
}

/* Returns the failure at this level with the longest re-replication, or NULL. */
static const struct failure_traffic *longest_refill(const struct model *m, const struct traffic *t,
                                                    uint8_t level)
{
	const struct failure_traffic *longest = NULL;

	ARRAY_EACH(d, t->failures, t->nfailures)
		if (place_level(m, d->place) == level && isfinite(d->refill_s) &&
		    (!longest || d->refill_s > longest->refill_s))
			longest = d;
	return longest;
}

static duration nearest_second(double seconds)
{
	return (duration)llround(seconds) * 1000000;
}

static void evaluate_refills(struct check *c, const struct traffic *t, uint8_t level)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 1};
	const struct failure_traffic *d = longest_refill(c->m, t, level);
	double pause = d ? seconds_between_failures(c->m, level) : INFINITY;
	char refill_text[32], next_text[32];

	if (!d || d->refill_s <= pause)
		return;
	const duration refill = nearest_second(d->refill_s), next = nearest_second(pause);
	place_id place = d->place;
	w.domains = &place;
	sb_add_phrase(&w.message, c->m, "{kinds %u} fail faster than their data is re-replicated", level);
	sb_add_phrase(
		&w.why, c->m,
		"that takes {most %jd} for {domain %u}, and on average one fails every {least %jd}", refill,
		place, next);
	sb_add(&w.hint, d->assumed ? "set 'bandwidth', if yours differs from the default" :
	                             "use more bandwidth, or less data on each machine");
	identify(c, &w, ID_REFILL_OF);
	identify_places(c, &w, &place, 1);
	identify(c, &w, ID_SLOW_REFILL, duration_text(refill, refill_text), level,
	         duration_text(next, next_text));
	w.extent = measure_overload(c, d->refill_s, pause);
	report_text(c, "FL312", c->m->domains[place].pos, NULL, &w);
}

/* Limit of about 2 s, because commits may wait for the check. */
#define MAX_FAILURE_WORK (1u << 22)

/* Simulates failures only if the file sets a bandwidth or an MTBF. */
static bool needs_failures(const struct model *m)
{
	bool matter = false;

	ARRAY_EACH(level, m->level_attributes, m->nlevels + 1)
		matter |= level->bandwidth >= 0 || level->mtbf != DURATION_NONE;
	ARRAY_EACH(own, m->own_attributes, m->nown_attributes)
		matter |= own->attributes.bandwidth >= 0 || own->attributes.mtbf != DURATION_NONE;
	ARRAY_EACH(l, m->links, m->nlinks)
		matter |= l->bandwidth >= 0;
	return matter;
}

void evaluate_traffic(const struct check *c)
{
	struct check of = *c;
	struct traffic t;

	if (!model_sets_traffic(c->m))
		return;
	analysis_traffic(c->a, 0,
	                 needs_failures(c->m) && traffic_failure_work(c->a) <= MAX_FAILURE_WORK, &t);
	for (uint8_t level = 1; level <= c->m->nlevels; level++)
		evaluate_refills(&of, &t, level);
	for (uint32_t i = 0; i < t.nflows; i++)
		evaluate_flow(&of, &t.flows[i]);
	traffic_release(&t);
}

/* ---- cheaper leaders ---- */

static bool has_expensive_leader(const struct check *c, uint32_t shard)
{
	struct cheapest_leader found;

	return leader_prices_of(c->prices, shard, &found) && traffic_has_cheaper_leader(&found);
}

static void describe_leader(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	struct cheapest_leader found;

	leader_prices_of(c->prices, shard, &found);
	const domain_id cheapest = shard_places(c->m, shard)[found.replica];
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' is cheaper with its leader on {place %u}", shard,
	              cheapest);
	sb_add_phrase(&ret->why, c->m, "replication would cost {money %f} a month instead of {money %f}",
	              found.cost_after, found.cost_before);
	sb_add(&ret->hint, "list that replica first, and let the system prefer it as leader");
	identify(c, ret, ID_COSTLY_LEADER, shard, found.cost_before, cheapest, found.cost_after);
	ret->domains = arena_alloc(&c->diags->arena, sizeof(*ret->domains));
	ret->domains[ret->ndomains++] = cheapest;
}

void evaluate_leaders(const struct check *c)
{
	if (c->prices && c->sv->traffic > 0 && c->sv->sem.min_fragments < 2)
		report_finding(c, &(struct finding){"FL415", c->sv->pos, NULL, has_expensive_leader,
		                                    .describe = describe_leader});
}

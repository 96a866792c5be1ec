/* latency - checks for failures that leave a shard with a distant quorum, FL412 */
#include "analysis/survive/survive.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "words/phrases.h"

#define DISTANT_FACTOR 10 /* factor between the latencies */

static const struct slowdown *slowdown_here(const struct check *c, uint32_t shard)
{
	return slowdown_of(*(struct slowdowns *const *)c->context, shard);
}

static bool has_distant_quorum(const struct check *c, uint32_t shard)
{
	return slowdown_here(c, shard)->found;
}

static bool has_all_distant_quorum(const struct check *c, uint32_t class)
{
	return has_distant_quorum(c, analysis_placement_class(c->a, class)->first_shard);
}

/* Appends a text such as "now, a write from e1 waits for e3". */
static void add_wait(struct strbuf *sb, const struct check *c, uint32_t shard, const char *when,
                     const struct latency *l)
{
	const domain_id *places = shard_places(c->m, shard);

	if (l->by == l->from)
		sb_add_phrase(sb, c->m, "%s, a write from {place %u} waits for no other replica", when,
		              places[l->from]);
	else
		sb_add_phrase(sb, c->m, "%s, a write from {place %u} waits for {place %u}", when,
		              places[l->from], places[l->by]);
}

static void describe_slowdown(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct slowdown s = *slowdown_here(c, shard);

	set_failure(c, slowdown_place(c->a, shard, &s), ret);
	if (model_sets_rtt(c->m)) {
		sb_add_phrase(&ret->message, c->m,
		              "writes to '{shard %u}' take {time %jd} instead of "
		              "{time %jd} if %s",
		              shard, s.after.time, s.before.time, sb_text(&ret->when));
	} else {
		sb_add_phrase(&ret->message, c->m, "writes to '{shard %u}' may be much slower if %s", shard,
		              sb_text(&ret->when));
		sb_add(&ret->alternative, "if these are close to each other, set 'rtt' in 'domains'");
		sb_add(&ret->assumption, "is fast enough with a distant quorum; 'rtt' is not set");
	}
	add_wait(&ret->why, c, shard, "now", &s.before);
	add_wait(&ret->further_why, c, shard, "then", &s.after);
	sb_add(&ret->hint, "check with 'faultline latency' whether that is acceptable");
	share_note(ret, hash_mix((uint64_t)s.before.time) ^ (uint64_t)s.after.time);
	identify(c, ret, ID_FAR_QUORUM, shard);
	identify_failures(c, ret);
	identify(c, ret, ID_SLOWER_WRITE, s.after.time, s.before.time);
}

void evaluate_latency(const struct check *c)
{
	CLEANUP(slowdowns_release)
	struct slowdowns slowdowns = {.a = c->a, .rtts = c->rtts, .factor = DISTANT_FACTOR};
	struct slowdowns *context = &slowdowns;

	if (!c->sv->nsurvive)
		return;
	survive_levels(c->sv, &slowdowns.levels);
	/* otherwise, shards of a placement class can differ */
	bool alike = rtts_by_level(c->rtts);
	report_finding(c, &(struct finding){
		"FL412", c->sv->survive[0].pos, alike ? has_all_distant_quorum : NULL,
		alike ? NULL : has_distant_quorum, describe_slowdown, .context = &context});
}

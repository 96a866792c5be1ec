/* failure_text - describes the failures in a finding */

#include "check/check_p.h"
#include "words/name_words.h"

#define PLACES_NAMED 4

static void clear_failures(struct finding_text *w)
{
	vec_clear(&w->failed);
	vec_clear(&w->rounds);
	sb_clear(&w->when);
	w->ndomains = 0;
}

/* Makes a round of the places that were added to `failed` since the last one, if there are any. */
static void end_round(const struct check *c, bool is_after_repair, struct finding_text *w)
{
	const uint32_t begin = w->ndomains, n = (uint32_t)w->failed.len - begin;

	if (!n)
		return;
	if (begin)
		sb_add(&w->when, is_after_repair ? " and, after the repair, " : " and then ");
	sb_add_list_of(&w->when, c->m, w->failed.at + begin, n, PLACES_NAMED, sb_add_plain_place);
	sb_add(&w->when, n == 1 ? " fails" : " fail");
	w->domains = w->failed.at;
	w->ndomains = begin + n;
	vec_push(&w->rounds, (struct failure_round){w->ndomains, is_after_repair});
}

void set_failure(const struct check *c, place_id p, struct finding_text *ret)
{
	clear_failures(ret);
	vec_push(&ret->failed, p);
	end_round(c, false, ret);
}

void set_counterexample(const struct check *c, uint32_t shard, const struct counterexample *w,
                        struct finding_text *ret)
{
	const uint8_t steps = w->nunits ? w->units[w->nunits - 1].step : 0;

	clear_failures(ret);
	for (uint8_t step = 0; step <= steps; step++) {
		counterexample_add_places(c->a, shard, w, step, &ret->failed);
		end_round(c, false, ret);
	}
}

/* Returns whether the systems repair themselves between two failures. */
static bool is_repaired_between(const struct need_failure *f, uint32_t a, uint32_t b)
{
	for (uint32_t i = a; f->requirement && i < b; i++)
		if (survive_step_is_repair(&f->requirement->steps[i]))
			return true;
	return false;
}

void set_need_failures(const struct check *c, const struct need_failure *f,
                       struct finding_text *ret)
{
	const uint32_t *steps = f->failed_in_step;
	bool is_after_repair = false;

	clear_failures(ret);
	for (uint32_t i = 0; i < f->nfailed; i++) {
		if (i && steps && steps[i] != steps[i - 1]) {
			end_round(c, is_after_repair, ret);
			is_after_repair = is_repaired_between(f, steps[i - 1], steps[i]);
		}
		vec_push(&ret->failed, f->failed[i]);
	}
	end_round(c, is_after_repair, ret);
}

void identify_failures(const struct check *c, struct finding_text *w)
{
	uint32_t begin = 0;

	VEC_EACH(round, &w->rounds) {
		if (begin)
			identify(c, w, "%s", round->is_after_repair ? " and " : " and then ");
		identify_places(c, w, w->failed.at + begin, round->end - begin);
		identify(c, w, "%s%s", round->end - begin == 1 ? " dies" : " die",
		         round->is_after_repair ? " after the repair" : "");
		begin = round->end;
	}
}

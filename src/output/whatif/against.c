/* against - the shards that differ between two states, and why, for `--against` */
#include "engine/comparison.h"
#include "output/output_p.h"
#include "output/whatif/whatif_p.h"
#include "output/whatif/whatif_report.h"
#include "output/words/quorum_words.h"
#include "output/words/unit_words.h"
#include "output/words/vocabulary.h"

enum { MOST_CONTRASTS = 12 };

/* The quorum is that of the first shard. */
static void add_side(struct answer_form *form, const char *name, const char *mark,
                     const struct state *s, uint32_t shard)
{
	const struct situation now = situation_of_shard(s, shard);
	const enum condition requests = condition_of_requests(now.troubles);
	CLEANUP(sb_release) struct strbuf quorum = {0}, state = {0}, data = {0};

	sb_add_quorum(&quorum, form->model, &now, (const uint16_t[2]){0}, WORDING_FULL);
	sb_add_condition(&state, form->model, requests,
	                 &(struct condition_details){.waits_for = now.waits_for});
	sb_add_data(&data, &now);
	answer_row(form);
	answer_cell(form, TONE_PLAIN, "%s", name);
	answer_cell(form, TONE_STRONG, "%s", mark);
	answer_cell(form, TONE_PLAIN, "%s", sb_text(&quorum));
	answer_cell(form, condition_terms[requests].tone, "%s", sb_text(&state));
	answer_cell(form, condition_terms[condition_of_data(now.troubles)].tone, "%s", sb_text(&data));
	answer_cell(form, TONE_PLAIN, "{rough %jd}", now.outcome.rto);
}

static const char *name_leader(struct answer_form *form, const struct state *s, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(s));
	const uint16_t leader = state_outcome(s, shard)->leader;

	if (leader >= shard_size(m, shard))
		return "none";
	return answer_text(form, "{place %u}", shard_places(m, shard)[leader]);
}

static void add_contrast(struct answer_form *form, const struct shard_diff *d,
                         const struct state *a, const struct state *b)
{
	const struct outcome_line line = {
		.service = d->service, .nshards = d->n, .examples = {d->first[0]}};
	const char *name = answer_name_of_line(form, &line);

	add_side(form, name, "A", a, d->first[0]);
	add_side(form, "", "B", b, d->first[0]);
	if (!d->moved || !is_running(&d->a) || !is_running(&d->b))
		return;
	if (d->n == 1)
		answer_line(form, LABEL_LEADERS, "%s in A, %s in B", name_leader(form, a, d->first[0]),
		            name_leader(form, b, d->first[0]));
	else
		answer_line(form, LABEL_LEADERS, "differ");
	answer_subject(form, "%s", name);
}

static const char *name_steps(struct answer_form *form, const struct state_after_steps *w)
{
	CLEANUP(sb_release) struct strbuf steps = {0};

	sb_add_sequence(&steps, form->model, w->steps, w->nsteps);
	return w->nsteps ? answer_text(form, "'%s'", sb_text(&steps)) : "everything up";
}

void against_text(FILE *out, const struct state_after_steps *a, const struct state_after_steps *b,
                  struct text_look look)
{
	const struct model *m = engine_model(state_engine(a->state));
	CLEANUP(answer_release) struct answer_form form = {.model = m};
	CLEANUP(comparison_release) struct comparison c;
	uint32_t budget = UINT32_MAX, differing = 0, hidden = 0;

	comparison_begin(&c, a->state, b->state, false);
	while (comparison_continue(&c, &budget))
		budget = UINT32_MAX;
	VEC_KEEP(d, &c.all, !is_part_of_service(&m->services[d->service]));
	answer_headings(&form, "Service", "", "Quorum", "Now", "Data", "RTO");
	VEC_EACH(d, &c.all) {
		differing += d->n;
		if (d - c.all.at < MOST_CONTRASTS)
			add_contrast(&form, d, a->state, b->state);
		else
			hidden += d->n;
	}
	if (hidden) {
		answer_row(&form);
		answer_cell(&form, TONE_FAINT, "and %u more, none worse in B", hidden);
	}
	if (differing)
		answer_headline(&form, "different", TONE_STRONG, "%s (A) and %s (B) differ for %u %s.",
		                name_steps(&form, a), name_steps(&form, b), differing,
		                shard_word(m, differing != 1));
	else
		answer_headline(&form, "same", TONE_STRONG, "%s and %s have the same result.",
		                name_steps(&form, a), name_steps(&form, b));
	answer_print(out, &form, look);
}

void against_json(FILE *out, const char *file, const struct state_after_steps *a,
                  const struct state_after_steps *b)
{
	const struct state_after_steps *const sides[] = {a, b};
	const struct model *m = engine_model(state_engine(a->state));
	struct json j = json_report(out, file);
	uint32_t alike = 0;

	for (int i = 0; i < 2; i++) {
		const struct state_after_steps *w = sides[i];
		CLEANUP(sb_release) struct strbuf steps = {0};

		sb_add_sequence(&steps, m, w->steps, w->nsteps);
		json_open_object(&j, i ? "b" : "a");
		json_text(&j, "actions", sb_text(&steps));
		json_state_summary(&j, w->state);
		json_close(&j);
	}
	json_open_array(&j, "differ");
	for (uint32_t g = 0; g < m->nshards; g++) {
		if (shards_equal(a->state, b->state, g)) {
			alike++;
			continue;
		}
		json_open_object(&j, NULL);
		json_named_shard(&j, m, g);
		for (int i = 0; i < 2; i++) {
			json_open_object(&j, i ? "b" : "a");
			json_outcome(&j, sides[i]->state, g);
			json_close(&j);
		}
		json_close(&j);
	}
	json_add(&j, "], alike: %u", alike);
	json_end(&j);
}

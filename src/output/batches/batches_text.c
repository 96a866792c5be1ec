/* batches_text - the batches of a maintenance, and the domains that are in none */
#include "output/batches/batches_text.h"

#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "output/can/harm_words.h"
#include "output/document/document_columns.h"
#include "output/words/advice_words.h"
#include "output/words/shard_counts.h"
#include "output/words/unknown_lines.h"
#include "output/words/unknown_words.h"
#include "output/words/vocabulary.h"

#define CELLS_IN_LINE 34 /* for the domains of a batch */
#define CELLS_IN_TABLE 200
#define SERVICES_SHOWN 4u
#define REASONS_SHOWN 10u
#define NAMES_IN_SUBJECT 5u

/* ---- the domains of a batch ---- */

/* Returns how many domains of the level are in `d`, if the batch has all of them; otherwise 0. */
static uint32_t count_if_whole(const struct model *m, uint8_t level, const struct batch *b,
                               domain_id d)
{
	uint32_t all = 0, drained = 0;

	for (domain_id i = d; i < m->domains[d].end; i++)
		all += m->domains[i].level == level;
	ARRAY_EACH(p, b->domains, b->n)
		drained += domain_contains(m, d, *p);
	return drained == all ? all : 0;
}

/* The widest domain that a batch drains as a whole, and the number of its domains in there. */
struct whole_domain { place_id place; uint32_t n; };

static struct whole_domain widest_whole(const struct model *m, uint8_t level, const struct batch *b,
                                        place_id p)
{
	struct whole_domain widest = {p, 1};

	while (p < m->ndomains && m->domains[p].parent != ROOT) {
		p = m->domains[p].parent;
		const uint32_t n = count_if_whole(m, level, b, p);

		if (!n)
			break;
		if (n > widest.n)
			widest = (struct whole_domain){p, n};
	}
	return widest;
}

/* Names the domains of a batch as far as they fit into `cells`, and counts the others. */
static const char *name_domains(struct answer_form *a, uint8_t level, const struct batch *b,
                                int cells, bool *ret_is_complete)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	uint32_t named = 0;

	while (named < b->n) {
		const struct whole_domain whole = widest_whole(a->model, level, b, b->domains[named]);
		const char *name = answer_text(a, whole.n > 1 ? "%sall of {place %u}" : "%s{place %u}",
		                               named ? ", " : "", whole.place);

		cells -= text_cells(name);
		if (named && cells < 0 && !a->is_verbose)
			break;
		sb_add(&names, name);
		named += whole.n;
	}
	*ret_is_complete = named == b->n;
	if (named < b->n)
		sb_addf(&names, " and %u more", b->n - named);
	return answer_text(a, "%s", sb_text(&names));
}

const char *name_batch(struct answer_form *a, uint8_t level, const struct batch *b)
{
	bool is_complete;

	return name_domains(a, level, b, CELLS_IN_LINE, &is_complete);
}

static void add_csv_hint(struct answer_form *a, uint8_t level)
{
	answer_line(a, LABEL_MORE, "--verbose and --format csv list every {kind %u}", level);
}

/* ---- the table ---- */

static void add_services_cell(struct answer_form *a, enum tone tone, struct batch_services s)
{
	if (s.n)
		answer_cell(a, tone, "%s", answer_list(a, s.at, s.n, SERVICES_SHOWN, sb_add_name_of_service));
	else
		answer_cell(a, TONE_FAINT, "-");
}

static void add_pause_cell(struct answer_form *a, const struct batch *b)
{
	if (!b->paused)
		answer_cell(a, TONE_FAINT, "-");
	else if (b->pause == DURATION_NONE)
		answer_cell(a, TONE_WARNING, "unknown");
	else
		answer_cell(a, TONE_PLAIN, "{rough %jd}", b->pause);
}

static const char *title_of_level(struct answer_form *a, uint8_t level)
{
	CLEANUP(sb_release) struct strbuf title = {0};

	sb_add_level_word(&title, a->model, level, true);
	title.text[0] = ascii_upper(title.text[0]);
	return answer_text(a, "%s", sb_text(&title));
}

static void add_table(struct answer_form *a, const struct batches_facts *f)
{
	bool has_pauses = false, has_stops = false;

	ARRAY_EACH(b, f->batches->batches, f->batches->nbatches) {
		has_pauses |= b->paused > 0;
		has_stops |= b->stopped.n > 0;
	}
	answer_column(a, COLUMN_OF_WORDS, "Batch");
	answer_column(a, COLUMN_OF_WORDS, title_of_level(a, f->question->level));
	if (has_pauses)
		answer_column(a, COLUMN_OF_AMOUNTS, "Writes pause");
	if (has_stops)
		answer_column(a, COLUMN_OF_WORDS, "Stops");
	answer_column(a, COLUMN_OF_WORDS, "Without a spare");
	for (uint32_t i = 0; i < f->batches->nbatches; i++) {
		const struct batch *b = &f->batches->batches[i];
		bool is_complete;

		answer_row(a);
		answer_cell(a, TONE_PLAIN, "%u", i + 1);
		answer_cell(a, TONE_STRONG, "%s",
		            name_domains(a, f->question->level, b, CELLS_IN_TABLE, &is_complete));
		if (has_pauses)
			add_pause_cell(a, b);
		if (has_stops)
			add_services_cell(a, TONE_BAD, b->stopped);
		add_services_cell(a, TONE_WARNING, b->no_spare);
		if (!is_complete)
			add_csv_hint(a, f->question->level);
	}
}

static void add_handovers(struct answer_form *a, const struct batch *b, uint32_t number)
{
	ARRAY_EACH(h, b->handovers, b->nhandovers) {
		answer_add_handover(a, h);
		answer_subject(a, "batch %u", number);
	}
}

static void add_batch_number(struct strbuf *sb, const struct model *m, uint32_t number)
{
	(void)m;
	sb_addf(sb, "%u", number);
}

/* Adds what an operator does for a service after the batches that have its members. */
static void add_completion(struct answer_form *a, const struct batches *b, uint32_t service)
{
	CLEANUP(vec_release) VEC(uint32_t) numbers = {0};

	for (uint32_t i = 0; i < b->nbatches; i++)
		if (needs_operator(a->model, service, b->batches[i].domains, b->batches[i].n))
			vec_push(&numbers, i + 1);
	if (!numbers.len)
		return;
	answer_add_completion(a, LABEL_THEN, service);
	if (numbers.len == b->nbatches)
		answer_subject(a, "each batch");
	else
		answer_subject(a, numbers.len == 1 ? "batch %s" : "batches %s",
		               answer_list(a, numbers.at, numbers.len, numbers.len, add_batch_number));
}

/* ---- domains that can't be drained ---- */

static const char *why_harmed(struct answer_form *a, struct engine *e,
                              const struct drain_loss *loss)
{
	const uint32_t service = owner_of_service(a->model, model_service_of(a->model, loss->shard));
	const trouble_set troubles = troubles_of(evaluate_outcome(e, loss->transition));
	CLEANUP(sb_release) struct strbuf text = {0};

	if (loss->when == LOST_TO_FAILURES)
		return answer_text(a, "{service %u} would survive fewer further failures", service);
	if (loss->when == LOST_ON_RETURN)
		return answer_text(a, "{service %u} wouldn't recover when it is back", service);
	if (loss->harm == HARM_UNUSABLE)
		return answer_text(a, "{service %u} doesn't run even with everything up", service);
	if (loss->when == LOST_BEFORE)
		return answer_text(a, "{service %u} has stopped, and needs it to recover", service);
	if (loss->harm == HARM_PAUSE && loss->pause == DURATION_NONE)
		return answer_text(a, "{service %u} would pause for an unknown time", service);
	if (loss->harm == HARM_PAUSE)
		return answer_text(a, "{service %u} would pause for {about %jd}", service, loss->pause);
	const enum condition condition =
		troubles & STOP_TROUBLES ? condition_of_requests(troubles) : condition_of(troubles);
	sb_add_services_with(&text, a->model, (struct service_count){.n = 1, .first = service},
	                     condition, MOOD_WOULD);
	return answer_text(a, "%s", sb_text(&text));
}

const char *why_undrainable(struct answer_form *a, struct engine *e, const struct undrainable *u)
{
	CLEANUP(sb_release) struct strbuf budget = {0};

	switch (u->loss.when) {
	case LOST_IN_DOUBT:
		return "can't tell whether it is safe";
	case LOST_TO_LOAD:
		return answer_text(a, "{place %u} would be overloaded", u->loss.machine);
	case LOST_TO_BUDGET:
		sb_add_doubt(&budget, a->model, u->loss.doubt);
		return answer_text(a, "%s", sb_text(&budget));
	default:
		return why_harmed(a, e, &u->loss);
	}
}

/* Domains that can't be drained for the same reason. */
struct refusal {
	const char *why;
	struct undrainable first; /* with the longest pause of all */
	place_list places;
};
typedef VEC(struct refusal) refusal_list;

/* Returns false if the list has no room for another reason. */
static bool add_refusal(refusal_list *all, size_t most, const char *why,
                        const struct undrainable *u)
{
	VEC_EACH(r, all)
		if (r->first.after_others == u->after_others && !strcmp(r->why, why)) {
			vec_push(&r->places, u->place);
			return true;
		}
	if (all->len == most)
		return false;
	struct refusal first = {why, *u, .places = {0}};
	vec_push(&first.places, u->place);
	vec_push(all, first);
	return true;
}

static void add_accepting_options(struct answer_form *a, const struct batches *b)
{
	if (b->advice_ran_out)
		answer_line(a, LABEL_NOT_CHECKED, "whether --pause, --partial or --may-stop allow more");
	if (!b->options)
		return;
	answer_line(a, LABEL_NEVER, "to accept that, add");
	answer_command(a, "{text %s}", TEXT(&a->arena, sb_add_advice_options, b->options));
	answer_add_advice_notes(a, b->options);
}

static const char *refusal_template(const struct refusal *r)
{
	if (r->first.after_others)
		return "after the other batches, %s";
	return r->places.len > 1 ? "for any one of them, %s" : "%s";
}

static void add_refusals(struct answer_form *a, const struct batches_facts *f)
{
	CLEANUP(vec_release) refusal_list all = {0};
	bool is_complete = true;

	ARRAY_EACH(u, f->batches->undrainable, f->batches->nundrainable)
		is_complete &= add_refusal(&all, a->is_verbose ? SIZE_MAX : REASONS_SHOWN,
		                           why_undrainable(a, f->engine, u), u);
	VEC_EACH(r, &all) {
		answer_line(a, LABEL_NEVER, refusal_template(r), r->why);
		answer_subject(a, "%s",
		               answer_list(a, r->places.at, r->places.len, NAMES_IN_SUBJECT, sb_add_place));
		is_complete &= r->places.len == answer_limit(a, r->places.len, NAMES_IN_SUBJECT);
		vec_free(&r->places);
	}
	add_accepting_options(a, f->batches);
	if (!is_complete)
		add_csv_hint(a, f->question->level);
}

/* ---- the whole plan ---- */

static void add_headline(struct answer_form *a, const struct batches_facts *f)
{
	const struct batches *b = f->batches;
	const uint8_t level = f->question->level;
	const uint32_t up = b->domains - b->down_at_start - b->networks;
	const uint32_t planned = up - b->nundrainable - b->nuntried;

	if (!up)
		answer_headline(a, NULL, TONE_PLAIN, "There is no {kind %u} to drain.", level);
	else if (!planned && b->nuntried)
		answer_headline(a, NULL, TONE_PLAIN, "No batch was found before the search was stopped.");
	else if (!planned)
		answer_headline(a, NULL, TONE_PLAIN, "No {kind %u} can be drained.", level);
	else if (planned == up && up > 2)
		answer_headline(a, NULL, TONE_PLAIN, "All %u {kinds %u} can be drained, in "
		                "{count %u|batch|batches}.", up, level, b->nbatches);
	else
		answer_headline(a, NULL, TONE_PLAIN, "%u of %s can be drained, in {count %u|batch|batches}.",
		                planned, count_domains(a, up, level), b->nbatches);
}

/* Returns whether a batch drains several machines of the first shard of a service. */
static bool drains_several(const struct model *m, const struct batches *all, uint32_t service)
{
	const uint32_t shard = m->services[service].first_shard;

	ARRAY_EACH(b, all->batches, all->nbatches) {
		uint32_t n = 0;

		ARRAY_EACH(replica, shard_places(m, shard), shard_size(m, shard))
			ARRAY_EACH(drained, b->domains, b->n)
				n += place_covers(m, *drained, *replica);
		if (n > 1)
			return true;
	}
	return false;
}

static void add_doubts(struct answer_form *a, const struct batches *b)
{
	const struct model *m = a->model;
	CLEANUP(named_doubt_release) struct named_doubt spread = {0};

	if (b->doubts.len)
		answer_line(a, LABEL_WHY, "the plan is cautious, because something is unknown");
	VEC_EACH(d, &b->doubts)
		answer_add_unknown(a, *d);
	/* a batch may drain several machines only because each copy should be in another rack */
	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if (d->reading == READING_SPREAD && !d->is_assumed && !spread.about.len &&
		    drains_several(m, b, d->service))
			vec_push(&spread.about, d);
	answer_add_named_doubt(a, &spread, DETAIL_DECISIVE);
	answer_add_assumed_doubts(a);
}

static void add_limits(struct answer_form *a, const struct batches_facts *f)
{
	const struct batches *b = f->batches;

	if (b->nuntried)
		answer_line(a, LABEL_NOT_CHECKED, "%s, because the search was stopped",
		            answer_list(a, b->untried, b->nuntried, NAMES_IN_SUBJECT, sb_add_place));
	else if (b->undecided)
		answer_line(a, LABEL_NOT_CHECKED, "whether fewer batches are enough");
	if (b->headroom_undecided)
		answer_line(a, LABEL_NOT_CHECKED, "some further failures, because there are too many");
	if (b->networks)
		answer_line(a, LABEL_NO_EFFECT, "{count %u|network has|networks have} nothing to drain",
		            b->networks);
}

void answer_batches(struct answer_form *a, const struct batches_facts *f)
{
	const struct batches *b = f->batches;

	a->pause_limit = f->question->pause;
	add_headline(a, f);
	add_table(a, f);
	for (uint32_t i = 0; i < b->nbatches; i++)
		add_handovers(a, &b->batches[i], i + 1);
	for (uint32_t service = 0; service < a->model->nservices; service++)
		add_completion(a, b, service);
	if (b->nbatches > 1)
		answer_line(a, LABEL_THEN, "let the replicas of each batch catch up before the next one");
	add_refusals(a, f);
	add_limits(a, f);
	add_doubts(a, b);
}

/* batches_text - the batches of a maintenance, and the domains that are in none */
#include "output/batches/batches_text.h"

#include <string.h>

#include "analysis/unknowns/unknown_lists.h"
#include "base/ascii.h"
#include "base/text.h"
#include "model/labels.h"
#include "output/can/harm_words.h"
#include "words/advice_words.h"
#include "words/document/document_columns.h"
#include "words/shard_counts.h"
#include "words/unknown_lines.h"
#include "words/unknown_words.h"
#include "words/vocabulary.h"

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

	while (p < m->ndomains && domain_written_parent(m, p) != ROOT) {
		p = domain_written_parent(m, p);
		const uint32_t n = count_if_whole(m, level, b, p);

		if (!n)
			break;
		if (n > widest.n)
			widest = (struct whole_domain){p, n};
	}
	return widest;
}

/* Names the domains of a batch as far as they fit into `cells`, and counts the others. */
static const char *name_domains(struct document *doc, uint8_t level, const struct batch *b,
                                int cells, bool *ret_is_complete)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	uint32_t named = 0;

	while (named < b->n) {
		const struct whole_domain whole = widest_whole(doc->model, level, b, b->domains[named]);
		const char *name = document_text(doc, whole.n > 1 ? "%sall of {place %u}" : "%s{place %u}",
		                                 named ? ", " : "", whole.place);

		if (!doc->is_verbose)
			name = TEXT(&doc->arena, sb_add_labeled_text, doc->model, name);
		cells -= text_cells(name);
		if (named && cells < 0 && !doc->is_verbose)
			break;
		sb_add(&names, name);
		named += whole.n;
	}
	*ret_is_complete = named == b->n;
	if (named < b->n)
		sb_addf(&names, " and %u more", b->n - named);
	return document_text(doc, "%s", sb_text(&names));
}

const char *batch_name(struct document *doc, uint8_t level, const struct batch *b)
{
	bool is_complete;

	return name_domains(doc, level, b, CELLS_IN_LINE, &is_complete);
}

static void add_csv_hint(struct document *doc, uint8_t level)
{
	document_line(doc, LABEL_MORE, "--verbose and --format csv list every {kind %u}", level);
}

/* ---- the table ---- */

static void add_services_cell(struct document *doc, enum tone tone, struct batch_services s)
{
	if (s.n)
		document_cell(doc, tone, "%s", document_list(doc, s.at, s.n, SERVICES_SHOWN, sb_add_name_of_service));
	else
		document_cell(doc, TONE_FAINT, "-");
}

static void add_pause_cell(struct document *doc, const struct batch *b)
{
	if (!b->paused)
		document_cell(doc, TONE_FAINT, "-");
	else if (b->pause == DURATION_NONE)
		document_cell(doc, TONE_WARNING, "unknown");
	else
		document_cell(doc, TONE_PLAIN, "{rough %jd}", b->pause);
}

static const char *title_of_level(struct document *doc, uint8_t level)
{
	char *title = TEXT(&doc->arena, sb_add_level_word, doc->model, level, true);

	*title = ascii_upper(*title);
	return title;
}

static void add_table(struct document *doc, const struct batches_facts *f)
{
	bool has_pauses = false, has_stops = false;

	ARRAY_EACH(b, f->batches->batches, f->batches->nbatches) {
		has_pauses |= b->paused > 0;
		has_stops |= b->stopped.n > 0;
	}
	document_column(doc, COLUMN_OF_WORDS, "Batch");
	document_column(doc, COLUMN_OF_WORDS, title_of_level(doc, f->question->level));
	if (has_pauses)
		document_column(doc, COLUMN_OF_AMOUNTS, "Writes pause");
	if (has_stops)
		document_column(doc, COLUMN_OF_WORDS, "Stops");
	document_column(doc, COLUMN_OF_WORDS, "Without a spare");
	for (uint32_t i = 0; i < f->batches->nbatches; i++) {
		const struct batch *b = &f->batches->batches[i];
		bool is_complete;

		document_row(doc);
		document_cell(doc, TONE_PLAIN, "%u", i + 1);
		document_cell(doc, TONE_STRONG, "%s",
		              name_domains(doc, f->question->level, b, CELLS_IN_TABLE, &is_complete));
		if (has_pauses)
			add_pause_cell(doc, b);
		if (has_stops)
			add_services_cell(doc, TONE_BAD, b->stopped);
		add_services_cell(doc, TONE_WARNING, b->no_spare);
		if (!is_complete)
			add_csv_hint(doc, f->question->level);
	}
}

static void add_handovers(struct document *doc, const struct batch *b, uint32_t number)
{
	ARRAY_EACH(h, b->handovers, b->nhandovers) {
		document_add_handover(doc, h);
		document_subject(doc, "batch %u", number);
	}
}

static void add_batch_number(struct strbuf *sb, const struct model *m, uint32_t number)
{
	(void)m;
	sb_addf(sb, "%u", number);
}

/* Adds what an operator does for a service after the batches that have its members. */
static void add_completion(struct document *doc, const struct batches *b, uint32_t service)
{
	CLEANUP(vec_release) VEC(uint32_t) numbers = {0};

	for (uint32_t i = 0; i < b->nbatches; i++)
		if (service_needs_operator(doc->model, service, b->batches[i].domains, b->batches[i].n))
			vec_push(&numbers, i + 1);
	if (!numbers.len)
		return;
	document_add_completion(doc, LABEL_THEN, service);
	if (numbers.len == b->nbatches)
		document_subject(doc, "each batch");
	else
		document_subject(
			doc, numbers.len == 1 ? "batch %s" : "batches %s",
			document_list(doc, numbers.at, numbers.len, numbers.len, add_batch_number));
}

/* ---- domains that can't be drained ---- */

static const char *why_harmed(struct document *doc, struct engine *e,
                              const struct drain_loss *loss)
{
	const uint32_t service = service_owner(doc->model, model_service_of(doc->model, loss->shard));
	const shard_flags flags = shard_flags_of(evaluate_outcome(e, loss->transition)) | loss->missing;

	if (loss->when == LOST_TO_FAILURES)
		return document_text(doc, "{service %u} would survive fewer further failures", service);
	if (loss->when == LOST_ON_RETURN && loss->loses_data)
		return document_text(doc, "{service %u} would lose data when it is back", service);
	if (loss->when == LOST_ON_RETURN)
		return document_text(doc, "{service %u} wouldn't recover when it is back", service);
	if (loss->harm == HARM_UNUSABLE)
		return document_text(doc, "{service %u} doesn't run even with everything up", service);
	if (loss->when == LOST_BEFORE)
		return document_text(doc, "{service %u} has stopped, and needs it to recover", service);
	if (loss->harm == HARM_PAUSE && loss->pause == DURATION_NONE)
		return document_text(doc, "{service %u} would pause for an unknown time", service);
	if (loss->harm == HARM_PAUSE)
		return document_text(doc, "{service %u} would pause for {about %jd}", service, loss->pause);
	const enum health health =
		flags & STOP_FLAGS ? health_of_requests(flags) : health_of(flags);
	return TEXT(&doc->arena, sb_add_services_with, doc->model,
	            (struct service_count){.n = 1, .first = service}, health, MOOD_WOULD);
}

const char *batches_why_undrainable(struct document *doc, struct engine *e,
                                    const struct undrainable *u)
{

	switch (u->loss.when) {
	case LOST_UNCERTAIN:
		return "can't tell whether it is safe";
	case LOST_TO_LOAD:
		return document_text(doc, "{place %u} would be overloaded", u->loss.machine);
	case LOST_TO_BUDGET:
		return TEXT(&doc->arena, sb_add_unknown, doc->model, u->loss.unknown);
	default:
		return why_harmed(doc, e, &u->loss);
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

static void add_accepting_options(struct document *doc, const struct batches *b)
{
	if (b->advice_ran_out)
		document_line(doc, LABEL_NOT_CHECKED,
		              "whether --pause, --partial or --may-stop allow more");
	if (!b->options)
		return;
	document_line(doc, LABEL_NEVER, "to accept that, add");
	document_command(doc, "{text %s}", TEXT(&doc->arena, sb_add_advice_options, b->options));
	document_add_advice_notes(doc, b->options);
}

static const char *refusal_template(const struct refusal *r)
{
	if (r->first.after_others)
		return "after the other batches, %s";
	return r->places.len > 1 ? "for any one of them, %s" : "%s";
}

static void add_refusals(struct document *doc, const struct batches_facts *f)
{
	CLEANUP(vec_release) refusal_list all = {0};
	bool is_complete = true;

	ARRAY_EACH(u, f->batches->undrainable, f->batches->nundrainable)
		is_complete &= add_refusal(&all, doc->is_verbose ? SIZE_MAX : REASONS_SHOWN,
		                           batches_why_undrainable(doc, f->engine, u), u);
	VEC_EACH(r, &all) {
		document_line(doc, LABEL_NEVER, refusal_template(r), r->why);
		document_subject(
			doc, "%s",
			document_list(doc, r->places.at, r->places.len, NAMES_IN_SUBJECT, sb_add_place));
		is_complete &= r->places.len == document_limit(doc, r->places.len, NAMES_IN_SUBJECT);
		vec_free(&r->places);
	}
	add_accepting_options(doc, f->batches);
	if (!is_complete)
		add_csv_hint(doc, f->question->level);
}

/* ---- the whole plan ---- */

static void add_headline(struct document *doc, const struct batches_facts *f)
{
	const struct batches *b = f->batches;
	const uint8_t level = f->question->level;
	const uint32_t up = b->domains - b->down_at_start - b->networks;
	const uint32_t planned = up - b->nundrainable - b->nuntried;

	if (!up)
		document_headline(doc, NULL, TONE_PLAIN, "There is no {kind %u} to drain.", level);
	else if (!planned && b->nuntried)
		document_headline(doc, NULL, TONE_PLAIN,
		                  "No batch was found before the search was stopped.");
	else if (!planned)
		document_headline(doc, NULL, TONE_PLAIN, "No {kind %u} can be drained.", level);
	else if (planned == up && up > 2)
		document_headline(doc, NULL, TONE_PLAIN, "All %u {kinds %u} can be drained, in "
		                  "{count %u} [batch|batches].", up, level, b->nbatches);
	else
		document_headline(doc, NULL, TONE_PLAIN, "%u of %s can be drained, in {count %u} [batch|batches].",
		                  planned, document_count_domains(doc, up, level), b->nbatches);
}

static void add_assumptions(struct document *doc, const struct batches_facts *f)
{
	const struct batches *b = f->batches;
	CLEANUP(vec_release) struct printed_failures printed = {.start = f->start, .engine = f->engine};

	ARRAY_EACH(batch, b->batches, b->nbatches)
		printed_failures_add(&printed, VERB_DRAIN, batch->domains, batch->n);
	VEC_KEEP(u, &printed.assumptions, !unknowns_find_id(&b->unknowns, (*u)->id));
	document_add_assumptions(doc, &printed.assumptions,
	                         doc->is_verbose ? DETAIL_ALL : DETAIL_DECISIVE);
}

static void add_unknowns(struct document *doc, const struct batches *b)
{
	if (b->unknowns.len)
		document_line(doc, LABEL_WHY, "the plan is cautious, because something is unknown");
	VEC_EACH(u, &b->unknowns)
		document_add_unknown(doc, *u);
	document_add_assumed_unknowns(doc);
}

static void add_too_wide(struct document *doc, const struct batches_facts *f)
{
	CLEANUP(vec_release) place_list places = {0};

	for (uint8_t level = 1; level < doc->model->nlevels; level++) {
		vec_clear(&places);
		ARRAY_EACH(p, f->batches->too_wide, f->batches->ntoo_wide)
			if (place_level(doc->model, *p) == level)
				vec_push(&places, *p);
		if (places.len)
			document_line(doc, LABEL_NOT_CHECKED,
			              "the replicas on %s, which are in no {kind %u}; add --level {text %s}",
			              document_list(doc, places.at, places.len, NAMES_IN_SUBJECT, sb_add_place),
			              f->question->level, level_label(doc->model, level));
	}
}

static void add_limits(struct document *doc, const struct batches_facts *f)
{
	const struct batches *b = f->batches;

	if (b->nuntried)
		document_line(doc, LABEL_NOT_CHECKED, "%s, because the search was stopped",
		              document_list(doc, b->untried, b->nuntried, NAMES_IN_SUBJECT, sb_add_place));
	else if (b->undecided)
		document_line(doc, LABEL_NOT_CHECKED, "whether fewer batches are enough");
	if (b->headroom_undecided)
		document_line(doc, LABEL_NOT_CHECKED, "some further failures, because there are too many");
	if (b->networks)
		document_line(doc, LABEL_NOT_CHECKED,
		              "{count %u} [network|networks]; ask 'faultline can' about each", b->networks);
}

void batches_describe(struct document *doc, const struct batches_facts *f)
{
	const struct batches *b = f->batches;

	doc->pause_limit = f->question->pause;
	add_headline(doc, f);
	add_table(doc, f);
	for (uint32_t i = 0; i < b->nbatches; i++)
		add_handovers(doc, &b->batches[i], i + 1);
	for (uint32_t service = 0; service < doc->model->nservices; service++)
		add_completion(doc, b, service);
	if (b->nbatches > 1)
		document_line(doc, LABEL_THEN,
		              "let the replicas of each batch catch up before the next one");
	add_refusals(doc, f);
	add_too_wide(doc, f);
	add_limits(doc, f);
	add_unknowns(doc, b);
	add_assumptions(doc, f);
}

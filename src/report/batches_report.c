/* batches_report - maintenance batches as text, CSV and JSON */

#include <stdio.h>
#include <string.h>

#include "base/prose.h"
#include "report/batches_report.h"
#include "report/columns.h"
#include "report/doubts_report_p.h"
#include "report/export_status.h"
#include "report/report_p.h"
#include "report/returns_report_p.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/doubt_words.h"
#include "words/unit_words.h"
#include "words/why_words.h"

#define NAMES_SHOWN 8        /* of a batch */
#define UNDRAINABLE_SHOWN 10

static const struct model *model_of(const struct batches_report *r)
{
	return engine_model(r->engine);
}

void sb_add_headroom(struct strbuf *sb, const struct batches_report *r, uint32_t shard,
                     transition_id s)
{
	static void (*const why_of[TARGETS])(struct strbuf *, const struct shard_why *) = {
		[TARGET_WRITES] = why_write, [TARGET_READS] = why_read, [TARGET_DATA] = why_data,
	};
	struct shard_why why = {.replicas = NULL};

	evaluate_why(r->engine, shard, s, &why);
	why_of[r->question->keep](sb, &why);
}

/* Returns the effect on the shard, as named in JSON. */
static const char *loss_of(const struct batches_report *r, const struct undrainable *u)
{
	if (u->when == LOST_IN_DOUBT)
		return "unknown";
	if (u->when == LOST_TO_FAILURES)
		return "headroom";
	const struct outcome *o = evaluate_outcome(r->engine, u->transition);
	if (!target_holds(r->question->keep, o))
		return r->question->keep == TARGET_DATA ? "unsafe" : "stopped";
	return o->fallback ? "fallback" : "partial";
}

void sb_add_undrainable(struct strbuf *sb, const struct batches_report *r,
                        const struct undrainable *u)
{
	static const char *const costs[TARGETS] = {"stop its writes", "stop its reads",
	                                           "put its data at risk"};
	const char *loss = loss_of(r, u);

	if (u->doubt) {
		sb_add(sb, "can't tell, because ");
		sb_add_doubt(sb, model_of(r), u->doubt);
		return;
	}
	sb_add(sb, u->after_others ? "can be drained alone, but not after the other batches: " : "");
	if (u->when == LOST_TO_FAILURES) {
		sb_addf(sb, "%s could then %s",
		        r->question->headroom == 1 ? "one further failure" : "further failures",
		        costs[r->question->keep]);
		return;
	}
	sb_add(sb, u->when == LOST_ON_RETURN ? "after it returns, " :
	           u->when == LOST_BEFORE    ? "already unavailable, and this is a remaining replica: " :
	                                       "");
	sb_add(sb, !strcmp(loss, "partial")  ? "only partially available: " :
	           !strcmp(loss, "fallback") ? "only in fallback mode: " :
	                                       "");
	sb_add_headroom(sb, r, u->shard, u->transition);
}

/* ---- CSV and JSON ---- */

static const struct report_column tight_columns[] = {
	{.key = "service"}, {.key = "name"}, {.key = "left"}, {.key = "needed"}, {.key = "why"},
};

static void json_batch(struct json *j, const struct batches_report *r, const struct batch *b)
{
	json_open_object(j, NULL);
	json_places(j, "domains", model_of(r), b->domains, b->n);
	json_add(j, "groups: %u, as_tight: %u, paused: %u, pause_s: seconds %jd", b->shards,
	         b->as_tight, b->paused, b->pause);
	json_add(j, "unreadable: ?%u", b->unreadable);
	struct rows_out rows = rows_json(j, "tightest", tight_columns, COUNT_OF(tight_columns));
	ARRAY_EACH(t, b->tightest, b->ntightest) {
		struct value *v = rows_add(&rows, model_of(r), "shard %u, %u, %u", t->shard, t->left,
		                           t->needed);

		sb_add_headroom(value_sb(v), r, t->shard, t->transition);
	}
	rows_done(&rows);
	json_completions(j, model_of(r), b->domains, b->n);
	json_close(j);
}

/* CSV also has the domains that can be drained, with their batch. */
static const struct report_column undrainable_columns[] = {
	{.key = "batch", .outer = true}, {.key = "domain"}, {.key = "service"}, {.key = "name"},
	{.key = "loss"}, {.key = "after_others"}, {.key = "why"}, {.key = "down"},
};

static void add_undrainable(struct rows_out *rows, const struct batches_report *r)
{
	ARRAY_EACH(u, r->batches->undrainable, r->batches->nundrainable) {
		struct value *v;

		if (u->doubt)
			v = rows_add(rows, model_of(r), "-, place %u, -, -, %s, -", u->place, loss_of(r, u));
		else
			v = rows_add(rows, model_of(r), "-, place %u, shard %u, %s, ?!%d", u->place, u->shard,
			             loss_of(r, u), u->after_others);
		sb_add_undrainable(value_sb(v), r, u);
	}
	rows_done(rows);
}

static void batches_csv(FILE *out, const struct batches_report *r)
{
	/* without the last column if nothing was down */
	const struct batches *b = r->batches;
	bool shows_down = r->now || b->down_at_start;
	struct rows_out rows = rows_csv(out, undrainable_columns,
	                                COUNT_OF(undrainable_columns) - !shows_down);

	for (uint32_t i = 0; i < b->nbatches; i++)
		for (uint32_t k = 0; k < b->batches[i].n; k++)
			rows_add(&rows, model_of(r), "%u, place %u", i + 1, b->batches[i].domains[k]);
	for (uint32_t i = 0; i < b->down_at_start; i++)
		rows_add(&rows, model_of(r), "-, place %u, -, -, -, -, -, !%d", b->down[i], true);
	add_undrainable(&rows, r);
}

static bool is_proven(const struct batches *b)
{
	return b->at_least == b->nbatches && !b->undecided;
}

static void batches_json(FILE *out, const struct batches_report *r)
{
	const struct batches *b = r->batches;
	struct json j = json_report(out, r->file);
	struct rows_out rows;

	if (r->now)
		export_status_json(&j, r->now);
	json_add(&j, "level: %s, keep: %s, headroom: %u, partial: !%d, domains: %u, gone_already: %u, "
	         "networks: ?%u, broken_already: %u, at_least: %u, proven: !%d, undecided: ?!%d",
	         level_label(model_of(r), r->question->level), target_names[r->question->keep],
	         r->question->headroom, r->question->partial, b->domains, b->down_at_start, b->networks,
	         b->broken_already, b->at_least, is_proven(b), b->undecided);
	if (b->nuntried)
		json_places(&j, "untried", model_of(r), b->untried, b->nuntried);
	if (b->tried < r->question->headroom)
		json_add(&j, "needs_undecided: true, needs_headroom: %u", b->tried);
	json_open_array(&j, "batches");
	for (uint32_t i = 0; i < b->nbatches; i++)
		json_batch(&j, r, &b->batches[i]);
	json_close(&j);
	rows = rows_json(&j, "cannot", undrainable_columns, COUNT_OF(undrainable_columns));
	add_undrainable(&rows, r);
	if (b->doubts.len)
		json_doubts(&j, model_of(r), &b->doubts);
	json_end(&j);
}

/* ---- text ---- */

static void sb_add_of_level(struct strbuf *sb, const struct batches_report *r, uint32_t n)
{
	sb_addf(sb, "%u ", n);
	sb_add_level_word(sb, model_of(r), r->question->level, n != 1);
}

/* Returns whether the batch has all domains of its level that are inside `d`. */
static bool has_all_inside(const struct batches_report *r, const struct batch *b, domain_id d)
{
	const struct model *m = model_of(r);
	uint32_t missing = 0;

	for (domain_id i = d; i < m->domains[d].end; i++)
		missing += m->domains[i].level == r->question->level;
	for (uint32_t i = 0; i < b->n; i++)
		missing -= b->domains[i] < m->ndomains && domain_contains(m, d, b->domains[i]);
	return !missing;
}

void sb_add_batch_domains(struct strbuf *sb, const struct batches_report *r, const struct batch *b)
{
	const struct model *m = model_of(r);
	uint32_t shown = 0, i = 0;

	while (i < b->n && shown < NAMES_SHOWN) {
		place_id p = b->domains[i++], around = p;

		while (around < m->ndomains && m->domains[around].parent != ROOT &&
		       has_all_inside(r, b, m->domains[around].parent))
			around = m->domains[around].parent;
		sb_add_phrase(sb, m, "%s%s{place %u}", shown++ ? ", " : "", around == p ? "" : "all of ",
		              around);
		while (i < b->n && around < m->ndomains && domain_contains(m, around, b->domains[i]))
			i++;
	}
	if (i < b->n)
		sb_addf(sb, " and %u more", b->n - i);
}

/* Adds "1 shard has" or "5 services have", with the verb for one or for many. */
static void add_subject(struct strbuf *sb, const struct batches_report *r, uint32_t n,
                        const char *one, const char *many)
{
	sb_add_count(sb, n, shard_word(model_of(r), false), shard_word(model_of(r), true));
	sb_addf(sb, " %s", n == 1 ? one : many);
}

static void print_batch_headroom(FILE *out, const struct batches_report *r, const struct batch *b)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (!b->shards) {
		fputs("    no replicas here\n", out);
		return;
	}
	add_subject(&sb, r, b->shards, "has", "have");
	sb_add_phrase(&sb, model_of(r), " replicas here; least headroom: {shard %u}",
	              b->tightest[0].shard);
	if (b->as_tight > 1)
		sb_addf(&sb, " and %u more", b->as_tight - 1);
	sb_add(&sb, ": ");
	sb_add_headroom(&sb, r, b->tightest[0].shard, b->tightest[0].transition);
	if (b->unreadable) {
		sb_add(&sb, "\n    warning: ");
		add_subject(&sb, r, b->unreadable, "serves", "serve");
		sb_add(&sb, " no reads meanwhile; --keep reads avoids that");
	}
	if (b->paused) {
		sb_add(&sb, "\n    ");
		add_subject(&sb, r, b->paused, "pauses", "pause");
		sb_add(&sb, " writes during failover");
	}
	if (b->paused && b->pause != DURATION_NONE)
		sb_add_phrase(&sb, NULL, " for up to {time %jd}", b->pause);
	fprintf(out, "    %s\n", sb_text(&sb));
}

static void print_completions(FILE *out, const struct batches_report *r, const struct batch *b)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_completions(&sb, model_of(r), b->domains, b->n, "\n    when it is back, ");
	if (sb.len)
		fprintf(out, "%s\n", sb_text(&sb) + strlen("\n"));
}

static void print_undrainable(FILE *out, const struct batches_report *r)
{
	const struct batches *b = r->batches;
	bool any_partial = false, any_blocked_by_others = false;
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (!b->nundrainable)
		return;
	ARRAY_EACH(u, b->undrainable, b->nundrainable) {
		any_partial |=
			u->when == LOST_AT_ONCE &&
			target_holds(r->question->keep, evaluate_outcome(r->engine, u->transition));
		any_blocked_by_others |= u->after_others;
	}
	sb_add_of_level(&sb, r, b->nundrainable);
	fprintf(out, "%s can't be drained%s:\n", sb_text(&sb),
	        any_blocked_by_others ? "" : ", even alone");
	for (uint32_t i = 0; i < b->nundrainable && i < UNDRAINABLE_SHOWN; i++) {
		const struct undrainable *u = &b->undrainable[i];

		sb_clear(&sb);
		sb_add_phrase(&sb, model_of(r), "{place %u}: ", u->place);
		if (!u->doubt)
			sb_add_phrase(&sb, model_of(r), "{shard %u}: ", u->shard);
		sb_add_undrainable(&sb, r, u);
		fprintf(out, "  %s\n", sb_text(&sb));
	}
	if (any_partial)
		fputs("  (use --partial to accept partial availability or fallback mode)\n", out);
	if (b->nundrainable > UNDRAINABLE_SHOWN)
		fprintf(out, "  and %u more; JSON lists them all\n", b->nundrainable - UNDRAINABLE_SHOWN);
}

void sb_add_batch_count(struct strbuf *sb, const struct batches_report *r)
{
	const struct batches *b = r->batches;

	sb_add_count(sb, b->nbatches, "batch", "batches");
	if (!b->nbatches)
		sb_add(sb, b->undecided ? " found" : "");
	else if (!is_proven(b))
		sb_addf(sb, " found; at least %u %s needed", b->at_least, is_or_are(b->at_least));
	else if (b->nbatches > 1)
		sb_add(sb, " (the minimum)");
	if (b->nbatches > 1 && b->bound_shard.shard != NO_SHARD) {
		sb_add(sb, ": of the ");
		sb_add_of_level(sb, r, b->bound_shard.domains);
		sb_add_phrase(sb, model_of(r), " of {shard %u} only %u can be drained at a time",
		              b->bound_shard.shard, b->bound_shard.at_once);
	}
}

static void print_batches_heading(FILE *out, const struct batches_report *r)
{
	static const char *const kept[TARGETS] = {"written", "read", "safe"};
	static const char *const harm[TARGETS] = {
		"the writes of no more shards", "the reads of no more shards", "no more data",
	};
	const struct batches_question *q = r->question;
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (r->file)
		sb_add_phrase(&sb, NULL, "{file %s}: ", r->file);
	sb_add_of_level(&sb, r, r->batches->domains);
	sb_addf(&sb, ", drained batch by batch while every %s",
	        q->service == NO_SERVICE ? shard_word(model_of(r), false) : "shard");
	if (q->service != NO_SERVICE)
		sb_add_phrase(&sb, model_of(r), " of {service %u}", q->service);
	sb_addf(&sb, q->keep == TARGET_DATA ? " stays %s" : " can be %s", kept[q->keep]);
	if (q->headroom)
		sb_addf(&sb, ", and any %u further %s %s%s %s than without maintenance", q->headroom,
		        q->headroom == 1 ? "failure" : "failures", q->keep == TARGET_DATA ? "lose" : "stop",
		        q->headroom == 1 ? "s" : "", harm[q->keep]);
	fprintf(out, "%s\n", sb_text(&sb));
}

static void print_remarks(FILE *out, const struct batches_report *r)
{
	const struct batches *b = r->batches;

	if (b->down_at_start)
		fprintf(out, "%u of them %s already down\n", b->down_at_start, is_or_are(b->down_at_start));
	if (b->broken_already && r->question->spares_broken)
		print_phrase(out, NULL, "{count %u|shard is already unavailable: its|shards are already unavailable: their} "
		             "remaining replicas stay up\n", b->broken_already);
	else if (b->broken_already)
		print_phrase(out, NULL, "{count %u|shard is|shards are} already unavailable and %s "
		             "ignored\n", b->broken_already, is_or_are(b->broken_already));
	if (b->networks)
		fprintf(out, "%u of them only %s and can't be drained\n", b->networks,
		        b->networks == 1 ? "connects other domains" : "connect other domains");
	if (b->undecided)
		fputs("search limit reached: a plan with fewer batches may exist\n", out);
	if (b->nuntried)
		fprintf(out, "%u of them were not checked; see the JSON output\n", b->nuntried);
	if (b->tried < r->question->headroom && b->tried)
		fprintf(out,
		        "search limit reached: dependencies were checked with at most %u further %s\n",
		        b->tried, b->tried == 1 ? "failure" : "failures");
	else if (b->tried < r->question->headroom)
		fputs("search limit reached: dependencies were not checked with further failures\n", out);
}

/* Returns how many machines of a shard a batch drains. */
static uint32_t count_drained(const struct model *m, uint32_t shard, const struct batch *b)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		for (uint32_t k = 0; k < b->n; k++)
			n += place_covers(m, b->domains[k], shard_places(m, shard)[i]);
	return n;
}

/* Returns whether a batch drains several machines of the first shard of a service. */
static bool drains_several(const struct batches_report *r, uint32_t service)
{
	const struct model *m = model_of(r);

	ARRAY_EACH(b, r->batches->batches, r->batches->nbatches)
		if (count_drained(m, m->services[service].first_shard, b) > 1)
			return true;
	return false;
}

/* Says if a batch drains several machines because each copy should be in another rack. */
static void print_spread(FILE *out, const struct batches_report *r)
{
	const struct model *m = model_of(r);
	CLEANUP(named_doubt_release) struct named_doubt named = {0};

	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if (d->reading == READING_SPREAD && !d->is_assumed && !named.about.len &&
		    drains_several(r, d->service))
			vec_push(&named.about, d);
	print_named_doubt(out, m, &named, "");
}

static void print_doubts(FILE *out, const struct batches_report *r)
{
	const struct model *m = model_of(r);

	VEC_EACH(d, &r->batches->doubts) {
		CLEANUP(sb_release) struct strbuf sb = {0};

		sb_add(&sb, "the plan is cautious, because ");
		sb_add_doubt(&sb, m, *d);
		sb_add_how_to_settle(&sb, m, *d, "  ");
		fprintf(out, "%s\n", sb_text(&sb));
	}
	print_spread(out, r);
	print_assumed_doubts(out, m, "");
}

static void batches_text(FILE *out, const struct batches_report *r)
{
	CLEANUP(sb_release) struct strbuf count = {0};

	if (r->now)
		export_status_text(out, r->now);
	print_batches_heading(out, r);
	print_remarks(out, r);
	sb_add_batch_count(&count, r);
	fprintf(out, "%s\n", sb_text(&count));
	for (uint32_t i = 0; i < r->batches->nbatches; i++) {
		const struct batch *b = &r->batches->batches[i];
		CLEANUP(sb_release) struct strbuf sb = {0};

		sb_addf(&sb, "batch %u, ", i + 1);
		sb_add_of_level(&sb, r, b->n);
		sb_add(&sb, ": ");
		sb_add_batch_domains(&sb, r, b);
		fprintf(out, "  %s\n", sb_text(&sb));
		print_batch_headroom(out, r, b);
		print_completions(out, r, b);
	}
	print_undrainable(out, r);
	print_doubts(out, r);
}

void batches_print(FILE *out, enum format format, const struct batches_report *r)
{
	(format == FORMAT_JSON ? batches_json :
	 format == FORMAT_CSV  ? batches_csv :
	                         batches_text)(out, r);
}

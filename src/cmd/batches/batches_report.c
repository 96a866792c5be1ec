/* batches_report - maintenance batches as text, CSV and JSON */

#include <stdio.h>
#include <string.h>

#include "cmd/batches/batches_report.h"
#include "output/advice_json.h"
#include "output/already_down.h"
#include "output/columns.h"
#include "output/output.h"
#include "output/returns_json.h"
#include "output/unknowns_json.h"
#include "words/unknown_words.h"
#include "words/why_words.h"

static const struct model *model_of(const struct batches_report *r)
{
	return engine_model(r->facts.engine);
}

/* Adds what is left for a target: "2 of 3 replicas are available, 2 are needed to write". */
static void add_quorum(struct strbuf *sb, const struct batches_report *r, enum target target,
                       uint32_t shard, transition_id s)
{
	static void (*const why_of[TARGETS])(struct strbuf *, const struct shard_why *) = {
		[TARGET_WRITES] = why_write, [TARGET_READS] = why_read, [TARGET_DATA] = why_data,
	};
	struct shard_why why = {.replicas = NULL};

	evaluate_why(r->facts.engine, shard, s, &why);
	why_of[target](sb, &why);
}

/* Returns the first protected target that a shard doesn't have for all clients, or TARGETS. */
static enum target lost_target(const struct batches_report *r, const struct drain_loss *loss)
{
	const struct outcome *o = evaluate_outcome(r->facts.engine, loss->transition);

	for (enum target t = 0; t < TARGETS; t++)
		if (protection_covers_target(&r->facts.question->protects, t) &&
		    outcome_unserved_clients(t, o))
			return t;
	return TARGETS;
}

/* Returns the reason in a word. */
static const char *name_loss(const struct batches_report *r, const struct drain_loss *loss)
{
	static const char *const words[] = {[LOST_TO_FAILURES] = "headroom", [LOST_TO_LOAD] = "overload",
	                                    [LOST_TO_BUDGET] = "budget", [LOST_UNCERTAIN] = "unknown"};

	if (words[loss->when])
		return words[loss->when];
	if (loss->harm == HARM_PAUSE)
		return "pause";
	const enum target lost = lost_target(r, loss);
	if (lost == TARGET_DATA || lost == TARGETS)
		return "unsafe";
	return target_holds(lost, evaluate_outcome(r->facts.engine, loss->transition)) ? "partial" :
	                                                                                 "stopped";
}

/* Adds the quorum that is lost, what is unknown, or else the reason in the text. */
static void add_why(struct strbuf *sb, const struct batches_report *r, const struct undrainable *u)
{
	CLEANUP(document_release) struct document doc = document_for(model_of(r), r->look);
	const struct drain_loss *loss = &u->loss;

	if (loss->when == LOST_UNCERTAIN) {
		sb_add(sb, "can't tell, because ");
		sb_add_unknown(sb, model_of(r), loss->unknown);
	} else if (loss->when == LOST_AT_ONCE && loss->harm != HARM_PAUSE &&
	           lost_target(r, loss) != TARGETS) {
		add_quorum(sb, r, lost_target(r, loss), loss->shard, loss->transition);
	} else {
		doc.pause_limit = r->facts.question->pause;
		sb_add(sb, batches_why_undrainable(&doc, r->facts.engine, u));
	}
}

/* ---- CSV and JSON ---- */

static void json_handovers(struct json *j, const struct model *m, const struct batch *b)
{
	if (!b->nhandovers)
		return;
	json_open_array(j, "first");
	ARRAY_EACH(h, b->handovers, b->nhandovers)
		json_add(j, "{service: %s, command: %s}", str_text(m->strings, m->services[h->service].name),
		         shard_semantics(m, h->first)->handover_command);
	json_close(j);
}

static void json_batch(struct json *j, const struct batches_report *r, const struct batch *b)
{
	json_open_object(j, NULL);
	json_places(j, "domains", model_of(r), b->domains, b->n);
	json_add(j, "groups: %u, as_tight: %u, paused: %u, pause_s: seconds %jd", b->shards,
	         b->as_tight, b->paused, b->pause);
	json_add(j, "unreadable: ?%u", b->unreadable);
	json_open_array(j, "tightest");
	ARRAY_EACH(t, b->tightest, b->ntightest) {
		CLEANUP(sb_release) struct strbuf why = {0};

		add_quorum(&why, r, protection_main_target(&r->facts.question->protects), t->shard,
		           t->transition);
		json_open_object(j, NULL);
		json_named_shard(j, model_of(r), t->shard);
		json_add(j, "left: %jd, needed: %jd, why: %s}", (intmax_t)t->left, (intmax_t)t->needed,
		         sb_text(&why));
	}
	json_close(j);
	json_handovers(j, model_of(r), b);
	json_completions(j, model_of(r), b->domains, b->n);
	json_close(j);
}

/* CSV also has the domains that can be drained, with their batch. */
enum {
	COL_BATCH, COL_DOMAIN, COL_SERVICE, COL_SHARD, COL_LOSS, COL_AFTER_OTHERS, COL_WHY, COL_DOWN,
};
static const struct report_column undrainable_columns[] = {
	[COL_BATCH] = {.key = "batch", .outer = true},
	[COL_DOMAIN] = {.key = "domain"},
	[COL_SERVICE] = {.key = "service"},
	[COL_SHARD] = {.key = "name"},
	[COL_LOSS] = {.key = "loss"},
	[COL_AFTER_OTHERS] = {.key = "after_others"},
	[COL_WHY] = {.key = "why"},
	[COL_DOWN] = {.key = "down"},
};

static void add_undrainable(struct rows_out *rows, const struct batches_report *r)
{
	ARRAY_EACH(u, r->facts.batches->undrainable, r->facts.batches->nundrainable) {
		struct value *row = rows_next(rows);

		value_place(&row[COL_DOMAIN], model_of(r), u->place);
		if (u->loss.shard != NO_SHARD)
			value_shard(&row[COL_SERVICE], &row[COL_SHARD], model_of(r), u->loss.shard);
		value_text(&row[COL_LOSS], name_loss(r, &u->loss));
		value_flag(&row[COL_AFTER_OTHERS], u->after_others);
		add_why(value_sb(&row[COL_WHY]), r, u);
	}
	rows_done(rows);
}

static void batches_csv(FILE *out, const struct batches_report *r)
{
	/* without the last column if nothing was down */
	const struct batches *b = r->facts.batches;
	bool shows_down = r->now || b->down_at_start;
	struct rows_out rows = rows_csv(out, undrainable_columns,
	                                COUNT_OF(undrainable_columns) - !shows_down);

	for (uint32_t i = 0; i < b->nbatches; i++)
		ARRAY_EACH(domain, b->batches[i].domains, b->batches[i].n) {
			struct value *row = rows_next(&rows);

			value_int(&row[COL_BATCH], i + 1);
			value_place(&row[COL_DOMAIN], model_of(r), *domain);
		}
	ARRAY_EACH(domain, b->down, b->down_at_start) {
		struct value *row = rows_next(&rows);

		value_place(&row[COL_DOMAIN], model_of(r), *domain);
		value_bool(&row[COL_DOWN], true);
	}
	ARRAY_EACH(domain, b->too_wide, b->ntoo_wide) {
		struct value *row = rows_next(&rows);

		value_place(&row[COL_DOMAIN], model_of(r), *domain);
		value_text(&row[COL_WHY], "it has a replica, but is wider than --level");
	}
	add_undrainable(&rows, r);
}

static bool is_proven(const struct batches *b)
{
	return b->at_least == b->nbatches && !b->undecided;
}

static void batches_json(FILE *out, const struct batches_report *r)
{
	const struct batches *b = r->facts.batches;
	const struct batches_question *q = r->facts.question;
	struct json j = json_report(out, r->file);
	struct rows_out rows;

	if (r->now)
		export_status_json(&j, r->now);
	json_add(&j, "level: %s, keep: %s, headroom: %u, partial: !%d, domains: %u, gone_already: %u, "
	         "networks: ?%u, broken_already: %u, at_least: %u, proven: !%d, undecided: ?!%d",
	         level_label(model_of(r), q->level), target_names[protection_main_target(&q->protects)],
	         q->headroom, q->protects.partial, b->domains, b->down_at_start, b->networks,
	         b->broken_already, b->at_least, is_proven(b), b->undecided);
	if (b->nuntried)
		json_places(&j, "untried", model_of(r), b->untried, b->nuntried);
	if (b->ntoo_wide)
		json_places(&j, "too_wide", model_of(r), b->too_wide, b->ntoo_wide);
	if (b->headroom_undecided)
		json_bool(&j, "needs_undecided", true);
	json_open_array(&j, "batches");
	for (uint32_t i = 0; i < b->nbatches; i++)
		json_batch(&j, r, &b->batches[i]);
	json_close(&j);
	rows = rows_json(&j, "cannot", undrainable_columns, COUNT_OF(undrainable_columns));
	add_undrainable(&rows, r);
	if (b->unknowns.len)
		json_unknowns(&j, model_of(r), &b->unknowns);
	if (b->options || b->advice_ran_out)
		json_advice_set(
			&j, &(struct advice_set){b->options, b->options != NULL, .ran_out = b->advice_ran_out});
	json_end(&j);
}

/* ---- text ---- */

static void batches_text(FILE *out, const struct batches_report *r)
{
	CLEANUP(document_release) struct document doc = document_for(model_of(r), r->look);

	batches_describe(&doc, &r->facts);
	add_already_down(&doc, r->now);
	document_print(out, &doc, r->look);
}

void batches_print(FILE *out, enum format format, const struct batches_report *r)
{
	(format == FORMAT_JSON ? batches_json :
	 format == FORMAT_CSV  ? batches_csv :
	                         batches_text)(out, r);
}

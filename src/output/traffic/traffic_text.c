/* traffic_text - what replication sends and costs, the busiest links, and times to catch up */
#include <math.h>

#include "base/amount.h"
#include "base/prose.h"
#include "output/design_text_p.h"
#include "output/document/document_columns.h"
#include "output/output_p.h"
#include "output/words/unit_words.h"
#include "output/words/unknown_lines.h"

static const char *name_copy_time(struct answer_form *a, double seconds)
{
	return seconds > 1e11 ? "never" : rough_seconds(a, seconds);
}

static void add_seconds_cell(struct answer_form *a, double seconds)
{
	if (seconds < 0)
		answer_cell(a, TONE_FAINT, "-");
	else
		answer_cell(a, isinf(seconds) ? TONE_BAD : TONE_PLAIN, "%s", name_copy_time(a, seconds));
}

static void add_share_cell(struct answer_form *a, double share)
{
	answer_cell(a, share > 1 ? TONE_BAD : TONE_PLAIN, "%s", TEXT(&a->arena, sb_add_percent, share));
}

static const char *name_link(struct answer_form *a, const struct traffic_flow *f)
{
	return answer_text(a, "{domain %u} to {place %u}", f->from, f->to);
}

/* ---- rankings ---- */

/* A link or a failure, with the share of a link's bandwidth that is used. */
struct ranked_traffic {
	uint32_t index;
	double share, seconds;
};
typedef VEC(struct ranked_traffic) traffic_ranking;

static int busiest_first(const void *x, const void *y)
{
	const struct ranked_traffic *a = x, *b = y;

	return order_by(ORDER(b->share, a->share), ORDER(b->seconds, a->seconds));
}

static void rank_links(const struct traffic *t, traffic_ranking *ret)
{
	for (uint32_t i = 0; i < t->nflows; i++)
		if (t->flows[i].bytes_per_s > 0)
			vec_push(ret, (struct ranked_traffic){
							  i, t->flows[i].bytes_per_s / t->flows[i].bandwidth, 0});
	vec_sort(ret, busiest_first);
}

static void rank_failures(const struct traffic *t, traffic_ranking *ret)
{
	for (uint32_t i = 0; i < t->nfailures; i++) {
		const struct failure_traffic *f = &t->failures[i];
		const double sent = f->busiest_bytes_per_s;

		if (f->changes)
			vec_push(ret,
			         (struct ranked_traffic){
						 i, sent > 0 ? sent / t->flows[f->busiest].bandwidth : 0, f->refill_s});
	}
	vec_sort(ret, busiest_first);
}

/* ---- tables ---- */

/* Adds what the file says about a service, for all of its shards together. */
static void add_input_cells(struct answer_form *a, const struct service *sv)
{
	if (sv->size < 0)
		answer_cell(a, TONE_FAINT, "-");
	else
		answer_cell(a, TONE_PLAIN, "{size %f}", sv->size * sv->nshards);
	if (sv->traffic < 0)
		answer_cell(a, TONE_FAINT, "-");
	else
		answer_cell(a, TONE_PLAIN, "%s", rate_text(sv->traffic * sv->nshards, (char[32]){0}));
}

static void add_senders(struct answer_form *a, const struct traffic *t, const named_ids *services)
{
	const size_t shown = answer_limit(a, services->len, SERVICES_IN_TABLE);

	answer_column(a, COLUMN_OF_WORDS, "Service");
	answer_column(a, COLUMN_OF_AMOUNTS, "Size");
	answer_column(a, COLUMN_OF_AMOUNTS, "Writes");
	answer_column(a, COLUMN_OF_AMOUNTS, "Sends");
	if (t->priced)
		answer_column(a, COLUMN_OF_AMOUNTS, "Per month");
	answer_column(a, COLUMN_OF_AMOUNTS, "Catch-up");
	answer_column(a, COLUMN_OF_AMOUNTS, "Full copy");
	ARRAY_EACH(service, services->at, shown) {
		const struct service_traffic *s = &t->services[*service];

		begin_design_row(a, *service);
		add_input_cells(a, &a->model->services[*service]);
		answer_cell(a, TONE_PLAIN, "%s", rate_text(s->bytes_per_s, (char[32]){0}));
		if (t->priced)
			answer_cell(a, TONE_PLAIN, "{money %f}", s->price_month);
		add_seconds_cell(a, s->catch_up_s);
		add_seconds_cell(a, s->refill_s);
	}
	answer_add_rest(a, services->len - shown, "service", "services");
}

static void add_price_cells(struct answer_form *a, const struct traffic_flow *f)
{
	const double gigabytes = f->bytes_per_s * SECONDS_A_MONTH / 1e9;

	answer_cell(a, TONE_PLAIN, "%s", arena_printf(&a->arena, "%.3g", f->price_month / gigabytes));
	answer_cell(a, TONE_PLAIN, "{money %f}", f->price_month);
}

static void add_links(struct answer_form *a, const struct traffic *t, const traffic_ranking *links,
                      size_t top)
{
	const size_t shown = MIN(links->len, top);

	answer_column(a, COLUMN_OF_WORDS, "Link");
	answer_column(a, COLUMN_OF_AMOUNTS, "Carries");
	answer_column(a, COLUMN_OF_AMOUNTS, "Bandwidth");
	answer_column(a, COLUMN_OF_AMOUNTS, "Used");
	if (t->priced) {
		answer_column(a, COLUMN_OF_AMOUNTS, "Per GB");
		answer_column(a, COLUMN_OF_AMOUNTS, "Per month");
	}
	ARRAY_EACH(link, links->at, shown) {
		const struct traffic_flow *f = &t->flows[link->index];

		answer_row(a);
		answer_cell(a, TONE_STRONG, "%s", name_link(a, f));
		answer_cell(a, TONE_PLAIN, "%s", rate_text(f->bytes_per_s, (char[32]){0}));
		answer_cell(a, TONE_PLAIN, f->assumed ? "assumed %s" : "%s",
		            bandwidth_text(f->bandwidth, (char[32]){0}));
		add_share_cell(a, link->share);
		if (t->priced)
			add_price_cells(a, f);
	}
	answer_add_rest(a, links->len - shown, "link", "links");
	ARRAY_EACH(f, t->flows, t->nflows)
		if (f->assumed) {
			answer_line(a, LABEL_ASSUMES, "typical bandwidths where 'domains' has no 'bandwidth'");
			break;
		}
}

static void add_failures(struct answer_form *a, const struct traffic *t,
                         const traffic_ranking *failures, size_t top)
{
	const size_t shown = MIN(failures->len, top);

	answer_column(a, COLUMN_OF_WORDS, "If this fails");
	answer_column(a, COLUMN_OF_WORDS, "Busiest link then");
	answer_column(a, COLUMN_OF_AMOUNTS, "Used");
	answer_column(a, COLUMN_OF_AMOUNTS, "Catch-up when back");
	answer_column(a, COLUMN_OF_AMOUNTS, "Full copy if replaced");
	ARRAY_EACH(failure, failures->at, shown) {
		const struct failure_traffic *f = &t->failures[failure->index];

		answer_row(a);
		answer_cell(a, TONE_STRONG, "{domain %u}", f->place);
		answer_cell(a, TONE_PLAIN, "%s",
		            failure->share > 0 ? name_link(a, &t->flows[f->busiest]) : "none");
		add_share_cell(a, failure->share);
		add_seconds_cell(a, f->catch_up_s);
		add_seconds_cell(a, f->refill_s);
	}
	answer_add_rest(a, failures->len - shown, "failure", "failures");
	if (t->undecided)
		answer_line(a, LABEL_NOT_CHECKED, "some failures, because the search limit was reached");
}

/* Names the failure after which it takes longest until all replicas are in sync again. */
static void add_slowest_repair(struct answer_form *a, const struct traffic *t)
{
	const struct failure_traffic *slowest = t->failures;

	ARRAY_EACH(f, t->failures, t->nfailures)
		if (order_by(ORDER(f->refill_s, slowest->refill_s),
		             ORDER(f->catch_up_s, slowest->catch_up_s)) > 0)
			slowest = f;
	if (!t->nfailures || fmax(slowest->refill_s, slowest->catch_up_s) <= 0)
		return;
	answer_line(a, LABEL_REPAIRS, "slowest after {domain %u} fails", slowest->place);
	if (slowest->catch_up_s >= 0)
		answer_detail(a, "catch-up of all its replicas, if it returns: %s",
		              name_copy_time(a, slowest->catch_up_s));
	if (slowest->refill_s >= 0)
		answer_detail(a, "full copy of them, if it is replaced: %s",
		              name_copy_time(a, slowest->refill_s));
}

/* Drops the failures after which no link is busier than the busiest one is now. */
static void keep_busier_failures(struct answer_form *a, const struct traffic *t, double share,
                                 traffic_ranking *failures)
{
	VEC_KEEP(f, failures, f->share > share * (1 + 1e-9));
	if (!failures->len && t->nfailures && !t->undecided)
		answer_line(a, LABEL_NO_EFFECT, "no single failure in 'survive' loads a link above %s",
		            TEXT(&a->arena, sb_add_percent, share));
}

/* ---- the answer ---- */

static void add_traffic_headline(struct answer_form *a, const struct traffic *t,
                                 const traffic_ranking *links, const traffic_ranking *failures)
{
	char rate[32];

	rate_text(t->bytes_per_s, rate);
	if (links->len && links->at->share > 1) {
		answer_headline(a, "overloaded", TONE_BAD, "replication needs %s of the link from %s.",
		                TEXT(&a->arena, sb_add_percent, links->at->share),
		                name_link(a, &t->flows[links->at->index]));
		answer_line(a, LABEL_WHY, "%s sends the most over it",
		            design_service_name(a, t->flows[links->at->index].service));
	} else if (failures->len && failures->at->share > 1) {
		answer_headline(a, "at risk", TONE_WARNING,
		                "if {domain %u} fails, replication needs %s of a link.",
		                t->failures[failures->at->index].place,
		                TEXT(&a->arena, sb_add_percent, failures->at->share));
	} else {
		answer_headline(a, "traffic", TONE_STRONG,
		                "replication sends %s, and uses up to %s of a link.", rate,
		                TEXT(&a->arena, sb_add_percent, links->len ? links->at->share : 0));
	}
	if (t->priced)
		answer_line(a, LABEL_COST, "{money %f} per month for %s", t->price_month, rate);
}

static void print_traffic_tables(FILE *out, struct answer_form *a, const struct traffic *t,
                                 const struct traffic_report *r, const named_ids *senders)
{
	CLEANUP(vec_release) traffic_ranking links = {0}, failures = {0};

	rank_links(t, &links);
	rank_failures(t, &failures);
	add_traffic_headline(a, t, &links, &failures);
	add_senders(a, t, senders);
	answer_print_table(out, a, r->look);
	add_links(a, t, &links, r->top);
	answer_print_table(out, a, r->look);
	if (!a->is_verbose && links.len)
		keep_busier_failures(a, t, links.at->share, &failures);
	add_failures(a, t, &failures, r->top);
	add_slowest_repair(a, t);
	answer_line(a, LABEL_SOURCE,
	            t->priced ? "'size', 'traffic' and 'price' in the file; a month has 30 days" :
	                        "'size' and 'traffic' in the file");
	answer_line(a, LABEL_TERMS, "a service sends its writes to each of its other replicas");
	answer_line(a, LABEL_TERMS, "catch-up resyncs a replica that was away for {time %jd}", r->away);
	answer_line(a, LABEL_TERMS, "a full copy fills an empty one; both use the spare bandwidth");
}

void print_traffic_answer(FILE *out, const struct model *m, const struct traffic *t,
                          const struct traffic_report *r)
{
	CLEANUP(answer_release) struct answer_form a = answer_for(m, r->look);
	CLEANUP(vec_release) named_ids senders = {0}, unset = {0};

	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service *sv = &m->services[s];

		if (t->services[s].is_set && !sv->sem.copies.n)
			vec_push(&senders, s);
		else if (!t->services[s].is_set && sv->sem.min_fragments && !sv->implied)
			vec_push(&unset, s);
	}
	answer_add_guesses(&a);
	if (senders.len)
		print_traffic_tables(out, &a, t, r, &senders);
	else
		answer_headline(&a, "unknown", TONE_WARNING, "can't tell how much replication sends.");
	if (unset.len && senders.len)
		answer_line(&a, LABEL_NOT_CHECKED, "%s, without 'traffic' or 'size'",
		            design_service_names(&a, &unset));
	if (model_sets_traffic(m)) {
		answer_add_unknown_placements(&a);
	} else {
		answer_line(&a, LABEL_WHY, "no service sets 'traffic' or 'size'");
		answer_line(&a, LABEL_FIND_OUT, "add the write rate and the data of each %s, such as",
		            shard_word(m, false));
		answer_command(&a, "traffic: 20MB/s, size: 500GB");
	}
	answer_print(out, &a, r->look);
}

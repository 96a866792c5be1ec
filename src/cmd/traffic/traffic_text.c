/* traffic_text - what replication sends and costs, the busiest links, and times to catch up */
#include <math.h>

#include "base/amount.h"
#include "base/prose.h"
#include "cmd/traffic/traffic_text_p.h"
#include "output/design_parts.h"
#include "output/output.h"
#include "words/document/document_columns.h"
#include "words/unit_words.h"
#include "words/unknown_lines.h"

static const char *name_copy_time(struct document *doc, double seconds)
{
	return seconds > 1e11 ? "never" : rough_seconds(doc, seconds);
}

static void add_seconds_cell(struct document *doc, double seconds)
{
	if (seconds < 0)
		document_cell(doc, TONE_FAINT, "-");
	else
		document_cell(doc, isinf(seconds) ? TONE_BAD : TONE_PLAIN, "%s",
		              name_copy_time(doc, seconds));
}

static void add_share_cell(struct document *doc, double share)
{
	document_cell(doc, share > 1 ? TONE_BAD : TONE_PLAIN, "%s",
	              TEXT(&doc->arena, sb_add_percent, share));
}

static const char *name_link(struct document *doc, const struct traffic_flow *f)
{
	return document_text(doc, "{domain %u} to {place %u}", f->from, f->to);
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
static void add_input_cells(struct document *doc, const struct service *sv)
{
	if (sv->size < 0)
		document_cell(doc, TONE_FAINT, "-");
	else
		document_cell(doc, TONE_PLAIN, "{size %f}", sv->size * sv->nshards);
	if (sv->traffic < 0)
		document_cell(doc, TONE_FAINT, "-");
	else
		document_cell(doc, TONE_PLAIN, "%s", rate_text(sv->traffic * sv->nshards, (char[32]){0}));
}

static void add_senders(struct document *doc, const struct traffic *t, const named_ids *services)
{
	const size_t shown = document_limit(doc, services->len, SERVICES_IN_TABLE);

	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_AMOUNTS, "Size");
	document_column(doc, COLUMN_OF_AMOUNTS, "Writes");
	document_column(doc, COLUMN_OF_AMOUNTS, "Sends");
	if (t->priced)
		document_column(doc, COLUMN_OF_AMOUNTS, "Per month");
	document_column(doc, COLUMN_OF_AMOUNTS, "Catch-up");
	document_column(doc, COLUMN_OF_AMOUNTS, "Full copy");
	ARRAY_EACH(service, services->at, shown) {
		const struct service_traffic *s = &t->services[*service];

		begin_design_row(doc, *service);
		add_input_cells(doc, &doc->model->services[*service]);
		document_cell(doc, TONE_PLAIN, "%s", rate_text(s->bytes_per_s, (char[32]){0}));
		if (t->priced)
			document_cell(doc, TONE_PLAIN, "{money %f}", s->price_month);
		add_seconds_cell(doc, s->catch_up_s);
		add_seconds_cell(doc, s->refill_s);
	}
	document_add_rest(doc, services->len - shown, "service", "services");
}

static void add_price_cells(struct document *doc, const struct traffic_flow *f)
{
	const double gigabytes = f->bytes_per_s * SECONDS_A_MONTH / 1e9;

	document_cell(doc, TONE_PLAIN, "%s",
	              arena_printf(&doc->arena, "%.3g", f->price_month / gigabytes));
	document_cell(doc, TONE_PLAIN, "{money %f}", f->price_month);
}

static void add_links(struct document *doc, const struct traffic *t, const traffic_ranking *links,
                      size_t top)
{
	const size_t shown = MIN(links->len, top);

	document_column(doc, COLUMN_OF_WORDS, "Link");
	document_column(doc, COLUMN_OF_AMOUNTS, "Carries");
	document_column(doc, COLUMN_OF_AMOUNTS, "Bandwidth");
	document_column(doc, COLUMN_OF_AMOUNTS, "Used");
	if (t->priced) {
		document_column(doc, COLUMN_OF_AMOUNTS, "Per GB");
		document_column(doc, COLUMN_OF_AMOUNTS, "Per month");
	}
	ARRAY_EACH(link, links->at, shown) {
		const struct traffic_flow *f = &t->flows[link->index];

		document_row(doc);
		document_cell(doc, TONE_STRONG, "%s", name_link(doc, f));
		document_cell(doc, TONE_PLAIN, "%s", rate_text(f->bytes_per_s, (char[32]){0}));
		document_cell(doc, TONE_PLAIN, f->assumed ? "assumed %s" : "%s",
		              bandwidth_text(f->bandwidth, (char[32]){0}));
		add_share_cell(doc, link->share);
		if (t->priced)
			add_price_cells(doc, f);
	}
	document_add_rest(doc, links->len - shown, "link", "links");
	ARRAY_EACH(f, t->flows, t->nflows)
		if (f->assumed) {
			document_line(doc, LABEL_ASSUMES,
			              "typical bandwidths where 'domains' has no 'bandwidth'");
			break;
		}
}

static void add_failures(struct document *doc, const struct traffic *t,
                         const traffic_ranking *failures, size_t top)
{
	const size_t shown = MIN(failures->len, top);

	document_column(doc, COLUMN_OF_WORDS, "If this fails");
	document_column(doc, COLUMN_OF_WORDS, "Busiest link then");
	document_column(doc, COLUMN_OF_AMOUNTS, "Used");
	document_column(doc, COLUMN_OF_AMOUNTS, "Catch-up when back");
	document_column(doc, COLUMN_OF_AMOUNTS, "Full copy if replaced");
	ARRAY_EACH(failure, failures->at, shown) {
		const struct failure_traffic *f = &t->failures[failure->index];

		document_row(doc);
		document_cell(doc, TONE_STRONG, "{domain %u}", f->place);
		document_cell(doc, TONE_PLAIN, "%s",
		              failure->share > 0 ? name_link(doc, &t->flows[f->busiest]) : "none");
		add_share_cell(doc, failure->share);
		add_seconds_cell(doc, f->catch_up_s);
		add_seconds_cell(doc, f->refill_s);
	}
	document_add_rest(doc, failures->len - shown, "failure", "failures");
	if (t->undecided)
		document_line(doc, LABEL_NOT_CHECKED,
		              "some failures, because the search limit was reached");
}

/* Names the failure after which it takes longest until all replicas are in sync again. */
static void add_slowest_repair(struct document *doc, const struct traffic *t)
{
	const struct failure_traffic *slowest = t->failures;

	ARRAY_EACH(f, t->failures, t->nfailures)
		if (order_by(ORDER(f->refill_s, slowest->refill_s),
		             ORDER(f->catch_up_s, slowest->catch_up_s)) > 0)
			slowest = f;
	if (!t->nfailures || fmax(slowest->refill_s, slowest->catch_up_s) <= 0)
		return;
	document_line(doc, LABEL_REPAIRS, "slowest after {domain %u} fails", slowest->place);
	if (slowest->catch_up_s >= 0)
		document_detail(doc, "catch-up of all its replicas, if it returns: %s",
		                name_copy_time(doc, slowest->catch_up_s));
	if (slowest->refill_s >= 0)
		document_detail(doc, "full copy of them, if it is replaced: %s",
		                name_copy_time(doc, slowest->refill_s));
}

/* Drops the failures after which no link is busier than the busiest one is now. */
static void keep_busier_failures(struct document *doc, const struct traffic *t, double share,
                                 traffic_ranking *failures)
{
	VEC_KEEP(f, failures, f->share > share * (1 + 1e-9));
	if (!failures->len && t->nfailures && !t->undecided)
		document_line(doc, LABEL_NO_EFFECT, "no single failure in 'survive' loads a link above %s",
		              TEXT(&doc->arena, sb_add_percent, share));
}

/* ---- the answer ---- */

static void add_traffic_headline(struct document *doc, const struct traffic *t,
                                 const traffic_ranking *links, const traffic_ranking *failures)
{
	char rate[32];

	rate_text(t->bytes_per_s, rate);
	if (links->len && links->at->share > 1) {
		document_headline(doc, "overloaded", TONE_BAD, "replication needs %s of the link from %s.",
		                  TEXT(&doc->arena, sb_add_percent, links->at->share),
		                  name_link(doc, &t->flows[links->at->index]));
		document_line(doc, LABEL_WHY, "%s sends the most over it",
		              design_service_name(doc, t->flows[links->at->index].service));
	} else if (failures->len && failures->at->share > 1) {
		document_headline(doc, "at risk", TONE_WARNING,
		                  "if {domain %u} fails, replication needs %s of a link.",
		                  t->failures[failures->at->index].place,
		                  TEXT(&doc->arena, sb_add_percent, failures->at->share));
	} else {
		document_headline(doc, "traffic", TONE_STRONG,
		                  "replication sends %s, and uses up to %s of a link.", rate,
		                  TEXT(&doc->arena, sb_add_percent, links->len ? links->at->share : 0));
	}
	if (t->priced)
		document_line(doc, LABEL_COST, "{money %f} per month for %s", t->price_month, rate);
}

static void print_traffic_tables(FILE *out, struct document *doc, const struct traffic *t,
                                 const struct traffic_report *r, const named_ids *senders)
{
	CLEANUP(vec_release) traffic_ranking links = {0}, failures = {0};

	rank_links(t, &links);
	rank_failures(t, &failures);
	add_traffic_headline(doc, t, &links, &failures);
	add_senders(doc, t, senders);
	document_print_table(out, doc, r->look);
	add_links(doc, t, &links, r->top);
	document_print_table(out, doc, r->look);
	if (!doc->is_verbose && links.len)
		keep_busier_failures(doc, t, links.at->share, &failures);
	add_failures(doc, t, &failures, r->top);
	add_slowest_repair(doc, t);
	document_line(doc, LABEL_SOURCE,
	              t->priced ? "'size', 'traffic' and 'price' in the file; a month has 30 days" :
	                          "'size' and 'traffic' in the file");
	document_line(doc, LABEL_TERMS, "a service sends its writes to each of its other replicas");
	document_line(doc, LABEL_TERMS, "catch-up resyncs a replica that was away for {time %jd}",
	              r->away);
	document_line(doc, LABEL_TERMS, "a full copy fills an empty one; both use the spare bandwidth");
}

void print_traffic_text(FILE *out, const struct model *m, const struct traffic *t,
                        const struct traffic_report *r)
{
	CLEANUP(document_release) struct document doc = document_for(m, r->look);
	CLEANUP(vec_release) named_ids senders = {0}, unset = {0};

	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service *sv = &m->services[s];

		if (t->services[s].is_set && !sv->sem.copies.n)
			vec_push(&senders, s);
		else if (!t->services[s].is_set && sv->sem.min_fragments && !sv->implied)
			vec_push(&unset, s);
	}
	bool *sends = arena_alloc(&doc.arena, m->nservices + 1ul);

	VEC_EACH(service, &senders)
		sends[*service] = true;
	document_add_other_guesses(&doc, sends, &(unknown_list){0});
	if (senders.len)
		print_traffic_tables(out, &doc, t, r, &senders);
	else
		document_headline(&doc, "unknown", TONE_WARNING, "can't tell how much replication sends.");
	if (unset.len && senders.len)
		document_line(&doc, LABEL_NOT_CHECKED, "%s, without 'traffic' or 'size'",
		              design_service_names(&doc, &unset));
	if (model_sets_traffic(m)) {
		document_add_unknown_placements(&doc);
	} else {
		document_line(&doc, LABEL_WHY, "no service sets 'traffic' or 'size'");
		document_line(&doc, LABEL_FIND_OUT, "add the write rate and the data of each %s, such as",
		              shard_word(m, false));
		document_command(&doc, "traffic: 20MB/s, size: 500GB");
	}
	document_print(out, &doc, r->look);
}

/* latency_text - how long the requests of each service wait for the network, and for whom */
#include <inttypes.h>

#include "cmd/latency/client_table_p.h"
#include "cmd/latency/latency_text_p.h"
#include "output/design_parts.h"
#include "output/output.h"
#include "output/write_path.h"
#include "words/document/document_columns.h"
#include "words/unknown_lines.h"
#include "words/why_words.h"

#define CHANGES_EXPLAINED 5

struct service_latency {
	uint32_t service;
	struct latency_summary now[REQUESTS], before[REQUESTS]; /* equal without --after */
};
typedef VEC(struct service_latency) latency_list;

static bool has_stopped_shards(const struct service_latency *s)
{
	return s->now[REQUEST_WRITE].timed < s->now[REQUEST_WRITE].shards;
}

static int slowest_first(const void *x, const void *y)
{
	const struct service_latency *a = x, *b = y;

	return order_by(ORDER(has_stopped_shards(b), has_stopped_shards(a)),
	                ORDER(b->now[REQUEST_WRITE].worst, a->now[REQUEST_WRITE].worst));
}

/* Services that replicate nothing are only listed if there is something to say about them. */
static void list_latencies(const struct latency_report *r, latency_list *ret, named_ids *ret_others)
{
	for (uint32_t i = 0; i < r->model->nservices; i++) {
		const struct service *sv = &r->model->services[i];
		struct service_latency s = {.service = i};

		if (service_is_part(sv) || sv->sem.copies.n || !sv->nshards)
			continue;
		for (enum request_kind kind = 0; kind < REQUESTS; kind++) {
			latency_summarize(sv, r->now, kind, &s.now[kind]);
			latency_summarize(sv, r->before ? r->before : r->now, kind, &s.before[kind]);
		}
		if (sv->sem.min_fragments || s.now[REQUEST_WRITE].worst || r->look.is_verbose)
			vec_push(ret, s);
		else
			vec_push(ret_others, i);
	}
	vec_sort(ret, slowest_first);
}

/* ---- the table ---- */

static void add_time_cell(struct document *doc, duration now, duration before)
{
	if (now == DURATION_NONE)
		document_cell(doc, TONE_BAD, "stopped");
	else if (now == before || before == DURATION_NONE)
		document_cell(doc, TONE_PLAIN, "{time %jd}", now);
	else
		document_cell(doc, now > before ? TONE_WARNING : TONE_PLAIN, "{time %jd}, was {time %jd}",
		              now, before);
}

static bool has_only_stale_reads(const struct latency_report *r, const struct service_latency *s)
{
	struct summary sum;

	state_service_summary(r->state, s->service, &sum);
	return s->now[REQUEST_READ].median == DURATION_NONE && summary_has_stale_reads(&sum);
}

/* Adds what the median hides. */
static void add_outliers(struct document *doc, const struct latency_report *r,
                         const struct service_latency *s, enum request_kind kind)
{
	const struct latency_summary *now = &s->now[kind];
	const char *name = design_service_name(doc, s->service);

	if (!now->timed)
		return;
	const duration farthest = r->now[now->worst_shard].of[kind].farthest;

	if (now->timed < now->shards)
		document_line(doc, LABEL_DOWN_ALREADY, "%ss in %u of %u shards of %s", request_names[kind],
		              now->shards - now->timed, now->shards, name);
	if (now->worst != now->median)
		document_line(doc, LABEL_SLOWER, "%ss of {whose %u} take {time %jd}", request_names[kind],
		              now->worst_shard, now->worst);
	if (farthest > now->worst)
		document_line(doc, LABEL_SLOWER,
		              "%ss of %s take {time %jd} for clients at its farthest replica",
		              request_names[kind], name, farthest);
	if (now->worst != now->median)
		document_line(doc, LABEL_TERMS, "a service's row is about its median shard");
}

static void add_path_cells(struct document *doc, const struct latency_report *r,
                           const struct rtts *rtts, const struct service_latency *s)
{
	if (!s->now[REQUEST_WRITE].timed) {
		document_cell(doc, TONE_FAINT, "-");
		return;
	}
	const struct timed_write w = find_timed_write(r->model, rtts, r->now, s->service,
	                                              s->now[REQUEST_WRITE].median);
	const char *trip = name_round_trip(doc, &w);

	document_cell(doc, TONE_PLAIN, "%s", name_awaited_copies(&w));
	if (!r->before)
		document_cell(doc, TONE_PLAIN, "%s", trip ? trip : "-");
	add_latency_origin(doc, &w);
}

static void add_latency_table(struct document *doc, const struct latency_report *r,
                              const struct rtts *rtts, const latency_list *all)
{
	const size_t shown = document_limit(doc, all->len, SERVICES_IN_TABLE);

	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_AMOUNTS, "Write");
	document_column(doc, COLUMN_OF_AMOUNTS, "Read");
	document_column(doc, COLUMN_OF_WORDS, "A write waits for");
	if (!r->before) /* otherwise, lines compare the paths */
		document_column(doc, COLUMN_OF_WORDS, "Round trip");
	ARRAY_EACH(s, all->at, shown) {
		begin_design_row(doc, s->service);
		for (enum request_kind kind = 0; kind < REQUESTS; kind++) {
			if (kind == REQUEST_READ && has_only_stale_reads(r, s))
				document_cell(doc, TONE_WARNING, "stale only");
			else
				add_time_cell(doc, s->now[kind].median, s->before[kind].median);
			add_outliers(doc, r, s, kind);
		}
		add_path_cells(doc, r, rtts, s);
	}
	document_add_rest(doc, all->len - shown, "service", "services");
}

/* ---- what --after has changed ---- */

/* Returns the first shard that has stopped, else the one that changed the most, or NO_SHARD. */
static uint32_t find_most_changed(const struct latency_report *r, const struct service *sv)
{
	uint32_t found = NO_SHARD;
	duration most = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const duration now = r->now[shard].of[REQUEST_WRITE].time;
		const duration before = r->before ? r->before[shard].of[REQUEST_WRITE].time : now;

		if (now == DURATION_NONE)
			return shard;
		if (before != DURATION_NONE && imaxabs(now - before) > most) {
			most = imaxabs(now - before);
			found = shard;
		}
	}
	return found;
}

static void add_path_detail(struct document *doc, const char *when, const struct timed_write *w)
{
	const domain_id *places = shard_places(w->model, w->shard);
	const char *trip = name_round_trip(doc, w);

	if (!trip) {
		document_detail(doc, "%s: waits for %s", when, name_awaited_copies(w));
		return;
	}
	document_detail(doc, "%s: %s {place %u} waits for {place %u} (%s)", when,
	                shard_semantics(w->model, w->shard)->has_leader ? "leader" : "member",
	                places[w->latency.from], places[w->latency.by], trip);
}

static void explain_change(struct document *doc, const struct latency_report *r,
                           const struct rtts *rtts, uint32_t shard)
{
	const struct timed_write now = {r->model, rtts, shard, r->now[shard].of[REQUEST_WRITE]};
	const struct service_delay slower = latency_find_slower_shard(r->state, rtts, shard);
	struct shard_why why = {.replicas = NULL};

	state_why(r->state, shard, &why);
	if (slower.why != SLOWER_NOT)
		document_line(doc, LABEL_WHY, "{whose %u}: {domain %u} is slow, which adds {time %jd}",
		              shard, slower.of, slower.longer);
	else
		document_line(doc, LABEL_WHY, "{whose %u}: %s", shard, TEXT(&doc->arena, why_write, &why));
	if (now.latency.time == DURATION_NONE)
		return;
	const struct timed_write before = {r->model_before, rtts, shard,
	                                   r->before[shard].of[REQUEST_WRITE]};

	if (slower.why == SLOWER_NOT || slower.why == SLOWER_INSTEAD) {
		add_path_detail(doc, "before", &before);
		add_path_detail(doc, "now", &now);
	}
}

static void explain_changes(struct document *doc, const struct latency_report *r,
                            const struct rtts *rtts, const latency_list *all)
{
	size_t shown = 0;

	VEC_EACH(s, all) {
		const uint32_t shard = find_most_changed(r, &r->model->services[s->service]);

		if (shard == NO_SHARD)
			continue;
		if (shown++ == CHANGES_EXPLAINED && !doc->is_verbose) {
			document_line(doc, LABEL_MORE, "--verbose explains the other services");
			return;
		}
		explain_change(doc, r, rtts, shard);
	}
}

/* ---- the headline ---- */

/* Returns the shard whose writes have slowed down the most, or NO_SHARD. */
static uint32_t find_most_slowed(const struct latency_report *r, const latency_list *all)
{
	uint32_t found = NO_SHARD;
	duration most = 0;

	VEC_EACH(s, all) {
		const struct service *sv = &r->model->services[s->service];

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			const duration before = r->before[shard].of[REQUEST_WRITE].time;
			const duration longer = r->now[shard].of[REQUEST_WRITE].time - before;

			if (before != DURATION_NONE && longer > most) {
				most = longer;
				found = shard;
			}
		}
	}
	return found;
}

static void add_latency_headline(struct document *doc, const struct latency_report *r,
                                 const latency_list *all)
{
	const uint32_t slowed = r->before ? find_most_slowed(r, all) : NO_SHARD;
	const duration worst = all->len ? all->at->now[REQUEST_WRITE].worst : 0;
	CLEANUP(vec_release) named_ids stopped = {0}, slowest = {0};

	VEC_EACH(s, all)
		if (has_stopped_shards(s))
			vec_push(&stopped, s->service);
		else if (s->now[REQUEST_WRITE].worst == worst)
			vec_push(&slowest, s->service);
	if (!stopped.len && slowed == NO_SHARD && add_headline_of_clients(doc, r->clients))
		return;
	if (stopped.len)
		document_headline(doc, "outage", TONE_BAD, "writes stop in %s.",
		                  design_service_names(doc, &stopped));
	else if (slowed != NO_SHARD)
		document_headline(doc, "slower", TONE_WARNING,
		                  "writes of %s take up to {time %jd} instead of {time %jd}.",
		                  design_service_name(doc, model_service_of(doc->model, slowed)),
		                  r->now[slowed].of[REQUEST_WRITE].time,
		                  r->before[slowed].of[REQUEST_WRITE].time);
	else if (worst)
		document_headline(doc, r->before ? "not slower" : "latency", TONE_STRONG,
		                  "replication adds at most {time %jd} to a write, in %s.", worst,
		                  document_list(doc, slowest.at, slowest.len, 1, sb_add_row_name));
	else if (count_unknown_placements(doc->model))
		document_headline(doc, "unknown", TONE_WARNING, "can't tell how long writes take.");
	else
		document_headline(doc, "latency", TONE_STRONG, "no write waits for replication.");
}

void print_latency_text(FILE *out, const struct latency_report *r)
{
	CLEANUP(document_release) struct document doc = document_for(r->model, r->look);
	CLEANUP(vec_release) latency_list all = {0};
	CLEANUP(vec_release) named_ids others = {0};
	struct rtts *rtts = rtts_new(r->model, r->state);

	list_latencies(r, &all, &others);
	bool *has_row = arena_alloc(&doc.arena, r->model->nservices + 1ul);

	VEC_EACH(s, &all)
		has_row[s->service] = true;
	document_add_other_guesses(&doc, has_row, &(unknown_list){0});
	add_latency_headline(&doc, r, &all);
	add_latency_table(&doc, r, rtts, &all);
	explain_changes(&doc, r, rtts, &all);
	rtts_free(rtts);
	document_add_unknown_placements(&doc);
	if (others.len)
		document_line(&doc, LABEL_NO_EFFECT, "nothing is replicated in %s",
		              document_list(&doc, others.at, others.len, 2, sb_add_row_name));
	if (all.len && !r->clients->len)
		document_line(&doc, LABEL_NOT_CHECKED, "the time for clients, processing and dependencies");
	document_print(out, &doc, r->look);
	if (!r->clients->len)
		return;
	document_release(&doc);
	document_add_clients(&doc, r->clients);
	if (!model_sets_rtt(r->model))
		document_line(&doc, LABEL_ASSUMES,
		              "typical round trips for clients; set 'rtt' under 'links'");
	fputc('\n', out);
	document_print(out, &doc, r->look);
}

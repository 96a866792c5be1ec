/* write_path - what a write waits for, and where its time comes from */
#include "analysis/latency/round_trips.h"
#include "output/design_parts.h"
#include "output/write_path.h"

struct timed_write find_timed_write(const struct model *m, const struct rtts *rtts,
                                    const struct shard_latency *all, uint32_t service,
                                    duration time)
{
	uint32_t shard = m->services[service].first_shard;

	while (all[shard].of[REQUEST_WRITE].time != time)
		shard++;
	return (struct timed_write){m, rtts, shard, all[shard].of[REQUEST_WRITE]};
}

static bool has_round_trip(const struct timed_write *w)
{
	return w->latency.by != NO_PEER && w->latency.by != w->latency.from;
}

const char *name_awaited_copies(const struct timed_write *w)
{
	if (w->latency.by == NO_PEER)
		return "its other zones";
	if (!has_round_trip(w))
		return shard_size(w->model, w->shard) == 1 ? "its only copy" : "the first copy only";
	if (shard_semantics(w->model, w->shard)->quorums.ack_rule == ACK_INSYNC)
		return "all in-sync replicas";
	return "a quorum";
}

/* Returns the widest domain around `own` that a message to `other` leaves. It decides the time. */
static domain_id crossed_domain(const struct model *m, domain_id own, domain_id other)
{
	while (!domain_contains(m, m->domains[own].parent, other))
		own = m->domains[own].parent;
	return own;
}

const char *name_round_trip(struct document *doc, const struct timed_write *w)
{
	if (!has_round_trip(w))
		return NULL;
	const domain_id *places = shard_places(w->model, w->shard);
	const domain_id from = places[w->latency.from], to = places[w->latency.by];

	return document_text(doc, "{domain %u} to {place %u}", crossed_domain(w->model, from, to),
	                     crossed_domain(w->model, to, from));
}

static void add_rtt_origin(struct document *doc, const struct timed_write *w, domain_id from,
                           domain_id to)
{
	const duration rtt = rtt_between(w->rtts, from, to);
	const uint8_t level = w->model->domains[crossed_domain(w->model, from, to)].level;

	if (!rtt_is_assumed(w->rtts, from, to))
		document_line(doc, LABEL_SOURCE, "round trips: 'rtt' in the file");
	else if (level)
		document_line(doc, LABEL_ASSUMES,
		              from == to ?
		                  "round trips of {time %jd} inside {kinds %u}, as no 'rtt' is set" :
		                  "round trips of {time %jd} between {kinds %u}, as no 'rtt' is set",
		              rtt, level);
}

static void add_protocol_cost(struct document *doc, const struct timed_write *w, duration rtt)
{
	const enum confirm confirm = shard_semantics(w->model, w->shard)->confirm;
	const char *name = design_service_name(doc, model_service_of(w->model, w->shard));

	if (confirm == CONFIRM_TWO_PHASE)
		document_line(doc, LABEL_SLOWER, "%s takes two round trips: to prepare, and to commit",
		              name);
	else if (confirm == CONFIRM_EACH_OTHER && w->latency.time > rtt && !rtts_have_delays(w->rtts))
		document_line(doc, LABEL_SLOWER, "members of %s also wait for each other: {time %jd} more",
		              name, w->latency.time - rtt);
}

void add_latency_origin(struct document *doc, const struct timed_write *w)
{
	const domain_id *places = shard_places(w->model, w->shard);

	if (w->latency.time <= 0)
		return;
	if (w->latency.by == NO_PEER)
		add_rtt_origin(doc, w, *places, *places);
	if (!has_round_trip(w))
		return;
	const domain_id from = places[w->latency.from], to = places[w->latency.by];

	add_rtt_origin(doc, w, from, to);
	add_protocol_cost(doc, w, rtt_between(w->rtts, from, to));
}

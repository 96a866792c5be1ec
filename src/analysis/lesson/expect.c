/*
 * expect - answers the questions of a lesson from the outcomes that `whatif` reports.
 *
 * Expensive results are computed once for each transition. A million shards have only a few.
 */
#include "analysis/lesson/expect.h"

#include "analysis/latency/client_latency.h"
#include "analysis/revive/outage_span.h"
#include "analysis/traffic/traffic.h"
#include "analysis/whatif/outcome_table.h"
#include "base/table.h"
#include "engine/evaluate.h"

#define MS INT64_C(1000)
#define MINUTE (60 * 1000 * MS)
#define HOUR (60 * MINUTE)

const duration *expect_time_limits(enum question_topic topic)
{
	static const duration rpo[] = {1, MINUTE, HOUR, 0}, rto[] = {1, MINUTE, 5 * MINUTE, HOUR, 0},
						  latency[] = {MS, 10 * MS, 50 * MS, 0},
						  user_wait[] = {50 * MS, 150 * MS, 250 * MS, 0};

	switch (topic) {
	case TOPIC_RPO: return rpo;
	case TOPIC_RTO: return rto;
	case TOPIC_LATENCY: return latency;
	case TOPIC_WRITE_TIME:
	case TOPIC_READ_TIME:
		return user_wait;
	default: return NULL;
	}
}

static const struct service *service_of(const struct state *s, uint32_t service)
{
	return &engine_model(state_engine(s))->services[service];
}

/* ---- the worst of all shards ---- */

/* Rates a shard, higher for worse. The result must depend only on its service and transition. */
typedef uint32_t (*shard_rating)(const struct state *s, uint32_t shard);

static uint32_t rate_shards(const struct state *s, uint32_t service, shard_rating rate)
{
	const struct service *sv = service_of(s, service);
	CLEANUP(table_release) struct table index = {0};
	uint32_t nrated = 0, worst = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (table_find_or_add(&index, state_transition(s, shard), nrated) != nrated)
			continue;
		const uint32_t rating = rate(s, shard);

		nrated++;
		worst = rating > worst ? rating : worst;
	}
	return worst;
}

/* ---- answers ---- */

static const struct scale_row loss_rows[] = {
	{SHARD_DATA_LOST, LOSS_CERTAIN},
	{SHARD_WRITES_LOST, LOSS_CERTAIN},
	{SHARD_DATA_OFFLINE, LOSS_POSSIBLE},
	{SHARD_WRITES_AT_RISK, LOSS_POSSIBLE},
};
const struct scale loss_scale = {loss_rows, COUNT_OF(loss_rows), ALL_SHARD_FLAGS & ~LOSS_FLAGS};

static uint32_t rate_spare(const struct state *s, uint32_t shard)
{
	return outcome_has_spare(state_outcome(s, shard)) ? CHOICE_YES : CHOICE_NO;
}

static uint32_t rate_writers(const struct state *s, uint32_t shard)
{
	const struct outcome *o = state_outcome(s, shard);

	if (o->split)
		return WRITERS_SEVERAL;
	return o->writes == AVAILABLE_NO ? WRITERS_NONE : WRITERS_ONE;
}

static bool has_cut_off_shard(const struct state *s, const struct service *sv)
{
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (shard_is_cut_off(s, sv->first_shard + i))
			return true;
	return false;
}

static unsigned choose_running(const struct state *s, uint32_t service, const struct summary *sum)
{
	if (!(sum->flags & (STOP_FLAGS | SHARD_SOME_CLIENTS)))
		return has_cut_off_shard(s, service_of(s, service)) ? RUNS_PARTLY : RUNS_FULLY;
	if (sum->writes[AVAILABLE_NO] == sum->shards && sum->reads[AVAILABLE_NO] == sum->shards)
		return RUNS_NOT;
	return RUNS_PARTLY;
}

static unsigned choose_for_clients_of(const struct state *s, uint32_t shard,
                                      struct slide_question q)
{
	if (q.topic == TOPIC_WRITES)
		return state_client_writes(s, shard, q.clients) == AVAILABLE_NO ? CHOICE_NO : CHOICE_YES;
	const enum availability reads = state_client_reads(s, shard, q.clients);

	if (reads == AVAILABLE_NO)
		return READS_FAIL;
	return reads == AVAILABLE_STALE ? READS_STALE : READS_CURRENT;
}

static bool reads_from_lagging_copy(const struct state *s, uint32_t service, domain_id clients)
{
	CLEANUP(client_routes_end) struct client_routes routes = client_routes_begin(s);

	return client_route_of(&routes, service, clients, REQUEST_READ).may_be_stale;
}

static unsigned choose_for_clients(const struct state *s, uint32_t service, struct slide_question q)
{
	const struct service *sv = service_of(s, service);
	unsigned worst = 0;

	if (q.topic == TOPIC_READS && reads_from_lagging_copy(s, service, q.clients))
		worst = READS_STALE;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		unsigned choice = choose_for_clients_of(s, shard, q);

		worst = choice > worst ? choice : worst;
	}
	return worst;
}

static duration find_write_latency(const struct state *s, uint32_t service)
{
	const struct service *sv = service_of(s, service);
	struct engine *e = state_engine(s);
	struct rtts *rtts = rtts_new(engine_model(e), s);
	duration worst = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		struct shard_latency latency;

		latency_compute(e, rtts, shard, state_transition(s, shard), &latency);
		worst = duration_max(worst, latency.of[REQUEST_WRITE].time);
	}
	rtts_free(rtts);
	return worst;
}

/* A time of DURATION_NONE is longer than all limits if it is unbounded, and else unknown. */
static struct expected_answer expect_time(enum question_topic topic, duration time,
                                          bool is_unbounded)
{
	const duration *limits = expect_time_limits(topic);
	struct expected_answer is = {.time = time};

	while (limits[is.choice] && (time == DURATION_NONE || time >= limits[is.choice]))
		is.choice++;
	if (time == DURATION_NONE && !is_unbounded)
		is.choice = NO_CHOICE;
	return is;
}

/* What a split brain discards grows for as long as the partition lasts. */
static bool has_unbounded_loss(const struct summary *sum)
{
	return sum->data[DATA_LOST] || sum->status[STATUS_SPLIT];
}

static struct expected_answer expect_choice(unsigned choice)
{
	return (struct expected_answer){.choice = (uint8_t)choice, .time = DURATION_NONE};
}

static struct expected_answer expect_user_wait(const struct state *s, uint32_t service,
                                               struct slide_question q)
{
	const enum request_kind kind = q.topic == TOPIC_WRITE_TIME ? REQUEST_WRITE : REQUEST_READ;
	CLEANUP(client_routes_end) struct client_routes routes = client_routes_begin(s);
	const struct client_route route = client_route_of(&routes, service, q.clients, kind);

	return expect_time(q.topic, route.is_bound ? DURATION_NONE : route.time, route.fails);
}

static struct expected_answer expect_cost(const struct state *s, uint32_t service)
{
	static const double limits[] = {100, 1000, 10000};
	struct analysis *a = analysis_after(s);
	struct expected_answer is = expect_choice(0);
	struct traffic t;

	analysis_traffic(a, 0, false, &t);
	is.price = t.services[service].price_month;
	ARRAY_EACH(limit, limits, COUNT_OF(limits))
		if (is.price >= *limit)
			is.choice++;
	if (!t.priced || !t.services[service].is_set)
		is.choice = NO_CHOICE;
	traffic_release(&t);
	analysis_free(a);
	return is;
}

struct expected_answer expect_answer(const struct state *s, uint32_t service,
                                     struct slide_question question)
{
	struct summary sum;

	state_service_summary(s, service, &sum);
	switch (question.topic) {
	case TOPIC_RUNS:
		return expect_choice(choose_running(s, service, &sum));
	case TOPIC_DATA: return expect_choice(scale_label(&loss_scale, sum.flags));
	case TOPIC_SPARE: return expect_choice(rate_shards(s, service, rate_spare));
	case TOPIC_SIDES: return expect_choice(rate_shards(s, service, rate_writers));
	case TOPIC_RPO: return expect_time(TOPIC_RPO, sum.rpo, has_unbounded_loss(&sum));
	case TOPIC_RTO:
		return expect_time(TOPIC_RTO, outage_span_in_state(s, service).down,
		                   sum.writes[AVAILABLE_NO] > 0);
	case TOPIC_COST:
		return expect_cost(s, service);
	case TOPIC_WRITE_TIME:
	case TOPIC_READ_TIME:
		return expect_user_wait(s, service, question);
	case TOPIC_LATENCY: return expect_time(TOPIC_LATENCY, find_write_latency(s, service), false);
	default: return expect_choice(choose_for_clients(s, service, question));
	}
}

struct expected_answer expect_answer_in_run(const struct ledger *l, uint32_t service,
                                            struct slide_question question)
{
	const struct expected_answer is = expect_answer(l->state, service, question);
	const struct shard_ledger *sl = ledger_of_shard(l, service_of(l->state, service)->first_shard);

	if (question.topic == TOPIC_DATA && is.choice == LOSS_CERTAIN && l->has_numbers && sl &&
	    sl->has_unseen_loss)
		return expect_choice(LOSS_POSSIBLE);
	return is;
}

enum judgment expect_judge_guess(enum question_topic topic, struct expected_answer is,
                                 unsigned guess)
{
	if (guess == NO_CHOICE)
		return GUESS_NONE;
	if (guess == is.choice)
		return GUESS_RIGHT;
	if (is.choice == NO_CHOICE || (topic == TOPIC_DATA && is.choice == LOSS_POSSIBLE))
		return GUESS_OPEN;
	return GUESS_WRONG;
}

/* delay_lines - the lines about slow domains: why writes take longer, and what helps */
#include "words/step_lines.h"

#include "analysis/latency/latency.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "engine/evaluate.h"
#include "words/name_words.h"
#include "words/outcome_text.h"
#include "words/phrases.h"

enum { MAX_SLOWER_SERVICES = 8, MAX_DELAYED_NAMED = 4 };

/* ---- what helps against slow domains ---- */

/* Returns whether a place has a replica of the service that is up. */
static bool has_live_replica(const struct state *s, uint32_t service, place_id p)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (place_supplies(m, p, shard_places(m, shard)[i]) &&
			    !(transition_gone(state_engine(s), state_transition(s, shard))[i] & GONE_DOWN))
				return true;
	return false;
}

#define SLOW_NAMES 8 /* that are listed; of more, only the number */

static void add_slow_domains(struct strbuf *sb, const struct state *s, uint32_t service)
{
	size_t n;
	const struct slow_mark *slow = state_slow_marks(s, &n);
	CLEANUP(vec_release) place_list places = {0};

	for (size_t i = 0; i < n; i++)
		if (has_live_replica(s, service, slow[i].place))
			vec_push(&places, slow[i].place);
	sb_add_list_of(sb, engine_model(state_engine(s)), places.at, places.len, SLOW_NAMES,
	               sb_add_place);
}

/*
 * Adds "move the leadership away: etcdctl move-leader MEMBER-ID". Returns false if nothing helps.
 */
static bool sb_add_slower_help(struct strbuf *sb, const struct state *s, uint32_t service,
                               const struct service_delay *is)
{
	const struct model *m = engine_model(state_engine(s));
	const char *command = m->services[service].sem.move_command;

	if (is->help == SLOWER_HELP_NONE)
		return false;
	if (is->help == SLOWER_HELP_MOVE) {
		sb_add_phrase(sb, NULL, command ? "move the leadership away: {text %s}" :
		                                  "move the leadership away", command);
		return true;
	}
	sb_add(sb, "shut down ");
	add_slow_domains(sb, s, service);
	sb_add(sb, ", if 'can' says yes");
	return true;
}

/* ---- a service that is slower ---- */

static void add_cause(struct document *doc, const struct service_delay *is)
{
	if (is->why == SLOWER_LEADS)
		document_line(doc, LABEL_WHY, "{place %u} is slow, and leads", is->of);
	else if (is->why == SLOWER_INSTEAD)
		document_line(doc, LABEL_WHY, "{place %u} confirms writes instead of {place %u}", is->now, is->of);
	else if (is->why == SLOWER_NEEDS && service_is_part(&doc->model->services[is->needs]))
		document_line(doc, LABEL_WHY, "one of its replicas is slow");
	else if (is->why == SLOWER_NEEDS)
		document_line(doc, LABEL_WHY, "{service %u} is slower", is->needs);
	else
		document_line(doc, LABEL_WHY, "writes wait for {place %u}", is->of);
}

static void add_replacement(struct document *doc, const struct service_delay *is)
{
	if (is->replaced == REPLACED_NEVER && is->why == SLOWER_LEADS)
		document_line(doc, LABEL_WHY, "only a person can replace {place %u}", is->of);
	else if (is->replaced == REPLACED_NEVER)
		document_line(doc, LABEL_WHY, "no failover replaces {place %u}", is->of);
	else if (is->replaced == REPLACED_NO)
		document_line(doc, LABEL_WHY,
		              "no failover starts while {place %u} answers within {time %jd}", is->of,
		              is->limit);
	else if (is->replaced == REPLACED_YES)
		document_line(doc, LABEL_THEN, "the others replace {place %u} after about {time %jd}",
		              is->of, is->limit);
	else if (is->limit)
		document_line(doc, LABEL_THEN, "the others may replace {place %u} after {time %jd}", is->of,
		              is->limit);
	else
		document_line(doc, LABEL_THEN, "the others may replace {place %u}", is->of);
}

void document_add_slower(struct document *doc, const struct state *s, uint32_t service,
                         const struct service_delay *is)
{
	CLEANUP(sb_release) struct strbuf help = {0};
	const size_t first = doc->lines.len;

	add_cause(doc, is);
	if (is->why == SLOWER_LEADS || is->why == SLOWER_WAITS)
		add_replacement(doc, is);
	if (sb_add_slower_help(&help, s, service, is))
		document_line(doc, LABEL_WAY_OUT, "%s", sb_text(&help));
	if (model_count_own_services(doc->model) == 1)
		return;
	for (size_t i = first; i < doc->lines.len; i++)
		doc->lines.at[i].subject = document_text(doc, "{service %u}", service);
}

/* ---- services whose writes take no longer ---- */

typedef VEC(uint32_t) service_ids;

static void add_noticed(struct document *doc, const service_ids *services, const char *fmt)
{
	if (services->len)
		document_line(
			doc, LABEL_SLOWER, fmt,
			document_list(doc, services->at, services->len, MAX_DELAYED_NAMED, sb_add_row_name));
}

/* With a replication factor, nobody knows which data the slow machines lead. */
static void add_touched_services(struct document *doc, const struct service_delay *all)
{
	CLEANUP(vec_release) service_ids known = {0}, unknown = {0};

	for (uint32_t v = 0; v < model_count_own_services(doc->model); v++) {
		service_ids *list = doc->model->services[v].sem.copies.n ? &unknown : &known;

		if (all[v].touched && !all[v].longer)
			vec_push(list, v);
	}
	add_noticed(doc, &known, "only clients of the slow replicas of %s may notice");
	add_noticed(doc, &unknown, "writes to %s can take longer if their data is on a slow machine");
}

/* ---- all services ---- */

/* Returns whether the last step is the first one that slows a whole machine down. */
static bool is_first_slow_machine(const struct state *s)
{
	for (size_t i = 0; i < state_position(s); i++) {
		const struct step *step = state_step_at(s, i);

		ARRAY_EACH(a, step->actions, step->nactions) {
			if (a->verb == VERB_SLOW && a->late_ms && !a->disk)
				return i + 1 == state_position(s);
		}
	}
	return false;
}

void document_add_delays(struct document *doc, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	bool uses_round_trips = false;
	uint32_t n = 0;
	size_t nslow;

	state_slow_marks(s, &nslow);
	if (!nslow)
		return;
	CLEANUP(free_pointer) struct service_delay *all = latency_find_slower_services(s);

	for (uint32_t v = 0; v < m->nservices; v++) {
		if (service_is_part(&m->services[v]) || all[v].longer == DURATION_NONE || !all[v].longer)
			continue;
		if (n++ < MAX_SLOWER_SERVICES)
			document_add_slower(doc, s, v, &all[v]);
		uses_round_trips |= all[v].why == SLOWER_INSTEAD;
	}
	add_touched_services(doc, all);
	if (is_first_slow_machine(s))
		document_line(doc, LABEL_ASSUMES, "the whole machine is slow: for a slow disk, write 'disk' after the time");
	if (uses_round_trips && !model_sets_rtt(m))
		document_line(doc, LABEL_ASSUMES, "typical round trips, because the file has no 'rtt'");
}

/* harm_words - the question of `can`, and the reasons for a no. */
#include "output/can/harm_words.h"

#include "analysis/can/network_steps.h"
#include "model/offers.h"
#include "words/phrases.h"
#include "words/vocabulary.h"
#include "words/why_words.h"

#define PLACES_NAMED 3u

const char *const harm_keys[SHARD_HARMS] = {
	[HARM_HEADROOM] = "headroom", [HARM_REPAIR] = "repair", [HARM_UNUSABLE] = "unusable",
	[HARM_PARTIAL] = "partial", [HARM_PAUSE] = "pause", [HARM_READS] = "reads",
	[HARM_WRITES] = "writes", [HARM_RECENT_WRITES] = "recent-writes", [HARM_DATA] = "data",
};

typedef VEC(uint32_t) id_list;

/* ---- the question ---- */

/* Adds the places that the step has with a verb. Returns their number. */
static size_t add_places_with(struct strbuf *sb, const struct model *m, const struct step *step,
                              enum verb verb)
{
	CLEANUP(vec_release) id_list places = {0};

	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->verb == verb)
			vec_push(&places, a->place);
	sb_add_list_of(sb, m, places.at, places.len, PLACES_NAMED, sb_add_place);
	return places.len;
}

const char *const verb_participles[VERBS] = {
	[VERB_KILL] = "killed",
	[VERB_DRAIN] = "drained",
	[VERB_CUT] = "cut",
	[VERB_ISOLATE] = "isolated",
};

/* Adds "the link between a and b", or "3 links". Returns their number. */
static size_t add_cut_links(struct strbuf *sb, const struct model *m, const struct step *step)
{
	const struct action *cut = NULL;
	size_t n = 0;

	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->verb == VERB_CUT && !n++)
			cut = a;
	if (n == 1)
		sb_add_phrase(sb, m, "the link between {place %u} and {place %u}", cut->place, cut->other);
	else
		sb_addf(sb, "%zu links", n);
	return n;
}

static size_t add_operands(struct strbuf *sb, const struct model *m, const struct step *step,
                           enum verb verb)
{
	return verb == VERB_CUT ? add_cut_links(sb, m, step) : add_places_with(sb, m, step, verb);
}

void sb_add_question(struct strbuf *sb, const struct maintenance_question *q, bool can)
{
	const struct model *m = engine_model(state_engine(q->start));
	const enum verb verb = q->step->actions[0].verb;
	const size_t n = add_operands(sb, m, q->step, verb);
	const char *joint = " with ";

	sb_addf(sb, " %s be %s", can ? "can" : "can't", verb_participles[verb]);
	if (n > 1 && n == q->step->nactions)
		sb_add(sb, " together");
	for (enum verb other = 0; other < VERBS; other++) {
		if (other == verb || !step_has_verb(q->step, other))
			continue;
		sb_add(sb, joint);
		add_operands(sb, m, q->step, other);
		sb_addf(sb, " %s", verb_participles[other]);
		joint = " and ";
	}
}

/* ---- reasons ---- */

void sb_add_why_harmed(struct strbuf *sb, const struct state *after, const struct harmed_shard *h)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_closest_side(after, h->shard);
	const bool is_about_either = h->harm == HARM_PARTIAL || h->harm == HARM_UNUSABLE;
	const bool lacks_writes = why.outcome.writes != AVAILABLE_YES;

	if (h->harm == HARM_WRITES && h->flags & SHARD_CUT_OFF)
		sb_add(sb, health_terms[HEALTH_CUT_OFF].meaning);
	else if (h->flags & SHARD_CONFLICTS)
		sb_add(sb, health_terms[HEALTH_SPLIT_BRAIN].meaning);
	else if (h->harm == HARM_WRITES ||
	         (lacks_writes && (is_about_either || h->harm == HARM_REPAIR)))
		why_write(sb, &why);
	else if (h->harm == HARM_READS || is_about_either)
		why_read(sb, &why);
	else if (h->harm == HARM_RECENT_WRITES || h->harm == HARM_DATA)
		why_data(sb, &why);
	else if (h->harm == HARM_PAUSE) /* it is too long, so it must not look shorter */
		why_rto(sb, why.model, h->shard, &why.outcome, why.outcome.wait.length - 1);
}

/* ---- under the interpretation of an unknown ---- */

static const char *harm_to_unlisted(const struct unknown *u, enum shard_harm harm)
{
	if (unknown_is_split_brain(u))
		return "each has writes that the others lack";
	if (unknown_row(u)->harm)
		return unknown_row(u)->harm;
	if (unknown_row(u)->changes == CHANGES_UNSIMULATED)
		return "the real cluster can do worse than the simulation";
	return harm == HARM_HEADROOM ? "their quorum would have too little headroom" :
	                               "they could lose their quorum";
}

static void add_harm_to_service(struct strbuf *sb, const struct maintenance_question *q,
                                uint32_t service, enum shard_harm harm)
{
	static const enum health healths[SHARD_HARMS] = {
		[HARM_PARTIAL] = HEALTH_SOME_REQUESTS_FAIL, [HARM_PAUSE] = HEALTH_PAUSE,
		[HARM_READS] = HEALTH_NO_READS, [HARM_WRITES] = HEALTH_DOWN,
		[HARM_RECENT_WRITES] = HEALTH_MAY_LOSE_WRITES, [HARM_DATA] = HEALTH_DATA_OFFLINE,
	};
	const struct model *m = engine_model(state_engine(q->start));

	if (harm == HARM_HEADROOM)
		sb_add_phrase(sb, m, "{service %u} would not survive {count %u} [more failure|more failures]",
		              service, q->headroom);
	else if (harm == HARM_REPAIR)
		sb_add_phrase(sb, m, "{service %u} is failing already, and would lose another replica",
		              service);
	else if (harm == HARM_UNUSABLE)
		sb_add_phrase(sb, m, "{service %u} can't work as configured", service);
	else
		sb_add_services_with(sb, m, (struct service_count){.n = 1, .first = service},
		                     healths[harm], MOOD_WOULD);
}

void sb_add_possible_harm(struct strbuf *sb, const struct maintenance_question *q,
                          const struct unknown *u, const struct possible_harm *h)
{
	const struct model *m = engine_model(state_engine(q->start));

	if (u->has_unknown_effect) {
		sb_add_phrase(sb, m, "{service %u} can do worse than simulated", u->service);
		return;
	}
	if (h->overloaded != NO_DOMAIN) {
		sb_add_phrase(sb, m, "{place %u} would be overloaded", h->overloaded);
		return;
	}
	if (h->shard == NO_SHARD) {
		sb_add(sb, harm_to_unlisted(u, h->harm));
		return;
	}
	add_harm_to_service(sb, q, service_owner(m, model_service_of(m, h->shard)), h->harm);
}

/* ---- handovers ---- */

void document_add_handover(struct document *doc, const struct leader_handover *h)
{
	if (h->shards > 1)
		document_line(doc, LABEL_FIRST, "hand over %u shards of {service %u}", h->shards,
		              h->service);
	else if (service_has_unwritten_shards(doc->model, h->service))
		document_line(doc, LABEL_FIRST, "hand over the shard of {service %u} that {place %u} leads",
		              h->service, h->leader);
	else
		document_line(doc, LABEL_FIRST, "hand over {shard %u}", h->first);
	document_command(doc, "{text %s}", maintenance_handover_command(doc->model, h->first));
}

/* spare_words - what is left to spare during an allowed maintenance step. */
#include "words/forecast.h"
#include "words/harm_words.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/plain_words.h"
#include "words/repair_words.h"

/* ---- spares ---- */

static bool is_down_already(const struct maintenance_question *q)
{
	const struct model *m = engine_model(state_engine(q->start));

	for (uint32_t i = 0; i < q->step->nactions; i++) {
		place_id p = q->step->actions[i].place;

		if (p < m->ndomains ? !state_gone(q->start, p) : state_mark(q->start, p) == MARK_NONE)
			return false;
	}
	return true;
}

/* Returns whether no replica is in the domains of the question. */
static bool is_unused(const struct maintenance_question *q)
{
	const struct model *m = engine_model(state_engine(q->start));
	const struct shards_on *on = model_shards_on(m);

	ARRAY_EACH(a, q->step->actions, q->step->nactions) {
		uint32_t n;
		const domain_id *domains = place_domains(m, &a->place, &n);

		ARRAY_EACH(d, domains, n)
			if (on->first[*d] != on->first[m->domains[*d].end])
				return false;
	}
	return true;
}

/* Adds "Until it is back, etcd has no spare." */
static void add_missing_spares(struct strbuf *sb, const struct maintenance_question *q,
                               const struct maintenance_answer *a)
{
	const struct model *m = engine_model(state_engine(q->start));
	char time[32];

	sb_addf(sb, "Until %s back, ", q->step->nactions == 1 ? "it is" : "they are");
	const bool many = sb_add_shard_set(sb, m, a->no_spare.at, a->no_spare.len);
	sb_addf(sb, " %s no spare", many ? "have" : "has");
	repair_time_text(a->repaired_after, time);
	if (a->repaired && a->repaired < a->no_spare.len)
		sb_addf(sb, "; %u of them %s new replicas after %s at the earliest", a->repaired,
		        a->repaired == 1 ? "gets" : "get", time);
	else if (a->repaired)
		sb_addf(sb, "; %s new replicas after %s at the earliest", many ? "they get" : "it gets",
		        time);
	sb_addc(sb, '.');
}

/* Says that the step takes no last spare. Shards that have stopped have none to keep. */
static void add_kept_spares(struct strbuf *sb, const struct maintenance_question *q,
                            const struct maintenance_answer *a)
{
	const struct model *m = engine_model(state_engine(a->after));
	CLEANUP(vec_release) VEC(uint32_t) stopped = {0};

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		if (state_outcome(a->after, shard)->writes == ANSWER_NO &&
		    state_outcome(q->start, shard)->writes == ANSWER_NO)
			vec_push(&stopped, shard);
	sb_add(sb, "No service loses its last spare");
	if (stopped.len) {
		sb_add(sb, ", but ");
		sb_add_shard_set(sb, m, stopped.at, stopped.len);
		sb_add(sb, " can't write even now");
	}
	sb_addc(sb, '.');
}

/* ---- the next failure ---- */

/* Adds " of orders-0" or " of orders-0 and 11 others", unless the file has a single shard. */
static void add_affected(struct strbuf *sb, const struct model *m, const struct data_risk *r)
{
	if (m->nshards > 1)
		sb_add_phrase(sb, m, " of {shard %u}", r->first);
	if (r->affected > 1)
		sb_add_phrase(sb, m, " and {count %u|other|others}", r->affected - 1);
}

/* Adds what is left of the data: "a backup up to 24 h old is all there is of orders-0". */
static void add_rest_of_data(struct strbuf *sb, const struct model *m, const struct data_risk *r)
{
	const struct semantics *sem = shard_semantics(m, r->first);

	if (r->data == DATA_LOST && sem->min_fragments > 1) {
		sb_add(sb, "too few members");
		add_affected(sb, m, r);
		sb_add(sb, " are up to reconstruct the data");
		return;
	}
	if (r->data == DATA_LOST || r->data == DATA_RECENT_LOST) {
		if (r->data == DATA_LOST)
			sb_add(sb, "no usable copy");
		else
			sb_add_lost_writes(sb, r->rpo);
		add_affected(sb, m, r);
		sb_add(sb, r->data == DATA_LOST ? " is up" : " may be lost");
		return;
	}
	if (r->data == DATA_BACKUP && sem->backup_interval == DURATION_NONE)
		sb_add(sb, "a backup of unknown age is all there is");
	else if (r->data == DATA_BACKUP)
		sb_add_phrase(sb, NULL, "a backup up to {time %jd} old is all there is",
		              sem->backup_interval);
	else if (sem->lag == DURATION_NONE)
		sb_add(sb, "a copy that lags is all there is");
	else
		sb_add_phrase(sb, NULL, "a copy that lags by up to {time %jd} is all there is", sem->lag);
	add_affected(sb, m, r);
}

/* Adds "etcd stops", for the shards to which the next failure does the worst. */
static void add_next_victims(struct strbuf *sb, const struct model *m,
                             const struct maintenance_answer *a)
{
	const struct impact *impact = &a->next.impact;
	const bool many = sb_add_shard_set(sb, m, a->next_victims.at, a->next_victims.len);

	if (impact->read_only && !impact->down && !impact->lost) {
		sb_add(sb, many ? " become read-only" : " becomes read-only");
	} else if (impact->stops || impact->lost) {
		sb_add(sb, many ? " stop" : " stops");
		sb_add(sb, many && impact->read_only ? " or become read-only" : "");
	} else if (impact->newest) {
		sb_add(sb, " may lose ");
		sb_add_lost_writes(sb, impact->rpo);
	} else {
		sb_add(sb, many ? " pause" : " pauses");
		if (impact->pause != DURATION_NONE)
			sb_add_phrase(sb, NULL, " for %s{time %jd}", many ? "up to " : "", impact->pause);
	}
}

/* Shards that lose data stop, too, so they are mentioned once. */
static void add_next_failures(struct strbuf *sb, const struct model *m,
                              const struct maintenance_answer *a)
{
	const bool is_same_domain = a->next.worst == a->risk.domain;
	const bool has_own_victims = !is_same_domain || a->next_victims.len > a->risk.affected;

	if (a->next_victims.len && has_own_victims) {
		sb_add_phrase(sb, m, " If {place %u} fails meanwhile, ", a->next.worst);
		add_next_victims(sb, m, a);
		sb_add(sb, is_same_domain ? ", and " : ".");
	}
	if (a->risk.domain == NO_PLACE)
		return;
	if (!is_same_domain || !has_own_victims)
		sb_add_phrase(sb, m, " If {place %u} fails meanwhile, ", a->risk.domain);
	add_rest_of_data(sb, m, &a->risk);
	sb_addc(sb, '.');
}

void sb_add_what_is_left(struct strbuf *sb, const struct maintenance_question *q,
                         const struct maintenance_answer *a)
{
	if (is_down_already(q))
		sb_add(sb, q->step->nactions == 1 ? "It is down already." : "They are down already.");
	else if (a->no_spare.len)
		add_missing_spares(sb, q, a);
	else if (is_unused(q))
		sb_addf(sb, "No service uses %s.", q->step->nactions == 1 ? "it" : "them");
	else
		add_kept_spares(sb, q, a);
	add_next_failures(sb, engine_model(state_engine(q->start)), a);
}

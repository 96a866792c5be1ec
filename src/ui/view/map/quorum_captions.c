/*
 * quorum_captions - what a row says about its quorum, from the fullest wording to the shortest.
 *
 * Readers count the marks beside it. So it only says a bare "needs 2" if any two of the living ones
 * suffice, and otherwise says what counts.
 */
#include "ui/view/map/map_p.h"

#include "analysis/reasons/reasons.h"
#include "output/words/phrases.h"
#include "output/words/quorum_words.h"

__attribute__((format(printf, 3, 4))) static void offer_text(struct quorum_captions *t,
                                                             const struct ui *ui,
                                                             const char *phrase, ...)
{
	struct strbuf text = {0};
	va_list ap;

	va_start(ap, phrase);
	sb_vadd_phrase(&text, ui->m, phrase, &ap);
	va_end(ap);
	vec_push(&t->all, sb_to_arena(&text, &t->arena));
}

/* Offers the words of `whatif`. */
static void offer_usual_text(struct quorum_captions *t, const struct ui *ui,
                             const struct shard_snapshot *now, enum wording form)
{
	static const uint16_t unnumbered_sides[2];

	vec_push(&t->all, TEXT(&t->arena, sb_add_quorum, ui->m, now, unnumbered_sides, form));
}

/* The texts so far are only for a column with room to spare. */
static void end_optional_texts(struct quorum_captions *t)
{
	t->noptional = t->all.len;
}

/* ---- quorums that count replicas ---- */

static uint32_t count_living(const struct replica_tally *marks)
{
	return count_tally(marks) - marks->of[REPLICA_FAILED] - marks->of[REPLICA_SHUT_DOWN];
}

/* Returns what tells the replicas that count from the other living ones. */
static const char *name_what_counts(const struct replica_tally *marks, const struct quorum_count *q)
{
	const uint32_t nonvoters = marks->of[REPLICA_FOLLOWS] + marks->of[REPLICA_BACKS_UP];

	if (marks->of[REPLICA_CUT_OFF])
		return "reachable";
	if (marks->of[REPLICA_WAITS])
		return "serving";
	if (marks->of[REPLICA_BEHIND] || (q->unit == UNIT_IN_SYNC && !nonvoters))
		return "in sync";
	if (q->up + nonvoters == count_living(marks))
		return "voting";
	return marks->of[REPLICA_WITNESSES] ? "with data" : "in sync";
}

static void offer_what_counts(struct quorum_captions *t, const struct ui *ui,
                              const struct shown_quorum *shown)
{
	const struct quorum_count *q = &shown->now->quorum;
	const char *what = name_what_counts(&shown->marks, q);

	offer_text(t, ui, "%u %s, needs %u", q->up, what, q->needed);
	offer_text(t, ui, "needs %u %s", q->needed, what);
	offer_text(t, ui, "%u %s", q->up, what);
}

static void offer_counted_replicas(struct quorum_captions *t, const struct ui *ui,
                                   const struct shown_quorum *shown)
{
	const struct quorum_count *q = &shown->now->quorum;

	if (q->up != count_living(&shown->marks)) {
		offer_what_counts(t, ui, shown);
		return;
	}
	if (shown->sufficiency == SOME_FALL_SHORT && outcome_is_running(&shown->now->outcome) &&
	    q->unit != UNIT_INSTANCES) {
		offer_text(t, ui, "needs %u, but not any %u", q->needed, q->needed);
		offer_text(t, ui, "not any %u", q->needed);
		return;
	}
	offer_usual_text(t, ui, shown->now, WORDING_FULL);
	offer_usual_text(t, ui, shown->now, WORDING_SHORT);
	if (shown->sufficiency != SUFFICIENCY_UNTRIED)
		end_optional_texts(t);
	if (shown->sufficiency == ANY_SUFFICE)
		offer_text(t, ui, "needs %u", q->needed);
	else
		offer_text(t, ui, "%u up", q->up);
}

/* The marks are machines, of which the system chooses some for each part of the data. */
static void offer_chosen_machines(struct quorum_captions *t, const struct ui *ui,
                                  const struct shown_quorum *shown)
{
	const struct quorum_count *q = &shown->now->quorum;
	const uint32_t copies = shard_copies(ui->m, shown->shard);
	const uint32_t machines = shard_size(ui->m, shown->shard);

	if (q->up < q->of || count_living(&shown->marks) < machines) {
		const char *noun = q->up == 1 ? "copy" : "copies";

		offer_text(t, ui, "%u %s, needs %u", q->up, noun, q->needed);
		offer_text(t, ui, "%u %s left", q->up, noun);
		offer_text(t, ui, "%u %s", q->up, noun);
		return;
	}
	offer_text(t, ui, "%u of %u hold it, needs %u", copies, machines, q->needed);
	end_optional_texts(t);
	offer_text(t, ui, "%u of %u hold it", copies, machines);
	offer_text(t, ui, "%u %s", copies, copies == 1 ? "copy" : "copies");
}

/* ---- other quorums ---- */

static void offer_outside(struct quorum_captions *t, const struct ui *ui,
                          const struct shard_snapshot *now)
{
	vec_push(&t->all, TEXT(&t->arena, sb_add_quorum_outside, now));
	if (now->voters_apart < now->quorum.needed)
		offer_text(t, ui, "%u outside", now->voters_apart);
	else
		offer_text(t, ui, "inside");
}

/* Each of several domains has a quorum of its own, and one is enough to write. */
static void offer_domain_quorums(struct quorum_captions *t, const struct ui *ui,
                                 const struct shown_quorum *shown)
{
	const struct quorum_count *q = &shown->now->quorum;
	const enum target target = q->for_reads ? TARGET_READS : TARGET_WRITES;

	offer_text(t, ui, "%u of {count %u} [quorum|quorums]", q->up, q->of);
	if (semantics_local_quorum_level(shard_semantics(ui->m, shown->shard), target))
		offer_text(t, ui, "local");
}

static void offer_other_units(struct quorum_captions *t, const struct ui *ui,
                              const struct shown_quorum *shown)
{
	const struct shard_snapshot *now = shown->now;
	const struct quorum_count *q = &now->quorum;

	offer_usual_text(t, ui, now, WORDING_FULL);
	if (now->outcome.split || q->unit == UNIT_LEADER)
		return;
	if (q->unit == UNIT_DOMAINS && q->needed == 1) {
		offer_domain_quorums(t, ui, shown);
		return;
	}
	end_optional_texts(t);
	if (q->unit == UNIT_PRIMARY) {
		offer_text(t, ui, q->up ? "a primary" : "no primary");
	} else if (q->unit == UNIT_STANDBYS) {
		offer_text(t, ui, "needs {count %u} [standby|standbys]", q->needed);
	} else if (q->unit == UNIT_DOMAINS) {
		offer_text(t, ui, "needs %u {kinds %u}", q->needed, q->level);
		offer_text(t, ui, "%u of {count %u} [domain|domains]", q->up, q->of);
	} else {
		offer_text(t, ui, "needs %u per {kind %u}", q->needed, q->level);
		end_optional_texts(t);
		offer_text(t, ui, "%u per {kind %u}", q->needed, q->level);
	}
}

/* ---- all of them ---- */

static bool counts_single_replicas(const struct shard_snapshot *now)
{
	const enum quorum_unit unit = now->quorum.unit;

	return !now->outcome.split && (unit == UNIT_VOTES || unit == UNIT_IN_SYNC ||
	                               unit == UNIT_FRAGMENTS || unit == UNIT_INSTANCES);
}

struct shown_quorum find_shown_quorum(const struct ui *ui, uint32_t shard)
{
	struct shown_quorum shown = {shard, grid_snapshot_of(ui, shard),
	                             .sufficiency = SUFFICIENCY_UNTRIED};

	ARRAY_EACH(state, grid_replica_states(ui, shard), shard_size(ui->m, shard))
		shown.marks.of[*state]++;
	if (counts_single_replicas(shown.now) && !shard_has_chosen_machines(ui->m, shard) &&
	    shown.now->quorum.up == count_living(&shown.marks))
		shown.sufficiency = find_sufficiency(ui->state, shard, shown.now->quorum.needed);
	return shown;
}

struct quorum_captions list_quorum_captions(const struct ui *ui, const struct shown_quorum *shown)
{
	const struct shard_snapshot *now = shown->now;
	const bool is_cut_off = health_of_requests(now->flags) < HEALTH_CUT_OFF &&
	                        shard_is_cut_off(ui->state, shown->shard);
	const bool is_lost = is_cut_off || now->outcome.split || now->quorum.margin == QUORUM_LOST;
	struct quorum_captions t = {.style = is_lost ? STYLE_STOPS : STYLE_PLAIN};

	if (is_cut_off)
		offer_outside(&t, ui, now);
	else if (!counts_single_replicas(now))
		offer_other_units(&t, ui, shown);
	else if (shard_has_chosen_machines(ui->m, shown->shard))
		offer_chosen_machines(&t, ui, shown);
	else
		offer_counted_replicas(&t, ui, shown);
	return t;
}

void quorum_captions_release(struct quorum_captions *t)
{
	vec_free(&t->all);
	arena_release(&t->arena);
}

static uint32_t count_acknowledgers(const struct model *m, uint32_t shard)
{
	uint32_t n = 0;

	ARRAY_EACH(role, shard_roles(m, shard), shard_size(m, shard))
		n += role_info[*role].acknowledges;
	return n;
}

bool shard_has_primary(const struct model *m, uint32_t shard)
{
	return shard_size(m, shard) > 1 && count_acknowledgers(m, shard) == 1;
}

bool needs_long_quorum_text(const struct model *m, uint32_t shard)
{
	const struct expr *write = &shard_semantics(m, shard)->quorums.write;

	if (shard_has_chosen_machines(m, shard))
		return true;
	ARRAY_EACH(term, write->terms, write->nterms)
		if (term->scope == SCOPE_EACH || term->scope == SCOPE_MOST || term->scope == SCOPE_NUMBER)
			return true;
	return !shard_has_primary(m, shard) && count_acknowledgers(m, shard) < shard_size(m, shard);
}

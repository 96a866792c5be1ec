/*
 * quorum_captions - what a row says about its quorum, from the fullest wording to the shortest.
 *
 * Readers count the marks beside it. So it only says a bare "needs 2" if any two of the living ones
 * suffice, and otherwise says what counts. Each wording says what is needed, and the last one of
 * each kind fits LEAST_QUORUM_W.
 */
#include "ui/view/map/map_p.h"

#include "analysis/reasons/reasons.h"
#include "base/text.h"
#include "output/words/phrases.h"
#include "output/words/quorum_words.h"

/* Keeps the first wording that fits, or else the last. */
struct caption {
	struct strbuf *sb;
	const struct model *m;
	const struct shown_quorum *shown;
	const struct quorum_count *q;
	int cells;
};

/* Makes room for another wording. Returns false if there is one that fits. */
static bool wants_shorter(const struct caption *c)
{
	if (c->sb->len && text_cells(sb_text(c->sb)) <= c->cells)
		return false;
	sb_clear(c->sb);
	return true;
}

__attribute__((format(printf, 2, 3))) static void offer(const struct caption *c, const char *phrase,
                                                        ...)
{
	va_list ap;

	va_start(ap, phrase);
	if (wants_shorter(c))
		sb_vadd_phrase(c->sb, c->m, phrase, &ap);
	va_end(ap);
}

/* Offers the words of `whatif`. */
static void offer_usual_text(const struct caption *c, enum wording form)
{
	static const uint16_t unnumbered_sides[2];

	if (wants_shorter(c))
		sb_add_quorum(c->sb, c->m, c->shown->now, unnumbered_sides, form);
}

/* Offers the last resort, which only says that not all marks count. */
static void offer_numbers(const struct caption *c, uint32_t have)
{
	offer(c, "has %u, needs %u", have, c->q->needed);
	offer(c, "%u, needs %u", have, c->q->needed);
	offer(c, "needs %u+", c->q->needed);
}

/* Offers "1 in sync, needs 2" and "needs 2 in sync". */
static void offer_what_counts(const struct caption *c, uint32_t have, const char *what)
{
	offer(c, "%u %s, needs %u", have, what, c->q->needed);
	offer(c, "needs %u %s", c->q->needed, what);
	offer_numbers(c, have);
}

/* ---- quorums that count replicas ---- */

static bool counts_single_replicas(const struct shard_snapshot *now)
{
	const enum quorum_unit unit = now->quorum.unit;

	return !now->outcome.split && (unit == UNIT_VOTES || unit == UNIT_IN_SYNC ||
	                               unit == UNIT_FRAGMENTS || unit == UNIT_INSTANCES);
}

static uint32_t count_living(const struct replica_tally *marks)
{
	return count_tally(marks) - marks->of[REPLICA_FAILED] - marks->of[REPLICA_SHUT_DOWN];
}

/* Returns what tells the replicas that count from the other living ones. */
static const char *name_what_counts(const struct shown_quorum *shown)
{
	const struct replica_tally *marks = &shown->marks;
	const struct quorum_count *q = &shown->now->quorum;
	const uint32_t nonvoters = marks->of[REPLICA_FOLLOWS] + marks->of[REPLICA_BACKS_UP];

	if (shown->now->omits_witnesses)
		return "with data";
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

/* "needs 2+" leaves open what else it takes: a dependency, or among very many, the right ones. */
static void offer_counted_replicas(const struct caption *c)
{
	const struct shown_quorum *shown = c->shown;
	const struct quorum_count *q = c->q;

	if (q->up != count_living(&shown->marks)) {
		offer_what_counts(c, q->up, name_what_counts(shown));
		return;
	}
	if (shown->sufficiency == SOME_FALL_SHORT && outcome_is_running(&shown->now->outcome)) {
		offer(c, "needs %u, but not any %u", q->needed, q->needed);
		offer(c, "needs %u, not any", q->needed);
		offer(c, "not any %u", q->needed);
		return;
	}
	if (q->unit != UNIT_INSTANCES)
		offer_usual_text(c, WORDING_FULL);
	offer(c, "%u up, needs %u", q->up, q->needed);
	offer(c, "needs %u%s", q->needed, shown->sufficiency == ANY_SUFFICE ? "" : "+");
}

/* The marks are machines, of which the system chooses some for each part of the data. */
static void offer_chosen_machines(const struct caption *c)
{
	const struct quorum_count *q = c->q;
	const uint32_t copies = shard_copies(c->m, c->shown->shard);
	const uint32_t machines = shard_size(c->m, c->shown->shard);
	const bool is_whole = q->up == q->of && count_living(&c->shown->marks) == machines;

	if (is_whole)
		offer(c, "%u of %u hold it, needs %u", copies, machines, q->needed);
	offer(c, "%u %s, needs %u", q->up, q->up == 1 ? "copy" : "copies", q->needed);
	if (is_whole)
		offer(c, "needs %u of %u", q->needed, copies);
	offer_numbers(c, q->up);
}

/* ---- other quorums ---- */

/* The quorum is in an isolated domain. */
static void offer_outside(const struct caption *c)
{
	const struct shard_snapshot *now = c->shown->now;

	if (counts_single_replicas(now) && now->voters_apart < c->q->needed) {
		offer_what_counts(c, now->voters_apart, "outside");
	} else if (now->outcome.leader != NO_PEER &&
	           shard_semantics(c->m, c->shown->shard)->has_leader) {
		offer(c, "needs a primary outside");
		offer(c, "needs 1 outside");
		offer(c, "0 outside");
	} else {
		offer(c, "needs a quorum outside");
		offer(c, "no quorum outside");
		offer(c, "no quorum");
	}
}

static void offer_split(const struct caption *c)
{
	const struct outcome *o = &c->shown->now->outcome;

	if (shard_semantics(c->m, c->shown->shard)->has_leader) {
		offer(c, "%u leaders, needs 1", o->sides);
		offer(c, "%u leaders", o->sides);
	} else {
		offer(c, "%u quorums, needs 1", o->sides);
		offer(c, "%u quorums", o->sides);
	}
}

/* Each client needs the quorum of its own domain. */
static void offer_local_quorums(const struct caption *c)
{
	const struct quorum_count *q = c->q;
	const uint32_t needed = c->shown->now->local_need;

	if (q->unit == UNIT_IN_EACH)
		offer_usual_text(c, WORDING_FULL);
	else
		offer(c, "needs %u locally; %u of %u do", needed, q->up, q->of);
	offer(c, "needs %u locally", needed);
	offer(c, "needs %u local", needed);
	offer(c, "%u local", needed);
}

static void offer_domains(const struct caption *c)
{
	const struct quorum_count *q = c->q;

	offer(c, "%u of %u {kinds %u}, needs %u", q->up, q->of, q->level, q->needed);
	offer(c, q->needed == 1 ? "needs %u {kind %u}" : "needs %u {kinds %u}", q->needed, q->level);
	offer(c, "needs {count %u} [domain|domains]", q->needed);
	offer(c, "in {count %u} [domain|domains]", q->needed);
	offer(c, "{count %u} [domain|domains]", q->needed);
}

static void offer_other_units(const struct caption *c)
{
	const struct quorum_count *q = c->q;

	switch (q->unit) {
	case UNIT_PRIMARY:
		offer(c, q->up ? "needs a primary" : "no primary, needs 1");
		offer(c, q->up ? "needs primary" : "no primary");
		offer(c, q->up ? "a primary" : "no primary");
		break;
	case UNIT_LEADER:
		offer(c, "no leader, needs 1");
		offer(c, "no leader");
		break;
	case UNIT_STANDBYS:
		offer_usual_text(c, WORDING_FULL);
		offer(c, "needs {count %u} [standby|standbys]", q->needed);
		offer_numbers(c, q->up);
		break;
	case UNIT_DOMAINS:
		offer_domains(c);
		break;
	default:
		offer_usual_text(c, WORDING_FULL);
		offer(c, "needs %u per {kind %u}", q->needed, q->level);
		offer(c, "needs %u in each", q->needed);
		offer(c, "needs %u each", q->needed);
		offer(c, "%u in each", q->needed);
	}
}

/* ---- all of them ---- */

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

enum text_style add_quorum_caption(struct strbuf *sb, const struct ui *ui,
                                   const struct shown_quorum *shown, int cells)
{
	const struct shard_snapshot *now = shown->now;
	const bool is_cut_off = health_of_requests(now->flags) < HEALTH_CUT_OFF &&
	                        shard_is_cut_off(ui->state, shown->shard);
	const struct caption c = {sb, ui->m, shown, &now->quorum, cells};

	if (is_cut_off)
		offer_outside(&c);
	else if (now->outcome.split)
		offer_split(&c);
	else if (now->local_need)
		offer_local_quorums(&c);
	else if (!counts_single_replicas(now))
		offer_other_units(&c);
	else if (shard_has_chosen_machines(ui->m, shown->shard))
		offer_chosen_machines(&c);
	else
		offer_counted_replicas(&c);
	return is_cut_off || now->outcome.split || now->quorum.margin == QUORUM_LOST ? STYLE_STOPS :
	                                                                               STYLE_PLAIN;
}

static uint32_t count_acknowledgers(const struct model *m, uint32_t shard)
{
	uint32_t n = 0;

	ARRAY_EACH(role, shard_roles(m, shard), shard_size(m, shard))
		n += role_info[*role].acknowledges;
	return n;
}

static bool spans_several(const struct model *m, uint32_t shard, uint8_t level)
{
	const domain_id *places = shard_places(m, shard);

	ARRAY_EACH(d, places, shard_size(m, shard))
		if (domain_at_level(m, *d, level) != domain_at_level(m, *places, level))
			return true;
	return false;
}

bool needs_long_quorum_text(const struct model *m, uint32_t shard)
{
	const struct expr *write = &shard_semantics(m, shard)->quorums.write;

	if (shard_has_chosen_machines(m, shard))
		return true;
	ARRAY_EACH(term, write->terms, write->nterms)
		if (term->scope != SCOPE_WHOLE && spans_several(m, shard, term->level))
			return true;
	return count_acknowledgers(m, shard) > 1 &&
	       count_acknowledgers(m, shard) < shard_size(m, shard);
}

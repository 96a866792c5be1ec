/* situation_words - the texts of the columns Quorum, Now and Data. */
#include "words/situation_words.h"

#include "words/name_words.h"
#include "words/phrases.h"

const char *const verdict_titles[VERDICT_COLUMNS] = {"Quorum", "Now", "Data"};

/* ---- Quorum ---- */

/* Adds "12 drives" or "1 region". */
static void add_domains(struct strbuf *sb, const struct model *m, uint32_t n, uint8_t level)
{
	sb_addf(sb, "%u ", n);
	sb_add_level_word(sb, m, level, n != 1);
}

static void add_primary(struct strbuf *sb, const struct quorum_count *q, enum wording form)
{
	if (!q->up)
		sb_add(sb, "primary down");
	else if (!q->standbys)
		sb_add(sb, "primary only");
	else if (form == WORDING_FULL)
		sb_add_phrase(sb, NULL, "primary + {count %u|standby|standbys}", q->standbys);
	else
		sb_addf(sb, "primary + %u", q->standbys);
}

static void add_in_each(struct strbuf *sb, const struct model *m, const struct quorum_count *q,
                        enum wording form)
{
	if (form == WORDING_FULL)
		sb_add_phrase(sb, m, "needs %u in each {kind %u}, %s %u", q->needed, q->level,
		              q->up < q->of ? "one has" : "has", q->up);
	else if (form == WORDING_BRIEF)
		sb_add_phrase(sb, m, "%u up, needs %u per {kind %u}", q->up, q->needed, q->level);
	else if (q->margin == QUORUM_LOST)
		sb_addf(sb, "%u up, needs %u", q->up, q->needed);
	else
		sb_addf(sb, "needs %u in each", q->needed);
}

/* Adds the first number with its unit: "2 in sync". */
static void add_available(struct strbuf *sb, const struct model *m, const struct quorum_count *q,
                          enum wording form)
{
	bool has_unit = form != WORDING_SHORTEST;

	if (q->unit == UNIT_DOMAINS && form == WORDING_FULL)
		sb_add(sb, "quorum in ");
	if (q->unit == UNIT_DOMAINS || (q->unit == UNIT_FRAGMENTS && q->level && has_unit))
		add_domains(sb, m, q->up, q->level);
	else if (q->unit == UNIT_FRAGMENTS && has_unit)
		sb_addf(sb, "%u %s", q->up, q->up == 1 ? "fragment" : "fragments");
	else if (q->unit == UNIT_STANDBYS && has_unit)
		sb_addf(sb, "%u %s", q->up, q->up == 1 ? "standby" : "standbys");
	else if (q->unit == UNIT_IN_SYNC && has_unit)
		sb_addf(sb, "%u in sync", q->up);
	else
		sb_addf(sb, "%u up", q->up);
}

static void add_count(struct strbuf *sb, const struct model *m, const struct quorum_count *q,
                      enum wording form)
{
	if (q->unit == UNIT_PRIMARY) {
		add_primary(sb, q, form);
	} else if (q->unit == UNIT_LEADER) {
		sb_add(sb, "no leader");
	} else if (q->unit == UNIT_INSTANCES) {
		sb_addf(sb, "%u of %u up", q->up, q->of);
	} else if (q->unit == UNIT_IN_EACH) {
		add_in_each(sb, m, q, form);
	} else if (form == WORDING_SHORTEST && q->up < q->needed && q->unit == UNIT_STANDBYS) {
		sb_add(sb, "needs standby");
	} else if (form == WORDING_SHORTEST && !q->up && q->unit == UNIT_IN_SYNC) {
		sb_add(sb, "none in sync");
	} else {
		add_available(sb, m, q, form);
		sb_addf(sb, ", needs %u", q->needed);
	}
	if (q->for_reads && form != WORDING_SHORTEST)
		sb_add(sb, " to read");
}

static void add_split_quorum(struct strbuf *sb, const struct row_facts *f, enum wording form)
{
	uint16_t low = f->sides[0] < f->sides[1] ? f->sides[0] : f->sides[1];
	uint16_t high = f->sides[0] < f->sides[1] ? f->sides[1] : f->sides[0];

	if (form != WORDING_SHORTEST)
		sb_add(sb, "on ");
	if (f->now->outcome.sides > 2)
		sb_addf(sb, "%u sides", f->now->outcome.sides);
	else if (low && low != high)
		sb_addf(sb, "sides %u and %u", low, high);
	else
		sb_add(sb, "both sides");
}

void sb_add_quorum_cell(struct strbuf *sb, const struct row_facts *f, enum wording form)
{
	const struct quorum_count *q = &f->now->quorum;
	bool names_side = f->sides[0] && q->margin != QUORUM_LOST;

	if (f->now->outcome.split) {
		add_split_quorum(sb, f, form);
	} else if (names_side && form == WORDING_SHORTEST) {
		sb_addf(sb, "on side %u", f->sides[0]);
	} else if (names_side) {
		sb_addf(sb, "side %u: ", f->sides[0]);
		add_count(sb, f->model, q, form == WORDING_FULL ? form : WORDING_SHORTEST);
	} else if (q->unit == UNIT_PRIMARY && !q->up && f->now->speakers[0] != NO_PEER) {
		sb_add(sb, "no primary"); /* it may be up on another side */
	} else {
		add_count(sb, f->model, q, form);
	}
}

/* ---- Now ---- */

static void add_pause(struct strbuf *sb, const struct row_facts *f, enum wording form)
{
	if (f->pause == DURATION_NONE)
		sb_add(sb, form == WORDING_FULL ? "running after a pause" : "had a pause");
	else if (form == WORDING_FULL)
		sb_add_phrase(sb, NULL, "running after %s{time %jd} pause",
		              f->pauses_differ ? "up to " : "", f->pause);
	else
		sb_add_phrase(sb, NULL, "up after {time %jd}", f->pause);
}

static void add_running(struct strbuf *sb, const struct row_facts *f, enum wording form)
{
	const struct outcome *o = &f->now->outcome;
	const char *running = form == WORDING_FULL ? "running, " : "";
	bool is_partial = o->writes == ANSWER_PARTIAL || o->reads == ANSWER_PARTIAL;

	if (is_partial)
		sb_add(sb, form == WORDING_FULL ? "some requests fail" : "partly up");
	else if (f->is_overloaded)
		sb_addf(sb, "%s%s", running, form == WORDING_SHORTEST ? "overload" : "overloaded");
	else if (f->slower > 0 && form == WORDING_SHORTEST)
		sb_add(sb, "slow");
	else if (f->slower > 0)
		sb_add_phrase(sb, NULL, "%s{time %jd} slower", running, f->slower);
	else if (f->pause && form != WORDING_SHORTEST)
		add_pause(sb, f, form);
	else
		sb_add(sb, "running");
}

void sb_add_now_cell(struct strbuf *sb, const struct row_facts *f, enum wording form)
{
	static const char *const outages[STATUSES][WORDINGS] = {
		[STATUS_WRITE_ONLY] = {"CAN'T READ", "CAN'T READ", "NO READS"},
		[STATUS_READ_ONLY] = {"READ-ONLY", "READ-ONLY", "READ-ONLY"},
		[STATUS_STALE] = {"STALE READS ONLY", "NO WRITES", "NO WRITES"},
		[STATUS_DOWN] = {"DOWN", "DOWN", "DOWN"},
		[STATUS_SPLIT] = {"SPLIT BRAIN", "SPLIT BRAIN", "SPLIT"},
	};
	const struct situation *now = f->now;

	if (now->outcome.status <= STATUS_AT_RISK)
		add_running(sb, f, form);
	else if (now->waits_for == NO_SERVICE || now->outcome.split)
		sb_add(sb, outages[now->outcome.status][form]);
	else if (form == WORDING_SHORTEST)
		sb_add(sb, "WAITS");
	else if (form == WORDING_BRIEF)
		sb_add_phrase(sb, f->model, "WAITS FOR {service %u}", now->waits_for);
	else
		sb_add_phrase(sb, f->model, "%s, WAITS FOR {service %u}",
		              outages[now->outcome.status][WORDING_BRIEF], now->waits_for);
}

/* ---- Data ---- */

void sb_add_data_cell(struct strbuf *sb, const struct row_facts *f, enum wording form)
{
	const struct situation *now = f->now;
	duration rpo = now->outcome.rpo;
	const char *verb = now->is_final ? "LOST" : "may lose";

	if (now->is_stateless)
		sb_add(sb, form == WORDING_SHORTEST ? "-" : "stateless");
	else if (now->outcome.data == DATA_SAFE)
		sb_add(sb, "safe");
	else if (now->outcome.data == DATA_LOST)
		sb_add(sb, now->is_final ? "LOST" : "OFFLINE");
	else if (form == WORDING_SHORTEST)
		sb_add(sb, now->is_final ? "LOST some" : "at risk");
	else if (rpo == DURATION_NONE || !rpo)
		sb_addf(sb, "%s %swrites", verb, form == WORDING_FULL ? "recent " : "");
	else
		sb_add_phrase(sb, NULL, "%s %s{time %jd}%s", verb,
		              form == WORDING_FULL && now->is_final ? "up to " : "", rpo,
		              form == WORDING_FULL ? " of writes" : "");
}

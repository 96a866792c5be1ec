/* forecast - describes the effect of a failure, on all shards or on a single service. */
#include "words/forecast.h"

#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "words/phrases.h"
#include "words/state_words.h"
#include "words/unit_words.h"

/* ---- label of a place ---- */

enum danger danger_of(const struct impact *i)
{
	if (i->lost)
		return DANGER_DATA_LOSS;
	if (i->down)
		return DANGER_STOP;
	if (i->read_only)
		return DANGER_READ_ONLY;
	if (i->newest || i->split)
		return DANGER_RECENT_WRITES;
	return i->pauses ? DANGER_PAUSE : DANGER_NONE;
}

static void add_pause(struct strbuf *sb, duration pause, bool whole)
{
	char text[32];

	if (pause == DURATION_NONE)
		return;
	duration_text(pause, text);
	char *second = strchr(text, ' ');
	second = second ? strchr(second + 1, ' ') : NULL;
	if (second && !whole)
		*second = '\0';
	sb_addf(sb, " %s", text);
}

/* Even the shortest labels must not read as the present state. */
void sb_add_danger(struct strbuf *sb, const struct model *m, const struct impact *i, int form)
{
	static const char *const fixed[DANGERS][DANGER_FORMS] = {
		[DANGER_DATA_LOSS] = {"would take data offline", "data offline?", "offline?"},
		[DANGER_STOP] = {[2] = "would stop"},
		[DANGER_READ_ONLY] = {[1] = "would stop writes", [2] = "read-only?"},
		[DANGER_RECENT_WRITES] = {"may lose recent writes", "may lose writes", "risks writes"},
		[DANGER_PAUSE] = {"would pause", "would pause", "would pause"},
		[DANGER_NONE] = {"can fail safely", "no harm", "no harm"},
	};
	enum danger danger = danger_of(i);

	if (danger == DANGER_NONE && has_only_outages(i))
		return;
	if (fixed[danger][form])
		sb_add(sb, fixed[danger][form]);
	else if (danger == DANGER_READ_ONLY)
		sb_addf(sb, "would turn %u %s read-only", i->read_only, shard_word(m, i->read_only != 1));
	else if (form)
		sb_addf(sb, "would stop %u", i->down);
	else
		sb_addf(sb, "would stop %u %s", i->down, shard_word(m, i->down != 1));
	if (danger == DANGER_PAUSE && form < 2)
		add_pause(sb, i->pause, form == 0);
}

void sb_add_danger_within(struct strbuf *sb, const struct model *m, const struct impact *i,
                          int cells)
{
	for (int form = 0; form < DANGER_FORMS; form++) {
		CLEANUP(sb_release) struct strbuf label = {0};

		if (danger_of(i) == DANGER_NONE && !has_only_outages(i))
			sb_add(&label, form ? "safe" : "can fail safely");
		else
			sb_add_danger(&label, m, i, form);
		if (text_cells(sb_text(&label)) > cells && form < DANGER_FORMS - 1)
			continue;
		sb_add(sb, sb_text(&label));
		return;
	}
}

struct impact impact_without_lengths(const struct impact *i)
{
	struct impact brief = *i;

	brief.pause = brief.rpo = DURATION_NONE;
	return brief;
}

/* ---- effects on shards ---- */

uint32_t count_affected_shards(const struct impact *i)
{
	uint32_t without_data = i->stops > i->lost ? i->stops : i->lost;
	uint32_t others = i->pauses > i->newest ? i->pauses : i->newest;

	return without_data + (others > i->stops ? others - i->stops : i->pauses);
}

/* Adds "2 shards stop", or ", 2 stop" if it isn't the first part. */
static void add_part(struct strbuf *sb, const struct model *m, size_t start, uint32_t n,
                     const char *one, const char *many)
{
	if (!n)
		return;
	if (sb->len > start)
		sb_addf(sb, ", %u ", n);
	else
		sb_addf(sb, "%u %s ", n, shard_word(m, n != 1));
	sb_add(sb, n == 1 ? one : many);
}

void sb_add_damage(struct strbuf *sb, const struct model *m, const struct impact *i)
{
	size_t start = sb->len;

	add_part(sb, m, start, i->lost, "goes offline" DATA_UNREACHABLE, "go offline" DATA_UNREACHABLE);
	add_part(sb, m, start, i->down, "stops", "stop");
	add_part(sb, m, start, i->read_only, "turns read-only", "turn read-only");
	add_part(sb, m, start, i->split, "gets two leaders", "get two leaders");
	if (i->pauses) {
		add_part(sb, m, start, i->pauses, "pauses", "pause");
		sb_add(sb, i->pause == DURATION_NONE ? "" : " for");
		add_pause(sb, i->pause, true);
	}
	if (i->newest) {
		if (i->pauses == i->newest)
			sb_add(sb, " and ");
		else
			add_part(sb, m, start, i->newest, "", "");
		sb_add(sb, "may lose ");
		sb_add_lost_writes(sb, i->rpo);
	}
	if (sb->len == start)
		sb_add(sb, has_only_outages(i) ? "nothing more stops" : "can fail safely");
}

/* ---- effects on a service ---- */

void sb_add_lost_writes(struct strbuf *sb, duration rpo)
{
	if (rpo == DURATION_NONE || !rpo)
		sb_add(sb, "recent writes");
	else
		sb_add_phrase(sb, NULL, "{time %jd} of writes", rpo);
}

/*
 * Adds the subject of a sentence: nothing if it applies to all shards, "2 of 4 shards ", or "2 more
 * shards " if others are already affected.
 */
struct clause_subject { bool all, one; };

static struct clause_subject add_subject(struct strbuf *sb, uint32_t n, uint32_t already,
                                         uint32_t shards)
{
	struct clause_subject s = {n == shards, n == 1 || n == shards};

	if (s.all)
		return s;
	if (already)
		sb_addf(sb, "%u more %s ", n, n == 1 ? "shard" : "shards");
	else
		sb_addf(sb, "%u of %u shards ", n, shards);
	return s;
}

static uint32_t count_outages(const struct summary *sum)
{
	uint32_t n = 0;

	for (int s = STATUS_WRITE_ONLY; s < STATUSES; s++)
		n += sum->status[s];
	return n;
}

/* Returns whether any shard of the service is down, or has lost its data. */
static bool is_out(const struct summary *sum)
{
	return count_outages(sum) || sum->lost_for_good || sum->data[DATA_LOST];
}

static uint32_t count_lost_for_good(const struct service_change *c)
{
	return c->after.lost_for_good > c->before.lost_for_good
	               ? c->after.lost_for_good - c->before.lost_for_good
	               : 0;
}

/* Adds ", 2 stop, 1 turns read-only", for the other shards of a service. */
static void add_others(struct strbuf *sb, uint32_t down, uint32_t read_only)
{
	if (down)
		sb_addf(sb, ", %u %s", down, down == 1 ? "stops" : "stop");
	if (read_only)
		sb_addf(sb, ", %u %s read-only", read_only, read_only == 1 ? "turns" : "turn");
}

static void add_data_loss(struct strbuf *sb, const struct service_change *c)
{
	uint32_t for_good = count_lost_for_good(c);
	struct clause_subject s = add_subject(sb, for_good ? for_good : c->delta.took.lost,
	                                      c->before.data[DATA_LOST], c->before.shards);
	bool is_down_already = s.all && count_outages(&c->before) == c->before.shards;

	if (for_good)
		sb_add(sb, s.one ? "permanently loses all data" : "permanently lose all data");
	else if (is_down_already)
		sb_add(sb, "its data also becomes unreachable");
	else
		sb_add(sb, s.one ? "goes offline" : "go offline");
	if (!for_good && !is_down_already && !(c->delta.took.down | c->delta.took.read_only))
		sb_add(sb, DATA_UNREACHABLE);
	add_others(sb, c->delta.took.down, c->delta.took.read_only);
}

static void add_outage(struct strbuf *sb, const struct service_change *c)
{
	const struct impact *took = &c->delta.took;
	uint32_t shards = c->before.shards;
	bool stops = took->down > 0;
	uint32_t n = stops ? took->down : took->read_only;
	struct clause_subject s = add_subject(sb, n, c->before.writes[ANSWER_NO], shards);

	sb_addf(sb, "%s%s%s", stops ? "stop" : "turn", s.one ? "s" : "", stops ? "" : " read-only");
	add_others(sb, 0, stops ? took->read_only : 0);
	if (!c->before.status[STATUS_STALE] || took->newest < n)
		return;
	sb_add(sb, ", may lose ");
	sb_add_lost_writes(sb, took->rpo);
}

/* Mentions both if the same number of shards pause and may lose writes, else the loss. */
static void add_pause_and_loss(struct strbuf *sb, const struct service_change *c)
{
	const struct impact *took = &c->delta.took;
	bool pauses = took->pauses && (!took->newest || took->pauses == took->newest);
	struct clause_subject s =
		add_subject(sb, pauses ? took->pauses : took->newest, 0, c->before.shards);
	bool runs = s.all && !is_out(&c->before);

	if (pauses) {
		sb_add(sb, s.one ? "pauses" : "pause");
		if (took->pause != DURATION_NONE)
			sb_add(sb, " for");
		add_pause(sb, took->pause, true);
	} else if (runs) {
		sb_add(sb, "keeps running");
	}
	if (!took->newest)
		return;
	sb_addf(sb, "%smay lose ", pauses ? " and " : runs ? ", " : "");
	sb_add_lost_writes(sb, took->rpo);
}

/* Mentions a harmless pause, too: "keeps running" alone would mean that there is none. */
static void add_no_outage(struct strbuf *sb, const struct service_change *c)
{
	duration pause = c->after.rto == DURATION_NONE ? 0 : c->after.rto;
	uint32_t without_spare = c->before.status[STATUS_AT_RISK];

	if (is_out(&c->before) ||
	    (!pause && without_spare && without_spare == c->after.status[STATUS_AT_RISK]))
		sb_add(sb, "no change");
	else if (pause)
		sb_add_phrase(sb, NULL, "keeps running, pauses up to {time %jd}", pause);
	else
		sb_add(sb, "keeps running");
}

enum forecast sb_add_forecast(struct strbuf *sb, const struct service_change *c)
{
	const struct impact *took = &c->delta.took;

	if (took->lost || count_lost_for_good(c)) {
		add_data_loss(sb, c);
		return FORECAST_LOSES_DATA;
	}
	if (took->down | took->read_only) {
		add_outage(sb, c);
		return FORECAST_STOPS;
	}
	if (took->split) {
		struct clause_subject s = add_subject(sb, took->split, 0, c->before.shards);

		sb_add(sb, s.one ? "gets two leaders" : "get two leaders");
		return FORECAST_LOSES_WRITES;
	}
	if (took->newest || took->pauses) {
		add_pause_and_loss(sb, c);
		return took->newest ? FORECAST_LOSES_WRITES : FORECAST_PAUSES;
	}
	if (c->delta.back) {
		if (c->delta.back != count_outages(&c->before) || count_outages(&c->after))
			sb_addf(sb, "%u of %u shards %s again", c->delta.back, c->before.shards,
			        c->delta.back == 1 ? "runs" : "run");
		else
			sb_add(sb, c->after.data[DATA_SAFE] == c->after.shards ? "runs again, no data is lost"
			                                                       : "runs again");
		return FORECAST_RUNS_AGAIN;
	}
	add_no_outage(sb, c);
	return FORECAST_NO_CHANGE;
}

/* ---- time without writes ---- */

void sb_add_cause_of_pause(struct strbuf *sb, const struct model *m, uint32_t service,
                           const struct step_delta *d)
{
	if ((d->took.writes || d->took.pauses) && d->pause.length && d->pause.cause != service)
		sb_add_phrase(sb, m, ", because of {service %u}", d->pause.cause);
}

void sb_add_write_outage(struct strbuf *sb, const struct model *m, place_id failed,
                         uint32_t service, const struct step_delta *d)
{
	uint32_t n = d->took.writes ? d->took.writes : d->took.pauses;
	uint32_t shards = m->services[service].nshards;

	if (!n || !d->pause.length)
		return;
	sb_add(sb, "If ");
	sb_add_place_and_kind(sb, m, failed);
	sb_add(sb, " fails, ");
	if (n < shards)
		sb_addf(sb, "%u of %u %s of ", n, shards, unit_word(&m->services[service], true));
	sb_add_phrase(sb, m, "{service %u} can't write", service);
	if (d->pause.length != DURATION_NONE)
		sb_add_phrase(sb, NULL, " for {time %jd}", d->pause.length);
	else if (d->took.writes)
		sb_add_phrase(sb, m, " until {place %u} is back", failed);
	else
		sb_add(sb, " for an unknown time");
	sb_add_cause_of_pause(sb, m, service, d);
	sb_addc(sb, '.');
}

void sb_add_more_outages(struct strbuf *sb, uint64_t n)
{
	sb_add_count(sb, n, "more service", "more services");
	sb_add(sb, " can't write because of others.");
}

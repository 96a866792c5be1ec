#include "lib/duel.h"

#include <stdlib.h>

#include "lib/given.h"
#include "lib/player.h"

struct duel {
	const struct model *m;
	const step_list *steps;
	size_t len, taken; /* number of steps that can be redone, and number in effect */
	void *games[PLAYERS];
	struct strbuf *difference;
	struct duel_met *met;
};

static bool has_leader(const struct model *m, uint32_t shard)
{
	return m->services[model_service_of(m, shard)].sem.has_leader;
}

static void sb_add_place_of_duel(struct strbuf *sb, const struct duel *d, const char *when, uint32_t shard)
{
	sb_addf(sb, "%s, step %zu: %s/%s\n", when, d->taken,
	        str_text(d->m->strings, d->m->services[model_service_of(d->m, shard)].name),
	        str_text(d->m->strings, d->m->shards[shard].name));
}

/* Compares which side of a split brain each replica writes with. */
static bool sides_agree(const struct duel *d, const char *when, uint32_t shard)
{
	for (uint32_t i = 0; i < shard_size(players[TWIN].model(d->games[TWIN]), shard); i++) {
		uint32_t engine = players[ENGINE].side(d->games[ENGINE], shard, i);
		uint32_t twin = players[TWIN].side(d->games[TWIN], shard, i);

		if (engine == twin)
			continue;
		sb_add_place_of_duel(d->difference, d, when, shard);
		sb_addf(d->difference, "replica %u is on side %u for the engine, on %u for the twin\n", i, engine, twin);
		return false;
	}
	return true;
}

/* ---- members and repairs ---- */

static bool same_lost_replica(const struct lost_replica *a, const struct lost_replica *b)
{
	return a->shard == b->shard && a->replica == b->replica && a->wait == b->wait && a->from == b->from
	       && a->to == b->to && a->awaited == b->awaited && a->bytes == b->bytes;
}

static void sb_add_lost(struct strbuf *sb, const struct model *m, const char *name, const struct lost_replica *lost,
                        uint32_t n)
{
	sb_addf(sb, "%10s:", name);
	for (uint32_t i = 0; i < n; i++) {
		const struct lost_replica *r = &lost[i];

		sb_addf(sb, " %s[%u] on %s", str_text(m->strings, m->shards[r->shard].name), r->replica,
		        str_text(m->strings, m->domains[r->from].name));
		if (r->wait)
			sb_addf(sb, " waits (%s)", repair_wait_names[r->wait]);
		else
			sb_addf(sb, " to %s", str_text(m->strings, m->domains[r->to].name));
		sb_addf(sb, ", %g B%s", r->bytes, i + 1 < n ? ";" : "");
	}
	sb_add(sb, "\n");
}

/* Compares what the last step repaired. */
static bool repairs_agree(const struct duel *d, const char *when)
{
	uint32_t n[PLAYERS];
	const struct lost_replica *lost[PLAYERS];
	bool same;

	for (size_t i = 0; i < PLAYERS; i++)
		lost[i] = players[i].lost(d->games[i], &n[i]);
	same = n[ENGINE] == n[TWIN];
	for (uint32_t i = 0; i < n[TWIN] && same; i++)
		same = same_lost_replica(&lost[ENGINE][i], &lost[TWIN][i]);
	for (uint32_t i = 0; i < n[TWIN]; i++)
		d->met->repaired[lost[TWIN][i].wait]++;
	if (same)
		return true;
	sb_addf(d->difference, "%s, step %zu: the repairs differ\n", when, d->taken);
	for (size_t i = 0; i < PLAYERS; i++)
		sb_add_lost(d->difference, d->m, players[i].name, lost[i], n[i]);
	return false;
}

static void sb_add_members(struct strbuf *sb, const struct model *m, const char *name, uint32_t shard)
{
	sb_addf(sb, "%10s:", name);
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		sb_addf(sb, " %s %s%s", role_info[shard_roles(m, shard)[i]].name,
		        str_text(m->strings, m->domains[shard_places(m, shard)[i]].name),
		        i + 1 < shard_size(m, shard) ? "," : "\n");
}

static bool members_agree(const struct duel *d, const char *when, uint32_t shard)
{
	const struct model *a = players[ENGINE].model(d->games[ENGINE]), *b = players[TWIN].model(d->games[TWIN]);
	bool same = shard_size(a, shard) == shard_size(b, shard);

	for (uint32_t i = 0; i < shard_size(a, shard) && same; i++)
		same = shard_places(a, shard)[i] == shard_places(b, shard)[i]
		       && shard_roles(a, shard)[i] == shard_roles(b, shard)[i];
	if (same)
		return true;
	sb_add_place_of_duel(d->difference, d, when, shard);
	sb_add_members(d->difference, a, players[ENGINE].name, shard);
	sb_add_members(d->difference, b, players[TWIN].name, shard);
	return false;
}

static bool machines_agree(const struct duel *d, const char *when)
{
	for (domain_id place = 1; place < d->m->ndomains; place++) {
		double engine = players[ENGINE].used(d->games[ENGINE], place), twin = players[TWIN].used(d->games[TWIN], place);

		if (engine == twin)
			continue;
		sb_addf(d->difference, "%s, step %zu: %s has %g B for the engine, %g B for the twin\n", when, d->taken,
		        str_text(d->m->strings, d->m->domains[place].name), engine, twin);
		return false;
	}
	return true;
}

/* ---- outcomes ---- */

static void note_what_is_met(struct duel_met *met, const struct outcome *o)
{
	met->outcomes++;
	met->many_sided += o->sides > 2;
	met->promoted += o->promoted;
	met->unclean += o->unclean;
	met->restored += o->restored;
	met->empty += o->empty > 0;
	met->starting += o->starting > 0;
	met->paused += o->paused > 0;
}

struct detail {
	const char *name;
	bool is_known; /* the twin has it */
	uint64_t engine, twin;
};

static bool are_all_equal(const struct duel *d, const char *when, uint32_t shard,
                          const struct detail *details, size_t n)
{
	ARRAY_EACH(detail, details, n) {
		if (!detail->is_known || detail->engine == detail->twin)
			continue;
		sb_add_place_of_duel(d->difference, d, when, shard);
		sb_addf(d->difference, "%s is %ju for the engine, %ju for the twin\n", detail->name,
		        (uintmax_t)detail->engine, (uintmax_t)detail->twin);
		return false;
	}
	return true;
}

/*
 * Compares what outcomes_equal() leaves out, as far as the twin has it. It doesn't know whether a
 * dependency blocks a way back, and counts unserved clients at another time if members change.
 */
static bool details_agree(const struct duel *d, const char *when, uint32_t shard,
                          const struct outcome *engine, const struct outcome *twin)
{
	const struct service *sv = &d->m->services[model_service_of(d->m, shard)];
	const bool members_stay = !semantics_count_current_members(&sv->sem) &&
	                          !semantics_refill_seats(&sv->sem);
	const struct detail details[] = {
		{"way", !sv->nneeds, engine->way, twin->way},
		{"incomplete", true, engine->incomplete, twin->incomplete},
		{"is_lowered", true, engine->is_lowered, twin->is_lowered},
		{"unserved_writes", members_stay, engine->unserved_writes, twin->unserved_writes},
		{"unserved_reads", members_stay, engine->unserved_reads, twin->unserved_reads},
	};

	return are_all_equal(d, when, shard, details, COUNT_OF(details));
}

static bool shard_agrees(const struct duel *d, const char *when, uint32_t shard)
{
	struct outcome engine = players[ENGINE].outcome(d->games[ENGINE], shard);
	struct outcome twin = players[TWIN].outcome(d->games[TWIN], shard);

	note_what_is_met(d->met, &twin);
	if (outcomes_equal(&engine, &twin, has_leader(d->m, shard)))
		return details_agree(d, when, shard, &engine, &twin) &&
		       (!twin.split || sides_agree(d, when, shard));
	sb_add_place_of_duel(d->difference, d, when, shard);
	sb_add(d->difference, "    engine: ");
	sb_add_outcome(d->difference, &engine);
	sb_add(d->difference, "\n      twin: ");
	sb_add_outcome(d->difference, &twin);
	sb_add(d->difference, "\n");
	return false;
}

/* Call it after comparing outcomes, because the engine may compute them on demand. */
static bool all_are_sound(const struct duel *d, const char *when)
{
	for (size_t i = 0; i < PLAYERS; i++) {
		const char *wrong = players[i].wrong(d->games[i]);

		if (!wrong)
			continue;
		sb_addf(d->difference, "%s, step %zu: in the %s, %s\n", when, d->taken, players[i].name, wrong);
		return false;
	}
	return true;
}

static bool shards_agree(const struct duel *d, const char *when)
{
	for (uint32_t shard = 0; shard < d->m->nshards; shard++)
		if (!members_agree(d, when, shard) || !shard_agrees(d, when, shard))
			return false;
	return true;
}

static bool all_agree(const struct duel *d, const char *when)
{
	return repairs_agree(d, when) && shards_agree(d, when) && machines_agree(d, when) &&
	       all_are_sound(d, when);
}

static void take_next_step(struct duel *d)
{
	for (size_t i = 0; i < PLAYERS; i++)
		players[i].step(d->games[i], &d->steps->at[d->taken]);
	d->len = ++d->taken;
}

static bool step(struct duel *d, const char *when)
{
	take_next_step(d);
	return all_agree(d, when);
}

/* Undoes a step, or expects a failure at the start. */
static bool undo(struct duel *d)
{
	for (size_t i = 0; i < PLAYERS; i++)
		if (players[i].undo(d->games[i]) != (d->taken > 0)) {
			sb_addf(d->difference, "%s can't undo as it should\n", players[i].name);
			return false;
		}
	d->taken -= d->taken > 0;
	return all_agree(d, "undo");
}

static bool redo(struct duel *d)
{
	for (size_t i = 0; i < PLAYERS; i++)
		if (players[i].redo(d->games[i]) != (d->taken < d->len)) {
			sb_addf(d->difference, "%s can't redo as it should\n", players[i].name);
			return false;
		}
	d->taken += d->taken < d->len;
	return all_agree(d, "redo");
}

static bool play(struct duel *d, uint32_t back)
{
	bool agree = all_agree(d, "at the start");

	while (agree && d->taken < d->steps->len)
		agree = step(d, "step");
	agree = agree && redo(d);
	while (agree && d->taken)
		agree = undo(d);
	agree = agree && undo(d);
	while (agree && d->taken < d->len)
		agree = redo(d);
	for (; agree && back && d->taken; back--)
		agree = undo(d);
	/* take another step after undo, which discards the undone ones */
	if (agree && d->taken < d->len)
		agree = step(d, "step after undo") && redo(d);
	return agree;
}

bool duel_finds_no_difference(const struct model *m, const step_list *steps, uint32_t back,
                              struct strbuf *ret_difference, struct duel_met *met)
{
	struct duel d = {.m = m, .steps = steps, .difference = ret_difference, .met = met};
	bool agree;

	for (size_t i = 0; i < PLAYERS; i++)
		d.games[i] = players[i].open(m);
	agree = play(&d, back);
	for (size_t i = 0; i < PLAYERS; i++)
		players[i].close(d.games[i]);
	return agree;
}

/* ---- many histories of one model ---- */

#define NAMED_VALUES(name) {#name, true, engine.name, twin.name},

static bool memories_agree(const struct duel *d, uint32_t shard)
{
	const struct shard_memory engine = players[ENGINE].memory(d->games[ENGINE], shard);
	const struct shard_memory twin = players[TWIN].memory(d->games[TWIN], shard);
	const struct detail details[] = {SHARD_MEMORY(NAMED_VALUES)};

	return are_all_equal(d, "step", shard, details, COUNT_OF(details));
}

struct duel *duel_open(const struct model *m, struct strbuf *ret_difference)
{
	struct duel *d = xcalloc(1, sizeof(*d));

	d->m = m;
	d->difference = ret_difference;
	d->met = xcalloc(1, sizeof(*d->met));
	for (size_t i = 0; i < PLAYERS; i++)
		d->games[i] = players[i].open(m);
	return d;
}

bool duel_agrees_from_start(struct duel *d, const step_list *steps)
{
	for (; d->taken; d->taken--)
		for (size_t i = 0; i < PLAYERS; i++)
			players[i].undo(d->games[i]);
	d->steps = steps;
	while (d->taken < steps->len) {
		take_next_step(d);
		if (!shards_agree(d, "step") || !memories_agree(d, 0))
			return false;
	}
	return true;
}

void duel_close(struct duel *d)
{
	for (size_t i = 0; i < PLAYERS; i++)
		players[i].close(d->games[i]);
	free(d->met);
	free(d);
}

/* whatif_json - steps and the resulting states as JSON */
#include <stdio.h>

#include "analysis/whatif/conditions.h"
#include "advice/recovery/recovery.h"
#include "analysis/latency/latency.h"
#include "analysis/load/load.h"
#include "output/output.h"
#include "output/revive/recovery_json.h"
#include "output/unknowns_json.h"
#include "output/whatif/whatif_p.h"
#include "output/whatif/whatif_report.h"
#include "words/load_words.h"
#include "words/reason_words.h"
#include "words/repair_words.h"

/* ---- steps and states as JSON ---- */

static void json_marked(struct json *j, const char *key, const struct state *s, enum mark mark)
{
	const struct model *m = engine_model(state_engine(s));

	json_open_array(j, key);
	for (place_id p = 0; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) == mark)
			json_path(j, NULL, m, p);
	json_close(j);
}

static void json_availability(struct json *j, const char *key,
                              const uint32_t counts[AVAILABILITIES], bool with_stale)
{
	json_open_object(j, key);
	for (int a = 0; a < AVAILABILITIES; a++)
		if (a != AVAILABLE_STALE || with_stale)
			json_int(j, availability_names[a], counts[a]);
	json_close(j);
}

/* Writes the in-sync replicas of each side of a split brain, the reported side first. */
static void json_sides(struct json *j, const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why w = state_explain_shard(s, shard);

	json_open_array(j, "sides");
	for (uint8_t side = 1; side <= w.outcome.sides; side++) {
		json_open_array(j, NULL);
		for (uint32_t i = 0; i < w.nreplicas; i++)
			if (w.replicas[i].side == side)
				json_path(j, NULL, w.model, w.replicas[i].place);
		json_close(j);
	}
	json_close(j);
}

void json_named_shard(struct json *j, const struct model *m, uint32_t shard)
{
	json_add(j, "service: %s, name: %s",
	         str_text(m->strings, m->services[model_service_of(m, shard)].name),
	         str_text(m->strings, m->shards[shard].name));
}

/* Writes the domains of members that are in `m` but not in `other`, if there are any. */
static void json_members_only_in(struct json *j, const char *key, const struct model *m,
                                 const struct model *other, uint32_t shard)
{
	CLEANUP(vec_release) place_list only = {0};

	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
		if (!shard_has_place(other, shard, *d))
			vec_push(&only, *d);
	if (only.len)
		json_places(j, key, m, only.at, (uint32_t)only.len);
}

static void add_explanation(struct strbuf *sb, const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why w = state_explain_closest_side(s, shard);
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &w};

	reasons_for_outcome(&reasons);
	reasons_for_start_circle(&reasons, s);
	sb_add_reasons(sb, &reasons);
}

void json_outcome(struct json *j, const struct state *s, uint32_t shard)
{
	const struct model *first = engine_model(state_first_engine(s));
	const struct model *m = engine_model(state_engine(s));
	const struct outcome *o = state_outcome(s, shard);
	const uint8_t writes = shard_semantics(m, shard)->is_standby_cluster ? AVAILABLE_NO : o->writes;
	bool leads = shard_semantics(m, shard)->has_leader && o->leader < shard_size(m, shard);
	CLEANUP(sb_release) struct strbuf why = {0};

	json_int(j, "replicas", shard_size(m, shard));
	if (m != first) {
		json_members_only_in(j, "added", m, first, shard);
		json_members_only_in(j, "removed", first, m, shard);
	}
	json_add(j, "live: %u, empty: ?%u, starting: ?%u, paused: ?%u, overwritten: ?!%d", o->live,
	         o->empty, o->starting, o->paused, o->overwritten);
	json_path(j, "leader", m, leads ? shard_places(m, shard)[o->leader] : NO_PLACE);
	json_add(j,
	         "status: %s, writes: %s, reads: %s, data: %s, fallback: !%d, unclean: !%d, "
	         "split_brain: !%d",
	         status_names[o->status], availability_names[writes], availability_names[o->reads],
	         data_names[o->loss.verdict], o->fallback, o->unclean, o->split);
	if (o->split)
		json_sides(j, s, shard);
	add_explanation(&why, s, shard);
	const struct missing_data missing = missing_data_of(o);

	json_add(j, "permanent_loss: !%d", missing_data_is_permanent(missing));
	if (missing.flags & SHARD_WRITES_LOST && missing.flags & PENDING_LOSS_FLAGS)
		json_add(j, "permanent_rpo_s: seconds %jd", missing.lost);
	json_add(j, "rpo_s: seconds %jd, rto_s: seconds %jd, why: %s", o->loss.rpo, o->rto,
	         sb_text(&why));
}

/* Writes how much longer the writes of a service take because of slow domains. */
static void json_slower(struct json *j, const struct model *m, uint32_t service,
                        const struct service_delay *is)
{
	const char *command = m->services[service].sem.move_command;

	if (is->longer <= 0)
		return;
	json_add(j, "slower: {longer_ms: %g, groups: %u, group: name %u, why: %s",
	         (double)is->longer / 1000, is->shards, m->shards[is->shard].name,
	         slower_why_names[is->why]);
	if (is->why == SLOWER_NEEDS)
		json_add(j, "of: name %u", m->services[is->needs].name);
	else
		json_add(j, "of: place %u, now: place %u", is->of,
		         is->why == SLOWER_INSTEAD ? is->now : NO_PLACE);
	if (is->why == SLOWER_LEADS || is->why == SLOWER_WAITS)
		json_add(j, "replaced: %s, limit_s: seconds %jd", slower_replaced_names[is->replaced],
		         is->limit ? is->limit : DURATION_NONE);
	json_add(j, "help: ?%s, command: ?%s}",
	         is->help == SLOWER_HELP_NONE ? NULL : slower_help_names[is->help],
	         is->help == SLOWER_HELP_MOVE ? command : NULL);
}

void json_state_summary(struct json *j, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	size_t nslow, ncuts;
	const struct slow_mark *slow_marks = state_slow_marks(s, &nslow);
	const struct cut *cuts = state_cuts(s, &ncuts);
	CLEANUP(free_pointer)
	struct service_delay *slower = nslow ? latency_find_slower_services(s) : NULL;

	j->model = m;
	json_marked(j, "killed", s, MARK_KILLED);
	json_marked(j, "drained", s, MARK_DRAINED);
	if (nslow)
		json_open_array(j, "slow");
	ARRAY_EACH(slow, slow_marks, nslow)
		json_add(j, "{domain: place %u, ms: %u, disk: !%d}", slow->place, slow->late_ms,
		         slow->disk);
	if (nslow)
		json_close(j);
	json_open_array(j, "cuts");
	ARRAY_EACH(cut, cuts, ncuts) {
		if (cut->other == NO_PLACE)
			json_add(j, "{isolated: place %u}", cut->place);
		else
			json_add(j, "{between: [place %u, place %u]}", cut->place, cut->other);
	}
	json_add(j, "], services: [");
	for (uint32_t i = 0; i < m->nservices; i++) {
		struct summary sum;

		state_service_summary(s, i, &sum);
		json_add(j, "{name: name %u, status: %s, groups: %u", m->services[i].name,
		         status_names[sum.worst], sum.shards);
		const uint32_t none[AVAILABILITIES] = {[AVAILABLE_NO] = sum.shards};

		json_availability(j, "writes", m->services[i].sem.is_standby_cluster ? none : sum.writes,
		                  false);
		json_availability(j, "reads", sum.reads, true);
		json_open_object(j, "data");
		for (int d = 0; d < DATA_VERDICTS; d++)
			json_int(j, data_names[d], sum.data[d]);
		json_add(j, "}, permanent_loss: !%d, rpo_s: seconds %jd, rto_s: seconds %jd",
		         missing_data_is_permanent(sum.missing), sum.rpo, sum.rto);
		if (slower)
			json_slower(j, m, i, &slower[i]);
		json_close(j);
	}
	json_close(j);
}

/* Writes what the last step repaired, if it has a `repair`. */
static void json_repair(struct json *j, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	const struct repair_result *r = state_repair_result(s);
	CLEANUP(vec_release) repair_group_list shards = {0};

	if (!r)
		return;
	repair_list_groups(s, r, &shards);
	json_add(j, "repair: {services: [");
	VEC_EACH(shard, &shards) {
		json_add(j, "{name: name %u, replicas: %u", m->services[shard->service].name,
		         shard->replicas);
		if (shard->bytes > 0)
			json_double(j, "bytes", shard->bytes);
		if (shard->wait)
			json_add(j, "waits: %s, for: place %u}", repair_wait_names[shard->wait],
			         shard->awaited);
		else
			json_add(j, "machines: %u, begins_s: seconds %jd, done_s: seconds %jd}",
			         shard->machines, m->services[shard->service].repair.after,
			         state_repair_time(s, shard->service));
	}
	json_close(j);
	if (r->fullest.machine != NO_DOMAIN)
		json_add(j, "fullest: {domain: place %u, before: %g, now: %g}", r->fullest.machine,
		         r->fullest.before / r->fullest.capacity, r->fullest.now / r->fullest.capacity);
	json_close(j);
}

static void json_leaders(struct json *j, const struct model *m, const struct load_report *r)
{
	json_add(j, "leaders: {to: [");
	VEC_EACH(to, &r->moves.to)
		json_add(j, "{domain: place %u, shards: %u}", to->to, to->shards);
	json_add(j, "], votes: %g, machines: [", r->moves.voted);
	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct machine_load *machine = &r->machines[d];

		if (machine->up && machine->leads != machine->leads_before)
			json_add(j, "{domain: place %u, before: %g, now: %g}", d, machine->leads_before,
			         machine->leads);
	}
	json_add(j, "]}");
}

void json_load_summary(struct json *j, const struct model *m, const struct machine_load *machines,
                       const double *limits)
{
	domain_id busiest = load_busiest_machine(m, machines);

	if (load_has_changed(m, machines))
		json_add(j, "busiest: {domain: place %u, before: %g, now: %g, certain: !%d}", busiest,
		         machines[busiest].before, machines[busiest].now, machines[busiest].certain);
	json_open_array(j, "too_much");
	for (domain_id d = 1; d < m->ndomains; d++)
		if (load_is_too_high(&machines[d], limits ? limits[d] : 1))
			json_path(j, NULL, m, d);
	json_close(j);
}

/* ---- services and shards as JSON ---- */

/* Writes services and shards as members of the current object. */
static void json_state(struct json *j, const struct state *s, const struct load_report *r)
{
	const struct model *m = engine_model(state_engine(s));

	json_state_summary(j, s);
	json_repair(j, s);
	json_leaders(j, m, r);
	if (m->knows_load) {
		json_add(j, "load: {machines: [");
		for (domain_id d = 1; d < m->ndomains; d++)
			if (r->machines[d].up && r->machines[d].now != r->machines[d].before)
				json_add(j, "{domain: place %u, before: %g, now: %g}", d, r->machines[d].before,
				         r->machines[d].now);
		json_close(j);
		json_load_summary(j, m, r->machines, NULL);
		json_close(j);
	}
	json_open_array(j, "groups");
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		json_open_object(j, NULL);
		json_named_shard(j, m, shard);
		json_outcome(j, s, shard);
		json_close(j);
	}
	json_close(j);
}

static void json_step(struct json *j, struct state *s, const struct step *step,
                      struct load_report *r)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(sb_release) struct strbuf actions = {0}, action = {0};
	CLEANUP(free_pointer) enum effect *effects = xcalloc(step->nactions, sizeof *effects);
	struct step_delta turn;

	state_step(s, step, effects);
	sb_add_step(&actions, m, step);
	/* `unchanged`: actions that had no effect, with the reason */
	json_add(j, "{actions: %s, unchanged: [", sb_text(&actions));
	for (uint32_t i = 0; i < step->nactions; i++) {
		if (effects[i] == EFFECT_DONE)
			continue;
		sb_clear(&action);
		sb_add_action(&action, m, &step->actions[i]);
		json_add(j, "{action: %s, why: %s}", sb_text(&action), effect_why(effects[i]));
	}
	state_last_delta(s, &turn);
	json_add(j, "], changed: {stopped: %u, back: %u, lost: %u, found: %u, newest: %u, leaders: %u}",
	         turn.harm.count[IMPACT_STOP], turn.back, turn.harm.count[IMPACT_NO_DATA], turn.found,
	         turn.harm.count[IMPACT_RECENT_WRITES], turn.leaders);
	load_report_step(r, s, step);
	json_state(j, s, r);
	json_close(j);
}

static void json_conditions(struct json *j, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(data_conditions_release) struct data_conditions conditions = data_conditions_find(s);

	if (conditions.is_cut_short)
		json_add(j, "conditions_incomplete: !%d", true);
	if (!conditions.all.len)
		return;
	json_open_array(j, "conditions");
	VEC_EACH(c, &conditions.all) {
		json_add(j, "{kind: %s, step: %u", condition_names[c->kind], (unsigned)c->step);
		json_named_shard(j, m, c->shard);
		json_places(j, "domains", m, c->places.at, (uint32_t)c->places.len);
		json_close(j);
	}
	json_close(j);
}

void whatif_json(FILE *out, const char *file, struct state *s, const struct step *steps,
                 size_t nsteps, bool each_step)
{
	struct json j = json_report(out, file);
	CLEANUP(load_report_end) struct load_report r;
	size_t i = 0;

	for (; !each_step && i + 1 < nsteps; i++)
		state_step(s, &steps[i], NULL);
	load_report_begin(&r, s);
	if (each_step) {
		json_open_array(&j, "steps");
		for (; i < nsteps; i++)
			json_step(&j, s, &steps[i], &r);
		json_close(&j);
	} else if (nsteps) {
		state_step(s, &steps[i], NULL);
		load_report_step(&r, s, &steps[i]);
	}
	json_state(&j, s, &r);
	json_unknowns_of_steps(&j, s);
	json_conditions(&j, s);
	CLEANUP(ways_out_release) struct ways_out *ways = ways_out_find(s);
	json_ways_out(&j, ways);
	json_end(&j);
}

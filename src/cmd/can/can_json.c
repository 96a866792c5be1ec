/* can_json - the answer of `faultline can` as JSON */
#include "cmd/can/can_p.h"

#include "analysis/can/network_steps.h"
#include "output/advice_json.h"
#include "output/can/harm_words.h"
#include "output/export_status.h"
#include "output/output.h"
#include "output/returns_json.h"
#include "output/unknowns_json.h"
#include "words/unknown_words.h"

static void json_harmed(struct json *j, const struct maintenance_result *a)
{
	const struct model *m = engine_model(state_engine(a->after));

	json_open_array(j, "stops");
	VEC_EACH(h, &a->harmed) {
		CLEANUP(sb_release) struct strbuf reason = {0};

		json_open_object(j, NULL);
		json_named_shard(j, m, h->shard);
		json_text(j, "harm", harm_keys[h->harm]);
		if (h->harm == HARM_PAUSE)
			json_seconds(j, "pause_s", state_outcome(a->after, h->shard)->rto);
		sb_add_why_harmed(&reason, a->after, h);
		json_add(j, "why: ?%s}", reason.text);
	}
	json_close(j);
}

static void json_names(struct json *j, const char *key, const word_list *names)
{
	json_words(j, key, names->at, names->len);
}

static void json_allowed_stops(struct json *j, const struct can_parts *c)
{
	CLEANUP(vec_release) word_list names = {0};

	list_allowed_stops(c, &names);
	if (names.len)
		json_names(j, "allowed_stops", &names);
}

/* Plain moves have entries of their own. All other edits are one entry, and `advice` has them. */
static void json_first_edits(struct json *j, const struct advice *a)
{
	bool has_others = a->change.nsettings > 0;

	for (size_t i = 0; i < a->change.nedits; i++) {
		const struct replica_edit *edit = &a->change.edits[i];

		if (!edit_is_move(edit) || advice_parent_of_new_machine(a, i) != NO_DOMAIN) {
			has_others = true;
			continue;
		}
		json_add(j, "{do: 'move'");
		json_named_shard(j, j->model, edit->shard);
		json_add(j, "from: place %u, to: place %u}", edit->from, edit->to);
	}
	if (has_others)
		json_add(j, "{do: 'edit'}");
}

static void json_tried_advice(struct json *j, const struct maintenance_result *a)
{
	struct advice all[2];
	struct advice_set set = {.at = all, .ran_out = a->advice_ran_out};

	if (a->edits)
		all[set.n++] = *a->edits;
	if (a->options)
		all[set.n++] = *a->options;
	if (set.n || set.ran_out)
		json_advice_set(j, &set);
}

static void json_first(struct json *j, const struct can_parts *c)
{
	const struct maintenance_result *a = c->result;
	const struct model *m = j->model;

	json_open_array(j, "first");
	VEC_EACH(service, &a->incomplete)
		json_add(j, "{do: 'repair', service: %s, command: ?%s}",
		         str_text(m->strings, m->services[*service].name),
		         m->services[*service].sem.return_command);
	VEC_EACH(h, &a->handovers) {
		json_add(j, "{do: 'hand-over'");
		json_named_shard(j, m, h->first);
		json_add(j, "shards: %u, command: %s, run: ?%s}", h->shards,
		         maintenance_handover_command(m, h->first), aimed_handover(c, h));
	}
	VEC_EACH(machine, &a->catching_up)
		json_add(j, "{do: 'wait', domain: place %u}", *machine);
	VEC_EACH(back, &a->returns)
		json_add(j, "{do: 'heal', domain: place %u, is_partial: ?!%d}", back->place,
		         a->after_return && advice_is_partial(a->after_return));
	if (a->edits)
		json_first_edits(j, a->edits);
	json_close(j);
}

static void json_verdict(struct json *j, const struct can_report *r)
{
	const struct maintenance_result *a = r->result;
	CLEANUP(sb_release) struct strbuf incomplete = {0}, skipped = {0};
	CLEANUP(vec_release) unknown_list unchecked = {0};

	if (a->unknowns.len)
		sb_add_unknown(&incomplete, j->model, a->unknowns.at[0].unknown);
	unknowns_list_unchecked(r->question->start, NULL, &unchecked);
	unknowns_list_taken_groups(r->question->start, r->question->step, &unchecked);
	VEC_EACH(d, &unchecked) {
		sb_add(&skipped, d == unchecked.at ? "" : "; ");
		sb_add_unknown(&skipped, j->model, *d);
	}
	json_add(j, "can: !%d, incomplete: ?%s, skipped: ?%s", a->allowed, incomplete.text,
	         skipped.text);
}

static const char *answer_word(const struct maintenance_result *a)
{
	if (maintenance_is_undecided(a))
		return "unknown";
	return a->allowed ? "yes" : "no";
}

static void json_all_unknowns(struct json *j, const struct can_parts *c)
{
	const struct can_report *r = c->report;
	CLEANUP(vec_release) unknown_list deciding = {0};

	json_assumes(j, j->model, &c->basis, c->result->allowed ? c->question->step : NULL);
	VEC_EACH(u, &r->result->unknowns)
		vec_push(&deciding, u->unknown);
	VEC_EACH(budget, &r->result->blocking)
		vec_push(&deciding, budget->unknown);
	json_text(j, "answer", answer_word(r->result));
	json_unknowns(j, j->model, &deciding);
}

static void json_caveats(struct json *j, const struct caveats *caveats)
{
	json_open_array(j, "removed_voters");
	VEC_EACH(removed, &caveats->voters) {
		json_open_object(j, NULL);
		json_named_shard(j, j->model, removed->shard);
		json_places(j, "domains", j->model, removed->places.at, (uint32_t)removed->places.len);
		json_close(j);
	}
	json_close(j);
	json_open_array(j, "if_leader");
	VEC_EACH(h, &caveats->leaders) {
		json_open_object(j, NULL);
		json_named_shard(j, j->model, h->shard);
		json_add(j, "domain: place %u, harm: %s}", h->place, harm_keys[h->harm]);
	}
	json_close(j);
}

static void json_members(struct json *j, const struct can_parts *c)
{
	const struct absent_members *absent = &c->result->absent;
	CLEANUP(vec_release) place_list unasked = {0};

	json_add(j, "settled: !%d",
	         !maintenance_has_absent_members(absent) && !c->question->has_unasked_members);
	list_unasked_members(c, &unasked);
	if (unasked.len)
		json_places(j, "unasked", j->model, unasked.at, (uint32_t)unasked.len);
	json_open_array(j, "behind");
	VEC_EACH(member, &absent->behind)
		json_add(j, "{domain: place %u, service: %s, lag: ?%s}", member->machine,
		         str_text(j->model->strings, j->model->services[member->service].name),
		         seen_member_at(c, member->machine).lag);
	json_close(j);
	if (c->report->oldest.name)
		json_int(j, "age_s", c->report->oldest.seconds);
}

static void json_drain(struct json *j, struct can_parts *c)
{
	const char *command = drain_command(c);

	if (!command)
		return;
	json_open_object(j, "drain");
	json_text(j, "command", aimed_command(c, command));
	json_names(j, "restarts", &c->drained[DRAIN_RESTART]);
	json_names(j, "empty_dirs", &c->drained[DRAIN_SCRATCH]);
	json_names(j, "switchovers", &c->drained[DRAIN_SWITCHOVER]);
	json_close(j);
}

void can_json(FILE *out, struct can_parts *c)
{
	const struct can_report *r = c->report;
	const struct maintenance_result *a = r->result;
	const struct model *m = engine_model(state_engine(r->question->start));
	struct json j = json_report(out, r->file);

	j.model = m;
	json_verdict(&j, r);
	json_harmed(&j, a);
	json_allowed_stops(&j, c);
	if (m->knows_load) {
		json_open_object(&j, "load");
		json_load_summary(&j, m, a->machines, a->limits);
		json_close(&j);
	}
	json_first(&j, c);
	json_tried_advice(&j, a);
	json_open_array(&j, "instead");
	VEC_EACH(other, &a->instead)
		json_path(&j, NULL, m, other->place);
	json_close(&j);
	if (a->part.len)
		json_places(&j, "part", m, a->part.at, (uint32_t)a->part.len);
	CLEANUP(vec_release) place_list places = step_stopped_places(m, r->question->step);
	if (a->allowed)
		json_completions(&j, m, places.at, (uint32_t)places.len);
	if (a->allowed)
		json_int(&j, "no_spare", (int64_t)a->no_spare.len);
	if (a->allowed && a->repaired)
		json_add(&j, "repaired: %u, repaired_after_s: seconds %jd", a->repaired, a->repaired_after);
	if (r->now)
		export_status_json(&j, r->now);
	if (a->next.worst != NO_PLACE)
		json_add(&j, "next: {domain: place %u, stops: %u, loses: %u}", a->next.worst,
		         a->next.total.count[IMPACT_STOP], a->next.total.count[IMPACT_NO_DATA]);
	if (a->risk.domain != NO_PLACE)
		json_add(&j, "data_risk: {domain: place %u, data: %s, shards: %u}", a->risk.domain,
		         data_names[a->risk.data], a->risk.affected);
	if (a->allowed)
		json_places(&j, "keep_up", m, a->risk.keep_up.at, (uint32_t)a->risk.keep_up.len);
	if (a->risk.is_incomplete)
		json_bool(&j, "keep_up_incomplete", true);
	json_members(&j, c);
	json_drain(&j, c);
	json_caveats(&j, &c->caveats);
	json_all_unknowns(&j, c);
	document_json(&j, &c->form);
	json_end(&j);
}

/* diff_json - a comparison as JSON */
#include <stdio.h>

#include "base/extent.h"
#include "cmd/diff/diff_report.h"
#include "diff/diff_result.h"
#include "output/check/tolerances.h"
#include "output/output.h"
#include "words/name_words.h"

static const char *const side_names[DIFF_SIDES] = {"old", "new"};

/* ---- services ---- */

static void json_levels(struct json *j, const struct diff *d, uint32_t service, enum target t)
{
	const struct tolerance_changes changes = diff_tolerances_of(d, service);
	bool any = false;

	VEC_EACH(c, &changes) {
		if (!c->senses[t])
			continue;
		if (!any)
			json_open_object(j, target_names[t]);
		any = true;
		json_open_object(j, level_label(j->model, c->level));
		for (enum diff_side side = 0; side < DIFF_SIDES; side++)
			json_tolerance(j, side_names[side], c->at[side][t]);
		json_close(j);
	}
	if (any)
		json_close(j);
}

static void json_service(struct json *j, const struct diff *d, uint32_t service)
{
	const struct service *s = &j->model->services[service];
	uint64_t new = d->shards_only[DIFF_NEW][service],
	         gone = d->shards_only[DIFF_OLD][d->services[DIFF_NEW][service]],
	         weaker = 0, stronger = 0;
	const bool changed = new || gone || diff_tolerances_of(d, service).len;

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		weaker += (diff_senses_of_shard(d, shard) & DIFF_WORSE) != 0;
		stronger += (diff_senses_of_shard(d, shard) & DIFF_BETTER) != 0;
	}
	if (!changed && !weaker && !stronger)
		return;
	json_add(j, "{name: name %u, tolerance: {", s->name);
	for (enum target t = 0; t < TARGETS; t++)
		json_levels(j, d, service, t);
	json_add(j, "}, groups: {weaker: %jd, stronger: %jd, new: %jd, gone: %jd}}", weaker, stronger,
	         new, gone);
}

static void json_services(struct json *j, const struct diff *d)
{
	static const char *const keys[DIFF_SIDES] = {"services_gone", "services_new"};

	json_open_array(j, "services");
	for (uint32_t s = 0; s < j->model->nservices; s++)
		if (d->services[DIFF_NEW][s] != NO_MATCH)
			json_service(j, d, s);
	json_close(j);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct model *m = diff_model(d, side);

		json_open_array(j, keys[side]);
		for (uint32_t s = 0; s < m->nservices; s++)
			if (d->services[side][s] == NO_MATCH && d->shards_only[side][s])
				json_text(j, NULL, diff_name_in(m, m->services[s].name));
		json_close(j);
	}
}

/* ---- worst results ---- */

/* Adds members to an open object. */
static void json_worst_result(struct json *j, const struct level_harm *r, bool has_requests)
{
	static const char *const requests[HEALTH_LEVELS] = {
		[HEALTH_RUNNING] = "running",     [HEALTH_PAUSE] = "pause",
		[HEALTH_SOME_REQUESTS_FAIL] = "partial",
		[HEALTH_NO_READS] = "write-only", [HEALTH_READ_ONLY] = "read-only",
		[HEALTH_STALE_READS] = "stale",   [HEALTH_DOWN] = "down",
		[HEALTH_SPLIT_BRAIN] = "split",
	};
	static const char *const losses[] = {
		[AMOUNT_NOTHING] = "nothing", [AMOUNT_LIMITED] = "writes", [AMOUNT_WRITES] = "writes",
		[AMOUNT_PART] = "part",       [AMOUNT_ALL] = "all",
	};

	json_add(j, "requests: ?%s, loses: %s", has_requests ? requests[r->requests] : NULL,
	         losses[harm_loss(r).kind]);
	json_seconds(j, "rpo_s",
	             harm_loss(r).kind > AMOUNT_LIMITED ? DURATION_NONE : harm_loss(r).limit);
}

static void json_breakages(struct json *j, const struct diff *d)
{
	json_open_array(j, "broken_groups");
	VEC_EACH(c, &d->breakages)
		json_add(j, "{service: name %u, level: %s, target: %s, count: %s, old: %jd, new: %jd}",
		         j->model->services[c->service].name, level_label(j->model, c->level),
		         target_names[c->target], "most", c->shards[DIFF_OLD], c->shards[DIFF_NEW]);
	json_close(j);
}

static void json_harm_change(struct json *j, const struct diff *d, const struct harm_change *c)
{
	json_add(j, "{service: name %u", j->model->services[c->service].name);
	if (c->shard != NO_SHARD)
		json_add(j, "group: name %u", j->model->shards[c->shard].name);
	json_path(j, "domain", diff_model(d, c->side), c->place);
	json_add(j, "worse: !%d", c->sense == DIFF_WORSE);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		json_open_object(j, side_names[side]);
		json_worst_result(j, &c->at[side].worst, true);
		json_seconds(j, "rto_s", duration_max(c->at[side].wait, c->at[side].worst.pause));
		json_add(j, "stopped: %jd, at_risk: %jd}", (intmax_t)c->at[side].nstopped,
		         (intmax_t)c->at[side].nat_risk);
	}
	json_close(j);
}

static void json_harm_changes(struct json *j, const struct diff *d)
{
	bool any = false;

	VEC_EACH(c, &d->harm_changes) {
		if (!c->is_news)
			continue;
		if (!any)
			json_open_array(j, "harmful_failures");
		any = true;
		json_harm_change(j, d, c);
	}
	if (any)
		json_close(j);
}

static void json_result_changes(struct json *j, const char *key, const struct diff *d,
                                enum design_event event)
{
	const result_changes *all = &d->results[event];
	const bool has_levels = event < ON_QUICK_RESTART;

	if (!all->len && event != ON_FAILURE)
		return;
	json_open_array(j, key);
	VEC_EACH(c, all) {
		const unsigned senses = c->requests_sense | c->loss_sense;

		json_add(j, "{service: name %u, level: ?%s, worse: !%d, better: !%d",
		         j->model->services[c->service].name,
		         has_levels || c->level != LEVEL_SHARED ? level_label(j->model, c->level) : NULL,
		         senses & DIFF_WORSE, senses & DIFF_BETTER);
		for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
			json_open_object(j, side_names[side]);
			json_worst_result(j, &c->at[side], has_levels);
			if (!has_levels && c->requests_sense)
				json_seconds(j, "rto_s", c->at[side].by_hand);
			json_close(j);
		}
		json_close(j);
	}
	json_close(j);
}

/* ---- domains and replicas ---- */

static void json_domains(struct json *j, const struct diff *d)
{
	static const char *const keys[DIFF_SIDES] = {"gone", "new"};

	json_add(j, "domains: {renamed: [");
	VEC_EACH(r, &d->renames) {
		json_open_object(j, NULL);
		json_path(j, "from", diff_model(d, DIFF_OLD), r->at[DIFF_OLD]);
		json_add(j, "to: place %u}", r->at[DIFF_NEW]);
	}
	json_close(j);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		json_places(j, keys[side], diff_model(d, side), d->domains_only[side].at,
		            (uint32_t)d->domains_only[side].len);
	json_close(j);
}

static void json_renames(struct json *j, const struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);

	json_open_array(j, "services_renamed");
	VEC_EACH(s, &d->service_renames)
		json_add(j, "{from: %s, to: name %u}",
		         diff_name_in(old, old->services[s->at[DIFF_OLD]].name),
		         new->services[s->at[DIFF_NEW]].name);
	json_add(j, "], groups_renamed: [");
	VEC_EACH(g, &d->shard_renames)
		json_add(j, "{service: name %u, from: %s, to: name %u}",
		         new->services[model_service_of(new, g->at[DIFF_NEW])].name,
		         diff_name_in(old, old->shards[g->at[DIFF_OLD]].name),
		         new->shards[g->at[DIFF_NEW]].name);
	json_close(j);
}

static void json_moves(struct json *j, const struct diff *d)
{
	const struct model *m = j->model;

	json_open_array(j, "moves");
	VEC_EACH(c, &d->moves) {
		const char *role = role_info[c->role[DIFF_NEW]].name,
		           *old_role = role_info[c->role[DIFF_OLD]].name;

		json_add(j, "{service: name %u, group: name %u, role: %s, old_role: ?%s",
		         m->services[model_service_of(m, c->shard)].name, m->shards[c->shard].name, role,
		         role == old_role ? NULL : old_role);
		json_path(j, "from", diff_model(d, DIFF_OLD), c->place[DIFF_OLD]);
		json_add(j, "to: place %u}", c->place[DIFF_NEW]);
	}
	json_close(j);
}

/* ---- requirements, parameters and findings ---- */

static void json_setting_changes(struct json *j, const char *key, const char *what,
                                 const struct setting_change *all, size_t n, unsigned sense)
{
	json_open_array(j, key);
	ARRAY_EACH(c, all, n) {
		if (c->sense != sense)
			continue;
		json_add(j, "{service: ?%s", *c->service ? c->service : NULL);
		json_text(j, what, c->what);
		json_add(j, "old: ?%s, new: ?%s}", c->at[DIFF_OLD], c->at[DIFF_NEW]);
	}
	json_close(j);
}

static void json_findings(struct json *j, const struct diff *d)
{
	json_open_object(j, "findings");
	for (int side = DIFF_NEW; side >= DIFF_OLD; side--) {
		json_open_array(j, side == DIFF_NEW ? "new" : "gone");
		VEC_EACH(found, &d->findings[side]) {
			const struct diag *f = *found;

			json_add(j, "{code: %s, severity: %s, service: ?%s, group: ?%s", f->code,
			         severity_name(f->severity), f->service, f->shard);
			json_texts(j, "domains", f->domains);
			json_add(j, "message: %s}", f->message);
		}
		json_close(j);
	}
	json_close(j);
}

static void json_extent_change(struct json *j, const struct extent_change *change, bool is_worse)
{
	CLEANUP(arena_release) struct arena texts = {0};
	const struct diag *f = change->finding;
	const struct measure_change *c = extent_list_changes(&texts, change->worse, change->better);

	for (; c->what; c++)
		json_add(j, "{code: %s, service: ?%s, group: ?%s, worse: !%d, what: %s, old: %s, new: %s}",
		         f->code, f->service, f->shard, is_worse, c->what, is_worse ? c->better : c->worse,
		         is_worse ? c->worse : c->better);
}

static void json_extents(struct json *j, const struct diff *d)
{
	if (!d->extents[DIFF_OLD].len && !d->extents[DIFF_NEW].len)
		return;
	json_open_array(j, "extents");
	for (int side = DIFF_NEW; side >= DIFF_OLD; side--)
		VEC_EACH(change, &d->extents[side])
			json_extent_change(j, change, side == DIFF_NEW);
	json_close(j);
}

static void json_applied_edits(struct json *j, const struct diff *d)
{
	static const char *const reasons[] = {[APPLIED_SETTING] = "needed",
	                                      [APPLIED_FACT] = "assumed",
	                                      [APPLIED_ASSUMPTION] = "assumed",
	                                      [APPLIED_SWITCHOVER] = "switchover"};

	if (!d->applied.len)
		return;
	json_open_array(j, "accepted_edits");
	VEC_EACH(edit, &d->applied)
		json_add(j, "{service: name %u, reason: %s, key: ?%s}",
		         j->model->services[edit->service].name, reasons[edit->kind],
		         setting_without_sections(edit->key));
	json_close(j);
}

static void json_setbacks(struct json *j, const struct diff *d)
{
	static const char *const kinds[SETBACK_KINDS] = {
		[SETBACK_REMOVED] = "removed",
		[SETBACK_SPLIT_BRAIN] = "split",
		[SETBACK_PARTITION] = "partition",
		[SETBACK_SHARED] = "shared",
		[SETBACK_DATA] = "data",
		[SETBACK_REQUESTS] = "requests",
		[SETBACK_PROTECTION] = "protection",
		[SETBACK_CLAIM] = "claim",
		[SETBACK_PROVIDER] = "provider",
		[SETBACK_MISSED_READS] = "reads",
		[SETBACK_TOLERANCE] = "tolerance",
		[SETBACK_ANTI_AFFINITY] = "anti-affinity",
		[SETBACK_TIME] = "time",
	};
	CLEANUP(vec_release) setbacks all = {0};

	diff_list_setbacks(d, &all);
	if (!all.len)
		return;
	json_open_array(j, "setbacks");
	VEC_EACH(one, &all) {
		const struct model *m = diff_model(d, one->kind == SETBACK_REMOVED ? DIFF_OLD : DIFF_NEW);

		json_add(j, "{service: %s, kind: %s}", diff_name_in(m, m->services[one->service].name),
		         kinds[one->kind]);
	}
	json_close(j);
}

void diff_json(FILE *out, const struct diff *d)
{
	struct json j = json_report(out, NULL);

	j.model = diff_model(d, DIFF_NEW);
	json_add(&j, "old: %s, new: %s, worse: !%d, better: !%d, proven: !%d", d->files[DIFF_OLD].name,
	         d->files[DIFF_NEW].name, d->senses & DIFF_WORSE, d->senses & DIFF_BETTER,
	         !d->undecided);
	json_stopped_early(&j, d->files[DIFF_NEW].analysis);
	json_services(&j, d);
	json_result_changes(&j, "worst_results", d, ON_FAILURE);
	json_result_changes(&j, "worst_partitions", d, ON_PARTITION);
	json_result_changes(&j, "worst_roles", d, ON_OTHER_ROLES);
	json_result_changes(&j, "quick_restarts", d, ON_QUICK_RESTART);
	json_result_changes(&j, "only_backups", d, ON_ONLY_BACKUPS);
	if (d->breakages.len)
		json_breakages(&j, d);
	json_harm_changes(&j, d);
	json_applied_edits(&j, d);
	json_setbacks(&j, d);
	json_renames(&j, d);
	json_open_array(&j, "deaths");
	VEC_EACH(c, &d->failures) {
		enum diff_side side = c->place[DIFF_NEW] == NO_MATCH ? DIFF_OLD : DIFF_NEW;

		json_open_object(&j, NULL);
		json_path(&j, "domain", diff_model(d, side), c->place[side]);
		for (enum target t = 0; t < TARGETS; t++) {
			json_open_object(&j, target_names[t]);
			json_add(&j, "old: %jd, new: %jd}", c->shards[DIFF_OLD][t], c->shards[DIFF_NEW][t]);
		}
		json_close(&j);
	}
	json_close(&j);
	json_moves(&j, d);
	json_findings(&j, d);
	json_extents(&j, d);
	json_setting_changes(&j, "goals_loosened", "goal", d->requirements.at, d->requirements.len,
	                     DIFF_WORSE);
	json_setting_changes(&j, "goals_tightened", "goal", d->requirements.at, d->requirements.len,
	                     DIFF_BETTER);
	json_setting_changes(&j, "parameters", "name", d->parameters.at, d->parameters.len, 0);
	json_domains(&j, d);
	json_end(&j);
}

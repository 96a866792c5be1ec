/* export_status - what was down when a cluster was exported, and what that breaks */
#include <stdio.h>
#include <stdlib.h>

#include "analysis/can/maintenance.h"
#include "base/prose.h"
#include "model/actions.h"
#include "model/unknowns.h"
#include "output/export_status.h"
#include "output/output.h"
#include "words/outage_words.h"
#include "words/phrases.h"

/* ---- computing ---- */

/* Lists the domains of the scenario that are still down or slow, each once. */
static void find_down(const struct scenario *found, const struct state *s,
                      struct export_status *ret)
{
	CLEANUP(free_pointer) bool *listed = xcalloc(ret->model->ndomains + ret->model->nshared, 1);
	uint32_t most = 0;

	for (uint32_t i = 0; i < found->nsteps; i++)
		most += found->steps[i].nactions;
	ret->down = xcalloc(most + 1, sizeof(*ret->down));
	ret->slow = xcalloc(most + 1, sizeof(*ret->slow));
	for (uint32_t i = 0; i < found->nsteps; i++)
		ARRAY_EACH(a, found->steps[i].actions, found->steps[i].nactions) {
			bool is_failure = a->verb == VERB_KILL || a->verb == VERB_DRAIN;
			bool is_up;

			if ((!is_failure && a->verb != VERB_SLOW) || listed[a->place])
				continue;
			is_up = state_mark(s, a->place) == MARK_NONE;
			if (!is_up && is_failure)
				ret->down[ret->ndown++] = a->place;
			else if (is_up && state_slow_mark(s, a->place))
				ret->slow[ret->nslow++] = a->place;
			else
				continue;
			listed[a->place] = true;
		}
}

static bool has_standby_cluster(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->sem.is_standby_cluster)
			return true;
	return false;
}

/* Returns whether the failure of a domain can stop a service that accepts writes. */
static bool may_stop_writes(const struct model *m, domain_id d)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nneeds && !sv->sem.is_standby_cluster)
			return true;
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
			if (!shard_semantics(m, shard)->is_standby_cluster && domain_contains(m, d, *place))
				return true;
	return false;
}

static bool is_broken_now(const struct model *m, const struct placement_class *class, enum target t)
{
	return !placement_class_holds(class, t) &&
	       !(t == TARGET_WRITES && m->services[class->service].sem.is_standby_cluster);
}

void export_status_compute(struct analysis *a, const struct scenario *found,
                           struct export_status *ret)
{
	const struct model *m = engine_model(analysis_engine(a));

	const struct state *s = analysis_start(a);

	*ret = (struct export_status){.model = m};
	find_down(found, s, ret);
	CLEANUP(free_pointer) bool *stopped = maintenance_find_stopped_replicas(s, found->nsteps);
	for (uint32_t i = 0; i < ret->model->nreplicas; i++)
		ret->nstopped += stopped[i];
	for (uint32_t i = 0; i < analysis_class_count(a); i++)
		for (enum target t = 0; t < TARGETS; t++)
			if (is_broken_now(m, analysis_placement_class(a, i), t))
				ret->broken[t] += analysis_placement_class(a, i)->nshards;
	/* a level with a single domain is skipped, because its failure says nothing new */
	uint64_t broken = 0;
	for (uint8_t level = (uint8_t)m->nlevels; level && !broken; level--) {
		if (m->level_count[level] > 1)
			next_failure_find(a, level, &ret->next);
		if (has_standby_cluster(m) && ret->next.of[TARGET_WRITES].shards &&
		    !may_stop_writes(m, ret->next.of[TARGET_WRITES].domain))
			ret->next.of[TARGET_WRITES].shards = 0;
		for (enum target t = 0; t < TARGETS; t++)
			broken |= ret->next.of[t].shards;
	}
}

/* ---- text ---- */

void sb_add_down(struct strbuf *sb, const struct export_status *n)
{
	if (n->ndown)
		sb_add_place_names(sb, n->model, n->down, n->ndown);
	if (n->nstopped) {
		sb_add(sb, n->ndown ? ", " : "");
		sb_add_count(sb, n->nstopped, "stopped replica", "stopped replicas");
	}
	if (n->nslow) {
		sb_add(sb, n->ndown || n->nstopped ? ", and " : "nothing, but ");
		sb_add_place_names(sb, n->model, n->slow, n->nslow);
		sb_add(sb, n->nslow == 1 ? " is slow" : " are slow");
	}
}

bool sb_add_failed_domains(struct strbuf *sb, const struct model *m, const struct scenario *found)
{
	CLEANUP(vec_release) VEC(place_id) places = {0};

	ARRAY_EACH(step, found->steps, found->nsteps)
		ARRAY_EACH(a, step->actions, step->nactions)
			if (a->verb == VERB_KILL || a->verb == VERB_DRAIN)
				vec_push(&places, a->place);
	if (places.len)
		sb_add_place_names(sb, m, places.at, places.len);
	return places.len > 0;
}

/*
 * Adds text such as "writes stop for 2 shards if broker broker-1 fails". Targets that a domain
 * breaks for equally many shards share a sentence.
 */
static void add_next(struct strbuf *sb, const struct export_status *n)
{
	unsigned printed = 0;

	for (enum target t = 0; t < TARGETS; t++) {
		uint64_t shards = n->next.of[t].shards;
		domain_id domain = n->next.of[t].domain;
		unsigned equal = 0;

		if (!shards || printed >> t & 1)
			continue;
		for (enum target other = 0; other < TARGETS; other++)
			if (n->next.of[other].shards == shards && n->next.of[other].domain == domain)
				equal |= 1u << other;
		sb_add(sb, printed ? "; " : "");
		sb_add_broken(sb, equal, shards);
		sb_add(sb, " if ");
		if (n->model->domains[domain].level < n->model->nlevels)
			sb_add_phrase(sb, n->model, "{kind %u} ", n->model->domains[domain].level);
		sb_add_phrase(sb, n->model, "{place %u} fails", domain);
		printed |= equal;
	}
	if (!printed)
		sb_add(sb, "no single domain breaks more shards");
}

static const char *healthy_words(const struct model *m)
{
	if (model_find_split_brain(m))
		return "several primaries accept writes";
	return has_standby_cluster(m) ? "all shards serve reads; a standby cluster accepts no writes" :
	                                "all shards accept writes and reads";
}

void sb_add_export_status(struct strbuf *sb, const struct export_status *n)
{
	size_t before = sb->len;

	sb_add_all_broken(sb, n->broken);
	if (sb->len == before)
		sb_add(sb, healthy_words(n->model));
}

void export_split_brain_text(FILE *out, const struct model *m)
{
	const struct unknown *split = model_find_split_brain(m);

	if (split)
		phrase_print(out, NULL, "{text %s}\n", split->text);
}

void export_status_text(FILE *out, const struct export_status *n)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	export_split_brain_text(out, n->model);
	if (export_status_any_down(n)) {
		sb_add(&sb, "already down");
		if (n->scenario)
			sb_addf(&sb, " (scenario '%s')", n->scenario);
		sb_add(&sb, ": ");
		sb_add_down(&sb, n);
		sb_addc(&sb, '\n');
	}
	sb_add(&sb, n->after ? "after '" : "now");
	if (n->after)
		sb_add_phrase(&sb, NULL, "{text %s}'", n->after);
	sb_add(&sb, ": ");
	sb_add_export_status(&sb, n);
	sb_add(&sb, "\nworst next failure: ");
	add_next(&sb, n);
	fprintf(out, "%s\n", sb_text(&sb));
}

/* ---- JSON ---- */

void export_status_json(struct json *j, const struct export_status *n)
{
	json_open_object(j, "now");
	json_places(j, "down", n->model, n->down, n->ndown);
	json_add(j, "stopped: ?%u", n->nstopped);
	for (enum target t = 0; t < TARGETS; t++)
		json_int(j, target_names[t], (int64_t)n->broken[t]);
	json_open_object(j, "next");
	for (enum target t = 0; t < TARGETS; t++) {
		if (!n->next.of[t].shards)
			continue;
		json_open_object(j, target_names[t]);
		json_int(j, "groups", (int64_t)n->next.of[t].shards);
		json_path(j, "domain", n->model, n->next.of[t].domain);
		json_close(j);
	}
	json_add(j, "}}");
}

/* workloads - what a workload is like, and where its pods can land */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/pods/workload_kinds.h"
#include "kubernetes/workloads_p.h"
#include "systems/catalog.h"

bool may_be_in_namespace(const struct workload *w, const char *namespace, bool is_guess)
{
	return is_guess || w->names_no_namespace || !strcmp(w->result.namespace, namespace);
}

/* A number or a percentage of the replicas. */
static uint32_t share_of(const char *text, uint32_t replicas, bool round_up)
{
	uint64_t n = strtoul(text, NULL, 10);

	n = n < MAX_WORKLOAD_REPLICAS ? n : MAX_WORKLOAD_REPLICAS;
	if (strchr(text, '%'))
		n = (n * replicas + (round_up ? 99 : 0)) / 100;
	return n < MAX_WORKLOAD_REPLICAS ? (uint32_t)n : MAX_WORKLOAD_REPLICAS;
}

void resize_question(struct placement_question *q, const struct workload *w, uint32_t replicas)
{
	q->replicas = replicas;
	if (!w->update.surge)
		return;
	q->surge = share_of(w->update.surge, replicas, true);
	q->unavailable = share_of(w->update.unavailable, replicas, false);
	q->unavailable = q->unavailable < replicas ? q->unavailable : replicas;
	if (!q->surge && !q->unavailable)
		q->unavailable = 1;
}

struct placement_question question_of(struct manifests *m, const struct workload *w)
{
	struct placement_question q = {
		.cache = &m->cache, .work_limit = m->set.work_limit,
		.cluster = m->cluster, .rules = &w->rules, .needs = w->result.needs,
		.keeps_old_pods = w->update.keeps_old_pods,
		.volumes = w->volumes, .volumes_first = w->volumes_first,
	};

	resize_question(&q, w, w->result.replicas);
	return q;
}

void place_workload(const struct placement_question *q, const struct workload *w,
                    enum failure_level level, struct worst_placement_result *ret)
{
	/* a StatefulSet keeps its first pods, which were placed before the others, and can't move */
	bool keeps_places = w->starts_in_order && q->volumes != VOLUME_ANYWHERE && !q->volumes_first;
	struct placement_question peak = *q;

	find_worst_placement(q, level, ret);
	if (w->peak <= q->replicas || ret->worst[FAILURE_OF_HOST] == q->replicas || keeps_places)
		return;
	resize_question(&peak, w, w->peak);
	peak.needs = 1;
	peak.accepts_limits = true;
	add_scale_down(q, &peak, level, ret);
}

bool has_data(const struct workload *w)
{
	return !w->has_no_data && (w->claims || w->is_ceph_pool || w->need != NEEDS_ONE ||
	                           (w->result.system && !restarts_at_once(w)));
}

static bool mounts_disk(const struct workload *w)
{
	YAML_EACH(volume, w->mounted)
		if (yaml_get(volume, "persistentVolumeClaim") || yaml_get(volume, "hostPath"))
			return true;
	return false;
}

bool has_disks(const struct workload *w)
{
	return yaml_first(w->claims) || (!restarts_at_once(w) && mounts_disk(w));
}

/* Returns whether an annotation or a setting names a system of which any instance is enough. */
static bool is_declared_stateless(const struct workload *w)
{
	const struct embedded *system = w->system_is_set ? system_meant_by(w->result.system) : NULL;

	return system && text_is_any_of(system->name, "stateless", "load-balancer");
}

/* Returns whether the pods are members of a system with data or votes, or have their own disks. */
static bool may_be_database(const struct workload *w)
{
	if (is_declared_stateless(w))
		return !w->has_no_data && has_disks(w);
	return w->system_is_set || w->result.needs > 1 ||
	       (!w->has_no_data && (w->result.system || has_disks(w)));
}

bool is_stateless(const struct workload *w)
{
	return !may_be_database(w) && !w->is_arbiter && !w->shared_claim.name;
}

static bool has_stated_survive(const struct workload *w)
{
	return w->survive && strcmp(w->survive, "none") != 0;
}

/* Many Deployments are web pages, tools and caches, whose outage ends when their pods restart. */
enum severity severity_for(const struct workload *w)
{
	if (has_stated_survive(w) || may_be_database(w))
		return SEVERITY_ERROR;
	return is_stateless(w) ? SEVERITY_NOTE : SEVERITY_WARNING;
}

bool may_be_for_development(const struct manifests *m, const struct workload *w)
{
	return m->cluster->nodes.len == 1 && !w->survive && !m->set.survive;
}

enum severity failure_severity(const struct manifests *m, const struct workload *w)
{
	return may_be_for_development(m, w) ? mild_severity_for(w) : severity_for(w);
}

bool surely_differs(const struct selector *s, const struct workload *w)
{
	if (w->labels_are_known || s->missing)
		return !selector_matches(s, w->rules.labels);
	for (const struct match_expression *e = s->first; e; e = e->next) {
		const struct selector one = {
			.first = &(struct match_expression){e->key, e->operator, e->values, NULL},
		};

		if (label_value(w->rules.labels, e->key) && !selector_matches(&one, w->rules.labels))
			return true;
	}
	return false;
}

bool restarts_at_once(const struct workload *w)
{
	const char *kind = w->result.kind;

	return kind && pod_is_replaced_at_once(pod_keeper_of(kind, strlen(kind)));
}

bool tolerates_failure(const struct workload *w)
{
	return restarts_at_once(w) && (toleration_of_failure(&w->rules, EFFECT_NO_SCHEDULE) ||
	                               toleration_of_failure(&w->rules, EFFECT_NO_EXECUTE));
}

bool may_vote_unseen(const struct workload *w)
{
	return !w->system_is_set && text_is_any_of(w->result.kind, "StatefulSet") &&
	       (!w->result.system || !strcmp(w->result.system, "mysql-group-replication"));
}

void set_aside(struct manifests *m, struct workload *w)
{
	w->result.replicas = 0;
	m->files.at[w->result.file].has_wrong_amounts = true;
}

bool are_neighbors(const struct manifests *m, const struct workload *a, const struct workload *b)
{
	return m->files.at[a->result.file].scope == m->files.at[b->result.file].scope &&
	       !strcmp(a->result.namespace, b->result.namespace);
}

unsigned manifest_count_common_directories(const char *a, const char *b)
{
	unsigned n = 0;

	for (; *a && *a == *b; a++, b++)
		n += *a == '/';
	return n;
}

bool are_in_one_directory(const char *a, const char *b)
{
	const unsigned common = manifest_count_common_directories(a, b);

	return common == manifest_count_common_directories(a, a) &&
	       common == manifest_count_common_directories(b, b);
}

unsigned closeness(const struct manifests *m, size_t a, size_t b)
{
	return a == b ? 3 : are_in_one_directory(m->files.at[a].path, m->files.at[b].path) ? 2 : 1;
}

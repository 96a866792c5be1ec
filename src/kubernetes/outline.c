/* outline - which workloads a manifest defines, or else which workloads it may apply to */
#include "kubernetes/outline.h"

#include <string.h>

#include "kubernetes/manifests_p.h"
#include "kubernetes/operators/operators_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/workloads_p.h"

#define ANY_TEXT ""

/* Adds the values that a selector requires. Without any, it can match all pods. */
static void add_selected_values(const struct selector *s, word_list *ret)
{
	const size_t before = ret->len;

	for (const struct match_expression *e = s->first; e; e = e->next)
		for (size_t i = 0; e->operator== MATCH_IN && e->values[i]; i++)
			vec_push(ret, e->values[i]);
	if (ret->len == before)
		vec_push(ret, ANY_TEXT);
}

static void add_keywords(const struct manifests *m, word_list *ret)
{
	VEC_EACH(b, &m->budgets)
		add_selected_values(&b->selector, ret);
	for (const struct autoscaler *a = m->autoscalers; a; a = a->next)
		vec_push(ret, a->name);
	VEC_EACH(r, &m->claims)
		vec_push(ret, r->name);
	VEC_EACH(r, &m->config_maps)
		vec_push(ret, r->name);
	if (m->classes) /* nothing names the default class */
		vec_push(ret, ANY_TEXT);
}

static void fill_outline(struct manifests *m, struct arena *a, struct manifest_outline *ret)
{
	CLEANUP(vec_release) placed_topics topics = {0};

	VEC_EACH(r, &m->operated)
		read_operator_resource(r);
	VEC_EACH(w, &m->workloads)
		vec_push(&ret->workloads, arena_strdup(a, w->result.name));
	list_topics(m, a, &topics);
	VEC_EACH(topic, &topics)
		vec_push(&ret->workloads, topic->key);
	if (m->workloads.len || m->operated.len)
		return;
	add_keywords(m, &ret->keywords);
	VEC_EACH(word, &ret->keywords)
		*word = arena_strdup(a, *word);
}

void manifest_outline_read(const struct source *source, struct arena *a,
                           struct manifest_outline *ret)
{
	if (!manifest_is_recognized(source, true))
		return;
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct cluster *cluster = cluster_of_size(USUAL_NODES);
	struct manifests *m = manifests_new(cluster, &(struct manifest_options){0});

	if (manifests_add(m, source, &diags) && !diags.errors)
		fill_outline(m, a, ret);
	manifests_free(m);
	cluster_free(cluster);
}

bool manifest_outline_applies_to(const struct manifest_outline *companion,
                                 const struct source *file)
{
	VEC_EACH(word, &companion->keywords)
		if (strstr(file->text, *word))
			return true;
	return false;
}

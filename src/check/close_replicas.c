/* close_replicas - finds the replicas behind findings about anti-affinity */
#include "check/close_replicas.h"

#include "analysis/apart.h"
#include "analysis/spread.h"
#include "check/check_p.h"
#include "words/requirement_words.h"

void close_replicas_release(struct close_replicas *r)
{
	analysis_free(r->analysis);
	apart_index_free(r->apart);
	free(r->is_close);
}

bool finding_is_anti_affinity(const struct diag *d)
{
	return d->shards && strcmp(d->code, "FL101") >= 0 && strcmp(d->code, "FL104") <= 0;
}

/* Returns a check of a service that records no results. */
static struct check begin_check(struct close_replicas *r, uint32_t service, struct diag_list *diags)
{
	const struct model *m = engine_model(r->engine);

	if (!r->analysis) {
		r->analysis = analysis_new(r->engine);
		r->apart = apart_index_new(m);
	}
	struct check c = {.a = r->analysis,
	                  .engine = r->engine,
	                  .m = m,
	                  .apart = r->apart,
	                  .detail = CHECK_UNIDENTIFIED,
	                  .diags = diags};

	select_service(&c, service);
	return c;
}

/* Returns the rule of a finding, or NULL if it is about `spread`. */
static const struct apart_requirement *apart_rule_of(const struct check *c, const struct diag *d)
{
	ARRAY_EACH(rule, c->sv->apart, c->sv->napart) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add_apart_rule(&text, c->m, rule);
		if (!strcmp(sb_text(&text), d->requirement))
			return rule;
	}
	return NULL;
}

static const struct spread_requirement *spread_rule_of(const struct check *c, const struct diag *d)
{
	struct service_requirement r = {0};

	requirement_at(c->m, c->service, d->pos, &r);
	return &c->sv->spread[r.item];
}

static void mark_together(struct close_replicas *r, const struct apart_requirement *rule,
                          uint32_t shard)
{
	const struct model *m = engine_model(r->engine);

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		if (apart_of_replica(r->apart, rule, shard, i).closeness == TOGETHER)
			r->is_close[m->first_replica[shard] + i] = true;
}

static void mark_other_service(struct close_replicas *r, uint32_t service,
                               const struct apart_requirement *rule)
{
	const struct apart_requirement reversed = apart_reversed(rule, service);
	const struct service *other = &engine_model(r->engine)->services[rule->other];

	for (uint32_t i = 0; i < other->nshards; i++)
		mark_together(r, &reversed, other->first_shard + i);
}

uint32_t close_replicas_add(struct close_replicas *r, uint32_t service, const struct diag *d)
{
	const struct check c = begin_check(r, service, NULL);
	const struct apart_requirement *apart = apart_rule_of(&c, d);

	if (!r->is_close)
		r->is_close = xcalloc(c.m->nreplicas, sizeof(*r->is_close));
	if (!apart) {
		ARRAY_EACH(shard, d->shards, MAX(d->count, 1))
			spread_mark_crowded(class_of(&c, *shard), c.sv, spread_rule_of(&c, d),
			                    r->is_close + c.m->first_replica[*shard]);
		return NO_SERVICE;
	}
	ARRAY_EACH(shard, d->shards, MAX(d->count, 1))
		mark_together(r, apart, *shard);
	mark_other_service(r, service, apart);
	return apart->other;
}

void close_replicas_describe(struct close_replicas *r, const struct diag *d, uint32_t shard,
                             struct strbuf *message, struct strbuf *reason)
{
	CLEANUP(diag_release) struct diag_list scratch = {0};
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	struct check c = begin_check(r, model_service_of(engine_model(r->engine), shard), &scratch);

	c.context = apart_rule_of(&c, d);
	if (c.context) {
		describe_broken_apart(&c, shard, &w);
	} else {
		c.context = spread_rule_of(&c, d);
		describe_broken_spread(&c, shard, &w);
	}
	sb_add(message, sb_text(&w.message));
	sb_add(reason, sb_text(&w.why));
}

bool close_replicas_describe_doubt(struct close_replicas *r, uint32_t service, struct strbuf *sb)
{
	const struct service *sv = &engine_model(r->engine)->services[service];
	CLEANUP(diag_release) struct diag_list scratch = {0};
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	ARRAY_EACH(rule, sv->apart, sv->napart) {
		struct check c = begin_check(r, service, &scratch);
		uint32_t shard = sv->first_shard;

		if (apart_of_service(r->apart, rule, service) != MAYBE_TOGETHER)
			continue;
		while (apart_of_shard(r->apart, rule, shard) == APART)
			shard++;
		c.context = rule;
		describe_uncertain_apart(&c, shard, &w);
		sb_addf(sb, "%s: %s", sb_text(&w.message), sb_text(&w.why));
		return true;
	}
	return false;
}

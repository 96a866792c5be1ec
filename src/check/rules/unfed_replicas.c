/* unfed_replicas - finds a replica that survives every power cut because it is on no feed, FL451 */
#include "check/check_p.h"

#include "base/bisect.h"
#include "base/messages.h"
#include "check/result_findings.h"
#include "model/members.h"
#include "model/supplies.h"
#include "words/name_words.h"
#include "words/phrases.h"

#define MAX_NAMED_MACHINES 9

static domain_id find_unfed_replica(const struct model *m, uint32_t service, const bool *is_unfed)
{
	const struct service *sv = &m->services[service];
	const uint32_t *first = &m->first_replica[sv->first_shard];

	for (uint32_t i = *first; i < first[sv->nshards]; i++)
		if (is_unfed[m->replicas[i]])
			return m->replicas[i];
	return NO_DOMAIN;
}

/* Adds the fix, for all of the current service's machines that are on no feed. */
static void add_feed_hint(struct strbuf *sb, const struct check *c, const bool *is_unfed)
{
	const uint32_t *first = &c->m->first_replica[c->sv->first_shard];
	CLEANUP(vec_release) domain_list unfed = {0};
	CLEANUP(table_release) struct table seen = {0};

	for (uint32_t i = *first; i < first[c->sv->nshards]; i++) {
		const domain_id d = c->m->replicas[i];

		if (is_unfed[d] && table_first(&seen, hash_mix(d)) == TABLE_END) {
			table_add(&seen, hash_mix(d), 0);
			vec_push(&unfed, d);
		}
	}
	vec_sort(&unfed, bisect_compare);
	sb_add(sb, "add ");
	sb_add_list_of(sb, c->m, unfed.at, unfed.len, MAX_NAMED_MACHINES, sb_add_place);
	sb_addf(sb, " to the 'members' of %s in 'shared'", unfed.len > 1 ? "their feeds" : "its feed");
}

/* `is_at_risk`: on one of those feeds, it would make a service miss a requirement. */
static void report_unfed_replica(const struct check *c, const bool *is_unfed, domain_id d,
                                 bool is_at_risk)
{
	CLEANUP(finding_text_release) struct finding_text w = {.is_doubt = is_at_risk};

	sb_add_phrase(&w.message, c->m,
	              "'{name %u}' has a replica on {place %u}, which is on no power feed", c->sv->name,
	              d);
	sb_add(&w.why, "others at its site have one, so only this one never loses power");
	add_feed_hint(&w.hint, c, is_unfed);
	if (is_at_risk) {
		sb_add(&w.further_why, "if it shares one of their feeds, a requirement is missed");
		sb_add_phrase(&w.alternative, c->m,
		              "if it has its own, add to 'shared': 'own-feed: {{kind: power, members: "
		              "[{place %u}]}'",
		              d);
	}
	share_note(&w, d);
	identify(c, &w, ID_UNFED_REPLICA);
	struct diag *finding = report_text(c, "FL451", c->sv->pos, NULL, &w);

	if (!is_at_risk)
		finding->assumption = TEXT(&c->diags->arena, sb_add_phrase, c->m,
		                           "has its own power on {place %u}, which is on no feed", d);
}

/* Adds the services whose places decide about the requirements of the marked ones. */
static void mark_related_services(const struct model *m, bool *marked)
{
	CLEANUP(free_pointer) bool *is_apart = xcalloc(m->nservices + 1ul, sizeof(*is_apart));

	for (uint32_t v = 0; v < m->nservices; v++)
		ARRAY_EACH(apart, m->services[v].apart, marked[v] ? m->services[v].napart : 0)
			is_apart[apart->other] |= apart->level == LEVEL_SHARED;
	services_mark_dependencies(m, marked);
	for (uint32_t v = 0; v < m->nservices; v++)
		marked[v] |= is_apart[v];
}

/* Returns the service whose finding states a doubt: the doubted one, a related one, or none. */
static uint32_t find_unfed_service(const struct model *m, uint32_t doubted, const bool *is_unfed)
{
	if (find_unfed_replica(m, doubted, is_unfed) != NO_DOMAIN)
		return doubted;
	CLEANUP(free_pointer) bool *is_related = xcalloc(m->nservices + 1ul, sizeof(*is_related));

	is_related[doubted] = true;
	mark_related_services(m, is_related);
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_related[v] && find_unfed_replica(m, v, is_unfed) != NO_DOMAIN)
			return service_owner(m, v);
	return NO_SERVICE;
}

/* Returns whether the feeds can change a result. A time limit counts in all failures. */
static bool is_about_shared(const struct model *m, const struct requirement_result *r)
{
	const struct service *sv = &m->services[r->service];
	const struct survive_requirement *failure = failure_of_result(sv, r);

	if (failure)
		return survive_has_shared(failure);
	if (r->item < sv->nspread)
		return sv->spread[r->item].level == LEVEL_SHARED;
	return r->item >= service_count_anti_affinity(sv) ||
	       sv->apart[r->item - sv->nspread].level == LEVEL_SHARED;
}

/*
 * Doubts the results that the variant misses, and marks their services in `ret`. That includes
 * those that are missed anyway, so that their fix doesn't uncover a new warning.
 */
static void doubt_misses(const struct check *c, const struct variant_results *shared,
                         const bool *is_unfed, bool *ret)
{
	struct check of = *c;

	VEC_EACH(r, &shared->results.all) {
		if (r->status != REQUIREMENT_MISSED || !is_about_shared(c->m, r))
			continue;
		const uint32_t unfed = find_unfed_service(c->m, r->service, is_unfed);

		if (unfed == NO_SERVICE) /* a replica on a whole zone has a doubt of its own */
			continue;
		ret[r->service] = true;
		select_service(&of, r->service);
		struct requirement_result *own = c->results ? requirement_result_of(c->results, r->service,
		                                                                    r->item) :
		                                              NULL;

		if (own && own->status < REQUIREMENT_UNCERTAIN)
			own->reported_for = unfed;
		set_result(&of, r->item, REQUIREMENT_UNCERTAIN, "unknown power feed");
	}
}

/* Marks the services behind a requirement that is missed if the unfed domains share a feed. */
static void find_services_at_risk(const struct check *c, const bool *is_unfed, const bool *asking,
                                  bool *ret)
{
	struct model *m = model_with_shared_feeds(model_before_steps(c), is_unfed);
	CLEANUP(variant_results_release) struct variant_results shared;

	check_variant(c, m, AFTER_SAME_STEPS, asking, &shared);
	doubt_misses(c, &shared, is_unfed, ret);
	mark_related_services(c->m, ret);
	model_free_members(m);
}

void evaluate_unfed_replicas(const struct check *c)
{
	if (!c->m->nshared)
		return;
	const size_t n = c->m->nservices + 1ul;
	CLEANUP(free_pointer) bool *is_unfed = find_unfed_domains(c->m);
	CLEANUP(free_pointer) bool *asking = xcalloc(n, sizeof(*asking));
	CLEANUP(free_pointer) bool *matters = xcalloc(n, sizeof(*matters));
	CLEANUP(free_pointer) bool *is_at_risk = NULL;
	struct check of = *c;

	for (uint32_t v = 0; v < c->m->nservices; v++)
		asking[v] = matters[v] = service_requires_shared(&c->m->services[v]);
	mark_related_services(c->m, matters);
	for (uint32_t v = 0; v < model_count_own_services(c->m); v++) {
		select_service(&of, v);
		const domain_id d = matters[v] ? find_unfed_replica(c->m, v, is_unfed) : NO_DOMAIN;

		if (d == NO_DOMAIN)
			continue;
		if (!is_at_risk) {
			is_at_risk = xcalloc(n, sizeof(*is_at_risk));
			find_services_at_risk(c, is_unfed, asking, is_at_risk);
		}
		report_unfed_replica(&of, is_unfed, d, is_at_risk[v]);
	}
}

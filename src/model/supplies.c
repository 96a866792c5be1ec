/* supplies - finds power feeds and network devices by their `kind` */
#include "model/supplies.h"

#include <string.h>

#include "base/ascii.h"
#include "base/bisect.h"
#include "base/text.h"
#include "model/level_names.h"
#include "model/members.h"
#include "model/names.h"
#include "model/topology.h"

/* Returns whether a run of letters in a text is one of the words, in any case. */
static bool has_any_word(const char *text, const char *const *words)
{
	while (*text) {
		size_t len = 0;

		while (ascii_is_letter(text[len]))
			len++;
		for (const char *const *word = words; *word; word++)
			if (strlen(*word) == len && !ascii_ncasecmp(text, *word, len))
				return true;
		text += MAX(len, (size_t)1);
	}
	return false;
}

static const char *const power_words[] = {"power",   "feed",     "pdu", "ups",
                                          "circuit", "transfer", NULL};

bool kind_is_network(const char *kind)
{
	static const char *const words[] = {"switch",   "switches",   "router", "routers", "network",
	                                    "networks", "networking", "tor",    "uplink",  NULL};

	return has_any_word(kind, words) && !has_any_word(kind, power_words);
}

static bool is_feed(const struct model *m, place_id p)
{
	const struct shared *s = &m->shared[p - m->ndomains];

	return !s->apart && !s->is_external &&
	       has_any_word(str_text(m->strings, s->kind ? s->kind : s->name), power_words);
}

/* Returns the narrowest level of regions, zones or datacenters, or 0. */
static uint8_t level_of_fed_sites(const struct model *m)
{
	uint8_t level = (uint8_t)m->nlevels;

	while (level && !text_is_any_of(level_name_for_network(m, level), "region", "az", "dc"))
		level--;
	return level;
}

/* Returns [ndomains], for the caller to free: whether a feed supplies all of it, or a part. */
static bool *find_fed_domains(const struct model *m)
{
	bool *is_fed = xcalloc(m->ndomains, sizeof(*is_fed));

	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++) {
		uint32_t n;
		const domain_id *members = place_listed_domains(m, &p, &n);

		ARRAY_EACH(d, members, is_feed(m, p) ? n : 0)
			is_fed[*d] = true;
	}
	for (domain_id d = 1; d < m->ndomains; d++)
		is_fed[d] |= is_fed[m->domains[d].parent];
	for (domain_id d = m->ndomains - 1; d > ROOT; d--)
		is_fed[m->domains[d].parent] |= is_fed[d];
	return is_fed;
}

bool *find_unfed_domains(const struct model *m)
{
	CLEANUP(free_pointer) bool *is_fed = find_fed_domains(m);
	bool *is_unfed = xcalloc(m->ndomains, sizeof(*is_unfed));
	const uint8_t sites = level_of_fed_sites(m);

	for (domain_id d = 1; d < m->ndomains; d++)
		is_unfed[d] = !is_fed[d] && m->domains[d].level > sites &&
		              is_fed[domain_at_level(m, d, sites)];
	return is_unfed;
}

/* Adds the unfed domains at the sites of a feed to its members. */
static void connect_unfed_domains(struct model *m, place_id feed, const domain_list *unfed)
{
	struct shared *s = &m->shared[feed - m->ndomains];
	const uint8_t sites = level_of_fed_sites(m);
	CLEANUP(vec_release) domain_list members = {0};
	uint32_t n;
	const domain_id *listed = place_listed_domains(m, &feed, &n);

	ARRAY_EACH(d, s->members, s->nmembers)
		vec_push(&members, *d);
	VEC_EACH(d, unfed) {
		const domain_id site = domain_at_level(m, *d, sites);
		bool is_at_site = false;

		ARRAY_EACH(fed, listed, n)
			is_at_site |= domain_contains(m, site, *fed);
		if (is_at_site)
			vec_push(&members, *d);
	}
	vec_sort(&members, bisect_compare);
	s->members = ARENA_COPY(&m->arena, &members);
	s->nmembers = (uint32_t)members.len;
}

struct model *model_with_shared_feeds(const struct model *m, const bool *unfed)
{
	struct model *ret = model_with_own_services(m);
	CLEANUP(vec_release) domain_list widest = {0};

	for (domain_id d = 1; d < m->ndomains; d++)
		if (unfed[d] && !(widest.len && domain_contains(m, widest.at[widest.len - 1], d)))
			vec_push(&widest, d);
	ret->shared = arena_copy(&ret->arena, m->shared, m->nshared * sizeof(*m->shared));
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (is_feed(m, p))
			connect_unfed_domains(ret, p, &widest);
	return ret;
}

/* What the file says about the power of a site. */
struct site_power {
	uint32_t feeds, leaves, fed_leaves;
	place_id last_feed;
};

/* Returns [ndomains], for the caller to free. Only the sites are set. */
static struct site_power *count_site_power(const struct model *m, uint8_t sites)
{
	CLEANUP(free_pointer) bool *is_fed = find_fed_domains(m);
	struct site_power *all = xcalloc(m->ndomains, sizeof(*all));

	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++) {
		uint32_t n;
		const domain_id *members = place_listed_domains(m, &p, &n);

		ARRAY_EACH(d, members, is_feed(m, p) ? n : 0) {
			struct site_power *site =
				&all[domain_at_level(m, *d, MIN(sites, m->domains[*d].level))];

			site->feeds += site->last_feed != p;
			site->last_feed = p;
		}
	}
	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].level > sites && !domain_has_children(m, d)) {
			all[domain_at_level(m, d, sites)].leaves++;
			all[domain_at_level(m, d, sites)].fed_leaves += is_fed[d];
		}
	return all;
}

bool *find_domains_with_power_plan(const struct model *m)
{
	const uint8_t sites = level_of_fed_sites(m);
	CLEANUP(free_pointer) struct site_power *all = count_site_power(m, sites);
	bool *has_plan = xcalloc(m->ndomains, sizeof(*has_plan));

	for (domain_id d = 1; d < m->ndomains; d++) {
		if (m->domains[d].level <= sites)
			continue;
		const struct site_power *site = &all[domain_at_level(m, d, sites)];

		has_plan[d] = site->feeds > 1 || 2 * site->fed_leaves > site->leaves;
	}
	return has_plan;
}

bool site_has_power_plan(const struct model *m, domain_id d)
{
	CLEANUP(free_pointer) bool *has_plan = find_domains_with_power_plan(m);

	return has_plan[d];
}

bool survive_has_shared(const struct survive_requirement *requirement)
{
	SURVIVE_TERMS_EACH(term, requirement)
		if (term->level == LEVEL_SHARED)
			return true;
	return false;
}

bool service_requires_shared(const struct service *sv)
{
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		if (survive_has_shared(requirement))
			return true;
	return false;
}

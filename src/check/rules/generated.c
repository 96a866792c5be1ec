/* generated - finds generated shards on machines of other services, FL417 */
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/table.h"
#include "check/check_p.h"
#include "model/names.h"
#include "words/phrases.h"

#define MAX_LISTED 12u /* domains in the hint */

/* The machines at the level of the generated replicas. */
struct machine_owners {
	uint8_t level;
	uint32_t *other; /* [domain] a service that it belongs to instead, or NO_SERVICE */
	bool *used;      /* [domain] it has a generated replica */
	uint32_t wrong;  /* machines of other services that are used */
	uint32_t first;  /* the first of them */
	uint32_t right;  /* other machines */
};

/*
 * Sets the services that are listed on machines without a service of this system. Shards that are
 * generated anywhere say nothing about the machines that they are on.
 */
static void find_listed(const struct check *c, uint32_t *other)
{
	const struct model *m = c->m;
	CLEANUP(free_pointer) bool *own = xcalloc(m->ndomains, sizeof(*own));

	memset(other, 0xff, m->ndomains * sizeof(*other));
	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service *sv = &m->services[s];
		bool same = !strcmp(sv->sem.system, c->sv->sem.system), needed = service_needs(c->sv, s);

		if (sv->anywhere.line || sv->implied)
			continue;
		SERVICE_PLACES_EACH(d, m, sv) {
			own[*d] |= same;
			if (other[*d] == NO_SERVICE || !needed)
				other[*d] = s;
		}
	}
	for (domain_id d = 1; d < m->ndomains; d++)
		if (own[d])
			other[d] = NO_SERVICE;
}

/* Returns a hash of a name without its numbers, equal for kafka-1 and kafka-2. */
static uint64_t hash_of_kind(const char *name)
{
	uint64_t hash = 0;

	for (; *name; name++)
		if (!ascii_is_digit(*name))
			hash = hash_mix(hash + (unsigned char)*name);
	return hash;
}

/*
 * Services that this one needs, such as controllers, are often on some of its machines. Then these
 * have the same kind of name as the others.
 */
static void keep_machines_with_needed(const struct check *c, struct machine_owners *o)
{
	CLEANUP(table_release) struct table names = {0};

	for (domain_id d = 1; d < c->m->ndomains; d++)
		if (c->m->domains[d].level == o->level && o->other[d] == NO_SERVICE)
			table_add(&names, hash_of_kind(place_name(c->m, d)), 0);
	for (domain_id d = 1; d < c->m->ndomains; d++)
		if (o->other[d] != NO_SERVICE && service_needs(c->sv, o->other[d]) &&
		    table_first(&names, hash_of_kind(place_name(c->m, d))) != TABLE_END)
			o->other[d] = NO_SERVICE;
}

static void find_owners(const struct check *c, struct machine_owners *ret)
{
	const struct model *m = c->m;

	*ret = (struct machine_owners){
		.level = m->domains[*shard_places(m, c->sv->first_shard)].level,
		.other = xcalloc(m->ndomains, sizeof(*ret->other)),
		.used = xcalloc(m->ndomains, sizeof(*ret->used)),
	};
	find_listed(c, ret->other);
	keep_machines_with_needed(c, ret);
	SERVICE_PLACES_EACH(d, m, c->sv)
		ret->used[*d] = true;
	for (domain_id d = 1; d < m->ndomains; d++) {
		bool wrong = ret->used[d] && ret->other[d] != NO_SERVICE;

		if (wrong && !ret->wrong++)
			ret->first = d;
		ret->right += m->domains[d].level == ret->level && ret->other[d] == NO_SERVICE;
	}
}

/* Lists the machines of the service, unless they are too many. */
static void hint_machines(const struct check *c, const struct machine_owners *o,
                          struct strbuf *hint)
{
	const char *before = "name the machines of this service in 'generate': 'in: [";

	if (o->right > MAX_LISTED) {
		sb_add(hint, "name the domains for these shards with 'in' in 'generate'");
		return;
	}
	for (domain_id d = 1; d < c->m->ndomains; d++) {
		if (c->m->domains[d].level != o->level || o->other[d] != NO_SERVICE)
			continue;
		sb_add_phrase(hint, c->m, "%s{place %u}", before, d);
		before = ", ";
	}
	sb_add(hint, "]'");
}

/* If the other machines have no room for a shard, the cluster uses all of them. */
void evaluate_generated(const struct check *c)
{
	CLEANUP(finding_text_release) struct finding_text w = {0};
	struct machine_owners o;

	if (!c->sv->anywhere.line || !c->sv->nshards)
		return;
	find_owners(c, &o);
	if (o.wrong && o.right >= shard_size(c->m, c->sv->first_shard)) {
		sb_add_phrase(&w.message, c->m, "'{name %u}' has generated shards on "
		              "{count %u} [machine|machines] of other services", c->sv->name, o.wrong);
		sb_add_phrase(&w.why, c->m, "{domain %u} is listed only for {service %u}", o.first,
		              o.other[o.first]);
		hint_machines(c, &o, &w.hint);
		share_note(&w, o.wrong);
		identify(c, &w, ID_GENERATED_ON_OTHERS);
		report_text(c, "FL417", c->sv->anywhere, NULL, &w);
	}
	free_all(o.other, o.used);
}

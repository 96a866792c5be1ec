/*
 * machine_loads - reads how busy machines are, and checks that the loads of a file fit together
 *
 * A missing load would count as an idle machine, and amounts of different kinds can't be compared.
 * Both are errors, because any guess could hide an overloaded machine.
 */
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/messages.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/sections/attributes_p.h"
#include "loader/sections/sections_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/values_p.h"
#include "model/names.h"

#define MAX_LOAD 1e18

static const char *const kind_words[] = {
	[LOAD_UNSET] = "", [LOAD_SHARE] = "a percentage", [LOAD_BYTES] = "bytes per second",
	[LOAD_REQUESTS] = "requests per second", [LOAD_PLAIN] = "a number without a unit",
};

/* Returns LOAD_UNSET if the text is no load. */
static enum load_kind parse_load(const char *text, double *ret)
{
	size_t len = amount_decimal_length(text);
	const char *unit = text + len, *why;
	double number = len ? strtod(text, NULL) : 0;

	if (!len || number > MAX_LOAD)
		return LOAD_UNSET;
	*ret = number;
	if (!*unit)
		return LOAD_PLAIN;
	if (!strcmp(unit, "/s"))
		return LOAD_REQUESTS;
	if (!strcmp(unit, "%")) {
		*ret = number / 100;
		return LOAD_SHARE;
	}
	return rate_parse(text, ret, &why) ? LOAD_BYTES : LOAD_UNSET;
}

static void report_load(struct loader *l, struct scalar s, const char *hint)
{
	struct diag *d = error_at(l, UNKNOWN_WORD, s.pos, MSG_BAD_LOAD, shown(l, s.text));

	add_hint(l, d, "%s", hint);
}

void read_machine_load(struct loader *l, void *target, const struct field *field)
{
	struct attributes *a = FIELD_TARGET(target, field);
	struct scalar s = take_text(l, "a load");
	double load = 0;
	enum load_kind kind = s.text ? parse_load(s.text, &load) : LOAD_UNSET;

	if (!s.text)
		return;
	if (kind == LOAD_PLAIN && load == 0)
		kind = LOAD_SHARE;
	if (kind == LOAD_UNSET || kind == LOAD_PLAIN) {
		report_load(l, s, "write a percentage of what the machine can carry, such as 60%, or an "
		                  "amount, such as 60MB/s or 60/s");
		return;
	}
	a->load = kind == LOAD_SHARE ? AMOUNT_NONE : load;
	a->load_share = kind == LOAD_SHARE ? load : AMOUNT_NONE;
	l->load_entry.load = (struct load_value){kind, s.pos};
}

void read_max_load(struct loader *l, void *target, const struct field *field)
{
	struct attributes *a = FIELD_TARGET(target, field);
	struct scalar s = take_text(l, "what a machine can carry");
	double load = 0;
	enum load_kind kind = s.text ? parse_load(s.text, &load) : LOAD_UNSET;

	if (!s.text)
		return;
	if (kind == LOAD_UNSET || kind == LOAD_SHARE) {
		report_load(l, s, "write an amount, such as 75MB/s or 1200/s, or a number that compares "
		                  "machines, such as their cores");
	} else if (load == 0) {
		error_at(l, BAD_NUMBER, s.pos, MSG_ZERO_MAX_LOAD);
	} else {
		a->max_load = load;
		l->load_entry.most = (struct load_value){kind, s.pos};
	}
}

void set_service_load(struct loader *l, struct scalar s, struct service *sv)
{
	double load = 0;
	enum load_kind kind = s.text ? parse_load(s.text, &load) : LOAD_UNSET;

	if (!s.text)
		return;
	if (kind == LOAD_BYTES || kind == LOAD_REQUESTS) {
		sv->load = load;
		vec_push(&l->load_entries, (struct load_entry){.domain = NO_DOMAIN,
		                                               .load = {kind, s.pos}});
	} else {
		report_load(l, s, "write what clients ask of each shard, such as 9MB/s or 50/s");
	}
}

void add_load_entry(struct loader *l, unsigned level, domain_id d)
{
	if (!l->load_entry.load.kind && !l->load_entry.most.kind)
		return;
	l->load_entry.level = (uint8_t)level;
	l->load_entry.domain = d;
	vec_push(&l->load_entries, l->load_entry);
}

/* ---- `load` in `survive` ---- */

typedef VEC(struct load_requirement) load_requirement_list;

static void add_requirement(struct loader *l, load_requirement_list *requirements,
                            struct scalar level, double most)
{
	uint8_t found = find_level(l, level.text, strlen(level.text), level.pos);

	if (found)
		vec_push(requirements, (struct load_requirement){found, most, level.pos});
}

void read_load_requirements(struct loader *l, struct service *sv)
{
	load_requirement_list requirements = {0};

	sv->load_requirements_pos = current_event(l)->pos;
	if (is_at(l, EVENT_MAPPING)) {
		/* {az: 80%} */
		ENTRIES_EACH(e, l, "a level, a list of levels, or a mapping from levels to percentages") {
			struct scalar level = {e.now.name, e.now.pos};
			struct scalar s = take_text(l, "a percentage");
			double most = 0;

			if (!s.text)
				continue;
			if (parse_load(s.text, &most) == LOAD_SHARE && most > 0)
				add_requirement(l, &requirements, level, most);
			else
				report_load(l, s, "write the most that a machine may carry, such as 80%");
		}
	} else {
		CLEANUP(vec_release) setting_list levels = {0};

		take_texts(l, &levels, "a level");
		if (levels.len != 1 || strcmp(levels.at[0].text, "none") != 0)
			for (size_t i = 0; i < levels.len; i++)
				add_requirement(l, &requirements, levels.at[i], 1);
	}
	sv->load_requirements = ARENA_MOVE(&l->builder.model->arena, &requirements,
	                                   &sv->nload_requirements);
}

/* Returns the first failure in `survive` that names the level, or NULL. */
static const struct survive_requirement *requirement_with_level(const struct service *sv,
                                                                uint8_t level)
{
	for (uint32_t i = 0; i < sv->nsurvive; i++)
		for (uint32_t k = 0; k < sv->survive[i].nsteps; k++)
			for (uint32_t t = 0; t < sv->survive[i].steps[k].nterms; t++)
				if (sv->survive[i].steps[k].terms[t].level == level)
					return &sv->survive[i];
	return NULL;
}

/* Without `load` in `survive`, each level there must leave enough room. */
static void set_usual_requirements(struct model *m, struct service *sv)
{
	load_requirement_list requirements = {0};

	if (sv->load_requirements_pos.line || !sv->nsurvive)
		return;
	for (unsigned level = 1; level <= m->nlevels + 1; level++) {
		uint8_t at = level <= m->nlevels ? (uint8_t)level : LEVEL_SHARED;
		const struct survive_requirement *requirement = requirement_with_level(sv, at);

		if (requirement)
			vec_push(&requirements, (struct load_requirement){at, 1, requirement->pos});
	}
	sv->load_requirements = ARENA_MOVE(&m->arena, &requirements, &sv->nload_requirements);
}

/* ---- whether the loads of a file fit together ---- */

static bool has_replicas(const struct model *m, domain_id first, domain_id end)
{
	const struct shards_on *on = model_shards_on(m);

	return on->first[first] != on->first[end];
}

/* Reports a load of domains whose replicas are all on machines inside. */
static void check_entry(struct loader *l, const struct load_entry *entry)
{
	const struct model *m = l->model;
	domain_id first = entry->domain == NO_DOMAIN ? 0 : entry->domain;
	domain_id end = entry->domain == NO_DOMAIN ? m->ndomains : entry->domain + 1, outer = NO_DOMAIN;

	for (domain_id d = first; d < end; d++) {
		if (entry->domain == NO_DOMAIN && m->domains[d].level != entry->level)
			continue;
		if (has_replicas(m, d, d + 1))
			return;
		if (outer == NO_DOMAIN && has_replicas(m, d + 1, m->domains[d].end))
			outer = d;
	}
	if (outer == NO_DOMAIN)
		return;
	const struct load_value *value = entry->load.kind ? &entry->load : &entry->most;
	domain_id machine = outer + 1;
	while (!has_replicas(m, machine, machine + 1))
		machine++;
	struct diag *d = error_at(l, UNKNOWN_WORD, value->pos, MSG_LOAD_NOT_ON_MACHINE,
	                          outer == ROOT ? "root" : shown(l, place_name(m, outer)));
	add_hint(l, d, "set the load of machines: '%s', or the level '%s'",
	         shown(l, place_name(m, machine)), shown(l, level_label(m, m->domains[machine].level)));
}

/* All amounts are of one kind. Percentages of machines fit to each. */
static void check_kinds(struct loader *l)
{
	const struct load_value *first = NULL;

	VEC_EACH(entry, &l->load_entries) {
		const struct load_value *values[] = {&entry->load, &entry->most};

		for (int k = 0; k < 2; k++) {
			if (values[k]->kind == LOAD_UNSET || values[k]->kind == LOAD_SHARE)
				continue;
			first = first ? first : values[k];
			if (values[k]->kind == first->kind)
				continue;
			struct diag *d = error_at(l, UNKNOWN_WORD, values[k]->pos, MSG_LOAD_UNITS_DIFFER,
			                          kind_words[values[k]->kind], kind_words[first->kind]);
			load_error_also(d, first->pos, "the other one");
			add_hint(l, d, "use one unit for all loads");
			return;
		}
	}
}

static void report_missing(struct loader *l, domain_id d, const char *key, const char *why)
{
	const struct model *m = l->model;
	const char *name = shown(l, place_name(m, d));
	struct diag *diag = error_at(l, MISSING_KEY, m->domains[d].pos, MSG_LOAD_INCOMPLETE, name, key,
	                             why);

	add_hint(l, diag, "set it under 'domains', for '%s' or for the level '%s'", name,
	         shown(l, level_label(m, m->domains[d].level)));
}

/* What is known about a machine. */
struct known_load { bool load, most, serves; };

/*
 * Marks the machines that serve clients of a service with everything up. The load of a service that
 * has its own is known.
 */
static void mark_serving(const struct model *m, const struct service *sv, struct known_load *known)
{
	bool one = sv->sem.has_leader && !sv->sem.copies.n;

	for (uint32_t shard = sv->first_shard; sv->load < 0 && shard < sv->first_shard + sv->nshards;
	     shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			uint8_t role = shard_roles(m, shard)[i];

			if (role != ROLE_VOTER && (one || role != ROLE_FOLLOWER))
				continue;
			known[shard_places(m, shard)[i]].serves = true;
			if (one)
				break;
		}
}

/* A machine that has a value, and one that has none. */
struct mixture { domain_id with, without; };

static void add_to_mixture(struct mixture *mix, domain_id d, bool known)
{
	domain_id *which = known ? &mix->with : &mix->without;

	*which = *which == NO_DOMAIN ? d : *which;
}

/* Either all machines of a service have a load and a `max_load`, or none of them. */
static void check_service(struct loader *l, const struct service *sv,
                          const struct known_load *known)
{
	const struct model *m = l->model;
	struct mixture load = {NO_DOMAIN, NO_DOMAIN}, most = {NO_DOMAIN, NO_DOMAIN};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			domain_id d = shard_places(m, shard)[i];

			/* the root stands in for the replicas of a service that has no machine */
			if (d == ROOT || !role_info[shard_roles(m, shard)[i]].holds_live_copy)
				continue;
			add_to_mixture(&most, d, known[d].most);
			if (sv->load < 0 && known[d].serves)
				add_to_mixture(&load, d, known[d].load);
		}
	}
	if (most.without != NO_DOMAIN && (most.with != NO_DOMAIN || sv->load >= 0))
		report_missing(l, most.without, "max_load",
		               most.with != NO_DOMAIN ? ", but other machines of the service have one"
		                                      : ", which the load of a service needs");
	else if (load.without != NO_DOMAIN && load.with != NO_DOMAIN)
		report_missing(l, load.without, "load", ", but other machines of the service have one");
}

/* Finds out which machines have a load and a `max_load`. */
static void find_known_loads(struct loader *l, struct known_load *known)
{
	struct model *m = l->model;

	for (domain_id d = 1; d < m->ndomains; d++) {
		struct attributes a = place_attributes(m, d);
		bool used = has_replicas(m, d, d + 1);

		known[d].most = a.max_load > 0;
		known[d].load = used && (a.load >= 0 || a.load_share >= 0 || m->usual_load >= 0);
		m->knows_load |= known[d].load;
		if (used && a.load >= 0 && !known[d].most)
			report_missing(l, d, "max_load", ", which a load without a percentage needs");
	}
}

static void check_values(struct loader *l)
{
	struct model *m = l->model;
	CLEANUP(free_pointer) struct known_load *known = xcalloc(m->ndomains, sizeof(*known));
	size_t errors = l->errors.count;

	for (size_t i = 0; i < l->load_entries.len; i++)
		if (l->load_entries.at[i].domain != NO_DOMAIN || l->load_entries.at[i].level)
			check_entry(l, &l->load_entries.at[i]);
	check_kinds(l);
	find_known_loads(l, known);
	ARRAY_EACH(sv, m->services, m->nservices)
		mark_serving(m, sv, known);
	for (uint32_t v = 0; v < m->nservices; v++) {
		m->knows_load |= m->services[v].load >= 0;
		if (l->errors.count == errors)
			check_service(l, &m->services[v], known);
	}
}

void check_loads(struct loader *l)
{
	struct model *m = l->model;

	if (l->source->usual_load)
		m->usual_load = *l->source->usual_load;
	if (l->load_entries.len || m->usual_load >= 0)
		check_values(l);
	ARRAY_EACH(sv, m->services, m->nservices) {
		if (sv->nload_requirements && !m->knows_load && !l->errors.count) {
			struct diag *d = error_at(l, MISSING_KEY, sv->load_requirements_pos, MSG_NO_LOADS);
			add_hint(l, d, "set 'load' under 'domains', or use the option --load 60%%");
		}
		set_usual_requirements(m, sv);
	}
}

/*
 * instances - decides whether replicas are copies of a shared volume or the instances above it
 *
 * Aurora has both, and people call both "aurora". Its system names the other in `instances_system`.
 */
#include <string.h>

#include "base/ascii.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"

#define COPIES_IN_REGION 6u /* of a volume */
#define ZONES_OF_VOLUME 3u

struct replica_list { const domain_id *at; size_t n; };

/* Returns the replicas of the current service, which must have a shard. */
static struct replica_list replicas_of(const struct builder *b, const struct service *s)
{
	const size_t first = b->first_replica.at[s->first_shard];

	return (struct replica_list){b->replicas.at + first, b->replicas.len - first};
}

/* Returns whether the file sets how the copies behave, or names the service after them. */
static bool is_about_copies(struct loader *l, const struct service_draft *draft,
                            const struct system *system, const struct system *instances)
{
	const char *name = str_text(l->builder.model->strings, draft->service.name);

	for (int i = SYSTEM_WRITE; i <= SYSTEM_LEADER; i++)
		if (draft->layer.fields[i].text)
			return true;
	ARRAY_EACH(p, instances->assumes, instances->nassumes)
		if (p->service.text && p->system.text && !strcmp(p->system.text, system->name) &&
		    ascii_casestr(name, p->service.text))
			return true;
	return draft->params.len;
}

/* Returns the system of the instances, or NULL if the service can't consist of them. */
static struct system *find_instances_system(struct loader *l, const struct service_draft *draft,
                                            const struct system *system)
{
	const struct src_pos pos = draft->system.text ? draft->system.pos : draft->entry.pos;

	if (!system->instances_system.text || !draft->service.nshards)
		return NULL;
	struct system *instances = find_system(l, system->instances_system.text, pos);
	return instances && !is_about_copies(l, draft, system, instances) ? instances : NULL;
}

/*
 * Returns whether a text has the value of a key `system` or `like`, outside of comments. It is for
 * services that are not read yet.
 */
static bool names_system(const char *text, const char *name)
{
	for (const char *at = text; (at = strstr(at, name)); at++) {
		const char *key = at, *line = at;

		while (key > text && strchr(" \t\"':", key[-1]))
			key--;
		if (!(key - text >= 6 && !memcmp(key - 6, "system", 6)) &&
		    !(key - text >= 4 && !memcmp(key - 4, "like", 4)))
			continue;
		while (line > text && line[-1] != '\n' && line[-1] != '#')
			line--;
		if (line == text || line[-1] == '\n')
			return true;
	}
	return false;
}

static bool are_machines_of_one_region(const struct model *m, struct replica_list replicas)
{
	const unsigned region = level_of_system(m, "region");

	ARRAY_EACH(d, replicas.at, replicas.n)
		if (!is_machine_or_part(m, *d) ||
		    domain_at_level(m, *d, region) != domain_at_level(m, replicas.at[0], region))
			return false;
	return true;
}

struct system *choose_system(struct loader *l, const struct service_draft *draft,
                             struct system *system)
{
	struct system *instances = find_instances_system(l, draft, system);

	if (!instances)
		return system;
	const struct replica_list replicas = replicas_of(&l->builder, &draft->service);
	if (replicas.n >= COPIES_IN_REGION || !are_machines_of_one_region(l->builder.model, replicas))
		return system;
	return !system->pos.line && names_system(l->source->text, instances->name) ? system : instances;
}

/* Returns whether the replicas are in one region, and in too few of its zones to be a volume. */
static bool are_few_zones_of_one_region(const struct model *m, struct replica_list replicas)
{
	const unsigned region = level_of_system(m, "region");

	ARRAY_EACH(d, replicas.at, replicas.n)
		if (m->domains[*d].level != region + 1 ||
		    m->domains[*d].parent != m->domains[replicas.at[0]].parent)
			return false;
	return replicas.n < ZONES_OF_VOLUME;
}

bool lacks_volume(struct loader *l, const struct service_draft *draft, const struct system *named,
                  const struct system *chosen)
{
	const struct model *m = l->builder.model;
	const struct system *instances = find_instances_system(l, draft, named);

	if (!instances || !level_of_system(m, "region") || draft->layer.fields[SYSTEM_DATA_IN].text)
		return false;
	return chosen == instances ||
	       (!names_system(l->source->text, instances->name) &&
	        are_few_zones_of_one_region(m, replicas_of(&l->builder, &draft->service)));
}

bool may_be_instances(struct loader *l, const struct service_draft *draft,
                      const struct system *system)
{
	const struct model *m = l->builder.model;
	const struct replica_list replicas = replicas_of(&l->builder, &draft->service);
	const unsigned region = level_of_system(m, "region");

	if (draft->service.nshards != 1 || replicas.n % COPIES_IN_REGION == 0 ||
	    !find_instances_system(l, draft, system))
		return false;
	ARRAY_EACH(d, replicas.at, replicas.n)
		if (m->domains[*d].level == region && (l->levels_pos.line || has_children(m, *d)))
			return false;
	return true;
}

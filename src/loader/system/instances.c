/*
 * instances - decides whether replicas are copies of a shared volume or the instances above it
 *
 * Aurora has both, and people call both "aurora". Its system names the other in `instances_system`.
 * `replicas_are` states which is meant. Without it, the replicas and the service's name decide.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/text.h"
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

/* Returns the replicas that are in the region of the first one, and before those of any other. */
static struct replica_list replicas_at_home(const struct model *m, struct replica_list all)
{
	const unsigned region = level_of_system(m, "region");
	size_t n = 1;

	while (n < all.n &&
	       domain_at_level(m, all.at[n], region) == domain_at_level(m, all.at[0], region))
		n++;
	return (struct replica_list){all.at, n};
}

static bool are_in_several_regions(const struct model *m, struct replica_list replicas)
{
	return replicas_at_home(m, replicas).n < replicas.n;
}

static struct src_pos system_pos(const struct service_draft *draft)
{
	return draft->system.text ? draft->system.pos : draft->entry.pos;
}

/* Returns `replicas_are` of the service, or else of its system. It decides before parameters do. */
static enum replicas_are stated_replicas(struct loader *l, const struct service_draft *draft,
                                         const struct system *system)
{
	const struct behavior_key *key = &behavior_keys[SYSTEM_REPLICAS_ARE];
	struct scalar stated = draft->layer.fields[SYSTEM_REPLICAS_ARE];

	if (!stated.text || find_parameter(&system->params, key->name))
		stated = system->layer.fields[SYSTEM_REPLICAS_ARE];
	const struct behavior_choice *choice = stated.text ? parse_choice(l, key, stated) : NULL;
	return choice ? (enum replicas_are)choice->value : REPLICAS_ARE_UNSTATED;
}

/* Returns whether the file sets how the copies behave. */
static bool describes_copies(const struct service_draft *draft)
{
	for (int i = SYSTEM_WRITE; i <= SYSTEM_LEADER; i++)
		if (draft->layer.fields[i].text)
			return true;
	return draft->params.len;
}

static bool is_or_is_like(const struct system *system, const char *name)
{
	return !strcmp(system->name, name) || (system->like.text && !strcmp(system->like.text, name));
}

/* Returns the word for the copies, such as "volume", if the service's name has it; or NULL. */
static const char *word_for_copies(struct loader *l, const struct service_draft *draft,
                                   const struct system *system)
{
	const char *name = str_text(l->builder.model->strings, draft->service.name);
	const struct system *instances =
		find_system(l, system->instances_system.text, system_pos(draft));

	if (!instances)
		return NULL;
	ARRAY_EACH(p, instances->assumes, instances->nassumes)
		if (p->service.text && p->system.text && is_or_is_like(system, p->system.text) &&
		    ascii_casestr(name, p->service.text))
			return p->service.text;
	return NULL;
}

/* Returns whether the service has data outside the volume of its first region. */
static bool has_data_elsewhere(const struct loader *l, const struct service *s)
{
	const struct model *m = l->builder.model;
	const struct replica_list replicas = replicas_of(&l->builder, s);
	const unsigned region = level_of_system(m, "region");

	VEC_EACH(backup, &l->backups)
		if (domain_at_level(m, backup->place, region) != domain_at_level(m, *replicas.at, region))
			return true;
	return are_in_several_regions(m, replicas);
}

const char *name_of_instances_system(const struct loader *l, const struct service *s,
                                     const struct system *system)
{
	if (system->global_instances_system.text && has_data_elsewhere(l, s))
		return system->global_instances_system.text;
	return system->instances_system.text;
}

static struct system *instances_system_of(struct loader *l, const struct service_draft *draft,
                                          const struct system *system)
{
	if (!system->instances_system.text || !draft->service.nshards)
		return NULL;
	return find_system(l, name_of_instances_system(l, &draft->service, system), system_pos(draft));
}

/* Returns the system of the instances, or NULL if the service can't consist of them. */
static struct system *find_instances_system(struct loader *l, const struct service_draft *draft,
                                            const struct system *system)
{
	struct system *instances = instances_system_of(l, draft, system);

	if (!instances)
		return NULL;
	const enum replicas_are stated = stated_replicas(l, draft, system);
	if (stated)
		return stated == REPLICAS_ARE_INSTANCES ? instances : NULL;
	if (describes_copies(draft) || word_for_copies(l, draft, system))
		return NULL;
	return instances;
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

/* Returns whether another service of the file has the instances. */
static bool has_own_instances(const struct loader *l, const struct system *system)
{
	return !system->pos.line && names_system(l->source->text, system->instances_system.text);
}

static bool are_machines_of_one_region(const struct model *m, struct replica_list replicas)
{
	const unsigned region = level_of_system(m, "region");

	ARRAY_EACH(d, replicas.at, replicas.n)
		if (!domain_is_machine_or_part(m, *d) ||
		    domain_at_level(m, *d, region) != domain_at_level(m, replicas.at[0], region))
			return false;
	return true;
}

/* Returns whether the topology shows the zones of a volume. Without regions, it is one region. */
static bool shows_zones_of_volume(const struct model *m)
{
	return level_of_system(m, "region") || level_of_system(m, "az") == 1;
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

static bool look_like_global_instances(const struct model *m, struct replica_list replicas)
{
	const domain_id first = replicas.at[0];

	if (domain_is_machine_or_part(m, first))
		return replicas.n < COPIES_IN_REGION;
	if (m->domains[first].level <= level_of_system(m, "region"))
		return is_region_with_zones(m, first);
	return replicas_at_home(m, replicas).n < COPIES_IN_REGION;
}

static bool look_like_instances(const struct model *m, struct replica_list replicas)
{
	if (are_in_several_regions(m, replicas))
		return look_like_global_instances(m, replicas);
	if (replicas.n == 1 && is_region_with_zones(m, replicas.at[0]))
		return true;
	if (shows_zones_of_volume(m) && are_few_zones_of_one_region(m, replicas))
		return true;
	return replicas.n < COPIES_IN_REGION && are_machines_of_one_region(m, replicas);
}

static void report_needless_key(struct loader *l, const struct service_draft *draft,
                                const struct system *system)
{
	const struct scalar stated = draft->layer.fields[SYSTEM_REPLICAS_ARE];

	if (!stated.text || find_parameter(&system->params, "replicas_are"))
		return;
	struct diag *d = error_at(l, CLASHING_KEYS, stated.pos, MSG_ONE_REPLICA_KIND,
	                          shown(l, system->name));
	add_hint(l, d, "remove 'replicas_are'");
}

static bool repeats_default(const struct system *system, const struct parameter *p)
{
	const struct parameter *usual = find_parameter(&system->params, p->name);

	return usual && usual->above.n && p->value.text &&
	       text_is_any_of(usual->value.text, p->value.text);
}

/* In one region, the default for the level of regions doesn't say that the replicas are copies. */
static void drop_default_levels(const struct loader *l, struct service_draft *draft,
                                const struct system *system)
{
	if (system->instances_system.text && draft->service.nshards &&
	    !are_in_several_regions(l->builder.model, replicas_of(&l->builder, &draft->service)))
		VEC_KEEP(p, &draft->params, !repeats_default(system, p));
}

struct system *choose_system(struct loader *l, struct service_draft *draft, struct system *system)
{
	drop_default_levels(l, draft, system);
	struct system *instances = find_instances_system(l, draft, system);

	if (!system->instances_system.text)
		report_needless_key(l, draft, system);
	if (!instances)
		return system;
	if (stated_replicas(l, draft, system))
		return instances;
	if (!look_like_instances(l->builder.model, replicas_of(&l->builder, &draft->service)))
		return system;
	return has_own_instances(l, system) ? system : instances;
}

bool are_global_instances(const struct system *system)
{
	return is_or_is_like(system, "aurora-global-instances");
}

/*
 * The system's quorum lets three or more instances stand for the zones of their volume. Returns
 * whether they can't, because one is smaller than a zone, or shares it with another.
 */
static bool differ_from_zones(const struct model *m, struct replica_list all)
{
	const unsigned region = level_of_system(m, "region");
	const domain_id home = domain_at_level(m, all.at[0], region);
	CLEANUP(table_release) struct table seen = {0};
	uint32_t n = 0;
	bool differ = false;

	ARRAY_EACH(d, all.at, all.n) {
		if (*d == home || domain_at_level(m, *d, region) != home)
			continue;
		differ |= m->domains[*d].parent != home || domain_is_machine_or_part(m, *d) ||
		          table_find_or_add(&seen, *d, n) != n;
		n++;
	}
	return differ && n >= ZONES_OF_VOLUME;
}

void rely_on_volume(struct service_draft *draft, const struct system *system)
{
	struct scalar *fields = draft->layer.fields;

	if (!are_global_instances(system)) {
		fields[SYSTEM_DATA_IN] = (struct scalar){.text = "needs"};
		return;
	}
	if (!fields[SYSTEM_WRITE].text && !system->layer.fields[SYSTEM_WRITE].pos.line)
		fields[SYSTEM_WRITE] = (struct scalar){.text = "1"};
	if (!fields[SYSTEM_READ].text && !system->layer.fields[SYSTEM_READ].pos.line)
		fields[SYSTEM_READ] = (struct scalar){.text = "1"};
}

bool lacks_volume(struct loader *l, const struct service_draft *draft, const struct system *named,
                  const struct system *chosen)
{
	const struct model *m = l->builder.model;
	const struct system *instances = find_instances_system(l, draft, named);

	if (!shows_zones_of_volume(m) || draft->layer.fields[SYSTEM_DATA_IN].text)
		return false;
	if (are_global_instances(chosen))
		return draft->service.nshards &&
		       differ_from_zones(m, replicas_of(&l->builder, &draft->service));
	return chosen == instances &&
	       name_of_instances_system(l, &draft->service, named) == named->instances_system.text;
}

static bool can_be_either(struct loader *l, const struct service_draft *draft)
{
	const struct model *m = l->builder.model;
	const struct replica_list replicas = replicas_of(&l->builder, &draft->service);
	const unsigned region = level_of_system(m, "region");

	if (draft->service.nshards != 1 || replicas.n % COPIES_IN_REGION == 0)
		return false;
	ARRAY_EACH(d, replicas.at, replicas.n)
		if (m->domains[*d].level == region && (l->levels_pos.line || domain_has_children(m, *d)))
			return false;
	return true;
}

bool may_be_instances(struct loader *l, const struct service_draft *draft,
                      const struct system *system)
{
	return find_instances_system(l, draft, system) && can_be_either(l, draft);
}

void note_copies_by_name(struct loader *l, const struct service_draft *draft,
                         const struct system *system)
{
	const struct system *instances = instances_system_of(l, draft, system);
	struct model *m = l->builder.model;

	if (!instances || stated_replicas(l, draft, system) || describes_copies(draft) ||
	    has_own_instances(l, system))
		return;
	const char *word = word_for_copies(l, draft, system);
	const struct replica_list replicas = replicas_of(&l->builder, &draft->service);
	if (!word || !(look_like_instances(m, replicas) || can_be_either(l, draft)))
		return;
	struct unknown d = system_unknown(l, system, (uint32_t)l->services.len, "replicas_are");
	d.interpretation = INTERPRET_STATED;
	d.assumes = arena_printf(&m->arena, "copies of the data, because of '%s' in its name", word);
	d.fix = "write 'replicas_are: copies', or 'replicas_are: instances'";
	d.pos = draft->service.pos;
	vec_push(&l->unknowns, d);
}

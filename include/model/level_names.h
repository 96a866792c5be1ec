/* level_names - finds levels by their names and by synonyms, such as "zone" for "az" */
#ifndef MODEL_LEVEL_NAMES_H
#define MODEL_LEVEL_NAMES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/ids.h"

/* Returns the number of a level from 1, or 0. "shared" and "root" are not levels. */
unsigned level_named(const struct model *m, const char *name, size_t len);
/*
 * Returns "region", "az", "dc", "rack" or "node" for any name that means the same, such as "zone",
 * "Datacenters" or "host". Returns other names as they are.
 */
const char *level_usual_name(const char *name);
/* Returns the name of a level as a sentence has it: "AZ" for az, and "datacenter" for dc. */
const char *level_noun(const char *name);
/*
 * Returns the name that selects the network defaults for a level; 0 is the root. It is
 * level_usual_name(), unless the widest level has an unusual name. That level counts as:
 * - "room" if its name means a part of a datacenter
 * - "node" if its name means a machine, as "member" does in exports
 * - "region" if it contains zones
 * - "dc" if no other level is a region, a zone or a datacenter
 */
const char *level_name_for_network(const struct model *m, uint8_t level);
/*
 * Returns the level that a system refers to, or 0. A level with this name comes first, then one
 * with a synonym: "Datacenters" for "dc".
 */
unsigned level_meant(const struct model *m, const char *name, size_t len);
/* The same, but a level of unknown kind directly above zones is the region. */
unsigned level_of_system(const struct model *m, const char *name);
/* Returns whether a key in a topology announces domains, as "racks" and "children" do. */
bool level_is_heading(const struct model *m, const char *key);
/* Returns whether the name of a level doesn't tell how large its domains are, as with "cell". */
bool level_has_unknown_kind(const struct model *m, unsigned level);

/* The levels whose names mean machines. All are 0 if there is none, and equal in most files. */
struct machine_levels {
	uint8_t host;    /* physical machines */
	uint8_t machine; /* those with an operating system of their own: VMs, or else the hosts */
	uint8_t last;    /* the narrowest one above disks, such as pods or processes */
};

struct machine_levels levels_of_machines(const struct model *m);
/* Returns the level that an item of a list has in a short branch, or 0 if there are no machines. */
unsigned level_of_list_items(const struct model *m);
/* Returns the machine that a disk or a process is in. Returns any other domain as it is. */
domain_id domain_machine(const struct model *m, domain_id d);
/*
 * Returns whether a domain is a machine or inside one. If no level's name means machines, the
 * leaves of the topology count as machines, unless they can be zones.
 */
bool domain_is_machine_or_part(const struct model *m, domain_id d);
/* Returns whether a domain is only a name, while other branches list what is in such domains. */
bool domain_is_bare(const struct model *m, domain_id d);
/* Returns whether a domain is in a machine, or its level has a name for disks. */
bool domain_is_disk(const struct model *m, domain_id d);

/* Returns the level of datacenters, or 0 if there is none, or they are only parts of zones. */
unsigned level_of_own_sites(const struct model *m);
/* Returns the level that means "region", or 0 if there is none. */
static inline unsigned level_of_regions(const struct model *m)
{
	return level_meant(m, "region", sizeof("region") - 1);
}

#endif

/*
 * ids - the numbers that stand for domains, places, levels, services and shards, and their limits.
 *
 * Each is an index into an array of struct model. A place is a domain of the topology (below
 * m->ndomains) or a shared domain (m->ndomains + its index).
 */
#ifndef MODEL_IDS_H
#define MODEL_IDS_H

#include <stdint.h>

#include "base/mem.h"

struct model;
struct semantics;
struct service;

typedef uint32_t domain_id;
typedef uint32_t place_id; /* a topology domain, or ndomains + the index of a shared domain */
typedef VEC(place_id) place_list;

#define ROOT ((domain_id)0)
#define NO_DOMAIN UINT32_MAX
#define NO_SHARD UINT32_MAX
#define NO_SERVICE UINT32_MAX
#define NO_PLACE UINT32_MAX
#define LEVEL_SHARED 255 /* used instead of a level for shared domains */

#define MAX_LEVELS 100          /* limit of the file format */
#define MAX_DOMAINS 1000000u    /* limit of the file format, after expansion */
#define MAX_REPLICAS 50000u     /* in one shard, which numbers them with 16 bits */
#define MAX_STATED_REPLICAS 4096u /* the largest count in a setting such as `floor` */

#endif

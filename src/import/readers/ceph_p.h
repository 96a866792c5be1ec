/*
 * ceph - data of all Ceph exports that were read so far. ceph.c and ceph_monitors.c read them, and
 * ceph_pools.c combines what they contain about a pool.
 */
#ifndef IMPORT_READERS_CEPH_P_H
#define IMPORT_READERS_CEPH_P_H

#include "import/reader_p.h"

struct ceph_pool {
	struct ceph_pool *next;
	uint32_t service;
	/* its CRUSH rule, erasure-code profile, size and min_size, as text; "" if it has none */
	const char *rule, *profile, *size, *min_size;
	const char *barrier; /* type of the buckets that must each have a replica; "0": none */
	uint64_t stripe;     /* for erasure coding: bytes of data in a stripe; 0: unknown */
	uint64_t groups;     /* pg_num; 0: unknown */
};
struct ceph_rule {
	struct ceph_rule *next;
	const char *id, *name;
	struct level_limits spread; /* limits for replicas that follow the rule */
	struct src_pos pos;
	bool unread;  /* has limits that 'spread' can't express */
};
/* An erasure-code profile. `k` is its number of data chunks, as text. */
struct ceph_profile { struct ceph_profile *next; const char *name, *k; };
struct ceph_type { struct ceph_type *next; uint64_t id; const char *name; }; /* type of buckets */
/* a pool that has placement groups, with the least number of replicas that it can have */
struct ceph_seen {
	struct ceph_seen *next;
	uint32_t service, replicas;
	uint64_t groups;
	bool undersized;
};
/* Why a placement group is inactive. */
enum ceph_reason {
	INACTIVE_WAITS,   /* the shard waits for data of an OSD that failed */
	INACTIVE_TOO_FEW, /* too few of its OSDs are up */
	INACTIVE_OTHER,
};
struct ceph_inactive { struct ceph_inactive *next; uint32_t shard; enum ceph_reason reason; };
struct ceph_osd { struct ceph_osd *next; uint64_t number; struct slice address; bool is_up; };
/* A monitor whose host is only known by its name or address. */
struct ceph_monitor {
	struct ceph_monitor *next;
	uint32_t machine;
	const char *name;
	struct slice address, where;
	bool has_spare; /* the quorum survives the loss of one more monitor */
};

struct ceph {
	struct ceph_osd *osds; /* from 'ceph osd dump' */
	struct ceph_monitor *monitors;
	struct ceph_pool *pools;
	struct ceph_rule *rules;
	struct ceph_profile *profiles;
	struct ceph_type *types;
	struct ceph_seen *seen;
	struct ceph_inactive *inactive; /* placement groups that serve nothing */
	const char *sites; /* stretch mode: type of the two sites; NULL: off */
	bool stretched;    /* the monitors report stretch mode */
};

/* Returns the data that all Ceph exports of the inventory share. */
static inline struct ceph *ceph_data(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct ceph));
}
void ceph_read_monitors(struct reader *r);
/* Combines rules, profiles and pools. Call it after each file, because files come in any order. */
void ceph_combine_exports(struct reader *r);
/*
 * Adds the replicas on failed OSDs, which Ceph removes from placement groups. Call it after all
 * exports are read.
 */
void ceph_finish_groups(struct reader *r);

#endif

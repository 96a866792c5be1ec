/*
 * topology - the tree of failure domains, shared domains such as power feeds, and network links.
 *
 * Domains are numbered in pre-order, so the subtree of d is the range [d, m->domains[d].end), and
 * "is b inside a" takes two comparisons. Domain 0 is the virtual root above all levels.
 *
 *   number   0      1    2    3    4    5    6    7
 *            root   us   a    n1   n2   b    n3   eu      us = [1, 7), a = [2, 5), b = [5, 7)
 *
 * A child is always one level below its parent. Where a branch of the file skips a level, each
 * domain below the gap has a hidden parent of its own, which has its name and prints as it does.
 */
#ifndef MODEL_TOPOLOGY_H
#define MODEL_TOPOLOGY_H

#include <stdbool.h>
#include <stdint.h>

#include "base/diag.h"
#include "base/duration.h"
#include "base/intern.h"
#include "model/ids.h"
#include "model/model.h"

/*
 * Failure rates and network properties of a domain. Values that the file doesn't set are negative,
 * DURATION_NONE or AMOUNT_NONE.
 */
struct attributes {
	double down;          /* probability of being down */
	duration mtbf, mttr;  /* mean time between failures, and to repair */
	duration rtt;         /* round-trip time between two domains inside */
	/*
	 * Bandwidth between two domains inside, in bytes per second in each direction, and the price
	 * per GB. Shared domains have neither.
	 */
	double bandwidth, price;
	/* bytes that a machine's disks can hold, and bytes in use; only for topology domains */
	double capacity, used;
	/*
	 * A machine's peak load is either an amount (`load`) or a share of its capacity (`load_share`,
	 * 0.6 for "60%"). `max_load` is that capacity, in the unit that the file uses for all loads.
	 */
	double load, load_share, max_load;
};

extern const struct attributes attributes_unset; /* has no value set */

struct domain_attributes { domain_id domain; struct attributes attributes; };

typedef VEC(domain_id) domain_list;

struct domain {
	str_id name;
	domain_id parent; /* the root is its own parent */
	domain_id end;    /* one past the last descendant */
	uint8_t level;    /* 0 for the root */
	bool has_managed; /* a provider runs a replica here, on none of the machines that are listed */
	bool is_hidden;   /* it fills a level that its only child skips */
	uint8_t evidence; /* what the services say about its level; private to the loader */
	bool is_list_item;      /* the file has it in a list, and not as a key */
	bool has_guessed_level; /* it is such an item in a short branch, and its name tells nothing */
	bool is_occupied;       /* it has a job that the model lacks, such as a group of a table */
	struct src_pos pos;
};

/* A shared domain: domains from any branches of the tree that fail together. */
struct shared {
	str_id name, kind; /* kind is free text, and may be empty */
	domain_id *members; /* in a pair, only the domains that have no second supply */
	uint32_t nmembers;
	place_id partner; /* the other one of a redundant pair, or ROOT */
	/* only in a pair: its members as the file lists them, and the domains that both supply */
	domain_id *listed, *redundant;
	uint32_t nlisted, nredundant;
	/*
	 * `effect: apart`, for a network: its failure separates each member from everything outside
	 * that member, but no domain fails
	 */
	bool apart;
	bool may_be_apart; /* its `kind` is a network device, and it has no `effect` */
	/*
	 * It has no members, and only stands for an external service, so that actions can name the
	 * service.
	 */
	bool is_external;
	uint32_t service; /* with `is_external`: the service that it stands for */
	struct attributes attributes;
	struct src_pos pos;
};

/* Network properties between two domains. Unset values come from `attributes`. */
struct link {
	domain_id a, b;
	duration rtt;
	double bandwidth, price; /* as in struct attributes */
};

/* Returns whether a level is a default one that the topology doesn't have. */
static inline bool level_is_unused(const struct model *m, uint32_t level)
{
	return level != LEVEL_SHARED && m->default_levels && !m->level_count[level];
}
/*
 * Returns the ancestor of d at that level, or d itself. Returns NO_DOMAIN if d is above the level.
 */
domain_id domain_at_level(const struct model *m, domain_id d, unsigned level);
/* Returns the lowest level that has domains: without 'levels', it need not be the last one. */
uint8_t model_lowest_level(const struct model *m);
static inline bool domain_has_children(const struct model *m, domain_id d)
{
	return m->domains[d].end > d + 1;
}
static inline bool place_is_hidden(const struct model *m, place_id p)
{
	return p < m->ndomains && m->domains[p].is_hidden;
}
/* Returns the domain that a hidden one stands for, and any other place itself. */
static inline place_id place_written(const struct model *m, place_id p)
{
	while (place_is_hidden(m, p))
		p++;
	return p;
}
/* Returns the parent that a domain has in the file. */
static inline domain_id domain_written_parent(const struct model *m, domain_id d)
{
	do
		d = m->domains[d].parent;
	while (m->domains[d].is_hidden);
	return d;
}
/* Returns the number of names in the path of a domain. */
unsigned domain_written_depth(const struct model *m, domain_id d);
/* Returns the number of domains at a level, without hidden ones. */
uint32_t level_count_written(const struct model *m, unsigned level);
/* Returns whether a domain is down once all of its children are. */
static inline bool domain_goes_down_with_children(const struct model *m, domain_id d)
{
	return domain_has_children(m, d) && !m->domains[d].has_managed;
}
/* Returns whether `inner` is `outer` or inside it. */
static inline bool domain_contains(const struct model *m, domain_id outer, domain_id inner)
{
	return inner >= outer && inner < m->domains[outer].end;
}
/* Returns the attributes of a place. Unset ones of a topology domain come from its level. */
struct attributes place_attributes(const struct model *m, place_id p);
/* Returns whether a place is the shared domain that stands for an external service. */
static inline bool place_is_external(const struct model *m, place_id p)
{
	return p >= m->ndomains && m->shared[p - m->ndomains].is_external;
}

/* Returns whether a place is a shared domain whose failure only disconnects its members. */
static inline bool place_is_network(const struct model *m, place_id p)
{
	return p >= m->ndomains && m->shared[p - m->ndomains].apart;
}
/* Returns whether any shared domain is such a network. */
bool model_has_networks(const struct model *m);
/* Returns whether there are shared domains besides those that stand for external services. */
bool model_has_own_shared_domains(const struct model *m);
/*
 * Returns the *ret_n members of a shared domain. For a topology domain, returns the pointer `p`
 * itself as a list of one.
 */
const domain_id *place_domains(const struct model *m, const place_id *p, uint32_t *ret_n);
/* Returns whether p is d, an ancestor of d, or a shared domain with such a member. */
bool place_covers(const struct model *m, place_id p, domain_id d);
/* Returns whether a place has all that is inside a domain, which then fails with it. */
bool place_covers_all_leaves(const struct model *m, place_id p, domain_id d);

/*
 * Returns the other shared domain of a redundant pair, or ROOT. `p` can be any place or NO_PLACE.
 */
static inline place_id place_partner(const struct model *m, place_id p)
{
	return p < m->ndomains || p == NO_PLACE ? ROOT : m->shared[p - m->ndomains].partner;
}
/* These two are like the ones above, but include what the partner of `p` supplies as well. */
const domain_id *place_listed_domains(const struct model *m, const place_id *p, uint32_t *ret_n);
bool place_supplies(const struct model *m, place_id p, domain_id d);

/* Returns a position in the file that has the topology. */
static inline struct src_pos model_topology_pos(const struct model *m)
{
	return m->domains[m->ndomains - 1].pos;
}

#endif

/* redis_check - parses the output of 'redis-cli --cluster check' */
#ifndef IMPORT_READERS_REDIS_CHECK_P_H
#define IMPORT_READERS_REDIS_CHECK_P_H

#include "import/reader_p.h"

/* A node in the terms of CLUSTER NODES. If it is down, its address can be empty, or be its ID. */
struct checked_node {
	struct slice id, address, flags, master, where;
	struct slice slots; /* the first range */
	uint64_t nslots;
};
typedef VEC(struct checked_node) checked_nodes;

/* Recognizes "M: ID ADDRESS" and "S: ID ADDRESS". */
bool is_checked_node_line(struct slice line);
/* Adds the nodes of the first check in `rest`, and removes it. Returns false if there is none. */
bool take_cluster_check(struct reader *r, struct slice *rest, checked_nodes *ret);

#endif

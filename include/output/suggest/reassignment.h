/* reassignment - replica moves as a plan for Kafka. */
#ifndef OUTPUT_SUGGEST_REASSIGNMENT_H
#define OUTPUT_SUGGEST_REASSIGNMENT_H

#include <stdio.h>

#include "loader/rewrite/rewrite.h"

typedef VEC(struct unwritten_moves) unwritten_list;
/*
 * Writes a plan for kafka-reassign-partitions, which lists all replicas of the changed partitions
 * in order. Shards must be named TOPIC-PARTITION, and domains must end with the broker id. Adds all
 * other shards to `ret_left`.
 */
void reassignment_print_members(FILE *out, const struct model *m, const changed_shards *changed,
                                unwritten_list *ret_left);
/* Like reassignment_print_members(), for a list of moves. */
void reassignment_print_moves(FILE *out, const struct model *m, const struct replica_move *moves,
                              size_t nmoves, unwritten_list *ret_left);

#endif

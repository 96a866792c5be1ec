/* host_lookups - resolves hosts that the user and the cluster call by different names */
#ifndef CMD_CAN_HOST_LOOKUPS_P_H
#define CMD_CAN_HOST_LOOKUPS_P_H

#include "live/connection.h"

/* Adds each address in --connect. Those in a list with commas are added one by one. */
void list_named_servers(struct connection *c, word_list *ret);
/*
 * Resolves the named servers that the finished inventory doesn't know, and sets `ret->lookups`. A
 * failed lookup isn't reported.
 */
void look_up_unknown_hosts(struct connection *c, struct inventory *inv, struct live_outputs *ret);

#endif

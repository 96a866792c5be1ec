/* host_lookups - resolves the hosts that the user named, if the cluster calls them otherwise */
#ifndef LIVE_CAN_HOST_LOOKUPS_P_H
#define LIVE_CAN_HOST_LOOKUPS_P_H

#include "live/connection.h"

/* Adds each address in --connect. Those in a list with commas are added one by one. */
void list_named_servers(struct connection *c, word_list *ret);
/* Sets `lookups` for the servers that a finished import doesn't know. A failure isn't reported. */
void look_up_unknown_hosts(struct connection *c, struct inventory *inv, struct live_outputs *ret);

#endif

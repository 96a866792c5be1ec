/* left_out_services - says which services a result leaves out */
#ifndef OUTPUT_STREAMS_LEFT_OUT_SERVICES_H
#define OUTPUT_STREAMS_LEFT_OUT_SERVICES_H

#include "model/ids.h"

/*
 * Prints a note about services that a command leaves out, because the system chooses the machines
 * of each shard (struct copies). `service` is the only one that the command is for, or NO_SERVICE.
 */
void left_out_services_note(const struct model *m, uint32_t service);

#endif

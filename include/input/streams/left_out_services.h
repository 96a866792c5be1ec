/* left_out_services - says which services a result leaves out */
#ifndef INPUT_STREAMS_LEFT_OUT_SERVICES_H
#define INPUT_STREAMS_LEFT_OUT_SERVICES_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Prints a note that services with `replication_factor` are left out, because their system chooses
 * the machines of each shard. `among`, [nservices], limits this to some services, or is NULL.
 */
void left_out_services_note(const struct model *m, const bool *among);

#endif

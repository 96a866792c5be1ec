/* system_summary - the comments at the top of a system */
#ifndef CMD_SYSTEMS_SYSTEM_SUMMARY_P_H
#define CMD_SYSTEMS_SYSTEM_SUMMARY_P_H

#include <stdio.h>

#include "systems/catalog.h"

/* Prints how the system replicates with its defaults, and the keys to set, as YAML comments. */
void print_system_summary(FILE *out, const struct embedded *system);

#endif

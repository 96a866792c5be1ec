/* watch_command - what `watch` and `connect` do instead of opening the explorer */
#ifndef CMD_WATCH_WATCH_COMMAND_P_H
#define CMD_WATCH_WATCH_COMMAND_P_H

#include "cmd/watch/watch_cluster.h"

/* A watch_handler: runs `import` for --output, or else `check`. */
int watch_command_once(const struct input_request *in, const struct watch_options *set);

#endif

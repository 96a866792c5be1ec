/* live_input - what an import must know when its exports come from a running cluster */
#ifndef INPUT_POLL_LIVE_INPUT_H
#define INPUT_POLL_LIVE_INPUT_H

#include "base/shell_words.h"
#include "import/inventory/inventory.h"

struct known_members;
struct live_outputs;

/* The commands whose outputs are missing, partial or old. Each becomes an unknown of the import. */
struct failed_commands { VEC(struct failed_command) all; };

/* All pointers are borrowed. They are NULL for ordinary files. */
struct live_input {
	const char *outputs_directory;                 /* has the outputs; messages omit it */
	const struct failed_commands *failed_commands; /* set together with the directory */
	const word_list *contacts;                     /* the servers that the user named */
	struct live_outputs *outputs;                  /* what the members replied to `can` */
	struct known_members *known;                   /* members that earlier imports had */
};

#endif

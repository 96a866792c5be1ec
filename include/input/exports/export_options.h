/* export_options - what the user says about how to read exports */
#ifndef INPUT_EXPORTS_EXPORT_OPTIONS_H
#define INPUT_EXPORTS_EXPORT_OPTIONS_H

#include "base/shell_words.h"

struct export_options {
	word_list topologies;   /* --topology: files with the locations of machines */
	word_list from;         /* formats: "KIND" for all files, or "FILE=KIND" for one */
	word_list level_keys;   /* --level: "NAME=KEY", the widest level first */
	word_list only, except; /* globs that select shards by name */
	const char *survive;    /* level of the default requirement, "none", or NULL to choose it */
};

#endif

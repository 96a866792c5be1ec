/*
 * import_files - runs `import`: writes a placement file for exports or manifests
 *
 * input/exports creates the text. This directory reads the user's files, writes the result as
 * struct import_files_options says, and prints the summary and the help of --how.
 *
 * No placement is written if an export has an error, and no file is replaced without --force.
 */
#ifndef INPUT_IMPORT_IMPORT_FILES_H
#define INPUT_IMPORT_IMPORT_FILES_H

#include <stdbool.h>

#include "input/request.h"

/* The options of `import` besides struct export_options. A text is NULL if it isn't set. */
struct import_files_options {
	const char *how;     /* a kind for import_help_print_how, which replaces the import */
	const char *service; /* name of the service, if the exports suggest none */
	const char *per;     /* create a service for each of these, such as "topic" */
	bool as_of_now;      /* import out-of-sync replicas as learners */
	bool proposed;       /* use the proposed placement of a reassignment plan */
	bool refer;          /* refer to the exports instead of copying their contents */
	const char *output;  /* path of the placement; without it, standard output */
	bool force;          /* replace that file if it exists */
	bool strict;         /* notes and warnings cause exit status 1 */
};

/* Imports the files in `in->words` and --topology. Returns the exit status. */
int import_files_run(const struct input_request *in, const struct import_files_options *set);

#endif

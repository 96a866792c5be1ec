/* export_commands - which server an output is from, by the commands that print it */
#ifndef IMPORT_EXPORT_COMMANDS_P_H
#define IMPORT_EXPORT_COMMANDS_P_H

#include "import/reader_p.h"

/*
 * Returns the server in a file name that follows --how, such as "n3" for "postgres-n3.txt", and
 * sets *ret_kind to the output's kind. Returns an empty slice for other names.
 */
struct slice server_of_output(const char *path, const struct kind **ret_kind);
/* The same for an output whose kind is known. */
struct slice server_of_kind_output(const char *path, const struct kind *kind);

#endif

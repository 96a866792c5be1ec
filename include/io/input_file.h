/*
 * input_file - reads the files that a command line names
 *
 * Standard input, FIFOs and pipes such as <(COMMAND) can be read only once, but commands read some
 * files again, for example after detecting their format. These functions keep the text of a pipe
 * that is needed again. Commands use them instead of source_read.
 */
#ifndef IO_INPUT_FILE_H
#define IO_INPUT_FILE_H

#include <sys/stat.h>

#include "yaml/source.h"

/* Returns whether a path leads to a file of this type, such as S_IFREG. */
bool input_file_has_type(const char *path, mode_t type);

/*
 * Returns whether a file can be read only once: it is "-", or exists and is neither a regular file
 * nor a directory.
 */
bool input_file_is_pipe(const char *path);
/*
 * Like source_read, but uses the kept text of a pipe that was read before. That text moves to
 * `ret`, so another read needs input_file_return() first.
 */
bool input_file_read(struct source *ret, const char *path, const char **ret_why);
/*
 * Releases a file that will be read again, and keeps the text of a pipe for that. Zeroes `file`,
 * and borrows `path` until then.
 */
void input_file_return(struct source *file, const char *path);
/* Like input_file_read, for a file that applies to several placements and is read for each. */
bool input_file_read_shared(struct source *ret, const char *path, const char **ret_why);

/* Returns whether a file can be read and passes a test. A pipe can be read again afterward. */
bool input_file_passes(const char *path, bool (*test)(const struct source *));

#endif

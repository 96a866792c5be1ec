/* output_file - replaces output files atomically */
#ifndef IO_OUTPUT_FILE_H
#define IO_OUTPUT_FILE_H

#include <stdio.h>
#include <sys/types.h>

#include "base/strbuf.h"

/*
 * An output file that is replaced atomically: the old content stays until the new one is complete.
 * If it can't be replaced, for example because it is mounted into a container, it is overwritten at
 * the end.
 *
 *	struct output_file w;
 *	bool ok = output_file_begin(&w, "report.json");
 *	if (ok)
 *		fputs(text, w.out);
 *	ok = ok && output_file_end(&w);
 */

struct output_file {
	FILE *out;
	/* private: the final path without links; NULL for a pipe or device, written directly */
	char *path;
};

/* A value of errno: the file is one that the program has read. */
#define ERROR_IS_INPUT (-1)
/* Records a file that was read, so that no output replaces it under any of its names. */
void output_file_protect_input(const char *path);
/*
 * Lets the output replace one input file, because it is the new version of that file. Only the last
 * call counts.
 */
void output_file_allow_update(const char *path);

/* Returns false with errno if the file can't be written. Don't call output_file_end then. */
bool output_file_begin(struct output_file *w, const char *path);
/*
 * Replaces the file, and closes `out` in any case. Returns false with errno, or with errno 0 if the
 * reason is unknown.
 */
bool output_file_end(struct output_file *w);
/* Creates a file. Returns false with errno if that fails, or if it exists, even as a link. */
bool output_file_write_new(const char *path, const struct strbuf *text);

/*
 * Returns the errno of an earlier write that failed, or 0 if it can't be found out. stdio only
 * remembers that there was an error.
 */
int output_file_write_error(FILE *file);

#endif

/* patch - replica moves as the changed file, or as a patch. */
#ifndef OUTPUT_SUGGEST_PATCH_H
#define OUTPUT_SUGGEST_PATCH_H

#include <stdio.h>

#include "loader/rewrite/rewrite.h"

/* Writes the complete main file with the changes in `r`. */
void patch_print_yaml(FILE *out, const struct source *source, const struct rewritten *r);
/*
 * Writes a unified diff of all changed files, for `git apply` or `patch -p1`. Returns the directory
 * to apply it in, for the caller to free: NULL for the working directory, or if that doesn't
 * contain all of the files, the innermost one that does, as a path without links.
 */
char *patch_print_moves(FILE *out, const struct source *source, const struct rewritten *r);
/* Writes only the hunks of one file, whose old text is `s`. */
void patch_print_file_hunks(FILE *out, const struct source *s, const struct rewritten_file *f);

#endif

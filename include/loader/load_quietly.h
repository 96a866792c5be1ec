/* load_quietly - loads a model without reporting errors */
#ifndef LOADER_LOAD_QUIETLY_H
#define LOADER_LOAD_QUIETLY_H

#include "model/ids.h"
#include "yaml/source.h"

/*
 * Loads a model for its names only and reports nothing. Returns NULL if `path` isn't a regular file
 * or can't be loaded. With `only_places`, the model may have only levels, domains and shared
 * domains. Other sections are then skipped if possible, so that their size and errors don't matter.
 */
struct model *load_names(const char *path, bool only_places);

/*
 * These load a source or a text, and report nothing. They return NULL if it is invalid. The caller
 * frees the model.
 */
struct model *load_quietly(struct source *source);
struct model *load_text_quietly(const char *text, size_t len);

#endif

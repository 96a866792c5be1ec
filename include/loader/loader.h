/*
 * loader - loads YAML files into a model, with a position for each error
 */
#ifndef LOADER_LOADER_H
#define LOADER_LOADER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/diag.h"
#include "model/ids.h"
#include "yaml/source.h"

enum load_result {
	LOAD_OK,      /* a model was created; there can be warnings */
	LOAD_FAILED,  /* errors were reported, and there is no model */
	/* YAML without the key `faultline`; nothing was reported, and there is no model */
	LOAD_FOREIGN,
};

/*
 * Loads a source and the files that it includes. The caller owns *ret_model. The caller also
 * decides whether LOAD_FOREIGN is an error.
 */
enum load_result load_model(struct source *source, struct diag_list *diags,
                            struct model **ret_model);

/* ---- file_detection.c ---- */

/*
 * Returns whether a text may be a placement file, without parsing it. It returns false for other
 * YAML and for templates that aren't valid YAML. If uncertain, it returns true.
 */
bool load_is_placement_file(const struct source *source);

/* ---- foreign.c ---- */

/* Returns whether a text is an export of another system that `import` supports. */
bool load_is_export(const struct source *source);

/* Reports that a file isn't a placement file, with a guess at what it is and a hint. */
void load_report_foreign_file(const struct source *source, struct diag_list *diags);

#endif

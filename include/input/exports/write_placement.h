/* write_placement - writes an imported inventory as a placement file, or as JSON */
#ifndef INPUT_EXPORTS_WRITE_PLACEMENT_H
#define INPUT_EXPORTS_WRITE_PLACEMENT_H

#include <stdio.h>

#include "import/exports.h"
#include "import/inventory/inventory.h"
#include "input/exports/from_exports.h"

/* Exports that the new file refers to with `from`, instead of containing their data. */
struct referred_exports {
	const char *const *files; /* relative to the directory of the file */
	size_t nfiles;
	const char *kind;         /* format of all exports, or NULL */
};

/*
 * Writes a finished inventory as a placement file, whose first line quotes `command`. With `refer`,
 * the file refers to the exports; if it is NULL, the file contains all data.
 */
void inventory_yaml(FILE *out, const struct inventory *inv, const char *command, const char *title,
                    const struct referred_exports *refer);

/* What an import read and wrote, for its JSON report. */
struct import_account {
	/*
	 * command: "faultline import" with the file names and the options that affect the result.
	 * output: the file that was written, or NULL.
	 */
	const char *command, *output;
	/* the placement's text if no file was written; NULL after errors */
	const char *placement;
	const struct export *exports;  /* after inventory_read */
	size_t nexports;
	const struct source *source;   /* all exports, for the positions of findings */
};
/* Writes the report of `faultline import` as JSON. */
void import_json(FILE *out, const struct inventory *inv, const struct import_account *account);

/* Adds a title for the placement, such as "Kafka, from topics.txt and brokers.txt". */
void sb_add_exports_title(struct strbuf *sb, const struct exports *e);
/* Returns the placement as text, which the caller frees. */
char *exports_placement_text(struct exports *e, size_t *ret_len);

#endif

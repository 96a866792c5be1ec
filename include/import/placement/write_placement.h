/* write_placement - writes an imported inventory as a placement file, or as JSON */
#ifndef IMPORT_PLACEMENT_WRITE_PLACEMENT_H
#define IMPORT_PLACEMENT_WRITE_PLACEMENT_H

#include <stdio.h>

#include "import/exports.h"
#include "import/inventory/inventory.h"
#include "import/placement/from_exports.h"

/* Exports that the new file refers to with `from`, instead of containing their data. */
struct referred_exports {
	const char *const *files; /* relative to the directory of the file */
	size_t nfiles;
	const char *kind;         /* format of all exports, or NULL */
};

/* Writes the file. `command` created it, for the first line. `refer`: NULL to write all data. */
void inventory_yaml(FILE *out, const struct inventory *inv, const char *command, const char *title,
                    const struct referred_exports *refer);

/* the result of an import */
struct import_account {
	const char *command, *output;  /* output: the file that was written, or NULL */
	const char *placement;         /* its text if no file was written; NULL after errors */
	const struct export *exports;  /* after inventory_read */
	size_t nexports;
	const struct source *source;   /* all exports, for the positions of findings */
};
void import_json(FILE *out, const struct inventory *inv, const struct import_account *account);

/* Adds a title for the placement, such as "Kafka, from topics.txt and brokers.txt". */
void sb_add_exports_title(struct strbuf *sb, const struct exports *e);
/* Returns the placement as text, which the caller frees. */
char *exports_placement_text(struct exports *e, size_t *ret_len);

#endif

/*
 * from_exports - makes a placement of the output of a system's own tools. `import` writes it to a
 * file, and other commands use it directly.
 *
 * struct exports is an import in progress. The result is always the text of a placement file
 * (write_placement.h), which is loaded like any other. struct imported (imported.h) keeps what the
 * text can't hold, such as positions in the exports.
 *
 *	struct exports e;
 *	exports_begin(&e, &options);
 *	for each file: exports_read(&e, &source, path, false);
 *	if (exports_combine(&e, false))
 *		inventory_yaml(out, &e.inv, ...);
 *	exports_end(&e);
 */
#ifndef INPUT_EXPORTS_FROM_EXPORTS_H
#define INPUT_EXPORTS_FROM_EXPORTS_H

#include "base/diag.h"
#include "base/mem.h"
#include "base/shell_words.h"
#include "base/strbuf.h"
#include "import/exports.h"
#include "input/exports/imported.h"
#include "yaml/source.h"

struct exports {
	/* Options that the caller sets after exports_begin(), like those in `inv.options`. */
	const char *const *formats; /* "KIND" for all files, or "FILE=KIND" for one */
	size_t nformats;
	const char *survive;   /* level of the default requirement, "none", or NULL to choose it */
	bool allows_no_shards; /* a placement without shards isn't an error */

	struct source source;    /* owns the exports as its additional files, numbered from 1 */
	struct diag_list diags;  /* findings about the exports */
	const char *wrong_level; /* error message if `survive` isn't a level, or NULL */
	struct inventory inv;
	VEC(struct export) files;
	VEC(const struct source *) settings; /* output of `faultline explain FILE --commands` */
	struct strbuf title;
	word_list systems; /* the distinct products of the exports */
};

/* Begins an import. The caller needn't set `options->yaml`. `e` must not move afterward. */
void exports_begin(struct exports *e, const struct import_options *options);
/*
 * Reads an export and takes ownership of `file`. `topology`: use only the locations of machines.
 * Returns NULL if there are too many files. If the format is unknown, the `title` of the result is
 * NULL. The result is valid until the next export is read.
 */
const struct export *exports_read(struct exports *e, struct source *file, const char *path,
                                  bool topology);
/*
 * Combines the exports and adds the default requirement. `refers`: the new file will refer to the
 * exports. Returns false if there are errors in `diags`, or in `wrong_level`.
 */
bool exports_combine(struct exports *e, bool refers);
void exports_end(struct exports *e);

/*
 * Adds an argument to an `import` command line: `option`, such as " --from" or "", then a space,
 * and `word` quoted for a shell.
 */
void sb_add_import_word(struct strbuf *sb, const char *option, const char *word);

/*
 * If a file is the output of commands that show settings, takes ownership of it and returns true.
 */
bool exports_take_output(struct exports *e, struct source *file);

/*
 * Creates a placement in memory, with the exports as its additional files. Ends `e`. If the import
 * fails, the text is empty, `ret_imported` has the errors, and the result is false.
 */
bool exports_to_placement(struct exports *e, struct source *ret, struct imported *ret_imported);

#endif

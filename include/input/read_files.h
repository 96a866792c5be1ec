/*
 * read_files - reads the files of one placement, and imports them if they are exports or manifests
 */
#ifndef INPUT_READ_FILES_H
#define INPUT_READ_FILES_H

#include "input/exports/from_exports.h"
#include "input/exports/imported.h"
#include "input/request.h"
#include "loader/loader.h"

/* The files of a placement, or the exports of a cluster. "-" is standard input. */
struct files {
	const char *const *paths;
	size_t n;
};

/* A file that can't be read, for the caller to report. */
struct read_error { const char *path, *why; };

/* Reads a file, or a pipe that was read before. Returns false with the reason in `ret_error`. */
bool files_read_one(const struct input_request *in, const char *path, struct source *ret,
                    struct read_error *ret_error);
/* Calls exports_begin with the request's export options and what it knows of a live cluster. */
void files_begin_exports(struct exports *e, const struct input_request *in);
/*
 * Returns the exit status of an import: EXIT_OK, or EXIT_FINDINGS unless `ok`. If `wrong_level` has
 * an error about --survive, prints it and returns EXIT_USAGE.
 */
int files_import_status(bool ok, const char *wrong_level);

/*
 * Reads a placement file, or imports exports: see exports_to_placement. `ret` must not move until
 * it is loaded. The caller releases `ret` and `ret_imported` in any case. Returns EXIT_OK,
 * EXIT_FINDINGS if the import fails, EXIT_IO with `ret_error`, or EXIT_USAGE after a message.
 */
int files_read(const struct input_request *in, const struct files *files, struct source *ret,
               struct imported *ret_imported, struct read_error *ret_error);
/* As files_read, for at least one export that was read already. Takes ownership of `sources`. */
int files_import_sources(const struct input_request *in, struct source *sources, size_t n,
                         struct source *ret, struct imported *ret_imported);
/* Prints a note if --topology was given although the files are not exports. */
void files_note_unused_topology(const struct input_request *in, const struct source *source,
                                const struct imported *imported);
/*
 * Loads the model from the result of files_read. For an import, also adds its findings to `diags`,
 * and makes positions refer to the exports instead of the generated text.
 */
enum load_result files_load(struct source *source, const struct imported *imported,
                            struct diag_list *diags, struct model **ret_model);

/* Returns the files and --topology as words of a command line, for commands in messages. */
const char *files_to_shell_words(const struct input_request *in, const struct files *files,
                                 struct arena *a);

#endif

/* files - the files that are loaded together: the main file, included files and exports */
#ifndef LOADER_FILES_P_H
#define LOADER_FILES_P_H

#include "loader/mappings_p.h"
#include "loader/records_p.h"

/* One of the files that are loaded together. */
struct file {
	const struct source *source;
	struct events events;
	struct tape_range sections[NSECTIONS];
	struct src_pos seen[MAX_FIELDS]; /* position of each top-level key */

	bool read;        /* it has been read completely */
	bool appended;    /* has a second header: see read_appended_header() */
	bool block;       /* the top level is in block style, so each key starts a line */
	bool at_services; /* `events` is at the services, which aren't in `sections` */
};

/* ---- loader.c ---- */

/* Adds the errors that a file without the key `faultline` would have with it. */
void report_errors_besides_version(struct source *source, struct diag_list *diags);

/* ---- key_search.c ---- */

#define MANIFEST_KEY "apiVersion"

/* Returns the first value of a key in YAML, or NULL. With `top`, it must not be indented. */
const char *find_key_value_in_yaml(const struct source *s, const char *key, bool top,
                                   size_t *ret_len);
/* Does the same for YAML and JSON. */
const char *find_key_value(const struct source *s, const char *key, bool top, size_t *ret_len);
/* Returns whether the file has a key of placement files, or one that people expect there. */
bool may_become_ours(const struct source *s);
/* Returns whether neither the name nor the keys of a file say that it is meant as YAML of ours. */
bool is_other_text(const struct source *source);

/* ---- included_files.c: finds included files and exports ---- */

/*
 * Returns the file that `parent` names with the path `written`: in `include`, or with `export` in
 * `from`. A new file is read and added to l->source. If that fails, reports an error and returns
 * NULL.
 *
 * The export and `parent` may be untrusted, so the export must be in the directory of `parent` or
 * below it.
 */
const struct source *find_file(struct loader *l, const struct source *parent,
                               struct scalar written, bool export);
void include_root_free(struct include_root *root); /* `root` can be NULL */

/* ---- file_detection.c ---- */

/* Returns the line with "faultline: 1", even if it is mistyped, or 0. */
uint32_t find_version_line(const struct source *source);

#endif

/* inputs - collects the files to check from the files and directories of a command line */
#ifndef INPUT_INPUTS_H
#define INPUT_INPUTS_H

#include <sys/types.h>

#include "base/table.h"
#include "input/request.h"
#include "yaml/source.h"

struct input {
	const char *path; /* "-" for standard input */
	bool named_by_user;     /* not found in a directory */
	bool is_included;       /* by another input, so it needn't be valid alone */
	bool is_covered;        /* that input has the same settings, so its check says everything */
	/* with `inode`, identifies the file; 0 for standard input and missing files */
	dev_t device;
	ino_t inode;
	word_list more;   /* other exports of the same cluster */
	word_list settings; /* for a placement file: output of `faultline explain FILE --commands` */
};

struct inputs {
	struct arena arena;
	VEC(struct input) all; /* without duplicates */
	struct table seen;     /* index in `all`, by device and inode */
	size_t found;          /* number of files in directories, with duplicates */
	bool ignores_errors;   /* set by the caller: a directory that can't be read is left out */
	/* what the search of directories has left out */
	word_list other_files; /* named like exports or JSON */
	word_list hidden;      /* YAML files and directories, except for git's own */
	word_list outside_links, linked_directories;
	word_list empty_directories; /* the named ones without any YAML file */
};

/*
 * Adds a file, or all *.yaml and *.yml files in a directory and its subdirectories, sorted. Skips
 * hidden files, links to directories, FIFOs, devices, and links that leave the repository, or
 * without one the directory. Returns an exit status, after a message if there was an error.
 */
int inputs_add(struct inputs *in, const char *word);
/* Prints a note for each link to the outside, and for each named directory without YAML files. */
void inputs_note_skipped(struct inputs *in);
/*
 * Combines the exports named by the user into one input, because they describe one cluster. It
 * takes the place of the first one.
 */
void inputs_join_exports(struct inputs *in);
/* Returns the input that is the same file as `path`, or NULL. */
struct input *inputs_find(const struct inputs *in, const char *path);
void inputs_release(struct inputs *in);

#endif

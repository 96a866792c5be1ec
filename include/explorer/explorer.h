/*
 * explorer - runs the explorer on files, a lesson or a saved session
 *
 * `ui` turns events into cells, and `term` shows them, but neither touches a file. This directory
 * connects them to the rest: it loads and reloads files, saves edits and pictures, and opens saved
 * sessions. A run is a struct explorer_session, and the file that it shows is a struct
 * explorer_model (both in explorer_model_p.h).
 *
 * Invariants:
 * 1. A reload or an edit creates a new explorer_model. If that fails, the old one stays.
 * 2. A file is replaced only if it still has the text that the explorer read or wrote last.
 * 3. Only explorer.c calls `term`. With NOTUI, it reports that the build has no explorer.
 */
#ifndef EXPLORER_EXPLORER_H
#define EXPLORER_EXPLORER_H

#include "input/command_input.h"
#include "input/request.h"

/* The options of commands that open the explorer. A text is NULL if its option isn't set. */
struct explorer_options {
	bool ascii, no_mouse;
	bool plain;            /* line mode, for screen readers */
	bool present;          /* start in presentation mode */
	int theme;             /* 1 + enum theme_choice, or 0 for the theme in config.yaml */
	const char *projector; /* path of a second terminal for the slides */
	const char *journal;   /* path of the journal */
	bool no_journal;       /* don't save the session */
	const char *every;     /* how often to look for changed files, such as "5s" */
};

struct import_poller;
/*
 * Opens the explorer with a placement file or exports, or with the built-in example. The first step
 * kills what was down. `poller` keeps the files up to date, or is NULL. After a reload, the user's
 * steps are kept if possible. Returns an exit status.
 */
int explorer_run_files(const struct input_request *in, const struct explorer_options *set,
                       const struct files *files, struct import_poller *poller);
/*
 * Opens the lesson in `s`, or with --after the explorer with its placement. Releases `s`, and
 * returns an exit status.
 */
int explorer_run_lesson(const struct input_request *in, const struct explorer_options *set,
                        struct command_input *s);
/*
 * Returns EXIT_OK if the explorer can be opened. Otherwise says why not, recommends the command
 * `instead` with the words of the command line, or with `otherwise` if there are none, and returns
 * another status.
 */
int explorer_require_terminal(const struct input_request *in, const char *instead,
                              const char *otherwise);
/* Opens the saved session whose number or name is the first word. Returns an exit status. */
int explorer_replay(const struct input_request *in, const struct explorer_options *set);

#endif

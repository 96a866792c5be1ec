/* explorer_model - the explored file, with its state and its ui */
#ifndef EXPLORER_EXPLORER_MODEL_P_H
#define EXPLORER_EXPLORER_MODEL_P_H

#include "explorer/explorer.h"
#include "explorer/user_preferences.h"
#include "input/command_input.h"
#include "input/read_files.h"
#include "session/session_recorder.h"
#include "sql/journal/journal.h"
#include "ui/ui.h"

/* The explored file, its state and its ui. */
struct explorer_model {
	struct command_input subject;
	struct saved_file file;   /* the strings belong to `subject` and its arena */
	struct session_recorder *recorder;   /* NULL if the session isn't saved */
	/* the ui's callbacks to save and name this session, and list saved ones; needs `recorder` */
	struct ui_journal journal;
	struct ui *ui;
	struct files files;      /* the files to reload; none for lessons and saved sessions */
	/*
	 * After an edit, the model as it was loaded, without a state and a ui; otherwise NULL. It is
	 * owned, and has the memory of `file`, `files` and the name of the source.
	 */
	struct explorer_model *unedited;
	uint32_t error_line;     /* line of the first error if the file can't be loaded, or 0 */
	int64_t session;   /* number of a replayed session that has no placement file, or 0 */
	bool has_saved_plan; /* in `unedited`: fixes were saved, so edited models have their marks */
	bool is_superseded; /* a session with only saved edits, whose file has changed since */
};

/* Returns the model as it was loaded, before any edit. */
static inline const struct explorer_model *without_edits(const struct explorer_model *w)
{
	return w->unedited ? w->unedited : w;
}

/* A run of the explorer. */
struct explorer_session {
	const struct input_request *in;
	struct explorer_options set;
	struct journal *journal; /* NULL if disabled */
	struct explorer_model *current;
	struct user_preferences own; /* from config.yaml */
	enum theme theme;        /* the terminal's theme, as far as it is known */
	bool ascii;
	bool opens_on_grid;      /* the first view is the replica grid instead of the map */
	int w, h;                /* the initial screen size, or 0 if it isn't known yet */
	struct ui_editor editor; /* see explorer_editor in edit_effects_p.h */
	bool never_writes;       /* saving and pictures are refused, as in `render` */
	bool reloads;            /* reload files when they change on disk */
	struct import_poller *poller; /* updates the files from a running cluster, or NULL */
	bool is_behind;          /* the poller's last round has failed */
	uint64_t stamp;          /* of all loaded files: see file_watch_p.h */
	duration every;          /* interval between checks of the modification times */
	double checked_at;       /* time of the last check, from monotonic_now */
	struct strbuf scores;    /* a line for each lesson that was left with answers */
};

/* Remembers the files of a model, to reload them. */
void explorer_keep_files(struct explorer_model *w, const struct files *files);
/*
 * Creates state and ui for a loaded file. Takes the planned steps, except for the last `ahead`,
 * which can be redone.
 */
void explorer_model_begin(struct explorer_session *s, struct explorer_model *w, size_t ahead);
/* Frees state and ui, so that only the loaded file remains. */
void explorer_model_end(struct explorer_model *w);
void explorer_model_free(struct explorer_model *w); /* `w` can be NULL */
/* Returns whether the files can be read again, unlike a pipe. A missing file may appear again. */
bool is_on_disk(const struct explorer_model *w);

/* Returns how many of the first steps taken are those that kill what was down. */
size_t count_as_found_steps(const struct explorer_model *w);
/*
 * Shows a notice about what was down in the exports. Does nothing unless the steps begin with the
 * scenario 'as-found' and at least one is taken.
 */
void show_as_found_notice(struct explorer_model *w);
/* Shows a notice. The text is cleaned, because it may contain names from files. */
void show_clean_notice(struct ui *ui, const char *text);

/* Returns the built-in lesson after the one whose source has this name, or NULL. */
const struct embedded *explorer_next_lesson(const char *source);

#endif

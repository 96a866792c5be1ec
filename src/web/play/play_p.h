/*
 * play - the playground, a page in which people edit a placement and see the results. play.c passes
 * each valid placement to failure_map_set_placement. The functions of the page then return JSON.
 *
 * `make play` builds it like the shared page (web/page/page_p.h), and adds libyaml, the loader,
 * imports and manifests. Edits are written into the text: see explored_text.c.
 */
#ifndef WEB_PLAY_PLAY_P_H
#define WEB_PLAY_PLAY_P_H

#include "base/diag.h"
#include "model/changed_model.h"
#include "model/moves.h"
#include "output/json.h"
#include "yaml/source.h"

/* ---- play.c ---- */

/*
 * Returns the text with these moves, or "" if they can't be written. Valid until the next call.
 * Moves that would change an included file can't be written.
 */
const char *text_after_moves(const struct replica_move *moves, size_t n);

/* Returns the last valid text, so that advice can try changes to it. */
struct model_text text_of_placement(void);

/* ---- explored_text.c ---- */

/* Removes the findings that comments in a `struct source` ignore. */
void suppress_ignored(void *source, struct diag_list *diags);

/*
 * Opens the explorer with a copy of a valid text, after these steps. `current` is borrowed, and
 * follows the editor: an edit never replaces what the user has typed since.
 */
void explore_text(const struct source *text, const step_list *steps, const struct source *current);

/* ---- failure_map.c: a map, and sentences about failures ---- */

/* Borrows the model until the next call. NULL: there is none. */
void failure_map_set_placement(const struct model *m);
/*
 * Appends to `ret` the steps that lead to the state on the map. They are borrowed until the map
 * shows another failure.
 */
void failure_map_steps(step_list *ret);

/* ---- dropped.c ---- */

/* TEXT_EXPORT includes Kubernetes manifests. */
enum text_kind { TEXT_OTHER, TEXT_PLACEMENT, TEXT_EXPORT };
enum text_kind kind_of_text(const struct source *source);

/* Resolves a placement's includes from the files that the user dropped on the page. */
extern const struct include_provider dropped_files;
/* Returns the name of the file that was opened last, or "cluster.yaml". */
const char *opened_file_name(void);

/* ---- findings.c: what the page gets as JSON ---- */

/* Begins the JSON object that a function returns to the page. There is only one at a time. */
struct json *begin_answer(void);
/* Closes that object. Returns its text, which is valid until the next begin_answer(). */
const char *end_answer(void);
/* Adds `findings`, and the numbers of `errors` and `warnings`. Sorts the list. */
void add_findings(struct json *j, const struct source *source, struct diag_list *diags);

#endif

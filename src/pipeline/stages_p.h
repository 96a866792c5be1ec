/*
 * stages - the pipeline of `check`, and the values that pass between its stages
 *
 *   discover   discover.c       command line       -> struct inputs
 *   load       load.c           struct input       -> struct loaded_file
 *   evaluate   evaluate.c       struct loaded_file -> struct evaluation, struct file_findings
 *   filter     filter.c         removes the findings that the user has accepted, in whichever way
 *   advise     advise.c         adds fixes to the rest
 *   edits      refused_edits.c  in a hook, finds the edits that have caused them
 *   render     render.c         passes them to the reports
 *
 * pipeline.c takes a file through them. Each value borrows from the earlier ones. Manifests refer
 * to each other, so manifests/ loads and evaluates them together, and they join at the filter.
 */
#ifndef PIPELINE_STAGES_P_H
#define PIPELINE_STAGES_P_H

#include "input/command_input.h"
#include "loader/loader.h"
#include "output/export_status.h"
#include "pipeline/check_run_p.h"

/* ---- discover ---- */

/* Lists the files that the command line names in c->inputs. Returns an exit status. */
int discover_inputs(struct check_run *c);

/* ---- load ---- */

/* A placement file, or the exports of one cluster. */
struct loaded_file {
	struct source source;
	struct imported imported;
	struct diag_list diags; /* about its text */
	struct model *model;    /* NULL if it is invalid */
	/*
	 * after load_rest_of_file(): the services that `model` lacks, and the messages about the others
	 */
	struct left_out_services left_out;
	struct diag_list rest_diags;
};

/*
 * Reads and loads an input into a zeroed `ret`. Returns false if there is nothing more to report:
 * it is unreadable, skipped, or a part of another placement.
 */
bool load_input(struct check_run *c, struct input *input, struct loaded_file *ret);
void loaded_file_release(struct loaded_file *file);
/* Sets the model of an invalid file, without its unknown services. Returns false if that fails. */
bool load_rest_of_file(struct check_run *c, struct loaded_file *file);

/* ---- evaluate ---- */

/* A model in the state that is checked. */
struct evaluation {
	/* set by the caller, and borrowed */
	const struct source *source;
	const struct imported *imported;
	const struct model *model;
	const struct diag_list *load_diags;

	struct engine *engine;
	struct start_point start;
	struct export_status now;  /* only if start.found */
	struct analysis *analysis; /* after --after, or after what was down in an export */
	struct analysis *healthy;  /* if something was down in an export; otherwise NULL */
	struct exported_room pods;
	const struct room_report *room; /* or NULL */
	struct diag_list room_diags, custom_diags;
	struct requirement_results results;
};

/* Some reports want one finding for each cause, and others one for each shard. */
enum finding_form { FORM_MERGED, FORM_BY_SHARD, FINDING_FORMS };

struct finding_list {
	bool exists;
	struct diag_list diags;
	suppressed_list suppressed;
};

/* At least one form exists. Reports get the other one if theirs doesn't. */
struct file_findings {
	struct finding_list forms[FINDING_FORMS];
};

/* Returns a form that exists: the merged one, if both do. */
static inline enum finding_form preferred_form(const struct file_findings *f)
{
	return f->forms[FORM_MERGED].exists ? FORM_MERGED : FORM_BY_SHARD;
}

/* Creates the state and its analyses. Returns an exit status. Release `e` in any case. */
int evaluation_begin(struct check_run *c, struct evaluation *e);
void evaluation_release(struct evaluation *e);
/* Runs the rules, and sets e->results. `skipped`: [shard] those that need no findings, or NULL. */
void evaluate_rules(struct check_run *c, struct evaluation *e, const bool *skipped,
                    struct file_findings *ret);
void file_findings_release(struct file_findings *f);

/* ---- filter ---- */

struct earlier_version;

/*
 * Applies ignore comments, --select, --ignore and settings, then --new-only, then the baseline.
 * Also records the findings for --record. `file` says what they are about.
 */
void filter_placement(struct check_run *c, const struct checked_file *file,
                      const struct earlier_version *earlier, struct file_findings *f);
void filter_manifest(struct check_run *c, const struct checked_file *file,
                     const struct checked_manifest *m, struct file_findings *f);

/* Adds the errors that have kept services out of the model. Nothing can suppress these. */
void add_errors_of_left_out(const struct loaded_file *file, struct file_findings *f);

/* ---- advise ---- */

/* Tries fixes for the findings that are left, as far as a report shows them. */
void advise_file(const struct check_run *c, const struct evaluation *e, struct file_findings *f);

/* ---- edits ---- */

/* Sets file->edits, which belong to the run, if a hook's change has made the file fail. */
void find_refused_edits(struct check_run *c, struct diag_list *findings, struct checked_file *file);
/*
 * For a file whose findings can't be compared with earlier ones: sets c->may_have_regression if it
 * fails, and the change may have caused that. The first version of a file is no regression.
 */
void suspect_regression(struct check_run *c, const struct checked_file *file);

struct file_version;
typedef VEC(struct diag *) caused_findings;
/* Says for each finding whether to undo the edit, and whether its own fix can be committed. */
void fit_fixes_to_edit(struct check_run *c, const struct checked_file *file,
                       struct file_version *old, const caused_findings *caused);
/* If an error is about a name that `old` had, says so in its hint, and returns true. */
bool explain_removed_name(const struct model *old, struct diag_list *errors, struct diag *d);

/* ---- render ---- */

/* These return all that reports know about a file apart from its findings. `e` can be NULL. */
struct checked_file describe_placement(const struct check_run *c, const struct loaded_file *file,
                                       const struct evaluation *e);
struct checked_file describe_manifest(const struct check_run *c, const struct checked_manifest *m);
void render_file(struct check_run *c, const struct checked_file *file,
                 const struct file_findings *f);

#endif

/* ui_actions - the user's actions on the simulated system, and the messages about their results. */
#ifndef UI_UI_ACTIONS_P_H
#define UI_UI_ACTIONS_P_H

#include "model/scenario.h"
#include "ui/core/core_p.h"

/*
 * Takes a step and shows its result, or why its last refused action changed nothing. A step that
 * changes nothing isn't recorded, and one that the history already has here is redone.
 */
void actions_take(struct ui *ui, const struct step *step);
/*
 * The same for a step of a lesson, which leaves the user's edits as they are to undo and redo.
 * Returns whether the step was taken.
 */
bool actions_play(struct ui *ui, const struct step *step);
/*
 * Kills or drains the selected places in one step. `verb` is an enum verb. Heals them if they are
 * already killed or drained.
 */
void actions_toggle(struct ui *ui, int verb);
/*
 * Returns what actions_toggle would do: EFFECT_DONE if it changes at least one domain,
 * EFFECT_ALREADY if it heals them, else why it does nothing.
 */
enum effect actions_would_toggle(const struct ui *ui, enum verb verb);
/*
 * Heals the selected places. In the list of shards, or in a shard's details with no domain
 * selected, heals up to 16 places that keep replicas of that shard down.
 */
void actions_heal(struct ui *ui);
void actions_repair(struct ui *ui); /* lets time pass */
/*
 * Isolates the selected places, or cuts two marked places from each other. Reverts this if it is
 * already so.
 */
void actions_cut(struct ui *ui);
/* Makes the selected places slow by 200 ms, or as fast as before if they are all slow. */
void actions_slow(struct ui *ui);
/*
 * Forces the recovery of the selected shard, or in the grid of its whole service. Asks first if
 * data would be lost. Says why if there is nothing to force.
 */
void actions_accept(struct ui *ui);
/*
 * Takes the steps of the question. If it has a cost, or they force a recovery, shows what is lost
 * and waits for confirmation.
 */
void take_or_confirm(struct ui *ui, const char *about);
/* Says why an action has no effect. */
void show_refused_action(struct ui *ui, const struct action *a, enum effect e);
/* Handles the user's answer to ui->question. */
void actions_answer(struct ui *ui, bool yes);
void actions_clear_question(struct ui *ui);
/* Runs typed actions, see docs/concepts.md. */
void actions_run_text(struct ui *ui, const char *text);
/* Undoes the last step, or says that there is none. It never undoes an edit. */
void actions_undo(struct ui *ui);
void actions_redo(struct ui *ui);
/* Goes to a step of the history on any branch. */
void actions_go(struct ui *ui, uint32_t to);
/* Goes back to the start and plans the steps of the scenario. */
void actions_scenario(struct ui *ui, const struct scenario *scenario);

#endif

/* effects - carries out what the ui asks for, for the terminal, plain mode, `render` and tests */
#ifndef EXPLORER_EFFECTS_P_H
#define EXPLORER_EFFECTS_P_H

#include "explorer/explorer_model_p.h"

/*
 * Carries out the effect of an event, after which s->current can be another model. Returns what is
 * left for a terminal to do: UI_QUIT, UI_SUSPEND, UI_REPAINT, UI_COPY, or else UI_GO_ON.
 */
enum ui_effect explorer_run_effect(struct explorer_session *s, enum ui_effect effect);
/* Like ui_press(), but carries out the effect. */
const char *explorer_press(struct explorer_session *s, const char *keys);

#endif

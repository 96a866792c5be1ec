/* effects - carries out what the ui asks for, for the terminal, plain mode, `render` and tests */
#include "explorer/effects_p.h"

#include "explorer/edit_effects_p.h"
#include "explorer/file_watch_p.h"
#include "explorer/open_other_p.h"
#include "explorer/reload_p.h"
#include "explorer/save_picture_p.h"

/* Returns false after a notice if this run must not write a file. */
static bool check_may_write(const struct explorer_session *s)
{
	if (s->never_writes)
		ui_notice(s->current->ui, "Not saved: 'faultline render' never writes a file.");
	return !s->never_writes;
}

enum ui_effect explorer_run_effect(struct explorer_session *s, enum ui_effect effect)
{
	switch (effect) {
	case UI_GO_ON:
	case UI_REPAINT:
	case UI_SUSPEND:
	case UI_QUIT:
		return effect;
	case UI_COPY:
		label_changed_files(s);
		return ui_check_state_command(s->current->ui) ? UI_COPY : UI_GO_ON;
	case UI_EDIT:
		explorer_edit(s);
		break;
	case UI_OPEN:
		explorer_open_other(s);
		break;
	case UI_RELOAD:
		explorer_reload(s);
		break;
	case UI_SAVE:
		if (check_may_write(s))
			explorer_save(s);
		break;
	case UI_PICTURE:
		label_changed_files(s);
		if (check_may_write(s))
			explorer_save_picture(s);
		break;
	}
	if (ui_request_placement(s->current->ui) == UI_EDIT) /* as after a reload on a slide */
		explorer_edit(s);
	return UI_GO_ON;
}

const char *explorer_press(struct explorer_session *s, const char *keys)
{
	enum ui_effect effect;

	keys = ui_press(s->current->ui, keys, &effect);
	if (effect != UI_GO_ON && explorer_run_effect(s, effect) != UI_QUIT)
		ui_finish_work(s->current->ui);
	return keys;
}

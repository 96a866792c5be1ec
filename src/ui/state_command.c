/* state_command - the command lines that reproduce the current state, and that check the file. */

#include <string.h>

#include "analysis/unknowns/taken_machines.h"
#include "model/scenario.h"
#include "output/log/log_report.h"
#include "ui/view/view_p.h"
#include "words/load_words.h"

/* Adds a command with the placement: "faultline whatif cluster.yaml". */
static void add_command(struct strbuf *sb, const struct ui *ui, const char *name)
{
	CLEANUP(sb_release) struct strbuf command = {0};
	const char *file = ui->session || !strcmp(ui->name, "<stdin>") ? "-" : ui->name;

	if (ui->session)
		sb_addf(&command, "faultline log %lld --source | ", (long long)ui->session);
	sb_addf(&command, "faultline %s", name);
	if (ui->exports && !ui->session)
		sb_addf(&command, " %s", ui->exports);
	sb_add_command(sb, sb_text(&command), ui->exports && !ui->session ? NULL : file, "");
}

/* `suggest` and `whatif` start with everything that was down, unless 'heal' comes first. */
static bool must_start_with_heal(const struct model *m, const struct state *s)
{
	const struct scenario *found = scenario_named(m, AS_FOUND);

	return found && state_as_found_steps(s) < found->nsteps;
}

/* Adds the actions that lead to a state. `sb` must be empty. */
static void add_steps(struct strbuf *sb, const struct model *m, const struct state *s)
{
	if (must_start_with_heal(m, s))
		sb_add(sb, "heal");
	for (size_t i = 0; i < state_position(s); i++) {
		sb_add(sb, sb->len ? " then " : "");
		sb_add_step(sb, m, state_step_at(s, i));
	}
}

void sb_add_check_command(struct strbuf *sb, const struct ui *ui)
{
	add_command(sb, ui, "check");
	if (ui->nodes)
		sb_add_command(sb, " --nodes", ui->nodes, "");
}

/* Adds the options that the placement was opened with. */
static void add_options(struct strbuf *sb, const struct ui *ui)
{
	if (ui->nodes)
		sb_add_command(sb, " --nodes", ui->nodes, "");
	sb_add(sb, ui->assumptions);
	sb_add_load_option(sb, ui->m);
}

bool ui_check_state_command(struct ui *ui)
{
	if (!ui_differs_from_files(ui))
		return true;
	if (ui->edits.problem && !ui->live)
		ui_say(ui, "No command shows this screen: %s. %s %s to read it again.", ui->edits.problem,
		       ui_press_word(ui, "Press"), ui_key(ui, "reload"));
	else if (ui->m->is_imported || ui->page)
		ui_say(ui, "No command shows your edits, because its input lacks them. Undo them first.");
	else
		ui_say(ui, "Save first: the file doesn't have your edits yet. %s %s.",
		       ui_press_word(ui, "Press"), ui_key(ui, "save"));
	return false;
}

void sb_add_state_command(struct strbuf *sb, const struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf actions = {0};
	bool is_lesson = !strncmp(ui->name, "<lesson ", 8);

	add_steps(&actions, ui->m, ui->state);
	if (is_lesson)
		sb_addf(sb, "faultline %.*s", (int)strlen(ui->name) - 2, ui->name + 1);
	else
		add_command(sb, ui, "whatif");
	if (is_lesson && actions.len)
		sb_add_command(sb, " --after", sb_text(&actions), "");
	else
		sb_add_command(sb, "", NULL, sb_text(&actions));
	add_options(sb, ui);
}

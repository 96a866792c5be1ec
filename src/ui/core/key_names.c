/* key_names - finds commands by name, and the keys that messages and hints name for them. */
#include "ui/core/core_p.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "ui/core/commands_p.h"

const struct ui_command *ui_find_command(const struct ui *ui, const char *name, size_t len)
{
	const struct ui_command *c = ui->commands;

	while (c->name && (strlen(c->name) != len || strncmp(c->name, name, len) != 0))
		c++;
	return c->name ? c : NULL;
}

static size_t command_index(const struct ui *ui, const char *command)
{
	const struct ui_command *c = ui_find_command(ui, command, strlen(command));

	assert(c);
	return (size_t)(c - ui->commands);
}

const char *ui_key(const struct ui *ui, const char *command)
{
	return ui->keys[command_index(ui, command)];
}

const char *ui_press_word(const struct ui *ui, const char *press)
{
	return !ui->typed ? press : *press == 'P' ? "Type" : "type";
}

uint16_t link_to_command(const struct ui *ui, const char *command)
{
	return (uint16_t)(LINK_COMMAND + command_index(ui, command));
}

static bool is_among(const char *const *names, const char *name)
{
	while (*names && strcmp(*names, name) != 0)
		names++;
	return *names;
}

bool ui_offers(const struct ui *ui, const char *command)
{
	static const char *const only_in_terminals[] = {
		"quit", "interrupt", "suspend", "redraw", "picture", "copy", "name", "class-black", NULL,
	}, *const only_with_keys[] = {"answer", "answer-before", "hands", "black", NULL};
	bool has_slides = ui->open == VIEW_LESSON || ui->open == VIEW_STAGE;

	if (ui->touch && (is_among(only_with_keys, command) ||
	                  (has_slides && !strcmp(command, "undo")) ||
	                  (ui->open == VIEW_LESSON && !strcmp(command, "slide-before"))))
		return false;
	if (ui->requirements.checker.is_grader && !strcmp(command, "suggest"))
		return false;
	if (ui->page && !ui->m->nscenarios && !strcmp(command, "explorations"))
		return false;
	return !ui->page || !is_among(only_in_terminals, command);
}

void ui_link_command(const struct ui *ui, struct grid *g, int x, int y, int cells,
                     const char *command)
{
	grid_link(g, x, y, cells, link_to_command(ui, command));
}

void key_names_init(struct ui *ui)
{
	size_t n = 0;

	while (ui->commands[n].name)
		n++;
	ui->keys = xcalloc(n + 1, sizeof(*ui->keys));
	for (size_t i = 0; i < n; i++) {
		struct strbuf name = {0};

		if (ui->typed)
			sb_add(&name, ui->commands[i].name);
		else if (ui->commands[i].keys[0])
			sb_add_key(&name, ui->commands[i].keys[0]);
		else
			sb_addf(&name, ":%s", ui->commands[i].name);
		ui->keys[i] = name.text;
	}
}

void key_names_release(struct ui *ui)
{
	for (size_t i = 0; ui->keys[i]; i++)
		free(ui->keys[i]);
	free(ui->keys);
}

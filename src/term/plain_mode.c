/* plain_mode - the explorer in line mode: prints only changes */
#include "term/plain_mode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/table.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/text_output.h"
#include "term/term.h"

#define ROWS 60 /* maximum number of rows of a list */

/* The lines of a view when it was last printed. */
struct printed_view { unsigned id; struct table lines; };

struct plain_output {
	VEC(struct printed_view) pages;
	char *totals;
};

static const char selection_prefix[] = "Selected: "; /* prefix of the selected row */

/* Returns the hash of a line without that prefix. */
static uint64_t hash_of(const char *line, size_t len)
{
	size_t from = len > strlen(selection_prefix) &&
	                      !strncmp(line, selection_prefix, strlen(selection_prefix)) ?
	                  strlen(selection_prefix) :
	                  0;

	return hash_bytes(line + from, len - from);
}

/* Prints the selected row, and all lines that are new. */
static void print_view(struct plain_output *r, unsigned id, const char *text)
{
	struct table now = {0};
	size_t i = 0;

	while (i < r->pages.len && r->pages.at[i].id != id)
		i++;
	if (i == r->pages.len)
		vec_push(&r->pages, (struct printed_view){.id = id});
	struct printed_view *page = &r->pages.at[i];
	while (*text) {
		size_t len = strcspn(text, "\n");
		uint64_t hash = hash_of(text, len);

		if (!strncmp(text, selection_prefix, strlen(selection_prefix)) ||
		    table_first(&page->lines, hash) == TABLE_END)
			fprintf(text_output(), "%.*s\n", (int)len, text);
		table_add(&now, hash, 0);
		text += len + (text[len] == '\n');
	}
	table_release(&page->lines);
	page->lines = now;
}

static void print_changes(struct plain_output *r, struct ui *ui)
{
	struct plain_screen s;

	ui_read_out(ui, ROWS, &s);
	if (s.said.len && !ui_is_asking(ui))
		fprintf(text_output(), "%s\n", sb_text(&s.said));
	if (!r->totals || strcmp(r->totals, sb_text(&s.totals)) != 0)
		fprintf(text_output(), "%s\n", sb_text(&s.totals));
	free(r->totals);
	r->totals = xstrdup(sb_text(&s.totals));
	print_view(r, s.view_id, sb_text(&s.view));
	if (ui_is_asking(ui)) /* after what it is about */
		fprintf(text_output(), "%s\n", sb_text(&s.said));
	fflush(stdout);
	sb_release(&s.said);
	sb_release(&s.totals);
	sb_release(&s.view);
}

/* Forgets what was printed, so that everything is printed again. */
static void reset_output(struct plain_output *r)
{
	for (size_t i = 0; i < r->pages.len; i++)
		table_release(&r->pages.at[i].lines);
	free_all(r->pages.at, r->totals);
	*r = (struct plain_output){.totals = NULL};
}

/* No views are open here that 'q' could close, so these words always quit. */
static const char *command_of_line(const char *line)
{
	return !strcmp(line, "quit") || !strcmp(line, "q") || !strcmp(line, "exit") ? "interrupt" : line;
}

int plain_run(struct ui *ui, const struct term_options *options)
{
	bool is_interactive = isatty(STDIN_FILENO);
	struct plain_output reader = {.totals = NULL};
	CLEANUP(free_pointer) char *line = NULL;
	size_t room = 0;

	print_changes(&reader, ui);
	if (is_interactive)
		puts("Type a command: kill NAME, undo, status, groups, why, services, hurts, suggest, move, help, quit.");
	for (;;) {
		if (is_interactive && printf("> ") > 0)
			fflush(stdout);
		if (getline(&line, &room, stdin) < 0)
			break;
		line[strcspn(line, "\r\n")] = '\0';
		if (!strcmp(line, "help")) {
			CLEANUP(sb_release) struct strbuf text = {0};

			ui_typed_help(&text);
			fputs(sb_text(&text), text_output());
			fflush(stdout);
			continue;
		}
		enum ui_effect effect = UI_GO_ON;

		if (!strcmp(line, "status"))
			reset_output(&reader);
		else if (*line)
			effect = ui_run_text(ui, command_of_line(line));
		if (options->run_effect(options->with, effect, &ui) == UI_QUIT)
			break;
		print_changes(&reader, ui);
	}
	if (feof(stdin) && ui_count_unsaved_edits(ui))
		print_note("the input has ended, and your edits are not saved");
	reset_output(&reader);
	return EXIT_OK;
}

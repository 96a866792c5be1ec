/*
 * help_view - the help. Its first page has the keys that work in the view that it was opened from.
 * All commands and a glossary follow. The text can be searched.
 */
#include "ui/view/view_p.h"

#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "ui/core/commands_p.h"
#include "words/vocabulary.h"

/* Returns whether commands are links below each other. All touch screens have this layout. */
static bool help_is_narrow(const struct ui *ui)
{
	return ui->touch || ui_is_narrow(ui);
}

struct help {
	struct list list;
	struct lines lines;
	unsigned opened_from; /* mode of the view that help was opened from */
	int wrapped_w;        /* width that `lines` are for; 0: not written yet */
	size_t found;         /* line of the last match plus 1, or 0 */
};
#define HELP(of) VIEW_STATE(of, struct help, VIEW_HELP)

/* ---- lines ---- */

#define COLUMN 16 /* start of the text after a key or a word */

static void write_heading(struct ui *ui, const char *text)
{
	struct lines *ls = &HELP(ui)->lines;

	if (ls->all.len && ls->all.at[ls->all.len - 1].nspans)
		lines_begin(ls, NO_PLACE);
	lines_start(ls, help_is_narrow(ui) ? STYLE_FAINT : STYLE_STRONG, text);
}

static void write_help_entry(struct ui *ui, enum text_style style, const char *name,
                             const char *text)
{
	struct lines *ls = &HELP(ui)->lines;
	int cells = text_cells(name) + 2;

	lines_start(ls, style, name);
	if (help_is_narrow(ui) && cells > COLUMN) {
		lines_begin(ls, NO_PLACE);
		cells = 0;
	}
	lines_wrap_on(ls, STYLE_PLAIN, cells > COLUMN ? cells : COLUMN, COLUMN, HELP(ui)->wrapped_w,
	              text);
}

/* ---- commands ---- */

static bool is_character(int32_t key)
{
	return key >= ' ' && key < K_BACKSPACE;
}

/* Returns whether the command can do something with this file and at this step. */
static bool has_use(const struct ui *ui, const struct ui_command *c)
{
	if (!strcmp(c->name, "redo"))
		return state_position(ui->state) < state_length(ui->state);
	if (!strcmp(c->name, "about"))
		return has_description(ui);
	return ui->m->nlesson || strcmp(c->name, "lesson") != 0;
}

/* Taps, drags and tabs replace keys without a character, and digits. */
static bool is_offered(const struct ui *ui, const struct ui_command *c)
{
	int32_t key = c->keys[0];

	if (!strcmp(c->name, "why") || !strcmp(c->name, "services")) /* they have no tab */
		return true;
	if (key >= '1' && key <= '9') /* the tabs are in another order than their digits */
		return false;
	return ui_offers(ui, c->name) &&
	       (!ui->touch || (is_character(key) && has_use(ui, c) && strcmp(c->name, "help") != 0));
}

/* Returns the description of a command. In a web page, there are no saved sessions. */
static const char *help_of_command(const struct ui *ui, const struct ui_command *c)
{
	return ui->page && !strcmp(c->name, "explorations") ? "open a scenario of the file" : c->help;
}

/* Lets a click on the spans from `first` on close the help and run the command, if it works. */
static void link_spans(struct ui *ui, size_t first, const struct ui_command *c)
{
	struct lines *ls = &HELP(ui)->lines;

	if (!(c->modes & HELP(ui)->opened_from) || !is_character(c->keys[0]))
		return;
	for (size_t i = first; i < ls->spans.len; i++) {
		ls->spans.at[i].link = (uint16_t)(LINK_LEAVE + (c - ui->commands));
		if (ui->touch)
			ls->spans.at[i].style = STYLE_LINK;
	}
}

/* ---- the first page ---- */

enum { KEY_W = 6, SHORT_COLUMN_W = 26 };

/* A heading has no command. A label has at most SHORT_COLUMN_W - KEY_W - 2 cells. */
static const struct short_help { const char *command, *label;
} short_helps[] = {
	{NULL, "Make it fail"},
	{"toggle-kill", "kill, or heal"},
	{"toggle-drain", "shut down cleanly"},
	{"toggle-cut", "cut its network"},
	{"toggle-slow", "slow down"},
	{"mark", "mark several"},
	{"restore", "heal"},
	{"accept-group", "promote a standby"},
	{"pass-time", "let time pass"},
	{"undo", "undo"},
	{"redo", "next step"},
	{"prompt", "type an action"},
	{NULL, "Repair the file"},
	{"suggest", "suggest a fix"},
	{"move", "move a replica"},
	{"add-replica", "add a replica"},
	{"remove-replica", "remove a replica"},
	{"make-leader", "make it the leader"},
	{"save", "save your edits"},
	{"reload", "reload the file"},
	{NULL, "Ask"},
	{"why", "all problems"},
	{"services", "what survives what"},
	{"hurts", "worst failures"},
	{"pairs", "two at once"},
	{"matrix", "each column's harm"},
	{"together", "plan maintenance"},
	{"revive", "how to recover"},
	{"rank-by", "other effects"},
	{NULL, "Timeline"},
	{"branch", "branch from here"},
	{"drop-branch", "delete a branch"},
	{NULL, "Look around"},
	{"enter", "zoom in, or open"},
	{"back", "go back"},
	{"expand", "smaller domains"},
	{"collapse", "larger domains"},
	{"more", "scroll the text"},
	{"search", "find a name"},
	{"filter", "filter shards"},
	{"order", "sort"},
	{"columns", "more columns"},
	{"show-replicas", "pin its replicas"},
	{"next-panel", "next view"},
	{NULL, "Show and keep"},
	{"next-slide", "next slide"},
	{"slide-before", "previous slide"},
	{"answer", "choose an answer"},
	{"hands", "audience votes"},
	{"hint", "hint"},
	{"black", "black screen"},
	{"notes", "speaker notes"},
	{"try", "try it yourself"},
	{"lesson", "lesson"},
	{"predict", "quiz mode"},
	{"present", "present"},
	{"explorations", "saved scenarios"},
	{"about", "about this file"},
	{"copy", "copy the command"},
	{"picture", "save a picture"},
};

/* The rows of a column. NULL is a blank one. */
typedef VEC(const struct short_help *) help_rows;

static const struct ui_command *command_of(const struct ui *ui, const struct short_help *row)
{
	return ui_find_command(ui, row->command, strlen(row->command));
}

/* On the Map, a move opens the grid by itself. */
static bool works_where_opened(const struct ui *ui, const struct ui_command *c)
{
	return c->modes & HELP(ui)->opened_from ||
	       (HELP(ui)->opened_from & MODE_MAP && !strcmp(c->name, "move"));
}

/* Lists the rows of the section at `*at` that work here, and advances to the next one. */
static void list_section(const struct ui *ui, size_t *at, help_rows *ret)
{
	vec_push(ret, &short_helps[*at]);
	for (++*at; *at < COUNT_OF(short_helps) && short_helps[*at].command; ++*at) {
		const struct ui_command *c = command_of(ui, &short_helps[*at]);

		if (works_where_opened(ui, c) && c->keys[0] && is_offered(ui, c) && has_use(ui, c))
			vec_push(ret, &short_helps[*at]);
	}
	if (ret->len == 1)
		vec_clear(ret);
}

/* Fills one column of `height` rows after the other. No section is divided. */
static void flow_sections(const struct ui *ui, size_t height, help_rows *ret)
{
	vec_clear(ret);
	for (size_t at = 0; at < COUNT_OF(short_helps);) {
		CLEANUP(vec_release) help_rows section = {0};

		list_section(ui, &at, &section);
		if (section.len && ret->len % height)
			vec_push(ret, NULL);
		while (ret->len % height && ret->len % height + section.len > height)
			vec_push(ret, NULL);
		VEC_EACH(row, &section)
			vec_push(ret, *row);
	}
}

static void write_short_help(struct ui *ui, const struct short_help *row, int x)
{
	struct lines *ls = &HELP(ui)->lines;
	const size_t first = ls->spans.len;

	if (!row->command) {
		lines_tab(ls, x, STYLE_STRONG, row->label);
		return;
	}
	if (!ui->touch)
		lines_tab(ls, x, STYLE_KEY, ui_key(ui, row->command));
	lines_tab(ls, ui->touch ? x : x + KEY_W, STYLE_PLAIN, row->label);
	link_spans(ui, first, command_of(ui, row));
}

static void write_keys_here(struct ui *ui)
{
	enum { LONGEST_SECTION = 12 };
	const size_t ncolumns = (size_t)larger(HELP(ui)->wrapped_w / SHORT_COLUMN_W, 1);
	CLEANUP(vec_release) help_rows rows = {0};
	size_t height = LONGEST_SECTION;

	flow_sections(ui, height, &rows);
	while (rows.len > height * ncolumns)
		flow_sections(ui, ++height, &rows);
	for (size_t y = 0; y < height && y < rows.len; y++) {
		lines_begin(&HELP(ui)->lines, NO_PLACE);
		for (size_t i = y; i < rows.len; i += height)
			if (rows.at[i])
				write_short_help(ui, rows.at[i], (int)(i / height) * SHORT_COLUMN_W);
		if (ui->touch) /* room for a finger */
			lines_begin(&HELP(ui)->lines, NO_PLACE);
	}
}

static void write_signs(struct ui *ui)
{
	struct help *h = HELP(ui);

	lines_begin(&h->lines, NO_PLACE);
	if (h->opened_from & MODE_REPLICAS)
		write_grid_legend(&h->lines, ui, h->wrapped_w, UI_MAX_H);
	else if (h->opened_from & MODE_MAP)
		lines_wrap(&h->lines, STYLE_FAINT, 0, h->wrapped_w,
		           "Stop and Lose count the services that each failure would stop, or cost data. "
		           "The table has a mark for each replica, and an arrow before each forecast.");
}

/* ---- the other pages ---- */

static const struct { enum text_style style; const char *word, *meaning;
} glossary[] = {
	{STYLE_STOPPED, WORD_PARTLY_DOWN, "some of its shards have stopped, and the others run"},
	{STYLE_AT_RISK, "would lose", "a loss in a forecast that no return would undo"},
	{STYLE_KILLED, "DEAD", "a domain that failed: it stopped without warning"},
	{STYLE_DRAINED, "SHUT DOWN", "shut down cleanly: writes are saved, and no replica moves"},
	{STYLE_CUT, "CUT OFF", "up, but without a network connection to the rest"},
	{STYLE_CUT, "LINK CUT", "up, but can't reach one of the others"},
	{STYLE_STRONG, "120%", "up, but it must carry more than it can, because others failed"},
	{STYLE_STRONG, "SLOW", "up, but it answers later, or its disk does"},
	{STYLE_AT_RISK, "+2", "under Stop: if it fails too, 2 more services stop"},
	{STYLE_AT_RISK, SIGN_OF_WORSE,
     "under Stop: no more services stop, but more shards or requests fail"},
	{STYLE_LOSES, "2*", "under Lose: 2 services could lose more data, one of them all of it"},
	{STYLE_AT_RISK, "?", "in doubt: something that the file doesn't say can make it worse"},
	{STYLE_STRONG, "domain", "what can fail as a whole: a region, a zone, a rack, a machine"},
	{STYLE_STRONG, "shard", "a part of the data, and its replicas"},
	{STYLE_STRONG, "quorum", "the replicas that must be up and reach each other to accept writes"},
	{STYLE_STRONG, "Up, Need", "members that count now, of all that could; how many a write takes"},
	{STYLE_STRONG, "Writes", "the sides of a partition on which clients can write"},
	{STYLE_STRONG, "shared",
     "domains that fail together: a power feed, a switch, a software update"},
	{STYLE_STRONG, "requirement", "an anti-affinity rule, 'survive', 'rpo' or 'rto' of a service"},
	{STYLE_STRONG, "weak spot",
     "a service that misses a requirement, or replicas that break anti-affinity"},
	{STYLE_STRONG, "RPO", "how much of the recent writes is lost, as a time"},
	{STYLE_STRONG, "RTO", "how long no writes are accepted"},
	{STYLE_STRONG, "leader", "the replica that accepts writes and sends them to the others"},
	{STYLE_STRONG, "replica", "has the data, and a vote for the next leader"},
	{STYLE_STRONG, "witness", "votes, but has no data (also an arbiter)"},
	{STYLE_STRONG, "learner", "has the data, but no vote"},
	{STYLE_STRONG, "standby", "follows the leader, and can be promoted in its place"},
	{STYLE_STRONG, "in sync", "has every confirmed write"},
	{STYLE_STRONG, "side", "domains that can reach each other while the network is cut"},
};

static void write_command(struct ui *ui, const struct ui_command *c)
{
	const size_t first = HELP(ui)->lines.spans.len;
	CLEANUP(sb_release) struct strbuf keys = {0};

	sb_add_keys(&keys, c->keys, COUNT_OF(c->keys));
	if (!keys.len)
		sb_addf(&keys, ":%s", c->name);
	if (ui->touch)
		lines_wrap(&HELP(ui)->lines, STYLE_PLAIN, 2, HELP(ui)->wrapped_w, help_of_command(ui, c));
	else
		write_help_entry(ui, STYLE_KEY, sb_text(&keys), help_of_command(ui, c));
	link_spans(ui, first, c);
}

/* Lists the commands of a mode that work in none of the modes `*listed`, and adds it to those. */
static void write_commands_of(struct ui *ui, unsigned mode, const char *heading, unsigned *listed)
{
	size_t n = 0;

	for (const struct ui_command *c = ui->commands; c->name; c++) {
		if (!(c->modes & mode) || c->modes & *listed || !is_offered(ui, c))
			continue;
		if (n++ == 0)
			write_heading(ui, heading);
		write_command(ui, c);
	}
	*listed |= mode;
}

static void write_all_commands(struct ui *ui)
{
	static const struct { unsigned mode; const char *heading; } views[] = {
		{MODE_REPLICAS | MODE_DOMAINS, "In Replicas"}, {MODE_MAP, "On the Map"},
		{MODE_SHARDS, "In Shards"}, {MODE_TIMELINE, "In the Timeline"},
		{MODE_SLIDES, "In lessons and presentations"}, {MODE_ALL, "In answers"},
	};
	unsigned listed = 0;

	write_commands_of(ui, HELP(ui)->opened_from, "Everything that works here", &listed);
	ARRAY_EACH(view, views, COUNT_OF(views))
		write_commands_of(ui, view->mode, view->heading, &listed);
}

static void write_prompt_keys(struct ui *ui)
{
	write_heading(ui, "At the prompt");
	if (!ui->page) {
		write_help_entry(ui, STYLE_KEY, "sql SELECT", "ask about this state in SQL");
		write_help_entry(ui, STYLE_KEY, "open FILE", "open another file");
	}
	for (const struct prompt_key *k = ui->prompt_keys; k->help; k++) {
		CLEANUP(sb_release) struct strbuf names = {0};

		sb_add_keys(&names, k->keys, COUNT_OF(k->keys));
		write_help_entry(ui, STYLE_KEY, sb_text(&names), k->help);
	}
}

static void write_help(struct ui *ui, int width)
{
	enum { FIRST_PAGE_H = 22 }; /* in 80x24 */
	struct lines *ls = &HELP(ui)->lines;

	HELP(ui)->wrapped_w = width;
	lines_clear(ls);
	write_keys_here(ui);
	write_signs(ui);
	while (ls->all.len < FIRST_PAGE_H && !help_is_narrow(ui))
		lines_begin(ls, NO_PLACE);
	write_heading(ui, "Words: capitals need action now");
	for (int i = 0; i < HEALTH_LEVELS; i++)
		write_help_entry(ui, STYLE_STRONG, health_word(i), health_terms[i].meaning);
	ARRAY_EACH(entry, glossary, COUNT_OF(glossary))
		write_help_entry(ui, entry->style, entry->word, entry->meaning);
	write_all_commands(ui);
	if (!ui->touch)
		write_prompt_keys(ui);
}

/* ---- searching ---- */

static uint64_t count_help_lines(const struct ui *ui)
{
	return HELP(ui)->lines.all.len;
}

static uint64_t last_found_line(const struct ui *ui)
{
	return HELP(ui)->found ? HELP(ui)->found - 1 : HELP(ui)->list.top;
}

static bool help_line_has(const struct ui *ui, uint64_t at, const char *word)
{
	const struct lines *ls = &HELP(ui)->lines;
	const struct line *line = &ls->all.at[at];

	for (size_t i = line->first_span; i < line->first_span + line->nspans; i++)
		if (ascii_casestr(ls->text.text + ls->spans.at[i].start, word))
			return true;
	return false;
}

static void go_to_help_line(struct ui *ui, uint64_t at)
{
	struct help *h = HELP(ui);

	h->found = (size_t)at + 1;
	list_scroll(&h->list, (long)at - (long)h->list.top - (long)h->list.rows / 3);
}

static const struct view_names line_names = {"line of help",  help_line_has,   count_help_lines,
                                             last_found_line, go_to_help_line, NULL};

/* ---- the view ---- */

static bool open_help(struct ui *ui)
{
	*HELP(ui) = (struct help){
		.lines = HELP(ui)->lines, .opened_from = ui_mode(ui),
	};
	return true;
}

/* Leaves a blank row above the text if there are enough rows. Aligns the text with the title. */
static struct rect text_rect(struct rect r)
{
	int blank = r.h >= 23;

	return (struct rect){r.x - 2, r.y + blank, r.w + 2, r.h - blank};
}

static void update_help(struct ui *ui, struct rect r)
{
	r = text_rect(r);
	if (HELP(ui)->wrapped_w != r.w - 2)
		write_help(ui, r.w - 2);
	if (help_is_narrow(ui) && (int)HELP(ui)->lines.all.len > r.h)
		r.h--; /* for the row that says what is below */
	list_resize(&HELP(ui)->list, HELP(ui)->lines.all.len, r.h);
}

static void draw_help_title(const struct ui *ui, struct pen *p)
{
	const struct list *l = &HELP(ui)->list;
	struct pen end = *p;
	const char *back = ui_key(ui, "back");

	if (help_is_narrow(ui)) {
		pen_put(p, STYLE_STRONG, ui->touch ? "More" : "Help");
		return;
	}
	pen_put(p, STYLE_STRONG, "Help");
	if (l->n > l->rows && !l->top)
		pen_putf(p, STYLE_FAINT, "   %s: all keys, and the words", ui_key(ui, "page-down"));
	else if (l->n > l->rows)
		pen_putf(p, STYLE_FAINT, "   lines %zu to %zu of %zu", l->top + 1, l->top + l->rows, l->n);
	pen_skip(&end, pen_room(&end) - text_cells(back) - 6);
	int x = end.x;
	pen_put(&end, STYLE_KEY, back);
	pen_put(&end, STYLE_FAINT, " back");
	ui_link_command(ui, p->g, x, end.y, end.x - x, "back");
}

static void draw_help(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct help *h = HELP(ui);
	size_t at = h->found - 1;

	(void)focused;
	r = text_rect(r);
	lines_draw(&h->lines, &h->list, g, r, false);
	if ((int)h->list.rows < r.h && h->list.top + h->list.rows < h->list.n) {
		struct pen below = pen_at(g, r.x + 2, r.y + r.h - 1, r.w - 2);

		pen_putf(&below, STYLE_FAINT, "%s %s", g->ascii ? "Down:" : "↓",
		         h->list.top ? "more" : "every action, view by view");
	}
	if (h->found && at >= h->list.top && at < h->list.top + h->list.rows) {
		grid_select(g, r.x + 2, r.y + (int)(at - h->list.top), r.w - 2);
		g->cursor_y = r.y + (int)(at - h->list.top);
	}
}

const struct view help_view = {
	.size = sizeof(struct help),
	.owns = {OFFSETS_OF_LINES(struct help, lines)},
	.prepare = update_help,
	.title = draw_help_title,
	.draw = draw_help,
	.names = &line_names,
	.open = open_help,
	.scrolls = true,
	.whole = true,
};

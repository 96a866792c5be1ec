/* briefing - shares the rows of a pane among topics, and shortens each to its share */
#include "ui/widget/briefing_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"

enum { MAX_ITEMS_WRITTEN = 200 };

/* Where the items are. */
struct item_room {
	int tab, width;
	const struct pane *pane;
};

void briefing_release(struct briefing *b)
{
	VEC_EACH(topic, &b->topics)
		vec_free(&topic->items);
	vec_free(&b->topics);
	arena_release(&b->arena);
}

void briefing_topic(struct briefing *b, const char *label, enum topic_kind kind,
                    enum text_style style)
{
	vec_push(&b->topics, (struct briefing_topic){.label = label, .kind = kind, .style = style});
}

void briefing_item(struct briefing *b, const char *text)
{
	vec_push(&b->topics.at[b->topics.len - 1].items, arena_printf(&b->arena, "%s", text));
}

/* ---- one topic ---- */

static void write_topic_label(struct lines *ls, const struct briefing_topic *topic, int tab)
{
	lines_begin(ls, NO_PLACE);
	lines_addf(ls, STYLE_FAINT, "%s:%*s", topic->label, tab - text_cells(topic->label) - 1, "");
}

static bool is_list_of_names(const struct briefing_topic *topic)
{
	return topic->kind == TOPIC_NAMES || topic->kind == TOPIC_INVENTORY;
}

/* Adds what follows item `i` of the first `n`: a separator, or the number of the others. */
static void add_end_of_item(struct strbuf *sb, const struct briefing_topic *topic, size_t i,
                            size_t n)
{
	const size_t others = topic->items.len - n;

	if (i + 1 < n)
		sb_add(sb, is_list_of_names(topic) ? "," : "");
	else if (others && topic->kind == TOPIC_LOSSES)
		sb_addf(sb, "; %zu more", others);
	else if (others && is_list_of_names(topic))
		sb_addf(sb, " and %zu more", others);
}

/* Adds the first item in one row, and counts the others. A loss goes without its reason. */
static void add_cut_item(struct strbuf *sb, const struct briefing_topic *topic,
                         struct item_room room)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const char *end = TEXT(&arena, add_end_of_item, topic, 0, 1);
	const int cells = room.width - room.tab - text_cells(end);
	const char *item = topic->items.at[0];

	if (topic->kind == TOPIC_LOSSES)
		item = arena_strndup(&arena, item, strcspn(item, ";"));
	if (room.pane->labels)
		item = TEXT(&arena, sb_add_fitted_text, room.pane->labels, item, cells, room.pane->ascii);
	if (topic->kind == TOPIC_LOSSES && *end && text_cells(item) > cells)
		item = arena_printf(&arena, "%.*s...", (int)text_fit(item, larger(cells - 3, 0)), item);
	sb_addf(sb, "%s%s", item, end);
}

static void begin_item_row(struct lines *ls, int tab)
{
	lines_begin(ls, NO_PLACE);
	lines_addf(ls, STYLE_PLAIN, "%*s", tab, "");
}

/* Writes "● a, ★ b and 3 more", and only breaks an item that is longer than a line. */
static void write_names(struct lines *ls, const struct briefing_topic *topic, size_t n,
                        struct item_room room)
{
	int x = room.tab;

	for (size_t i = 0; i < n; i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add(&text, topic->items.at[i]);
		add_end_of_item(&text, topic, i, n);
		if (i && x + 1 + text_cells(sb_text(&text)) > room.width) {
			begin_item_row(ls, room.tab);
			x = room.tab;
		}
		if (x > room.tab)
			lines_addf(ls, topic->style, " %s", sb_text(&text));
		else
			lines_wrap_on(ls, topic->style, room.tab, room.tab, room.width, sb_text(&text));
		x += (x > room.tab) + text_cells(sb_text(&text));
	}
}

static void write_first_items(struct lines *ls, const struct briefing_topic *topic, size_t n,
                              struct item_room room)
{
	write_topic_label(ls, topic, room.tab);
	if (is_list_of_names(topic)) {
		write_names(ls, topic, n, room);
		return;
	}
	for (size_t i = 0; i < n; i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (i)
			begin_item_row(ls, room.tab);
		sb_add(&text, topic->items.at[i]);
		add_end_of_item(&text, topic, i, n);
		lines_wrap_on(ls, topic->style, room.tab, room.tab + 2, room.width, sb_text(&text));
	}
}

static void write_whole_topic(struct lines *ls, const struct briefing_topic *topic,
                              struct item_room room)
{
	write_first_items(ls, topic, MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN), room);
}

static size_t count_fitting_items(const struct briefing_topic *topic, struct item_room room)
{
	size_t fitting = 0, too_many = MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN) + 1;

	while (too_many - fitting > 1) {
		const size_t n = (fitting + too_many) / 2;
		CLEANUP(lines_release) struct lines trial = {0};

		write_first_items(&trial, topic, n, room);
		if ((int)trial.all.len <= topic->rows)
			fitting = n;
		else
			too_many = n;
	}
	return fitting;
}

/* Writes a topic in at most its rows. Returns whether it is complete. */
static bool write_topic(struct lines *ls, const struct briefing_topic *topic, struct item_room room)
{
	if (topic->rows >= topic->wanted_rows) {
		write_whole_topic(ls, topic, room);
		return true;
	}
	const size_t n = count_fitting_items(topic, room);

	if (n) {
		write_first_items(ls, topic, n, room);
	} else if (topic->rows) { /* the screen cuts it off */
		CLEANUP(sb_release) struct strbuf text = {0};

		add_cut_item(&text, topic, room);
		write_topic_label(ls, topic, room.tab);
		lines_add(ls, topic->style, sb_text(&text));
	}
	return n == topic->items.len;
}

/* ---- all topics ---- */

/* Gives a row to each topic of these kinds that wants one. Returns whether any did. */
static bool deal_rows(struct briefing *b, enum topic_kind first, enum topic_kind last, int *left)
{
	const int before = *left;

	VEC_EACH(topic, &b->topics)
		if (*left > 0 && topic->kind >= first && topic->kind <= last &&
		    topic->rows < topic->wanted_rows) {
			topic->rows++;
			--*left;
		}
	return *left < before;
}

static void measure_topic(struct briefing_topic *topic, struct item_room room)
{
	CLEANUP(lines_release) struct lines whole = {0};

	write_whole_topic(&whole, topic, room);
	topic->wanted_rows = (int)whole.all.len;
}

/* Gives the first loss all rows that it needs with its reason. */
static void complete_first_loss(struct briefing *b, struct item_room room, int *left)
{
	CLEANUP(lines_release) struct lines first = {0};

	if (!b->topics.len || b->topics.at->kind != TOPIC_LOSSES)
		return;
	write_first_items(&first, b->topics.at, 1, room);
	b->topics.at->rows = larger(least((int)first.all.len, *left) - 1, 0); /* it gets one more */
	*left -= b->topics.at->rows;
}

static void share_rows(struct briefing *b, struct item_room room, int left)
{
	complete_first_loss(b, room, &left);
	deal_rows(b, TOPIC_NAMES, TOPIC_REMINDER, &left);
	deal_rows(b, TOPIC_INVENTORY, TOPIC_INVENTORY, &left);
	for (enum topic_kind kind = TOPIC_NAMES; kind <= TOPIC_EXTRA; kind++)
		while (deal_rows(b, kind, kind, &left))
			continue;
}

/* Offers each topic the rows that those before it can't fill. Returns those that are left. */
static int pass_on_unused_rows(struct briefing *b, struct item_room room, int unused)
{
	VEC_EACH(topic, &b->topics) {
		CLEANUP(lines_release) struct lines trial = {0};

		if (topic->rows >= topic->wanted_rows)
			continue;
		topic->rows += unused;
		write_topic(&trial, topic, room);
		unused = topic->rows - (int)trial.all.len;
		topic->rows -= unused;
	}
	return unused;
}

/* Cuts the names in an item if that saves a row, and the pane is short of them. */
static const char *shorten_item(struct briefing *b, const struct pane *p, const char *item,
                                int cells)
{
	const char *shortest = TEXT(&b->arena, sb_add_fitted_text, p->labels, item, cells, p->ascii);
	const int rows = (text_cells(shortest) + cells - 1) / cells;
	const int lost_to_wrapping = (rows - 1) * cells / 4;

	return TEXT(&b->arena, sb_add_fitted_text, p->labels, item, rows * cells - lost_to_wrapping,
	            p->ascii);
}

/* Gives the items their labels, and sets the rows that each topic wants. */
static void label_and_measure(struct briefing *b, const struct pane *p, struct item_room room,
                              int rows)
{
	int wanted = 0;

	VEC_EACH(topic, &b->topics) {
		measure_topic(topic, room);
		wanted += topic->wanted_rows;
	}
	const int cells = wanted > rows ? larger(room.width - room.tab, 1) : UINT16_MAX;

	VEC_EACH(topic, &b->topics) {
		bool is_shorter = false;

		ARRAY_EACH(item, topic->items.at,
		           p->labels ? MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN) : 0) {
			const char *whole = *item;

			*item = shorten_item(b, p, whole, cells);
			is_shorter |= strcmp(whole, *item) != 0;
		}
		if (is_shorter)
			measure_topic(topic, room);
	}
}

void pane_add_briefing(struct pane *p, struct briefing *b, int rows)
{
	struct item_room room = {.width = p->width, .pane = p};

	VEC_KEEP(topic, &b->topics, topic->items.len > 0);
	VEC_EACH(topic, &b->topics)
		room.tab = larger(room.tab, text_cells(topic->label) + text_cells(": "));
	label_and_measure(b, p, room, rows - (int)p->lines.all.len);
	share_rows(b, room, rows - (int)p->lines.all.len);
	const int unused = pass_on_unused_rows(b, room, 0);

	if (unused)
		pass_on_unused_rows(b, room, unused);
	VEC_EACH(topic, &b->topics) {
		const size_t before = p->lines.all.len;

		p->lines.section++;
		const bool is_complete = write_topic(&p->lines, topic, room);
		const int written = (int)(p->lines.all.len - before);

		if (!is_complete)
			p->withheld += (size_t)(topic->wanted_rows - written);
	}
}

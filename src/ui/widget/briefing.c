/* briefing - shares the rows of a pane among topics, and shortens each to its share */
#include "ui/widget/briefing_p.h"

#include "base/text.h"

enum { MAX_ITEMS_WRITTEN = 200 };

/* Where the items are. */
struct item_room {
	int tab, width;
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

/* Adds "a, b and 3 more". */
static void add_first_items(struct strbuf *sb, const struct briefing_topic *topic, size_t n)
{
	const char *separator = topic->kind == TOPIC_NAMES ? ", " : "; ";

	ARRAY_EACH(item, topic->items.at, n)
		sb_addf(sb, "%s%s", sb->len ? separator : "", *item);
	if (n < topic->items.len)
		sb_addf(sb, "%s%zu more", topic->kind == TOPIC_NAMES ? " and " : "; ",
		        topic->items.len - n);
}

static void write_first_items(struct lines *ls, const struct briefing_topic *topic, size_t n,
                              struct item_room room)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	add_first_items(&text, topic, n);
	write_topic_label(ls, topic, room.tab);
	lines_wrap_on(ls, topic->style, room.tab, room.tab, room.width, sb_text(&text));
}

static void write_whole_topic(struct lines *ls, const struct briefing_topic *topic,
                              struct item_room room)
{
	if (topic->kind == TOPIC_NAMES || topic->items.len > MAX_ITEMS_WRITTEN) {
		write_first_items(ls, topic, MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN), room);
		return;
	}
	write_topic_label(ls, topic, room.tab);
	VEC_EACH(item, &topic->items) {
		if (item > topic->items.at) {
			lines_begin(ls, NO_PLACE);
			lines_addf(ls, STYLE_PLAIN, "%*s", room.tab, "");
		}
		lines_wrap_on(ls, topic->style, room.tab, room.tab + 2, room.width, *item);
	}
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

		add_first_items(&text, topic, 1);
		write_topic_label(ls, topic, room.tab);
		lines_add(ls, topic->style, sb_text(&text));
	}
	return n == topic->items.len;
}

/* ---- all topics ---- */

/* Gives a row to each topic up to this kind that wants one. Returns whether any did. */
static bool deal_rows(struct briefing *b, enum topic_kind last, int *left)
{
	const int before = *left;

	VEC_EACH(topic, &b->topics)
		if (*left > 0 && topic->kind <= last && topic->rows < topic->dense_rows) {
			topic->rows++;
			--*left;
		}
	return *left < before;
}

/* Gives each item its own line where that is affordable. The later topics have the longer items. */
static void loosen_sentences(struct briefing *b, enum topic_kind last, int *left)
{
	for (size_t i = b->topics.len; i-- > 0;) {
		struct briefing_topic *topic = &b->topics.at[i];
		const int more = topic->wanted_rows - topic->rows;

		if (topic->kind > last || more > *left)
			continue;
		topic->rows += more;
		*left -= more;
	}
}

static void measure_topic(struct briefing_topic *topic, struct item_room room)
{
	CLEANUP(lines_release) struct lines whole = {0}, dense = {0};

	write_whole_topic(&whole, topic, room);
	write_first_items(&dense, topic, MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN), room);
	topic->wanted_rows = (int)whole.all.len;
	topic->dense_rows = least((int)dense.all.len, topic->wanted_rows);
}

static void share_rows(struct briefing *b, int left)
{
	deal_rows(b, TOPIC_REMINDER, &left);
	for (enum topic_kind last = TOPIC_NAMES; last <= TOPIC_EXTRA; last++) {
		if (last == TOPIC_EXTRA)
			loosen_sentences(b, TOPIC_REMINDER, &left);
		while (deal_rows(b, last, &left))
			continue;
	}
	if (!b->has_sequel)
		loosen_sentences(b, TOPIC_EXTRA, &left);
}

void pane_add_briefing(struct pane *p, struct briefing *b, int rows)
{
	struct item_room room = {.width = p->width};
	int unused = 0;

	VEC_KEEP(topic, &b->topics, topic->items.len > 0);
	VEC_EACH(topic, &b->topics)
		room.tab = larger(room.tab, text_cells(topic->label) + text_cells(": "));
	VEC_EACH(topic, &b->topics)
		measure_topic(topic, room);
	share_rows(b, rows - (int)p->lines.all.len);
	VEC_EACH(topic, &b->topics) {
		const size_t before = p->lines.all.len;

		p->lines.section++;
		topic->rows += unused;
		const bool is_complete = write_topic(&p->lines, topic, room);
		const int written = (int)(p->lines.all.len - before);

		unused = topic->rows - written;
		if (!is_complete)
			p->withheld += (size_t)(topic->wanted_rows - written);
	}
}

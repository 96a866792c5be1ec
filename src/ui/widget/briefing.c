/* briefing - shares the rows of a pane among topics, and leaves out what has none */
#include "ui/widget/briefing_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"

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
	vec_push(&b->topics,
	         (struct briefing_topic){
				 .label = label, .kind = kind, .style = style, .nvital = kind == TOPIC_WAY});
}

void briefing_noted_item(struct briefing *b, const char *before, const char *name, const char *note)
{
	vec_push(&b->topics.at[b->topics.len - 1].items,
	         (struct briefing_item){before, name, note, .urgency = ITEM_TOLD});
}

void briefing_item(struct briefing *b, const char *text)
{
	briefing_noted_item(b, "", arena_strdup(&b->arena, text), "");
}

void briefing_alternative(struct briefing *b, const char *text)
{
	struct briefing_topic *topic = &b->topics.at[b->topics.len - 1];

	briefing_item(b, text);
	topic->items.at[topic->items.len - 1].is_alternative = true;
}

void briefing_urge_item(struct briefing *b, enum item_urgency urgency)
{
	struct briefing_topic *topic = &b->topics.at[b->topics.len - 1];

	topic->items.at[topic->items.len - 1].urgency = urgency;
}

struct label_order {
	const char *const *labels;
	size_t n;
};

static size_t rank_of_label(const struct label_order *order, const char *label)
{
	for (size_t i = 0; i < order->n; i++)
		if (!strcmp(order->labels[i], label))
			return i;
	return *label ? rank_of_label(order, "") : order->n;
}

static int compare_labels(const void *a, const void *b, void *order)
{
	const struct briefing_topic *x = a, *y = b;

	return ORDER(rank_of_label(order, x->label), rank_of_label(order, y->label));
}

void briefing_sort_topics(struct briefing *b, const char *const *labels, size_t n)
{
	vec_sort_with(&b->topics, compare_labels, (&(struct label_order){labels, n}));
}

void briefing_keep_items(struct briefing *b, size_t n)
{
	b->topics.at[b->topics.len - 1].nvital = n;
}

void briefing_join_items(struct briefing *b, int cells)
{
	struct briefing_topic *topic = &b->topics.at[b->topics.len - 1];
	CLEANUP(sb_release) struct strbuf joined = {0};

	VEC_EACH(item, &topic->items)
		sb_addf(&joined, "%s%s", joined.len ? "; " : "", item->text);
	if (!joined.len || text_cells(sb_text(&joined)) > cells)
		return;
	vec_clear(&topic->items);
	briefing_item(b, sb_text(&joined));
}

/* ---- one topic ---- */

static void write_topic_label(struct lines *ls, const struct briefing_topic *topic, int tab)
{
	lines_begin(ls, NO_PLACE);
	if (topic->continues)
		lines_addf(ls, STYLE_FAINT, "%*s", tab, "");
	else
		lines_addf(ls, STYLE_FAINT, "%s:%*s", topic->label, tab - text_cells(topic->label) - 1, "");
}

static bool is_list_of_names(const struct briefing_topic *topic)
{
	return topic->kind == TOPIC_HARM || topic->kind == TOPIC_NAMES ||
	       topic->kind == TOPIC_INVENTORY;
}

static bool are_in_one_group(const struct briefing_item *a, const struct briefing_item *b)
{
	return !strcmp(a->note, b->note) && !strcmp(a->before, b->before);
}

/* Adds item `i` of the first `n` names, and a separator or the number of the others. */
static void add_name_in_list(struct strbuf *sb, const struct briefing_topic *topic, size_t i,
                             size_t n)
{
	const struct briefing_item *item = &topic->items.at[i];
	const bool goes_on = i + 1 < n && are_in_one_group(item, item + 1);

	if (!i || !are_in_one_group(item - 1, item))
		sb_add(sb, item->before);
	sb_add(sb, item->text);
	if (*item->note && !goes_on)
		sb_addf(sb, " (%s)", item->note);
	if (i + 1 < n)
		sb_add(sb, goes_on ? "," : ";");
	else if (n < topic->items.len)
		sb_addf(sb, "%s and %zu more", *item->note ? ";" : "", topic->items.len - n);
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
	CLEANUP(sb_release) struct strbuf text = {0};
	int x = room.tab;

	for (size_t i = 0; i < n; i++) {
		sb_clear(&text);
		add_name_in_list(&text, topic, i, n);
		const int cells = text_cells(sb_text(&text));

		if (i && x + 1 + cells > room.width) {
			begin_item_row(ls, room.tab);
			x = room.tab;
		}
		if (x > room.tab)
			lines_addf(ls, topic->style, " %s", sb_text(&text));
		else
			lines_wrap_on(ls, topic->style, room.tab, room.tab, room.width, sb_text(&text));
		x += (x > room.tab) + cells;
	}
}

/* Returns how many items, from the nth on, continue the way out before it. */
static size_t count_further_steps(const struct briefing_topic *topic, size_t n)
{
	size_t end = n;

	while (topic->is_procedure && end < topic->items.len && !topic->items.at[end].is_alternative)
		end++;
	return end - n;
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

		sb_add(&text, topic->items.at[i].text);
		const size_t further = i + 1 == n ? count_further_steps(topic, n) : 0;

		if (further)
			sb_addf(&text, "; %zu more %s", further,
			        further == 1 ? "step follows" : "steps follow");
		if (i)
			begin_item_row(ls, room.tab);
		lines_wrap_on(ls, topic->style, room.tab, room.tab + 2, room.width, sb_text(&text));
	}
}

/* Returns the rows that the first `n` items of a topic take. */
static int count_rows_of_first(const struct briefing_topic *topic, size_t n, struct item_room room)
{
	CLEANUP(lines_release) struct lines first = {0};

	if (n)
		write_first_items(&first, topic, MIN(n, topic->items.len), room);
	return (int)first.all.len;
}

static size_t count_written_items(const struct briefing_topic *topic)
{
	return MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN);
}

/* A last step takes no more rows than the remark that it follows. */
static size_t count_vital_items(const struct briefing_topic *topic)
{
	if (topic->kind == TOPIC_WARNING)
		return topic->items.len;
	if (topic->kind == TOPIC_WAY && count_further_steps(topic, 1) == 1)
		return 2;
	return MAX(topic->nvital, (size_t)(topic->kind == TOPIC_HARM));
}

static int most_urgent_first(const void *a, const void *b)
{
	const struct briefing_item *x = a, *y = b;

	return ORDER(y->urgency, x->urgency);
}

/* ---- all topics ---- */

struct row_dealer {
	struct item_room room;
	int left;
};

/* Shows up to `n` items of a topic, as far as they fit whole into `most` further rows. */
static void show_items_in(struct row_dealer *d, struct briefing_topic *topic, size_t n, int most)
{
	const int limit = topic->rows + least(most, d->left);
	size_t low = topic->nshown, high = MIN(n, count_written_items(topic));

	if (high > low && count_rows_of_first(topic, high, d->room) <= limit)
		low = high;
	while (low + 1 < high) { /* bisection: `low` items fit, and `high` don't */
		const size_t middle = low + (high - low) / 2;

		*(count_rows_of_first(topic, middle, d->room) <= limit ? &low : &high) = middle;
	}
	if (low == topic->nshown)
		return;
	const int rows = count_rows_of_first(topic, low, d->room);

	d->left -= rows - topic->rows;
	topic->rows = rows;
	topic->nshown = low;
}

/* A list also fills the rest of its last row. */
static void show_items(struct row_dealer *d, struct briefing_topic *topic, size_t n)
{
	show_items_in(d, topic, n, d->left);
	if (is_list_of_names(topic))
		show_items_in(d, topic, SIZE_MAX, 0);
}

static void show_items_of_kinds(struct row_dealer *d, struct briefing *b, enum topic_kind first,
                                enum topic_kind last, size_t n)
{
	VEC_EACH(topic, &b->topics)
		if (topic->kind >= first && topic->kind <= last)
			show_items(d, topic, n);
}

static size_t count_untold_items(const struct briefing_topic *topic)
{
	size_t n = 0;

	VEC_EACH(item, &topic->items)
		n += item->urgency == ITEM_UNTOLD;
	return n;
}

/* The first way out keeps its rows, unless the pane is too small even for the kinds of harm. */
static void show_vital_items(struct row_dealer *d, struct briefing *b)
{
	enum { WORST_HARMS = 3 }; /* lost, may lose and stopped */

	if (d->left > WORST_HARMS)
		show_items_of_kinds(d, b, TOPIC_WAY, TOPIC_WAY, 1);
	VEC_EACH(topic, &b->topics)
		if (topic->kind <= TOPIC_WARNING)
			show_items(d, topic, topic->kind == TOPIC_WAY ? 1 : count_vital_items(topic));
}

static void share_rows(struct row_dealer *d, struct briefing *b)
{
	enum { FEW_UNTOLD = 8 }; /* so many names that the screen has nowhere else precede the causes */

	show_vital_items(d, b);
	VEC_EACH(topic, &b->topics)
		if (count_untold_items(topic) <= FEW_UNTOLD)
			show_items(d, topic, count_untold_items(topic));
	show_items_of_kinds(d, b, TOPIC_NAMES, TOPIC_SENTENCES, 1);
	VEC_EACH(topic, &b->topics)
		show_items(d, topic, count_vital_items(topic));
	show_items_of_kinds(d, b, TOPIC_REMINDER, TOPIC_REMINDER, 1);
	show_items_of_kinds(d, b, TOPIC_SENTENCES, TOPIC_SENTENCES, 2);
	show_items_of_kinds(d, b, TOPIC_WAY, TOPIC_WAY, 2);
	show_items_of_kinds(d, b, TOPIC_HARM, TOPIC_REMINDER, SIZE_MAX);
	show_items_of_kinds(d, b, TOPIC_INVENTORY, TOPIC_EXTRA, 1);
	for (enum topic_kind kind = TOPIC_INVENTORY; kind <= TOPIC_FILLER; kind++)
		show_items_of_kinds(d, b, kind, kind, SIZE_MAX);
}

/* Drops the empty topics, gives the items their labels, and sets the rows that each topic wants. */
static struct item_room prepare_topics(struct briefing *b, const struct pane *p)
{
	struct item_room room = {p->tab, p->width};

	VEC_KEEP(topic, &b->topics, topic->items.len > 0);
	VEC_EACH(topic, &b->topics)
		room.tab = larger(room.tab, text_cells(topic->label) + text_cells(": "));
	VEC_EACH(topic, &b->topics) {
		ARRAY_EACH(item, topic->items.at,
		           p->labels ? MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN) : 0) {
			if (strchr(item->text, '.'))
				item->text = TEXT(&b->arena, sb_add_labeled_text, p->labels, item->text);
			if (strchr(item->note, '.'))
				item->note = TEXT(&b->arena, sb_add_labeled_text, p->labels, item->note);
		}
		topic->wanted_rows = count_rows_of_first(topic, count_written_items(topic), room);
	}
	return room;
}

struct briefing_rows briefing_measure(struct briefing *b, const struct model *labels, int width)
{
	struct briefing_rows rows = {0, 0, 0};
	const struct item_room room = prepare_topics(b,
	                                             &(struct pane){.width = width, .labels = labels});

	VEC_EACH(topic, &b->topics) {
		const int vital = least(count_rows_of_first(topic, count_vital_items(topic), room),
		                        topic->wanted_rows);

		rows.vital += vital;
		rows.essential += topic->kind == TOPIC_SENTENCES ?
		                      topic->wanted_rows :
		                      larger(vital, topic->kind <= TOPIC_EXTRA);
		rows.all += topic->wanted_rows;
	}
	return rows;
}

/* Returns how many statements a topic leaves out. A list is one, and counts its own rest. */
static size_t count_left_out(const struct briefing_topic *topic)
{
	if (topic->kind == TOPIC_FILLER)
		return 0;
	return is_list_of_names(topic) ? !topic->nshown : topic->items.len - topic->nshown;
}

void pane_add_briefing(struct pane *p, struct briefing *b, int rows)
{
	struct row_dealer dealer = {prepare_topics(b, p), rows - (int)p->lines.all.len};
	const char *last_label = "";
	int wanted = 0;

	VEC_EACH(topic, &b->topics)
		wanted += topic->wanted_rows;
	ARRAY_EACH(topic, b->topics.at, wanted > dealer.left ? b->topics.len : 0)
		vec_sort(&topic->items, most_urgent_first);
	share_rows(&dealer, b);
	VEC_EACH(topic, &b->topics) {
		p->withheld += count_left_out(topic);
		if (!topic->nshown)
			continue;
		topic->continues = !strcmp(topic->label, last_label);
		last_label = topic->label;
		p->lines.section++;
		write_first_items(&p->lines, topic, topic->nshown, dealer.room);
	}
}

/* briefing - shares the rows of a pane among topics, and shortens each to its share */
#include "ui/widget/briefing_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"

/* Where the items are. */
struct item_room {
	int tab, width;
	bool ascii;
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

/* Adds one row for a topic of which not even the first item fits whole. */
static void add_cut_topic(struct strbuf *sb, const struct briefing_topic *topic,
                          struct item_room room)
{
	const struct briefing_item *first = topic->items.at;
	const int cells = room.width - room.tab;

	if (!is_list_of_names(topic)) {
		sb_add_first_words(sb, first->text, cells, room.ascii);
		return;
	}
	sb_addf(sb, "%s%s", first->before, first->text);
	if (topic->items.len > 1)
		sb_addf(sb, " and %zu more", topic->items.len - 1);
	if (text_cells(sb_text(sb)) <= cells)
		return;
	sb_clear(sb);
	if (topic->kind == TOPIC_HARM)
		sb_addf(sb, topic->items.len == 1 ? "1 service" : "%zu services", topic->items.len);
	else
		sb_add_first_words(sb, first->text, cells, room.ascii);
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

/* Counts the sentences that are left out, or without room for that, hints at them. */
static void end_with_rest(struct lines *ls, enum topic_kind kind, size_t n, struct item_room room)
{
	const struct line *last = &ls->all.at[ls->all.len - 1];
	CLEANUP(sb_release) struct strbuf rest = {0};
	int x = 0;

	ARRAY_EACH(span, ls->spans.at + last->first_span, last->nspans) {
		sb_addn(&rest, ls->text.text + span->start, span->len);
		x = larger(span->column, x) + text_cells(sb_text(&rest));
		sb_clear(&rest);
	}
	if (kind == TOPIC_REMINDER) /* such a sentence may end with names itself */
		sb_addf(&rest, " (%zu more line%s)", n, n == 1 ? "" : "s");
	else
		sb_addf(&rest, "; and %zu more", n);
	if (x + text_cells(sb_text(&rest)) <= room.width)
		lines_add(ls, STYLE_FAINT, sb_text(&rest));
	else if (x + text_cells(room.ascii ? " ..." : " …") <= room.width)
		lines_add(ls, STYLE_FAINT, room.ascii ? " ..." : " …");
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
	if (n && n < topic->items.len && !topic->is_procedure)
		end_with_rest(ls, topic->kind, topic->items.len - n, room);
}

static void write_whole_topic(struct lines *ls, const struct briefing_topic *topic,
                              struct item_room room)
{
	write_first_items(ls, topic, MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN), room);
}

/* Returns the rows that the first `n` items of a topic take. */
static int count_rows_of_first(const struct briefing_topic *topic, size_t n, struct item_room room)
{
	CLEANUP(lines_release) struct lines first = {0};

	write_first_items(&first, topic, MIN(n, topic->items.len), room);
	return (int)first.all.len;
}

/* Begins at the topic's share of its items, which is close, since most are of similar length. */
static size_t count_fitting_items(const struct briefing_topic *topic, struct item_room room)
{
	const size_t most = MIN(topic->items.len, (size_t)MAX_ITEMS_WRITTEN);
	size_t n = most * (size_t)topic->rows / (size_t)topic->wanted_rows;

	while (n < most && count_rows_of_first(topic, n + 1, room) <= topic->rows)
		n++;
	while (n && count_rows_of_first(topic, n, room) > topic->rows)
		n--;
	return n;
}

static bool is_vital(const struct briefing_topic *topic)
{
	return topic->kind <= TOPIC_WARNING || topic->nvital || topic->summary;
}

static int count_vital_rows(const struct briefing_topic *topic, struct item_room room)
{
	if (topic->summary)
		return 1;
	if (topic->kind == TOPIC_WARNING)
		return topic->wanted_rows;
	if (topic->kind == TOPIC_WAY && count_further_steps(topic, 1) == 1) /* not just counted */
		return count_rows_of_first(topic, 2, room);
	if (topic->nvital)
		return least(count_rows_of_first(topic, topic->nvital, room), topic->wanted_rows);
	return topic->kind == TOPIC_HARM;
}

static int most_urgent_first(const void *a, const void *b)
{
	const struct briefing_item *x = a, *y = b;

	return ORDER(y->urgency, x->urgency);
}

/* Returns a copy of a topic in the order in which it is cut. The caller frees its items. */
static struct briefing_topic order_by_urgency(const struct briefing_topic *topic)
{
	struct briefing_topic copy = *topic;

	memset(&copy.items, 0, sizeof(copy.items));
	VEC_EACH(item, &topic->items)
		vec_push(&copy.items, *item);
	vec_sort(&copy.items, most_urgent_first);
	return copy;
}

/* Returns the rows in which a topic names all that the rest of the screen doesn't. */
static int count_urgent_rows(const struct briefing_topic *topic, struct item_room room)
{
	struct briefing_topic urgent = order_by_urgency(topic);
	size_t n = 0;

	while (n < MIN(urgent.items.len, (size_t)MAX_ITEMS_WRITTEN) &&
	       urgent.items.at[n].urgency == ITEM_UNTOLD)
		n++;
	const int rows = n ? count_rows_of_first(&urgent, n, room) : 0;

	vec_free(&urgent.items);
	return least(rows, topic->wanted_rows);
}

/* Writes the first items of a topic that has too few rows. Returns how many these are. */
static size_t write_cut_topic(struct lines *ls, const struct briefing_topic *topic,
                              struct item_room room)
{
	const size_t n = count_fitting_items(topic, room);

	if (n) {
		write_first_items(ls, topic, n, room);
	} else if (topic->rows && topic->kind != TOPIC_FILLER && !topic->is_never_cut) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (topic->summary && text_cells(topic->summary) > room.width - room.tab)
			sb_add_first_words(&text, topic->summary, room.width - room.tab, room.ascii);
		else if (topic->summary)
			sb_add(&text, topic->summary);
		else
			add_cut_topic(&text, topic, room);
		write_topic_label(ls, topic, room.tab);
		lines_add(ls, topic->style, sb_text(&text));
	}
	return n;
}

/* Writes a topic in at most its rows. Returns whether it is complete. */
static bool write_topic(struct lines *ls, const struct briefing_topic *topic, struct item_room room)
{
	if (topic->rows >= topic->wanted_rows) {
		write_whole_topic(ls, topic, room);
		return true;
	}
	struct briefing_topic urgent = order_by_urgency(topic);
	const size_t n = write_cut_topic(ls, &urgent, room);

	vec_free(&urgent.items);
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

/* Gives each topic of a kind the rows for its first `n` items, as far as they go. */
static void complete_first_items(struct briefing *b, enum topic_kind kind, size_t n,
                                 struct item_room room, int *left)
{
	VEC_EACH(topic, &b->topics) {
		const int more = topic->kind == kind ? count_rows_of_first(topic, n, room) - topic->rows :
		                                       0;

		if (more > 0 && more <= *left) {
			topic->rows += more;
			*left -= more;
		}
	}
}

static void deal_all_rows(struct briefing *b, enum topic_kind kind, int *left)
{
	while (deal_rows(b, kind, kind, left))
		continue;
}

static void deal_rows_up_to(struct briefing_topic *topic, int wanted, int *left)
{
	const int more = larger(least(wanted - topic->rows, *left), 0);

	topic->rows += more;
	*left -= more;
}

static void deal_first_rows(struct briefing *b, enum topic_kind last, int *left)
{
	VEC_EACH(topic, &b->topics)
		deal_rows_up_to(topic, topic->kind <= last, left);
}

/* Each vital or essential topic gets a row before any but a warning gets a second. */
static void deal_vital_rows(struct briefing *b, struct item_room room, int *left)
{
	enum { WORST_HARMS = 3 }; /* lost, may lose and stopped; the way out precedes the others */

	VEC_EACH(topic, &b->topics)
		if (topic->kind == TOPIC_WAY && *left > WORST_HARMS)
			deal_rows_up_to(topic, 1, left);
	VEC_EACH(topic, &b->topics)
		deal_rows_up_to(topic, topic->kind <= TOPIC_WARNING, left);
	VEC_EACH(topic, &b->topics)
		deal_rows_up_to(topic, is_vital(topic), left);
	VEC_EACH(topic, &b->topics)
		if (topic->kind <= TOPIC_WARNING)
			deal_rows_up_to(topic, count_vital_rows(topic, room), left);
	complete_first_items(b, TOPIC_WARNING, 1, room, left);
	deal_first_rows(b, TOPIC_SENTENCES, left);
	VEC_EACH(topic, &b->topics)
		deal_rows_up_to(topic, count_vital_rows(topic, room), left);
}

/* Lets the lists name the services that the screen has nowhere else, a row at a time. */
static void deal_urgent_rows(struct briefing *b, struct item_room room, int *left)
{
	for (int before = -1; *left > 0 && *left != before;) {
		before = *left;
		VEC_EACH(topic, &b->topics)
			if (topic->kind == TOPIC_HARM && *left > 0)
				deal_rows_up_to(topic, least(topic->rows + 1, count_urgent_rows(topic, room)),
				                left);
	}
}

/* Sentences get their ends, and the way out its alternative, before the lists of harm wrap. */
static void share_rows(struct briefing *b, struct item_room room, int left)
{
	deal_vital_rows(b, room, &left);
	deal_first_rows(b, TOPIC_REMINDER, &left);
	deal_urgent_rows(b, room, &left);
	complete_first_items(b, TOPIC_SENTENCES, 1, room, &left); /* its end has the cause */
	complete_first_items(b, TOPIC_NAMES, 1, room, &left);
	complete_first_items(b, TOPIC_WAY, 2, room, &left);
	deal_first_rows(b, TOPIC_EXTRA, &left);
	complete_first_items(b, TOPIC_SENTENCES, 2, room, &left);
	complete_first_items(b, TOPIC_REMINDER, 1, room, &left);
	complete_first_items(b, TOPIC_EXTRA, 1, room, &left);
	deal_all_rows(b, TOPIC_HARM, &left);
	deal_all_rows(b, TOPIC_NAMES, &left);
	deal_all_rows(b, TOPIC_SENTENCES, &left);
	for (enum topic_kind kind = TOPIC_WAY; kind <= TOPIC_FOOTNOTE; kind++)
		deal_all_rows(b, kind, &left);
	complete_first_items(b, TOPIC_FILLER, MAX_ITEMS_WRITTEN, room, &left);
}

/* Offers each topic the rows that those before it can't fill. Returns those that are left. */
static int pass_on_unused_rows(struct briefing *b, struct item_room room, int unused)
{
	VEC_EACH(topic, &b->topics) {
		CLEANUP(lines_release) struct lines trial = {0};

		if (topic->rows >= topic->wanted_rows || topic->kind == TOPIC_FILLER)
			continue;
		topic->rows += unused;
		write_topic(&trial, topic, room);
		unused = topic->rows - (int)trial.all.len;
		topic->rows -= unused;
	}
	return unused;
}

/* Drops the empty topics, gives the items their labels, and sets the rows that each topic wants. */
static struct item_room prepare_topics(struct briefing *b, const struct pane *p)
{
	struct item_room room = {p->tab, p->width, p->ascii};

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
		measure_topic(topic, room);
	}
	return room;
}

struct briefing_rows briefing_measure(struct briefing *b, const struct model *labels, int width)
{
	struct briefing_rows rows = {0, 0, 0};
	const struct item_room room = prepare_topics(b,
	                                             &(struct pane){.width = width, .labels = labels});

	VEC_EACH(topic, &b->topics) {
		const int vital = count_vital_rows(topic, room);

		rows.vital += vital;
		rows.essential += topic->kind == TOPIC_SENTENCES ?
		                      topic->wanted_rows :
		                      larger(vital, topic->kind <= TOPIC_EXTRA);
		rows.all += topic->wanted_rows;
	}
	return rows;
}

void pane_add_briefing(struct pane *p, struct briefing *b, int rows)
{
	const struct item_room room = prepare_topics(b, p);

	share_rows(b, room, rows - (int)p->lines.all.len);
	const int unused = pass_on_unused_rows(b, room, 0);
	const char *last_label = "";

	if (unused)
		pass_on_unused_rows(b, room, unused);
	VEC_EACH(topic, &b->topics) {
		const size_t before = p->lines.all.len;

		topic->continues = !strcmp(topic->label, last_label);
		p->lines.section++;
		const bool is_complete = write_topic(&p->lines, topic, room);
		const int written = (int)(p->lines.all.len - before);

		last_label = written ? topic->label : last_label;
		if (!is_complete && topic->kind < TOPIC_FILLER)
			p->withheld += (size_t)(topic->wanted_rows - written);
	}
}

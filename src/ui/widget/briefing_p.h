/*
 * briefing - labeled lists that share the rows of a pane.
 *
 *	would stop:  zookeeper, kafka and 3 more
 *	way out:     bring back zone-a
 *	             or for billing, promote d1
 *
 * Each essential topic gets one row before any gets a second. The others get what is left.
 */
#ifndef UI_WIDGET_BRIEFING_P_H
#define UI_WIDGET_BRIEFING_P_H

#include "ui/widget/widget_p.h"

enum topic_kind {
	TOPIC_NAMES,     /* essential, and separated by commas */
	TOPIC_LOSSES,    /* essential, each on its own line, and those without room are counted */
	TOPIC_SENTENCES, /* essential, and each on its own line */
	TOPIC_REMINDER,  /* like that, but only its first row is essential */
	TOPIC_INVENTORY, /* separated by commas; its first row comes after those of the above */
	TOPIC_EXTRA,     /* each on its own line, and not essential */
};

struct briefing_topic {
	const char *label;
	enum topic_kind kind;
	enum text_style style;
	VEC(const char *) items;
	int rows, wanted_rows; /* that it gets, and that all items need */
};

struct briefing {
	VEC(struct briefing_topic) topics;
	struct arena arena;
};
void briefing_release(struct briefing *b);

/* Begins a topic, and borrows its label. It is left out if it gets no item. */
void briefing_topic(struct briefing *b, const char *label, enum topic_kind kind,
                    enum text_style style);
/* Adds a copy of a clean text to the last topic. */
void briefing_item(struct briefing *b, const char *text);
/* Adds the topics to a pane that has `rows` rows in all, and counts what is left out. */
void pane_add_briefing(struct pane *p, struct briefing *b, int rows);

#endif

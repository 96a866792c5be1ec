/*
 * briefing - labeled lists that share the rows of a pane.
 *
 *	stopped:  zookeeper, kafka (no quorum); billing (no primary); and 3 more
 *	way out:  bring back zone-a
 *	          or for billing, promote d1
 *
 * An item is a statement, which is printed whole or left out, and a list of names ends with the
 * count of the others. The vital topics get their rows first, then the first item of each essential
 * one, and then its others. Minor topics only get the rows that are left.
 */
#ifndef UI_WIDGET_BRIEFING_P_H
#define UI_WIDGET_BRIEFING_P_H

#include "ui/widget/widget_p.h"

enum { USUAL_LABEL_W = 12 };      /* "would lose: " */
enum { MAX_ITEMS_WRITTEN = 250 }; /* of a topic; it counts the others */

enum topic_kind {
	TOPIC_HARM,      /* its first row is vital; names in groups, each with a note */
	TOPIC_WAY,       /* its first item is vital; each on its own line */
	TOPIC_WARNING,   /* all of its items are vital */
	TOPIC_NAMES,     /* essential, and separated by commas */
	TOPIC_SENTENCES, /* essential, and each on its own line */
	TOPIC_REMINDER,  /* like that, but its further items come after those of the above */
	TOPIC_INVENTORY, /* minor, and separated by commas */
	TOPIC_EXTRA,     /* minor, and each on its own line */
	TOPIC_FOOTNOTE,  /* like that, in the rows that those above leave */
	TOPIC_FILLER,    /* the same, but not counted if it is left out */
};

/* How much the rest of the screen says about a name. A list that is cut begins with the last. */
enum item_urgency { ITEM_TOLD, ITEM_PARTLY_TOLD, ITEM_UNTOLD };

/* Neighbors with the same `before` and `note` share them. Both are empty in most topics. */
struct briefing_item {
	const char *before, *text, *note;
	bool is_alternative; /* of a way out: it and what follows replace the items before it */
	enum item_urgency urgency;
};

struct briefing_topic {
	const char *label;
	enum topic_kind kind;
	enum text_style style;
	VEC(struct briefing_item) items;
	bool is_procedure;     /* if it is shortened, it says that more steps follow */
	bool continues;        /* the rows above it have the same label, which isn't repeated */
	size_t nvital;         /* so many of its first items are vital, whatever its kind is */
	size_t nshown;         /* its first items that have got their rows */
	int rows, wanted_rows; /* of those, and of all items */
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
/* Adds "BEFOREname (note)" to the last topic, and borrows these clean texts. */
void briefing_noted_item(struct briefing *b, const char *before, const char *name,
                         const char *note);

/* Adds a copy of a clean text as another way out. */
void briefing_alternative(struct briefing *b, const char *text);
/* Sets the urgency of the last item. Names that are untold get rows before the minor topics do. */
void briefing_urge_item(struct briefing *b, enum item_urgency urgency);
/* Orders the topics as these labels are. An empty one stands for all others. */
void briefing_sort_topics(struct briefing *b, const char *const *labels, size_t n);
/* Puts the items of the last topic on one line, if they fit into `cells`. */
void briefing_join_items(struct briefing *b, int cells);
/* Makes the first `n` items of the last topic vital. */
void briefing_keep_items(struct briefing *b, size_t n);

struct briefing_rows {
	int vital, essential, all;
};
/* Returns the rows that the topics need in a pane of this width, with the labels of a model. */
struct briefing_rows briefing_measure(struct briefing *b, const struct model *labels, int width);
/* Adds the topics to a pane that has `rows` rows in all, and counts what is left out. */
void pane_add_briefing(struct pane *p, struct briefing *b, int rows);

/* ---- document_topics.c ---- */

/* Adds the lines of a document with one label as a topic. */
void brief_lines(struct briefing *b, const struct document *doc, enum document_label label,
                 enum topic_kind kind);
/*
 * Adds them to the last topic, with one item for equal texts. Each has a subject, and an item names
 * as many of these as leave it within `cells`.
 */
void brief_shared_lines(struct briefing *b, const struct document *doc, enum document_label label,
                        int cells);
/* Adds them to the last topic instead. */
void brief_more_lines(struct briefing *b, const struct document *doc, enum document_label label);

#endif

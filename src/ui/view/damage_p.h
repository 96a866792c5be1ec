/* damage - what the steps so far have done, as facts of a pane: every loss, then the causes. */
#ifndef UI_VIEW_DAMAGE_P_H
#define UI_VIEW_DAMAGE_P_H

#include "ui/view/loss_rows_p.h"
#include "ui/widget/briefing_p.h"

/* What the screen above a pane says about a service. An array of these may be NULL for nothing. */
struct told_of_service {
	bool state, loss; /* all that is wrong with its requests, and with its data */
	shard_flags amounts; /* otherwise, the kinds of loss that have their amount */
};

bool has_damage(const struct ui *ui);
/* Adds the line that names the services whose state something unknown decides. */
void document_add_doubts(struct document *doc, const struct ui *ui);
/* Writes the missing data in at most `rows` rows. It counts the services that it can't name. */
void write_losses(struct pane *p, const struct ui *ui, const struct told_of_service *told,
                  int rows);
/* Writes the losses for a pane with `rows` rows, then the services that fail, and why. */
void write_damage(struct pane *p, const struct ui *ui, const struct told_of_service *told,
                  int rows);
/* The same for a forecast. */
void write_future_damage(struct pane *p, const struct ui *ui, const struct cached_forecast *f,
                         const struct told_of_service *told, int rows);

/* Sets `sb` to "2 stopped; db LOST 5 s" for the harm that isn't told, in a form that fits. */
void add_unshown_harm(struct strbuf *sb, const struct ui *ui, const struct told_of_service *told,
                      int cells);

/* Writes only what the data after the steps depends on, such as the order of starts. */
void write_conditions(struct pane *p, const struct ui *ui);
/* ---- data_topics.c ---- */

/* These add the topics for data that is lost, or may be. `width` is that of the pane. */
void brief_present_losses(struct briefing *b, const struct ui *ui, int width);
void brief_future_losses(struct briefing *b, const struct ui *ui, const service_losses *losses,
                         int width);

#endif

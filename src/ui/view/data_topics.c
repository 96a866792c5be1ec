/* data_topics - one line for each loss, now and in a forecast, with the largest first */
#include "ui/view/damage_p.h"

#include "base/text.h"
#include "output/words/lost_data.h"

/* The losses of one kind. */
struct loss_topic {
	const char *title;
	enum document_label label; /* of their reasons */
	enum text_style style;
	service_losses losses;
};

static const char *find_reason(const struct document *causes, enum document_label label, size_t nth)
{
	VEC_EACH(line, &causes->lines)
		if (line->label == label && !nth--)
			return line->text;
	return "";
}

/* Lets the few short losses of a forecast, which has no reasons, share a row. */
static void join_short_losses(struct briefing *b, int cells)
{
	struct briefing_topic *topic = &b->topics.at[b->topics.len - 1];

	if (topic->items.len != 2)
		return;
	const char *both = arena_printf(&b->arena, "%s; %s", topic->items.at[0], topic->items.at[1]);

	if (text_cells(both) > cells)
		return;
	topic->items.at[0] = both;
	topic->items.len = 1;
}

/* Adds "db: all data in shard alpha; no copy is up". Shards are counted if their names are long. */
static void brief_loss_topic(struct briefing *b, const struct model *m,
                             const struct loss_topic *topic, const struct document *causes,
                             int width)
{
	enum { LABEL_W = 13, LABEL_AND_NAME_W = 26, WIDE_PANE_W = 100 };

	briefing_topic(b, topic->title, TOPIC_LOSSES, topic->style);
	for (size_t i = 0; i < topic->losses.len; i++) {
		const struct service_loss *loss = &topic->losses.at[i];
		const char *reason = find_reason(causes, topic->label, i);
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add_row_name(&text, m, loss->service);
		sb_add(&text, ": ");
		sb_add_lost_data(&text, m, loss, width - LABEL_AND_NAME_W);
		if (*reason)
			sb_addf(&text, "; %s", reason);
		briefing_item(b, sb_text(&text));
	}
	if (!causes->lines.len && width < WIDE_PANE_W)
		join_short_losses(b, width - LABEL_W);
}

static void brief_losses(struct briefing *b, const struct model *m, const service_losses *all,
                         struct loss_topic lost, const struct document *causes, int width)
{
	const struct loss_topic pending = {document_labels[LABEL_MAY_LOSE], LABEL_MAY_LOSE,
	                                   STYLE_AT_RISK,
	                                   service_losses_of_kind(all, PENDING_LOSS_FLAGS)};

	lost.label = LABEL_LOST;
	lost.losses = service_losses_of_kind(all, PERMANENT_LOSS_FLAGS);
	const bool is_pending_larger = lost.losses.len && pending.losses.len &&
	                               missing_data_compare(pending.losses.at->missing,
	                                                    lost.losses.at->missing) < 0;

	brief_loss_topic(b, m, is_pending_larger ? &pending : &lost, causes, width);
	brief_loss_topic(b, m, is_pending_larger ? &lost : &pending, causes, width);
	free_all(lost.losses.at, pending.losses.at);
}

void brief_future_losses(struct briefing *b, const struct ui *ui, const service_losses *losses,
                         int width)
{
	brief_losses(b, ui->m, losses, (struct loss_topic){"loses", .style = STYLE_AT_RISK},
	             &(struct document){0}, width);
}

void brief_present_losses(struct briefing *b, const struct ui *ui, int width)
{
	brief_losses(b, ui->m, &ui->report.losses,
	             (struct loss_topic){document_labels[LABEL_LOST], .style = STYLE_LOSES},
	             &ui->report.loss_causes, width);
}

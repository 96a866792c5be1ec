/* data_topics - what the pane says about lost data, now and in a forecast */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "output/words/lost_data.h"

enum { LABELS_W = 13, COUNT_OF_OTHERS_W = 11 };

/* Adds "db: all data in shard alpha" for each loss of a kind. Each may fill a row. */
static void brief_losses(struct briefing *b, const struct ui *ui, const service_losses *all,
                         shard_flags kind)
{
	CLEANUP(vec_release) service_losses losses = service_losses_of_kind(all, kind);
	const int row_w = REPLICAS(ui)->pane.width - LABELS_W;
	const int cells = losses.len > 1 ? row_w - COUNT_OF_OTHERS_W : row_w;

	VEC_EACH(loss, &losses) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add_row_name(&text, ui->m, loss->service);
		sb_add(&text, ": ");
		sb_add_lost_data(&text, ui->m, loss, cells - text_cells(sb_text(&text)));
		briefing_item(b, sb_text(&text));
	}
}

void brief_future_losses(struct briefing *b, const struct ui *ui, const service_losses *losses)
{
	briefing_topic(b, "loses", TOPIC_LOSSES, STYLE_AT_RISK);
	brief_losses(b, ui, losses, PERMANENT_LOSS_FLAGS);
	briefing_topic(b, document_labels[LABEL_MAY_LOSE], TOPIC_LOSSES, STYLE_AT_RISK);
	brief_losses(b, ui, losses, PENDING_LOSS_FLAGS);
}

void brief_present_losses(struct briefing *b, const struct ui *ui)
{
	briefing_topic(b, document_labels[LABEL_LOST], TOPIC_LOSSES, STYLE_LOSES);
	brief_losses(b, ui, &ui->report.losses, PERMANENT_LOSS_FLAGS);
	briefing_topic(b, document_labels[LABEL_MAY_LOSE], TOPIC_LOSSES, STYLE_AT_RISK);
	brief_losses(b, ui, &ui->report.losses, PENDING_LOSS_FLAGS);
	brief_lines(b, &ui->report.loss_causes, LABEL_WHY, TOPIC_LOSSES);
}

/* quorum_cells - the quorum of `whatif` in a cell, which may leave its count to the marks */
#include "ui/view/verdicts_p.h"

#include "analysis/reasons/reasons.h"
#include "base/text.h"
#include "output/words/quorum_words.h"
#include "ui/view/marks_p.h"

bool counts_single_replicas(const struct shard_snapshot *now)
{
	const enum quorum_unit unit = now->quorum.unit;

	return !now->outcome.split && !now->quorum.for_reads &&
	       (unit == UNIT_VOTES || unit == UNIT_IN_SYNC || unit == UNIT_FRAGMENTS ||
	        unit == UNIT_INSTANCES);
}

enum shown_count count_in_marks(const struct ui *ui, uint32_t shard,
                                const struct shard_snapshot *now)
{
	uint32_t living = 0;

	if (!counts_single_replicas(now) || shard_has_chosen_machines(ui->m, shard))
		return COUNT_IS_HIDDEN;
	ARRAY_EACH(state, grid_replica_states(ui, shard), shard_size(ui->m, shard))
		living += *state != REPLICA_FAILED && *state != REPLICA_SHUT_DOWN;
	return living == now->quorum.up ? COUNT_IS_SHOWN : COUNT_IS_HIDDEN;
}

const char *quorum_cell(struct arena *arena, const struct ui *ui, const struct shard_snapshot *now,
                        enum shown_count count, int cells)
{
	static const uint16_t unnumbered_sides[2];
	const char *text = TEXT(arena, sb_add_quorum, ui->m, now, unnumbered_sides, WORDING_SHORT);

	if (text_cells(text) > cells && count == COUNT_IS_SHOWN)
		text = arena_printf(arena, "needs %u", now->quorum.needed);
	if (text_cells(text) > cells)
		text = SEE_DETAILS;
	return text_cells(text) > cells ? "" : text;
}

enum text_style style_of_quorum(const struct shard_snapshot *now)
{
	return now->outcome.split || now->quorum.margin == QUORUM_LOST ? STYLE_STOPS : STYLE_PLAIN;
}

/* move_preview - asks a child process what edits would lead to, and keeps its answers. */
#include "ui/view/edit/edit_p.h"

static bool is_same_edit(const struct replica_edit *a, const struct replica_edit *b)
{
	return a->replica == b->replica && a->to == b->to;
}

const struct edit_preview *preview_of_edit(const struct ui *ui, const struct replica_edit *edit)
{
	VEC_EACH(preview, &ui->pending_move.previews)
		if (is_same_edit(&preview->edit, edit))
			return preview;
	return NULL;
}

static bool is_being_asked(const struct pending_move *move, const struct replica_edit *edit)
{
	for (size_t i = move->nread; i < move->asked.len; i++)
		if (is_same_edit(&move->asked.at[i], edit))
			return true;
	return false;
}

void previews_request(struct ui *ui, const edit_list *edits)
{
	struct pending_move *move = &ui->pending_move;
	bool is_any_missing = false;

	VEC_EACH(edit, edits)
		is_any_missing |= !preview_of_edit(ui, edit) && !is_being_asked(move, edit);
	if (!is_any_missing)
		return;
	vec_clear(&move->asked);
	move->nread = 0;
	VEC_EACH(edit, edits)
		if (!preview_of_edit(ui, edit) && !is_being_asked(move, edit))
			vec_push(&move->asked, *edit);
	background_query_start(ui, &move->query, NULL, write_previews);
}

static struct edit_preview read_preview(struct pending_move *move, size_t row)
{
	const struct preview_record *record = query_record(&move->query, row);
	struct edit_preview preview = {
		.edit = move->asked.at[row],
		.verdict = record->verdict,
		.latency = record->latency,
		.reason = arena_strdup(&move->arena, query_text(&move->query, row, PREVIEW_REASON)),
		.quorum = record->quorum,
		.facts = arena_alloc(&move->arena, MAX_FACTS * sizeof(*preview.facts)),
		.nfacts = record->nfacts,
	};

	for (uint32_t i = 0; i < record->nfacts; i++)
		preview.facts[i] = (struct compared_fact){
			.label = arena_strdup(&move->arena,
		                          query_text(&move->query, row, PREVIEW_FACTS + 3 * i)),
			.before = arena_strdup(&move->arena,
		                           query_text(&move->query, row, PREVIEW_FACTS + 3 * i + 1)),
			.after = arena_strdup(&move->arena,
		                          query_text(&move->query, row, PREVIEW_FACTS + 3 * i + 2)),
			.style = record->styles[i],
		};
	return preview;
}

bool previews_collect(struct ui *ui, int wait_ms)
{
	struct pending_move *move = &ui->pending_move;
	bool is_running = background_query_wait(ui, &move->query, wait_ms);

	for (; move->nread < move->query.rows.len; move->nread++)
		vec_push(&move->previews, read_preview(move, move->nread));
	for (; !is_running && move->nread < move->asked.len; move->nread++)
		vec_push(&move->previews, (struct edit_preview){
			.edit = move->asked.at[move->nread], .verdict = EDIT_UNKNOWN, .latency = DURATION_NONE,
			.reason = move->query.why ? move->query.why : "the preview has failed"});
	return is_running;
}

void previews_forget(struct ui *ui)
{
	struct pending_move *move = &ui->pending_move;

	background_query_end(&move->query);
	arena_release(&move->arena);
	vec_clear(&move->previews);
	vec_clear(&move->asked);
	move->nread = 0;
}

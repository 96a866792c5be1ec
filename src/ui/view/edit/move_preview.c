/* move_preview - asks a child process what edits would lead to, and keeps its answers. */
#include "ui/view/edit/edit_p.h"

static bool is_same_edit(const struct replica_edit *a, const struct replica_edit *b)
{
	return a->replica == b->replica && a->to == b->to;
}

const struct edit_preview *preview_of_edit(const struct ui *ui, const struct replica_edit *edit)
{
	VEC_EACH(preview, &ui->hand.previews)
		if (is_same_edit(&preview->edit, edit))
			return preview;
	return NULL;
}

static bool is_being_asked(const struct hand *h, const struct replica_edit *edit)
{
	for (size_t i = h->nread; i < h->asked.len; i++)
		if (is_same_edit(&h->asked.at[i], edit))
			return true;
	return false;
}

void previews_request(struct ui *ui, const edit_list *edits)
{
	struct hand *h = &ui->hand;
	bool is_any_missing = false;

	VEC_EACH(edit, edits)
		is_any_missing |= !preview_of_edit(ui, edit) && !is_being_asked(h, edit);
	if (!is_any_missing)
		return;
	vec_clear(&h->asked);
	h->nread = 0;
	VEC_EACH(edit, edits)
		if (!preview_of_edit(ui, edit) && !is_being_asked(h, edit))
			vec_push(&h->asked, *edit);
	background_query_start(ui, &h->query, NULL, write_previews);
}

static struct edit_preview read_preview(struct hand *h, size_t row)
{
	const struct preview_record *record = query_record(&h->query, row);
	struct edit_preview preview = {
		.edit = h->asked.at[row], .verdict = record->verdict, .latency = record->latency,
		.reason = arena_strdup(&h->arena, query_text(&h->query, row, PREVIEW_REASON)),
		.quorum = arena_strdup(&h->arena, query_text(&h->query, row, PREVIEW_QUORUM)),
		.up = arena_strdup(&h->arena, query_text(&h->query, row, PREVIEW_UP)),
		.facts = arena_alloc(&h->arena, MOST_FACTS * sizeof(*preview.facts)),
		.nfacts = record->nfacts,
	};

	for (uint32_t i = 0; i < record->nfacts; i++)
		preview.facts[i] = (struct compared_fact){
			.label = arena_strdup(&h->arena, query_text(&h->query, row, PREVIEW_FACTS + 3 * i)),
			.before = arena_strdup(&h->arena,
		                           query_text(&h->query, row, PREVIEW_FACTS + 3 * i + 1)),
			.after = arena_strdup(&h->arena, query_text(&h->query, row, PREVIEW_FACTS + 3 * i + 2)),
			.style = record->styles[i],
		};
	return preview;
}

bool previews_collect(struct ui *ui, int wait_ms)
{
	struct hand *h = &ui->hand;
	bool is_running = background_query_wait(&h->query, wait_ms);

	for (; h->nread < h->query.rows.len; h->nread++)
		vec_push(&h->previews, read_preview(h, h->nread));
	for (; !is_running && h->nread < h->asked.len; h->nread++)
		vec_push(&h->previews, (struct edit_preview){
			.edit = h->asked.at[h->nread], .verdict = EDIT_UNKNOWN, .latency = DURATION_NONE,
			.reason = h->query.why ? h->query.why : "the preview has failed"});
	return is_running;
}

void previews_forget(struct ui *ui)
{
	struct hand *h = &ui->hand;

	background_query_end(&h->query);
	arena_release(&h->arena);
	vec_clear(&h->previews);
	vec_clear(&h->asked);
	h->nread = 0;
}

/* loss_lines - says who misses data, and when that becomes a loss */
#include "words/loss_lines.h"

#include "words/vocabulary.h"

enum { MAX_NAMED_PER_LOSS = 3 };

static const char *name_group(struct document *doc, const struct loss_group *group)
{
	const size_t n = group->services.len;
	const char *names = document_list(doc, group->services.at, n,
	                                  document_limit(doc, n, MAX_NAMED_PER_LOSS),
	                                  sb_add_name_of_service);

	VEC_EACH(service, &group->services)
		if (doc->model->services[*service].nshards > 1)
			return document_text(doc, "{count %u} [shard|shards] of %s", group->nshards, names);
	return names;
}

void document_add_loss_groups(struct document *doc, const loss_groups *groups)
{
	VEC_EACH(group, groups) {
		document_line(doc, LABEL_DATA, "%s",
		              TEXT(&doc->arena, sb_add_missing_data, missing_data_per_shard(group->missing),
		                   MOOD_IS));
		document_subject(doc, "%s", name_group(doc, group));
	}
}

const char *document_loss_condition(struct document *doc, const struct state *s)
{
	CLEANUP(vec_release) place_list down = {0};

	if (s)
		state_marked_places(s, &down);
	if (s && state_partitioned(s))
		return down.len ? "the failures never end" : "the partition never ends";
	if (down.len == 1)
		return document_text(doc, "{place %u} never returns", down.at[0]);
	return "what failed never returns";
}

void document_add_loss_condition(struct document *doc, shard_flags shown, const struct state *s)
{
	const char *final = doc->is_preview ? "; 'would lose' is final" : "; LOST is final";
	const char *contrast = shown & PERMANENT_LOSS_FLAGS ? final : "";

	if (!(shown & PENDING_LOSS_FLAGS))
		return;
	document_line(doc, LABEL_TERMS, "'may lose' means lost if %s%s",
	              document_loss_condition(doc, s), contrast);
	doc->lines.at[doc->lines.len - 1].is_footnote = !*contrast;
}

void document_add_loss_condition_of(struct document *doc, const struct outcome_table *t)
{
	shard_flags shown = 0;

	VEC_EACH(line, &t->lines)
		shown |= line->now->missing.flags;
	document_add_loss_condition(doc, shown, t->state);
}

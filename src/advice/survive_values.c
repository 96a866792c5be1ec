/* survive_values - writes a service's `survive` with another failure, or with one more */
#include "advice/adviser_p.h"

/* Adds the failures that a target must survive, with commas between them. */
static void add_failures(struct strbuf *sb, const struct changed_survive *to, enum target target)
{
	CLEANUP(table_release) struct table listed = {0};

	ARRAY_EACH(own, to->sv->survive, to->sv->nsurvive) {
		const bool stays = !to->missed || strcmp(own->text, to->missed) != 0 ||
		                   (target == TARGET_DATA && to->keeps_data);
		const char *text = stays ? own->text : to->instead;
		const uint32_t n = (uint32_t)listed.len;

		if (own->targets[target] && text && table_find_or_add(&listed, hash_text(0, text), n) == n)
			sb_addf(sb, n ? ", %s" : "%s", text);
	}
	if (to->added && table_first(&listed, hash_text(0, to->added)) == TABLE_END)
		sb_addf(sb, listed.len ? ", %s" : "%s", to->added);
}

static void add_survive(struct strbuf *sb, struct arena *arena, const struct changed_survive *to)
{
	const char *of[TARGETS];

	for (enum target t = 0; t < TARGETS; t++)
		of[t] = TEXT(arena, add_failures, to, t);
	if (!strcmp(of[TARGET_WRITES], of[TARGET_READS]) &&
	    !strcmp(of[TARGET_WRITES], of[TARGET_DATA])) {
		sb_addf(sb, "[%s]", of[TARGET_WRITES]);
		return;
	}
	for (enum target t = 0; t < TARGETS; t++)
		if (*of[t])
			sb_addf(sb, "%s%s: [%s]", sb->len ? ", " : "{", target_names[t], of[t]);
	sb_addc(sb, '}');
}

const char *changed_survive_text(struct arena *arena, const struct changed_survive *to)
{
	return TEXT(arena, add_survive, arena, to);
}

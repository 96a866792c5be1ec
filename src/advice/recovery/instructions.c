/* instructions - selects the lines of a product's procedures that apply to a step */
#include "advice/recovery/recovery_p.h"

#include <string.h>

/* Moves past a condition at the start of a line. Returns it, or 0 if there is none. */
static condition_set read_condition(const char **line)
{
	static const struct condition_tag {
		const char *text;
		enum line_condition condition;
	} tags[] = {
		{"[if alone] ", IF_ALONE},     {"[if several] ", IF_SEVERAL},
		{"[if enough] ", IF_ENOUGH},   {"[if learner] ", IF_LEARNER},
		{"[if arbiter] ", IF_ARBITER}, {"[if unpromoted] ", IF_UNPROMOTED},
	};

	ARRAY_EACH(tag, tags, COUNT_OF(tags)) {
		if (strncmp(*line, tag->text, strlen(tag->text)) != 0)
			continue;
		*line += strlen(tag->text);
		return tag->condition;
	}
	return 0;
}

const char *select_instructions(struct arena *arena, const char *text, condition_set met)
{
	CLEANUP(sb_release) struct strbuf kept = {0};

	while (text && *text) {
		condition_set needed = 0, next;

		while ((next = read_condition(&text)))
			needed |= next;
		const size_t len = strcspn(text, "\n");

		if (!(needed & ~met))
			sb_addf(&kept, "%s%.*s", kept.len ? "\n" : "", (int)len, text);
		text += len + (text[len] == '\n');
	}
	return kept.len ? arena_strndup(arena, sb_text(&kept), kept.len) : NULL;
}

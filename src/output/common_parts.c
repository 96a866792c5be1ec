/* common_parts - lists of domains and the note about an early stop, as all reports write them */
#include "output/output.h"

#include "words/name_words.h"

void json_places(struct json *j, const char *key, const struct model *m, const place_id *places,
                 uint32_t n)
{
	json_open_array(j, key);
	for (uint32_t i = 0; i < n; i++)
		json_path(j, NULL, m, places[i]);
	json_close(j);
}

#define NAMES_SHOWN 5u

void sb_add_place_names(struct strbuf *sb, const struct model *m, const place_id *places, size_t n)
{
	sb_add_list_of(sb, m, places, n, n <= NAMES_SHOWN + 1 ? n : NAMES_SHOWN, sb_add_place);
}

void json_stopped_early(struct json *j, const struct analysis *a)
{
	const struct work_limit *w = analysis_work_limit(a);

	if (work_ended(w))
		json_text(j, "ended", work_end_names[w->ended]);
}

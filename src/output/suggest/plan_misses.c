/* plan_misses - names the requirements that the plan of `suggest` leaves missed, each once */
#include "output/suggest/plan_tasks_p.h"

#include "words/advice_words.h"
#include "words/outcome_text.h"

const char *message_after_plan(const struct suggestions *s, uint64_t key, const char *before)
{
	ARRAY_EACH(miss, s->remaining, s->nremaining)
		if (miss->key == key)
			return miss->message;
	return before;
}

/* Two requirements can have one message, such as `survive` and `rpo`. */
void told_misses_add(struct table *told, uint64_t key, const char *message)
{
	table_find_or_add(told, key, 0);
	table_find_or_add(told, hash_text(0, message), 0);
}

static bool is_told(const struct table *told, const struct remaining_miss *miss)
{
	return table_first(told, miss->key) != TABLE_END ||
	       table_first(told, hash_text(0, miss->message)) != TABLE_END;
}

void document_add_untold_misses(struct document *doc, const struct suggestions *s,
                                struct table *told)
{
	CLEANUP(table_release) struct table services = {0};
	size_t unnamed = 0;

	ARRAY_EACH(miss, s->remaining, s->nremaining) {
		if (is_told(told, miss))
			continue;
		told_misses_add(told, miss->key, miss->message);
		const uint32_t nth = table_find_or_add(&services, miss->service, (uint32_t)services.len);

		if (nth < MAX_ALWAYS_NAMED)
			document_line(doc, LABEL_MISSED, "%s",
			              name_service_in(&doc->arena, doc->model, miss->service, miss->message));
		else
			unnamed++;
	}
	if (unnamed)
		document_line(doc, LABEL_MISSED, "and %zu more, which 'faultline check' lists", unnamed);
}

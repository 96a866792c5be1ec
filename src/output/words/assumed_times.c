/* assumed_times - names the parts of recoveries by hand whose length the file doesn't state */
#include "output/words/assumed_times.h"

#include "engine/state.h"
#include "model/service.h"
#include "output/words/name_words.h"
#include "output/words/outcome_text.h"

enum { MAX_SERVICES_OF_TIME = 4 };

static void add_line_about_part(struct document *doc, enum rto_part part, duration length,
                                const char *names)
{
	if (part == RTO_OPERATOR)
		document_line(doc, LABEL_ASSUMES, "a person needs {exact %jd} for %s; set 'operator'",
		              length, names);
	else if (part == RTO_RESTORE)
		document_line(doc, LABEL_ASSUMES, "a restore of %s takes {exact %jd}; set 'restore'", names,
		              length);
	else
		document_line(doc, LABEL_ASSUMES, "promoting %s takes no time; set 'promote'", names);
}

/* Names a part for a service and the later ones with the same length, and clears their bits. */
static void name_assumed_part(struct document *doc, enum rto_part part, uint32_t first,
                              uint16_t *unnamed)
{
	const struct model *m = doc->model;
	const duration length = rto_part_length(&m->services[first].sem, part);
	CLEANUP(vec_release) VEC(uint32_t) same = {0};

	for (uint32_t v = first; v < m->nservices; v++) {
		if (!(unnamed[v] >> part & 1) || rto_part_length(&m->services[v].sem, part) != length)
			continue;
		unnamed[v] &= (uint16_t) ~(1u << part);
		vec_push(&same, v);
	}
	add_line_about_part(
		doc, part, length,
		document_list(doc, same.at, same.len, MAX_SERVICES_OF_TIME, sb_add_row_name));
}

void document_add_assumed_times(struct document *doc, const uint16_t *parts)
{
	const uint32_t n = doc->model->nservices;
	uint16_t *unnamed = arena_copy(&doc->arena, parts, n * sizeof(*parts));

	for (enum rto_part part = 0; part < RTO_PARTS; part++)
		for (uint32_t v = 0; v < n; v++)
			if (unnamed[v] >> part & 1)
				name_assumed_part(doc, part, v, unnamed);
}

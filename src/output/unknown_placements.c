/*
 * unknown_placements - names the services that have no result, because the file doesn't say where
 * each copy is
 */
#include "output/output.h"
#include "words/document/document.h"

#define NAMES_SHOWN 5

uint32_t count_unknown_placements(const struct model *m)
{
	uint32_t n = 0;

	ARRAY_EACH(sv, m->services, m->nservices)
		n += sv->sem.copies.n > 0;
	return n;
}

void document_add_unknown_placements(struct document *doc)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t s = 0; s < doc->model->nservices; s++)
		if (doc->model->services[s].sem.copies.n)
			vec_push(&services, s);
	if (!services.len)
		return;
	document_line(
		doc, LABEL_UNKNOWN, "where the copies of %s are, so they are left out",
		document_list(doc, services.at, services.len, NAMES_SHOWN, sb_add_name_of_service));
	document_line(doc, LABEL_FIND_OUT,
	              "list each shard's replicas instead of 'replication_factor'");
}

void json_unknown_placements(struct json *j, const struct model *m)
{
	if (!count_unknown_placements(m))
		return;
	json_open_array(j, "unknown");
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->sem.copies.n)
			json_text(j, NULL, str_text(m->strings, sv->name));
	json_close(j);
}

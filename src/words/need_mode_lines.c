/*
 * need_mode_lines - the line of --verbose about dependencies that requests may never touch
 *
 * It is an assumption and never a fix: another mode only changes what the file claims.
 */
#include "words/need_mode_lines.h"

#include <string.h>

#include "model/names.h"
#include "words/name_words.h"

enum { SERVICES_NAMED = 3 };

/* Returns whether requests need a dependency only because the file gives it no mode. */
static bool has_need_without_mode(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	ARRAY_EACH(need, sv->needs, sv->implied ? 0 : sv->nneeds)
		if (need->is_plain && need->mode == NEED_PASS && !m->services[need->service].implied)
			return true;
	return false;
}

/* `waits` is [nservices]. */
static void add_line(struct document *doc, const struct model *m, const bool *waits)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};
	CLEANUP(sb_release) struct strbuf names = {0};

	for (uint32_t v = 0; v < m->nservices; v++)
		if (waits[v] && has_need_without_mode(m, v))
			vec_push(&services, v);
	if (!services.len)
		return;
	sb_add_list_of(&names, m, services.at, services.len, SERVICES_NAMED, sb_add_name_of_service);
	document_line(doc, LABEL_ASSUMES,
	              "requests to %s use what 'needs' lists; a dependency that they never touch has "
	              "the mode 'start' or 'freeze'",
	              sb_text(&names));
}

static bool is_held(const struct state *s, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (state_outcome(s, shard)->held)
			return true;
	return false;
}

void document_add_need_modes(struct document *doc, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(free_pointer) bool *waits = xcalloc(m->nservices + 1ul, sizeof(*waits));

	for (uint32_t v = 0; v < m->nservices; v++)
		waits[v] = m->services[v].nneeds && is_held(s, &m->services[v]);
	add_line(doc, m, waits);
}

void document_add_need_modes_of_findings(struct document *doc, const struct model *m,
                                         const struct diag_list *findings)
{
	CLEANUP(free_pointer) bool *waits = xcalloc(m->nservices + 1ul, sizeof(*waits));

	VEC_EACH(f, &findings->all) {
		if (strcmp((*f)->code, "FL204") != 0 || !(*f)->service)
			continue;
		const uint32_t service = service_named(m, (*f)->service, strlen((*f)->service));

		if (service != NO_SERVICE)
			waits[service] = true;
	}
	add_line(doc, m, waits);
}

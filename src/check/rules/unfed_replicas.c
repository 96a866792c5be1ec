/* unfed_replicas - notes a replica that survives every power cut because it is on no feed, FL451 */
#include "check/check_p.h"

#include "base/messages.h"
#include "model/supplies.h"
#include "output/words/phrases.h"

static domain_id find_unfed_replica(const struct check *c, const bool *is_unfed)
{
	const uint32_t *first = &c->m->first_replica[c->sv->first_shard];

	for (uint32_t i = *first; i < first[c->sv->nshards]; i++)
		if (is_unfed[c->m->replicas[i]])
			return c->m->replicas[i];
	return NO_DOMAIN;
}

static void report_unfed_replica(const struct check *c, domain_id d)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add_phrase(&w.message, c->m,
	              "'{name %u}' has a replica on {place %u}, which is on no power feed", c->sv->name,
	              d);
	sb_add(&w.why, "others at its site have one, so only this one never loses power");
	sb_add_phrase(&w.hint, c->m, "add {place %u} to the 'members' of its feed in 'shared'", d);
	share_note(&w, d);
	identify(c, &w, ID_UNFED_REPLICA);
	struct diag *note = report_text(c, "FL451", c->sv->pos, NULL, &w);

	note->assumption = TEXT(&c->diags->arena, sb_add_phrase, c->m,
	                        "has its own power on {place %u}, which is on no feed", d);
}

void evaluate_unfed_replicas(const struct check *c)
{
	if (!c->m->nshared)
		return;
	CLEANUP(free_pointer) bool *is_unfed = find_unfed_domains(c->m);
	CLEANUP(free_pointer) bool *matters = xcalloc(c->m->nservices + 1ul, sizeof(*matters));
	struct check of = *c;

	for (uint32_t v = 0; v < c->m->nservices; v++)
		matters[v] = service_requires_shared(&c->m->services[v]);
	services_mark_dependencies(c->m, matters);
	for (uint32_t v = 0; v < model_count_own_services(c->m); v++) {
		select_service(&of, v);
		const domain_id d = matters[v] ? find_unfed_replica(&of, is_unfed) : NO_DOMAIN;

		if (d != NO_DOMAIN)
			report_unfed_replica(&of, d);
	}
}

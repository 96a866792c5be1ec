/* uncertain_failures_json - the failures whose result depends on an unknown, as JSON */
#include "output/unknowns_json.h"

#include "output/output.h"

void json_uncertain_failures(struct json *j, const struct uncertain_failures *found)
{
	if (!found->all.len && !found->is_incomplete)
		return;
	json_add(j, "in_doubt: {complete: !%d, failures: [", !found->is_incomplete);
	VEC_EACH(failure, &found->all) {
		json_add(j, "{doubt: %s", failure->unknown->id);
		json_places(j, "domains", j->model, failure->domains, failure->size);
		json_close(j);
	}
	json_add(j, "]}");
}

void json_caveat_list(struct json *j, const struct model *m, const caveat_list *all,
                      bool is_complete)
{
	static const char *const kinds[CAVEAT_KINDS] = {
		[CAVEAT_DOUBT] = "doubt", [CAVEAT_OVERLOAD] = "overload", [CAVEAT_CUT_OFF] = "cut-off"};

	if (!all->len && is_complete)
		return;
	json_add(j, "failure_caveats: {complete: !%d, failures: [", is_complete);
	VEC_EACH(caveat, all) {
		const char *service = caveat->service == NO_SERVICE ?
		                          NULL :
		                          str_text(m->strings, m->services[caveat->service].name);

		json_add(j, "{kind: %s, service: ?%s, doubt: ?%s", kinds[caveat->kind], service,
		         caveat->unknown ? caveat->unknown->id : NULL);
		json_path(j, "domain", m, caveat->place);
		if (caveat->second)
			json_path(j, "together_with", m, caveat->second);
		json_close(j);
	}
	json_add(j, "]}");
}

void json_failure_caveats(struct json *j, struct analysis *a, struct caveat_filter only)
{
	CLEANUP(vec_release) caveat_list all = {0};
	const bool is_complete = list_caveats(a, only, &all);

	json_caveat_list(j, engine_model(analysis_engine(a)), &all, is_complete);
}

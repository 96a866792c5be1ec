/* check_json - faultline's own JSON format, with a finding for each shard and the tolerances */
#include "check/result_assumptions.h"
#include "output/check/check_report_p.h"
#include "output/check/diagnostics.h"
#include "output/export_status.h"
#include "output/unknowns_json.h"

static void json_begin(struct report *r)
{
	json_add(&r->state->json, "{faultline: 1, files: [");
}

static void json_assumption(struct json *j, const struct model *m,
                            const struct stated_assumption *a, struct arena *arena)
{
	const char *text = text_of_assumption(arena, a);
	const char *service = a->service == NO_SERVICE ?
	                          NULL :
	                          str_text(m->strings, m->services[a->service].name);

	json_add(j, "{id: ?%s, service: ?%s, text: %s, fix: ?%s", a->id, service, text, a->fix);
	if (a->unknown && unknown_value(a->unknown)->setting)
		json_assumed_setting(j, a->unknown);
	json_close(j);
}

static void json_assumptions(struct json *j, const struct checked_file *file)
{
	const struct assuming_check check = {file->analysis, file->results, file->diags, true};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) assumption_list all = {0};

	assumptions_of_results(&check, &arena, &all);
	if (!all.len)
		return;
	json_open_array(j, "assumes");
	VEC_EACH(a, &all)
		json_assumption(j, file->model, a, &arena);
	json_close(j);
}

static void json_file(struct report *r, const struct checked_file *file)
{
	struct json *j = &r->state->json;

	json_add(j, "{file: %s, after: ?%s", file->source->name, file->after);
	json_add(j, "planned: ?!%d", file->model && model_find_saved_plan(file->model));
	if (file->now)
		export_status_json(j, file->now);
	diagnostics_json(j, "diagnostics", file->source, file->diags);
	if (file->suppressed && file->suppressed->len)
		suppressed_json(j, "suppressed", file->source, file->suppressed);
	if (file->source->left_out)
		json_words(j, "skipped_services", file->source->left_out->names.at,
		           file->source->left_out->names.len);
	tolerances_json(j, "services", file->model, file->analysis);
	if (file->analysis && file->results)
		json_assumptions(j, file);
	if (file->results)
		manual_recoveries_json(j, file->model, file->results);
	if (file->workloads)
		workloads_json(j, file->workloads);
	if (file->room)
		room_json(j, file->room);
	json_close(j);
}

/* Writes a file without findings and the reason why it was not checked. */
static void json_unchecked(struct report *r, const struct unchecked_file *u)
{
	json_add(&r->state->json, "{file: %s, unread: ?%s, skipped: ?%s, diagnostics: [], "
	         "services: []}", u->name, u->why, u->why ? NULL : WHY_SKIPPED);
}

static void json_finish(struct report *r)
{
	json_add(&r->state->json, "], summary: {errors: %zu, warnings: %zu, notes: %zu, "
	         "suppressed: ?%zu", r->errors, r->warnings, r->notes, r->suppressed);
}

const struct findings_format json_findings = {
	.each_shard = true,
	.begin = json_begin,
	.file = json_file,
	.unchecked = json_unchecked,
	.end = json_finish,
};

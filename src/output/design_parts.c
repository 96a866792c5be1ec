/* design_parts - what the answers of cuts, odds, latency, traffic and compare share */
#include <math.h>
#include <string.h>

#include "model/shown_services.h"
#include "output/design_parts.h"
#include "words/outcome_text.h"
#include "words/why_words.h"

const char *design_service_name(struct document *doc, uint32_t service)
{
	return TEXT(&doc->arena, sb_add_row_name, doc->model, service);
}

const char *design_service_names(struct document *doc, const named_ids *services)
{
	return document_list(doc, services->at, services->len, NAMES_IN_LINE, sb_add_row_name);
}

void begin_design_row(struct document *doc, uint32_t service)
{
	const struct service *sv = &doc->model->services[service];
	const char *name = design_service_name(doc, service);

	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", name);
	if (sv->quorum_name)
		document_line(doc, LABEL_TERMS, "'%s' is a quorum inside {service %u} ({text %s})", name,
		              sv->owner, doc->model->services[sv->owner].sem.system);
}

static const char *round_seconds(struct document *doc, double seconds, double (*to_whole)(double))
{
	static const struct time_unit {
		double from, seconds;
		const char *name;
	} units[] = {
		{172800, 86400, "days"},
		{3570, 3600, "h"},
		{59.5, 60, "min"},
		{0.995, 1, "s"},
	};

	ARRAY_EACH(unit, units, COUNT_OF(units)) {
		const double exact = fmax(seconds / unit->seconds, 1), scale = exact < 10 ? 10 : 1;
		const double n = to_whole(exact * scale) / scale;

		if (seconds >= unit->from)
			return arena_printf(&doc->arena, n < 10 ? "%.2g %s" : "%.0f %s", n, unit->name);
	}
	return seconds > 0 ? "under 1 s" : "0";
}

const char *rough_seconds(struct document *doc, double seconds)
{
	return round_seconds(doc, seconds, rint);
}

const char *rough_upper_bound(struct document *doc, double seconds)
{
	return document_text(doc, "up to %s", round_seconds(doc, seconds, ceil));
}

const char *explain_recovery_time(struct document *doc, uint32_t shard, const struct outcome *o)
{
	const char *parts = TEXT(&doc->arena, why_rto, doc->model, shard, o, doc->pause_limit);

	document_line(doc, LABEL_SOURCE,
	              "recovery times: the file, or else the defaults of each system");
	return *parts ? parts : document_text(doc, "{about %jd}", o->rto);
}

void add_external_services(struct document *doc)
{
	CLEANUP(vec_release) named_ids services = {0};

	for (uint32_t s = 0; s < doc->model->nservices; s++)
		if (doc->model->services[s].outside)
			vec_push(&services, s);
	if (services.len)
		document_line(doc, LABEL_NOT_CHECKED, "outages of external services: %s",
		              design_service_names(doc, &services));
}

static void add_level_name(struct strbuf *sb, const struct model *m, uint32_t level)
{
	sb_add_level_word(sb, m, (uint8_t)level, true);
}

bool add_skipped_levels(struct document *doc, const struct level_set *levels)
{
	CLEANUP(vec_release) named_ids skipped = {0};

	for (uint32_t level = 1; level <= doc->model->nlevels; level++)
		if (!levels->has[level] && !level_is_unused(doc->model, level))
			vec_push(&skipped, level);
	if (!levels->has[level_index(LEVEL_SHARED)] && model_has_own_shared_domains(doc->model))
		vec_push(&skipped, LEVEL_SHARED);
	if (skipped.len)
		document_line(doc, LABEL_NOT_CHECKED, "failures of %s",
		              document_list(doc, skipped.at, skipped.len, skipped.len, add_level_name));
	return skipped.len > 0;
}

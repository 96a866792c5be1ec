/* design_parts - what the answers of cuts, odds, latency, traffic and compare share */
#include <math.h>
#include <string.h>

#include "model/shown_services.h"
#include "output/design_text_p.h"
#include "output/words/outcome_text.h"
#include "output/words/why_words.h"

const char *design_service_name(struct answer_form *a, uint32_t service)
{
	return TEXT(&a->arena, sb_add_row_name, a->model, service);
}

const char *design_service_names(struct answer_form *a, const named_ids *services)
{
	return answer_list(a, services->at, services->len, NAMES_IN_LINE, sb_add_row_name);
}

void begin_design_row(struct answer_form *a, uint32_t service)
{
	const struct service *sv = &a->model->services[service];
	const char *name = design_service_name(a, service);

	answer_row(a);
	answer_cell(a, TONE_STRONG, "%s", name);
	if (sv->quorum_name)
		answer_line(a, LABEL_TERMS, "'%s' is a quorum inside {service %u} ({text %s})", name,
		            sv->owner, a->model->services[sv->owner].sem.system);
}

static const char *round_seconds(struct answer_form *a, double seconds, double (*to_whole)(double))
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
			return arena_printf(&a->arena, n < 10 ? "%.2g %s" : "%.0f %s", n, unit->name);
	}
	return seconds > 0 ? "under 1 s" : "0";
}

const char *rough_seconds(struct answer_form *a, double seconds)
{
	return round_seconds(a, seconds, rint);
}

const char *rough_upper_bound(struct answer_form *a, double seconds)
{
	return answer_text(a, "up to %s", round_seconds(a, seconds, ceil));
}

const char *explain_recovery_time(struct answer_form *a, uint32_t shard, const struct outcome *o)
{
	const char *parts = TEXT(&a->arena, why_rto, a->model, shard, o, a->pause_limit);

	answer_line(a, LABEL_SOURCE, "recovery times: the file, or else the defaults of each system");
	return *parts ? parts : answer_text(a, "{about %jd}", o->rto);
}

void add_external_services(struct answer_form *a)
{
	CLEANUP(vec_release) named_ids services = {0};

	for (uint32_t s = 0; s < a->model->nservices; s++)
		if (a->model->services[s].outside)
			vec_push(&services, s);
	if (services.len)
		answer_line(a, LABEL_NOT_CHECKED, "outages of external services: %s",
		            design_service_names(a, &services));
}

/* ---- what `cuts` was asked ---- */

bool cuts_include_shard(const struct model *m, const struct cuts_report *r, uint32_t shard)
{
	if (r->service != NO_SERVICE && r->service != model_service_of(m, shard))
		return false;
	return !r->shard || strcmp(str_text(m->strings, m->shards[shard].name), r->shard) == 0;
}

bool cuts_show_shard(const struct model *m, const struct cuts_report *r, uint32_t shard)
{
	if (r->service == NO_SERVICE && !r->shard)
		return !is_shard_of_part(m, shard);
	return cuts_include_shard(m, r, shard);
}

void add_broken_services(struct answer_form *a, enum target target, const named_ids *services)
{
	if (!services->len)
		return;
	if (target == TARGET_DATA)
		answer_line(a, LABEL_RISK, "data of %s is at risk already",
		            design_service_names(a, services));
	else
		answer_line(a, LABEL_DOWN_ALREADY, "%s of %s", target_names[target],
		            design_service_names(a, services));
}

static void add_level_name(struct strbuf *sb, const struct model *m, uint32_t level)
{
	sb_add_level_word(sb, m, (uint8_t)level, true);
}

static bool has_own_shared_domains(const struct model *m)
{
	ARRAY_EACH(shared, m->shared, m->nshared)
		if (!shared->is_external)
			return true;
	return false;
}

bool add_skipped_levels(struct answer_form *a, const struct level_set *levels)
{
	CLEANUP(vec_release) named_ids skipped = {0};

	for (uint32_t level = 1; level <= a->model->nlevels; level++)
		if (!levels->has[level] && !is_unused_level(a->model, level))
			vec_push(&skipped, level);
	if (!levels->has[level_index(LEVEL_SHARED)] && has_own_shared_domains(a->model))
		vec_push(&skipped, LEVEL_SHARED);
	if (skipped.len)
		answer_line(a, LABEL_NOT_CHECKED, "failures of %s",
		            answer_list(a, skipped.at, skipped.len, skipped.len, add_level_name));
	return skipped.len > 0;
}

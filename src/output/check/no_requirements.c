/* no_requirements - says that a file requires nothing, and names its single points of failure */
#include "analysis/cuts/single_points.h"
#include "output/check/check_report_p.h"
#include "output/words/name_words.h"
#include "output/words/phrases.h"

#define POINTS_SHOWN 5u
#define MAX_SHARDS 20000u /* that are tried, besides one of each placement class */

bool lacks_requirements(const struct checked_file *file)
{
	const struct model *m = file->model;

	if (!file->analysis || !m->nservices || m->nrules)
		return false;
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nsurvive || sv->nspread || sv->nload_requirements || sv->rpo.set || sv->rto.set)
			return false;
	return true;
}

static void add_point(struct strbuf *sb, const struct model *m, const struct single_point *point)
{
	sb_add_phrase(sb, m, "  {domain %u} stops ", point->place);
	if (point->nservices > 2 && point->nservices == model_count_own_services(m))
		sb_addf(sb, "all %u services", point->nservices);
	else
		sb_add_list_of(sb, m, point->services, point->nservices, SINGLE_POINT_SERVICES,
		               sb_add_name_of_service);
	sb_addc(sb, '\n');
}

static void add_points(struct strbuf *sb, const struct model *m, const struct single_points *points)
{
	size_t shown = points->all.len <= POINTS_SHOWN + 1 ? points->all.len : POINTS_SHOWN;

	if (!shown) {
		sb_add(sb, points->incomplete ? "No single failure stops the tested shards.\n" :
		                                "No single failure stops a service.\n");
		return;
	}
	sb_add(sb, "Single points of failure:\n");
	ARRAY_EACH(point, points->all.at, shown)
		add_point(sb, m, point);
	if (shown < points->all.len)
		sb_addf(sb, "  and %s%zu more\n", points->incomplete ? "at least " : "",
		        points->all.len - shown);
	else if (points->incomplete)
		sb_add(sb, "  and perhaps more: not all shards were tried\n");
}

/* Returns the widest level with several domains, or else the lowest level. */
static uint8_t level_to_require(const struct model *m)
{
	uint8_t level = 1;

	while (level < m->nlevels && m->level_count[level] < 2)
		level++;
	return level;
}

void no_requirements_text(FILE *out, const struct checked_file *file, bool with_help)
{
	const struct model *m = file->model;
	CLEANUP(single_points_release) struct single_points points = {.incomplete = false};
	CLEANUP(sb_release) struct strbuf text = {0};

	single_points_find(file->analysis, MAX_SHARDS, &points);
	sb_add_phrase(&text, NULL, "{file %s}: no requirements are set. ", file->source->name);
	add_points(&text, m, &points);
	if (with_help && !file->imported && m->nlevels)
		sb_add_phrase(&text, m, "  = fix: add 'survive: [{level %u}]' to each service that must "
		              "outlive the failure of one {level %u}\n", level_to_require(m),
		              level_to_require(m));
	fputs(sb_text(&text), out);
}

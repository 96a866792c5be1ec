/* map_forecasts - what the failure of each domain on the map would do: "stops 2, risks data" */
#include "base/text.h"
#include "ui/view/map/map_p.h"

/* Limits for the failures that are tried: their number, and that times the size of the model. */
enum { MAX_FORECASTS = 600, MAX_FORECAST_WORK = 12000000 };

/* ---- which failures are tried ---- */

/* Shared domains count as being below all others. */
static unsigned level_of_item(const struct ui *ui, const struct map_item *item)
{
	return map_is_shared(ui, item->place) ? MAX_LEVELS + 1u : ui->m->domains[item->place].level;
}

void map_choose_forecasts(struct ui *ui)
{
	const uint64_t size = 1ull + ui->m->nshards + 32ull * ui->m->nservices + ui->m->ndomains;
	uint64_t left = MIN(MAX_FORECAST_WORK / size, (uint64_t)MAX_FORECASTS);
	uint32_t counts[MAX_LEVELS + 2] = {0};
	bool is_tried[COUNT_OF(counts)];

	VEC_EACH(item, &MAP(ui)->items)
		counts[level_of_item(ui, item)]++;
	for (size_t level = 0; level < COUNT_OF(counts); level++) {
		is_tried[level] = counts[level] <= left;
		left -= is_tried[level] ? counts[level] : 0;
	}
	VEC_EACH(item, &MAP(ui)->items)
		item->has_forecast = item->look != MAP_HIDDEN && is_tried[level_of_item(ui, item)];
}

void list_map_forecasts(const struct ui *ui, place_list *ret)
{
	for (unsigned level = 1; level <= MAX_LEVELS + 1 && !shows_replicas(ui); level++)
		VEC_EACH(item, &MAP(ui)->items)
			if (item->has_forecast && level_of_item(ui, item) == level)
				vec_push(ret, item->place);
}

/* ---- their words ---- */

/* Racks and machines are many, so they get only marks, unless nothing is around them. */
static enum map_detail detail_of(const struct ui *ui, place_id p)
{
	const struct map *map = MAP(ui);

	if (map_is_shared(ui, p) || shows_replicas(ui))
		return MAP_MARKS;
	const struct domain *d = &ui->m->domains[p];
	const bool is_small = map->rack_level && d->level >= map->rack_level;

	return is_small && d->parent != map->shown_domain ? MAP_MARKS : map->shape.detail;
}

int map_tag_width(const struct ui *ui, place_id p)
{
	/* without the number: "stops , risks data", "stops !", "↓!" */
	static const int widths[] = {
		[MAP_SERVICES] = 18, [MAP_WORDS] = 18, [MAP_COUNTS] = 7, [MAP_MARKS] = 2};
	int digits = 1;

	for (uint32_t n = ui->m->nservices; n >= 10; n /= 10)
		digits++;
	const int width = widths[detail_of(ui, p)] + digits;

	return MAP(ui)->shape.detail == MAP_MARKS ? width : larger(width, (int)strlen("DEAD"));
}

static const char *stop_sign(const struct ui *ui)
{
	return ui->ascii ? "-" : "↓";
}

static enum text_style add_harm(struct strbuf *sb, const struct ui *ui, const uint32_t *count,
                                enum map_detail detail)
{
	const uint32_t stops = count[IMPACT_STOP];
	const bool risks_data = count[IMPACT_UNSAFE] || count[IMPACT_SPLIT];
	const bool impairs = !stops && (count[IMPACT_SOME_REQUESTS] || count[IMPACT_OVERLOAD]);

	if (detail < MAP_MARKS && impairs)
		sb_add(sb, "impairs");
	else if (detail < MAP_MARKS)
		sb_addf(sb, "stops %u", stops);
	else if (stops)
		sb_addf(sb, "%s%u", stop_sign(ui), stops);
	else if (impairs)
		sb_add(sb, "~");
	else if (!risks_data)
		sb_add(sb, ui->ascii ? "." : "·");
	if (risks_data)
		sb_add(sb, detail <= MAP_WORDS ? ", risks data" : "!");
	if (stops)
		return STYLE_STOPS;
	return risks_data || impairs ? STYLE_AT_RISK : STYLE_FAINT;
}

enum text_style add_map_forecast(struct strbuf *sb, const struct ui *ui,
                                 const struct map_item *item)
{
	const place_id p = item->place;

	if (ui->lasting.forecasts_hidden || shows_replicas(ui) || item->look == MAP_HIDDEN ||
	    !can_fail(ui, p))
		return STYLE_PLAIN;
	const struct cached_forecast *f = item->has_forecast ? forecast_of_place(ui, p) : NULL;

	if (f)
		return add_harm(sb, ui, f->impacted.all.count, detail_of(ui, p));
	sb_add(sb,
	       item->has_forecast && !ui->forecasts.why_not ? glyph(ui->ascii, GLYPH_PENDING) : "?");
	return STYLE_PLAIN;
}

void add_forecast_legend(struct strbuf *sb, const struct ui *ui, int cells)
{
	const struct {
		const char *sign, *meaning;
	} entries[] = {
		{stop_sign(ui), has_stopped_service(ui) ? "N stops N more" : "N stops N services"},
		{"!", " risks data"},
		{"?", " select to see"},
		{"~", " impairs some"},
	};
	CLEANUP(sb_release) struct strbuf tags = {0};

	VEC_EACH(item, &MAP(ui)->items)
		add_map_forecast(&tags, ui, item);
	for (size_t i = 0; i < COUNT_OF(entries); i++) {
		const char *before = sb->len ? "  " : "if it fails: ";
		const int w = text_cells(before) + 1 + text_cells(entries[i].meaning);

		if (strstr(sb_text(&tags), entries[i].sign) && text_cells(sb_text(sb)) + w <= cells)
			sb_addf(sb, "%s%s%s", before, entries[i].sign, entries[i].meaning);
	}
}

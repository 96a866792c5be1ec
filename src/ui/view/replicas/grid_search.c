/* grid_search - the names that a search finds in the grid: services, then places, then shards. */
#include "ui/view/replicas/replicas_p.h"

#include "base/ascii.h"

static uint64_t first_place_index(const struct ui *ui)
{
	return ui->m->nservices;
}

static uint64_t first_shard_index(const struct ui *ui)
{
	return first_place_index(ui) + ui->m->ndomains + ui->m->nshared;
}

static uint64_t count_grid_names(const struct ui *ui)
{
	return first_shard_index(ui) + ui->m->nshards;
}

static bool service_has(const struct ui *ui, uint32_t service, const char *word)
{
	const struct service *sv = &ui->m->services[service];

	return sv->nshards && !service_is_part(sv) && ascii_casestr(service_name(ui, service), word);
}

/* A shard is only a match of its own if its service isn't one. */
static bool shard_has(const struct ui *ui, uint32_t shard, const char *word)
{
	if (!shard_name_contains(ui, shard, word))
		return false;
	const uint32_t service = model_service_of(ui->m, shard);

	return !service_is_part(&ui->m->services[service]) && !service_has(ui, service, word);
}

static bool grid_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	if (at >= first_shard_index(ui))
		return shard_has(ui, (uint32_t)(at - first_shard_index(ui)), word);
	if (at >= first_place_index(ui))
		return domain_names.has(ui, at - first_place_index(ui), word);
	return service_has(ui, (uint32_t)at, word);
}

static uint64_t selected_grid_name(const struct ui *ui)
{
	const struct grid_cursor *cursor = &REPLICAS(ui)->cursor;

	if (!cursor->pinned || cursor->place == NO_PLACE)
		return UINT64_MAX;
	if (cursor->part != ON_LINE)
		return first_place_index(ui) + cursor->place;
	const uint32_t service = model_service_of(ui->m, cursor->shard);

	if (ui->searched && shard_has(ui, cursor->shard, ui->searched))
		return first_shard_index(ui) + cursor->shard;
	return service;
}

static void go_to_grid_name(struct ui *ui, uint64_t at)
{
	if (at >= first_shard_index(ui))
		select_line_of_shard(ui, (uint32_t)(at - first_shard_index(ui)));
	else if (at >= first_place_index(ui))
		go_to_place(ui, (place_id)(at - first_place_index(ui)));
	else
		select_line_of_shard(ui, ui->m->services[at].first_shard);
}

const struct view_names grid_names = {
	"name", grid_name_has, count_grid_names, selected_grid_name, go_to_grid_name};

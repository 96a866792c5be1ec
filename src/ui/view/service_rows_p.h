/* service_rows - the grid's table with one row for each service (replicas/service_rows.c). */
#ifndef UI_VIEW_SERVICE_ROWS_P_H
#define UI_VIEW_SERVICE_ROWS_P_H

#include "ui/view/verdicts_p.h"

struct service_row {
	uint32_t service;
	uint32_t position;     /* in the order of the file */
	uint32_t first, nrows; /* its range of the grid's table */
	uint32_t shard;        /* the worst one; among equals, one with a weak spot */
	struct service_health now; /* of all shards */
	struct row_quorum quorum;
	bool is_weak, is_close, is_uncertain;
};
typedef VEC(struct service_row) service_rows;

/* Returns a number that changes with the grid's table, or 0 while that is incomplete. */
uint64_t grid_table_version(const struct ui *ui);
/* Lists the services in the order of the file, or none while the table is incomplete. */
void list_service_rows(const struct ui *ui, service_rows *ret);
/* Returns what one of the grid's forecasts does to a service. */
struct service_change change_of_service_row(const struct service_row *row,
                                            const struct cached_forecast *f);
/* Returns its quorum after that, which only a forecast with an explanation knows. */
struct row_quorum future_quorum_of_service_row(const struct service_row *row,
                                               const struct cached_forecast *f);

#endif

/* service_rows - the grid's table with one row for each service (replicas/service_rows.c). */
#ifndef UI_VIEW_SERVICE_ROWS_P_H
#define UI_VIEW_SERVICE_ROWS_P_H

#include "ui/view/fitted_health_p.h"

struct service_row {
	uint32_t service;
	uint32_t position;     /* in the order of the file */
	uint32_t first, nrows; /* its range of the grid's table */
	uint32_t shard;        /* the worst one; among equals, one with a weak spot */
	struct service_health now; /* of all shards */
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

/* ---- the text of a cell (service_verdicts.c) ---- */

enum verdict_column {
	VERDICT_QUORUM,
	VERDICT_NOW,
	VERDICT_DATA,
	VERDICT_FORECAST,
	VERDICT_COLUMNS
};
extern const char *const verdict_titles[VERDICT_FORECAST];

struct verdict {
	struct fitted_health words;
	enum text_style style, loss_style; /* only what is lost for good keeps STYLE_LOST */
};
void verdict_release(struct verdict *verdict);
void put_verdict(struct grid *g, int x, int y, int cells, const struct verdict *verdict);
/* Takes ownership of the text. */
struct verdict plain_verdict(struct strbuf text, enum text_style style);
struct verdict verdict_of_text(const char *text, enum text_style style);
/* Returns whether a service may be worse off now than shown. It is never called healthy or safe. */
bool is_in_doubt_now(const struct ui *ui, uint32_t service);

enum cell_part { CELL_STATE_AND_DATA, CELL_STATE, CELL_DATA }; /* a cell can have two rows */
struct verdict_cell {
	struct health_room room;
	enum cell_part part;
	bool is_in_doubt; /* see is_in_doubt_now() */
};
/* Return the fullest wording that fits, or else the shortest. */
struct verdict verdict_of_present(const struct ui *ui, const struct service_health *now,
                                  const struct verdict_cell *cell);
struct verdict verdict_of_future(const struct ui *ui, const struct service_health *now,
                                 const struct service_change *change,
                                 const struct verdict_cell *cell);

#endif

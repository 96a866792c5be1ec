/* table_columns - the widths of the table. They follow from the file and the window alone. */
#include "ui/view/map/map_p.h"

#include "analysis/reasons/reasons.h"
#include "base/text.h"
#include "model/labels.h"
#include "model/shown_services.h"

enum { MEASURED_SERVICES = 500, MEASURED_SHARDS = 20 };

/* Widths of texts, without gaps. */
enum {
	CLIPPED_LABEL_W = 14,
	LONGEST_LABEL_W = 44,
	SHORT_MARKS_W = 7,     /* "3✕ ★ 3●" */
	USUAL_QUORUM_W = 13,   /* "2 up, needs 2" */
	LONG_QUORUM_W = 20,    /* "2 reachable, needs 2", "3 voters up, needs 2" */
	FULL_QUORUM_W = 28,    /* "3 up, needs 2 per datacenter" */
	WHOLE_STATE_W = 17,    /* "→ stale read-only" */
	FUTURE_DATA_W = 17,    /* "→ may lose writes" */
	BOTH_LOSSES_W = 27,    /* "LOST 30 s, may lose 1 shard" */
	DETAIL_W = 19,         /* "1 of 6 shards stops" */
	STOP_AND_LOSS_W = 25,  /* "→ read-only, may lose 1 s" */
	ONE_ROW_SCREEN_W = 60, /* on a narrower screen, a service may take two rows */
};

/* ---- what the file needs ---- */

void add_shards_of_service(struct strbuf *sb, const struct service *sv)
{
	char number[16];

	if (sv->nshards > 1)
		sb_addf(sb, " (%s)", short_number(sv->nshards, number));
}

/* Signs come and go, so each label has a cell for one. */
static void measure_label(const struct ui *ui, uint32_t service, struct table_needs *n)
{
	const struct service *sv = &ui->m->services[service];
	CLEANUP(sb_release) struct strbuf shards = {0};

	add_shards_of_service(&shards, sv);
	const int after_w = (int)shards.len + 1;
	const int name_w = sv->quorum_name ?
	                       text_cells(" its ") + text_cells(sv->quorum_name) :
	                       text_cells(service_label_in(ui->m, service, UI_MAX_W, ui->ascii));
	const int least_w = sv->quorum_name ? 0 : service_label_least_cells(ui->m, service, ui->ascii);

	n->names_w = larger(n->names_w, least(name_w + after_w, LONGEST_LABEL_W));
	n->least_names_w = larger(n->least_names_w, least_w + after_w);
}

static uint32_t count_acknowledgers(const struct model *m, uint32_t shard)
{
	uint32_t n = 0;

	ARRAY_EACH(role, shard_roles(m, shard), shard_size(m, shard))
		n += role_info[*role].acknowledges;
	return n;
}

static bool spans_several(const struct model *m, uint32_t shard, uint8_t level)
{
	const domain_id *places = shard_places(m, shard);

	ARRAY_EACH(d, places, shard_size(m, shard))
		if (domain_at_level(m, *d, level) != domain_at_level(m, *places, level))
			return true;
	return false;
}

/* Returns whether a healthy shard has to say what counts toward its quorum. */
static bool needs_long_quorum_text(const struct model *m, uint32_t shard)
{
	const struct expr *write = &shard_semantics(m, shard)->quorums.write;

	if (shard_has_chosen_machines(m, shard))
		return true;
	ARRAY_EACH(term, write->terms, write->nterms)
		if (term->scope != SCOPE_WHOLE && spans_several(m, shard, term->level))
			return true;
	return count_acknowledgers(m, shard) > 1 &&
	       count_acknowledgers(m, shard) < shard_size(m, shard);
}

static void measure_shard(const struct model *m, uint32_t shard, struct table_needs *n)
{
	for (enum strip_form form = 0; form < STRIP_FORMS; form++)
		n->marks_w[form] = larger(n->marks_w[form], usual_strip_width(m, shard, form));
	n->has_long_quorums |= needs_long_quorum_text(m, shard);
}

/* Measures the members in the file, because a step can change them. Many shards are sampled. */
static void measure_service(const struct ui *ui, uint32_t service, struct table_needs *n)
{
	const struct model *m = engine_model(state_first_engine(ui->state));
	const struct service *sv = &m->services[service];
	const uint32_t stride = is_too_large_for_frame(ui) ? 1 + sv->nshards / MEASURED_SHARDS : 1;

	measure_label(ui, service, n);
	for (uint32_t i = 0; i < sv->nshards; i += stride)
		measure_shard(m, sv->first_shard + sv->nshards - 1 - i, n);
	n->has_shards |= sv->nshards > 1;
}

struct table_needs measure_table(const struct ui *ui)
{
	CLEANUP(free_pointer) uint32_t *shown = model_list_shown_services(ui->m);
	struct table_needs n = {.names_w = text_cells("Service")};

	ARRAY_EACH(service, shown, MIN(model_count_shown_services(ui->m), (uint32_t)MEASURED_SERVICES))
		measure_service(ui, *service, &n);
	n.least_names_w = least(n.least_names_w, n.names_w);
	return n;
}

/* Returns the width of a table with the fewest columns, and the least gaps between them. */
static int sum_of_columns(const struct table_needs *n, int names_w, int verdict_w)
{
	return SERVICE_SIGN_W + names_w + 1 + least(n->marks_w[STRIP_TIGHT], SHORT_MARKS_W) + 1 +
	       LEAST_QUORUM_W + 1 + verdict_w;
}

int least_table_width(const struct table_needs *n)
{
	return sum_of_columns(n, least(n->names_w, CLIPPED_LABEL_W), USUAL_VERDICT_W);
}

int usual_table_width(const struct table_needs *n)
{
	return sum_of_columns(n, n->names_w, STOP_AND_LOSS_W);
}

/* ---- sharing the width ---- */

/* A width that a column wants. It takes a part of that, unless that would be of no use. */
struct column_claim {
	enum map_column column;
	int w;
	bool is_all_or_nothing;
};

struct table_plan {
	int w[MAP_COLUMNS];
	int gap, left;
};

static void grant_claims(struct table_plan *p, const struct column_claim *claims, size_t n)
{
	ARRAY_EACH(claim, claims, n) {
		int *w = &p->w[claim->column];
		const int gap = *w ? 0 : p->gap;
		const int more = least(claim->w - *w, p->left - gap);

		if (more <= 0 || (claim->is_all_or_nothing && *w + more < claim->w))
			continue;
		*w += more;
		p->left -= more + gap;
	}
}

/* Widens the columns that every table has. What is granted last is the first to go. */
static void complete_columns(struct table_plan *p, const struct table_needs *n)
{
	const struct column_claim claims[] = {
		{MAP_COLUMN_NAME, n->least_names_w, false},
		{MAP_COLUMN_DATA, USUAL_VERDICT_W - STATE_W - 1, false},
		{MAP_COLUMN_MARKS, n->marks_w[STRIP_TIGHT], false},
		{MAP_COLUMN_NAME, n->names_w, false},
		{MAP_COLUMN_DATA, STOP_AND_LOSS_W - STATE_W - 1, false},
		{MAP_COLUMN_QUORUM, USUAL_QUORUM_W, true},
		{MAP_COLUMN_QUORUM, n->has_long_quorums ? LONG_QUORUM_W : 0, true},
		{MAP_COLUMN_DATA, FUTURE_DATA_W, false},
		{MAP_COLUMN_STATE, n->has_shards ? text_cells("→ " WORD_PARTLY_DOWN) : 0, true},
		{MAP_COLUMN_MARKS, n->marks_w[STRIP_SPACED], true},
		{MAP_COLUMN_QUORUM, LONG_QUORUM_W, true},
		{MAP_COLUMN_NAME, n->names_w + 1, false},
	};

	grant_claims(p, claims, COUNT_OF(claims));
}

static void widen_gaps(struct table_plan *p)
{
	int ngaps = -1;

	ARRAY_EACH(w, p->w, MAP_COLUMNS)
		ngaps += *w > 0;
	if (ngaps > p->left)
		return;
	p->gap++;
	p->left -= ngaps;
}

/* Spends what is left on details, the next forecast, and the names of the machines. */
static int add_optional_columns(struct table_plan *p, const struct table_needs *n)
{
	const struct column_claim columns[] = {{MAP_COLUMN_NEXT, WHOLE_VERDICT_W, true},
	                                       {MAP_COLUMN_DETAIL, DETAIL_W, true}};
	const struct column_claim details[] = {
		{MAP_COLUMN_STATE, WHOLE_STATE_W, true},
		{MAP_COLUMN_QUORUM, n->has_long_quorums ? FULL_QUORUM_W : 0, true}};
	const struct column_claim last[] = {
		{MAP_COLUMN_MARKS, n->marks_w[STRIP_NAMED], true},
		{MAP_COLUMN_DATA, BOTH_LOSSES_W, true},
		{MAP_COLUMN_DETAIL, p->left > WHOLE_VERDICT_W + DETAIL_W + 2 ? 2 * DETAIL_W : 0, false}};

	grant_claims(p, columns, COUNT_OF(columns));
	widen_gaps(p);
	grant_claims(p, details, COUNT_OF(details));
	const int before_machines = p->w[MAP_COLUMN_DETAIL] ? p->left : 0; /* or details need it */

	grant_claims(p, last, COUNT_OF(last));
	return before_machines;
}

static void place_in_one_row(struct service_columns *c, const struct table_plan *p, struct rect r)
{
	int x = r.x + SERVICE_SIGN_W;

	for (enum map_column column = 0; column < MAP_COLUMNS; column++) {
		c->cells[column] = (struct rect){x, 0, p->w[column], 1};
		x += p->w[column] ? p->w[column] + p->gap : 0;
	}
}

/* Two rows for each service: its name, marks and quorum, above its state and its data. */
static void place_in_two_rows(struct service_columns *c, const struct table_needs *n, struct rect r)
{
	struct table_plan p = {.w = {[MAP_COLUMN_NAME] = least(n->names_w, CLIPPED_LABEL_W),
	                             [MAP_COLUMN_MARKS] = least(n->marks_w[STRIP_TIGHT], SHORT_MARKS_W),
	                             [MAP_COLUMN_QUORUM] = LEAST_QUORUM_W},
	                       .gap = 1,
	                       .left = r.w - least_table_width(n) + USUAL_VERDICT_W + 1};
	const struct column_claim claims[] = {{MAP_COLUMN_NAME, n->least_names_w, false},
	                                      {MAP_COLUMN_MARKS, n->marks_w[STRIP_TIGHT], false},
	                                      {MAP_COLUMN_NAME, n->names_w, false},
	                                      {MAP_COLUMN_QUORUM, FULL_QUORUM_W, false}};

	grant_claims(&p, claims, COUNT_OF(claims));
	place_in_one_row(c, &p, r);
	c->pitch = 2;
	c->cells[MAP_COLUMN_STATE] = (struct rect){r.x + SERVICE_SIGN_W + 2, 1, STATE_W, 1};
}

int plan_service_columns(struct service_columns *ret, const struct ui *ui,
                         const struct table_needs *n, struct rect r)
{
	int spare = 0;
	struct table_plan p = {.w = {[MAP_COLUMN_NAME] = least(n->names_w, CLIPPED_LABEL_W),
	                             [MAP_COLUMN_MARKS] = least(n->marks_w[STRIP_TIGHT], SHORT_MARKS_W),
	                             [MAP_COLUMN_QUORUM] = LEAST_QUORUM_W,
	                             [MAP_COLUMN_STATE] = STATE_W,
	                             [MAP_COLUMN_DATA] = 1},
	                       .gap = 1,
	                       .left = r.w - least_table_width(n) + USUAL_VERDICT_W - STATE_W - 2};

	*ret = (struct service_columns){.pitch = 1};
	if (ui->w < ONE_ROW_SCREEN_W && r.w < sum_of_columns(n, n->least_names_w, USUAL_VERDICT_W)) {
		place_in_two_rows(ret, n, r);
	} else {
		complete_columns(&p, n);
		spare = add_optional_columns(&p, n);
		place_in_one_row(ret, &p, r);
	}
	while (ret->marks_form < STRIP_TIGHT &&
	       n->marks_w[ret->marks_form] > ret->cells[MAP_COLUMN_MARKS].w)
		ret->marks_form++;
	return spare;
}

void widen_for_partition(struct service_columns *c, const struct table_needs *n, struct rect r)
{
	struct rect *marks = &c->cells[MAP_COLUMN_MARKS], *quorum = &c->cells[MAP_COLUMN_QUORUM];
	int spare = r.x + r.w -
	            (c->pitch == 1 ? c->cells[MAP_COLUMN_STATE].x + STATE_W : quorum->x + quorum->w);
	const int wall_w = larger(least(n->marks_w[STRIP_TIGHT] + 1 - marks->w, spare), 0);

	spare -= wall_w;
	const int count_w = LONG_QUORUM_W - quorum->w <= spare ? larger(LONG_QUORUM_W - quorum->w, 0) :
	                                                         0;

	marks->w += wall_w;
	quorum->x += wall_w;
	quorum->w += count_w;
	for (enum map_column column = MAP_COLUMN_STATE; column < MAP_COLUMNS && c->pitch == 1; column++)
		c->cells[column].x += wall_w + count_w;
}

/* ---- the present, or a forecast ---- */

bool table_has_forecast_beside(const struct ui *ui)
{
	return has_step_to_forecast(ui) && !is_all_healthy(ui) &&
	       MAP(ui)->service_columns.cells[MAP_COLUMN_NEXT].w;
}

bool table_has_forecast_inside(const struct ui *ui)
{
	if (!has_step_to_forecast(ui) || table_has_forecast_beside(ui))
		return false;
	return is_all_healthy(ui) || ui->step.typed ||
	       !(MAP(ui)->is_on_services || is_about_present(ui));
}

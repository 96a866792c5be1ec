/*
 * shown_lines - makes the lines of the grid from the rows of its table. Only the placement decides
 * about them, so a step doesn't move the cursor's line.
 *
 * If they don't fit a page, the well-placed shards of each service share a line, services with one
 * replica are folded into one, and weak spots and quorums come first.
 */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/bisect.h"
#include "model/shown_services.h"

enum {
	FEWEST_FOLDED = 4,
	FEWEST_IN_NAMESPACES = 6,
	MAX_LISTED_SHARDS = 2000, /* of a service whose machines are named */
};

/* ---- namespaces ---- */

const char *namespace_of_service(const struct ui *ui, uint32_t service)
{
	const char *dot = strrchr(service_name(ui, service_owner(ui->m, service)), '.');

	return dot ? dot + 1 : "";
}

/* Workloads of Kubernetes are named "etcd.kube-system". Host names have more dots. */
static bool has_namespaces(const struct ui *ui)
{
	const uint32_t n = model_count_own_services(ui->m);
	uint32_t with_one_dot = 0;

	for (uint32_t s = 0; s < n; s++) {
		const char *name = service_name(ui, s), *dot = strchr(name, '.');

		if (!dot || dot == name || !*namespace_of_service(ui, s))
			return false;
		with_one_dot += dot == strrchr(name, '.');
	}
	return n >= FEWEST_IN_NAMESPACES && 2 * with_one_dot > n;
}

/* ---- which rows share a line ---- */

struct sorted_row {
	uint32_t row, service, owner;
	uint32_t line;     /* the first row of its line */
	enum line_kind kind;
	bool is_misplaced;
	uint32_t kept;     /* its line before the edits, or 0 */
	/* for the order; all are false in a short list */
	bool has_quorum, is_urgent, is_space_urgent;
	const char *space; /* NULL without headings */
};
typedef VEC(struct sorted_row) sorted_rows;

/* Gives rows with the same key the same line. Returns whether the row has begun one. */
static bool join_by_key(struct table *lines, uint64_t key, struct sorted_row *r)
{
	r->line = table_find_or_add(lines, key, r->row);
	return r->line == r->row;
}

static bool is_foldable(const struct ui *ui, const struct sorted_row *r)
{
	return !r->is_misplaced && r->owner == r->service && service_has_one_replica(ui->m, r->service);
}

static void follow_kept_line(const struct ui *ui, struct sorted_row *r)
{
	const struct replicas *v = REPLICAS(ui);

	r->kept = v->kept.of_shard[v->table.rows.at[r->row].first];
	const enum line_kind kind = v->kept.kinds.at[r->kept];

	if (kind == LINE_SUMMARY && !r->is_misplaced)
		r->kind = LINE_SUMMARY;
	if (kind == LINE_SINGLES && !v->is_unfolded && is_foldable(ui, r))
		*r = (struct sorted_row){.row = r->row, .kept = r->kept, .kind = LINE_SINGLES};
}

/* Returns what tells the line of a row from others of its service and kind. */
static uint64_t key_of_row(const struct replicas *v, const struct sorted_row *r)
{
	return r->kind == LINE_PLACEMENT ?
	           replica_table_hash_placement(&v->table, v->table.rows.at[r->row].first) :
	           0;
}

/* Returns the number of lines. */
static size_t join_placements(const struct ui *ui, sorted_rows *ret)
{
	const struct replica_table *t = &REPLICAS(ui)->table;
	CLEANUP(table_release) struct table lines = {0};
	size_t n = 0;

	for (uint32_t i = 0; i < t->rows.len; i++) {
		const struct replica_row *row = &t->rows.at[i];
		struct sorted_row r = {.row = i,
		                       .service = row->service,
		                       .owner = service_owner(ui->m, row->service),
		                       .kind = row->is_mixed ? LINE_SUMMARY : LINE_PLACEMENT,
		                       .is_misplaced = is_misplaced_row(ui, i)};

		if (service_is_part(&ui->m->services[row->service]))
			continue;
		if (REPLICAS(ui)->kept.of_shard)
			follow_kept_line(ui, &r);
		const uint64_t key[] = {r.kept, r.service, r.is_misplaced, r.kind,
		                        key_of_row(REPLICAS(ui), &r)};

		n += join_by_key(&lines, hash_bytes(key, sizeof(key)), &r);
		vec_push(ret, r);
	}
	return n;
}

/* The rows are in the order of their services. Returns the number of lines. */
static size_t join_calm_rows(sorted_rows *rows)
{
	size_t n = 0;

	for (size_t from = 0, end; from < rows->len; from = end) {
		const struct sorted_row *calm = NULL;
		bool differ = false;

		for (end = from; end < rows->len && rows->at[end].service == rows->at[from].service;
		     end++) {
			const struct sorted_row *r = &rows->at[end];

			if (r->is_misplaced)
				continue;
			calm = calm ? calm : r;
			differ |= r->line != calm->line;
		}
		for (struct sorted_row *r = &rows->at[from]; r < rows->at + end; r++) {
			if (differ && !r->is_misplaced) {
				r->line = calm->line;
				r->kind = LINE_SUMMARY;
			}
			n += r->line == r->row;
		}
	}
	return n;
}

static void fold_singles(const struct ui *ui, sorted_rows *rows)
{
	size_t n = 0;

	VEC_EACH(r, rows)
		n += is_foldable(ui, r);
	if (n < FEWEST_FOLDED)
		return;
	VEC_EACH(r, rows)
		if (is_foldable(ui, r))
			*r = (struct sorted_row){.row = r->row, .kind = LINE_SINGLES};
}

/* ---- their order ---- */

/* A service keeps its lines together, so the most urgent one decides. */
static void find_urgent_services(const struct ui *ui, sorted_rows *rows)
{
	CLEANUP(free_pointer) bool *is_urgent = xcalloc(ui->m->nservices + 1ul, sizeof(bool));

	VEC_EACH(r, rows)
		is_urgent[r->owner] |= r->is_misplaced;
	VEC_EACH(r, rows) {
		if (r->kind == LINE_SINGLES)
			continue;
		r->is_urgent = is_urgent[r->owner];
		r->has_quorum = needs_several_replicas(ui, r->owner);
	}
}

/* The quorums of a namespace and its other services are in two places. */
static uint64_t hash_namespace(const struct sorted_row *r)
{
	return hash_text(r->has_quorum, r->space);
}

static void find_namespaces(const struct ui *ui, sorted_rows *rows)
{
	CLEANUP(table_release) struct table urgent = {0};

	VEC_EACH(r, rows) {
		if (r->kind != LINE_SINGLES)
			r->space = namespace_of_service(ui, r->service);
		if (r->is_urgent)
			table_find_or_add(&urgent, hash_namespace(r), 0);
	}
	VEC_EACH(r, rows)
		r->is_space_urgent = r->space && table_first(&urgent, hash_namespace(r)) != TABLE_END;
}

static int compare_namespaces(const struct sorted_row *x, const struct sorted_row *y)
{
	if (!x->space || !y->space)
		return 0;
	const int by_name = strcmp(x->space, y->space);

	return order_by(ORDER(y->has_quorum, x->has_quorum),
	                order_by(ORDER(y->is_space_urgent, x->is_space_urgent), by_name));
}

/* A quorum that the loader has inferred follows its owner. */
static int compare_sorted_rows(const void *a, const void *b)
{
	const struct sorted_row *x = a, *y = b;
	const int orders[] = {
		ORDER(x->kept, y->kept),
		ORDER(x->kind == LINE_SINGLES, y->kind == LINE_SINGLES),
		compare_namespaces(x, y),
		ORDER(y->is_urgent, x->is_urgent),
		ORDER(y->has_quorum, x->has_quorum),
		ORDER(x->owner, y->owner),
		ORDER(x->service, y->service),
		ORDER(y->is_misplaced, x->is_misplaced),
		ORDER(x->line, y->line),
	};

	ARRAY_EACH(order, orders, COUNT_OF(orders))
		if (*order)
			return *order;
	return 0;
}

/* ---- lines ---- */

/* The worst row comes first, because the line shows its verdicts. */
static void add_row_to_last_line(struct ui *ui, uint32_t row)
{
	struct replicas *v = REPLICAS(ui);
	struct shown_line *line = &v->lines.at[v->lines.len - 1];

	vec_push(&v->line_rows, row);
	line->nrows++;
	line->nshards += v->table.rows.at[row].nshards;
	line->is_weak |= is_weak_row(ui, row);
	if (!is_worse_row(v, row, v->line_rows.at[line->first]))
		return;
	v->line_rows.at[v->line_rows.len - 1] = v->line_rows.at[line->first];
	v->line_rows.at[line->first] = row;
}

static bool is_in_same_namespace(const struct sorted_row *a, const struct sorted_row *b)
{
	return a->space && b->space && !strcmp(a->space, b->space);
}

/* A namespace with a single line needs no heading, because that line names it. */
static bool needs_heading(const struct sorted_row *first, const struct sorted_row *end)
{
	const struct sorted_row *r = first;

	while (r < end && r->line == first->line)
		r++;
	return r < end && is_in_same_namespace(first, r);
}

static void make_lines(struct ui *ui, const sorted_rows *rows)
{
	struct replicas *v = REPLICAS(ui);
	const struct sorted_row *last = NULL;
	bool has_heading = false;

	VEC_EACH(r, rows) {
		const uint32_t first = (uint32_t)v->line_rows.len;

		if (!last || !is_in_same_namespace(last, r)) {
			has_heading = r->space && needs_heading(r, rows->at + rows->len);
			if (has_heading)
				vec_push(&v->lines, (struct shown_line){
					.kind = LINE_HEADING, .first = first, .nrows = 1, .is_prepared = true});
		}
		if (!last || last->line != r->line || last->kind != r->kind)
			vec_push(&v->lines, (struct shown_line){
				.kind = r->kind, .first = first, .has_heading = has_heading});
		add_row_to_last_line(ui, r->row);
		last = r;
	}
}

static void shorten_list(const struct ui *ui, sorted_rows *rows, size_t nlines, int room)
{
	if (nlines > (size_t)room)
		nlines = join_calm_rows(rows);
	if (nlines <= (size_t)room && !REPLICAS(ui)->has_namespaces)
		return;
	if (!REPLICAS(ui)->is_unfolded)
		fold_singles(ui, rows);
	if (REPLICAS(ui)->is_picture || !REPLICAS(ui)->lesson.is_on) /* a detour keeps their order */
		find_urgent_services(ui, rows);
}

static void find_namesakes(struct replicas *v)
{
	struct shown_line *last = NULL;

	VEC_EACH(line, &v->lines) {
		if (line->nshards < 2 || line->kind == LINE_SINGLES)
			continue;
		if (last && row_of_line(v, last)->service == row_of_line(v, line)->service)
			last->has_namesake = line->has_namesake = true;
		last = line;
	}
}

void choose_lines(struct ui *ui, int room)
{
	struct replicas *v = REPLICAS(ui);
	CLEANUP(vec_release) sorted_rows rows = {0};
	size_t nlines = join_placements(ui, &rows);

	release_lines(v);
	v->lines_room = room;
	v->has_namespaces = has_namespaces(ui);
	if (!v->kept.of_shard)
		shorten_list(ui, &rows, nlines, room);
	if (v->has_namespaces)
		find_namespaces(ui, &rows);
	vec_sort(&rows, compare_sorted_rows);
	make_lines(ui, &rows);
	find_namesakes(v);
	VEC_EACH(line, &v->lines)
		line->home = (uint32_t)v->nlines_at_home++;
}

/* ---- what is only computed for lines on the screen ---- */

static void list_machines(const struct ui *ui, struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);
	const struct service *sv = &ui->m->services[row_of_line(v, line)->service];
	CLEANUP(table_release) struct table rows = {0}, seen = {0};

	if (line->nshards == 1 || sv->nshards > MAX_LISTED_SHARDS)
		return;
	ARRAY_EACH(row, &v->line_rows.at[line->first], line->nrows)
		table_add(&rows, hash_mix(*row), 0);
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (table_first(&rows, hash_mix(v->table.row_of[shard])) == TABLE_END)
			continue;
		ARRAY_EACH(d, shard_places(ui->m, shard), shard_size(ui->m, shard))
			if (table_find_or_add(&seen, hash_mix(*d), (uint32_t)line->machines.len) ==
			    line->machines.len)
				vec_push(&line->machines, *d);
	}
	vec_sort(&line->machines, bisect_compare);
}

/* A list of pods doesn't say who has won an election. */
static void hide_elected_leader(const struct ui *ui, uint32_t shard, replica_marks *marks)
{
	if (!REPLICAS(ui)->has_namespaces || !semantics_elect_leader(shard_semantics(ui->m, shard)) ||
	    grid_snapshot_of(ui, shard)->flags & SHARD_SPLIT)
		return;
	VEC_EACH(mark, marks)
		if (mark->state == REPLICA_LEADS)
			mark->state = REPLICA_UP;
}

/* Without separate sides, clients still reach a follower that only its leader can't. */
static void mark_lagging_followers(const struct ui *ui, uint32_t shard, replica_marks *marks)
{
	if (shown_sides(ui) || grid_snapshot_of(ui, shard)->quorum.unit != UNIT_IN_SYNC)
		return;
	VEC_EACH(mark, marks)
		if (mark->state == REPLICA_CUT_OFF)
			mark->state = REPLICA_BEHIND;
}

/* If a partition stops a shard on all sides, none of them looks like the winner. */
static void level_stopped_sides(const struct ui *ui, uint32_t shard, replica_marks *marks)
{
	const shard_flags stopped = SHARD_NO_WRITES | (shows_writes(REPLICAS(ui)) ? 0 : SHARD_NO_READS);
	const struct shard_snapshot *now = grid_snapshot_of(ui, shard);
	bool is_divided = false;

	mark_lagging_followers(ui, shard, marks);
	if ((now->flags & stopped) != stopped || now->quorum.margin != QUORUM_LOST)
		return;
	VEC_EACH(mark, marks)
		is_divided |= mark->state == REPLICA_CUT_OFF;
	VEC_EACH(mark, marks)
		if (is_divided && !replica_serves_nothing(mark->state) && mark->state != REPLICA_BACKS_UP)
			mark->state = REPLICA_CUT_OFF;
}

void hide_unknown_winners(const struct ui *ui, uint32_t shard, replica_marks *marks)
{
	level_stopped_sides(ui, shard, marks);
	hide_elected_leader(ui, shard, marks);
}

const struct shown_line *prepare_line(struct ui *ui, size_t at)
{
	struct replicas *v = REPLICAS(ui);
	struct shown_line *line = &v->lines.at[at];
	const uint32_t *rows = &v->line_rows.at[line->first];

	if (line->is_prepared)
		return line;
	line->is_prepared = true;
	if (is_summary(line)) {
		replica_marks_count(&v->table, rows, line->nrows, &line->marks);
	} else {
		replica_marks_list(&v->table, rows, line->nrows, &line->marks);
		list_machines(ui, line);
		if (line->nrows == 1)
			level_stopped_sides(ui, row_of_line(v, line)->first, &line->marks);
		hide_elected_leader(ui, row_of_line(v, line)->first, &line->marks);
	}
	if (ui->current.slower)
		line->slower = current_slower_shard(ui, row_of_line(v, line)->first).longer;
	return line;
}

size_t line_of_shard(const struct replicas *v, uint32_t shard)
{
	for (size_t i = 0; i < v->lines.len; i++)
		ARRAY_EACH(row, &v->line_rows.at[v->lines.at[i].first], v->lines.at[i].nrows)
			if (*row == v->table.row_of[shard] && has_own_rows(&v->lines.at[i]))
				return i;
	return first_selectable_line(v);
}

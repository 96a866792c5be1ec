/*
 * whatif_tables - the table-valued functions `verdict` and `outcomes`
 *
 * They apply actions to a copy of the current state.
 */
#include <stdlib.h>

#include "analysis/unknowns/answer_basis.h"
#include "sql/tables/query_p.h"

#include "engine/sweep.h"

#define MAX_TRIALS 16 /* limit for open cursors, because each has a state of all shards */

struct whatif_trial {
	struct state *state;
	struct sweep sweep;   /* undoes the steps of the last call */
	uint64_t version;     /* version of the original state when it was copied */
	struct arena arena;   /* memory of the last call */
};

/* The work of each step counts toward the limits of the query. */
static void apply_steps(struct sql_cursor *c, struct whatif_trial *t, const step_list *steps)
{
	for (size_t i = 0; i < steps->len; i++) {
		size_t touched;

		state_step(t->state, &steps->at[i], NULL);
		state_touched(t->state, &touched);
		sql_spend(c->db, 1000 + 4 * touched);
	}
}

static const char *trial_call(struct sql_cursor *c, const char *const *arguments)
{
	struct query *q = c->context;
	struct whatif_trial *t = c->own;
	CLEANUP(vec_release) step_list steps = {0};
	const char *why;

	if (!t && q->trials == MAX_TRIALS)
		return "too many verdicts and outcomes in one query";
	if (!t) {
		t = c->own = xcalloc(1, sizeof(*t));
		q->trials++;
	}
	/* reset the copy to the original state */
	arena_release(&t->arena);
	t->arena = (struct arena){0};
	if (t->state && t->version != state_version(q->state)) {
		state_free(t->state);
		t->state = NULL;
	}
	if (!t->state) {
		t->state = state_clone(q->state);
		t->sweep = sweep_begin(t->state);
		t->version = state_version(q->state);
	}
	sweep_undo(&t->sweep);
	if (!actions_parse_text(q->m, arguments[0], &t->arena, &steps, &why))
		return why;
	apply_steps(c, t, &steps);
	return NULL;
}

static const struct state *trial_state(const struct sql_cursor *c)
{
	return ((const struct whatif_trial *)c->own)->state;
}

static void trial_close(struct sql_cursor *c)
{
	struct whatif_trial *t = c->own;

	if (!t)
		return;
	((struct query *)c->context)->trials--;
	state_free(t->state);
	arena_release(&t->arena);
	free(t);
}

/* ---- verdict: one row for all shards ---- */

enum {
	VERDICT_SHARDS,
	VERDICT_STATUS,
	VERDICT_NO_WRITES,
	VERDICT_NO_READS,
	VERDICT_UNSAFE,
	VERDICT_LOST,
	VERDICT_SPLIT,
	VERDICT_AT_RISK,
	VERDICT_RPO,
	VERDICT_RTO,
	VERDICT_IN_DOUBT,
	VERDICT_ACTIONS
};
static const struct sql_column verdict_columns[] = {
	{"groups", SQL_INT, "number of shards", false},
	{"status", SQL_TEXT, "status of the worst shard", false},
	{"no_writes", SQL_INT, "shards without writes", false},
	{"no_reads", SQL_INT, "shards without reads, or with stale reads only", false},
	{"unsafe", SQL_INT, "shards with data at risk", false},
	{"lost", SQL_INT, "shards whose data is offline or lost", false},
	{"split", SQL_INT, "shards in split brain", false},
	{"at_risk", SQL_INT, "shards with the status at-risk", false},
	{"rpo", SQL_REAL, "seconds, the largest value; infinite if unbounded", false},
	{"rto", SQL_REAL, "seconds, the largest value; infinite if unbounded", false},
	{"in_doubt", SQL_INT, "1 if the result is worse under an open unknown", false},
	{"actions", SQL_TEXT, "the argument: 'kill a then heal a', from the current state", true},
};

static bool has_doubts(const struct state *s)
{
	CLEANUP(answer_basis_release) struct answer_basis basis;

	answer_basis_find(s, BASIS_OF_ALL(BASIS_DOUBTS), &basis);
	return basis.doubts.about.len;
}

static void verdict_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct summary s;

	state_summary(trial_state(c), &s);
	switch (column) {
	case VERDICT_SHARDS: sql_give_int(out, s.shards); break;
	case VERDICT_STATUS: sql_give_word(out, status_names[s.worst]); break;
	case VERDICT_NO_WRITES: sql_give_int(out, s.writes[AVAILABLE_NO]); break;
	case VERDICT_NO_READS:
		sql_give_int(out, s.reads[AVAILABLE_NO] + s.reads[AVAILABLE_STALE]);
		break;
	case VERDICT_UNSAFE: sql_give_int(out, s.shards - s.data[DATA_SAFE]); break;
	case VERDICT_LOST: sql_give_int(out, s.data[DATA_LOST]); break;
	case VERDICT_SPLIT: sql_give_int(out, s.status[STATUS_SPLIT]); break;
	case VERDICT_AT_RISK: sql_give_int(out, s.status[STATUS_AT_RISK]); break;
	case VERDICT_RPO: give_bounded_time(out, s.rpo); break;
	case VERDICT_RTO: give_bounded_time(out, s.rto); break;
	case VERDICT_IN_DOUBT:
		sql_give_int(out, has_doubts(trial_state(c)));
		break;
	}
}

/* ---- outcomes: one row for each shard ---- */

enum { OF_SHARD, OF_OUTCOME };
static const struct sql_column outcome_columns[] = {
	{"grp", SQL_INT, "the shard", false},
	OUTCOME_COLUMN_ROWS,
	{"actions", SQL_TEXT, "the argument: 'kill a then heal a', from the current state", true},
};
static const struct sql_path outcome_paths[] = {PATH_BY_ROW(OF_SHARD)};

static void outcome_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	if (column == OF_SHARD)
		sql_give_int(out, (int64_t)c->row);
	else
		give_outcome(c->context, trial_state(c), (uint32_t)c->row,
		             (enum outcome_column)(column - OF_OUTCOME), out);
}

/* ---- all tables ---- */

void add_whatif_tables(struct query *q)
{
	q->tables[TABLE_OUTCOMES] = (struct sql_relation){
		"outcomes", "outcomes(actions): state of each shard after the actions",
		TABLE_COLUMNS(outcome_columns),
		TABLE_PATHS(outcome_paths), .nrows = q->m->nshards, .value = outcome_value,
		.call = trial_call,
		.close = trial_close};
	q->tables[TABLE_VERDICT] = (struct sql_relation){
		"verdict", "verdict(actions): summary of all shards after the actions, in one row",
		TABLE_COLUMNS(verdict_columns),
		.nrows = 1, .value = verdict_value, .call = trial_call, .close = trial_close};
}

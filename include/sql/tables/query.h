/*
 * query - SQL tables for a placement and its state, and custom rules
 *
 * A struct query is a database (sql/sql.h) with all tables registered. The tables are defined by
 * subject in sql/tables. Their names and columns are released, and don't follow renames in the
 * code.
 *
 * Tables contain no copies. They read the model, the state and analyses when a query needs a value.
 * Ids are numbers of the model, so a subtree is a range: `r.domain BETWEEN d.id AND d.last`.
 * Unbounded times are infinite.
 */
#ifndef SQL_TABLES_QUERY_H
#define SQL_TABLES_QUERY_H

#include "analysis/analysis.h"
#include "base/diag.h"
#include "engine/state.h"
#include "model/changed_model.h"
#include "sql/sql.h"

struct query;

/*
 * Queries use the state as it is when they run. `s` and `a` are borrowed. `a` is the analysis of
 * the state's engine, or NULL to create one on demand.
 */
struct query *query_new(struct state *s, struct analysis *a);
/* Supplies the placement's text, so that the fixes in the table `findings` can change settings. */
void query_set_text(struct query *q, struct model_text text);
void query_free(struct query *q);
/* Returns the database for sql_prepare(). It belongs to `q`. */
struct sql *query_sql(struct query *q);
/* Returns the descriptions of all *ret_n tables. They belong to `q`. */
const struct sql_relation *query_relations(const struct query *q, size_t *ret_n);

/*
 * Runs the file's custom rules in the healthy state. Each row becomes a finding (FL501). Reports
 * rules that failed or were stopped (FL502) and invalid ones (FL075). All rules share the limits
 * and run in a separate process, so they can't exceed them.
 */
void query_check_rules(struct analysis *a, const struct sql_limits *limits,
                       struct diag_list *diags);

#endif

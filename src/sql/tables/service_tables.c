/* service_tables - the tables `services`, `needs` and `scenarios` */
#include "base/escapes.h"
#include "model/names.h"
#include "model/scenario.h"
#include "sql/tables/query_p.h"
#include "model/objectives.h"

/* ---- services ---- */

enum {
	SERVICE_ID,
	SERVICE_NAME,
	SERVICE_SYSTEM,
	SERVICE_GROUPS,
	SERVICE_STATUS,
	SERVICE_NO_WRITES,
	SERVICE_NO_READS,
	SERVICE_UNSAFE,
	SERVICE_LOST,
	SERVICE_RPO,
	SERVICE_RTO,
	SERVICE_RPO_TARGET,
	SERVICE_RTO_TARGET,
	SERVICE_LINE,
	SERVICE_FILE,
	SERVICE_TRAFFIC,
	SERVICE_SIZE,
	SERVICE_SENT,
	SERVICE_PRICE,
	SERVICE_RPO_TARGETS,
	SERVICE_RTO_TARGETS
};
static const struct sql_column service_columns[] = {
	{"id", SQL_INT, "from 0", false},
	{"name", SQL_TEXT, "its name", false},
	{"system", SQL_TEXT, "its replication system", false},
	{"groups", SQL_INT, "number of shards", false},
	{"status", SQL_TEXT, "status of its worst shard", false},
	{"no_writes", SQL_INT, "shards without writes", false},
	{"no_reads", SQL_INT, "shards without reads, or with stale reads only", false},
	{"unsafe", SQL_INT, "shards with data at risk", false},
	{"lost", SQL_INT, "shards whose data is offline or lost", false},
	{"rpo", SQL_REAL, "seconds, the largest value of its shards; infinite if unbounded", false},
	{"rto", SQL_REAL, "seconds, including the services it waits for; infinite if unbounded", false},
	{"rpo_target", SQL_REAL, "seconds, the largest value; NULL if not set", false},
	{"rto_target", SQL_REAL, "seconds, the largest value; NULL if not set", false},
	{"line", SQL_INT, "line in the file", false},
	{"file", SQL_TEXT, "the file; NULL for exports", false},
	{"traffic", SQL_REAL, "bytes written to each shard per second, if set", false},
	{"size", SQL_REAL, "bytes in each shard, if set", false},
	{"sent", SQL_REAL, "replication traffic in bytes per second", false},
	{"price", SQL_REAL, "monthly cost of replication traffic; NULL if no price is set", false},
	{"rpo_targets", SQL_TEXT, "for a mapping, a JSON object with the seconds for each failure",
     false},
	{"rto_targets", SQL_TEXT, "the same for 'rto'", false},
};

static void give_limits_by_failure(const struct service *sv, bool is_rpo, struct sql_out *out)
{
	CLEANUP(sb_release) struct strbuf object = {0};

	ARRAY_EACH(failure, sv->survive, sv->nsurvive) {
		if (!failure_is_entry(sv, failure, is_rpo))
			continue;
		sb_addc(&object, object.len ? ',' : '{');
		sb_add_json_string(&object, failure->text, strlen(failure->text));
		sb_addf(&object, ":%.15g", (double)failure_limit(failure, is_rpo)->limit / 1e6);
	}
	if (!object.len)
		return;
	sb_addc(&object, '}');
	sql_give_text(out, object.text, object.len);
}

static void give_summary(const struct query *q, uint32_t service, uint32_t column,
                         struct sql_out *out)
{
	struct summary s;

	state_service_summary(q->state, service, &s);
	switch (column) {
	case SERVICE_STATUS: sql_give_word(out, status_names[s.worst]); break;
	case SERVICE_NO_WRITES: sql_give_int(out, s.writes[AVAILABLE_NO]); break;
	case SERVICE_NO_READS:
		sql_give_int(out, s.reads[AVAILABLE_NO] + s.reads[AVAILABLE_STALE]);
		break;
	case SERVICE_UNSAFE: sql_give_int(out, s.shards - s.data[DATA_SAFE]); break;
	case SERVICE_LOST: sql_give_int(out, s.data[DATA_LOST]); break;
	case SERVICE_RPO: give_bounded_time(out, s.rpo); break;
	case SERVICE_RTO: give_bounded_time(out, s.rto); break;
	}
}

static void give_sent(struct query *q, uint32_t service, uint32_t column, struct sql_out *out)
{
	const struct service *sv = &q->m->services[service];

	if (column == SERVICE_TRAFFIC || column == SERVICE_SIZE) {
		double said = column == SERVICE_TRAFFIC ? sv->traffic : sv->size;

		if (said >= 0)
			sql_give_real(out, said);
		return;
	}
	const struct traffic *t = query_traffic(q);
	if (column == SERVICE_SENT)
		sql_give_real(out, t->services[service].bytes_per_s);
	else if (t->priced)
		sql_give_real(out, t->services[service].price_month);
}

static void service_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	const struct service *sv = &q->m->services[c->row];
	const struct time_requirement *target = column == SERVICE_RPO_TARGET ? &sv->rpo : &sv->rto;

	switch (column) {
	case SERVICE_ID: sql_give_int(out, (int64_t)c->row); break;
	case SERVICE_NAME: give_string(out, q->m, sv->name); break;
	case SERVICE_SYSTEM: sql_give_word(out, sv->sem.system ? sv->sem.system : "raft"); break;
	case SERVICE_GROUPS: sql_give_int(out, sv->nshards); break;
	case SERVICE_RPO_TARGET: case SERVICE_RTO_TARGET:
		if (target->set)
			give_time(out, target->limit);
		break;
	case SERVICE_RPO_TARGETS:
	case SERVICE_RTO_TARGETS:
		give_limits_by_failure(sv, column == SERVICE_RPO_TARGETS, out);
		break;
	case SERVICE_LINE: give_line(out, q->m, sv->pos.line); break;
	case SERVICE_FILE: give_file(out, q->m, sv->pos); break;
	case SERVICE_TRAFFIC: case SERVICE_SIZE: case SERVICE_SENT: case SERVICE_PRICE:
		give_sent(q, (uint32_t)c->row, column, out);
		break;
	default: give_summary(q, (uint32_t)c->row, column, out);
	}
}

static void find_services(struct sql_cursor *c, const struct sql_path *path,
                          const struct sql_wanted *w, sql_rows *ret)
{
	uint32_t service = service_named(((struct query *)c->context)->m, w->text, w->len);

	(void)path;
	if (service != NO_SERVICE)
		vec_push(ret, service);
}

static const struct sql_path service_paths[] = {
	PATH_BY_ROW(SERVICE_ID), PATH_FOUND(SERVICE_NAME, UINT64_MAX),
};

/* ---- needs ---- */

enum { NEED_SERVICE, NEED_NEEDED, NEED_MODE, NEED_OF, NEED_LEVEL };
static const struct sql_column need_columns[] = {
	{"service", SQL_INT, "the dependent service", false},
	{"needed", SQL_INT, "the service it depends on", false},
	{"mode", SQL_TEXT,
	 "dependency mode: pass, down, read-only, freeze, start, no-new-members or optional", false},
	{"of", SQL_TEXT, "how many shards of the dependency must be available: any or all", false},
	{"level", SQL_TEXT, "level within which each replica needs the dependency, or NULL",
	 false},
};

static void need_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	const struct query *q = c->context;
	struct need_row row = q->needs.at[c->row];
	const struct need *need = service_listed_need(&q->m->services[row.service], row.need);

	switch (column) {
	case NEED_SERVICE: sql_give_int(out, row.service); break;
	case NEED_NEEDED: sql_give_int(out, need->service); break;
	case NEED_MODE: sql_give_word(out, need_mode_names[need->mode]); break;
	case NEED_OF: sql_give_word(out, need->all ? "all" : "any"); break;
	case NEED_LEVEL:
		sql_give_word(out, need->level ? level_label(q->m, need->level) : NULL);
		break;
	}
}

/* ---- scenarios ---- */

enum { SCENARIO_NAME, SCENARIO_STEP, SCENARIO_ACTIONS, SCENARIO_LINE, SCENARIO_FILE, SCENARIO_SAY };
static const struct sql_column scenario_columns[] = {
	{"name", SQL_TEXT, "its name", false},
	{"step", SQL_INT, "from 1", false},
	{"actions", SQL_TEXT, "the actions of the step", false},
	{"line", SQL_INT, "line of the scenario in the file", false},
	{"file", SQL_TEXT, "the file; NULL for exports", false},
	{"say", SQL_TEXT, "comment on the step", false},
};

static void give_step(const struct model *m, const struct step *step, struct sql_out *out)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_step(&sb, m, step);
	sql_give_text(out, sb_text(&sb), sb.len);
}

static void scenario_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	const struct query *q = c->context;
	struct scenario_step row = q->scenario_steps.at[c->row];
	const struct scenario *scenario = &q->m->scenarios[row.scenario];

	switch (column) {
	case SCENARIO_NAME: sql_give_word(out, scenario->name); break;
	case SCENARIO_STEP: sql_give_int(out, row.step + 1); break;
	case SCENARIO_ACTIONS: give_step(q->m, &scenario->steps[row.step], out); break;
	case SCENARIO_LINE: give_line(out, q->m, scenario->pos.line); break;
	case SCENARIO_FILE: give_file(out, q->m, scenario->pos); break;
	case SCENARIO_SAY: sql_give_word(out, scenario->says[row.step]); break;
	}
}

/* ---- all tables ---- */

void add_service_tables(struct query *q)
{
	for (uint32_t s = 0; s < q->m->nservices; s++)
		for (uint32_t i = 0; i < service_count_listed_needs(&q->m->services[s]); i++)
			vec_push(&q->needs, (struct need_row){s, i});
	for (uint32_t s = 0; s < q->m->nscenarios; s++)
		for (uint32_t i = 0; i < q->m->scenarios[s].nsteps; i++)
			vec_push(&q->scenario_steps, (struct scenario_step){s, i});
	q->tables[TABLE_SERVICES] = (struct sql_relation){
		"services", "services and their current state", TABLE_COLUMNS(service_columns),
		TABLE_PATHS(service_paths),
		.nrows = q->m->nservices, .value = service_value, .find = find_services};
	q->tables[TABLE_NEEDS] = (struct sql_relation){
		"needs", "dependencies between services", TABLE_COLUMNS(need_columns),
		.nrows = q->needs.len, .value = need_value};
	q->tables[TABLE_SCENARIOS] = (struct sql_relation){
		"scenarios", "the file's scenarios, a row for each step", TABLE_COLUMNS(scenario_columns),
		.nrows = q->scenario_steps.len, .value = scenario_value};
}

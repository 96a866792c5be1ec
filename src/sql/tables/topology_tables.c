/* topology_tables - the tables `levels`, `domains`, `shared` and `shared_members` */
#include <string.h>

#include "model/names.h"
#include "sql/tables/query_p.h"

/* ---- attributes ---- */

enum attribute {
	ATTRIBUTE_DOWN, ATTRIBUTE_MTBF, ATTRIBUTE_MTTR, ATTRIBUTE_RTT, ATTRIBUTE_BANDWIDTH,
	ATTRIBUTE_PRICE
};

#define ATTRIBUTE_COLUMN_ROWS \
	{"down", SQL_REAL, "probability of being down, if set", false}, \
	{"mtbf", SQL_REAL, "mean time between failures in seconds, if set", false}, \
	{"mttr", SQL_REAL, "mean time to repair in seconds, if set", false}, \
	{"rtt", SQL_REAL, "round-trip time inside in seconds, if set", false}
#define CARRIER_COLUMN_ROWS \
	{"bandwidth", SQL_REAL, "bytes per second between two parts, if set", false}, \
	{"price", SQL_REAL, "price per GB between two parts, if set", false}

static void give_attribute(const struct attributes *a, enum attribute which, struct sql_out *out)
{
	const duration times[] = {[ATTRIBUTE_MTBF] = a->mtbf, [ATTRIBUTE_MTTR] = a->mttr,
	                          [ATTRIBUTE_RTT] = a->rtt};
	const double amounts[] = {[ATTRIBUTE_DOWN] = a->down, [ATTRIBUTE_BANDWIDTH] = a->bandwidth,
	                          [ATTRIBUTE_PRICE] = a->price};

	if (which >= ATTRIBUTE_MTBF && which <= ATTRIBUTE_RTT)
		give_time(out, times[which]);
	else if (amounts[which] >= 0)
		sql_give_real(out, amounts[which]);
}

static void give_mark(struct sql_out *out, enum mark mark)
{
	if (mark != MARK_NONE)
		sql_give_word(out, mark == MARK_KILLED ? "killed" : "drained");
}

/* Returns the name of a place as actions need it, with quotes if necessary. */
static void give_action_name(const struct model *m, place_id p, struct sql_out *out)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	struct action kill = {.verb = VERB_KILL, .place = p, .other = NO_PLACE};
	size_t verb = strlen(verb_names[VERB_KILL]) + 1;

	sb_add_action(&sb, m, &kill);
	sql_give_text(out, sb_text(&sb) + verb, sb.len - verb);
}

/* ---- levels ---- */

enum { LEVEL_ID, LEVEL_NAME, LEVEL_DOMAINS, LEVEL_ATTRIBUTES };
static const struct sql_column level_columns[] = {
	{"id", SQL_INT, "0 is the root, 1 the widest level", false},
	{"name", SQL_TEXT, "region, az, ...; root", false},
	{"domains", SQL_INT, "number of domains", false},
	ATTRIBUTE_COLUMN_ROWS,
	CARRIER_COLUMN_ROWS,
};
static const struct sql_path level_paths[] = {PATH_BY_ROW(LEVEL_ID)};

static void level_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	const struct model *m = ((struct query *)c->context)->m;

	switch (column) {
	case LEVEL_ID: sql_give_int(out, (int64_t)c->row); break;
	case LEVEL_NAME:
		sql_give_word(out, level_label(m, (size_t)c->row));
		break;
	case LEVEL_DOMAINS:
		sql_give_int(out, level_count_written(m, (unsigned)c->row));
		break;
	default:
		give_attribute(&m->level_attributes[c->row], (enum attribute)(column - LEVEL_ATTRIBUTES),
		               out);
	}
}

/* ---- domains ---- */

enum {
	DOMAIN_ID, DOMAIN_PARENT, DOMAIN_LAST, DOMAIN_NAME, DOMAIN_PATH, DOMAIN_LEVEL, DOMAIN_STATE,
	DOMAIN_MARK, DOMAIN_WORD, DOMAIN_LINE, DOMAIN_FILE, DOMAIN_ATTRIBUTES
};
static const struct sql_column domain_columns[] = {
	{"id", SQL_INT, "0 is the root, which contains all", false},
	{"parent", SQL_INT, "the parent domain; NULL for the root", false},
	{"last", SQL_INT, "id of the last domain inside; all domains in d are BETWEEN d.id AND d.last", false},
	{"name", SQL_TEXT, "its own name; NULL for the root", false},
	{"path", SQL_TEXT, "its full path, with a leading slash", false},
	{"level", SQL_TEXT, "the name of its level; root", false},
	{"state", SQL_TEXT, "up, drained or killed, also because of other domains", false},
	{"mark", SQL_TEXT, "drained or killed, if set on the domain itself", false},
	{"word", SQL_TEXT, "its name in actions: verdict('kill ' || word)", false},
	{"line", SQL_INT, "line in the file", false},
	{"file", SQL_TEXT, "the file; NULL for exports", false},
	ATTRIBUTE_COLUMN_ROWS,
	CARRIER_COLUMN_ROWS,
};

static void domain_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	domain_id id = q->domains.at[c->row];
	const struct domain *d = &q->m->domains[id];
	uint8_t gone = state_gone(q->state, id);
	struct attributes own;

	switch (column) {
	case DOMAIN_ID:
		sql_give_int(out, (int64_t)c->row);
		break;
	case DOMAIN_PARENT:
		if (id != ROOT)
			sql_give_int(out, query_domain_id(q, domain_written_parent(q->m, id)));
		break;
	case DOMAIN_LAST:
		sql_give_int(out, query_domain_id(q, d->end - 1));
		break;
	case DOMAIN_NAME:
		if (id != ROOT)
			give_string(out, q->m, d->name);
		break;
	case DOMAIN_PATH: give_path(q, id, out); break;
	case DOMAIN_LEVEL: sql_give_word(out, place_level_name(q->m, id)); break;
	case DOMAIN_STATE:
		sql_give_word(out, gone & GONE_LOST ? "killed" : gone & GONE_DOWN ? "drained" : "up");
		break;
	case DOMAIN_MARK: give_mark(out, state_mark(q->state, id)); break;
	case DOMAIN_WORD: give_action_name(q->m, id, out); break;
	case DOMAIN_LINE: give_line(out, q->m, d->pos.line); break;
	case DOMAIN_FILE: give_file(out, q->m, d->pos); break;
	default: /* that of the level if the domain has none */
		own = place_attributes(q->m, id);
		give_attribute(&own, (enum attribute)(column - DOMAIN_ATTRIBUTES), out);
	}
}

/* Finds domains by name or path. Shared domains are ignored. */
static void find_named(const struct query *q, const struct sql_wanted *w, sql_rows *ret)
{
	const struct model *m = q->m;
	place_id one;
	size_t n = 0;

	if (place_resolve(m, w->text, w->len, &one, NULL, 0, &n) == RESOLVE_OK) {
		if (one < m->ndomains)
			vec_push(ret, query_domain_id(q, one));
		return;
	}
	CLEANUP(free_pointer) place_id *all = xcalloc(n + 1, sizeof(*all));
	if (n)
		place_resolve(m, w->text, w->len, &one, all, n, &n);
	ARRAY_EACH(p, all, n)
		if (*p < m->ndomains)
			vec_push(ret, query_domain_id(q, *p));
}

static void find_children(const struct query *q, domain_id parent, sql_rows *ret)
{
	for (domain_id d = parent + 1; d < q->m->domains[parent].end; d = q->m->domains[d].end)
		vec_push(ret, query_domain_id(q, d));
}

static void find_domains(struct sql_cursor *c, const struct sql_path *path,
                         const struct sql_wanted *w, sql_rows *ret)
{
	const struct query *q = c->context;

	if (path->column != DOMAIN_PARENT)
		find_named(q, w, ret);
	else if (w->least == w->most && w->least >= 0 && w->least < (int64_t)q->domains.len)
		find_children(q, q->domains.at[w->least], ret);
}

/* ---- shared domains ---- */

enum { SHARED_ID, SHARED_NAME, SHARED_KIND, SHARED_MEMBERS, SHARED_MARK, SHARED_WORD, SHARED_LINE,
       SHARED_FILE, SHARED_EFFECT,
       SHARED_ATTRIBUTES };
static const struct sql_column shared_columns[] = {
	{"id", SQL_INT, "from 0", false},
	{"name", SQL_TEXT, "its name", false},
	{"kind", SQL_TEXT, "the kind set in the file, or empty", false},
	{"members", SQL_INT, "number of members", false},
	{"mark", SQL_TEXT, "drained or killed, if set on the shared domain itself", false},
	{"word", SQL_TEXT, "its name in actions", false},
	{"line", SQL_INT, "line in the file", false},
	{"file", SQL_TEXT, "the file; NULL for exports", false},
	{"effect", SQL_TEXT, "apart if its failure partitions its members; NULL if they fail with it", false},
	ATTRIBUTE_COLUMN_ROWS,
};
static const struct sql_path shared_paths[] = {PATH_BY_ROW(SHARED_ID)};

static void shared_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	const struct shared *s = &q->m->shared[c->row];
	place_id p = q->m->ndomains + (place_id)c->row;

	switch (column) {
	case SHARED_ID: sql_give_int(out, (int64_t)c->row); break;
	case SHARED_NAME: give_string(out, q->m, s->name); break;
	case SHARED_KIND: give_string(out, q->m, s->kind); break;
	case SHARED_MEMBERS:
		sql_give_int(out, s->partner ? s->nlisted : s->nmembers);
		break;
	case SHARED_MARK: give_mark(out, state_mark(q->state, p)); break;
	case SHARED_WORD: give_action_name(q->m, p, out); break;
	case SHARED_LINE: give_line(out, q->m, s->pos.line); break;
	case SHARED_FILE: give_file(out, q->m, s->pos); break;
	case SHARED_EFFECT: sql_give_word(out, s->apart ? "apart" : NULL); break;
	default: give_attribute(&s->attributes, (enum attribute)(column - SHARED_ATTRIBUTES), out);
	}
}

enum { MEMBER_SHARED, MEMBER_DOMAIN };
static const struct sql_column member_columns[] = {
	{"shared", SQL_INT, "the shared domain", false},
	{"domain", SQL_INT, "a member", false},
};
static const struct sql_path member_paths[] = {PATH_SORTED(MEMBER_SHARED, 10)};

static void member_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	struct membership_row row = q->memberships.at[c->row];

	sql_give_int(out, column == MEMBER_SHARED ? row.shared : query_domain_id(q, row.member));
}

static void span_members(struct sql_cursor *c, const struct sql_path *path,
                         const struct sql_wanted *w, uint64_t *ret_first, uint64_t *ret_end)
{
	const struct query *q = c->context;
	uint64_t least, end, at = 0;

	(void)path;
	clamp_range(w, q->m->nshared, &least, &end);
	while (at < q->memberships.len && q->memberships.at[at].shared < least)
		at++;
	*ret_first = at;
	while (at < q->memberships.len && q->memberships.at[at].shared < end)
		at++;
	*ret_end = at;
}

/* ---- all tables ---- */

void add_topology_tables(struct query *q)
{
	uint32_t inner = 1;

	for (domain_id d = ROOT; d < q->m->ndomains; d = place_written(q->m, d + 1)) {
		vec_push(&q->domains, d);
		inner += d != ROOT && domain_has_children(q->m, d);
	}
	const size_t n = q->domains.len;
	const struct sql_path domain_paths[] = {
		PATH_BY_ROW(DOMAIN_ID), PATH_FOUND(DOMAIN_PARENT, inner), PATH_FOUND(DOMAIN_NAME, n),
		PATH_FOUND(DOMAIN_PATH, n)};
	for (place_id p = q->m->ndomains; p < q->m->ndomains + q->m->nshared; p++) {
		uint32_t nmembers;
		const domain_id *members = place_listed_domains(q->m, &p, &nmembers);

		ARRAY_EACH(member, members, nmembers)
			vec_push(&q->memberships, (struct membership_row){p - q->m->ndomains, *member});
	}
	q->tables[TABLE_LEVELS] = (struct sql_relation){
		"levels", "the levels of the topology, widest first", TABLE_COLUMNS(level_columns),
		TABLE_PATHS(level_paths),
		.nrows = q->m->nlevels + 1, .value = level_value};
	q->tables[TABLE_DOMAINS] = (struct sql_relation){
		"domains", "the domains of the tree, each before those inside it",
		TABLE_COLUMNS(domain_columns),
		.paths = arena_copy(&q->arena, domain_paths, sizeof(domain_paths)),
		.npaths = COUNT_OF(domain_paths), .nrows = n, .value = domain_value, .find = find_domains};
	q->tables[TABLE_SHARED] = (struct sql_relation){
		"shared", "sets of domains with a common failure", TABLE_COLUMNS(shared_columns),
		TABLE_PATHS(shared_paths),
		.nrows = q->m->nshared, .value = shared_value};
	q->tables[TABLE_SHARED_MEMBERS] = (struct sql_relation){
		"shared_members", "the members of shared domains", TABLE_COLUMNS(member_columns),
		TABLE_PATHS(member_paths),
		.nrows = q->memberships.len, .value = member_value, .span = span_members};
}

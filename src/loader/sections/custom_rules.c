/* custom_rules - reads the section `rules`: custom rules in SQL, which sql/tables checks */
#include "base/messages.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/sections/sections_p.h"
#include "loader/values_p.h"

struct rule_text {
	struct scalar sql, message, severity;
};

RECORD(rule, "a mapping with 'sql'", NULL,
	{"sql", read_setting, offsetof(struct rule_text, sql)},
	{"message", read_setting, offsetof(struct rule_text, message)},
	{"severity", read_setting, offsetof(struct rule_text, severity)});

static enum severity read_severity(struct loader *l, struct scalar s)
{
	static const char *const words[] = {
		[SEVERITY_NOTE] = "note", [SEVERITY_WARNING] = "warning", [SEVERITY_ERROR] = "error", NULL,
	};
	int word = s.text ? parse_word(l, UNKNOWN_WORD, "severity", s, words) : -1;

	return word < 0 ? SEVERITY_ERROR : (enum severity)word;
}

/* Reports a key of a service that stands in place of a rule, and skips its value. */
static bool report_key_of_service(struct loader *l, const char *key, struct src_pos pos)
{
	if (is_at(l, EVENT_MAPPING) || !find_field(l->service, key, strlen(key)))
		return false;
	const char *value = is_at(l, EVENT_SCALAR) ? arena_strndup(&l->arena, current_event(l)->text,
	                                                           current_event(l)->len) :
	                                             "[...]";
	struct diag *d = error_at(l, UNKNOWN_KEY, pos, MSG_UNKNOWN_KEY, shown(l, key));

	add_hint(l, d, "move '%s: %s' into each service that it is for; 'rules' is only for SQL",
	         shown(l, key), shown(l, value));
	events_skip(l->events);
	return true;
}

void read_custom_rules(struct loader *l)
{
	struct model *m = l->builder.model;
	VEC(struct custom_rule) all = {0};

	SECTION_EACH(e, l, SECTION_RULES, MSG_A_RULE_MAPPING) {
		struct arena *arena = &m->arena;
		struct custom_rule rule = {.name = arena_strndup(arena, e.now.name, e.now.len),
		                           .pos = e.now.pos};
		struct rule_text text = {0};
		struct src_pos seen[MAX_FIELDS] = {{0}};

		if (report_key_of_service(l, rule.name, e.now.pos))
			continue;
		check_name(l, "rule", e.now.name, e.now.len, e.now.pos);
		record_read(l, &rule_record, &text, seen);
		if (!seen[0].line && !is_at(l, EVENT_STOP))
			error_at(l, MISSING_KEY, e.now.pos, MSG_RULE_WITHOUT_SQL);
		rule.sql = arena_strdup(arena, text.sql.text ? text.sql.text : "");
		rule.sql_pos = text.sql.pos;
		rule.message = arena_strdup_or_null(arena, text.message.text);
		rule.message_pos = text.message.pos;
		rule.severity = read_severity(l, text.severity);
		vec_push(&all, rule);
	}
	m->rules = ARENA_MOVE(&m->arena, &all, &m->nrules);
}

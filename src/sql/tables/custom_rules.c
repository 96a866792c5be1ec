/* custom_rules - runs custom rules in a separate process with limits, and reports their findings */
#include <string.h>

#include "base/diag.h"
#include "base/messages.h"
#include "base/sandbox.h"
#include "base/text.h"
#include "model/names.h"
#include "sql/tables/query.h"
#include "sql/tables/rule_process_p.h"
#include "words/phrases.h"

/* ---- rules ask ---- */

#define CODE_ROW "FL501"
#define CODE_STOPPED "FL502"
#define CODE_WRONG "FL075"
#define NO_RULE UINT32_MAX
#define EXTRA_SECONDS 0.5 /* for the process, so that it can report a timeout itself */

struct rule_reporter {
	const struct model *m;
	struct diag_list *diags;
	uint32_t started; /* last rule that started, or NO_RULE */
	bool ended;     /* the result of that rule was reported */
};

/* ---- reporting results ---- */

static struct src_pos position_of(const struct rule_reporter *t, const struct rule_message *message)
{
	const struct model *m = t->m;

	if (message->shard < m->nshards)
		return shard_position(m, message->shard);
	return message->service < m->nservices ? m->services[message->service].pos :
	                                         m->rules[message->rule].pos;
}

static void report_row(const struct rule_reporter *t, const struct rule_message *message,
                       const char *text)
{
	const struct model *m = t->m;
	const struct custom_rule *rule = &m->rules[message->rule];
	struct diag *d = diag_add(t->diags, CODE_ROW, rule->severity, position_of(t, message), "%s: %s",
	                          rule->name, text);

	d->rule = rule->name;
	d->service = message->service < m->nservices ?
	                 str_text(m->strings, m->services[message->service].name) :
	                 NULL;
	d->shard =
		message->shard < m->nshards ? str_text(m->strings, m->shards[message->shard].name) : NULL;
}

/* Findings about a rule without a complete result. `released`: words of the first release. */
static const struct rule_problem {
	const char *code, *before, *after;
	const char *released_before, *released_after;
	const char *hint;
} rule_problems[RULE_MESSAGE_KINDS] = {
	[RULE_INVALID] = {CODE_WRONG, "is invalid: ", "", "can't be asked: ", "",
	                  "`faultline sql FILE --tables` lists the tables and their columns"},
	[RULE_NO_COLUMN] = {CODE_WRONG, "has no column ", " for its message",
	                    "has no column ", " for its message",
	                    "name a column of its SELECT in the braces, or write '{{' for a brace"},
	[RULE_FAILED] = {CODE_STOPPED, "failed: ", "", "has no answer: ", "", NULL},
	[RULE_STOPPED] = {CODE_STOPPED, "was stopped: ", "", "was ended: ", "", NULL},
	[RULE_MORE_ROWS] = {CODE_STOPPED, "returned more than ", " rows; the rest are omitted",
	                    "has more than ", " rows: the others are left out", NULL},
};

static void report_problem(const struct rule_reporter *t, const struct rule_message *message,
                           const char *text)
{
	const struct custom_rule *rule = &t->m->rules[message->rule];
	const struct rule_problem *p = &rule_problems[message->kind];
	bool no_column = message->kind == RULE_NO_COLUMN;
	CLEANUP(sb_release) struct strbuf quoted = {0};

	if (no_column) {
		sb_add_quoted(&quoted, text, strlen(text));
		text = sb_text(&quoted);
	}
	struct diag *d = diag_add(t->diags, p->code,
	                          message->kind == RULE_MORE_ROWS ? rule->severity : SEVERITY_ERROR,
	                          no_column ? rule->message_pos : rule->sql_pos,
	                          "custom rule '%s' %s%s%s", rule->name, p->before, text, p->after);
	const char *examples = strstr(text, BEFORE_EXAMPLE_NAMES);
	const int len = (int)(examples ? (size_t)(examples - text) : strlen(text));

	diag_identity(t->diags, d, ID_RULE_PROBLEM, rule->name, p->released_before, len, text,
	              p->released_after);
	if (p->hint)
		diag_hint(t->diags, d, "%s", p->hint);
	d->rule = rule->name;
}

/* ---- running the process ---- */

/* If the process was killed, the last record may be incomplete. */
static void handle_messages(struct rule_reporter *t, const struct strbuf *written)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct rule_message message;

	for (size_t at = 0; written->len - at >= sizeof(message); at += message.len) {
		memcpy(&message, sb_text(written) + at, sizeof(message));
		at += sizeof(message);
		if (message.kind >= RULE_MESSAGE_KINDS || message.rule >= t->m->nrules ||
		    message.len > written->len - at)
			break;
		sb_clear(&text);
		sb_addn(&text, sb_text(written) + at, message.len);
		if (message.kind == RULE_STARTED)
			t->started = message.rule;
		else
			(message.kind == RULE_ROW ? report_row : report_problem)(t, &message, sb_text(&text));
		t->ended = message.kind != RULE_STARTED && message.kind != RULE_ROW;
	}
}

static void report_exit(struct rule_reporter *t, const struct sandbox_end *end)
{
	static const char *const why[] = {
		[SANDBOX_LATE] = "it takes too long",
		[SANDBOX_LARGE] = "it takes too much memory",
		[SANDBOX_KILLED] = "the system has ended it",
		[SANDBOX_CRASHED] = "SQLite crashed",
	};
	struct rule_message started = {
		.rule = t->started, .kind = end->how == SANDBOX_CRASHED ? RULE_FAILED : RULE_STOPPED,
	};

	if (end->how != SANDBOX_DONE && t->started != NO_RULE && !t->ended)
		report_problem(t, &started, why[end->how]);
}

/* Reports all rules that didn't run in one finding. */
static void report_not_run(struct rule_reporter *t, const struct sandbox_end *end)
{
	const bool is_by_signal = end->how == SANDBOX_KILLED || end->how == SANDBOX_CRASHED;
	uint32_t first = t->started == NO_RULE ? 0 : t->started + 1, others = t->m->nrules - first - 1;
	const struct custom_rule *rule = &t->m->rules[first];
	CLEANUP(sb_release) struct strbuf also = {0};
	struct diag *d;

	if (first == t->m->nrules)
		return;
	if (others)
		sb_add_phrase(&also, NULL, " and {count %u} [other|others]", others);
	d = diag_error(t->diags, CODE_STOPPED, rule->sql_pos, "custom rule '%s'%s %s not run: %s",
	               rule->name, sb_text(&also), others ? "were" : "was",
	               is_by_signal ? "a signal ended the process for the rules" :
	                              "the rules before it used up the limit for the file");
	diag_identity(t->diags, d, ID_RULE_NOT_RUN, rule->name, sb_text(&also),
	              others ? "were" : "was");
	diag_hint(t->diags, d, "%s",
	          end->how == SANDBOX_KILLED ?
	              "check again, with enough memory and CPU time (see `ulimit -a`)" :
	              "simplify the rules, or raise --rules-time or --rules-memory");
	d->rule = rule->name;
}

void query_check_rules(struct analysis *a, const struct sql_limits *limits, struct diag_list *diags)
{
	struct rule_reporter t = {engine_model(analysis_engine(a)), diags, NO_RULE, false};
	struct rules_run run = {a, *limits};
	struct sandbox_limits sandbox = {limits->seconds > 0 ? limits->seconds + EXTRA_SECONDS : 0,
	                                 limits->bytes};
	CLEANUP(sb_release) struct strbuf written = {0};
	struct sandbox_end end;
	const char *why;

	if (!t.m->nrules)
		return;
	struct sandboxed_child *c = sandbox_start(&sandbox, run_custom_rules, &run, &why);
	if (!c) {
		report_problem(&t, &(struct rule_message){.kind = RULE_FAILED}, why);
		return;
	}
	while (sandbox_read(c, -1, &written))
		continue;
	end = sandbox_finish(c);
	handle_messages(&t, &written);
	report_exit(&t, &end);
	report_not_run(&t, &end);
}

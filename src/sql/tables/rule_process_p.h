/* rule_process - the messages of the child process that runs custom rules */
#ifndef SQL_TABLES_RULE_PROCESS_P_H
#define SQL_TABLES_RULE_PROCESS_P_H

#include <stdio.h>

#include "analysis/analysis.h"
#include "sql/sql.h"

enum rule_message_kind {
	RULE_STARTED,            /* a rule starts; no text */
	RULE_ROW,                /* a row; the text is the message of its finding */
	RULE_INVALID,            /* the rule is invalid; the text is the reason */
	RULE_NO_COLUMN, /* the message of the rule refers to this column, which doesn't exist */
	RULE_FAILED,             /* the rule failed; the text is the reason */
	RULE_STOPPED,            /* the rule was stopped; the text is the reason */
	RULE_MORE_ROWS,          /* there are more rows; the text is the number that was returned */
	RULE_MESSAGE_KINDS
};
/* The header of a message from the child process. Its text follows. */
struct rule_message {
	uint32_t kind, rule;     /* enum rule_message_kind, and the index in model.rules */
	uint32_t service, shard; /* what the row is about, or NO_SERVICE and NO_SHARD */
	uint32_t len;            /* length of the text */
};

struct rules_run {
	struct analysis *analysis; /* the analysis of the healthy state */
	struct sql_limits limits;  /* for all rules together, except for `rows` */
};

/*
 * Runs all custom rules in the healthy state until a limit is reached. For sandbox_start():
 * `context` is a struct rules_run, and `out` gets the messages.
 */
int run_custom_rules(void *context, FILE *out);

#endif

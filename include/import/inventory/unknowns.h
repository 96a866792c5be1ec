/*
 * unknowns - what the exports of an inventory leave unknown.
 *
 * A placement that is made of them has these in its section `doubts`, and the findings FL097 to
 * FL099 show them at their positions in the exports.
 */
#ifndef IMPORT_INVENTORY_UNKNOWNS_H
#define IMPORT_INVENTORY_UNKNOWNS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/diag.h"
#include "base/mem.h"
#include "model/unknowns.h"

/*
 * A cause of unknowns. In its texts, "[pod is|pods are]" has the words for one and for several, and
 * the number then precedes the text, unless that names {machines} or begins with a placeholder.
 * {file} is the name of the export, {title} that of its system, and {detail} what the reader added.
 */
struct unknown_form {
	const char *id;      /* "pages"; the ID for --assume is then "netbox-pages" */
	/*
	 * INTERPRET_NONE for what was skipped, or another one that a file can state. INTERPRET_LOCATION
	 * is about the last level
	 */
	enum interpretation interpretation;
	const char *text;    /* what is unknown; completes "can't tell, because ..." */
	const char *run;     /* the command that settles it, or NULL */
	const char *fix;     /* what else to do, or NULL */
	/* the finding, if it was released with other words than `text`; "" for no finding */
	const char *message;
	/*
	 * of the finding; NULL: FL097 for INTERPRET_NONE, FL098 for a value or `starts_down`, or FL099
	 */
	const char *code;
	bool is_premise;     /* INTERPRET_NONE: `text` is what results about its services assume */
	bool starts_down;    /* INTERPRET_STATE: the machines are more likely down than up */
};

struct kind;

struct found_unknown {
	const struct unknown_form *form;
	const struct kind *kind;      /* NULL if it is about all exports */
	const char *relative;         /* of that kind, for {title}; or NULL */
	uint32_t kind_bit;            /* as in found_machine.up_for; only set by readers */
	const char *file, *detail;    /* of its first occurrence; can be NULL */
	struct src_pos pos;
	uint64_t n;                   /* how often it occurred */
	uint32_t order;               /* among unknowns and notes, by their first occurrence */
	/* final: machines that have a domain, in the order of domains; none stands for all */
	VEC(uint32_t) machines;
	/* the unknown ends if none has shards; final: those that have, and none for INTERPRET_MORE */
	VEC(uint32_t) services;
	/* as in struct unknown */
	uint32_t spare;
	bool is_movable;
	const char *restarts;
	const char *key, *value;      /* INTERPRET_VALUE: what the services have otherwise */
	bool is_lost_by_reference;    /* final: a placement file that refers to the exports lacks it */
	const char *id, *text, *run, *fix; /* final; the last two can be NULL */
};

#endif

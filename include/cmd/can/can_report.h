/*
 * can_report - prints the answer of `faultline can`
 *
 * A struct can_report borrows the result of maintenance_check(), and adds what is known about its
 * source: files, exports or a live cluster. The verdict comes from that result alone. Text and JSON
 * are made from one document, so they show the same rows and lines.
 */
#ifndef CMD_CAN_CAN_REPORT_H
#define CMD_CAN_CAN_REPORT_H

#include <stdio.h>

#include "analysis/can/maintenance.h"
#include "kubernetes/pods/drain_facts.h"
#include "output/format.h"
#include "output/print_document.h"
#include "words/outcome_text.h"

struct export_status;

/* What exports show about a member, apart from its state. */
struct seen_member {
	domain_id machine;
	const char *lag;     /* "11 MB", or NULL */
	const char *fault;   /* "is locked against writes", or NULL */
	const char *contact; /* its address for the system's tools, or NULL */
	bool is_unasked;     /* only others say that it is up */
};

/* What replaces PRIMARY, REPLICA and NAME in the command for a handover. Each can be NULL. */
struct handover_parties {
	const char *leader, *successor, *shard;
};

/* The cluster that was just asked. */
struct live_source {
	const char *server;  /* the one that listed the members, or NULL if the tool chose it */
	const char *connect; /* the option --connect with all members; NULL if the user has named all */
	const char *export;  /* a command that prints the cluster, for a pipe into faultline */
	/*
	 * Returns `command` with the address and options of this cluster, or NULL if it isn't for the
	 * system's tools. `parties` is NULL unless it is a handover.
	 */
	const char *(*aim)(void *cluster, const char *command, const struct handover_parties *parties);
	void *cluster; /* passed to `aim` */
};

/* An export file and its age. `name` is NULL for none. */
struct old_export { const char *name; int64_t seconds; };
/* A fact about draining a Kubernetes node. enum drain_fact says what `name` names. */
struct node_fact { enum drain_fact fact; domain_id machine; const char *name; };

struct can_report {
	const char *file;   /* as named by the user */
	bool several_files; /* `file` is a list of names, quoted for a shell */
	bool from_exports;  /* the leaders come from a running cluster */
	const struct maintenance_question *question;
	const struct maintenance_result *result;
	const struct export_status *now; /* what was already down, or NULL */
	const struct live_source *live;  /* NULL for files */
	const struct seen_member *members;
	size_t nmembers;
	const char *const *trusted; /* what is assumed where exports show no replication positions */
	size_t ntrusted;
	struct old_export oldest;
	const struct node_fact *node_facts; /* from Kubernetes exports */
	size_t nnode_facts;
	enum detail detail;
	struct text_look look;
};

/* Prints JSON for FORMAT_JSON, and otherwise text. */
void can_print(FILE *out, enum format format, const struct can_report *r);

#endif

/* can - the parts of the answer of `faultline can`. Text and JSON show the same rows and lines. */
#ifndef CMD_CAN_CAN_P_H
#define CMD_CAN_CAN_P_H

#include "analysis/can/caveats.h"
#include "analysis/unknowns/answer_basis.h"
#include "base/shell_words.h"
#include "cmd/can/can_report.h"

/* The facts for the answer, and the document that the functions below fill. */
struct can_parts {
	const struct maintenance_question *question;
	const struct maintenance_result *result;
	const struct can_report *report;
	struct caveats caveats;
	struct answer_basis basis;      /* what a yes assumes, or what explains a no */
	word_list drained[DRAIN_FACTS]; /* for a yes: the names with each fact on the drained nodes */
	word_list groups; /* for a yes: those that no service imports, on the drained machines */
	struct document form;           /* the answer */
};

/* ---- can_headline.c ---- */

/* Sets the verdict and the headline. `t` has the shards that the step concerns. */
void set_can_headline(struct can_parts *c, const struct outcome_table *t);

/* ---- can_members.c ---- */

/* Adds the members that are down, behind or uncertain, and what --settled waits for. */
void add_can_members(struct can_parts *c);
/* Returns whether the step takes a member that serves nothing, but isn't known to be down. */
bool takes_unsure_member(const struct can_parts *c);
/* Says what to do about members that are behind. Waiting doesn't help one that is locked. */
void add_catching_up(struct can_parts *c, const place_id *machines, size_t n);
/* Returns what exports show about a machine. If they show nothing, only `machine` is set. */
struct seen_member seen_member_at(const struct can_parts *c, domain_id machine);
/* Appends the machines that have seen_member.is_unasked, and sorts the list. */
void list_unasked_members(const struct can_parts *c, place_list *ret);

/* ---- can_commands.c ---- */

/*
 * Returns a command with the address and the options of the live cluster. Returns `command` itself
 * if there is no such cluster, or if it isn't for the system's tools.
 */
const char *aimed_command(const struct can_parts *c, const char *command);
/* Returns the complete handover command for the cluster that was asked, or NULL. */
const char *aimed_handover(const struct can_parts *c, const struct leader_handover *h);
/* Applies aimed_command() to the commands in all lines of the answer. */
void aim_can_commands(struct can_parts *c);

/* ---- can_objections.c: for a no ---- */

/* Adds the reasons that no row shows: unknowns, budgets, load and headroom. */
void add_can_objections(struct can_parts *c);
/* Adds a line that says what is unknown. */
void add_unknown_text(struct can_parts *c, enum document_label label, const struct unknown *u);

/* ---- can_advice.c: for a no ---- */

/* Adds what to do `first`, and `instead`. */
void add_can_advice(struct can_parts *c);

/* ---- can_precautions.c: for a yes ---- */

/* Adds what must stay up meanwhile, and what to do before and afterward. */
void add_can_precautions(struct can_parts *c, const struct outcome_table *t);

/* ---- can_pods.c: for a yes ---- */

/* Sets `drained`. */
void find_drained_pods(struct can_parts *c);
/*
 * Returns the command that drains the Kubernetes nodes of the step, or NULL if it has none. Call
 * find_drained_pods() first. The text belongs to c->form.
 */
const char *drain_command(struct can_parts *c);
/* Adds the drain command, and what it does to pods: restarts, lost emptyDirs and switchovers. */
void add_can_pods(struct can_parts *c);

/* ---- can_stops.c ---- */

/* Returns whether the shard's service, or its owner, has `may_stop`. */
bool is_allowed_to_stop(const struct model *m, uint32_t shard);
/* Lists the services and Kubernetes workloads that the step stops, and that may stop. */
void list_allowed_stops(const struct can_parts *c, word_list *ret);
/* For a no because of services that may stop, says that their data is the reason. */
void add_protected_data(struct can_parts *c);

/* ---- can_json.c ---- */

void can_json(FILE *out, struct can_parts *c);

#endif

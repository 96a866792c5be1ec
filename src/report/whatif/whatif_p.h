/* whatif - what the reports of `faultline whatif` share */
#ifndef REPORT_WHATIF_WHATIF_P_H
#define REPORT_WHATIF_WHATIF_P_H

#include <stdio.h>

#include "analysis/outcome_table.h"
#include "engine/comparison.h"
#include "report/report_p.h"
#include "words/why_words.h"

/*
 * Where the leaders are after each step, and how busy that makes machines. `before` is the state
 * before the last step.
 */
struct load_report {
	struct loads *loads;
	struct state *before;
	struct machine_load *machines; /* [domain] after the last step */
	struct leader_moves moves;     /* of the last step */
};

#define EXAMPLES DIFF_EXAMPLES /* names shown for shards with the same effect */

/* The shards of a service that a step affects in the same way. */
struct effect_group {
	uint32_t service;
	struct change change;
	const char *why; /* empty if it is healthy */
	uint32_t shards;
	uint32_t examples[EXAMPLES];
};

struct effect_list {
	const struct model *model;
	VEC(struct effect_group) all;
	struct table index;
	struct arena arena;
	/* The last shard, as long as it is healthy. The next one often has the same transitions. */
	struct { bool known; transition_id before, after; size_t effect; } last;
};

/* ---- step_load.c ---- */

void load_report_begin(struct load_report *r, const struct state *s);
void load_report_end(struct load_report *r);
/* Call it after each step. */
void load_report_step(struct load_report *r, const struct state *s, const struct step *step);

/* ---- step_remarks.c: each adds whole, indented lines about the last step, or nothing ---- */

/* Says why actions had no effect. `effects` is from state_step. */
void sb_add_idle_actions(struct strbuf *sb, const struct state *s, const struct step *step,
                         const enum effect *effects);
/* Says which shards only work inside after `isolate`. Their outcomes are those inside. */
void sb_add_isolated(struct strbuf *sb, const struct state *s, const struct step *step);
/* Says where leaders moved, and which machine is the busiest. */
void sb_add_load_report(struct strbuf *sb, const struct model *m, const struct load_report *r);
/* Names the services whose delay has changed, or may change for some clients. */
void sb_add_delays(struct strbuf *sb, const struct state *before, const struct state *s,
                   const struct step *step);

/* ---- answer_table.c, answer_sides.c and answer_notes.c ---- */

typedef VEC(const struct outcome_line *) line_list;

/* Lists all lines of a table, the worst first. */
void list_worst_lines(const struct outcome_table *t, line_list *ret);
enum text_ink ink_of_damage(enum damage damage);
/* Adds a name from the file so that it can begin a line of a CI log. */
void sb_add_leading_service(struct strbuf *sb, const struct model *m, uint32_t service);
/* Prints the columns Quorum, Now and Data of the explorer. Folds harmless lines of a long table. */
void print_outcome_table(FILE *out, const struct outcome_table *t, bool colour);
/* Adds a line for each side of a partition: its places, and what its clients can write to. */
void sb_add_sides(struct strbuf *sb, const struct outcome_table *t);
/* Adds a line with the cause and the remedy for each of the worst problems. */
void sb_add_problem_notes(struct strbuf *sb, const struct outcome_table *t);
/* Adds a line if the result is a guess about which side of a partition goes on. */
void sb_add_guessed_sides(struct strbuf *sb, const struct outcome_table *t);

/* ---- steps_json.c ---- */

void json_outcome(struct json *j, const struct state *s, uint32_t shard);
/* Writes the failed, drained and partitioned domains, and the summary of each service. */
void json_state_summary(struct json *j, const struct state *s);

/* ---- shard_effects.c ---- */

/* Adds the reasons for the outcome of a shard. Returns whether its data loss is permanent. */
bool sb_add_why(struct strbuf *sb, const struct state *s, uint32_t shard);
void effect_list_release(struct effect_list *list);
/*
 * Returns whether nothing needs an explanation. A partially available shard can have the status ok,
 * but still needs one.
 */
bool is_outcome_healthy(const struct outcome *o);
bool outcomes_look_equal(const struct outcome *a, const struct outcome *b);
void effect_count_shard(struct effect_group *effect, uint32_t shard);
/* Returns the index of the effect on the shard. */
size_t effect_list_add_shard(struct effect_list *list, const struct state *s, uint32_t shard,
                             const struct state *before);
enum text_ink ink_of_outcome(unsigned severity);
/* Adds text such as ", 12 of 24 shards", or nothing for a service with a single shard. */
void sb_add_share(struct strbuf *sb, uint32_t n, const struct service *sv);
/* Prints the effects. Returns the number of affected shards. */
uint32_t print_effects(FILE *out, struct effect_list *list, bool colour);

/* ---- service_table.c ---- */

/* `mark` is a prefix for rows of different states, such as "A", or "". */
void print_services_head(FILE *out, const char *mark);
void print_service_row(FILE *out, const char *mark, const struct model *m, uint32_t service,
                       const struct summary *sum, bool colour);
/*
 * Prints the services in the order of the file, or the worst ones if there are too many. Names come
 * last because they can have any length, and text from the file must not begin a line.
 */
void print_summary(FILE *out, const struct state *s, bool colour);
/* Prints the name and title of a file, and how many services, shards and so on it has. */
void print_file_summary(FILE *out, const char *file, const struct model *m);

#endif

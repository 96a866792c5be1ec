/*
 * details - the details panel: what its files share. details_view.c selects what is explained, and
 * each other file writes a part of the text.
 *
 * struct why is the panel's state. The details_work_ functions compute slow results within *budget,
 * and return whether there is more to do. The details_write_ functions append what is known so far
 * to why.lines, wrapped at `width` cells.
 */
#ifndef UI_VIEW_DETAILS_DETAILS_P_H
#define UI_VIEW_DETAILS_DETAILS_P_H

#include "analysis/unknowns/unknowns.h"
#include "ui/core/core_p.h"

/* ---- the state of the panel ---- */

/* A failure that would hurt a shard, or only change its write latency. */
struct shard_failure {
	place_id place;
	int64_t severity;  /* higher is worse */
	shard_flags flags; /* the new flags, and all flags that make it an outage */
	struct outcome outcome;
	duration before, after; /* write latency without and with the failure */
};
typedef VEC(struct shard_failure) shard_failures;
/*
 * The side of a partition that a shard is evaluated from, relative to a domain. SIDE_BOTH: split
 * brain.
 */
enum domain_side { SIDE_WHOLE, SIDE_HERE, SIDE_OTHER, SIDE_BOTH, SIDES };

/* The `n` shards of a service that recover in the same way; `first` is the first of them. */
struct recovery { uint32_t service, first, n; struct outcome outcome; };
/* How shards recover after a step (step_details.c). */
struct recovery_timeline {
	VEC(struct recovery) all;   /* longest first, those without an end last */
	VEC(duration) moments;      /* ends of recovery phases, starting with 0 */
	size_t selected;            /* index of the selected moment */
};

/* What the selected step of the timeline changed. */
struct details_step {
	uint32_t at; /* index of the step in the history */
	bool known;
	struct history_cursor after;
	struct document answer;
	struct recovery_timeline recovery;
};

/* What the text is about. */
struct details_subject {
	uint32_t shard, step; /* step: the selected step of the timeline, or START if none is shown */
	place_id place;
	enum details_topic topic;
	uint64_t subject_changes; /* a copy of ui->subject_changes */
};
struct traffic;

/* The state of the details panel. */
struct why {
	struct list list;
	struct lines lines;
	size_t heading;          /* line of the heading of the next failures, or 0 */
	struct strbuf title;
	size_t first_line; /* the line that is shown first when the text opens */
	struct details_subject subject;
	/* failures that would hurt the selected shard */
	uint32_t shard;
	uint64_t version;
	place_id next_place;     /* next place whose failure is tried */
	shard_failures harmful;
	shard_failures delays;        /* failures that only change its write latency */
	struct named_unknown unknown; /* an unknown that its service's state depends on */
	/* the selected domain; the following members are for this place and version */
	place_id place;
	uint64_t place_version;
	uint32_t next_shard;     /* progress through the order of shards, for `sides` and `slowest` */
	struct side_tally { uint32_t n, first; } sides[SIDES];
	uint32_t ndelayed;       /* number of shards whose write latency changes if the domain fails */
	struct shard_failure slowest; /* for the shard with the highest latency */
	uint32_t slowest_shard;
	struct traffic *traffic; /* for traffic_version; NULL: not computed yet */
	uint64_t traffic_version;
	struct details_step step;
};
#define WHY(of) VIEW_STATE(of, struct why, VIEW_DETAILS)

/* Sections of the text, roughly in display order: first for a shard, then for a place. */
enum details_section {
	DETAILS_PROBLEMS, DETAILS_MARKED, DETAILS_SENTENCE, DETAILS_REPLICAS, DETAILS_REPAIRS,
	DETAILS_MISSED, DETAILS_FAILURES,
	DETAILS_DELAYS, DETAILS_NEEDS, DETAILS_ACTED_ON, DETAILS_STATUS,
	DETAILS_IMPACTS, DETAILS_PLACE_MISSED, DETAILS_PLACE_DELAYS, DETAILS_SHARED, DETAILS_TRAFFIC,
	DETAILS_SIDES,
};
static inline void details_begin_section(struct ui *ui, enum details_section section)
{
	WHY(ui)->lines.section = section;
}

/* Adds wrapped text as new lines. */
static inline void details_write_wrapped(struct ui *ui, enum text_style style, int width,
                                         const char *text)
{
	lines_wrap(&WHY(ui)->lines, NO_PLACE, style, 2, width, text);
}

static inline void details_write_document(struct ui *ui, struct document *doc, int indent,
                                          int width)
{
	lines_add_document(&WHY(ui)->lines, doc, (struct document_frame){
		.width = width, .indent = indent, .is_ascii = ui->ascii, .is_dense = true});
}

/* Compute which next failures would hurt. They return whether there is more to do. */
bool details_work_shard(struct ui *ui, uint32_t shard, uint32_t *budget);
bool details_work_place(struct ui *ui, place_id p, uint32_t *budget);

/* Add violated requirements with reasons and help (requirement_details.c). */
void details_write_missed_of_shard(struct ui *ui, uint32_t shard, int width);

/* Add the details of a shard or a place. */
void details_write_shard(struct ui *ui, uint32_t shard, int width);
void details_write_place(struct ui *ui, place_id p, int width);
/* Adds a line for the place under the cursor if the new text doesn't mention it. */
void details_write_selected_place(struct ui *ui, place_id p);

/* ---- details of a step (ui/view/details/step_details.c) ---- */

bool details_work_step(struct ui *ui, uint32_t *budget);
void details_release_step(struct ui *ui);
void details_write_step(struct ui *ui, int width);

/* Returns the selected moment, as the time since the step; 0 if there is none. */
duration recovery_moment(const struct recovery_timeline *c);
/* Returns the number of shards that don't accept writes at the selected moment. */
uint32_t recovery_count_waiting(const struct recovery_timeline *c);

/*
 * Computes the latency of a shard if the place fails. Returns false if writes are stopped or the
 * latency doesn't change.
 */
bool details_find_delay(struct ui *ui, uint32_t shard, place_id p, struct shard_failure *ret);
void details_write_delays_of_shard(struct ui *ui, int width);
/* Add replication traffic if the file has write rates (domain_details.c). */
void details_write_traffic_of_shard(struct ui *ui, uint32_t shard, int width);
void details_release_traffic(struct ui *ui);

/*
 * Adds a sentence and what a command would do: "Killed. Press R to bring it back." On narrow
 * screens, which don't name keys, that is a link.
 */
void details_write_action(struct ui *ui, enum text_style style, int width, const char *text,
                          const char *command, const char *what);

/* ---- latency_details.c ---- */

/* Adds the slowest shard once all shards of the place are evaluated. */
void details_write_delays_of_place(struct ui *ui, int width);

/* ---- requirement_details.c ---- */

void details_write_missed_of_place(struct ui *ui, place_id p, int width);

/* ---- file_details.c ---- */

void details_write_file(struct ui *ui, int width);

/* ---- problem_details.c ---- */

bool problems_work(struct ui *ui, uint32_t *budget);
void problems_write(struct ui *ui, int width);
/* Returns the rows that the block of problems needs on narrow screens, or 0 if it is empty. */
int problems_rows(const struct ui *ui, int width);

#endif

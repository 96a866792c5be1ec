/*
 * expect - the right answers to the questions of a lesson, for each service.
 *
 * A slide asks about a topic, such as whether data is lost. expect_answer() derives a struct
 * expected_answer from the simulated state, and expect_judge_guess() compares a student's choice
 * with it. ledger.h follows individual writes through the slides.
 */
#ifndef ANALYSIS_LESSON_EXPECT_H
#define ANALYSIS_LESSON_EXPECT_H

#include "analysis/lesson/ledger.h"
#include "engine/state.h"
#include "model/lesson.h"

/* The choices of each topic, from best to worst. A time has the ranges of expect_time_limits(). */
enum { RUNS_FULLY, RUNS_PARTLY, RUNS_NOT };
enum { LOSS_NONE, LOSS_POSSIBLE, LOSS_CERTAIN };
enum { WRITERS_ONE, WRITERS_SEVERAL, WRITERS_NONE };
enum { CHOICE_YES, CHOICE_NO }; /* for TOPIC_SPARE and TOPIC_WRITES */
enum { READS_CURRENT, READS_STALE, READS_FAIL };
extern const struct scale loss_scale;
#define MAX_CHOICES 5u
#define NO_CHOICE MAX_CHOICES

/*
 * Returns the exclusive upper limit of each choice but the last, followed by 0. Returns NULL if the
 * topic doesn't ask for a time.
 */
const duration *expect_time_limits(enum question_topic topic);

struct expected_answer {
	uint8_t choice; /* NO_CHOICE if it is unknown */
	duration time;  /* if the topic asks for a time; DURATION_NONE: unbounded or unknown */
	double price; /* for TOPIC_COST, per month */
};

/* Returns the right answer after the state's last step. Visits each shard of the service. */
struct expected_answer expect_answer(const struct state *s, uint32_t service,
                                     struct slide_question question);

/*
 * As expect_answer(), for a lesson that shows its writes. A loss that the verdict has at worst,
 * and that none of these writes is in, is possible but not certain.
 */
struct expected_answer expect_answer_in_run(const struct ledger *l, uint32_t service,
                                            struct slide_question question);

enum judgment {
	GUESS_NONE, GUESS_RIGHT, GUESS_WRONG,
	GUESS_OPEN, /* it may come true, such as a loss that depends on what happens next */
};
/* Compares the choice `guess` with the right answer `is`. NO_CHOICE gives GUESS_NONE. */
enum judgment expect_judge_guess(enum question_topic topic, struct expected_answer is,
                                 unsigned guess);

#endif

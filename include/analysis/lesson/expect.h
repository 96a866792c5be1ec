/* expect - the right answers to the questions of a lesson, for each service. */
#ifndef ANALYSIS_LESSON_EXPECT_H
#define ANALYSIS_LESSON_EXPECT_H

#include "engine/state.h"
#include "model/lesson.h"

/* The choices of each topic, from best to worst. A time has the ranges of expect_time_limits(). */
enum { RUNS_FULLY, RUNS_PARTLY, RUNS_NOT };
enum { LOSS_NONE, LOSS_POSSIBLE, LOSS_CERTAIN };
enum { WRITERS_ONE, WRITERS_SEVERAL, WRITERS_NONE };
enum { CHOICE_YES, CHOICE_NO }; /* of TOPIC_SPARE and TOPIC_WRITES */
enum { READS_CURRENT, READS_STALE, READS_FAIL };
extern const struct scale loss_scale;
#define MAX_CHOICES 5u
#define NO_CHOICE MAX_CHOICES

/* Returns the times below which each choice but the last applies, ending with 0. NULL: no time. */
const duration *expect_time_limits(enum question_topic topic);

struct expected_answer {
	uint8_t choice; /* NO_CHOICE if it is unknown */
	duration time; /* of a topic with expect_time_limits(); DURATION_NONE if unbounded or unknown */
	/* of TOPIC_RTO: the start of `time` until the failure is noticed, and its end for clients */
	duration detecting, rerouting;
	double price; /* of TOPIC_COST, per month */
};

/* It is about the state after its last step, and takes time for each shard of the service. */
struct expected_answer expect_answer(const struct state *s, uint32_t service,
                                     struct slide_question question);

enum judgment {
	GUESS_NONE, GUESS_RIGHT, GUESS_WRONG,
	GUESS_OPEN, /* it may come true, such as a loss that depends on what happens next */
};
enum judgment expect_judge_guess(enum question_topic topic, struct expected_answer is,
                                 unsigned guess);

#endif

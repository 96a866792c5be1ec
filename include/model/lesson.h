/* lesson - the section `lesson` of a file: its slides, and what they ask. */
#ifndef MODEL_LESSON_H
#define MODEL_LESSON_H

#include "base/diag.h"
#include "model/actions.h"
#include "model/ids.h"

enum lesson_act { LESSON_SAY, LESSON_SHOW, LESSON_ASK, LESSON_DO };

/* What a slide asks about each service. From TOPIC_WRITES on, it is about clients in a domain. */
enum question_topic {
	TOPIC_RUNS,
	TOPIC_DATA,
	TOPIC_SPARE,
	TOPIC_SIDES,
	TOPIC_RPO,
	TOPIC_RTO,
	TOPIC_LATENCY,
	TOPIC_COST,
	TOPIC_WRITES,
	TOPIC_READS,
	TOPIC_WRITE_TIME,
	TOPIC_READ_TIME,
	QUESTION_TOPICS
};
struct slide_question {
	enum question_topic topic;
	domain_id clients; /* or NO_DOMAIN */
};
#define MAX_QUESTIONS 4u

struct lesson_step {
	enum lesson_act act;
	const char *say;           /* text, or NULL; always set for LESSON_SAY */
	const char *explain;       /* the text once no question is open, or NULL */
	place_id show;             /* domain to look at; NO_PLACE except for LESSON_SHOW */
	struct step *steps;        /* those of `first`, then those of `ask` or `do` */
	uint32_t nsteps;
	uint32_t nopening; /* steps that are taken when the slide appears: all but `ask` */
	bool writes;       /* clients write after these: see analysis/lesson/ledger.h */
	bool shows_plan;   /* for the recovery without what has failed */
	/* LESSON_ASK asks them, or the usual ones if there are none; other steps show their answers */
	struct slide_question *questions;
	uint32_t nquestions;
	struct src_pos pos;
};

bool lesson_has_writes(const struct model *m);
/* Questions are about what clients use, so they skip a service that only coordinates another. */
bool lesson_asks_about(const struct model *m, uint32_t service);

#endif

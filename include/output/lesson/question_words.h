/* question_words - the questions of a lesson, their choices, and the answers. */
#ifndef OUTPUT_LESSON_QUESTION_WORDS_H
#define OUTPUT_LESSON_QUESTION_WORDS_H

#include "analysis/lesson/expect.h"
#include "analysis/revive/recovery_plan.h"
#include "words/document/document.h"

/* All text is sanitized. */

struct questions { struct slide_question at[MAX_QUESTIONS]; uint32_t n; };
/*
 * Returns the questions of a slide. One that asks without naming any gets TOPIC_RUNS and
 * TOPIC_DATA.
 */
struct questions questions_of_slide(const struct lesson_step *slide);

/* Adds "Is data lost?", or with the name of a service as its `subject` "Does shop run?". */
void sb_add_slide_question(struct strbuf *sb, const struct model *m, struct slide_question q,
                           const char *subject);
/* Adds the short form of a question, for a column heading: "Data lost". */
void sb_add_slide_question_heading(struct strbuf *sb, const struct model *m,
                                   struct slide_question q);

struct choice_words { const char *word, *meaning; };
unsigned question_count_choices(enum question_topic topic);
/* Returns static texts. `choice` must be less than question_count_choices(). */
const struct choice_words *question_choice_words(enum question_topic topic, unsigned choice);

/* Adds the right answer: "maybe", "partly: reads only", or a time such as "24 h". */
void sb_add_expected(struct strbuf *sb, const struct state *s, uint32_t service,
                     enum question_topic topic, struct expected_answer is);

/* Fills in the plan as `revive` does, without the procedures and settings for operators. */
void lesson_describe_plan(struct document *doc, const struct state *s,
                          const struct recovery_plan *plan);

/* Returns a line that helps to work out the answer for a service. `s` is before the event. */
const char *question_hint(const struct state *s, uint32_t service, enum question_topic topic);

#endif

/* lesson_score - the result of the questions that the user has answered in an explorer. */
#ifndef UI_LESSON_SCORE_H
#define UI_LESSON_SCORE_H

struct strbuf;
struct ui;

/* Adds a line with the score of the lesson and of quiz mode, unless nothing was answered. */
void sb_add_lesson_score(struct strbuf *sb, const struct ui *ui);

#endif

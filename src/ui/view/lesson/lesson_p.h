/*
 * lesson - slides for a lesson, a quiz question, or the steps of a scenario or timeline.
 *
 * slide_layout.c lays out all of them, with the parts from slide_text.c, quiz_lines.c and
 * answer_lines.c. lesson_view.c shows them to somebody who answers, and presentation.c to an
 * audience. slides.c has the logic of lessons.
 *
 * struct lesson has the current slide and the guesses, and struct slide_layout what is on the
 * screen. The right answers are computed from the simulated state by analysis/lesson, and worded by
 * output/lesson. ui/view/replicas/grid_picture.c draws a slide's grid, called its "picture".
 */
#ifndef UI_LESSON_P_H
#define UI_LESSON_P_H

#include "analysis/lesson/beats.h"
#include "output/lesson/question_words.h"
#include "ui/view/outage_timeline_p.h"
#include "ui/view/view_p.h"

enum { COLUMN_GAP = 2 }; /* in the tables below the picture */

/* ---- slide_layout.c: the text, the grid, and the questions or answers, below each other ---- */

struct slide_layout {
	struct lines speech, lines; /* the text above the picture; the questions or answers below it */
	struct replicas *picture;
	struct grid cells;                /* the picture, as drawn */
	bool is_for_audience;             /* an audience can neither scroll nor choose answers */
	int margin;                       /* on both sides, on a very wide screen */
	int speech_y, picture_y, lines_y; /* the first row of each part */
};
void slide_layout_init(struct slide_layout *layout);
void slide_layout_release(struct slide_layout *layout);
/* Writes all parts, and finds their positions. Without a slide, it shows the last step taken. */
void slide_layout_write(struct ui *ui, struct slide_layout *layout, const struct lesson_step *slide,
                        struct rect r);
static inline int slide_layout_rows(const struct slide_layout *layout)
{
	return layout->lines_y + (int)layout->lines.all.len;
}
/* Draws the rows from `top` on. A click on a line follows the link in its `section`. */
void slide_layout_draw(const struct slide_layout *layout, int top, struct grid *g, struct rect r);

/* ---- state ---- */

struct presentation {
	struct list list;
	struct slide_layout layout;
	place_id chosen; /* by the presenter, as the target of an action; or NO_PLACE */
};
#define PRESENTATION(of) VIEW_STATE(of, struct presentation, VIEW_STAGE)

/* A service that is asked about, with the guesses about it and what has happened to it. */
struct quiz_row {
	uint32_t service;
	struct quiz_answer guesses[MAX_QUESTIONS];
	struct expected_answer answers[MAX_QUESTIONS]; /* see lesson_update_answers */
};

/* Which lines explain the answers. REASONS_OUTDATED: they have to be computed again. */
enum reasons_form { REASONS_OUTDATED, REASONS_CAUSES, REASONS_FOR_OPERATORS, REASONS_PLAN };
struct lesson {
	struct list list;          /* the rows of the table */
	struct slide_layout layout;
	VEC(struct quiz_row) rows;
	size_t asked;              /* the row whose answer the keys change */
	bool asked_moved;          /* the table has to scroll to that row, or to the answers */
	bool is_stacked;           /* the choices are below each other, for one row at a time */
	int asked_y, asked_h;      /* the lines to scroll to */
	struct lesson_progress *progress; /* in ui->lasting */
	/* what the answers in `rows` are for: questions, and the version of the state plus 1 */
	struct questions answered;
	uint64_t version;
	struct document reasons; /* the lines below the answers, for that state */
	struct document pauses;  /* computed with them */
	enum reasons_form reasons_form;
	/*
	 * A quiz question about a step of the user, or a typed write, takes precedence over the slide.
	 */
	struct lesson_step quiz; /* see lesson_is_interrupted() */
	struct arena arena;      /* memory of `quiz` */
	enum view_id return_to;
};
#define LESSON(of) VIEW_STATE(of, struct lesson, VIEW_LESSON)

static inline bool lesson_is_interrupted(const struct lesson *l)
{
	return l->quiz.nsteps || l->quiz.shows_beats;
}

/* ---- slides.c ---- */

/* Returns the current slide or quiz question, or NULL if there is neither. */
const struct lesson_step *lesson_slide(const struct ui *ui);
/* Returns the beat of a write that the slide shows, or NO_BEAT. */
enum beat lesson_beat(const struct ui *ui);
/* Returns whether the slide shows a beat, and goes on after it. */
bool lesson_has_more_beats(const struct ui *ui);
/* Returns the questions of the slide. A slide with only text keeps the previous slide's. */
struct questions lesson_questions(const struct ui *ui);
/* Returns the open question. Only valid while lesson_is_asking(). */
struct slide_question lesson_question(const struct ui *ui);
/* Sets the answers of all rows for the current state. */
void lesson_update_answers(struct ui *ui, const struct questions *questions);
/* Selects the row whose answer the keys change. */
void lesson_ask_about(struct ui *ui, size_t row);
/*
 * Returns the link that chooses this answer for a row. With NO_CHOICE, it asks about the row again.
 * Returns 0 for rows far down, which have no links.
 */
uint16_t lesson_link_to_answer(size_t row, unsigned choice);
/* Returns the answer that keys change, or NULL if nothing is asked. */
struct quiz_answer *lesson_current_guess(const struct ui *ui);
unsigned lesson_count_votes(const struct quiz_answer *g);
/* Returns a choice or NO_CHOICE. With votes, it is the one with the most votes. */
unsigned chosen_answer(const struct quiz_answer *g);
/* Returns whether this is the last slide and nothing is left to reveal. */
bool lesson_is_at_end(const struct ui *ui);
struct score lesson_score(const struct lesson *l);

/* Shows the current slide. Returns false after a message if the file has no lesson. */
bool lesson_open(struct ui *ui);
/*
 * After a quiz question, returns to the view where the step was taken. After a lesson, returns to
 * the explorer.
 */
void lesson_close(struct ui *ui);
/*
 * Changes the current guess to the next choice (1) or the previous one (-1). Wraps around. Without
 * a guess so far, takes the first choice.
 */
void lesson_change_answer(struct ui *ui, int by);
/* Opens a quiz question about these steps, before they are taken. They are copied. */
void lesson_predict_steps(struct ui *ui, const struct step *steps, size_t n);

/* ---- quiz_lines.c ---- */

/* Writes the open question with the choices of each row, in the largest form for `room` lines. */
void write_quiz(struct ui *ui, struct lines *ls, int width, int room);
/* The same for the audience: the choices, their meanings if there is room, and the votes. */
void write_quiz_for_audience(const struct ui *ui, struct lines *ls, int width, int room);

/* ---- answer_lines.c: these need lesson_update_answers ---- */

/* Returns whether the slide asks for the timeline, or answers a question about outages. */
bool slide_has_timeline(const struct ui *ui, const struct lesson_step *slide, int width);
/*
 * Writes the answers that the picture, or NULL, doesn't have, and whether the guesses were right.
 */
void write_answers(const struct ui *ui, const struct replicas *picture, struct lines *ls,
                   int width);
/*
 * Writes the lost time and the outage of each service, in `room` lines. Returns its form.
 */
enum timeline_form write_slide_timeline(const struct ui *ui, struct lines *ls, int width, int room);
/* Writes why the answers are right: the labeled lines of `whatif`, or the plan of `revive`. */
void write_reasons(struct ui *ui, struct lines *ls, int width, enum reasons_form form);

/* Writes how long the failovers of the last step took, and those by hand in the next one will. */
void write_pauses(struct ui *ui, struct lines *ls, int width);

/* ---- mechanism_lines.c ---- */

/* Writes the names of the three beats, with the current one highlighted. */
void write_beat_caption(struct lines *ls, enum beat current, int width);
/* Writes which members two quorums share, and who couldn't be elected. */
void write_mechanisms(const struct ui *ui, const struct ledger *ledger, struct lines *ls,
                      int width);

/* ---- slide_text.c: without a slide, these are about the timeline ---- */

/*
 * Replaces `ls` with the text of the slide, and what comes after the last one. If `slide` is NULL,
 * uses the current step's scenario text, or else its actions, or at the start an opening.
 */
void write_speech(const struct ui *ui, const struct lesson_step *slide, struct lines *ls,
                  int width);
void put_slide_title(const struct ui *ui, const struct lesson_step *slide, struct pen *p);

#endif

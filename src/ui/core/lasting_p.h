/*
 * lasting - what outlives an edit or a reload.
 *
 * Both create another ui for another model, and ui_hand_over() moves this structure there as a
 * whole. So nothing in it may point into a model, or have the number of a domain, service or shard.
 */
#ifndef UI_CORE_LASTING_P_H
#define UI_CORE_LASTING_P_H

#include "analysis/lesson/expect.h"
#include "ui/core/views_p.h"

/* The guess for one question. */
struct quiz_answer {
	uint8_t choice;              /* index of the chosen answer, or NO_CHOICE */
	bool typing;                 /* the next digit continues the number */
	uint16_t votes[MAX_CHOICES]; /* votes of the audience */
};

/* The guesses about a service on a slide that isn't shown now. */
struct kept_guesses {
	uint32_t slide;
	uint64_t subject; /* a hash of the service's name and the slide's questions */
	struct quiz_answer guesses[MAX_QUESTIONS];
};

struct score {
	uint32_t right, answered;
};

/* How far the class has come. */
struct lesson_progress {
	uint32_t slide;        /* index of the slide in the file's lesson */
	uint32_t question;     /* index of the open question of that slide */
	uint8_t beat;          /* the enum beat that the slide shows */
	bool revealed;         /* the answers to the slide's questions are shown */
	bool was_revealed;     /* `revealed` before a quiz question interrupted the slide */
	uint32_t was_question; /* the same for `question` */
	uint8_t was_beat;      /* and for `beat` */
	bool quiz_mode;        /* ask before every step */
	bool has_begun;        /* a slide has been shown */
	bool is_start;         /* the explorer was opened with the lesson */
	bool was_presented;    /* the class has left a presentation to try something */
	VEC(uint32_t) writes;  /* of a detour: where each was typed, as in step_history_here() */
	VEC(struct kept_guesses) kept;
	VEC(struct score) scores; /* one for each slide */
	struct score quiz_score;  /* of all questions about the user's own steps */
};

/* Actions of the presenter that aren't among the slides. */
struct stage_detour {
	bool is_on;
	size_t position;    /* of the state before them */
	uint32_t next_step; /* of a scenario, in the history; START in a lesson */
};

/* How slides are presented to an audience. */
struct stage_mode {
	bool shows_lesson; /* shows a lesson instead of the timeline */
	enum view_id return_to;
	bool has_audience_screen; /* the audience has a screen of its own */
	bool has_explorer_keys;   /* see presentation_has_explorer_keys */
	struct stage_detour detour;
	bool black, notes;        /* the screen is blacked out; the speaker's notes are shown */
};

/* The cells of the grid can have forecasts instead of replicas. */
enum grid_mode { GRID_REPLICAS, GRID_MATRIX };

struct lasting {
	bool forecasts_hidden; /* until the user has made a prediction */
	bool has_scenario;     /* its steps can be presented */
	enum grid_mode grid_mode;
	struct lesson_progress lesson;
	struct stage_mode stage;
	struct prompt *prompt; /* what is being typed, and was typed before */
	char *searched;        /* the last word of a search, or NULL */
};

#endif

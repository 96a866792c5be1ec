/*
 * lesson_report - prints a lesson as a page for the teacher.
 *
 * The answers come from analysis/lesson. question_words.h and ledger_words.h have their wording,
 * which the slides in the explorer also use.
 */
#ifndef CMD_LESSON_LESSON_REPORT_H
#define CMD_LESSON_LESSON_REPORT_H

#include <stdio.h>

#include "engine/state.h"

/* Prints the lesson of the engine's model, with the answers to its questions. */
void lesson_page(FILE *out, struct engine *e);

#endif

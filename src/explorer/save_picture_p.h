/* save_picture - saves the explorer's screen as an image and a text */
#ifndef EXPLORER_SAVE_PICTURE_P_H
#define EXPLORER_SAVE_PICTURE_P_H

#include "ui/lesson_score.h"

/*
 * Writes an SVG and a text file to the working directory, with a command line that reproduces the
 * state, and shows their names. `with` is the struct explorer_session.
 */
void explorer_save_picture(void *with, struct ui *ui);

#endif

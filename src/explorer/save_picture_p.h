/* save_picture - saves the explorer's screen as an image and a text */
#ifndef EXPLORER_SAVE_PICTURE_P_H
#define EXPLORER_SAVE_PICTURE_P_H

#include "explorer/explorer_model_p.h"
#include "ui/lesson_score.h"

/*
 * Writes an SVG and a text file to the working directory, with a command line that reproduces the
 * state, and shows their names.
 */
void explorer_save_picture(const struct explorer_session *s);

#endif

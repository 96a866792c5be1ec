/* progress - shows the progress of long work in a line on the terminal */
#ifndef IO_PROGRESS_H
#define IO_PROGRESS_H

#include "base/work_limit.h"

/*
 * Shows the progress of `w` until progress_end, starting one second after `begun`, a time from
 * monotonic_now(). Returns false if there is no terminal.
 */
bool progress_begin(struct work_limit *w, double begun);
/*
 * Shows the progress of reading a large file of `size` bytes: "reading big.yaml, 40 %". It appears
 * almost immediately. Esc exits the program, and other input is discarded. `name` must be clean and
 * stay valid. Does nothing without a terminal. progress_end() restores the terminal.
 */
void progress_begin_reading(struct work_limit *w, const char *name, uint64_t size);
/* Removes the line before other output. The next work_set_progress shows it again. */
void progress_hide(void);
void progress_end(void);

#endif

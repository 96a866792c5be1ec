/* plain_mode - the explorer in line mode: prints only changes */
#ifndef TERM_PLAIN_MODE_H
#define TERM_PLAIN_MODE_H

struct term_options;
struct ui;

/*
 * Line mode of the explorer, for screen readers and scripts. Runs until the end of the input or
 * 'quit'. It uses only the callbacks in `options`. Returns an exit status.
 */
int plain_run(struct ui *ui, const struct term_options *options);

#endif

/*
 * numbered_steps - gives the steps of a plan their numbers, and prints them
 *
 *	  1  config  move config from r3 to r6
 *	             why: 'config' stops if us-a fails
 *	  2  db      get a third datacenter for db, to add an arbiter
 *
 * A step has the same number in the answer of `suggest`, in that of --write, and in its mark.
 */
#ifndef OUTPUT_SUGGEST_NUMBERED_STEPS_H
#define OUTPUT_SUGGEST_NUMBERED_STEPS_H

#include "base/table.h"
#include "model/fix_steps.h"
#include "output/print_document.h"

/* The numbers that steps have got so far. All but `last` starts as zeros. */
struct step_numbers {
	uint32_t last;      /* the highest one, also among the marks that the file already has */
	struct table known; /* from a step's service and text to its number */
};

/* Sets `number` of each line. Each step gets the next one. */
void step_numbers_assign(struct step_numbers *numbers, struct planned_line *lines, size_t n);
/* The same for the marks of some of those steps, which keep their numbers. */
void step_numbers_look_up(struct step_numbers *numbers, struct planned_line *lines, size_t n);
void step_numbers_release(struct step_numbers *numbers);

/*
 * Prints numbered lines. Of very many steps of a service, it leaves out the middle, and ends that
 * line with `where_else`: "which --verbose lists".
 */
void numbered_steps_print(FILE *out, const struct model *m, const planned_lines *lines,
                          const char *where_else, struct text_look look);

#endif

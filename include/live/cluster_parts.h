/* cluster_parts - the steps of a command that reads a cluster part by part, or page by page */
#ifndef LIVE_CLUSTER_PARTS_H
#define LIVE_CLUSTER_PARTS_H

#include "base/shell_words.h"
#include "live/polled_command.h"

/* The progress of a variant in one round. It is zeroed at first. */
struct part_steps {
	/* PARTS_UNKNOWN: the parts couldn't be listed, so the plain command runs */
	enum { PARTS_LISTING, PARTS_READING, PARTS_UNKNOWN, PARTS_PAGING } stage;
	struct arena arena;
	word_list names;           /* the listed parts */
	size_t next;               /* index in `names` */
	uint64_t offset;           /* the row at which the next page begins */
	size_t npages, page_start; /* pages so far, and the byte of the output where the next begins */
};

/* Returns the words to run now. They live until part_steps_release(). */
const char *const *part_steps_words(struct part_steps *s, const struct polled_variant *v);
/* Returns whether the current step's output is appended to the output of earlier steps. */
static inline bool part_steps_append(const struct part_steps *s)
{
	return s->stage == PARTS_READING || s->stage == PARTS_PAGING;
}
/*
 * Call it when a step has ended. `path` has its output. Returns whether another step follows. If
 * the parts couldn't be listed, the next step is the plain command.
 */
bool part_steps_advance(struct part_steps *s, const struct polled_variant *v, bool worked,
                        const char *path);
/* Frees and resets `s`, so that it can be used for another variant or round. */
void part_steps_release(struct part_steps *s);

#endif

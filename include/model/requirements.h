/* requirements - what a file requires of a service: `spread`, `survive`, `rpo`, `rto` and load */
#ifndef MODEL_REQUIREMENTS_H
#define MODEL_REQUIREMENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/diag.h"
#include "base/duration.h"

enum spread_kind { SPREAD_AT_MOST, SPREAD_EVEN, SPREAD_AT_LEAST };
struct spread_requirement {
	uint8_t level; /* or LEVEL_SHARED */
	enum spread_kind kind;
	uint32_t count;
	struct src_pos pos;
};

enum target { TARGET_WRITES, TARGET_READS, TARGET_DATA, TARGETS };
extern const char *const target_names[TARGETS];

/* A required failure: a sequence of steps, each with a sum of terms. */
struct survive_term { uint32_t count; uint8_t level; /* or LEVEL_SHARED */ };
struct survive_step { struct survive_term *terms; uint32_t nterms; };
/* Returns whether time passes in a step, so that the systems repair themselves. */
static inline bool survive_step_is_repair(const struct survive_step *s)
{
	return !s->nterms;
}

struct survive_requirement {
	const char *text;              /* as written in the file: "2 rack + node" */
	bool targets[TARGETS];
	struct survive_step *steps;
	uint32_t nsteps;
	bool repairs;                  /* some step is a repair */
	/* the requirement doesn't apply to shards with fewer replicas; 0 for no minimum */
	uint32_t min_replicas;
	bool accepts_loss; /* `may_lose` of the service applies */
	struct src_pos pos;
};

struct time_requirement { bool set; duration limit; struct src_pos pos; };

/*
 * After the failure of any domain of a level, no machine may carry more than this share of what it
 * can.
 */
struct load_requirement {
	uint8_t level; /* or LEVEL_SHARED */
	double most;
	struct src_pos pos;
};

#endif

/* fix_instructions - what a step of a fix takes on real servers */
#ifndef WORDS_FIX_INSTRUCTIONS_H
#define WORDS_FIX_INSTRUCTIONS_H

#include "model/fix_steps.h"

enum instruction_kind {
	INSTRUCTION_PRODUCT,    /* from the product's `offers` */
	INSTRUCTION_RETIRE,     /* the rest of its last such text */
	INSTRUCTION_SAFE_ORDER, /* in place of such texts; a plan says it once */
	INSTRUCTION_DOWNTIME,   /* what can stop the service, such as a restart */
	INSTRUCTION_MANUAL,     /* the vendor's documentation; a plan names it once */
	INSTRUCTION_PRECAUTION, /* about clients, leaders and settings that name members */
};

struct fix_instruction {
	enum instruction_kind kind;
	const char *text; /* sanitized */
};
typedef VEC(struct fix_instruction) fix_instructions;

/* Returns the instructions in their order, for the caller to release. New texts are in `arena`. */
fix_instructions fix_instructions_of(struct arena *arena, const struct fix_step *step);
/* The INSTRUCTION_SAFE_ORDER for a member that has failed. */
extern const char order_of_replacement[];
/* Returns whether a text is an INSTRUCTION_SAFE_ORDER. */
bool instruction_is_safe_order(const char *text);
/* Returns whether a text says what a step has only guessed about its destination. */
bool instruction_is_host_guess(const char *text);

#endif

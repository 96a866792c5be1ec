/* invariants - lets tests of a release check each step that the engine evaluates */
#ifndef ENGINE_INVARIANTS_H
#define ENGINE_INVARIANTS_H

#include <stdbool.h>

/* From now on, the process aborts with a message if a step violates an invariant. */
void engine_assert_invariants(void);
/* Returns whether it does. Other bugs that the program could outlive then abort it as well. */
bool engine_asserts_invariants(void);

#endif

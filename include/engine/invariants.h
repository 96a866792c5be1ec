/* invariants - lets tests of a release check each step that the engine evaluates */
#ifndef ENGINE_INVARIANTS_H
#define ENGINE_INVARIANTS_H

/* From now on, the process aborts with a message if a step violates an invariant. */
void engine_assert_invariants(void);

#endif

/* switches - the macros that `make mutants` writes around the code of each bug */
#ifndef MUTANT_SWITCHES_H
#define MUTANT_SWITCHES_H

/* A constant operand becomes a variable here, and a skipped assignment can leave one unset. */
#pragma GCC diagnostic ignored "-Wconversion"
#pragma GCC diagnostic ignored "-Wsign-compare"
#pragma GCC diagnostic ignored "-Wuninitialized"
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wmaybe-uninitialized"
#endif

extern int mutant_on;
extern volatile char *mutant_marks;

/* Notes that bug `n` would make a difference now, and returns whether it is switched on. */
static inline int mutant_fires(int n)
{
	mutant_marks[n] = 1;
	return mutant_on == n;
}

/* Each macro evaluates its operands once. Adding 0 gives a bit-field a type that can be copied. */
#define MUTANT_OPERANDS(n, a, b) __auto_type left_##n = (a) + 0; __auto_type right_##n = (b) + 0

#define MUTANT_TRUE(n, condition) ((condition) || mutant_fires(n))
#define MUTANT_FALSE(n, condition) ((condition) && !mutant_fires(n))
#define MUTANT_SKIPPED(n, assignment) (mutant_fires(n) ? (void)0 : (void)(assignment))
#define MUTANT_BOUNDARY(n, a, compare, b) (__extension__({ MUTANT_OPERANDS(n, a, b); \
	(left_##n compare right_##n) != (left_##n == right_##n && mutant_fires(n)); }))
#define MUTANT_EXTREME(n, usual, wrong, a, b) (__extension__({ MUTANT_OPERANDS(n, a, b); \
	left_##n != right_##n && mutant_fires(n) ? wrong(left_##n, right_##n) : usual(left_##n, right_##n); }))

#endif

/*
 * cases - the worked examples in tests/semantics/engine: one JSON object per line, with the model in
 * "yaml"
 *
 *	struct cases cases;
 *	cases_load(&cases, "tests/semantics/engine/worked-quorums.jsonl");
 *	for (size_t i = 0; i < cases.len; i++)
 *		puts(case_text(&cases.at[i], "actions"));
 *	cases_release(&cases);
 */
#ifndef TESTS_CASES_H
#define TESTS_CASES_H

#include <stddef.h>

#include <jansson.h>

#include "base/duration.h"

struct worked_case {
	unsigned line; /* line number in the file */
	json_t *json;
};

struct cases {
	const char *path; /* borrowed */
	struct worked_case *at;
	size_t len;
};

/* Ends the running test if the file can't be read, is empty, or has a line that isn't JSON. */
void cases_load(struct cases *c, const char *path);
void cases_release(struct cases *c);

/* Returns a text member, or "" if it is missing. The text is borrowed. */
const char *case_text(const struct worked_case *c, const char *member);
/*
 * Compares each member of `expected` with that of `got`, and prints those that differ. Returns their
 * number. `equal` is json_equal(), or a function that ignores rounding.
 */
size_t count_differences(const char *name, const json_t *got, const json_t *expected,
                         int (*equal)(const json_t *, const json_t *));
/* Converts seconds to a duration. null is DURATION_NONE. */
duration case_duration(const json_t *seconds);

#endif

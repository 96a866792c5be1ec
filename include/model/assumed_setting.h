/* assumed_setting - a setting of a real system that results assume, because no export shows it */
#ifndef MODEL_ASSUMED_SETTING_H
#define MODEL_ASSUMED_SETTING_H

#include <stdbool.h>
#include <stdint.h>

#include "base/diag.h"
#include "base/duration.h"

/* In `expect`: the output may lack the setting, because some tools only print what was changed. */
#define ABSENT_SETTING "absent"

struct assumed_setting {
	const char *const *names; /* its names in the output of `run`; the first one is its key */
	uint32_t nnames;
	/* Expected values, as patterns with * and [0-9]. The first is the default, or the file's. */
	const char *const *expect;
	uint32_t nexpect;
	const char *unit;          /* the unit of numbers that have none: "ms", or NULL */
	const char *run;           /* the read-only command that shows it */
	const char *effect;        /* what goes wrong with an unexpected value, or NULL */
	const char *other;         /* the most harmful value, or NULL */
	/* The key that sets it in the file, which can be another name, or NULL. */
	const char *set_by;
	struct src_pos pos; /* where the file sets the value; line 0: not set */
	bool is_noted;      /* the loader has already reported that it is ignored */
	bool limits_reads;  /* another value only changes how many replicas reads need */
	bool fixed;         /* results assume the expected values, whatever the file sets */
	/*
	 * If `fixed`, the unexpected value that the file sets, or NULL. If there are no expected
	 * values, the system lacks the setting, and `run` is NULL.
	 */
	const char *ignored;
	struct src_pos ignored_pos;
};

/*
 * Parses a setting's value as a duration: "30s", "30000" with the unit "ms", "PT30S" or "00:00:30".
 * Returns false if it isn't one. Without a `unit` (NULL), 0 is the only valid plain number.
 */
bool setting_read_duration(const char *text, const char *unit, duration *ret);
/*
 * Returns whether a value fits a pattern. Case doesn't matter, "on" is "true", and "30000" is "30s"
 * if the unit is "ms".
 */
bool setting_value_fits(const char *pattern, const char *value, const char *unit);
/* The same for patterns that are separated by spaces. After a leading '!', none of them may fit. */
bool setting_value_fits_any(const char *patterns, const char *value, const char *unit);
/* Returns whether a value fits a pattern in `expect`. Pass NULL if the output lacks the setting. */
bool setting_is_expected(const struct assumed_setting *a, const char *value);

#endif

/* option_values - the types of options that are more than a number, a flag or a text */
#ifndef IO_OPTION_VALUES_H
#define IO_OPTION_VALUES_H

#include <stddef.h>

#include "base/duration.h"

/* Where an option was set. Later sources override earlier ones. */
enum option_source { SOURCE_NONE, SOURCE_ENVIRONMENT, SOURCE_COMMAND_LINE };

/* A duration, such as --budget 30s. */
struct time_option {
	const char *text; /* as typed; NULL if the option isn't set */
	duration value;
};

/* A percentage, such as --load 60%. */
struct share_option {
	const char *text; /* as typed; NULL if the option isn't set */
	double value;     /* 0.6 for "60%" */
};

/* Returns the fraction, such as 0.6, or NULL if the option isn't set. */
static inline const double *share_given(const struct share_option *o)
{
	return o->text ? &o->value : NULL;
}

/* A report that the user asked for, such as --format sarif=findings.sarif. */
struct output_choice {
	int choice;       /* index of the format among the option's choices */
	const char *file; /* NULL for standard output */
	enum option_source source;
};
typedef VEC(struct output_choice) output_list;

#endif

/* show_settings - prints the effective settings of `check`, and where each was set */
#ifndef PIPELINE_SHOW_SETTINGS_P_H
#define PIPELINE_SHOW_SETTINGS_P_H

#include "check/rule_list.h"
#include "check/suppress.h"
#include "input/inputs.h"
#include "input/settings/repository_settings.h"
#include "pipeline/check_files.h"
#include "sql/sql.h"

/* the parsed options */
struct shown_settings {
	const struct input_request *in;
	const struct check_options *set;
	const shown_options *options;
	const output_list *outputs;
	const struct selection *selection;
	const struct sql_limits *rules;
	struct repository_settings *settings;
	/* the settings that set the format of standard output, or NULL */
	const struct settings_file *format;
};

/*
 * Prints the options and the settings for each file, or for the working directory if there are
 * none. Errors in settings come first. Returns an exit status.
 */
int show_settings(const struct shown_settings *s, const struct inputs *inputs);

#endif

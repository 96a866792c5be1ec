/*
 * output_options - how a command prints, and what standard output can show
 *
 * The rest of `output` writes to any stream that it is given. Only this directory knows the
 * program's own streams: the terminal, report files, and notes on standard error. Its main types
 * are struct output_options and struct findings (findings_output.h).
 *
 * Only results go to standard output, so that JSON and CSV stay valid.
 */
#ifndef INPUT_STREAMS_OUTPUT_OPTIONS_H
#define INPUT_STREAMS_OUTPUT_OPTIONS_H

#include "output/print_document.h"

/* The options that decide how a command prints. Zero values are the defaults. */
struct output_options {
	int format; /* enum format; commands with other formats have their own field */
	int color;  /* enum when */
	bool verbose, quiet;
	bool suppressed;     /* SARIF reports also list suppressed findings */
	bool errors_as_json; /* an invalid file is reported in JSON, whatever `format` is */
};

/* Returns the width, characters and colors of standard output. `color` is an enum when. */
struct text_look look_of_output(int color);
/* Returns look_of_output for --color, with `is_verbose` set by --verbose. */
struct text_look look_of_text(const struct output_options *set);

#endif

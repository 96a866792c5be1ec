/*
 * format - the output formats that most commands have.
 *
 * `output` has a directory for each command, whose *_report.h prints a result in these formats.
 * Text is built as a document (document/document.h) with the wording in words/, and printed by
 * print_document.h. JSON and CSV are streamed through json.h and columns.h.
 *
 * Three rules hold for all output. It displays verdicts, and never derives them. Text from the
 * input is sanitized or escaped, so it can't send control characters to a terminal; comments also
 * call sanitized text "clean". Wording can change, but released JSON keys and CSV columns can't.
 */
#ifndef OUTPUT_FORMAT_H
#define OUTPUT_FORMAT_H

enum format { FORMAT_TEXT, FORMAT_JSON, FORMAT_CSV };

#endif

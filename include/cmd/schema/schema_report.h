/*
 * schema_report - JSON Schemas (draft-07) of placement files and settings, for completion and
 * errors in editors.
 *
 * A schema accepts everything that the loader accepts. It reports only errors that can be found
 * without a model: for example, not whether a domain exists. Keywords that only editors know are
 * ignored by other tools.
 */
#ifndef CMD_SCHEMA_SCHEMA_REPORT_H
#define CMD_SCHEMA_SCHEMA_REPORT_H

#include <stdbool.h>
#include <stdio.h>

/* Prints the schema "file" or "settings". Returns false without output for other names. */
bool schema_json(const char *name, FILE *out);

#endif

/* suggest_formats - prints suggested moves in the format that the user chose */
#ifndef CMD_SUGGEST_SUGGEST_FORMATS_H
#define CMD_SUGGEST_SUGGEST_FORMATS_H

#include "cmd/suggest/suggest_report.h"
#include "yaml/source.h"

enum suggest_format {
	SUGGEST_TEXT,
	SUGGEST_JSON,
	SUGGEST_YAML, /* the main file with the moves */
	SUGGEST_PATCH,
	SUGGEST_KAFKA, /* a plan for kafka-reassign-partitions.sh */
	SUGGEST_CSV,
};

struct suggest_output {
	FILE *out;
	enum suggest_format format;
	struct source *source;     /* the text that YAML and patches change */
	const struct model *model; /* as loaded from that text */
	/* gets each remark that the format has no place for, such as a skipped shard */
	__attribute__((format(printf, 1, 2))) void (*note)(const char *fmt, ...);
};

/* Prints the suggestions. For YAML and patches, they must be about `s->model` itself. */
void suggest_print_as(const struct suggest_output *s, const struct suggest_report *r);

#endif

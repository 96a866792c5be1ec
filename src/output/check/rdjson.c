/*
 * rdjson - the diagnostic format of reviewdog. Columns count UTF-8 bytes, and the end of a range is
 * exclusive. reviewdog itself adds the path from the top of the repository to the working
 * directory.
 */
#include "base/text.h"
#include "output/check/check_report_p.h"

static const char *const rdjson_severities[] = {
	[SEVERITY_NOTE] = "INFO",
	[SEVERITY_WARNING] = "WARNING",
	[SEVERITY_ERROR] = "ERROR",
};

static void rdjson_begin(struct report *r)
{
	json_add(&r->state->json, "{source: {name: 'faultline'}, diagnostics: [");
}

/* Returns the number of bytes before a column, which counts code points from 1. */
static uint32_t bytes_before(const char *line, size_t len, uint32_t column)
{
	uint32_t bytes = 0;
	int32_t cp;

	for (uint32_t i = 1; i < column; i++)
		bytes += bytes < len ? (uint32_t)utf8_next(line + bytes, len - bytes, &cp) : 1;
	return bytes;
}

static void rdjson_finding(struct report *r, const struct checked_file *file, const struct diag *d)
{
	struct src_pos pos = complete_position(d->pos);
	size_t len;
	const char *line = source_line(file_at_position(file, d->pos), d->pos.line, &len);
	CLEANUP(sb_release) struct strbuf message = {0};

	sb_add_whole_message(&message, d);
	json_add(&r->state->json,
	         "{message: %s, location: {path: %s, range: {"
	         "start: {line: %u, column: %u}, end: {line: %u, column: %u}}}, severity: %s, "
	         "code: {value: %s}}",
	         sb_text(&message), path_at_position(r, file, d->pos), pos.line,
	         bytes_before(line, len, pos.col) + 1, pos.line,
	         bytes_before(line, len, pos.col + pos.width) + 1, rdjson_severities[d->severity],
	         d->code);
}

const struct findings_format rdjson_findings = {
	.paths = PATHS_FROM_HERE,
	.begin = rdjson_begin,
	.finding = rdjson_finding,
};

/*
 * gcc - lines of the form "file:line:col: severity: message [CODE]", which editors and CI problem
 * matchers parse
 */
#include <string.h>

#include "base/text.h"
#include "output/check/check_report_p.h"
#include "output/check/diagnostics.h"

static void add_gcc_line(struct strbuf *sb, const char *name, struct src_pos pos,
                         const char *severity, const char *message)
{
	pos = complete_position(pos);
	sb_add_file_name(sb, name);
	sb_addf(sb, ":%u:%u: %s: ", pos.line, pos.col, severity);
	sb_add_clean(sb, message, strlen(message));
}

static void gcc_finding(struct report *r, const struct checked_file *file, const struct diag *d)
{
	CLEANUP(sb_release) struct strbuf lines = {0}, shards = {0};

	add_gcc_line(&lines, path_at_position(r, file, d->pos), d->pos, severity_name(d->severity),
	             d->message);
	sb_add_affected_shards(&shards, d);
	if (shards.len) {
		sb_add(&lines, " (");
		sb_add_clean(&lines, sb_text(&shards), shards.len);
		sb_addc(&lines, ')');
	}
	sb_addf(&lines, " [%s]\n", d->code);
	if (d->also.line && d->also_message) {
		add_gcc_line(&lines, path_at_position(r, file, d->also), d->also, "note", d->also_message);
		sb_addc(&lines, '\n');
	}
	sb_flush(&lines, r->set.out, 0);
}

const struct findings_format gcc_findings = {
	.paths = PATHS_AS_NAMED,
	.finding = gcc_finding,
};

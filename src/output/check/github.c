/*
 * github - GitHub workflow commands, one on each line:
 *
 * ::error file=F,line=L,endLine=L,col=C,endColumn=C,title=T::MESSAGE
 *
 * GitHub shows only ten annotations of each type for a step, so the most severe findings of all
 * files come first. Text is escaped as in packages/core/src/command.ts of actions/toolkit, after
 * control characters are made visible.
 */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "check/rule_list.h"
#include "output/check/check_report_p.h"

static const char *const commands[] = {
	[SEVERITY_NOTE] = "notice", [SEVERITY_WARNING] = "warning", [SEVERITY_ERROR] = "error",
};

/*
 * Adds clean text, with % and the characters in `special` written as %XX. In "##vso[", which Azure
 * runs anywhere in a line, the bracket becomes "\x5b", as in text_output().
 */
static void add_escaped(struct strbuf *sb, const char *text, const char *special)
{
	for (; *text; text++)
		if (*text == '%' || strchr(special, *text))
			sb_addf(sb, "%%%02X", (unsigned)*text);
		else if (*text == '[' && sb->len >= 5 && !memcmp(sb_text(sb) + sb->len - 5, "##vso", 5))
			sb_add(sb, "\\x5b");
		else
			sb_addc(sb, *text);
}

static void github_finding(struct report *r, const struct checked_file *file, const struct diag *d)
{
	const struct annotated_place place = place_to_annotate(r, file, d);
	struct strbuf *sb = &r->state->lines[d->severity];
	const struct rule *rule = rule_by_code(d->code);
	struct src_pos pos = place.pos;
	CLEANUP(sb_release) struct strbuf path = {0}, message = {0};

	sb_add_clean(&path, place.path, strlen(place.path));
	sb_addf(sb, "::%s file=", commands[d->severity]);
	add_escaped(sb, sb_text(&path), "\r\n:,");
	sb_addf(sb, ",line=%u,endLine=%u,col=%u,endColumn=%u,title=%s", pos.line, pos.line, pos.col,
	        pos.col + pos.width, d->code);
	if (rule) {
		sb_addc(sb, ' ');
		add_escaped(sb, rule->title, "\r\n:,");
	}
	/* logs show only the message, so it repeats the position */
	sb_addf(&message, "%s:%u:%u: %s ", sb_text(&path), pos.line, pos.col, d->code);
	sb_add_whole_message(&message, d);
	sb_add(sb, "::");
	add_escaped(sb, sb_text(&message), "\r\n");
	sb_addc(sb, '\n');
}

static void github_end(struct report *r)
{
	CLEANUP(sb_release) struct strbuf line = {0};

	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_NOTE; severity--)
		sb_flush(&r->state->lines[severity], r->set.out, 0);
	if (r->set.quiet)
		return;
	sb_add_summary(&line, r);
	fprintf(r->set.out, "%s\n", sb_text(&line));
}

const struct findings_format github_findings = {
	.finding = github_finding,
	.end = github_end,
};

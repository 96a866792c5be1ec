/*
 * checkstyle - the XML format of the Java linter Checkstyle, which Jenkins, reviewdog and many
 * editors read
 */
#include <stdio.h>

#include "base/escapes.h"
#include "output/check/check_report_p.h"

static const char *const checkstyle_severities[] = {
	[SEVERITY_NOTE] = "info",
	[SEVERITY_WARNING] = "warning",
	[SEVERITY_ERROR] = "error",
};

static void checkstyle_begin(struct report *r)
{
	fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<checkstyle version=\"8.0\">\n", r->set.out);
}

/*
 * Writes an element for the file, even if it has no findings. Findings in included files follow in
 * elements of their own.
 */
static void checkstyle_file(struct report *r, const struct checked_file *file)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	uint16_t open_file = file->imported;

	sb_add(&text, "  <file");
	sb_add_xml_attribute(&text, "name", path_at_position(r, file, (struct src_pos){0}));
	DIAG_EACH(d, file->diags) {
		if (d->pos.file != open_file) {
			sb_add(&text, ">\n  </file>\n  <file");
			sb_add_xml_attribute(&text, "name", path_at_position(r, file, d->pos));
			open_file = d->pos.file;
		}
		/* only the message: an attribute has a single line, so details and help don't fit */
		struct src_pos pos = complete_position(d->pos);
		sb_addf(&text, ">\n    <error line=\"%u\" column=\"%u\" severity=\"%s\"", pos.line, pos.col,
		        checkstyle_severities[d->severity]);
		sb_add_xml_attribute(&text, "message", d->message);
		sb_addf(&text, " source=\"faultline.%s\"/", d->code);
		sb_flush(&text, r->set.out, FLUSH_SIZE);
	}
	sb_add(&text, ">\n  </file>\n");
	sb_flush(&text, r->set.out, 0);
}

static void checkstyle_end(struct report *r)
{
	fputs("</checkstyle>\n", r->set.out);
}

const struct findings_format checkstyle_findings = {
	.paths = PATHS_FROM_HERE,
	.begin = checkstyle_begin,
	.file = checkstyle_file,
	.end = checkstyle_end,
};

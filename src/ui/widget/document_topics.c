/* document_topics - shows the labeled lines of a document as topics of the pane */
#include "ui/widget/briefing_p.h"

#include <string.h>

/* Returns "billing: promote d1", or as an alternative, "or for billing, promote d1". */
static const char *join_subject(struct briefing *b, const struct document_line *line)
{
	static const char alternative[] = "or ";

	if (!strncmp(line->text, "it ", strlen("it ")) && !strchr(line->subject, ' '))
		return arena_printf(&b->arena, "%s%s", line->subject, line->text + strlen("it"));
	if (strncmp(line->text, alternative, strlen(alternative)) != 0)
		return arena_printf(&b->arena, "%s: %s", line->subject, line->text);
	return arena_printf(&b->arena, "or for %s, %s", line->subject,
	                    line->text + strlen(alternative));
}

void brief_more_lines(struct briefing *b, const struct document *doc, enum document_label label)
{
	const char *last_subject = "";

	VEC_EACH(line, &doc->lines) {
		if (line->label != label || !*line->text)
			continue;
		const char *subject = line->subject && label != LABEL_UNKNOWN ? line->subject : "";
		const bool is_new_subject = *subject && strcmp(subject, last_subject) != 0;

		briefing_item(b, is_new_subject ? join_subject(b, line) : line->text);
		last_subject = subject;
	}
}

void brief_lines(struct briefing *b, const struct document *doc, enum document_label label,
                 enum topic_kind kind)
{
	briefing_topic(b, document_labels[label], kind, STYLE_PLAIN);
	brief_more_lines(b, doc, label);
}

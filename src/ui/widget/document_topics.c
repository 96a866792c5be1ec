/* document_topics - shows the labeled lines of a document as topics of the pane */
#include "ui/widget/briefing_p.h"

#include <string.h>

#include "base/text.h"

static const char alternative[] = "or ";

static bool is_alternative(const struct document_line *line)
{
	return !strncmp(line->text, alternative, strlen(alternative));
}

/* Returns "billing: promote d1", or as an alternative, "or for billing, promote d1". */
static const char *join_subject(struct briefing *b, const struct document_line *line)
{
	if (!strncmp(line->text, "it ", strlen("it ")) && !strchr(line->subject, ' '))
		return arena_printf(&b->arena, "%s%s", line->subject, line->text + strlen("it"));
	if (!is_alternative(line))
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
		const char *text = is_new_subject ? join_subject(b, line) : line->text;

		if (line->command && label != LABEL_WAY_OUT) /* its text only leads to the command */
			text = arena_printf(&b->arena, "%s '%s'", text, line->command);
		if (is_alternative(line))
			briefing_alternative(b, text);
		else
			briefing_item(b, text);
		last_subject = subject;
	}
}

void brief_lines(struct briefing *b, const struct document *doc, enum document_label label,
                 enum topic_kind kind)
{
	briefing_topic(b, document_labels[label], kind, STYLE_PLAIN);
	b->topics.at[b->topics.len - 1].is_procedure = label == LABEL_WAY_OUT;
	brief_more_lines(b, doc, label);
}

/* ---- lines that share their text ---- */

typedef VEC(const char *) subject_list;

/* Lists the subjects of the lines that say the same as `first`. None is listed twice. */
static void list_subjects(const struct document *doc, const struct document_line *first,
                          subject_list *ret)
{
	VEC_EACH(line, &doc->lines) {
		bool is_new = line->label == first->label && !strcmp(line->text, first->text);

		VEC_EACH(listed, ret)
			is_new = is_new && strcmp(*listed, line->subject) != 0;
		if (is_new)
			vec_push(ret, line->subject);
	}
}

static bool repeats_earlier_text(const struct document *doc, const struct document_line *line)
{
	ARRAY_EACH(earlier, doc->lines.at, (size_t)(line - doc->lines.at))
		if (earlier->label == line->label && !strcmp(earlier->text, line->text))
			return true;
	return false;
}

/* Adds "a, b, c", or with only `n` names, "a and 2 more". */
static void add_first_subjects(struct strbuf *sb, const subject_list *subjects, size_t n)
{
	for (size_t i = 0; i < n; i++)
		sb_addf(sb, "%s%s", i ? ", " : "", subjects->at[i]);
	if (n < subjects->len)
		sb_addf(sb, " and %zu more", subjects->len - n);
}

/* Returns a line with as many subjects as fit, or NULL if not even one does. */
static const char *fit_subjects(struct briefing *b, struct document_line line,
                                const subject_list *subjects, int cells)
{
	for (size_t n = subjects->len; n > 0; n--) {
		line.subject = TEXT(&b->arena, add_first_subjects, subjects, n);
		const char *text = join_subject(b, &line);

		if (text_cells(text) <= cells)
			return text;
	}
	return NULL;
}

void brief_shared_lines(struct briefing *b, const struct document *doc, enum document_label label,
                        int cells)
{
	VEC_EACH(line, &doc->lines) {
		CLEANUP(vec_release) subject_list subjects = {0};
		const char *text = NULL;

		if (line->label != label || repeats_earlier_text(doc, line))
			continue;
		list_subjects(doc, line, &subjects);
		for (int room = cells; !text; room += larger(cells / 2, 1)) /* it has to wrap */
			text = fit_subjects(b, *line, &subjects, room);
		briefing_item(b, text);
	}
}

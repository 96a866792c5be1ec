/* instruction_lines - prints a procedure of a product, with its commands */
#include "words/step_lines.h"

#include <string.h>

/* Adds the words up to a newline, or up to a command in backticks and it. Returns the rest. */
static const char *add_instruction(struct document *doc, enum document_label label,
                                   const char *text)
{
	const char *end = text + strcspn(text, "`\n");
	size_t len = (size_t)(end - text);

	while (*end == '`' && len && strchr(": ", text[len - 1]))
		len--;
	document_line(doc, label, "{text %s}", arena_strndup(&doc->arena, text, len));
	doc->lines.at[doc->lines.len - 1].is_instruction = true;
	if (*end == '`') {
		const char *command = end + 1;

		len = strcspn(command, "`");
		document_command(doc, "{text %s}", arena_strndup(&doc->arena, command, len));
		end = command + len + (command[len] == '`');
		end += strspn(end, ";,. ");
	}
	return end + strspn(end, "\n ");
}

void document_add_instructions(struct document *doc, enum document_label label, const char *subject,
                               const char *text)
{
	while (text && *text) {
		text = add_instruction(doc, label, text);
		if (subject)
			document_subject(doc, "%s", subject);
	}
}

/* xml - escapes text for XML 1.0 */
#include <string.h>

#include "base/text.h"
#include "output/check/check_report_p.h"

void sb_add_xml(struct strbuf *sb, const char *text)
{
	static const struct { char c; const char *entity; } entities[] = {
		{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}, {'\'', "&apos;"},
	};
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, text, strlen(text));
	const char *bracket = sb_text(&clean) + text_ci_command_bracket(sb_text(&clean), clean.len);
	for (const char *at = sb_text(&clean); *at; at++) {
		size_t i = 0;

		while (i < COUNT_OF(entities) && entities[i].c != *at)
			i++;
		if (at == bracket) {
			sb_add(sb, "&#91;");
			bracket += 1 + text_ci_command_bracket(at + 1, strlen(at + 1));
		} else if (i < COUNT_OF(entities)) {
			sb_add(sb, entities[i].entity);
		} else {
			sb_addc(sb, *at);
		}
	}
}

void sb_add_attribute(struct strbuf *sb, const char *name, const char *text)
{
	sb_addf(sb, " %s=\"", name);
	sb_add_xml(sb, text);
	sb_addc(sb, '"');
}

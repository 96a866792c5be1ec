/* prose - writes counts, percentages, lists of names and filled paragraphs */
#include "base/prose.h"

#include <inttypes.h>
#include <string.h>

#include "base/text.h"

void sb_add_plural(struct strbuf *sb, const char *noun)
{
	size_t len = strlen(noun);
	char last = len ? noun[len - 1] : '\0';
	bool hisses = last == 's' || last == 'x' || (len > 1 && !strcmp(noun + len - 2, "ch"));

	if (last == 'y' && len > 1 && !strchr("aeiou", noun[len - 2])) {
		sb_add_clean(sb, noun, len - 1);
		sb_add(sb, "ies");
	} else {
		sb_add_clean(sb, noun, len);
		sb_add(sb, hisses ? "es" : "s");
	}
}

void sb_add_count(struct strbuf *sb, uint64_t n, const char *one, const char *many)
{
	if (n == 0)
		sb_addf(sb, "no %s", many);
	else
		sb_addf(sb, "%" PRIu64 " %s", n, n == 1 ? one : many);
}

void sb_add_percent(struct strbuf *sb, double share)
{
	sb_addf(sb, share >= 0.0995 ? "%.0f%%" : share >= 0.001 ? "%.1f%%" : "%.2g%%",
	        share * 100);
}

void sb_add_names(struct strbuf *sb, const char *const *names, size_t most, uint64_t total)
{
	size_t shown = most < total ? most : (size_t)total;

	for (size_t i = 0; i < shown; i++) {
		bool last = i + 1 == shown;

		if (i)
			sb_add(sb, last && total <= shown ? " and " : ", ");
		sb_add_clean(sb, names[i], strlen(names[i]));
	}
	if (total > shown)
		sb_addf(sb, " and %" PRIu64 " more", total - shown);
}

void sb_add_list(struct strbuf *sb, const char *const *words, size_t nwords, const char *last)
{
	for (size_t i = 0; i < nwords; i++) {
		if (i > 0 && i + 1 == nwords)
			sb_addf(sb, " %s ", last);
		else if (i > 0)
			sb_add(sb, ", ");
		sb_add_clean(sb, words[i], strlen(words[i]));
	}
}

void sb_add_filled(struct strbuf *sb, const char *text, size_t len, size_t indent, size_t width)
{
	const char *end = text + len;
	size_t at = indent;

	while (text < end) {
		size_t word = 0;

		while (text + word < end && text[word] != ' ' && text[word] != '\n')
			word++;
		if (at > indent && at + 1 + word > width) {
			sb_addc(sb, '\n');
			sb_repeat(sb, " ", indent);
			at = indent;
		} else if (at > indent) {
			sb_addc(sb, ' ');
			at++;
		}
		sb_addn(sb, text, word);
		at += word;
		text += word + 1;
	}
}

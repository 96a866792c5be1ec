/* phrases - texts with placeholders for names, counts and durations. */
#include "output/words/phrases.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/prose.h"
#include "base/text.h"
#include "model/service.h"
#include "model/shard.h"
#include "output/words/name_words.h"
#include "output/words/rough_time.h"

/* Adds the value of "%s", "%u" or "%.3g". Returns the text after it. */
static const char *add_conversion(struct strbuf *sb, const char *fmt, va_list *ap)
{
	size_t len = strcspn(fmt + 1, "%cfgsu") + 2;
	char spec[8] = "";

	assert(len < sizeof(spec));
	memcpy(spec, fmt, len);
	switch (fmt[len - 1]) {
	case '%': sb_addc(sb, '%'); break;
	case 'c': sb_addc(sb, (char)va_arg(*ap, int)); break;
	case 'f':
	case 'g': sb_addf(sb, spec, va_arg(*ap, double)); break;
	case 's': sb_addf(sb, spec, va_arg(*ap, const char *)); break;
	default: sb_addf(sb, "%ju", (uintmax_t)sb_next_integer(fmt + 1, ap));
	}
	return fmt + len;
}

/* Adds "1 shard is", "2 shards are" or "no shards are". `one`: "shard is|shards are}" */
static void add_count(struct strbuf *sb, uint64_t n, const char *one)
{
	const char *words = n == 1 ? one : strchr(one, '|') + 1;

	sb_add_count(sb, n, "", "");
	sb_addn(sb, words, strcspn(words, "|}"));
}

/* Adds "orders-3", or "1.0 of rbd" if the name doesn't tell the service. */
static void add_shard_with_service(struct strbuf *sb, const struct model *m, uint32_t shard)
{
	const str_id name = m->shards[shard].name;
	const str_id service = m->services[model_service_of(m, shard)].name;

	sb_add_name(sb, m, name);
	if (name == service)
		return;
	if (strstr(str_text(m->strings, name), str_text(m->strings, service)) &&
	    !shard_name_is_ambiguous(m, shard))
		return;
	sb_add(sb, " of ");
	sb_add_name(sb, m, service);
}

/* Adds the value of a placeholder such as "{place %u}". Returns the text after it. */
static const char *add_placeholder(struct strbuf *sb, const struct model *m, duration limit,
                                   const char *fmt, va_list *ap)
{
	const char *spec = strchr(fmt, '%') + 1, *text;
	char kind[8] = "", buffer[32];

	memcpy(kind, fmt + 1, (size_t)(spec - fmt) - 3);
	if (!strcmp(kind, "domain")) {
		sb_add_places(sb, m, &(place_id){va_arg(*ap, place_id)}, 1);
	} else if (!strcmp(kind, "place")) {
		sb_add_place(sb, m, va_arg(*ap, place_id));
	} else if (!strcmp(kind, "shard")) {
		sb_add_name(sb, m, m->shards[va_arg(*ap, uint32_t)].name);
	} else if (!strcmp(kind, "whose")) {
		add_shard_with_service(sb, m, va_arg(*ap, uint32_t));
	} else if (!strcmp(kind, "name")) {
		sb_add_name(sb, m, va_arg(*ap, str_id));
	} else if (!strcmp(kind, "service")) {
		sb_add_name(sb, m, m->services[va_arg(*ap, uint32_t)].name);
	} else if (!strcmp(kind, "level")) {
		sb_add_level(sb, m, (uint8_t)va_arg(*ap, unsigned));
	} else if (!strcmp(kind, "kind") || !strcmp(kind, "kinds")) {
		sb_add_level_word(sb, m, (uint8_t)va_arg(*ap, unsigned), kind[4]);
	} else if (!strcmp(kind, "money")) {
		sb_add_money(sb, m, va_arg(*ap, double));
	} else if (!strcmp(kind, "time")) {
		sb_add(sb, duration_text(va_arg(*ap, intmax_t), buffer));
	} else if (!strcmp(kind, "exact")) {
		sb_add_exact_time(sb, va_arg(*ap, intmax_t));
	} else if (!strcmp(kind, "about")) {
		sb_add_about_time(sb, m, va_arg(*ap, intmax_t), limit);
	} else if (!strcmp(kind, "rough")) {
		sb_add_exact_time(sb, rough_estimate(m, va_arg(*ap, intmax_t), ROUND_NEAREST, limit));
	} else if (!strcmp(kind, "most")) {
		sb_add_exact_time(sb, rough_estimate(m, va_arg(*ap, intmax_t), ROUND_UP, limit));
	} else if (!strcmp(kind, "least")) {
		sb_add_exact_time(sb, rough_estimate(m, va_arg(*ap, intmax_t), ROUND_DOWN, limit));
	} else if (!strcmp(kind, "size")) {
		sb_add(sb, size_text(va_arg(*ap, double), buffer));
	} else if (!strcmp(kind, "file")) {
		sb_add_file_name(sb, va_arg(*ap, const char *));
	} else if (!strcmp(kind, "text")) {
		text = va_arg(*ap, const char *);
		sb_add_clean(sb, text, strlen(text));
	} else {
		assert(!strcmp(kind, "count"));
		add_count(sb, (uint64_t)sb_next_integer(spec, ap), strchr(spec, '|') + 1);
	}
	return strchr(spec, '}') + 1;
}

void sb_vadd_phrase_with_limit(struct strbuf *sb, const struct model *m, duration limit,
                               const char *fmt, va_list *ap)
{
	while (*fmt) {
		size_t plain = strcspn(fmt, "{%");

		sb_addn(sb, fmt, plain);
		fmt += plain;
		if (*fmt == '%') {
			fmt = add_conversion(sb, fmt, ap);
		} else if (*fmt && fmt[1] == '{') {
			sb_addc(sb, '{');
			fmt += 2;
		} else if (*fmt) {
			fmt = add_placeholder(sb, m, limit, fmt, ap);
		}
	}
}

void sb_vadd_phrase(struct strbuf *sb, const struct model *m, const char *fmt, va_list *ap)
{
	sb_vadd_phrase_with_limit(sb, m, 0, fmt, ap);
}

void sb_add_phrase(struct strbuf *sb, const struct model *m, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	sb_vadd_phrase(sb, m, fmt, &ap);
	va_end(ap);
}

void phrase_print(FILE *out, const struct model *m, const char *fmt, ...)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vadd_phrase(&sb, m, fmt, &ap);
	va_end(ap);
	fputs(sb_text(&sb), out);
}

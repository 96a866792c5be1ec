/* phrases - texts with slots for names, counts and durations. */
#include "words/phrases.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/template.h"
#include "base/text.h"
#include "model/service.h"
#include "model/shard.h"
#include "words/name_words.h"
#include "words/rough_time.h"

struct phrase_context {
	const struct model *model;
	duration limit;
};

/* Adds "1", "2" or "no", which then chooses the plurals. */
static void add_count(struct template_writer *w)
{
	w->count = (uint64_t)sb_next_integer(w->conversion, w->arguments);
	if (w->count)
		sb_addf(w->sb, "%ju", (uintmax_t)w->count);
	else
		sb_add(w->sb, "no");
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

static bool fill_slot(struct template_writer *w, const char *kind)
{
	const struct phrase_context *context = w->context;
	const struct model *m = context->model;
	const duration limit = context->limit;
	struct strbuf *sb = w->sb;
	va_list *ap = w->arguments;
	const char *text;
	char buffer[32];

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
	} else if (!strcmp(kind, "recovery")) {
		sb_add_recovery_time(sb, m, va_arg(*ap, intmax_t));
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
		add_count(w);
	}
	return true;
}

void sb_vadd_phrase_with_limit(struct strbuf *sb, const struct model *m, duration limit,
                               const char *fmt, va_list *ap)
{
	const struct phrase_context context = {m, limit};
	struct template_writer w = {.sb = sb, .fill = fill_slot, .context = &context, .arguments = ap};

	template_write(&w, fmt);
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

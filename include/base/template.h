/*
 * template - the language of all texts that have slots and plurals.
 *
 *	{name}       a slot, which the caller fills
 *	{name %u}    a slot that takes the next argument; the compiler checks it like printf's
 *	[one|many]   the first words if the count is 1, and otherwise the second
 *	%s %u %.3g   the next argument, as in printf; "%%" is a percent sign
 *	{{           an opening brace
 *
 * For example: "only {have} of its replicas [is|are] up". Brackets without a bar are plain text,
 * and so are percent signs if there are no arguments. Values are never read as templates.
 *
 * Each kind of text brings its own slots: words/phrases.h for names and times,
 * analysis/reasons/reasons.inc for reasons, and import/inventory/unknowns.h for gaps in exports.
 */
#ifndef BASE_TEMPLATE_H
#define BASE_TEMPLATE_H

#include <stdarg.h>
#include <stdbool.h>

#include "base/strbuf.h"

struct template_writer {
	struct strbuf *sb; /* gets the text */
	/* Adds the value of a slot to `sb`. If it returns false, the slot stays as it is written. */
	bool (*fill)(struct template_writer *w, const char *slot);
	const void *context;    /* what `fill` needs to know */
	va_list *arguments;     /* NULL if there are none */
	uint64_t count;         /* chooses from [one|many]; a slot that adds a number can change it */
	const char *conversion; /* while "{name %zu}" is filled, it points to "zu" */
};

/* Adds the text to w->sb, with its slots filled and its plurals chosen. */
void template_write(struct template_writer *w, const char *text);

/* Returns whether the text has a slot with this name, which is given without braces. */
bool template_has_slot(const char *text, const char *slot);
/* Returns whether the text has a choice such as [is|are]. */
bool template_has_plural(const char *text);

#endif

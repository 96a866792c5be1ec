/* phrases - texts with slots for names, counts and durations. */
#ifndef WORDS_PHRASES_H
#define WORDS_PHRASES_H

#include <stdio.h>

#include "base/duration.h"
#include "base/strbuf.h"
#include "model/ids.h"

/*
 * Adds a template (base/template.h) with arguments, as sb_addf does. It can have these slots, which
 * escape control characters:
 *
 *	{place %u} {level %u} {service %u} {shard %u}   the name, by the number in the model
 *	{domain %u}                                     with its level: "az a"
 *	{kind %u} {kinds %u}                            a level in a sentence: "rack", "racks"
 *	{name %u}                                       the name with this str_id
 *	{money %f}                                      a price, in the currency of the model
 *	{time %jd} {size %f} {file %s} {text %s}        a duration, bytes, a file name, any text
 *	{exact %jd}                                     a limit or a setting, in all its units
 *	{rough %jd} {about %jd}                         an estimate: "30 min", "about 30 min"
 *	{recovery %jd}                                  the same, without seconds beside hours
 *	{most %jd} {least %jd}                          an estimated bound, rounded up or down
 *	{whose %u}                                      a shard, with its service if the name lacks it
 *	{count %u} [shard is|shards are]                "1 shard is", "2 shards are", "no shards are"
 *
 * Numbers can be %u, %zu or %ju. Without names, prices and estimates, `m` can be NULL.
 */
__attribute__((format(printf, 3, 4)))
void sb_add_phrase(struct strbuf *sb, const struct model *m, const char *fmt, ...);
void sb_vadd_phrase(struct strbuf *sb, const struct model *m, const char *fmt, va_list *ap);
/*
 * Adds a phrase in which no estimate is rounded to the other side of `limit`, so that a time above
 * the limit never looks like one below it. 0 is no limit. See rough_estimate().
 */
void sb_vadd_phrase_with_limit(struct strbuf *sb, const struct model *m, duration limit,
                               const char *fmt, va_list *ap);
/* Prints what sb_add_phrase() would add, without a newline. */
__attribute__((format(printf, 3, 4)))
void phrase_print(FILE *out, const struct model *m, const char *fmt, ...);

#endif

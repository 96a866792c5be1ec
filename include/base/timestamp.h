/* timestamp - points in time, in milliseconds since 1970-01-01 UTC */
#ifndef BASE_TIMESTAMP_H
#define BASE_TIMESTAMP_H

#include <stdbool.h>
#include <stdint.h>

#include "base/strbuf.h"

/* Returns the current time, or SOURCE_DATE_EPOCH if that is set. */
int64_t timestamp_now(void);
/* Adds the local time as "2026-11-24 15:30". */
void sb_add_timestamp(struct strbuf *sb, int64_t ms);
/* Adds the time as "2026-11-24T15:30:00Z". */
void sb_add_utc(struct strbuf *sb, int64_t ms);
/*
 * Parses "2026-11-24", "2026-11-24 15:30", or an age such as "7d". Returns false on failure. Dates
 * are in local time, and an age counts back from timestamp_now().
 */
bool timestamp_parse(const char *text, int64_t *ret);

#endif

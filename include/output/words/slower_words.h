/* slower_words - what helps against slow domains: see analysis/latency/latency.h */
#ifndef OUTPUT_WORDS_SLOWER_WORDS_H
#define OUTPUT_WORDS_SLOWER_WORDS_H

#include "analysis/latency/latency.h"
#include "base/strbuf.h"

/*
 * Adds "move the leadership away: etcdctl move-leader MEMBER-ID". Returns false if nothing helps.
 */
bool sb_add_slower_help(struct strbuf *sb, const struct state *s, uint32_t service,
                        const struct service_delay *is);

#endif

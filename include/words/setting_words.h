/* setting_words - names the settings of a system that advice recommends to change. */
#ifndef WORDS_SETTING_WORDS_H
#define WORDS_SETTING_WORDS_H

#include "base/strbuf.h"
#include "model/ids.h"
#include "model/semantics.h"

/* Adds the names of the settings for a quorum, such as "'min.insync.replicas'", or the field. */
void sb_add_setting_name(struct strbuf *sb, const struct service *sv, enum quorum_field field);

#endif

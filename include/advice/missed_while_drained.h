/* missed_while_drained - requirements that are missed until drained domains return */
#ifndef ADVICE_MISSED_WHILE_DRAINED_H
#define ADVICE_MISSED_WHILE_DRAINED_H

#include "advice/adviser.h"
#include "base/shell_words.h"

/*
 * Replicas can stay on domains that are shut down, because these come back. If `found` has nothing
 * else to say, adds the headlines of what `check` reports until then to `ret`. `service` is the
 * name of the only service to report, or NULL. The texts belong to `diags`.
 */
void advise_missed_while_drained(struct analysis *a, const char *service,
                                 struct finding_filter filter, const struct suggestions *found,
                                 struct diag_list *diags, word_list *ret);

#endif

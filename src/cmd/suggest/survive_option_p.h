/* survive_option - the argument of `suggest --survive` */
#ifndef CMD_SUGGEST_SURVIVE_OPTION_P_H
#define CMD_SUGGEST_SURVIVE_OPTION_P_H

#include "base/strbuf.h"
#include "model/model.h"

/* Adds the failure as a file would have it. Returns an exit status, after any error message. */
int survive_option(const char *failure, const struct model *m, struct strbuf *ret);
/* Reports a failure that no service can have in its `survive`. Returns EXIT_USAGE. */
int report_invalid_failure(const char *failure);

#endif

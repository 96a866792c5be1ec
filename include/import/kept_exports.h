/* kept_exports - removes what may be secret from exports, before they are saved */
#ifndef IMPORT_KEPT_EXPORTS_H
#define IMPORT_KEPT_EXPORTS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/strbuf.h"

/*
 * Adds an output of kubectl to `ret`, with only the fields that faultline reads. Of commands,
 * arguments and variables, only the words that show a pod's system stay. YAML becomes JSON. Returns
 * false if the text is damaged or in an unknown format, so that nothing of it is known to be safe.
 */
bool kubernetes_export_without_secrets(const char *text, size_t len, struct strbuf *ret);

#endif

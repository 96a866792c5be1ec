/* line_prefixes - removes what logs and other programs put before each line of an output */
#ifndef IMPORT_PASTE_LINE_PREFIXES_P_H
#define IMPORT_PASTE_LINE_PREFIXES_P_H

#include "import/recognize_p.h"

/* Removes text that other programs added before each line, such as "kafka-1  | ". */
void remove_prefixes(struct cleaned *c, const struct line_filter *filter);

#endif

/* mistakes - explains syntax errors */
#ifndef YAML_MISTAKES_H
#define YAML_MISTAKES_H

#include <stdint.h>

#include "yaml/errors.h"
#include "yaml/reader.h"

/* Reports a merge conflict that was left in the file. Returns NULL if there is none. */
struct diag *yaml_report_merge_conflict(struct load_errors *errors, const struct source *source);

/* Reports a scalar of more than MAX_SCALAR_BYTES. */
void yaml_report_too_long(struct load_errors *errors, struct src_pos pos);
/* Reports why the reader has no more events. `last`: the position of the last one, or line 0. */
void yaml_report_reader_problem(struct load_errors *errors, const struct source *source,
                                const struct yaml_reader *reader, struct src_pos last);
/* Reports a line that is indented with a character that only looks like a space. */
struct diag *yaml_report_odd_blank(struct load_errors *errors, struct src_pos pos, int32_t cp);

#endif

/* placeholders - recognizes what people and programs write where a value is missing */
#ifndef IMPORT_TEXT_PLACEHOLDERS_P_H
#define IMPORT_TEXT_PLACEHOLDERS_P_H

#include "import/text/slice_p.h"

/*
 * Returns whether a cell stands for a missing value, as "NULL", "N/A", "-", "TBD", "<none>" and an
 * unrendered "{{ variable }}" do. An empty cell is no placeholder, and "NA" is North America.
 */
bool is_placeholder(struct slice cell);
/* Returns whether a cell has a variable of Jinja, Go, ERB, Terraform, Puppet or a shell. */
bool has_template_variable(struct slice cell);

#endif

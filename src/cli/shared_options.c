/* shared_options - the choices of options that several commands have */
#include "cli/shared_options.h"

const struct option_row no_options[] = {OPTIONS_END};
const char *const format_words[] = {"text", "json", NULL};
const char *const table_format_words[] = {"text", "json", "csv", NULL};
const char *const text_format_words[] = {"text", NULL};
const char *const color_words[] = {"auto", "always", "never", NULL};
const char *const target_words[] = {"writes", "reads", "data", NULL};
const char *const outage_words[] = {"outage", "loss", "never", NULL};

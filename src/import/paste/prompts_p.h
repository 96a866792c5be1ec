/* prompts - recognizes what surrounds an output in a terminal session: prompts and messages */
#ifndef IMPORT_PASTE_PROMPTS_P_H
#define IMPORT_PASTE_PROMPTS_P_H

#include "import/text/slice_p.h"

/* Returns whether a line is a prompt with a command, a Markdown fence, or similar. */
bool is_session_line(struct slice line);

/* Returns whether a line names one of the `tools` in readers/KIND.yaml. */
bool names_tool(const char *kind, struct slice line);

/* Returns whether a text has only letters, digits and the characters in `signs`. */
bool is_word_with_signs(struct slice s, const char *signs);

/* Returns whether a line is a warning or the progress of a tool, and no part of its output. */
bool is_tool_message(struct slice line);

#endif

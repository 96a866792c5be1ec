/*
 * escapes - writes any text into JSON and XML
 *
 * Both also escape the bracket of "##[", which begins a command in the logs of CI.
 */
#ifndef BASE_ESCAPES_H
#define BASE_ESCAPES_H

#include <stdint.h>

#include "base/strbuf.h"

/* Adds a string with its quotes. Invalid bytes become U+FFFD. */
void sb_add_json_string(struct strbuf *out, const char *text, size_t len);

/* Adds a text for XML or HTML, without control characters. */
void sb_add_xml(struct strbuf *sb, const char *text);
/* The same for one character, which must not be a control character. */
void sb_add_xml_character(struct strbuf *sb, int32_t cp);
/* Adds ` name="text"`. */
void sb_add_xml_attribute(struct strbuf *sb, const char *name, const char *text);

#endif

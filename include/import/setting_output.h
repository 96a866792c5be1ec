/*
 * setting_output - finds settings in what the commands of `faultline explain FILE --commands` print
 *
 * The value of a setting follows its name on the line, after blanks, quotes, =, :, | or ",";
 * otherwise, it is the next line. Lines such as "+ psql" or "$ psql" are commands, and "+ : shop
 * orders" begins the output for these services.
 */
#ifndef IMPORT_SETTING_OUTPUT_H
#define IMPORT_SETTING_OUTPUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct assumed_setting;
struct model;

enum setting_lookup {
	SETTING_UNKNOWN,  /* no command showed it */
	SETTING_EXPECTED,
	SETTING_DIFFERS,
	SETTING_MISSING,  /* its command ran, but didn't print it, although it should */
};

#define LONGEST_SETTING 80
struct setting_in_output {
	/* the first unexpected value, or else the last; may be shortened */
	char value[LONGEST_SETTING];
	uint32_t line, col; /* position of the setting's name; line 0 if there is none */
};

/* Returns whether a text is such output, and not an export that `import` supports. */
bool setting_output_is_known(const char *text, size_t len);
/*
 * Finds a line such as "+ : shop orders" that names no service of the model. Returns the number of
 * the first one after line `after`, counted from 1, or 0 if there is none.
 */
uint32_t setting_output_next_unknown_service(const char *text, size_t len, const struct model *m,
                                             uint32_t after);
/*
 * Looks up a setting that `service` assumes, and compares the values. If it occurs several times,
 * the result is SETTING_EXPECTED only if all values are as expected. `ret` gets the place in `text`
 * that shows the setting; its `line` is 0 if there is none.
 */
enum setting_lookup setting_output_find(const char *text, size_t len, const struct model *m,
                                        uint32_t service, const struct assumed_setting *a,
                                        struct setting_in_output *ret);

#endif

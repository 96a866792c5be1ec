/* import_help - lists the kinds of exports, and the commands that produce them */
#ifndef INPUT_IMPORT_IMPORT_HELP_H
#define INPUT_IMPORT_IMPORT_HELP_H

/* Prints a line for each kind of export, such as "kafka". */
void import_help_list_kinds(void);
/* Prints the commands that produce the exports of a kind. Returns EXIT_OK or EXIT_USAGE. */
int import_help_print_how(const char *kind);
/* Reports that `name` is not a kind. `near` is a similar one, or NULL. Returns EXIT_USAGE. */
int import_help_unknown_kind(const char *name, const char *near);

#endif

/* systems_report - the list of built-in systems, and the file of one */
#include "cmd/systems/systems_report.h"

#include <stdio.h>
#include <string.h>

#include "base/prose.h"
#include "base/shell_words.h"
#include "cmd/systems/system_summary_p.h"
#include "loader/builtin_systems.h"
#include "systems/patterns.h"

/* ---- the list ---- */

#define NAME_CELLS 24 /* the few longer names shift their own rows */
#define BASIS_CELLS 10
#define NARROWEST_LIST 60

/* Other names of products that the manual uses. */
static const char *const short_names[] = {"patroni"};
/* Names that select a pattern's recovery commands, and another system of the same product. */
static const struct product_name { const char *name, *sibling; } product_names[] = {
	{"postgres-streaming", "postgres-sync"},
	{"mysql-async", "mysql-semisync"},
};

static int by_name(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static bool is_pattern(const char *name)
{
	ARRAY_EACH(pattern, basic_patterns, nbasic_patterns)
		if (!strcmp(pattern->name, name))
			return true;
	return false;
}

/* `width` is that of the terminal, or 0. */
static void print_row(FILE *out, const char *name, const struct system_comparison *compared,
                      int width)
{
	const struct embedded *exact = builtin_system(name);
	const struct embedded *s = exact ? exact : system_meant_by(name);
	CLEANUP(sb_release) struct strbuf row = {0}, about = {0};

	sb_addf(&row, "%-*s  %-*s  ", NAME_CELLS, name, BASIS_CELLS,
	        system_compared_product(compared, s->name) ? "lab-tested" : "docs-only");
	sb_add(&about, catalog_entry(s)->about);
	if (!exact)
		sb_addf(&about, " (= %s)", s->name);
	if (width >= NARROWEST_LIST)
		sb_add_filled(&row, sb_text(&about), about.len, (int)row.len, width);
	else
		sb_add(&row, sb_text(&about));
	fprintf(out, "%s\n", sb_text(&row));
}

/* Only a terminal gets the title, so that scripts find a system in each line. */
static void print_rows(FILE *out, const char *title, const char *const *names, size_t n, int width)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct system_comparison *compared = system_comparisons(&arena);

	if (width && title)
		fprintf(out, "%s\n", title);
	ARRAY_EACH(name, names, n)
		print_row(out, *name, compared, width);
}

void systems_print_all(FILE *out, int width)
{
	CLEANUP(vec_release) word_list patterns = {0}, names = {0};

	ARRAY_EACH(pattern, basic_patterns, nbasic_patterns)
		vec_push(&patterns, pattern->name);
	for (const struct embedded *s = builtin_systems; s->name; s++)
		if (!is_pattern(s->name))
			vec_push(&names, s->name);
	ARRAY_EACH(name, short_names, COUNT_OF(short_names))
		vec_push(&names, *name);
	vec_sort(&names, by_name);
	print_rows(out, "Patterns, which fit most services:", patterns.at, patterns.len, width);
	print_rows(out, "\nProducts and variants:", names.at, names.len, width);
}

static void list_systems(FILE *out, const char *keyword, int width)
{
	CLEANUP(vec_release) word_list names = {0};

	for (const struct embedded *s = builtin_systems; s->name; s++)
		if (system_has_keyword(s, keyword))
			vec_push(&names, s->name);
	ARRAY_EACH(own, product_names, COUNT_OF(product_names))
		if (system_has_keyword(system_meant_by(own->name), keyword) &&
		    system_has_keyword(builtin_system(own->sibling), keyword))
			vec_push(&names, own->name);
	vec_sort(&names, by_name);
	print_rows(out, NULL, names.at, names.len, width);
}

/* ---- one system ---- */

static size_t count_with_keyword(const char *word)
{
	size_t n = 0;

	for (const struct embedded *s = builtin_systems; s->name; s++)
		n += system_has_keyword(s, word);
	return n;
}

bool systems_know_word(const char *word)
{
	CLEANUP(arena_release) struct arena arena = {0};

	return system_meant_by(word) || system_choices_for(word, &arena) || count_with_keyword(word);
}

/* Prints the file of a system, and then its comparison with real clusters as comments. */
static void print_definition(FILE *out, const struct embedded *system)
{
	CLEANUP(sb_release) struct strbuf comments = {0};

	sb_add_comparison(&comments, &embedded_comparisons, system->name);
	fputs("#\n# The rest is its definition, which a file's own 'systems' can copy.\n", out);
	fwrite(system->text, 1, system->len, out);
	fputs(sb_text(&comments), out);
}

/* Prints the summary, and for a pipe also the definition. On a terminal, that would bury it. */
static void print_system(FILE *out, const struct embedded *system, bool is_terminal)
{
	print_system_summary(out, system);
	if (!is_terminal) {
		print_definition(out, system);
		return;
	}
	fputs("#\n# For all parameters and roles, sources, and how real clusters differ:\n", out);
	fprintf(out, "#   faultline systems %s | more\n", system->name);
}

void systems_print_meaning(FILE *out, const char *word, int width)
{
	const struct embedded *exact = builtin_system(word), *meant = system_meant_by(word);
	CLEANUP(arena_release) struct arena arena = {0};
	const char *const *choices = system_choices_for(word, &arena);

	if (exact) {
		print_system(out, exact, width > 0);
	} else if (meant && count_with_keyword(word) < 2) {
		fprintf(out, "# This name means %s.\n", meant->name);
		print_system(out, meant, width > 0);
	} else if (choices && count_with_keyword(word) < 2) {
		for (; *choices; choices++)
			fprintf(out, "%s\n", *choices);
	} else {
		list_systems(out, word, width);
	}
}

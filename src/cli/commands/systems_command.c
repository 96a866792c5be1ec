/* systems_command - `faultline systems`, to list the built-in replication systems, or print one */
#include <stdio.h>
#include <string.h>

#include "base/did_you_mean.h"
#include "base/prose.h"
#include "cli/command_p.h"
#include "cli/environment_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "loader/builtin_systems.h"

static int unknown_system(const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);

	system_offer_names(&s);
	const char *keyword = s.best ? NULL : system_closest_keyword(name);
	if (keyword)
		did_you_mean_offer(&s, keyword);
	return s.best ? report_unknown_name("there is no built-in system", &s) :
	                report_argument_error(
						"unknown system '%s'; run 'faultline systems' to list them", name);
}

/* ---- the list ---- */

#define NAME_CELLS 24 /* the few longer names shift their own rows */
#define BASIS_CELLS 10
#define NARROWEST_LIST 60

/* The ways to replicate that most services fit, by the names that the manual teaches. */
static const char *const patterns[] = {
	"raft",      "primary-standby",  "multi-master", "single", "stretch-cluster",
	"stateless", "regional-service", "external",
};
/* Other names of products that the manual uses. */
static const char *const short_names[] = {"patroni"};

static int by_name(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static bool is_pattern(const char *name)
{
	ARRAY_EACH(pattern, patterns, COUNT_OF(patterns))
		if (!strcmp(*pattern, name))
			return true;
	return false;
}

/* `width` is that of the terminal, or 0. */
static void print_row(const char *name, const struct system_comparison *compared, int width)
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
	puts(sb_text(&row));
}

/* Only a terminal gets the title, so that scripts find a system in each line. */
static void print_rows(const char *title, const char *const *names, size_t n)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct system_comparison *compared = system_comparisons(&arena);
	const int width = look_of_output(WHEN_NEVER).width;

	if (width && title)
		puts(title);
	ARRAY_EACH(name, names, n)
		print_row(*name, compared, width);
}

static void list_all_systems(void)
{
	CLEANUP(vec_release) word_list names = {0};

	for (const struct embedded *s = builtin_systems; s->name; s++)
		if (!is_pattern(s->name))
			vec_push(&names, s->name);
	ARRAY_EACH(name, short_names, COUNT_OF(short_names))
		vec_push(&names, *name);
	vec_sort(&names, by_name);
	print_rows("Patterns, which fit most services:", patterns, COUNT_OF(patterns));
	print_rows("\nProducts and variants:", names.at, names.len);
}

static void list_systems(const char *keyword)
{
	CLEANUP(vec_release) word_list names = {0};

	for (const struct embedded *s = builtin_systems; s->name; s++)
		if (system_has_keyword(s, keyword))
			vec_push(&names, s->name);
	vec_sort(&names, by_name);
	print_rows(NULL, names.at, names.len);
}

/* ---- one system ---- */

static size_t count_with_keyword(const char *word)
{
	size_t n = 0;

	for (const struct embedded *s = builtin_systems; s->name; s++)
		n += system_has_keyword(s, word);
	return n;
}

static bool is_known(const char *word)
{
	CLEANUP(arena_release) struct arena arena = {0};

	return system_meant_by(word) || system_choices_for(word, &arena) || count_with_keyword(word);
}

/* Prints a system, and then comments with its comparison with real clusters. */
static void print_system(const struct embedded *system)
{
	CLEANUP(sb_release) struct strbuf comments = {0};

	sb_add_comparison(&comments, &embedded_comparisons, system->name);
	fwrite(system->text, 1, system->len, stdout);
	fputs(sb_text(&comments), stdout);
}

/* Prints the system that a word names. A word that several systems have lists these. */
static void print_meaning(const char *word)
{
	const struct embedded *exact = builtin_system(word), *meant = system_meant_by(word);
	CLEANUP(arena_release) struct arena arena = {0};
	const char *const *choices = system_choices_for(word, &arena);

	if (exact) {
		print_system(exact);
	} else if (meant && count_with_keyword(word) < 2) {
		printf("# This name means %s.\n", meant->name);
		print_system(meant);
	} else if (choices && count_with_keyword(word) < 2) {
		for (; *choices; choices++)
			puts(*choices);
	} else {
		list_systems(word);
	}
}

static int run(const struct invocation *in)
{
	for (size_t i = 0; i < in->nwords; i++)
		if (!is_known(in->words[i]))
			return unknown_system(in->words[i]);
	if (!in->nwords)
		list_all_systems();
	for (size_t i = 0; i < in->nwords; i++) {
		if (in->nwords > 1)
			printf("%s# %s\n", i ? "\n" : "", in->words[i]);
		print_meaning(in->words[i]);
	}
	return EXIT_OK;
}

static const struct option_row systems_options[] = {TEXT_FORMAT_ROW, OPTIONS_END};

const struct command systems_command = {
	.name = "systems",
	.arguments = "[SYSTEM]...",
	.summary = "list the built-in replication systems, or print one",
	.examples = "  faultline systems\n"
				"  faultline systems postgres\n",
	.about =
		"Lists the replication systems that a file can name, or prints one of them, ready to be\n"
		"copied into a file's own 'systems'. A system is lab-tested if it was compared with real\n"
		"clusters, and docs-only otherwise. A comment at its end has the results and the known\n"
		"differences. For a word such as postgres or redis, lists the systems to choose from.\n",
	.options = systems_options,
	.run = run,
};

/*
 * Tests a topology from a table: the file's `levels` choose its columns, as "Exports in a file" in
 * docs/reference/file-format.md says.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "import/column_names_p.h"
#include "loader/loader.h"
#include "model/model.h"
#include "model/names.h"

static bool provide_table(void *table, const char *parent, const char *written,
                          struct strbuf *ret_name, struct strbuf *ret_text, const char **ret_why)
{
	(void)parent;
	(void)ret_why;
	sb_add(ret_name, written);
	sb_add(ret_text, *(const char **)table);
	return true;
}

/* Returns the path of the last machine, or the code of the first error. */
static const char *load_last_machine(const char *table, const char *levels, const char *mapped,
                                     struct arena *arena)
{
	const struct include_provider provider = {provide_table, &table};
	const char *text = arena_printf(
		arena, "faultline: 1\nlevels: [%s]\ntopology: {from: {file: t.csv, levels: {%s}}}\n",
		levels, mapped);
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct model *m = NULL;

	source_from_text(&source, "p.yaml", text, strlen(text));
	source.provider = &provider;
	if (load_model(&source, &diags, &m) != LOAD_OK) {
		DIAG_REMOVE(d, &diags, d->severity != SEVERITY_ERROR);
		return arena_strdup(arena, diags.all.at[0]->code);
	}
	const char *path = place_path(m, m->ndomains - 1, arena);

	model_free(m);
	return path;
}

static void check_path(const char *table, const char *levels, const char *mapped,
                       const char *expected)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const char *path = load_last_machine(table, levels, mapped, &arena);

	if (strcmp(path, expected) != 0)
		fail_msg("levels [%s] {%s} give %s, not %s, with:\n%s", levels, mapped, path, expected,
		         table);
}

/* ---- headings that are the names of levels ---- */

static const char *const headings[] = {"region", "zone", "az",   "dc",
                                       "site",   "rack", "host", "cell"};

/* Each value is its heading and a digit. `inner` can be NULL. */
static void check_choice(const char *first, const char *second, const char *outer,
                         const char *inner)
{
	CLEANUP(arena_release) struct arena a = {0};
	const char *table = arena_printf(&a, "%s,%s,vm\n%s1,%s1,vm1\n%s1,%s1,vm2\n", first, second,
	                                 first, second, first, second);

	if (inner)
		check_path(table, arena_printf(&a, "%s, %s, vm", outer, inner), "",
		           arena_printf(&a, "/%s1/%s1/vm2", outer, inner));
	else
		check_path(table, arena_printf(&a, "%s, vm", outer), "",
		           arena_printf(&a, "/%s1/vm2", outer));
}

static void levels__get_the_columns_of_their_names_in_any_order(void **state)
{
	(void)state;
	ARRAY_EACH(first, headings, COUNT_OF(headings))
		ARRAY_EACH(second, headings, COUNT_OF(headings)) {
			if (first == second)
				continue;
			check_choice(*first, *second, *first, NULL);
			check_choice(*first, *second, *second, NULL);
			check_choice(*first, *second, *first, *second);
			check_choice(*first, *second, *second, *first);
		}
}

/* ---- other headings ---- */

static void levels__get_columns_by_name_then_by_meaning(void **state)
{
	static const struct {
		const char *table, *levels, *mapped, *path;
	} files[] = {
		{"Power Feed,rack,node\nf1,r1,n1\n", "power_feed, node", "", "/f1/n1"},
		{"owner,Availability Zone,rack,node\no1,a1,r1,n1\n", "zone, node", "", "/a1/n1"},
		{"az,zone,rack,node\na1,z1,r1,n1\n", "zone, node", "", "/z1/n1"},
		{"zone,az,rack,node\nz1,a1,r1,n1\n", "zone, node", "", "/z1/n1"},
		{"zone,rack,node\nz1,r1,n1\n", "node", "", "/n1"},
		/* the last level names the column of the machines */
		{"zone,rack,hostname,asset\nz1,r1,h1,a1\n", "zone, asset", "", "/z1/a1"},
		{"zone,box\nz1,b1\n", "zone, box", "", "/z1/b1"},
		{"zone,box\nz1,b1\n", "zone, case", "", "FL091"},
		{"zone,rack,hostname\nz1,r1,h1\n", "zone, box", "", "/z1/h1"},
		{"zone,rack,host,vm\nz1,r1,h1,v1\n", "zone, host", "", "/z1/h1"},
		{"zone,rack,hypervisor,host\nz1,r1,y1,h1\n", "zone, host", "", "/z1/h1"},
		/* a heading that `from` gives to a level comes first */
		{"zone,cell,team,rack,node\nz1,c1,t1,r1,n1\n", "cell, zone, node", "cell: team",
	     "/t1/z1/n1"},
		{"zone,cell,team,rack,node\nz1,c1,t1,r1,n1\n", "zone, cell, node", "cell: team",
	     "/z1/t1/n1"},
		{"cell,cells,team,rack,node\nc1,s1,t1,r1,n1\n", "cell, cells, node", "cells: team",
	     "/c1/t1/n1"},
		{"cell,hall,team,rack,node\nc1,h1,t1,r1,n1\n", "cell, hall, node", "hall: team",
	     "/c1/t1/n1"},
		/* each level needs a column of its own */
		{"zone,rack,node\nz1,r1,n1\n", "zone, az, node", "", "FL082"},
		{"zone,node\nz1,n1\n", "zone, rack, node", "", "FL082"},
		{"zone,owner,node\nz1,o1,n1\n", "cell, node", "", "FL082"},
		{"zone,rack,host,node\nz1,r1,n1,n1\n", "zone, hypervisor, host", "", "FL082"},
	};

	(void)state;
	ARRAY_EACH(f, files, COUNT_OF(files))
		check_path(f->table, f->levels, f->mapped, f->path);
}

static void heading__is_a_name_whatever_its_case_and_separators(void **state)
{
	(void)state;
	assert_true(is_heading_named(slice_of("Power Feed"), "power_feed"));
	assert_false(is_heading_named(slice_of("Power Feeds"), "power_feed"));
	/* nothing is left of these without their separators */
	assert_true(is_heading_named(slice_of("_"), "_"));
	assert_false(is_heading_named(slice_of(""), "_"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(levels__get_the_columns_of_their_names_in_any_order),
		cmocka_unit_test(levels__get_columns_by_name_then_by_meaning),
		cmocka_unit_test(heading__is_a_name_whatever_its_case_and_separators),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

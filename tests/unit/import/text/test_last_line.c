/* Tests whether the last value of a text looks like the beginning of one in the lines above it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "import/text/last_line_p.h"

static void last_value__is_cut_if_it_begins_one_of_its_kind(void **state)
{
	static const struct {
		const char *above, *line;
		bool is_cut;
	} texts[] = {
		{"name role\nn1 follower\n", "n2 foll", true},
		{"name role\nn1 follower\n", "n2 follower", false},
		{"name role\nn1 follower\n", "n2 lead", false},
		{"name role\nn1 follower\nn3 foll\n", "n2 foll", false},
		{"name size\nn1 1024\n", "n2 10", false},
		{"name size\nn1 big\n", "n2,", false},
		/* the first line is a heading, unless it has digits */
		{"name follower\n", "n2 foll", false},
		{"n1 follower\n", "n2 foll", true},
		/* a setting is only compared with those of its key */
		{"#\nlogDir=/var/log\n", "dataDir=/var", false},
		{"#\n  logDir = /var/log\n", "dataDir = /var", false},
		{"#\ndataDir=/var/log\n", "dataDir=/var", true},
		{"#\nrack.1=east-a\n", "rack.2=east", true},
		/* and these lines are no settings */
		{"#\nalpha rack=east-a\n", "beta rack=east", true},
		{"#\nalpha,id=1,rack=east-a\n", "rack=east", true},
		{"#\nrack=east-a\n", "beta,id=2,rack=east", true},
		{"#\nalpha east-a\n", "rack=east", true},
		{"#\nrack=east-a\n", "beta,east", true},
		{"#\n=east-a\n", "rack=east", true},
		{"#\nrack=east-a\n", "=east", true},
	};

	(void)state;
	ARRAY_EACH(t, texts, COUNT_OF(texts))
		if (begins_value_above(slice_of(t->line), slice_of(t->above)) != t->is_cut)
			fail_msg("should be %s:\n%s%s", t->is_cut ? "cut" : "whole", t->above, t->line);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(last_value__is_cut_if_it_begins_one_of_its_kind),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

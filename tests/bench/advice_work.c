/*
 * advice_work - compares the time that the advice for a file takes with what the work meter counts
 *
 *	advice_work FILE
 *
 * Prints one line: the findings that can get advice, those for which the allowance ran out, the
 * processor time and the metered time in seconds, and then the count of each enum work_kind.
 */
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "advice/adviser.h"
#include "base/work_meter.h"
#include "check/missed_requirements.h"
#include "loader/load_quietly.h"
#include "loader/rewrite/rewrite.h"

static void print_findings(const struct diag_list *findings)
{
	unsigned advised = 0, ran_out = 0;

	DIAG_EACH(d, findings) {
		if (!d->advice || d->severity == SEVERITY_NOTE)
			continue;
		advised++;
		ran_out += d->advice->ran_out;
	}
	printf("%u %u", advised, ran_out);
}

static void measure_advice(const struct source *source, struct analysis *a)
{
	const struct model_text text = rewrite_text_of_model(source);
	CLEANUP(diag_release) struct diag_list findings = {0};

	check_services(a, NULL, &findings);
	work_done = (struct work_meter){0};
	const clock_t start = clock();
	advise_findings(a, &text, &findings);
	const double seconds = (double)(clock() - start) / CLOCKS_PER_SEC;

	print_findings(&findings);
	printf(" %f %f", seconds, (double)work_done.total / WORK_SECOND);
	ARRAY_EACH(count, work_done.of, WORK_KINDS)
		printf(" %" PRIu64, *count);
	putchar('\n');
}

int main(int argc, char **argv)
{
	const char *why = "usage: advice_work FILE";
	struct source source;

	if (argc != 2 || !source_read(&source, argv[1], &why)) {
		fprintf(stderr, "advice_work: %s\n", why);
		return 1;
	}
	struct model *m = load_quietly(&source);
	if (!m) {
		fprintf(stderr, "advice_work: %s is not a valid placement\n", argv[1]);
		return 1;
	}
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);

	measure_advice(&source, a);
	analysis_free(a);
	engine_free(e);
	model_free(m);
	source_release(&source);
	return 0;
}

/* workloads_report - the worst permitted placements of Kubernetes workloads, as a table and JSON */
#include <stdio.h>

#include "output/check/check_report_p.h"
#include "output/document/document_columns.h"
#include "output/words/phrases.h"

#define MOST_ROWS 30u
#define FIRST_ROWS 10u /* of a longer table */

static void print_workload_table(FILE *out, const struct workload_result *all, size_t n,
                                 struct text_look look)
{
	CLEANUP(answer_release) struct answer_form a = answer_for(NULL, look);

	answer_column(&a, COLUMN_OF_WORDS, "Workload");
	answer_column(&a, COLUMN_OF_WORDS, "Kind");
	answer_column(&a, COLUMN_OF_AMOUNTS, "Replicas");
	answer_column(&a, COLUMN_OF_AMOUNTS, "Needed");
	answer_column(&a, COLUMN_OF_AMOUNTS, "In one zone");
	answer_column(&a, COLUMN_OF_AMOUNTS, "On one node");
	ARRAY_EACH(r, all, n) {
		answer_row(&a);
		answer_cell(&a, TONE_STRONG, "{text %s}", r->name);
		answer_cell(&a, TONE_PLAIN, "{text %s}", r->kind);
		answer_cell(&a, TONE_PLAIN, "%u", r->replicas);
		answer_cell(&a, TONE_PLAIN, "%u", r->needs);
		answer_cell(&a, TONE_PLAIN, r->exact ? "%u" : "<= %u", r->worst[FAILURE_OF_ZONE]);
		answer_cell(&a, TONE_PLAIN, r->exact ? "%u" : "<= %u", r->worst[FAILURE_OF_HOST]);
	}
	answer_print(out, &a, look);
}

void workloads_text(FILE *out, const char *file, const struct reported_workloads *w, bool is_whole,
                    struct text_look look)
{
	const size_t shown = is_whole || w->n <= MOST_ROWS ? w->n : FIRST_ROWS;

	if (!w->n && !w->stopped)
		print_phrase(out, NULL, "{file %s}: no workloads with replicas, so there is nothing to "
		             "check\n", file);
	if (!w->n)
		return;
	print_phrase(out, NULL, "{file %s}: most pods in one place that Kubernetes permits (%s%s)\n",
	             file, w->nodes, w->assumed ? ", assumed; set them with --nodes" : "");
	print_workload_table(out, w->all, shown, look);
	if (shown < w->n)
		fprintf(out, "  and %zu more, which --verbose lists\n", w->n - shown);
}

void workloads_json(struct json *j, const struct reported_workloads *w)
{
	json_open_array(j, "workloads");
	ARRAY_EACH(r, w->all, w->n) {
		bool safe = true;

		json_add(j, "{name: %s, kind: %s, namespace: %s, system: ?%s, replicas: %u, needs: %u", r->name,
		         r->kind, r->space, r->system, r->replicas, r->needs);
		json_add(j, "first: {zone: %u, host: %u}, worst: {zone: %u, host: %u}, exact: !%d, "
		         "findings: [",
		         r->first[FAILURE_OF_ZONE], r->first[FAILURE_OF_HOST], r->worst[FAILURE_OF_ZONE],
		         r->worst[FAILURE_OF_HOST], r->exact);
		for (enum manifest_finding f = 0; f < MANIFEST_FINDINGS; f++) {
			if (r->found[f])
				json_text(j, NULL, manifest_finding_names[f]);
			safe &= !r->found[f] || f == FINDING_NO_MATCH;
		}
		json_add(j, "], safe: !%d}", safe);
	}
	json_close(j);
}

/* workloads_report - the worst permitted placements of Kubernetes workloads, as a table and JSON */
#include <stdio.h>

#include "output/check/check_report_p.h"
#include "words/document/document_columns.h"
#include "words/phrases.h"

#define MAX_ROWS 30u
#define FIRST_ROWS 10u /* of a longer table */

static void print_workload_table(FILE *out, const struct workload_result *all, size_t n,
                                 struct text_look look)
{
	CLEANUP(document_release) struct document doc = document_for(NULL, look);

	document_column(&doc, COLUMN_OF_WORDS, "Workload");
	document_column(&doc, COLUMN_OF_WORDS, "Kind");
	document_column(&doc, COLUMN_OF_AMOUNTS, "Replicas");
	document_column(&doc, COLUMN_OF_AMOUNTS, "Needed");
	document_column(&doc, COLUMN_OF_AMOUNTS, "In one zone");
	document_column(&doc, COLUMN_OF_AMOUNTS, "On one node");
	ARRAY_EACH(r, all, n) {
		document_row(&doc);
		document_cell(&doc, TONE_STRONG, "{text %s}", r->name);
		document_cell(&doc, TONE_PLAIN, "{text %s}", r->kind);
		document_cell(&doc, TONE_PLAIN, "%u", r->replicas);
		document_cell(&doc, TONE_PLAIN, "%u", r->needs);
		document_cell(&doc, TONE_PLAIN, r->exact ? "%u" : "<= %u", r->worst[FAILURE_OF_ZONE]);
		document_cell(&doc, TONE_PLAIN, r->exact ? "%u" : "<= %u", r->worst[FAILURE_OF_HOST]);
	}
	document_print(out, &doc, look);
}

void workloads_text(FILE *out, const char *file, const struct reported_workloads *w, bool is_whole,
                    struct text_look look)
{
	const size_t shown = is_whole || w->n <= MAX_ROWS ? w->n : FIRST_ROWS;

	if (!w->n && !w->stopped)
		phrase_print(out, NULL, "{file %s}: no workloads with replicas, so there is nothing to "
		             "check\n", file);
	if (!w->n)
		return;
	phrase_print(out, NULL, "{file %s}: most pods in one place that Kubernetes permits (%s%s)\n",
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

		json_add(j, "{name: %s, kind: %s, namespace: %s, system: ?%s, replicas: %u, needs: %u",
		         r->name, r->kind, r->namespace, r->system, r->replicas, r->needs);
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

/* additions - new services without `survive`, and the smallest failure that harms each */
#include "check/unrequired_risks.h"
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"

enum { MAX_ADDED_ROWS = 8 };

void diff_list_risks(const struct diff_file *file, const bool *skipped, first_risks *ret)
{
	CLEANUP(level_table_release) struct level_table t;

	level_table_begin(&t, file->analysis, NULL);
	for (uint32_t v = 0, n = model_count_own_services(file->model); v < n; v++)
		if (!skipped[v] && !file->model->services[v].nsurvive)
			level_table_add_row(&t, v);
	first_risks_list(&t, ret);
	VEC_KEEP(risk, ret, risk->harm.requests || risk->harm.missing.flags);
}

void diff_list_added_risks(const struct diff *d, first_risks *ret)
{
	const uint32_t n = diff_model(d, DIFF_NEW)->nservices;
	CLEANUP(free_pointer) bool *is_known = xcalloc(n + 1ul, sizeof(*is_known));

	for (uint32_t v = 0; v < n; v++)
		is_known[v] = d->services[DIFF_NEW][v] != NO_MATCH || !d->shards_only[DIFF_NEW][v];
	diff_list_risks(&d->files[DIFF_NEW], is_known, ret);
}

void diff_describe_added(struct document *doc, const char *name, const first_risks *risks)
{
	if (!risks->len)
		return;
	const size_t shown = document_limit(doc, risks->len, MAX_ADDED_ROWS);

	document_headline(doc, NULL, TONE_PLAIN,
	                  "{count %zu} [service is|services are] added to {file %s} without 'survive'",
	                  risks->len, name);
	document_headings(doc, "Added", "Smallest harmful failure");
	doc->wrapping = 1 << 1;
	ARRAY_EACH(risk, risks->at, shown) {
		document_row(doc);
		document_cell(doc, TONE_PLAIN, "{service %u}", risk->service);
		document_cell(doc, TONE_PLAIN, "%s", first_risk_text(doc, risk));
	}
	if (shown == risks->len)
		return;
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "and %zu more; 'faultline check' lists them",
	              risks->len - shown);
}

/* saved_text - the answer of `suggest --write`: what was saved, and what is left to do */
#include "output/suggest/suggest_report.h"

#include <string.h>

enum { SAVED_STEPS_SHOWN = 40 };

/* Returns the text of a remark, without the service's name at its start. */
static const char *text_after_subject(const struct model *m, const struct service_remark *remark)
{
	if (remark->service == NO_SERVICE)
		return remark->text;
	const char *name = str_text(m->strings, m->services[remark->service].name);
	const size_t len = strlen(name);
	const bool has_name = !strncmp(remark->text, name, len) && remark->text[len] == ' ';

	return has_name ? remark->text + len + 1 : remark->text;
}

static void add_lines_about_services(struct document *doc, enum document_label label,
                                     const struct service_remark *steps, size_t n)
{
	ARRAY_EACH(step, steps, n) {
		document_line(doc, label, "{text %s}", text_after_subject(doc->model, step));
		if (step->service != NO_SERVICE)
			document_subject(doc, "{service %u}", step->service);
	}
}

static void describe_saved(struct document *doc, const struct saved_steps *steps, const char *file,
                           bool is_complete)
{
	const size_t n = steps->saved.len, shown = document_limit(doc, n, SAVED_STEPS_SHOWN);

	if (!n) {
		document_headline(doc, "nothing saved", TONE_WARNING, "no fix can be written to {file %s}.",
		                  file);
		return;
	}
	document_headline(doc, is_complete ? "saved" : "partly saved",
	                  is_complete ? TONE_STRONG : TONE_WARNING,
	                  "{count %zu} [edit|edits] in {file %s}%s.", n, file,
	                  is_complete ? ", which now meets all requirements" : "");
	document_headings(doc, "Service", "Planned");
	ARRAY_EACH(step, steps->saved.at, shown) {
		document_row(doc);
		document_cell(doc, TONE_PLAIN, "{service %u}", step->service);
		document_cell(doc, TONE_STRONG, "%s", step->text);
	}
	if (shown < n) {
		document_row(doc);
		document_cell(doc, TONE_FAINT, "and %zu more", n - shown);
	}
	add_lines_about_services(doc, LABEL_SLOWER, steps->slower.at, steps->slower.len);
	add_lines_about_services(doc, LABEL_COST, steps->costs.at, steps->costs.len);
}

static void print_work_left(FILE *out, const struct suggest_report *rest,
                            const struct saved_steps *steps, const struct model *m)
{
	CLEANUP(document_release) struct document doc = document_for(m, rest->look);

	suggest_describe(&rest->facts, &doc);
	document_headline(&doc, NULL, TONE_STRONG, "Left to do:");
	add_lines_about_services(&doc, LABEL_NOT_SAVED, steps->unsaved.at, steps->unsaved.len);
	fputc('\n', out);
	document_print(out, &doc, rest->look);
}

void suggest_print_saved(FILE *out, const struct suggest_report *rest,
                         const struct saved_steps *steps)
{
	const struct suggestions *s = rest->facts.suggestions;
	const struct model *m = engine_model(analysis_engine(rest->facts.analysis));
	const bool is_complete = !s->shards.len && !s->missed.all.len && !s->nunknowns;
	CLEANUP(document_release)
	struct document saved = document_for(m, rest->look), warning = {.model = m};

	if (is_complete && !steps->saved.len) {
		suggest_print(out, FORMAT_TEXT, rest);
		return;
	}
	describe_saved(&saved, steps, rest->file, is_complete);
	document_print(out, &saved, rest->look);
	if (!is_complete)
		print_work_left(out, rest, steps, m);
	if (!steps->saved.len)
		return;
	document_headline(
		&warning, NULL, TONE_WARNING,
		"Your cluster hasn't changed. Until you take the steps marked '# planned:', 'can' and 'revive' describe the plan.");
	fputc('\n', out);
	document_print(out, &warning, rest->look);
}

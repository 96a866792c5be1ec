/* rules_report - prints the list of rules, and their explanations */
#include <stdio.h>
#include <string.h>

#include "output/json.h"
#include "output/output.h"
#include "output/rules/rules_report.h"

static void print_indented(FILE *out, const char *text)
{
	while (*text) {
		size_t len = strcspn(text, "\n");

		fprintf(out, len ? "    %.*s\n" : "\n", (int)len, text);
		text += len + (text[len] == '\n');
	}
}

static void print_part(FILE *out, const char *heading, const char *text)
{
	if (!text)
		return;
	fprintf(out, "\n%s", heading);
	prose_print(out, text, 0);
}

void rule_text(FILE *out, const struct rule *r)
{
	if (r->code)
		fprintf(out, "%s, %s: ", r->code, severity_name(r->severity));
	fprintf(out, "%s\n", r->title);
	print_part(out, "", r->meaning);
	if (r->example) {
		fputs("\nFor example:\n\n", out);
		print_indented(out, r->example);
	}
	print_part(out, "What to do:\n\n", r->fix);
}

void rules_print(FILE *out, enum format format)
{
	struct json j;

	if (format == FORMAT_JSON) {
		j = json_report(out, NULL);
		json_open_array(&j, "rules");
	}
	for (const struct rule *r = rules; r->code; r++)
		if (format == FORMAT_JSON)
			json_add(&j, "{code: %s, severity: %s, title: %s, meaning: ?%s, example: ?%s, "
			         "remedy: ?%s}",
			         r->code, severity_name(r->severity), r->title, r->meaning, r->example,
			         r->fix);
		else
			fprintf(out, "%s  %-8s %s\n", r->code, severity_name(r->severity), r->title);
	if (format == FORMAT_JSON)
		json_end(&j);
}

/* compare_report - tolerance, recovery and cost of services side by side */

#include <stdio.h>

#include "base/mem.h"
#include "output/columns.h"
#include "output/compare/compare_report.h"
#include "output/design_text_p.h"
#include "output/words/name_words.h"
#include "output/words/phrases.h"

static const struct report_column columns[] = {
	{.key = "file", .outer = true},
	{.key = "level", .outer = true},
	{.key = "name"},
	{.key = "replicas"},
	{.key = "domains"},
	{.key = "writes", .object = "tolerance"},
	{.key = "reads", .object = "tolerance"},
	{.key = "data", .object = "tolerance"},
	{.key = "rpo_s"},
	{.key = "rto_s"},
	{.key = "write_s"},
	{.key = "read_s"},
	{.key = "bytes_per_s"},
	{.key = "price_month"},
	{.key = "undecided"},
};

static void add_profile_rows(struct rows_out *out, const struct file_profiles *c)
{
	for (uint32_t s = 0; s < c->model->nservices; s++) {
		const struct profile *p = &c->all[s];
		/* traffic is unknown if the system chooses the machines of each shard */
		bool known = p->traffic.is_set && !c->model->services[s].sem.copies.n;
		struct value *v = rows_add(out, c->model, "%s, %s, name %u, %u, %u", c->file,
		                           level_label(c->model, c->level), c->model->services[s].name,
		                           p->replicas, p->domains);

		for (enum target t = 0; t < TARGETS; t++, v++)
			if (p->tolerance[t] == TOLERANCE_UNBREAKABLE)
				value_null(v);
			else
				value_int(v, p->tolerance[t]);
		values_set(v, NULL, "seconds %jd, seconds %jd, seconds %jd, seconds %jd, ?%g, ?%g, ?!%d",
		           p->rpo, p->rto, p->write, p->read, known ? p->traffic.bytes_per_s : -1,
		           known && c->priced ? p->traffic.price_month : -1, p->undecided);
	}
}

static void compare_json(FILE *out, const struct file_profiles *files, size_t n)
{
	struct json j = json_report(out, NULL);

	json_open_array(&j, "files");
	for (const struct file_profiles *c = files; c < files + n; c++) {
		json_add(&j, "{file: %s, level: %s, currency: ?%s", c->file,
		         level_label(c->model, c->level), *c->model->currency ? c->model->currency : NULL);
		struct rows_out rows = rows_json(&j, "services", columns, COUNT_OF(columns));
		add_profile_rows(&rows, c);
		rows_done(&rows);
		json_close(&j);
	}
	json_end(&j);
}

void compare_print(FILE *out, enum format format, const struct file_profiles *files, size_t n,
                   struct text_look look)
{
	if (format == FORMAT_JSON) {
		compare_json(out, files, n);
	} else if (format == FORMAT_TEXT) {
		for (size_t i = 0; i < n; i++) {
			if (n > 1)
				phrase_print(out, NULL, i ? "\n{file %s}:\n" : "{file %s}:\n", files[i].file);
			print_compare_text(out, &files[i], look);
		}
	} else {
		struct rows_out rows = rows_csv(out, columns, COUNT_OF(columns));

		for (size_t i = 0; i < n; i++)
			add_profile_rows(&rows, &files[i]);
		rows_done(&rows);
	}
}

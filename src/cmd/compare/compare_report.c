/* compare_report - tolerance, recovery and cost of services side by side */

#include <stdio.h>

#include "analysis/survive/survive.h"
#include "base/mem.h"
#include "cmd/compare/compare_report.h"
#include "cmd/compare/compare_text_p.h"
#include "output/columns.h"
#include "words/phrases.h"

enum {
	COL_FILE,
	COL_LEVEL,
	COL_SERVICE,
	COL_REPLICAS,
	COL_DOMAINS,
	COL_WRITES,
	COL_READS,
	COL_DATA,
	COL_RPO,
	COL_RTO,
	COL_WRITE_TIME,
	COL_READ_TIME,
	COL_TRAFFIC,
	COL_PRICE,
	COL_UNDECIDED,
	COL_IN_DOUBT,
	COL_OVERLOADED,
};
static const struct report_column columns[] = {
	[COL_FILE] = {.key = "file", .outer = true},
	[COL_LEVEL] = {.key = "level", .outer = true},
	[COL_SERVICE] = {.key = "name"},
	[COL_REPLICAS] = {.key = "replicas"},
	[COL_DOMAINS] = {.key = "domains"},
	[COL_WRITES] = {.key = "writes", .object = "tolerance"},
	[COL_READS] = {.key = "reads", .object = "tolerance"},
	[COL_DATA] = {.key = "data", .object = "tolerance"},
	[COL_RPO] = {.key = "rpo_s"},
	[COL_RTO] = {.key = "rto_s"},
	[COL_WRITE_TIME] = {.key = "write_s"},
	[COL_READ_TIME] = {.key = "read_s"},
	[COL_TRAFFIC] = {.key = "bytes_per_s"},
	[COL_PRICE] = {.key = "price_month"},
	[COL_UNDECIDED] = {.key = "undecided"},
	[COL_IN_DOUBT] = {.key = "in_doubt"},
	[COL_OVERLOADED] = {.key = "overloaded"},
};

static void set_tolerance(struct value *v, int32_t tolerance)
{
	if (tolerance == TOLERANCE_UNBREAKABLE)
		value_null(v);
	else
		value_int(v, tolerance);
}

static void add_profile_rows(struct rows_out *out, const struct file_profiles *c)
{
	for (uint32_t s = 0; s < c->model->nservices; s++) {
		const struct profile *p = &c->all[s];
		/* traffic is unknown if the system chooses the machines of each shard */
		bool known = p->traffic.is_set && !c->model->services[s].sem.copies.n;
		struct value *row = rows_next(out);

		value_text(&row[COL_FILE], c->file);
		value_text(&row[COL_LEVEL], level_label(c->model, c->level));
		value_name(&row[COL_SERVICE], c->model, c->model->services[s].name);
		value_int(&row[COL_REPLICAS], p->replicas);
		value_int(&row[COL_DOMAINS], p->domains);
		set_tolerance(&row[COL_WRITES], p->tolerance[TARGET_WRITES]);
		set_tolerance(&row[COL_READS], p->tolerance[TARGET_READS]);
		set_tolerance(&row[COL_DATA], p->tolerance[TARGET_DATA]);
		value_seconds(&row[COL_RPO], p->rpo);
		value_seconds(&row[COL_RTO], p->rto);
		value_seconds(&row[COL_WRITE_TIME], p->write);
		value_seconds(&row[COL_READ_TIME], p->read);
		if (known)
			value_known_real(&row[COL_TRAFFIC], p->traffic.bytes_per_s);
		if (known && c->priced)
			value_known_real(&row[COL_PRICE], p->traffic.price_month);
		value_flag(&row[COL_UNDECIDED], p->undecided);
		value_flag(&row[COL_IN_DOUBT], p->is_in_doubt);
		value_flag(&row[COL_OVERLOADED], p->is_overloaded);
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

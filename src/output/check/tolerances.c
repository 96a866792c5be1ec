/* tolerances - the failure tolerance of each service, as a table and JSON */
#include <stdio.h>
#include <string.h>

#include "analysis/survive/survive.h"
#include "analysis/whatif/failure_caveats.h"
#include "base/prose.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "output/check/check_report_p.h"
#include "output/check/tolerances.h"
#include "output/output.h"
#include "output/print_document.h"
#include "output/wide_table_p.h"
#include "words/phrases.h"
#include "words/role_lines.h"
#include "model/objectives.h"

#define OWN_LINES 20u /* with more services, those with the same values share a line */
#define NAMES_OF_LINE 3u

/* ---- text ---- */

/* Returns whether the service survives failures at this level only because they can't affect it. */
static bool is_untested(const struct tolerance *t, enum target target, uint32_t level)
{
	return t->at[target][level] == TOLERANCE_UNBREAKABLE && !t->reached[level];
}

const char *tolerance_text(int32_t tolerance, char out[16])
{
	if (tolerance == TOLERANCE_UNBREAKABLE)
		return "all";
	if (tolerance == TOLERANCE_NOT_EVEN_HEALTHY)
		return "broken";
	snprintf(out, 16, "%d", tolerance);
	return out;
}

static const char *cell_text(const struct tolerance *t, enum target target, uint32_t level,
                             char out[16])
{
	return is_untested(t, target, level) ? "-" : tolerance_text(t->at[target][level], out);
}

/* The services of a line, and their cells. */
struct tolerance_line {
	const char *key;          /* equal for lines with equal cells */
	const char *const *cells; /* one for each level that is used */
	const char *names[NAMES_OF_LINE];
	uint32_t nservices;
};

struct tolerance_table {
	struct arena arena;
	VEC(struct tolerance_line) lines;
	struct table by_cells;
	bool has_split_cell, has_all, has_untested, has_broken, is_undecided, has_doubt;
};

/*
 * Adds "1", or "1/2/2" for writes, reads and data. A service without data has only the first two.
 */
static void add_cell(struct strbuf *sb, struct tolerance_table *table, const struct service *sv,
                     const struct tolerance *t, uint32_t level)
{
	enum target end = sv->sem.min_fragments ? TARGETS : TARGET_DATA;
	char digits[TARGETS][16];
	const char *texts[TARGETS];
	bool differ = false;

	for (enum target target = 0; target < end; target++) {
		texts[target] = cell_text(t, target, level, digits[target]);
		differ |= strcmp(texts[target], texts[0]) != 0;
		table->has_all |= t->at[target][level] == TOLERANCE_UNBREAKABLE && t->reached[level];
		table->has_untested |= is_untested(t, target, level);
		table->has_broken |= t->at[target][level] == TOLERANCE_NOT_EVEN_HEALTHY;
	}
	sb_add(sb, texts[0]);
	for (enum target target = 1; target < (differ ? end : 1); target++)
		sb_addf(sb, "/%s", texts[target]);
	sb_add(sb, t->undecided ? "+" : "");
	table->has_split_cell |= differ;
}

/* Returns the line with these cells. It is a new one, unless lines are shared. */
static struct tolerance_line *line_for(struct tolerance_table *table, const word_list *cells,
                                       bool shares_lines)
{
	const char *key = TEXT(&table->arena, sb_add_word_list, cells, " ");
	const uint64_t hash = hash_bytes(key, strlen(key));

	TABLE_EACH(i, &table->by_cells, hash) {
		struct tolerance_line *line = &table->lines.at[table_value(&table->by_cells, i)];

		if (!strcmp(line->key, key))
			return line;
	}
	if (shares_lines)
		table_add(&table->by_cells, hash, (uint32_t)table->lines.len);
	vec_push(&table->lines, (struct tolerance_line){
		.key = key,
		.cells = arena_copy(&table->arena, cells->at, cells->len * sizeof(*cells->at)),
	});
	return &table->lines.at[table->lines.len - 1];
}

static void add_service(struct tolerance_table *table, const struct model *m, struct analysis *a,
                        uint32_t service)
{
	const struct service *sv = &m->services[service];
	CLEANUP(vec_release) word_list cells = {0};
	struct tolerance t;

	analysis_tolerance_for_clients(a, service, &t);
	table->is_undecided |= t.undecided;
	for (uint32_t level = 1; level <= m->nlevels; level++) {
		if (level_is_unused(m, level))
			continue;
		const char *cell = TEXT(&table->arena, add_cell, table, sv, &t, level);
		const bool is_in_doubt = t.at[TARGET_WRITES][level] > 0 &&
		                         caveat_at_level(a, service, (uint8_t)level, CAVEAT_DOUBT);

		table->has_doubt |= is_in_doubt;
		vec_push(&cells, is_in_doubt ? arena_printf(&table->arena, "%s?", cell) : cell);
	}
	struct tolerance_line *line = line_for(table, &cells, m->nservices > OWN_LINES);
	if (line->nservices < NAMES_OF_LINE)
		line->names[line->nservices] = str_text(m->strings, sv->name);
	line->nservices++;
}

static void print_lines(FILE *out, const struct model *m, const struct tolerance_table *table)
{
	CLEANUP(wide_table_release) struct wide_table t = {.out = out, .ncolumns = 1, .indent = 2};
	CLEANUP(arena_release) struct arena arena = {0};

	for (uint32_t level = 1; level <= m->nlevels; level++)
		t.ncolumns += !level_is_unused(m, level);
	wide_table_add(&t, "Service", true);
	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (!level_is_unused(m, level))
			wide_table_add(&t, TEXT(&arena, sb_add_level, m, level), false);
	VEC_EACH(line, &table->lines) {
		const char *names = TEXT(&arena, sb_add_names, line->names, NAMES_OF_LINE, line->nservices);

		wide_table_add(&t, TEXT(&arena, sb_add_clean, names, strlen(names)), true);
		for (uint32_t i = 0; i + 1 < t.ncolumns; i++)
			wide_table_add(&t, line->cells[i], false);
	}
	wide_table_flush(&t);
}

static void print_legend(FILE *out, const struct analysis *a, const struct tolerance_table *table)
{
	if (table->has_split_cell)
		fputs("  (where they differ: writes/reads/data)\n", out);
	if (table->has_all)
		fputs("  (all: survives the failure of every domain at that level)\n", out);
	if (table->has_untested)
		fputs("  (-: not tested, because failures at that level can't affect the service)\n", out);
	if (table->has_broken)
		fprintf(out, "  (broken: not met even %s)\n", analysis_start_words(a));
	if (table->has_doubt)
		fputs("  (?: may be lower, because the result of one failure is in doubt)\n", out);
	if (table->is_undecided)
		fputs("  (+: may be higher, because there are too many combinations to check)\n", out);
}

void tolerances_text(FILE *out, const char *file, const struct model *m, struct analysis *a)
{
	struct tolerance_table table = {.has_all = false};
	CLEANUP(document_release) struct document roles = {.model = m};

	for (uint32_t i = 0; i < m->nservices; i++)
		if (!m->services[i].implied)
			add_service(&table, m, a, i);
	phrase_print(out, NULL, "{file %s}: failure tolerance (simultaneous failures of any domains at a "
	             "level)\n", file);
	print_lines(out, m, &table);
	print_legend(out, a, &table);
	document_add_worse_roles(&roles, a, UINT32_MAX);
	document_print(out, &roles, (struct text_look){.width = 0});
	vec_free(&table.lines);
	table_release(&table.by_cells);
	arena_release(&table.arena);
}

/* ---- JSON ---- */

void json_tolerance(struct json *j, const char *key, int32_t tolerance)
{
	if (tolerance == TOLERANCE_UNBREAKABLE)
		json_add_null(j, key);
	else
		json_int(j, key, tolerance);
}

/* Adds {zone: 60, region: 28800} for an `rpo` or `rto` that is a mapping. */
static void json_limits_by_failure(struct json *j, const struct service *sv, bool is_rpo)
{
	if (!service_limit(sv, is_rpo)->is_by_failure)
		return;
	if (is_rpo)
		json_open_object(j, "rpo_targets_s");
	else
		json_open_object(j, "rto_targets_s");
	ARRAY_EACH(failure, sv->survive, sv->nsurvive)
		if (failure_is_entry(sv, failure, is_rpo))
			json_seconds(j, failure->text, failure_limit(failure, is_rpo)->limit);
	json_close(j);
}

static void json_levels_in_doubt(struct json *j, const struct model *m, struct analysis *a,
                                 uint32_t service)
{
	CLEANUP(vec_release) word_list levels = {0};

	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (caveat_at_level(a, service, level, CAVEAT_DOUBT))
			vec_push(&levels, level_label(m, level));
	if (levels.len)
		json_words(j, "tolerance_in_doubt", levels.at, levels.len);
}

void tolerances_json(struct json *j, const char *key, const struct model *m, struct analysis *a)
{
	json_open_array(j, key);
	for (uint32_t i = 0; a && i < m->nservices; i++) {
		struct tolerance t;

		analysis_tolerance_for_clients(a, i, &t);
		json_add(j, "{name: %s, groups: %u, undecided: ?!%d, tolerance: {",
		         str_text(m->strings, m->services[i].name), m->services[i].nshards, t.undecided);
		for (enum target target = 0; target < TARGETS; target++) {
			json_open_object(j, target_names[target]);
			for (uint32_t level = 1; level <= m->nlevels; level++)
				json_tolerance(j, level_label(m, level), t.at[target][level]);
			json_close(j);
		}
		json_close(j);
		json_levels_in_doubt(j, m, a, i);
		json_limits_by_failure(j, &m->services[i], true);
		json_limits_by_failure(j, &m->services[i], false);
		json_close(j);
	}
	json_close(j);
}

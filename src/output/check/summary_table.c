/* summary_table - the table of requirements, and the line that counts the plain passes */

#include "base/text.h"
#include "output/check/summary_p.h"

enum {
	MAX_PLAIN_ROWS = 8,
	WIDEST_NAMES = 24, /* cells for the services of a row; more get a line of their own */
};

/* ---- plain passes ---- */

static void add_met_line(struct document *doc, uint32_t whole, uint32_t partly, const char *pause)
{
	if (whole && partly)
		document_line(
			doc, LABEL_MET,
			"{count %u} [service meets all its|services meet all their] requirements, and "
			"{count %u} [meets|meet] some%s",
			whole, partly, pause);
	else if (whole)
		document_line(doc, LABEL_MET, "{count %u} [service|services]%s", whole, pause);
	else if (partly)
		document_line(doc, LABEL_MET,
		              "{count %u} [service meets its|services meet their] remaining requirements%s",
		              partly, pause);
}

/* Counts the services with plain passes, and names the longest pause among these. */
static void count_plain_passes(struct document *doc, const summary_lines *lines)
{
	enum { HAS_PLAIN = 1, HAS_OTHER = 2 };
	CLEANUP(free_pointer) uint8_t *has = xcalloc(doc->model->nservices + 1ul, sizeof(*has));
	struct level_harm worst = {0};
	uint32_t services[(HAS_PLAIN | HAS_OTHER) + 1] = {0};

	VEC_EACH(line, lines) {
		if (line->mark != LEVEL_UNMARKED)
			has[line->service] |= line->is_plain ? HAS_PLAIN : HAS_OTHER;
		if (line->is_plain)
			level_harm_merge(&worst, &line->harm);
	}
	ARRAY_EACH(own, has, doc->model->nservices)
		services[*own]++;
	const char *pause = document_text(doc, "; the longest pause %sis {rough %jd}",
	                                  worst.is_incomplete ? "found " : "", worst.pause);

	add_met_line(doc, services[HAS_PLAIN], services[HAS_PLAIN | HAS_OTHER],
	             worst.pause ? pause : "");
}

static bool has_room_for_plain_passes(const summary_lines *lines)
{
	size_t n = 0;

	VEC_EACH(line, lines) {
		if (line->mark == LEVEL_MISSED)
			return false;
		n += line->is_plain;
	}
	return n <= MAX_PLAIN_ROWS;
}

/* ---- rows ---- */

/* The services with one result. */
struct shared_row {
	const struct summary_line *result;
	VEC(uint32_t) services;
};

static uint64_t hash_result(const struct summary_line *line)
{
	return hash_text(hash_text(hash_text(line->mark, line->requirements), line->limits),
	                 line->worst);
}

static bool are_all_risks(const summary_lines *lines)
{
	VEC_EACH(line, lines)
		if (line->mark != LEVEL_UNMARKED)
			return false;
	return true;
}

static void add_shared_row(struct document *doc, const struct shared_row *row, bool has_requirement,
                           bool is_ascii)
{
	const struct summary_line *line = row->result;
	const enum tone tone = level_cell_tone(&(struct level_cell){line->harm, .mark = line->mark});
	const char *names = document_list(doc, row->services.at, row->services.len, MAX_HARMED_NAMED,
	                                  sb_add_name_of_service);

	document_row(doc);
	document_cell(doc, tone, "%s %s", level_mark_text(line->mark, is_ascii), names);
	if (row->services.len > 1 && text_cells(names) > WIDEST_NAMES) {
		document_row(doc);
		document_cell(doc, tone, "%s", "");
	}
	if (has_requirement)
		document_cell(doc, tone, "%s%s", line->requirements, line->limits);
	document_cell(doc, tone, "%s", line->worst);
}

void summary_add_table(struct document *doc, summary_lines *lines, bool is_verbose, bool is_ascii)
{
	const bool counts_plain = !is_verbose && !has_room_for_plain_passes(lines);
	CLEANUP(vec_release) VEC(struct shared_row) rows = {0};
	CLEANUP(table_release) struct table by_result = {0};

	if (counts_plain)
		count_plain_passes(doc, lines);
	VEC_KEEP(line, lines, !line->has_finding && !(counts_plain && line->is_plain));
	VEC_EACH(line, lines) {
		const uint32_t next = (uint32_t)rows.len;
		const uint32_t i = is_verbose ? next :
		                                table_find_or_add(&by_result, hash_result(line), next);

		if (i == next)
			vec_push(&rows, (struct shared_row){.result = line});
		vec_push(&rows.at[i].services, line->service);
	}
	const bool has_requirements = !are_all_risks(lines);

	if (has_requirements)
		document_headings(doc, "  Service", "Requirement", "Worst case");
	else if (rows.len)
		document_headings(doc, "  No 'survive'", "Worst case");
	VEC_EACH(row, &rows) {
		add_shared_row(doc, row, has_requirements, is_ascii);
		vec_free(&row->services);
	}
}

/* packed_document - the table and the labeled lines of a document as bytes. */
#include "ui/core/state_report_p.h"

#include <string.h>

static void pack_number(struct strbuf *sb, size_t n)
{
	const uint32_t number = (uint32_t)n;

	sb_addn(sb, (const char *)&number, sizeof(number));
}

static uint32_t unpack_number(const char **at)
{
	uint32_t number;

	memcpy(&number, *at, sizeof(number));
	*at += sizeof(number);
	return number;
}

/* A text follows its size. NULL has the size 0. */
static void pack_text(struct strbuf *sb, const char *text)
{
	pack_number(sb, text ? strlen(text) + 1 : 0);
	if (text)
		sb_addn(sb, text, strlen(text) + 1);
}

static const char *unpack_text(const char **at, struct document *owner)
{
	const uint32_t size = unpack_number(at);
	const char *text = size ? arena_strndup(&owner->arena, *at, size - 1) : NULL;

	*at += size;
	return text;
}

static void pack_row(struct strbuf *sb, const struct document_row *row)
{
	pack_number(sb, row->ncells);
	ARRAY_EACH(cell, row->cells, row->ncells) {
		pack_number(sb, cell->tone);
		pack_text(sb, cell->text);
	}
}

static struct document_row unpack_row(const char **at, struct document *owner)
{
	struct document_row row = {.ncells = (uint8_t)unpack_number(at)};

	for (uint8_t i = 0; i < row.ncells; i++) {
		row.cells[i].tone = (enum tone)unpack_number(at);
		row.cells[i].text = unpack_text(at, owner);
	}
	return row;
}

static void pack_line(struct strbuf *sb, const struct document_line *line)
{
	pack_number(sb, line->label);
	pack_number(sb, line->is_detail);
	pack_number(sb, line->is_instruction);
	pack_number(sb, line->is_pinned);
	pack_number(sb, line->rows_above);
	pack_text(sb, line->subject);
	pack_text(sb, line->text);
	pack_text(sb, line->command);
}

static struct document_line unpack_line(const char **at, struct document *owner)
{
	struct document_line line = {.label = (enum document_label)unpack_number(at)};

	line.is_detail = unpack_number(at);
	line.is_instruction = unpack_number(at);
	line.is_pinned = unpack_number(at);
	line.rows_above = unpack_number(at);
	line.subject = unpack_text(at, owner);
	line.text = unpack_text(at, owner);
	line.command = unpack_text(at, owner);
	return line;
}

void pack_document(struct strbuf *sb, const struct document *doc)
{
	pack_text(sb, doc->headline);
	pack_row(sb, &doc->headings);
	pack_number(sb, doc->rows.len);
	VEC_EACH(row, &doc->rows)
		pack_row(sb, row);
	pack_number(sb, doc->lines.len);
	VEC_EACH(line, &doc->lines)
		pack_line(sb, line);
}

void unpack_document(const char *bytes, struct document *ret)
{
	ret->headline = unpack_text(&bytes, ret);
	ret->headings = unpack_row(&bytes, ret);
	for (uint32_t n = unpack_number(&bytes); n > 0; n--)
		vec_push(&ret->rows, unpack_row(&bytes, ret));
	for (uint32_t n = unpack_number(&bytes); n > 0; n--)
		vec_push(&ret->lines, unpack_line(&bytes, ret));
	document_order_lines(ret);
}

/* sarif_fixes - advice that changes the real system, as SARIF fixes */
#include <string.h>

#include "base/text.h"
#include "loader/rewrite/rewrite.h"
#include "output/check/check_report_p.h"
#include "output/words/advice_words.h"

/* Each fix takes a load of the file, and editors parse it again, too. */
#define MAX_FIXED_BYTES ((size_t)16 << 20) /* for all fixes of a file */

/* Converts a byte offset to a line and a column, both from 1. */
static struct src_pos pos_at(const struct source *s, size_t byte)
{
	struct src_pos pos = {.line = 0, .file = s->file};
	size_t next = 0, len;
	const char *line, *begin = s->text;

	while (next <= byte && (line = source_next_line(s, &next, &len))) {
		begin = line;
		pos.line++;
	}
	size_t start = (size_t)(begin - s->text);
	pos.col = (uint32_t)(byte > start ? utf8_count(begin, byte - start) : 0) + 1;
	return pos;
}

static void add_fix(struct json *j, struct report *r, const struct fixes *f, const struct advice *a,
                    const struct rewritten *changed)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(sb_release) struct strbuf words = {0};
	const struct advice listed = advice_on_listed_machines(&arena, a);

	sb_add(&words, "Change the real system first: ");
	sb_add_advice(&words, &listed);
	CLEANUP(sb_release) struct strbuf description = {0};
	sb_add_sarif_message(&description, sb_text(&words));
	json_add(j, "fixes: [{description: {text: %s}, artifactChanges: [", sb_text(&description));
	VEC_EACH(file, &changed->files) {
		const struct source *s = source_file(f->file->source, file->file);
		CLEANUP(sb_release) struct strbuf uri = {0};

		sb_add_uri(&uri,
		           path_at_position(r, f->file, (struct src_pos){.line = 1, .file = file->file}));
		json_add(j, "{artifactLocation: {uri: %s}, replacements: [", sb_text(&uri));
		VEC_EACH(c, &file->changes) {
			struct src_pos start = pos_at(s, c->start), end = pos_at(s, c->end);

			json_add(j, "{deletedRegion: {startLine: %u, startColumn: %u, endLine: %u, "
			         "endColumn: %u}, insertedContent: {text: %s}}", start.line, start.col,
			         end.line, end.col, c->text);
		}
		json_add(j, "]}");
	}
	json_add(j, "]}]");
}

void fixes_add(struct json *j, struct report *r, struct fixes *f, const struct diag *d)
{
	CLEANUP(rewritten_release) struct rewritten changed = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!f || f->file->imported || !d->advice || !d->advice->n)
		return;
	const struct advice *a = d->advice->at;
	if (a->kind != ADVICE_CHANGES || f->bytes > MAX_FIXED_BYTES)
		return;
	f->bytes += rewrite_text_of_model(f->file->source).bytes;
	if (rewrite_change(f->file->source, a->model, &a->change, &changed, &why) && changed.files.len)
		add_fix(j, r, f, a, &changed);
}

/* folded_findings - after a screen or two of entries, prints only a few headlines of each code */
#include <string.h>

#include "output/check/check_report_p.h"

#define MAX_ENTRIES 8u
#define ENTRIES_OF_FILE 3u /* that count, so that one long file doesn't fold the next */
#define MAX_HEADLINES 3u

bool has_room_for_entry(const struct report *r, enum severity severity)
{
	size_t entries = 0;

	for (int s = SEVERITY_ERROR; s >= (int)severity; s--)
		entries += r->state->entries[s];
	return r->set.verbose || entries < MAX_ENTRIES;
}

const char *lay_out_headline(struct report *r, const struct checked_file *file,
                             const struct diag *d)
{
	const struct src_pos pos = complete_position(d->pos);

	return document_text(&r->state->closing, "{file %s}:%u:%u: %s[%s] {text %s}",
	                     file_at_position(file, d->pos)->name, pos.line, pos.col,
	                     severity_name(d->severity), d->code, d->message);
}

static struct folded_code *find_code(struct report_state *state, const char *code,
                                     enum severity severity)
{
	VEC_EACH(known, &state->folded)
		if (known->severity == severity && !strcmp(known->code, code))
			return known;
	vec_push(&state->folded, (struct folded_code){
								 .code = arena_strdup(&state->closing.arena, code),
								 .severity = severity,
							 });
	return &state->folded.at[state->folded.len - 1];
}

void fold_findings(struct report *r, const char *code, enum severity severity, const char *headline,
                   size_t n)
{
	struct folded_code *folded = find_code(r->state, code, severity);

	if (folded->shown < MAX_HEADLINES) {
		sb_addf(&folded->headlines, "%s\n", headline);
		folded->shown++;
	}
	folded->n += n;
	r->state->hides_places = true;
}

void fold_file(struct report *r, const struct checked_file *file, struct diag_list *printed)
{
	enum severity worst = SEVERITY_NOTE;

	DIAG_EACH(d, printed)
		worst = MAX(worst, d->severity);
	if (has_room_for_entry(r, worst)) {
		r->state->entries[worst] += MIN(printed->all.len, ENTRIES_OF_FILE);
		return;
	}
	DIAG_EACH(d, printed)
		fold_findings(r, d->code, d->severity, lay_out_headline(r, file, d), 1);
	vec_clear(&printed->all);
}

void add_folded_findings(struct report *r)
{
	bool has_begun[SEVERITY_ERROR + 1] = {false};

	VEC_EACH(folded, &r->state->folded) {
		struct strbuf *text = &r->state->lines[folded->severity];

		if (!has_begun[folded->severity])
			begin_entry(r->state->lines, folded->severity);
		has_begun[folded->severity] = true;
		sb_add(text, sb_text(&folded->headlines));
		if (folded->n > folded->shown)
			sb_addf(text, "  and %zu more with %s\n", folded->n - folded->shown, folded->code);
		sb_release(&folded->headlines);
	}
	vec_free(&r->state->folded);
}

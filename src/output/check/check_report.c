/* check_report - the table of formats, and the steps that all reports share */

#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/path.h"
#include "output/check/check_report_p.h"

#define X(name) extern const struct findings_format name##_findings;
FINDINGS_FORMATS(X)
#undef X

const struct findings_format *const findings_formats[] = {
#define X(name) &name##_findings,
	FINDINGS_FORMATS(X)
#undef X
};

const char *const findings_format_names[] = {
#define X(name) #name,
	FINDINGS_FORMATS(X)
#undef X
	NULL
};

void report_begin(struct report *r, int format, const struct report_options *set)
{
	*r = (struct report){.format = findings_formats[format], .set = *set,
	                     .state = xcalloc(1, sizeof(*r->state))};
	r->set.look.is_verbose = r->state->closing.is_verbose = set->verbose;
	r->state->json = json_to(set->out);
	if (r->format->begin)
		r->format->begin(r);
}

/* ---- findings that were already reported ---- */

/*
 * Returns the hash of a finding and its position. A million have equal ones once in 10^7 times.
 * "./a.yaml" in a directory is the same as "a.yaml" that another file includes. Paths in the report
 * would not do: two repositories can have the same ones.
 */
static uint64_t hash_finding(const char *name, const struct diag *d)
{
	CLEANUP(free_pointer) char *path = path_simplified(name);
	uint64_t hash = hash_mix(hash_pair(d->pos.line, d->pos.col));

	hash = hash_text(hash, path);
	hash = hash_text(hash, d->code);
	hash = hash_text(hash, d->shard);
	return hash_text(hash, d->message);
}

/*
 * Sets `ret` to a shallow copy without the findings that were already reported for an earlier file.
 * Repeats within a file are kept, and so is `dropped`: dropped findings can't be compared.
 */
static void skip_reported(struct report *r, const struct checked_file *file, struct diag_list *ret)
{
	struct table *reported = &r->state->reported;

	*ret = *file->diags;
	ret->all.at = NULL;
	ret->all.len = ret->all.cap = 0;
	DIAG_EACH(d, file->diags) {
		uint64_t key = hash_finding(file_at_position(file, d->pos)->name, d);

		if (table_find_or_add(reported, key, (uint32_t)r->files) == r->files)
			vec_push(&ret->all, d);
		else
			diag_discount(ret, d->severity);
	}
}

/* ---- files ---- */

static void write_file(struct report *r, const struct checked_file *file)
{
	if (r->format->file) {
		r->format->file(r, file);
		return;
	}
	for (size_t i = 0; i < file->diags->all.len; i++)
		r->format->finding(r, file, file->diags->all.at[i]);
}

static void add_file(struct report *r, const struct checked_file *file)
{
	r->files += !file->is_directory;
	r->errors += file->diags->errors;
	r->warnings += file->diags->warnings;
	r->notes += file->diags->notes;
	r->suppressed += file->suppressed ? file->suppressed->len : 0;
	for (size_t i = 0; i < file->diags->all.len; i++)
		add_code(&r->codes, file->diags->all.at[i]->code);
	write_file(r, file);
}

void report_file(struct report *r, const struct checked_file *file)
{
	struct checked_file rest = *file;
	struct diag_list unreported;

	r->failed |= checked_file_fails(file);
	if (r->format->each_shard) {
		add_file(r, file);
		return;
	}
	skip_reported(r, file, &unreported);
	rest.diags = &unreported;
	add_file(r, &rest);
	vec_free(&unreported.all);
}

void report_unchecked(struct report *r, const char *name, const char *why)
{
	const struct unchecked_file u = {name, why};

	if (why)
		vec_push(&r->unread, u);
	else
		vec_push(&r->skipped, u);
	if (r->format->unchecked) {
		r->format->unchecked(r, &u);
	} else if (why && !r->format->for_people) { /* people see the error message */
		struct source source = {.name = name};
		CLEANUP(diag_release) struct diag_list diags = {.cap = 0};

		diag_error(&diags, "FL016", (struct src_pos){0}, MSG_UNREADABLE_FILE, name, why);
		write_file(r, &(struct checked_file){.source = &source, .diags = &diags});
	}
}

void report_end(struct report *r)
{
	struct report_state *state = r->state;

	if (r->format->end)
		r->format->end(r);
	if (state->json.depth)
		json_end(&state->json);
	for (int i = 0; i <= SEVERITY_ERROR; i++)
		sb_release(&state->lines[i]);
	arena_release(&state->paths.arena);
	document_release(&state->closing);
	free(state->printed_codes.at);
	for (int i = 0; i < REQUIREMENT_STATUSES; i++)
		free_all(state->requirements.services[i].at, state->open.services[i].at,
		         state->failing.services[i].at);
	sb_release(&state->assumed);
	free_all(r->skipped.at, r->unread.at, r->codes.at, state->results.text.text,
	         state->suggest_command.text, state->results.all.at, state->paths.index.slots,
	         state->paths.all.at, state->repeats.slots, state->reported.slots, state);
	r->state = NULL;
}

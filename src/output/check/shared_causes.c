/*
 * shared_causes - prints one entry for the findings of all manifests that have the same cause
 *
 * A repository has a file for each workload, and most of them lack the same rule.
 */
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "output/check/check_report_p.h"

#define MAX_NAMED 4u
#define MAX_LISTED 20u /* findings of a file that each get a line */

static const char *cause_of(const struct diag *d)
{
	return d->cause ? d->cause : d->hint ? d->hint : d->message;
}

static struct shared_cause *find_cause(struct report_state *state, const struct diag *d)
{
	VEC_EACH(known, &state->causes)
		if (known->severity == d->severity && !strcmp(known->code, d->code) &&
		    (d->topic ? text_is_any_of(known->topic, d->topic) :
		                !strcmp(known->cause, cause_of(d))))
			return known;
	return NULL;
}

static bool is_unchecked(const struct checked_file *file, const struct diag *d)
{
	return d->units && d->severity == SEVERITY_NOTE && (int)d->severity < file->fail_severity;
}

/* A name that is printed a second time gets its overlay or file. */
static const char *name_in_list(struct document *doc, const struct shared_cause *cause,
                                const struct checked_file *file, const struct diag *d)
{
	const char *subject = d->service ? d->service : d->resource;
	const char *name = document_text(doc, "{text %s}", subject ? subject : file->source->name);

	for (size_t i = 0; i < cause->names.len && i < MAX_NAMED && !cause->units; i++)
		if (!strcmp(cause->names.at[i], name))
			return d->overlay ? document_text(doc, "%s in {file %s}", name, d->overlay) :
			                    document_text(doc, "%s in {file %s}:%u", name, file->source->name,
			                                  d->pos.line);
	return name;
}

static void add_to_cause(struct report *r, const struct checked_file *file, const struct diag *d)
{
	struct report_state *state = r->state;
	struct arena *a = &state->closing.arena;
	struct shared_cause *cause = find_cause(state, d);

	if (!cause) {
		vec_push(&state->causes, (struct shared_cause){
									 .code = arena_strdup(a, d->code),
									 .cause = arena_strdup(a, cause_of(d)),
									 .topic = d->topic,
									 .headline = lay_out_headline(r, file, d),
									 .severity = d->severity,
									 .line = d->pos.line,
									 .entry = TEXT(a, sb_add_entry, file->source, d, r->set.look),
									 .units = is_unchecked(file, d) ? d->units : NULL,
								 });
		cause = &state->causes.at[state->causes.len - 1];
	}
	cause->has_other_fixes |= strcmp(cause->cause, cause_of(d)) != 0;
	const char *name = name_in_list(&state->closing, cause, file, d);

	vec_push(&cause->names, name);
	state->unchecked += cause->units != NULL;
}

static bool has_topic_with_several_causes(const struct diag_list *diags)
{
	const char *first = NULL;

	DIAG_EACH(d, diags) {
		if (!d->topic)
			continue;
		if (first && strcmp(first, cause_of(d)) != 0)
			return true;
		first = cause_of(d);
	}
	return false;
}

/* Warnings without a fix are the same if their headlines are. */
static bool may_share_entry(const struct checked_file *file, const struct diag *d)
{
	return d->cause || d->topic ||
	       (file->workloads && d->service && d->severity == SEVERITY_WARNING);
}

void hold_shared_causes(struct report *r, const struct checked_file *file,
                        struct diag_list *printed)
{
	const bool is_long = file->workloads && printed->all.len > MAX_LISTED;
	const bool joins_topics = has_topic_with_several_causes(printed);
	size_t kept = 0;

	if (file->model || r->set.verbose)
		return;
	DIAG_EACH(d, printed) {
		if (is_long || (file->show_tables ? joins_topics && d->topic : may_share_entry(file, d)))
			add_to_cause(r, file, d);
		else
			printed->all.at[kept++] = d;
	}
	printed->all.len = kept;
}

/* ---- the end ---- */

static const char *name_some(struct document *doc, const char *const *names, size_t n)
{
	return TEXT(&doc->arena, sb_add_names, names, MAX_NAMED, n);
}

static void add_cause_entry(struct report *r, const struct shared_cause *cause)
{
	struct document *doc = &r->state->closing;
	const size_t n = cause->names.len;

	if (cause->units && n > 1 && !r->set.quiet && !r->set.is_hook) {
		document_line(doc, LABEL_NOT_CHECKED, "%zu %s: %s", n, cause->units, name_some(doc, cause->names.at, n));
		document_detail(doc, "%s", cause->cause);
		return;
	}
	if (!has_room_for_entry(r, cause->severity)) {
		fold_findings(r, cause->code, cause->severity, cause->headline, n);
		return;
	}
	r->state->entries[cause->severity]++;
	struct strbuf *text = begin_entry(r->state->lines, cause->severity);

	sb_add(text, cause->entry);
	if (n == 1)
		return;
	sb_add_entry_note(text, cause->line, "also", name_some(doc, cause->names.at + 1, n - 1),
	                  r->set.look);
	if (cause->has_other_fixes)
		sb_add_entry_note(text, cause->line, "more",
		                  "some of them need another fix, which --verbose shows", r->set.look);
	r->state->hides_places = true;
}

void add_shared_causes(struct report *r)
{
	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_NOTE; severity--)
		VEC_EACH(cause, &r->state->causes)
			if ((int)cause->severity == severity)
				add_cause_entry(r, cause);
	VEC_EACH(cause, &r->state->causes)
		vec_free(&cause->names);
	vec_free(&r->state->causes);
	add_folded_findings(r);
}

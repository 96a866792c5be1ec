/* diagnostics_json - findings as JSON */
#include "output/advice_json.h"
#include "output/check/diagnostics.h"
#include "output/output.h"

/* Writes the position. The file is named only if it is an included one. */
static void json_place(struct json *j, const struct source *source, struct src_pos pos)
{
	if (pos.file)
		json_text(j, "file", source_file(source, pos.file)->name);
	if (pos.line)
		json_add(j, "line: %u, column: %u", pos.line, pos.col);
}

static void json_diagnostic(struct json *j, const struct source *source, const struct diag *d,
                            const char *reason)
{
	json_add(j, "{code: %s, severity: %s", d->code, severity_name(d->severity));
	json_place(j, source, d->pos);
	json_add(j, "rule: ?%s, service: ?%s, group: ?%s", d->rule, d->service, d->shard);
	json_texts(j, "domains", d->domains);
	json_text(j, "message", d->message);
	json_texts(j, "details", d->details);
	json_add(j, "hint: ?%s, alternative: ?%s, reason: ?%s", d->hint, d->alternative, reason);
	json_advice_set(j, d->advice);
	if (d->also.line) {
		json_open_object(j, "also");
		json_place(j, source, d->also);
		json_optional(j, "message", d->also_message);
		json_close(j);
	}
	json_close(j);
}

void diagnostics_json(struct json *j, const char *key, const struct source *source,
                      const struct diag_list *diags)
{
	json_open_array(j, key);
	for (size_t i = 0; i < diags->all.len; i++)
		json_diagnostic(j, source, diags->all.at[i], NULL);
	json_close(j);
}

void suppressed_json(struct json *j, const char *key, const struct source *source,
                     const suppressed_list *suppressed)
{
	json_open_array(j, key);
	for (size_t i = 0; i < suppressed->len; i++)
		json_diagnostic(j, source, &suppressed->at[i].diag, suppressed->at[i].reason);
	json_close(j);
}

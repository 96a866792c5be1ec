/* findings - what the page gets as JSON, in words for readers who have no command line */
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/state.h"
#include "output/check/diagnostics.h"
#include "web/play/play_p.h"

#define MAX_FINDINGS 100

static struct json answer;

struct json *begin_answer(void)
{
	sb_release(&answer.text);
	answer = json_to(NULL);
	json_open_object(&answer, NULL);
	return &answer;
}

const char *end_answer(void)
{
	while (answer.depth)
		json_close(&answer);
	return sb_text(&answer.text);
}

/* ---- words for a page ---- */

/* Returns whether a part of a message names a command or an option of the program. */
static bool names_command(const char *at, size_t len)
{
	static const char *const options[] = {
		"--after", "--as-of-now", "--budget", "--except", "--forget", "--from", "--leaders", "--level",
		"--load", "--nodes", "--only", "--per", "--rules-memory", "--rules-time", "--service",
		"--survive", "--topology",
	};
	static const char program[] = "faultline ";
	const char *found = memmem(at, len, program, strlen(program));

	if (found && found + strlen(program) < at + len && ascii_is_lower(found[strlen(program)]))
		return true;
	for (size_t i = 0; i < COUNT_OF(options); i++) {
		size_t n = strlen(options[i]);

		found = memmem(at, len, options[i], n);
		if (found && (found + n == at + len || strchr(" ='", found[n])))
			return true;
	}
	return false;
}

/* Returns the length of the first part of a text, which ends at a separator, and that of both. */
static size_t part_length(const char *text, size_t *ret_both)
{
	static const char *const separators[] = {"; ", ". ", ", or ", ", then ", ": see "};
	size_t len = strlen(text);

	*ret_both = len;
	for (size_t i = 0; i < COUNT_OF(separators); i++) {
		const char *end = strstr(text, separators[i]);

		if (end && (size_t)(end - text) < len) {
			len = (size_t)(end - text);
			*ret_both = len + strlen(separators[i]);
		}
	}
	return len;
}

/*
 * Adds a message without the parts that name commands or options: "...; 'faultline import' lists
 * the kinds". The page itself shows what to run for an import.
 */
static void sb_add_for_page(struct strbuf *sb, const char *text)
{
	const char *separator = "";
	size_t both, separator_len = 0;
	bool told = false;

	for (; *text; text += both) {
		size_t len = part_length(text, &both);
		bool is_command = names_command(text, len);
		bool tells = is_command && !told && memmem(text, len, "faultline import", 16);

		if (!is_command || tells) {
			sb_addn(sb, separator, sb->len ? separator_len : 0);
			if (tells)
				sb_add(sb, "this page shows what to run for each system");
			else
				sb_addn(sb, text, len);
			told |= tells;
		}
		separator = text + len;
		separator_len = both - len;
	}
}

/* ---- findings ---- */

/* Adds a text without control characters. Returns false if it only names commands. */
static bool add_text(struct json *j, const char *key, const char *text)
{
	CLEANUP(sb_release) struct strbuf sb = {0}, clean = {0};

	if (text)
		sb_add_clean(&clean, text, strlen(text));
	sb_add_for_page(&sb, sb_text(&clean));
	if (sb.len)
		json_text(j, key, sb_text(&sb));
	return sb.len;
}

static void add_finding(struct json *j, const struct source *source, const struct diag *d)
{
	CLEANUP(sb_release) struct strbuf shards = {0};

	sb_add_affected_shards(&shards, d);
	json_add(j, "{code: %s, severity: %s", d->code, severity_name(d->severity));
	if (d->pos.file)
		json_text(j, "file", source_file(source, d->pos.file)->name);
	json_add(j, "line: %u, column: %u, width: %u", d->pos.line, d->pos.col, d->pos.width);
	if (!add_text(j, "message", d->message))
		json_text(j, "message", d->message);
	json_open_array(j, "notes");
	if (shards.len)
		json_text(j, NULL, sb_text(&shards));
	for (const char **detail = d->details; detail && *detail; detail++)
		add_text(j, NULL, *detail);
	for (const struct diag_line *line = d->advice_lines; line && line->label; line++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "%s: %s", line->label, line->text);
		add_text(j, NULL, sb_text(&text));
	}
	json_close(j);
	if (!d->advice_lines) {
		add_text(j, "hint", d->hint);
		add_text(j, "alternative", d->alternative);
	}
	json_close(j);
}

void add_findings(struct json *j, const struct source *source, struct diag_list *diags)
{
	diag_sort(diags);
	json_open_array(j, "findings");
	for (size_t i = 0; i < diags->all.len && i < MAX_FINDINGS; i++)
		add_finding(j, source, &diags->all.at[i]);
	json_close(j);
	json_add(j, "errors: %zu, warnings: %zu", diags->errors, diags->warnings);
}

/* check_shared - helpers for the formats of findings: positions, messages, summary, fingerprints */
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "check/rule_list.h"
#include "output/check/check_report_p.h"
#include "output/check/diagnostics.h"
#include "words/phrases.h"

void add_code(word_list *codes, const char *code)
{
	const struct rule *rule = word_list_has(codes, code) ? NULL : rule_by_code(code);

	if (rule)
		vec_push(codes, rule->code);
}

struct src_pos complete_position(struct src_pos pos)
{
	return (struct src_pos){
		.line = pos.line ? pos.line : 1,
		.col = pos.line && pos.col ? pos.col : 1,
		.width = pos.line && pos.width ? pos.width : 1,
	};
}

void sb_add_whole_message(struct strbuf *sb, const struct diag *d)
{
	CLEANUP(sb_release) struct strbuf shards = {0};

	sb_add_clean(sb, d->message, strlen(d->message));
	sb_add_affected_shards(&shards, d);
	if (shards.len)
		sb_addf(sb, "\n%s", sb_text(&shards));
	for (const char **detail = d->details; detail && *detail; detail++)
		sb_add_phrase(sb, NULL, "\n{text %s}", *detail);
	for (const struct diag_line *line = d->advice_lines; line && line->label; line++)
		sb_addf(sb, "\n%s: %s", line->label, line->text);
	if (d->advice_lines)
		return;
	if (d->hint)
		sb_add_phrase(sb, NULL, "\nfix: {text %s}", d->hint);
	if (d->alternative)
		sb_add_phrase(sb, NULL, "\nor: {text %s}", d->alternative);
}

void sb_add_sarif_message(struct strbuf *sb, const char *text)
{
	bool has_link = strstr(text, "](");

	for (const char *at = text; *at; at++) {
		if (*at == '{' || *at == '}')
			sb_addc(sb, *at);
		else if (has_link && strchr("[]\\", *at))
			sb_addc(sb, '\\');
		sb_addc(sb, *at);
	}
}

static void add_part(struct strbuf *sb, size_t start, size_t n, const char *one, const char *many)
{
	if (!n)
		return;
	if (sb->len > start)
		sb_add(sb, ", ");
	sb_add_count(sb, n, one, many);
}

void sb_add_summary(struct strbuf *sb, const struct report *r)
{
	size_t start = sb->len;

	if (!r->files) {
		sb_add(sb, "no files checked");
		return;
	}
	add_part(sb, start, r->errors, "error", "errors");
	add_part(sb, start, r->warnings, "warning", "warnings");
	add_part(sb, start, r->notes, "note", "notes");
	if (sb->len == start)
		sb_add(sb, "no findings");
	sb_add_phrase(sb, NULL, " in {count %zu} [file|files]", r->files);
	if (r->suppressed)
		sb_addf(sb, " (%zu suppressed)", r->suppressed);
}

/* Compares only hashes: if two texts had the same one, they would be numbered as repeats. */
unsigned count_repeats(struct report *r, const char *text)
{
	uint64_t key = hash_bytes(text, strlen(text));
	uint32_t at = table_first(&r->state->repeats, key);

	if (at != TABLE_END)
		return r->state->repeats.slots[at].value++ - 1;
	table_add(&r->state->repeats, key, 2);
	return 1;
}

void compute_fingerprint(struct report *r, const char *path, const struct diag *d,
                         char out[SHA256_HEX])
{
	const char *parts[] = {path,       code_former_name(d->code),
	                       d->service, d->shard,
	                       d->rule,    d->identity ? d->identity : d->message};
	CLEANUP(sb_release) struct strbuf text = {0};

	/* the length comes first, so that different lists of parts always result in different text */
	for (size_t i = 0; i < COUNT_OF(parts); i++)
		sb_addf(&text, "%zu:%s", parts[i] ? strlen(parts[i]) : 0, parts[i] ? parts[i] : "");
	sb_addf(&text, "%u", count_repeats(r, sb_text(&text)));
	sha256_hex(sb_text(&text), text.len, out);
}

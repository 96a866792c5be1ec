/*
 * sarif - SARIF 2.1.0 for GitHub code scanning.
 *
 * GitHub also requires that each result has a location, that lines and columns start from 1, that
 * no text is empty, and that a run has at most 25,000 results. Regions have a single line, because
 * a pull request shows an alert only if all of its lines were changed.
 */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/platform.h"
#include "base/text.h"
#include "check/rule_list.h"
#include "loader/rewrite/rewrite.h"
#include "output/check/check_report_p.h"
#include "words/advice_words.h"

/* ---- fixes ---- */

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

/* Adds the member `fixes` to a SARIF result if there is a fix for its finding. `f` may be NULL. */
static void fixes_add(struct json *j, struct report *r, struct fixes *f, const struct diag *d)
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

/* ---- the link to the manual ---- */

#define PAGE_OF_CODES "reference/codes.md"

/* Accepts only what stays a valid URI if a path and a fragment are appended. */
static bool is_web_directory(const char *url)
{
	static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
	                              "-._~:/@!$&'()*+,;=%";
	const bool has_scheme = !strncmp(url, "https://", 8) || !strncmp(url, "http://", 7);

	return has_scheme && !url[strspn(url, allowed)];
}

/* `make install` puts the program into PREFIX/bin, and `make` at the top of the sources. */
static void add_local_page(struct strbuf *sb)
{
	static const char *const manuals[] = {"../share/doc/faultline/docs", "docs"};
	CLEANUP(free_pointer) char *program = platform_program_path();

	if (!program)
		return;
	ARRAY_EACH(manual, manuals, COUNT_OF(manuals)) {
		CLEANUP(sb_release) struct strbuf path = {0};

		sb_addn(&path, program, (size_t)(path_file_name(program) - program));
		sb_addf(&path, "%s/" PAGE_OF_CODES, *manual);
		CLEANUP(free_pointer) char *page = path_real(sb_text(&path));

		if (page) {
			sb_add_uri(sb, page);
			return;
		}
	}
}

/*
 * Adds the URI of the page of codes: below the URL in MANUAL_URL_VARIABLE, or else in the copy of
 * the manual that came with the program. Adds nothing without either. Returns false if the variable
 * has an invalid URL.
 */
static bool sb_add_page_of_codes(struct strbuf *sb)
{
	const char *url = getenv(MANUAL_URL_VARIABLE);

	if (!url || !*url) {
		add_local_page(sb);
		return true;
	}
	if (!is_web_directory(url))
		return false;
	sb_addf(sb, "%s%s" PAGE_OF_CODES, url, url[strlen(url) - 1] == '/' ? "" : "/");
	return true;
}

/* ---- text and locations ---- */

/* GitHub rejects uploads with more results. */
#define MAX_RESULTS 25000

/* Writes a member `message`. */
static void add_message(struct json *j, const char *text)
{
	CLEANUP(sb_release) struct strbuf escaped = {0};

	sb_add_sarif_message(&escaped, text);
	json_add(j, "message: {text: %s}", sb_text(&escaped));
}

static void add_sarif_location(struct json *j, const char *path, struct src_pos pos,
                               const char *message)
{
	CLEANUP(sb_release) struct strbuf uri = {0};

	sb_add_uri(&uri, path);
	pos = complete_position(pos);
	json_add(j, "{physicalLocation: {artifactLocation: {uri: %s}, region: {startLine: %u, "
	         "startColumn: %u, endLine: %u, endColumn: %u}}", sb_text(&uri), pos.line, pos.col,
	         pos.line, pos.col + pos.width);
	if (message)
		add_message(j, message);
	json_close(j);
}

/* ---- rules ---- */

/* Writes a title in the style of rule names: "an even number of voters" is "EvenNumberOfVoters". */
static void add_rule_name(struct json *j, const char *title)
{
	static const char *const skipped_words[] = {"a", "an", "the"};
	CLEANUP(sb_release) struct strbuf name = {0};

	for (const char *at = title; *at;) {
		size_t len = strspn(at, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"),
		       i = 0;

		while (i < 3 && (strlen(skipped_words[i]) != len || strncmp(skipped_words[i], at, len)))
			i++;
		if (len && i == 3) {
			sb_addc(&name, ascii_upper(*at));
			sb_addn(&name, at + 1, len - 1);
		}
		at += len + (at[len] != '\0');
	}
	json_text(j, "name", sb_text(&name));
}

static const char *tag_of(const char *code)
{
	static const char *const tags[] = {"file", "anti-affinity", "survivability", "targets",
	                                   "advice", "own-rules"};
	size_t hundreds = (size_t)(code[2] - '0');

	return hundreds < COUNT_OF(tags) ? tags[hundreds] : "faultline";
}

/* Writes the meaning of a code, an example between `open` and `close`, and the fix. */
static void add_rule_help(struct json *j, const char *key, const struct rule *rule,
                          const char *open, const char *close)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(&text, rule->meaning ? rule->meaning : rule->title);
	if (rule->example)
		sb_addf(&text, "\n\nFor example:\n\n%s%s%s", open, rule->example, close);
	if (rule->fix)
		sb_addf(&text, "\n\nWhat to do: %s", rule->fix);
	json_text(j, key, sb_text(&text));
}

/* The page has a heading for each code, whose anchor is in lower case. */
static void add_rule_link(struct json *j, const char *page, const char *code)
{
	CLEANUP(sb_release) struct strbuf uri = {0};

	sb_addf(&uri, "%s#", page);
	for (const char *at = code; *at; at++)
		sb_addc(&uri, ascii_lower(*at));
	json_text(j, "helpUri", sb_text(&uri));
}

/*
 * Writes the rules that have findings. Results refer to them by index. `page` is the URI of the
 * page of codes, or empty.
 */
static void add_tool(const struct report *r, struct json *j, const char *page)
{
	json_add(j, "tool: {driver: {name: 'faultline', version: %s, semanticVersion: %s, rules: [",
	         r->set.version, r->set.version);
	VEC_EACH(code, &r->codes) {
		const struct rule *rule = rule_by_code(*code);

		json_add(j, "{id: %s", rule->code);
		add_rule_name(j, rule->title);
		json_add(j, "shortDescription: {text: %s}, fullDescription: {text: %s}, help: {",
		         rule->title, rule->meaning ? rule->meaning : rule->title);
		add_rule_help(j, "text", rule, "", "");
		add_rule_help(j, "markdown", rule, "```yaml\n", "\n```");
		json_close(j);
		if (*page)
			add_rule_link(j, page, rule->code);
		json_add(j, "defaultConfiguration: {level: %s}, properties: {tags: [%s]}}",
		         severity_name(rule->severity), tag_of(rule->code));
	}
	json_add(j, "]}}");
}

static int64_t rule_index(const struct report *r, const char *code)
{
	size_t i = 0;

	while (i < r->codes.len && strcmp(r->codes.at[i], code))
		i++;
	return i < r->codes.len ? (int64_t)i : -1;
}

/* ---- results ---- */

static void sarif_begin(struct report *r)
{
	json_add(&r->state->json, "{$schema: 'https://json.schemastore.org/sarif-2.1.0.json', "
	         "version: '2.1.0', runs: [{columnKind: 'unicodeCodePoints', results: [");
}

/* `reason`: why the finding is suppressed, or NULL. `fixes` are those for the file, or NULL. */
static void write_result(struct report *r, struct json *j, const struct checked_file *file,
                         const struct diag *d, const char *reason, struct fixes *fixes)
{
	const char *path = path_at_position(r, file, d->pos);
	const struct annotated_place place = place_to_annotate(r, file, d);
	CLEANUP(sb_release) struct strbuf message = {0};
	char hash[SHA256_HEX];

	sb_add_whole_message(&message, d);
	compute_fingerprint(r, path, d, hash);
	json_add(j, "{ruleId: %s, ruleIndex: %jd, level: %s", d->code, rule_index(r, d->code),
	         severity_name(d->severity));
	add_message(j, message.len ? sb_text(&message) : d->code);
	json_open_array(j, "locations");
	add_sarif_location(j, place.path, place.pos, NULL);
	json_close(j);
	if (d->also.line && d->also_message) {
		json_open_array(j, "relatedLocations");
		add_sarif_location(j, path_at_position(r, file, d->also), d->also, d->also_message);
		json_close(j);
	}
	json_open_object(j, "partialFingerprints");
	json_add(j, "faultlineFinding/v1: %s}", hash);
	if (reason)
		json_add(j, "suppressions: [{kind: 'inSource', justification: %s}]", reason);
	fixes_add(j, r, fixes, d);
	if (d->service || d->shard || d->domains) {
		json_add(j, "properties: {service: ?%s, group: ?%s", d->service, d->shard);
		json_texts(j, "domains", d->domains);
		json_close(j);
	}
	json_close(j);
}

/* Formats a result for the end. Of each severity, only as many are kept as a run may have. */
static void keep_result(struct report *r, const struct checked_file *file, const struct diag *d,
                        const char *reason, struct fixes *fixes)
{
	struct pending_results *pending = &r->state->results;

	add_code(&r->codes, d->code);
	if (pending->of[d->severity]++ >= MAX_RESULTS)
		return;
	struct json j = json_element_writer(&r->state->json);
	j.text = pending->text;
	write_result(r, &j, file, d, reason, fixes);
	pending->text = j.text;
	vec_push(&pending->all, (struct pending_result){pending->text.len, d->severity});
}

static void sarif_file(struct report *r, const struct checked_file *file)
{
	struct fixes fixes = {.file = file};

	DIAG_EACH(d, file->diags)
		keep_result(r, file, d, NULL, &fixes);
	for (size_t i = 0; r->set.suppressed && file->suppressed && i < file->suppressed->len; i++)
		keep_result(r, file, &file->suppressed->at[i].diag, file->suppressed->at[i].reason, NULL);
	sb_add_unlisted_assumptions(&r->state->assumed, file,
	                            path_at_position(r, file, (struct src_pos){0}));
}

/* Writes the results in their original order. If there are too many, omits the least severe. */
static void write_results(struct report *r)
{
	struct pending_results *pending = &r->state->results;
	size_t allowed[SEVERITY_ERROR + 1], left = MAX_RESULTS, start = 0;

	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_NOTE; severity--) {
		allowed[severity] = pending->of[severity] < left ? pending->of[severity] : left;
		left -= allowed[severity];
		r->omitted += pending->of[severity] - allowed[severity];
	}
	for (size_t i = 0; i < pending->all.len; start = pending->all.at[i++].end)
		if (allowed[pending->all.at[i].severity] && allowed[pending->all.at[i].severity]--)
			json_raw(&r->state->json, pending->text.text + start, pending->all.at[i].end - start);
}

/* ---- files that were not checked ---- */

static void add_notification(struct json *j, const struct unchecked_file *u)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, u->why ? "cannot read '%s': %s" : "skipped '%s': %s", u->name,
	        u->why ? u->why : WHY_SKIPPED);
	json_add(j, "{level: %s", u->why ? "error" : "note");
	add_message(j, sb_text(&text));
	json_close(j);
}

static void sarif_end(struct report *r)
{
	struct json *j = &r->state->json;
	CLEANUP(sb_release) struct strbuf text = {0}, page = {0};
	const bool is_url_valid = sb_add_page_of_codes(&page);

	write_results(r);
	json_close(j);
	add_tool(r, j, sb_text(&page));
	json_add(j, "invocations: [{executionSuccessful: !%d, toolExecutionNotifications: [",
	         !r->unread.len);
	if (!is_url_valid)
		json_add(j, "{level: 'warning', message: {text: %s}}",
		         "rules have no links, because " MANUAL_URL_VARIABLE " is not the URL of a directory, "
		         "such as https://example.org/faultline/docs");
	if (r->omitted) {
		sb_addf(&text, "%zu least severe results omitted: code scanning accepts at most %d",
		        r->omitted, MAX_RESULTS);
		json_add(j, "{level: 'warning', message: {text: %s}}", sb_text(&text));
	}
	if (r->state->assumed.len) {
		json_add(j, "{level: 'note'");
		add_message(j, sb_text(&r->state->assumed));
		json_close(j);
	}
	VEC_EACH(u, &r->unread)
		add_notification(j, u);
	VEC_EACH(u, &r->skipped)
		add_notification(j, u);
}

const struct findings_format sarif_findings = {
	.begin = sarif_begin,
	.file = sarif_file,
	.end = sarif_end,
};

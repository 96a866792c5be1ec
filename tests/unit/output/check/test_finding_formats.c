/* Tests the formats of findings by parsing them like the programs that read them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>
#include <jansson.h>

#include "base/ascii.h"
#include "base/text.h"
#include "check/rule_list.h"
#include "loader/loader.h"
#include "output/check/check_report.h"

/* Names with characters that are special in some format, and requirements that are met or not. */
static const char hostile[] =
	"faultline: 1\n"
	"levels: [region, az, node]\n"
	"topology: {\"r%0A::error::]]><&'\": {z1: [a, b], z2: [c]}}\n"
	"services:\n"
	"  \"s,:%0D %<![CDATA[\": {spread: {az: even}, survive: [az, node], replicas: [a, b, c]}\n"
	"  pair: {survive: [node], replicas: [a, c]}\n"
	"  never: {write: 4, survive: [node], replicas: [a, b, c]}\n";

static const char hostile_name[] = "./d//x\n::error::y,50%:\xff\x1b[2J\xe2\x80\xae<&\">.yaml";

static const char *const broken = "faultline: 1\ntopology: {a: {}}\nx: 1\nx: 2\ntitle: []\n\"y\\nz\\uFFFE\": 3\n";

/* ---- reports ---- */

static void add_judged(struct report *r, const char *name, const char *text)
{
	struct diag_list diags = {0};
	struct checked_file file = { .diags = &diags, .fail_severity = SEVERITY_ERROR };
	CLEANUP(requirement_results_release) struct requirement_results results = {.first = NULL};
	struct source source;
	struct model *m = NULL;
	struct engine *e = NULL;

	source_from_text(&source, name, text, strlen(text));
	file.source = &source;
	if (load_model(&source, &diags, &m) == LOAD_OK) {
		file.model = m;
		e = engine_new(m);
		file.analysis = analysis_new(e);
		requirement_results_begin(&results, m);
		file.results = &results;
		check_requirements(file.analysis, r->format->each_shard ? CHECK_EACH_SHARD : CHECK_MERGED,
		                   NULL, &diags, &results);
	}
	diag_sort(&diags);
	report_file(r, &file);
	analysis_free(file.analysis);
	engine_free(e);
	model_free(m);
	diag_release(&diags);
	source_release(&source);
}

/*
 * Returns the report for `texts`, a file without the key `faultline`, and one that can't be read.
 */
static char *reported(int format, const char *const *texts)
{
	FILE *out = tmpfile();
	struct report r;
	size_t len;
	char *text;

	report_begin(&r, format, &(struct report_options){ .out = out, .version = "0" });
	for (; *texts; texts++)
		add_judged(&r, hostile_name, *texts);
	report_unchecked(&r, "foreign\n::error::.yaml", NULL);
	report_unchecked(&r, hostile_name, "No such \"file\"");
	report_end(&r);
	len = (size_t)ftell(out);
	text = calloc(1, len + 1);
	rewind(out);
	assert_int_equal(fread(text, 1, len, out), len);
	fclose(out);
	return text;
}

#define REPORTED(format, ...) reported((format), (const char *const[]){ __VA_ARGS__, NULL })

static json_t *reported_json(int format)
{
	char *text = REPORTED(format, hostile, broken);
	json_error_t error;
	json_t *root = json_loads(text, JSON_REJECT_DUPLICATES, &error);

	if (!root)
		fail_msg("%d: %s", error.line, error.text);
	free(text);
	return root;
}

/* ---- lines ---- */

static void no_line__has_a_character_that_a_terminal_obeys(void **state)
{
	(void)state;
	for (int format = 0; findings_format_names[format]; format++) {
		char *text = REPORTED(format, hostile, broken);
		size_t len = strlen(text);
		int32_t cp;

		for (size_t i = 0; i < len; i += utf8_next(text + i, len - i, &cp)) {
			utf8_next(text + i, len - i, &cp);
			if (cp != '\n' && cp_is_hostile(cp))
				fail_msg("%s: U+%04X", findings_format_names[format], (unsigned)cp);
		}
		free(text);
	}
}

/* Calls `check` for each line and returns their number. */
static size_t each_line(char *text, void (*check)(char *line))
{
	size_t n = 0;

	for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n"), n++)
		check(line);
	return n;
}

static void check_gcc_line(char *line)
{
	unsigned at, col;
	char severity[16], *place = strstr(line, ".yaml:");

	assert_memory_equal(line, "./d//x\\x0a::error::y", 20);
	assert_non_null(place);
	assert_int_equal(sscanf(place, ".yaml:%u:%u: %15[a-z]: ", &at, &col, severity), 3);
	assert_true(at >= 1 && col >= 1);
	assert_true(strstr("error warning note", severity) != NULL);
}

static void gcc__is_a_place_a_severity_and_a_message_in_each_line(void **state)
{
	char *text = REPORTED(FINDINGS_gcc, hostile, broken);

	(void)state;
	assert_true(each_line(text, check_gcc_line) > 8);
	free(text);
}

/* ---- github: actions/runner, ActionCommand.cs ---- */

static void unescape(char *text, const char *const pairs[][2])
{
	char *to = text;

	while (*text) {
		size_t i = 0;

		while (pairs[i][0] && strncmp(text, pairs[i][0], 3))
			i++;
		*to++ = pairs[i][0] ? *pairs[i][1] : *text;
		text += pairs[i][0] ? 3 : 1;
	}
	*to = '\0';
}

static const char *const in_message[][2] = { { "%25", "%" }, { "%0D", "\r" }, { "%0A", "\n" }, { NULL, NULL } };
static const char *const in_property[][2] = {
	{ "%25", "%" }, { "%0D", "\r" }, { "%0A", "\n" }, { "%3A", ":" }, { "%2C", "," }, { NULL, NULL },
};

struct command { char name[16], *file, *title, *message; unsigned line, end_line, col, end_col; };

static struct command parse_command(char *line)
{
	struct command c = {0};
	char *properties, *end, *property;

	assert_int_equal(sscanf(line, "::%15[a-z] ", c.name), 1);
	properties = line + 3 + strlen(c.name);
	end = strstr(properties, "::");
	assert_non_null(end);
	*end = '\0';
	c.message = end + 2;
	unescape(c.message, in_message);
	for (property = strsep(&properties, ","); property; property = strsep(&properties, ",")) {
		char *value = strchr(property, '=');

		assert_non_null(value);
		*value++ = '\0';
		assert_true(*value);
		unescape(value, in_property);
		if (!strcmp(property, "file"))
			c.file = value;
		else if (!strcmp(property, "title"))
			c.title = value;
		else
			*(!strcmp(property, "line") ? &c.line : !strcmp(property, "endLine") ? &c.end_line
			  : !strcmp(property, "col") ? &c.col : &c.end_col) = (unsigned)strtoul(value, NULL, 10);
	}
	return c;
}

static void github__reads_back_as_it_was_meant_worst_first(void **state)
{
	static const char file[] = "d/x\\x0a::error::y,50%:\\xff\\x1b[2J<U+202E><&\">.yaml";
	char *text = REPORTED(FINDINGS_github, broken, hostile, broken), *save = text, *line;
	const char *const order[] = { "error", "warning", "notice" };
	size_t at = 0, commands = 0, notices = 0;
	bool summary = false, forged_name = false;

	(void)state;
	while ((line = strsep(&save, "\n"))) {
		struct command c;

		if (*line != ':') {
			summary |= strstr(line, " in 3 files") != NULL;
			continue;
		}
		c = parse_command(line);
		while (at < 3 && strcmp(order[at], c.name))
			at++;
		assert_true(at < 3);
		assert_string_equal(c.file, file);
		assert_true(c.line >= 1 && c.end_line == c.line && c.col >= 1 && c.end_col > c.col);
		assert_memory_equal(c.title, "FL", 2);
		assert_memory_equal(c.message, file, strlen(file));
		forged_name |= strstr(c.message, "'s,:%0D %<![CDATA['") != NULL;
		notices += at == 2;
		commands++;
	}
	assert_true(commands > 8 && notices > 0);
	assert_true(summary);
	assert_true(forged_name);
	free(text);
}

/* Readers that show only annotations must get it too. */
static void a_file_that_cannot_be_read__is_a_finding(void **state)
{
	static const int formats[] = { FINDINGS_gcc, FINDINGS_github, FINDINGS_gitlab, FINDINGS_sarif, FINDINGS_checkstyle,
	                               FINDINGS_rdjson };

	(void)state;
	for (size_t i = 0; i < sizeof(formats) / sizeof(*formats); i++) {
		char *text = REPORTED(formats[i], "faultline: 1\n");

		assert_non_null(strstr(text, "FL016"));
		assert_non_null(strstr(text, "No such"));
		/* files of other programs have no findings */
		assert_true(formats[i] == FINDINGS_sarif || !strstr(text, "foreign"));
		free(text);
	}
}

/* ---- gitlab ---- */

static void gitlab__has_what_it_asks_for_and_no_two_fingerprints_alike(void **state)
{
	json_t *root = reported_json(FINDINGS_gitlab), *seen = json_object(), *finding;
	size_t i;

	(void)state;
	assert_true(json_array_size(root) > 8);
	json_array_foreach(root, i, finding) {
		const char *print = json_string_value(json_object_get(finding, "fingerprint"));
		json_t *location = json_object_get(finding, "location");

		assert_true(json_string_length(json_object_get(finding, "description")) > 0);
		assert_non_null(rule_by_code(json_string_value(json_object_get(finding, "check_name"))));
		assert_non_null(strstr("info minor major", json_string_value(json_object_get(finding, "severity"))));
		assert_memory_equal(json_string_value(json_object_get(location, "path")), "d/x\n", 4);
		assert_true(json_integer_value(json_object_get(json_object_get(location, "lines"), "begin")) >= 1);
		assert_int_equal(strlen(print), 64);
		assert_null(json_object_get(seen, print));
		json_object_set_new(seen, print, json_true());
	}
	json_decref(seen);
	json_decref(root);
}

static json_t *fingerprints(const char *text)
{
	char *printed = REPORTED(FINDINGS_gitlab, text);
	json_t *root = json_loads(printed, 0, NULL), *all = json_array(), *finding;
	size_t i;

	json_array_foreach(root, i, finding)
		json_array_append(all, json_object_get(finding, "fingerprint"));
	json_decref(root);
	free(printed);
	return all;
}

static void a_fingerprint__stays_where_lines_move(void **state)
{
	const char *text = "faultline: 1\ntopology: {a: {}}\nservices:\n  s: {replicas: [a, a]}\n  t: {replicas: [a, a]}\n";
	const char *moved = "# more\n\nfaultline: 1\ntopology:\n  a: {}\nservices:\n\n  s: {replicas: [a, a]}\n  t: {replicas: [a, a]}\n";
	json_t *one = fingerprints(text), *other = fingerprints(moved);

	(void)state;
	assert_true(json_array_size(one) > 2);
	assert_true(json_equal(one, other));
	json_decref(one);
	json_decref(other);
}

/* ---- sarif: the requirements of GitHub uploads ---- */

static void assert_no_empty_text(const json_t *value)
{
	const char *key;
	json_t *inner;
	size_t i;

	if (json_is_string(value))
		assert_true(json_string_length(value) > 0);
	json_object_foreach((json_t *)value, key, inner)
		assert_no_empty_text(inner);
	json_array_foreach(value, i, inner)
		assert_no_empty_text(inner);
}

static json_int_t number(const json_t *object, const char *key)
{
	const json_t *value = json_object_get(object, key);

	assert_true(json_is_integer(value));
	return json_integer_value(value);
}

static void assert_location(const json_t *location)
{
	const json_t *physical = json_object_get(location, "physicalLocation");
	const json_t *region = json_object_get(physical, "region");
	const char *uri = json_string_value(json_object_get(json_object_get(physical, "artifactLocation"), "uri"));

	assert_string_equal(uri, "d/x%0A%3A%3Aerror%3A%3Ay%2C50%25%3A%FF%1B%5B2J%E2%80%AE%3C%26%22%3E.yaml");
	assert_true(number(region, "startLine") >= 1 && number(region, "startColumn") >= 1);
	assert_true(number(region, "endLine") == number(region, "startLine"));
	assert_true(number(region, "endColumn") > number(region, "startColumn"));
}

static void assert_result(const json_t *result, const json_t *all_rules)
{
	const json_t *rule = json_array_get(all_rules, (size_t)number(result, "ruleIndex")), *locations, *location;
	const char *level = json_string_value(json_object_get(result, "level"));
	size_t i;

	assert_string_equal(json_string_value(json_object_get(rule, "id")),
	                    json_string_value(json_object_get(result, "ruleId")));
	assert_true(!strcmp(level, "note") || !strcmp(level, "warning") || !strcmp(level, "error"));
	assert_non_null(json_object_get(json_object_get(result, "message"), "text"));
	assert_int_equal(json_object_size(json_object_get(result, "partialFingerprints")), 1);
	locations = json_object_get(result, "locations");
	assert_int_equal(json_array_size(locations), 1);
	assert_location(json_array_get(locations, 0));
	json_array_foreach(json_object_get(result, "relatedLocations"), i, location)
		assert_location(location);
}

static void assert_sarif_rule(const json_t *rule)
{
	const struct rule *row = rule_by_code(json_string_value(json_object_get(rule, "id")));

	assert_non_null(row);
	assert_string_equal(json_string_value(json_object_get(json_object_get(rule, "shortDescription"), "text")), row->title);
	assert_string_equal(json_string_value(json_object_get(json_object_get(rule, "fullDescription"), "text")),
	                    row->meaning);
	for (int i = 0; i < 2; i++) {
		const char *help = json_string_value(json_object_get(json_object_get(rule, "help"), i ? "markdown" : "text"));

		assert_non_null(strstr(help, row->meaning));
		assert_non_null(strstr(help, row->example));
		assert_non_null(strstr(help, row->fix));
	}
}

static void sarif__is_what_code_scanning_takes(void **state)
{
	json_t *root = reported_json(FINDINGS_sarif), *run, *rows, *result, *invocation;
	size_t i;

	(void)state;
	assert_no_empty_text(root);
	assert_string_equal(json_string_value(json_object_get(root, "version")), "2.1.0");
	assert_non_null(json_object_get(root, "$schema"));
	assert_int_equal(json_array_size(json_object_get(root, "runs")), 1);
	run = json_array_get(json_object_get(root, "runs"), 0);
	assert_string_equal(json_string_value(json_object_get(run, "columnKind")), "unicodeCodePoints");
	rows = json_object_get(json_object_get(json_object_get(run, "tool"), "driver"), "rules");
	assert_true(json_array_size(rows) > 4);
	json_array_foreach(rows, i, result)
		assert_sarif_rule(result);
	assert_true(json_array_size(json_object_get(run, "results")) > 8);
	json_array_foreach(json_object_get(run, "results"), i, result)
		assert_result(result, rows);
	invocation = json_array_get(json_object_get(run, "invocations"), 0);
	assert_true(json_is_false(json_object_get(invocation, "executionSuccessful")));
	/* two errors, and the assumptions */
	assert_int_equal(json_array_size(json_object_get(invocation, "toolExecutionNotifications")), 3);
	json_decref(root);
}

static json_t *first_run(const json_t *root)
{
	return json_array_get(json_object_get(root, "runs"), 0);
}

static json_t *rules_of(const json_t *root)
{
	return json_object_get(json_object_get(json_object_get(first_run(root), "tool"), "driver"), "rules");
}

/* A report can contain any code. */
static json_t *sarif_of_every_rule(const char *manual_url)
{
	struct diag_list diags = {0};
	struct source source;
	FILE *out = tmpfile();
	struct report r;
	json_t *root;

	setenv("FAULTLINE_MANUAL_URL", manual_url, 1);
	source_from_text(&source, "a.yaml", "", 0);
	for (const struct rule *rule = rules; rule->code; rule++)
		diag_add(&diags, rule->code, rule->severity, (struct src_pos){0}, "m");
	report_begin(&r, FINDINGS_sarif, &(struct report_options){ .out = out, .version = "0" });
	report_file(&r, &(struct checked_file){ .source = &source, .diags = &diags });
	report_end(&r);
	rewind(out);
	root = json_loadf(out, JSON_REJECT_DUPLICATES, NULL);
	fclose(out);
	diag_release(&diags);
	source_release(&source);
	return root;
}

static void sarif__has_a_full_text_for_every_rule(void **state)
{
	json_t *root = sarif_of_every_rule("https://example.org/docs"), *rows = rules_of(root), *row;
	size_t i;

	(void)state;
	assert_no_empty_text(root);
	for (i = 0; rules[i].code; i++)
		continue;
	assert_int_equal(json_array_size(rows), i);
	json_array_foreach(rows, i, row)
		assert_sarif_rule(row);
	json_decref(root);
}

static bool page_has_heading_for(const char *path, const char *anchor)
{
	FILE *page = fopen(path, "r");
	char line[1024], heading[32];
	bool found = false;

	assert_non_null(page);
	snprintf(heading, sizeof(heading), "## %s\n", anchor);
	while (fgets(line, sizeof(line), page)) {
		for (char *at = line; *at; at++)
			*at = ascii_lower(*at);
		found |= !strcmp(line, heading);
	}
	fclose(page);
	return found;
}

static void sarif__links_every_rule_to_its_heading_in_the_manual(void **state)
{
	static const char site[] = "https://example.org/";
	json_t *root = sarif_of_every_rule("https://example.org/docs/"), *row;
	size_t i;

	(void)state;
	assert_true(json_array_size(rules_of(root)) > 100);
	json_array_foreach(rules_of(root), i, row) {
		const char *uri = json_string_value(json_object_get(row, "helpUri"));
		char path[64], anchor[16];

		assert_non_null(uri);
		assert_memory_equal(uri, site, strlen(site));
		assert_int_equal(sscanf(uri + strlen(site), "%63[^#]#%15s", path, anchor), 2);
		assert_string_equal(path, "docs/reference/codes.md");
		assert_int_equal(ascii_casecmp(anchor, json_string_value(json_object_get(row, "id"))), 0);
		assert_true(page_has_heading_for(path, anchor));
	}
	json_decref(root);
}

static void sarif__says_why_an_invalid_url_gives_no_links(void **state)
{
	static const char *const urls[] = {"docs", "https://example.org/my docs", "https://example.org/#top"};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(urls); i++) {
		json_t *root = sarif_of_every_rule(urls[i]);
		char *invocations = json_dumps(json_object_get(first_run(root), "invocations"), 0);

		assert_null(json_object_get(json_array_get(rules_of(root), 0), "helpUri"));
		assert_non_null(strstr(invocations, "FAULTLINE_MANUAL_URL is not the URL"));
		free(invocations);
		json_decref(root);
	}
	unsetenv("FAULTLINE_MANUAL_URL");
}

/* ---- junit: the subset of XML 1.0 in use ---- */

struct xml { const char *at; char open[16][32]; size_t depth, elements; size_t tests, failures, errors, skipped; };

static void want(struct xml *x, const char *text)
{
	if (strncmp(x->at, text, strlen(text)))
		fail_msg("'%s' expected at: %.60s", text, x->at);
	x->at += strlen(text);
}

static void read_name(struct xml *x, char out[32])
{
	size_t len = strspn(x->at, "abcdefghijklmnopqrstuvwxyz-");

	assert_true(len > 0 && len < 32);
	memcpy(out, x->at, len);
	out[len] = '\0';
	x->at += len;
}

/*
 * Reads text up to one of the characters in `ends`. It must be valid, without elements and unknown
 * entities.
 */
static void read_data(struct xml *x, const char *ends)
{
	static const char *const entities[] = { "&amp;", "&lt;", "&gt;", "&quot;", "&apos;" };
	const char *end = x->at + strcspn(x->at, ends);

	assert_true(*end);
	while (x->at < end) {
		int32_t cp;
		size_t i = 0, len = utf8_next(x->at, (size_t)(end - x->at), &cp);

		assert_true(cp == '\n' || (cp >= 0x20 && cp != 0xfffe && cp != 0xffff));
		assert_true(cp != '<' && cp != '>');
		if (cp == '&') {
			for (len = 0; i < 5 && !len; i++)
				len = strncmp(x->at, entities[i], strlen(entities[i])) ? 0 : strlen(entities[i]);
			assert_true(len);
		}
		x->at += len;
	}
}

static void read_attributes(struct xml *x)
{
	char names[8][32];
	size_t n = 0;

	while (*x->at == ' ') {
		x->at++;
		assert_true(n < 8);
		read_name(x, names[n]);
		for (size_t i = 0; i < n; i++)
			assert_string_not_equal(names[i], names[n]);
		n++;
		want(x, "=\"");
		read_data(x, "\"");
		want(x, "\"");
	}
}

static void read_element(struct xml *x)
{
	char *name = x->open[x->depth];

	want(x, "<");
	read_name(x, name);
	x->tests += !strcmp(name, "testcase");
	x->failures += !strcmp(name, "failure");
	x->errors += !strcmp(name, "error");
	x->skipped += !strcmp(name, "skipped");
	read_attributes(x);
	if (*x->at == '/') {
		want(x, "/>");
		return;
	}
	want(x, ">");
	assert_true(++x->depth < 16);
	for (;;) {
		read_data(x, "<");
		if (x->at[1] == '/')
			break;
		read_element(x);
	}
	want(x, "</");
	want(x, x->open[--x->depth]);
	want(x, ">");
}

static void junit__is_well_formed_and_counts_right(void **state)
{
	char *text = REPORTED(FINDINGS_junit, hostile, broken), head[160];
	struct xml x = { .at = text };

	(void)state;
	want(&x, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
	read_element(&x);
	assert_string_equal(x.at, "\n");
	snprintf(head, sizeof head, "<testsuites name=\"faultline check\" tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"%zu\">",
	         x.tests, x.failures, x.errors, x.skipped);
	assert_non_null(strstr(text, head));
	assert_true(x.failures > 4 && x.errors == 1 && x.skipped == 1);
	free(text);
}

static void junit__is_taken_by_another_reader(void **state)
{
	char *text, name[] = "/tmp/faultline-junit-XXXXXX", command[128];
	int fd;

	(void)state;
	if (system("command -v xmllint >/dev/null 2>&1"))
		skip();
	text = REPORTED(FINDINGS_junit, hostile, broken);
	fd = mkstemp(name);
	assert_int_equal(write(fd, text, strlen(text)), strlen(text));
	close(fd);
	snprintf(command, sizeof command, "xmllint --noout %s", name);
	assert_int_equal(system(command), 0);
	unlink(name);
	free(text);
}

static void junit__passes_requirements_that_hold_and_no_others(void **state)
{
	char *text = REPORTED(FINDINGS_junit, hostile);

	(void)state;
	assert_non_null(strstr(text, "name=\"s,:%0D %&lt;![CDATA[: survive node\""));
	assert_non_null(strstr(text, "name=\"s,:%0D %&lt;![CDATA[: spread az even\""));
	assert_null(strstr(text, "name=\"s,:%0D %&lt;![CDATA[: survive az\""));
	assert_non_null(strstr(text, "name=\"FL201 s,:%0D %&lt;![CDATA[: survive az\""));
	assert_null(strstr(text, "name=\"never: ")); /* broken in the healthy state */
	free(text);
}

/* Only attributes in junit-10.xsd of the plugin are allowed. */
static void xunit__says_nothing_that_its_schema_has_no_word_for(void **state)
{
	char *text = REPORTED(FINDINGS_xunit, hostile, broken);
	struct xml x = { .at = text };

	(void)state;
	want(&x, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
	read_element(&x);
	assert_string_equal(x.at, "\n");
	assert_true(x.tests > 8 && x.failures > 4);
	assert_null(strstr(text, " file=\""));
	assert_null(strstr(text, " line=\""));
	assert_non_null(strstr(text, "<testsuite name="));
	assert_null(strstr(strstr(text, "<testsuites") + 1, "<testsuites"));
	*strchr(strstr(text, "<testsuites"), '>') = '\0';
	assert_null(strstr(text, "skipped="));
	free(text);
}

static void checkstyle__is_well_formed_and_has_every_finding(void **state)
{
	char *text = REPORTED(FINDINGS_checkstyle, hostile, broken);
	struct xml x = { .at = text };
	size_t findings = 0;

	(void)state;
	for (const char *at = text; (at = strstr(at, "<error line=")); at++)
		findings++;
	want(&x, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
	read_element(&x);
	assert_string_equal(x.at, "\n");
	assert_int_equal(x.errors, findings);
	assert_true(findings > 8);
	assert_non_null(strstr(text, "source=\"faultline.FL201\""));
	free(text);
}

/* ---- rdjson ---- */

static void assert_position(const json_t *range, const char *key, json_int_t line, json_int_t column)
{
	const json_t *position = json_object_get(range, key);

	assert_int_equal(number(position, "line"), line);
	assert_int_equal(number(position, "column"), column);
}

static void rdjson__counts_columns_in_bytes_and_ends_behind_them(void **state)
{
	char *text = REPORTED(FINDINGS_rdjson, "faultline: 1\ntopology: {a: {}}\n\"\xc3\xbc\xf0\x9f\x98\x80\": 1\n");
	json_t *root = json_loads(text, JSON_REJECT_DUPLICATES, NULL), *found, *range;

	(void)state;
	found = json_array_get(json_object_get(root, "diagnostics"), 0);
	range = json_object_get(json_object_get(found, "location"), "range");
	assert_string_equal(json_string_value(json_object_get(found, "severity")), "ERROR");
	assert_string_equal(json_string_value(json_object_get(json_object_get(found, "code"), "value")), "FL020");
	assert_position(range, "start", 3, 1);
	assert_position(range, "end", 3, 9); /* four code points, eight bytes */
	json_decref(root);
	free(text);
}

/* ---- limits on the number of findings ---- */

static json_t *sarif_of_many(size_t errors, size_t notes, struct report *r)
{
	struct diag_list diags = {0};
	struct source source;
	FILE *out = tmpfile();
	json_t *root;

	source_from_text(&source, "a.yaml", "", 0);
	for (size_t i = 0; i < errors + notes; i++)
		diag_add(&diags, i < notes ? "FL401" : "FL201", i < notes ? SEVERITY_NOTE : SEVERITY_ERROR,
		         (struct src_pos){ .line = (uint32_t)i + 1, .col = 1 }, "m%zu", i);
	report_begin(r, FINDINGS_sarif, &(struct report_options){ .out = out, .version = "0" });
	report_file(r, &(struct checked_file){ .source = &source, .diags = &diags, .fail_severity = SEVERITY_ERROR });
	report_end(r);
	diag_release(&diags);
	source_release(&source);
	rewind(out);
	root = json_loadf(out, 0, NULL);
	fclose(out);
	assert_non_null(root);
	return root;
}

static void sarif__has_no_more_results_than_are_taken_and_says_so(void **state)
{
	struct report r;
	json_t *root = sarif_of_many(200, 25000, &r), *run = json_array_get(json_object_get(root, "runs"), 0);
	const json_t *results = json_object_get(run, "results"), *result;
	const json_t *said = json_object_get(json_array_get(json_object_get(run, "invocations"), 0),
	                                     "toolExecutionNotifications");
	size_t i, errors = 0;

	(void)state;
	assert_int_equal(json_array_size(results), 25000);
	json_array_foreach(results, i, result)
		errors += !strcmp(json_string_value(json_object_get(result, "level")), "error");
	assert_int_equal(errors, 200); /* errors have priority, although they come last */
	assert_int_equal(r.omitted, 200);
	assert_int_equal(json_array_size(said), 1);
	json_decref(root);
}

static void sarif__leaves_nothing_out_where_there_is_room(void **state)
{
	struct report r;
	json_t *root = sarif_of_many(2, 3, &r), *run = json_array_get(json_object_get(root, "runs"), 0);

	(void)state;
	assert_int_equal(json_array_size(json_object_get(run, "results")), 5);
	assert_int_equal(r.omitted, 0);
	json_decref(root);
}

/* ---- paths ---- */

/* Returns the report of a broken file with this name. */
static char *reported_of(int format, const char *name)
{
	char *text = NULL;
	size_t len;
	FILE *out = open_memstream(&text, &len);
	struct report r;

	report_begin(&r, format, &(struct report_options){.out = out, .version = "0"});
	add_judged(&r, name, "faultline: 1\ntopology: {a: {}}\nx: 1\n");
	report_end(&r);
	fclose(out);
	return text;
}

static void must_say(int format, const char *name, const char *wanted)
{
	char *text = reported_of(format, name);

	if (!strstr(text, wanted))
		fail_msg("%s has no '%s': %s", findings_format_names[format], wanted, text);
	free(text);
}

/*
 * Paths are relative to the directory that each reader expects. reviewdog adds the path of the
 * repository itself.
 */
static void paths__begin_where_their_readers_look_for_them(void **state)
{
	char *top = realpath(".", NULL), whole[4096];

	(void)state;
	setenv("CI_PROJECT_DIR", top, 1);
	assert_int_equal(chdir("src"), 0);
	must_say(FINDINGS_gitlab, "main.c", "\"src/main.c\"");
	must_say(FINDINGS_sarif, "./main.c", "\"src/main.c\"");
	must_say(FINDINGS_rdjson, "./main.c", "\"main.c\"");
	must_say(FINDINGS_checkstyle, "../src/main.c", "\"main.c\"");
	must_say(FINDINGS_rdjson, "../main.c", "\"../main.c\"");
	snprintf(whole, sizeof(whole), "%s/src/main.c", top);
	must_say(FINDINGS_rdjson, whole, "\"main.c\"");
	must_say(FINDINGS_gcc, "./main.c", "./main.c:3:1: error");
	/* the runner expects paths from the top of the repository */
	setenv("GITHUB_WORKSPACE", top, 1);
	snprintf(whole, sizeof(whole), "%s/src/main.c:3:1: error", top);
	must_say(FINDINGS_gcc, "./main.c", whole);
	must_say(FINDINGS_rdjson, "main.c", "\"main.c\"");
	assert_int_equal(chdir(top), 0);
	must_say(FINDINGS_gcc, "src/main.c", "src/main.c:3:1: error");
	unsetenv("GITHUB_WORKSPACE");
	unsetenv("CI_PROJECT_DIR");
	free(top);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(xunit__says_nothing_that_its_schema_has_no_word_for),
		cmocka_unit_test(checkstyle__is_well_formed_and_has_every_finding),
		cmocka_unit_test(rdjson__counts_columns_in_bytes_and_ends_behind_them),
		cmocka_unit_test(sarif__has_no_more_results_than_are_taken_and_says_so),
		cmocka_unit_test(sarif__leaves_nothing_out_where_there_is_room),
		cmocka_unit_test(no_line__has_a_character_that_a_terminal_obeys),
		cmocka_unit_test(gcc__is_a_place_a_severity_and_a_message_in_each_line),
		cmocka_unit_test(github__reads_back_as_it_was_meant_worst_first),
		cmocka_unit_test(a_file_that_cannot_be_read__is_a_finding),
		cmocka_unit_test(gitlab__has_what_it_asks_for_and_no_two_fingerprints_alike),
		cmocka_unit_test(a_fingerprint__stays_where_lines_move),
		cmocka_unit_test(paths__begin_where_their_readers_look_for_them),
		cmocka_unit_test(sarif__is_what_code_scanning_takes),
		cmocka_unit_test(sarif__has_a_full_text_for_every_rule),
		cmocka_unit_test(sarif__links_every_rule_to_its_heading_in_the_manual),
		cmocka_unit_test(sarif__says_why_an_invalid_url_gives_no_links),
		cmocka_unit_test(junit__is_well_formed_and_counts_right),
		cmocka_unit_test(junit__is_taken_by_another_reader),
		cmocka_unit_test(junit__passes_requirements_that_hold_and_no_others),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/*
 * junit - JUnit XML: a test suite for each file.
 *
 * Each finding is a test, and so is each requirement that is met: an empty report would look like a
 * success. Findings below the lowest failing severity are tests that pass, with the message as
 * their output. Test names say what they are about, because some readers show nothing else.
 *
 * The format xunit omits attributes that the schema of the Jenkins xUnit plugin doesn't have.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/escapes.h"
#include "output/check/check_report_p.h"
#include "words/requirement_words.h"

/* Adds the text of an element and keeps its line breaks. */
static void add_text_lines(struct strbuf *sb, const char *text)
{
	while (*text) {
		size_t len = strcspn(text, "\n");
		CLEANUP(free_pointer) char *line = xstrndup(text, len);

		sb_add_xml(sb, line);
		text += len;
		if (*text) {
			sb_addc(sb, '\n');
			text++;
		}
	}
}

/* ---- requirements ---- */

struct junit_requirements {
	VEC(struct service_requirement) all;
	struct table by_position; /* index in `all`, by service and position */
};

static uint64_t key_of(const char *service, struct src_pos pos)
{
	return hash_mix(hash_bytes(service, strlen(service)) ^ hash_pair(pos.line, pos.col) ^
	                (uint64_t)pos.file << 48);
}

/* Returns the key of the requirement that a finding is about. */
static uint64_t requirement_of(const struct diag *d)
{
	return key_of(d->service, d->imported.line ? d->imported : d->pos);
}

static void collect_requirements(const struct checked_file *file, struct junit_requirements *ret)
{
	const struct model *m = file->model;

	for (uint32_t s = 0; file->results && s < model_count_own_services(m); s++) {
		const struct service *sv = &m->services[s];
		uint32_t n = checked_requirements_of(m, s);

		for (uint32_t i = 0; i < n; i++) {
			struct service_requirement r = {s, i};

			table_add(&ret->by_position,
			          key_of(str_text(m->strings, sv->name), requirement_pos(m, r)),
			          (uint32_t)ret->all.len);
			vec_push(&ret->all, r);
		}
	}
}

static void requirements_release(struct junit_requirements *g)
{
	vec_free(&g->all);
	table_release(&g->by_position);
}

/* Adds "FL401 orders". */
static void add_test_name(struct strbuf *sb, const struct diag *d)
{
	sb_add(sb, d->code);
	if (d->service)
		sb_addf(sb, " %s", d->service);
}

/* ---- tests ---- */

struct suite {
	struct report *r;
	struct strbuf cases;
	const char *path;
	char *stem; /* `path` without its extension */
	struct report_counts counts;
};
/* Begins a test and leaves its element open. Repeated names get a number. */
static void begin_test(struct suite *s, const char *name, const char *path, struct src_pos pos)
{
	CLEANUP(sb_release) struct strbuf key = {0};
	unsigned n;

	sb_addf(&key, "%s\n%s", s->path, name);
	n = count_repeats(s->r, sb_text(&key));
	sb_clear(&key);
	sb_add(&key, name);
	if (n > 1)
		sb_addf(&key, " (%u)", n);
	sb_add(&s->cases, "    <testcase");
	sb_add_xml_attribute(&s->cases, "classname", s->stem);
	sb_add_xml_attribute(&s->cases, "name", sb_text(&key));
	if (!s->r->format->xunit) {
		sb_add_xml_attribute(&s->cases, "file", path);
		if (pos.line)
			sb_addf(&s->cases, " line=\"%u\"", pos.line);
	}
	s->counts.tests++;
}

/* Adds an element such as <skipped> with the reason, and ends the test. */
static void add_reason_element(struct suite *s, const char *element, const char *message)
{
	sb_addf(&s->cases, ">\n      <%s", element);
	sb_add_xml_attribute(&s->cases, "message", message);
	sb_add(&s->cases, "/>\n    </testcase>\n");
}

static void add_finding_test(struct suite *s, const struct checked_file *file,
                             const struct junit_requirements *requirements, const struct diag *d)
{
	uint32_t at = d->service ? table_first(&requirements->by_position, requirement_of(d)) :
	                           TABLE_END;
	bool fails = (int)d->severity >= file->fail_severity;
	const char *path = path_at_position(s->r, file, d->pos);
	CLEANUP(sb_release) struct strbuf name = {0}, text = {0};
	struct src_pos pos = complete_position(d->pos);

	add_test_name(&name, d);
	if (at != TABLE_END) {
		sb_add(&name, ": ");
		sb_add_requirement(&name, file->model,
		                   requirements->all.at[table_value(&requirements->by_position, at)],
		                   REQUIREMENT_AS_SET, NO_PLACE);
	}
	sb_add_whole_message(&text, d);
	begin_test(s, sb_text(&name), path, pos);
	sb_addf(&s->cases, ">\n      <%s", fails ? "failure" : "system-out");
	if (fails) {
		sb_add_xml_attribute(&s->cases, "message", d->message);
		sb_add_xml_attribute(&s->cases, "type", d->code);
	}
	sb_addc(&s->cases, '>');
	sb_add_xml(&s->cases, path);
	sb_addf(&s->cases, ":%u:%u: %s: ", pos.line, pos.col, severity_name(d->severity));
	add_text_lines(&s->cases, sb_text(&text));
	sb_addf(&s->cases, "</%s>\n    </testcase>\n", fails ? "failure" : "system-out");
	s->counts.failures += fails;
}

static void add_suppressed_test(struct suite *s, const struct checked_file *file,
                                const struct suppressed *finding)
{
	struct src_pos pos = finding->diag.pos;
	CLEANUP(sb_release) struct strbuf name = {0};

	add_test_name(&name, &finding->diag);
	begin_test(s, sb_text(&name), path_at_position(s->r, file, pos), complete_position(pos));
	add_reason_element(s, "skipped", finding->reason);
	s->counts.skipped++;
}

/* Adds a test for each requirement that is met, and a skipped one if it is taken on trust. */
static void add_requirement_tests(struct suite *s, const struct checked_file *file,
                                  const struct junit_requirements *requirements)
{
	const struct model *m = file->model;

	for (size_t i = 0; i < requirements->all.len; i++) {
		struct service_requirement r = requirements->all.at[i];
		const char *service = str_text(m->strings, m->services[r.service].name);
		const struct requirement_result *result =
			requirement_result_of(file->results, r.service, r.item);
		struct src_pos pos = requirement_pos(m, r);
		CLEANUP(sb_release) struct strbuf name = {0};

		if (result->status > REQUIREMENT_TRUSTED)
			continue;
		sb_addf(&name, "%s: ", service);
		sb_add_requirement(&name, m, r, REQUIREMENT_AS_SET, NO_PLACE);
		if (file->imported)
			pos = (struct src_pos){0};
		begin_test(s, sb_text(&name), path_at_position(s->r, file, pos), pos);
		if (result->status == REQUIREMENT_MET) {
			sb_add(&s->cases, "/>\n");
			continue;
		}
		add_reason_element(s, "skipped", result->reason);
		s->counts.skipped++;
	}
}

/* ---- suites ---- */

static struct suite begin_suite(struct report *r, const char *path)
{
	const char *slash = strrchr(path, '/'), *dot = strrchr(path, '.');
	bool extension = dot && dot > (slash ? slash + 1 : path);

	return (struct suite){.r = r, .path = path,
	                      .stem = xstrndup(path, extension ? (size_t)(dot - path) : strlen(path))};
}

static void add_counts(struct strbuf *sb, const struct report_counts *c, bool skipped)
{
	sb_addf(sb, " tests=\"%zu\" failures=\"%zu\" errors=\"%zu\"", c->tests, c->failures, c->errors);
	if (skipped)
		sb_addf(sb, " skipped=\"%zu\"", c->skipped);
}

static void end_suite(struct suite *s)
{
	struct strbuf *out = &s->r->state->lines[0];
	struct report_counts *sum = &s->r->state->counts;

	sb_add(out, "  <testsuite");
	sb_add_xml_attribute(out, "name", s->path);
	add_counts(out, &s->counts, true);
	if (!s->r->format->xunit)
		sb_add_xml_attribute(out, "file", s->path);
	sb_add(out, ">\n");
	sb_addn(out, sb_text(&s->cases), s->cases.len);
	sb_add(out, "  </testsuite>\n");
	sum->tests += s->counts.tests;
	sum->failures += s->counts.failures;
	sum->errors += s->counts.errors;
	sum->skipped += s->counts.skipped;
	sb_release(&s->cases);
	free(s->stem);
}

static void add_assumptions_of_suite(struct suite *s, const struct checked_file *file)
{
	CLEANUP(sb_release) struct strbuf lines = {0};

	sb_add_unlisted_assumptions(&lines, file, s->path);
	if (!lines.len)
		return;
	sb_add(&s->cases, "    <system-out>");
	add_text_lines(&s->cases, sb_text(&lines));
	sb_add(&s->cases, "</system-out>\n");
}

static void junit_file(struct report *r, const struct checked_file *file)
{
	struct suite s = begin_suite(r, path_at_position(r, file, (struct src_pos){0}));
	CLEANUP(requirements_release) struct junit_requirements requirements = {.all = {0}};

	collect_requirements(file, &requirements);
	if (file->model) {
		begin_test(&s, "the file loads", s.path, (struct src_pos){.line = 1});
		sb_add(&s.cases, "/>\n");
	}
	add_requirement_tests(&s, file, &requirements);
	DIAG_EACH(d, file->diags)
		add_finding_test(&s, file, &requirements, d);
	for (size_t i = 0; file->suppressed && i < file->suppressed->len; i++)
		add_suppressed_test(&s, file, &file->suppressed->at[i]);
	add_assumptions_of_suite(&s, file);
	end_suite(&s);
}

static void junit_unchecked(struct report *r, const struct unchecked_file *u)
{
	struct suite s = begin_suite(r, path_in_report(r, u->name));

	begin_test(&s, "the file is readable", s.path, (struct src_pos){0});
	add_reason_element(&s, u->why ? "error" : "skipped", u->why ? u->why : WHY_SKIPPED);
	s.counts.errors += u->why != NULL;
	s.counts.skipped += !u->why;
	end_suite(&s);
}

static void junit_end(struct report *r)
{
	CLEANUP(sb_release) struct strbuf head = {0};

	sb_add(&head,
	       "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"faultline check\"");
	add_counts(&head, &r->state->counts, !r->format->xunit);
	fprintf(r->set.out, "%s>\n", sb_text(&head));
	sb_flush(&r->state->lines[0], r->set.out, 0);
	fputs("</testsuites>\n", r->set.out);
}

const struct findings_format junit_findings = {
	.file = junit_file,
	.unchecked = junit_unchecked,
	.end = junit_end,
};

const struct findings_format xunit_findings = {
	.xunit = true,
	.file = junit_file,
	.unchecked = junit_unchecked,
	.end = junit_end,
};

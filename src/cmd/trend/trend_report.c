/*
 * trend_report - how findings and failure tolerances changed over recorded checks, as text, CSV and
 * JSON
 */
#include <langinfo.h>
#include <stdio.h>
#include <string.h>

#include "base/shell_words.h"
#include "base/table.h"
#include "base/timestamp.h"
#include "cmd/trend/trend_report.h"
#include "output/check/tolerances.h"
#include "output/columns.h"
#include "sql/journal/journal.h"
#include "words/document/document.h"
#include "words/document/document_columns.h"

#define MAX_VALUES 50000000u /* limit for the number of tolerances in all checks */
#define ABSENT INT32_MIN /* the check has no such tolerance */
#define COLUMNS 24       /* width of a plot */
#define MISSES_SHOWN 4
#define CHANGES_SHOWN 10 /* changes shown for a check */
#define SHORT_COMMIT 10
#define SERIES_SHOWN 12
#define CHECKS_SHOWN 10 /* the latest ones with changes */

/* a tolerance or a number of findings over all checks */
struct series {
	const char *service, *target, *level;
	int32_t *values; /* [check] value or ABSENT */
};
struct trend {
	struct document form;
	struct arena arena;
	const check_list *checks;
	VEC(struct series) all;
	VEC(const struct series *) shown;
	/* by hash; among a million texts, the chance that two have the same hash is 1 in 10^7 */
	struct table series;   /* index in `all`, by service, target and level */
	struct table findings; /* has a key for each finding */
};

/* ---- edits between two checks ---- */

#define EDITS_SHOWN 3

/* Adds a setting to the set, or a service for an empty text. Returns whether it was new. */
static bool add_known(struct table *known, const char *service, const char *text)
{
	const uint64_t key = hash_text(hash_text(0, service), text);
	const bool is_new = table_first(known, key) == TABLE_END;

	if (is_new)
		table_add(known, key, 0);
	return is_new;
}

/* Lists the services and settings of a check that another one doesn't have. */
static void list_missing(struct document *doc, const struct saved_check *check,
                         const struct saved_check *other, const char *verb, word_list *ret)
{
	CLEANUP(table_release) struct table known = {0};
	const char *whole = ""; /* the last service that is missing as a whole */

	VEC_EACH(s, &other->settings) {
		add_known(&known, s->service, "");
		add_known(&known, s->service, s->text);
	}
	VEC_EACH(s, &check->settings)
		if (add_known(&known, s->service, "")) {
			whole = s->service;
			vec_push(ret, document_text(doc, "edit: %s service {text %s}", verb, whole));
		} else if (strcmp(s->service, whole) != 0 && add_known(&known, s->service, s->text)) {
			vec_push(ret, document_text(doc, "edit of {text %s}: %s {text %s}", s->service, verb,
			                            s->text));
		}
}

/* Appends the first few edits, as texts that belong to the document. */
static void list_recorded_edits(struct document *doc, const struct saved_check *before,
                                const struct saved_check *after, word_list *ret)
{
	CLEANUP(vec_release) word_list all = {0};

	if (before->settings.len && after->settings.len) {
		list_missing(doc, before, after, "removed", &all);
		list_missing(doc, after, before, "added", &all);
	}
	if (!all.len && strcmp(before->file.hash, after->file.hash) != 0)
		vec_push(&all, "edit: the file changed; no details were recorded");
	const size_t shown = document_limit(doc, all.len, EDITS_SHOWN);

	ARRAY_EACH(text, all.at, shown)
		vec_push(ret, *text);
	if (shown < all.len) {
		vec_push(ret, document_text(doc, "and %zu more edits", all.len - shown));
		document_line(doc, LABEL_MORE, "--verbose shows every row");
	}
}

/* ---- collecting values ---- */

static uint64_t series_key(const char *service, const char *target, const char *level)
{
	return hash_text(hash_text(hash_text(0, service), target), level);
}

static struct series *series_for(struct trend *t, const struct saved_tolerance *k)
{
	uint64_t key = series_key(k->service, k->target, k->level);
	uint32_t at = table_find_or_add(&t->series, key, (uint32_t)t->all.len);

	if (at < t->all.len)
		return &t->all.at[at];
	vec_push(&t->all, (struct series){k->service, k->target, k->level,
	                                  arena_alloc(&t->arena, t->checks->len * sizeof(int32_t))});
	for (size_t i = 0; i < t->checks->len; i++)
		t->all.at[at].values[i] = ABSENT;
	return &t->all.at[at];
}

static uint64_t finding_key(size_t check, const struct saved_finding *f)
{
	return hash_text(hash_text(check, f->code), f->service);
}

/* Returns false if there are too many values. */
static bool collect_values(struct trend *t)
{
	for (size_t c = 0; c < t->checks->len; c++) {
		const struct saved_check *check = &t->checks->at[c];

		for (size_t i = 0; i < check->tolerances.len; i++) {
			series_for(t, &check->tolerances.at[i])->values[c] = check->tolerances.at[i].value;
			if (t->all.len * t->checks->len > MAX_VALUES)
				return false;
		}
		for (size_t i = 0; i < check->findings.len; i++)
			table_add(&t->findings, finding_key(c, &check->findings.at[i]), (uint32_t)i);
	}
	return true;
}

/* Whether a check had no errors about survival. Files that don't load are BROKEN. */
enum check_result { SURVIVES, FAILS, BROKEN };
static const struct {
	const char *word;
	enum tone tone;
} result_words[] = {
	[SURVIVES] = {"met", TONE_STRONG},
	[FAILS] = {"missed", TONE_BAD},
	[BROKEN] = {"invalid", TONE_BAD},
};

static bool is_survival_error(const struct saved_finding *f)
{
	return !strcmp(f->severity, "error") &&
	       (!strncmp(f->code, "FL2", 3) || !strcmp(f->code, "FL601"));
}

static enum check_result result_of(const struct saved_check *c)
{
	enum check_result result = SURVIVES;

	VEC_EACH(f, &c->findings)
		if (!strcmp(f->severity, "error") && !strncmp(f->code, "FL0", 3))
			return BROKEN;
		else if (is_survival_error(f))
			result = FAILS;
	return result;
}

/*
 * Returns whether the file could be loaded. If not, the check has no tolerances, and its errors
 * explain it.
 */
static bool is_loaded(const struct trend *t, size_t i)
{
	return t->checks->at[i].tolerances.len > 0;
}

static bool has_changed(const struct trend *t, const struct series *s)
{
	size_t first = 0;

	while (first < t->checks->len && !is_loaded(t, first))
		first++;
	for (size_t i = first; i < t->checks->len; i++)
		if (is_loaded(t, i) && s->values[i] != s->values[first])
			return true;
	return false;
}

/* ---- text: plots ---- */

/* Returns the worst value of a range: the highest for findings, the lowest for tolerances. */
static int32_t worst_of(const int32_t *values, size_t from, size_t to, bool more_is_worse)
{
	int32_t worst = ABSENT;

	for (size_t i = from; i < to; i++)
		if (values[i] != ABSENT && (worst == ABSENT || (values[i] > worst) == more_is_worse))
			worst = values[i];
	return worst;
}

/* Returns one of eight bars: the lowest for 0, the highest for `top`. */
static const char *bar(int32_t value, int32_t top)
{
	static const char *const blocks[] = {"\xe2\x96\x81", "\xe2\x96\x82", "\xe2\x96\x83",
	                                     "\xe2\x96\x84", "\xe2\x96\x85",
	                                     "\xe2\x96\x86", "\xe2\x96\x87", "\xe2\x96\x88"};
	static const char *const plain[] = {"_", ".", ":", "-", "=", "+", "*", "#"};
	int64_t height = value == TOLERATES_ANY ? 7 :
	                 value <= 0             ? 0 :
	                                          1 + (int64_t)(value - 1) * 6 / top;

	if (value == ABSENT)
		return "?";
	if (value < 0)
		return "x";
	if (value == top)
		height = 7;
	return (strcmp(nl_langinfo(CODESET), "UTF-8") ? plain : blocks)[height];
}

static void add_plot(struct strbuf *sb, const int32_t *values, size_t n, bool more_is_worse)
{
	size_t columns = n < COLUMNS ? n : COLUMNS;
	int32_t top = 1;
	for (size_t i = 0; i < n; i++)
		if (values[i] != ABSENT && values[i] != TOLERATES_ANY && values[i] > top)
			top = values[i];

	for (size_t i = 0; i < columns; i++)
		sb_add(sb,
		       bar(worst_of(values, i * n / columns, (i + 1) * n / columns, more_is_worse), top));
}

static void add_value(struct strbuf *sb, int32_t value)
{
	char digits[16];

	sb_add(sb, value == ABSENT ? "absent" : tolerance_text(value, digits));
}

static void add_plot_row(struct trend *t, const char *name, const int32_t *values,
                         bool more_is_worse)
{
	struct document *doc = &t->form;

	document_row(doc);
	document_cell(doc, TONE_PLAIN, "%s", name);
	document_cell(doc, TONE_PLAIN, "%s",
	              TEXT(&doc->arena, add_plot, values, t->checks->len, more_is_worse));
	const size_t n = t->checks->len;
	const int32_t shown[] = {values[0], worst_of(values, 0, n, more_is_worse), values[n - 1]};

	ARRAY_EACH(value, shown, COUNT_OF(shown))
		document_cell(doc, TONE_PLAIN, "%s", TEXT(&doc->arena, add_value, *value));
}

static void add_finding_plots(struct trend *t)
{
	static const char *const names[] = {"errors", "warnings", "notes"};
	int32_t *values = arena_alloc(&t->arena, t->checks->len * sizeof(*values));

	for (size_t k = 0; k < COUNT_OF(names); k++) {
		bool is_shown = !k || t->form.is_verbose;

		VEC_EACH(c, t->checks) {
			const uint64_t counts[] = {c->errors, c->warnings, c->notes};

			values[c - t->checks->at] = (int32_t)MIN(counts[k], (uint64_t)INT32_MAX - 1);
			is_shown |= counts[k] > 0;
		}
		if (is_shown)
			add_plot_row(t, names[k], values, true);
	}
}

/* Reads and data are only news if they differ from the writes of the same service and level. */
static bool is_news(const struct trend *t, const struct series *s)
{
	const uint32_t at = table_first(&t->series, series_key(s->service, "writes", s->level));
	const struct series *writes = at == TABLE_END ? s : &t->all.at[table_value(&t->series, at)];

	if (!has_changed(t, s))
		return false;
	return writes == s ||
	       memcmp(writes->values, s->values, t->checks->len * sizeof(*s->values)) != 0;
}

/* Names and messages are cleaned, because the journal may come from somebody else. */
static const char *name_series(struct document *doc, const struct series *s)
{
	if (!strcmp(s->target, "writes"))
		return document_text(doc, "{text %s} failures that {text %s} survives", s->level,
		                     s->service);
	return document_text(doc, "{text %s} failures that {text %s} survives ({text %s})", s->level,
	                     s->service, s->target);
}

static void add_plots(struct trend *t)
{
	struct document *doc = &t->form;

	VEC_EACH(s, &t->all)
		if (doc->is_verbose || is_news(t, s))
			vec_push(&t->shown, s);
	const size_t n = document_limit(doc, t->shown.len, SERIES_SHOWN);

	document_column(doc, COLUMN_OF_WORDS, "Number of");
	document_column(doc, COLUMN_OF_WORDS, "Trend");
	document_column(doc, COLUMN_OF_AMOUNTS, "First check");
	document_column(doc, COLUMN_OF_AMOUNTS, "Worst");
	document_column(doc, COLUMN_OF_AMOUNTS, "Latest");
	add_finding_plots(t);
	ARRAY_EACH(s, t->shown.at, n)
		add_plot_row(t, name_series(doc, *s), (*s)->values, false);
	document_add_rest(doc, t->shown.len - n, "tolerance", "tolerances");
}

/* ---- text: history ---- */

/* Lists the findings of a check that another one doesn't have. */
static void list_findings(struct trend *t, size_t check, size_t other, const char *what,
                          word_list *ret)
{
	VEC_EACH(f, &t->checks->at[check].findings)
		if (table_first(&t->findings, finding_key(other, f)) == TABLE_END)
			vec_push(ret, document_text(&t->form, "%s: {text %s}[{text %s}] {text %s}", what,
			                            f->severity, f->code, f->message));
}

/* Returns the last earlier check that could load the file, or SIZE_MAX. */
static size_t find_loaded_before(const struct trend *t, size_t i)
{
	while (i-- && !is_loaded(t, i))
		;
	return i;
}

static void list_tolerance_changes(struct trend *t, size_t i, word_list *ret)
{
	struct document *doc = &t->form;
	const size_t before = find_loaded_before(t, i);

	if (before == SIZE_MAX || !is_loaded(t, i))
		return;
	VEC_EACH(s, &t->shown)
		if ((*s)->values[i] != (*s)->values[before])
			vec_push(ret, document_text(doc, "%s: %s, was %s", name_series(doc, *s),
			                            TEXT(&doc->arena, add_value, (*s)->values[i]),
			                            TEXT(&doc->arena, add_value, (*s)->values[before])));
}

/* Edits come before their effects, and are only listed if they have any. */
static void list_changes(struct trend *t, size_t i, word_list *ret)
{
	CLEANUP(vec_release) word_list effects = {0};

	list_findings(t, i, i - 1, "new", &effects);
	if (i)
		list_findings(t, i - 1, i, "gone", &effects);
	list_tolerance_changes(t, i, &effects);
	const size_t before = effects.len && is_loaded(t, i) ? find_loaded_before(t, i) : SIZE_MAX;

	if (!i)
		vec_push(ret, "first check");
	if (before != SIZE_MAX)
		list_recorded_edits(&t->form, &t->checks->at[before], &t->checks->at[i], ret);
	VEC_EACH(text, &effects)
		vec_push(ret, *text);
}

static const char *short_commit(struct document *doc, const struct saved_check *c)
{
	return document_text(doc, "{text %s}",
	                     arena_printf(&doc->arena, "%.*s", SHORT_COMMIT, c->commit));
}

static void add_history_rows(struct document *doc, const struct saved_check *c,
                             const word_list *changes, bool has_commits)
{
	const size_t shown = document_limit(doc, changes->len, CHANGES_SHOWN);
	const enum check_result result = result_of(c);

	for (size_t i = 0; i < shown; i++) {
		document_row(doc);
		document_cell(doc, TONE_PLAIN, "%s", i ? "" : TEXT(&doc->arena, sb_add_timestamp, c->at));
		if (has_commits)
			document_cell(doc, TONE_PLAIN, "%s", i ? "" : short_commit(doc, c));
		document_cell(doc, result_words[result].tone, "%s", i ? "" : result_words[result].word);
		document_cell(doc, TONE_PLAIN, "%s", changes->at[i]);
	}
	document_add_rest(doc, changes->len - shown, "change", "changes");
}

/* Lists the checks with changes, the newest first. */
static void add_history(struct trend *t)
{
	struct document *doc = &t->form;
	size_t left = t->checks->len, shown = 0;
	bool has_commits = false;

	VEC_EACH(c, t->checks)
		has_commits |= *c->commit != '\0';
	if (has_commits)
		document_headings(doc, "Checked", "Commit", "Result");
	else
		document_headings(doc, "Checked", "Result");
	document_column(doc, COLUMN_OF_WORDS, "Changes");
	while (left && (shown < CHECKS_SHOWN || doc->is_verbose)) {
		CLEANUP(vec_release) word_list changes = {0};

		list_changes(t, --left, &changes);
		add_history_rows(doc, &t->checks->at[left], &changes, has_commits);
		shown += changes.len > 0;
	}
	document_add_rest(doc, left, "check", "checks");
}

static void add_trend_headline(struct trend *t)
{
	static const char *const headlines[] = {
		[SURVIVES] = "all survival requirements have been met since %s.",
		[FAILS] = "a 'survive' requirement has not been met since %s.",
		[BROKEN] = "the file has not loaded since %s.",
	};
	struct document *doc = &t->form;
	const struct saved_check *first = t->checks->at, *last = first + t->checks->len - 1;
	const struct saved_check *since = last, *met = NULL;
	const enum check_result result = result_of(last);

	while (since > first && result_of(since - 1) == result)
		since--;
	document_headline(
		doc, result_words[result].word, result_words[result].tone, headlines[result],
		since == first ? "the first check" : TEXT(&doc->arena, sb_add_timestamp, since->at));
	document_line(doc, LABEL_OVERALL, "{count %zu} [check|checks], the latest on %s", t->checks->len,
	              TEXT(&doc->arena, sb_add_timestamp, last->at));
	VEC_EACH(c, t->checks)
		if (result_of(c) == SURVIVES)
			met = c;
	if (met && met != last)
		document_line(doc, LABEL_EARLIER,
		              *met->commit ? "last met on %s, in %s" : "last met on %s%s",
		              TEXT(&doc->arena, sb_add_timestamp, met->at), short_commit(doc, met));
}

static void add_missed_requirements(struct document *doc, const struct saved_check *c)
{
	size_t shown = 0;

	VEC_EACH(f, &c->findings) {
		if (!is_survival_error(f))
			continue;
		if (shown++ == MISSES_SHOWN && !doc->is_verbose) {
			document_line(doc, LABEL_MORE, "--verbose explains the other errors");
			return;
		}
		if (f->requirement && *f->requirement && !strncmp(f->code, "FL2", 3))
			document_line(doc, LABEL_MISSED, "'survive: {text %s}' of {text %s}", f->requirement,
			              f->service);
		document_line(doc, LABEL_WHY, "{text %s}", f->message);
		if (f->reason && *f->reason)
			document_detail(doc, "{text %s}", f->reason);
	}
}

/* If all requirements are met now, says why the last check that missed one did. */
static void add_last_miss(struct document *doc, const check_list *checks)
{
	if (result_of(&checks->at[checks->len - 1]) != SURVIVES)
		return;
	for (size_t i = checks->len; i-- > 0;)
		VEC_EACH(f, &checks->at[i].findings) {
			if (!is_survival_error(f) || !f->reason || !*f->reason)
				continue;
			document_line(doc, LABEL_EARLIER, "{text %s}", f->message);
			document_detail(doc, "{text %s}", f->reason);
			return;
		}
}

static void print_trend(FILE *out, struct trend *t, const char *file, struct text_look look)
{
	if (t->checks->len) {
		add_trend_headline(t);
		add_missed_requirements(&t->form, &t->checks->at[t->checks->len - 1]);
		add_last_miss(&t->form, t->checks);
		add_plots(t);
		document_print_table(out, &t->form, look);
		add_history(t);
	} else {
		document_headline(&t->form, "unknown", TONE_WARNING, "{file %s} has no recorded checks.",
		                  file);
		document_line(&t->form, LABEL_FIRST, "run 'faultline check --record' after each change");
	}
	document_print(out, &t->form, look);
}

/* ---- CSV and JSON ---- */

static bool same_at(const struct saved_check *c, size_t i, size_t k, bool target_too)
{
	const struct saved_tolerance *a = &c->tolerances.at[i], *b = &c->tolerances.at[k];

	return !strcmp(a->service, b->service) && (!target_too || !strcmp(a->target, b->target));
}

/* Writes the tolerances as nested objects. They are sorted, so a new name closes the open ones. */
static void json_tolerances(struct json *j, const struct saved_check *c)
{
	json_open_array(j, "services");
	for (size_t i = 0; i < c->tolerances.len; i++) {
		const struct saved_tolerance *k = &c->tolerances.at[i];
		bool last = i + 1 == c->tolerances.len;

		if (!i || !same_at(c, i - 1, i, false))
			json_add(j, "{name: %s, tolerance: {", k->service);
		if (!i || !same_at(c, i - 1, i, true))
			json_open_object(j, k->target);
		json_tolerance(j, k->level, k->value);
		if (last || !same_at(c, i, i + 1, true))
			json_close(j);
		if (last || !same_at(c, i, i + 1, false)) {
			json_close(j);
			json_close(j);
		}
	}
	json_close(j);
}

static void trend_json(FILE *out, const char *file, const check_list *checks)
{
	struct json j = json_report(out, file);

	json_open_array(&j, "checks");
	VEC_EACH(c, checks) {
		CLEANUP(sb_release) struct strbuf at = {0};

		sb_add_utc(&at, c->at);
		json_add(&j, "{at: %s, commit: ?%s, sha256: %s, survivable: !%d, errors: %jd, "
		         "warnings: %jd, notes: %jd", sb_text(&at), *c->commit ? c->commit : NULL,
		         c->file.hash, result_of(c) == SURVIVES, c->errors, c->warnings, c->notes);
		json_open_array(&j, "findings");
		VEC_EACH(f, &c->findings)
			json_add(&j, "{code: %s, severity: %s, service: ?%s, groups: %jd, message: %s}",
			         f->code, f->severity, *f->service ? f->service : NULL, f->shards, f->message);
		json_close(&j);
		json_tolerances(&j, c);
		json_close(&j);
	}
	json_end(&j);
}

enum {
	COL_AT, COL_COMMIT, COL_SURVIVABLE, COL_ERRORS, COL_WARNINGS, COL_NOTES, COL_SERVICE,
	COL_TARGET, COL_LEVEL, COL_TOLERANCE,
};
static const struct report_column tolerance_columns[] = {
	[COL_AT] = {.key = "at"},
	[COL_COMMIT] = {.key = "commit"},
	[COL_SURVIVABLE] = {.key = "survivable"},
	[COL_ERRORS] = {.key = "errors"},
	[COL_WARNINGS] = {.key = "warnings"},
	[COL_NOTES] = {.key = "notes"},
	[COL_SERVICE] = {.key = "service", .quoted = true},
	[COL_TARGET] = {.key = "target", .quoted = true},
	[COL_LEVEL] = {.key = "level", .quoted = true},
	[COL_TOLERANCE] = {.key = "tolerance"},
};

/* Adds a tolerance of a check. `k` is NULL if the check has none. */
static void add_tolerance(struct rows_out *rows, const struct saved_check *c,
                          const struct saved_tolerance *k)
{
	struct value *row = rows_next(rows);

	sb_add_utc(value_sb(&row[COL_AT]), c->at);
	value_nonempty_text(&row[COL_COMMIT], c->commit);
	value_bool(&row[COL_SURVIVABLE], result_of(c) == SURVIVES);
	value_int(&row[COL_ERRORS], c->errors);
	value_int(&row[COL_WARNINGS], c->warnings);
	value_int(&row[COL_NOTES], c->notes);
	if (!k)
		return;
	value_text(&row[COL_SERVICE], k->service);
	value_text(&row[COL_TARGET], k->target);
	value_text(&row[COL_LEVEL], k->level);
	if (k->value != TOLERATES_ANY)
		value_int(&row[COL_TOLERANCE], k->value);
}

bool trend_print(FILE *out, enum format format, const char *file, const check_list *checks,
                 struct text_look look)
{
	if (format == FORMAT_JSON) {
		trend_json(out, file, checks);
	} else if (format == FORMAT_CSV) {
		struct rows_out rows = rows_csv(out, tolerance_columns, COUNT_OF(tolerance_columns));

		VEC_EACH(c, checks) {
			VEC_EACH(k, &c->tolerances)
				add_tolerance(&rows, c, k);
			if (!c->tolerances.len)
				add_tolerance(&rows, c, NULL);
		}
		rows_done(&rows);
	} else {
		struct trend t = {.form = document_for(NULL, look), .checks = checks};
		bool ok = collect_values(&t);

		if (ok)
			print_trend(out, &t, file, look);
		document_release(&t.form);
		free_all(t.all.at, t.shown.at);
		table_release(&t.series);
		table_release(&t.findings);
		arena_release(&t.arena);
		return ok;
	}
	return true;
}

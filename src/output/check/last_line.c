/* last_line - the verdict of `check`, and what it has counted */
#include "output/check/check_report_p.h"

static size_t count_requirements(const struct report_state *s)
{
	return s->requirements[REQUIREMENT_MET] + s->requirements[REQUIREMENT_IN_DOUBT] +
	       s->requirements[REQUIREMENT_MISSED];
}

bool has_passed(const struct report *r)
{
	return !r->failed && !r->is_incomplete && !r->state->lacks_shards &&
	       !r->state->requirements[REQUIREMENT_IN_DOUBT];
}

static void set_verdict(struct answer_form *a, const struct report *r)
{
	const bool has_fault = r->errors || r->state->requirements[REQUIREMENT_MISSED];

	a->tone = has_passed(r) && !has_fault ? TONE_STRONG : TONE_WARNING;
	if (r->failed) {
		a->verdict = "failed";
		a->tone = TONE_BAD;
	} else if (r->is_incomplete) {
		a->verdict = "incomplete";
	} else if (!has_passed(r)) {
		a->verdict = "can't tell";
	} else {
		a->verdict = has_fault ? "passed anyway" : "passed";
	}
}

/* The counts of the line. The first one is the answer, and the others follow in parentheses. */
typedef VEC(const char *) count_list;

static void add_requirement_counts(struct answer_form *a, const struct report *r, count_list *ret)
{
	static const char *const words[REQUIREMENT_STATUSES] = {"met", "in doubt", "missed"};
	const size_t *of = r->state->requirements, all = count_requirements(r->state);
	int worst = REQUIREMENT_MISSED;

	while (!of[worst])
		worst--;
	if (all == 1)
		vec_push(ret, answer_text(a, "1 requirement is %s", words[worst]));
	else
		vec_push(ret, answer_text(a, "%zu of %zu requirements %s %s", of[worst], all,
		                          of[worst] == 1 ? "is" : "are", words[worst]));
	if (worst == REQUIREMENT_MISSED && of[REQUIREMENT_IN_DOUBT])
		vec_push(ret, answer_text(a, "%zu in doubt", of[REQUIREMENT_IN_DOUBT]));
}

static void add_count(struct answer_form *a, size_t n, const char *one, const char *many,
                      count_list *ret)
{
	if (n)
		vec_push(ret, answer_text(a, "%zu %s", n, n == 1 ? one : many));
}

/* What fails the run comes first. */
static void list_counts(struct answer_form *a, const struct report *r, count_list *ret)
{
	const struct report_state *s = r->state;
	const bool has_requirements = count_requirements(s);
	const bool tells_requirements_first =
		has_requirements && (!r->failed || s->requirements[REQUIREMENT_MISSED]);

	if (s->lacks_shards && !r->failed && s->requirements[REQUIREMENT_MET] == count_requirements(s))
		vec_push(ret, "the input doesn't show everything");
	if (tells_requirements_first) {
		add_requirement_counts(a, r, ret);
		add_count(a, s->other_errors, "other error", "other errors", ret);
	} else {
		if (s->without_requirements == r->files && !r->failed)
			vec_push(ret, "no requirements are set");
		add_count(a, s->printed[SEVERITY_ERROR], "error", "errors", ret);
	}
	add_count(a, s->printed[SEVERITY_WARNING], "warning", "warnings", ret);
	add_count(a, s->printed[SEVERITY_NOTE] - s->unchecked, "note", "notes", ret);
	if (!ret->len)
		vec_push(ret, "no findings");
	if (has_requirements && !tells_requirements_first)
		add_requirement_counts(a, r, ret);
	add_count(a, r->suppressed, "suppressed", "suppressed", ret);
	add_count(a, s->workloads, "workload checked", "workloads checked", ret);
	add_count(a, s->unchecked, "resource not checked", "resources not checked", ret);
	if (r->files > 1)
		add_count(a, r->files, "file checked", "files checked", ret);
	if (s->without_requirements < r->files)
		add_count(a, s->without_requirements, "without requirements", "without requirements", ret);
}

void print_last_line(const struct report *r)
{
	CLEANUP(answer_release) struct answer_form a = {.model = NULL};
	CLEANUP(vec_release) count_list counts = {0};
	CLEANUP(sb_release) struct strbuf line = {0};

	if (r->files) {
		set_verdict(&a, r);
		list_counts(&a, r, &counts);
	} else {
		vec_push(&counts, "no files checked");
	}
	sb_add(&line, counts.at[0]);
	for (size_t i = 1; i < counts.len; i++)
		sb_addf(&line, i == 1 ? " (%s" : ", %s", counts.at[i]);
	if (counts.len > 1)
		sb_addc(&line, ')');
	a.headline = sb_text(&line);
	answer_print(r->set.out, &a, r->set.look);
}

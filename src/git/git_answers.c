/*
 * git_answers - keeps what git has said about revisions
 *
 * A hook reads the same files at several revisions, and many placements include the same ones.
 * Starting git takes far longer than anything else about a small file.
 */
#include <string.h>

#include "git/git.h"

enum { MAX_ANSWER_BYTES = 1 << 18, MAX_KEPT_BYTES = 1 << 26 };

struct git_answer {
	const char *question; /* the repository and the arguments, each with its length */
	bool has_succeeded;
	const char *text; /* the output, or the message of a failure */
	size_t len;
};

static struct {
	VEC(struct git_answer) all;
	struct table index;
	struct arena arena;
	size_t bytes;
} git_answers;

static void sb_add_git_question(struct strbuf *sb, const struct git_repository *r,
                                const char *const *arguments)
{
	sb_addf(sb, "%d %zu:%s", r->set, strlen(r->top), r->top);
	for (; *arguments; arguments++)
		sb_addf(sb, "%zu:%s", strlen(*arguments), *arguments);
}

static const struct git_answer *find_git_answer(const char *question)
{
	TABLE_EACH(at, &git_answers.index, hash_text(0, question)) {
		const struct git_answer *known = &git_answers.all.at[table_value(&git_answers.index, at)];

		if (!strcmp(known->question, question))
			return known;
	}
	return NULL;
}

/* Copies the answer, unless it is large or the room is used up. */
static void keep_git_answer(struct git_answer answer)
{
	if (answer.len > MAX_ANSWER_BYTES || git_answers.bytes > MAX_KEPT_BYTES)
		return;
	git_answers.bytes += strlen(answer.question) + answer.len;
	answer.question = arena_strdup(&git_answers.arena, answer.question);
	answer.text = memcpy(arena_alloc(&git_answers.arena, answer.len + 1), answer.text, answer.len);
	table_add(&git_answers.index, hash_text(0, answer.question), (uint32_t)git_answers.all.len);
	vec_push(&git_answers.all, answer);
}

void git_keep_answer(const struct git_repository *r, const char *const *arguments, const char *text,
                     size_t len)
{
	CLEANUP(sb_release) struct strbuf question = {0};

	sb_add_git_question(&question, r, arguments);
	if (!find_git_answer(sb_text(&question)))
		keep_git_answer((struct git_answer){question.text, true, text, len});
}

bool git_run_once(const struct git_repository *r, const char *const *arguments, struct strbuf *ret,
                  struct strbuf *ret_why)
{
	CLEANUP(sb_release) struct strbuf question = {0}, why = {0};

	sb_add_git_question(&question, r, arguments);
	const struct git_answer *known = find_git_answer(sb_text(&question));

	if (known) {
		sb_addn(known->has_succeeded ? ret : ret_why, known->text, known->len);
		return known->has_succeeded;
	}
	const size_t start = ret->len;

	if (git_run(r, arguments, ret, &why)) {
		keep_git_answer(
			(struct git_answer){question.text, true, sb_text(ret) + start, ret->len - start});
		return true;
	}
	keep_git_answer((struct git_answer){question.text, false, sb_text(&why), why.len});
	sb_add(ret_why, sb_text(&why));
	return false;
}

const char *git_ask_once(const struct git_repository *r, const char *const *arguments,
                         struct arena *a)
{
	CLEANUP(sb_release) struct strbuf out = {0}, why = {0};

	if (!git_run_once(r, arguments, &out, &why))
		return NULL;
	return arena_strndup(a, sb_text(&out), strcspn(sb_text(&out), "\n"));
}

/*
 * comments - finds the comments of a YAML file
 *
 * libyaml drops comments. But its tokens show where they can be: between two of them.
 */
#include "yaml/comments.h"

#include <yaml.h>

#include "base/text.h"
#include "yaml/surrogates_p.h"

/* Goes through a text together with libyaml, which counts characters. */
struct comment_search {
	const char *at, *end, *start; /* start of the line */
	size_t index, line;
	const char *word;
	found_comments *found;
};

static void keep_comment_with_word(struct comment_search *s)
{
	const size_t len = strcspn(s->at, "\r\n");

	if (memmem(s->at, len, s->word, strlen(s->word)))
		vec_push(s->found, (struct found_comment){s->line, s->start, s->at, s->at + len});
}

static const char *find_next_word(const struct comment_search *s)
{
	return memmem(s->at, (size_t)(s->end - s->at), s->word, strlen(s->word));
}

/* Goes to a character. Between two tokens, each '#' starts a comment to the end of its line. */
static void go_to(struct comment_search *s, size_t index, bool between_tokens)
{
	bool in_comment = !between_tokens;
	int32_t cp;

	for (; s->index < index && s->at < s->end; s->index++) {
		bool line_ends = *s->at == '\n' || (*s->at == '\r' && s->at[1] != '\n');

		if (*s->at == '#' && !in_comment) {
			in_comment = true;
			keep_comment_with_word(s);
		}
		s->at += utf8_next(s->at, (size_t)(s->end - s->at), &cp);
		if (line_ends) {
			s->start = s->at;
			s->line++;
			in_comment = !between_tokens;
		}
	}
}

static void find_comments(struct comment_search *s)
{
	const char *next = find_next_word(s);
	yaml_parser_t parser;
	yaml_token_t token;

	if (!next)
		return;
	const size_t len = (size_t)(s->end - s->at);
	CLEANUP(free_pointer) char *masked = surrogates_mask(s->at, len);

	if (!yaml_parser_initialize(&parser))
		out_of_memory(0);
	yaml_parser_set_input_string(&parser, (const unsigned char *)(masked ? masked : s->at), len);
	while (next && yaml_parser_scan(&parser, &token)) {
		bool last = token.type == YAML_STREAM_END_TOKEN;

		go_to(s, last ? SIZE_MAX : token.start_mark.index, true);
		/* a comment after "|" or ">" of a block scalar belongs to the scalar's token */
		if (token.type == YAML_SCALAR_TOKEN && strchr("|>", *s->at)) {
			go_to(s, s->index + strspn(s->at, "|>+-0123456789"), false);
			go_to(s, s->index + utf8_count(s->at, strcspn(s->at, "\r\n")), true);
		}
		go_to(s, token.end_mark.index, false);
		if (next < s->at)
			next = find_next_word(s);
		yaml_token_delete(&token);
	}
	if (parser.error == YAML_MEMORY_ERROR)
		out_of_memory(0);
	yaml_parser_delete(&parser);
}

void comments_find(const struct source *file, const char *word, found_comments *ret)
{
	const char *text = file->text + (source_has_mark(file) ? 3 : 0);
	struct comment_search s = {
		.at = text, .start = text, .end = file->text + file->len, .word = word, .found = ret};

	if (!file->is_export)
		find_comments(&s);
}

/*
 * filtered_output - suspects an output whose command lists only a part of the cluster
 *
 * A filter is a program such as grep, or an argument that `filters` in readers/X.yaml describes.
 * Quotes are ignored, because ssh and kubectl exec take whole pipelines in them.
 */
#include "import/paste/filtered_output_p.h"

#include <fnmatch.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/live_outputs.h"
#include "import/paste/prompts_p.h"
#include "import/text/lines_p.h"

#define LONGEST_COMMAND ((size_t)8 << 10) /* bytes */

/* ---- the command ---- */

static bool ends_with_any(struct slice s, const char *signs)
{
	return s.len && strchr(signs, s.at[s.len - 1]);
}

/* Returns the current line together with those that continue it, and moves to the last one. */
static struct slice take_continued_line(struct text_lines *lines)
{
	struct slice whole = slice_trim(lines->now);

	while (ends_with_any(whole, "\\|") && *whole.at != '|' && lines_next(lines))
		whole = slice_trim(slice_between(whole.at, lines->now.at + lines->now.len));
	return whole;
}

static bool is_command_line(const struct kind *kind, struct slice line)
{
	return slice_find(line, " ") && (is_session_line(line) || names_tool(kind->name, line));
}

/* Returns the last command above an output. One without a prompt is a line of the output. */
static struct slice find_command(const struct kind *kind, struct slice above, struct slice output)
{
	const size_t head = output.len < LONGEST_COMMAND ? output.len : LONGEST_COMMAND;
	struct text_lines lines = lines_of(slice_between(above.at, output.at + head));
	struct slice command = {0};

	while (lines_next(&lines) && lines.now.at <= output.at) {
		const struct slice line = slice_trim(lines.now);

		if (!is_command_line(kind, line) || *line.at == '{' || slice_begins(line, "[{"))
			continue;
		const bool shows_saved = slice_find(line, " cat ") && command.len < LONGEST_COMMAND &&
		                         slice_find(command, " >");
		const bool adds_to_prompt = command.len && !is_session_line(line);
		const struct slice whole = take_continued_line(&lines);

		command = slice_between(shows_saved || adds_to_prompt ? command.at : whole.at,
		                        whole.at + whole.len);
	}
	return command;
}

/* Returns the end of "$(...)" or `...`, whose filters only choose an argument; or NULL. */
static const char *end_of_substitution(struct slice rest)
{
	if (slice_begins(rest, "$("))
		return slice_find(rest, ")");
	return slice_begins(rest, "`") ? slice_find(slice_from(rest, 1), "`") : NULL;
}

/* A pipe is a word, too. */
static void split_command(struct slice command, slice_list *ret)
{
	const char *end = command.at + (command.len < LONGEST_COMMAND ? command.len : LONGEST_COMMAND);

	for (const char *at = command.at; at < end;) {
		const char *begin = at;

		for (; at < end && !strchr(" \t\r\n'\"|;", *at); at++) {
			const char *last = end_of_substitution(slice_between(at, end));

			at = last && at > command.at ? last : at;
		}
		at += at == begin;
		const struct slice word = slice_between(begin, at);

		if (!slice_has_only(word, " \t\r\n'\"\\"))
			vec_push(ret, word);
	}
}

/* ---- patterns ---- */

struct command_words {
	const struct slice *at, *end;
};

/* Only options are compared with their case. */
static bool word_matches(struct slice word, struct slice pattern)
{
	CLEANUP(sb_release) struct strbuf text = {0}, glob = {0};

	for (size_t i = 0; i < word.len; i++)
		sb_addc(&text, *word.at == '-' ? word.at[i] : ascii_lower(word.at[i]));
	sb_addn(&glob, pattern.at, pattern.len);
	return !fnmatch(sb_text(&glob), sb_text(&text), FNM_NOESCAPE);
}

/* Returns how many of the first words match one of the patterns in "--topic *|-t *", or 0. */
static size_t count_matching(struct command_words words, const char *patterns)
{
	struct slice rest = slice_of(patterns ? patterns : ""), pattern, part;

	while (rest.len && slice_cut(&rest, '|', &pattern)) {
		const struct slice *word = words.at;
		bool matches = true;

		while (matches && slice_word(&pattern, &part))
			matches = word < words.end && word_matches(*word++, part);
		if (matches)
			return (size_t)(word - words.at);
	}
	return 0;
}

/* ---- filters ---- */

static size_t count_program_filter(struct command_words words)
{
	static const char filters[] = "grep|[efz]grep|*/grep|rg|head|tail|awk|[gm]awk|sed|findstr|"
								  "select-string|select-object|where-object";
	static const char keeps_rows[] = "sed s[!a-z]*|sed -[Eer] s[!a-z]*|sed 1d|*awk {print*|"
									 "tail -n +[12]|tail -n+[12]|*grep -v ^[#$]|*grep -v warn*";
	size_t n = 0;

	if (!count_matching(words, filters) || count_matching(words, keeps_rows))
		return 0;
	while (words.at + n < words.end && !strchr("|;>", *words.at[n].at))
		n++;
	return n;
}

static bool precedes_program(struct slice word)
{
	return ends_with_any(word, "|$#%>") || slice_is_any(word, "sudo|\xe2\x9d\xaf");
}

/* Returns the words of the first filter. There are none if the command lists everything. */
static struct command_words find_filter(const struct reader *r, const slice_list *all)
{
	static const char of_jq[] = "*select(*|*[[][0-9]*:*]*|*[[]:[0-9]*]*|*limit(*";
	bool follows_jq = false;

	VEC_EACH(word, all) {
		const struct command_words rest = {word, all->at + all->len};
		size_t n = count_matching(rest, kind_text(r, "filters"));

		if (!n && word > all->at && precedes_program(word[-1]))
			n = count_program_filter(rest);
		if (!n && follows_jq)
			n = count_matching(rest, of_jq);
		if (n && !count_matching(rest, kind_text(r, "not_filters")))
			return (struct command_words){word, word + n};
		follows_jq |= slice_is_any(*word, "jq|yq");
	}
	return (struct command_words){0};
}

static void suspect_command(struct reader *r, struct slice command, struct slice where)
{
	static const struct unknown_form filtered = {
		.id = "filter",
		.interpretation = INTERPRET_MORE,
		.text = MSG_OUTPUT_FILTERED,
		.fix = "run the command again without the filter",
	};
	CLEANUP(vec_release) slice_list words = {0};
	CLEANUP(sb_release) struct strbuf text = {0};

	split_command(command, &words);
	const struct command_words filter = find_filter(r, &words);

	for (const struct slice *word = filter.at; word != filter.end; word++) {
		/* a URL can have a password */
		const struct slice path = slice_after(slice_after(*word, "://"), "/");
		const struct slice shown = path.len ? path : slice_after_last(*word, '@');

		sb_addf(&text, "%s%.*s", text.len ? " " : "", SLICE_ARGS(shown));
	}
	if (text.len)
		inv_add_detail(r, inv_add_unknown(r, where, &filtered), slice_of(sb_text(&text)));
}

static void suspect_live_words(struct reader *r, const struct live_outputs *live,
                               struct slice where)
{
	CLEANUP(sb_release) struct strbuf command = {0};

	sb_add(&command, "$");
	ARRAY_EACH(word, live->words, live->nwords)
		sb_addf(&command, " %s", *word);
	suspect_command(r, slice_of(sb_text(&command)), where);
}

void suspect_filtered_output(const struct reader *r, struct slice above, struct slice output,
                             bool has_shards)
{
	struct reader own = *r; /* YAML was read by another one */

	own.source = (uint16_t)(r->inv->work->sources.len - 1);
	const struct read_output *o = &r->inv->work->sources.at[own.source];
	const char *partial = text_of_kind(o->kind->name, "may_be_partial", NULL);

	own.kind = o->kind;
	if (r->topology || (has_own_tables(o->kind) && !has_shards) ||
	    (partial && slice_list_has(slice_of(partial), ' ', o->shape->name)))
		return;
	const struct slice command = find_command(o->kind, above, output);

	if (command.len)
		suspect_command(&own, command, (struct slice){command.at, 0});
	if (r->inv->options.live)
		suspect_live_words(&own, r->inv->options.live, (struct slice){output.at, 0});
}

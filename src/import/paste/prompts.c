/* prompts - recognizes what surrounds an output in a terminal session: prompts and messages */
#include "import/paste/prompts_p.h"

#include <string.h>

#include "base/ascii.h"
#include "import/reader_p.h"
#include "import/text/slice_p.h"

#define MAX_PROMPT_LENGTH 100u /* bytes */

/* ---- prompts ---- */

bool is_word_with_signs(struct slice s, const char *signs)
{
	for (size_t i = 0; i < s.len; i++)
		if (!ascii_is_alnum(s.at[i]) && !strchr(signs, s.at[i]))
			return false;
	return s.len > 0;
}

static bool is_one_word(struct slice s)
{
	return is_word_with_signs(s, "_.:/\\~@()[]=+-");
}

/* Returns whether text before one of "$#%>" is a prompt. */
static bool is_prompt_text(struct slice before, char sign)
{
	struct slice rest = before, first = {0}, word = slice_trim(before);
	bool letters = false, spaced = word.len < before.len;

	if (!before.len)
		return strchr("$%", sign);
	if (!slice_word(&rest, &first))
		return false;
	for (size_t i = 0; i < word.len; i++)
		letters |= ascii_is_letter(word.at[i]) || strchr(":/~", word.at[i]);
	/* "postgres=#", "mysql>", "bash-5.1$" and "/ #", but neither "25%" nor "->" */
	if (letters && is_one_word(word) &&
	    (spaced ? strchr("/~", *word.at) != NULL :
	     word.at[word.len - 1] != '-' && (sign != '%' || slice_find(word, "@"))))
		return true;
	if (slice_find(first, "@") && is_one_word(first))
		return true;
	if (*before.at == '[' && before.at[before.len - 1] == ']')
		return sign != '>';
	if (sign != '>') /* on macOS: "k1:~ ops" */
		return slice_find(first, ":") && is_one_word(first) && is_one_word(slice_trim(rest));
	/* "PS C:\deploy>", "C:\>" and "MySQL db1:33060+ ssl JS >" */
	if (slice_is_any(first, "PS|MySQL") ||
	    (before.len > 2 && before.at[1] == ':' && before.at[2] == '\\'))
		return true;
	/* "MariaDB [(none)]>" and "rs0 [direct: primary] test>" */
	struct slice after = slice_after(rest, "]");
	return is_one_word(first) && slice_begins(rest, " [") && !slice_find(first, "]") && after.at &&
	       (!after.len || is_one_word(slice_trim(after)));
}

/* Recognizes "ana@srv:~/deploy", which some prompts have without a sign at the end. */
static bool is_user_and_path(struct slice word)
{
	struct slice path = slice_after(word, ":");

	return path.len && strchr("~/", *path.at) && slice_find(slice_before(word, ":"), "@") &&
	       is_one_word(word);
}

/* Returns whether a prompt such as "~ main \u276f" begins the line. */
static bool has_arrow(struct slice line)
{
	static const char arrow[] = "\xe2\x9d\xaf";
	struct slice before = slice_before(line, arrow), after = slice_after(line, arrow);

	return after.at && before.len < MAX_PROMPT_LENGTH && (!after.len || *after.at == ' ');
}

/* Returns whether a line begins with a prompt. */
static bool begins_prompt(struct slice line)
{
	static const char *const signs[] = { /* arrows, lambda, check marks */
		"\xe2\x9d\xaf", "\xe2\x9e\x9c", "\xce\xbb ", "\xc2\xbb", "\xe2\x80\xba", "\xe2\x96\xb6",
		"\xe2\x9c\x94", "\xe2\x9c\x97", "\xe2\x9c\x98",
	};
	struct slice rest = line, first;

	if (slice_is(line, "\xce\xbb") ||
	    (slice_word(&rest, &first) && (is_user_and_path(first) || has_arrow(line))))
		return true;
	for (size_t i = 0; line.len && (unsigned char)*line.at >= 0x80 && i < COUNT_OF(signs); i++)
		if (slice_begins(line, signs[i]))
			return true;
	for (size_t i = 0; i < line.len && i < MAX_PROMPT_LENGTH; i++) {
		char c = line.at[i];
		if (c > '>' || (c != '$' && c != '#' && c != '%' && c != '>'))
			continue;
		bool ends = i + 1 == line.len || line.at[i + 1] == ' ';
		bool windows = c == '>' && i > 2 && line.at[1] == ':' && line.at[2] == '\\';
		if ((ends || windows) && is_prompt_text((struct slice){line.at, i}, c))
			return true;
	}
	return false;
}

/* Returns the length of a time at the beginning, such as "10:22:33" or "[12/01 10:22]", or 0. */
static size_t time_length(struct slice line)
{
	struct slice rest = line, word = {0};

	if (slice_begins(line, "[") && slice_find(line, "]"))
		word = slice_between(line.at, slice_find(line, "]") + 1);
	else
		slice_word(&rest, &word);
	return slice_find(word, ":") && slice_has_only(word, "0123456789:.,-/T[] APM") ? word.len : 0;
}

/*
 * Removes what some prompts begin with: the name of a Python environment or a time, such as
 * "(venv) " and "[10:22:33] ", and the lines that connect prompts of two lines.
 */
static struct slice without_decoration(struct slice line)
{
	struct slice rest = line;
	const char *end = slice_begins(line, "(") ? slice_find(line, ") ") : NULL;
	size_t time = time_length(line);

	if (end)
		return without_decoration(slice_trim(slice_between(end + 1, line.at + line.len)));
	if (time)
		return without_decoration(slice_trim(slice_from(line, time)));
	if (slice_begins(line, "+-") && line.len > 3)
		rest = slice_from(line, (line.at[2] == '-' ? 3 : 2));
	return slice_begins(line, "+-") && rest.len && !strchr("-+", *rest.at) ? rest : line;
}

/* Recognizes the first line of a prompt of two lines, such as "+--(ana@srv)-[~]". */
static bool is_upper_prompt(struct slice line)
{
	struct slice rest = without_decoration(line), word;

	return slice_begins(line, "+-") && rest.at != line.at && slice_word(&rest, &word) &&
	       (slice_find(word, ")-[") || slice_find(word, "@"));
}

/* ---- lines ---- */

/*
 * Recognizes a request above its answer, without a prompt: "GET /_cat/shards", "curl -s es1:9200".
 */
static bool is_request(struct slice line)
{
	struct slice rest = line, method, target;

	if (!strchr("#Gc", *line.at) || !slice_word(&rest, &method))
		return false;
	if (slice_is(method, "#") && !slice_word(&rest, &method))
		return false;
	return (slice_is(method, "GET") || slice_is(method, "curl")) && slice_word(&rest, &target) &&
	       strchr("/_-'\"h", *target.at);
}

bool is_session_line(struct slice line)
{
	static const char *const others[] = {
		"```", "~~~", "{code", "{noformat", "<pre>", "</pre>", "Script started on ",
		"Script done on ",
	};

	for (size_t i = 0; strchr("`~{<S", *line.at) && i < COUNT_OF(others); i++)
		if (slice_begins(line, others[i]))
			return true;
	if (is_request(line))
		return true;
	return is_upper_prompt(line) || begins_prompt(without_decoration(line));
}

static bool has_word(struct slice line, struct slice word)
{
	struct slice rest = line;

	for (const char *at; (at = slice_find_part(rest, word));
	     rest = slice_between(at + 1, line.at + line.len)) {
		const char *end = at + word.len;
		bool begins = at == line.at || strchr(" /;&|'\"", at[-1]),
			 ends = end == line.at + line.len || !ascii_is_alnum(*end) ||
		            word.at[word.len - 1] == '/';
		if (begins && ends)
			return true;
	}
	return false;
}

bool names_tool(const char *kind, struct slice line)
{
	const char *tools = text_of_kind(kind, "tools", NULL);
	struct slice rest = slice_of(tools ? tools : ""), tool;

	while (slice_word(&rest, &tool))
		if (has_word(line, tool))
			return true;
	return false;
}

#define LONGEST_MESSAGE ((size_t)4096)

bool is_tool_message(struct slice line)
{
	static const char *const begins[] = {
		"mysql: [Warning]", "mysqldump: [Warning]", "WARNING:", "Warning:", "WARN ", "OpenJDK ",
		"Java HotSpot", "Picked up ", "SLF4J:", "log4j:", "Defaulted container ", "% Total ",
		"Timeout: ",
	};

	for (size_t i = 0; i < COUNT_OF(begins); i++)
		if (*line.at == *begins[i] && slice_begins(line, begins[i]))
			return true;
	/* a line of megabytes may have thousands of places where JSON can begin */
	line.len = line.len < LONGEST_MESSAGE ? line.len : LONGEST_MESSAGE;
	if (slice_begins(line, "{\"level\":\"")) /* such as {"level":"warn","ts":"…","caller":"…"} */
		return slice_find(line, "\"caller\":\"");
	return slice_find(line, " --:--:-- "); /* progress of curl */
}

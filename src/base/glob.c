/*
 * glob - matches paths with patterns
 *
 * Simulates the pattern as a nondeterministic automaton: tracks all positions in the pattern that
 * the path can have reached. So the time is limited for every pattern.
 */
#include "base/glob.h"

#include <ctype.h>
#include <string.h>

#include "base/mem.h"
#include "base/strbuf.h"

/* For each position in the pattern, whether the path can have reached it. */
struct positions {
	bool *now, *next;
	size_t n;
};

/* Whether "**" matches slashes here. It must be a whole part of the path; others are like "*". */
static bool is_deep(const char *glob, size_t at)
{
	size_t stars = strspn(glob + at, "*");

	return stars > 1 && (!at || glob[at - 1] == '/') && strchr("/", glob[at + stars]);
}

/* Returns the length of "**" with its slash. Together they also match nothing. */
static size_t deep_len(const char *glob)
{
	size_t len = strspn(glob, "*");

	return len + (glob[len] == '/');
}

/* ---- sets of characters ---- */

/*
 * Reads "[:alpha:]" within a set, and finds out whether it has the character. Returns its length, 0
 * if this is something else, or SIZE_MAX if there is no such class.
 */
static size_t read_class(const char *at, int c, bool *ret_has)
{
	static const struct { const char *name; int (*has)(int); } classes[] = {
		{"alnum", isalnum}, {"alpha", isalpha}, {"blank", isblank}, {"cntrl", iscntrl},
		{"digit", isdigit}, {"graph", isgraph}, {"lower", islower}, {"print", isprint},
		{"punct", ispunct}, {"space", isspace}, {"upper", isupper}, {"xdigit", isxdigit},
	};
	size_t len = strcspn(at, "]");

	if (len < 3 || at[0] != '[' || at[1] != ':' || at[len - 1] != ':' || !at[len])
		return 0;
	for (size_t i = 0; i < sizeof(classes) / sizeof(*classes); i++)
		if (strlen(classes[i].name) == len - 3 && !memcmp(classes[i].name, at + 2, len - 3)) {
			*ret_has = c < 0x80 && classes[i].has(c); /* above that, locales differ */
			return len + 1;
		}
	return SIZE_MAX;
}

static unsigned char read_character(const char **at)
{
	*at += **at == '\\' && (*at)[1];
	return (unsigned char)*(*at)++;
}

/*
 * Reads a set such as "[!a-z]", and finds out whether it has the character. Returns its length, or
 * 0 if it is not valid; then it is an ordinary bracket.
 */
static size_t read_set(const char *glob, unsigned char c, bool *ret_has)
{
	bool other = glob[1] == '!' || glob[1] == '^', has = false;
	const char *start = glob + 1 + other, *at = start;

	while (*at && (*at != ']' || at == start)) {
		bool in_class = false;
		size_t len = read_class(at, c, &in_class);

		if (len == SIZE_MAX)
			return 0;
		if (len) {
			has |= in_class;
			at += len;
			continue;
		}
		unsigned char from = read_character(&at), to = from;
		if (at[0] == '-' && at[1] && at[1] != ']') {
			at++;
			to = read_character(&at);
		}
		has |= c == from || (c >= from && c <= to);
	}
	*ret_has = has != other;
	return *at ? (size_t)(at + 1 - glob) : 0;
}

/* ---- matching ---- */

/*
 * Returns whether one element of the pattern matches the character. *ret_len is the length of the
 * element.
 */
static bool matches_element(const char *glob, char c, size_t *ret_len)
{
	bool has;

	*ret_len = *glob == '[' ? read_set(glob, (unsigned char)c, &has) : 0;
	if (*ret_len)
		return c != '/' && has;
	*ret_len = 1;
	if (*glob == '?')
		return c != '/';
	if (*glob == '\\' && glob[1]) {
		*ret_len = 2;
		return c == glob[1];
	}
	return *glob == c;
}

/* Adds a position, and those after stars, which also match nothing. */
static void add_position(bool *places, const char *glob, size_t at)
{
	while (!places[at]) {
		places[at] = true;
		if (is_deep(glob, at))
			at += deep_len(glob + at);
		else if (glob[at] == '*')
			at++;
		else
			return;
	}
}

/*
 * Advances from a "**", which can continue. With a slash after it, the rest has to start at the
 * start of a name.
 */
static void step_deep(bool *next, const char *glob, size_t at, char c)
{
	size_t stars = strspn(glob + at, "*");

	next[at] = true;
	if (glob[at + stars] != '/')
		add_position(next, glob, at + stars);
	else if (c == '/')
		add_position(next, glob, at + stars + 1);
}

static void step(struct positions *p, const char *glob, char c)
{
	memset(p->next, 0, p->n);
	for (size_t at = 0; at + 1 < p->n; at++) {
		size_t len;

		if (!p->now[at])
			continue;
		if (is_deep(glob, at))
			step_deep(p->next, glob, at, c);
		else if (glob[at] == '*' && c != '/')
			add_position(p->next, glob, at);
		else if (glob[at] != '*' && matches_element(glob + at, c, &len))
			add_position(p->next, glob, at + len);
	}
	bool *old = p->now;
	p->now = p->next;
	p->next = old;
}

/*
 * Returns whether the pattern has ended, and one of the parent directories of the path as well, or
 * without `only_folders` the path itself.
 */
static bool has_matched(const struct positions *p, const char *path, bool only_folders)
{
	return p->now[p->n - 1] && (*path == '/' || (!*path && !only_folders));
}

static bool run_pattern(const char *glob, size_t len, const char *path, bool only_folders)
{
	struct positions p = {.now = xcalloc(len + 1, 1), .next = xcalloc(len + 1, 1), .n = len + 1};

	add_position(p.now, glob, 0);
	bool matches = has_matched(&p, path, only_folders);
	for (; *path && !matches; path++) {
		step(&p, glob, *path);
		matches = has_matched(&p, path + 1, only_folders);
	}
	free_all(p.now, p.next);
	return matches;
}

bool glob_matches(const char *glob, const char *path)
{
	const bool are_plain_names = !strpbrk(glob, "*?[\\/") && !strchr(path, '/');

	if (are_plain_names)
		return *path && !strcmp(glob, path);
	size_t len = strlen(glob);
	bool only_folders = len && glob[len - 1] == '/';
	CLEANUP(sb_release) struct strbuf pattern = {0};

	while (len && glob[len - 1] == '/')
		len--;
	if (!memchr(glob, '/', len)) /* a name in any directory */
		sb_add(&pattern, "**/");
	if (len && *glob == '/') {
		glob++;
		len--;
	}
	sb_addn(&pattern, glob, len);
	return *path && len && run_pattern(pattern.text, pattern.len, path, only_folders);
}

bool glob_matches_any(const char *const *globs, size_t n, const char *path)
{
	for (size_t i = 0; i < n; i++)
		if (glob_matches(globs[i], path))
			return true;
	return false;
}

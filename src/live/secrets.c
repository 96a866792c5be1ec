/* secrets - hides passwords and tokens in commands that are shown */
#include "live/secrets.h"

#include <string.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/shell_words.h"
#include "base/text.h"

#define INSTEAD "PASSWORD"

/*
 * Options whose names don't say that their value is secret, by program. The mark ':' means that the
 * secret follows a colon in the value, and '?' that the option can have no value.
 */
static const struct program_secrets {
	const char *programs, *options;
	const char *flags; /* short options without a value, which can stand before others in a word */
} program_secrets[] = {
	{"curl", "-u: --user: -U: --proxy-user: -H: --header: --proxy-header: -E: --cert: "
	         "--proxy-cert: -b", "#0123469BGIJLMNORSVZafgijklnpqsv"},
	{"ceph rados", "--key", ""},
	{"etcdctl", "--user:", ""},
	{"mc", "-H: --custom-header:", ""},
	{"mongosh mongo", "-p?", ""},
	{"mysql mariadb mysqlsh mysqladmin mariadb-admin", "-p? --password?",
	 "ABCEGHLNTUVXbcfijknoqrstvw"},
	{"nodetool plink", "-pw", ""},
	{"psql", "--password?", ""},
	{"redis-cli valkey-cli keydb-cli", "-a --pass", ""},
	{"sshpass rabbitmqadmin", "-p", "v"},
	{"vault bao", "-header --header -mfa --mfa -unlock-key", ""},
	/* the options of the program before them have ended */
	{"docker env kubectl nerdctl oc podman sh ssh su sudo", "", ""},
};

/* People also give "USER:PASSWORD" to tools that don't take it, which then fail. */
static const struct program_secrets any_tool = {"", "-u: --user: --username:", ""};

static const struct program_secrets *secrets_of(const char *program)
{
	for (size_t i = 0; i < COUNT_OF(program_secrets); i++)
		if (words_contain(program_secrets[i].programs, path_file_name(program)))
			return &program_secrets[i];
	return NULL;
}

/* Returns the mark of an option with a secret value, ' ' if it has none, or '\0' for others. */
static char mark_of(const struct program_secrets *s, const char *option, size_t len)
{
	for (const char *at = s ? s->options : ""; *at; at += strspn(at, " ")) {
		size_t listed = strcspn(at, " :?");

		if (listed == len && !strncmp(at, option, len))
			return at[listed] ? at[listed] : ' ';
		at += strcspn(at, " ");
	}
	return s && *s->options && s != &any_tool ? mark_of(&any_tool, option, len) : '\0';
}

/* Returns whether an option, a variable or a parameter has a secret value, by its name. */
static bool names_secret(struct arena *a, const char *text, size_t len)
{
	static const char *const signs[] = {
		"pass", "pwd", "secret", "token", "auth", "credential", "apikey", "api-key", "api_key",
		"bearer", "cookie", "jaas",
	};
	static const char *const harmless[] = { /* ends of names such as --authenticationDatabase */
		"file", "path", "dir", "database", "mechanism", "authority", "warning", "type", "method",
		"plugin", "default-auth",
		"anyauth", "askpass", "no-password", "skip-password", "stdin", /* these have no value */
	};
	const char *name = arena_strndup(a, text, len);
	bool is = false;

	for (size_t i = 0; i < COUNT_OF(signs); i++)
		is |= ascii_casestr(name, signs[i]) != NULL;
	for (size_t i = 0; i < COUNT_OF(harmless); i++) {
		size_t end = strlen(harmless[i]);

		is &= len < end || ascii_casecmp(name + len - end, harmless[i]) != 0;
	}
	return is;
}

/* ---- addresses ---- */

/* Returns the '@' that ends the user and the password at `from`, or NULL. */
static const char *end_of_user(const char *from, bool url)
{
	size_t len = strcspn(from, "/?#");
	const char *at = text_find_last_byte(from, '@', len), *colon = memchr(from, ':', len);

	/* a password with a slash, but not an address with a port */
	if (!at && url && colon && colon[1 + strspn(colon + 1, "0123456789")] != from[len])
		at = strrchr(colon, '@');
	return at;
}

void sb_add_masked_address(struct strbuf *sb, const char *word, bool whole, const char *instead)
{
	const char *scheme = strstr(word, "://");
	/* these tools take a user without a colon as the password */
	const bool alone = scheme && (ascii_casestr(word, "redis") || ascii_casestr(word, "valkey") ||
	                              ascii_casestr(word, "nats"));

	if (!scheme && word[strcspn(word, " \t\n'\"")]) {
		sb_add(sb, word);
		return;
	}
	const char *from = scheme ? scheme + 3 : word;
	const char *at = end_of_user(from, scheme),
	           *colon = at ? memchr(from, ':', (size_t)(at - from)) : NULL;

	sb_addn(sb, word, (size_t)(from - word));
	if (at && whole)
		from = at + 1;
	else if (colon || (at && alone)) {
		sb_addn(sb, from, colon ? (size_t)(colon + 1 - from) : 0);
		sb_add(sb, instead);
		from = at;
	}
	if (scheme && strstr(from, "://"))
		sb_add_masked_address(sb, from, whole, instead);
	else
		sb_add(sb, from);
}

const char *address_without_password(struct arena *a, const char *word)
{
	CLEANUP(sb_release) struct strbuf all = {0};
	struct strbuf sb = {0};

	sb_add_masked_address(&all, word, false, INSTEAD);
	const char *at = sb_text(&all);
	size_t query = strcspn(at, "?");

	sb_addn(&sb, at, query);
	for (at += query; *at;) { /* "?user=ana&password=SECRET" */
		size_t name = 1 + strspn(at + 1, NAME_CHARACTERS), end = 1 + strcspn(at + 1, "&#;");
		bool hidden = at[name] == '=' && names_secret(a, at + 1, name - 1);

		sb_addn(&sb, at, hidden ? name + 1 : end);
		sb_add(&sb, hidden ? INSTEAD : "");
		at += end;
	}
	return sb_to_arena(&sb, a);
}

/* ---- words ---- */

/* Hides the rest of a word, from the value of an option with this mark on. */
static const char *hide(struct arena *a, const char *word, size_t from, char mark)
{
	const char *colon = mark == ':' ? strchr(word + from, ':') : NULL;

	if (mark == ':' && !colon)
		return word;
	if (colon && !strncmp(colon, "://", 3) &&
	    words_contain("http https redis rediss valkey valkeys",
	                  arena_strndup(a, word + from, (size_t)(colon - word) - from)))
		return address_without_password(a, word); /* for some tools, -u is a URL */
	return arena_printf(a, "%.*s" INSTEAD, (int)(colon ? colon + 1 - word : (ptrdiff_t)from), word);
}

/*
 * Finds the first option in a word such as -ksu or -psesame that has a secret. Returns the position
 * of its value, which is in the next word if that is the end, or 0.
 */
static size_t find_short_option(const struct program_secrets *s, const char *word, char *ret_mark)
{
	size_t i = 1;

	if (!s || *word != '-' || word[1] == '-' || !word[1])
		return 0;
	while (word[i + 1] && strchr(s->flags, word[i]))
		i++;
	*ret_mark = mark_of(s, (char[]){'-', word[i], '\0'}, 2);
	return *ret_mark ? i + 1 : 0;
}

/* Returns the mark of the option before a word that has its value, or '\0'. */
static char mark_before(struct arena *a, const struct program_secrets *s, const char *before,
                        const char *word)
{
	if (!before || *before != '-' || strchr(before, '='))
		return '\0';
	char mark = mark_of(s, before, strlen(before)), of_short = '\0';
	size_t value = mark ? 0 : find_short_option(s, before, &of_short);

	if (value && before[value]) /* -psesame has its value */
		return '\0';
	if (value)
		mark = of_short;
	if (*word == '-' && mark == '?')
		return '\0';
	return mark || !names_secret(a, before, strlen(before)) ? mark : ' ';
}

/* Handles the words in a word, such as "host=c1 password=SECRET" or a command for another shell. */
static const char *phrase_without_secrets(struct arena *a, const char *word)
{
	CLEANUP(vec_release) word_list words = {0}, shown = {0};
	CLEANUP(sb_release) struct strbuf line = {0};
	const char *why;
	bool same = true;

	if (!shell_split_words(word, a, &words, &why))
		return names_secret(a, word, strlen(word)) ? INSTEAD : word;
	sb_add_without_secrets(a, NULL, words.at, words.len, &shown);
	for (size_t i = 0; i < words.len; i++)
		same &= !strcmp(words.at[i], shown.at[i]);
	if (same)
		return word;
	vec_push(&shown, NULL);
	sb_add_shell_words(&line, shown.at);
	return arena_strdup(a, sb_text(&line));
}

static const char *without_secret(struct arena *a, const char *program, const char *before,
                                  const char *word)
{
	const struct program_secrets *listed = program ? secrets_of(program) : NULL,
	                             *s = listed ? listed : &any_tool;
	char mark = mark_before(a, s, before, word);
	size_t name = strspn(word, NAME_CHARACTERS);

	if (mark)
		return hide(a, word, 0, mark);
	if (name && word[name] == '=') { /* --password=SECRET or REDISCLI_AUTH=SECRET */
		mark = mark_of(s, word, name);
		if (mark || names_secret(a, word, name))
			return hide(a, word, name + 1, mark);
		return arena_printf(a, "%.*s%s", (int)name + 1, word,
		                    without_secret(a, program, NULL, word + name + 1));
	}
	size_t value = find_short_option(s, word, &mark);

	if (value && word[value])
		return hide(a, word, value, mark);
	if (word[strcspn(word, " \t\n")])
		return phrase_without_secrets(a, word);
	return address_without_password(a, word);
}

void sb_add_without_secrets(struct arena *a, const char *program, const char *const *words,
                            size_t n, word_list *ret)
{
	const char *now = program;

	for (size_t i = 0; i < n; i++) {
		vec_push(ret, without_secret(a, now, i ? words[i - 1] : NULL, words[i]));
		now = !program && secrets_of(words[i]) ? words[i] : now;
	}
}

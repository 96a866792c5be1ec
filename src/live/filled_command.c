/* filled_command - makes the words of a command from its form and from what the user gave */
#include "live/filled_command.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/shell_words.h"
#include "live/secrets.h"

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DEFAULT_HOST "localhost"

const struct capital_word capital_words[CAPITAL_WORDS] = {
	{"KEYSPACE", false}, {"ALIAS", false},   {"DB", false},   {"NAME", false},
	{"USER", false},     {"PASSWORD", true}, {"TOKEN", true},
};

/* ---- addresses ---- */

/* Removes a scheme such as "https://" from the end of a text, and returns it. */
static const char *cut_scheme(struct strbuf *sb, struct arena *a)
{
	size_t start = sb->len - strlen("://");

	while (start && ascii_is_letter(sb->text[start - 1]))
		start--;
	const char *scheme = arena_strdup(a, sb->text + start);
	sb->len = start;
	sb->text[start] = '\0';
	return scheme;
}

/*
 * Adds addresses in place of HOST, with the port that follows in the command unless they have their
 * own. `text` is what follows, and `whole` is set if HOST is a word of its own, whose port is added
 * elsewhere. Only a URL gets the user, the password and the path. Returns the rest of the text.
 */
static const char *add_addresses(struct connection_arguments *f, struct strbuf *sb,
                                 const struct server *from, const char *text, bool whole)
{
	const char *server = from->address ? from->address : DEFAULT_HOST;
	size_t digits = *text == ':' ? strspn(text + 1, "0123456789") : 0;
	const char *port = digits ? arena_strndup(&f->arena, text + 1, digits) : NULL;
	bool url = sb->len > 3 && !strcmp(sb_text(sb) + sb->len - 3, "://");
	const char *scheme = url ? cut_scheme(sb, &f->arena) : ""; /* an address can have another */

	for (bool first = true; *server; first = false) {
		size_t len = strcspn(server, ",");
		struct address a = address_read(&f->arena, arena_strndup(&f->arena, server, len));

		sb_add(sb, first ? "" : ",");
		if (url || from->use.keeps_scheme)
			sb_add(sb, a.scheme ? a.scheme : scheme);
		sb_add(sb, url && a.user ? a.user : "");
		f->user_used |= url;
		sb_add_host(sb, a.host, !whole);
		if (!whole && (a.port || (port && !(url && a.scheme))))
			sb_addf(sb, ":%s", a.port ? a.port : port);
		sb_add(sb, url && a.path ? a.path : "");
		server += len + (server[len] == ',');
	}
	return text + (digits ? digits + 1 : 0);
}

/* ---- filling in words ---- */

static const char *value_of(struct connection_arguments *f, const char *name, size_t len,
                            bool shown)
{
	for (size_t i = 0; i < COUNT_OF(capital_words); i++) {
		if (strlen(capital_words[i].name) != len || strncmp(capital_words[i].name, name, len) != 0)
			continue;
		f->values[i].used = true;
		if (!f->values[i].text)
			f->missing = f->missing ? f->missing : capital_words[i].name;
		return capital_words[i].secret && shown ? capital_words[i].name : f->values[i].text;
	}
	return NULL;
}

/* Returns a word of a command with its capital_words replaced. `shown`: without secrets. */
static const char *filled(struct connection_arguments *f, const char *word,
                          const struct server *server, bool shown)
{
	struct strbuf sb = {0};

	while (*word) {
		/* GET-MASTER-ADDR-BY-NAME and MEMBER_HOST have no placeholder */
		size_t len = strspn(word, CAPITALS) ? strspn(word, CAPITALS "_-") : 0;
		const char *value = len ? value_of(f, word, len, shown) : NULL;

		if (len == strlen(HOST) && !strncmp(word, HOST, len)) {
			word = add_addresses(f, &sb, server, word + len, !sb.len && !word[len]);
			f->address_used = true;
			continue;
		}
		if (value)
			sb_add(&sb, value);
		else
			sb_addn(&sb, word, len ? len : 1);
		word += len ? len : 1;
	}
	const char *text = sb_to_arena(&sb, &f->arena);
	return shown ? address_without_password(&f->arena, text) : text;
}

/* Adds words of a command. The port of an address that was a whole word gets its own option. */
static void add_filled(struct connection_arguments *f, const word_list *from, size_t first,
                       size_t end, const struct server *server, bool shown, word_list *ret)
{
	for (size_t i = first; i < end; i++) {
		const char *port = server->address && !strcmp(from->at[i], HOST) ?
		                       address_read(&f->arena, server->address).port :
		                       NULL;

		vec_push(ret, filled(f, from->at[i], server, shown));
		if (!port)
			continue;
		bool given = i + 1 < end && !ascii_casecmp(from->at[i + 1], "-p");

		vec_push(ret, given ? from->at[i + 1] : f->system.port ? f->system.port : "-p");
		vec_push(ret, port);
		i += given ? 2 : 0;
	}
}

/* ---- commands ---- */

/* Returns the length of the system's name in that of a program: rabbitmqctl, rabbitmq-queues. */
static size_t family_length(const char *program)
{
	size_t len = strcspn(program, "- ");

	return len > 3 && !memcmp(program + len - 3, "ctl", 3) ? len - 3 : len;
}

bool filled_command_same_family(const char *a, const char *b)
{
	a = path_file_name(a);
	b = path_file_name(b);
	size_t len = family_length(a);

	return family_length(b) == len && !strncmp(a, b, len);
}

const struct server no_server = {0};

bool filled_command_takes_address(const struct command_form *form)
{
	return form->address || strstr(form->line, HOST);
}

/* Adds words that the user gave. */
static void add_given(struct connection_arguments *f, const char *const *given, size_t n,
                      bool shown, word_list *ret)
{
	if (shown) {
		sb_add_without_secrets(&f->arena, f->tool, given, n, ret);
		return;
	}
	vec_append(ret, given, n);
}

/*
 * Returns the server as a command gets it. A second system, such as Patroni's etcd, has its own
 * port, and perhaps its own address in a variable.
 */
static struct server server_for(struct connection_arguments *f, const struct command_form *form,
                                const struct server *server)
{
	if (!server->address || !filled_command_takes_address(form))
		return no_server;
	if (!form->address || filled_command_same_family(f->system.all.at->line, form->line)) {
		f->whole_address_used = true;
		return *server;
	}
	if (f->system.variable && getenv(f->system.variable))
		return no_server;
	return (struct server){.address = address_read(&f->arena, server->address).host};
}

/* Adds the option that takes the address of a server, if the form has one. */
static void add_address_option(struct connection_arguments *f, const struct command_form *form,
                               const struct server *server, bool shown, word_list *ret)
{
	CLEANUP(vec_release) word_list address = {0};
	const char *why;

	if (!form->address || !server->address)
		return;
	if (server->use.url) {
		add_given(f, &server->use.url, 1, shown, ret);
		f->address_used = f->user_used = true;
	} else if (shell_split_words(form->address, &f->arena, &address, &why)) {
		add_filled(f, &address, 0, address.len, server, shown, ret);
	}
}

/* Adds the options that stand for the scheme and the path of an address. */
static void add_scheme_options(struct connection_arguments *f, const struct address_use *use,
                               bool shown, word_list *ret)
{
	const char *why;

	if (use->options)
		shell_split_words(use->options, &f->arena, ret, &why);
	if (use->path)
		add_given(f, &use->path, 1, shown, ret);
}

/* ---- the user's options ---- */

/* Returns whether a word is one of the options in a list, as "-h", "-hVALUE" or "--host=VALUE". */
static bool is_option_of(struct arena *a, const char *word, const char *list)
{
	if (*word != '-')
		return false;
	if (words_contain(list, arena_strndup(a, word, strcspn(word, "="))))
		return true;
	return word[1] != '-' && words_contain(list, arena_strndup(a, word, strnlen(word, 2)));
}

bool filled_command_has_option(struct connection_arguments *f, const char *list)
{
	VEC_EACH(option, &f->options)
		if (is_option_of(&f->arena, *option, list))
			return true;
	return false;
}

/* Returns whether the user gave one of our options, too, under any of its names. */
static bool is_set_by_user(struct connection_arguments *f, const char *option)
{
	for (const char *at = f->system.options; at && *at; at += strspn(at, ", ")) {
		const char *names = arena_strndup(&f->arena, at, strcspn(at, ","));

		if (is_option_of(&f->arena, option, names) && filled_command_has_option(f, names))
			return true;
		at += strlen(names);
	}
	return false;
}

/* Returns whether the value of an option has a part of an address that the user named. */
static bool is_from_address(struct connection_arguments *f, const char *value,
                            const struct server *server)
{
	if (!server->address)
		return false;
	const struct address a = address_read(&f->arena, server->address);
	const char *equals = strchr(value, '=');

	if (*value == '-' && equals)
		value = equals + 1;
	if (a.port && !strcmp(value, a.port))
		return true;
	if (a.path && strstr(value, a.path))
		return true;
	return !strcmp(address_read(&f->arena, value).host, a.host);
}

/* Most tools take the last of two options, so ours are removed from `first` on. All have values. */
static void yield_to_user(struct connection_arguments *f, const struct server *server, size_t first,
                          word_list *words)
{
	size_t kept = first;

	for (size_t i = first; i < words->len; i++) {
		const char *option = words->at[i];

		if (!is_set_by_user(f, option)) {
			words->at[kept++] = option;
			continue;
		}
		if (!strchr(option, '=') && i + 1 < words->len)
			i++;
		if (is_from_address(f, words->at[i], server))
			f->conflict = arena_strndup(&f->arena, option, strcspn(option, "="));
	}
	words->len = kept;
}

static bool needs_local_port(struct connection_arguments *f, const struct server *server)
{
	if (!f->system.local_port || !server->address)
		return false;
	const struct address a = address_read(&f->arena, server->address);

	return !ascii_casecmp(a.host, DEFAULT_HOST) &&
	       (a.port || filled_command_has_option(f, f->system.port));
}

/* ---- whole commands ---- */

const char *const *filled_command_words(struct connection_arguments *f,
                                        const struct command_form *form, const char *program,
                                        const struct server *given, bool shown)
{
	const struct server server = server_for(f, form, given);
	struct arena *a = &f->arena;
	CLEANUP(vec_release) word_list line = {0}, before = {0}, words = {0};
	const char *why;

	shell_split_words(form->line, a, &line, &why);
	shell_split_words(arena_strndup(a, form->line, form->options_at), a, &before, &why);
	size_t options_at = form->options_at ? before.len : 1;

	vec_push(&words, program);
	add_filled(f, &line, 1, options_at, &server, shown, &words);
	const bool gets_options = filled_command_same_family(f->tool, *line.at);

	if (gets_options) {
		add_given(f, f->options.at, f->options.len, shown, &words);
		f->options_used |= f->options.len > 0;
	}
	const size_t own_options = words.len;

	if (needs_local_port(f, &server))
		vec_push(&words, f->system.local_port);
	add_address_option(f, form, &server, shown, &words);
	if (!server.use.path)
		add_scheme_options(f, &server.use, shown, &words);
	add_filled(f, &line, options_at, line.len, &server, shown, &words);
	if (server.use.path) /* it overrides an option of the line */
		add_scheme_options(f, &server.use, shown, &words);
	if (gets_options)
		yield_to_user(f, &server, own_options, &words);
	vec_push(&words, NULL);
	return via_words(&f->via, &words, shown, a);
}

const char *filled_command_output_name(struct connection_arguments *f, const char *file,
                                       const struct server *server)
{
	return filled(f, file, &(struct server){.address = server->name}, false);
}

/* connection - fills in the commands that print the exports of a running cluster */
#include "cli/live/connection_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/text.h"
#include "cli/command_p.h"
#include "cli/error_messages_p.h"
#include "cli/live/import_poller_p.h"
#include "cli/live/secrets_p.h"
#include "cli/options_p.h"
#include "cli/shell_p.h"
#include "cli/text_output_p.h"
#include "exports/exports.h"

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define HOST "HOST"
#define NOT_IN_ADDRESS " \t\n'\"\\;`$()<>|&"
#define DEFAULT_HOST "localhost"

/* Words in capitals that are replaced by WORD=VALUE. An address replaces HOST. */
static const struct capital_word { const char *name; bool secret; } capital_words[] = {
	{"KEYSPACE", false}, {"ALIAS", false}, {"DB", false}, {"NAME", false}, {"USER", false},
	{"PASSWORD", true}, {"TOKEN", true},
};

struct given_value { const char *text; bool used; };

struct server { const char *address, *name; }; /* the name has neither user nor password */

struct filling {
	const struct connection_request *request;
	struct connection *c;
	struct export_commands system;
	struct given_value values[COUNT_OF(capital_words)];
	VEC(struct server) servers;
	bool address_used;
	bool user_used;       /* an address is a part of a URL, which can have a user */
	word_list via, via_shown;
	bool quotes;          /* `via` passes its arguments to a shell */
	const char *tool;     /* the program that gets the options */
	bool options_used;
	const char *missing;  /* the first placeholder without a value */
};

/* ---- addresses ---- */

struct address { const char *scheme, *user, *host, *port; }; /* NULL: not given */

/* Splits "https://ana@es1:9200/", "b1", "[::1]:9092" or "::1". */
static struct address read_address(struct arena *a, const char *text)
{
	const char *scheme = strstr(text, "://");
	struct address ret = {0};

	if (scheme) {
		ret.scheme = arena_strndup(a, text, (size_t)(scheme + 3 - text));
		text = scheme + 3;
	}
	const char *at = find_last_byte(text, '@', strcspn(text, "/"));

	if (at) {
		ret.user = arena_strndup(a, text, (size_t)(at + 1 - text));
		text = at + 1;
	}
	size_t len = strcspn(text, "/");
	const char *colon = find_last_byte(text, ':', len), *bracket = find_last_byte(text, ']', len);
	/* an IPv6 address without brackets has no port */
	if (colon && (bracket ? colon < bracket : memchr(text, ':', len) != colon))
		colon = NULL;
	ret.port = colon ? arena_strndup(a, colon + 1, len - (size_t)(colon + 1 - text)) : NULL;
	ret.host = arena_strndup(a, text, colon ? (size_t)(colon - text) : len);
	return ret;
}

/* Adds the host. An IPv6 address gets brackets if a port can follow, and none otherwise. */
static void add_host(struct strbuf *sb, const char *host, bool brackets)
{
	bool numbers = strchr(host, ':');

	if (numbers && brackets && *host != '[')
		sb_addf(sb, "[%s]", host);
	else if (numbers && !brackets && *host == '[')
		sb_addn(sb, host + 1, strcspn(host + 1, "]"));
	else
		sb_add(sb, host);
}

/* Removes a scheme such as "https://" from the end of a text, and returns it. */
static const char *cut_scheme(struct strbuf *sb, struct arena *a)
{
	size_t start = sb->len - strlen("://");

	while (start && is_letter(sb->text[start - 1]))
		start--;
	const char *scheme = arena_strdup(a, sb->text + start);
	sb->len = start;
	sb->text[start] = '\0';
	return scheme;
}

/*
 * Adds addresses in place of HOST, with the port that follows in the command unless they have their
 * own. `text` is what follows, and `whole` is set if HOST is a word of its own, whose port is added
 * elsewhere. Only a URL gets the user and the password. Returns the rest of the text.
 */
static const char *add_addresses(struct filling *f, struct strbuf *sb, const char *server,
                                 const char *text, bool whole)
{
	size_t digits = *text == ':' ? strspn(text + 1, "0123456789") : 0;
	const char *port = digits ? arena_strndup(&f->c->arena, text + 1, digits) : NULL;
	bool url = sb->len > 3 && !strcmp(sb_text(sb) + sb->len - 3, "://");
	bool is_name = sb->len && sb->text[sb->len - 1] == '\''; /* of the server, in a query */
	const char *scheme = url ? cut_scheme(sb, &f->c->arena) : ""; /* an address can have another */

	for (bool first = true; *server; first = false) {
		size_t len = strcspn(server, ",");
		struct address a = read_address(&f->c->arena, arena_strndup(&f->c->arena, server, len));

		sb_add(sb, first ? "" : ",");
		if (!whole && !is_name)
			sb_add(sb, a.scheme ? a.scheme : scheme);
		sb_add(sb, url && a.user ? a.user : "");
		f->user_used |= url;
		add_host(sb, a.host, !whole);
		if (!whole && (a.port || (port && !a.scheme)))
			sb_addf(sb, ":%s", a.port ? a.port : port);
		server += len + (server[len] == ',');
	}
	return text + (digits ? digits + 1 : 0);
}

/* ---- filling in words ---- */

static const char *value_of(struct filling *f, const char *name, size_t len, bool shown)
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
static const char *filled(struct filling *f, const char *word, const char *server, bool shown)
{
	struct strbuf sb = {0};

	while (*word) {
		size_t len = strspn(word, CAPITALS);
		const char *value = len ? value_of(f, word, len, shown) : NULL;

		if (len == strlen(HOST) && !strncmp(word, HOST, len)) {
			word = add_addresses(f, &sb, server ? server : DEFAULT_HOST, word + len,
			                     !sb.len && !word[len]);
			f->address_used = true;
			continue;
		}
		if (value)
			sb_add(&sb, value);
		else
			sb_addn(&sb, word, len ? len : 1);
		word += len ? len : 1;
	}
	const char *text = sb_to_arena(&sb, &f->c->arena);
	return shown ? address_without_password(&f->c->arena, text) : text;
}

/* Adds words of a command. The port of an address that was a whole word gets its own option. */
static void add_filled(struct filling *f, const word_list *from, size_t first, size_t end,
                       const char *server, bool shown, word_list *ret)
{
	for (size_t i = first; i < end; i++) {
		const char *port = server && !strcmp(from->at[i], HOST) ?
		                       read_address(&f->c->arena, server).port : NULL;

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

/* Returns whether two programs belong to one system, such as kafka-topics.sh and kafka-acls.sh. */
static bool same_family(const char *a, const char *b)
{
	a = path_file_name(a);
	b = path_file_name(b);
	size_t len = family_length(a);

	return family_length(b) == len && !strncmp(a, b, len);
}

/* A command of the system, which can have several forms. */
struct command_form {
	const char *line, *address;
	bool reads_parts;  /* see export_command.list_parts */
	size_t options_at; /* where more options belong in the line, or 0 for behind the program */
};

/* Returns the words of --via, and then those of a command, which end with NULL. */
static const char *const *words_with_via(struct filling *f, const word_list *via,
                                         const word_list *command)
{
	struct arena *a = &f->c->arena;
	CLEANUP(vec_release) word_list all = {0};

	for (size_t i = 0; i < via->len; i++)
		vec_push(&all, via->at[i]);
	if (f->quotes) {
		CLEANUP(sb_release) struct strbuf quoted = {0};

		sb_add_shell_words(&quoted, command->at);
		vec_push(&all, arena_strdup(a, sb_text(&quoted)));
		vec_push(&all, NULL);
	} else {
		for (size_t i = 0; i < command->len; i++)
			vec_push(&all, command->at[i]);
	}
	return arena_copy(a, all.at, all.len * sizeof(*all.at));
}

/* Returns the words that run a form, followed by NULL. `shown`: without secrets. */
static const char *const *make_words(struct filling *f, const struct command_form *form,
                                     const char *program, const char *server, bool shown)
{
	const struct connection_request *q = f->request;
	struct arena *a = &f->c->arena;
	CLEANUP(vec_release) word_list line = {0}, before = {0}, address = {0}, words = {0};
	const char *why;

	split_words(form->line, a, &line, &why);
	split_words(arena_strndup(a, form->line, form->options_at), a, &before, &why);
	size_t options_at = form->options_at ? before.len : 1;
	/* a second system has its own address in a variable, such as Patroni's etcd */
	bool keeps_variable = f->system.variable && getenv(f->system.variable) &&
	                      !same_family(f->system.all.at->line, *line.at);

	vec_push(&words, program);
	add_filled(f, &line, 1, options_at, server, shown, &words);
	if (same_family(f->tool, *line.at)) {
		if (shown)
			add_without_secrets(a, f->tool, q->options, q->noptions, &words);
		else
			for (size_t i = 0; i < q->noptions; i++)
				vec_push(&words, q->options[i]);
		f->options_used |= q->noptions > 0;
	}
	if (form->address && server && !keeps_variable && split_words(form->address, a, &address, &why))
		add_filled(f, &address, 0, address.len, server, shown, &words);
	add_filled(f, &line, options_at, line.len, server, shown, &words);
	vec_push(&words, NULL);
	return words_with_via(f, shown ? &f->via_shown : &f->via, &words);
}

/* Returns the name of an output. The address in it has no scheme, because of the slashes. */
static const char *output_name_for(struct filling *f, const char *file, const char *server)
{
	const char *scheme = server ? strstr(server, "://") : NULL;

	return filled(f, file, scheme ? scheme + 3 : server, false);
}

static const char *program_of_form(struct filling *f, const struct command_form *form)
{
	return arena_strndup(&f->c->arena, form->line, strcspn(form->line, " "));
}

/* Returns whether the user's options choose a part of the cluster, as in "-p shop". */
static bool has_part_option(const struct filling *f, const struct export_command *e)
{
	for (size_t i = 0; i < f->request->noptions; i++) {
		const char *option = f->request->options[i];

		if (is_listed(e->part_options, arena_strndup(&f->c->arena, option, strcspn(option, "="))))
			return true;
	}
	return false;
}

static const struct polled_parts *make_parts(struct filling *f, const struct export_command *e,
                                             const char *program)
{
	const struct command_form list = {.line = e->list_parts}, read = {.line = e->read_part};
	struct strbuf shown = {0};

	sb_add_shell_words(&shown, make_words(f, &list, program, NULL, true));
	sb_add(&shown, ", and for each name: ");
	sb_add_shell_words(&shown, make_words(f, &read, program, NULL, true));
	const struct polled_parts parts = {
		.list = make_words(f, &list, program, NULL, false),
		.read = make_words(f, &read, program, NULL, false),
		.shown = sb_to_arena(&shown, &f->c->arena),
	};

	return arena_copy(&f->c->arena, &parts, sizeof(parts));
}

typedef VEC(struct polled_variant) variant_list;

/*
 * Adds a variant for each name of the program of a form. If the form lacks a value, adds none, and
 * sets `f->missing`. `way`: see struct polled_variant.
 */
static void add_variants(struct filling *f, const struct export_command *e,
                         const struct command_form *form, unsigned way, const struct server *server,
                         variant_list *ret)
{
	struct arena *a = &f->c->arena;
	CLEANUP(vec_release) word_list programs = {0};
	const struct command_form page = {.line = way ? NULL : e->read_page};
	size_t before = ret->len;
	bool options_used = f->options_used;
	const char *why;

	f->missing = NULL;
	vec_push(&programs, program_of_form(f, form));
	split_words(export_command_programs(&f->system, *programs.at), a, &programs, &why);
	for (size_t i = 0; i < programs.len; i++) {
		const char *program = programs.at[i];
		CLEANUP(sb_release) struct strbuf shown = {0};

		sb_add_shell_words(&shown, make_words(f, form, program, server->address, true));
		sb_add(&shown, e->messages ? " 2>&1" : "");
		vec_push(ret, (struct polled_variant){
			.words = make_words(f, form, program, server->address, false),
			.program = program, .server = server->name, .way = way,
			.shown = arena_strdup(a, sb_text(&shown)),
			.parts = form->reads_parts ? make_parts(f, e, program) : NULL,
			.page = page.line ? make_words(f, &page, program, server->address, false) : NULL,
		});
	}
	if (f->missing) {
		ret->len = before;
		f->options_used = options_used;
	}
}

/* Returns whether the user gave options, and a form of the command runs the tool that gets them. */
static bool gets_tool_options(const struct filling *f, const struct export_command *e)
{
	if (!f->request->noptions)
		return false;
	return same_family(f->tool, e->line) || (e->instead && same_family(f->tool, e->instead));
}

/* Returns the form `instead`. If it begins like the first one, it takes an address in that way. */
static struct command_form second_form(const struct filling *f, const struct export_command *e)
{
	struct command_form form = {
		.line = e->instead, .reads_parts = e->list_parts && !has_part_option(f, e),
	};

	if (e->instead && !strncmp(e->line, e->instead, e->options_at + 1)) {
		form.address = e->address;
		form.options_at = e->options_at;
	}
	return form;
}

static bool takes_address(const struct command_form *form)
{
	return form->address || strstr(form->line, HOST);
}

static enum failure_rule failure_rule_of(const struct export_command *e)
{
	if (e->messages)
		return FAILS_IF_MEMBER_IS_DOWN;
	if (e->optional)
		return FAILS_IF_NOT_AVAILABLE;
	return strstr(e->file, HOST) ? FAILS_IF_SERVER_IS_DOWN : MUST_WORK;
}

/*
 * Adds a command with its variants: each server with each form and each name of the program. Leaves
 * out forms that lack a value. Returns false if all do.
 */
static bool add_command(struct filling *f, const struct export_command *e,
                        const struct server *servers, size_t nservers)
{
	const struct command_form forms[] = {
		{.line = e->line, .address = e->address, .options_at = e->options_at}, second_form(f, e),
	};
	struct arena *a = &f->c->arena;
	CLEANUP(vec_release) variant_list variants = {0};
	const char *missing = NULL;
	bool for_tool = gets_tool_options(f, e);

	for (size_t s = 0; s < nservers; s++)
		for (unsigned i = 0; i < COUNT_OF(forms) && forms[i].line; i++) {
			if (for_tool && !same_family(f->tool, program_of_form(f, &forms[i])))
				continue; /* its options could mean something else there */
			if (i && servers[s].address && !for_tool && !takes_address(&forms[i]))
				continue; /* it would ask another server */
			add_variants(f, e, &forms[i], i, &servers[s], &variants);
			if (!missing)
				missing = f->missing;
		}
	if (!variants.len) {
		f->missing = missing;
		return false;
	}
	f->missing = NULL;
	vec_push(&f->c->runs, (struct polled_command){
		.name = output_name_for(f, e->file, servers->name),
		.line = arena_strdup(a, e->line), .messages = e->messages, .once = e->once,
		.failure_rule = failure_rule_of(e),
		.variants = arena_copy(a, variants.at, variants.len * sizeof(*variants.at)),
		.nvariants = variants.len,
	});
	return true;
}

/* An output with HOST in its name is from one server, so all are asked. Else one is enough. */
static bool add_commands(struct filling *f)
{
	static const struct server none = {NULL, NULL};
	const struct server *servers = f->servers.len ? f->servers.at : &none;
	size_t n = f->servers.len ? f->servers.len : 1;
	bool ok = true;

	for (size_t i = 0; i < f->system.all.len && ok; i++) {
		const struct export_command *e = &f->system.all.at[i];
		bool of_each = strstr(e->file, HOST);

		for (size_t s = 0; s < (of_each ? n : 1) && ok; s++)
			ok = add_command(f, e, &servers[s], of_each ? 1 : n);
	}
	return ok;
}

/* ---- the command line ---- */

/* Returns whether the user or the password of an address has a character that would end it. */
static bool has_unreadable_user(const char *word)
{
	const char *colon = word + strspn(word, NAME_CHARACTERS "+"),
	           *from = strncmp(colon, "://", 3) ? word : colon + 3, *at = strrchr(from, '@');

	return at && from + strcspn(from, NOT_IN_ADDRESS "/?#,") < at;
}

/* Reads an address, and adds its server if it is new. Returns an exit status. */
static int read_server(struct filling *f, const char *address)
{
	struct arena *a = &f->c->arena;
	struct strbuf name = {0};

	if (has_unreadable_user(address)) /* nothing shows where its password ends */
		return report_usage_error("the user or the password of an address has a special "
		                          "character; write it as in a URL, such as %%2F for '/'");
	if (!*address || strpbrk(address, NOT_IN_ADDRESS) || *address == '-') {
		const char *user_end = strrchr(address, '@');

		return report_usage_error("'%s' is no address",
		                          user_end ? user_end + 1 : address_without_password(a, address));
	}
	sb_add_masked_address(&name, address, true, ""); /* "https://es1:9200" */
	const struct server server = {.address = address, .name = sb_to_arena(&name, a)};

	VEC_EACH(s, &f->servers)
		if (!strcmp(s->name, server.name))
			return EXIT_OK;
	vec_push(&f->servers, server);
	return EXIT_OK;
}

/* Returns whether the first `len` bytes of a word are a name, in any case. */
static bool is_capital_word(const char *word, size_t len, const char *name)
{
	return strlen(name) == len && !ascii_ncasecmp(name, word, len);
}

/* Reads WORD=VALUE, whose WORD has `len` bytes. Returns an exit status. */
static int read_given_value(struct filling *f, const char *word, size_t len)
{
	const char *value = word + len + 1;

	if (is_capital_word(word, len, HOST))
		return read_server(f, value);
	for (size_t i = 0; i < COUNT_OF(capital_words); i++) {
		if (!is_capital_word(word, len, capital_words[i].name))
			continue;
		/* values can be a part of a query, or words for another shell */
		if (!capital_words[i].secret && strpbrk(value, " \t\n'\"\\;`$"))
			return report_usage_error("'%s' can't be a value",
			                          address_without_password(&f->c->arena, word));
		f->values[i].text = value;
		return EXIT_OK;
	}
	return report_usage_error("the commands for %s have no word '%.*s'", f->system.title, (int)len,
	                          word);
}

static int read_words(struct filling *f)
{
	for (size_t i = 1; i < f->request->nwords; i++) {
		const char *word = f->request->words[i];
		size_t len = strspn(word, NAME_CHARACTERS); /* a later '=' is a part of an address */
		int status = word[len] == '=' ? read_given_value(f, word, len) : read_server(f, word);

		if (status != EXIT_OK)
			return status;
	}
	return EXIT_OK;
}

/*
 * Reads --via. ssh and programs with an option -c pass the command to a shell. The option -t of
 * containers is removed, because the output isn't for a terminal.
 */
static int read_via(struct filling *f)
{
	CLEANUP(vec_release) word_list words = {0};
	const char *why = "there is no command";
	bool container = false;

	if (!f->request->via)
		return EXIT_OK;
	if (!split_words(f->request->via, &f->c->arena, &words, &why) || !words.len)
		return report_usage_error("--via: %s", why); /* its text can have a password */
	for (size_t i = 0; i < words.len; i++) {
		const char *word = words.at[i], *name = path_file_name(word);

		container |= is_listed("docker podman nerdctl kubectl oc", name);
		f->quotes |= !strcmp(name, "ssh");
		if (container && (!strcmp(word, "-t") || !strcmp(word, "--tty")))
			continue;
		vec_push(&f->via, container && (!strcmp(word, "-it") || !strcmp(word, "-ti")) ? "-i" : word);
	}
	add_without_secrets(&f->c->arena, NULL, f->via.at, f->via.len, &f->via_shown);
	const char *last = words.at[words.len - 1];
	f->quotes |= !strcmp(last, "-c") || !strcmp(last, "--command");
	return EXIT_OK;
}

static int check_unused(const struct filling *f)
{
	const struct connection_request *q = f->request;

	for (size_t i = 0; i < COUNT_OF(capital_words); i++)
		if (f->values[i].text && !f->values[i].used)
			return report_usage_error("the commands for %s have no word '%s'", f->system.title,
			                          capital_words[i].name);
	if (f->servers.len && !f->address_used)
		return report_usage_error("%s needs no address: '%s' has its own configuration",
		                          f->system.title, f->c->runs.at->variants->program);
	for (size_t i = 0; i < f->servers.len && !f->user_used; i++)
		if (strchr(f->servers.at[i].address, '@'))
			return report_usage_error(
				"'%s' takes no user or password in an address; write '%s', and set them in its "
				"configuration or in options after '--'", f->c->runs.at->variants->program,
				f->servers.at[i].name);
	if (q->noptions && !f->options_used)
		return report_usage_error("the options after '--' are for '%s', but '%s' is used", f->tool,
		                          f->c->runs.at->variants->program);
	return EXIT_OK;
}

static int fill_in(struct filling *f)
{
	const struct connection_request *q = f->request;
	const struct export_command *first = f->system.all.at;
	const char *line = first->line;

	/* a word after "--" that can't belong to an option could be another command */
	for (size_t i = 0; i < q->noptions; i++) {
		const char *word = q->options[i];

		if (*word == '-' || (i && *q->options[i - 1] == '-' && !strchr(q->options[i - 1], '=')))
			continue;
		if (i || strpbrk(word, ":=")) /* it can be a password */
			return report_usage_error("only options can follow '--', and word %zu after it is none",
			                          i + 1);
		return report_usage_error("only options can follow '--', and '%s' is none", word);
	}
	int status = read_words(f);
	if (status == EXIT_OK)
		status = read_via(f);
	if (status != EXIT_OK)
		return status;
	/* the tool refuses both this variable and an address */
	if (f->servers.len && f->system.variable && first->address)
		unsetenv(f->system.variable);
	/*
	 * The first command can have another form for people without the values that it needs, such as
	 * a user and a password: then the program of that form gets the options.
	 */
	for (size_t i = 0; i < COUNT_OF(capital_words) && first->instead; i++)
		if (!f->values[i].text && strstr(first->line, capital_words[i].name))
			line = first->instead;
	f->tool = f->system.tool ? f->system.tool :
	                           arena_strndup(&f->c->arena, line, strcspn(line, " "));
	if (!add_commands(f))
		return report_usage_error("which %s? Add %s=...", f->missing, f->missing);
	return check_unused(f);
}

int connection_open(struct connection *ret, const struct connection_request *request)
{
	struct filling f = {.request = request, .c = ret};
	const char *name = request->nwords ? *request->words : "", *near = NULL;
	int status;

	*ret = (struct connection){0};
	if (!*name)
		return report_usage_error("connect to what? For example: faultline connect kubernetes");
	if (!export_commands_read(name, &f.system)) {
		export_kind_exists(name, &near);
		status = report_argument_error(near ? "unknown system '%s'; did you mean '%s'?" :
		                               "unknown system '%s'; run 'faultline import' to list them",
		                               name, near);
	} else if (!f.system.all.len) {
		status = report_argument_error(
			"'%s' is not a system to connect to; 'faultline import --how %s' shows how to use it", name,
			name);
	} else {
		status = fill_in(&f);
	}
	ret->cluster = arena_printf(&ret->arena, "connect %s", f.system.kind ? f.system.kind : name);
	ret->kind = f.system.kind;
	if (!request->via)
		ret->elsewhere =
			"Where it is, use --via 'ssh HOST', --via 'docker exec NAME' or --via "
			"'kubectl exec POD --'";
	free_all(f.servers.at, f.via.at, f.via_shown.at);
	export_commands_release(&f.system);
	return status;
}

void print_connection(const struct connection *c)
{
	CLEANUP(sb_release) struct strbuf lines = {0};

	VEC_EACH(run, &c->runs) {
		const struct polled_variant *first = run->variants;

		sb_addf(&lines, "%s\n", first->parts ? first->parts->shown : first->shown);
	}
	print_clean(sb_text(&lines), lines.len);
}

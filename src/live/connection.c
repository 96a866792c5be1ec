/* connection - reads how to reach a running cluster, and lists the commands that read it */
#include "live/connection.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/shell_words.h"
#include "import/exports.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/text_output.h"
#include "live/addresses.h"
#include "live/secrets.h"
#include "live/via.h"

#define NOT_IN_ADDRESS " \t\n'\"\\;`$()<>|&"

/* ---- commands ---- */

static const char *program_of_form(struct connection_arguments *f, const struct command_form *form)
{
	return arena_strndup(&f->arena, form->line, strcspn(form->line, " "));
}

static const struct polled_parts *make_parts(struct connection_arguments *f,
                                             const struct export_command *e, const char *program)
{
	const struct command_form list = {.line = e->list_parts}, read = {.line = e->read_part};
	struct strbuf shown = {0};

	sb_add_shell_words(&shown, filled_command_words(f, &list, program, &no_server, true));
	sb_add(&shown, ", and for each name: ");
	sb_add_shell_words(&shown, filled_command_words(f, &read, program, &no_server, true));
	const struct polled_parts parts = {
		.list = filled_command_words(f, &list, program, &no_server, false),
		.read = filled_command_words(f, &read, program, &no_server, false),
		.shown = sb_to_arena(&shown, &f->arena),
	};

	return arena_copy(&f->arena, &parts, sizeof(parts));
}

typedef VEC(struct polled_variant) variant_list;

/*
 * Adds a variant for each name of the program of a form. If the form lacks a value, adds none, and
 * sets `f->missing`. `way`: see struct polled_variant.
 */
static void add_variants(struct connection_arguments *f, const struct export_command *e,
                         const struct command_form *form, unsigned way, const struct server *server,
                         variant_list *ret)
{
	struct arena *a = &f->arena;
	CLEANUP(vec_release) word_list programs = {0};
	const struct command_form page = {.line = way ? NULL : e->read_page};
	size_t before = ret->len;
	bool options_used = f->options_used;
	const char *why;

	f->missing = NULL;
	vec_push(&programs, program_of_form(f, form));
	shell_split_words(export_command_programs(&f->system, *programs.at), a, &programs, &why);
	for (size_t i = 0; i < programs.len; i++) {
		const char *program = programs.at[i];
		CLEANUP(sb_release) struct strbuf shown = {0};

		sb_add_shell_words(&shown, filled_command_words(f, form, program, server, true));
		sb_add(&shown, e->messages ? " 2>&1" : "");
		vec_push(ret, (struct polled_variant){
			.words = filled_command_words(f, form, program, server, false),
			.program = program, .server = server->name, .way = way,
			.shown = arena_strdup(a, sb_text(&shown)),
			.parts = form->reads_parts ? make_parts(f, e, program) : NULL,
			.page = page.line ? filled_command_words(f, &page, program, server, false) : NULL,
		});
	}
	if (f->missing) {
		ret->len = before;
		f->options_used = options_used;
	}
}

/* Returns whether the user gave options, and a form of the command runs the tool that gets them. */
static bool gets_tool_options(const struct connection_arguments *f, const struct export_command *e)
{
	if (!f->options.len)
		return false;
	return filled_command_same_family(f->tool, e->line) ||
	       (e->instead && filled_command_same_family(f->tool, e->instead));
}

/* Returns the form `instead`. If it begins like the first one, it takes an address in that way. */
static struct command_form second_form(struct connection_arguments *f,
                                       const struct export_command *e)
{
	struct command_form form = {
		.line = e->instead,
		.reads_parts = e->list_parts && !filled_command_has_option(f, e->part_options),
	};

	if (e->instead && !strncmp(e->line, e->instead, e->options_at + 1)) {
		form.address = e->address;
		form.options_at = e->options_at;
	}
	return form;
}

static enum failure_rule failure_rule_of(const struct export_command *e)
{
	if (e->is_question)
		return IS_QUESTION;
	if (e->messages)
		return FAILS_IF_MEMBER_IS_DOWN;
	if (e->optional)
		return strstr(e->file, HOST) ? ONLY_CONFIRMS : FAILS_IF_NOT_AVAILABLE;
	return strstr(e->file, HOST) ? FAILS_IF_SERVER_IS_DOWN : MUST_WORK;
}

/*
 * Adds a command with its variants: each server with each form and each name of the program. Leaves
 * out forms that lack a value. Returns false if all do.
 */
static bool add_command(struct connection_arguments *f, const struct export_command *e,
                        const struct server *servers, size_t nservers, polled_list *runs)
{
	const struct command_form forms[] = {
		{.line = e->line, .address = e->address, .options_at = e->options_at}, second_form(f, e),
	};
	struct arena *a = &f->arena;
	CLEANUP(vec_release) variant_list variants = {0};
	const char *missing = NULL;
	bool for_tool = gets_tool_options(f, e);

	for (size_t s = 0; s < nservers; s++)
		for (unsigned i = 0; i < COUNT_OF(forms) && forms[i].line; i++) {
			if (for_tool && !filled_command_same_family(f->tool, program_of_form(f, &forms[i])))
				continue; /* its options could mean something else there */
			if (i && servers[s].address && !for_tool && !filled_command_takes_address(&forms[i]))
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
	vec_push(runs,
	         (struct polled_command){
				 .name = filled_command_output_name(f, e->file, servers),
				 .line = arena_strdup(a, e->line),
				 .messages = e->messages,
				 .once = e->once,
				 .runs_twice = e->runs_twice,
				 .is_for_each = strstr(e->file, HOST) && (f->servers.len > 1 || e->is_question),
				 .failure_rule = failure_rule_of(e),
				 .variants = ARENA_COPY(a, &variants),
				 .nvariants = variants.len,
			 });
	return true;
}

/* An output with HOST in its name is from one server, so all are asked. Else one is enough. */
static bool add_for_servers(struct connection_arguments *f, const struct export_command *e,
                            polled_list *runs)
{
	if (!f->servers.len)
		return add_command(f, e, &no_server, 1, runs);
	if (!strstr(e->file, HOST))
		return add_command(f, e, f->servers.at, f->servers.len, runs);
	VEC_EACH(server, &f->servers)
		if (!add_command(f, e, server, 1, runs))
			return false;
	return true;
}

static bool is_needed(const struct connection_arguments *f, const struct export_command *e,
                      bool asks_members)
{
	if (!strstr(e->file, HOST) || !(e->optional || e->is_question))
		return true;
	if (asks_members && !(e->is_question && e->optional))
		return f->servers.len > 0;
	/* a single server has confirmed itself with its first output */
	return f->servers.len > 1 && f->whole_address_used;
}

/* The questions come last, so that their answers are the most recent. */
static bool add_commands(struct connection_arguments *f, bool asks_members, polled_list *runs)
{
	VEC_EACH(e, &f->system.all)
		if (is_needed(f, e, asks_members) && !add_for_servers(f, e, runs))
			return false;
	VEC_EACH(e, &f->system.questions)
		if (asks_members && is_needed(f, e, true) && !add_for_servers(f, e, runs))
			return false;
	return true;
}

/* ---- the command line ---- */

/* Returns whether the user or the password of an address has a character that would end it. */
static bool has_unreadable_user(const char *word)
{
	const char *colon = word + strspn(word, NAME_CHARACTERS "+"),
	           *from = strncmp(colon, "://", 3) ? word : colon + 3, *at = strrchr(from, '@');

	return at && from + strcspn(from, NOT_IN_ADDRESS "/?#,") < at;
}

/* Only a query can have '&'. */
static bool is_address_text(const char *text)
{
	const char *query = text + strcspn(text, "?");

	for (const char *c = text; *c; c++)
		if (strchr(NOT_IN_ADDRESS, *c) && !(*c == '&' && c > query))
			return false;
	return *text && *text != '-';
}

/* Reads an address, and adds its server if it is new. Returns an exit status. */
static int read_server(struct connection_arguments *f, const char *address)
{
	struct arena *a = &f->arena;
	struct strbuf name = {0};

	if (has_unreadable_user(address)) /* nothing shows where its password ends */
		return report_usage_error("the user or the password of an address has a special "
		                          "character; write it as in a URL, such as %%2F for '/'");
	if (!is_address_text(address)) {
		const char *user_end = strrchr(address, '@');

		return report_usage_error("'%s' is no address",
		                          user_end ? user_end + 1 : address_without_password(a, address));
	}
	/* "https://es1:9200" */
	sb_add_masked_address(&name, arena_strndup(a, address, strcspn(address, "?")), true, "");
	struct server server = {.address = address, .name = sb_to_arena(&name, a)};
	const int status = address_find_use(&f->system, address, a, &server.use);

	if (status != EXIT_OK)
		return status;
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
static int read_given_value(struct connection_arguments *f, const char *word, size_t len)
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
			                          address_without_password(&f->arena, word));
		f->values[i].text = value;
		return EXIT_OK;
	}
	return report_usage_error("the commands for %s have no word '%.*s'", f->system.title, (int)len,
	                          word);
}

static int read_words(struct connection_arguments *f)
{
	for (size_t i = 1; i < f->words.len; i++) {
		const char *word = f->words.at[i];
		size_t len = strspn(word, NAME_CHARACTERS); /* a later '=' is a part of an address */
		int status = word[len] == '=' ? read_given_value(f, word, len) : read_server(f, word);

		if (status != EXIT_OK)
			return status;
	}
	return EXIT_OK;
}

static bool has_more_than_host(struct connection_arguments *f, const struct server *server)
{
	const struct address a = address_read(&f->arena, server->address);

	return a.scheme || a.port || a.path;
}

static int check_unused(struct connection_arguments *f, const char *program)
{
	if (f->conflict)
		return report_usage_error("both an address and an option after '--' set %s; remove one",
		                          f->conflict);
	for (size_t i = 0; i < COUNT_OF(capital_words); i++)
		if (f->values[i].text && !f->values[i].used)
			return report_usage_error("the commands for %s have no word '%s'", f->system.title,
			                          capital_words[i].name);
	if (f->servers.len && !f->address_used)
		return report_usage_error("%s needs no address: '%s' has its own configuration",
		                          f->system.title, program);
	for (size_t i = 0; i < f->servers.len && !f->whole_address_used; i++)
		if (has_more_than_host(f, &f->servers.at[i]))
			return report_usage_error("'%s' has its own configuration, and doesn't use '%s'; omit "
			                          "the address or the options", f->tool, f->servers.at[i].name);
	for (size_t i = 0; i < f->servers.len && !f->user_used; i++)
		if (strchr(f->servers.at[i].address, '@'))
			return report_usage_error(
				"'%s' takes no user or password in an address; write '%s', and set them in its "
				"configuration or in options after '--'",
				program, f->servers.at[i].name);
	if (f->options.len && !f->options_used)
		return report_usage_error("the options after '--' are for '%s', but '%s' is used", f->tool,
		                          program);
	return EXIT_OK;
}

/*
 * Returns whether the options are for the kind's `tool`, which can't ask a server by its address.
 */
static bool are_options_for_tool(struct connection_arguments *f)
{
	if (!f->system.tool)
		return false;
	return !f->servers.len || !f->system.tool_options ||
	       filled_command_has_option(f, f->system.tool_options);
}

static int fill_in(struct connection_arguments *f, bool asks_members, polled_list *runs)
{
	const struct export_command *first = f->system.all.at;
	const char *line = first->line;

	/* a word after "--" that can't belong to an option could be another command */
	for (size_t i = 0; i < f->options.len; i++) {
		const char *word = f->options.at[i];

		if (*word == '-' ||
		    (i && *f->options.at[i - 1] == '-' && !strchr(f->options.at[i - 1], '=')))
			continue;
		if (i || strpbrk(word, ":=")) /* it can be a password */
			return report_usage_error("only options can follow '--', and word %zu after it is none",
			                          i + 1);
		return report_usage_error("only options can follow '--', and '%s' is none", word);
	}
	int status = read_words(f);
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
	f->tool = are_options_for_tool(f) ? f->system.tool :
	                                    arena_strndup(&f->arena, line, strcspn(line, " "));
	if (!add_commands(f, asks_members, runs))
		return report_usage_error("which %s? Add %s=...", f->missing, f->missing);
	return check_unused(f, runs->at->variants->program);
}

static int read_system(struct connection_arguments *f)
{
	const char *name = f->words.len ? *f->words.at : "", *near = NULL;

	if (!*name)
		return report_usage_error("connect to what? For example: faultline connect kubernetes");
	if (!export_commands_read(name, &f->system)) {
		export_kind_exists(name, &near);
		return report_argument_error(near ?
		                                 "unknown system '%s'; did you mean '%s'?" :
		                                 "unknown system '%s'; run 'faultline import' to list them",
		                             name, near);
	}
	if (!f->system.all.len)
		return report_argument_error(
			"'%s' is not a system to connect to; 'faultline import --how %s' shows how to use it",
			name, name);
	return EXIT_OK;
}

/* Sets `words` and `options`. Returns an exit status. */
static int split_command_line(struct connection_arguments *f, const struct connection_options *set,
                              const struct connection_words *line)
{
	size_t nwords = 0;
	const char *why;

	if (set->connect && !shell_split_words(set->connect, &f->arena, &f->words, &why))
		return report_usage_error("--connect: %s", why); /* its text can have a password */
	for (size_t i = 0; i < line->nbefore && !set->connect; i++)
		vec_push(&f->words, line->words[i]);
	while (nwords < f->words.len && strcmp(f->words.at[nwords], "--") != 0)
		nwords++;
	for (size_t i = nwords + 1; i < f->words.len; i++)
		vec_push(&f->options, f->words.at[i]);
	f->ninner_options = f->options.len;
	for (size_t i = line->nbefore; i < line->nwords; i++)
		vec_push(&f->options, line->words[i]);
	f->words.len = nwords;
	return EXIT_OK;
}

int connection_open(struct connection *ret, const struct connection_options *set,
                    const struct connection_words *line, bool asks_members)
{
	struct connection_arguments *f = &ret->given;

	*ret = (struct connection){0};
	if (set->timeout.text && set->timeout.value <= 0)
		return report_usage_error("--timeout must be longer than 0, such as 30s");
	int status = split_command_line(f, set, line);

	if (status == EXIT_OK)
		status = read_system(f);
	if (status == EXIT_OK)
		status = via_read(&f->via, set->via, &f->arena);
	if (status == EXIT_OK)
		status = fill_in(f, asks_members, &ret->runs);
	if (status != EXIT_OK)
		return status;
	VEC_EACH(server, &f->servers)
		vec_push(&ret->contacts, server->name);
	ret->kind = f->system.kind;
	ret->cluster = arena_printf(&f->arena, "connect %s", ret->kind);
	ret->timeout = f->system.timeout;
	if (set->timeout.text)
		ret->timeout = duration_seconds(set->timeout.value);
	if (!set->via)
		ret->elsewhere = "Where it is, use --via 'ssh HOST', --via 'docker exec NAME' or --via "
						 "'kubectl exec POD --'";
	return EXIT_OK;
}

void connection_release(struct connection *c)
{
	struct connection_arguments *f = &c->given;

	free_all(c->runs.at, c->contacts.at, f->words.at, f->options.at, f->servers.at);
	via_release(&f->via);
	export_commands_release(&f->system);
	arena_release(&f->arena);
}

int connection_add_own_command(polled_list *runs, word_list *words, const char *via_text,
                               struct arena *a)
{
	const bool messages = words->len > 1 && !strcmp(words->at[words->len - 1], "2>&1");
	struct polled_variant *variant = arena_alloc(a, sizeof(*variant));
	CLEANUP(via_release) struct via via;
	const int status = via_read(&via, via_text, a);

	words->len -= messages;
	vec_push(words, NULL);
	variant->words = via_words(&via, words, false, a);
	variant->program = *words->at;
	vec_push(runs,
	         (struct polled_command){.variants = variant, .nvariants = 1, .messages = messages});
	return status;
}

void connection_print(const struct connection *c)
{
	CLEANUP(sb_release) struct strbuf lines = {0};

	VEC_EACH(run, &c->runs) {
		const struct polled_variant *first = run->variants;

		sb_addf(&lines, "%s\n", first->parts ? first->parts->shown : first->shown);
	}
	text_output_print_clean(sb_text(&lines), lines.len);
}

/*
 * printed_commands - makes the commands in an answer reach the cluster that was asked.
 *
 * Systems and unknowns state commands without an address. Such a command gets --via, the user's
 * options and a server in the same way as the commands that have read the cluster.
 */
#include "cmd/can/printed_commands_p.h"

#include <string.h>

#include "base/path.h"
#include "base/shell_words.h"
#include "live/secrets.h"

static const char *first_word_of(struct arena *a, const char *line)
{
	return arena_strndup(a, line, strcspn(line, " "));
}

static const char *joined_words(struct arena *a, const char *const *words, size_t n)
{
	CLEANUP(vec_release) word_list all = {0};

	vec_append(&all, words, n);
	vec_push(&all, NULL);
	return TEXT(a, sb_add_shell_words, all.at);
}

static const char *quoted(struct arena *a, const char *word)
{
	return joined_words(a, &word, 1);
}

/* Replaces the first occurrence of a text, if there is one. */
static const char *replaced(struct arena *a, const char *text, const char *old, const char *by)
{
	const char *at = strstr(text, old);

	return at ? arena_printf(a, "%.*s%s%s", (int)(at - text), text, by, at + strlen(old)) : text;
}

static bool is_name_of_program(struct connection_arguments *f, const char *word,
                               const char *program)
{
	return !strcmp(path_file_name(word), program) ||
	       words_contain(export_command_programs(&f->system, program), path_file_name(word));
}

/* ---- servers ---- */

/* Returns the address of a member that the user didn't name, with the scheme of those named. */
static const char *address_like_named(struct connection_arguments *f, const char *contact)
{
	const struct address own = address_read(&f->arena, contact);

	if (!f->servers.len || own.scheme)
		return contact;
	const struct address named = address_read(&f->arena, f->servers.at->name);
	const char *port = own.port || f->system.lists_ports ? own.port : named.port;
	struct strbuf address = {0};

	sb_add(&address, named.scheme ? named.scheme : "");
	sb_add_host(&address, own.host, port || named.scheme);
	if (port)
		sb_addf(&address, ":%s", port);
	return sb_to_arena(&address, &f->arena);
}

/* The name of an output has only the host of its server. */
static const struct server *find_named_server(struct connection_arguments *f, const char *contact)
{
	VEC_EACH(server, &f->servers)
		if (!strcmp(server->name, contact))
			return server;
	VEC_EACH(server, &f->servers) {
		const struct address named = address_read(&f->arena, server->name);
		const struct address own = address_read(&f->arena, address_like_named(f, contact));
		const char *port = named.port ? named.port : "";

		if (!strcmp(named.host, own.host) && !strcmp(port, own.port ? own.port : ""))
			return server;
	}
	return NULL;
}

static struct server server_at(struct connection_arguments *f, const char *contact)
{
	if (!contact)
		return no_server;
	const struct server *named = find_named_server(f, contact);
	struct server other = {.address = contact, .name = contact};

	if (named)
		return *named;
	if (f->servers.len)
		other.use.options = f->servers.at->use.options;
	return other;
}

/* ---- one command ---- */

/* Returns the command that reads the cluster with a program of the same family, or NULL. */
static const struct export_command *find_sibling(struct connection_arguments *f,
                                                 const char *program)
{
	VEC_EACH(e, &f->system.all)
		if (filled_command_same_family(first_word_of(&f->arena, e->line), program))
			return e;
	return NULL;
}

/* Returns the option for the address of a command, such as "-h HOST", or NULL. */
static const char *address_option_of(struct arena *a, const struct export_command *e)
{
	CLEANUP(vec_release) word_list words = {0};
	const char *why;

	if (e->address)
		return e->address;
	shell_split_words(e->line, a, &words, &why);
	if (words.len < 3 || *words.at[1] != '-' || !strstr(words.at[2], HOST))
		return NULL;
	return arena_printf(a, "%s %s", words.at[1], words.at[2]);
}

/* Returns the end of "consul operator raft transfer-leader" in a line that begins so. */
static size_t end_of_subcommand(const char *line)
{
	size_t end = strcspn(line, " ");

	while (line[end] == ' ' && line[end + 1] >= 'a' && line[end + 1] <= 'z')
		end += 1 + strcspn(line + end + 1, " ");
	return end;
}

/* Returns the length of a line without a pipe, a redirection or a remark. */
static size_t length_of_command(const char *line)
{
	char quote = '\0';
	size_t len;

	for (len = 0; line[len]; len++) {
		const char *at = line + len;

		if (quote)
			quote = *at == quote ? '\0' : quote;
		else if (*at == '\'' || *at == '"')
			quote = *at;
		else if (*at == ';' || !strncmp(at, " |", 2) || !strncmp(at, " >", 2) ||
		         !strncmp(at, " 2>", 3))
			break;
	}
	return len;
}

/* Returns NULL if the line isn't for the system's tools. */
static const char *aim_at_server(const struct live_cluster *live, const char *line,
                                 const char *contact)
{
	struct connection_arguments *f = &live->connection->given;
	struct arena *a = &f->arena;
	const char *program = first_word_of(a, line);
	const struct export_command *sibling = find_sibling(f, program);
	const size_t len = length_of_command(line);
	struct command_form form = {.line = arena_strndup(a, line, len)};
	const struct server server = server_at(f, contact);

	if (contact) {
		form.line = replaced(a, form.line, "//127.0.0.1:", "//" HOST ":");
		form.line = replaced(a, form.line, "-h SENTINEL", "-h " HOST);
	}
	const bool has_address = strstr(form.line, HOST) || strstr(form.line, " -h ");
	const bool is_tool = f->system.tool && filled_command_same_family(f->system.tool, program);

	if ((!sibling && !is_tool && !strstr(form.line, HOST)) || strstr(form.line, HOST "1"))
		return NULL;
	if (sibling && !has_address)
		form.address = address_option_of(a, sibling);
	if (sibling && sibling->options_at > strcspn(sibling->line, " "))
		form.options_at = end_of_subcommand(form.line);
	if (is_name_of_program(f, live->worked->program, program))
		program = live->worked->program;
	const char *const *words = filled_command_words(f, &form, program, &server, true);

	return arena_printf(a, "%s%s", TEXT(a, sb_add_shell_words, words), line + len);
}

/* ---- handovers ---- */

/* Returns whether a line has a word in capitals that only the user can replace, such as ID. */
static bool has_open_placeholder(const char *line)
{
	return strstr(line, "-ID") || strstr(line, "=ID") || strstr(line, " STREAM");
}

static const char *aim_handover_step(const struct live_cluster *live, const char *line,
                                     const struct handover_parties *parties)
{
	struct arena *a = &live->connection->given.arena;
	const struct {
		const char *option, *contact;
	} members[] = {
		{"-h PRIMARY", parties->leader},
		{"-h REPLICA", parties->successor},
	};

	if (has_open_placeholder(line))
		return NULL;
	line = replaced(a, line, " NAME", arena_printf(a, " %s", quoted(a, parties->shard)));
	for (size_t i = 0; i < COUNT_OF(members); i++) {
		if (!strstr(line, members[i].option))
			continue;
		if (!members[i].contact)
			return NULL;
		return aim_at_server(live, replaced(a, line, members[i].option, "-h " HOST),
		                     members[i].contact);
	}
	return aim_at_server(live, line, live->worked->server);
}

/* A kind's own handover is a line for a shell, with each command of its tools in braces. */
static const char *aim_handover(const struct live_cluster *live, const char *command,
                                const struct handover_parties *parties)
{
	struct connection_arguments *f = &live->connection->given;
	CLEANUP(sb_release) struct strbuf all = {0};

	if (!f->system.handover)
		return aim_handover_step(live, command, parties);
	for (const char *at = f->system.handover; *at; at++) {
		if (*at != '{') {
			sb_addc(&all, *at == '\n' ? ' ' : *at);
			continue;
		}
		const char *inner = arena_strndup(&f->arena, at + 1, strcspn(at + 1, "}"));
		const char *step = aim_handover_step(live, inner, parties);

		if (!step)
			return NULL;
		sb_add(&all, step);
		at += 1 + strlen(inner);
	}
	return arena_strndup(&f->arena, sb_text(&all), all.len - 1); /* without the last line break */
}

/* A command that has failed is printed as it ran. */
static bool has_run(const struct live_cluster *live, const char *command)
{
	VEC_EACH(run, &live->connection->runs)
		ARRAY_EACH(variant, run->variants, run->nvariants)
			if (variant->shown && !strcmp(variant->shown, command))
				return true;
	return false;
}

static const char *aim_command(void *cluster, const char *command,
                               const struct handover_parties *parties)
{
	const struct live_cluster *live = cluster;

	if (!live->connection->given.tool || has_run(live, command) || strstr(command, "faultline "))
		return NULL;
	if (parties)
		return aim_handover(live, command, parties);
	return aim_at_server(live, command, live->worked->server);
}

/* ---- a command that the user wrote ---- */

/* Keeps the options of a tool that choose the cluster. `words` ends with NULL. */
static void keep_cluster_options(struct connection_arguments *f, const char *const *words)
{
	for (; *words; words++) {
		const char *name = arena_strndup(&f->arena, *words, strcspn(*words, "="));

		if (!words_contain(f->system.cluster_options, name))
			continue;
		vec_push(&f->options, *words);
		if (!strchr(*words, '=') && words[1])
			vec_push(&f->options, *++words);
	}
}

/* Sets `tool` if the command runs it. What precedes it, such as "ssh HOST", continues --via. */
static void read_own_command(struct connection_arguments *f, const char *kind)
{
	if (!export_commands_read(kind, &f->system) || !f->system.cluster_options)
		return;
	const char *tool = first_word_of(&f->arena, f->system.all.at->line);
	size_t at = 0;

	while (f->words.at[at] && !is_name_of_program(f, f->words.at[at], tool))
		at++;
	if (!f->words.at[at])
		return;
	f->tool = tool;
	keep_cluster_options(f, f->words.at + at + 1);
	if (!at)
		return;
	const char *prefix = arena_printf(&f->arena, "%s %s",
	                                  joined_words(&f->arena, f->via.words.at, f->via.words.len),
	                                  joined_words(&f->arena, f->words.at, at));

	via_release(&f->via);
	via_read(&f->via, prefix, &f->arena);
}

/* ---- commands of faultline ---- */

static const char *without_secrets(struct connection_arguments *f, const char *program,
                                   const char *const *words, size_t n)
{
	CLEANUP(vec_release) word_list shown = {0};

	sb_add_without_secrets(&f->arena, program, words, n, &shown);
	return joined_words(&f->arena, shown.at, shown.len);
}

static const char *own_export_command(const struct live_cluster *live)
{
	size_t n = 0;

	while (live->worked->words[n])
		n++;
	return without_secrets(&live->connection->given, NULL, live->worked->words, n);
}

static const char *connect_command_line(struct connection_arguments *f, const char *cluster)
{
	struct arena *a = &f->arena;
	struct strbuf line = {0};

	sb_addf(&line, "faultline connect %s -o -", cluster);
	if (f->via.shown.len)
		sb_addf(&line, " --via %s", quoted(a, joined_words(a, f->via.shown.at, f->via.shown.len)));
	if (f->options.len)
		sb_addf(&line, " -- %s", without_secrets(f, f->tool, f->options.at, f->options.len));
	return sb_to_arena(&line, a);
}

/* Returns the option --connect with the members that it lacks, or NULL if it lacks none. */
static const char *full_connect_option(struct connection_arguments *f, const char *cluster,
                                       const struct imported *imported)
{
	CLEANUP(vec_release) word_list others = {0};
	struct arena *a = &f->arena;

	ARRAY_EACH(m, imported->members_seen, imported->nmembers_seen)
		if (m->contact && !find_named_server(f, m->contact))
			vec_push(&others, address_like_named(f, m->contact));
	if (!others.len)
		return NULL;
	const char *all = arena_printf(a, "%s %s", cluster, joined_words(a, others.at, others.len));

	if (f->ninner_options)
		all = arena_printf(a, "%s -- %s", all,
		                   without_secrets(f, f->tool, f->options.at, f->ninner_options));
	return arena_printf(a, "--connect %s", quoted(a, all));
}

struct live_source describe_live_source(struct live_cluster *live, const struct imported *imported)
{
	struct connection_arguments *f = &live->connection->given;
	struct live_source source = {
		.server = live->worked->server,
		.aim = aim_command,
		.cluster = live,
	};
	const char *cluster = imported->kind ? imported->kind : "";

	if (live->has_own_command) {
		read_own_command(f, cluster);
		source.export = own_export_command(live);
	} else {
		cluster = without_secrets(f, NULL, f->words.at, f->words.len);
		source.export = connect_command_line(f, cluster);
	}
	source.connect = full_connect_option(f, cluster, imported);
	return source;
}

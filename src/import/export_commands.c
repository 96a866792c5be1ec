/*
 * export_commands - the kinds of exports, and the commands that print them, from readers/X.yaml.
 *
 * A relative of a system has another name, such as Valkey for Redis. Some relatives also have tools
 * of their own, such as Nomad for Consul.
 */
#include "import/export_commands_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/did_you_mean.h"
#include "base/path.h"
#include "import/exports.h"
#include "import/kind_texts_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/lines_p.h"

/* ---- names ---- */

static const struct kind *find_kind(const char *name, size_t len)
{
	for (const struct kind *const *k = export_kinds; *k; k++)
		if (strlen((*k)->name) == len && !memcmp((*k)->name, name, len))
			return *k;
	return NULL;
}

/* Returns the kind with this name, or the one that has a relative with it; or NULL. */
static const struct kind *find_exported_system(const char *name)
{
	const struct kind *kind = find_kind(name, strcspn(name, ":"));

	for (const struct kind *const *k = export_kinds; !kind && *k; k++) {
		const char *relatives = text_of_kind((*k)->name, "relatives", NULL);

		if (relatives && *name && slice_list_has(slice_of(relatives), ' ', name))
			kind = *k;
	}
	return kind;
}

bool export_kind_exists(const char *name, const char **ret_near)
{
	const char *colon = strchr(name, ':');
	const struct kind *kind = find_kind(name, colon ? (size_t)(colon - name) : strlen(name));
	struct did_you_mean s = did_you_mean_begin(kind && colon ? colon + 1 : name);

	for (const struct export_shape *shape = kind && colon ? kind->shapes : NULL;
	     shape && shape->name; shape++) {
		if (!strcmp(shape->name, colon + 1))
			return true;
		did_you_mean_offer(&s, shape->name);
	}
	for (const struct kind *const *k = export_kinds; !kind && *k; k++)
		did_you_mean_offer(&s, (*k)->name);
	*ret_near = s.best;
	return kind && !colon;
}

void export_list_kinds(void (*callback)(const char *name, const char *title, const char *summary,
                                        void *context), void *context)
{
	for (const struct kind *const *k = export_kinds; *k; k++)
		callback((*k)->name, text_of_kind((*k)->name, "title", NULL),
		         text_of_kind((*k)->name, "about", NULL), context);
}

/* A kind names each of its systems in a top-level key, such as `system` or `controllers`. */
static bool names_system(const struct kind *kind, const char *system)
{
	CLEANUP(sb_release) struct strbuf prefix = {0};

	sb_addf(&prefix, "readers/%s/", kind->name);
	ARRAY_EACH(row, kind_texts, kind_texts_len)
		if (slice_begins(slice_of(row->path), sb_text(&prefix)) &&
		    !strchr(row->path + prefix.len, '/') && !strcmp(row->value, system))
			return true;
	return false;
}

bool export_can_have_system(const char *name, const char *system)
{
	const struct kind *kind = find_exported_system(name);

	return kind && names_system(kind, system);
}

/* Patroni's systems are those of PostgreSQL, whose names begin in the same way. */
static bool is_same_product(const struct kind *kind, const struct kind *other)
{
	const char *system = kind ? text_of_kind(kind->name, "system", NULL) : NULL;

	return system && slice_begins(slice_of(system), other->name);
}

bool export_is_command_of_other_kind(const char *name, const char *command)
{
	CLEANUP(free_pointer) char *program = xstrndup(command, strcspn(command, " "));
	const struct kind *own = find_exported_system(name);

	for (const struct kind *const *k = export_kinds; *k; k++) {
		const char *tools = text_of_kind((*k)->name, "tools", NULL);

		if (*k != own && tools && slice_list_has(slice_of(tools), ' ', program))
			return !is_same_product(own, *k);
	}
	return false;
}

/* ---- commands ---- */

const char *export_kind_commands(const char *name)
{
	const struct kind *kind = find_exported_system(name);
	const char *own = kind ? text_of_kind(kind->name, "variants", name) : NULL;

	return own || !kind ? own : text_of_kind(kind->name, "how", NULL);
}

/* Splits "COMMAND > FILE" or "COMMAND > FILE 2>&1". Returns false for other lines. */
static bool read_command(struct export_commands *c, struct slice line, struct export_command *ret)
{
	static const char messages[] = " 2>&1";
	struct slice file = slice_after_last(line, '>'), command;

	*ret = (struct export_command){0};
	if (line.len > strlen(messages) &&
	    !memcmp(line.at + line.len - strlen(messages), messages, strlen(messages))) {
		ret->messages = true;
		line.len -= strlen(messages);
		file = slice_after_last(line, '>');
	}
	if (file.at == line.at || !file.len)
		return false;
	command = slice_trim(slice_between(line.at, file.at - 1));
	file = slice_trim(file);
	ret->line = arena_strndup(&c->arena, command.at, command.len);
	ret->file = arena_strndup(&c->arena, file.at, file.len);
	return true;
}

/* Returns the value for the longest beginning of the line that is a key below `key`, or NULL. */
static const char *find_for_line(const struct kind *kind, const char *key, const char *line,
                                 size_t *ret_len)
{
	for (size_t len = strlen(line); len; len--) {
		CLEANUP(sb_release) struct strbuf start = {0};

		if (line[len] && line[len] != ' ')
			continue;
		sb_addn(&start, line, len);
		const char *value = text_of_kind(kind->name, key, sb_text(&start));
		if (value) {
			*ret_len = len;
			return value;
		}
	}
	return NULL;
}

static bool is_for_parts(const struct kind *kind, const char *file)
{
	const char *own = text_of_kind(kind->name, "parts", "file");

	return own && !strcmp(own, file);
}

/* Adds what the other keys of the kind say about a command. */
static void describe_command(const struct kind *kind, struct export_command *c)
{
	const char *twice = text_of_kind(kind->name, "twice", NULL);
	size_t len = 0;

	c->address = find_for_line(kind, "address", c->line, &len);
	c->options_at = c->address ? len : strcspn(c->line, " ");
	c->once = find_for_line(kind, "once", c->line, &len) != NULL;
	c->runs_twice = twice && slice_list_has(slice_of(twice), ' ', c->file);
	c->instead = text_of_kind(kind->name, "instead", c->line);
	if (!c->instead)
		c->instead = text_of_kind(kind->name, "instead", c->file);
	c->optional = text_of_kind(kind->name, "optional", c->file) != NULL;
	if (c->instead && is_for_parts(kind, c->file)) {
		c->list_parts = text_of_kind(kind->name, "parts", "list");
		c->read_part = text_of_kind(kind->name, "parts", "read");
		c->part_options = text_of_kind(kind->name, "parts", "options");
	}
	c->read_page = text_of_kind(kind->name, "pages", c->file);
}

/* Adds the commands at the beginning of a text, which can be NULL. */
static void add_commands(const struct kind *kind, const char *text, bool are_questions,
                         struct export_commands *ret)
{
	struct text_lines lines = lines_of(slice_of(text ? text : ""));
	const char *each = text_of_kind(kind->name, "member", "each");

	while (lines_next(&lines) && !slice_begins(lines.now, "faultline ")) {
		struct export_command one;

		if (!read_command(ret, lines.now, &one))
			break;
		describe_command(kind, &one);
		one.is_question = are_questions;
		one.optional |= are_questions && each && !strcmp(each, "optional");
		if (are_questions)
			vec_push(&ret->questions, one);
		else
			vec_push(&ret->all, one);
	}
}

#define USUAL_TIMEOUT 10u /* seconds */

bool export_commands_read(const char *name, struct export_commands *ret)
{
	const struct kind *kind = find_exported_system(name);

	*ret = (struct export_commands){0};
	if (!kind)
		return false;
	const char *variant = text_of_kind(kind->name, "variants", name) ? name : kind->name;
	const char *timeout = text_of_kind(kind->name, "timeout", NULL);

	add_commands(kind, export_kind_commands(name), false, ret);
	add_commands(kind, text_of_kind(kind->name, "ask", variant), true, ret);
	ret->kind = kind->name;
	ret->title = title_of_kind(kind, name);
	ret->system = text_of_kind(kind->name, "system", NULL);
	ret->variable = text_of_kind(kind->name, "variable", NULL);
	ret->port = text_of_kind(kind->name, "port", NULL);
	ret->tool = text_of_kind(kind->name, "tool", NULL);
	ret->tool_options = text_of_kind(kind->name, "tool_options", NULL);
	ret->options = text_of_kind(kind->name, "options", NULL);
	ret->cluster_options = text_of_kind(kind->name, "cluster_options", NULL);
	ret->local_port = text_of_kind(kind->name, "local_port", NULL);
	ret->handover = text_of_kind(kind->name, "handover", variant);
	ret->lists_ports = text_of_kind(kind->name, "member", "port") != NULL;
	ret->timeout = timeout ? (unsigned)strtoul(timeout, NULL, 10) : USUAL_TIMEOUT;
	return true;
}

struct slice server_of_kind_output(const char *path, const struct kind *kind)
{
	static const char host[] = "HOST";
	const struct slice name = slice_of(path_file_name(path));
	CLEANUP(export_commands_release) struct export_commands c;

	export_commands_read(kind->name, &c);
	for (size_t i = 0; i < c.all.len; i++) {
		const char *file = c.all.at[i].file, *hole = strstr(file, host);
		const size_t before = hole ? (size_t)(hole - file) : 0,
		             after = hole ? strlen(hole + strlen(host)) : 0;

		if (hole && name.len > before + after && !strncmp(name.at, file, before) &&
		    !strcmp(name.at + name.len - after, hole + strlen(host)))
			return (struct slice){name.at + before, name.len - before - after};
	}
	return (struct slice){0};
}

struct slice server_of_output(const char *path, const struct kind **ret_kind)
{
	for (const struct kind *const *k = export_kinds; *k; k++) {
		const struct slice found = server_of_kind_output(path, *k);

		if (!found.len)
			continue;
		*ret_kind = *k;
		return found;
	}
	return (struct slice){0};
}

bool export_is_output_of_server(const char *path)
{
	const struct kind *kind;

	return server_of_output(path, &kind).len;
}

bool export_is_optional_output(const char *path)
{
	for (const struct kind *const *k = export_kinds; *k; k++)
		if (text_of_kind((*k)->name, "optional", path_file_name(path)))
			return true;
	return false;
}

const char *export_scheme_use(const struct export_commands *c, const char *scheme)
{
	return text_of_kind(c->kind, "schemes", scheme);
}

bool export_is_refusal(const char *messages, size_t len)
{
	static const char *const signs[] = {
		"unsupported",
		"not support",
		"authorization",
		"not authorized",
		"forbidden",
		"permission denied",
		"access denied",
		"eacces",
		"unknown command",
		"invalid command",
		"have a resource type",
		"command denied",
		"authentication failed",
		"requires authentication",
		"no password supplied",
		"pg_hba.conf",
	};
	CLEANUP(free_pointer) char *text = xstrndup(messages, len);
	bool refuses = false;

	ARRAY_EACH(sign, signs, COUNT_OF(signs))
		refuses |= ascii_casestr(text, *sign) != NULL;
	return refuses && !ascii_casestr(text, "timed out") && !ascii_casestr(text, "TimeoutException");
}

const char *export_command_programs(struct export_commands *c, const char *program)
{
	const char *others = text_of_kind(c->kind, "programs", program);
	return others ? others : "";
}


/* help_command - `faultline help`, and the help of all commands */
#include "cmd/help/help_command_p.h"

#include <stdio.h>
#include <string.h>

#include "base/did_you_mean.h"
#include "base/prose.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define SUMMARY_COLUMN 14

struct help_options {
	bool all;
};
#define OWN_OPTIONS struct help_options

static void add_row(struct strbuf *sb, const char *name, const char *text)
{
	sb_addf(sb, "  %-*s", SUMMARY_COLUMN - 2, name);
	sb_add_filled(sb, text, strlen(text), SUMMARY_COLUMN, HELP_WIDTH);
	sb_addc(sb, '\n');
}

static void add_topic(struct strbuf *sb, const struct command *const *all, enum help_topic topic)
{
	for (; *all; all++)
		if ((*all)->topic == topic && !(*all)->hidden)
			add_row(sb, (*all)->name, (*all)->summary);
}

static void add_options(struct strbuf *sb, const char *title, const struct option_row *rows,
                        enum option_group group)
{
	CLEANUP(sb_release) struct strbuf list = {0};

	options_help(rows, group, &list);
	if (list.len)
		sb_addf(sb, "\n%s:\n%s", title, sb_text(&list));
}

static void add_other_commands(struct strbuf *sb, const struct command *const *all)
{
	static const char *const titles[TOPICS] = {
		[TOPIC_ANALYSIS] = "more analyses",
		[TOPIC_SESSIONS] = "the explorer and its sessions",
		[TOPIC_REFERENCE] = "reference",
	};
	static const struct option_row common[] = {COMMON_ROWS(USES_ALL), OPTIONS_END};

	for (enum help_topic topic = TOPIC_FIRST + 1; topic < TOPICS; topic++) {
		sb_addf(sb, "\n%s:\n", titles[topic]);
		add_topic(sb, all, topic);
	}
	add_options(sb, "common options", common, OPTION_COMMON);
	sb_addc(sb, '\n');
}

/* Prints the list of commands. The short one must fit in 24 rows. */
static void print_overview(const struct command *const *all, bool is_full)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add(&sb, "faultline: explore failure domains: what keeps quorum and what data is lost\n\n"
	            "usage: faultline [FILE]\n"
	            "       faultline COMMAND [OPTIONS] [ARGUMENTS]\n\n"
	            "commands:\n");
	add_row(&sb, "FILE", "explore the file interactively (without FILE: an example)");
	add_topic(&sb, all, TOPIC_FIRST);
	if (is_full)
		add_other_commands(&sb, all);
	else
		sb_add(&sb, "\n'faultline help --all' also lists share, odds, compare, sql and others.\n");
	sb_add(&sb, "'faultline help COMMAND' shows examples, 'faultline --version' the version.\n");
	fputs(sb_text(&sb), stdout);
}

/* Adds paragraphs with filled lines. Lines that begin with a space are kept. */
static void add_about(struct strbuf *sb, const char *about)
{
	for (const char *end; *about; about = end + (*end == '\n')) {
		end = about + strcspn(about, "\n");
		if (*about == ' ') {
			sb_addn(sb, about, (size_t)(end - about));
		} else {
			while (end > about && end[0] && end[1] && !strchr(" \n", end[1]))
				end += 1 + strcspn(end + 1, "\n");
			sb_add_filled(sb, about, (size_t)(end - about), 0, HELP_WIDTH);
		}
		sb_addc(sb, '\n');
	}
}

void print_help(const struct command *const *all, const struct command *command, bool is_full)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (!command) {
		print_overview(all, is_full);
		return;
	}
	sb_addf(&sb, "examples:\n%s\n", command->examples);
	sb_addf(&sb, "usage: faultline %s [OPTIONS]%s%s\n\n", command->name,
	        command->arguments ? " " : "", command->arguments ? command->arguments : "");
	add_about(&sb, command->about);
	add_options(&sb, "options", command->options, OPTION_OWN);
	add_options(&sb, "common options", command->options, OPTION_COMMON);
	fputs(sb_text(&sb), stdout);
}

int unknown_command(const struct command *const *all, const char *what, const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);
	CLEANUP(sb_release) struct strbuf close = {0};

	for (; *all; all++)
		if (!(*all)->hidden)
			did_you_mean_offer(&s, (*all)->name);
	sb_add_suggestion(&close, &s);
	current_command = NULL;
	return report_usage_error("there is no %s '%s'%s", what, name, sb_text(&close));
}

static int run_help(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct help_options *set = call->options;
	const struct command *about = in->nwords ? command_named(call->all, in->words[0]) : NULL;

	if (in->nwords > 1)
		return report_usage_error("help takes only one command");
	if (in->nwords && !about)
		return unknown_command(call->all, "command", in->words[0]);
	print_help(call->all, about, set->all);
	return EXIT_OK;
}

static const struct option_row help_option_rows[] = {
	OPTION_ROW(0, "all", OPTION_FLAG, all, .help = "list every command"),
	OPTIONS_END,
};

const struct command help_command = {
	.name = "help",
	.topic = TOPIC_REFERENCE,
	.arguments = "[COMMAND]",
	.summary = "show help for a command",
	.examples = "  faultline help can\n"
				"  faultline help --all\n",
	.about = "Shows help for a command, or the list of commands.\n",
	.options = help_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_help,
};

/* complete_line - shell completion of commands, options, files, and names in placement files */
#include "cmd/complete_line_p.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/shell_words.h"
#include "base/text.h"
#include "base/timestamp.h"
#include "check/rule_list.h"
#include "cli/command.h"
#include "cli/options.h"
#include "import/exports.h"
#include "input/exports/imported.h"
#include "input/file_arguments.h"
#include "input/read_files.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "io/user_files.h"
#include "loader/builtin_systems.h"
#include "loader/load_quietly.h"
#include "model/action_completion.h"
#include "model/actions.h"
#include "model/names.h"
#include "sql/journal/journal.h"
#include "words/phrases.h"

#define TIMEOUT_SECONDS 5      /* seconds until completion gives up, because a user is waiting */
#define MAX_SHOWN_IDS 50

struct typed_line {
	const struct command *const *all, *command;
	const char *typed;   /* the last word, without quotes */
	char quote;          /* the quote that is still open in bash, or '\0' */
	bool for_bash;
	struct option_storage *set; /* values of the options before the last word */
	word_list words;     /* words that aren't options */
	struct strbuf head;  /* typed text before the completed part */
	bool in_text;        /* the completed word is inside a quoted list of actions */
	struct completions offers;
	bool files;          /* a file name is possible */
};

/* Returns the value of a text option before the last word, or NULL. */
static const char *typed_text(const struct typed_line *l, const char *option)
{
	const struct option_row *row = option_named(l->command->options, option);
	const struct invocation call = {.request = &l->set->request, .options = l->set->own};

	return row ? *(const char *const *)option_field(&call, row) : NULL;
}

/* ---- completions for the placeholders in the help ---- */

static void offer_commands(struct typed_line *l)
{
	for (const struct command *const *c = l->all; *c; c++)
		if (!(*c)->hidden)
			completions_add(&l->offers, (*c)->name, (*c)->summary);
}

static void offer_codes(struct typed_line *l)
{
	for (const struct rule *r = rules; r->code; r++)
		completions_add(&l->offers, r->code, r->title);
}

static void offer_systems(struct typed_line *l)
{
	for (const struct embedded *e = builtin_systems; e->name; e++)
		completions_add(&l->offers, e->name, catalog_entry(e)->about);
}

/* Offers lessons by name, without their numbers. */
static void offer_lessons(struct typed_line *l)
{
	for (const struct embedded *e = builtin_lessons; e->name; e++)
		completions_add(&l->offers, strchr(e->name, '-') + 1, NULL);
	if (!option_named(l->command->options, "grade"))
		return;
	for (const struct embedded *e = builtin_exercises; e->name; e++)
		completions_add(&l->offers, strchr(e->name, '-') + 1, NULL);
}

static void offer_kind(const char *name, const char *title, const char *summary, void *context)
{
	(void)summary;
	completions_add(context, name, title);
}

static void offer_kinds(struct typed_line *l)
{
	export_list_kinds(offer_kind, &l->offers);
}

static void offer_files(struct typed_line *l)
{
	l->files = true;
}

static void offer_ids(struct typed_line *l)
{
	const struct log_filter filter = {.limit = MAX_SHOWN_IDS};
	const char *why;
	CLEANUP(free_pointer) char *path = user_journal_path(typed_text(l, "journal"), &why);
	struct journal *j = path ? journal_open(path, JOURNAL_READ) : NULL;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list all = {0};

	if (j && journal_error(j) == JOURNAL_FINE && journal_list(j, &filter, &arena, &all))
		VEC_EACH(e, &all) {
			CLEANUP(sb_release) struct strbuf id = {0}, about = {0};

			sb_addf(&id, "%lld", (long long)e->id);
			sb_add_timestamp(&about, e->last);
			sb_addf(&about, "  %s%s%s", e->file, *e->name ? "  " : "", e->name);
			completions_add(&l->offers, sb_text(&id), sb_text(&about));
		}
	journal_close(j);
}

/* ---- names in placement files ---- */

/* Returns how many words name exports. Pipes are not read, because that may block. */
static size_t count_typed_exports(const struct typed_line *l)
{
	size_t n = 0;

	while (n < l->words.len && input_file_has_type(l->words.at[n], S_IFREG) &&
	       argument_is_export(l->words.at[n]))
		n++;
	return n;
}

/* Loads the exports on the command line, or returns NULL. */
static struct model *load_exports(const struct typed_line *l)
{
	const struct input_request in = {.traits = command_traits(l->command)};
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(imported_release) struct imported imported = {0};
	CLEANUP(source_release) struct source source = {0};
	struct read_error unread;
	struct model *m = NULL;
	size_t n = count_typed_exports(l);

	if (!n)
		return NULL;
	files_read(&in, &(struct files){l->words.at, n}, &source, &imported, &unread);
	files_load(&source, &imported, &diags, &m);
	return m;
}

/*
 * Loads the file on the command line, or returns NULL. "~" must be replaced here, because the shell
 * hasn't done it yet.
 */
static struct model *load_named(const struct typed_line *l, bool only_places)
{
	const char *path = l->words.len ? l->words.at[0] : "-", *home = getenv("HOME");
	CLEANUP(sb_release) struct strbuf whole = {0};

	if (!strcmp(path, "-"))
		return NULL;
	if (home && !strncmp(path, "~/", 2)) {
		sb_add(&whole, home);
		path++;
	}
	sb_add(&whole, path);
	struct model *m = load_names(sb_text(&whole), only_places);
	return m ? m : load_exports(l);
}

static void offer_shard_names(struct typed_line *l)
{
	const char *service = typed_text(l, "service");
	struct model *m = load_named(l, false);

	if (m)
		completions_add_shards(&l->offers, m,
		                       service ? service_named(m, service, strlen(service)) : NO_SERVICE);
	model_free(m);
}

/* Returns whether only domains are possible, because no action for services was typed. */
static bool are_only_domains_possible(const struct typed_line *l)
{
	for (int v = 0; v < VERBS; v++) {
		if (v != VERB_ACCEPT && v != VERB_RESTORE)
			continue;
		if (strstr(l->typed, verb_names[v]))
			return false;
		for (size_t i = 1; i < l->words.len; i++)
			if (!strcmp(l->words.at[i], verb_names[v]))
				return false;
	}
	return true;
}

/* Completes a list of actions in a single word, as --after takes it. */
static void offer_text_of_actions(struct typed_line *l)
{
	struct model *m = load_named(l, are_only_domains_possible(l));

	if (m) {
		size_t from = completions_add_in_action_text(&l->offers, m, l->typed, strlen(l->typed));

		sb_addn(&l->head, l->typed, from);
		l->in_text = true;
	}
	model_free(m);
}

static void offer_actions(struct typed_line *l)
{
	if (l->words.len == 1 && strchr(l->typed, ' ')) {
		offer_text_of_actions(l);
		return;
	}
	struct model *m = load_named(l, are_only_domains_possible(l));
	size_t exports = m && !m->nfiles ? count_typed_exports(l) : 0, nfiles = exports ? exports : 1;

	if (m)
		completions_add_action_words(&l->offers, m, l->words.at + nfiles, l->words.len - nfiles);
	l->files |= exports && exports == l->words.len;
	model_free(m);
}

static void offer_verbs_of_can(struct typed_line *l)
{
	static const enum verb verbs[] = {VERB_DRAIN, VERB_KILL, VERB_ISOLATE, VERB_CUT};

	ARRAY_EACH(verb, verbs, COUNT_OF(verbs))
		completions_add(&l->offers, verb_names[*verb], NULL);
}

static const struct argument {
	const char *called;
	void (*offer)(struct typed_line *l); /* or NULL: the file has these names */
	void (*offer_names)(struct completions *o, const struct model *m);
} arguments[] = {
	{"ACTIONS", offer_actions, NULL},  {"CODE", offer_codes, NULL},
	{"COMMAND", offer_commands, NULL}, {"DIR", offer_files, NULL},
	{"FILE", offer_files, NULL},       {"SHARD", offer_shard_names, NULL},
	{"ID", offer_ids, NULL},           {"KIND", offer_kinds, NULL},
	{"LEVEL", NULL, completions_add_levels}, {"SCENARIO", NULL, completions_add_scenarios},
	{"SERVICE", NULL, completions_add_services}, {"SYSTEM", offer_systems, NULL},
	{"VERB", offer_verbs_of_can, NULL},
	{"LESSON", offer_lessons, NULL},   {"ANSWER", offer_files, NULL},
};

/* Finds a placeholder. The plural "CODES" means a list with commas. */
static const struct argument *find_argument(const char *word, bool *ret_several)
{
	for (size_t i = 0; i < COUNT_OF(arguments); i++) {
		size_t len = strlen(arguments[i].called);

		*ret_several = !strncmp(word, arguments[i].called, len) && !strcmp(word + len, "S");
		if (*ret_several || !strcmp(word, arguments[i].called))
			return &arguments[i];
	}
	return NULL;
}

/* Begins completion at byte `from` of the typed word. */
static void begin_completion_at(struct typed_line *l, size_t from)
{
	sb_addn(&l->head, l->typed, from);
	l->typed += from;
	completions_begin(&l->offers, l->typed, strlen(l->typed));
}

/* Offers values for a placeholder such as "CODE|FILE", or lowercase words such as "bash|zsh". */
static void offer_argument(struct typed_line *l, const char *called)
{
	for (size_t len; *called; called += len + (called[len] == '|')) {
		CLEANUP(free_pointer) char *word = xstrndup(called, len = strcspn(called, "|"));
		bool several = false;
		const struct argument *argument = find_argument(word, &several);
		const char *comma = several ? strrchr(l->typed, ',') : NULL;

		if (comma)
			begin_completion_at(l, (size_t)(comma + 1 - l->typed));
		if (argument && argument->offer) {
			argument->offer(l);
		} else if (argument) {
			struct model *m = load_named(l, argument->offer_names == completions_add_levels);

			if (m)
				argument->offer_names(&l->offers, m);
			model_free(m);
		} else if (*word >= 'a' && *word <= 'z') {
			completions_add(&l->offers, word, NULL);
		}
	}
}

/* ---- options ---- */

static const struct option_row *find_option_row(const struct option_row *rows, const char *name,
                                                size_t len)
{
	for (; rows->name; rows++)
		if ((len == 1 && rows->letter == *name) ||
		    (strlen(rows->name) == len && !memcmp(rows->name, name, len)))
			return rows;
	return NULL;
}

/*
 * Returns the option that a word names, if it takes an argument. Options of other commands are
 * recognized, too.
 */
static const struct option_row *find_option_with_argument(const struct typed_line *l,
                                                          const char *word, size_t len)
{
	size_t dashes = strspn(word, "-");
	const struct option_row *row;

	if (dashes < 1 || dashes > 2 || dashes == len || (dashes == 1) != (len == 2))
		return NULL;
	row = find_option_row(l->command->options, word + dashes, len - dashes);
	for (const struct command *const *c = l->all; !row && *c; c++)
		row = find_option_row((*c)->options, word + dashes, len - dashes);
	return row && row->kind != OPTION_FLAG ? row : NULL;
}

/* ---- what comes next ---- */

/* Returns the name of argument number `at`: for "[FILE [ACTIONS...]]", FILE and ACTIONS. */
static char *argument_at(const char *all, size_t at)
{
	static const char around[] = " [].";

	for (all += strspn(all, around); *all; at--) {
		size_t len = strcspn(all, around), between = strspn(all + len, around);

		if (!at || (all[len] && !all[len + between] && memmem(all + len, between, "...", 3)))
			return xstrndup(all, len);
		all += len + between;
	}
	return xstrdup("");
}

static void offer_next(struct typed_line *l, const char *before)
{
	size_t equals = strcspn(l->typed, "=");
	const struct option_row *waiting = before ?
	                                       find_option_with_argument(l, before, strlen(before)) :
	                                       NULL,
							*joined = l->typed[equals] ?
	                                      find_option_with_argument(l, l->typed, equals) :
	                                      NULL;

	begin_completion_at(l, !waiting && joined ? equals + 1 : 0);
	if (waiting || joined) {
		const struct option_row *row = waiting ? waiting : joined;

		for (size_t i = 0; row->choices && row->choices[i]; i++)
			completions_add(&l->offers, row->choices[i], NULL);
		if (row->argument && !strcmp(row->argument, "ACTIONS"))
			offer_text_of_actions(l);
		else if (row->argument)
			offer_argument(l, row->argument);
	} else if (*l->typed == '-') {
		CLEANUP(sb_release) struct strbuf name = {0};

		for (const struct option_row *row = l->command->options; row->name; row++) {
			if (row->group == OPTION_IDLE)
				continue;
			sb_clear(&name);
			sb_addf(&name, "--%s", row->name);
			completions_add(&l->offers, sb_text(&name), row->help);
		}
		completions_add(&l->offers, "--help", "show this and do nothing else");
	} else {
		CLEANUP(free_pointer) char *called =
			argument_at(l->command->arguments ? l->command->arguments : "", l->words.len);

		offer_argument(l, called);
	}
}

/* ---- the command line ---- */

/*
 * `words` are those before the last one. If they don't begin with a command, the default command is
 * used.
 */
static void complete(struct typed_line *l, word_list *words)
{
	const struct command *named = words->len ? command_named(l->all, words->at[0]) : NULL;
	const char *before = words->len > 0 ? words->at[words->len - 1] : NULL;

	l->command = named ? named : l->all[0];
	l->set = option_storage_new(l->command);
	if (before && find_option_with_argument(l, before, strlen(before)))
		words->len--;
	/* parses the options as far as possible */
	struct parsed_options parsed = {.source = SOURCE_COMMAND_LINE};
	CLEANUP(sb_release) struct strbuf unheard = {0};
	CLEANUP(vec_release) word_list argv = {0};
	vec_push(&argv, l->command->name);
	for (size_t i = (named != NULL); i < words->len; i++)
		vec_push(&argv, words->at[i]);
	vec_push(&argv, NULL);
	options_parse(l->command->options, (int)argv.len - 1, (char **)argv.at, l->set, &parsed,
	              &unheard);
	l->words.at = parsed.words.at;
	l->words.len = parsed.words.len;
	offer_next(l, before);
	if (!before && *l->typed != '-')
		offer_commands(l);
}

static void read_bash_words(struct typed_line *l, char *const *written, struct arena *a,
                            word_list *ret)
{
	for (; *written; written++) {
		const char *at = *written;
		CLEANUP(sb_release) struct strbuf word = {0};

		l->quote = sb_add_unquoted(&word, &at);
		/* bash splits "--level=az" into three words */
		const char *before = ret->len ? ret->at[ret->len - 1] : "";
		bool between = !strcmp(sb_text(&word), "=") &&
		               find_option_with_argument(l, before, strlen(before));

		if (!between || !written[1])
			vec_push(ret, between ? "" : arena_strndup(a, sb_text(&word), word.len));
	}
}

static void read_words(struct typed_line *l, char *const *words, struct arena *a, word_list *ret)
{
	bool whole = *words && !strcmp(*words, "--line");

	l->for_bash = *words && !strcmp(*words, "--bash");
	if (l->for_bash) {
		read_bash_words(l, words + 1, a, ret);
		return;
	}
	if (!whole)
		vec_push(ret, "whatif");
	for (words += whole; *words; words++)
		vec_push(ret, *words);
}

/* ---- output ---- */

/* Returns false for names with control or invisible characters. */
static bool can_be_typed(const char *word)
{
	int32_t cp;

	for (size_t len = strlen(word); len > 0;) {
		size_t bytes = utf8_next(word, len, &cp);

		if (cp_is_hostile(cp))
			return false;
		word += bytes;
		len -= bytes;
	}
	return true;
}

static void print_offer(const struct typed_line *l, const struct offered *offered)
{
	CLEANUP(sb_release) struct strbuf word = {0}, line = {0};

	if (!can_be_typed(offered->word))
		return;
	sb_add(&word, sb_text(&l->head));
	if (l->in_text)
		sb_add_word(&word, offered->word);
	else
		sb_add(&word, offered->word);
	if (l->for_bash)
		sb_add_for_bash(&line, sb_text(&word), l->quote);
	else
		sb_add_phrase(&line, NULL, "%s\t{text %s}", sb_text(&word), offered->about);
	puts(sb_text(&line));
}

static void exit_on_timeout(int number)
{
	(void)number;
	_exit(EXIT_OK);
}

int complete_line(const struct command *const *all, char *const *written)
{
	struct typed_line l = {.all = all, .command = all[0]};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list words = {0};

	signal(SIGALRM, exit_on_timeout);
	alarm(TIMEOUT_SECONDS);
	read_words(&l, written, &arena, &words);
	l.typed = words.len ? words.at[--words.len] : "";
	complete(&l, &words);
	/*
	 * bash replaces the typed word with the common beginning of the completions. If they have none,
	 * a space is added to prevent that.
	 */
	CLEANUP(free_pointer) char *common = completions_common(&l.offers);
	for (size_t i = 0; i < l.offers.all.len; i++)
		print_offer(&l, &l.offers.all.at[i]);
	if (l.for_bash && l.offers.all.len && !common)
		puts(" ");
	if (l.files)
		puts("");
	option_storage_free(l.set, l.command);
	vec_free(&l.words);
	completions_release(&l.offers);
	sb_release(&l.head);
	return EXIT_OK;
}

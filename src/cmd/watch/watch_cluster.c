/* watch_cluster - runs `watch` and `connect`: reads a cluster again and again, or once */
#include "cmd/watch/watch_cluster.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/path.h"
#include "base/shell_words.h"
#include "cmd/watch/kept_outputs.h"
#include "input/poll/import_poller.h"
#include "input/poll/known_members.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "live/connection.h"

#define SECOND 1000000 /* a duration of one second */

/* ---- files and commands to watch ---- */

struct watch_sources {
	const struct input_request *in;
	const struct watch_options *set;
	const struct connection *connection; /* or NULL */
	watch_handler *once;
	struct arena arena;
	polled_list runs;
	word_list files;
};

static bool is_in_path(const char *program)
{
	CLEANUP(sb_release) struct strbuf file = {0};
	bool found = false;

	for (const char *at = getenv("PATH"); at && !found; at = *at ? at + 1 : NULL) {
		sb_clear(&file);
		sb_addf(&file, "%.*s/%s", (int)strcspn(at, ":"), at, program);
		found = access(sb_text(&file), X_OK) == 0;
		at += strcspn(at, ":");
	}
	return found;
}

/* Returns whether the words are files, such as topics.txt, and not a command. */
static bool names_files(const char *const *words, size_t n)
{
	struct stat st;

	if (!n || stat(words[0], &st) != 0)
		return n && strchr(words[0], '.') && !is_in_path(words[0]);
	return S_ISREG(st.st_mode) && !(st.st_mode & 0111);
}

/* Adds the command of a --run option. Returns an exit status. */
static int add_run_option(struct watch_sources *w, const char *text)
{
	CLEANUP(vec_release) word_list words = {0};
	const char *why = "there is no command";

	if (!shell_split_words(text, &w->arena, &words, &why) || !words.len)
		/* its arguments can have a password */
		return report_usage_error("--run '%.*s': %s", (int)strcspn(text, " \t"), text, why);
	return connection_add_own_command(&w->runs, &words, w->set->connection.via, &w->arena);
}

/* Adds the files among the words of the command line, and the other words as a command. */
static int add_watched_words(struct watch_sources *w)
{
	const struct input_request *in = w->in;
	CLEANUP(vec_release) word_list command = {0};
	size_t nfiles = names_files(in->words, in->nwords) ? in->nbefore : 0;

	if (nfiles == in->nbefore && names_files(in->words + nfiles, in->nwords - nfiles))
		nfiles = in->nwords;
	vec_append(&w->files, in->words, nfiles);
	for (size_t i = nfiles; i < in->nwords; i++)
		vec_push(&command, in->words[i]);
	return command.len ?
	           connection_add_own_command(&w->runs, &command, w->set->connection.via, &w->arena) :
	           EXIT_OK;
}

static int find_watched(struct watch_sources *w)
{
	for (size_t i = 0; i < w->set->runs.len; i++) {
		int status = add_run_option(w, w->set->runs.at[i]);

		if (status != EXIT_OK)
			return status;
	}
	if (w->connection)
		vec_append_all(&w->runs, &w->connection->runs);
	if (!w->set->connection.connect)
		return add_watched_words(w);
	for (size_t i = 0; i < w->in->nbefore; i++) /* the other words are options for its tools */
		vec_push(&w->files, w->in->words[i]);
	return EXIT_OK;
}

/* ---- watching ---- */

static int show(const struct watch_sources *w, struct input_request in, const word_list *files,
                struct import_poller *l)
{
	struct explorer_options explorer = w->set->explorer;

	if (w->set->once || w->set->output) {
		in.words = files->at;
		in.nwords = files->len;
		return w->once(&in, w->set);
	}
	/* with a poller, --every is for its commands, and files keep the default interval */
	explorer.every = l ? NULL : w->set->every;
	return explorer_run_files(&in, &explorer, &(struct files){files->at, files->len}, l);
}

/* Watches the outputs of all commands, which describe one cluster together with the files. */
static int watch_commands(const struct watch_sources *w, struct input_request in, duration every)
{
	const struct connection *c = w->connection;
	CLEANUP(vec_release) word_list files = {0};
	struct import_poller *l;
	int status = import_poller_begin(&l, &(struct import_poller_options){
											 .runs = w->runs.at,
											 .nruns = w->runs.len,
											 .every = every,
											 .elsewhere = c ? c->elsewhere : NULL,
											 .kind = c ? c->kind : NULL,
											 .partial = c != NULL,
											 .timeout = c ? c->timeout : 0,
											 .gentle = !w->set->every,
											 .known = in.live.known,
										 });

	if (status != EXIT_OK)
		return status;
	import_poller_add_outputs(l, &files);
	if (w->set->keep)
		status = keep_outputs(w->set->keep, &files, c ? c->kind : NULL);
	vec_append_all(&files, &w->files);
	import_poller_fill_input(l, &in.live);
	if (status == EXIT_OK)
		status = show(w, in, &files, l);
	if (w->set->keep && known_members_were_missing(in.live.known))
		print_note("the outputs in '%s' lack the members that only earlier outputs had; to keep "
		           "them, write a placement with -o",
		           w->set->keep);
	/* the result is incomplete: don't let a script take it for a healthy cluster */
	if ((w->set->once || w->set->output) && in.live.failed_commands->all.len)
		status = worse_status(status, EXIT_IO);
	import_poller_end(l);
	return status;
}

/* Adds a text that identifies the cluster by what is read. */
static void add_cluster(struct strbuf *sb, const struct watch_sources *w)
{
	if (w->connection)
		sb_add(sb, w->connection->cluster);
	for (size_t i = 0; i < w->runs.len && !w->connection; i++)
		for (const char *const *word = w->runs.at[i].variants->words; *word; word++)
			sb_addf(sb, "%s\n", *word);
	for (size_t i = 0; i < w->files.len; i++) {
		CLEANUP(free_pointer) char *path = path_real(w->files.at[i]);

		sb_addf(sb, "\n%s", path ? path : w->files.at[i]);
	}
}

/* Shows the cluster, and remembers its members. */
static int watch(struct watch_sources *w)
{
	struct input_request in = *w->in;
	const char *every = w->set->every, *why;
	CLEANUP(sb_release) struct strbuf cluster = {0};
	int status = find_watched(w);
	duration time;

	if (status != EXIT_OK)
		return status;
	if (w->set->connection.via && !w->runs.len)
		return report_usage_error("--via needs a command to run");
	if (!every)
		every = w->runs.len ? WATCH_COMMANDS_INTERVAL : WATCH_FILES_INTERVAL;
	if (!duration_parse(every, &time, &why) || time < SECOND)
		return report_usage_error("--every is a time of a second or more, such as 10s, not '%s'",
		                          every);
	if (!w->set->once && !w->set->output && w->connection)
		status = explorer_require_terminal(&(struct input_request){0}, "connect --once",
		                                   "SYSTEM ...");
	else if (!w->set->once && !w->set->output)
		status = explorer_require_terminal(&in, "watch --once", "--run ...");
	if (status != EXIT_OK)
		return status;
	add_cluster(&cluster, w);
	in.live.contacts = w->connection ? &w->connection->contacts : NULL;
	in.live.known = known_members_new(&in.exports, w->set->connection.forget, sb_text(&cluster),
	                                  &why);
	if (why && w->set->once)
		print_note("a member that disappears from the lists will not be noticed: HOME has no "
		           "directory to remember it");
	status = w->runs.len ? watch_commands(w, in, time) : show(w, in, &w->files, NULL);
	known_members_free(in.live.known);
	return status;
}

int watch_cluster(const struct input_request *in, const struct watch_options *set,
                  const struct connection *connection, watch_handler *once)
{
	struct watch_sources w = {.in = in, .set = set, .connection = connection, .once = once};
	const int status = watch(&w);

	free_all(w.runs.at, w.files.at);
	arena_release(&w.arena);
	return status;
}

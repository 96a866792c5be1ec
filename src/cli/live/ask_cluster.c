/* ask_cluster - runs the commands that read a cluster for `can`, and answers for their outputs */
#include "cli/live/ask_cluster_p.h"

#include <string.h>

#include "cli/command_input_p.h"
#include "cli/live/known_members_p.h"
#include "cli/live/live_cluster_p.h"
#include "cli/read_files_p.h"
#include "imports/from_exports.h"

/* Imports the outputs only for their positions. The import of the second sample reports errors. */
static void import_first_sample(const struct options *set, const word_list *paths,
                                struct exports *e)
{
	VEC_EACH(path, paths) {
		struct source file;
		struct read_error error;

		if (read_input_file(set, *path, &file, &error))
			exports_read(e, &file, file.name, false);
	}
	inventory_finish(&e->inv);
}

/* Lists the words of the question that are servers in --connect, or their hosts. */
static void list_asked_hosts(const struct invocation *in, struct connection *c, word_list *ret)
{
	struct arena *a = &c->given.arena;
	CLEANUP(vec_release) word_list names = {0};

	VEC_EACH(contact, &c->contacts) {
		for (const char *at = *contact; *at; at += strspn(at, ",")) {
			const char *address = arena_strndup(a, at, strcspn(at, ","));

			vec_push(&names, address);
			vec_push(&names, read_address(a, address).host);
			at += strlen(address);
		}
	}
	ARRAY_EACH(word, in->words, in->nbefore)
		if (list_has(&names, *word))
			vec_push(ret, *word);
}

static int answer_for_outputs(struct invocation in, struct connection *c, struct import_poller *l)
{
	CLEANUP(vec_release) word_list words = {0}, hosts = {0};
	CLEANUP(exports_end) struct exports first;
	struct live_cluster live = {
		.outputs.kind = c->kind,
		.connection = c,
		.worked = import_poller_working_variant(l),
		.has_own_command = !in.set.connect,
		.outputs.words = in.words + in.nbefore,
		.outputs.nwords = in.nwords - in.nbefore,
	};

	in.set.live = &live;
	import_poller_set_options(l, &in.set);
	import_poller_add_outputs(l, &words);
	import_poller_read_answers(l, &c->given.arena, &live.outputs);
	begin_exports(&first, &in.set);
	if (import_poller_has_positions(l)) {
		import_first_sample(&in.set, &words, &first);
		import_poller_sample_again(l);
		import_poller_read_answers(l, &c->given.arena, &live.outputs);
		live.outputs.first_sample = &first.inv;
	}
	list_asked_hosts(&in, c, &hosts);
	live.outputs.hosts = hosts.at;
	live.outputs.nhosts = hosts.len;
	ARRAY_EACH(word, in.words, in.nbefore)
		vec_push(&words, *word);
	in.words = words.at;
	in.nwords = in.nbefore = words.len;
	return command_input_run(&in);
}

static int run_commands(const struct invocation *in, struct connection *c, bool is_repeated)
{
	struct import_poller *l;
	int status = import_poller_begin(&l, &(struct import_poller_options){
		.runs = c->runs.at, .nruns = c->runs.len, .kind = c->kind, .elsewhere = c->elsewhere,
		.partial = in->set.connect != NULL, .timeout = c->timeout, .quiet = is_repeated,
		.deadline = in->set.waiting ? in->set.waiting->end : 0, .known = in->set.known,
	});

	if (status != EXIT_OK)
		return status;
	status = answer_for_outputs(*in, c, l);
	import_poller_end(l);
	return status;
}

static int ask_with_own_command(const struct invocation *in, bool is_repeated)
{
	CLEANUP(connection_release) struct connection c = {0};
	int status = via_read(&c.given.via, in->set.via, &c.given.arena);

	for (size_t i = in->nbefore; i < in->nwords; i++)
		vec_push(&c.given.words, in->words[i]);
	if (status == EXIT_OK)
		status = add_own_command(&c.runs, &c.given.words, in->set.via, &c.given.arena);
	return status == EXIT_OK ? run_commands(in, &c, is_repeated) : status;
}

int ask_cluster(const struct invocation *in, bool is_repeated)
{
	if (!in->set.connect)
		return ask_with_own_command(in, is_repeated);
	CLEANUP(connection_release) struct connection c;
	struct invocation connected = *in;
	int status = connection_open(&c, in, true);
	const char *why;

	if (status != EXIT_OK)
		return status;
	if (in->set.dry_run) {
		print_connection(&c);
		return EXIT_OK;
	}
	connected.set.connection = &c;
	connected.set.known = known_members_new(&in->set, c.cluster, &why);
	status = run_commands(&connected, &c, is_repeated);
	known_members_free(connected.set.known);
	return status;
}

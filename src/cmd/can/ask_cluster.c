/* ask_cluster - runs the commands that read a cluster for `can`, and answers for their outputs */
#include "cmd/can/ask_cluster_p.h"

#include <string.h>

#include "cmd/can/can_answer_p.h"
#include "cmd/can/host_lookups_p.h"
#include "cmd/can/live_cluster_p.h"
#include "input/exports/from_exports.h"
#include "input/poll/import_poller.h"
#include "input/poll/known_members.h"
#include "input/read_files.h"
#include "io/exit_status.h"

/* Lists the words of the question that are servers in --connect, or their hosts. */
static void list_asked_hosts(const struct input_request *in, struct connection *c, word_list *ret)
{
	struct arena *a = &c->given.arena;
	CLEANUP(vec_release) word_list servers = {0};

	list_named_servers(c, &servers);
	ARRAY_EACH(word, in->words, in->nbefore)
		VEC_EACH(server, &servers)
			if (!strcmp(*server, *word) || !strcmp(address_read(a, *server).host, *word))
				vec_push(ret, *word);
}

static void read_replies(struct live_cluster *live, const struct import_poller *l)
{
	struct arena *a = &live->connection->given.arena;

	live->outputs.replies = import_poller_replies(l, a, &live->outputs.nreplies);
}

/* The imports before the one that answers the question. Each is compared with the one before. */
struct samples {
	const struct input_request *in;
	struct live_cluster *live;
	struct import_poller *poller;
	const word_list *paths;
	struct exports all[4];
	size_t n;
};

static void samples_release(struct samples *s)
{
	ARRAY_EACH(e, s->all, s->n)
		exports_end(e);
}

/* Imports the outputs only for their names and positions. The final import reports errors. */
static struct inventory *import_sample(struct samples *s)
{
	struct exports *e = &s->all[s->n++];

	files_begin_exports(e, s->in);
	VEC_EACH(path, s->paths) {
		struct source file;
		struct read_error error;

		if (files_read_one(s->in, *path, &file, &error))
			exports_read(e, &file, file.name, false);
	}
	inventory_finish(&e->inv);
	return &e->inv;
}

static void ask_again(struct samples *s, double watch)
{
	import_poller_sample_again(s->poller, watch);
	read_replies(s->live, s->poller);
	s->live->outputs.earlier_sample = &s->all[s->n - 1].inv;
}

/* Imports the first outputs, and again if only a lookup shows whose answers they are. */
static void take_first_sample(struct samples *s)
{
	struct live_cluster *live = s->live;

	look_up_unknown_hosts(live->connection, import_sample(s), &live->outputs);
	if (live->outputs.nlookups)
		import_sample(s);
}

/* Asks the members until their answers show whether they keep up. */
static void watch_members(struct samples *s)
{
	/* if other commands took long meanwhile, even a slow member has reached these */
	if (import_poller_has_old_positions(s->poller)) {
		ask_again(s, 0);
		import_sample(s);
	}
	ask_again(s, 0);
	const struct inventory *now = import_sample(s);

	if (now->has_standstill || !import_poller_has_watched(s->poller, now->idle_watch))
		ask_again(s, now->idle_watch);
}

static int answer_for_outputs(struct input_request in, const struct can_options *set,
                              struct connection *c, struct import_poller *l)
{
	CLEANUP(vec_release) word_list words = {0}, hosts = {0};
	CLEANUP(samples_release) struct samples samples = {.in = &in, .poller = l, .paths = &words};
	struct live_cluster live = {
		.outputs.kind = c->kind,
		.connection = c,
		.worked = import_poller_working_variant(l),
		.has_own_command = !set->connection.connect,
		.outputs.words = in.words + in.nbefore,
		.outputs.nwords = in.nwords - in.nbefore,
	};

	samples.live = &live;
	in.live.outputs = &live.outputs;
	import_poller_fill_input(l, &in.live);
	import_poller_add_outputs(l, &words);
	read_replies(&live, l);
	list_asked_hosts(&in, c, &hosts);
	if (hosts.len || live.outputs.nreplies || import_poller_has_positions(l))
		take_first_sample(&samples);
	if (import_poller_has_positions(l))
		watch_members(&samples);
	live.outputs.hosts = hosts.at;
	live.outputs.nhosts = hosts.len;
	vec_append(&words, in.words, in.nbefore);
	in.words = words.at;
	in.nwords = in.nbefore = words.len;
	return can_answer(&in, set, &live);
}

static int run_commands(const struct input_request *in, const struct can_options *set,
                        struct connection *c, bool is_repeated)
{
	struct import_poller *l;
	int status = import_poller_begin(&l, &(struct import_poller_options){
											 .runs = c->runs.at,
											 .nruns = c->runs.len,
											 .kind = c->kind,
											 .elsewhere = c->elsewhere,
											 .partial = set->connection.connect != NULL,
											 .timeout = c->timeout,
											 .quiet = is_repeated,
											 .deadline = in->waiting ? in->waiting->end : 0,
											 .known = in->live.known,
										 });

	if (status != EXIT_OK)
		return status;
	status = answer_for_outputs(*in, set, c, l);
	import_poller_end(l);
	return status;
}

static int ask_with_own_command(const struct input_request *in, const struct can_options *set,
                                bool is_repeated)
{
	CLEANUP(connection_release) struct connection c = {0};
	int status = via_read(&c.given.via, set->connection.via, &c.given.arena);

	for (size_t i = in->nbefore; i < in->nwords; i++)
		vec_push(&c.given.words, in->words[i]);
	if (status == EXIT_OK)
		status = connection_add_own_command(&c.runs, &c.given.words, set->connection.via,
		                                    &c.given.arena);
	return status == EXIT_OK ? run_commands(in, set, &c, is_repeated) : status;
}

int ask_cluster(const struct input_request *in, const struct can_options *set, bool is_repeated)
{
	if (!set->connection.connect)
		return ask_with_own_command(in, set, is_repeated);
	CLEANUP(connection_release) struct connection c;
	struct input_request connected = *in;
	const struct connection_words line = {in->words, in->nwords, in->nbefore};
	int status = connection_open(&c, &set->connection, &line, true);
	const char *why;

	if (status != EXIT_OK)
		return status;
	if (set->connection.dry_run) {
		connection_print(&c);
		return EXIT_OK;
	}
	connected.live.contacts = &c.contacts;
	connected.live.known = known_members_new(&in->exports, set->connection.forget, c.cluster, &why);
	status = run_commands(&connected, set, &c, is_repeated);
	known_members_free(connected.live.known);
	return status;
}

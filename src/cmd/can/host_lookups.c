/*
 * host_lookups - resolves the hosts that the user named, if the cluster calls them otherwise.
 *
 * It runs getent, because a name must be resolved where the tools run, which --via can change.
 */
#include "cmd/can/host_lookups_p.h"

#include <string.h>

#include "input/poll/import_poller.h"
#include "io/exit_status.h"

void list_named_servers(struct connection *c, word_list *ret)
{
	VEC_EACH(contact, &c->contacts) {
		for (const char *at = *contact; *at; at += strspn(at, ",")) {
			const size_t len = strcspn(at, ",");

			vec_push(ret, arena_strndup(&c->given.arena, at, len));
			at += len;
		}
	}
}

/* `ahosts` has the IPv4 and IPv6 addresses of a name, and `hosts` has the names of an address. */
static struct polled_command lookup_of(struct connection_arguments *f, const char *host)
{
	const bool is_address = strchr(host, ':') || !host[strspn(host, "0123456789.")];
	struct polled_variant *variant = arena_alloc(&f->arena, sizeof(*variant));
	CLEANUP(vec_release) word_list words = {0};

	vec_push(&words, "getent");
	vec_push(&words, is_address ? "hosts" : "ahosts");
	vec_push(&words, host);
	vec_push(&words, NULL);
	*variant = (struct polled_variant){
		.words = via_words(&f->via, &words, false, &f->arena),
		.program = "getent",
		.server = host,
	};
	return (struct polled_command){
		.line = "getent",
		.variants = variant,
		.nvariants = 1,
		.is_for_each = true,
		.failure_rule = IS_QUESTION,
	};
}

void look_up_unknown_hosts(struct connection *c, struct inventory *inv, struct live_outputs *ret)
{
	struct arena *a = &c->given.arena;
	CLEANUP(vec_release) word_list servers = {0}, hosts = {0};
	CLEANUP(vec_release) polled_list runs = {0};
	struct import_poller *l;

	list_named_servers(c, &servers);
	VEC_EACH(server, &servers) {
		const char *host = TEXT(a, sb_add_host, address_read(a, *server).host, false);

		if (inventory_knows_server(inv, *server) || word_list_has(&hosts, host))
			continue;
		vec_push(&hosts, host);
		vec_push(&runs, lookup_of(&c->given, host));
	}
	const struct import_poller_options options = {
		.runs = runs.at,
		.nruns = runs.len,
		.timeout = c->timeout,
		.partial = true,
		.hides_failures = true,
	};

	if (!runs.len || import_poller_begin(&l, &options) != EXIT_OK)
		return;
	ret->lookups = import_poller_replies(l, a, &ret->nlookups);
	import_poller_end(l);
}

/* addresses - the parts of an address, and which of them the tools of a system can use */
#ifndef LIVE_ADDRESSES_H
#define LIVE_ADDRESSES_H

#include "base/strbuf.h"
#include "import/exports.h"

/*
 * The parts of an address; NULL if not given. `scheme` ends with "://", `user` with '@', and `path`
 * includes the query.
 */
struct address { const char *scheme, *user, *host, *port, *path; };

/*
 * Splits "https://ana@es1:9200/prod", "b1", "[::1]:9092" or "::1". The parts belong to the arena.
 */
struct address address_read(struct arena *a, const char *text);
/* Adds the host. An IPv6 address gets brackets if a port can follow, and none otherwise. */
void sb_add_host(struct strbuf *sb, const char *host, bool brackets);

/*
 * How the tools of a system get the scheme and the path of an address: see `schemes` in
 * import/readers/KIND.yaml.
 */
struct address_use {
	bool keeps_scheme;   /* it stays before the host, although the command has no URL */
	/* the word with the whole address, in place of the usual option; or NULL */
	const char *url;
	const char *options; /* words to add at the end of the command, or NULL */
	const char *path;    /* one more word after these, or NULL */
};

/*
 * Decides how each part of the address `text` is passed to the system's tools; no other code does.
 * Returns EXIT_OK, or EXIT_USAGE after a message if the commands would drop a part.
 */
int address_find_use(const struct export_commands *system, const char *text, struct arena *a,
                     struct address_use *ret);

#endif

/* neutral_text - replaces the names of a model in a text with neutral ones */
#include "cmd/share/neutral_text.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/characters.h"
#include "base/path.h"
#include "base/table.h"
#include "base/text.h"
#include "input/exports/imported.h"
#include "model/names.h"
#include "model/scenario.h"
#include "model/topology.h"

struct new_name { char *folded; const char *now; };

struct new_names {
	const struct model *from, *to;
	const struct source *source;
	const struct imported *imported;
	const char *nodes;
	VEC(struct new_name) all;
	struct table index; /* by the hash of `folded`, the old name without differences of case */
	size_t longest;     /* bytes of the longest name or path that is looked for */
};

/*
 * Replaces each run of white space by one space. With `joins`, removes it where a line was broken
 * inside a name, as in "az- 1". Returns the new length.
 */
static size_t squeeze(char *text, size_t len, bool joins)
{
	size_t kept = 0;

	for (size_t i = 0; i < len; i++) {
		bool space = text[i] == ' ' || (text[i] >= '\t' && text[i] <= '\r');

		if (!space || !kept || !strchr(joins ? " -/._:" : " ", text[kept - 1]))
			text[kept++] = space ? ' ' : text[i];
	}
	text[kept] = '\0';
	return kept;
}

/* Removes differences of case and white space. Returns NULL if the text isn't valid UTF-8. */
static char *fold(const char *text, size_t *len)
{
	char *folded = characters_normalize(text, len, true);

	if (folded)
		*len = squeeze(folded, *len, true);
	return folded;
}

static const char *find_folded(const struct new_names *n, const char *folded, size_t len)
{
	TABLE_EACH(at, &n->index, hash_bytes(folded, len)) {
		const struct new_name *name = &n->all.at[table_value(&n->index, at)];

		if (!strcmp(name->folded, folded))
			return name->now;
	}
	return NULL;
}

/* Of names that are the same, the first one counts. */
static void add_new_name(struct new_names *n, const char *old, const char *now)
{
	size_t len = strlen(old), folded_len = len;
	char *folded = len ? fold(old, &folded_len) : NULL;

	if (!folded || find_folded(n, folded, folded_len)) {
		free(folded);
		return;
	}
	table_add(&n->index, hash_bytes(folded, folded_len), (uint32_t)n->all.len);
	vec_push(&n->all, (struct new_name){folded, now});
	n->longest = len > n->longest ? len : n->longest;
}

/* Adds a part of a name, or another name, unless it is a number or a word that the page uses. */
static void add_other_name(struct new_names *n, const char *old, size_t len, const char *now)
{
	static const char *const usual[] = {"shard", "group", "partition", "service"};
	CLEANUP(free_pointer) char *name = xstrndup(old, len);
	bool is_usual = len < 2 || strspn(name, "0123456789") == len;

	for (size_t i = 0; i < COUNT_OF(usual); i++)
		is_usual |= !ascii_casecmp(name, usual[i]);
	for (uint32_t i = 0; i < n->from->nlevels; i++)
		is_usual |= !ascii_casecmp(name, n->from->levels[i]);
	if (!is_usual)
		add_new_name(n, name, now);
}

/* Adds what shards are named after: "orders" of "orders-0", and both parts of "shop:orders". */
static void add_topics(struct new_names *n)
{
	for (uint32_t shard = 0; shard < n->from->nshards; shard++) {
		const char *name = str_text(n->from->strings, n->from->shards[shard].name);
		const struct service *sv = &n->to->services[model_service_of(n->to, shard)];
		const char *now = str_text(n->to->strings, sv->name);
		size_t all = strlen(name), len = all, colon = strcspn(name, ":");

		while (len && ascii_is_digit(name[len - 1]))
			len--;
		if (len && len < all && strchr("-_.", name[len - 1]))
			add_other_name(n, name, len - 1, now);
		if (colon == all)
			continue;
		add_other_name(n, name, colon, now);
		add_other_name(n, name + colon + 1, all - colon - 1, now);
	}
}

/* Adds the hosts, addresses and IDs that exports have, and host names without their domain. */
static void add_hosts(struct new_names *n)
{
	for (uint32_t i = 0; n->imported && i < n->imported->nnames; i++) {
		const char *name = n->imported->names[i].name, *domain = n->imported->names[i].domain;
		place_id p;

		if (place_resolve(n->from, domain, strlen(domain), &p, NULL, 0, NULL) != RESOLVE_OK)
			continue;
		add_other_name(n, name, strlen(name), place_name(n->to, p));
		add_other_name(n, name, strcspn(name, "."), place_name(n->to, p));
	}
	for (domain_id d = 1; d < n->from->ndomains; d++)
		add_other_name(n, place_name(n->from, d), strcspn(place_name(n->from, d), "."),
		               place_name(n->to, d));
}

/* Adds the names so far as people write them in a sentence: "broker 12" for "broker-12". */
static void add_names_with_spaces(struct new_names *n)
{
	for (size_t i = 0, end = n->all.len; i < end; i++) {
		CLEANUP(free_pointer) char *name = xstrdup(n->all.at[i].folded);

		for (char *at = name; *at && at[1]; at++)
			if (at > name && strchr("-_", *at))
				*at = ' ';
		if (strcmp(n->all.at[i].folded, n->all.at[i].now) != 0)
			add_new_name(n, name, n->all.at[i].now);
	}
}

/* Adds a path and its ends: "a/b/c", "b/c", and with `last` also "c". */
static void add_path(struct new_names *n, const char *path, bool last, const char *now)
{
	for (const char *at = path; *at; at++)
		if ((at == path || at[-1] == '/') && at[strspn(at, "./")] && (last || strchr(at, '/')))
			add_new_name(n, at, now);
}

/* The name of the working directory alone stays, because it can be any word. */
static void add_file_path(struct new_names *n, const char *path, bool is_typed, const char *now)
{
	size_t len = (size_t)(path_file_name(path) - path);
	CLEANUP(free_pointer) char *directory = xstrndup(path, len - !!len);

	add_path(n, path, true, now);
	add_path(n, directory, is_typed, "directory");
}

/* Adds a path as it was typed, and the real one. */
static void add_file(struct new_names *n, const char *path, const char *now)
{
	CLEANUP(free_pointer) char *real = path_real(path);

	add_file_path(n, path, true, now);
	if (real)
		add_file_path(n, real, false, now);
}

static void add_files(struct new_names *n)
{
	for (size_t i = 0; n->source && i < source_nfiles(n->source); i++) {
		const char *now = i < n->to->nfiles ? n->to->files[i] : "placement.yaml";

		add_file(n, source_file(n->source, i)->name, now);
	}
	if (n->nodes)
		add_file(n, n->nodes, "nodes.json");
}

static void add_new_names(struct new_names *n)
{
	const struct model *from = n->from, *to = n->to;

	for (place_id p = 1; p < from->ndomains + from->nshared; p++)
		add_new_name(n, place_name(from, p), place_name(to, p));
	for (uint32_t i = 0; i < from->nservices; i++)
		add_new_name(n, str_text(from->strings, from->services[i].name),
		             str_text(to->strings, to->services[i].name));
	for (uint32_t i = 0; i < from->nshards; i++)
		add_new_name(n, str_text(from->strings, from->shards[i].name),
		             str_text(to->strings, to->shards[i].name));
	for (uint32_t i = 0; i < from->nscenarios; i++)
		add_new_name(n, from->scenarios[i].name, to->scenarios[i].name);
	for (uint32_t i = 0; i < from->nservices; i++)
		add_new_name(n, from->services[i].sem.system, to->services[i].sem.system);
	add_topics(n);
	add_hosts(n);
	for (uint32_t i = 0; i < from->nshared; i++) {
		const char *kind = str_text(from->strings, from->shared[i].kind);

		add_other_name(n, kind, strlen(kind), "shared");
	}
	add_names_with_spaces(n);
	add_files(n);
}

static bool is_ip_address(const char *text)
{
	struct in6_addr address;

	return inet_pton(AF_INET, text, &address) == 1 ||
	       (strcmp(text, "::") != 0 && inet_pton(AF_INET6, text, &address) == 1);
}

/*
 * Finds the new name of a name, of a path such as "dc-b/rack-1", or of an IP address. Returns NULL
 * if it is none of these.
 */
static const char *find_new_name(const struct new_names *n, const char *text, size_t len)
{
	place_id p;

	if (memchr(text, '/', len)) {
		CLEANUP(free_pointer) char *path = xstrndup(text, len);

		if (place_resolve(n->from, path, squeeze(path, len, true), &p, NULL, 0, NULL) ==
		        RESOLVE_OK && p != ROOT)
			return place_name(n->to, p);
	}
	CLEANUP(free_pointer) char *folded = fold(text, &len);
	const char *now = folded ? find_folded(n, folded, len) : NULL;

	return now || !folded || !is_ip_address(folded) ? now : "address";
}

/* ASCII, Latin, Greek, Cyrillic and Armenian. Other scripts can have words without spaces. */
static bool is_in_word(int32_t cp)
{
	return cp < 0x80 ? ascii_is_letter((char)cp) || ascii_is_digit((char)cp) :
	                   cp >= 0xc0 && cp < 0x590;
}

/* Returns for each byte whether a word can begin or end before it. */
static bool *find_word_ends(const char *text, size_t len)
{
	bool *ends = xcalloc(len + 1, sizeof(*ends)), inside = false;
	int32_t cp;

	for (size_t at = 0; at < len; at += utf8_next(text + at, len - at, &cp)) {
		utf8_next(text + at, len - at, &cp);
		ends[at] = !inside || !is_in_word(cp);
		inside = is_in_word(cp);
	}
	ends[len] = true;
	return ends;
}

void sb_add_neutral_text(struct strbuf *sb, const struct model *from, const struct model *to,
                         const struct source *source, const struct imported *imported,
                         const char *nodes, const char *text)
{
	struct new_names names = {.from = from, .to = to, .source = source, .imported = imported,
	                          .nodes = nodes, .longest = 200};
	CLEANUP(sb_release) struct strbuf composed = {0};
	CLEANUP(free_pointer) char *line = xstrdup(text);
	size_t len = squeeze(line, strlen(line), false), n;

	text = text_composed(line, &len, &composed);
	CLEANUP(free_pointer) bool *ends = find_word_ends(text, len);
	add_new_names(&names);
	for (size_t at = 0; at < len; at += n) {
		const char *now = NULL;

		n = len - at < names.longest ? len - at : names.longest;
		for (n = ends[at] ? n : 0; n && !now; n -= !now)
			now = ends[at + n] ? find_new_name(&names, text + at, n) : NULL;
		if (now)
			sb_add(sb, now);
		else
			sb_addc(sb, text[at]);
		n += !n;
	}
	for (size_t i = 0; i < names.all.len; i++)
		free(names.all.at[i].folded);
	vec_free(&names.all);
	table_release(&names.index);
}

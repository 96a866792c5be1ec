/* job_names - tells names that stand for a job from generic ones, and from those of spares */
#include "model/job_names.h"

#include <string.h>

#include "base/ascii.h"
#include "model/host_words_p.h"
#include "model/names.h"
#include "model/topology.h"

/* Words for any machine, or for where it stands. */
static const char *const generic_words[] = {
	"az",     "bare", "baremetal", "blade", "bm",    "box",     "compute", "dc",   "ec",   "guest",
	"host",   "hv",   "instance",  "ip",    "linux", "machine", "metal",   "node", "pool", "rack",
	"server", "site", "srv",       "svr",   "vm",    "vps",     "worker",  "zone", NULL};
/* Beside other words, these can be part of a job's name, as in free-ipa. */
static const char *const idle_words[] = {"available", "empty",       "free",       "idle",   "new",
                                         "reserve",   "unallocated", "unassigned", "unused", NULL};
static const char *const spare_words[] = {"spare", "hotspare", "coldspare", NULL};
static const char *const words_for_all[] = {"all",  "ungrouped", "host", "machine",
                                            "node", "server",    "vm",   NULL};

/* A plural counts, too. */
static bool is_among_words(struct name_word word, const char *const *words)
{
	for (; *words; words++) {
		const size_t len = strlen(*words);
		const bool is_plural = word.len == len + 1 && ascii_lower(word.at[len]) == 's';

		if ((word.len == len || is_plural) && !ascii_ncasecmp(word.at, *words, len))
			return true;
	}
	return false;
}

bool host_name_tells_no_job(const struct model *m, domain_id host)
{
	struct name_word word = {place_name(m, host), 0};
	const char *end = word.at + strcspn(word.at, ".");
	bool has_job = false;

	while (next_name_word(&word, end)) {
		if (is_among_words(word, spare_words))
			return true;
		has_job |= word.len > 1 && !is_among_words(word, generic_words) &&
		           !is_among_words(word, idle_words) && !is_word_of_places(m, host, word);
	}
	return !has_job;
}

bool host_name_tells_role(const struct model *m, domain_id host, enum role role)
{
	static const char *const backup_words[] = {"archive", "backup", "bak", "barman", "bkp", "borg",
	                                           "nas", "offsite", "pbs", "restic", NULL};
	static const char *const witness_words[] = {"arb", "arbiter", "qdevice", "quorum", "tie",
	                                            "tiebreaker", "witness", NULL};
	struct name_word word = {place_name(m, host), 0};
	const char *end = word.at + strcspn(word.at, ".");

	while (next_name_word(&word, end))
		if (is_among_words(word, role == ROLE_BACKUP ? backup_words : witness_words))
			return true;
	return false;
}

/* ---- groups ---- */

static bool is_separator(char c)
{
	return c && strchr("-_. ", c);
}

/*
 * Returns the rest of a name after a part, or NULL if it doesn't begin with that. Case and
 * separators don't count, because Ansible writes us_east_1a for us-east-1a.
 */
static const char *skip_part(const char *name, const char *part)
{
	for (;; name++, part++) {
		while (is_separator(*name))
			name++;
		while (is_separator(*part))
			part++;
		if (!*part)
			return name;
		if (ascii_lower(*name) != ascii_lower(*part))
			return NULL;
	}
}

/* Skips words such as "zone" and "hosts", and the name of a level. */
static const char *skip_filler(const char *name, const char *level)
{
	const char *rest = skip_part(name, level);
	struct name_word word = {name, 0};

	if (rest)
		return rest;
	if (next_name_word(&word, name + strlen(name)) && word.at == name &&
	    is_among_words(word, generic_words))
		return skip_part(name + word.len, "");
	return name;
}

/* Returns whether a name is that of a place, as fra, zone_fra and fra_hosts are. */
static bool is_named_after(const struct model *m, const char *name, place_id p)
{
	const char *level = place_level_name(m, p);
	const char *rest = skip_part(name, place_name(m, p));

	if (!rest)
		rest = skip_part(skip_filler(name, level), place_name(m, p));
	return rest && !*skip_filler(rest, level);
}

/* A group that is named after a single machine, such as bastion, is that machine's job. */
static bool is_named_after_domain(const struct model *m, const char *name)
{
	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if ((p >= m->ndomains || (domain_has_children(m, p) && !place_is_hidden(m, p))) &&
		    is_named_after(m, name, p))
			return true;
	return false;
}

bool group_name_tells_no_job(const struct model *m, const char *name)
{
	struct name_word word = {name, 0};
	bool has_word = false, has_job = false;

	while (next_name_word(&word, name + strlen(name))) {
		if (is_among_words(word, spare_words))
			return true;
		has_word = true;
		has_job |= !is_among_words(word, words_for_all) && !is_among_words(word, idle_words);
	}
	return (has_word && !has_job) || is_named_after_domain(m, name);
}

/* unknown_words - says what is unknown, what could be the case, and how to find out */
#include "words/unknown_words.h"

#include <string.h>

#include "analysis/unknowns/taken_machines.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/assumed_setting.h"
#include "model/copy_limits.h"
#include "model/service.h"
#include "model/shard.h"
#include "words/phrases.h"

/* ---- settings ---- */

void sb_add_expected_setting(struct strbuf *sb, const char *pattern)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!strcmp(pattern, ABSENT_SETTING) || !strcmp(pattern, "?*") || !*pattern) {
		sb_add(sb, !*pattern ? "empty" : *pattern == '?' ? "not empty" : "missing");
		return;
	}
	for (const char *at = pattern; *at; at++) {
		const char *end = *at == '[' ? strchr(at, ']') : NULL;

		if (*at == '*')
			sb_add(&text, "...");
		else
			sb_addc(&text, end ? at[1] : *at);
		at = end ? end : at;
	}
	sb_add_phrase(sb, NULL, "{text %s}", sb_text(&text));
}

void sb_add_expected_output(struct strbuf *sb, const struct assumed_setting *a)
{
	const char *expect = a->expect[0], *name = a->names[0];
	CLEANUP(sb_release) struct strbuf value = {0};

	sb_add_expected_setting(&value, expect);
	if (!strcmp(expect, ABSENT_SETTING))
		sb_add_phrase(sb, NULL, "check that {text %s} is not set", name);
	else if (!strcmp(expect, "?*"))
		sb_add_phrase(sb, NULL, "check that {text %s} is not empty", name);
	else if (setting_is_expected(a, NULL))
		sb_add_phrase(sb, NULL, "check that {text %s} is '%s' or not set", name, sb_text(&value));
	else
		sb_add_phrase(sb, NULL, "check that {text %s} is '%s'", name, sb_text(&value));
}

/* ---- parts of an unknown ---- */

bool unknown_is_default_copies(const struct unknown *u)
{
	return !u->is_listed && strstr(u->id, "-replication_factor");
}

/* Says what a default leaves open. Only a rare premise has no sentence of its own. */
static void add_open_default(struct strbuf *sb, const struct model *m, const struct unknown *u)
{
	const struct service *sv = &m->services[u->service];
	const struct copy_limit *limit = copies_unconfirmed_limit(&sv->sem.copies);

	if (unknown_row(u)->details == DETAILS_SPREAD && limit)
		sb_add_phrase(
			sb, m, "the file doesn't say whether {service %u} spreads its copies over {kinds %u}",
			u->service, limit->level);
	else if (unknown_is_default_copies(u))
		sb_add_phrase(sb, m, "the file doesn't say how many copies of its data {service %u} keeps",
		              u->service);
	else
		sb_add_phrase(
			sb, m,
			"the result for {service %u} assumes that {text %s}, but the file doesn't say so",
			u->service, u->assumes);
}

void sb_add_unknown(struct strbuf *sb, const struct model *m, const struct unknown *u)
{
	if (u->text) {
		sb_add_phrase(sb, NULL, "{text %s}", u->text);
	} else if (unknown_counts_copies(u)) {
		sb_add_phrase(sb, m,
		              "the file doesn't say how many copies {service %u} keeps on its %u "
		              "machines",
		              u->service, shard_count_members(m, m->services[u->service].first_shard));
	} else if (!unknown_is_missing_need(u)) {
		add_open_default(sb, m, u);
	} else if (u->need.service != NO_SERVICE) {
		sb_add_phrase(sb, m, "{service %u} needs {text %s}, but the file doesn't link them",
		              u->service, u->assumes);
	} else {
		sb_add_phrase(sb, m, "{service %u} needs {text %s}, which %s", u->service, u->assumes,
		              u->is_of_exports ? "the exports don't show" : "the file lacks");
	}
}

static void add_state_reading(struct strbuf *sb, const struct model *m, const struct unknown *u,
                              const struct step *step)
{
	uint32_t taken = 0;

	ARRAY_EACH(machine, u->machines, u->nmachines)
		taken += step && step_takes_machine(m, step, *machine);
	if (u->nmachines == 1)
		sb_add_phrase(sb, m, "{place %u} is %s", u->machines[0], taken ? "up" : "down");
	else if (taken == u->nmachines)
		sb_add(sb, "they are up");
	else
		sb_add(sb, taken ? "the others are down" : "they are down");
}

static void add_usual_copies(struct strbuf *sb, const struct model *m, const struct copies *usual)
{
	const struct copy_limit *assumed = copies_unconfirmed_limit(usual);

	sb_addf(sb, "it keeps the usual %u copies", usual->n);
	if (assumed)
		sb_add_phrase(sb, m, " in any {kinds %u}", assumed->level);
}

void sb_add_interpretation(struct strbuf *sb, const struct model *m, const struct unknown *u,
                           const struct step *step)
{
	const struct interpretation_row *row = unknown_row(u);

	if (u->worse)
		sb_add_phrase(sb, NULL, "{text %s}", u->worse);
	else if (row->changes == CHANGES_STATES)
		add_state_reading(sb, m, u, step);
	else if (row->changes == CHANGES_LOCATIONS)
		sb_add_phrase(sb, m, "that is the same {kind %u}", u->location.level);
	else if (row->changes == CHANGES_PLACES)
		sb_add(sb, step ? "it runs there" : "it runs in a domain that fails");
	else if (unknown_counts_copies(u))
		add_usual_copies(sb, m, &m->services[u->service].usual_copies);
	else if (unknown_is_split_brain(u))
		sb_add(sb, "clients reach more than one");
	else if (unknown_pods(u)->restarts)
		sb_add(sb, "it must keep running");
	else if (!unknown_is_budget(u) && (unknown_pods(u)->spare || unknown_gap(u)->spare))
		sb_add(sb, "it can't spare more");
	else if (unknown_is_missing_need(u) && u->need.service != NO_SERVICE)
		sb_add_phrase(sb, m, "it needs {service %u}", u->need.service);
	else
		sb_add_phrase(sb, m, row->worse ? row->worse : "that isn't so", u->service);
}

const char *unknown_settling_command(struct strbuf *buffer, const struct unknown *u)
{
	const char *run = unknown_value(u)->setting ? unknown_value(u)->setting->run : u->run;

	if (!run)
		return NULL;
	const char *comment = strstr(run, "   # ");
	sb_add_clean(buffer, run, comment ? (size_t)(comment - run) : strlen(run));
	return sb_text(buffer);
}

bool sb_add_unknown_fix(struct strbuf *sb, const struct model *m, const struct unknown *u)
{
	if (unknown_counts_copies(u)) {
		const struct service *sv = &m->services[u->service];
		const uint32_t listed = shard_size(m, sv->first_shard);

		if (sv->usual_copies.all)
			sb_addf(sb, "write 'replication_factor: %u', or %u if each machine has a copy",
			        sv->usual_copies.n, listed);
		else
			sb_addf(sb, "list the machines of each shard under 'shards', or write "
			        "'replication_factor: %u' if each machine has a copy", listed);
		if (!sv->nspread && copies_unconfirmed_limit(&sv->usual_copies)) {
			sb_add(sb, "; if it spreads them, add '");
			sb_add_spread_confirmation(sb, m, sv, &sv->usual_copies);
			sb_addc(sb, '\'');
		}
		return true;
	}
	/* there may be no file to edit */
	if (unknown_is_missing_need(u) && u->is_of_exports) {
		sb_add(sb, u->run ? "" : "add an export of them");
		return !u->run;
	}
	if (u->fix)
		sb_add_phrase(sb, NULL, "{text %s}", u->fix);
	return u->fix;
}

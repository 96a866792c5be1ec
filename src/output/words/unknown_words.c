/* unknown_words - says what is unknown, what could be the case, and how to find out */
#include "output/words/unknown_words.h"

#include <string.h>

#include "analysis/unknowns/interpretations.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/assumed_setting.h"
#include "model/service.h"
#include "model/shard.h"
#include "output/words/phrases.h"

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
	else if (is_expected_setting(a, NULL))
		sb_add_phrase(sb, NULL, "check that {text %s} is '%s' or not set", name, sb_text(&value));
	else
		sb_add_phrase(sb, NULL, "check that {text %s} is '%s'", name, sb_text(&value));
}

/* ---- parts of a doubt ---- */

void sb_add_doubt(struct strbuf *sb, const struct model *m, const struct doubt *d)
{
	if (d->text) {
		sb_add_phrase(sb, NULL, "{text %s}", d->text);
	} else if (d->reading == READING_COPIES) {
		sb_add_phrase(sb, m, "the file doesn't say how many copies {service %u} keeps on its %u "
		              "machines", d->service, shard_size(m, m->services[d->service].first_shard));
	} else if (d->reading != READING_SERVICE) {
		sb_add_phrase(sb, m, "the file doesn't confirm for {service %u} that {text %s}", d->service,
		              d->assumes);
	} else if (d->need.service != NO_SERVICE) {
		sb_add_phrase(sb, m, "{service %u} depends on {text %s}, but has no 'needs' for them",
		              d->service, d->assumes);
	} else {
		sb_add_phrase(sb, m, "{service %u} needs {text %s}, which %s", d->service, d->assumes,
		              d->is_of_exports ? "the exports don't show" : "the file lacks");
	}
}

static void add_state_reading(struct strbuf *sb, const struct model *m, const struct doubt *d,
                              const struct step *step)
{
	uint32_t taken = 0;

	ARRAY_EACH(machine, d->machines, d->nmachines)
		taken += step && step_takes_machine(m, step, *machine);
	if (d->nmachines == 1)
		sb_add_phrase(sb, m, "{place %u} is %s", d->machines[0], taken ? "up" : "down");
	else if (taken == d->nmachines)
		sb_add(sb, "they are up");
	else
		sb_add(sb, taken ? "the others are down" : "they are down");
}

void sb_add_reading(struct strbuf *sb, const struct model *m, const struct doubt *d,
                    const struct step *step)
{
	if (d->worse)
		sb_add_phrase(sb, NULL, "{text %s}", d->worse);
	else if (d->reading == READING_STATE)
		add_state_reading(sb, m, d, step);
	else if (d->reading == READING_BUDGET)
		sb_add(sb, "an evicted pod doesn't become ready elsewhere");
	else if (d->reading == READING_LEADER)
		sb_add_phrase(sb, m, "the leader of {service %u} is there", d->service);
	else if (d->restarts)
		sb_add(sb, "it must keep running");
	else if (d->spare)
		sb_add(sb, "it can't spare more");
	else if (d->reading == READING_MORE)
		sb_add(sb, "a shard that isn't listed has no spare");
	else if (d->reading == READING_LOCATION)
		sb_add_phrase(sb, m, "that is the same {kind %u}", d->level);
	else if (d->reading == READING_PLACE)
		sb_add(sb, step ? "it runs there" : "it runs in a domain that fails");
	else if (d->reading == READING_COPIES)
		sb_addf(sb, "it keeps the usual %u copies", m->services[d->service].usual_copies.n);
	else if (d->reading == READING_SERVICE && d->need.service != NO_SERVICE)
		sb_add_phrase(sb, m, "it needs {service %u}", d->need.service);
	else if (d->reading == READING_SERVICE)
		sb_add(sb, "they run on the same machines");
	else
		sb_add(sb, "that isn't so");
}

const char *doubt_command(struct strbuf *buffer, const struct doubt *d)
{
	const char *run = d->setting ? d->setting->run : d->run;

	if (!run)
		return NULL;
	const char *comment = strstr(run, "   # ");
	sb_add_clean(buffer, run, comment ? (size_t)(comment - run) : strlen(run));
	return sb_text(buffer);
}

bool sb_add_doubt_fix(struct strbuf *sb, const struct model *m, const struct doubt *d)
{
	if (d->reading == READING_COPIES) {
		const struct service *sv = &m->services[d->service];
		const uint32_t listed = shard_size(m, sv->first_shard);

		if (sv->usual_copies.all)
			sb_addf(sb, "write 'replication_factor: %u', or %u if each machine has a copy",
			        sv->usual_copies.n, listed);
		else
			sb_addf(sb, "list the machines of each shard under 'shards', or write "
			        "'replication_factor: %u' if each machine has a copy", listed);
		return true;
	}
	if (d->reading == READING_SERVICE && d->is_of_exports) { /* there may be no file to edit */
		sb_add(sb, d->run ? "" : "add an export of them");
		return !d->run;
	}
	if (d->fix)
		sb_add_phrase(sb, NULL, "{text %s}", d->fix);
	return d->fix;
}

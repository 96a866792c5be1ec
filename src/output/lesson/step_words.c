/* step_words - the actions of a slide as sentences */
#include "output/lesson/step_words.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "words/name_words.h"
#include "words/phrases.h"

enum { MAX_NAMED = 6 };

/* What happens to one domain, and to several. */
static const char *const predicates[VERBS][2] = {
	[VERB_KILL] = {"fails", "fail"},
	[VERB_DRAIN] = {"is shut down", "are shut down"},
	[VERB_HEAL] = {"comes back", "come back"},
	[VERB_REPLACE] = {"comes back empty", "come back empty"},
	[VERB_ISOLATE] = {"is cut off", "are cut off"},
};

static bool is_about_domain(const struct action *a)
{
	return predicates[a->verb][0] && a->place != NO_PLACE;
}

/* Adds "a and b fail", for the first actions with the same verb. Returns how many those are. */
static size_t add_domains(struct strbuf *sb, const struct model *m, const struct action *actions,
                          size_t n)
{
	CLEANUP(vec_release) place_list places = {0};

	while (places.len < n && actions[places.len].verb == actions->verb &&
	       is_about_domain(&actions[places.len])) {
		const place_id p = actions[places.len].place;

		vec_push(&places, p);
	}
	sb_add_list_of(sb, m, places.at, places.len, MAX_NAMED, sb_add_place);
	sb_addf(sb, " %s", predicates[actions->verb][places.len > 1]);
	return places.len;
}

static void add_slowness(struct strbuf *sb, const struct model *m, const struct action *a)
{
	const duration late = (duration)a->late_ms * 1000;

	if (!late)
		sb_add_phrase(sb, m, "{place %u} is no longer slow", a->place);
	else if (a->disk)
		sb_add_phrase(sb, m, "{place %u} takes {exact %jd} longer to write to disk", a->place,
		              late);
	else
		sb_add_phrase(sb, m, "{place %u} answers {exact %jd} later", a->place, late);
}

static void add_link(struct strbuf *sb, const struct model *m, const struct action *a)
{
	if (a->other == NO_PLACE)
		sb_add_phrase(sb, m, "{place %u} is connected again", a->place);
	else if (a->verb == VERB_JOIN)
		sb_add_phrase(sb, m, "{place %u} can reach {place %u} again", a->place, a->other);
	else
		sb_add_phrase(sb, m, "{place %u} can no longer reach {place %u}", a->place, a->other);
}

/* Adds an action on a service, or on one of its shards. */
static void add_operation(struct strbuf *sb, const struct model *m, const struct action *a)
{
	static const char *const operations[VERBS] = {[VERB_RESTORE] = "is restored from a backup",
	                                              [VERB_ACCEPT] = "is forced to recover",
	                                              [VERB_ADD] = "adds a replica",
	                                              [VERB_REMOVE] = "gives up its replica",
	                                              [VERB_STOP] = "crashes"};

	if (a->shard == NO_SHARD)
		sb_add_name_of_service(sb, m, a->service);
	else
		sb_add_phrase(sb, m, "{shard %u}", a->shard);
	sb_addf(sb, " %s", operations[a->verb]);
	if (a->place != NO_PLACE)
		sb_add_phrase(sb, m, " on {place %u}", a->place);
}

/* A name is never capitalized, but these words are at the start of a sentence. */
static void add_words(struct strbuf *sb, const char *words, bool is_start)
{
	sb_addc(sb, is_start ? ascii_upper(*words) : *words);
	sb_add(sb, words + 1);
}

/* Adds a clause for the first of `n` actions, and others like it. Returns how many it covers. */
static size_t add_clause(struct strbuf *sb, const struct model *m, const struct action *a, size_t n,
                         bool is_start)
{
	if (is_about_domain(a))
		return add_domains(sb, m, a, n);
	if (a->verb == VERB_HEAL)
		add_words(sb, "everything comes back", is_start);
	else if (a->verb == VERB_REPAIR)
		add_words(sb, "the systems get time to repair themselves", is_start);
	else if (a->verb == VERB_SLOW)
		add_slowness(sb, m, a);
	else if (a->verb == VERB_CUT || a->verb == VERB_JOIN)
		add_link(sb, m, a);
	else
		add_operation(sb, m, a);
	return 1;
}

void sb_add_steps_in_words(struct strbuf *sb, const struct model *m, const struct step *steps,
                           size_t n)
{
	ARRAY_EACH(step, steps, n) {
		sb_add(sb, step > steps ? " Then " : "");
		for (size_t i = 0; i < step->nactions;) {
			sb_add(sb, i ? ", and " : "");
			i += add_clause(sb, m, step->actions + i, step->nactions - i, step == steps && !i);
		}
		sb_addc(sb, '.');
	}
}

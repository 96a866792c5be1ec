/* lesson - explains the answers of a lesson, and prints it as a page */
#include <stdio.h>
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "report/lesson.h"
#include "words/phrases.h"
#include "words/why_words.h"

enum { WIDTH = 80 };

const char *const expectation_words[EXPECTATIONS] = {
	[EXPECT_SPARE] = "spare left", [EXPECT_NO_SPARE] = "no spare", [EXPECT_STOP] = "stops",
	[EXPECT_LOSS] = "loses data",
};

#define MIN_PAUSE 10000000 /* microseconds; shorter pauses aren't mentioned */

/* ---- replicas that are down ---- */

static bool covers_all_down(const struct state *s, uint32_t shard, place_id p)
{
	const struct model *m = engine_model(state_engine(s));

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		domain_id at = shard_places(m, shard)[i];

		if (state_gone(s, at) && !place_covers(m, p, at))
			return false;
	}
	return true;
}

#define MAX_SHARED 64 /* maximum number of shared domains to check */

/* Returns a killed or drained domain that contains all replicas that are down, or NO_PLACE. */
static place_id find_cause(const struct state *s, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(s));
	uint32_t i = 0;

	while (i < shard_size(m, shard) && !state_gone(s, shard_places(m, shard)[i]))
		i++;
	if (i == shard_size(m, shard))
		return NO_PLACE;
	for (domain_id d = shard_places(m, shard)[i]; d != ROOT; d = m->domains[d].parent)
		if (state_mark(s, d) != MARK_NONE && covers_all_down(s, shard, d))
			return d;
	for (uint32_t k = 0; k < m->nshared && k < MAX_SHARED; k++)
		if (state_mark(s, m->ndomains + k) != MARK_NONE &&
		    covers_all_down(s, shard, m->ndomains + k))
			return m->ndomains + k;
	return NO_PLACE;
}

/* Adds text such as "2 of its 3 replicas depend on feed-7." */
static void add_down_replicas(struct strbuf *sb, const struct state *s, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(s));
	place_id cause = find_cause(s, shard);
	uint32_t size = shard_size(m, shard), down = 0;
	bool is_replica = false;

	for (uint32_t i = 0; i < size; i++) {
		down += state_gone(s, shard_places(m, shard)[i]) != 0;
		is_replica |= shard_places(m, shard)[i] == cause;
	}
	if (!down) {
		sb_add(sb, "Its replicas can't all reach each other.");
		return;
	}
	if (size == 1)
		sb_add(sb, "Its only replica");
	else if (down == size)
		sb_addf(sb, size == 2 ? "Both of its replicas" : "All %u replicas", size);
	else
		sb_addf(sb, "%u of its %u replicas", down, size);
	if (cause == NO_PLACE || is_replica) {
		sb_addf(sb, " %s %s.", down == 1 ? "is" : "are",
		        cause != NO_PLACE && state_mark(s, cause) == MARK_DRAINED ? "shut down" : "down");
		return;
	}
	if (cause < m->ndomains)
		sb_addf(sb, " %s in ", down == 1 ? "is" : "are");
	else
		sb_addf(sb, " %s on ", down == 1 ? "depends" : "depend");
	sb_add_phrase(sb, m, "{place %u}.", cause);
}

/* ---- consequences ---- */

/* Returns whether the short sentences below can explain the outcome. */
static bool is_simple(const struct expected *expected, const struct shard_why *w)
{
	const struct outcome *o = &w->outcome;

	/* the outcome must depend only on the shard's own replicas at the moment */
	if (o->split || w->waiting || w->unserved || w->voteless || w->unmet.service != NO_SERVICE)
		return false;
	if (expected->what == EXPECT_STOP)
		return w->write.ntallies == 1 && !w->write.tallies[0].holds;
	if (expected->what == EXPECT_LOSS)
		return o->data == DATA_LOST ||
		       (is_yes_or_partial(o->writes) && o->rpo > 0 && o->live < w->nreplicas);
	return true;
}

static void add_full_reason(struct strbuf *sb, const struct expected *expected,
                            const struct shard_why *w)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	why_sentence(&text, w);
	if (expected->what < EXPECT_STOP && text.len && text.text[0] >= 'a' && text.text[0] <= 'z')
		text.text[0] = (char)(text.text[0] - 'a' + 'A');
	sb_addf(sb, "%s%s.",
	        expected->what < EXPECT_STOP  ? "" :
	        expected->what == EXPECT_STOP ? "It stops: " :
	                                        "It loses data: ",
	        sb_text(&text));
}

static void add_running(struct strbuf *sb, const struct state *s, const struct expected *expected,
                        const struct shard_why *w)
{
	const struct model *m = engine_model(state_engine(s));
	uint32_t live = w->outcome.live;

	if (live == shard_size(m, expected->shard) &&
	    m->services[model_service_of(m, expected->shard)].nshards > 1)
		sb_add(sb, "All replicas of each shard are up.");
	else if (live == shard_size(m, expected->shard))
		sb_addf(sb,
		        live == 1 ? "Its only replica is up." :
		        live == 2 ? "Both replicas are up." :
		                    "All %u replicas are up.",
		        live);
	else
		sb_addf(sb,
		        expected->what == EXPECT_SPARE ? " %u %s up, so it keeps running." :
		                                         " %u %s up, no spare is left.",
		        live, live == 1 ? "is" : "are");
	if (expected->what == EXPECT_NO_SPARE && live == shard_size(m, expected->shard))
		sb_add(sb, " One more failure can stop it.");
}

void sb_add_expected(struct strbuf *sb, const struct state *s, const struct expected *expected)
{
	const struct model *m = engine_model(state_engine(s));
	struct shard_why w = {.replicas = NULL};
	const struct term_result *votes = &w.write.tallies[0];
	bool running = expected->what < EXPECT_STOP;

	state_why(s, expected->shard, &w);
	if (w.outcome.status == STATUS_SPLIT) {
		sb_add(sb, "Several sides accept writes, so their data differs, and some writes will be lost.");
	} else if (!is_simple(expected, &w)) {
		add_full_reason(sb, expected, &w);
	} else {
		if (!running || w.outcome.live < shard_size(m, expected->shard))
			add_down_replicas(sb, s, expected->shard);
		if (running)
			add_running(sb, s, expected, &w);
		else if (expected->what == EXPECT_STOP)
			sb_addf(sb, " It needs %u, and has %u.", votes->need, votes->have);
		else if (w.outcome.data == DATA_LOST)
			sb_add(sb, shard_semantics(m, expected->shard)->min_fragments > 1 ?
			           " Too few fragments are left." : " No other has the data.");
		else if (w.outcome.rpo == DURATION_NONE)
			sb_add(sb, " It keeps running, but recent writes are lost.");
		else
			sb_add_phrase(sb, NULL, " It keeps running, but up to {time %jd} of writes are lost.",
			              w.outcome.rpo);
	}
	if (w.outcome.rto != DURATION_NONE && w.outcome.rto >= MIN_PAUSE)
		sb_add_phrase(sb, NULL, is_yes_or_partial(w.outcome.writes) ?
		                                " Writes pause for {time %jd}." :
		                                " It can be back after {time %jd}.", w.outcome.rto);
}

bool is_loss_possible(const struct state *s, const struct expected *expected)
{
	return expected->what == EXPECT_STOP &&
	       state_outcome(s, expected->shard)->data == DATA_RECENT_LOST;
}

/* ---- the lesson as a page ---- */

static void print_filled(FILE *out, const char *before, const char *text)
{
	CLEANUP(sb_release) struct strbuf line = {0}, clean = {0};

	sb_add(&line, before);
	sb_add_clean(&clean, text, strlen(text));
	sb_add_filled(&line, sb_text(&clean), clean.len, strlen(before), WIDTH);
	fprintf(out, "%s\n", sb_text(&line));
}

static void print_slide(FILE *out, struct state *s, uint32_t number)
{
	const struct model *m = engine_model(state_engine(s));
	const struct lesson_step *slide = &m->lesson[number];
	CLEANUP(free_pointer) struct expected *all = xcalloc(m->nservices + 1ul, sizeof(*all));
	char before[16];

	snprintf(before, sizeof(before), "%3u   ", number + 1);
	if (slide->say)
		print_filled(out, before, slide->say);
	if (slide->nsteps) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add_sequence(&text, m, slide->steps, slide->nsteps);
		print_filled(out, slide->say ? "      " : before, sb_text(&text));
	}
	for (uint32_t i = 0; i < slide->nsteps; i++) {
		state_step(s, &slide->steps[i], NULL);
		expect_after_step(s, all);
	}
	if (slide->act == LESSON_ASK) {
		for (uint32_t i = 0; i < m->nservices; i++) {
			CLEANUP(sb_release) struct strbuf why = {0};

			if (!all[i].shards)
				continue;
			print_phrase(out, m, "      {service %u}: %s", i, expectation_words[all[i].what]);
			if (all[i].shards < m->services[i].nshards)
				fprintf(out, " in %u of %u shards", all[i].shards, m->services[i].nshards);
			fputc('\n', out);
			sb_add_expected(&why, s, &all[i]);
			sb_add(&why, is_loss_possible(s, &all[i]) ? " A loss isn't certain." : "");
			print_filled(out, "          ", sb_text(&why));
		}
	}
}

void lesson_page(FILE *out, struct engine *e)
{
	const struct model *m = engine_model(e);
	struct state *s = state_new(e);

	if (*m->title)
		print_filled(out, "", m->title);
	if (m->about && *m->about)
		print_filled(out, "", m->about);
	for (uint32_t i = 0; i < m->nlesson; i++) {
		fprintf(out, "\n");
		print_slide(out, s, i);
	}
	state_free(s);
}

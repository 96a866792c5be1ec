/* state_words - what has failed, and what ends an outage */
#include "words/state_words.h"

#include "base/mem.h"
#include "model/topology.h"
#include "words/name_words.h"
#include "words/phrases.h"

const char *state_end_of_outage(const struct outcome *o, uint32_t replicas)
{
	if (o->writes != AVAILABLE_NO)
		return NULL;
	if (o->held)
		return "while it waits";
	if (o->way == WAY_ALONE)
		return "until reconfigured";
	if (o->way == WAY_PROMOTE)
		return "until promoted";
	if (o->starting && o->live + o->starting == replicas)
		return "until started";
	return o->way == WAY_RESTORE ? "until restored" : "until back";
}

/* ---- simulated failures ---- */

void sb_add_place_and_kind(struct strbuf *sb, const struct model *m, place_id p)
{
	sb_add_place(sb, m, p);
	if (p < m->ndomains || !*str_text(m->strings, m->shared[p - m->ndomains].kind))
		return;
	sb_add_phrase(sb, m, " ({name %u})", m->shared[p - m->ndomains].kind);
}

/* Places that failed, were shut down, or were cut off from all others. Shared ones come first. */
enum simulated { FAILED, SHUT_DOWN, CUT_OFF, SIMULATED };

static void find_simulated(const struct state *s, enum simulated which, place_list *ret)
{
	const struct model *m = engine_model(state_engine(s));
	enum mark mark = which == FAILED ? MARK_KILLED : MARK_DRAINED;
	size_t ncuts;
	const struct cut *cuts = state_cuts(s, &ncuts);

	vec_clear(ret);
	for (size_t i = 0; which == CUT_OFF && i < ncuts; i++)
		if (cuts[i].other == NO_PLACE)
			vec_push(ret, cuts[i].place);
	if (which == CUT_OFF || !state_count_marks(s, mark))
		return;
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) == mark)
			vec_push(ret, p);
	for (place_id p = 0; p < m->ndomains; p++)
		if (state_mark(s, p) == mark)
			vec_push(ret, p);
}

static void add_cuts_between(struct strbuf *sb, const struct state *s, size_t most)
{
	const struct model *m = engine_model(state_engine(s));
	size_t n, said = 0;
	const struct cut *cuts = state_cuts(s, &n);

	for (size_t i = 0; i < n && said < most; i++) {
		if (cuts[i].other == NO_PLACE)
			continue;
		sb_add(sb, sb->len ? ", " : "");
		sb_add_place_and_kind(sb, m, cuts[i].place);
		sb_add(sb, " is cut from ");
		sb_add_place_and_kind(sb, m, cuts[i].other);
		said++;
	}
}

bool sb_add_cause(struct strbuf *sb, const struct state *s, size_t most)
{
	static const char *const words[SIMULATED][2] = {
		[FAILED] = {" failed", " failed"}, [SHUT_DOWN] = {" is shut down", " are shut down"},
		[CUT_OFF] = {" is cut off", " are cut off"},
	};
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(vec_release) place_list places = {0};
	size_t named = most ? most : 1;

	for (enum simulated which = 0; which < SIMULATED; which++) {
		find_simulated(s, which, &places);
		if (!places.len)
			continue;
		sb_add(&text, text.len ? ", " : "");
		sb_add_list_of(&text, m, places.at, places.len, named, sb_add_place_and_kind);
		sb_add(&text, words[which][places.len > 1]);
		if (which != FAILED || places.len > 1 || places.at[0] < m->ndomains || !most)
			continue;
		/* the members of a shared domain failed with it */
		const struct shared *shared = &m->shared[places.at[0] - m->ndomains];
		if (!shared->apart && shared->nmembers) {
			sb_add(&text, ", and ");
			sb_add_list_of(&text, m, shared->members, shared->nmembers, most,
			               sb_add_place_and_kind);
			sb_add(&text, " with it");
		}
	}
	add_cuts_between(&text, s, named);
	if (text.len)
		sb_addf(sb, "%s.", sb_text(&text));
	return text.len > 0;
}

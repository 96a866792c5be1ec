/* answer_notes - the causes and remedies below the table of `faultline whatif` */
#include <stdlib.h>
#include <string.h>

#include "report/whatif/whatif_p.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/situation_words.h"
#include "words/why_words.h"

enum { MOST_NOTES = 6, MOST_EXPLAINED_LINES = 200, MOST_NAMED = 3 };

/* One explanation, for a line or for several whole services. */
struct problem_note {
	const struct outcome_line *line; /* the first one */
	VEC(uint32_t) services;
	uint32_t nshards;
	place_id back;
	struct strbuf text;              /* about the first line alone */
};
typedef VEC(struct problem_note) problem_notes;

static void release_notes(problem_notes *notes)
{
	VEC_EACH(n, notes)
		free_all(n->services.at, n->text.text);
	vec_free(notes);
}

/* ---- the text of a note ---- */

static bool has_problem(const struct outcome_line *line)
{
	return line->damage >= DAMAGE_PARTIAL;
}

/* Adds "writes paused for 90 s (detect 30 s + promote 60 s)." */
static void add_pause(struct strbuf *sb, const struct outcome_table *t,
                      const struct outcome_line *line)
{
	CLEANUP(sb_release) struct strbuf parts = {0};

	why_rto(&parts, t->model, line->paused_shard, state_outcome(t->state, line->paused_shard));
	sb_add(sb, sb->len ? " Writes paused for " : "writes paused for ");
	if (line->pause == DURATION_NONE)
		sb_add(sb, "an unknown time");
	else
		sb_add_phrase(sb, NULL, "%s{time %jd}", line->pauses_differ ? "up to " : "", line->pause);
	if (parts.len)
		sb_addf(sb, " (%s)", sb_text(&parts));
	sb_addc(sb, '.');
}

/* Adds how long an outage lasts if nothing comes back, if somebody can end it. */
static void add_recovery_time(struct strbuf *sb, const struct outcome *o)
{
	bool restores = o->rto_parts >> RTO_RESTORE & 1;

	if (o->writes != ANSWER_NO || o->held || !o->rto || o->rto == DURATION_NONE)
		return;
	sb_add_phrase(sb, NULL, " %s takes about {time %jd} (RTO).",
	              restores ? "Recovery from the backup" : "Recovery", o->rto);
}

static bool needs_note(const struct outcome_line *line)
{
	return has_problem(line) || line->is_pause_too_long || line->now->outcome.incomplete;
}

static void add_incomplete(struct strbuf *sb, const struct outcome_table *t, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = explain_shard(t->state, shard);

	why_incomplete(sb, &why);
	sb_addc(sb, '.');
}

/* `check`, `cuts`, `worst` and `odds` count such a loss, because leaders change. */
static void add_risk_with_other_leader(struct strbuf *sb, const struct outcome *o)
{
	if (o->data == DATA_SAFE && o->data_if_moved != DATA_SAFE)
		sb_add(sb, " Recent writes are at risk if one of the failed replicas was the leader.");
}

static void add_note_text(struct strbuf *sb, const struct outcome_table *t,
                          const struct problem_note *n)
{
	const struct outcome_line *line = n->line;

	if (has_problem(line)) {
		sb_add_problem_note(sb, t->state, line->now, &(struct noted_shards){
			.first = line->examples[0], .n = n->nshards, .back = n->back, .sides = t->sides});
		add_recovery_time(sb, &line->now->outcome);
		add_risk_with_other_leader(sb, &line->now->outcome);
	} else if (line->now->outcome.incomplete) {
		add_incomplete(sb, t, line->examples[0]);
	}
	if (line->is_pause_too_long)
		add_pause(sb, t, line);
}

/* ---- notes ---- */

static bool is_whole_service(const struct model *m, const struct outcome_line *line)
{
	return line->nshards == m->services[line->service].nshards;
}

/* Returns the note about whole services that says the same as `n`, or NULL. */
static struct problem_note *find_same_note(problem_notes *notes, const struct model *m,
                                           const struct problem_note *n)
{
	if (!is_whole_service(m, n->line))
		return NULL;
	VEC_EACH(other, notes)
		if (is_whole_service(m, other->line) && other->back == n->back &&
		    !strcmp(sb_text(&other->text), sb_text(&n->text)))
			return other;
	return NULL;
}

/* Returns false if there is no room for the line. */
static bool note_line(problem_notes *notes, const struct outcome_table *t,
                      const struct outcome_line *line, place_id back)
{
	struct problem_note n = {.line = line, .nshards = line->nshards, .back = back};

	add_note_text(&n.text, t, &n);
	struct problem_note *same = find_same_note(notes, t->model, &n);

	if (!same && notes->len < MOST_NOTES) {
		vec_push(&n.services, line->service);
		vec_push(notes, n);
		return true;
	}
	sb_release(&n.text);
	if (!same)
		return false;
	vec_push(&same->services, line->service);
	same->nshards += line->nshards;
	return true;
}

static void add_shard_name(struct strbuf *sb, const struct model *m, uint32_t shard)
{
	sb_add_name(sb, m, m->shards[shard].name);
}

/* Adds "  db and web: ..." or "  orders (orders-1 and orders-4): ...". */
static void add_note(struct strbuf *sb, const struct outcome_table *t,
                     const struct problem_note *n)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(sb, "  ");
	sb_add_list_of(sb, t->model, n->services.at, n->services.len, MOST_NAMED,
	               sb_add_leading_service);
	if (!is_whole_service(t->model, n->line)) {
		sb_add(sb, " (");
		sb_add_list_of(sb, t->model, n->line->examples, n->nshards, LINE_EXAMPLES, add_shard_name);
		sb_addc(sb, ')');
	}
	add_note_text(&text, t, n);
	sb_addf(sb, ": %s\n", sb_text(&text));
}

static uint32_t count_listed_voters(const struct model *m, uint32_t shard)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += role_info[shard_roles(m, shard)[i]].votes;
	return n;
}

/* Explains "3 up, needs 2" for five members, once for each service. */
static void add_smaller_quorums(struct strbuf *sb, const struct outcome_table *t)
{
	uint32_t named = NO_SERVICE, n = 0;

	VEC_EACH(line, &t->lines) {
		const struct quorum_count *quorum = &line->now->quorum;
		const uint32_t shard = line->examples[0];

		if (n == MOST_NAMED || line->service == named || quorum->unit != UNIT_VOTES ||
		    quorum->margin == QUORUM_LOST ||
		    !counts_current_members(shard_semantics(t->model, shard)))
			continue;
		const uint32_t listed = count_listed_voters(t->model, shard);

		if (quorum->of >= listed || 2 * quorum->needed > listed)
			continue;
		sb_add(sb, "  ");
		sb_add_leading_service(sb, t->model, line->service);
		sb_add(sb, ": its quorum is smaller now, because it removes members that are down from its "
		           "voters.\n");
		named = line->service;
		n++;
	}
}

void sb_add_problem_notes(struct strbuf *sb, const struct outcome_table *t)
{
	CLEANUP(vec_release) line_list lines = {0};
	CLEANUP(release_notes) problem_notes notes = {0};
	CLEANUP(free_pointer) place_id *cures = NULL;
	size_t explained = 0;

	list_worst_lines(t, &lines);
	VEC_KEEP(line, &lines, needs_note(*line));
	if (t->worst >= DAMAGE_OUTAGE) {
		cures = xcalloc(t->model->nservices, sizeof(*cures));
		find_curing_places(t->state, cures);
	}
	for (size_t i = 0; i < lines.len && i < MOST_EXPLAINED_LINES; i++) {
		const struct outcome_line *line = lines.at[i];
		bool is_stopped = cures && line->damage >= DAMAGE_OUTAGE;

		explained += note_line(&notes, t, line, is_stopped ? cures[line->service] : NO_PLACE);
	}
	VEC_EACH(n, &notes)
		add_note(sb, t, n);
	add_smaller_quorums(sb, t);
	if (explained < lines.len)
		sb_add_phrase(sb, NULL, "  Not shown: {count %zu|more problem|more problems}. Add "
		              "--verbose for details.\n", lines.len - explained);
}

void sb_add_guessed_sides(struct strbuf *sb, const struct outcome_table *t)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(line, &t->lines) {
		const bool is_listed = services.len && services.at[services.len - 1] == line->service;

		if (line->now->side_is_guessed && !is_listed)
			vec_push(&services, line->service);
	}
	if (!services.len)
		return;
	sb_add(sb, "assumes: the larger side of the partition keeps ");
	sb_add_list_of(sb, t->model, services.at, services.len, MOST_NAMED, sb_add_leading_service);
	sb_add(sb, ", because the file doesn't say what decides a failover\n");
}

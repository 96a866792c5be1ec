/* cost_lines - puts regressions into words, with one line for those that only differ in places */
#include "advice/adviser_p.h"

#include "analysis/latency/latency.h"
#include "analysis/survive/survive.h"
#include "base/extent.h"
#include "model/implied.h"
#include "words/name_words.h"
#include "words/phrases.h"

enum { PLACES_NAMED = 4, SERVICES_NAMED = 4 };
#define NEW_MACHINE (NO_PLACE - 1) /* as the place of a regression */

/* ---- words ---- */

static void add_harm_of_regression(struct strbuf *sb, const struct model *m,
                                   const struct regression *r)
{
	static const char *const predicates[REGRESSION_KINDS] = {
		[REGRESSION_SPLIT_BRAIN] = "has a split brain, which can lose writes,",
		[REGRESSION_CONFLICTS] = "accepts conflicting writes",
		[REGRESSION_RISKS_ALL] = "stops and may lose all data",
		[REGRESSION_RISKS_PART] = "stops and may lose part of its data",
		[REGRESSION_STOPS] = "stops",
		[REGRESSION_NO_READS] = "also stops reads",
		[REGRESSION_STALE_READS] = "serves only stale reads",
		[REGRESSION_SOME_FAIL] = "fails some requests",
		[REGRESSION_LOSES_WRITES] = "loses writes",
		[REGRESSION_RISKS_WRITES] = "may lose writes",
		[REGRESSION_PAUSES] = "pauses",
	};

	if (!r->after || r->after == DURATION_NONE)
		sb_add(sb, predicates[r->kind]);
	else if (r->kind == REGRESSION_LOSES_WRITES)
		sb_add_phrase(sb, m, "loses up to {time %jd} of writes", (intmax_t)r->after);
	else if (r->kind == REGRESSION_RISKS_WRITES)
		sb_add_phrase(sb, m, "may lose up to {time %jd} of writes", (intmax_t)r->after);
	else
		sb_add_phrase(sb, m, "pauses {time %jd}", (intmax_t)r->after);
}

static void add_choice_of_places(struct strbuf *sb, const struct model *m,
                                 const struct regression *all, size_t n)
{
	const size_t shown = n > PLACES_NAMED ? PLACES_NAMED - 1 : n;

	for (size_t i = 0; i < shown; i++) {
		if (i)
			sb_add(sb, i + 1 < n ? ", " : " or ");
		if (all[i].place == NEW_MACHINE)
			sb_add(sb, "a new machine");
		else
			sb_add_plain_place(sb, m, all[i].place);
	}
	if (shown < n)
		sb_addf(sb, " or one of %zu more", n - shown);
}

static void add_slower_writes(struct strbuf *sb, const struct model *m,
                              const struct regression *all, size_t n)
{
	sb_add_phrase(sb, m, "writes to {service %u} then take {time %jd}", all->service,
	              (intmax_t)all->after);
	if (all->place == NO_PLACE && all->before)
		sb_add_phrase(sb, m, " instead of {time %jd}", (intmax_t)all->before);
	if (all->place != NO_PLACE) {
		sb_add(sb, " if ");
		add_choice_of_places(sb, m, all, n);
		sb_add(sb, " fails");
	}
	if (!model_sets_rtt(m))
		sb_add(sb, " (estimated)");
}

/* Adds `n` regressions that only differ in their places. */
static void add_cost(struct strbuf *sb, const struct model *m, const struct regression *all,
                     size_t n)
{
	if (all->kind == REGRESSION_SLOWER) {
		add_slower_writes(sb, m, all, n);
		return;
	}
	sb_add_phrase(sb, m, "{service %u} then ", all->service);
	if (all->kind == REGRESSION_TOLERANCE) {
		sb_add_phrase(sb, m,
		              all->after == 1 ? "survives only %u failed {kind %u} instead of %u" :
		                                "survives only %u failed {kinds %u} instead of %u",
		              (unsigned)all->after, all->level, (unsigned)all->before);
		return;
	}
	add_harm_of_regression(sb, m, all);
	if (all->place == NO_PLACE)
		return;
	sb_add(sb, " if ");
	add_choice_of_places(sb, m, all, n);
	sb_add(sb, all->is_partition ? " is cut off" : " fails");
}

bool is_same_harm(const struct regression *a, const struct regression *b)
{
	return a->service == b->service && a->kind == b->kind && a->is_partition == b->is_partition &&
	       a->after == b->after && a->place != NO_PLACE && b->place != NO_PLACE;
}

/* ---- lines ---- */

/* Regressions that only differ in their places. */
struct cost_line {
	const struct regression *at;
	size_t n;
	bool is_noted;
};
typedef VEC(struct cost_line) cost_lines;

static void list_lines(const regression_list *all, cost_lines *ret)
{
	for (size_t first = 0, end; first < all->len; first = end) {
		for (end = first + 1; end < all->len && is_same_harm(&all->at[first], &all->at[end]);)
			end++;
		vec_push(ret, (struct cost_line){&all->at[first], end - first, false});
	}
}

static bool differs_only_in_service(const struct cost_line *a, const struct cost_line *b)
{
	struct regression first = *b->at;

	first.service = a->at->service;
	if (a->n != b->n || !is_same_harm(a->at, &first))
		return false;
	for (size_t i = 0; i < a->n; i++)
		if (a->at[i].place != b->at[i].place)
			return false;
	return true;
}

static void add_service(struct strbuf *sb, const struct model *m, uint32_t service)
{
	sb_add_phrase(sb, m, "{service %u}", service);
}

/* Services that only suffer with another one share its line. */
static const char *describe_line(struct adviser *adviser, cost_lines *all, struct cost_line *line,
                                 const char *prefix)
{
	CLEANUP(vec_release) VEC(uint32_t) others = {0};
	CLEANUP(sb_release) struct strbuf text = {0};

	line->is_noted = true;
	VEC_EACH(other, all)
		if (!other->is_noted && other->at->is_indirect && differs_only_in_service(line, other)) {
			other->is_noted = true;
			vec_push(&others, other->at->service);
		}
	sb_add(&text, prefix);
	add_cost(&text, adviser->m, line->at, line->n);
	if (others.len) {
		sb_add(&text, others.len > 1 ? ", and so do " : ", and so does ");
		sb_add_list_of(&text, adviser->m, others.at, others.len, SERVICES_NAMED, add_service);
	}
	return arena_strdup(adviser->results, sb_text(&text));
}

/* The text of `like` begins that of the note. */
static struct advice_note note_of_line(struct adviser *adviser, cost_lines *all,
                                       struct cost_line *line, struct advice_note like)
{
	like.text = describe_line(adviser, all, line, like.text);
	return like;
}

/* A machine that only stands for a new one doesn't get the replica. */
static bool is_on_stand_in(struct adviser *adviser, const struct advice_draft *draft,
                           const struct regression *r)
{
	VEC_EACH(edit, &draft->edits)
		if (edit->to == r->place && needs_new_machine(adviser, draft, edit))
			return true;
	return false;
}

static void rename_stand_ins(struct adviser *adviser, const struct advice_draft *draft,
                             regression_list *all)
{
	struct regression last = {.service = NO_SERVICE};
	size_t n = 0;

	VEC_EACH(r, all) {
		if (is_on_stand_in(adviser, draft, r)) {
			if (is_same_harm(&last, r))
				continue;
			r->place = NEW_MACHINE;
			last = *r;
		}
		all->at[n++] = *r;
	}
	all->len = n;
}

void note_regressions(struct adviser *adviser, const struct advice_draft *draft,
                      regression_list *all, struct advice_note like, advice_notes *ret)
{
	CLEANUP(vec_release) cost_lines lines = {0};

	rename_stand_ins(adviser, draft, all);
	list_lines(all, &lines);
	VEC_EACH(line, &lines)
		if (!line->at->is_indirect)
			keep_advice_note(ret, note_of_line(adviser, &lines, line, like));
	VEC_EACH(line, &lines)
		if (!line->is_noted)
			keep_advice_note(ret, note_of_line(adviser, &lines, line, like));
}

/* ---- what `diff` holds against a fix, although no single failure harms a service more ---- */

static void add_lower_tolerance(struct strbuf *sb, const struct model *m, const char *subject,
                                uint32_t number, const struct tolerance_change *c)
{
	static const char *const harms[TARGETS] = {[TARGET_WRITES] = "stop writing",
	                                           [TARGET_READS] = "stop serving reads",
	                                           [TARGET_DATA] = "lose data"};

	for (enum target t = 0; t < TARGETS && !sb->len; t++) {
		if (diff_sense_of_tolerance(c, t) != DIFF_WORSE)
			continue;
		sb_add_phrase(sb, m, subject, number);
		const int32_t now = c->at[DIFF_OLD][t], then = c->at[DIFF_NEW][t];

		sb_addf(sb, " can then %s if %d ", harms[t], MAX(then, 0) + 1);
		sb_add_phrase(sb, m, then > 0 ? "{kinds %u} fail" : "{kind %u} fails", c->level);
		if (now != TOLERANCE_UNBREAKABLE)
			sb_addf(sb, "; today that takes %d", now + 1);
	}
}

static void add_weaker_shard(struct strbuf *sb, const struct diff *d, uint32_t shard)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	if (d->shard_senses[shard] & DIFF_WORSE)
		add_lower_tolerance(sb, m, "{shard %u}", shard,
		                    &d->shard_examples[model_service_of(m, shard)][true]);
}

static void add_grown_finding(struct strbuf *sb, const struct extent_change *change)
{
	CLEANUP(arena_release) struct arena texts = {0};
	const struct diag *f = change->finding;
	const struct measure_change *c = extent_list_changes(&texts, change->worse, change->better);

	if (f->severity > SEVERITY_NOTE && f->service)
		sb_add_phrase(sb, NULL, "{text %s}, %s: %s instead of %s", f->shard ? f->shard : f->service,
		              c->what, c->worse, c->better);
}

static void add_grown_breakage(struct strbuf *sb, const struct model *m,
                               const struct breakage_change *c)
{
	if (c->sense == DIFF_WORSE)
		sb_add_phrase(
			sb, m, "one {kind %u} failure then breaks %ju shards of {service %u}, instead of %ju",
			c->level, c->shards[DIFF_NEW], c->service, c->shards[DIFF_OLD]);
}

/* Names the first worse event of the kinds that have no regressions. */
static void add_worse_event(struct strbuf *sb, const struct diff *d)
{
	static const char *const costs[DESIGN_EVENTS] = {
		[ON_OTHER_ROLES] = "{service %u} can then choose roles in which a failure does more harm",
		[ON_QUICK_RESTART] = "{service %u} then loses more writes if a member restarts quickly",
		[ON_ONLY_BACKUPS] = "{service %u} then loses more if only backups are left",
	};

	for (enum design_event event = 0; event < DESIGN_EVENTS; event++)
		VEC_EACH(c, &d->results[event])
			if (costs[event] && !sb->len && (c->requests_sense | c->loss_sense) & DIFF_WORSE)
				sb_add_phrase(sb, diff_model(d, DIFF_NEW), costs[event], c->service);
}

static void add_worse_measure(struct strbuf *sb, const struct setting_change *c)
{
	if (c->sense == DIFF_WORSE && c->measure != MEASURES_SETTING)
		sb_add_phrase(sb, NULL, "{text %s}: {text %s}: %s instead of %s", c->service, c->what,
		              c->at[DIFF_NEW], c->at[DIFF_OLD]);
}

static void add_weak_spot(struct strbuf *sb, const struct model *m, const struct harm_change *c)
{
	if (c->sense == DIFF_WORSE && c->scale != SCALE_TIME)
		sb_add_phrase(sb, m,
		              c->scale == SCALE_DATA ?
		                  "{service %u} can then lose more data if {place %u} fails" :
		                  "more requests to {service %u} then fail if {place %u} fails",
		              c->service, c->place);
	if (c->sense != DIFF_WORSE || c->scale != SCALE_TIME || !c->at[DIFF_NEW].nstopped)
		return;
	if (c->at[DIFF_NEW].wait == DURATION_NONE)
		sb_add_phrase(sb, m, "{service %u} then has no planned recovery if {place %u} fails",
		              c->service, c->place);
	else
		sb_add_phrase(sb, m, "{service %u} then takes {time %jd} to recover if {place %u} fails",
		              c->service, c->at[DIFF_NEW].wait, c->place);
}

const char **name_lower_tolerances(struct adviser *adviser, const struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	const char **texts = arena_alloc(&adviser->arena,
	                                 (adviser->m->nservices + 1ul) * sizeof(*texts));

	VEC_EACH(c, &d->tolerances) {
		const uint32_t v = service_owner(m, c->service);

		if (v < adviser->m->nservices && !texts[v]) {
			const char *text = TEXT(adviser->results, add_lower_tolerance, m, "{service %u}", v, c);

			texts[v] = *text ? text : NULL;
		}
	}
	return texts;
}

const char *name_lesser_cost(struct adviser *adviser, const struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(sb_release) struct strbuf text = {0};

	add_worse_event(&text, d);
	for (uint32_t shard = 0, n = model_count_own_shards(m); shard < n && !text.len; shard++)
		add_weaker_shard(&text, d, shard);
	VEC_EACH(c, &d->tolerances)
		add_lower_tolerance(&text, m, "{service %u}", service_owner(m, c->service), c);
	for (size_t i = 0; i < d->extents[DIFF_NEW].len && !text.len; i++)
		add_grown_finding(&text, &d->extents[DIFF_NEW].at[i]);
	for (size_t i = 0; i < d->breakages.len && !text.len; i++)
		add_grown_breakage(&text, m, &d->breakages.at[i]);
	for (size_t i = 0; i < d->requirements.len && !text.len; i++)
		add_worse_measure(&text, &d->requirements.at[i]);
	for (size_t i = 0; i < d->harm_changes.len && !text.len; i++)
		add_weak_spot(&text, m, &d->harm_changes.at[i]);
	return text.len ? arena_strdup(adviser->results, sb_text(&text)) : NULL;
}

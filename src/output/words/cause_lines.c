/* cause_lines - the lines `why` and `pauses`: what the rows of an answer don't explain */
#include "output/words/outcome_text.h"

#include "analysis/whatif/service_losses.h"
#include "output/words/reason_words.h"
#include "output/words/why_words.h"

enum { FEW_LOSERS = 3 }; /* of more rows with a loss, only the unusual ones are explained */

static void add_risk_with_other_leader(struct document *doc, const struct outcome *o)
{
	if (o->loss.verdict == DATA_SAFE && o->loss.verdict_if_moved != DATA_SAFE)
		document_line(doc, LABEL_RISK, "its data is safe only if no failed replica was its leader");
}

/* What is known about the losses of a table. */
struct loss_context {
	shard_pasts pasts;
	uint32_t nlosers;              /* lines that miss data */
	uint32_t nlines[REASON_KINDS]; /* that each kind of reason is given for */
};

static void loss_context_release(struct loss_context *losses)
{
	shard_pasts_release(&losses->pasts);
}

static void count_reasons_of_losses(struct loss_context *losses, const struct outcome_table *t)
{
	VEC_EACH(past, &losses->pasts) {
		if (past->shard != *past->line->examples)
			continue;
		CLEANUP(shard_why_release)
		struct shard_why why = state_explain_shard(t->state, *past->line->examples);
		CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};

		reasons_for_missing_data(&reasons, &losses->pasts, past->line);
		losses->nlosers++;
		VEC_EACH(r, &reasons.all)
			losses->nlines[r->kind]++;
	}
}

/* Without the names of the survivors, several rows can share a reason. */
static void drop_survivors(struct reason_list *reasons, const struct loss_context *losses)
{
	VEC_EACH(r, &reasons->all)
		if ((r->kind == REASON_UNRECEIVED_WRITES || r->kind == REASON_LAGGING_WRITES) &&
		    losses->nlines[r->kind] > 1)
			r->nids = 0;
}

/* Returns whether a reason is the usual one for the amount that the cell Data has. */
static bool restates_amount(const struct reason *r, const struct outcome_line *line)
{
	const enum amount_kind amount = missing_data_amount(line->now->missing, LOSS_FLAGS).kind;

	if (r->kind == REASON_DATA_OFFLINE || r->kind == REASON_DATA_GONE)
		return true;
	return !r->is_permanent && amount == AMOUNT_LIMITED &&
	       (r->kind == REASON_WRITES_SINCE_BACKUP || r->kind == REASON_LAGGING_WRITES);
}

static void explain_decisive(struct document *doc, const struct outcome_table *t,
                             const struct outcome_line *line, const void *context)
{
	const struct loss_context *losses = context;
	CLEANUP(shard_why_release) struct shard_why why = {.model = t->model, .shard = *line->examples};
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};

	if (health_is_problem(health_of_snapshot(line->now)) || line->now->outcome.incomplete) {
		why = state_explain_shard(t->state, why.shard);
		reasons_for_problem(&reasons, t->state, line->now);
		reasons_for_missing_data(&reasons, &losses->pasts, line);
		drop_survivors(&reasons, losses);
		if (losses->nlosers > FEW_LOSERS)
			VEC_KEEP(r, &reasons.all, !restates_amount(r, line));
	} else if (line->pause && line->nshards == 1 && !t->omits_elections) {
		why = state_explain_shard(t->state, why.shard);
		reasons_for_election(&reasons);
	}
	reasons_for_smaller_quorum(&reasons, &line->now->quorum);
	if (line->nshards > 1) /* each has its own leaders */
		VEC_KEEP(r, &reasons.all, r->kind != REASON_TWO_LEADERS);
	document_add_reasons(doc, &reasons);
	if (line->now->flags & (STOP_FLAGS | SHARD_SOME_CLIENTS))
		add_risk_with_other_leader(doc, &line->now->outcome);
}

/* Names all shards that have stopped, and examples of others. Lost data has its own line. */
static void add_shards_of_line(struct document *doc, const struct outcome_table *t,
                               const struct outcome_line *line)
{
	enum { HEALTHY_EXAMPLES = 3 };
	const struct service *sv = &t->model->services[line->service];
	CLEANUP(vec_release) VEC(uint32_t) shards = {0};

	if (line->nshards == 1 || line->nshards == sv->nshards)
		return;
	for (uint32_t shard = line->examples[0]; shard < sv->first_shard + sv->nshards; shard++)
		if (outcome_line_has(t, line, shard))
			vec_push(&shards, shard);
	const size_t most = line->flags & STOP_FLAGS && !(line->flags & LOSS_FLAGS) ? shards.len :
	                                                                              HEALTHY_EXAMPLES;

	document_line(doc, LABEL_WHY, "these are %s",
	              document_list(doc, shards.at, shards.len, most, sb_add_name_of_shard));
}

static void explain_fully(struct document *doc, const struct outcome_table *t,
                          const struct outcome_line *line, const void *context)
{
	const struct loss_context *losses = context;

	if (!line->now->flags)
		return;
	CLEANUP(shard_why_release)
	struct shard_why w = state_explain_shard(t->state, line->examples[0]);
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &w};

	add_shards_of_line(doc, t, line);
	reasons_for_outcome(&reasons);
	reasons_for_start_circle(&reasons, t->state);
	reasons_for_missing_data(&reasons, &losses->pasts, line);
	document_add_reasons(doc, &reasons);
	add_risk_with_other_leader(doc, &w.outcome);
}

void document_add_causes(struct document *doc, const struct outcome_table *t, enum detail detail)
{
	CLEANUP(loss_context_release) struct loss_context losses = {.pasts = {0}};

	shard_pasts_of_losses(t, &losses.pasts);
	if (detail == DETAIL_DECISIVE && losses.pasts.len > 1)
		count_reasons_of_losses(&losses, t);
	document_explain_lines(doc, t, detail == DETAIL_ALL ? explain_fully : explain_decisive, &losses,
	                       detail);
}

/* Adds one line with the reason for a loss of a kind, which is empty if none is known. */
static void explain_loss(struct document *doc, const struct outcome_table *t,
                         const shard_pasts *pasts, const struct service_loss *loss,
                         shard_flags kind)
{
	const struct outcome_line *line = outcome_line_of(t, *loss->examples);
	CLEANUP(document_release) struct document own = {.model = doc->model};
	CLEANUP(shard_why_release)
	struct shard_why why = state_explain_shard(t->state, *line->examples);
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};

	reasons_for_missing_data(&reasons, pasts, line);
	if (line->flags & PERMANENT_LOSS_FLAGS && line->flags & PENDING_LOSS_FLAGS)
		VEC_KEEP(r, &reasons.all, r->is_permanent == (kind == PERMANENT_LOSS_FLAGS));
	reasons_shorten_losses(&reasons);
	document_add_reasons(&own, &reasons);
	document_line(doc, LABEL_WHY, "%s", own.lines.len ? own.lines.at->text : "");
}

void document_add_causes_of_losses(struct document *doc, const struct outcome_table *t,
                                   const service_losses *losses, shard_flags kind)
{
	enum { MAX_EXPLAINED = 32 };
	CLEANUP(shard_pasts_release) shard_pasts pasts = {0};

	if (losses->len)
		shard_pasts_of_losses(t, &pasts);
	ARRAY_EACH(loss, losses->at, MIN(losses->len, (size_t)MAX_EXPLAINED))
		explain_loss(doc, t, &pasts, loss, kind);
}

void document_add_causes_of_line(struct document *doc, const struct outcome_table *t,
                                 const struct outcome_line *line)
{
	static const struct loss_context no_losses;

	explain_decisive(doc, t, line, &no_losses);
}

/* ---- pauses ---- */

static void add_parts_of_pause(struct document *doc, const struct outcome_table *t, uint32_t shard)
{
	CLEANUP(sb_release) struct strbuf parts = {0};

	why_rto(&parts, t->model, shard, state_outcome(t->state, shard), doc->pause_limit);
	if (parts.len)
		document_line(doc, LABEL_PAUSES, "%s", sb_text(&parts));
}

static uint32_t cause_of_pause(const struct outcome_table *t, const struct outcome_line *line)
{
	const struct pause wait = state_outcome(t->state, line->paused_shard)->wait;

	return service_owner(t->model, wait.length ? wait.cause : line->service);
}

static void explain_pause(struct document *doc, const struct outcome_table *t,
                          const struct outcome_line *line, const void *context)
{
	const enum detail *detail = context;
	const uint32_t owner = service_owner(t->model, line->service), cause = cause_of_pause(t, line);
	const char *length = document_text(
		doc, line->pauses_differ ? "up to {most %jd}" : "{about %jd}", line->pause);

	if (line->pause == DURATION_NONE)
		document_line(doc, LABEL_PAUSES, "for an unknown time");
	else if (cause != owner)
		document_line(doc, LABEL_PAUSES, "%s, because of {service %u}", length, cause);
	else
		document_line(doc, LABEL_PAUSES, "%s", length);
	if (*detail == DETAIL_ALL)
		add_parts_of_pause(doc, t, line->paused_shard);
}

static bool is_own_pause(const struct outcome_table *t, const struct outcome_line *line)
{
	return cause_of_pause(t, line) == service_owner(t->model, line->service);
}

/* Of equally long pauses, those that cause others come first. */
static int longest_pause_first(const void *pa, const void *pb, void *context)
{
	const struct outcome_line *a = *(const struct outcome_line *const *)pa;
	const struct outcome_line *b = *(const struct outcome_line *const *)pb;

	if (a->pause != b->pause)
		return duration_max(a->pause, b->pause) == a->pause ? -1 : 1;
	if (is_own_pause(context, a) != is_own_pause(context, b))
		return is_own_pause(context, a) ? -1 : 1;
	if (is_own_pause(context, a))
		return ORDER(a->pauses_differ, b->pauses_differ);
	return ORDER(cause_of_pause(context, a), cause_of_pause(context, b));
}

/* Counts the services from line number `first` on that no line before it names. */
static void count_shorter_pauses(struct document *doc, const outcome_line_list *paused,
                                 size_t first)
{
	CLEANUP(free_pointer) bool *is_known = xcalloc(doc->model->nservices + 1ul, sizeof(bool));
	duration longest = 0;
	uint32_t n = 0;

	for (size_t i = 0; i < paused->len; i++) {
		const struct outcome_line *line = paused->at[i];

		if (i >= first && !is_known[line->service]) {
			longest = duration_max(longest, line->pause);
			n++;
		}
		is_known[line->service] = true;
	}
	if (!n)
		return;
	if (longest == DURATION_NONE)
		document_line(doc, LABEL_PAUSES, "for an unknown time, or less");
	else
		document_line(doc, LABEL_PAUSES, "up to {most %jd}", longest);
	document_subject(doc, "%u more", n);
}

static void list_paused(const struct outcome_table *t, enum detail detail, outcome_line_list *ret)
{
	outcome_table_worst_lines(t, ret);
	VEC_KEEP(line, ret, (*line)->pause);
	if (detail == DETAIL_DECISIVE) /* if clients notice the pause of a part, its owner pauses */
		VEC_KEEP(line, ret, service_owner(t->model, (*line)->service) == (*line)->service);
	vec_sort_with(ret, longest_pause_first, (void *)(uintptr_t)t);
}

void document_add_pauses(struct document *doc, const struct outcome_table *t, enum detail detail)
{
	CLEANUP(vec_release) outcome_line_list paused = {0};

	list_paused(t, detail, &paused);
	count_shorter_pauses(
		doc, &paused, document_explain_in_order(doc, t, &paused, explain_pause, &detail, detail));
}

static const char *name_shorter_pauses(struct document *doc, const struct outcome_line *longest,
                                       uint32_t n)
{
	if (n > 1)
		return document_text(doc, "; %u others up to {most %jd}", n, longest->pause);
	return document_text(doc, "; %s {about %jd}",
	                     document_list(doc, &longest->service, 1, 1, sb_add_row_name),
	                     longest->pause);
}

/* Adds "db and api 2 min; 9 others up to 34 s". */
static void add_pauses_in_one_line(struct document *doc, const struct outcome_table *t)
{
	enum { MAX_NAMED_PAUSES = 3 };
	CLEANUP(vec_release) outcome_line_list paused = {0};
	CLEANUP(vec_release) VEC(uint32_t) longest = {0};
	CLEANUP(free_pointer) bool *is_known = xcalloc(t->model->nservices + 1ul, sizeof(bool));
	const struct outcome_line *next = NULL;
	uint32_t nothers = 0;

	list_paused(t, DETAIL_DECISIVE, &paused);
	const duration most = (*paused.at)->pause;

	VEC_EACH(line, &paused) {
		if (is_known[(*line)->service])
			continue;
		is_known[(*line)->service] = true;
		if ((*line)->pause == most)
			vec_push(&longest, (*line)->service);
		else if (!nothers++)
			next = *line;
	}
	document_line(
		doc, LABEL_PAUSES, "%s %s%s",
		document_list(doc, longest.at, longest.len, MAX_NAMED_PAUSES, sb_add_row_name),
		most == DURATION_NONE ? "for an unknown time" : document_text(doc, "{about %jd}", most),
		next ? name_shorter_pauses(doc, next, nothers) : "");
}

void document_add_longest_pauses(struct document *doc, const struct outcome_table *t)
{
	enum { MAX_PAUSE_LINES = 2 };
	const size_t first = doc->lines.len;

	document_add_pauses(doc, t, DETAIL_DECISIVE);
	if (doc->lines.len - first <= MAX_PAUSE_LINES)
		return;
	doc->lines.len = first;
	add_pauses_in_one_line(doc, t);
}

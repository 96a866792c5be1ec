/* diff_text - a comparison as a headline and tables of what is worse, better and different */
#include <string.h>

#include "analysis/survive/survive.h"
#include "base/extent.h"
#include "base/prose.h"
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"
#include "model/implied.h"
#include "model/names.h"
#include "output/check/tolerances.h"
#include "words/phrases.h"
#include "words/unknown_lines.h"
#include "words/vocabulary.h"

#define TOPIC_ROWS 8u /* JSON has all of them */
#define NAMES_SHOWN 4u
#define EMPTY_CELL "-"

/* ---- rows ---- */

/* The rows of one topic in a table. */
struct diff_rows {
	const struct diff *d;
	struct document *a; /* its model is that of the new file */
	unsigned sense;     /* of all rows; DIFF_CHANGED for those that are neither worse nor better */
	uint64_t n;         /* with those that aren't shown */
	uint32_t service;   /* that the next rows are about, as in struct document_row */
	bool is_short;      /* only the first rows are kept, so none relies on a later one */
};

/* Counts a row. Returns false if the topic has enough already. */
static bool begin_row(struct diff_rows *r)
{
	if (++r->n > TOPIC_ROWS && !r->a->is_verbose)
		return false;
	document_row(r->a)->service = r->service;
	return true;
}

/* `service` is one of the new file, or NO_SERVICE. */
static void set_subject(struct diff_rows *r, uint32_t service)
{
	r->service = service == NO_SERVICE ? 0 : service_owner(r->a->model, service) + 1;
}

static bool begin_row_about(struct diff_rows *r, uint32_t service)
{
	set_subject(r, service);
	return begin_row(r);
}

static void end_topic(struct diff_rows *r)
{
	if (r->n > TOPIC_ROWS && !r->a->is_verbose) {
		document_row(r->a);
		document_cell(r->a, TONE_FAINT, "and %ju more", r->n - TOPIC_ROWS);
	}
	r->n = 0;
}

/* Fills the row that was begun. The texts are sanitized already. */
static void fill_row(struct diff_rows *r, const char *subject, const char *what, const char *before,
                     const char *now)
{
	document_cell(r->a, TONE_PLAIN, "%s", subject);
	document_cell(r->a, TONE_PLAIN, "%s", what);
	document_cell(r->a, TONE_PLAIN, "%s", before);
	document_cell(r->a, r->sense == DIFF_WORSE ? TONE_BAD : TONE_STRONG, "%s", now);
}

/* Returns a name in either file. */
static const char *name_of(struct diff_rows *r, enum diff_side side, add_item_fn *add, uint32_t id)
{
	return id == NO_MATCH ? EMPTY_CELL : TEXT(&r->a->arena, add, diff_model(r->d, side), id);
}

static void add_place_with_level(struct strbuf *sb, const struct model *m, place_id p)
{
	sb_add_places(sb, m, &p, 1);
}

/* ---- worst results ---- */

typedef const char *name_result_fn(struct document *doc, const struct level_harm *result);

static const char *name_requests(struct document *doc, const struct level_harm *result)
{
	const struct health_details details = {.pause = result->pause};
	const enum health c = !result->requests && result->pause ? HEALTH_PAUSE : result->requests;

	return TEXT(&doc->arena, sb_add_health, doc->model, c, &details);
}

/* Amounts are compared as if the domain never returns, so each one has the verb for that. */
static const char *name_loss(struct document *doc, const struct level_harm *result)
{
	const enum amount_kind kind = harm_loss(result).kind;
	struct missing_data missing = {.at_risk = harm_loss(result).limit};

	if (kind != AMOUNT_NOTHING)
		missing.flags = kind >= AMOUNT_PART ? SHARD_DATA_OFFLINE : SHARD_WRITES_AT_RISK;
	if (kind == AMOUNT_WRITES)
		missing.at_risk = DURATION_NONE;
	if (kind == AMOUNT_ALL)
		missing.whole = missing.flags;
	return TEXT(&doc->arena, sb_add_data_health, missing);
}

/* Levels of a service with the same change share a row. */
struct result_row {
	enum design_event event;
	uint32_t service;
	const char *before, *now;
	uint32_t levels[MAX_LEVELS + 1];
	size_t nlevels;
	place_id place; /* one of the last level that has the result, or NO_MATCH */
};

static void add_kind_of_level(struct strbuf *sb, const struct model *m, uint32_t level)
{
	sb_add_phrase(sb, m, "{kind %u}", level);
}

/* A short table is all that a hook prints, so it names a domain. */
static void end_result_row(struct diff_rows *r, const struct result_row *row)
{
	if (!row->nlevels || !begin_row_about(r, row->service))
		return;
	const char *levels =
		document_choices(r->a, row->levels, row->nlevels, row->nlevels, add_kind_of_level);

	if (r->is_short && row->place != NO_MATCH)
		levels = document_text(r->a, "%s ({place %u})", levels, row->place);
	fill_row(r, name_of(r, DIFF_NEW, sb_add_name_of_service, row->service),
	         document_text(r->a,
	                       row->event == ON_OTHER_ROLES ? "if one %s fails, with the worst roles" :
	                                                      "if one %s fails",
	                       levels),
	         row->before, row->now);
}

static void extend_result_row(struct diff_rows *r, struct result_row *row,
                              const struct result_change *c, enum result_part part)
{
	name_result_fn *name = part == RESULT_LOSS ? name_loss : name_requests;
	const char *before = name(r->a, &c->at[DIFF_OLD]), *now = name(r->a, &c->at[DIFF_NEW]);
	const bool is_same = row->nlevels && row->service == c->service &&
	                     !strcmp(row->before, before) && !strcmp(row->now, now);

	if (!is_same) {
		end_result_row(r, row);
		*row = (struct result_row){row->event, c->service, .before = before, .now = now};
	}
	row->levels[row->nlevels++] = c->level;
	row->place = c->failing[part];
}

/* Returns whether a row about the failure tolerance says that the service stops, or did. */
static bool is_told_by_tolerance(const struct diff_rows *r, const struct result_change *c)
{
	const struct tolerance_changes changes = diff_tolerances_of(r->d, c->service);
	const enum diff_side worse = r->sense == DIFF_BETTER ? DIFF_OLD : DIFF_NEW;

	VEC_EACH(other, &changes)
		for (enum target t = TARGET_WRITES; t <= TARGET_READS && other->level == c->level; t++)
			if (other->at[worse][t] <= 0 && other->at[!worse][t] > 0)
				return true;
	return false;
}

/* The gravest comes first. Each has its own limit of rows, so that outages can't hide a loss. */
enum row_topic { TOPIC_GRAVE_LOSS, TOPIC_REQUESTS, TOPIC_LOST_WRITES, TOPIC_TIME };

static enum row_topic topic_of_loss(const struct level_harm *old, const struct level_harm *new)
{
	return MAX(harm_loss(old).kind, harm_loss(new).kind) >= AMOUNT_PART ? TOPIC_GRAVE_LOSS :
	                                                                      TOPIC_LOST_WRITES;
}

static void add_result_rows(struct diff_rows *r, enum design_event event, enum row_topic topic)
{
	struct result_row row = {.event = event};

	VEC_EACH(c, &r->d->results[event]) {
		if (topic == TOPIC_REQUESTS && c->requests_sense == r->sense &&
		    (r->is_short || !is_told_by_tolerance(r, c)))
			extend_result_row(r, &row, c, RESULT_REQUESTS);
		if (topic == topic_of_loss(&c->at[DIFF_OLD], &c->at[DIFF_NEW]) && c->loss_sense == r->sense)
			extend_result_row(r, &row, c, RESULT_LOSS);
	}
	end_result_row(r, &row);
	end_topic(r);
}

static const char *name_permanent_loss(struct document *doc, const struct level_harm *result)
{
	const struct data_amount loss = harm_loss(result);
	struct missing_data missing = {.lost = loss.kind == AMOUNT_WRITES ? DURATION_NONE : loss.limit};

	if (loss.kind == AMOUNT_ALL)
		missing.flags = missing.whole = SHARD_DATA_LOST;
	else if (loss.kind != AMOUNT_NOTHING)
		missing.flags = SHARD_WRITES_LOST;
	return TEXT(&doc->arena, sb_add_data_health, missing);
}

/* Returns whether a row about a failure has the same amounts. */
static bool is_told_by_failure(const struct diff *d, const struct result_change *c)
{
	for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++) {
		const struct result_change *other = diff_result_at(&d->results[ON_FAILURE], c->service,
		                                                   level);

		if (other && other->loss_sense &&
		    !data_amount_compare(harm_loss(&other->at[DIFF_OLD]), harm_loss(&c->at[DIFF_OLD])) &&
		    !data_amount_compare(harm_loss(&other->at[DIFF_NEW]), harm_loss(&c->at[DIFF_NEW])))
			return true;
	}
	return false;
}

/* A change of backups can be about the domains of a level. */
static const char *name_data_event(struct document *doc, const struct result_change *c,
                                   const char *what)
{
	if (c->level == LEVEL_SHARED)
		return what;
	return document_text(doc, "if each {kind %u} with a copy fails", c->level);
}

static void add_data_rows(struct diff_rows *r, enum design_event event, const char *what,
                          name_result_fn *name)
{
	VEC_EACH(c, &r->d->results[event])
		if (c->loss_sense == r->sense && !is_told_by_failure(r->d, c) &&
		    begin_row_about(r, c->service))
			fill_row(r, name_of(r, DIFF_NEW, sb_add_name_of_service, c->service),
			         name_data_event(r->a, c, what), name(r->a, &c->at[DIFF_OLD]),
			         name(r->a, &c->at[DIFF_NEW]));
	end_topic(r);
}

static const char *name_recovery(struct document *doc, duration time)
{
	return time == DURATION_NONE ? "none" : document_text(doc, "{time %jd}", time);
}

/* Returns whether a row about a single failure says that the service recovers in another time. */
static bool has_recovery_row(const struct diff_rows *r, uint32_t service)
{
	VEC_EACH(c, &r->d->harm_changes)
		if (c->service == service && c->is_news && c->scale == SCALE_TIME && c->sense == r->sense &&
		    c->at[c->side].nstopped)
			return true;
	return false;
}

static void add_restore_rows(struct diff_rows *r)
{
	VEC_EACH(c, &r->d->results[ON_ONLY_BACKUPS])
		if (c->requests_sense == r->sense && !has_recovery_row(r, c->service) &&
		    begin_row_about(r, c->service))
			fill_row(r, name_of(r, DIFF_NEW, sb_add_name_of_service, c->service),
			         "recovery if only backups are left",
			         name_recovery(r->a, c->at[DIFF_OLD].by_hand),
			         name_recovery(r->a, c->at[DIFF_NEW].by_hand));
	end_topic(r);
}

/* ---- partitions ---- */

static const char *name_partition_result(struct document *doc, const struct level_harm *result,
                                         enum result_part part)
{
	const struct missing_data lost = {.flags = harm_lost_writes(result) ? SHARD_WRITES_LOST : 0,
	                                  .lost = harm_lost_writes(result)};
	struct level_harm shown = *result;

	if (part == RESULT_LOSS)
		return TEXT(&doc->arena, sb_add_data_health, lost);
	if (result->is_cut_off)
		shown.requests = health_worse(result->requests, HEALTH_CUT_OFF);
	return name_requests(doc, &shown);
}

static unsigned sense_in_part(const struct result_change *c, enum result_part part)
{
	return part == RESULT_LOSS ? c->loss_sense : c->requests_sense;
}

/* Adds the widest level of each service, with a domain that does the greater harm. */
static void add_partition_rows(struct diff_rows *r, enum result_part part)
{
	uint32_t told = NO_SERVICE;

	VEC_EACH(c, &r->d->results[ON_PARTITION]) {
		const enum diff_side side = result_exceeds(&c->at[DIFF_NEW], &c->at[DIFF_OLD], part) ?
		                                DIFF_NEW :
		                                DIFF_OLD;

		if (sense_in_part(c, part) != r->sense || c->service == told)
			continue;
		told = c->service;
		if (begin_row_about(r, c->service))
			fill_row(r, name_of(r, DIFF_NEW, sb_add_name_of_service, c->service),
			         document_text(r->a, "if %s is cut off",
			                       name_of(r, side, sb_add_place, c->place[side])),
			         name_partition_result(r->a, &c->at[DIFF_OLD], part),
			         name_partition_result(r->a, &c->at[DIFF_NEW], part));
	}
	end_topic(r);
}

/* ---- failure tolerance ---- */

static const char *name_tolerance(struct document *doc, int32_t n)
{
	return document_text(doc, "%s", tolerance_text(n, (char[16]){0}));
}

static const char *name_survived(struct document *doc, uint8_t level, const char *const *targets,
                                 size_t n)
{
	if (n == TARGETS)
		return document_text(doc, "{kind %u} failures survived", level);
	return document_text(doc, "{kind %u} failures survived (%s)", level,
	                     TEXT(&doc->arena, sb_add_names, targets, n, n));
}

/* Adds the change at a level. Targets with the same values share a row. */
static void add_tolerance_rows(struct diff_rows *r, const char *subject,
                               const struct tolerance_change *c)
{
	bool is_added[TARGETS] = {false};

	for (enum target first = 0; first < TARGETS; first++) {
		const int32_t old = c->at[DIFF_OLD][first], new = c->at[DIFF_NEW][first];
		const char *targets[TARGETS];
		size_t n = 0;

		if (is_added[first] || diff_sense_of_tolerance(c, first) != r->sense)
			continue;
		for (enum target t = first; t < TARGETS; t++)
			if (c->at[DIFF_OLD][t] == old && c->at[DIFF_NEW][t] == new) {
				is_added[t] = true;
				targets[n++] = target_names[t];
			}
		if (begin_row(r))
			fill_row(r, subject, name_survived(r->a, c->level, targets, n),
			         name_tolerance(r->a, old), name_tolerance(r->a, new));
	}
}

static bool has_tolerance_row(const struct diff_rows *r, uint32_t service)
{
	const struct tolerance_changes changes = diff_tolerances_of(r->d, service);

	VEC_EACH(c, &changes)
		for (enum target t = 0; t < TARGETS; t++)
			if (diff_sense_of_tolerance(c, t) == r->sense)
				return true;
	return false;
}

/* The change of an implied service is that of its own, unless that has a row already. */
static void add_service_tolerances(struct diff_rows *r)
{
	VEC_EACH(c, &r->d->tolerances) {
		const uint32_t service = service_owner(r->a->model, c->service);

		set_subject(r, service);
		if (service == c->service || !has_tolerance_row(r, service))
			add_tolerance_rows(r, name_of(r, DIFF_NEW, sb_add_name_of_service, service), c);
	}
}

/* The shards of a service that have some change in the sense of the table. */
struct changed_shards { uint32_t first, n; };

static const char *name_shards(struct diff_rows *r, struct changed_shards c)
{
	const uint32_t service = model_service_of(r->a->model, c.first);
	const struct service *sv = &r->a->model->services[service];

	if (sv->nshards == 1 || sv->implied)
		return document_text(r->a, "{service %u}", service_owner(r->a->model, service));
	if (c.n == 1)
		return document_text(r->a, "{service %u}/{shard %u}", service, c.first);
	return document_text(r->a, "{service %u}/{shard %u} and %u more", service, c.first, c.n - 1);
}

/* Adds shards that changed in a service whose tolerance didn't, because others determine it. */
static void add_shard_rows(struct diff_rows *r, uint32_t service)
{
	const struct diff *d = r->d;
	const struct service *sv = &r->a->model->services[service];
	struct changed_shards tolerance = {0};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (d->shard_senses[shard] & r->sense && !tolerance.n++)
			tolerance.first = shard;
	if (!tolerance.n || has_tolerance_row(r, service) ||
	    has_tolerance_row(r, service_owner(r->a->model, service)))
		return;
	set_subject(r, service);
	add_tolerance_rows(r, name_shards(r, tolerance),
	                   &d->shard_examples[service][r->sense == DIFF_WORSE]);
}

/* ---- single failures ---- */

/* Adds the first change of each service, which is at the widest level. */
static void add_breakage_rows(struct diff_rows *r)
{
	uint32_t told = NO_SERVICE;

	VEC_EACH(c, &r->d->breakages) {
		if (c->sense != r->sense || c->service == told)
			continue;
		told = c->service;
		if (begin_row_about(r, c->service))
			fill_row(r, name_of(r, DIFF_NEW, sb_add_name_of_service, c->service),
			         document_text(r->a, "most shards that one {kind %u} breaks (%s)", c->level,
			                       target_names[c->target]),
			         document_text(r->a, "%ju", c->shards[DIFF_OLD]),
			         document_text(r->a, "%ju", c->shards[DIFF_NEW]));
	}
	end_topic(r);
}

static const char *name_harm(struct document *doc, const struct harm_change *c, enum diff_side side)
{
	const struct failure_harm *harm = &c->at[side];

	if (c->scale == SCALE_DATA)
		return name_loss(doc, &harm->worst);
	if (c->scale == SCALE_REQUESTS || !harm->nstopped)
		return name_requests(doc, &harm->worst);
	return name_recovery(doc, harm->wait);
}

static enum row_topic topic_of_harm(const struct harm_change *c)
{
	if (c->scale == SCALE_DATA)
		return topic_of_loss(&c->at[DIFF_OLD].worst, &c->at[DIFF_NEW].worst);
	return c->scale == SCALE_TIME ? TOPIC_TIME : TOPIC_REQUESTS;
}

static void add_harm_rows(struct diff_rows *r, enum row_topic topic)
{
	VEC_EACH(c, &r->d->harm_changes) {
		const bool is_recovery = topic == TOPIC_TIME && c->at[c->side].nstopped;

		if (!c->is_news || topic_of_harm(c) != topic || c->sense != r->sense ||
		    !begin_row_about(r, c->service))
			continue;
		fill_row(r,
		         c->shard == NO_SHARD ? name_of(r, DIFF_NEW, sb_add_name_of_service, c->service) :
		                                name_shards(r, (struct changed_shards){c->shard, 1}),
		         document_text(r->a, is_recovery ? "recovery if %s fails" : "if %s fails",
		                       name_of(r, c->side, sb_add_place, c->place)),
		         name_harm(r->a, c, DIFF_OLD), name_harm(r->a, c, DIFF_NEW));
	}
	end_topic(r);
}

static bool has_other_count(const struct failure_change *c, enum target t)
{
	return c->shards[DIFF_OLD][t] != c->shards[DIFF_NEW][t];
}

/* If shards were added, a domain that broke all of them breaks more now, which isn't worse. */
static bool failure_matters(const struct diff_rows *r, const struct failure_change *c)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (has_other_count(c, t) &&
		    (r->d->same_shards || !c->shards[DIFF_OLD][t] || !c->shards[DIFF_NEW][t]))
			return true;
	return false;
}

static void add_failure_row(struct diff_rows *r, const struct failure_change *c, enum target t,
                            const char *what)
{
	const enum diff_side side = c->place[DIFF_NEW] == NO_MATCH ? DIFF_OLD : DIFF_NEW;

	if (has_other_count(c, t) && begin_row(r))
		fill_row(r, document_text(r->a, "if %s fails", name_of(r, side, sb_add_place, c->place[side])),
		         what, document_text(r->a, "%ju", c->shards[DIFF_OLD][t]),
		         document_text(r->a, "%ju", c->shards[DIFF_NEW][t]));
}

static void add_failure_rows(struct diff_rows *r, const struct failure_change *c)
{
	bool reads_like_writes = true;

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		reads_like_writes &= c->shards[side][TARGET_READS] == c->shards[side][TARGET_WRITES];
	if (reads_like_writes) {
		add_failure_row(r, c, TARGET_WRITES, "shards that stop");
	} else {
		add_failure_row(r, c, TARGET_WRITES, "shards without writes");
		add_failure_row(r, c, TARGET_READS, "shards without reads");
	}
	add_failure_row(r, c, TARGET_DATA, "shards with data at risk");
}

static void add_failure_topic(struct diff_rows *r)
{
	VEC_EACH(c, &r->d->failures)
		if (failure_matters(r, c))
			add_failure_rows(r, c);
	end_topic(r);
}

/* ---- requirements and parameters ---- */

static const char *clean_or(struct document *doc, const char *text, const char *otherwise)
{
	return text && *text ? document_text(doc, "{text %s}", text) : otherwise;
}

static void add_setting_rows(struct diff_rows *r, const struct setting_change *all, size_t n)
{
	ARRAY_EACH(c, all, n)
		if ((c->sense ? c->sense : DIFF_CHANGED) == r->sense &&
		    begin_row_about(r, diff_service_named(r->d, c->service)))
			fill_row(r, clean_or(r->a, c->service, "the file"), clean_or(r->a, c->what, EMPTY_CELL),
			         clean_or(r->a, c->at[DIFF_OLD], EMPTY_CELL),
			         clean_or(r->a, c->at[DIFF_NEW],
			                  c->is_one_of_several ? "not required" : EMPTY_CELL));
	end_topic(r);
}

static void add_extent_rows(struct diff_rows *r, const struct extent_change *change)
{
	CLEANUP(arena_release) struct arena texts = {0};
	const struct diag *f = change->finding;
	const char *subject = f->shard ? f->shard : f->service;
	const struct measure_change *c = extent_list_changes(&texts, change->worse, change->better);
	const bool is_worse = r->sense == DIFF_WORSE;

	for (; c->what; c++)
		if (begin_row_about(r, diff_service_named(r->d, f->service)))
			fill_row(r, document_text(r->a, "{text %s}", subject ? subject : f->code), c->what,
			         is_worse ? c->better : c->worse, is_worse ? c->worse : c->better);
}

void diff_describe_sense(const struct diff *d, unsigned sense, bool is_short, struct document *doc)
{
	struct diff_rows r = {d, doc, sense, .is_short = is_short};

	document_headings(doc,
	                  sense == DIFF_WORSE  ? "Worse" :
	                  sense == DIFF_BETTER ? "Better" :
	                                         "Cost",
	                  "What", "Before", "Now");
	for (enum row_topic topic = 0; topic <= TOPIC_TIME; topic++) {
		if (topic == TOPIC_REQUESTS)
			add_partition_rows(&r, RESULT_REQUESTS);
		add_result_rows(&r, ON_FAILURE, topic);
		add_harm_rows(&r, topic);
		add_result_rows(&r, ON_OTHER_ROLES, topic);
	}
	add_data_rows(&r, ON_QUICK_RESTART, "if a member restarts quickly", name_permanent_loss);
	add_data_rows(&r, ON_ONLY_BACKUPS, "if only backups are left", name_loss);
	add_restore_rows(&r);
	add_partition_rows(&r, RESULT_LOSS);
	add_service_tolerances(&r);
	for (uint32_t s = 0; s < doc->model->nservices; s++)
		add_shard_rows(&r, s);
	end_topic(&r);
	add_breakage_rows(&r);

	VEC_EACH(c, &d->extents[sense == DIFF_WORSE ? DIFF_NEW : DIFF_OLD])
		if (c->finding->severity > SEVERITY_NOTE && sense != DIFF_ACCEPTED)
			add_extent_rows(&r, c);
	end_topic(&r);
	add_setting_rows(&r, d->requirements.at, d->requirements.len);
}

/* ---- findings ---- */

static void add_finding_row(struct diff_rows *r, const struct diag *finding, uint64_t times)
{
	if (!begin_row(r))
		return;
	if (times > 1)
		document_cell(r->a, TONE_STRONG, "%s %s, %ju times", severity_name(finding->severity),
		              finding->code, times);
	else
		document_cell(r->a, TONE_STRONG, "%s %s", severity_name(finding->severity), finding->code);
	document_cell(r->a, TONE_PLAIN, "%s", finding->message);
}

static void add_doubt_rows(struct diff_rows *r)
{
	VEC_EACH(f, &r->d->doubts[DIFF_NEW])
		if (begin_row(r))
			fill_row(r, clean_or(r->a, (*f)->service, EMPTY_CELL),
			         document_text(r->a, "requirement '{text %s}'", (*f)->requirement), "missed",
			         "in doubt");
	end_topic(r);
}

static void fill_findings(const struct diff *d, enum diff_side side, struct document *doc)
{
	struct diff_rows r = {.d = d, .a = doc};

	document_headings(doc, side == DIFF_NEW ? "New" : "Resolved", "Finding");
	VEC_EACH(k, &d->finding_types[side])
		add_finding_row(&r, k->first, k->count);
	end_topic(&r);
}

void diff_describe_without_old(struct document *doc, const char *name, const char *is,
                               const struct diag_list *diags)
{
	struct diff_rows r = {.a = doc};

	document_headline(doc, NULL, TONE_PLAIN, "{file %s} %s", name, is);
	document_headings(doc, "Code", "Finding");
	for (size_t i = 0; diags && i < diags->all.len; i++)
		if (diags->all.at[i]->severity != SEVERITY_NOTE)
			add_finding_row(&r, diags->all.at[i], 1);
	end_topic(&r);
}

/* ---- replicas ---- */

static void add_move_row(struct diff_rows *r, const struct replica_change *c)
{
	const bool is_in_both = c->place[DIFF_OLD] != NO_MATCH && c->place[DIFF_NEW] != NO_MATCH;
	const char *role = role_info[c->role[DIFF_NEW]].name;

	if (c->shard >= model_count_own_shards(r->a->model) || !begin_row(r))
		return;
	const char *shard = name_shards(r, (struct changed_shards){c->shard, 1});
	if (is_in_both && c->role[DIFF_OLD] != c->role[DIFF_NEW])
		fill_row(r, shard, document_text(r->a, "role on {place %u}", c->place[DIFF_NEW]),
		         role_info[c->role[DIFF_OLD]].name, role);
	else
		fill_row(r, shard, c->role[DIFF_NEW] == ROLE_VOTER ? "replica" : role,
		         name_of(r, DIFF_OLD, sb_add_place, c->place[DIFF_OLD]),
		         name_of(r, DIFF_NEW, sb_add_place, c->place[DIFF_NEW]));
}

static bool have_domains_in_common(const struct diff *d)
{
	for (domain_id i = 1; i < diff_model(d, DIFF_NEW)->ndomains; i++)
		if (d->places[DIFF_NEW][i] != NO_MATCH)
			return true;
	return false;
}

/* Moves of shards that got weaker come first. */
static void add_move_rows(struct diff_rows *r)
{
	if (r->d->moves.len && !have_domains_in_common(r->d)) {
		document_row(r->a);
		document_cell(r->a, TONE_PLAIN, "every replica has moved: the files have no domain in common");
		return;
	}
	VEC_EACH(c, &r->d->moves)
		if (r->d->shard_senses[c->shard] & DIFF_WORSE)
			add_move_row(r, c);
	VEC_EACH(c, &r->d->moves)
		if (!(r->d->shard_senses[c->shard] & DIFF_WORSE))
			add_move_row(r, c);
	end_topic(r);
}

/* ---- services and domains ---- */

static void add_rename_row(struct diff_rows *r, add_item_fn *add, const struct rename_pair *names)
{
	const char *now = name_of(r, DIFF_NEW, add, names->at[DIFF_NEW]);

	if (begin_row(r))
		fill_row(r, now, "name", name_of(r, DIFF_OLD, add, names->at[DIFF_OLD]), now);
}

static void add_rename_rows(struct diff_rows *r)
{
	const struct model *old = diff_model(r->d, DIFF_OLD);

	VEC_EACH(s, &r->d->service_renames)
		if (!old->services[s->at[DIFF_OLD]].implied)
			add_rename_row(r, sb_add_name_of_service, s);
	VEC_EACH(g, &r->d->shard_renames) {
		const uint32_t was = g->at[DIFF_OLD];
		const struct service *sv = &old->services[model_service_of(old, was)];
		const char *name = diff_name_in(old, old->shards[was].name);

		if (!sv->implied && strcmp(name, diff_name_in(old, sv->name)) != 0)
			add_rename_row(r, sb_add_name_of_shard, g);
	}
	end_topic(r);
}

/* Adds a row for what only one file has. */
static void fill_one_sided(struct diff_rows *r, enum diff_side side, const char *subject,
                           const char *what, const char *value)
{
	if (side == DIFF_OLD)
		fill_row(r, subject, what, value, EMPTY_CELL);
	else
		fill_row(r, subject, what, EMPTY_CELL, value);
}

static void add_service_rows(struct diff_rows *r, enum diff_side side)
{
	static const char *const whats[DIFF_SIDES][2] = {
		[DIFF_OLD] = {"removed shards", "removed service"},
		[DIFF_NEW] = {"new shards", "new service"},
	};
	const uint32_t nservices = model_count_own_services(diff_model(r->d, side));

	for (uint32_t s = 0; s < nservices; s++)
		if (r->d->shards_only[side][s] && begin_row(r))
			fill_one_sided(r, side, name_of(r, side, sb_add_name_of_service, s),
			               whats[side][r->d->services[side][s] == NO_MATCH],
			               document_text(r->a, "{count %ju} [shard|shards]", r->d->shards_only[side][s]));
	end_topic(r);
}

static const char *name_parent(struct diff_rows *r, enum diff_side side, domain_id d)
{
	const domain_id parent = domain_written_parent(diff_model(r->d, side), d);

	return parent == ROOT ? EMPTY_CELL : name_of(r, side, add_place_with_level, parent);
}

/* Adds a domain that has another name, or another parent. */
static void add_domain_row(struct diff_rows *r, const struct rename_pair *d)
{
	const domain_id was = d->at[DIFF_OLD], is = d->at[DIFF_NEW];

	if (strcmp(place_name(diff_model(r->d, DIFF_OLD), was), place_name(r->a->model, is)) != 0)
		add_rename_row(r, sb_add_place, d);
	else if (begin_row(r))
		fill_row(r, name_of(r, DIFF_NEW, sb_add_place, is), "listed in",
		         name_parent(r, DIFF_OLD, was), name_parent(r, DIFF_NEW, is));
}

static void add_domain_rows(struct diff_rows *r)
{
	static const char *const whats[DIFF_SIDES] = {"removed domains", "new domains"};

	VEC_EACH(d, &r->d->renames)
		add_domain_row(r, d);
	end_topic(r);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		CLEANUP(sb_release) struct strbuf names = {0};

		if (!r->d->domains_only[side].len)
			continue;
		sb_add_list_of(&names, diff_model(r->d, side), r->d->domains_only[side].at,
		               r->d->domains_only[side].len, NAMES_SHOWN, sb_add_place);
		document_row(r->a);
		fill_one_sided(r, side, "topology", whats[side], sb_text(&names));
	}
}

/* ---- the whole answer ---- */

void diff_describe_edits(const struct diff *d, struct document *doc)
{
	struct diff_rows r = {.d = d, .a = doc, .sense = DIFF_CHANGED};

	document_headings(doc, "Changed", "What", "Before", "Now");
	add_move_rows(&r);
	add_setting_rows(&r, d->parameters.at, d->parameters.len);
	add_domain_rows(&r);
}

void diff_document_fill(const struct diff *d, bool is_verbose, struct diff_document *ret)
{
	struct document *parts = ret->parts;
	struct diff_rows changes = {.d = d, .a = &parts[DIFF_PART_CHANGED], .sense = DIFF_CHANGED};

	ARRAY_EACH(part, parts, DIFF_PARTS)
		*part = (struct document){.model = diff_model(d, DIFF_NEW), .is_verbose = is_verbose};
	diff_describe_headline(&parts[DIFF_PART_HEADLINE], d);
	if (d->undecided)
		document_line(&parts[DIFF_PART_HEADLINE], LABEL_NOT_CHECKED,
		              "some failures, because the search limit was reached");
	document_headings(changes.a, "Changed", "What", "Before", "Now");
	if (diff_has_services_in_common(d)) {
		diff_describe_sense(d, DIFF_WORSE, false, &parts[DIFF_PART_WORSE]);
		diff_add_enough_values(&parts[DIFF_PART_WORSE], d);
		fill_findings(d, DIFF_NEW, &parts[DIFF_PART_NEW_FINDINGS]);
		diff_describe_sense(d, DIFF_ACCEPTED, false, &parts[DIFF_PART_COST]);
		diff_add_applied_edits(&parts[DIFF_PART_COST], d);
		diff_describe_sense(d, DIFF_BETTER, false, &parts[DIFF_PART_BETTER]);
		fill_findings(d, DIFF_OLD, &parts[DIFF_PART_RESOLVED]);
		add_partition_rows(&changes, RESULT_REQUESTS);
		add_partition_rows(&changes, RESULT_LOSS);
		add_service_tolerances(&changes);
		end_topic(&changes);
		add_doubt_rows(&changes);
		add_move_rows(&changes);
		add_setting_rows(&changes, d->parameters.at, d->parameters.len);
		add_failure_topic(&changes);
	} else if (d->senses & DIFF_WORSE) {
		diff_describe_sense(d, DIFF_WORSE, false, &parts[DIFF_PART_WORSE]);
		fill_findings(d, DIFF_NEW, &parts[DIFF_PART_NEW_FINDINGS]);
	}
	add_rename_rows(&changes);
	add_service_rows(&changes, DIFF_NEW);
	add_service_rows(&changes, DIFF_OLD);
	add_domain_rows(&changes);
	diff_add_excused_shared(changes.a, d);
	diff_add_changed_claims(changes.a, d);
	document_add_guesses(changes.a);
}

void diff_document_release(struct diff_document *a)
{
	ARRAY_EACH(part, a->parts, DIFF_PARTS)
		document_release(part);
}

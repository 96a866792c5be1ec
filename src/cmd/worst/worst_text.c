/* worst_text - the failures that break or slow down the most */
#include "cmd/worst/worst_text.h"

#include "model/implied.h"
#include "words/caveat_lines.h"
#include "words/load_words.h"
#include "words/role_lines.h"
#include "words/shard_counts.h"
#include "words/uncertain_failure_lines.h"
#include "words/unknown_lines.h"
#include "words/vocabulary.h"

#define NAMES_SHOWN 3u
#define LONG_PAUSE ((duration)60 * 1000 * 1000)

void worst_facts_add(struct worst_facts *f, uint8_t level, const struct worst *w)
{
	struct searched_level searched = {level, w->domains, w->undecided, .proven = true};

	ARRAY_EACH(target, w->of, TARGETS)
		searched.proven &= target->proven;
	vec_push(&f->levels, searched);
	const size_t first = f->impact.len;
	uint64_t left = w->nharmful;

	worst_list_affected_services(f->analysis, level, w, f->top, &f->impact);
	for (size_t i = first; i < f->impact.len && left; i++)
		left -= !place_is_external(engine_model(analysis_engine(f->analysis)),
		                           f->impact.at[i].domains[0]);
	f->nundescribed += left;
	VEC_EACH(pause, &w->pauses)
		vec_push(&f->pauses, *pause);
}

/* Short pauses are only worth a line if nothing worse happens. */
void worst_facts_finish(struct worst_facts *f)
{
	sort_stable(f->impact.at, f->impact.len, sizeof(*f->impact.at), worst_impact_first);
	f->nmore_pauses = worst_confirm_pauses(f->analysis, &f->pauses, f->top,
	                                       f->impact.len ? LONG_PAUSE : 0);
}

void worst_facts_release(struct worst_facts *f)
{
	affected_services_release(&f->impact);
	free_all(f->levels.at, f->busiest.at, f->pauses.at);
}

static void add_search_limit(struct document *doc, const struct worst_facts *f,
                             const struct searched_level *l)
{
	if (l->undecided)
		document_line(doc, LABEL_NOT_CHECKED, "{kinds %u}, because the time was up", l->level);
	else if (!l->proven && l->domains >= f->size)
		document_line(doc, LABEL_NOT_CHECKED,
		              "some sets of {kinds %u}, so there may be a worse one", l->level);
}

/* ---- pauses ---- */

static const char *name_condition(struct document *doc, const place_id *domains, uint32_t n)
{
	return document_text(doc, n == 1 ? "if %s fails" : "if %s fail",
	                     document_list(doc, domains, n, n, sb_add_place));
}

static const char *name_length(struct document *doc, duration pause)
{
	return pause == DURATION_NONE ? "for an unknown time" :
	                                document_text(doc, "{about %jd}", pause);
}

/* Returns the longest pause that a service gets from a dependency, and doesn't accept. */
static struct worst_pause passed_pause_of(const struct worst_facts *f, uint32_t service)
{
	const struct write_outage *o = f->outages->waiting ? &f->outages->waiting[service] : NULL;

	if (!o || o->place == NO_PLACE || o->delta.harm.count[IMPACT_NO_WRITES])
		return (struct worst_pause){.length = 0};
	return (struct worst_pause){
		.service = service, .length = o->delta.pause.length, .ndomains = 1, .domains = {o->place}};
}

/* Returns the longest pause that a service doesn't accept. */
static struct worst_pause longest_pause(const struct model *m, const struct worst_facts *f)
{
	const uint32_t nown = model_count_own_services(m);
	struct worst_pause longest = {.length = 0};

	if (f->pauses.len && !f->pauses.at[0].is_accepted)
		longest = f->pauses.at[0];
	for (uint32_t service = 0; service < nown; service++) {
		const struct worst_pause passed = passed_pause_of(f, service);

		if (duration_max(longest.length, passed.length) != longest.length)
			longest = passed;
	}
	return longest;
}

/* Returns whether add_outages() has a pause of the service that is at least as long. */
static bool waits_as_long(const struct model *m, const struct worst_facts *f,
                          const struct worst_pause *own)
{
	const duration passed = passed_pause_of(f, own->service).length;

	if (duration_max(passed, own->length) != passed)
		return false;
	return service_owner(m, f->outages->waiting[own->service].delta.pause.cause) != own->service;
}

static bool is_same_pause(const struct worst_pause *x, const struct worst_pause *y)
{
	return x->length == y->length && !memcmp(x->domains, y->domains, sizeof(x->domains));
}

/* Beside an outage or a loss, a pause only matters if it is long or misses an `rto`. */
static bool is_minor(const struct model *m, const struct worst_facts *f, uint32_t service,
                     duration pause)
{
	return f->impact.len && !m->services[service].rto.set &&
	       duration_max(pause, LONG_PAUSE) != pause;
}

/* Neighbors with the same pause share a line. */
static void add_pauses(struct document *doc, const struct worst_facts *f)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(pause, &f->pauses) {
		const bool is_last = pause == &f->pauses.at[f->pauses.len - 1];

		if (!waits_as_long(doc->model, f, pause) &&
		    !is_minor(doc->model, f, pause->service, pause->length))
			vec_push(&services, pause->service);
		if (!services.len || (!is_last && is_same_pause(pause, pause + 1)))
			continue;
		document_line(doc, LABEL_PAUSES, "%s %s", name_length(doc, pause->length),
		              name_condition(doc, pause->domains, pause->ndomains));
		document_subject(doc, "%s", document_list(doc, services.at, services.len, services.len,
		                                          sb_add_name_of_service));
		vec_clear(&services);
	}
	if (f->nmore_pauses)
		document_line(doc, LABEL_MORE, "a larger --top names up to %u more that pause",
		              f->nmore_pauses);
}

/* ---- the headline ---- */

static void headline_without_impact(struct document *doc, const struct worst_facts *f)
{
	const char *verdict = analysis_start(f->analysis) ? "no further outage" : "no outage";
	const struct worst_pause pause = longest_pause(doc->model, f);
	bool has_sets = false, proven = true;
	CLEANUP(vec_release) caveat_list caveats = {0};

	list_caveats(f->analysis, f->caveats, &caveats);
	VEC_EACH(l, &f->levels) {
		has_sets |= l->domains >= f->size;
		proven &= l->proven || l->domains < f->size;
	}
	if (!has_sets)
		document_headline(doc, "nothing to try", TONE_WARNING, "too few domains can fail.");
	else if (!proven)
		document_headline(doc, "incomplete", TONE_WARNING, "no tested failure breaks anything.");
	else if (f->uncertain.all.len)
		document_headline(doc, "can't tell", TONE_WARNING, "%s, the result is in doubt.",
		                  document_uncertain_condition(doc, f->uncertain.all.at));
	else if (caveats.len)
		document_headline(doc, caveats.at->kind == CAVEAT_OVERLOAD ? "overload" : "cut off",
		                  TONE_WARNING, "%s.", document_caveat(doc, caveats.at));
	else if (pause.length)
		document_headline(doc, health_terms[HEALTH_PAUSE].verdict, TONE_WARNING,
		                  "%s, {service %u} pauses %s. Nothing worse happens.",
		                  name_condition(doc, pause.domains, pause.ndomains), pause.service,
		                  name_length(doc, pause.length));
	else if (f->size == 1)
		document_headline(doc, verdict, TONE_STRONG, "no single failure stops a service or risks data.");
	else
		document_headline(doc, verdict, TONE_STRONG, "no %u failures stop a service or risk data.",
		                  f->size);
}

/* Returns "db stops", "2 of 5 services stop" or "db fails some requests". */
static const char *count_outage(struct document *doc, const struct affected_services *d)
{
	const uint32_t stopped = d->nstopped, all = model_count_own_shards(doc->model);

	if (!stopped) {
		const struct service_count partial = {.n = (uint32_t)d->partial.len,
		                                      .first = d->partial.at[0]};

		return TEXT(&doc->arena, sb_add_services_with, doc->model, partial,
		            HEALTH_SOME_REQUESTS_FAIL, MOOD_IS);
	}
	if (all == 1)
		return document_text(doc, "{service %u} stops", d->stopped.at[0]);
	if (stopped == all && all == 2)
		return document_text(doc, "both %s stop",
		                     model_is_sharded(doc->model) ? "shards" : "services");
	if (stopped == all)
		return document_text(doc, "all %s stop", document_count_shards(doc, all));
	return document_text(doc, "%u of %s %s", stopped, document_count_shards(doc, all),
	                     stopped == 1 ? "stops" : "stop");
}

/* Returns "db loses writes" or "3 shards lose data", or NULL if no loss is permanent. */
static const char *count_permanent_losses(struct document *doc, const struct affected_services *d)
{
	const char *what = loss_groups_flags(&d->losses) & SHARD_DATA_LOST ? "data" : "writes";
	uint32_t nshards = 0, service = NO_SERVICE;

	VEC_EACH(group, &d->losses) {
		if (!missing_data_is_permanent(group->missing))
			continue;
		nshards += group->nshards;
		service = group->services.at[0];
	}
	if (nshards > 1)
		return document_text(doc, "%s lose %s", document_count_shards(doc, nshards), what);
	return nshards ? document_text(doc, "{service %u} loses %s", service, what) : NULL;
}

/* Counts the services for which this much has no copy. */
static struct service_count count_by_amount(const struct model *m, const loss_groups *losses,
                                            enum amount_kind amount)
{
	CLEANUP(free_pointer) bool *is_counted = xcalloc(m->nservices + 1ul, sizeof(bool));
	struct service_count count = {.n = 0};

	VEC_EACH(group, losses) {
		if (missing_data_amount(group->missing, NO_COPY_FLAGS).kind != amount)
			continue;
		VEC_EACH(service, &group->services) {
			count.n += !is_counted[*service];
			count.first = *service;
			is_counted[*service] = true;
		}
	}
	return count;
}

/* Returns "2 services have no copy left" or "log may lose part of its data", or else NULL. */
static const char *count_without_copy(struct document *doc, const struct affected_services *d)
{
	const struct service_count all = count_by_amount(doc->model, &d->losses, AMOUNT_ALL);
	const struct service_count part = count_by_amount(doc->model, &d->losses, AMOUNT_PART);

	if (all.n > 1)
		return document_text(doc, "%u services have no copy left", all.n);
	if (all.n)
		return document_text(doc, "{service %u} has no copy left", all.first);
	if (!part.n || loss_groups_flags(&d->losses) & SHARD_DATA_LOST)
		return NULL;
	if (part.n > 1)
		return document_text(doc, "%u services may lose part of their data", part.n);
	return document_text(doc, "{service %u} may lose part of its data", part.first);
}

/* Returns the outage, followed by the largest loss. */
static const char *count_impact(struct document *doc, const struct affected_services *d)
{
	const uint32_t unsafe = d->nunsafe;
	const bool fails_requests = d->stopped.len || d->partial.len;
	const char *without_copy = count_without_copy(doc, d);
	const char *lost = without_copy ? without_copy : count_permanent_losses(doc, d);

	if (without_copy && fails_requests && model_count_own_shards(doc->model) == 1 &&
	    d->losses.at->missing.whole)
		return document_text(doc, "%s and has no copy left", count_outage(doc, d));
	if (lost)
		return fails_requests ? document_text(doc, "%s, %s", count_outage(doc, d), lost) : lost;
	if (!fails_requests)
		return document_text(doc, "data of {count %zu} [service|services] is at risk", d->unsafe.len);
	if (!unsafe)
		return count_outage(doc, d);
	if (model_count_own_shards(doc->model) == 1)
		return document_text(doc, "%s and has data at risk", count_outage(doc, d));
	if (unsafe == model_count_own_shards(doc->model) && unsafe == d->nstopped)
		return document_text(doc, "%s and have data at risk", count_outage(doc, d));
	return document_text(
		doc, "%s, %s %s data at risk", count_outage(doc, d),
		d->stopped.len ? document_text(doc, "%u", unsafe) : document_count_shards(doc, unsafe),
		unsafe == 1 ? "has" : "have");
}

/* Returns the worst outage of the narrowest topology level that has one, or NULL. */
static const struct affected_services *find_smallest_outage(const struct worst_facts *f)
{
	const struct affected_services *smallest = NULL;

	VEC_EACH(d, &f->impact)
		if (d->stopped.len && d->level != LEVEL_SHARED && (!smallest || d->level > smallest->level))
			smallest = d;
	return smallest;
}

/* Names the narrowest level with an outage, if the headline is about a wider one. */
static void add_smallest_outage(struct document *doc, const struct worst_facts *f)
{
	const struct affected_services *worst = f->impact.at, *smallest = find_smallest_outage(f);

	if (!smallest || (smallest->level == worst->level && worst->stopped.len))
		return;
	if (f->size > 1)
		document_line(doc, LABEL_SMALLEST, "{kinds %u} %s are enough for an outage",
		              smallest->level,
		              document_list(doc, smallest->domains, f->size, f->size, sb_add_place));
	else
		document_line(doc, LABEL_SMALLEST, "{domain %u} is enough for an outage",
		              smallest->domains[0]);
}

static void add_headline(struct document *doc, const struct worst_facts *f)
{
	const struct affected_services *worst = f->impact.at;

	if (!f->impact.len) {
		headline_without_impact(doc, f);
		return;
	}
	const bool fails_requests = worst->stopped.len || worst->partial.len;

	document_headline(doc, "worst", fails_requests ? TONE_BAD : TONE_LOSS, "%s, %s.",
	                  name_condition(doc, worst->domains, f->size), count_impact(doc, worst));
	add_smallest_outage(doc, f);
}

/* ---- services that can't write because of a dependency ---- */

struct outage_row { uint32_t service; const struct write_outage *outage; };

static int longest_first(const void *pa, const void *pb)
{
	const struct outage_row *a = pa, *b = pb;
	const duration x = a->outage->delta.pause.length, y = b->outage->delta.pause.length;

	if (x != y)
		return duration_max(x, y) == x ? -1 : 1;
	return ORDER(a->service, b->service);
}

static bool is_same_outage(const struct write_outage *x, const struct write_outage *y)
{
	return x->place == y->place && x->delta.pause.cause == y->delta.pause.cause &&
	       x->delta.pause.length == y->delta.pause.length &&
	       !x->delta.harm.count[IMPACT_NO_WRITES] == !y->delta.harm.count[IMPACT_NO_WRITES];
}

/* Adds one line for the first rows that have the same outage. Returns their number. */
static size_t add_outage(struct document *doc, const struct outage_row *rows, size_t n)
{
	const struct step_delta *d = &rows->outage->delta;
	const uint32_t cause = service_owner(doc->model, d->pause.cause);
	const place_id failed = rows->outage->place;
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (size_t i = 0; i < n && is_same_outage(rows->outage, rows[i].outage); i++)
		vec_push(&services, rows[i].service);
	if (d->pause.length != DURATION_NONE && !d->harm.count[IMPACT_NO_WRITES])
		document_line(doc, LABEL_PAUSES,
		              "{about %jd} if {place %u} fails, waiting for {service %u}", d->pause.length,
		              failed, cause);
	else if (d->harm.count[IMPACT_NO_WRITES])
		document_line(doc, LABEL_WHY, "%s for {service %u} if {place %u} fails",
		              services.len == 1 ? "waits" : "wait", cause, failed);
	else
		document_line(doc, LABEL_PAUSES, "for an unknown time if {place %u} fails, waiting for "
		              "{service %u}", failed, cause);
	document_subject(
		doc, "%s",
		document_list(doc, services.at, services.len, services.len, sb_add_name_of_service));
	return services.len;
}

/* Returns whether the table has a row for the failure, which then counts the service as stopped. */
static bool table_shows_stop(const struct worst_facts *f, const struct write_outage *o)
{
	if (f->size > 1 || !o->delta.harm.count[IMPACT_NO_WRITES])
		return false;
	VEC_EACH(d, &f->impact)
		if (d->domains[0] == o->place && d->is_among_top)
			return true;
	return false;
}

static void add_outages(struct document *doc, const struct worst_facts *f)
{
	CLEANUP(vec_release) VEC(struct outage_row) rows = {0};
	const uint32_t nservices = f->outages->waiting ? model_count_own_services(doc->model) : 0;

	for (uint32_t v = 0; v < nservices; v++) {
		const struct write_outage *o = &f->outages->waiting[v];

		if (o->place == NO_PLACE || service_owner(doc->model, o->delta.pause.cause) == v)
			continue;
		if (!table_shows_stop(f, o) && !is_minor(doc->model, f, v, o->delta.pause.length))
			vec_push(&rows, (struct outage_row){v, o});
	}
	vec_sort(&rows, longest_first);
	const size_t shown = rows.len < f->top ? rows.len : f->top;

	for (size_t i = 0; i < shown;)
		i += add_outage(doc, &rows.at[i], shown - i);
	if (rows.len > f->top)
		document_line(doc, LABEL_MORE, "--top %zu names every service that waits for another", rows.len);
	if (f->outages->incomplete)
		document_line(doc, LABEL_NOT_CHECKED,
		              "some failures of dependencies, which may take longer");
}

static const char *describe_busiest(struct document *doc, const struct busiest_failure *b)
{
	if (doc->model->knows_load)
		return TEXT(&doc->arena, sb_add_overload, doc->model, b->machine, &b->load, LOAD_MUST);
	return TEXT(&doc->arena, sb_add_leads, doc->model, b->machine, &b->load);
}

/* Without loads, leaders only matter where a machine has many. Equal neighbors share a line. */
static void add_busiest(struct document *doc, const busiest_list *all)
{
	CLEANUP(vec_release) place_list failed = {0};

	if (!doc->model->knows_load && !model_is_sharded(doc->model))
		return;
	VEC_EACH(b, all) {
		const char *text = describe_busiest(doc, b);

		vec_push(&failed, b->failed);
		if (b + 1 < all->at + all->len && !strcmp(text, describe_busiest(doc, b + 1)))
			continue;
		document_line(doc, doc->model->knows_load ? LABEL_LOAD : LABEL_LEADERS, "if %s fails, %s",
		              document_choices(doc, failed.at, failed.len, failed.len, sb_add_place), text);
		vec_clear(&failed);
	}
}

static void add_basis(struct document *doc, const struct worst_facts *f)
{
	CLEANUP(vec_release) struct printed_failures printed = printed_failures_of(f->analysis);

	VEC_EACH(set, &f->impact)
		if (set->is_among_top)
			printed_failures_add(&printed, VERB_KILL, set->domains, f->size);
	document_add_caveats(doc, f->analysis, f->caveats);
	document_add_uncertain_failures(doc, &f->uncertain, &printed.assumptions);
}

void worst_describe(struct document *doc, const struct worst_facts *f)
{
	add_headline(doc, f);
	document_add_worst_table(doc, f);
	VEC_EACH(l, &f->levels)
		add_search_limit(doc, f, l);
	add_pauses(doc, f);
	add_outages(doc, f);
	add_busiest(doc, &f->busiest);
	document_add_worse_roles(doc, f->analysis, f->size);
	add_basis(doc, f);
}

/* ---- slow domains ---- */

/* Returns how many services have no result, because their system chooses the machines. */
static size_t add_unknown_placements(struct document *doc)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t v = 0; v < doc->model->nservices; v++)
		if (doc->model->services[v].sem.copies.n)
			vec_push(&services, v);
	if (services.len)
		document_line(
			doc, LABEL_NOT_CHECKED,
			"%s: with 'replication_factor', any machine may have a "
			"shard",
			document_list(doc, services.at, services.len, NAMES_SHOWN, sb_add_name_of_service));
	return services.len;
}

void worst_describe_slow(struct document *doc, const struct slow_ranking *r)
{
	const duration late = r->late_ms * (duration)1000;
	const size_t unknown = add_unknown_placements(doc);

	if (r->domains.len)
		document_headline(doc, "worst", TONE_WARNING, r->disk ?
		                  "if the disks of {place %u} are {time %jd} late, {count %u} [shard slows|shards slow] down." :
		                  "if {place %u} is {time %jd} late, {count %u} [shard slows|shards slow] down.",
		                  r->domains.at[0].place, late, r->domains.at[0].shards);
	else if (unknown)
		document_headline(doc, "can't tell", TONE_WARNING, "a slow {kind %u} may slow down "
		                  "{count %zu} [service|services].", r->level, unknown);
	else
		document_headline(doc, "no effect", TONE_STRONG,
		                  "no single {kind %u} slows down any shard.", r->level);
	document_headings(doc, "If slow", "Slower shards", "By up to");
	doc->right_aligned = 1 << 1 | 1 << 2;
	for (size_t i = 0; i < r->domains.len && i < r->top; i++) {
		document_row(doc);
		document_cell(doc, TONE_STRONG, "{place %u}", r->domains.at[i].place);
		document_cell(doc, TONE_PLAIN, "%u", r->domains.at[i].shards);
		document_cell(doc, TONE_PLAIN, "{time %jd}", r->domains.at[i].longer);
	}
	if (r->domains.len > r->top)
		document_line(doc, LABEL_MORE, "--top %zu names %ju more", r->domains.len,
		              r->domains.len - r->top);
}

/* worst_answer - the failures that break or slow down the most */
#include "words/worst_answer.h"

#include "base/sort.h"
#include "base/text.h"
#include "model/implied.h"
#include "words/doubt_lines.h"
#include "words/load_words.h"
#include "words/shard_counts_p.h"

#define NAMES_SHOWN 3u
#define WIDEST_NAMES 28 /* cells of a list of services, so that the table fits into 80 columns */

void worst_facts_add(struct worst_facts *f, uint8_t level, const struct worst *w)
{
	struct searched_level searched = {level, w->domains, w->undecided, .proven = true};

	ARRAY_EACH(target, w->of, TARGETS)
		searched.proven &= target->proven;
	vec_push(&f->levels, searched);
	list_set_damage(f->analysis, level, w, &f->damage);
}

void worst_facts_release(struct worst_facts *f)
{
	damage_list_release(&f->damage);
	free_all(f->levels.at, f->busiest.at);
}

/* ---- the ranking ---- */

static const char *name_set(struct answer_form *a, const struct set_damage *d, uint32_t size)
{
	return answer_list(a, d->domains, size, size, sb_add_place);
}

static const char *name_broken(struct answer_form *a, const struct broken_shards *b, size_t most)
{
	const char *names =
		answer_list(a, b->services.at, b->services.len, most, sb_add_name_of_service);

	if (b->n == b->services.len && a->model->services[b->services.at[0]].nshards == 1)
		return names;
	if (b->services.len > most)
		return answer_text(a, "%u shards of %zu services", b->n, b->services.len);
	return answer_text(a, "{count %u|shard|shards} of %s", b->n, names);
}

static void add_broken_cell(struct answer_form *a, enum tone tone, const struct broken_shards *b)
{
	size_t most = NAMES_SHOWN;

	if (!b->n) {
		answer_cell(a, TONE_FAINT, "-");
		return;
	}
	while (most > 1 && text_cells(name_broken(a, b, most)) > WIDEST_NAMES)
		most--;
	answer_cell(a, tone, "%s", name_broken(a, b, most));
}

static void add_level_rows(struct answer_form *a, const struct worst_facts *f,
                           const struct searched_level *l)
{
	const size_t before = a->rows.len;

	VEC_EACH(d, &f->damage) {
		if (d->level != l->level)
			continue;
		answer_row(a);
		answer_cell(a, TONE_PLAIN, "{level %u}", l->level);
		answer_cell(a, TONE_STRONG, "%s", name_set(a, d, f->size));
		add_broken_cell(a, TONE_BAD, &d->stopped);
		add_broken_cell(a, TONE_LOSS, &d->unsafe);
	}
	if (a->rows.len > before || !f->damage.len || !l->proven || l->domains < f->size)
		return;
	answer_row(a);
	answer_cell(a, TONE_PLAIN, "{level %u}", l->level);
	answer_cell(a, TONE_PLAIN, "any");
	answer_cell(a, TONE_FAINT, "-");
	answer_cell(a, TONE_FAINT, "-");
}

static void add_search_limit(struct answer_form *a, const struct worst_facts *f,
                             const struct searched_level *l)
{
	if (l->undecided)
		answer_line(a, LABEL_NOT_CHECKED, "{kinds %u}, because the time was up", l->level);
	else if (!l->proven && l->domains >= f->size)
		answer_line(a, LABEL_NOT_CHECKED, "some sets of {kinds %u}, so there may be a worse one",
		            l->level);
}

static void headline_without_damage(struct answer_form *a, const struct worst_facts *f)
{
	const char *verdict = analysis_start(f->analysis) ? "no further outage" : "no outage";
	bool has_sets = false, proven = true;

	VEC_EACH(l, &f->levels) {
		has_sets |= l->domains >= f->size;
		proven &= l->proven || l->domains < f->size;
	}
	if (!has_sets)
		answer_headline(a, "nothing to try", TONE_WARNING, "too few domains can fail.");
	else if (!proven)
		answer_headline(a, "incomplete", TONE_WARNING, "no failure that was tried breaks anything.");
	else if (f->size == 1)
		answer_headline(a, verdict, TONE_STRONG, "no single failure stops a service or risks data.");
	else
		answer_headline(a, verdict, TONE_STRONG, "no %u failures stop a service or risk data.",
		                f->size);
}

static void add_headline(struct answer_form *a, const struct worst_facts *f)
{
	const struct set_damage *worst = f->damage.at;
	const char *fail = f->size == 1 ? "fails" : "fail";

	VEC_EACH(d, &f->damage)
		if (most_damage_first(d, worst) < 0)
			worst = d;
	if (!f->damage.len)
		headline_without_damage(a, f);
	else if (!worst->stopped.n)
		answer_headline(a, "worst", TONE_LOSS, "if %s %s, data of {count %zu|service|services} is "
		                "at risk.", name_set(a, worst, f->size), fail, worst->unsafe.services.len);
	else if (count_own_shards(a->model) == 1)
		answer_headline(a, "worst", TONE_BAD, "if %s %s, {service %u} stops.",
		                name_set(a, worst, f->size), fail, worst->stopped.services.at[0]);
	else if (worst->stopped.n == count_own_shards(a->model))
		answer_headline(a, "worst", TONE_BAD, "if %s %s, all %s stop.", name_set(a, worst, f->size),
		                fail, count_shards(a, worst->stopped.n));
	else
		answer_headline(a, "worst", TONE_BAD, "if %s %s, %u of %s %s.", name_set(a, worst, f->size),
		                fail, worst->stopped.n, count_shards(a, count_own_shards(a->model)),
		                worst->stopped.n == 1 ? "stops" : "stop");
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
	       !x->delta.harm.count[DAMAGE_NO_WRITES] == !y->delta.harm.count[DAMAGE_NO_WRITES];
}

/* Adds one line for the first rows that have the same outage. Returns their number. */
static size_t add_outage(struct answer_form *a, const struct outage_row *rows, size_t n)
{
	const struct step_delta *d = &rows->outage->delta;
	const uint32_t cause = owner_of_service(a->model, d->pause.cause);
	const place_id failed = rows->outage->place;
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (size_t i = 0; i < n && is_same_outage(rows->outage, rows[i].outage); i++)
		vec_push(&services, rows[i].service);
	if (d->pause.length != DURATION_NONE)
		answer_line(a, LABEL_PAUSES, "{time %jd} if {place %u} fails, waiting for {service %u}",
		            d->pause.length, failed, cause);
	else if (d->harm.count[DAMAGE_NO_WRITES])
		answer_line(a, LABEL_WHY, "%s for {service %u} if {place %u} fails",
		            services.len == 1 ? "waits" : "wait", cause, failed);
	else
		answer_line(a, LABEL_PAUSES, "for an unknown time if {place %u} fails, waiting for "
		            "{service %u}", failed, cause);
	answer_subject(a, "%s",
	               answer_list(a, services.at, services.len, services.len, sb_add_name_of_service));
	return services.len;
}

static void add_outages(struct answer_form *a, const struct worst_facts *f)
{
	CLEANUP(vec_release) VEC(struct outage_row) rows = {0};
	const uint32_t nservices = f->outages->of ? count_own_services(a->model) : 0;

	for (uint32_t v = 0; v < nservices; v++) {
		const struct write_outage *o = &f->outages->of[v];

		if (o->place != NO_PLACE && owner_of_service(a->model, o->delta.pause.cause) != v)
			vec_push(&rows, (struct outage_row){v, o});
	}
	vec_sort(&rows, longest_first);
	const size_t shown = rows.len < f->top ? rows.len : f->top;

	for (size_t i = 0; i < shown;)
		i += add_outage(a, &rows.at[i], shown - i);
	if (rows.len > f->top)
		answer_line(a, LABEL_MORE, "--top %zu names every service that waits for another", rows.len);
	if (f->outages->incomplete)
		answer_line(a, LABEL_NOT_CHECKED, "some failures of dependencies, which may take longer");
}

/* Without loads, leaders only matter where a machine has many. */
static void add_busiest(struct answer_form *a, const struct busiest_failure *b)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (a->model->knows_load) {
		sb_add_overload(&text, a->model, b->machine, &b->load, LOAD_MUST);
		answer_line(a, LABEL_LOAD, "if {place %u} fails, %s", b->failed, sb_text(&text));
	} else if (is_sharded(a->model)) {
		sb_add_leads(&text, a->model, b->machine, &b->load);
		answer_line(a, LABEL_LEADERS, "if {place %u} fails, %s", b->failed, sb_text(&text));
	}
}

void answer_worst(struct answer_form *a, const struct worst_facts *f)
{
	add_headline(a, f);
	answer_headings(a, "Level", "Failure", "Stops", "Data at risk");
	VEC_EACH(l, &f->levels) {
		add_level_rows(a, f, l);
		add_search_limit(a, f, l);
	}
	add_outages(a, f);
	VEC_EACH(b, &f->busiest)
		add_busiest(a, b);
	if (f->damage.len)
		answer_line(a, LABEL_MORE, "'faultline whatif' shows the causes of each, and the way out");
	answer_add_unset_systems(a);
}

/* ---- slow domains ---- */

/* Returns how many services have no result, because their system chooses the machines. */
static size_t add_unknown_placements(struct answer_form *a)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t v = 0; v < a->model->nservices; v++)
		if (a->model->services[v].sem.copies.n)
			vec_push(&services, v);
	if (services.len)
		answer_line(a, LABEL_NOT_CHECKED, "%s: with 'replication_factor', any machine may have a "
		            "shard", answer_list(a, services.at, services.len, NAMES_SHOWN,
		                                 sb_add_name_of_service));
	return services.len;
}

void answer_slow_ranking(struct answer_form *a, const struct slow_ranking *r)
{
	const duration late = r->late_ms * (duration)1000;
	const size_t unknown = add_unknown_placements(a);

	if (r->domains.len)
		answer_headline(a, "worst", TONE_WARNING, r->disk ?
		                "if the disks of {place %u} are {time %jd} late, {count %u|shard slows|shards slow} down." :
		                "if {place %u} is {time %jd} late, {count %u|shard slows|shards slow} down.",
		                r->domains.at[0].place, late, r->domains.at[0].shards);
	else if (unknown)
		answer_headline(a, "can't tell", TONE_WARNING, "a slow {kind %u} may slow down "
		                "{count %zu|service|services}.", r->level, unknown);
	else
		answer_headline(a, "no effect", TONE_STRONG, "no single {kind %u} slows down any shard.",
		                r->level);
	answer_headings(a, "If slow", "Slower shards", "By up to");
	a->right_aligned = 1 << 1 | 1 << 2;
	for (size_t i = 0; i < r->domains.len && i < r->top; i++) {
		answer_row(a);
		answer_cell(a, TONE_STRONG, "{place %u}", r->domains.at[i].place);
		answer_cell(a, TONE_PLAIN, "%u", r->domains.at[i].shards);
		answer_cell(a, TONE_PLAIN, "{time %jd}", r->domains.at[i].longer);
	}
}

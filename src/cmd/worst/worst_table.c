/* worst_table - the worst failures, with one row for all that have the same result */
#include "base/shell_words.h"
#include "cmd/worst/worst_text.h"

#include "base/text.h"
#include "words/loss_lines.h"
#include "words/vocabulary.h"

#define NAMES_SHOWN 3u
/* The widths of the columns Failure, Stops and Data, so that a row fits into 80 columns. */
#define FAILURE_W 20
#define STOPS_W 26
#define LOSS_W 32

/* ---- results ---- */

static const char *name_broken(struct document *doc, const broken_services *services,
                               uint32_t nshards, size_t most)
{
	const char *names = document_list(doc, services->at, services->len, most,
	                                  sb_add_name_of_service);

	if (nshards == services->len && doc->model->services[services->at[0]].nshards == 1)
		return names;
	if (services->len > most)
		return document_text(doc, "%u shards of %zu services", nshards, services->len);
	return document_text(doc, "{count %u} [shard|shards] of %s", nshards, names);
}

/* Returns a prefix, followed by as many names as fit into `cells`, but at least one. */
static const char *fit_broken(struct document *doc, const char *prefix,
                              const broken_services *services, uint32_t nshards, int cells)
{
	const int room = cells - text_cells(prefix);
	size_t most = NAMES_SHOWN;

	while (most > 1 && text_cells(name_broken(doc, services, nshards, most)) > room)
		most--;
	return document_text(doc, "%s%s", prefix, name_broken(doc, services, nshards, most));
}

/* The lines of the column Stops: "db and api", then "some requests: ring". */
struct stop_lines {
	const char *at[2];
	size_t len;
};

static struct stop_lines name_stops(struct document *doc, const struct affected_services *d)
{
	struct stop_lines lines = {.len = 0};

	if (d->stopped.len)
		lines.at[lines.len++] = fit_broken(doc, "", &d->stopped, d->nstopped, STOPS_W);
	if (d->partial.len)
		lines.at[lines.len++] = fit_broken(doc, "some requests: ", &d->partial, d->npartial,
		                                   STOPS_W);
	return lines;
}

/* Adds "may lose all: orders and carts". */
static void add_loss_cell(struct document *doc, const struct loss_group *group)
{
	const broken_services services = {.at = group->services.at, .len = group->services.len};
	const char *prefix = "may lose writes*: ";

	if (group->missing.flags)
		prefix = document_text(
			doc,
			"%s: ", TEXT(&doc->arena, sb_add_data_health, missing_data_per_shard(group->missing)));
	document_cell(doc, tone_of_missing_data(group->missing), "%s",
	              fit_broken(doc, prefix, &services, group->nshards, LOSS_W));
}

/* ---- failures ---- */

typedef VEC(const struct affected_services *) failure_list;

/* Returns whether the file gives all domains of a failure the level that was searched. */
static bool are_of_level(const struct model *m, const struct affected_services *d, uint32_t size)
{
	ARRAY_EACH(p, d->domains, size)
		if (*p < m->ndomains && m->domains[place_written(m, *p)].level != d->level)
			return false;
	return true;
}

/* Names the kind of domain if it differs from that of the failure `before`, which can be NULL. */
static const char *name_failure(struct document *doc, const struct affected_services *d,
                                const struct affected_services *before, uint32_t size)
{
	const char *names = document_list(doc, d->domains, size, size, sb_add_place);

	if (place_is_external(doc->model, d->domains[0]))
		return document_text(doc, "%s (external)", names);
	if (size > 1 && !are_of_level(doc->model, d, size))
		return TEXT(&doc->arena, sb_add_places, doc->model, d->domains, size);
	if (before && before->level == d->level && are_of_level(doc->model, before, size) &&
	    are_of_level(doc->model, d, size))
		return names;
	if (size > 1)
		return document_text(doc, "{kinds %u} %s", d->level, names);
	return document_text(doc, "{domain %u}", d->domains[0]);
}

/* Adds "or SHORT_NAME" to the last line, or "or NAME" on a new one if that doesn't fit. */
static void add_alternative(struct document *doc, word_list *lines, const char *short_name,
                            const char *name)
{
	const char **last = &lines->at[lines->len - 1];
	const char *both = document_text(doc, "%s or %s", *last, short_name);

	if (text_cells(both) <= FAILURE_W)
		*last = both;
	else
		vec_push(lines, document_text(doc, "or %s", name));
}

static void name_failures(struct document *doc, const failure_list *same, uint32_t size,
                          word_list *ret)
{
	vec_push(ret, name_failure(doc, same->at[0], NULL, size));
	for (size_t i = 1; i < same->len; i++)
		add_alternative(doc, ret, name_failure(doc, same->at[i], same->at[i - 1], size),
		                name_failure(doc, same->at[i], NULL, size));
}

/* ---- rows ---- */

static void add_row(struct document *doc, const word_list *failures,
                    const struct affected_services *d)
{
	const struct stop_lines stops = name_stops(doc, d);

	for (size_t i = 0; i < MAX(failures->len, MAX(stops.len, d->losses.len)); i++) {
		const char *nothing = i ? "" : "-";

		document_row(doc);
		document_cell(doc, TONE_STRONG, "%s", i < failures->len ? failures->at[i] : "");
		if (i < stops.len)
			document_cell(doc, TONE_BAD, "%s", stops.at[i]);
		else
			document_cell(doc, TONE_FAINT, "%s", nothing);
		if (i < d->losses.len)
			add_loss_cell(doc, &d->losses.at[i]);
		else
			document_cell(doc, TONE_FAINT, "%s", nothing);
	}
}

/*
 * Adds the row of a failure, with all that have its result. Marks them, and returns their number.
 */
static size_t add_result(struct document *doc, const struct worst_facts *f,
                         const struct affected_services *first, bool *has_row)
{
	CLEANUP(vec_release) failure_list named = {0};
	CLEANUP(vec_release) word_list names = {0};
	size_t n = 0;

	VEC_EACH(d, &f->impact) {
		if (!affected_services_are_equal(first, d))
			continue;
		has_row[d - f->impact.at] = true;
		n++;
		if (d->is_among_top && named.len < f->top)
			vec_push(&named, d);
	}
	name_failures(doc, &named, f->size, &names);
	if (n > named.len) {
		const char *more = document_text(doc, "%zu more", n - named.len);

		add_alternative(doc, &names, more, more);
	}
	add_row(doc, &names, first);
	return n;
}

/* Adds one row for each distinct result, in the order of its first failure, and counts the rest. */
static void add_results(struct document *doc, const struct worst_facts *f)
{
	CLEANUP(free_pointer) bool *has_row = xcalloc(f->impact.len + 1, sizeof(*has_row));
	uint64_t left = f->impact.len + f->nundescribed;

	for (size_t i = 0; i < f->impact.len; i++)
		if (!has_row[i] && f->impact.at[i].is_among_top)
			left -= add_result(doc, f, &f->impact.at[i], has_row);
	if (left)
		document_line(
			doc, LABEL_MORE,
			"%s{count %ju} more [failure does|failures do] harm; a larger --top lists more",
			f->size > 2 ? "at least " : "", left);
}

static bool is_harmless(const struct worst_facts *f, const struct searched_level *l)
{
	VEC_EACH(d, &f->impact)
		if (d->level == l->level &&
		    !place_is_external(engine_model(analysis_engine(f->analysis)), d->domains[0]))
			return false;
	return l->proven && l->domains >= f->size;
}

static void add_harmless_levels(struct document *doc, const struct worst_facts *f)
{
	CLEANUP(vec_release) word_list names = {0};

	VEC_EACH(l, &f->levels) {
		if (!is_harmless(f, l))
			continue;
		const char *name = f->size == 1 ?
		                       document_text(doc, "any {kind %u}", l->level) :
		                       document_text(doc, "any %u {kinds %u}", f->size, l->level);

		if (names.len)
			add_alternative(doc, &names, name, name);
		else
			vec_push(&names, name);
	}
	add_row(doc, &names, &(struct affected_services){.level = 0});
}

static void add_loss_terms(struct document *doc, const struct worst_facts *f)
{
	shard_flags shown = 0;
	bool depends_on_leader = false;

	VEC_EACH(d, &f->impact)
		VEC_EACH(group, &d->losses) {
			shown |= group->missing.flags ? group->missing.flags : SHARD_WRITES_AT_RISK;
			depends_on_leader |= !group->missing.flags;
		}
	document_add_loss_condition(doc, shown, NULL);
	if (depends_on_leader)
		document_line(doc, LABEL_TERMS, "* only if its leader has moved there");
}

void document_add_worst_table(struct document *doc, const struct worst_facts *f)
{
	if (!f->impact.len)
		return;
	document_headings(doc, "Failure", "Stops", "Data");
	add_results(doc, f);
	add_harmless_levels(doc, f);
	add_loss_terms(doc, f);
}

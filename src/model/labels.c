/* labels - shortens the names of a model, and remembers the results */
#include "model/labels.h"

#include <limits.h>

#include "base/ascii.h"
#include "base/text.h"
#include "model/names.h"
#include "model/names_p.h"
#include "model/topology.h"

enum {
	MAX_RIVALS = 2048, /* in a larger file, a label is only compared with those around it */
	NEAR_RIVALS = 256,
	SHORTEST_IN_TEXT = 12, /* cells */
};

static void count_starts(struct table *starts, const char *name)
{
	for (const char *dot = strchr(name, '.'); dot; dot = strchr(dot + 1, '.'))
		table_count(starts, hash_host_name(name, (size_t)(dot - name)));
	table_count(starts, hash_host_name(name, strlen(name)));
}

static struct model_labels *labels_of(const struct model *m)
{
	struct model_labels *all = m->names->labels;

	if (!all) {
		all = m->names->labels = xcalloc(1, sizeof(*all));
		all->places = xcalloc((size_t)m->ndomains + m->nshared, sizeof(*all->places));
	}
	for (uint32_t v = (uint32_t)all->services.len; v < m->nservices; v++) {
		const char *name = str_text(m->strings, m->services[v].name);

		vec_push(&all->services, TEXT(&all->arena, sb_add_clean, name, strlen(name)));
		table_add(&all->service_index, hash_bytes(name, strlen(name)), v);
	}
	return all;
}

/* Returns the length of the fewest DNS labels with which no other name begins. */
static size_t unique_start_length(const struct model *m, const char *name)
{
	struct table *starts = &labels_of(m)->starts;
	const char *last = strrchr(name, '.');

	if (!last || !ascii_is_letter(last[1]) || strpbrk(last, "0123456789:")) /* 10.0.0.1, osd.3 */
		return strlen(name);
	if (!starts->len) {
		VEC_EACH(other, &m->names->names)
			count_starts(starts, str_text(m->strings, *other));
		ARRAY_EACH(shared, m->shared, m->nshared)
			count_starts(starts, str_text(m->strings, shared->name));
	}
	for (const char *dot = strchr(name + strspn(name, "0123456789."), '.'); dot;
	     dot = strchr(dot + 1, '.'))
		if (!table_has_several(starts, hash_host_name(name, (size_t)(dot - name))))
			return (size_t)(dot - name);
	return strlen(name);
}

const char *place_label(const struct model *m, place_id p)
{
	struct model_labels *all = labels_of(m);
	const char *name = place_name(m, p);

	if (!all->places[p])
		all->places[p] = TEXT(&all->arena, sb_add_clean, name,
		                      p < m->ndomains ? unique_start_length(m, name) : strlen(name));
	return all->places[p];
}

/* ---- cut labels ---- */

static struct rival_names rivals_around(const char *const *names, size_t n, size_t own)
{
	if (n <= MAX_RIVALS)
		return (struct rival_names){names, n};
	const size_t first = own - MIN(own, (size_t)NEAR_RIVALS / 2);

	return (struct rival_names){names + first, MIN(n - first, (size_t)NEAR_RIVALS)};
}

/* Returns where the cut label of a place or a service is kept. It is NULL at first. */
static const char **find_fitted(struct model_labels *all, uint64_t subject, int cells, bool ascii)
{
	const uint64_t key = hash_mix(hash_mix(subject) + (uint64_t)(cells * 2 + ascii));
	const uint32_t at = table_find_or_add(&all->fitted_index, key, (uint32_t)all->fitted.len);

	if (at == all->fitted.len)
		vec_push(&all->fitted, NULL);
	return &all->fitted.at[at];
}

static struct rival_names rivals_of_place(const struct model *m, place_id p)
{
	const struct model_labels *all = labels_of(m);
	const struct rival_names rivals = rivals_around(all->places, (size_t)m->ndomains + m->nshared,
	                                                p);

	ARRAY_EACH(rival, rivals.at, rivals.n)
		if (!*rival)
			place_label(m, (place_id)(rival - all->places));
	return rivals;
}

static struct rival_names rivals_of_service(const struct model *m, uint32_t service)
{
	return rivals_around(labels_of(m)->services.at, MAX(model_count_own_services(m), service + 1),
	                     service);
}

/* Returns the width of the narrowest label, and remembers that label. */
static int find_least_cells(const struct model *m, const char *label, uint32_t id, bool is_service,
                            bool ascii)
{
	enum { NARROWEST_KEY = -2 };
	struct model_labels *all = labels_of(m);
	const char **fitted = find_fitted(all, hash_pair(id, is_service), NARROWEST_KEY, ascii);

	if (!*fitted) {
		const struct rival_names rivals = is_service ? rivals_of_service(m, id) :
		                                               rivals_of_place(m, id);

		*fitted = TEXT(&all->arena, sb_add_fitted_name, label, rivals,
		               name_least_cells(label, rivals, ascii), ascii);
	}
	return text_cells(*fitted);
}

int place_label_least_cells(const struct model *m, place_id p, bool ascii)
{
	return find_least_cells(m, place_label(m, p), p, false, ascii);
}

int service_label_least_cells(const struct model *m, uint32_t service, bool ascii)
{
	return find_least_cells(m, labels_of(m)->services.at[service], service, true, ascii);
}

const char *place_label_in(const struct model *m, place_id p, int cells, bool ascii)
{
	struct model_labels *all = labels_of(m);
	const char *label = place_label(m, p);

	if (text_cells(label) <= cells)
		return label;
	const char **fitted = find_fitted(all, hash_pair(p, 0), cells, ascii);

	if (!*fitted)
		*fitted = TEXT(&all->arena, sb_add_fitted_name, label, rivals_of_place(m, p), cells, ascii);
	return *fitted;
}

static size_t common_length(const char *a, const char *b, size_t most)
{
	size_t n = 0;

	while (n < most && a[n] && a[n] == b[n])
		n++;
	return n;
}

size_t label_shared_start(const struct model *m, domain_id d, domain_id within)
{
	enum { WORTH_DROPPING = 3 };
	const char *label = place_label(m, d);
	size_t shared = strlen(label) - 1, n = 0;

	for (domain_id other = within + 1;
	     other < m->domains[within].end && shared && n < NEAR_RIVALS;) {
		const bool is_peer = m->domains[other].level == m->domains[d].level;

		if (is_peer)
			shared = common_length(label, place_label(m, other), shared);
		n += is_peer;
		other = is_peer ? m->domains[other].end : other + 1;
	}
	if (n == 1 || n == NEAR_RIVALS) /* the name of the parent, and a separator */
		shared = MIN(shared, common_length(label, place_label(m, within), shared) + 1);
	while (shared && !strchr("-_. ", label[shared - 1]))
		shared--;
	return shared >= WORTH_DROPPING ? shared : 0;
}

const char *service_label_in(const struct model *m, uint32_t service, int cells, bool ascii)
{
	struct model_labels *all = labels_of(m);
	const char *label = all->services.at[service];

	if (text_cells(label) <= cells)
		return label;
	const char **fitted = find_fitted(all, hash_pair(service, 1), cells, ascii);

	if (!*fitted)
		*fitted = TEXT(&all->arena, sb_add_fitted_name, label, rivals_of_service(m, service), cells,
		               ascii);
	return *fitted;
}

/* Appends the last `n` labels of a path. The outer ones have the room that the last one leaves. */
static void add_end_of_path(struct strbuf *sb, const struct model *m, place_id p, int n, int cells,
                            bool ascii)
{
	enum { PARENT_CELLS = 4 };
	const char *label = place_label_in(
		m, p, MAX(cells - (n - 1) * PARENT_CELLS, MIN(cells, PARENT_CELLS)), ascii);
	const int left = cells - text_cells(label) - 1;

	if (n > 1 && left > 0) {
		if (domain_written_parent(m, p) != ROOT)
			add_end_of_path(sb, m, domain_written_parent(m, p), n - 1, left, ascii);
		sb_addc(sb, '/');
	}
	sb_add(sb, label);
}

void sb_add_fitted_place(struct strbuf *sb, const struct model *m, place_id p, int cells,
                         bool ascii)
{
	CLEANUP(sb_release) struct strbuf path = {0};
	int n = 1;

	sb_add_short(&path, m, p);
	for (const char *at = sb_text(&path); *at && p < m->ndomains; at++)
		n += *at == '/';
	add_end_of_path(sb, m, p, n, MAX(cells, 0), ascii);
}

/* ---- names in a text ---- */

/* Returns the label for a word that names a service or a domain, or NULL. */
static const char *label_of_word(const struct model *m, const char *word, size_t len, int cells,
                                 bool ascii)
{
	const struct table *services = &labels_of(m)->service_index;
	place_id p;

	if ((int)len <= cells && !memchr(word, '.', len))
		return NULL;
	const uint32_t slot = table_first(services, hash_bytes(word, len));

	if (slot != TABLE_END)
		return service_label_in(m, table_value(services, slot), cells, ascii);
	if (place_resolve(m, word, len, &p, &p, 1, NULL) == RESOLVE_UNKNOWN)
		return NULL;
	return place_label_in(m, p, cells, ascii);
}

/*
 * Returns the length of the word, the quoted text or the punctuation mark that a text begins with.
 */
static size_t length_of_token(const char *text)
{
	const char *quote = *text == '\'' ? strchr(text + 1, '\'') : NULL;
	size_t len = quote ? (size_t)(quote - text) + 1 : strcspn(text, " ,;()/");

	while (len && strchr(".:?!", text[len - 1]))
		len--;
	return MAX(len, 1u);
}

static void add_with_names_in(struct strbuf *sb, const struct model *m, const char *text, int cells,
                              bool ascii)
{
	for (size_t len; *text; text += len) {
		len = length_of_token(text);
		const char *label = len > 1 ? label_of_word(m, text, len, cells, ascii) : NULL;

		sb_addn(sb, label ? label : text, label ? strlen(label) : len);
	}
}

void sb_add_labeled_text(struct strbuf *sb, const struct model *m, const char *text)
{
	add_with_names_in(sb, m, text, INT_MAX, false);
}

void sb_add_fitted_text(struct strbuf *sb, const struct model *m, const char *text, int cells,
                        bool ascii)
{
	static const int widths[] = {INT_MAX, 30, 24, 20, 16, SHORTEST_IN_TEXT};
	CLEANUP(sb_release) struct strbuf fitted = {0};

	ARRAY_EACH(width, widths, COUNT_OF(widths)) {
		sb_clear(&fitted);
		add_with_names_in(&fitted, m, text, *width, ascii);
		if (text_cells(sb_text(&fitted)) <= cells)
			break;
	}
	sb_add(sb, sb_text(&fitted));
}

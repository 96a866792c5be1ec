/* short_names - names of domains without the parts that they share with others. */
#include "ui/view/replicas/replicas_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/shell_words.h"
#include "base/text.h"
#include "model/names.h"
#include "output/words/name_words.h"

#define MAX_NEIGHBORS 200 /* a domain with more children drops only its own name from theirs */
#define SHORTEST_PREFIX 3 /* that is worth dropping */

static bool is_separator(char c)
{
	return c == '-' || c == '_' || c == '.' || c == ' ';
}

static bool is_numeral(char c)
{
	return c >= '0' && c <= '9';
}

static size_t common_length(const char *a, const char *b, size_t most)
{
	size_t n = 0;

	while (n < most && a[n] && a[n] == b[n])
		n++;
	return n;
}

size_t shared_prefix_length(const struct model *m, domain_id d)
{
	domain_id parent = domain_written_parent(m, d), other = parent + 1;
	const char *name = place_name(m, d);
	size_t shared = strlen(name) - 1, n = 0;

	for (; other < m->domains[parent].end && n < MAX_NEIGHBORS; other = m->domains[other].end) {
		shared = common_length(name, place_name(m, other), shared);
		n++;
	}
	if (n == 1 || n == MAX_NEIGHBORS)
		shared = common_length(name, place_name(m, parent), strlen(name) - 1);
	if (shared && shared + 1 < strlen(name) && is_separator(name[shared]) && n == 1)
		shared++;
	while (shared && !is_separator(name[shared - 1]))
		shared--;
	return shared >= SHORTEST_PREFIX ? shared : 0;
}

/* ---- the part that tells a domain from its neighbors ---- */

enum { MAX_COMPARED = 48, MAX_WORDS = 12 };

/* Lists the other names of a domain's level in the nearest ancestor that has any. */
static void list_neighbors(const struct model *m, domain_id d, word_list *ret)
{
	const struct domain *all = m->domains;
	size_t visited = 0;

	for (domain_id above = d; above != ROOT && !ret->len;) {
		above = all[above].parent;
		for (domain_id other = above + 1; other < all[above].end && visited++ < MAX_NEIGHBORS;) {
			if (all[other].level == all[d].level && all[other].name != all[d].name)
				vec_push(ret, place_name(m, other));
			other = all[other].level < all[d].level ? other + 1 : all[other].end;
		}
	}
	if (visited > MAX_NEIGHBORS || ret->len > MAX_COMPARED)
		vec_clear(ret);
}

/* Returns whether a name has these `len` bytes as whole words. */
static bool has_words(const char *name, const char *words, size_t len)
{
	for (const char *at = name; *at; at++)
		if ((at == name || is_separator(at[-1])) && !strncmp(at, words, len) &&
		    (!at[len] || is_separator(at[len])))
			return true;
	return false;
}

/* A bare number only tells domains apart that have the same name before it. */
static bool is_telling(const char *name, size_t start, size_t len, const word_list *neighbors)
{
	const bool is_number = strspn(name + start, "0123456789") >= len;

	VEC_EACH(other, neighbors)
		if (has_words(*other, name + start, len) ||
		    (is_number && strncmp(*other, name, start) != 0))
			return false;
	return len > 0;
}

/* It tries ever longer runs of words: the one at the end, and then the others from the start. */
void add_telling_part(struct strbuf *sb, const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);
	CLEANUP(vec_release) word_list neighbors = {0};
	size_t starts[MAX_WORDS + 1] = {0}, nwords = 1;

	for (size_t i = 0; name[i] && nwords < MAX_WORDS; i++)
		if (is_separator(name[i]))
			starts[nwords++] = i + 1;
	starts[nwords] = strlen(name) + 1;
	list_neighbors(m, d, &neighbors);
	for (size_t n = 1; n < nwords && neighbors.len; n++)
		for (size_t i = 0; i <= nwords - n; i++) {
			const size_t first = i ? i - 1 : nwords - n,
						 len = starts[first + n] - 1 - starts[first];

			if (is_telling(name, starts[first], len, &neighbors)) {
				sb_add_clean(sb, name + starts[first], len);
				return;
			}
		}
	name += shared_prefix_length(m, d);
	sb_add_clean(sb, name, strlen(name));
}

/* ---- machines ---- */

/* Returns the length of a name without its DNS domain. */
static size_t host_length(const char *name)
{
	const char *dot = strchr(name, '.');

	return dot && dot > name && dot[1] && !is_numeral(dot[1]) ? (size_t)(dot - name) : strlen(name);
}

/* Returns where the next longer end of a name begins: after a separator, or at 0. */
static size_t longer_end(const char *name, size_t start)
{
	do
		start--;
	while (start && !is_separator(name[start - 1]));
	return start;
}

void count_name_ends(struct table *ret, const struct model *m)
{
	for (domain_id d = ROOT + 1; d < m->ndomains; d++) {
		const char *name = place_name(m, d);
		const size_t len = host_length(name);

		for (size_t start = len; start;) {
			start = longer_end(name, start);
			table_count(ret, hash_bytes(name + start, len - start));
		}
	}
}

/* Adds "rack-1/n1" if the column has other racks, and one of them may have an n1. */
static void add_whole_name(struct strbuf *sb, const struct ui *ui, domain_id d)
{
	const struct replica_columns *columns = &REPLICAS(ui)->columns;
	const domain_id parent = domain_written_parent(ui->m, d),
					column = columns->all.at[columns->of[d].first];

	if (column != NO_DOMAIN && domain_contains(ui->m, parent, column))
		sb_add_name(sb, ui->m, ui->m->domains[d].name);
	else
		sb_add_place(sb, ui->m, d);
}

void add_machine_name(struct strbuf *sb, const struct ui *ui, domain_id d, enum cell_form form)
{
	const char *name = place_name(ui->m, d);
	const size_t len = host_length(name);

	for (size_t start = len; start && form != CELL_NAMES;) {
		start = longer_end(name, start);
		if (table_has_several(&REPLICAS(ui)->name_ends, hash_bytes(name + start, len - start)))
			continue;
		if (start < SHORTEST_PREFIX)
			start = 0;
		sb_add(sb, start ? glyph(ui->ascii, GLYPH_PENDING) : "");
		sb_add_clean(sb, name + start, len - start);
		return;
	}
	add_whole_name(sb, ui, d);
}

/* ---- several machines ---- */

void add_machine_range(struct strbuf *sb, const struct ui *ui, const domain_id *machines, size_t n,
                       enum cell_form form)
{
	if (n > 2) {
		sb_addf(sb, "%zu ", n);
		sb_add_place_level(sb, ui->m, machines[0], true);
	} else {
		ARRAY_EACH(d, machines, n) {
			sb_add(sb, d > machines ? "," : "");
			add_machine_name(sb, ui, *d, form);
		}
	}
}

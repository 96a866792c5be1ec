/* host_families - groups hosts by the words in their names */
#include "model/host_families.h"

#include "base/ascii.h"
#include "base/table.h"
#include "model/host_words_p.h"
#include "model/level_names.h"
#include "model/names.h"

enum { LETTERS_OF_ROLE = 2 };

static bool is_in_word(char c)
{
	return ascii_is_letter(c) || (unsigned char)c >= 0x80;
}

bool next_name_word(struct name_word *w, const char *end)
{
	w->at += w->len;
	while (w->at < end && !is_in_word(*w->at))
		w->at++;
	w->len = 0;
	while (w->at + w->len < end && is_in_word(w->at[w->len]))
		w->len++;
	return w->len;
}

bool is_word_of_places(const struct model *m, domain_id host, struct name_word word)
{
	for (domain_id d = domain_written_parent(m, host); d != ROOT; d = domain_written_parent(m, d)) {
		struct name_word other = {place_name(m, d), 0};
		const char *end = other.at + strcspn(other.at, ".");

		while (next_name_word(&other, end))
			if (other.len == word.len && !ascii_ncasecmp(other.at, word.at, word.len))
				return true;
	}
	return false;
}

/* Hashes the host's own words. Returns false if its first label has too few letters of them. */
static bool hash_own_words(const struct model *m, domain_id host, uint64_t *ret)
{
	struct name_word word = {place_name(m, host), 0};
	const char *dot = word.at + strcspn(word.at, "."), *end = word.at + strlen(word.at);
	size_t letters = 0;

	*ret = 0;
	while (next_name_word(&word, end)) {
		if (word.len == 1 || is_word_of_places(m, host, word))
			continue;
		if (word.at < dot)
			letters += word.len;
		ARRAY_EACH(c, word.at, word.len)
			*ret = *ret * 131 + (unsigned char)ascii_lower(*c);
		*ret = hash_mix(*ret);
	}
	return letters >= LETTERS_OF_ROLE;
}

static bool has_mixed_place(const struct model *m, const struct host_families *f)
{
	CLEANUP(free_pointer) uint32_t *family_in = xcalloc(m->ndomains, sizeof(*family_in));

	for (domain_id d = 1; d < m->ndomains; d++) {
		uint32_t *first = &family_in[domain_written_parent(m, d)];

		if (!f->has_role_name[d])
			continue;
		if (*first && *first != f->of[d])
			return true;
		*first = f->of[d];
	}
	return false;
}

struct host_families host_families_find(const struct model *m)
{
	const struct machine_levels levels = levels_of_machines(m);
	CLEANUP(table_release) struct table known = {0};
	struct host_families f = {.of = xcalloc(m->ndomains, sizeof(*f.of)),
	                          .size = xcalloc(m->ndomains, sizeof(*f.size)),
	                          .has_role_name = xcalloc(m->ndomains, sizeof(*f.has_role_name))};

	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct domain *domain = &m->domains[d];
		const bool is_machine = levels.host ? domain->level >= levels.host :
		                                      domain_is_machine_or_part(m, d);
		const char *name = place_name(m, d);
		uint64_t hash;

		if (levels.machine && domain->level > levels.machine) {
			f.of[d] = f.of[domain->parent];
			f.has_role_name[d] = f.has_role_name[domain->parent];
		} else if (is_machine && !domain->is_hidden && hash_own_words(m, d, &hash)) {
			f.of[d] = table_find_or_add(&known, hash, d);
			f.size[f.of[d]]++;
			f.has_role_name[d] = strcspn(name, "0123456789") < strcspn(name, ".");
		}
	}
	f.are_mixed = has_mixed_place(m, &f);
	return f;
}

void host_families_release(struct host_families *f)
{
	free_all(f->of, f->size, f->has_role_name);
}

bool host_families_tell_jobs(const struct host_families *f, const domain_list *members)
{
	size_t with_kin = 0;

	VEC_EACH(d, members) {
		if (!f->has_role_name[*d])
			return false;
		with_kin += f->size[f->of[*d]] > 1;
	}
	return f->are_mixed && 2 * with_kin > members->len;
}

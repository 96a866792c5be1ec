/* name_words - the names of places, levels, services and shards in sentences, and lists of them. */
#include "words/name_words.h"

#include <string.h>

#include "base/ascii.h"
#include "base/prose.h"
#include "base/text.h"
#include "model/level_names.h"
#include "model/names.h"
#include "model/topology.h"

#define PLACES_SHOWN 8

void sb_add_name(struct strbuf *sb, const struct model *m, str_id name)
{
	sb_add_clean(sb, str_text(m->strings, name), str_len(m->strings, name));
}

void sb_add_name_of_service(struct strbuf *sb, const struct model *m, uint32_t service)
{
	sb_add_name(sb, m, m->services[service].name);
}

void sb_add_name_of_shard(struct strbuf *sb, const struct model *m, uint32_t shard)
{
	sb_add_name(sb, m, m->shards[shard].name);
}

void sb_add_level(struct strbuf *sb, const struct model *m, uint8_t level)
{
	const char *name = level_label(m, level);

	sb_add_clean(sb, name, strlen(name));
}

void sb_add_level_word(struct strbuf *sb, const struct model *m, uint8_t level, bool many)
{
	const char *name = level == LEVEL_SHARED ? "shared domain" : level_noun(level_label(m, level));

	if (many)
		sb_add_plural(sb, name);
	else
		sb_add_clean(sb, name, strlen(name));
}

void sb_add_place_level(struct strbuf *sb, const struct model *m, place_id p, bool many)
{
	p = place_written(m, p);
	if (p == ROOT)
		sb_add(sb, "root");
	else
		sb_add_level_word(sb, m, p < m->ndomains ? m->domains[p].level : LEVEL_SHARED, many);
}

void sb_add_place(struct strbuf *sb, const struct model *m, place_id p)
{
	CLEANUP(sb_release) struct strbuf raw = {0};

	sb_add_short(&raw, m, p);
	sb_add_clean(sb, sb_text(&raw), raw.len);
}

/* Returns whether a name has the level as a word, or a word for the same: "az-1", "west-zone2". */
static bool names_level(const char *name, const char *level)
{
	char word[32];

	while (*name) {
		size_t len = 0;

		while (ascii_is_letter(name[len]))
			len++;
		if (len && len < sizeof(word)) {
			memcpy(word, name, len);
			word[len] = '\0';
			if (!strcmp(level_usual_name(word), level_usual_name(level)))
				return true;
		}
		name += len ? len : 1;
	}
	return false;
}

static void add_with_level(struct strbuf *sb, const struct model *m, place_id p)
{
	const char *level = p < m->ndomains ? place_level_name(m, p) : "shared domain";

	if (p == ROOT || p >= m->ndomains || !names_level(place_name(m, p), level)) {
		sb_add_clean(sb, level, strlen(level));
		sb_addc(sb, ' ');
	}
	sb_add_place(sb, m, p);
}

void sb_add_list_of(struct strbuf *sb, const struct model *m, const uint32_t *ids, size_t n,
                    size_t most, add_item_fn *add)
{
	size_t shown = n < most ? n : most;

	for (size_t i = 0; i < shown; i++) {
		sb_add(sb, i == 0 ? "" : i + 1 < n ? ", " : " and ");
		add(sb, m, ids[i]);
	}
	if (n > shown)
		sb_addf(sb, " and %zu more", n - shown);
}

void sb_add_places(struct strbuf *sb, const struct model *m, const place_id *places, uint32_t n)
{
	sb_add_list_of(sb, m, places, n, PLACES_SHOWN, add_with_level);
}

void sb_add_money(struct strbuf *sb, const struct model *m, double price)
{
	sb_addf(sb, "%.2f", price);
	if (*m->currency) {
		sb_addc(sb, ' ');
		sb_add_clean(sb, m->currency, strlen(m->currency));
	}
}

void sb_add_plain_place(struct strbuf *sb, const struct model *m, place_id p)
{
	const char *name = place_name(m, p);
	const bool is_unclear = strlen(name) < 2 || !name[strspn(name, "0123456789")] ||
	                        (p < m->ndomains && domain_is_unknown(m, p));

	if (is_unclear)
		sb_add_places(sb, m, &p, 1);
	else
		sb_add_place(sb, m, p);
}

bool shard_name_is_ambiguous(const struct model *m, uint32_t shard)
{
	const char *name = str_text(m->strings, m->shards[shard].name);
	const uint32_t own = model_service_of(m, shard);

	for (uint32_t service = 0; service < m->nservices; service++) {
		const char *other = str_text(m->strings, m->services[service].name);

		if (service == own || !strstr(name, other))
			continue;
		if (!strcmp(name, other) || shard_named(m, service, name, strlen(name)) != NO_SHARD)
			return true;
	}
	return false;
}

/* plain_words - answers in everyday words, for readers who have never heard of failure domains. */
#include "words/plain_words.h"

#include <string.h>

#include "base/prose.h"
#include "words/damage_words.h"
#include "words/name_words.h"
#include "words/outcome_text.h"
#include "words/phrases.h"
#include "words/state_words.h"
#include "words/unit_words.h"

/* ---- what a placement is ---- */

/* Returns the number of copies of a shard's data. */
static uint32_t count_plain_copies(const struct model *m, uint32_t shard)
{
	const struct semantics *sem = shard_semantics(m, shard);
	const uint8_t *roles = shard_roles(m, shard);
	uint32_t n = 0;

	if (sem->copies.n)
		return sem->copies.all;
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += role_info[roles[i]].holds_live_copy;
	return n;
}

static void add_service_introduction(struct strbuf *sb, const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];
	uint32_t copies = count_plain_copies(m, sv->first_shard);
	bool same = true;

	for (uint32_t i = 1; i < sv->nshards && same; i++)
		same = count_plain_copies(m, sv->first_shard + i) == copies;
	sb_add_phrase(sb, m, "{service %u} has ", service);
	if (sv->nshards > 1) {
		sb_add_count(sb, sv->nshards, unit_word(sv, false), unit_word(sv, true));
		sb_add(sb, same ? ", with " : ".");
	}
	if (same) {
		sb_add_count(sb, copies, "copy", "copies");
		sb_add(sb, sv->nshards > 1 ? " each." : ".");
	}
}

void sb_add_introduction(struct strbuf *sb, const struct model *m)
{
	uint32_t n = 0, first = 0;

	for (uint32_t i = m->nservices; i-- > 0;) {
		if (m->services[i].implied || !m->services[i].nshards)
			continue;
		n++;
		first = i;
	}
	if (n == 1) {
		add_service_introduction(sb, m, first);
		return;
	}
	sb_add_count(sb, n, "service", "services");
	sb_add(sb, " on ");
	sb_add_count(sb, m->level_count[model_lowest_level(m)], "machine", "machines");
	sb_addc(sb, '.');
}

/* ---- what a failure does ---- */

/* Adds "zone A", "feed-7 (power)", or the name alone if it begins with its level: "rack-1". */
static void add_level_and_place(struct strbuf *sb, const struct model *m, place_id p)
{
	CLEANUP(sb_release) struct strbuf kind = {0}, name = {0};

	if (p >= m->ndomains) {
		sb_add_place_and_kind(sb, m, p);
		return;
	}
	sb_add_phrase(&kind, m, "{kind %u}", m->domains[p].level);
	sb_add_place(&name, m, p);
	if (strncmp(sb_text(&kind), sb_text(&name), kind.len))
		sb_addf(sb, "%s ", sb_text(&kind));
	sb_add(sb, sb_text(&name));
}

void document_describe_failure(struct document *doc, const struct outcome_table *t,
                               const struct ways_out *ways, const place_id *failed, uint32_t n)
{
	CLEANUP(sb_release) struct strbuf count = {0};

	sb_add_damage_of_table(&count, t);
	document_headline(doc, NULL, TONE_PLAIN, n == 1 ? "If %s fails, %s." : "If %s fail, %s.",
	                  document_list(doc, failed, n, n, add_level_and_place), sb_text(&count));
	document_add_state(doc, t, ways, DETAIL_DECISIVE);
	document_order_lines(doc);
}

void document_describe_story(struct document *doc, const struct outcome_table *t,
                             const struct ways_out *ways, const char *story)
{
	CLEANUP(sb_release) struct strbuf count = {0};

	sb_add_damage_of_table(&count, t);
	document_headline(doc, NULL, TONE_PLAIN, "%s Now %s.", story, sb_text(&count));
	document_add_state(doc, t, ways, DETAIL_DECISIVE);
	document_order_lines(doc);
}

/* ledger_words - the writes of a lesson, and what has become of them. */
#include "output/lesson/ledger_words.h"

#include "model/shard.h"
#include "words/name_words.h"
#include "words/phrases.h"

enum tone sb_add_last_write(struct strbuf *sb, const struct shard_ledger *sl, domain_id place)
{
	const replica_set replica = ledger_replica_at(sl, place);
	const struct ledger_write *last = ledger_last_write(sl, replica);
	bool is_behind = false;

	if (!last)
		return TONE_FAINT;
	sb_addf(sb, "#%u", last->number);
	VEC_EACH(w, &sl->writes) {
		if (w->number == last->number && w->side && (w->holders & replica))
			sb_addc(sb, w->side);
		is_behind |= w->number > last->number && w->holders;
	}
	if (last->fate == WRITE_LOST)
		return TONE_LOSS;
	return is_behind ? TONE_WARNING : TONE_STRONG;
}

/* Some of the writes of a shard. */
struct write_list {
	uint32_t n;
	domain_id only_on; /* if that is the same for all */
};

/* Adds "#12, #13a": the writes with this fate, from the number `first` on. */
static struct write_list add_writes(struct strbuf *sb, const struct shard_ledger *sl,
                                    enum write_fate fate, uint32_t first)
{
	struct write_list list = {0};

	VEC_EACH(w, &sl->writes) {
		if (w->fate != fate || w->number < first)
			continue;
		sb_addf(sb, "%s#%u%.1s", list.n ? ", " : "", w->number, (char[]){w->side, '\0'});
		list.only_on = !list.n || list.only_on == w->only_on ? w->only_on : NO_DOMAIN;
		list.n++;
	}
	return list;
}

/* Returns false if no write has this fate. `reason` comes before the name of the only copy. */
static bool add_missing(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl,
                        enum write_fate fate, const char *reason)
{
	const char *word = fate == WRITE_LOST ? "LOST" : "at risk";

	if (sl->writes.at[0].fate == fate) {
		sb_add(sb, fate == WRITE_LOST ? "no copy is left" : "no copy is up");
		return true;
	}
	const struct write_list list = add_writes(sb, sl, fate, FIRST_WRITE);

	if (list.n)
		sb_addf(sb, " %s", word);
	if (list.n && reason && list.only_on != NO_DOMAIN)
		sb_add_phrase(sb, m, ": {text %s} {place %u}", reason, list.only_on);
	return list.n > 0;
}

enum tone sb_add_write_news(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl,
                            bool is_brief)
{
	CLEANUP(sb_release) struct strbuf offline = {0};
	const bool has_offline = add_missing(&offline, m, sl, WRITE_OFFLINE, NULL);

	if (add_missing(sb, m, sl, WRITE_LOST, is_brief || has_offline ? NULL : "reached only")) {
		sb_addf(sb, "%s%s", has_offline ? "; " : "", sb_text(&offline));
		return TONE_LOSS;
	}
	if (add_missing(sb, m, sl, WRITE_OFFLINE, is_brief ? NULL : "only on"))
		return TONE_WARNING;
	if (sl->has_unseen_loss && sl->nsides == 1) {
		sb_add(sb, is_brief ? "at worst; none here" : "at worst; this run lost none");
		return TONE_FAINT;
	}
	if (!sl->slide_has_write && sl->accepts_writes &&
	    add_writes(sb, sl, WRITE_UNCONFIRMED, FIRST_WRITE).n) {
		sb_add(sb, " took effect anyway");
		return TONE_WARNING;
	}
	return sb_add_new_write(sb, sl);
}

enum tone sb_add_new_write(struct strbuf *sb, const struct shard_ledger *sl)
{
	const struct ledger_write *last = &sl->writes.at[sl->writes.len - 1];

	if (!sl->slide_has_write)
		return TONE_PLAIN;
	add_writes(sb, sl, last->fate, last->number);
	if (last->fate == WRITE_REFUSED || last->fate == WRITE_UNCONFIRMED) {
		sb_add(sb, last->fate == WRITE_REFUSED && !last->holders ? " refused" : " not confirmed");
		return TONE_WARNING;
	}
	sb_add(sb, " confirmed");
	return last->side && sl->nsides > 1 ? TONE_BAD : TONE_PLAIN;
}

void sb_add_replica_set(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl,
                        replica_set set)
{
	const size_t start = sb->len;

	for (uint32_t i = 0; i < sl->nreplicas; i++)
		if (set >> i & 1)
			sb_add_phrase(sb, m, "{text %s}{place %u}", sb->len > start ? ", " : "", sl->places[i]);
}

void sb_add_catching_up(struct strbuf *sb, const struct ledger *l, enum catch_up_time when)
{
	const size_t start = sb->len;

	VEC_EACH(sl, &l->shards) {
		const struct model *m = engine_model(state_engine(l->state));
		const replica_set set = when == BEFORE_LAST_STEP ? sl->caught_up :
		                                                   ledger_find_lagging(l, sl);

		if (!set)
			continue;
		sb_add(sb, sb->len > start ? "; " : "");
		sb_add_replica_set(sb, m, sl, set);
		sb_add_phrase(sb, m, " in {service %u}", model_service_of(m, sl->shard));
		const struct ledger_write *newest = ledger_last_write(sl, sl->sides->members);

		if (when == BEFORE_NEXT_STEP && l->has_numbers && sl->nsides == 1 && newest &&
		    newest->fate == WRITE_CONFIRMED)
			sb_addf(sb, " will get #%u%.1s", newest->number, (char[]){newest->side, '\0'});
	}
}

/* Adds "s2 and s3". Returns how many these are. */
static size_t add_replica_list(struct strbuf *sb, const struct model *m,
                               const struct shard_ledger *sl, replica_set set)
{
	domain_id places[LEDGER_REPLICAS];
	size_t n = 0;

	for (uint32_t i = 0; i < sl->nreplicas; i++)
		if (set >> i & 1)
			places[n++] = sl->places[i];
	sb_add_list_of(sb, m, places, n, n, sb_add_place);
	return n;
}

void sb_add_outvoted(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl)
{
	const domain_id winner = sl->places[sl->sides->leader];
	const struct ledger_write *last = ledger_last_write(sl, ledger_replica_at(sl, winner));

	add_replica_list(sb, m, sl, last->holders & sl->sides->members);
	sb_add(sb, " won't vote for ");
	const size_t nlosers = add_replica_list(sb, m, sl, sl->outvoted);

	sb_add(sb, nlosers == 1 ? ", which lacks " : ", which lack ");
	sb_add_last_write(sb, sl, winner);
}

/* vocabulary - the word for each health level */
#include "words/vocabulary.h"

#include "base/ascii.h"
#include "model/service.h"
#include "words/phrases.h"
#include "words/rough_time.h"

#define ALL_UP "ALL SERVICES UP"
/* What an asynchronous replica lacks with `lag: 0s`: a write still doesn't wait for it. */
#define WITHOUT_LAG "in-flight writes"

const struct health_term health_terms[HEALTH_LEVELS] = {
	[HEALTH_RUNNING] = {"ok", "it serves all requests, and all replicas are up", "ok", ALL_UP,
                        TONE_PLAIN},
	[HEALTH_DEGRADED] = {"degraded", "it serves all requests, but a replica is missing", "degraded",
                         ALL_UP, TONE_PLAIN},
	[HEALTH_NO_SPARE] = {"no spare",
                         "it serves all requests, but one more failure could now stop it",
                         "at risk", "NO SPARE", TONE_WARNING},
	[HEALTH_SLOW] = {"slower", "writes wait for a slow machine", "slow", "SLOW", TONE_WARNING},
	[HEALTH_PAUSE] = {"pauses", "writes stop for a while, and resume automatically", "pause",
                      "PAUSE", TONE_WARNING},
	[HEALTH_OVERLOADED] = {"OVERLOADED", "one of its machines is over capacity", "overload",
                           "OVERLOAD", TONE_WARNING},
	[HEALTH_CUT_OFF] = {"CUT OFF", "it accepts writes only inside an isolated domain", "cut off",
                        "CUT OFF", TONE_BAD},
	[HEALTH_SOME_REQUESTS_FAIL] = {"SOME REQUESTS FAIL", "it runs, but not for all clients",
                                   "partial outage", "PARTIAL OUTAGE", TONE_BAD},
	[HEALTH_CONFLICTS] =
		{"conflicts", "the sides of a partition keep writing, and must merge their writes later",
         "split brain", "SPLIT BRAIN", TONE_WARNING},
	[HEALTH_MAY_LOSE_WRITES] = {"may lose writes",
                                "acknowledged writes are lost if the failed domains never return",
                                "data at risk", "DATA AT RISK", TONE_WARNING},
	[HEALTH_LOST_WRITES] = {"LOST writes", "acknowledged writes are permanently lost", "data loss",
                            "DATA LOSS", TONE_LOSS},
	[HEALTH_WAITS] = {"WAITS FOR", "it has stopped only because a dependency has stopped", "outage",
                      "OUTAGE", TONE_BAD},
	[HEALTH_NO_READS] = {"NO READS", "it accepts writes, but can't serve current data", "outage",
                         "OUTAGE", TONE_BAD},
	[HEALTH_READ_ONLY] = {"READ-ONLY", "it serves reads, but accepts no writes", "outage", "OUTAGE",
                          TONE_BAD},
	[HEALTH_STALE_READS] = {"STALE READ-ONLY",
                            "it accepts no writes, and reads may return old data", "outage",
                            "OUTAGE", TONE_BAD},
	[HEALTH_DOWN] = {"DOWN", "it serves neither reads nor writes", "outage", "OUTAGE", TONE_BAD},
	[HEALTH_SPLIT_BRAIN] = {"SPLIT BRAIN", "several sides of a partition accept writes",
                            "split brain", "SPLIT BRAIN", TONE_BAD},
	[HEALTH_DATA_OFFLINE] =
		{"may lose all",
         "too few copies are up; the data comes back with them. 'part' is whole keys or shards",
         "outage", "OUTAGE", TONE_BAD},
	[HEALTH_DATA_LOST] = {"LOST all", "no copy is left, whatever comes back", "data loss",
                          "DATA LOSS", TONE_LOSS},
};

const char *const handicap_words[HANDICAP_NO_FAILOVER + 1] = {
	[HANDICAP_NO_NEW_MEMBERS] = "can't replace members",
	[HANDICAP_NO_FAILOVER] = "can't fail over"};

const char *health_word_alone(enum health c)
{
	return c == HEALTH_WAITS ? "WAITS" :
	                           health_word(c == HEALTH_STALE_READS ? HEALTH_READ_ONLY : c);
}

const char *loss_verb(bool is_permanent, enum mood mood)
{
	if (!is_permanent)
		return "may lose";
	return mood == MOOD_IS ? "LOST" : "would lose";
}

/* ---- names ---- */

void sb_add_needed_service(struct strbuf *sb, const struct model *m, uint32_t service)
{
	if (m->services[service].quorum_name)
		sb_add_phrase(sb, m, "its {text %s}", m->services[service].quorum_name);
	else
		sb_add_name_of_service(sb, m, service);
}

/* ---- a word with its details ---- */

/* Returns the flag of a health level that is a loss, or else 0. */
static shard_flags loss_of_health(enum health c)
{
	static const shard_flags losses[HEALTH_LEVELS] = {
		[HEALTH_MAY_LOSE_WRITES] = SHARD_WRITES_AT_RISK, [HEALTH_LOST_WRITES] = SHARD_WRITES_LOST,
		[HEALTH_DATA_OFFLINE] = SHARD_DATA_OFFLINE, [HEALTH_DATA_LOST] = SHARD_DATA_LOST};

	return losses[c];
}

void sb_add_data_amount(struct strbuf *sb, struct data_amount amount, enum limit_style style)
{
	static const char *const amounts[] = {[AMOUNT_LIMITED] = WITHOUT_LAG,
	                                      [AMOUNT_WRITES] = "writes",
	                                      [AMOUNT_PART] = "part",
	                                      [AMOUNT_ALL] = "all"};
	static const char *const limits[] = {[LIMIT_IN_WORDS] = "up to ",
	                                     [LIMIT_AS_SIGN] = "≤",
	                                     [LIMIT_AS_ASCII_SIGN] = "<=",
	                                     [LIMIT_OMITTED] = ""};

	if (amount.limit)
		sb_add_phrase(sb, NULL, "%s{exact %jd}", limits[style], amount.limit);
	else if (amount.shards && style == LIMIT_OMITTED)
		sb_add_phrase(sb, NULL, "{count %u} [shard|shards]", amount.shards);
	else if (amount.shards)
		sb_addf(sb, "%u of %u shards", amount.shards, amount.of_shards);
	else
		sb_add(sb, amounts[amount.kind]);
}

/* Adds a verb and an amount. */
static void add_loss(struct strbuf *sb, shard_flags loss, const struct health_details *details,
                     enum mood mood)
{
	sb_addf(sb, "%s ", loss_verb(loss & PERMANENT_LOSS_FLAGS, mood));
	sb_add_data_amount(sb, missing_data_amount(details->missing, loss), details->limit_style);
}

/* Returns the template of a health level whose duration is known, or NULL if it has none. */
static const char *word_with_time(const struct model *m, enum health c,
                                  const struct health_details *details, duration *ret)
{
	switch (c) {
	case HEALTH_SLOW:
		*ret = details->slower;
		return "{time %jd} slower";
	case HEALTH_PAUSE:
		*ret = rough_estimate(m, details->pause, ROUND_NEAREST, details->pause_limit);
		return "pauses {exact %jd}";
	default:
		return NULL;
	}
}

static void add_health_word(struct strbuf *sb, const struct model *m, enum health c,
                            const struct health_details *details, enum mood mood)
{
	duration time = 0;
	const char *form = word_with_time(m, c, details, &time);

	if (details->missing.flags & loss_of_health(c))
		add_loss(sb, loss_of_health(c), details, mood);
	else if (form && time && time != DURATION_NONE)
		sb_add_phrase(sb, NULL, form, time);
	else
		sb_add(sb, health_word(c));
}

static void add_awaited(struct strbuf *sb, const struct model *m, enum health c,
                        const struct health_details *details)
{
	if (!m || c != HEALTH_WAITS) /* the words for data need no model */
		return;
	sb_addc(sb, ' ');
	sb_add_needed_service(sb, m, details->waits_for);
}

void sb_add_health(struct strbuf *sb, const struct model *m, enum health c,
                   const struct health_details *details)
{
	add_health_word(sb, m, c, details, MOOD_IS);
	add_awaited(sb, m, c, details);
}

void sb_add_future_health(struct strbuf *sb, const struct model *m, enum health c,
                          const struct health_details *details)
{
	const size_t start = sb->len;

	add_health_word(sb, m, c, details, MOOD_WOULD);
	for (size_t i = start; i < sb->len; i++)
		sb->text[i] = ascii_lower(sb->text[i]);
	add_awaited(sb, m, c, details);
}

/* ---- missing data ---- */

struct data_words data_words_of(struct missing_data missing)
{
	const shard_flags permanent = missing.flags & PERMANENT_LOSS_FLAGS;
	const shard_flags pending = missing.flags & ~PERMANENT_LOSS_FLAGS;
	const struct data_amount lost = missing_data_amount(missing, permanent);
	const bool is_more_pending =
		data_amount_compare(missing_data_amount(missing, pending), lost) < 0;
	struct data_words words = {.len = 0};

	if (is_more_pending)
		words.at[words.len++] = health_of(pending);
	if (permanent)
		words.at[words.len++] = health_of(permanent);
	if (pending && !is_more_pending && lost.kind != AMOUNT_ALL)
		words.at[words.len++] = health_of(pending);
	return words;
}

struct data_words data_words_of_cell(struct missing_data missing)
{
	struct data_words words = data_words_of(missing);

	if (words.len == 2 && loss_of_health(words.at[1]) & PERMANENT_LOSS_FLAGS)
		words = (struct data_words){{words.at[1], words.at[0]}, 2};
	return words;
}

static void add_data_words(struct strbuf *sb, struct missing_data missing, enum mood mood,
                           enum limit_style style)
{
	const struct data_words words = data_words_of_cell(missing);
	const struct health_details details = {.missing = missing, .limit_style = style};

	VEC_EACH(word, &words) {
		sb_add(sb, word == words.at ? "" : ", ");
		if (mood == MOOD_IS)
			sb_add_health(sb, NULL, *word, &details);
		else
			sb_add_future_health(sb, NULL, *word, &details);
	}
}

void sb_add_missing_data(struct strbuf *sb, struct missing_data missing, enum mood mood)
{
	add_data_words(sb, missing, mood, LIMIT_IN_WORDS);
}

void sb_add_narrow_missing_data(struct strbuf *sb, struct missing_data missing, enum mood mood)
{
	add_data_words(sb, missing, mood, LIMIT_OMITTED);
}

void sb_add_data_health(struct strbuf *sb, struct missing_data missing)
{
	if (missing.flags)
		sb_add_missing_data(sb, missing, MOOD_IS);
	else
		sb_add(sb, "safe");
}

static void add_predicate(struct strbuf *sb, shard_flags loss, struct data_amount amount)
{
	static const char *const amounts[] = {[AMOUNT_LIMITED] = WITHOUT_LAG,
	                                      [AMOUNT_WRITES] = "writes",
	                                      [AMOUNT_PART] = "part of its data",
	                                      [AMOUNT_ALL] = "all data"};

	sb_add(sb, loss & PERMANENT_LOSS_FLAGS ? "loses " : "may lose ");
	if (amount.limit)
		sb_add_phrase(sb, NULL, "up to {exact %jd} of writes", amount.limit);
	else if (amount.shards)
		sb_add_data_amount(sb, amount, LIMIT_IN_WORDS);
	else
		sb_add(sb, amounts[amount.kind]);
}

void sb_add_loss_predicate(struct strbuf *sb, struct missing_data missing)
{
	const struct data_words words = data_words_of(missing);
	const shard_flags certain = words.len == 2 ?
	                                loss_of_health(words.at[1]) & PERMANENT_LOSS_FLAGS :
	                                0;

	if (certain && loss_of_health(words.at[0]) == SHARD_WRITES_AT_RISK &&
	    missing.at_risk == DURATION_NONE) {
		add_predicate(sb, certain, missing_data_amount(missing, certain));
		sb_add(sb, ", and may lose more");
		return;
	}
	VEC_EACH(word, &words) {
		const shard_flags loss = loss_of_health(*word);

		sb_add(sb, word == words.at ? "" : " and ");
		if (loss)
			add_predicate(sb, loss, missing_data_amount(missing, loss));
		else
			sb_add(sb, "has conflicts");
	}
}

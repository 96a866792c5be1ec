/*
 * vocabulary - the words for the state of a service and of its data, in every command and view.
 *
 * Each word has one meaning. Words in capitals need action, and a forecast has the same words in
 * lower case. docs/reference/results.md lists them with their JSON values.
 *
 * This is the main header of words, which has the wording that commands, rules and the
 * explorer share. There, sb_add_*() functions append text to a buffer, and document_add_*()
 * functions add rows or labeled lines to a document. Texts are whole templates (phrases.h), and
 * names in them are sanitized.
 */
#ifndef WORDS_VOCABULARY_H
#define WORDS_VOCABULARY_H

#include "analysis/whatif/shard_snapshot.h"
#include "base/strbuf.h"
#include "engine/health.h"
#include "words/document/document.h"

struct health_term {
	const char *word;    /* "READ-ONLY" */
	const char *meaning; /* "it accepts no writes, and reads may return old data" */
	const char *verdict; /* the first word of `whatif`, if no service is worse */
	const char *badge;   /* the explorer's badge in that case */
	enum tone tone;
};
extern const struct health_term health_terms[HEALTH_LEVELS];

static inline const char *health_word(enum health c)
{
	return health_terms[c].word;
}

/* Returns that word without its detail: "WAITS" for "WAITS FOR", "READ-ONLY" if it is stale. */
const char *health_word_alone(enum health c);

/* The states that are no health level. */
#define WORD_PARTLY_DOWN "PARTLY DOWN" /* some shards have stopped */
#define WORD_IN_DOUBT "in doubt"       /* it outranks the levels that are no problem */
extern const char *const handicap_words[HANDICAP_NO_FAILOVER + 1];

/* "up to 30 s", in a narrow cell of `check` "≤30 s" or "<=30 s", and in the explorer "30 s" */
enum limit_style { LIMIT_IN_WORDS, LIMIT_AS_SIGN, LIMIT_AS_ASCII_SIGN, LIMIT_OMITTED };
/* Adds "up to 30 s", "writes", "part" or "all". */
void sb_add_data_amount(struct strbuf *sb, struct data_amount amount, enum limit_style style);

/* The values in words such as "pauses 9 s". A duration of 0 or DURATION_NONE is left out. */
struct health_details {
	duration pause, slower;
	duration pause_limit; /* as in struct document */
	uint32_t waits_for;   /* for HEALTH_WAITS: the dependency */
	struct missing_data missing; /* the amounts for lost data, and for data at risk */
	enum limit_style limit_style;
};

/* Adds "no spare", "pauses 9 s", "WAITS FOR vault" or "may lose all". */
void sb_add_health(struct strbuf *sb, const struct model *m, enum health c,
                   const struct health_details *details);
/* Like sb_add_health(), for what would happen: "no writes", "waits for vault". */
void sb_add_future_health(struct strbuf *sb, const struct model *m, enum health c,
                          const struct health_details *details);

/* Whether a text is about the present, or a forecast in the explorer. */
enum mood { MOOD_IS, MOOD_WOULD };
/* Returns "may lose", or for a permanent loss "LOST" or "would lose". */
const char *loss_verb(bool is_permanent, enum mood mood);

/*
 * The words for missing data: the worst that is permanent, and the worst that can be undone, with
 * the larger amount first. Safe data has none.
 */
struct data_words { enum health at[2]; size_t len; };
struct data_words data_words_of(struct missing_data missing);
/* The same in the order of a cell, where what is lost for good comes first. */
struct data_words data_words_of_cell(struct missing_data missing);
/* Adds these words with their amounts: "LOST part", "LOST up to 30 s, may lose all". */
void sb_add_missing_data(struct strbuf *sb, struct missing_data missing, enum mood mood);
/* The same for a narrow cell: "LOST 30 s, may lose all". */
void sb_add_narrow_missing_data(struct strbuf *sb, struct missing_data missing, enum mood mood);
/* The same below the heading Data, where it can also be "safe". */
void sb_add_data_health(struct strbuf *sb, struct missing_data missing);
/* The same after the name of a service: "loses up to 1 s of writes", "may lose all data". */
void sb_add_loss_predicate(struct strbuf *sb, struct missing_data missing);

static inline enum tone tone_of_missing_data(struct missing_data missing)
{
	if (missing_data_is_permanent(missing))
		return TONE_LOSS;
	return missing.flags ? TONE_WARNING : TONE_PLAIN;
}

/* Adds "vault", or "its masters" for a service that the loader has added for another one. */
void sb_add_needed_service(struct strbuf *sb, const struct model *m, uint32_t service);

/* ---- headline_words.c ---- */

/* The `n` services with some health. If `n` is 1, the text names the service `first`. */
struct service_count {
	uint32_t n, first;
	uint32_t of; /* all services, if the headline says so; otherwise 0 */
};

/*
 * Adds "2 of 5 services stop", "billing would stop" or "all 3 services have no spare". With any
 * outage but a split brain and lost data, a service "stops".
 */
void sb_add_services_with(struct strbuf *sb, const struct model *m, struct service_count count,
                          enum health c, enum mood mood);

#endif

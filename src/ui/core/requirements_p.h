/* requirements - the requirements that the healthy placement misses, found as `check` does. */
#ifndef UI_REQUIREMENTS_P_H
#define UI_REQUIREMENTS_P_H

#include "analysis/survive/design_events.h"
#include "ui/core/background_query_p.h"
#include "words/requirement_words.h"

/* A finding of `check`. Its texts are safe to display. */
struct missed {
	const char *message;       /* "'orders-2' does not survive 'shared': when ..." */
	const char *reason, *help; /* or NULL */
	uint32_t service;          /* or NO_SERVICE */
	struct src_pos pos;
	bool counts;               /* first finding about its requirement, so it is counted */
	bool is_anti_affinity;
	uint32_t other;            /* the other service of an `apart_from` rule, or NO_SERVICE */
	uint32_t nshards, nplaces;
	const uint32_t *shards;    /* shards that miss it, ascending */
	const place_id *places;    /* places whose failure violates it, or that are crowded */
};
/* A domain with a replica of the service that is too close to another. */
struct close_spot { domain_id at; uint32_t service; };
enum check_progress { CHECK_NONE, CHECK_WANTED, CHECK_RUNS, CHECK_DONE, CHECK_FAILED };
struct requirements {
	struct ui_checker checker;
	enum check_progress progress;
	struct background_query query, fixes; /* run the check, and the search for fixes */
	uint64_t members;       /* hash of the shard members that were checked; 0: as in the file */
	uint32_t missed;        /* number of missed requirements */
	VEC(struct missed) all; /* in the order of the file */
	bool *shards; /* [nshards] whether the shard misses a requirement; NULL if not known yet */
	const bool *is_close;               /* see shown_close_replicas() */
	VEC(struct close_spot) close_spots; /* sorted by domain */
	/* the services that a single failure harms more if their product chooses other roles */
	const struct worse_roles *worse_roles;
	size_t nworse_roles;
	/* only counted if no requirement is missed */
	struct unchecked_requirements { uint32_t uncertain, trusted; } unchecked;
	const char **doubts; /* [nservices] why it may miss `apart_from`, or ""; NULL if none may */
};
void requirements_forget(struct ui *ui);
/* Forgets the result if a step, or undoing it, has changed the members of shards. */
void requirements_follow_members(struct ui *ui);
/* Starts the check if there is no result. */
void requirements_begin(struct ui *ui);
/* Waits up to `ms` milliseconds for the result. Returns whether there is more to do. */
bool requirements_wait(struct ui *ui, int ms);
/*
 * Like requirements_wait(), for the `help` of each finding. That is slow, so it begins only once
 * `are_shown` says that a finding is on the screen.
 */
bool fixes_work(struct ui *ui, bool are_shown, int ms);
void requirements_release(struct ui *ui);
/* Returns whether the finding is about this shard. */
bool missed_by_shard(const struct missed *m, uint32_t shard);
/*
 * Returns whether the place overlaps a place whose failure violates the requirement. A finding
 * without places is near every place.
 */
bool missed_near(const struct ui *ui, const struct missed *m, place_id p);
/* Returns whether the shard is known to miss any requirement. */
bool requirements_missed_by_shard(const struct ui *ui, uint32_t shard);
/*
 * Returns which replicas break an anti-affinity rule, by index of model.replicas. Returns NULL if
 * none is known to.
 */
const bool *known_close_replicas(const struct ui *ui);
/* The same, but NULL in quiz mode. */
const bool *shown_close_replicas(const struct ui *ui);
/* Returns a finding. One about anti-affinity gets the texts for this shard, if they are known. */
struct missed missed_for_shard(const struct ui *ui, const struct missed *m, uint32_t shard);
/* Returns whether the table of `check` marks a single failure as uncertain for the service. */
bool is_service_uncertain(const struct ui *ui, uint32_t service);
/*
 * Adds the requirement in words, see words/why_words.h. Returns false if the finding isn't
 * about a requirement in the file; its message is then the best description.
 */
bool sb_add_missed_requirement(struct strbuf *sb, const struct ui *ui, const struct missed *m,
                               enum requirement_form form);
/* Adds "if any one AZ fails, db must keep running", or else the message of the finding. */
void sb_add_missed_by_service(struct strbuf *sb, const struct ui *ui, const struct missed *m);

#endif

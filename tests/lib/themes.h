/*
 * themes - random histories of one small shard, in which a few related settings meet often
 *
 * In the models of lib/randoms.h, most steps miss a given shard, and a rule that needs three
 * settings and four steps hardly ever applies. A theme lists only what its rules depend on.
 *
 * The service `s` has its replicas on the nodes a to f, two in each of the zones z1 to z3. Its
 * `needs` name the service `dep`. Each sum of its timers is different.
 *
 * A failure prints its seed. FAULTLINE_CASES=5000 tries more models, and FAULTLINE_TEST selects a
 * theme.
 */
#ifndef TESTS_THEMES_H
#define TESTS_THEMES_H

#include "engine/state.h"

#define THEME_KEYS 20

#define MARKS "kill|kill|drain|heal|heal|heal"
#define CUTS "isolate|cut|join"
#define FALLBACK_MODES \
	"{after: 16s, write: any, read: any, ack: any}|{after: 16s, write: any, ack: insync}|" \
	"{after: 16s, write: any, ack: leader}|{after: 16s, write: any, ack: any, after_restart: ends}"

/* Each text lists alternatives between "|". Repeat one to make it more likely. */
struct theme {
	const char *name;
	/* "restart: all|manual|"; an empty alternative leaves the key out */
	const char *keys[THEME_KEYS];
	const char *sizes; /* numbers of replicas, up to 15; more than 6 share nodes */
	const char *roles; /* of all replicas but one, which is a voter */
	/* verbs of actions, `reboot` for a kill and a heal in one step, and `flip` for `dep` */
	const char *verbs;
};

/*
 * Runs a test for each theme, which compares the engine with its twin. Returns the exit status for
 * main().
 */
int themes_hold(const struct theme *themes, size_t nthemes);

/* Returns what is wrong with the engine's state, or NULL. `back` ends all failures and cuts. */
typedef const char *theme_law(struct state *s, const struct step *back);
/* Ends the running test unless the law holds after each step of the theme's histories. */
void theme_obeys(const struct theme *theme, theme_law *law);

#endif

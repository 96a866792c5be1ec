/*
 * hints - hints at changes that make a shard survive a failure
 *
 * For plain majorities and counts of voters, computes how many voters are needed and how many may
 * share a domain. Changes to the service are tried on a variant of the model before they are
 * recommended. Other hints only say that a change may help.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "rules/check_p.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/setting_words.h"

/* ---- how many voters may share a domain ---- */

struct voter_limits {
	const struct check *c;
	const struct placement_class *f;
	uint8_t level;
	uint32_t failures;     /* number of domains at `level` that fail together */
	bool targets[TARGETS]; /* requirements after the failure */
};

struct voter_distribution { uint32_t voters, most /* maximum in one domain */; };

static const bool availability_targets[TARGETS] = {[TARGET_WRITES] = true, [TARGET_READS] = true},
data_target[TARGETS] = {[TARGET_DATA] = true};

/* Hints don't suggest more than that. */
#define MAX_MORE_VOTERS 4u
#define MAX_MORE_DOMAINS 4u

static void limit_spare(uint32_t *most, uint32_t have, uint32_t need)
{
	uint32_t spare = have > need ? have - need : 0;

	*most = spare < *most ? spare : *most;
}

/* Returns how many of n voters may fail without breaking the requirements. */
static uint32_t tolerated_failures(const struct voter_limits *a, uint32_t n)
{
	const struct semantics *sem = placement_class_semantics(a->c->m, a->f);
	const struct quorums *q = &sem->quorums;
	uint32_t most = n, acks = q->ack_rule == ACK_EXPR   ? term_votes(q->ack.terms, n) :
	                          q->ack_rule == ACK_INSYNC ? n :
	                                                      1;

	limit_spare(&most, n, sem->min_fragments);
	if (a->targets[TARGET_WRITES])
		limit_spare(&most, n, term_votes(q->write.terms, n));
	if (a->targets[TARGET_WRITES] && q->ack_rule == ACK_EXPR)
		limit_spare(&most, n, acks);
	if (a->targets[TARGET_READS])
		limit_spare(&most, n, term_votes(q->read.terms, n));
	if (a->targets[TARGET_DATA] && sem->min_fragments)
		limit_spare(&most, acks, sem->min_fragments);
	return most;
}

/* Returns the number of voters in the domain of replica `unit`, if it is the first one there. */
static uint32_t voters_in_domain_of(const struct voter_limits *a, uint16_t unit)
{
	uint32_t n = 0;

	for (uint16_t i = 0; i < a->f->n; i++)
		n += role_info[a->f->roles[i]].votes && first_in_domain(a->f, a->level, i) == unit;
	return n;
}

/* Finds the smallest number of voters that survives the failure with this many domains. */
static bool find_limits(const struct voter_limits *a, uint32_t domains,
                        struct voter_distribution *ret)
{
	uint32_t now = count_voters(a->f);

	for (uint32_t n = now; n <= now + MAX_MORE_VOTERS; n++) {
		*ret = (struct voter_distribution){n, tolerated_failures(a, n) / a->failures};
		if ((uint64_t)ret->most * domains >= n)
			return true;
	}
	return false;
}

static bool is_plain(const struct expr *e)
{
	return e->nterms == 1 && e->terms[0].scope == SCOPE_WHOLE;
}

static bool is_computable(const struct check *c, const struct placement_class *f,
                          const struct survive_goal *goal, struct voter_limits *ret)
{
	const struct quorums *q = &placement_class_semantics(c->m, f)->quorums;
	const struct survive_term *term = goal->steps[0].terms;

	*ret = (struct voter_limits){.c = c, .f = f};
	if (goal->nsteps != 1 || goal->steps[0].nterms != 1 || term->level == LEVEL_SHARED ||
	    f->copies || analysis_start(c->a) || !is_plain(&q->write) || !is_plain(&q->read) ||
	    (q->ack_rule == ACK_EXPR && !is_plain(&q->ack)))
		return false;
	ret->level = term->level;
	ret->failures = term->count;
	for (uint16_t i = 0; i < f->n; i++)
		if (role_info[f->roles[i]].votes &&
		    (f->roles[i] != ROLE_VOTER || first_in_domain(f, term->level, i) == IN_NO_DOMAIN))
			return false;
	return true;
}

/* ---- suggesting a placement ---- */

static uint32_t count_surplus_voters(const struct voter_limits *a, uint32_t most)
{
	uint32_t n = 0;

	for (uint16_t i = 0; i < a->f->n; i++)
		n += voters_in_domain_of(a, i) > most ? voters_in_domain_of(a, i) - most : 0;
	return n;
}

static void hint_placement(const struct voter_limits *a, uint32_t shard,
                           struct voter_distribution p, struct strbuf *hint)
{
	uint32_t more = p.voters - count_voters(a->f), moves = count_surplus_voters(a, p.most);
	const char *what = more ? "add one there" : "move one there";

	if (more + moves == 1 &&
	    hint_domain_with_room(a->c, shard, (struct room){a->level, ROOT, p.most}, what, hint))
		return;
	sb_addf(hint, "%u %s%s with at most %u per %s would survive this", p.voters,
	        count_voters(a->f) < a->f->n ? "voting " : "", members_of(a->c), p.most,
	        a->c->m->levels[a->level - 1]);
}

/* Suggests a placement that survives the failure. Returns false if there is none. */
static bool hint_computed_placement(struct voter_limits *a, uint32_t shard, const bool *targets,
                                    struct strbuf *hint)
{
	uint32_t there = a->c->known_domains[a->level];
	struct voter_distribution p;

	memcpy(a->targets, targets, sizeof(a->targets));
	if (find_limits(a, there, &p)) {
		hint_placement(a, shard, p, hint);
		return true;
	}
	for (uint32_t more = 1; more <= MAX_MORE_DOMAINS; more++) {
		if (!find_limits(a, there + more, &p))
			continue;
		sb_addf(hint, "this needs %u domains at level %s, but there %s only %u", there + more,
		        a->c->m->levels[a->level - 1], is_or_are(there), there);
		return true;
	}
	return false;
}

/* ---- changes to the service ---- */

/* Returns whether the shard meets these targets in the changed model. */
static bool would_be_met(const struct check *c, enum variant as, uint32_t shard,
                         const struct survive_goal *goal, const bool *targets)
{
	struct analysis *a = variant_analysis(c, as);
	struct survive_goal required = *goal;
	struct survival s;

	memcpy(required.targets, targets, sizeof(required.targets));
	analysis_survive(a, analysis_class_of(a, shard), &required, &s);
	return !s.undecided && s.holds[TARGET_WRITES] && s.holds[TARGET_READS] && s.holds[TARGET_DATA];
}

/* Appends a text such as ", or require only reads and data". */
static void add_met_targets(const struct survive_goal *goal, const struct survival *s,
                            struct strbuf *hint)
{
	bool any = false;

	for (enum target t = 0; t < TARGETS; t++) {
		if (!goal->targets[t] || !s->holds[t])
			continue;
		sb_addf(hint, "%s%s", any ? " and " : ", or require only ", target_names[t]);
		any = true;
	}
}

static bool hint_failover(const struct check *c, uint32_t shard, const struct survive_goal *goal,
                          const bool *targets, const struct survival *s, struct strbuf *hint)
{
	enum failover failover = c->sv->sem.failover;

	if (failover == FAILOVER_AUTO || failover == FAILOVER_SHARD ||
	    !memchr(shard_roles(c->m, shard), ROLE_STANDBY, shard_size(c->m, shard)) ||
	    !would_be_met(c, AUTOMATIC_FAILOVER, shard, goal, targets))
		return false;
	sb_addf(hint, "%s: 'failover: auto' would promote a standby automatically",
	        failover == FAILOVER_MANUAL ? "failover is manual" :
	                                      "its standbys are not promoted automatically");
	add_met_targets(goal, s, hint);
	return true;
}

/* Returns the first standby or learner, or the number of replicas if there is none. */
static uint32_t first_lagging(const struct model *m, uint32_t shard)
{
	uint32_t i = 0;

	while (i < shard_size(m, shard) && !may_lag((enum role)shard_roles(m, shard)[i]))
		i++;
	return i;
}

static void add_replica(const struct check *c, uint32_t shard, uint32_t replica, struct strbuf *sb)
{
	sb_addf(sb, "%s on ", role_info[shard_roles(c->m, shard)[replica]].name);
	sb_add_place(sb, c->m, shard_places(c->m, shard)[replica]);
}

/* With `failover: shard`, the shards decide who votes. For a managed service, its provider does. */
static bool can_choose_voters(const struct service *sv)
{
	return sv->sem.failover != FAILOVER_SHARD && !sv->regional;
}

static bool hint_voter(const struct check *c, uint32_t shard, const struct survive_goal *goal,
                       struct strbuf *hint)
{
	uint32_t lagging = first_lagging(c->m, shard);

	if (lagging == shard_size(c->m, shard) || !can_choose_voters(c->sv))
		return false;
	if (would_be_met(c, ONE_MORE_VOTER, shard, goal, goal->targets)) {
		sb_add(hint, "the ");
		add_replica(c, shard, lagging, hint);
		sb_add(hint, " replicates asynchronously; make it a voter ('role: voter')");
		return true;
	}
	if (!would_be_met(c, ALL_VOTERS, shard, goal, goal->targets))
		return false;
	sb_add(hint, "its standbys and learners replicate asynchronously; make them voters ('role: voter')");
	return true;
}

/* ---- other quorums for writes ---- */

/* Returns the number of replicas that writes need, or 0 if it isn't a number that can change. */
static uint32_t count_writers(const struct check *c, uint32_t shard)
{
	const struct quorums *q = &placement_class_semantics(c->m, class_of(c, shard))->quorums;
	const struct expr *e = write_setting(c->sv) == QUORUM_WRITE ? &q->write : &q->ack;

	if (e == &q->ack && q->ack_rule != ACK_EXPR)
		return 0;
	return is_plain(e) && e->terms[0].count != COUNT_MAJORITY ?
	           term_votes(e->terms, count_voters(class_of(c, shard))) : 0;
}

#define MAX_CLASSES_TRIED 50u

/* Appends the setting with which writes need `n` replicas. Returns false if there is none. */
static bool add_writers(const struct check *c, uint32_t n, struct strbuf *sb)
{
	char number[12];

	snprintf(number, sizeof(number), "%" PRIu32, n);
	return sb_add_setting(sb, c->sv, write_setting(c->sv), number);
}

/*
 * Returns the first requirement that a change of the model breaks for any shard of the service,
 * because a setting applies to all of them, or NULL.
 */
static const struct survive_goal *goal_broken_by(const struct check *c, enum variant as,
                                                 enum target *ret_target)
{
	struct variant_model *v = &c->variants[as];
	struct analysis *a = variant_analysis(c, as);
	uint32_t end = c->end - c->first > MAX_CLASSES_TRIED ? c->first + MAX_CLASSES_TRIED : c->end;

	if (v->tried != c->sv)
		v->broken = NULL;
	for (uint32_t i = v->tried == c->sv ? end : c->first; i < end && !v->broken; i++)
		ARRAY_EACH(goal, c->sv->survive, c->sv->nsurvive) {
			struct survival was, is;

			analysis_survive(c->a, i, goal, &was);
			analysis_survive(
				a, analysis_class_of(a, analysis_placement_class(c->a, i)->first_shard), goal, &is);
			for (enum target t = 0; t < TARGETS && !v->broken; t++)
				if (was.holds[t] && !is.holds[t]) {
					v->broken = goal;
					v->broken_target = t;
				}
			if (v->broken)
				break;
		}
	v->tried = c->sv;
	*ret_target = v->broken_target;
	return v->broken;
}

/*
 * Returns how many voters the failure of a single domain can stop, or 0 if counts don't decide what
 * survives.
 */
static uint32_t count_failing_voters(const struct check *c, uint32_t shard,
                                     const struct survive_goal *goal)
{
	const struct placement_class *f = class_of(c, shard);
	struct voter_limits a;
	uint32_t most = 0;

	if (!placement_class_semantics(c->m, f)->min_fragments || !is_computable(c, f, goal, &a))
		return 0;
	for (uint16_t i = 0; i < f->n; i++) {
		uint32_t voters = voters_in_domain_of(&a, i);

		most = voters > most ? voters : most;
	}
	return most;
}

/*
 * Suggests that writes need fewer replicas, if they always leave enough copies of the data. Only a
 * leader orders writes without an overlap with reads.
 */
static bool hint_fewer_writers(const struct check *c, uint32_t shard,
                               const struct survive_goal *goal, struct strbuf *hint)
{
	uint32_t now = count_writers(c, shard), voters = count_voters(class_of(c, shard));
	uint32_t failing = now > 1 ? count_failing_voters(c, shard, goal) : 0;
	bool targets[TARGETS];
	enum target broken;

	memcpy(targets, goal->targets, sizeof(targets));
	targets[TARGET_DATA] = true;
	/* one of `n` replicas must keep the data, and `n` must be left for writes */
	for (uint32_t n = now ? now - 1 : 0; n > failing && c->sv->sem.has_leader; n--) {
		if (n > MAX_WRITERS || (goal->targets[TARGET_WRITES] && n + failing > voters) ||
		    !would_be_met(c, needs_writers(n, false), shard, goal, targets) ||
		    goal_broken_by(c, needs_writers(n, false), &broken) || !add_writers(c, n, hint))
			continue;
		sb_add(hint, " would survive this");
		return true;
	}
	return false;
}

/*
 * Finds how many replicas writes have to need so that the data survives, and appends the setting.
 * Returns false if there is none. With `strict`, all requirements must be met then that can be.
 */
static bool add_safe_writers(const struct check *c, uint32_t shard,
                             const struct survive_goal *goal, bool all_voters, bool strict,
                             struct strbuf *hint, enum variant *ret)
{
	uint32_t voters = all_voters ? shard_size(c->m, shard) : count_voters(class_of(c, shard));
	uint32_t now = count_writers(c, shard);
	const bool *targets = strict ? goal->targets : data_target;
	uint32_t failing = now && targets[TARGET_DATA] ? count_failing_voters(c, shard, goal) : 0;
	enum target broken;

	for (uint32_t n = now + 1; now && n <= voters && n <= MAX_WRITERS; n++) {
		*ret = needs_writers(n, all_voters);
		if (n > failing && (!strict || !goal_broken_by(c, *ret, &broken)) &&
		    would_be_met(c, *ret, shard, goal, targets))
			return add_writers(c, n, hint);
	}
	return false;
}

/* Warns if writes need all replicas in the recommended variant. */
static void warn_of_all_writers(const struct check *c, uint32_t shard, enum variant as,
                                struct strbuf *hint)
{
	uint32_t voters = count_voters(class_of(c, shard));

	if (voters <= MAX_WRITERS && as == needs_writers(voters, false))
		sb_add(hint, ", but then writes stop if any replica fails");
}

/*
 * Appends which standby has to vote for a setting to work. A system that fills its seats with
 * standbys also changes the roles with its setting, unless the file has its own.
 */
static void add_voter_condition(const struct check *c, uint32_t shard, uint32_t lagging,
                                struct strbuf *hint)
{
	if (c->sv->sem.failover == FAILOVER_REFILL && c->sv->default_roles.n &&
	    c->sv->settings[write_setting(c->sv)].nchoices &&
	    shard_roles(c->m, shard)[lagging] == ROLE_STANDBY) {
		sb_add(hint, "; if the file has 'role: standby', remove it");
		return;
	}
	sb_add(hint, ", if the ");
	add_replica(c, shard, lagging, hint);
	sb_add(hint, " is a voter ('role: voter')");
}

/* Returns the fewest replicas that writes must need, more than now, to keep the data, or 0. */
static uint32_t count_safe_writers(const struct check *c, uint32_t shard,
                                   const struct survive_goal *goal, const struct expr *write)
{
	uint32_t voters = count_voters(class_of(c, shard));
	uint32_t failing = count_failing_voters(c, shard, goal);

	for (uint32_t n = term_votes(write->terms, voters) + 1; n <= voters && n <= MAX_WRITERS; n++)
		if (n > failing && would_be_met(c, needs_writers(n, false), shard, goal, data_target))
			return n;
	return 0;
}

static void hint_no_setting(const struct check *c, struct strbuf *hint)
{
	sb_add(hint, "no setting for writes prevents this");
	if (c->sv->sem.system)
		sb_add_phrase(hint, NULL, " with 'system: {text %s}'", c->sv->sem.system);
	sb_add(hint, "; alert on replicas that fall out of sync");
	if (c->sv->sem.returns_without == WITHOUT_WRITES && c->sv->sem.return_command)
		sb_add_phrase(hint, NULL, ", and run '{text %s}' when one returns",
		              c->sv->sem.return_command);
}

/* For quorums that aren't set as a number of replicas, such as a majority or a formula. */
static void hint_other_writers(const struct check *c, uint32_t shard,
                               const struct survive_goal *goal, struct strbuf *hint)
{
	const struct expr *write = &placement_class_semantics(c->m, class_of(c, shard))->quorums.write;
	enum quorum_field field = write_setting(c->sv);
	const struct quorum_setting *s = &c->sv->settings[field];
	bool is_open = !s->fixed && !s->nchoices;
	uint32_t n = is_open && is_plain(write) ? count_safe_writers(c, shard, goal, write) : 0;

	if (n && add_writers(c, n, hint)) {
		sb_add(hint, " would keep the data");
		warn_of_all_writers(c, shard, needs_writers(n, false), hint);
	} else if (n) {
		sb_add(hint, "to keep the data, set ");
		sb_add_setting_name(hint, c->sv, field);
		sb_addf(hint, " so that writes need %" PRIu32 " replicas", n);
	} else if (is_open && !is_plain(write)) {
		sb_add(hint, "it may help to require more in-sync replicas in ");
		sb_add_setting_name(hint, c->sv, field);
	} else {
		hint_no_setting(c, hint);
	}
}

void hint_more_writers(const struct check *c, uint32_t shard, const struct survive_goal *goal,
                       struct strbuf *hint)
{
	uint32_t lagging = first_lagging(c->m, shard);
	enum variant as;

	if (add_safe_writers(c, shard, goal, false, true, hint, &as)) {
		sb_add(hint, " would keep the data");
		warn_of_all_writers(c, shard, as, hint);
	} else if (lagging < shard_size(c->m, shard) &&
	           add_safe_writers(c, shard, goal, true, true, hint, &as)) {
		sb_add(hint, " would keep the data");
		add_voter_condition(c, shard, lagging, hint);
	} else if (add_safe_writers(c, shard, goal, false, false, hint, &as)) {
		enum target broken;
		const struct survive_goal *other = goal_broken_by(c, as, &broken);

		sb_add(hint, " would keep the data");
		if (other)
			sb_add_phrase(hint, NULL, ", but then %s don't survive '{text %s}'",
			              target_names[broken], other->text);
		else
			warn_of_all_writers(c, shard, as, hint);
	} else {
		hint_other_writers(c, shard, goal, hint);
	}
}

/* ---- accepting the loss of recent writes ---- */

/* Appends "survive: {writes: [az], reads: [az]}", the requirements without those for lost data. */
static void add_survive(const struct check *c, const struct survival *of, struct strbuf *sb)
{
	const char *before = "survive: {";

	for (enum target t = 0; t < TARGETS; t++) {
		bool any = false;

		for (uint32_t i = 0; i < c->sv->nsurvive; i++) {
			const struct survive_goal *goal = &c->sv->survive[i];

			if (!goal->targets[t] || (t == TARGET_DATA && !of[i].holds[t]))
				continue;
			if (any)
				sb_add(sb, ", ");
			else
				sb_addf(sb, "%s%s: [", before, target_names[t]);
			sb_add_clean(sb, goal->text, strlen(goal->text));
			any = true;
			before = ", ";
		}
		sb_add(sb, any ? "]" : "");
	}
	if (c->sv->survive[0].min_replicas)
		sb_addf(sb, "%smin_replicas: %" PRIu32, before, c->sv->survive[0].min_replicas);
	sb_addc(sb, '}');
}

/* Applies only if writes and reads are required and survive. */
static bool hint_accepted_loss(const struct check *c, uint32_t shard,
                               const struct survive_goal *goal, struct strbuf *hint)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct survival *of = arena_alloc(&arena, c->sv->nsurvive * sizeof(*of));
	const struct survival *s = &of[goal - c->sv->survive];
	duration rpo = 0;

	for (uint32_t i = 0; i < c->sv->nsurvive; i++) {
		analysis_survive(c->a, analysis_class_of(c->a, shard), &c->sv->survive[i], &of[i]);
		rpo = duration_max(rpo, of[i].rpo);
	}
	if (!(goal->targets[TARGET_WRITES] || goal->targets[TARGET_READS]) ||
	    !s->holds[TARGET_WRITES] || !s->holds[TARGET_READS] || rpo == DURATION_NONE)
		return false;
	sb_add(hint, "accept the loss with '");
	add_survive(c, of, hint);
	sb_addc(hint, '\'');
	if (!c->sv->rpo.set || c->sv->rpo.limit < rpo) {
		sb_add(hint, " and 'rpo: ");
		sb_add_duration(hint, rpo);
		sb_addc(hint, '\'');
	}
	return true;
}

/* ---- hints that may help ---- */

static bool has_two_domains(const struct model *m, uint8_t level)
{
	uint32_t n = 0;

	for (domain_id d = 1; d < m->ndomains; d++)
		n += m->domains[d].level == level;
	return n == 2;
}

void hint_more_replicas(const struct check *c, uint32_t shard, const struct survive_goal *goal,
                        struct strbuf *hint)
{
	uint8_t level = widest_level(goal);

	if (c->sv->sem.copies.n && has_two_domains(c->m, level))
		sb_add_phrase(hint, c->m, "add a third {kind %u}: with two, more copies help only if no "
		              "majority is needed", level);
	else if (c->sv->sem.copies.n)
		sb_add(hint, "more copies may help: increase 'replication_factor'");
	else if (level == LEVEL_SHARED)
		sb_addf(hint, "move %s so that no shared domain contains too many of them",
		        members_of(c));
	else if (shard == NO_SHARD || !hint_domain_with_room(c, shard, (struct room){level, ROOT, 1},
	                                                     "adding one there may help", hint))
		sb_addf(hint, "more %s or another %s may help", members_of(c), c->m->levels[level - 1]);
}

/* ---- choosing a hint ---- */

/* Tries to meet all required targets, and otherwise only `at_stake`. */
static bool hint_other_placement(const struct check *c, uint32_t shard,
                                 const struct survive_goal *goal, const bool *at_stake,
                                 struct strbuf *hint)
{
	struct voter_limits a;

	return is_computable(c, class_of(c, shard), goal, &a) &&
	       (hint_computed_placement(&a, shard, goal->targets, hint) ||
	        hint_computed_placement(&a, shard, at_stake, hint));
}

/* Returns whether writes or reads need all replicas, regardless of their number. */
static bool needs_all(const struct check *c, uint32_t shard, const struct survive_goal *goal)
{
	struct voter_limits a;

	if (!is_computable(c, class_of(c, shard), goal, &a))
		return false;
	memcpy(a.targets, availability_targets, sizeof(a.targets));
	return !tolerated_failures(&a, count_voters(a.f) + MAX_MORE_VOTERS);
}

/* Returns the level if an expression needs votes in each domain that the failure takes down. */
static uint8_t level_needed_whole(const struct expr *e, const struct survive_goal *goal)
{
	for (uint32_t i = 0; i < e->nterms; i++)
		if (e->terms[i].scope == SCOPE_EACH && widest_level(goal) <= e->terms[i].level)
			return e->terms[i].level;
	return 0;
}

/* Appends why no placement helps, and what does. Returns false if one may help. */
static bool hint_no_placement(const struct check *c, uint32_t shard,
                              const struct survive_goal *goal, const struct survival *s,
                              struct strbuf *hint)
{
	const struct semantics *sem = placement_class_semantics(c->m, class_of(c, shard));
	bool writes = goal->targets[TARGET_WRITES] && !s->holds[TARGET_WRITES];
	uint8_t level = writes ? level_needed_whole(&sem->quorums.write, goal) : 0;

	if (writes && sem->has_leader && sem->failover == FAILOVER_OPERATOR) {
		sb_add(hint, "no placement can satisfy this, because only an operator replaces the primary; use "
		             "a system that does it automatically");
	} else if (level) {
		sb_add(hint, "no placement can satisfy this, because ");
		sb_add_setting_name(hint, c->sv, QUORUM_WRITE);
		sb_addf(hint, " requires a quorum in each %s; require less", c->m->levels[level - 1]);
	} else {
		return false;
	}
	add_met_targets(goal, s, hint);
	return true;
}

void hint_availability(const struct check *c, uint32_t shard, const struct survive_goal *goal,
                       const struct survival *s, struct strbuf *hint)
{
	bool listed = !c->sv->sem.copies.n; /* the system doesn't choose the machines */

	if (hint_no_placement(c, shard, goal, s, hint))
		return;
	if (listed && (hint_failover(c, shard, goal, goal->targets, s, hint) ||
	               hint_voter(c, shard, goal, hint) ||
	               hint_failover(c, shard, goal, availability_targets, s, hint) ||
	               hint_fewer_writers(c, shard, goal, hint) ||
	               hint_other_placement(c, shard, goal, availability_targets, hint)))
		return;
	if (listed && needs_all(c, shard, goal)) {
		sb_add(hint, "no placement can satisfy this; require fewer replicas in ");
		sb_add_setting_name(hint, c->sv, QUORUM_WRITE);
		sb_add(hint, " and ");
		sb_add_setting_name(hint, c->sv, QUORUM_READ);
	} else {
		hint_more_replicas(c, shard, goal, hint);
	}
}

void hint_durability(const struct check *c, uint32_t shard, const struct survive_goal *goal,
                     struct strbuf *hint)
{
	CLEANUP(sb_release) struct strbuf in_sync = {0};
	enum variant as;
	uint32_t lagging = first_lagging(c->m, shard);

	if (c->sv->sem.copies.n) {
		hint_more_replicas(c, shard, goal, hint);
		return;
	}
	if (hint_voter(c, shard, goal, hint) || hint_other_placement(c, shard, goal, data_target, hint))
		return;
	if (add_safe_writers(c, shard, goal, false, true, hint, &as)) {
		sb_add(hint, " would survive this");
		warn_of_all_writers(c, shard, as, hint);
		return;
	}
	if (would_be_met(c, ALL_IN_SYNC, shard, goal, data_target)) {
		sb_add(hint, "require more replicas to acknowledge a write (");
		if (!sb_add_setting(hint, c->sv, QUORUM_ACK, "insync"))
			sb_add_setting_name(hint, c->sv, QUORUM_ACK);
		sb_addc(hint, ')');
		return;
	}
	bool accepted = lagging < shard_size(c->m, shard) && hint_accepted_loss(c, shard, goal, hint);
	bool synchronous = lagging < shard_size(c->m, shard) &&
	                   would_be_met(c, ONE_SYNCHRONOUS, shard, goal, data_target);
	if (synchronous && !c->sv->regional && sb_add_setting(&in_sync, c->sv, QUORUM_ACK, "insync")) {
		sb_addf(hint, "%suse a synchronous replica: make the ", accepted ? ", or " : "");
		add_replica(c, shard, lagging, hint);
		sb_addf(hint, " a voter ('role: voter') and set %s", sb_text(&in_sync));
	} else if (synchronous && !accepted) {
		sb_add(hint, "recent writes are only on the primary; use a system with a synchronous replica");
	} else if (!accepted) {
		hint_more_replicas(c, shard, goal, hint);
	}
}

/* quorums - evaluates the quorum fields of a service for the replicas of a shard */
#include "model/quorums.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/duration.h"
#include "model/service.h"

/* ---- quorum fields ---- */

struct resolver {
	const struct model *m;
	const struct quorum_texts *texts;
	const struct role_counts *counts;
	struct arena *arena;
	struct quorum_error *errors;
	uint32_t nerrors;
};

/*
 * Returns the text of a field with its formulas evaluated, or NULL if it is not set or has an
 * error.
 */
static const char *resolved_text(struct resolver *r, enum quorum_field field)
{
	const char *text = r->texts->of[field], *why;
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (!text || !formula_is_in_text(text))
		return text;
	if (sb_add_formulas(&sb, text, r->counts, r->arena, &why))
		return arena_strdup(r->arena, sb_text(&sb));
	r->errors[r->nerrors++] = (struct quorum_error){field, text, why};
	return NULL;
}

static void read_expr(struct resolver *r, enum quorum_field field, const char *text,
                      struct expr *ret)
{
	struct expr expr;
	const char *why;

	if (expr_parse(text, r->m->levels, r->m->nlevels, r->arena, &expr, &why))
		*ret = expr;
	else
		r->errors[r->nerrors++] = (struct quorum_error){field, text, why};
}

static void resolve_expr(struct resolver *r, enum quorum_field field, struct expr *ret)
{
	const char *text = resolved_text(r, field);

	if (text)
		read_expr(r, field, text, ret);
}

static void resolve_ack(struct resolver *r, enum quorum_field field, struct quorums *q)
{
	const char *text = resolved_text(r, field);

	if (!text)
		return;
	q->ack_rule = !strcmp(text, "insync") ? ACK_INSYNC :
	              !strcmp(text, "leader") ? ACK_LEADER :
	                                        ACK_EXPR;
	if (q->ack_rule == ACK_EXPR)
		read_expr(r, field, text, &q->ack);
}

static void resolve_rebuild(struct resolver *r, struct semantics *sem)
{
	const char *text = resolved_text(r, QUORUM_REBUILD);
	uint32_t number = 0;

	if (!text)
		return;
	for (const char *c = text; *c && number <= MAX_REBUILD; c++)
		number = ascii_is_digit(*c) ? number * 10 + (uint32_t)(*c - '0') : MAX_REBUILD + 1;
	if (*text && number <= MAX_REBUILD)
		sem->min_fragments = number;
	else
		r->errors[r->nerrors++] = (struct quorum_error){
			QUORUM_REBUILD, text, "is not a whole number from 0 to 1000000"};
}

/*
 * Fields that the fallback mode doesn't set stay the same. Without `ack`, the write expression is
 * used.
 */
static void resolve_fallback(struct resolver *r, struct semantics *sem)
{
	sem->fallback = sem->quorums;
	resolve_expr(r, QUORUM_FALLBACK_WRITE, &sem->fallback.write);
	resolve_expr(r, QUORUM_FALLBACK_READ, &sem->fallback.read);
	if (!r->texts->of[QUORUM_ACK])
		sem->fallback.ack = sem->fallback.write;
	resolve_ack(r, QUORUM_FALLBACK_ACK, &sem->fallback);
}

/*
 * Lowers the quorums to as few replicas as have the data. A planned step keeps a majority, because
 * going on without one is an emergency.
 */
static void resolve_lowered(struct resolver *r, struct semantics *sem)
{
	const char *fewest = arena_printf(r->arena, "%u", MAX(sem->min_fragments, 1u));

	sem->lowered = sem->quorums;
	read_expr(r, QUORUM_REBUILD, fewest, &sem->lowered.ack);
	if (!semantics_plan_to_run_alone(sem) || !semantics_need_majority(sem))
		sem->lowered.write = sem->lowered.ack;
	sem->lowered.read = sem->lowered.write;
	/* the person lets commits wait for the synchronous standbys that are left */
	if (sem->lowering == LOWERING_ON_LEADER && sem->quorums.ack_rule == ACK_EXPR &&
	    sem->quorums.ack.nterms == 1 && term_votes(sem->quorums.ack.terms, 1) > 2)
		sem->lowered.ack_rule = ACK_INSYNC;
}

/* Returns whether the write quorum is a plain number of several members that have the data. */
static bool asks_for_copies(const struct quorums *q, const struct role_counts *counts)
{
	char *end;
	const unsigned long n = strtoul(q->write.text ? q->write.text : "", &end, 10);

	return !*end && n > 1 && n <= counts->of[ROLE_VOTER];
}

/* Notes the roles that decide what a failover manager may do. */
static void resolve_manager(const struct role_counts *counts, struct semantics *sem)
{
	const bool has_manager = semantics_have_manager(sem);

	sem->has_witness = has_manager && counts->of[ROLE_WITNESS] + counts->of[ROLE_ARBITER] > 0;
	sem->has_observer = has_manager && sem->promoted_by >= PROMOTED_BY_OBSERVER &&
	                    counts->of[ROLE_ARBITER];
	sem->has_second_voter = has_manager && counts->of[ROLE_VOTER] > 1;
	/* a witness votes, but `quorum: 2` asks for two copies */
	if (sem->has_witness && sem->quorums.ack_rule == ACK_INSYNC &&
	    asks_for_copies(&sem->quorums, counts)) {
		sem->quorums.ack_rule = ACK_EXPR;
		sem->quorums.ack = sem->quorums.write;
	}
}

/* Lets the sites of a level vote in each majority of the whole shard. */
static void let_sites_vote(struct resolver *r, struct expr *e, uint8_t level)
{
	struct term *terms = arena_copy(r->arena, e->terms, e->nterms * sizeof(*terms));

	ARRAY_EACH(term, terms, e->nterms)
		if (term->count == COUNT_MAJORITY && term->scope == SCOPE_WHOLE)
			term->site_level = level;
	e->terms = terms;
}

/* Acknowledgments still count hosts, because they say how many copies a write has. */
static void resolve_sites(struct resolver *r, struct semantics *sem)
{
	if (!sem->stretched_over || sem->copies.n || r->nerrors)
		return;
	let_sites_vote(r, &sem->quorums.write, sem->stretched_over);
	let_sites_vote(r, &sem->quorums.read, sem->stretched_over);
	if (!sem->has_fallback)
		return;
	let_sites_vote(r, &sem->fallback.write, sem->stretched_over);
	let_sites_vote(r, &sem->fallback.read, sem->stretched_over);
}

static void resolve_duration(struct resolver *r, const char *text, duration *ret)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	const char *why;

	if (text && sb_add_formulas(&sb, text, r->counts, r->arena, &why))
		(void)duration_parse(sb_text(&sb), ret, &why);
}

/* Sets the other fields that depend on the replicas. The loader has reported their errors. */
static void resolve_others(struct resolver *r, struct semantics *sem)
{
	CLEANUP(sb_release) struct strbuf fencing = {0};
	const char *why;

	if (r->texts->fencing &&
	    sb_add_formulas(&fencing, r->texts->fencing, r->counts, r->arena, &why))
		sem->fencing = !strcmp(sb_text(&fencing), "none")       ? FENCING_NONE
		               : !strcmp(sb_text(&fencing), "operator") ? FENCING_OPERATOR
		                                                        : FENCING_QUORUM;
	resolve_duration(r, r->texts->flush, &sem->flush);
	resolve_duration(r, r->texts->switchover, &sem->switchover);
}

uint32_t quorums_resolve(const struct model *m, const struct quorum_texts *texts,
                         const struct role_counts *counts, struct arena *arena,
                         struct semantics *sem, struct quorum_error ret[QUORUM_FIELDS])
{
	struct resolver r = {m, texts, counts, arena, ret, 0};

	sem->quorums = (struct quorums){.ack_rule = ACK_EXPR};
	resolve_expr(&r, QUORUM_WRITE, &sem->quorums.write);
	resolve_expr(&r, QUORUM_READ, &sem->quorums.read);
	sem->quorums.ack = sem->quorums.write;
	resolve_ack(&r, QUORUM_ACK, &sem->quorums);
	resolve_rebuild(&r, sem);
	if (sem->has_fallback)
		resolve_fallback(&r, sem);
	/* a fallback rules out lowering, but the loader may still drop it */
	if ((sem->lowering || semantics_can_lower_quorum(sem)) && !r.nerrors)
		resolve_lowered(&r, sem);
	resolve_sites(&r, sem);
	resolve_manager(counts, sem);
	resolve_others(&r, sem);
	return r.nerrors;
}

struct semantics semantics_with(const struct model *m, const struct service *sv,
                                const uint8_t *roles, uint32_t n, struct arena *arena)
{
	struct role_counts counts = formula_count_copies(&sv->sem.copies, roles, n);
	struct quorum_error errors[QUORUM_FIELDS];
	struct semantics sem = sv->sem;

	if (!sv->formulas || !quorums_resolve(m, sv->formulas, &counts, arena, &sem, errors))
		return sem;
	return sv->sem;
}

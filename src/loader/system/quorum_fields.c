/* quorum_fields - resolves the quorums of a service, for each set of roles that its shards have */
#include <string.h>

#include "base/mem.h"
#include "base/messages.h"
#include "loader/settings.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/quorums.h"

/* Used for a system without shards. */
static const struct role_counts usual_counts = {{[ROLE_VOTER] = 3}};

/* Replaces parameters, but not formulas. The text is NULL if the field isn't set or is invalid. */
static struct scalar expand_field(const struct system_use *u, struct scalar s)
{
	if (!s.pos.line)
		s.pos = u->pos;
	return expand_setting(u->l, &u->params, s);
}

/* ---- fields that can depend on the replicas of a shard, like quorums ---- */

static const enum system_field fields_by_roles[] = {
	SYSTEM_FENCING, SYSTEM_FLUSH, SYSTEM_SWITCHOVER,
};

/* Returns the text of a field with parameters replaced if it depends on the replicas, or NULL. */
static const char *text_by_roles(const struct system_use *u, struct scalar s)
{
	CLEANUP(sb_release) struct strbuf without = {0}, usual = {0};
	const char *why;

	if (!s.text || !strchr(s.text, '$'))
		return NULL;
	s = expand_field(u, s);
	if (!s.text || !formula_is_in_text(s.text) ||
	    !sb_add_formulas(&usual, s.text, &usual_counts, &u->l->arena, &why))
		return NULL;
	bool same = sb_add_formulas(&without, s.text, NULL, &u->l->arena, &why) &&
	            !strcmp(sb_text(&without), sb_text(&usual));
	return same ? NULL : s.text;
}

void clear_fields_by_roles(const struct system_use *u, struct layer *layer)
{
	for (size_t i = 0; i < COUNT_OF(fields_by_roles); i++)
		if (text_by_roles(u, u->layer.fields[fields_by_roles[i]]))
			layer->fields[fields_by_roles[i]] = (struct scalar){.text = NULL};
}

/* Reports invalid values of these fields for shards with these replicas. */
static void check_fields_by_roles(const struct system_use *u, const struct role_counts *counts)
{
	for (size_t i = 0; i < COUNT_OF(fields_by_roles); i++) {
		CLEANUP(sb_release) struct strbuf sb = {0};
		struct scalar s = u->layer.fields[fields_by_roles[i]];
		const char *text = text_by_roles(u, s), *why;
		duration unused;

		if (!text || !sb_add_formulas(&sb, text, counts, &u->l->arena, &why))
			continue;
		s.text = arena_strdup(&u->l->arena, sb_text(&sb));
		s.pos = s.pos.line ? s.pos : u->pos;
		if (fields_by_roles[i] == SYSTEM_FENCING)
			parse_choice(u->l, &behavior_keys[SYSTEM_FENCING], s);
		else
			parse_duration(u->l, s, &unused);
	}
}

/* ---- quorums ---- */

struct quorum_source {
	struct quorum_texts texts;
	struct src_pos pos[QUORUM_FIELDS];
	struct parameter_names set_by[QUORUM_FIELDS];
	bool formulas;
};

static void add_quorum_text(const struct system_use *u, struct quorum_source *q,
                            enum quorum_field field, struct scalar s)
{
	q->set_by[field] = counting_parameters(u->l, &u->params, s.text);
	s = expand_field(u, s);
	q->texts.of[field] = s.text;
	q->pos[field] = s.pos;
	q->formulas |= s.text && formula_is_in_text(s.text);
}

/* "after: never" turns the fallback off, for use in parameters. Missing fields don't change. */
static void read_fallback_fields(const struct system_use *u, struct quorum_source *q)
{
	const struct scalar *fields = u->layer.fallback;
	struct scalar after = evaluate_setting(u, fields[FALLBACK_AFTER]);
	bool never = after.text && !strcmp(after.text, "never");

	for (int i = 0; i < NFALLBACK_FIELDS && !never; i++)
		u->s->sem.has_fallback |= fields[i].text != NULL;
	if (!u->s->sem.has_fallback)
		return;
	if (after.text)
		parse_duration(u->l, after, &u->s->sem.fallback_after);
	static const char *const after_restarts[] = {"kept", "ends", NULL};
	struct scalar after_restart = evaluate_setting(u, fields[FALLBACK_AFTER_RESTART]);
	u->s->sem.fallback_ends =
		after_restart.text && parse_word(u->l, UNKNOWN_WORD, "value for 'after_restart'",
		                                 after_restart, after_restarts) == 1;
	add_quorum_text(u, q, QUORUM_FALLBACK_WRITE, fields[FALLBACK_WRITE]);
	add_quorum_text(u, q, QUORUM_FALLBACK_READ, fields[FALLBACK_READ]);
	add_quorum_text(u, q, QUORUM_FALLBACK_ACK, fields[FALLBACK_ACK]);
}

/* If the topology lacks the level of the sites, names the parameter for it: "site: rack". */
static void hint_level(const struct system_use *u, struct diag *d)
{
	const struct model *model = u->l->builder.model;

	for (size_t i = 0; i < u->params.len && u->s->nshards; i++) {
		const struct parameter *p = &u->params.at[i];

		if (p->sites <= 1 || p->is_set || level_named(model, p->value.text, strlen(p->value.text)))
			continue;
		for (uint32_t level = 1; level <= model->nlevels; level++)
			if (count_domains_above(&u->l->builder, u->s, level, 2, true) == 2) {
				add_hint(u->l, d, "set the level that separates the sites: '%s: %s'", p->name,
				         level_label(model, level));
				return;
			}
	}
}

/*
 * Reports one error per position, because a parameter can affect several fields. The error of the
 * last field is the simplest.
 */
static void report_quorums(const struct system_use *u, const struct quorum_source *q,
                           const struct quorum_error *errors, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++) {
		bool repeated = false;

		for (uint32_t k = i + 1; k < n; k++)
			repeated |= !memcmp(&q->pos[errors[k].field], &q->pos[errors[i].field],
			                    sizeof(struct src_pos));
		if (!repeated) {
			const struct quorum_error *e = &errors[i];
			const char *text = shown(u->l, e->text);

			if (e->field == QUORUM_REBUILD)
				error_at(u->l, BAD_NUMBER, q->pos[e->field], "'%s' %s", text, e->why);
			else
				hint_level(u, error_at(u->l, BAD_EXPRESSION, q->pos[e->field], MSG_IN_VALUE, text,
				                       e->why));
		}
	}
}

static void check_ack(const struct system_use *u, enum ack_rule rule, struct src_pos pos)
{
	struct scalar leader = u->layer.fields[SYSTEM_LEADER];

	if (rule != ACK_LEADER || u->s->sem.has_leader)
		return;
	struct diag *d = error_at(u->l, LEADERLESS_ACK, pos, MSG_ACK_WITHOUT_LEADER);
	if (leader.pos.line)
		load_error_also(d, leader.pos, "'leader: none' is set here");
}

/* Returns false if there were errors. */
static bool resolve_for_roles(const struct system_use *u, const struct quorum_source *q,
                              const struct role_counts *counts)
{
	struct quorum_error errors[QUORUM_FIELDS];
	struct semantics *sem = &u->s->sem;
	size_t before = u->l->errors.count;
	uint32_t n = quorums_resolve(u->l->builder.model, &q->texts, counts,
	                             &u->l->builder.model->arena, sem, errors);

	check_bounds(u->l, &u->params, counts);
	check_fields_by_roles(u, counts);
	if (u->l->errors.count == before)
		report_quorums(u, q, errors, n);
	if (q->texts.of[QUORUM_ACK])
		check_ack(u, sem->quorums.ack_rule, q->pos[QUORUM_ACK]);
	if (q->texts.of[QUORUM_FALLBACK_ACK])
		check_ack(u, sem->fallback.ack_rule, q->pos[QUORUM_FALLBACK_ACK]);
	return u->l->errors.count == before;
}

/* ---- formulas ---- */

/* Evaluates formulas once for each set of roles that the service's shards have. */
static void resolve_by_roles(const struct system_use *u, const struct quorum_source *q,
                             struct service *s)
{
	struct builder *b = &u->l->builder;
	struct arena *arena = &b->model->arena;
	VEC(struct roleset_semantics) all = {0};
	CLEANUP(free_pointer) bool *used = xcalloc(b->rolesets.len + 1, sizeof *used);
	bool ok = true;

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++)
		used[b->shards.at[shard].roles] = true;
	for (uint32_t i = 0; i < b->rolesets.len && ok; i++) {
		const struct roleset *roles = &b->rolesets.at[i];

		if (!used[i])
			continue;
		struct role_counts counts = formula_count_copies(&s->sem.copies, roles->roles, roles->len);
		ok = resolve_for_roles(u, q, &counts);
		vec_push(&all, (struct roleset_semantics){i, u->s->sem});
	}
	s->by_roles = ARENA_MOVE(arena, &all, &s->nby_roles);
	struct quorum_texts *kept = arena_alloc(arena, sizeof *kept);
	for (int i = 0; i < QUORUM_FIELDS; i++)
		kept->of[i] = arena_strdup_or_null(arena, q->texts.of[i]);
	kept->fencing = arena_strdup_or_null(arena, q->texts.fencing);
	kept->flush = arena_strdup_or_null(arena, q->texts.flush);
	kept->switchover = arena_strdup_or_null(arena, q->texts.switchover);
	s->formulas = kept;
	s->sem = *semantics_of_roles(s, b->shards.at[s->first_shard].roles);
}

void resolve_quorum_fields(const struct system_use *u, struct service *s)
{
	struct quorum_source q = {.formulas = false};
	struct scalar write = u->layer.fields[SYSTEM_WRITE];

	static const struct scalar majority = {.text = "majority"};
	const struct scalar *fields = u->layer.fields;
	add_quorum_text(u, &q, QUORUM_WRITE,
	                fields[SYSTEM_WRITE].text ? fields[SYSTEM_WRITE] : majority);
	add_quorum_text(u, &q, QUORUM_READ, fields[SYSTEM_READ].text ? fields[SYSTEM_READ] : majority);
	add_quorum_text(u, &q, QUORUM_ACK, fields[SYSTEM_ACK]);
	add_quorum_text(u, &q, QUORUM_REBUILD, fields[SYSTEM_REBUILD]);
	if (u->layer.has_fallback)
		read_fallback_fields(u, &q);
	q.texts.fencing = text_by_roles(u, fields[SYSTEM_FENCING]);
	q.texts.flush = text_by_roles(u, fields[SYSTEM_FLUSH]);
	q.texts.switchover = text_by_roles(u, fields[SYSTEM_SWITCHOVER]);
	q.formulas |= q.texts.fencing || q.texts.flush || q.texts.switchover || s->sem.promoted_by;
	memcpy(s->set_by, q.set_by, sizeof s->set_by);
	if (!q.texts.of[QUORUM_ACK])
		s->set_by[QUORUM_ACK] = s->set_by[QUORUM_WRITE];
	if (s->nshards && (q.formulas || has_bounds(&u->params)))
		resolve_by_roles(u, &q, s);
	else
		resolve_for_roles(u, &q, &usual_counts);
	if (write.pos.line || memcmp(&q.pos[QUORUM_WRITE], &u->pos, sizeof u->pos) != 0)
		s->quorum_pos = q.pos[QUORUM_WRITE];
}

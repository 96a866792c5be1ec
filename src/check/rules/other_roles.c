/*
 * other_roles - checks requirements with each choice of roles that a product may make
 *
 * It repeats evaluate_survival(), and keeps the errors that the listed roles don't have.
 */
#include <string.h>

#include "analysis/survive/role_choices.h"
#include "base/messages.h"
#include "base/table.h"
#include "check/check_p.h"
#include "words/phrases.h"

struct role_check {
	const struct check *listed;
	struct table reported; /* by key_of_miss() */
};

static uint64_t key_of_miss(const struct check *c, const struct diag *d)
{
	const uint64_t key = hash_text(hash_text(hash_text(0, d->service), d->requirement), d->code);

	return c->detail == CHECK_MERGED ? key : hash_text(key, d->shard);
}

/* Remembers a finding. Returns whether it is the first one of its kind for its requirement. */
static bool add_miss(struct role_check *r, const struct diag *d)
{
	const uint32_t number = (uint32_t)r->reported.len;

	return table_find_or_add(&r->reported, key_of_miss(r->listed, d), number) == number;
}

static bool has_other_roles(const struct model *listed, const struct model *m, uint32_t shard)
{
	return memcmp(shard_places(listed, shard), shard_places(m, shard),
	              shard_size(m, shard) * sizeof(domain_id)) != 0;
}

/* Returns the shard whose roles have caused a finding, or NO_SHARD if it names none. */
static uint32_t find_reassigned_shard(const struct model *listed, const struct model *m,
                                      const struct diag *d)
{
	if (d->shards && has_other_roles(listed, m, *d->shards))
		return *d->shards;
	for (uint32_t i = 0; d->fault && i < d->fault->ncauses; i++) {
		const struct service *sv = &m->services[d->fault->causes[i].service];

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			if (has_other_roles(listed, m, shard))
				return shard;
	}
	return NO_SHARD;
}

static void add_choice(struct strbuf *sb, const struct model *m, uint32_t shard)
{
	CLEANUP(vec_release) place_list voters = {0};

	for (uint32_t i = 0; shard != NO_SHARD && i < shard_size(m, shard); i++)
		if (shard_roles(m, shard)[i] == ROLE_VOTER)
			vec_push(&voters, shard_places(m, shard)[i]);
	if (voters.len < 2) {
		sb_add(sb, "after a restart, members can have other roles than the listed ones");
		return;
	}
	sb_add_phrase(sb, m, "{shard %u} may choose {place %u} as its primary, and ", shard,
	              voters.at[0]);
	for (size_t i = 1; i < voters.len; i++)
		sb_add_phrase(sb, m, i > 1 ? " and {place %u}" : "{place %u}", voters.at[i]);
	sb_add(sb, voters.len > 2 ? " as its synchronous standbys" : " as its synchronous standby");
}

/* Puts the choice of roles before the other reasons of a finding. */
static void explain_choice(const struct model *listed, const struct check *c, struct diag *d)
{
	struct arena *arena = &c->diags->arena;
	CLEANUP(vec_release) VEC(const char *) lines = {0};

	vec_push(&lines, TEXT(arena, add_choice, c->m, find_reassigned_shard(listed, c->m, d)));
	for (const char **line = d->details; line && *line; line++)
		vec_push(&lines, *line);
	vec_push(&lines, NULL);
	d->details = ARENA_COPY(arena, &lines);
}

static void check_service(struct role_check *r, const struct check *c)
{
	const size_t first = c->diags->all.len;
	size_t kept = first;

	evaluate_survival(c);
	for (size_t i = first; i < c->diags->all.len; i++) {
		struct diag *d = c->diags->all.at[i];

		if (d->severity == SEVERITY_NOTE || !add_miss(r, d)) {
			diag_discount(c->diags, d->severity);
			continue;
		}
		explain_choice(r->listed->m, c, d);
		c->diags->all.at[kept++] = d;
	}
	c->diags->all.len = kept;
}

static void check_choice(const struct role_choice *choice, void *context)
{
	struct role_check *r = context;
	struct check c = *r->listed;
	struct state *trial = NULL;

	c.a = choice->analysis;
	c.engine = analysis_engine(c.a);
	c.m = engine_model(c.engine);
	c.trial = &trial;
	c.has_other_roles = true;
	for (size_t i = 0, n = r->reported.len ? 0 : c.diags->all.len; i < n; i++)
		add_miss(r, c.diags->all.at[i]);
	for (uint32_t v = 0; v < c.m->nservices; v++) {
		select_service(&c, v);
		if (choice->is_affected[v])
			check_service(r, &c);
	}
	state_free(trial);
}

static void report_untried_choices(const struct check *c)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = c->sv->survive->text};

	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' survives '{text %s}'",
	              c->sv->name, w.requirement);
	sb_add(&w.why, "there are too many choices of synchronous standbys to check");
	sb_add(&w.hint, "write 'role: learner' for the members that never become synchronous");
	suspect_survival(c, "too many combinations");
	identify(c, &w, ID_ROLES_UNDECIDED);
	report_text(c, "FL411", c->sv->survive->pos, NULL, &w)->is_undecided = true;
}

void evaluate_other_roles(const struct check *c)
{
	CLEANUP(free_pointer) bool *has_untried = xcalloc(c->m->nservices + 1ul, sizeof(*has_untried));
	struct role_check r = {.listed = c};
	struct check of = *c;

	role_choices_analyze(c->a, c->must_survive, check_choice, &r, has_untried);
	table_release(&r.reported);
	for (uint32_t v = 0; v < c->m->nservices; v++) {
		if (!has_untried[v] || !c->must_survive[v])
			continue;
		select_service(&of, v);
		report_untried_choices(&of);
	}
}

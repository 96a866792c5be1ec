/* unknown_system - reports an unknown system, and lists those that may be meant */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/messages.h"
#include "base/sort.h"
#include "loader/system/system_p.h"
#include "model/actions.h"

/*
 * Adds the built-in systems with this keyword, and another one unless it is NULL, to the details of
 * an error, unless that is NULL. Returns false if there are none.
 */
static bool list_systems(struct loader *l, struct diag *d, const char *word, const char *other)
{
	struct arena *arena = &l->errors.diags->arena;
	CLEANUP(vec_release) VEC(const char *) lines = {0};

	for (const struct embedded *b = builtin_systems; b->name; b++)
		if (system_has_keyword(b, word) && (!other || system_has_keyword(b, other)))
			vec_push(&lines, arena_printf(arena, "%s: %s", b->name, catalog_entry(b)->about));
	if (!d || !lines.len)
		return lines.len;
	vec_push(&lines, NULL);
	d->details = ARENA_COPY(arena, &lines);
	add_hint(l, d, "choose one of these systems");
	return true;
}

/*
 * The same for the first word of a longer name that is a keyword, such as "postgresql" in
 * "PostgreSQL 15". Of these systems, prefers those that also have another word of the name.
 */
static bool list_by_words(struct loader *l, struct diag *d, const char *name)
{
	static const char separators[] = " -_./:0123456789";
	static const char *const general[] = {"cluster", "ha", "replication", "server", "db", "service"};
	const char *first = NULL;

	for (const char *at = name + strspn(name, separators); *at; at += strspn(at, separators)) {
		size_t len = strcspn(at, separators);
		const char *word = arena_strndup(&l->arena, at, len);
		bool is_general = false;

		for (size_t i = 0; i < COUNT_OF(general); i++)
			is_general |= !ascii_casecmp(general[i], word);
		if (!is_general && list_systems(l, NULL, word, first)) {
			if (first)
				return list_systems(l, d, word, first);
			first = word;
		}
		at += len;
	}
	return first && list_systems(l, d, first, NULL);
}

/* Returns "active-directory" for "Active Directory", as in keywords. */
static const char *name_with_dashes(struct loader *l, const char *name)
{
	char *dashed = arena_strndup(&l->arena, name, strlen(name));

	for (char *c = dashed; *c; c++)
		*c = strchr(" _/", *c) ? '-' : *c;
	return dashed;
}

static void list_choices(struct loader *l, struct diag *d, const char *const *choices)
{
	CLEANUP(vec_release) VEC(const char *) lines = {0};

	for (; *choices; choices++)
		vec_push(&lines, *choices);
	vec_push(&lines, NULL);
	d->details = ARENA_COPY(&l->errors.diags->arena, &lines);
}

/*
 * Returns whether a name is probably a typo of the suggested one. Short names of different products
 * are often similar, such as ecs and efs.
 */
static bool is_typo(const char *name, const char *suggested)
{
	const size_t len = strlen(name);
	const unsigned most = len < 9 ? 1 : 2;

	return suggested && len > 4 && edit_distance(name, suggested, most) <= most;
}

/* Adds the systems that a product is known to have, or similar names, or else the basic kinds. */
static void hint_systems(struct loader *l, struct diag *d, const char *name)
{
	const char *const *choices = system_choices_for(name, &l->errors.diags->arena);
	struct did_you_mean s = did_you_mean_begin(name);

	if (choices) {
		list_choices(l, d, choices);
		add_hint(l, d, "choose one of these systems");
		return;
	}
	if (list_systems(l, d, name_with_dashes(l, name), NULL))
		return;
	VEC_EACH(system, &l->systems)
		did_you_mean_offer(&s, (*system)->name);
	system_offer_names(&s);
	if (is_typo(name, s.best)) {
		load_error_suggest(&l->errors, d, &s);
		return;
	}
	const char *keyword = system_closest_keyword(name);
	if (list_by_words(l, d, name) || (is_typo(name, keyword) && list_systems(l, d, keyword, NULL)))
		return;
	list_choices(l, d, basic_systems);
	if (s.best && s.distance == 1)
		add_hint(l, d, "did you mean '%s'? If not, choose the system that works like yours",
		         shown(l, s.best));
	else
		add_hint(l, d, "choose the system that works like yours; 'faultline systems' lists all");
}

void report_no_such_system(struct loader *l, const char *name, struct src_pos pos)
{
	struct diag *d = error_at(l, UNKNOWN_SYSTEM, pos, MSG_UNKNOWN_SYSTEM, shown(l, name));

	if (d && load_may_suggest(&l->errors, 1))
		hint_systems(l, d, name);
}

/* ---- products whose setup the file leaves open ---- */

static void add_choice_of_system(struct strbuf *sb, const char *const *choices)
{
	sb_add(sb, "set 'system' to ");
	for (const char *const *line = choices; *line; line++) {
		if (line > choices)
			sb_add(sb, line[1] ? ", " : " or ");
		sb_addn(sb, *line, strcspn(*line, ":"));
	}
}

struct unknown unknown_about_setup(struct loader *l, const struct service_draft *draft,
                                   const char *system)
{
	struct arena *arena = &l->builder.model->arena;

	return (struct unknown){
		.id = arena_printf(arena, "%s-setup", draft->entry.name),
		.is_plausible = true,
		.text = arena_printf(arena, "'%s' doesn't say how %s is set up; it counts as %s",
	                         shown(l, draft->system.text), draft->entry.name, system),
		.fix = TEXT(arena, add_choice_of_system, system_choices_for(draft->system.text, &l->arena)),
		.service = (uint32_t)l->services.len,
		.need.service = NO_SERVICE,
		.pos = draft->service.pos,
	};
}

static int compare_machines(const void *a, const void *b)
{
	return ORDER(*(const domain_id *)a, *(const domain_id *)b);
}

static void limit_to_shard(const struct builder *b, uint32_t shard, struct unknown *u)
{
	u->nmachines = b->rolesets.at[b->shards.at[shard].roles].len;
	u->machines = arena_copy(&b->model->arena, b->replicas.at + b->first_replica.at[shard],
	                         u->nmachines * sizeof(*u->machines));
	sort_stable(u->machines, u->nmachines, sizeof(*u->machines), compare_machines);
}

void suspect_plain_system(struct loader *l, const struct service_draft *draft, const char *plain)
{
	struct unknown d = unknown_about_setup(l, draft, plain);
	struct diag *note = diag_add(l->errors.diags, "FL429", SEVERITY_NOTE, draft->system.pos,
	                             MSG_PLAIN_SYSTEM, shown(l, draft->system.text), plain);

	add_hint(l, note, "%s", d.fix);
	d.interpretation = INTERPRET_MORE;
	d.verbs = 1u << VERB_DRAIN | 1u << VERB_KILL | 1u << VERB_ISOLATE;
	d.worse = "it waits for its replicas, or needs a majority";
	limit_to_shard(&l->builder, draft->service.first_shard, &d);
	vec_push(&l->unknowns, d);
}

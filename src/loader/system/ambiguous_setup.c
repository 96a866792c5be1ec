/* ambiguous_setup - raises an unknown for each system that a name such as "postgres" can mean */
#include <string.h>

#include "base/bisect.h"
#include "base/messages.h"
#include "loader/system/system_p.h"
#include "model/actions.h"

static void add_choice_of_system(struct strbuf *sb, const char *const *choices)
{
	sb_add(sb, "set 'system' to ");
	for (const char *const *line = choices; *line; line++) {
		if (line > choices)
			sb_add(sb, line[1] ? ", " : " or ");
		sb_addn(sb, *line, strcspn(*line, ":"));
		const char *layout = strstr(*line, "'shards: ");

		if (layout) /* the system alone would describe something else */
			sb_addf(sb, " (with a shard on each node: %s)", layout);
	}
}

static struct unknown unknown_about_setup(struct loader *l, const struct service_draft *draft,
                                          const char *system)
{
	struct arena *arena = &l->builder.model->arena;

	return (struct unknown){
		.id = arena_printf(arena, "%s-setup", draft->entry.name),
		.interpretation = INTERPRET_VALUE,
		.is_plausible = true,
		.text = arena_printf(arena, "'%s' doesn't say how %s is set up; it counts as %s",
	                         shown(l, draft->system.text), draft->entry.name, system),
		.fix = TEXT(arena, add_choice_of_system, system_choices_for(draft->system.text, &l->arena)),
		.service = (uint32_t)l->services.len,
		.pos = draft->service.pos,
	};
}

static void note_guess(struct loader *l, const struct service_draft *draft, const char *system,
                       const char *fix)
{
	struct diag *note = diag_add(l->errors.diags, "FL429", SEVERITY_NOTE, draft->system.pos,
	                             MSG_PLAIN_SYSTEM, shown(l, draft->system.text), system);

	add_hint(l, note, "%s", fix);
	if (draft->guess != GUESS_LIKELY)
		return;
	note->service = arena_strdup(&l->errors.diags->arena, draft->entry.name);
	note->assumption = arena_printf(&l->errors.diags->arena,
	                                "counts as '%s', the usual '%s' with several replicas", system,
	                                shown(l, draft->system.text));
}

void suspect_every_machine(struct loader *l, const struct service *s, struct unknown d)
{
	const struct builder *b = &l->builder;
	const size_t first = b->first_replica.at[s->first_shard];
	CLEANUP(table_release) struct table seen = {0};
	domain_list machines = {0};

	for (size_t i = first; i < end_of_replicas_read(b, s); i++)
		if (table_find_or_add(&seen, b->replicas.at[i], (uint32_t)i) == i)
			vec_push(&machines, b->replicas.at[i]);
	vec_sort(&machines, bisect_compare);
	unknown_set_kind(&d, INTERPRET_GAP);
	d.gap.verbs = VERBS_THAT_TAKE_DOWN;
	d.machines = ARENA_MOVE(&b->model->arena, &machines, &d.nmachines);
	vec_push(&l->unknowns, d);
}

static void suspect_choice(struct loader *l, const struct service_draft *draft,
                           struct system *choice, struct unknown d)
{
	const struct builder *b = &l->builder;

	d.worse = arena_printf(&b->model->arena, "it is %s", choice->name);
	if (has_voting_masters(choice) &&
	    b->rolesets.at[draft->written_roles].len >= 2 * FEWEST_MASTERS) {
		suspect_every_machine(l, &draft->service, d); /* it would have other shards */
		return;
	}
	d.value.otherwise = resolve_as_system(l, draft, choice, &d.value.roles);
	d.value.has_other_roles = true;
	d.is_choice = true;
	d.assumes = arena_printf(&b->model->arena, "'%s' means %s", shown(l, draft->system.text),
	                         draft->service.sem.system);
	if (d.value.otherwise) /* or else the service's keys or roles rule it out */
		vec_push(&l->unknowns, d);
}

static void suspect_weaker_setup(struct loader *l, const struct service_draft *draft,
                                 struct unknown d)
{
	const char *name = system_weaker_for(draft->system.text, &l->arena);
	struct system *weaker = name ? find_system(l, name, draft->system.pos) : NULL;

	if (weaker)
		suspect_choice(l, draft, weaker, d);
}

void suspect_other_setups(struct loader *l, const struct service_draft *draft,
                          struct system *guessed)
{
	static const struct other_value unreplicated[] = {
		{"write", "all"}, {"ack", "1"}, {"rebuild", "1"}, {"failover", "operator"}};
	const char *name = draft->system.text;
	const char *single = system_of_layout(name, LAYOUT_ALONE, &l->arena);
	struct unknown d = unknown_about_setup(l, draft, guessed->name);

	note_guess(l, draft, guessed->name, d.fix);
	if (system_may_be_unreplicated(name, &l->arena)) {
		d.worse = "its replicas can't stand in for each other";
		add_plausible(l, draft, guessed, d, unreplicated, COUNT_OF(unreplicated));
		suspect_weaker_setup(l, draft, d);
		return;
	}
	for (const char *const *line = system_choices_for(name, &l->arena); *line; line++) {
		struct system *choice = find_system(l, arena_strndup(&l->arena, *line, strcspn(*line, ":")),
		                                    draft->system.pos);

		choice = with_product_defaults(l, choice, name);
		/* a database that lists replicas isn't a single server */
		if (choice && choice != guessed &&
		    !(draft->guess == GUESS_PLAIN && single && !strcmp(choice->name, single)))
			suspect_choice(l, draft, choice, d);
	}
}

/*
 * trial_notes - turns a trial into a piece of advice: how it is done, what it costs, and what
 * remains
 */
#include "advice/adviser_p.h"

#include "model/level_names.h"
#include "output/words/phrases.h"

#define HOW_TO_SWAP "fail over to the replica, which copies no data"

const char *note_about(struct adviser *adviser, uint32_t service, const char *text)
{
	if (!text)
		return NULL;
	return TEXT(&adviser->arena, sb_add_phrase, adviser->m, "for {service %u}, %s", service, text);
}

/* Returns whether a role is one that the product's ordinary members have. */
static bool is_usual_role(const struct service *sv, uint8_t role)
{
	const struct default_roles *usual = &sv->default_roles;

	if (role == ROLES)
		return !service_only_adds_backups(sv);
	if (role == ROLE_BACKUP || !usual->n)
		return role == ROLE_VOTER || (role == ROLE_STANDBY && sv->sem.failover == FAILOVER_AUTO &&
		                              !semantics_need_majority(&sv->sem));
	return memchr(usual->in_order, role, usual->n) != NULL;
}

/* Returns the product's steps for an edit, or NULL if it has none for a member with that role. */
static const char *how_to_edit(const struct model *m, const struct replica_edit *edit)
{
	const struct service *sv = &m->services[model_service_of(m, edit->shard)];
	const struct offers *offers = offers_of(sv);

	if (edit->role == ROLE_WITNESS || edit->role == ROLE_ARBITER) {
		if (edit->from == NO_DOMAIN)
			return offers->how_to_add_tiebreaker;
		return edit_is_move(edit) ? offers->how_to_move_tiebreaker : NULL;
	}
	if (edit->from == edit->to || !is_usual_role(sv, edit->role))
		return NULL;
	if (edit->from == NO_DOMAIN)
		return offers->how_to_add;
	if (edit->to == NO_DOMAIN)
		return offers->how_to_remove;
	/* nothing would take over from a primary that is retired like a standby */
	return !edit->replica && is_promoted_by_hand(m, sv) ? NULL : offers->how_to_move;
}

static void note_edits(struct adviser *adviser, const struct advice_draft *draft, advice_notes *ret)
{
	const struct model *m = adviser->m;
	const bool has_several = draft_has_several_services(m, draft);
	uint32_t distant = NO_SERVICE;

	for (size_t i = 0; i < draft->edits.len; i++) {
		const struct replica_edit *edit = &draft->edits.at[i];
		const bool is_swap = edits_begin_with_swap(edit, draft->edits.len - i);
		const uint32_t service = model_service_of(m, edit->shard);
		const struct service *sv = &m->services[service];
		const bool is_replaced = i && edits_begin_with_replacement(edit - 1, 2);
		const char *how = is_swap ? HOW_TO_SWAP : is_replaced ? NULL : how_to_edit(m, edit);

		i += is_swap;
		if (!draft_changes_system(draft, service))
			add_advice_note(ret, NOTE_HOW, has_several ? note_about(adviser, service, how) : how);
		if (service == distant || !sv->sem.min_fragments || edit->role == ROLE_BACKUP ||
		    !enters_new_region(m, edit))
			continue;
		distant = service;
		add_advice_note(
			ret, NOTE_COST,
			TEXT(&adviser->arena, sb_add_phrase, m, "{service %u} replicates to another {kind %u}",
		         service, level_of_regions(m)));
	}
}

static bool is_part_of_question(const struct open_problem *p, const struct open_problem *asked)
{
	if (asked)
		return p->severity > SEVERITY_NOTE && p->requirement == asked->requirement;
	return p->severity == SEVERITY_ERROR && p->is_objection;
}

/*
 * Returns whether `check` prints an error in one block with `asked`: the same failure of the same
 * service.
 */
static bool is_in_block_of(const struct open_problem *p, const struct open_problem *asked)
{
	if (!asked || asked->severity != SEVERITY_ERROR || p->severity != SEVERITY_ERROR || !p->fault ||
	    p->fault->level != asked->fault->level)
		return false;
	ARRAY_EACH(cause, p->fault->causes, p->fault->ncauses)
		if (cause->service == asked->service)
			return true;
	return p->service == asked->service;
}

/* A service that stayed down may now pause too long, which the outage had hidden. */
static bool is_news(const struct adviser *adviser, const struct open_problem *p)
{
	const struct open_problem *old = find_problem(adviser->unchanged, p->key);

	return !old || (p->fault && old->fault && p->fault->ailment != old->fault->ailment);
}

/* Other problems have their own advice, so they only count if they are new. */
static void note_problems(struct adviser *adviser, const struct trial *t,
                          const struct open_problem *asked, const struct joint_fixes *all,
                          advice_notes *ret)
{
	work_count(WORK_ITEM, t->problems.len);
	VEC_EACH(p, &t->problems) {
		const bool is_unaccepted = draft_only_sets_requirements(&t->draft) &&
		                           is_in_block_of(p, asked);

		if (!is_part_of_question(p, asked) && !is_news(adviser, p) && !is_unaccepted)
			continue;
		const bool stays = !all || find_problem(all->together, p->key);
		const char *text = stays ? p->text :
		                           arena_printf(&adviser->arena, ADVICE_IF_ALONE "%s", p->text);
		if (p->severity > SEVERITY_NOTE)
			add_advice_note(ret, stays ? NOTE_REMAINS : NOTE_MINOR_REMAINS, text);
		else if (p->fault && (p->fault->ailment == AILMENT_OVERLAP || p->fault->limit))
			add_advice_note(ret, stays ? NOTE_COST : NOTE_MINOR_COST, text);
	}
}

struct advice advice_of_share(struct adviser *adviser, const struct trial *t,
                              const struct open_problem *asked, const struct joint_fixes *all)
{
	struct arena *arena = adviser->results;
	const struct advice_draft *draft = &t->draft;
	bool *is_new = arena_alloc(arena, draft->edits.len + 1);
	CLEANUP(vec_release) advice_notes notes = {0};

	for (size_t i = 0; i < draft->edits.len; i++)
		is_new[i] = needs_new_machine(adviser, draft, &draft->edits.at[i]);
	VEC_EACH(note, &draft->notes)
		vec_push(&notes, *note);
	note_edits(adviser, draft, &notes);
	if (!draft_only_sets_requirements(draft))
		note_costs(adviser, t, all, &notes);
	note_problems(adviser, t, asked, all, &notes);
	VEC_EACH(note, &notes)
		note->text = arena_strdup(arena, note->text);
	return (struct advice){
		.model = adviser->origin,
		.kind = ADVICE_CHANGES,
		.change = {ARENA_COPY(arena, &draft->edits), draft->edits.len,
	               ARENA_COPY(arena, &draft->settings), draft->settings.len},
		.needs_new_machine = is_new,
		.notes = ARENA_COPY(arena, &notes),
		.nnotes = notes.len,
	};
}

struct advice advice_of_trial(struct adviser *adviser, const struct trial *t, enum advice_kind kind,
                              const struct open_problem *asked)
{
	struct advice advice = advice_of_share(adviser, t, asked, NULL);

	advice.kind = kind;
	return advice;
}

struct advice advice_of_lack(struct adviser *adviser, const struct lacking_domains *lacking)
{
	const struct offers *offers = offers_of(&adviser->origin->services[lacking->service]);
	const struct advice_note how = {NOTE_HOW, offers->how_to_add_tiebreaker};
	struct advice advice = {adviser->origin, ADVICE_LACKS, .lacking = *lacking};

	if (how.text && lacking->new_replicas && lacking->role == offers->tiebreaker) {
		advice.notes = arena_copy(adviser->results, &how, sizeof(how));
		advice.nnotes = 1;
	}
	return advice;
}

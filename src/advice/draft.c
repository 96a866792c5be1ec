/* draft - collects and merges edits that haven't been tried yet */
#include "advice/adviser_p.h"

#include "model/level_names.h"

void draft_add_how(struct advice_draft *draft, uint32_t service, const char *text)
{
	if (!text)
		return;
	VEC_EACH(how, &draft->hows)
		if (how->service == service && !strcmp(how->text, text))
			return;
	vec_push(&draft->hows, (struct service_how){service, text});
}

void draft_add_how_to_move(struct adviser *adviser, struct advice_draft *draft, uint32_t service)
{
	const struct offers *offers = offers_of(&adviser->m->services[service]);

	if (offers->needs_drills) /* those have only moved ordinary members, and single shards */
		return;
	draft_add_how(draft, service, offers->how_to_move);
	if (offers->how_to_retire && offers->how_to_hand_over)
		draft_add_how(draft, service,
		              arena_printf(&adviser->arena, "if the old one leads, hand over: %s",
		                           offers->how_to_hand_over));
	draft_add_how(draft, service, offers->how_to_retire);
}

void keep_advice_note(advice_notes *notes, struct advice_note note)
{
	VEC_EACH(known, notes)
		if (known->kind == note.kind && !strcmp(known->text, note.text))
			return;
	vec_push(notes, note);
}

void add_advice_note(advice_notes *notes, enum advice_note_kind kind, const char *text)
{
	if (text)
		keep_advice_note(notes, (struct advice_note){kind, .text = text});
}

void draft_append_change(struct advice_draft *draft, const struct model_change *change)
{
	ARRAY_EACH(edit, change->edits, change->nedits)
		vec_push(&draft->edits, *edit);
	ARRAY_EACH(setting, change->settings, change->nsettings)
		vec_push(&draft->settings, *setting);
}

struct model_change change_of_draft(const struct advice_draft *draft)
{
	return (struct model_change){draft->edits.at, draft->edits.len, draft->settings.at,
	                             draft->settings.len};
}

void draft_append(struct advice_draft *draft, const struct advice_draft *more)
{
	const struct model_change change = change_of_draft(more);

	draft_append_change(draft, &change);
	VEC_EACH(how, &more->hows)
		draft_add_how(draft, how->service, how->text);
	VEC_EACH(note, &more->notes)
		keep_advice_note(&draft->notes, *note);
}

bool draft_sets_key(const struct advice_draft *draft, uint32_t service, const char *key)
{
	VEC_EACH(setting, &draft->settings)
		if (setting->service == service && !strcmp(setting->key, key))
			return true;
	return false;
}

bool draft_changes_service(const struct model *m, const struct advice_draft *draft,
                           uint32_t service)
{
	VEC_EACH(edit, &draft->edits)
		if (model_service_of(m, edit->shard) == service)
			return true;
	VEC_EACH(setting, &draft->settings)
		if (setting->service == service)
			return true;
	return false;
}

bool draft_changes_system(const struct advice_draft *draft, uint32_t service)
{
	return draft_sets_key(draft, service, "system");
}

static bool replaces_shards(const struct model *m, const struct advice_draft *draft,
                            uint32_t service)
{
	const struct generate_rule *rule = offers_of(&m->services[service])->generate;

	return service_has_unwritten_shards(m, service) &&
	       draft_sets_key(draft, service, rule ? rule->key : "replicas");
}

void draft_drop_replaced_edits(const struct model *m, struct advice_draft *draft)
{
	VEC_KEEP(edit, &draft->edits, !replaces_shards(m, draft, model_service_of(m, edit->shard)));
}

bool draft_adds_backups(const struct model *m, const struct advice_draft *draft, uint32_t service)
{
	return service_only_adds_backups(&m->services[service]) &&
	       !draft_changes_system(draft, service);
}

void advice_draft_release(struct advice_draft *draft)
{
	free_all(draft->edits.at, draft->settings.at, draft->notes.at, draft->hows.at);
}

void advice_drafts_release(advice_drafts *drafts)
{
	VEC_EACH(draft, drafts)
		advice_draft_release(draft);
	vec_free(drafts);
}

bool draft_is_empty(const struct advice_draft *draft)
{
	return !draft->edits.len && !draft->settings.len;
}

bool drafts_have_same_settings(const struct advice_draft *a, const struct advice_draft *b)
{
	const struct model_change one = {.settings = a->settings.at, .nsettings = a->settings.len};
	const struct model_change other = {.settings = b->settings.at, .nsettings = b->settings.len};

	return model_change_equals(&one, &other);
}

bool draft_only_sets_requirements(const struct advice_draft *draft)
{
	const struct model_change change = change_of_draft(draft);

	return change_only_sets_requirements(&change);
}

bool change_keeps_replication(const struct model_change *change)
{
	bool places_backup = false;

	ARRAY_EACH(edit, change->edits, change->nedits) {
		if (edit->from == edit->to)
			return false;
		places_backup |= edit->role == ROLE_BACKUP;
	}
	return places_backup || !change->nsettings;
}

uint32_t service_of_draft(const struct model *m, const struct advice_draft *draft)
{
	return advice_service(&(struct advice){m, .change = change_of_draft(draft)});
}

bool draft_has_several_services(const struct model *m, const struct advice_draft *draft)
{
	const uint32_t first = service_of_draft(m, draft);

	VEC_EACH(edit, &draft->edits)
		if (model_service_of(m, edit->shard) != first)
			return true;
	VEC_EACH(setting, &draft->settings)
		if (setting->service != first)
			return true;
	return false;
}

/* ---- a draft that revises another one ---- */

/* Returns the edit of the replica that `later` edits again; or NULL. */
static struct replica_edit *find_revised_edit(const edit_list *edits,
                                              const struct replica_edit *later)
{
	VEC_EACH(edit, edits)
		if (edit->shard == later->shard && edit->to == later->from)
			return edit;
	return NULL;
}

static struct setting_edit *find_revised_setting(const setting_edits *settings,
                                                 const struct setting_edit *later)
{
	VEC_EACH(setting, settings)
		if (setting_is_replaced_by(setting, later))
			return setting;
	return NULL;
}

bool draft_is_revised_by(const struct advice_draft *draft, const struct advice_draft *later)
{
	VEC_EACH(edit, &later->edits)
		VEC_EACH(old, &draft->edits)
			if (old->shard == edit->shard && (old->to == edit->from || old->from == edit->to))
				return true;
	VEC_EACH(setting, &later->settings)
		if (find_revised_setting(&draft->settings, setting))
			return true;
	return false;
}

/* A replica that moves twice goes to its last destination at once. */
static void merge_edits(edit_list *edits, const edit_list *later)
{
	CLEANUP(vec_release) edit_list combined = {0};

	VEC_EACH(edit, later) {
		const struct replica_edit *old = find_revised_edit(edits, edit);

		if (!old || old->from == old->to || !edit_is_move(edit)) {
			vec_push(&combined, *edit);
			continue;
		}
		if (old->from != edit->to)
			vec_push(&combined, (struct replica_edit){old->shard, old->replica, old->from, edit->to,
			                                          old->role});
		VEC_KEEP(other, edits, other != old);
	}
	VEC_EACH(edit, &combined)
		vec_push(edits, *edit);
}

void draft_merge(struct advice_draft *draft, const struct advice_draft *later)
{
	const size_t nsettings = draft->settings.len;
	size_t nreplaced = 0;

	merge_edits(&draft->edits, &later->edits);
	VEC_EACH(setting, &later->settings) {
		struct setting_edit *old = find_revised_setting(&draft->settings, setting);

		if (old)
			memcpy(old->value, setting->value, sizeof(old->value));
		else
			vec_push(&draft->settings, *setting);
		nreplaced += old != NULL;
	}
	if (nreplaced && nreplaced == nsettings) {
		/*
		 * these were about the old values, but the way to a third system leads through the second
		 */
		vec_clear(&draft->notes);
		VEC_KEEP(how, &draft->hows, draft_changes_system(draft, how->service));
	}
	VEC_EACH(how, &later->hows)
		draft_add_how(draft, how->service, how->text);
	VEC_EACH(note, &later->notes)
		keep_advice_note(&draft->notes, *note);
}

/* ---- what a product offers ---- */

domain_id place_of_first_voter(const struct model *m, uint32_t shard)
{
	const uint8_t *roles = shard_roles(m, shard);
	const uint8_t *voter = memchr(roles, ROLE_VOTER, shard_size(m, shard));

	return shard_places(m, shard)[voter ? voter - roles : 0];
}

/* Returns whether a replica belongs to a second cluster, which can't vote in the first. */
static bool is_remote_replica(const struct model *m, uint32_t shard, domain_id place)
{
	const uint8_t level = m->services[model_service_of(m, shard)].default_roles.outside;

	return level && domain_at_level(m, place, level) !=
	                    domain_at_level(m, place_of_first_voter(m, shard), level);
}

static bool is_beside_primary(const struct model *m, const struct replica_edit *edit,
                              unsigned level)
{
	return domain_at_level(m, edit->to, level) ==
	       domain_at_level(m, place_of_first_voter(m, edit->shard), level);
}

/*
 * Returns more for a better new voter. Above all, it survives the primary's domain at `level`.
 * Next, it is in the same region, and last, it is a standby rather than a learner.
 */
static unsigned fitness_as_voter(const struct model *m, const struct replica_edit *edit,
                                 uint8_t level)
{
	const bool survives = level == LEVEL_SHARED || !is_beside_primary(m, edit, level);
	const bool is_near = is_beside_primary(m, edit, level_of_regions(m));
	const bool is_standby = shard_roles(m, edit->shard)[edit->replica] == ROLE_STANDBY;

	return 4u * survives + 2u * is_near + is_standby;
}

static void draft_voters(const struct model *m, uint32_t shard, enum new_voters voters,
                         uint8_t level, edit_list *ret)
{
	const size_t first = ret->len;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const uint8_t role = shard_roles(m, shard)[i];
		const domain_id place = shard_places(m, shard)[i];
		const struct replica_edit vote = {shard, i, place, place, ROLE_VOTER};

		if (is_remote_replica(m, shard, place))
			continue;
		if (voters == VOTERS_ARBITERS ? role != ROLE_ARBITER :
		                                role != ROLE_STANDBY && role != ROLE_LEARNER)
			continue;
		if (voters != VOTERS_ONE_MORE || ret->len == first)
			vec_push(ret, vote);
		else if (fitness_as_voter(m, &vote, level) > fitness_as_voter(m, &ret->at[first], level))
			ret->at[first] = vote;
	}
}

bool draft_offered_change(const struct model *m, uint32_t service,
                          const struct offered_change *change, uint8_t level,
                          struct advice_draft *ret)
{
	const struct service *sv = &m->services[service];

	ARRAY_EACH(setting, change->settings, change->nsettings) {
		struct setting_edit edit;

		if (!setting_edit_of(service, setting->key, setting->value, setting->replaces, &edit))
			return false;
		vec_push(&ret->settings, edit);
	}
	for (uint32_t i = 0; change->voters && i < sv->nshards; i++)
		draft_voters(m, sv->first_shard + i, change->voters, level, &ret->edits);
	if (change->voters == VOTERS_ARBITERS && !ret->edits.len)
		return false;
	draft_add_how(ret, service, change->how);
	add_advice_note(&ret->notes, NOTE_COST, change->cost);
	return ret->settings.len || ret->edits.len;
}

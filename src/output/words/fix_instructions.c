/* fix_instructions - selects the product's instructions for a step, and adds precautions */
#include "output/words/fix_instructions.h"

#include "base/text.h"
#include "model/shard.h"
#include "output/words/name_words.h"
#include "output/words/phrases.h"

struct instruction_writer {
	struct arena *arena;
	const struct model *m;
	const struct fix_step *step;
	const struct service *sv;
	fix_instructions all;
};

/* Does nothing for NULL. */
static void instruct(struct instruction_writer *w, enum instruction_kind kind, const char *text)
{
	if (text)
		vec_push(&w->all, (struct fix_instruction){kind, text});
}

#define CAUTION(w, ...) \
	instruct((w), INSTRUCTION_PRECAUTION, TEXT((w)->arena, sb_add_phrase, (w)->m, __VA_ARGS__))

/* ---- clients ---- */

static const struct need *find_need_for(const struct service *sv, uint32_t needed)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == needed)
			return need;
	return NULL;
}

/* Returns whether clients connect to the members, and not to a provider or a pool of machines. */
static bool has_addresses_of_members(const struct instruction_writer *w)
{
	return !w->step->offers->is_operated && !w->sv->regional && w->sv->nshards == 1;
}

static void tell_clients(struct instruction_writer *w, const char *when)
{
	enum { CLIENTS_NAMED = 4 };
	CLEANUP(vec_release) VEC(uint32_t) clients = {0};
	CLEANUP(sb_release) struct strbuf names = {0};

	if (!has_addresses_of_members(w))
		return;
	for (uint32_t v = 0; v < model_count_own_services(w->m); v++) {
		const struct need *need = find_need_for(&w->m->services[v], w->step->service);
		const char *own_way = offers_of(&w->m->services[v])->how_to_reconnect;

		if (need && (!own_way || !semantics_need_majority(&w->sv->sem)))
			vec_push(&clients, v);
		else if (need && strcmp(own_way, "never") != 0)
			CAUTION(w, "%sgive {service %u} the new address: %s", when, v, own_way);
	}
	if (clients.len) {
		sb_add(&names, " such as ");
		sb_add_list_of(&names, w->m, clients.at, (uint32_t)clients.len, CLIENTS_NAMED,
		               sb_add_name_of_service);
	}
	CAUTION(w, "%sgive clients%s the new address, with a rolling restart if they need one", when,
	        sb_text(&names));
}

/* ---- members ---- */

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

static bool has_member_failed(const struct fix_step *step, const struct replica_edit *edit)
{
	return step->part.is_down && step->part.is_down[edit->from];
}

/* Roles drift, so any member may lead by now. A quorum without a command elects another leader. */
static void hand_over_lead(struct instruction_writer *w, const struct replica_edit *edit,
                           const char *when)
{
	const struct offers *offers = w->step->offers;
	const struct semantics *sem = &w->sv->sem;

	if (has_member_failed(w->step, edit) || offers->is_operated || w->sv->regional)
		return;
	if (offers->how_to_hand_over)
		CAUTION(w, "%sif the old one leads, hand over: %s", when, offers->how_to_hand_over);
	else if (sem->has_leader && !semantics_need_majority(sem) && w->sv->nshards == 1)
		CAUTION(w, "%sif the old one leads, hand over to a member that has caught up", when);
}

static void update_member_key(struct instruction_writer *w, const char *how)
{
	const char *key = w->step->offers->member_key;

	if (key && (!how || !strstr(how, key)))
		CAUTION(w, "update '%s' on each server", key);
}

/* For a product without instructions of its own. */
static void start_new_member(struct instruction_writer *w)
{
	CAUTION(w, "start the new one, and wait until it %s",
	        w->sv->sem.min_fragments ? "has caught up" : "is ready");
}

static void instruct_to_add(struct instruction_writer *w, const char *how)
{
	if (w->step->is_second_member)
		instruct(w, INSTRUCTION_DOWNTIME, w->step->offers->how_to_grow);
	instruct(w, INSTRUCTION_PRODUCT, how);
	update_member_key(w, how);
	tell_clients(w, "");
}

/* An instruction that has no separate end comes after what must happen in the middle of it. */
static void instruct_to_move(struct instruction_writer *w, const struct replica_edit *edit,
                             const char *join, const char *retire)
{
	static const char meanwhile[] = "before the old one is retired, ";

	if (retire) {
		instruct_to_add(w, join);
		hand_over_lead(w, edit, "");
		instruct(w, INSTRUCTION_RETIRE, retire);
		return;
	}
	tell_clients(w, meanwhile);
	hand_over_lead(w, edit, meanwhile);
	instruct(w, INSTRUCTION_PRODUCT, join);
	update_member_key(w, join);
}

/* Returns whether one of several shards leaves a running machine, which the others may need. */
static bool moves_single_shard(const struct instruction_writer *w, const struct replica_edit *edit)
{
	return w->sv->nshards > 1 && !has_member_failed(w->step, edit);
}

static void choose_way_to_move(struct instruction_writer *w, const struct replica_edit *edit,
                               bool is_usual)
{
	const struct offers *offers = w->step->offers;

	if (!w->step->is_converted && service_only_adds_backups(w->sv)) {
		instruct(w, INSTRUCTION_DOWNTIME,
		         "it is a single server, so it stops while its data moves");
		tell_clients(w, "");
	} else if (is_usual && offers->how_to_replace && has_member_failed(w->step, edit)) {
		instruct_to_add(w, offers->how_to_replace);
	} else if (is_usual && offers->how_to_move_shard && moves_single_shard(w, edit)) {
		instruct(w, INSTRUCTION_PRODUCT, offers->how_to_move_shard);
	} else if (is_usual && offers->how_to_move) {
		instruct_to_move(w, edit, offers->how_to_move, offers->how_to_retire);
	} else {
		start_new_member(w);
		instruct_to_add(w, NULL);
		hand_over_lead(w, edit, "");
		CAUTION(w, "then retire the old one");
	}
}

/* A product with its own way to replace a member admits no new one while another is down. */
static void wait_for_failed_members(struct instruction_writer *w, const struct replica_edit *edit)
{
	const bool *is_down = w->step->part.is_down;

	if (!is_down || !w->step->offers->how_to_replace || edit->to == NO_DOMAIN)
		return;
	ARRAY_EACH(place, shard_places(w->m, edit->shard), shard_size(w->m, edit->shard))
		if (is_down[*place] && *place != edit->from)
			CAUTION(w, "first, the failed member on {place %u} must be back or removed", *place);
}

static void disclose_host_guess(struct instruction_writer *w, const struct replica_edit *edit)
{
	const uint8_t *guesses = w->step->part.host_guesses;

	if (!guesses || edit->to == NO_DOMAIN || guesses[edit->to] == HOST_IS_KNOWN)
		return;
	if (advice_needs_new_machine(&w->step->part))
		instruct(
			w, INSTRUCTION_PRECAUTION,
			"by their names, the hosts there have other jobs; to use one, list it in 'may_use'");
	else
		CAUTION(w, "check that {place %u} is free: the file lists nothing on it", edit->to);
}

static void instruct_for_member(struct instruction_writer *w, const struct replica_edit *edit)
{
	const struct offers *offers = w->step->offers;
	const bool is_usual = w->step->is_converted || is_usual_role(w->sv, edit->role);

	disclose_host_guess(w, edit);
	if (is_usual)
		wait_for_failed_members(w, edit);
	if (edit->role == ROLE_BACKUP || (edit->role == ROLES && !is_usual)) {
		if (edit_is_move(edit))
			CAUTION(w, "keep the old backup until the new one is complete");
	} else if (edit->role == ROLE_WITNESS || edit->role == ROLE_ARBITER) {
		if (edit->to != NO_DOMAIN)
			instruct(w, INSTRUCTION_PRODUCT,
			         edit_is_move(edit) ? offers->how_to_move_tiebreaker :
			                              offers->how_to_add_tiebreaker);
	} else if (edit->from == NO_DOMAIN) {
		const char *how = is_usual ? offers->how_to_add : NULL;

		if (!how && has_addresses_of_members(w))
			start_new_member(w);
		instruct_to_add(w, how);
	} else if (edit->to == NO_DOMAIN) {
		hand_over_lead(w, edit, "");
		instruct(w, INSTRUCTION_PRODUCT, is_usual ? offers->how_to_remove : NULL);
		if (!offers->how_to_remove && edit->role == ROLE_VOTER &&
		    semantics_need_majority(&w->sv->sem))
			CAUTION(
				w,
				"remove it from the cluster's members; if you only stop it, its vote still counts");
	} else {
		choose_way_to_move(w, edit, is_usual);
	}
}

/* ---- any step ---- */

static void instruct_to_convert(struct instruction_writer *w)
{
	const char *const *line = w->step->offers->how_to_adopt;

	if (!line && w->sv->sem.min_fragments)
		instruct(w, INSTRUCTION_DOWNTIME,
		         "writes can fail from this step until the last one, so plan a maintenance window");
	if (line && w->all.len)
		w->all.at->text = arena_printf(w->arena, "%s, as follows", w->all.at->text);
	for (; line && *line; line++)
		instruct(w, INSTRUCTION_PRODUCT, *line);
}

static void explain_backup_interval(struct instruction_writer *w)
{
	const struct model_change *change = &w->step->part.change;

	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (setting->kind == SETTING_VALUE && !strcmp(setting->key, "every"))
			CAUTION(w, "run its backup every {text %s}", setting->value);
}

static const char *how_to_swap(const struct instruction_writer *w)
{
	if (w->sv->sem.failover == FAILOVER_SHARD)
		return w->step->offers->how_to_move;
	if (service_has_process_per_replica(w->m, w->step->service))
		return "this is the same failover as for its masters";
	return "fail over to the replica, which copies no data";
}

fix_instructions fix_instructions_of(struct arena *arena, const struct fix_step *step)
{
	const struct advice *part = &step->part;
	struct instruction_writer w = {arena, part->model, step,
	                               .sv = &part->model->services[step->service]};

	if (step->kind == FIX_MEMBER && part->change.nedits == 1)
		instruct_for_member(&w, part->change.edits);
	else if (edits_begin_with_swap(part->change.edits, part->change.nedits))
		instruct(&w, INSTRUCTION_PRODUCT, how_to_swap(&w));
	ARRAY_EACH(how, part->hows, part->nhows)
		instruct(&w, INSTRUCTION_PRODUCT, how->text);
	if (!part->nhows)
		explain_backup_interval(&w);
	if (step->kind == FIX_CONVERSION)
		instruct_to_convert(&w);
	return w.all;
}

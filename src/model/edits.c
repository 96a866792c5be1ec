/* edits - the log of edits, and the members that they lead to */
#include "model/edits.h"

#include "base/bisect.h"
#include "base/table.h"
#include "base/text.h"
#include "model/model_p.h"
#include "model/names.h"
#include "model/topology.h"

bool setting_is_replaced_by(const struct setting_edit *setting, const struct setting_edit *later)
{
	return setting->kind == SETTING_VALUE && later->kind == SETTING_VALUE &&
	       setting->service == later->service && !strcmp(setting->key, later->key);
}

uint32_t model_change_count_new_services(const struct model_change *change)
{
	uint32_t n = 0;

	ARRAY_EACH(setting, change->settings, change->nsettings)
		n += setting->kind == SETTING_NEW_SERVICE;
	return n;
}

bool setting_edit_of(uint32_t service, const char *key, const char *value, const char *replaces,
                     struct setting_edit *ret)
{
	if (!replaces)
		replaces = "";
	if (MAX(strlen(key), strlen(replaces)) >= MAX_SETTING_KEY || strlen(value) >= MAX_SETTING_VALUE)
		return false;
	*ret = (struct setting_edit){.service = service};
	memcpy(ret->key, key, strlen(key) + 1);
	memcpy(ret->value, value, strlen(value) + 1);
	memcpy(ret->replaces, replaces, strlen(replaces) + 1);
	return true;
}

/* Returns the role that the file implies for a replica that follows these members. */
static uint8_t implied_role(const struct model *m, uint32_t shard, const member_list *members,
                            domain_id to)
{
	const struct default_roles *usual = &m->services[model_service_of(m, shard)].default_roles;
	size_t leader = 0;

	while (leader + 1 < members->len && members->at[leader].role != ROLE_VOTER)
		leader++;
	if (domain_at_level(m, to, usual->outside) !=
	    domain_at_level(m, members->at[leader].place, usual->outside))
		return usual->remote;
	return usual_role(usual, members);
}

struct replica_edit edit_that_adds(const struct model *m, uint32_t shard, domain_id to)
{
	CLEANUP(vec_release) member_list members = {0};

	members_of_shard(m, shard, &members);
	return (struct replica_edit){shard, ANY_REPLICA, NO_DOMAIN, to,
	                             implied_role(m, shard, &members, to)};
}

void edits_imply_roles(const struct model *m, changed_shards *changed)
{
	VEC_EACH(shard, changed)
		VEC_EACH(member, &shard->members) {
			member_list before = shard->members;

			before.len = (size_t)(member - before.at);
			if (member->role == ROLES)
				member->role = implied_role(m, shard->shard, &before, member->place);
		}
}

/* ---- the log ---- */

static size_t settings_start(const struct edit_log *log, size_t group)
{
	return group ? log->groups.at[group - 1].settings_end : 0;
}

struct model_change edit_log_change(const struct edit_log *log, size_t first, size_t end)
{
	struct model_change change = {
		.nedits = edit_group_start(log, end) - edit_group_start(log, first),
		.nsettings = settings_start(log, end) - settings_start(log, first),
	};

	if (change.nedits)
		change.edits = &log->all.at[edit_group_start(log, first)];
	if (change.nsettings)
		change.settings = &log->settings.at[settings_start(log, first)];
	return change;
}

void edit_log_forget_undone(struct edit_log *log)
{
	log->all.len = edit_group_start(log, log->made);
	log->settings.len = settings_start(log, log->made);
	log->groups.len = log->made;
}

void edit_log_add_change(struct edit_log *log, const struct model_change *change, size_t steps)
{
	edit_log_forget_undone(log);
	log->made++;
	ARRAY_EACH(edit, change->edits, change->nedits)
		vec_push(&log->all, *edit);
	ARRAY_EACH(setting, change->settings, change->nsettings)
		vec_push(&log->settings, *setting);
	vec_push(&log->groups, (struct edit_group){log->all.len, steps, log->settings.len, false});
}

void edit_log_add(struct edit_log *log, const struct replica_edit *edits, size_t n, size_t steps)
{
	edit_log_add_change(log, &(struct model_change){.edits = edits, .nedits = n}, steps);
}

struct edit_log edit_log_copy(const struct edit_log *log)
{
	struct edit_log copy = {.made = log->made};

	VEC_EACH(edit, &log->all)
		vec_push(&copy.all, *edit);
	VEC_EACH(setting, &log->settings)
		vec_push(&copy.settings, *setting);
	VEC_EACH(group, &log->groups)
		vec_push(&copy.groups, *group);
	return copy;
}

void edit_log_release(struct edit_log *log)
{
	free_all(log->all.at, log->settings.at, log->groups.at);
	*log = (struct edit_log){0};
}

static bool have_same_settings(const struct model_change *a, const struct model_change *b)
{
	if (a->nsettings != b->nsettings)
		return false;
	return !a->nsettings || !memcmp(a->settings, b->settings, a->nsettings * sizeof(*a->settings));
}

bool model_change_equals(const struct model_change *a, const struct model_change *b)
{
	if (a->nedits != b->nedits || !have_same_settings(a, b))
		return false;
	for (size_t i = 0; i < a->nedits; i++) {
		const struct replica_edit *x = &a->edits[i], *y = &b->edits[i];

		if (x->shard != y->shard || x->from != y->from || x->to != y->to || x->role != y->role)
			return false;
	}
	return true;
}

static uint64_t hash_edit(const struct replica_edit *edit)
{
	return hash_mix(hash_pair(edit->shard, edit->role)) ^ hash_pair(edit->from, edit->to);
}

static uint64_t hash_setting(const struct setting_edit *setting)
{
	return hash_text(hash_text(setting->service, setting->key), setting->value);
}

struct model_change model_change_without(struct arena *arena, const struct model_change *change,
                                         const struct model_change *others, size_t n)
{
	CLEANUP(table_release) struct table known = {0};
	CLEANUP(vec_release) VEC(struct replica_edit) edits = {0};
	CLEANUP(vec_release) VEC(struct setting_edit) settings = {0};

	ARRAY_EACH(other, others, n) {
		ARRAY_EACH(edit, other->edits, other->nedits)
			table_find_or_add(&known, hash_edit(edit), 0);
		ARRAY_EACH(setting, other->settings, other->nsettings)
			table_find_or_add(&known, hash_setting(setting), 0);
	}
	ARRAY_EACH(edit, change->edits, change->nedits)
		if (table_first(&known, hash_edit(edit)) == TABLE_END)
			vec_push(&edits, *edit);
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (table_first(&known, hash_setting(setting)) == TABLE_END)
			vec_push(&settings, *setting);
	return (struct model_change){ARENA_COPY(arena, &edits), edits.len, ARENA_COPY(arena, &settings),
	                             settings.len};
}

bool model_change_is_among(const struct model_change *change, const struct model_change *others,
                           size_t n)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct model_change rest = model_change_without(&arena, change, others, n);

	return !rest.nedits && !rest.nsettings;
}

static bool is_same_group(const struct edit_log *a, const struct edit_log *b, size_t group)
{
	const struct model_change one = edit_log_change(a, group, group + 1);
	const struct model_change other = edit_log_change(b, group, group + 1);

	return model_change_equals(&one, &other);
}

size_t edit_log_common_groups(const struct edit_log *a, const struct edit_log *b)
{
	size_t n = 0;

	while (n < a->made && n < b->made && is_same_group(a, b, n))
		n++;
	return n;
}

/* ---- applying edits ---- */

static bool is_edited_member(const struct listed_member *member, const struct replica_edit *edit)
{
	return member->place == edit->from && (edit->role == ROLES || member->role == edit->role);
}

/* Returns NULL if there is none. Of equal members, it takes the last: the first may lead. */
static struct listed_member *find_edited_member(member_list *members,
                                                const struct replica_edit *edit)
{
	if (edit->replica < members->len && is_edited_member(&members->at[edit->replica], edit))
		return &members->at[edit->replica];
	for (size_t i = members->len; i--;)
		if (is_edited_member(&members->at[i], edit))
			return &members->at[i];
	for (size_t i = members->len; i--;) /* an earlier edit may have changed its role */
		if (members->at[i].place == edit->from)
			return &members->at[i];
	return NULL;
}

/* Gives the members the roles that follow from their order, and from the region of the first. */
static void imply_roles(const struct model *m, const struct default_roles *usual,
                        member_list *members)
{
	const domain_id home = domain_at_level(m, members->at->place, usual->outside);
	CLEANUP(vec_release) member_list at_home = {0};

	VEC_EACH(member, members) {
		if (member->role == ROLE_BACKUP)
			continue;
		if (domain_at_level(m, member->place, usual->outside) != home) {
			member->role = usual->remote;
			continue;
		}
		member->role = usual_role(usual, &at_home);
		vec_push(&at_home, *member);
	}
}

static void move_member(const struct model *m, const struct replica_edit *edit,
                        member_list *members, struct listed_member *member)
{
	const struct default_roles *usual =
		&m->services[model_service_of(m, edit->shard)].default_roles;

	member->place = member->home = edit->to;
	if (domain_at_level(m, edit->from, usual->outside) !=
	    domain_at_level(m, edit->to, usual->outside))
		imply_roles(m, usual, members);
}

static bool apply_edit(const struct model *m, const struct replica_edit *edit, member_list *members,
                       struct strbuf *why)
{
	const char *name = str_text(m->strings, m->shards[edit->shard].name);

	if (edit->from == NO_DOMAIN && members->len == MAX_REPLICAS) {
		sb_addf(why, "%s can't have more than %u replicas", name, MAX_REPLICAS);
		return false;
	}
	if (edit->from == NO_DOMAIN) {
		vec_push(members, (struct listed_member){edit->to, edit->role, NEW_MEMBER, edit->to});
		return true;
	}
	struct listed_member *member = find_edited_member(members, edit);

	if (!member) {
		sb_addf(why, "%s has no such replica on %s", name, place_name(m, edit->from));
		return false;
	}
	if (edit_is_move(edit)) {
		move_member(m, edit, members, member);
		return true;
	}
	if (edit->to == NO_DOMAIN)
		VEC_KEEP(other, members, other != member);
	else
		member->role = edit->role;
	if (has_possible_leader(shard_semantics(m, edit->shard), members))
		return true;
	sb_addf(why, "%s needs the replica on %s, because no other can accept writes", name,
	        place_name(m, edit->from));
	return false;
}

static bool are_same_members(const member_list *a, const member_list *b)
{
	bool same = a->len == b->len;

	for (size_t i = 0; same && i < a->len; i++)
		same = a->at[i].place == b->at[i].place && a->at[i].role == b->at[i].role;
	return same;
}

static void drop_unchanged_shards(const struct model *m, changed_shards *changed)
{
	CLEANUP(vec_release) member_list before = {0};

	VEC_EACH(shard, changed) {
		members_of_shard(m, shard->shard, &before);
		if (are_same_members(&before, &shard->members))
			vec_free(&shard->members);
	}
	VEC_KEEP(shard, changed, shard->members.len);
}

/* Returns the members of a shard in `changed`, and adds the shard if `index` doesn't have it. */
static member_list *members_to_change(const struct model *m, uint32_t shard, struct table *index,
                                      changed_shards *changed)
{
	uint32_t i = table_find_or_add(index, shard, (uint32_t)changed->len);

	if (i == changed->len) {
		vec_push(changed, (struct new_members){.shard = shard});
		members_of_shard(m, shard, &changed->at[i].members);
	}
	return &changed->at[i].members;
}

bool members_after_change(const struct model *m, const struct model_change *change,
                          changed_shards *ret, struct strbuf *why)
{
	CLEANUP(table_release) struct table index = {0};

	ARRAY_EACH(edit, change->edits, change->nedits)
		if (!apply_edit(m, edit, members_to_change(m, edit->shard, &index, ret), why))
			return false;
	drop_unchanged_shards(m, ret);
	vec_sort(ret, bisect_compare);
	return true;
}

bool edit_members(const struct model *m, const struct edit_log *log, changed_shards *ret,
                  struct strbuf *why)
{
	const struct model_change change = edit_log_change(log, 0, log->made);

	if (!members_after_change(m, &change, ret, why))
		return false;
	edits_imply_roles(m, ret);
	return true;
}

void members_after_moves(const struct model *m, const struct replica_move *moves, size_t n,
                         changed_shards *ret)
{
	CLEANUP(table_release) struct table index = {0};

	ARRAY_EACH(move, moves, n) {
		member_list *members = members_to_change(m, move->shard, &index, ret);

		members->at[move->replica].place = members->at[move->replica].home = move->to;
	}
	vec_sort(ret, bisect_compare);
}

void changed_shards_release(changed_shards *changed)
{
	VEC_EACH(shard, changed)
		vec_free(&shard->members);
	vec_free(changed);
}

bool edits_have_same_result(const struct model *m, const struct edit_log *a,
                            const struct edit_log *b)
{
	CLEANUP(changed_shards_release) changed_shards one = {0}, other = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	const struct model_change first = edit_log_change(a, 0, a->made);
	const struct model_change second = edit_log_change(b, 0, b->made);
	bool same = have_same_settings(&first, &second) && edit_members(m, a, &one, &why) &&
	            edit_members(m, b, &other, &why) && one.len == other.len;

	for (size_t i = 0; same && i < one.len; i++)
		same = one.at[i].shard == other.at[i].shard &&
		       are_same_members(&one.at[i].members, &other.at[i].members);
	return same;
}

bool change_sets_system(const struct model_change *change, uint32_t service)
{
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (setting->service == service && text_is_any_of(setting->key, "system", "like"))
			return true;
	return false;
}

bool change_only_sets_requirements(const struct model_change *change)
{
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (!text_is_any_of(setting->key, "survive", "may_lose", "rpo", "rto", "needs"))
			return false;
	return !change->nedits;
}

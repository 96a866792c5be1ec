/*
 * edits - changes of the placement itself: replicas that a person has moved, added or removed
 *
 * The actions `add` and `remove` happen to a running system, which can refuse them. An edit changes
 * what the file says, before anything has failed.
 */
#ifndef MODEL_EDITS_H
#define MODEL_EDITS_H

#include "base/strbuf.h"
#include "model/members.h"
#include "model/moves.h"

#define ANY_REPLICA UINT32_MAX

/* Moves, adds or removes one replica, or changes its role. */
struct replica_edit {
	uint32_t shard;
	/*
	 * The replica's index in the shard at the time of the edit, or ANY_REPLICA. It only tells equal
	 * replicas apart.
	 */
	uint32_t replica;
	domain_id from; /* NO_DOMAIN: the replica is new */
	domain_id to;   /* NO_DOMAIN: it is removed. Equal to `from`: only its role changes */
	uint8_t role;   /* enum role, or ROLES if unknown; a new replica then gets the default role */
};
typedef VEC(struct replica_edit) edit_list;

enum { MAX_SETTING_KEY = 64, MAX_SETTING_VALUE = 1020 };

enum setting_kind {
	SETTING_VALUE,
	SETTING_REMOVAL, /* `value` is empty, or the domain of the replica that has the key */
	/* one that `service` needs: `key` is its name. It comes after all others */
	SETTING_NEW_SERVICE,
};

/* A key of a service, such as `system`, and its new value in YAML. It can be copied by value. */
struct setting_edit {
	uint32_t service;
	enum setting_kind kind;
	char key[MAX_SETTING_KEY], value[MAX_SETTING_VALUE];
	char replaces[MAX_SETTING_KEY]; /* another name of the key that the file uses, or "" */
};
typedef VEC(struct setting_edit) setting_edits;

/* Edits that are made together. The arrays are borrowed, and apply in their order. */
struct model_change {
	const struct replica_edit *edits;
	size_t nedits;
	const struct setting_edit *settings;
	size_t nsettings;
};

static inline bool edit_is_move(const struct replica_edit *edit)
{
	return edit->from != NO_DOMAIN && edit->to != NO_DOMAIN && edit->from != edit->to;
}

/*
 * Returns whether the first two of `n` edits let a follower and a leader change places.
 * The follower moves first, so that the edits also apply in turn without their indexes.
 */
static inline bool edits_begin_with_swap(const struct replica_edit *edits, size_t n)
{
	if (n < 2 || !edit_is_move(edits) || edits[1].shard != edits->shard)
		return false;
	const bool leads = !edits[1].replica ||
	                   (edits[1].role == ROLE_VOTER && edits->role == ROLE_STANDBY);

	return leads && edits[1].from == edits->to && edits[1].to == edits->from;
}

/* Returns whether the first two of `n` edits give a tiebreaker the data, and move it. */
static inline bool edits_begin_with_replacement(const struct replica_edit *edits, size_t n)
{
	return n > 1 && edits->from == edits->to && edits->role == ROLE_VOTER &&
	       edit_is_move(&edits[1]) && edits[1].shard == edits->shard &&
	       edits[1].from == edits->to &&
	       (edits[1].role == ROLE_ARBITER || edits[1].role == ROLE_WITNESS);
}

/* Returns whether both have the same settings and edits in the same order. Ignores `replica`. */
bool model_change_equals(const struct model_change *a, const struct model_change *b);
/* Returns whether each setting and edit of `change` is in one of `n` others. Ignores `replica`. */
bool model_change_is_among(const struct model_change *change, const struct model_change *others,
                           size_t n);
/* Returns the settings and edits of `change` that none of `n` others has, in the arena. */
struct model_change model_change_without(struct arena *arena, const struct model_change *change,
                                         const struct model_change *others, size_t n);
bool change_sets_system(const struct model_change *change, uint32_t service);
/* Returns whether the real system stays as it is. */
bool change_only_sets_requirements(const struct model_change *change);
/* Fills `ret`. Returns false if a text is too long for it. `replaces` can be NULL. */
bool setting_edit_of(uint32_t service, const char *key, const char *value, const char *replaces,
                     struct setting_edit *ret);
/* Returns whether both give a value to the same key. */
bool setting_is_replaced_by(const struct setting_edit *setting, const struct setting_edit *later);
uint32_t model_change_count_new_services(const struct model_change *change);
/* Returns the edit that gives a shard one more replica, with the role that the file implies. */
struct replica_edit edit_that_adds(const struct model *m, uint32_t shard, domain_id to);

/* ---- the edits of a session ---- */

/* Edits that are made, undone and redone together. */
struct edit_group {
	size_t end;   /* one past its last edit in edit_log.all; the next group begins there */
	size_t steps; /* number of simulated steps that were taken before it */
	size_t settings_end; /* the same in edit_log.settings */
	bool is_fix;         /* advice has proposed it, so a file gets it as a plan */
};

/* The edits of a session, with undo and redo. A zeroed log is empty. */
struct edit_log {
	edit_list all;
	setting_edits settings;
	VEC(struct edit_group) groups;
	size_t made; /* number of groups in force; later ones were undone, and can be redone */
};

/* Adds a group after the groups in force, and forgets undone ones. `steps`: see edit_group. */
void edit_log_add(struct edit_log *log, const struct replica_edit *edits, size_t n, size_t steps);
void edit_log_add_change(struct edit_log *log, const struct model_change *change, size_t steps);
/* Returns the groups from `first` to `end` - 1 as one change, which borrows from the log. */
struct model_change edit_log_change(const struct edit_log *log, size_t first, size_t end);
void edit_log_forget_undone(struct edit_log *log);
/* Returns a deep copy, with the undone groups. The caller releases it. */
struct edit_log edit_log_copy(const struct edit_log *log);
void edit_log_release(struct edit_log *log);

/*
 * Returns the index of a group's first edit. For log->made, that is the number of edits in force.
 */
static inline size_t edit_group_start(const struct edit_log *log, size_t group)
{
	return group ? log->groups.at[group - 1].end : 0;
}
/* Returns the length of the common prefix of two logs, in groups that are in force. */
size_t edit_log_common_groups(const struct edit_log *a, const struct edit_log *b);

/* ---- their result ---- */

/* The members of the shards that differ from the model, sorted by shard. */
typedef VEC(struct new_members) changed_shards;
void changed_shards_release(changed_shards *changed);

/*
 * Applies the edits in force to the members of `m`. If one doesn't fit, returns false and adds the
 * reason, which isn't sanitized. The caller releases `ret` in any case.
 */
bool edit_members(const struct model *m, const struct edit_log *log, changed_shards *ret,
                  struct strbuf *why);
/* The same for a change. New members can have the role ROLES until edits_imply_roles(). */
bool members_after_change(const struct model *m, const struct model_change *change,
                          changed_shards *ret, struct strbuf *why);
/* Gives each member with the role ROLES the role that the file implies for it. */
void edits_imply_roles(const struct model *m, changed_shards *changed);
/*
 * Fills `ret`, which must be empty, with the members of the moved shards. The last move of a
 * replica counts, and `from` isn't checked. The caller releases `ret`.
 */
void members_after_moves(const struct model *m, const struct replica_move *moves, size_t n,
                         changed_shards *ret);
/*
 * Returns whether the groups in force of both logs have the same settings, and lead to the same
 * members. Returns false if an edit doesn't fit `m`.
 */
bool edits_have_same_result(const struct model *m, const struct edit_log *a,
                            const struct edit_log *b);

/* ---- edit_text.c: by name, for saved sessions and for another version of the file ---- */

/* Adds a group as a step: "add db c2 voter and remove db a4" for a move. */
void sb_add_edit_group(struct strbuf *sb, const struct model *m, const struct edit_log *log,
                       size_t group);
/* Adds all groups in force, with "then" between them. */
void sb_add_edit_actions(struct strbuf *sb, const struct model *m, const struct edit_log *log);
/*
 * Adds the groups of a text from sb_add_edit_actions() to a log, each with `steps` as in struct
 * edit_group. If one doesn't fit `m`, returns false and adds the reason. Earlier groups stay.
 */
bool edit_log_parse(struct edit_log *log, const struct model *m, const char *text, size_t steps,
                    struct strbuf *why);

#endif

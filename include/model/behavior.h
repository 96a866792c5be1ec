/* behavior - the table of the keys that describe how a system behaves: see behavior_keys.inc */
#ifndef MODEL_BEHAVIOR_H
#define MODEL_BEHAVIOR_H

#include <stdbool.h>

#include "model/ids.h"

/* What a key accepts, and the type of its member in struct semantics. */
enum behavior_type {
	BEHAVIOR_QUORUM,    /* struct expr */
	BEHAVIOR_ACK,       /* struct quorums: a quorum, "insync" or "leader" */
	BEHAVIOR_WORD,      /* an enum or a bool: one of `choices` */
	BEHAVIOR_NUMBER,    /* uint32_t, from `least` to `most` */
	BEHAVIOR_DURATION,  /* a duration, or one of `choices` */
	BEHAVIOR_LEVEL,     /* uint8_t: a level of the topology */
	BEHAVIOR_COPY_RULE, /* one of `choices`, or three digits */
	BEHAVIOR_COMMAND,   /* const char * */
};

struct behavior_choice {
	const char *word;
	int64_t value; /* of the member */
	const char *help;
};

#define MAX_BEHAVIOR_CHOICES 8

/* Ways in which more failures can leave a shard better off: see engine/shortcuts.h. */
enum recovery_way {
	RECOVERY_PROMOTION = 1 << 0,  /* a standby takes over when writes would stop */
	RECOVERY_ELECTION = 1 << 1,   /* a lagging replica becomes the leader */
	RECOVERY_FALLBACK = 1 << 2,   /* weaker quorums apply */
	RECOVERY_NEW_VOTER = 1 << 3,  /* a quorum gives the seat of a failed voter to a standby */
	RECOVERY_MEMBERSHIP = 1 << 4, /* failed members no longer count in later steps */
	RECOVERY_STANDBY = 1 << 5,    /* a standby can take over, if only with an operator */
};
typedef uint8_t recovery_set;

struct behavior_key {
	const char *name;
	enum behavior_type type;
	size_t offset, size; /* of its member in struct semantics; size 0 if it has none */
	/*
	 * The default, as a file would write it, or an earlier key whose value is the default. Without
	 * both, the member is 0, NULL or DURATION_NONE.
	 */
	const char *preset, *same_as;
	const char *default_help; /* describes a default that the loader derives; or NULL */
	uint32_t least, most;
	struct behavior_choice choices[MAX_BEHAVIOR_CHOICES + 1]; /* end with a NULL word */
	recovery_set may_recover[MAX_BEHAVIOR_CHOICES]; /* what each value of a word makes possible */
	bool has_own_reader; /* its meaning depends on the replicas, so it is read with them */
	/* no parameter may have this name; never set it for a new key, because files may use that */
	bool is_reserved;
	const char *help;
};

extern const struct behavior_key behavior_keys[];
extern const size_t nbehavior_keys;

/* Returns NULL if there is none. */
const struct behavior_key *behavior_key_named(const char *name);
/* Returns the choice with this value of the member, or NULL. */
const struct behavior_choice *behavior_choice_of(const struct behavior_key *key, int64_t value);

/* Returns the member of a key, which has the type that enum behavior_type names. */
static inline void *behavior_member(const struct semantics *sem, const struct behavior_key *key)
{
	return (char *)(uintptr_t)sem + key->offset;
}
/* These are for words, numbers, durations and levels. */
int64_t behavior_value(const struct semantics *sem, const struct behavior_key *key);
void behavior_set(struct semantics *sem, const struct behavior_key *key, int64_t value);

#endif

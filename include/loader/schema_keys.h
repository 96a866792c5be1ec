/*
 * schema_keys - the keys that each kind of mapping in a file supports, and the words of some fields
 */
#ifndef LOADER_SCHEMA_KEYS_H
#define LOADER_SCHEMA_KEYS_H

#include <stdbool.h>
#include <stddef.h>

/* A kind of mapping, such as "file", "service" or "replica". */
struct key_list {
	const char *name;
	size_t nkeys;
	bool open; /* allows other keys too: parameters in a service, x-... in a file */
};
extern const size_t nkey_lists;
struct key_list key_list_at(size_t i);
/* Returns a key of list `i`. */
const char *key_list_key(size_t i, size_t key);
/*
 * Returns whether no parameter may have this name, because a field of services or systems has it.
 * Names that were added after the first release are allowed, because existing files may use them.
 */
bool is_reserved_name(const char *name);

/* The words for fields of systems, by their enums in model/model.h. They end with NULL. */
extern const char *const failover_words[];
extern const char *const electorate_words[];
extern const char *const returns_without_words[];
extern const char *const shard_outage_words[];
extern const char *const empty_words[];
extern const char *const fencing_words[];
extern const char *const restart_words[];
extern const char *const frozen_words[];
extern const char *const rejoin_words[];
extern const char *const handover_words[]; /* from HANDOVER_BEFORE on */
extern const char *const confirm_words[], *const disk_words[];
extern const char *const coordinator_words[], *const member_changes_words[];

#endif

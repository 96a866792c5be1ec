/*
 * table - a hash table from 64-bit keys to 32-bit values, with open addressing and without removal.
 *
 * A key can have several values, which table_next() returns. If the key is a hash of something
 * larger, the caller has to compare that itself.
 *
 *	for (uint32_t at = table_first(&t, key); at != TABLE_END; at = table_next(&t, key, at))
 *		use(table_value(&t, at));
 */
#ifndef BASE_TABLE_H
#define BASE_TABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define TABLE_END UINT32_MAX

struct table {
	struct table_slot {
		uint64_t key;
		uint32_t value; /* value + 1, or 0 for a free slot; read it with table_value() */
	} *slots;
	size_t len, mask; /* there are mask + 1 slots, a power of two, or none if the table is empty */
};

/*
 * Adds an entry, even if the key already has one. `value` must be below UINT32_MAX. Positions from
 * table_first() and table_next() become invalid.
 */
void table_add(struct table *t, uint64_t key, uint32_t value);
/* These return the position of a key's first entry, and of the one after `at`, or TABLE_END. */
uint32_t table_first(const struct table *t, uint64_t key);
uint32_t table_next(const struct table *t, uint64_t key, uint32_t at);
/*
 * Returns the value of a key. If there is none, adds `new` and returns it. For cached results:
 *
 *	uint32_t i = table_find_or_add(&index, key, (uint32_t)known.len);
 *	if (i == known.len)
 *		vec_push(&known, compute());
 *	use(known.at[i]);
 */
uint32_t table_find_or_add(struct table *t, uint64_t key, uint32_t new);
/* For a table that is a set: adds a key, and returns true, unless the table has it. */
bool table_add_new(struct table *t, uint64_t key);
/* Iterates over the entries of a key: TABLE_EACH(at, &index, key) use(table_value(&index, at)); */
#define TABLE_EACH(at, t, key) \
	for (uint32_t at = table_first((t), (key)); at != TABLE_END; at = table_next((t), (key), at))
/* Returns whether a key has more than one entry. */
static inline bool table_has_several(const struct table *t, uint64_t key)
{
	uint32_t first = table_first(t, key);

	return first != TABLE_END && table_next(t, key, first) != TABLE_END;
}
/* Records an occurrence of a key, for table_has_several(). It stores at most two. */
static inline void table_count(struct table *t, uint64_t key)
{
	if (!table_has_several(t, key))
		table_add(t, key, 0);
}
static inline uint32_t table_value(const struct table *t, uint32_t at)
{
	return t->slots[at].value - 1;
}
/* Returns the memory in use, for benchmarks. */
static inline size_t table_bytes(const struct table *t)
{
	return t->slots ? (t->mask + 1) * sizeof(*t->slots) : 0;
}
static inline void table_release(struct table *t)
{
	free(t->slots);
	*t = (struct table){0};
}

/* 64-bit hashes of bytes and numbers. */
uint64_t hash_bytes(const void *data, size_t len);
static inline uint64_t hash_mix(uint64_t x)
{
	x ^= x >> 32;
	x *= 0xd6e8feb86659fd93u;
	x ^= x >> 32;
	x *= 0xd6e8feb86659fd93u;
	x ^= x >> 32;
	return x;
}
/*
 * Returns a hash for sums that stand for multisets. hash_mix() won't do: twice its result for a
 * small `x` is often that for 2x. The constant is the increment of SplitMix64.
 */
static inline uint64_t hash_summand(uint64_t x)
{
	return hash_mix(x + 0x9e3779b97f4a7c15u);
}
/* Adds a text to the hash of a sequence of texts. `text` may be NULL. */
static inline uint64_t hash_text(uint64_t hash, const char *text)
{
	return hash_mix(hash ^ hash_bytes(text ? text : "", text ? strlen(text) : 0));
}
/* Returns a key for two numbers. Different pairs never collide. */
static inline uint64_t hash_pair(uint32_t a, uint32_t b)
{
	return (uint64_t)a << 32 | b;
}

#endif

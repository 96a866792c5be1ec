/* table - a hash table */
#include "base/table.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

static void table_put(struct table *t, uint64_t key, uint32_t stored)
{
	size_t at = (size_t)hash_mix(key) & t->mask;

	while (t->slots[at].value)
		at = (at + 1) & t->mask;
	t->slots[at].key = key;
	t->slots[at].value = stored;
}

void table_add(struct table *t, uint64_t key, uint32_t value)
{
	if (!t->slots || t->len * 4 >= (t->mask + 1) * 3) {
		struct table old = *t;
		size_t slots = old.slots ? (old.mask + 1) * 2 : 16;

		t->slots = xcalloc(slots, sizeof(*t->slots));
		t->mask = slots - 1;
		for (size_t i = 0; old.slots && i <= old.mask; i++)
			if (old.slots[i].value)
				table_put(t, old.slots[i].key, old.slots[i].value);
		free(old.slots);
	}
	table_put(t, key, value + 1);
	t->len++;
}

/* Returns the first slot with the key, starting at `at`. */
static uint32_t table_probe(const struct table *t, uint64_t key, size_t at)
{
	while (t->slots[at].value && t->slots[at].key != key)
		at = (at + 1) & t->mask;
	return t->slots[at].value ? (uint32_t)at : TABLE_END;
}

uint32_t table_first(const struct table *t, uint64_t key)
{
	return t->slots ? table_probe(t, key, (size_t)hash_mix(key) & t->mask) : TABLE_END;
}

uint32_t table_next(const struct table *t, uint64_t key, uint32_t at)
{
	return table_probe(t, key, (at + 1) & t->mask);
}

bool table_add_new(struct table *t, uint64_t key)
{
	if (table_first(t, key) != TABLE_END)
		return false;
	table_add(t, key, 0);
	return true;
}

uint32_t table_find_or_add(struct table *t, uint64_t key, uint32_t new)
{
	uint32_t at = table_first(t, key);

	if (at != TABLE_END)
		return table_value(t, at);
	table_add(t, key, new);
	return new;
}

static uint64_t hash_word(uint64_t hash, uint64_t word)
{
	hash = (hash ^ word) * 0x9e3779b97f4a7c15u;
	return hash ^ hash >> 32;
}

uint64_t hash_bytes(const void *data, size_t len)
{
	const unsigned char *at = data;
	uint64_t word, hash = hash_word(0x2545f4914f6cdd1du, len);

	for (; len >= sizeof(word); len -= sizeof(word), at += sizeof(word)) {
		memcpy(&word, at, sizeof(word));
		hash = hash_word(hash, word);
	}
	word = 0;
	for (size_t i = 0; i < len; i++)
		word = word << 8 | at[i];
	return hash_mix(hash_word(hash, word));
}

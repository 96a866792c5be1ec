/* behavior - the table of behavior keys, and access to their members of struct semantics */
#include "model/behavior.h"

#include <string.h>

#include "model/semantics.h"

const struct behavior_key behavior_keys[] = {
#define MEMBER(member) \
	.offset = offsetof(struct semantics, member), .size = sizeof(((struct semantics *)0)->member)
#define CHOICES(...) .choices = {__VA_ARGS__}
#define KEY(id, text, kind, ...) {.name = (text), .type = (kind), __VA_ARGS__},
#include "model/behavior_keys.inc"
#undef KEY
};
const size_t nbehavior_keys = COUNT_OF(behavior_keys);

const struct behavior_key *behavior_key_named(const char *name)
{
	ARRAY_EACH(key, behavior_keys, nbehavior_keys)
		if (!strcmp(key->name, name))
			return key;
	return NULL;
}

const struct behavior_choice *behavior_choice_of(const struct behavior_key *key, int64_t value)
{
	for (const struct behavior_choice *choice = key->choices; choice->word; choice++)
		if (choice->value == value)
			return choice;
	return NULL;
}

int64_t behavior_value(const struct semantics *sem, const struct behavior_key *key)
{
	const void *member = behavior_member(sem, key);

	if (key->size == sizeof(uint8_t))
		return *(const uint8_t *)member;
	if (key->size == sizeof(uint32_t))
		return *(const uint32_t *)member;
	return *(const int64_t *)member;
}

void behavior_set(struct semantics *sem, const struct behavior_key *key, int64_t value)
{
	void *member = behavior_member(sem, key);

	if (key->size == sizeof(uint8_t))
		*(uint8_t *)member = (uint8_t)value;
	else if (key->size == sizeof(uint32_t))
		*(uint32_t *)member = (uint32_t)value;
	else
		*(int64_t *)member = value;
}

/* ---- comparing ---- */

bool expr_equals(const struct expr *a, const struct expr *b)
{
	if (a->nterms != b->nterms)
		return false;
	for (uint32_t i = 0; i < a->nterms; i++) {
		const struct term *s = &a->terms[i], *t = &b->terms[i];

		if (s->count != t->count || s->number != t->number || s->scope != t->scope ||
		    s->scope_number != t->scope_number || s->level != t->level)
			return false;
	}
	return true;
}

static bool are_same_quorums(const struct quorums *a, const struct quorums *b)
{
	return expr_equals(&a->write, &b->write) && expr_equals(&a->read, &b->read) &&
	       a->ack_rule == b->ack_rule && (a->ack_rule != ACK_EXPR || expr_equals(&a->ack, &b->ack));
}

static bool has_plain_value(const struct behavior_key *key)
{
	return key->size && key->type != BEHAVIOR_QUORUM && key->type != BEHAVIOR_ACK &&
	       key->type != BEHAVIOR_COMMAND;
}

bool behavior_equals(const struct semantics *a, const struct semantics *b)
{
	ARRAY_EACH(key, behavior_keys, nbehavior_keys)
		if (has_plain_value(key) && behavior_value(a, key) != behavior_value(b, key))
			return false;
	if (!are_same_quorums(&a->quorums, &b->quorums) || a->has_fallback != b->has_fallback ||
	    a->copies.n != b->copies.n || a->copies.within != b->copies.within ||
	    memcmp(&a->copies.fewer, &b->copies.fewer, sizeof(a->copies.fewer)) != 0)
		return false;
	return !a->has_fallback ||
	       (a->fallback_after == b->fallback_after && are_same_quorums(&a->fallback, &b->fallback));
}

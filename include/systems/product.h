/*
 * product - what the definition of a system says about its product, besides how it behaves
 *
 * Built-in systems and systems in a placement file have the same keys, and the same reader.
 */
#ifndef SYSTEMS_PRODUCT_H
#define SYSTEMS_PRODUCT_H

#include "model/service.h"
#include "systems/pod_signs.h"
#include "yaml/errors.h"
#include "yaml/tree.h"

/* Whether a system stands for one product, any group of voters, or any instances without votes. */
enum generality { GENERAL_NOT, GENERAL_QUORUM, GENERAL_INSTANCES };

struct product {
	struct text_array names; /* other names that mean this system */
	struct shard_name shard_name;
	enum purpose purpose;
	bool states_purpose; /* the definition sets `purpose` */
	enum generality general;
	/*
	 * the system was added after the first release, so a user's system with its name is unrelated
	 */
	bool is_late;
	struct text_array late_params; /* parameters that were added after the system's release */
	const struct pod_signs *pods; /* or NULL */
	const struct offers *offers;  /* or NULL */
	const struct procedures *procedures; /* or NULL */
};

struct product_reader {
	struct arena *arena; /* gets all texts and lists */
	struct load_errors *errors;
};

/* Reads the value of a key of a system, and reports its errors. Ignores keys about behavior. */
void product_read_key(struct product_reader *r, struct product *product, const char *key,
                      const struct yaml_node *value);
/* Returns whether a list has a word, compared by text_is_same_word(). */
bool product_has_same_word(const struct text_array *words, const char *word);

#endif

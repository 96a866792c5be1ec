/* host_words - the words in the names of hosts; host_families.c has these functions */
#ifndef MODEL_HOST_WORDS_P_H
#define MODEL_HOST_WORDS_P_H

#include "model/model.h"

struct name_word {
	const char *at;
	size_t len;
};

/* Moves to the next run of letters before `end`. Returns false if there is none. */
bool next_name_word(struct name_word *w, const char *end);
/* Returns whether a domain around a host has this word in the first label of its name. */
bool is_word_of_places(const struct model *m, domain_id host, struct name_word word);

#endif

/* names - the index of the names of domains, which names.c builds */
#ifndef MODEL_NAMES_P_H
#define MODEL_NAMES_P_H

#include "base/ascii.h"
#include "base/csr.h"
#include "base/intern.h"
#include "base/shell_words.h"
#include "base/table.h"
#include "model/ids.h"

/* Another name for a machine, such as its address: see model/machine_names.h. */
struct other_name { const char *text; domain_id domain; };

struct model_names {
	struct table numbers;   /* from str_id to the number of the name */
	VEC(str_id) names;      /* by number */
	struct csr owners;      /* [name] its domains, sorted by parent; without the root */
	struct table shared;    /* from str_id to the index of the shared domain */
	struct table other_index; /* from the hash of a name to its index in `others` */
	VEC(struct other_name) others;
	struct model_labels *labels; /* NULL until a view asks: see model/labels.h */
};

/* What labels.c remembers. */
struct model_labels {
	struct arena arena;
	struct table starts; /* counts the first DNS labels of the distinct names */
	const char **places; /* [place], or NULL until it is needed */
	word_list services;
	struct table service_index; /* by the hash of a name */
	word_list fitted;
	struct table fitted_index; /* by the hash of a label and a width */
};

/* The domains that have one name. */
struct name_owners {
	const domain_id *at;
	uint32_t len;
};

/* The parts of a complete path, or of the end of one. */
struct ref {
	bool whole; /* starts at the root */
	uint32_t nparts;
	str_id parts[MAX_LEVELS];
};

/* Returns the domains with this name, sorted by parent. */
struct name_owners owners_of(const struct model_names *mn, str_id name);
/*
 * Splits a path at its slashes. Returns false if a part is not the name of any domain, or if there
 * are too many parts.
 */
bool ref_split(const struct model *m, const char *text, size_t len, struct ref *r);

/* Returns a hash that ignores case, as host names and IDs do. */
static inline uint64_t hash_host_name(const char *name, size_t len)
{
	uint64_t hash = len;

	ARRAY_EACH(c, name, len)
		hash = hash * 131 + (unsigned char)ascii_lower(*c);
	return hash_mix(hash);
}

#endif

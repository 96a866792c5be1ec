/* premise_fit - decides whether a service can be the dependency that a system assumes */
#include <string.h>

#include "base/ascii.h"
#include "loader/inference/inference_p.h"
#include "loader/system/system_p.h"

static bool is_stateless(const struct embedded *system)
{
	return product_of(system)->general == GENERAL_INSTANCES;
}

bool system_is_generic(const struct embedded *system)
{
	return product_of(system)->general != GENERAL_NOT;
}

/* Returns whether the system is the one of the premise, or can be used instead. */
static bool is_such_a_system(const struct embedded *system, const struct system_premise *p)
{
	static const char store[] = "consensus-store";
	const struct embedded *wanted = builtin_system(p->system.text);
	bool is_store = wanted && system_has_keyword(wanted, store);

	if (wanted &&
	    system_is_generic(wanted)) /* the masters of another system are not the wanted ones */
		return false;
	for (; system && !system_is_generic(system); system = system_base(system))
		if (system == wanted || system_has_keyword(system, p->service.text) ||
		    (is_store && system_has_keyword(system, store)))
			return true;
	return false;
}

/*
 * Returns whether the name of a service contains the word, or its singular. An abbreviation such as
 * "pd" must not be part of a longer word.
 */
static bool is_named_after(const struct loader *l, const struct service *s, const char *word)
{
	const char *name = str_text(l->builder.model->strings, s->name);
	size_t len = strlen(word);

	len -= len > 3 && word[len - 1] == 's';
	for (const char *at = name; strlen(at) >= len; at++) {
		const bool in_word = (at > name && ascii_is_letter(at[-1])) || ascii_is_letter(at[len]);

		if (!ascii_ncasecmp(at, word, len) && (len > 2 || !in_word))
			return true;
	}
	return false;
}

enum fit premise_fit(struct loader *l, uint32_t service, const struct system_premise *p)
{
	const struct service *s = &l->services.at[service];
	const struct embedded *system = l->builtins[service];

	if (p->system.text && s->sem.system && !builtin_system(p->system.text) &&
	    !strcmp(s->sem.system, p->system.text))
		return FITS;
	if (system && !system_is_generic(system))
		return is_such_a_system(system, p) ? FITS : FITS_NOT;
	if (is_named_after(l, s, p->service.text))
		return FITS_BY_NAME;
	/* instances without votes are no quorum */
	bool is_quorum = p->members.text || p->runs_in;
	return is_quorum && system && is_stateless(system) ? FITS_NOT : FITS_PERHAPS;
}

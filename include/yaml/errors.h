/* errors - reports errors in the user's file, each only once */
#ifndef YAML_ERRORS_H
#define YAML_ERRORS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/diag.h"
#include "base/did_you_mean.h"
#include "base/table.h"
#include "yaml/codes.h"

/* An error in a node that an alias or range repeats is reported only once. */
struct load_errors {
	struct diag_list *diags;
	struct table reported;   /* code and position of each error */
	struct arena arena;      /* names in messages; freed after loading */
	uint64_t comparisons;    /* number of names compared to find similar ones */
	size_t count;            /* all errors, including duplicates */
	size_t unknown_words;    /* those of them that are about an unknown key or system */
	/* the only error of its file, see load_error_only(); line 0 if there is none */
	struct src_pos broken;
	bool incomplete;         /* names are missing, so errors about references are not reported */
	bool has_own_systems;    /* the missing names may be those of systems */
	bool has_all_levels;     /* they aren't those of levels */
	/* errors that weren't reported for that reason: see load_errors_finish() */
	struct diag_list hidden;
	size_t errors_before;    /* in `diags`, before loading */
};

/*
 * Reports an error, like diag_error(). The result is never NULL, even for a duplicate. Names in the
 * message must come from load_shown_name() or load_shown_text().
 */
__attribute__((format(printf, 4, 5)))
struct diag *load_error(struct load_errors *f, enum load_code code, struct src_pos pos,
                        const char *fmt, ...);
/* Adds a second position to an error, with a note such as "first occurrence", which it borrows. */
void load_error_also(struct diag *d, struct src_pos also, const char *message);
/* Adds the hint "did you mean 'x'?" if a similar name was found. */
void load_error_suggest(struct load_errors *f, struct diag *d, const struct did_you_mean *s);
#define load_error_hint(f, d, ...) diag_hint((f)->diags, (d), __VA_ARGS__)

/* Returns the first stored message at this position, of any severity, or NULL. */
struct diag *load_error_at(const struct load_errors *f, struct src_pos pos);
/* Removes an error that is a consequence of another one. */
void load_error_remove(struct load_errors *f, const struct diag *d);
/* Makes an error the only one of its file: removes earlier ones, and ignores later ones. */
void load_error_only(struct load_errors *f, const struct diag *only);

/*
 * Returns a name for use in a message: without control characters, and not too long. It is in
 * f->arena, and is "" once no more errors are stored.
 */
const char *load_shown_name(struct load_errors *f, const char *text, size_t len);
static inline const char *load_shown_text(struct load_errors *f, const char *text)
{
	return load_shown_name(f, text, strlen(text));
}
/*
 * Limits the search for similar names, which could take very long for a malicious file. Counts
 * `candidates` comparisons. Returns false beyond the limit, and once no more errors are stored.
 */
bool load_may_suggest(struct load_errors *f, size_t candidates);

/*
 * Call it at the end of a load that has failed. If no other error explains the failure, it reports
 * the errors that were hidden as mere consequences. Afterwards, there is at least one error.
 */
void load_errors_finish(struct load_errors *f);
void load_errors_release(struct load_errors *f);

#endif

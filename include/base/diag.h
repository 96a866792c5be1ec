/*
 * diag - a list of messages about the user's files, each with a position.
 *
 * Loading and checking continue after an error, and only collect messages here. Texts are allocated
 * in the list's arena. A code is "FL" and three digits. It never changes its meaning, because users
 * suppress messages by code.
 */
#ifndef BASE_DIAG_H
#define BASE_DIAG_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/mem.h"
#include "base/strbuf.h"

struct table;

enum severity { SEVERITY_NOTE, SEVERITY_WARNING, SEVERITY_ERROR };

/* A position in a file. Lines and columns start at 1. Columns are code points. */
struct src_pos {
	uint32_t line, col; /* line 0 is the whole file */
	/* code points to underline, limited to the maximum; 0 and 1 mean a single caret */
	uint16_t width;
	/* index of the file among those that were loaded together; 0 is the main file */
	uint16_t file;
};

static inline bool pos_equal(struct src_pos a, struct src_pos b)
{
	return a.file == b.file && a.line == b.line && a.col == b.col;
}

static inline uint16_t pos_width(size_t code_points)
{
	return code_points < UINT16_MAX ? (uint16_t)code_points : UINT16_MAX;
}

/* A line of advice, such as "fix" and "move db from a1 to b1". */
struct diag_line { const char *label, *text; };

struct diag {
	const char *code;
	enum severity severity;
	bool is_undecided;       /* it says that a result isn't known */
	bool can_be_undone;      /* in a hook: taking back the edit is the first fix */
	bool is_about_placement; /* moving replicas may resolve it */
	struct src_pos pos;
	/* lower case, no full stop, names in single quotes, no control characters */
	const char *message;
	/* The note that earlier versions reported instead, by its service or its message. */
	struct former_note {
		const char *code; /* NULL if there was none */
		const char *service, *message; /* with a service, a part of the message is enough */
		struct src_pos pos;            /* for ignore comments; line 0 if they don't apply */
	} former;
	const char *unknown;      /* ID of the unknown that tells it from like findings, or NULL */
	const char *label;        /* shown beside the marker under the line, or NULL */
	const char *identity;     /* text for fingerprints instead of the message, or NULL */
	const char *hint;         /* what to do next, or NULL */
	const char *hook_objection; /* in a hook: why its fix can't be committed, or NULL */
	const char *missing_name;   /* the service or domain that it says is unknown, or NULL */
	const char *alternative;  /* what to do instead of the hint, or NULL */
	const struct fault *fault;       /* what advice has to fix (analysis/fault.h), or NULL */
	const struct extent *extent;     /* how bad it is (base/extent.h), or NULL */
	const struct advice_set *advice; /* what was tried and helps (model/advice.h), or NULL */
	/*
	 * the advice as text, shown instead of `hint` and `alternative`; ends with a NULL label. Or
	 * NULL
	 */
	const struct diag_line *advice_lines;
	/* the failure or the rule that it is about, as in the file: "2 rack + node"; or NULL */
	const char *requirement;
	/* for a note that only says what results assume: that, with its service as the subject */
	const char *assumption;
	/*
	 * Text output prints findings with the same code and `cause` once. It lists the others with
	 * their `variant`, which is what differs in their hints. Both can be NULL.
	 */
	const char *cause, *variant;
	/* equal for notes with one code whose messages differ only in their subjects; or 0 */
	uint64_t likeness;
	const char *topic; /* joins findings with different causes in a long report, or NULL */
	/* in manifests: "StatefulSet db/etcd", and the kustomization or Helm template that made it */
	const char *resource, *overlay, *template;
	/*
	 * for findings in an export, the position of the requirement in the placement file; line 0 if
	 * unused
	 */
	struct src_pos imported;
	struct src_pos also;        /* second position of a conflict; line 0 if unused */
	const char *also_message; /* such as "first defined here", or NULL */
	const char *service, *shard; /* names, or NULL */
	const char *rule;         /* name of the custom rule that found it, or NULL */
	const char **domains;     /* full paths of affected domains; NULL-terminated, or NULL */
	const char **details;     /* reasons, one per line; NULL-terminated, or NULL */
	const char **examples;    /* names of affected shards; NULL-terminated, or NULL */
	const char *units;        /* the system's word for shards: "partitions"; NULL: "shards" */
	uint32_t count;           /* number of affected shards; 0 and 1 mean only `shard` */
	const uint32_t *shards;   /* numbers of these shards in the model, ascending, or NULL */
};

struct diag_list {
	struct arena arena;
	VEC(struct diag *) all;         /* each keeps its address, also after it is removed */
	size_t errors, warnings, notes; /* number of reported messages, including dropped ones */
	size_t cap;                     /* maximum number of stored messages; 0 for no maximum */
	size_t dropped;                 /* messages beyond the cap */
	struct diag scratch;            /* returned by diag_add() for dropped messages */
	struct strbuf raw, clean;       /* private buffers for formatting */
};

/* Iterates over the messages of a list. Don't add any. */
#define DIAG_EACH(d, dl) \
	for (struct diag *const *d##_slot = (dl)->all.at, *d; \
	     DIAG_INDEX(d, dl) < (dl)->all.len && ((d) = *d##_slot, (void)(d), true); d##_slot++)
/* The position of the current message in DIAG_EACH(), DIAG_KEEP() or DIAG_REMOVE(). */
#define DIAG_INDEX(d, dl) ((size_t)(d##_slot - (dl)->all.at))

/*
 * Adds a message, removes control characters from it, and returns it. The result lives as long as
 * the list, so that the caller can set more fields. It is never NULL: beyond the cap, the least
 * severe message is only counted. If that is the new one, the result is a scratch entry.
 */
__attribute__((format(printf, 5, 6)))
struct diag *diag_add(struct diag_list *dl, const char *code, enum severity severity,
                      struct src_pos pos, const char *fmt, ...);

__attribute__((format(printf, 5, 0)))
struct diag *diag_vadd(struct diag_list *dl, const char *code, enum severity severity,
                       struct src_pos pos, const char *fmt, va_list ap);

/* Like diag_add(), with a finished text. */
struct diag *diag_add_text(struct diag_list *dl, const char *code, enum severity severity,
                           struct src_pos pos, const struct strbuf *text);

/* Adds an error. */
#define diag_error(dl, code, pos, ...) \
	diag_add((dl), (code), SEVERITY_ERROR, (pos), __VA_ARGS__)

/* Sets the hint of a message. Removes control characters. */
__attribute__((format(printf, 3, 4)))
void diag_hint(struct diag_list *dl, struct diag *d, const char *fmt, ...);
/* Adds a line to the details of a message, in the arena. Removes control characters. */
void diag_add_detail(struct arena *a, struct diag *d, const char *text);

/*
 * Sets the text that fingerprints hash instead of the message, so that a new wording is not a new
 * finding. One that baselines may hold keeps its first released wording. New ones get a short text
 * without numbers. By default, the message itself is used, or its row in messages.inc.
 */
__attribute__((format(printf, 3, 4)))
void diag_identity(struct diag_list *dl, struct diag *d, const char *fmt, ...);

/* Adjust the counts for a message that is removed from or added to the list directly. */
static inline void diag_discount(struct diag_list *dl, enum severity severity)
{
	dl->errors -= severity == SEVERITY_ERROR;
	dl->warnings -= severity == SEVERITY_WARNING;
	dl->notes -= severity == SEVERITY_NOTE;
}
static inline void diag_count(struct diag_list *dl, enum severity severity)
{
	dl->errors += severity == SEVERITY_ERROR;
	dl->warnings += severity == SEVERITY_WARNING;
	dl->notes += severity == SEVERITY_NOTE;
}
/* Removes the messages for which the condition, which can use `d`, holds. */
#define DIAG_REMOVE(d, dl, condition) \
	DIAG_KEEP(d, dl, !(condition) || (diag_discount(dl, d->severity), false))
/* Keeps only the messages for which the condition holds, and leaves the counts as they are. */
#define DIAG_KEEP(d, dl, condition) \
	do { \
		size_t kept_ = 0; \
		DIAG_EACH(d, dl) \
			if (condition) \
				(dl)->all.at[kept_++] = d; \
		(dl)->all.len = kept_; \
	} while (0)
/* Appends and counts a copy of a message, which shares its texts. The cap doesn't apply. */
void diag_add_copy(struct diag_list *dl, const struct diag *d);
/*
 * Appends the messages of another list from index `first` on. Their texts stay in that list. The
 * cap doesn't apply.
 */
void diag_append(struct diag_list *dl, const struct diag_list *from, size_t first);
/* Compares by file, line, column and code. */
int diag_compare(const struct diag *x, const struct diag *y);
/* Sorts in that order. The sort is stable. */
void diag_sort(struct diag_list *dl);
/* Sets the cap, and drops messages beyond it, the least severe ones first. 0 means no cap. */
void diag_limit(struct diag_list *dl, size_t cap);
void diag_release(struct diag_list *dl);

const char *severity_name(enum severity s);
/* A set of messages, by their addresses. Release it with table_release(). */
void diag_set_add(struct table *set, const struct diag *d);
bool diag_set_has(const struct table *set, const struct diag *d);

#endif

/* suppress - selects findings by code, and suppresses those with an ignore comment */
#include "check/suppress.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/did_you_mean.h"
#include "base/messages.h"
#include "base/table.h"
#include "base/text.h"
#include "check/rule_list.h"

#define BLANKS " \t"
#define MAX_SHOWN_BYTES 40 /* maximum length of an unknown code in messages */
#define MAX_COMPARED 1000 /* limit for searching similar codes */

bool code_is_of_file(const char *code)
{
	const struct rule *rule = ascii_ncasecmp(code, "FL0", 3) ? NULL : rule_by_code(code);

	return !ascii_ncasecmp(code, "FL0", 3) && (!rule || rule->severity == SEVERITY_ERROR);
}

const char *code_former_name(const char *code)
{
	return strcmp(code, "FL611") ? code : "FL605";
}

bool code_has_prefix(const char *code, const char *prefix)
{
	return !ascii_ncasecmp(code, prefix, strlen(prefix)) ||
	       !ascii_ncasecmp(code_former_name(code), prefix, strlen(prefix));
}

/* Returns the first code with the fewest edits, or NULL. Baselines hash it as a part of FL413. */
static const char *closest_code(const char *word)
{
	unsigned limit = (unsigned)MAX(strlen(word), strlen(rules->code)) / 3;
	const char *closest = NULL;

	for (const struct rule *r = rules; r->code && limit; r++) {
		const unsigned distance = edit_distance(word, r->code, limit);

		if (distance && distance <= limit) {
			closest = r->code;
			limit = distance - 1;
		}
	}
	return closest;
}

/* Appends a text such as "'FL4O1'; did you mean 'FL401'?". Returns whether it has a guess. */
static bool add_unknown(struct strbuf *sb, const char *word, size_t len, bool compare)
{
	size_t nshown = len < MAX_SHOWN_BYTES ? len : MAX_SHOWN_BYTES;
	CLEANUP(free_pointer) char *shown = xstrndup(word, nshown);
	const char *guess = compare ? closest_code(shown) : NULL;

	sb_add_quoted(sb, shown, strlen(shown));
	if (guess)
		sb_addf(sb, "; did you mean '%s'?", guess);
	return guess;
}

/* ---- selections ---- */

bool code_is_known(const char *word, size_t len)
{
	for (const struct rule *r = rules; r->code; r++)
		if (len > 2 && !ascii_ncasecmp(r->code, word, len))
			return true;
	return false;
}

void sb_add_unknown_code(struct strbuf *sb, const char *word, size_t len)
{
	if (!add_unknown(sb, word, len, true))
		sb_add(sb, "; 'faultline rules' lists them");
}

static bool add_codes(struct selection *s, const char *list, bool ignore, struct strbuf *why)
{
	static const char between[] = "," BLANKS;
	bool any = false;

	for (list += strspn(list, between); *list; list += strspn(list, between)) {
		size_t len = strcspn(list, between);
		const char *code = arena_strndup(&s->arena, list, len);

		if (!code_is_known(list, len)) {
			sb_add(why, "unknown rule code ");
			sb_add_unknown_code(why, list, len);
			return false;
		}
		if (ignore && code_is_of_file(code)) {
			sb_addf(why, "%s can't be ignored: a file with this error is not checked any further",
			        code);
			return false;
		}
		if (ignore)
			vec_push(&s->ignored, code);
		else
			vec_push(&s->selected, code);
		list += len;
		any = true;
	}
	if (!any)
		sb_addf(why, "option '--%s' requires a list of codes, such as FL4,FL201",
		        ignore ? "ignore" : "select");
	return any;
}

bool selection_parse(struct selection *s, const char *select, const char *ignore,
                     struct strbuf *why)
{
	*s = (struct selection){0};
	return (!select || add_codes(s, select, false, why)) &&
	       (!ignore || add_codes(s, ignore, true, why));
}

static bool has_any_prefix(const char *code, const char *const *prefixes, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (code_has_prefix(code, prefixes[i]))
			return true;
	return false;
}

bool selection_has(const struct selection *s, const char *code)
{
	if (code_is_of_file(code))
		return true;
	return (!s->selected.len || has_any_prefix(code, s->selected.at, s->selected.len)) &&
	       !has_any_prefix(code, s->ignored.at, s->ignored.len);
}

/* ---- ignore comments ---- */

/* A code in an ignore comment. */
struct ignore_entry {
	const struct ignore_comment *remark;
	const struct rule *rule;
	bool used;
};

struct ignore_entries {
	VEC(struct ignore_entry) all;
	struct table index; /* by line and code */
	struct diag_list *diags;
	size_t compared;
};

/* Line 0 means the whole file. */
static uint64_t entry_key(uint16_t file, uint32_t line, const struct rule *rule)
{
	return hash_pair(line, (uint32_t)(rule - rules) << 16 | file);
}

static uint64_t comment_key(const struct ignore_comment *r, const struct rule *rule)
{
	return entry_key(r->pos.file, r->whole_file ? 0 : r->line, rule);
}

static struct ignore_entry *find_entry(const struct ignore_entries *o, uint64_t key)
{
	uint32_t at = table_first(&o->index, key);

	return at == TABLE_END ? NULL : &o->all.at[table_value(&o->index, at)];
}

/* A comment for the line takes precedence over one for the file. */
static struct ignore_entry *entry_for_code(const struct ignore_entries *o, const char *code,
                                           struct src_pos pos)
{
	const struct rule *rule = code_is_of_file(code) ? NULL : rule_by_code(code);
	struct ignore_entry *entry = rule ? find_entry(o, entry_key(pos.file, pos.line, rule)) : NULL;

	return entry || !rule ? entry : find_entry(o, entry_key(pos.file, 0, rule));
}

static struct ignore_entry *entry_for(const struct ignore_entries *o, const struct diag *d)
{
	struct ignore_entry *entry = entry_for_code(o, d->code, d->pos);

	if (!entry && d->former.pos.line)
		entry = entry_for_code(o, d->former.code, d->former.pos);
	return entry ? entry : entry_for_code(o, code_former_name(d->code), d->pos);
}

/* `released` is the original wording of the reason, which identifies the finding. */
static void report_invalid_comment(struct ignore_entries *o, const struct ignore_comment *r,
                                   const char *hint, const char *why, const char *released)
{
	struct diag *d = diag_add(o->diags, "FL413", rule_by_code("FL413")->severity, r->pos,
	                          "ignore comment has no effect: %s", why);

	diag_identity(o->diags, d, ID_IGNORE_INVALID, released);
	diag_hint(o->diags, d, "%s", hint);
}

static bool add_ignored_code(struct ignore_entries *o, const struct ignore_comment *r,
                             const char *word, size_t len)
{
	CLEANUP(free_pointer)
	char *code = xstrndup(word, len < MAX_SHOWN_BYTES ? len : MAX_SHOWN_BYTES);
	const struct rule *rule = len < MAX_SHOWN_BYTES ? rule_by_code(code) : NULL;
	CLEANUP(sb_release) struct strbuf why = {0}, released = {0}, unknown = {0};

	if (!rule) {
		add_unknown(&unknown, word, len, o->compared++ < MAX_COMPARED);
		sb_addf(&why, "unknown rule code %s", sb_text(&unknown));
		sb_addf(&released, "there is no code %s", sb_text(&unknown));
		report_invalid_comment(
			o, r, "list full codes, separated by commas, between 'faultline:ignore' and '--'",
			sb_text(&why), sb_text(&released));
	} else if (code_is_of_file(rule->code)) {
		sb_addf(&why, "%s is a file error and can't be ignored", rule->code);
		sb_addf(&released, "%s is about the file itself", rule->code);
		report_invalid_comment(o, r, "fix the file", sb_text(&why), sb_text(&released));
	} else if (!find_entry(o, comment_key(r, rule))) {
		table_add(&o->index, comment_key(r, rule), (uint32_t)o->all.len);
		vec_push(&o->all, (struct ignore_entry){r, rule, false});
	}
	return rule && !code_is_of_file(rule->code);
}

/* Stops at the first invalid code. */
static void add_comment(struct ignore_entries *o, const struct ignore_comment *r)
{
	static const char between[] = "," BLANKS;
	const char *at = r->codes + strspn(r->codes, between);

	if (!*at) {
		report_invalid_comment(o, r,
		                       "write the code of a finding: '# faultline:ignore FL401 -- reason'",
		                       "no code given", "it names no code");
		return;
	}
	if (!*r->reason) {
		report_invalid_comment(o, r, "add a reason: '-- reason'", "no reason given",
		                       "it gives no reason");
		return;
	}
	while (*at) {
		size_t len = strcspn(at, between);

		if (!add_ignored_code(o, r, at, len))
			return;
		at += len;
		at += strspn(at, between);
	}
}

/* Removes findings that are suppressed or not selected. */
static void remove_findings(struct ignore_entries *o, const struct selection *selection,
                            suppressed_list *ret)
{
	size_t kept = 0;

	DIAG_EACH(d, o->diags) {
		struct ignore_entry *entry = o->all.len ? entry_for(o, d) : NULL;
		bool wanted = selection_has(selection, d->code);

		if (entry)
			entry->used = true;
		if (!entry && wanted) {
			o->diags->all.at[kept++] = d;
			continue;
		}
		diag_discount(o->diags, d->severity);
		if (entry && wanted)
			vec_push(ret, (struct suppressed){*d, entry->remark->reason});
	}
	o->diags->all.len = kept;
}

/* Skips comments in included files, because other files may need them. */
static void report_unused(struct ignore_entries *o, const struct selection *selection)
{
	VEC_EACH(entry, &o->all) {
		const struct ignore_comment *r = entry->remark;
		const char *code = entry->rule->code;

		if (!selection_has(selection, "FL414") || entry->used || r->pos.file ||
		    !selection_has(selection, code))
			continue;
		const char *where = r->whole_file ?
			"in this file" : arena_printf(&o->diags->arena, "on line %u", r->line);
		struct diag *d = diag_add(o->diags, "FL414", rule_by_code("FL414")->severity, r->pos,
		                          "unused ignore comment: there is no %s %s", code, where);
		/* without the number of the line, which changes when lines move */
		diag_identity(o->diags, d, ID_IGNORE_UNUSED, code, r->whole_file ? where : "on its line");
		diag_hint(o->diags, d, "remove %s from the comment", code);
	}
}

void suppress_findings(struct diag_list *diags, const ignore_comment_list *ignore_comments,
                       const struct selection *selection, suppressed_list *ret)
{
	struct ignore_entries o = {.diags = diags};

	VEC_EACH(comment, ignore_comments)
		add_comment(&o, comment);
	diag_sort(diags);
	remove_findings(&o, selection, ret);
	report_unused(&o, selection);
	diag_sort(diags);
	vec_free(&o.all);
	table_release(&o.index);
}

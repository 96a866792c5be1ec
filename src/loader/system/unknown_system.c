/* unknown_system - reports an unknown or ambiguous system, and lists those that may be meant */
#include <string.h>

#include "base/messages.h"
#include "loader/hints_p.h"
#include "loader/system/system_p.h"
#include "systems/patterns.h"

typedef VEC(struct pattern) choice_list;

/* ---- the choices ---- */

/* Splits lines such as "rabbitmq-quorum: with quorum queues". */
static void list_setups(struct loader *l, const char *name, choice_list *ret)
{
	const char *const *line = system_choices_for(name, &l->arena);

	for (; line && *line; line++) {
		const size_t len = strcspn(*line, ":");

		vec_push(ret, (struct pattern){.name = arena_strndup(&l->arena, *line, len),
		                               .summary = *line + len + 2});
	}
}

/* Returns "active-directory" for "Active Directory", as in keywords. */
static const char *name_with_dashes(struct loader *l, const char *name)
{
	char *dashed = arena_strndup(&l->arena, name, strlen(name));

	for (char *c = dashed; *c; c++)
		*c = strchr(" _/", *c) ? '-' : *c;
	return dashed;
}

/* Lists the products that have the name as a keyword, as each kind of Ceph pool has "ceph". */
static void list_related_products(struct loader *l, const char *name, choice_list *ret)
{
	const char *keyword = name_with_dashes(l, name);

	for (const struct embedded *b = builtin_systems; b->name; b++)
		if (system_has_keyword(b, keyword) && !system_is_pattern(b->name))
			vec_push(ret, (struct pattern){.name = b->name, .summary = catalog_entry(b)->about});
}

static void add_choice_lines(struct loader *l, struct diag *d, const char *prefix,
                             const choice_list *choices)
{
	int widest = 0;

	VEC_EACH(choice, choices)
		widest = MAX(widest, (int)strlen(choice->name));
	VEC_EACH(choice, choices)
		add_note(
			l, d,
			arena_printf(&l->arena, "%s%-*s  %s", prefix, widest, choice->name, choice->summary));
}

/* ---- typos ---- */

/* Returns whether two names only differ in the order of their letters. */
static bool has_same_letters(const char *a, const char *b)
{
	return strlen(a) == strlen(b) && !a[strspn(a, b)] && !b[strspn(b, a)];
}

/*
 * Returns whether a name is probably a typo of the suggested one. Short names of different products
 * are often similar, such as ecs and efs.
 */
static bool is_typo(const char *name, const char *suggested)
{
	const size_t len = strlen(name);
	const unsigned most = len < 9 ? 1 : 2;

	if (!suggested || edit_distance(name, suggested, most) > most)
		return false;
	return len > 4 || system_is_pattern(suggested) ||
	       (len == 4 && has_same_letters(name, suggested));
}

static struct did_you_mean find_similar_system(struct loader *l, const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);

	VEC_EACH(system, &l->systems)
		did_you_mean_offer(&s, (*system)->name);
	system_offer_names(&s);
	for (const char *const *product = system_names_for_layouts(&l->arena); *product; product++)
		did_you_mean_offer(&s, *product);
	return s;
}

/* ---- the error ---- */

/* Explains a name that the catalog has no setups for. Returns false if it only suggests another. */
static bool list_for_unknown_name(struct loader *l, struct diag *d, const char *name,
                                  choice_list *ret)
{
	const struct did_you_mean s = find_similar_system(l, name);
	const char *keyword = system_closest_keyword(name);

	list_related_products(l, name, ret);
	if (!ret->len && is_typo(name, s.best)) {
		load_error_suggest(&l->errors, d, &s);
		return false;
	}
	if (!ret->len && is_typo(name, keyword))
		list_related_products(l, keyword, ret);
	if (ret->len)
		return true;
	if (s.best && s.distance == 1)
		d->alternative = arena_printf(&l->errors.diags->arena, "did you mean '%s'?", s.best);
	vec_append(ret, basic_patterns, nbasic_patterns);
	return true;
}

static void report_system(struct loader *l, const char *name, struct src_pos pos, bool offers_like)
{
	CLEANUP(vec_release) choice_list choices = {0};

	list_setups(l, name, &choices);
	const char *text = shown(l, name);
	struct diag *d = choices.len ? error_at(l, UNKNOWN_SYSTEM, pos,
	                                        "'%s' can be set up in several ways", text) :
	                               error_at(l, UNKNOWN_SYSTEM, pos, MSG_UNKNOWN_SYSTEM, text);

	if (!load_may_suggest(&l->errors, 1) ||
	    (!choices.len && !list_for_unknown_name(l, d, name, &choices)))
		return;
	add_choice_lines(l, d, offers_like ? "like: " : "", &choices);
	if (!offers_like) {
		add_hint(l, d, "choose one of these systems; 'faultline systems' lists all");
		return;
	}
	if (choices.at->name == basic_patterns->name) {
		add_note(l, d, "if a write needs 2 members, or an app 2 instances, add 'quorum: 2'");
		add_note(l, d, "if a program promotes the standby, add 'failover: auto'");
		add_note(l, d, "if it stops without a database or a lock service, list that in 'needs'");
	}
	add_hint(l, d, "add the 'like' line that fits; its other settings can then stay");
}

void report_no_such_system(struct loader *l, const char *name, struct src_pos pos)
{
	report_system(l, name, pos, false);
}

void report_system_of_service(struct loader *l, struct scalar name)
{
	report_system(l, name.text, name.pos, true);
}

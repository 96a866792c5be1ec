/* short_branches - finds and describes the domains that skip a level */
#include "model/short_branches.h"

#include "base/prose.h"
#include "model/level_names.h"
#include "model/names.h"

enum { MAX_NAMED = 4, MAX_SPELLED = 5 };

void list_hidden_parents(const struct model *m, domain_id parent, uint8_t level, domain_list *ret)
{
	vec_clear(ret);
	for (domain_id child = parent + 1; child < m->domains[parent].end;
	     child = m->domains[child].end)
		for (domain_id d = child; m->domains[d].is_hidden; d++)
			if (m->domains[d].level == level)
				vec_push(ret, d);
}

bool domains_skip_level_together(const struct model *m, domain_id a, domain_id b, uint8_t level)
{
	const domain_id x = domain_at_level(m, a, level), y = domain_at_level(m, b, level);

	return place_is_hidden(m, x) && place_is_hidden(m, y) &&
	       domain_written_parent(m, x) == domain_written_parent(m, y);
}

/* Returns the level of all domains that the hidden ones stand for, or 0 if they differ. */
static uint8_t common_written_level(const struct model *m, const domain_list *hidden)
{
	const uint8_t level = m->domains[place_written(m, *hidden->at)].level;

	VEC_EACH(d, hidden)
		if (m->domains[place_written(m, *d)].level != level)
			return 0;
	return level;
}

static void add_one_of_level(struct strbuf *sb, const struct model *m, uint8_t level)
{
	const char *noun = level_noun(level_label(m, level));

	sb_addf(sb, "%s %s", strchr("aeioAEIO", *noun) ? "an" : "a", noun);
}

void sb_add_levels_as_read(struct strbuf *sb, const struct model *m, const domain_list *domains)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const uint8_t level = common_written_level(m, domains);
	const size_t named = MIN(domains->len, MAX_NAMED);
	const char *names[MAX_NAMED];

	for (size_t i = 0; i < named; i++)
		names[i] = TEXT(&arena, sb_add_short, m, domains->at[i]);
	sb_add_names(sb, names, named, domains->len);
	sb_addf(sb, " %s ", prose_is_or_are(domains->len));
	if (domains->len == 1)
		add_one_of_level(sb, m, level);
	else
		sb_add_plural(sb, level ? level_noun(level_label(m, level)) : "domain");
}

void sb_add_skipped_level(struct strbuf *sb, const struct model *m, const domain_list *hidden)
{
	sb_add_levels_as_read(sb, m, hidden);
	sb_add(sb, " without ");
	add_one_of_level(sb, m, m->domains[*hidden->at].level);
}

static void open_parent(struct strbuf *sb, const struct model *m, domain_id parent)
{
	sb_addf(sb, "%s: {", parent == ROOT ? "topology" : place_name(m, parent));
}

/* Ends a mapping that has `spelled` of the children of a domain. */
static void close_parent(struct strbuf *sb, const struct model *m, domain_id parent, size_t spelled)
{
	domain_id child = parent + 1;

	while (spelled--)
		child = m->domains[child].end;
	sb_add(sb, child < m->domains[parent].end ? ", ...}" : "}");
}

void sb_add_level_written_out(struct strbuf *sb, const struct model *m, const domain_list *hidden)
{
	const domain_id parent = domain_written_parent(m, *hidden->at);
	const char *level = level_label(m, m->domains[*hidden->at].level);
	const size_t spelled = MIN(hidden->len, MAX_SPELLED);

	open_parent(sb, m, parent);
	for (size_t i = 0; i < spelled; i++) {
		const domain_id d = place_written(m, hidden->at[i]);

		sb_addf(sb, "%s%s-%s-%zu: ", i ? ", " : "", parent == ROOT ? "own" : place_name(m, parent),
		        level, i + 1);
		sb_addf(sb, domain_has_children(m, d) ? "{%s: ...}" : "[%s]", place_name(m, d));
	}
	close_parent(sb, m, parent, spelled);
}

bool sb_add_spelling_as_places(struct strbuf *sb, const struct model *m, const domain_list *hidden)
{
	CLEANUP(vec_release) domain_list guessed = {0};

	VEC_EACH(d, hidden)
		if (m->domains[place_written(m, *d)].has_guessed_level)
			vec_push(&guessed, *d);
	if (!guessed.len)
		return false;
	const domain_id parent = domain_written_parent(m, *guessed.at);

	VEC_KEEP(d, &guessed, domain_written_parent(m, *d) == parent);
	const size_t spelled = MIN(guessed.len, MAX_SPELLED);

	sb_addf(sb, "if %s is ", place_name(m, *guessed.at));
	add_one_of_level(sb, m, (uint8_t)(m->domains[parent].level + 1));
	sb_add(sb, ", write '");
	open_parent(sb, m, parent);
	for (size_t i = 0; i < spelled; i++)
		sb_addf(sb, "%s%s: []", i ? ", " : "", place_name(m, guessed.at[i]));
	close_parent(sb, m, parent, spelled);
	sb_addc(sb, '\'');
	return true;
}

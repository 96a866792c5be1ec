/*
 * search - finds names in the view with the focus, or among the domains. On a panel, shards are
 * searched if no domain matches, and vice versa.
 *
 * Names are compared in slices, from the selected one once around. The first match is selected at
 * once. The others are only counted, and the next event ends that.
 */
#include "ui/ui_p.h"

#include <stdlib.h>

#include "model/machine_names.h"
#include "model/names.h"
#include "ui/view/view_p.h"

#define FIRST_SLICE 20000u /* names that are compared before the next frame */

static uint64_t count_names(const struct ui *ui, const struct name_search *s)
{
	return s->names->count ? s->names->count(ui) : s->rows->n;
}

static place_id find_exact_place(const struct model *m, const char *word)
{
	place_id p;

	return place_resolve(m, word, strlen(word), &p, NULL, 0, NULL) == RESOLVE_OK ||
	               model_find_other_name(m, word, &p) ?
	           p :
	           ROOT;
}

/* Begins after name `from`, or before it if `by` is -1. `rows`: of the view. */
static void begin_search(struct ui *ui, const struct view_names *names, struct list *rows,
                         uint64_t from, int by)
{
	struct name_search *s = &ui->search;

	*s = (struct name_search){.names = names, .rows = rows, .from = from, .by = by};
	s->exact = find_exact_place(ui->m, ui->lasting.searched);
	s->end = s->left = count_names(ui, s);
	if (by > 0)
		s->at = from < s->end && from + 1 < s->end ? from + 1 : 0;
	else
		s->at = from && from < s->end ? from - 1 : s->end - 1;
}

static void go_to_match(struct ui *ui, const struct name_search *s)
{
	if (s->is_other_panel && s->names == ui->views[VIEW_SHARDS]->names)
		ui_focus(ui, VIEW_SHARDS);
	if (s->names->go)
		s->names->go(ui, s->match);
	else
		list_go(s->rows, (size_t)s->match);
}

static void compare_next_name(struct ui *ui, struct name_search *s)
{
	const uint64_t at = s->at;

	s->left--;
	if (s->by > 0)
		s->at = at + 1 < s->end ? at + 1 : 0;
	else
		s->at = at ? at - 1 : s->end - 1;
	if (!s->names->has(ui, at, ui->lasting.searched))
		return;
	if (!s->nmatches)
		s->match = at;
	s->nmatches++;
	s->position += at <= s->match;
}

/* Makes the search begin at the name that is the whole word. Returns false if there is none. */
static bool begin_at_exact_name(struct ui *ui)
{
	struct name_search *s = &ui->search;
	const uint64_t exact = s->names->find_exact ? s->names->find_exact(ui, ui->lasting.searched) :
	                                              NO_NAME;

	if (exact < s->end)
		s->at = exact;
	return exact < s->end;
}

static bool has_other_panel(const struct ui *ui, const struct view_names *names)
{
	return names == &domain_names || names == map_view.names ||
	       names == ui->views[VIEW_SHARDS]->names;
}

/* Searches the other panel: shards instead of domains, or domains instead of shards. */
static void search_other_panel(struct ui *ui, const struct view_names *searched)
{
	const struct view_names *shards = ui->views[VIEW_SHARDS]->names;

	begin_search(ui, searched == shards ? &domain_names : shards, ui_list(ui, VIEW_SHARDS),
	             UINT64_MAX, 1);
	ui->search.is_other_panel = true;
}

/* Reports the result after the last name, or continues in the other panel. */
static void end_search(struct ui *ui)
{
	const struct name_search s = ui->search;

	ui->search.names = NULL;
	if (s.nmatches > 1)
		ui_say(ui, "'%s': match %llu of %llu; %s %s for the next", ui->lasting.searched,
		       (unsigned long long)s.position, (unsigned long long)s.nmatches,
		       ui_press_word(ui, "press"), ui_key(ui, "search-next"));
	else if (s.nmatches && s.match == s.from)
		ui_say(ui, "No other %s matches '%s'", s.names->of, ui->lasting.searched);
	else if (s.nmatches)
		return;
	else if (s.is_other_panel)
		ui_say(ui, "No domain or shard matches '%s'", ui->lasting.searched);
	else if (has_other_panel(ui, s.names))
		search_other_panel(ui, s.names);
	else
		ui_say(ui, "No match for '%s'", ui->lasting.searched);
}

/* Compares up to `most` names of the current list. Returns their number. */
static uint32_t compare_names(struct ui *ui, uint32_t most)
{
	struct name_search *s = &ui->search;
	const bool had_match = s->nmatches > 0;
	uint32_t n = 0;

	for (; s->left && n < most; n++)
		compare_next_name(ui, s);
	if (s->nmatches && !had_match)
		go_to_match(ui, s);
	if (!s->left)
		end_search(ui);
	return n;
}

/* Background work can replace the names, for example with the result of a filter. */
static void follow_changed_names(struct ui *ui)
{
	const struct name_search s = ui->search;

	if (!s.names || count_names(ui, &s) == s.end)
		return;
	begin_search(ui, s.names, s.rows, s.from, s.by);
	ui->search.is_other_panel = s.is_other_panel;
	if (s.nmatches) /* it is selected already */
		ui->search.names = NULL;
}

bool search_work(struct ui *ui, uint32_t *budget)
{
	follow_changed_names(ui);
	while (ui->search.names && *budget)
		*budget -= compare_names(ui, *budget);
	return ui->search.names != NULL;
}

void search_stop(struct ui *ui)
{
	follow_changed_names(ui);
	while (ui->search.names && !ui->search.nmatches)
		compare_names(ui, FIRST_SLICE);
	ui->search.names = NULL;
}

/* Prefers a whole name to a longer one that comes first, also if only the other panel has it. */
static void prefer_exact_name(struct ui *ui)
{
	const struct name_search own = ui->search;

	if (begin_at_exact_name(ui) || !has_other_panel(ui, own.names))
		return;
	search_other_panel(ui, own.names);
	if (!begin_at_exact_name(ui))
		ui->search = own;
}

static void search_from_selection(struct ui *ui, int by, bool is_new)
{
	const struct view_names *domains = &domain_names,
	                        *names = ui_front(ui)->names ? ui_front(ui)->names : domains;
	struct list *rows = ui_front_list(ui);
	uint32_t budget = FIRST_SLICE;

	if (!ui->lasting.searched) {
		ui_say(ui, "No search yet. %s %s to search.", ui_press_word(ui, "Press"),
		       ui_key(ui, "search"));
		return;
	}
	begin_search(ui, names, rows, names->selected ? names->selected(ui) : rows->cur, by);
	if (is_new)
		prefer_exact_name(ui);
	search_work(ui, &budget);
}

void search_again(struct ui *ui, int by)
{
	search_from_selection(ui, by, false);
}

void search_for(struct ui *ui, const char *word)
{
	if (!*word)
		return;
	free(ui->lasting.searched);
	ui->lasting.searched = xstrdup(word);
	search_from_selection(ui, 1, true);
}

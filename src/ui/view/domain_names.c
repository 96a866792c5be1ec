/* domain_names - the names of all domains, which a search goes through in any view */
#include "model/name_parts.h"
#include "ui/view/view_p.h"

static uint64_t count_domain_names(const struct ui *ui)
{
	return (uint64_t)ui->m->ndomains + ui->m->nshared;
}

static uint64_t selected_domain_index(const struct ui *ui)
{
	place_id p = ui_place_in(ui, VIEW_DOMAINS);

	return p == NO_PLACE ? 0 : p;
}

static bool domain_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	return at != ROOT &&
	       (at == ui->search.exact || place_has_part(ui->m, (place_id)at, word, true));
}

static void go_to_domain_at(struct ui *ui, uint64_t at)
{
	ui_go(ui, (place_id)at);
}

static uint64_t find_exact_domain(const struct ui *ui, const char *word)
{
	(void)word; /* the search has looked it up */
	return ui->search.exact == ROOT ? NO_NAME : ui->search.exact;
}

const struct view_names domain_names = {"domain",           domain_name_has,
                                        count_domain_names, selected_domain_index,
                                        go_to_domain_at,    find_exact_domain};

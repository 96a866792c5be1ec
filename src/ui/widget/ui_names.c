/* ui_names - fits a name that no model has a label for */
#include "ui/widget/widget_p.h"

#include "base/name_fitting.h"
#include "base/text.h"

char *name_fit(const char *name, int cells, bool ascii)
{
	CLEANUP(sb_release) struct strbuf clean = {0}, fitted = {0};

	sb_add_clean(&clean, name, strlen(name));
	sb_add_fitted_name(&fitted, sb_text(&clean), (struct rival_names){0}, larger(cells, 0), ascii);
	return xstrdup(sb_text(&fitted));
}

void names_put(struct grid *g, int x, int y, int cells, enum text_style style, const char *name)
{
	CLEANUP(free_pointer) char *fitted = name_fit(name, cells, g->ascii);

	grid_put(g, x, y, cells, style, fitted);
}

/* next_page - finds out from a page of a list where the next one begins */
#include "import/next_page.h"

#include "import/exports.h"
#include "import/inventory/inventory_p.h"

uint64_t export_rows_before_next_page(const char *text, size_t len)
{
	CLEANUP(diag_release) struct diag_list diags = {.cap = 1};
	struct inventory inv;
	uint64_t rows = 0;

	inventory_init(&inv, &(struct import_options){0}, &diags);
	inventory_read(&inv, &(struct export){.name = "page", .text = text, .len = len});
	VEC_EACH(list, &inv.work->paged_lists)
		if (list->continues)
			rows = list->rows;
	inventory_release(&inv);
	return rows;
}

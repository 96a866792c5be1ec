/* next_page - finds out from a page of a list where the next one begins */
#ifndef IMPORT_NEXT_PAGE_H
#define IMPORT_NEXT_PAGE_H

#include <stddef.h>
#include <stdint.h>

/* Returns the number of rows in a page if another page follows, or else 0. */
uint64_t export_rows_before_next_page(const char *text, size_t len);

#endif

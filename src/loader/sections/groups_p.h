/* groups - selects a service's rows in a table; sections_p.h has report_services_left_out() */
#ifndef LOADER_SECTIONS_GROUPS_P_H
#define LOADER_SECTIONS_GROUPS_P_H

#include "loader/loader_p.h"

struct imported_export;

/*
 * If `t` selects several shards of a table, narrows them down to the rows with the name of a
 * service. Reports an error and returns false if there are none.
 */
bool select_own_rows(struct loader *l, struct imported_export *t, const char *service);

#endif

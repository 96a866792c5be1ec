/* column_names - the usual names of columns and labels, in any case and with any separators */
#ifndef IMPORT_COLUMN_NAMES_P_H
#define IMPORT_COLUMN_NAMES_P_H

#include "import/reader_p.h"
#include "import/text/slice_p.h"

/*
 * Returns the level that a heading or a label means, such as "az" for "Availability Zone", or NULL.
 */
const char *level_for_heading(struct slice word);
/*
 * Returns the position of a level in the usual order. The largest level is 0. Returns SIZE_MAX if
 * the level is unknown.
 */
size_t level_rank(const char *level);
enum heading_use {
	MACHINE_HEADING,
	GUEST_HEADING,     /* a virtual machine or a pod */
	ALIAS_HEADING,     /* an address or an ID */
	ATTRIBUTE_HEADING, /* not a location, but an owner, a model or a size */
};
/* Returns how well a heading fits a column of this use. 0 is best; SIZE_MAX means not at all. */
size_t heading_rank(struct slice heading, enum heading_use use);
static inline bool is_heading_of(struct slice heading, enum heading_use use)
{
	return heading_rank(heading, use) != SIZE_MAX;
}
/* Returns whether a heading, such as "Power state", is about whether the machine is up. */
bool is_state_heading(struct slice heading);
/*
 * Returns whether a heading can mean a count, such as "rack_units" or "Cores". The column is a
 * count if all its cells are numbers as well.
 */
bool is_count_heading(struct slice heading);
/* Returns whether a heading is a name, apart from case and separators: "Power Feed", "power_feed". */
bool is_heading_named(struct slice heading, const char *name);
/* Returns the level that --level sets for a column or a label, or NULL. */
const char *level_set_by_user(struct reader *r, struct slice label);

#endif

/* name_parts - finds places by a part of their name or path, for completion, search and errors */
#ifndef MODEL_NAME_PARTS_H
#define MODEL_NAME_PARTS_H

#include "model/names.h"

/*
 * Returns whether a name ends with the typed text, or contains it `anywhere`, in any letter case.
 * An ellipsis in the text, as in a name that a screen has shortened, stands for anything.
 */
bool name_has_part(const char *name, const char *typed, bool anywhere);
/* The same for a place. In "fr5/rack-02", each word before a slash is a part of an ancestor. */
bool place_has_part(const struct model *m, place_id p, const char *typed, bool anywhere);
/* Adds the whole names that a part can mean: "'a-1' or 'b-1'". Adds nothing if there are none. */
void sb_add_places_with_part(struct strbuf *sb, const struct model *m, const char *typed);

#endif

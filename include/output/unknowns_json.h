/* unknowns_json - the unknowns below an answer of `can`, `batches` or `whatif`, as JSON */
#ifndef OUTPUT_UNKNOWNS_JSON_H
#define OUTPUT_UNKNOWNS_JSON_H

#include "analysis/unknowns/answer_basis.h"
#include "analysis/unknowns/unknowns.h"
#include "analysis/whatif/failure_caveats.h"
#include "analysis/worst/uncertain_failures.h"
#include "output/json.h"

/* Writes the members about the setting of an unknown, which must have one. */
void json_assumed_setting(struct json *j, const struct unknown *u);
/* Writes the member `assumes`, if the unknown is about what a system assumes. */
void json_assumes(struct json *j, const struct model *m, const struct answer_basis *basis,
                  const struct step *approved);
/* Writes the member `doubts`: the `deciding` unknowns, one for each ID, and then the others. */
void json_unknowns(struct json *j, const struct model *m, const unknown_list *deciding);

/*
 * Writes `assumes` for the result of a state's steps, if it assumes anything, and `doubts` if an
 * unknown decides it.
 */
void json_unknowns_of_steps(struct json *j, const struct state *s);

/* Adds the member `in_doubt`, if there is any doubt. */
void json_uncertain_failures(struct json *j, const struct uncertain_failures *found);
/* Adds the member `failure_caveats`, unless the list is empty and complete. */
void json_caveat_list(struct json *j, const struct model *m, const caveat_list *all,
                      bool is_complete);
/* The same for the single failures of an analysis. */
void json_failure_caveats(struct json *j, struct analysis *a, struct caveat_filter only);

#endif

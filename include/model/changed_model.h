/*
 * changed_model - the one way to get the model that edits lead to.
 *
 * The result is what loading the edited text gives. Domains and the services and shards of the file
 * keep their numbers, and what options have set in the model stays.
 *
 *	CLEANUP(changed_model_release) struct changed_model then;
 *
 *	if (change_model(m, &text, &change, &then))
 *		use(then.model);
 */
#ifndef MODEL_CHANGED_MODEL_H
#define MODEL_CHANGED_MODEL_H

#include "model/edits.h"

/*
 * The text that a model was loaded from: see rewrite_text_of_model(). A shared page has a zeroed
 * one.
 */
struct model_text {
	const struct source *source;
	size_t bytes;
	/*
	 * Returns NULL if the change can't be written. `*ret_is_shared` is as in struct changed_model.
	 */
	struct model *(*load)(const struct source *source, const struct model *m,
	                      const struct model_change *change, bool *ret_is_shared);
};

struct changed_model {
	struct model *model;
	bool is_shared; /* other services use the text of a changed setting, too, by an alias */
	struct model *loaded, *with_members; /* private */
};

/* Returns false if the change doesn't fit, or makes the file invalid. `ret` borrows from `m`. */
bool change_model(const struct model *m, const struct model_text *text,
                  const struct model_change *change, struct changed_model *ret);
void changed_model_release(struct changed_model *c);

/* Returns whether change_model() has to load the text, which takes longest. */
bool change_needs_loading(const struct model *m, const struct model_text *text,
                          const struct model_change *change);

#endif

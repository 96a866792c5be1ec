/*
 * changed_model - the one way to get the model that edits lead to.
 *
 * The result is what loading the edited text gives. Domains and the services and shards of the file
 * keep their numbers, and the effects of --may-stop and --assume stay.
 *
 *	CLEANUP(changed_model_release) struct changed_model then;
 *
 *	if (change_model(m, &text, &change, &then))
 *		use(then.model);
 */
#ifndef MODEL_CHANGED_MODEL_H
#define MODEL_CHANGED_MODEL_H

#include "model/edits.h"
#include "model/service.h"

/* A setting that takes the place of the written one. A NULL value removes that. */
struct setting_override {
	uint32_t service;
	struct written_setting setting;
};

/* How to load a text for a trial that no edit can express. */
struct text_variation {
	/* empty domains that come after the file's own, which keep their numbers */
	uint8_t level;
	uint32_t new_domains;
	const struct model *original; /* its domains keep their numbers */
	const struct setting_override *settings;
	size_t nsettings;
};
struct varied_text;

/* A service that gets a setting of another one, through an alias or a merge key. */
struct inherited_setting {
	uint32_t from, to;
};
typedef VEC(struct inherited_setting) inherited_settings;

/*
 * The text that a model was loaded from, as rewrite_text_of_model() returns it. If it is zeroed, as
 * in a shared page, replicas are changed in memory and settings can't be changed.
 */
struct model_text {
	const struct source *source;
	size_t bytes; /* the size of the text, with the files that it includes */
	/*
	 * Writes the change into a copy of the text, and loads that. Returns NULL if either fails. Sets
	 * `*ret_is_shared` if a YAML alias makes a changed setting apply to other services as well.
	 */
	struct model *(*load)(const struct source *source, const struct model *m,
	                      const struct model_change *change, bool *ret_is_shared);
	/* Lists the services that would get a setting of the change, although it doesn't name them. */
	void (*find_inherited)(const struct source *source, const struct model *m,
	                       const struct model_change *change, inherited_settings *ret);
	/* Like `load`, but keeps the changed text, for further changes. Returns false with a reason. */
	bool (*edit)(const struct source *source, const struct model *m,
	             const struct model_change *change, struct varied_text *ret, struct strbuf *why);
	/* Loads a copy of the text with a variation, which it borrows. Returns false if that fails. */
	bool (*vary)(const struct source *source, const struct text_variation *variation,
	             struct varied_text *ret);
	void (*release_varied)(struct varied_text *varied);
};

/* A model with a variation or with edits, and a text that loads as that model. */
struct varied_text {
	struct model *model;
	struct model_text text;
	struct source *own_source; /* that of `text` */
};

/* Does nothing if it is zeroed. */
static inline void varied_text_release(struct varied_text *varied)
{
	if (varied->own_source)
		varied->text.release_varied(varied);
}

struct changed_model {
	struct model *model; /* NULL if the change was refused */
	struct strbuf why;   /* the reason for a refusal; not sanitized */
	bool is_shared;      /* a YAML alias makes a changed setting apply to other services as well */
	struct model *loaded;       /* from the changed text; NULL if only members changed, in memory */
	struct model *with_members; /* private */
};

/*
 * Returns false if the change doesn't fit the model, or makes the file invalid. Release `ret` in
 * any case, and before `m`, from which it borrows.
 */
bool change_model(const struct model *m, const struct model_text *text,
                  const struct model_change *change, struct changed_model *ret);
void changed_model_release(struct changed_model *c);
/*
 * Like change_model(), but writes all of the change into a copy of the text. If the text can't
 * express it, returns false, adds the reason, and leaves `ret` zeroed.
 */
bool change_text(const struct model *m, const struct model_text *text,
                 const struct model_change *change, struct varied_text *ret, struct strbuf *why);
/*
 * Loads the text of `m` with a variation, which it borrows. Returns false, and leaves `ret` zeroed,
 * if there is no text, or it doesn't load as a model with the same domains.
 */
bool vary_text(const struct model *m, const struct model_text *text,
               const struct text_variation *variation, struct varied_text *ret);

#endif

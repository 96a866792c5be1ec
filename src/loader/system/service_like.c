/* service_like - `like` on a service: the system that it works like, whatever `system` calls it */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "loader/system/system_p.h"
#include "systems/patterns.h"

/* Returns whether `like` would replace a model that the name in `system` has already. */
static bool has_own_model(struct loader *l, const char *name)
{
	return is_system_name(l, name) && (is_own_system(l, name) || !is_product_without_model(name));
}

static void report_like_beside_model(struct loader *l, const struct service_draft *draft)
{
	const char *name = shown(l, draft->system.text);
	struct diag *d = error_at(l, CLASHING_KEYS, draft->like.pos, MSG_LIKE_BESIDE_MODEL, name);

	add_hint(l, d, "remove 'like'");
	d->alternative = "if it is another product, give it another name in 'system'";
}

/* Gives the key to a system of the file that has a parameter with this name. */
static bool set_like_as_parameter(struct loader *l, struct service_draft *draft)
{
	const char *name = draft->system.text;
	const struct system *own = is_own_system(l, name) ? find_system(l, name, draft->system.pos) :
	                                                    NULL;

	if (!own || !find_parameter(&own->params, "like"))
		return false;
	vec_push(&draft->params,
	         (struct parameter){
				 .name = "like", .key = draft->like.pos, .value = draft->like, .is_set = true});
	return true;
}

void take_like(struct loader *l, struct service_draft *draft)
{
	if (!draft->like.text)
		return;
	if (draft->system.text && has_own_model(l, draft->system.text)) {
		if (!set_like_as_parameter(l, draft))
			report_like_beside_model(l, draft);
		draft->like.text = NULL;
		return;
	}
	if (draft->system.text && is_system_name(l, draft->system.text))
		keep_values_of_known_product(l, draft);
	draft->label = draft->system.text;
	draft->system = draft->like;
	draft->service.like = arena_strdup(&l->builder.model->arena, shown(l, draft->like.text));
}

void name_product(struct loader *l, struct service_draft *draft)
{
	const char *name = draft->like.text ? draft->label : draft->system.text;

	if (name && (draft->like.text || (!is_own_system(l, name) && is_product_without_model(name))))
		draft->service.product = arena_strdup(&l->builder.model->arena, shown(l, name));
}

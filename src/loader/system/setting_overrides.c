/* setting_overrides - drops a default of the cluster if the service also has its own value */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

static bool is_cluster_default(struct loader *l, const struct service_draft *draft,
                               const struct parameter *p)
{
	const char *written = name_as_written(p);
	const char *of_variable = product_setting_of_variable(&draft->settings, written, &l->arena);

	return product_settings_find(&draft->settings, "yields", of_variable ? of_variable : written);
}

static bool has_own_value(struct loader *l, const struct service_draft *draft,
                          const struct system *system, const char *target)
{
	const bool size_is_count = draft->size.text && is_whole_number(draft->size.text);

	if (!strcmp(target, REPLICATION_FACTOR) && (draft->factor.text || size_is_count))
		return true;
	VEC_EACH(p, &draft->params)
		if (text_is_same_word(name_set_by(system, p->name), target) &&
		    !is_cluster_default(l, draft, p))
			return true;
	return false;
}

void drop_overridden_defaults(struct loader *l, struct service_draft *draft,
                              const struct system *system)
{
	parameter_list kept = {0};

	VEC_EACH(p, &draft->params)
		if (is_cluster_default(l, draft, p) &&
		    has_own_value(l, draft, system, name_set_by(system, p->name)))
			vec_push(&draft->unmodeled, (struct scalar){name_as_written(p), p->key});
		else
			vec_push(&kept, *p);
	vec_free(&draft->params);
	draft->params = kept;
}

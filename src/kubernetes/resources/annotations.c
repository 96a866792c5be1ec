/* annotations - reads what the annotations of faultline say about a workload */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "kubernetes/workloads_p.h"

void read_annotations(const struct resource *r, const struct yaml_node *metadata,
                      struct workload *w)
{
	YAML_EACH(k, yaml_get(metadata, "annotations")) {
		if (!k->value || !yaml_text(k) || strncmp(k->text, "faultline/", strlen("faultline/")) != 0)
			continue;
		if (r->unknown_value && yaml_text(k->value) && strchr(k->value->text, '$'))
			continue;
		if (yaml_is(k, "faultline/system") && yaml_text(k->value)) {
			w->result.system = k->value->text;
			w->system_pos = k->value->pos;
			w->system_is_set = true;
		} else if (yaml_is(k, "faultline/survive") &&
		           text_is_any_of(yaml_text(k->value), "zone", "node", "none")) {
			w->survive = k->value->text;
		} else if (yaml_is(k, "faultline/survive")) {
			add_resource_error(r, "FL043", k->value, MSG_BAD_SURVIVE_ANNOTATION);
		} else {
			add_resource_error(r, "FL020", k, MSG_UNKNOWN_ANNOTATION, k->text);
		}
	}
}

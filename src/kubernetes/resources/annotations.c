/* annotations - reads what the annotations of faultline say about a workload */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/workloads_p.h"

void read_annotations(const struct resource *r, const struct yaml_node *metadata,
                      struct workload *w)
{
	YAML_EACH(k, yaml_get(metadata, "annotations")) {
		if (!k->value || !yaml_text(k) || strncmp(k->text, "faultline/", strlen("faultline/")) != 0)
			continue;
		const char *value = yaml_text(yaml_value_of(k));

		if (r->unknown_value && value && strchr(value, '$'))
			continue;
		if (yaml_is(k, "faultline/system") && value) {
			w->result.system = value;
			w->system_pos = k->value->pos;
			w->system_is_set = true;
		} else if (yaml_is(k, "faultline/survive") &&
		           text_is_any_of(value, "zone", "node", "none")) {
			w->survive = value;
			w->is_survive_own = true;
		} else if (yaml_is(k, "faultline/survive")) {
			add_resource_error(r, "FL043", k->value, MSG_BAD_SURVIVE_ANNOTATION);
		} else if (yaml_is(k, "faultline/zone-aware") && text_is_any_of(value, "true", "false")) {
			w->is_zone_aware = !strcmp(value, "true");
		} else if (yaml_is(k, "faultline/zone-aware")) {
			add_resource_error(r, "FL043", k->value, MSG_BAD_ZONE_AWARE_ANNOTATION);
		} else {
			add_resource_error(r, "FL020", k, MSG_UNKNOWN_ANNOTATION, k->text);
		}
	}
}

/* product_settings - finds a setting of the product that a workload runs */
#include <string.h>

#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/workloads_p.h"

static const char *find_variable(const struct workload *w, const char *name)
{
	YAML_EACH(container, w->containers)
		YAML_EACH(variable, yaml_get(container, "env")) {
			const char *value = yaml_text(yaml_get(variable, "value"));

			if (yaml_is(yaml_get(variable, "name"), name))
				return value ? value : yaml_get(variable, "valueFrom") ? "$" : "";
		}
	return NULL;
}

/* Returns the rest of a line such as "name: value", "name=value" or "-Ename=value"; or NULL. */
static const char *find_line(struct arena *a, const char *text, const char *name)
{
	for (const char *at = text; (at = strstr(at, name)); at++) {
		const char *value = at + strlen(name);
		const bool is_option = at - text >= 2 &&
		                       (!strncmp(at - 2, "-E", 2) || !strncmp(at - 2, "--", 2));

		value += strspn(value, " ");
		if ((at > text && !is_option && !strchr(" \t\n", at[-1])) ||
		    (*value != ':' && *value != '='))
			continue;
		value += 1 + strspn(value + 1, " \"'");
		size_t len = strcspn(value, "#\r\n");

		while (len && strchr(" \"'", value[len - 1]))
			len--;
		return len ? arena_strndup(a, value, len) : "$"; /* it may go on in the next line */
	}
	return NULL;
}

const char *find_configured(struct arena *a, const struct workload *w, const char *configuration,
                            const char *names)
{
	for (const char *at = names; *at; at += strspn(at, " ")) {
		const char *name = arena_strndup(a, at, strcspn(at, " "));
		const char *value = find_variable(w, name);

		if (value || (value = find_line(a, configuration, name)))
			return value;
		at += strlen(name);
	}
	return NULL;
}

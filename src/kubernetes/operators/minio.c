/* minio - tenants of the MinIO operator */
#include <string.h>

#include "base/mem.h"
#include "base/messages.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/workloads_p.h"

/* Returns the value of the variable for parity in a list `env`, or NULL. */
static const char *find_parity_variable(const struct yaml_node *env)
{
	YAML_EACH(v, env)
		if (yaml_is(yaml_get(v, "name"), PARITY_VARIABLE))
			return yaml_text(yaml_get(v, "value"));
	return NULL;
}

/* The text of the tenant's file of variables, or NULL if no Secret has it in plain text. */
static const char *find_configuration(const struct resource *tenant, const char *name)
{
	const struct resource *found = NULL;

	VEC_EACH(r, &tenant->m->secrets)
		if (!strcmp(r->name, name) && !strcmp(r->namespace, tenant->namespace) &&
		    is_closer(r, found, tenant))
			found = r;
	return found ? yaml_text(yaml_get(yaml_get(found->node, "stringData"), "config.env")) : NULL;
}

/* The value in the last line such as: export MINIO_STORAGE_CLASS_STANDARD="EC:2". Or NULL. */
static const char *find_exported_class(const char *text)
{
	const char *class = NULL;

	for (const char *line = text; *line; line += strcspn(line, "\n")) {
		line += strspn(line, " \t\n");
		if (!strncmp(line, "export ", strlen("export ")))
			line += strlen("export ");
		if (!strncmp(line, PARITY_VARIABLE "=", strlen(PARITY_VARIABLE "="))) {
			class = line + strlen(PARITY_VARIABLE "=");
			class += strspn(class, "\"'");
		}
	}
	return class;
}

/* The storage class that sets the parity, or NULL for the default. */
static const char *find_class(const struct resource *r)
{
	const char *class = find_parity_variable(yaml_get(r->spec, "env"));
	const struct yaml_node *secret = yaml_path(r->spec, "configuration.name");

	if (!yaml_text(secret))
		return class;
	const char *text = find_configuration(r, secret->text);
	if (text && find_exported_class(text))
		return find_exported_class(text);
	if (!text && !class) {
		struct diag_list *diags = r->m->files.at[r->file].diags;
		struct diag *d = diag_add(diags, "FL605", SEVERITY_NOTE, secret->pos, MSG_DEFAULT_PARITY,
		                          r->name);

		d->service = r->name;
		diag_hint(diags, d, "set " PARITY_VARIABLE " in spec.env");
	}
	return class;
}

/* A list with one item, as the claims of a StatefulSet are. */
static const struct yaml_node *list_of(struct arena *a, const struct yaml_node *item)
{
	struct yaml_node only = *item, list = {.kind = YAML_LIST, .pos = item->pos};

	only.next = NULL;
	list.first = arena_copy(a, &only, sizeof(only));
	return arena_copy(a, &list, sizeof(list));
}

static void read_pool(const struct resource *r, const struct yaml_node *pool, const char *pool_name,
                      const char *class)
{
	const struct label_pair pairs[] = {
		{"v1.min.io/tenant", r->name}, {"v1.min.io/pool", pool_name}, {NULL, NULL},
	};
	const struct yaml_node *claim = yaml_get(pool, "volumeClaimTemplate");
	struct arena *a = &r->m->arena;
	struct workload *w =
		add_workload(r, arena_printf(a, "%s-%s", r->name, pool_name), yaml_get(pool, "servers"), 0);

	w->rules.labels = with_labels(r, pairs, read_labels(a, yaml_get(pool, "labels")));
	w->rules.revision_label = STATEFUL_REVISION;
	w->selector = selector_for(r, pairs, 2);
	w->claims = claim ? list_of(a, claim) : NULL;
	w->count_key = "servers";
	w->data = erasure_set_of(a, w->result.replicas,
	                         replica_number(r, yaml_get(pool, "volumesPerServer"), 1), class);
	read_pod_rules(a, pool, &w->rules);
	set_requests(r, w, pool);
	set_system(w, "minio", NEEDS_DATA, "the pool");
	add_budget(r, (struct budget){
		.selector = w->selector, .is_fixed = true,
		.min_available = arena_printf(a, "%u", w->result.replicas / 2 + 1),
	});
}

void read_minio_tenant(const struct resource *r)
{
	const char *class = find_class(r);
	unsigned number = 0;

	YAML_EACH(pool, yaml_get(r->spec, "pools")) {
		const char *name = yaml_text(yaml_get(pool, "name"));

		read_pool(r, pool, name ? name : arena_printf(&r->m->arena, "ss-%u", number), class);
		number++;
	}
}

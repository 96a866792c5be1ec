/* config_maps - finds in its configuration what a workload runs, and whether its pods vote */
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/workloads_p.h"
#include "systems/catalog.h"

#define JETSTREAM_SYSTEM "nats-jetstream"

/* ---- the text of the configuration ---- */

static void add_without_comments(struct strbuf *sb, const char *text)
{
	while (text && *text) {
		const size_t len = strcspn(text, "\n");
		const char *first = text + strspn(text, " \t");

		if (*first != '#' && strncmp(first, "//", 2) != 0)
			sb_addn(sb, text, len);
		sb_addc(sb, '\n');
		text += len + (text[len] == '\n');
	}
}

bool mounts_config(const struct workload *w, const char *name)
{
	YAML_EACH(v, w->mounted) {
		if (yaml_is(yaml_path(v, "configMap.name"), name))
			return true;
		YAML_EACH(s, yaml_path(v, "projected.sources"))
			if (yaml_is(yaml_path(s, "configMap.name"), name))
				return true;
	}
	return false;
}

static bool is_in_reach(const struct manifests *m, const struct workload *w,
                        const struct resource *map)
{
	return may_be_in_namespace(w, map->namespace, map->names_no_namespace) &&
	       m->files.at[map->file].scope == m->files.at[w->result.file].scope;
}

static void add_config_maps(struct strbuf *sb, const struct manifests *m, const struct workload *w)
{
	VEC_EACH(map, &m->config_maps) {
		if (!is_in_reach(m, w, map) || !mounts_config(w, map->name))
			continue;
		YAML_EACH(key, yaml_get(map->node, "data"))
			add_without_comments(sb, yaml_text(yaml_value_of(key)));
	}
}

static void add_variables(struct strbuf *sb, const struct workload *w)
{
	YAML_EACH(container, w->containers)
		YAML_EACH(variable, yaml_get(container, "env"))
			add_without_comments(sb, yaml_text(yaml_get(variable, "value")));
}

void sb_add_configuration(struct strbuf *sb, const struct manifests *m, const struct workload *w)
{
	add_config_maps(sb, m, w);
	add_variables(sb, w);
	YAML_EACH(container, w->containers) {
		YAML_EACH(word, yaml_get(container, "command"))
			add_without_comments(sb, yaml_text(word));
		YAML_EACH(word, yaml_get(container, "args"))
			add_without_comments(sb, yaml_text(word));
	}
}

/* Returns whether the name of a Secret says that it has keys or passwords, and no settings. */
static bool has_only_credentials(const char *name)
{
	static const char *const words[] = {"tls", "ssl", "cert", "store", "jks", "jaas", "passw"};

	ARRAY_EACH(word, words, COUNT_OF(words))
		if (name && strstr(name, *word))
			return true;
	return false;
}

/* `source` is a volume, or a source of a projected one. */
static bool is_unread_source(const struct manifests *m, const struct workload *w,
                             const struct yaml_node *source)
{
	const struct yaml_node *secret = yaml_get(source, "secret");
	const struct yaml_node *name = yaml_path(source, "configMap.name");

	if (secret)
		return !has_only_credentials(yaml_text(yaml_get(secret, "secretName"))) &&
		       !has_only_credentials(yaml_text(yaml_get(secret, "name")));
	VEC_EACH(map, &m->config_maps)
		if (yaml_is(name, map->name) && is_in_reach(m, w, map))
			return false;
	return name != NULL;
}

bool has_unread_configuration(const struct manifests *m, const struct workload *w)
{
	YAML_EACH(container, w->containers)
		if (yaml_first(yaml_get(container, "envFrom")))
			return true;
	YAML_EACH(volume, w->mounted) {
		if (is_unread_source(m, w, volume))
			return true;
		YAML_EACH(source, yaml_path(volume, "projected.sources"))
			if (is_unread_source(m, w, source))
				return true;
	}
	return false;
}

/* ---- JetStream, which elects leaders, unlike the rest of NATS ---- */

#define JETSTREAM "jetstream"

/* Whether the text behind a key is a value that enables it: " {...}", ": true", "\": {...}". */
static bool is_enabling(const char *text)
{
	static const char *const on[] = {"{", "true", "enable", "yes", "on", NULL};
	const char *value = text + strspn(text, "\" \t\r\n:=");

	for (const char *const *word = on; *word; word++)
		if (!ascii_ncasecmp(value, *word, strlen(*word)))
			return value > text || *value == '{';
	return false;
}

static bool enables_jetstream(const char *config)
{
	for (const char *at = config; (at = strstr(at, JETSTREAM)); at += strlen(JETSTREAM)) {
		bool is_key = at == config || strchr(" \t\n\"{,;", at[-1]);

		if (is_key && is_enabling(at + strlen(JETSTREAM)))
			return true;
	}
	return false;
}

/* ---- all systems ---- */

/* Returns whether a rule with `config` is about the pods of this system. */
static bool depends_on_config(const char *system)
{
	const struct pod_products products = builtin_pod_products();

	ARRAY_EACH(product, products.at, products.n)
		ARRAY_EACH(rule, product->signs->rules, product->signs->nrules)
			if (rule->patterns[FACT_CONFIG].n && (!rule->of || text_is_any_of(system, rule->of)))
				return true;
	return false;
}

static void apply_config_rules(const struct manifests *m, struct workload *w)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(vec_release) VEC(const char *) lines = {0};
	char *rest;

	if (w->system_is_set || !depends_on_config(w->result.system))
		return;
	add_config_maps(&text, m, w);
	if (!text.len)
		return;
	for (char *line = strtok_r(text.text, "\r\n", &rest); line; line = strtok_r(NULL, "\r\n", &rest))
		vec_push(&lines, line + strspn(line, " \t"));
	find_system_by_config(w, (struct text_array){lines.at, (uint32_t)lines.len});
}

void apply_configuration(const struct manifests *m, struct workload *w)
{
	apply_config_rules(m, w);
	const struct pod_signs *signs = builtin_pod_signs(w->result.system);
	const bool is_nats = text_is_any_of(w->result.system, JETSTREAM_SYSTEM);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!is_nats && (!signs->no_votes_with.n || w->system_is_set))
		return;
	add_config_maps(&text, m, w);
	if (is_nats) {
		if (enables_jetstream(sb_text(&text)))
			w->need = NEEDS_MAJORITY;
		return;
	}
	add_variables(&text, w);
	if (pod_config_turns_votes_off(signs, sb_text(&text))) {
		w->need = NEEDS_ONE;
		w->has_no_data = !yaml_first(w->claims);
	}
}

/*
 * jetstream - finds out whether servers of NATS have JetStream
 *
 * JetStream elects leaders, unlike the rest of NATS. An option enables it, or a configuration. If
 * that is not among the files, the disks of the pods show it, unless they are for accounts.
 */
#include <fnmatch.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "manifests/workloads_p.h"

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

/* A line of a comment begins with "#" or "//". */
static bool is_in_comment(const char *text, const char *at)
{
	while (at > text && at[-1] != '\n')
		at--;
	at += strspn(at, " \t");
	return *at == '#' || !strncmp(at, "//", 2);
}

static bool enables_jetstream(const char *config)
{
	for (const char *at = config; (at = strstr(at, JETSTREAM)); at += strlen(JETSTREAM)) {
		bool is_key = at == config || strchr(" \t\n\"{,;", at[-1]);

		if (is_key && !is_in_comment(config, at) && is_enabling(at + strlen(JETSTREAM)))
			return true;
	}
	return false;
}

void read_config_map(const struct resource *r)
{
	struct jetstream_config c = {r->name, r->space, r->file, r->m->jetstream_configs};

	YAML_EACH(k, yaml_get(r->node, "data"))
		if (yaml_text(k->value) && enables_jetstream(k->value->text)) {
			r->m->jetstream_configs = arena_copy(&r->m->arena, &c, sizeof(c));
			return;
		}
}

static bool mounts_config(const struct workload *w, const char *name)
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

bool is_jetstream_configured(const struct manifests *m, const struct workload *w)
{
	for (const struct jetstream_config *c = m->jetstream_configs; c; c = c->next)
		if (!strcmp(c->space, w->result.space) && mounts_config(w, c->name) &&
		    m->files.at[c->file].scope == m->files.at[w->result.file].scope)
			return true;
	return false;
}

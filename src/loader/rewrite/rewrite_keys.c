/* rewrite_keys - sets keys of services in a text, in the style of their mappings */
#include "loader/rewrite/rewrite_p.h"

#include "base/ascii.h"
#include "base/table.h"
#include "model/service.h"

struct key_writer {
	const struct source *source; /* the file of the service */
	const struct text_node *fields;
	text_changes changes;
	struct rewritten *ret;
};

/* Ignores merged keys, because a new one overrides them. */
static const struct text_node *find_key(const struct text_node *mapping, const char *name)
{
	for (const struct text_node *key = mapping->first; key; key = key->next->next)
		if (key->kind == EVENT_SCALAR && !ascii_casecmp(key->text, name))
			return key;
	return NULL;
}

/* Settings read best between the system and the replicas. */
static const struct text_node *key_after_settings(const struct text_node *mapping)
{
	static const char *const names[] = {"replicas", "shards", "groups"};

	ARRAY_EACH(name, names, COUNT_OF(names))
		if (find_key(mapping, *name))
			return find_key(mapping, *name);
	return mapping->first;
}

static void write_key(struct key_writer *w, const struct setting_edit *setting)
{
	const struct text_node *old = find_key(w->fields, setting->key);
	struct strbuf text = {0};
	struct text_change change;

	if (!old && *setting->replaces)
		old = find_key(w->fields, setting->replaces);
	sb_addf(&text, "%s: %s", setting->key, setting->value);
	if (old) {
		change.start = old->start;
		change.end = old->next->end;
	} else {
		change.start = change.end = key_after_settings(w->fields)->start;
		sb_add_separator(&text, w->source, w->fields->flow, change.start, "");
	}
	change.text = sb_to_arena(&text, &w->ret->arena);
	vec_push(&w->changes, change);
}

static bool is_set_again(const struct model_change *change, const struct setting_edit *setting)
{
	ARRAY_EACH(later, change->settings, change->nsettings)
		if (later > setting && later->service == setting->service &&
		    !strcmp(later->key, setting->key))
			return true;
	return false;
}

/* Returns whether a range in the key of a service also declares others. */
static bool shares_entry(const struct model *m, uint32_t service)
{
	const struct service *own = &m->services[service];

	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv != own && !sv->implied && !memcmp(&sv->pos, &own->pos, sizeof(sv->pos)))
			return true;
	return false;
}

static bool write_keys_of(const struct source *source, const struct model *m, uint32_t service,
                          const struct model_change *change, struct rewritten *ret)
{
	struct text_entry entry = {.key_pos = m->services[service].pos};
	struct key_writer w = {.source = source_file(source, entry.key_pos.file), .ret = ret};
	CLEANUP(nodes_release) struct text_nodes nodes = {0};

	nodes_read(&nodes, w.source, &entry, 1);
	w.fields = entry.value;
	if (!w.fields || w.fields->kind != EVENT_MAPPING || !w.fields->first)
		return false;
	ret->is_shared |= w.fields->aliases || shares_entry(m, service);
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (setting->service == service && !is_set_again(change, setting))
			write_key(&w, setting);
	const bool ok = add_text_changes(ret, w.source, &w.changes);
	vec_free(&w.changes);
	return ok;
}

bool rewrite_keys(const struct source *source, const struct model *m,
                  const struct model_change *change, struct rewritten *ret)
{
	CLEANUP(table_release) struct table written = {0};

	ARRAY_EACH(setting, change->settings, change->nsettings) {
		if (table_first(&written, setting->service) != TABLE_END)
			continue;
		table_add(&written, setting->service, 0);
		if (!write_keys_of(source, m, setting->service, change, ret))
			return false;
	}
	return true;
}

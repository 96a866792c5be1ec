/* inheritance - finds the services that get a key from another one, through YAML's anchors */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/table.h"
#include "loader/rewrite/rewrite_p.h"
#include "model/service.h"

int by_key_position(const void *a, const void *b)
{
	const struct src_pos x = ((const struct text_entry *)a)->key_pos;
	const struct src_pos y = ((const struct text_entry *)b)->key_pos;

	return order_by(ORDER(x.line, y.line), ORDER(x.col, y.col));
}

const struct text_node *find_own_key(const struct text_node *mapping, const char *name)
{
	for (const struct text_node *key = mapping->first; key; key = key->next->next)
		if (key->kind == EVENT_SCALAR && !ascii_casecmp(key->text, name))
			return key;
	return NULL;
}

const char *key_to_write(const struct text_node *service, const struct setting_edit *setting)
{
	const bool keeps_name = service->aliases && find_own_key(service, setting->replaces);

	if (!strcmp(setting->key, "system") && yaml_key(&service->meaning, "like"))
		return "like";
	return keeps_name ? setting->replaces : setting->key;
}

void service_texts_release(struct service_texts *t)
{
	nodes_release(&t->nodes);
	vec_free(&t->entries);
	*t = (struct service_texts){0};
}

static void read_services(struct service_texts *t, const struct source *file, const struct model *m)
{
	CLEANUP(table_release) struct table listed = {0};

	if (t->file == file)
		return;
	service_texts_release(t);
	t->file = file;
	ARRAY_EACH(sv, m->services, model_count_own_services(m)) {
		const uint32_t next = (uint32_t)t->entries.len;

		if (sv->pos.file == file->file &&
		    table_find_or_add(&listed, hash_pair(sv->pos.line, sv->pos.col), next) == next)
			vec_push(&t->entries, (struct text_entry){.key_pos = sv->pos});
	}
	vec_sort(&t->entries, by_key_position);
	nodes_read(&t->nodes, file, t->entries.at, t->entries.len);
}

/* Returns NULL if the service is in another file. */
static const struct text_node *text_of_service(const struct service_texts *t,
                                               const struct service *sv)
{
	const struct text_entry key = {.key_pos = sv->pos};

	if (sv->pos.file != t->file->file)
		return NULL;
	const struct text_entry *entry = bsearch(&key, t->entries.at, t->entries.len, sizeof(key),
	                                         by_key_position);

	return entry ? entry->value : NULL;
}

/*
 * Returns the mapping that gives `node` its value for a key, if `owner` has that key; or NULL. An
 * own key wins over merged ones, and in a list of merged mappings the first one wins.
 */
static const struct text_node *find_giver(const struct text_node *node, const char *key,
                                          const struct text_node *owner)
{
	const struct text_node *giver = NULL;

	if (!node || node == owner)
		return node;
	if (node->kind == EVENT_ALIAS)
		return find_giver(node->target, key, owner);
	if (node->kind == EVENT_MAPPING) {
		const struct text_node *merge = find_own_key(node, "<<");

		return find_own_key(node, key) ? node : find_giver(merge ? merge->next : NULL, key, owner);
	}
	for (const struct text_node *item = node->first; item && !giver; item = item->next)
		giver = find_giver(item, key, owner);
	return giver;
}

bool is_key_inherited(struct service_texts *t, const struct source *file, const struct model *m,
                      uint32_t service, const char *key)
{
	read_services(t, file, m);
	const struct text_node *owner = text_of_service(t, &m->services[service]);

	VEC_EACH(entry, &t->entries)
		if (entry->value != owner && find_giver(entry->value, key, owner) == owner)
			return true;
	return false;
}

static bool sets_key(const struct model_change *change, uint32_t service, const char *key)
{
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (setting->service == service && !strcmp(setting->key, key))
			return true;
	return false;
}

/* Returns the value that a mapping itself has for a key, or NULL. */
static const struct text_node *own_value(const struct text_node *mapping, const char *key)
{
	const struct text_node *own = mapping && mapping->kind == EVENT_MAPPING ?
	                                  find_own_key(mapping, key) :
	                                  NULL;

	return own ? own->next : NULL;
}

/* Returns whether a service gets a key from `owner`, or has an alias of its value: `*usual`. */
static bool shares_key(const struct text_node *service, const char *key,
                       const struct text_node *owner)
{
	const struct text_node *giver = find_giver(service, key, owner);
	const struct text_node *value = own_value(giver, key);

	return giver == owner ||
	       (value && value->kind == EVENT_ALIAS && value->target == own_value(owner, key));
}

static void find_inheritors(const struct service_texts *t, const struct model *m,
                            const struct model_change *change, const struct setting_edit *setting,
                            inherited_settings *ret)
{
	const struct text_node *owner = text_of_service(t, &m->services[setting->service]);

	if (!owner || owner->kind != EVENT_MAPPING)
		return;
	const char *key = key_to_write(owner, setting);

	if (!owner->aliases && !(own_value(owner, key) && own_value(owner, key)->aliases))
		return;
	for (uint32_t v = 0, n = model_count_own_services(m); v < n; v++) {
		const struct text_node *other = text_of_service(t, &m->services[v]);

		if (other != owner && shares_key(other, key, owner) && !sets_key(change, v, setting->key))
			vec_push(ret, (struct inherited_setting){setting->service, v});
	}
}

void find_inherited_settings(const struct source *source, const struct model *m,
                             const struct model_change *change, inherited_settings *ret)
{
	CLEANUP(service_texts_release) struct service_texts t = {0};

	ARRAY_EACH(setting, change->settings, change->nsettings) {
		const struct source *file = source_file(source, m->services[setting->service].pos.file);

		if (setting->kind == SETTING_NEW_SERVICE || !memchr(file->text, '&', file->len))
			continue;
		read_services(&t, file, m);
		find_inheritors(&t, m, change, setting, ret);
	}
}

/* rewrite_keys - sets and removes the keys of services in a text, and adds services */
#include "loader/rewrite/rewrite_p.h"

#include <string.h>

#include "base/table.h"
#include "base/text.h"
#include "model/names.h"
#include "model/service.h"

struct key_writer {
	const struct source *source; /* the file of the service */
	const struct text_node *fields;
	text_changes changes;
	struct rewritten *ret;
};

/* Settings read best between the system and the replicas. */
static const struct text_node *key_after_settings(const struct text_node *mapping)
{
	static const char *const names[] = {"replicas", "shards", "groups"};

	ARRAY_EACH(name, names, COUNT_OF(names))
		if (find_own_key(mapping, *name))
			return find_own_key(mapping, *name);
	return mapping->first;
}

/* Returns the key that begins at an offset, at any depth of a mapping; or NULL. */
static const struct text_node *find_key_at(const struct text_node *mapping, size_t offset)
{
	for (const struct text_node *key = mapping->first; key; key = key->next->next) {
		if (key->start == offset)
			return key;
		if (key->next->kind == EVENT_MAPPING && offset < key->next->end)
			return find_key_at(key->next, offset);
	}
	return NULL;
}

static size_t offset_of_position(const struct source *file, struct src_pos pos)
{
	size_t len, at = 0;
	const char *line = source_line(file, pos.line, &len);
	int32_t unused;

	for (uint32_t col = 1; col < pos.col && at < len; col++)
		at += utf8_next(line + at, len - at, &unused);
	return (size_t)(line - file->text) + at;
}

/*
 * Returns the new text of a key that stands for the setting `name`, or NULL for another key.
 * It can have a prefix that the name lacks, or be nested below the start of the name.
 */
static const char *rename_key(struct arena *arena, const struct text_node *key, const char *name,
                              const char *new_name)
{
	const size_t len = strlen(name);

	if (key->len >= len)
		return strstr(key->text, name) ?
		           arena_printf(arena, "%.*s%s", (int)(key->len - len), key->text, new_name) :
		           NULL;
	const size_t section = len - key->len;

	if (strcmp(name + section, key->text) != 0)
		return NULL;
	return strncmp(new_name, name, section) ? new_name : new_name + section;
}

/*
 * Replaces the value of a setting in a section, or with its prefix. Returns false if it has none.
 */
static bool write_in_section(struct key_writer *w, const struct offers *offers,
                             const struct setting_edit *setting)
{
	ARRAY_EACH(set, offers->written_keys, offers->nwritten_keys) {
		if (!text_is_any_of(set->name, setting->key, setting->replaces) || !set->pos.line ||
		    set->pos.file != w->source->file)
			continue;
		const struct text_node *key = find_key_at(w->fields,
		                                          offset_of_position(w->source, set->pos));

		if (!key || key == find_own_key(w->fields, set->name))
			continue;
		const char *name = rename_key(&w->ret->arena, key, set->name, setting->key);

		if (!name)
			continue;
		const char *text = arena_printf(&w->ret->arena, "%s: %s", name, setting->value);

		vec_push(&w->changes, (struct text_change){key->start, key->next->end, text});
		return true;
	}
	return false;
}

static void write_key(struct key_writer *w, const struct setting_edit *setting)
{
	const struct text_node *old = find_own_key(w->fields, key_to_write(w->fields, setting));
	struct strbuf text = {0};
	struct text_change change;

	if (!old && *setting->replaces)
		old = find_own_key(w->fields, setting->replaces);
	if (old && !strcmp(setting->key, "survive") &&
	    extend_survive(w->source, old->next, setting->value, &w->ret->arena, &w->changes))
		return;
	sb_addf(&text, "%s: %s", key_to_write(w->fields, setting), setting->value);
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

/* ---- removing a key ---- */

static bool names_domain(const struct model *m, const char *name, domain_id d)
{
	place_id found;

	return name && place_resolve(m, name, strlen(name), &found, NULL, 0, NULL) == RESOLVE_OK &&
	       found == d;
}

bool change_removes_lag_on(const struct model *m, const struct model_change *change,
                           uint32_t service, domain_id d)
{
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (setting->kind == SETTING_REMOVAL && setting->service == service &&
		    names_domain(m, setting->value, d))
			return true;
	return false;
}

/* A replica that gets a role is written anew, and then lacks the key already. */
static bool is_rewritten(const struct key_writer *w, const struct text_node *node)
{
	VEC_EACH(file, &w->ret->files)
		VEC_EACH(change, &file->changes)
			if (file->file == w->source->file && change->start <= node->start &&
			    node->start < change->end)
				return true;
	return false;
}

/* Removes a key from the replicas on a domain, anywhere inside `node`. */
static void remove_key_of_replicas(struct key_writer *w, const struct model *m,
                                   const struct text_node *node, const char *name, domain_id d)
{
	const struct text_node *at = node->kind == EVENT_MAPPING ? find_own_key(node, "at") : NULL;
	const struct text_node *key = at ? find_own_key(node, name) : NULL;

	if (key && names_domain(m, at->next->text, d) && !is_rewritten(w, key))
		find_bytes_of_key(w->source, node, key, &w->changes);
	for (const struct text_node *child = node->first; child; child = child->next)
		remove_key_of_replicas(w, m, child, name, d);
}

/* Returns false if the service doesn't have the key itself. */
static bool remove_key(struct key_writer *w, const struct model *m,
                       const struct setting_edit *setting)
{
	const struct text_node *key = find_own_key(w->fields, setting->key);
	place_id d;

	if (!*setting->value) {
		if (key)
			find_bytes_of_key(w->source, w->fields, key, &w->changes);
		return key != NULL;
	}
	if (place_resolve(m, setting->value, strlen(setting->value), &d, NULL, 0, NULL) != RESOLVE_OK)
		return false;
	remove_key_of_replicas(w, m, w->fields, setting->key, d);
	return true;
}

/* ---- a new service ---- */

static void write_service_after(struct key_writer *w, const struct text_entry *last,
                                const struct setting_edit *setting)
{
	const size_t at = find_end_of_item(w->source, &(struct text_node){.flow = last->flow},
	                                   last->value);
	struct strbuf text = {0};

	sb_add_separator(&text, w->source, last->flow, last->key->start, "");
	sb_addf(&text, "%s: %s", setting->key, setting->value);
	vec_push(&w->changes, (struct text_change){at, at, sb_to_arena(&text, &w->ret->arena)});
}

/* ---- all settings ---- */

/* A new service follows the last one, so that all others keep their numbers. */
static struct src_pos entry_of_setting(const struct model *m, const struct setting_edit *setting)
{
	const bool is_new = setting->kind == SETTING_NEW_SERVICE;

	return m->services[is_new ? model_count_own_services(m) - 1 : setting->service].pos;
}

static bool is_set_again(const struct model_change *change, const struct setting_edit *setting)
{
	ARRAY_EACH(later, change->settings, change->nsettings)
		if (later > setting && setting_is_replaced_by(setting, later))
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

/* Lists the services of a file that get settings, as nodes_read() expects them. */
static void list_entries(const struct model *m, const struct model_change *change, uint16_t file,
                         text_entries *ret)
{
	CLEANUP(table_release) struct table listed = {0};

	ARRAY_EACH(setting, change->settings, change->nsettings) {
		const struct src_pos pos = entry_of_setting(m, setting);
		const uint32_t next = (uint32_t)ret->len;

		if (pos.file == file &&
		    table_find_or_add(&listed, hash_pair(pos.line, pos.col), next) == next)
			vec_push(ret, (struct text_entry){.key_pos = pos});
	}
	vec_sort(ret, by_key_position);
}

/* Gives a service that is only an alias keys of its own: `{<<: *web, survive: [az]}`. */
static bool write_beside_alias(struct key_writer *w, const struct model *m,
                               const struct model_change *change,
                               const struct setting_edit *setting)
{
	struct strbuf text = {0};

	VEC_EACH(written, &w->changes)
		if (written->start == w->fields->start)
			return setting->kind == SETTING_VALUE;
	sb_addf(&text, "{<<: *%s", w->fields->anchor);
	ARRAY_EACH(own, change->settings, change->nsettings)
		if (own->service == setting->service && own->kind == SETTING_VALUE &&
		    !is_set_again(change, own))
			sb_addf(&text, ", %s: %s", key_to_write(w->fields->target, own), own->value);
	sb_addc(&text, '}');
	vec_push(&w->changes, (struct text_change){w->fields->start, w->fields->end,
	                                           sb_to_arena(&text, &w->ret->arena)});
	w->ret->is_shared |= shares_entry(m, setting->service);
	return setting->kind == SETTING_VALUE;
}

/* Returns false if the service isn't a mapping with keys, or an alias of one. */
static bool write_setting(struct key_writer *w, const struct model *m, const text_entries *entries,
                          const struct model_change *change, const struct setting_edit *setting)
{
	const struct text_entry key = {.key_pos = entry_of_setting(m, setting)};
	const struct text_entry *entry = bsearch(&key, entries->at, entries->len, sizeof(key),
	                                         by_key_position);

	if (entry->value && setting->kind == SETTING_NEW_SERVICE) {
		write_service_after(w, entry, setting);
		return true;
	}
	w->fields = entry->value;
	if (w->fields && w->fields->kind == EVENT_ALIAS && w->fields->target->kind == EVENT_MAPPING)
		return write_beside_alias(w, m, change, setting);
	if (!w->fields || w->fields->kind != EVENT_MAPPING || !w->fields->first)
		return false;
	w->ret->is_shared |= w->fields->aliases || shares_entry(m, setting->service);
	if (setting->kind == SETTING_REMOVAL)
		return remove_key(w, m, setting);
	if (!write_in_section(w, offers_of(&m->services[setting->service]), setting))
		write_key(w, setting);
	return true;
}

/* Parses the file once for all of its services. */
static bool rewrite_keys_in(const struct source *file, const struct model *m,
                            const struct model_change *change, struct rewritten *ret)
{
	struct key_writer w = {.source = file, .ret = ret};
	CLEANUP(vec_release) text_entries entries = {0};
	CLEANUP(nodes_release) struct text_nodes nodes = {0};
	bool ok = true;

	list_entries(m, change, file->file, &entries);
	if (!entries.len)
		return true;
	nodes_read(&nodes, file, entries.at, entries.len);
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (entry_of_setting(m, setting).file == file->file && !is_set_again(change, setting))
			ok = ok && write_setting(&w, m, &entries, change, setting);
	ok = ok && add_text_changes(ret, file, &w.changes);
	vec_free(&w.changes);
	return ok;
}

bool rewrite_keys(const struct source *source, const struct model *m,
                  const struct model_change *change, struct rewritten *ret)
{
	for (size_t i = 0; i < source_nfiles(source); i++)
		if (!rewrite_keys_in(source_file(source, i), m, change, ret))
			return false;
	return true;
}

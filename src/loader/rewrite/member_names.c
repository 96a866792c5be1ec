/* member_names - follows a move in a setting that names the members, such as `server.1` */
#include "loader/rewrite/rewrite_p.h"

#include "base/ascii.h"
#include "model/names.h"
#include "model/offers.h"
#include "model/shard.h"

static bool is_part_of_host_name(char c)
{
	return ascii_is_letter(c) || ascii_is_digit(c) || c == '-' || c == '_';
}

/* Replaces each whole occurrence of a name in the text of a value. */
static void replace_host_name(const struct source *file, const struct text_node *value,
                              const char *old, const char *new, text_changes *ret)
{
	const char *text = file->text;
	const size_t len = strlen(old);

	for (size_t at = value->content; at + len <= value->end; at++)
		if (!strncmp(text + at, old, len) && !is_part_of_host_name(text[at - 1]) &&
		    text[at - 1] != '.' && !is_part_of_host_name(text[at + len]))
			vec_push(ret, (struct text_change){at, at + len, new});
}

/* Returns whether two keys only differ in a final number, as `server.1` and `server.2` do. */
static bool is_same_family(const char *key, const char *other)
{
	const size_t len = strcspn(key, "0123456789");

	return len == strcspn(other, "0123456789") && !strncmp(key, other, len);
}

struct member_renaming {
	const struct source *file;
	const struct model *m;
	const struct new_members *shard;
	const char *key;
	text_changes changes;
};

static domain_id old_place_of(const struct member_renaming *r, const struct listed_member *member)
{
	return member_is_new(member) ? member->place : shard_places(r->m, r->shard->shard)[member->was];
}

/* Returns the member that was on a domain, or NULL. */
static const struct listed_member *find_member_from(const struct member_renaming *r, domain_id d)
{
	VEC_EACH(member, &r->shard->members)
		if (old_place_of(r, member) == d && member->place != d)
			return member;
	return NULL;
}

static bool is_still_listed(const struct member_renaming *r, domain_id d)
{
	VEC_EACH(member, &r->shard->members)
		if (member->place == d)
			return true;
	return false;
}

/*
 * Returns the domain whose name replaces a member's. Names of standbys follow the positions in the
 * list. A quorum names all members, so one that only changes its position keeps its entry.
 */
static domain_id find_successor(const struct member_renaming *r, const struct listed_member *member)
{
	if (!semantics_need_majority(shard_semantics(r->m, r->shard->shard)))
		return member->place;
	if (is_still_listed(r, old_place_of(r, member)))
		return old_place_of(r, member);
	for (size_t n = r->shard->members.len; n-- && find_member_from(r, member->place);)
		member = find_member_from(r, member->place);
	return member->place;
}

static void rename_in_value(struct member_renaming *r, const struct text_node *value)
{
	VEC_EACH(member, &r->shard->members) {
		const domain_id old = old_place_of(r, member), new = find_successor(r, member);

		if (old != new)
			replace_host_name(r->file, value, place_name(r->m, old), place_name(r->m, new),
			                  &r->changes);
	}
}

static void rename_in_mapping(struct member_renaming *r, const struct text_node *mapping)
{
	for (const struct text_node *key = mapping->first; key; key = key->next->next) {
		if (key->kind == EVENT_SCALAR &&
		    (strstr(key->text, r->key) || is_same_family(key->text, r->key)))
			rename_in_value(r, key->next);
		else if (key->next->kind == EVENT_MAPPING)
			rename_in_mapping(r, key->next);
	}
}

bool rewrite_member_names(const struct source *source, const struct model *m,
                          const struct new_members *shard, struct rewritten *ret)
{
	const struct service *sv = &m->services[model_service_of(m, shard->shard)];
	struct member_renaming r = {source_file(source, sv->pos.file), m, shard,
	                            .key = offers_of(sv)->member_key};
	CLEANUP(nodes_release) struct text_nodes nodes = {0};
	struct text_entry entry = {.key_pos = sv->pos};

	if (!r.key || sv->nshards != 1)
		return true;
	nodes_read(&nodes, r.file, &entry, 1);
	if (entry.value && entry.value->kind == EVENT_MAPPING)
		rename_in_mapping(&r, entry.value);
	const bool ok = add_text_changes(ret, r.file, &r.changes);

	vec_free(&r.changes);
	return ok;
}

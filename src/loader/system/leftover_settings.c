/*
 * leftover_settings - the settings of a service with `like` that its pattern doesn't have
 *
 * The file has said how the service works, so these aren't read. One is a doubt if its name
 * suggests replication, or if its value contradicts the pattern, or names a service or a domain.
 */
#include <string.h>

#include "base/prose.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "loader/hints_p.h"
#include "loader/references_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/names.h"
#include "model/topology.h"

struct leftover_setting {
	uint32_t service;
	struct scalar key;
	const char *text;              /* its value, or NULL */
	const struct yaml_node *tree;  /* otherwise, its list or mapping, or NULL */
	struct src_pos unknown_system; /* the error, if the service has no `like` yet; or line 0 */
	bool is_read;                  /* but for the product's usual pattern, and not for this one */
	bool means_usual_pattern;      /* the catalog lists the value as `assumed` by that pattern */
};

/* Why a setting may matter. Both are NULL if nothing suggests that. */
struct suspicion {
	const char *why, *fix;
};

void list_unmodeled_once(struct service_draft *draft, const struct parameter *p)
{
	VEC_EACH(known, &draft->unmodeled)
		if (!strcmp(known->text, name_as_written(p)))
			return;
	vec_push(&draft->unmodeled, (struct scalar){name_as_written(p), p->key});
}

void keep_leftover_setting(struct loader *l, struct service_draft *draft, const struct parameter *p)
{
	vec_push(&l->leftovers,
	         (struct leftover_setting){
				 .service = (uint32_t)l->services.len,
				 .key = {name_as_written(p), p->key},
				 .text = p->value.text,
				 .tree = p->tree ? p->tree : p->unread,
				 .unknown_system = draft->like.text ? (struct src_pos){0} : draft->system.pos,
			 });
	if (draft->like.text)
		list_unmodeled_once(draft, p);
}

void keep_values_of_known_product(struct loader *l, const struct service_draft *draft)
{
	VEC_EACH(p, &draft->params)
		if (p->value.text)
			vec_push(&l->leftovers, (struct leftover_setting){.service = (uint32_t)l->services.len,
			                                                  .key = {name_as_written(p), p->key},
			                                                  .text = p->value.text,
			                                                  .is_read = true});
}

/* Rows with `systems` are about the pattern in `like`, so what they assume still holds. */
static bool is_assumed_by_name(const struct service_draft *draft, const struct parameter *p)
{
	ARRAY_EACH(row, draft->settings.rows, draft->settings.nrows) {
		const struct product_settings one = {.rows = {*row}, .nrows = 1};
		const struct yaml_node *setting = product_settings_find(&one, "effects", p->name);

		if (setting)
			return !yaml_get(*row, "systems") &&
			       yaml_is(changes_of_setting(draft, setting, p), "assumed");
	}
	return false;
}

void suspect_values_of_usual_pattern(struct loader *l, const struct service_draft *draft)
{
	VEC_EACH(p, &draft->params)
		if (p->value.text && is_assumed_by_name(draft, p))
			vec_push(&l->leftovers, (struct leftover_setting){.service = (uint32_t)l->services.len,
			                                                  .key = {name_as_written(p), p->key},
			                                                  .text = p->value.text,
			                                                  .is_read = true,
			                                                  .means_usual_pattern = true});
}

/* ---- why a setting may matter ---- */

static bool lists_as_need(const struct loader *l, uint32_t service, const char *name)
{
	VEC_EACH(need, &l->needs)
		if (need->service == service && !strcmp(need->name.text, name))
			return true;
	return false;
}

static bool has_all_replicas(const struct loader *l, const struct service *s, place_id place)
{
	const struct builder *b = &l->builder;

	if (place >= b->model->ndomains || !s->nshards)
		return false;
	for (size_t i = b->first_replica.at[s->first_shard]; i < end_of_replicas_read(b, s); i++)
		if (!domain_contains(b->model, place, b->replicas.at[i]))
			return false;
	return true;
}

/* Returns whether a value, such as "async", says that a service is weaker than its pattern. */
static bool contradicts_pattern(const struct semantics *sem, const char *word)
{
	const bool has_data = sem->min_fragments > 0;

	if (HAS_PART(word, "async", "eventual", "maxperformance", "max-performance", "max_performance"))
		return has_data && sem->quorums.ack_rule != ACK_LEADER;
	if (HAS_PART(word, "^memory", "^in-memory", "^in_memory", "^inmemory", "^ephemeral", "^tmpfs"))
		return has_data && !sem->flush;
	if (HAS_PART(word, "^standalone", "^single-node", "^single_node", "^unreplicated"))
		return has_data && (semantics_need_majority(sem) || sem->has_second_voter);
	return text_is_same_word(word, "manual") && sem->has_leader &&
	       !semantics_fail_over_by_hand(sem) && sem->failover != FAILOVER_NONE;
}

static struct suspicion suspect_word(struct loader *l, const struct leftover_setting *setting,
                                     const char *word)
{
	const uint32_t other = find_loaded_service(l, word);
	const char *name = shown(l, word);
	place_id place = NO_PLACE;

	if (!setting->unknown_system.line &&
	    contradicts_pattern(&l->services.at[setting->service].sem, word))
		return (struct suspicion){arena_printf(&l->arena, "says '%s', unlike its pattern", name),
		                          NULL};
	if (setting->is_read)
		return (struct suspicion){0};
	if (other != NO_SERVICE && other != setting->service &&
	    !lists_as_need(l, setting->service, word))
		return (struct suspicion){arena_printf(&l->arena, "names the service %s", name),
		                          arena_printf(&l->arena, "add %s to 'needs'", name)};
	if (other != NO_SERVICE || is_whole_number(word) ||
	    place_resolve(l->builder.model, word, strlen(word), &place, NULL, 0, NULL) ==
	        RESOLVE_UNKNOWN ||
	    has_all_replicas(l, &l->services.at[setting->service], place))
		return (struct suspicion){0};
	return (struct suspicion){arena_printf(&l->arena, "names the domain %s", name), NULL};
}

/* Tries a value as a whole, and then the names in it, as in "postgres://orders-db:5432". */
static struct suspicion suspect_text(struct loader *l, const struct leftover_setting *setting,
                                     const char *text)
{
	static const char separators[] = " \t\n,;:/@=.";
	struct suspicion found = strchr(text, '/') ? (struct suspicion){0} :
	                                             suspect_word(l, setting, text);

	for (const char *at = text + strspn(text, separators); *at && !found.why;
	     at += strspn(at, separators)) {
		const size_t len = strcspn(at, separators);

		found = suspect_word(l, setting, arena_strndup(&l->arena, at, len));
		at += len;
	}
	return found;
}

/* Returns whether the name of a key suggests that it changes replication, failover or placement. */
static bool key_suggests_replication(const char *key)
{
	if (unlisted_setting_meaning("addresses_and_sizes", key))
		return false;
	return is_setting_doubt(unlisted_setting_meaning("qualified", key)) ||
	       unlisted_setting_meaning("leftovers", key);
}

static struct suspicion suspect_name(const char *key)
{
	return (struct suspicion){key_suggests_replication(key) ? "may be about replication" : NULL,
	                          NULL};
}

static struct suspicion suspect_tree(struct loader *l, const struct leftover_setting *setting,
                                     const struct yaml_node *tree)
{
	struct suspicion found = {0};

	if (yaml_text(tree))
		return suspect_text(l, setting, tree->text);
	YAML_EACH(item, tree) {
		if (!found.why && tree->kind == YAML_MAPPING)
			found = suspect_name(item->text);
		if (!found.why)
			found = suspect_tree(l, setting, tree->kind == YAML_MAPPING ? item->value : item);
	}
	return found;
}

static struct suspicion suspect_leftover(struct loader *l, const struct leftover_setting *setting)
{
	struct suspicion found = {0};

	if (setting->means_usual_pattern)
		found.why = arena_printf(&l->arena, "says '%s', unlike its pattern",
		                         shown(l, setting->text));
	else if (setting->text)
		found = suspect_text(l, setting, setting->text);
	else if (setting->tree)
		found = suspect_tree(l, setting, setting->tree);
	return found.why || setting->is_read ? found : suspect_name(setting->key.text);
}

/* ---- doubts, and their announcement ---- */

/* Returns the keys with which a file says how a service of this pattern replicates. */
static const char *keys_that_describe(const struct service *s, const char *key)
{
	if (s->sem.system && !strcmp(s->sem.system, "erasure-code"))
		return "'k' (data), 'm' (parity), 'write'";
	if (HAS_PART(key, "factor", "copies"))
		return "'replication_factor'";
	return s->sem.min_fragments ? "'quorum', 'ack', 'lag', 'detect'" : "'quorum', 'detect'";
}

static void add_doubt(struct loader *l, const struct leftover_setting *setting,
                      struct suspicion found)
{
	struct arena *arena = &l->builder.model->arena;
	const struct service *s = &l->services.at[setting->service];
	const char *name = str_text(l->builder.model->strings, s->name);
	const char *key = shown(l, setting->key.text);
	struct unknown d = {
		.id = arena_printf(arena, "%s-%s", name, key),
		.text = arena_printf(arena, "'%s' of %s %s%s", key, name,
	                         setting->is_read ? "" : "isn't read, but ", found.why),
		.worse = "that setting matters in a failure",
		.fix = arena_printf(arena,
	                        "say what it does with %s or another 'like'; "
	                        "once that is covered, write 'x-%s'",
	                        keys_that_describe(s, key), key),
		.is_plausible = true,
		.has_unknown_effect = true,
		.service = setting->service,
		.pos = setting->key.pos,
	};

	if (found.fix)
		d.fix = arena_printf(arena, "%s; if %s works without it, write 'x-%s'", found.fix, name,
		                     key);
	suspect_every_machine(l, s, d);
}

/* Says at the error about an unknown system what `like` alone wouldn't settle. */
static void announce_doubt(struct loader *l, const struct leftover_setting *setting,
                           struct suspicion found)
{
	struct diag *d = load_error_at(&l->errors, setting->unknown_system);
	const char *key = shown(l, setting->key.text);

	if (!d)
		return;
	if (found.fix)
		add_note(l, d,
		         arena_printf(&l->arena, "'%s' %s: %s, or else write 'x-%s'", key, found.why,
		                      found.fix, key));
	else
		add_note(l, d,
		         arena_printf(&l->arena, "'%s' %s: once the pattern covers it, write 'x-%s'", key,
		                      found.why, key));
}

void suspect_leftover_settings(struct loader *l)
{
	VEC_EACH(setting, &l->leftovers) {
		const struct suspicion found = suspect_leftover(l, setting);

		if (found.why && setting->unknown_system.line)
			announce_doubt(l, setting, found);
		else if (found.why && l->services.at[setting->service].nshards)
			add_doubt(l, setting, found);
	}
}

/* ---- defaults that an unread setting may replace ---- */

/* Returns the keys of a service's unread settings, or "". */
static const char *list_leftovers(struct loader *l, uint32_t service)
{
	CLEANUP(vec_release) word_list keys = {0};

	VEC_EACH(setting, &l->leftovers)
		if (setting->service == service && !setting->is_read)
			word_list_add_once(&keys, shown(l, setting->key.text));
	return TEXT(&l->arena, sb_add_list, keys.at, keys.len, "and");
}

static bool is_default_parity(const struct unknown *u)
{
	return !strcmp(u->id, "erasure-code-k");
}

static void doubt_default(struct loader *l, size_t index, const char *keys)
{
	struct arena *arena = &l->builder.model->arena;
	struct unknown d = l->unknowns.at[index];
	const struct service *s = &l->services.at[d.service];

	d.text = arena_printf(arena, "%s is only a default, and %s has settings that aren't read: %s",
	                      d.assumes, str_text(l->builder.model->strings, s->name), keys);
	d.worse = "they say otherwise";
	d.is_plausible = d.has_unknown_effect = true;
	d.pos = s->pos;
	if (unknown_value(&d)->is_default_time) {
		d.value.setting = NULL;
		l->unknowns.at[index] = d;
		return;
	}
	d.assumes = NULL;
	suspect_every_machine(l, s, d);
}

/* Leaves out the settings that have raised a doubt. */
static void assume_leftovers_are_harmless(struct loader *l, uint32_t service)
{
	struct model *m = l->builder.model;
	CLEANUP(vec_release) word_list keys = {0};

	VEC_EACH(setting, &l->leftovers)
		if (setting->service == service && !setting->is_read && !suspect_leftover(l, setting).why)
			word_list_add_once(&keys, shown(l, setting->key.text));
	if (!keys.len)
		return;
	vec_push(&l->unknowns,
	         (struct unknown){
				 .id = arena_printf(&m->arena, "%s" UNKNOWN_UNREAD,
	                                str_text(m->strings, m->services[service].name)),
				 .assumes = arena_printf(&m->arena, "it works the same without %s (not read)",
	                                     TEXT(&l->arena, sb_add_list, keys.at, keys.len, "and")),
				 .is_always_named = true,
				 .service = service,
				 .pos = m->services[service].pos,
			 });
}

void doubt_defaults_beside_leftovers(struct loader *l)
{
	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	for (size_t i = 0, n = l->unknowns.len; i < n && l->leftovers.len; i++) {
		const struct unknown *u = &l->unknowns.at[i];
		const bool is_default = (unknown_value(u)->is_default_time && !u->is_plausible) ||
		                        is_default_parity(u);
		const char *keys = is_default ? list_leftovers(l, u->service) : "";

		if (*keys)
			doubt_default(l, i, keys);
	}
	VEC_EACH(setting, &l->leftovers)
		if (!setting->is_read && (setting == &l->leftovers.at[l->leftovers.len - 1] ||
		                          setting[1].service != setting->service))
			assume_leftovers_are_harmless(l, setting->service);
}

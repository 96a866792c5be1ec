/* unknown_keys - reports keys that a service can't have, and says what to write instead */
#include <string.h>

#include "base/ascii.h"
#include "base/prose.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "loader/hints_p.h"
#include "loader/records_p.h"
#include "loader/roles_p.h"
#include "loader/system/stated_quorum_p.h"
#include "loader/values_p.h"
#include "systems/patterns.h"

/* A hint must not name a key that would then be there twice. */
static bool service_has_key(const struct loader *l, const char *key)
{
	const struct field *field = find_field(l->service, key, strlen(key));

	return l->service_keys && l->service_keys[field - l->service->fields].line;
}

static bool has_named_system(const struct loader *l)
{
	return service_has_key(l, "system") || service_has_key(l, "like");
}

/* Shows how to set a number of partitions or of copies. */
static bool hint_generate(struct loader *l, struct diag *d, const struct parameter *p)
{
	static const struct { const char *name; bool of_shards; } counts[] = {
		{"partitions", true}, {"num_partitions", true}, {"num.partitions", true}, {"pg_num", true},
		{"number_of_shards", true}, {"replication_factor", false}, {"replication-factor", false},
		{"replicationFactor", false}, {"default.replication.factor", false},
		{"number_of_replicas", false}, {"num_replicas", false}, {"replication", false},
	};

	for (size_t i = 0; i < COUNT_OF(counts); i++)
		if (!strcmp(p->name, counts[i].name) && p->value.text && is_whole_number(p->value.text)) {
			const char *value = shown(l, p->value.text);

			if (counts[i].of_shards)
				add_hint(l, d, "remove it if 'replicas' lists the machines; otherwise, list the shards, "
				         "or write 'shards: {generate: {count: %s, replicas: 3}}'", value);
			else
				add_hint(l, d, "for the number of copies, write 'replication_factor: %s'", value);
			return true;
		}
	return false;
}

/* Names the system for producers that wait for less than all replicas in sync. */
static bool hint_acks(struct loader *l, struct diag *d, const struct parameter *p)
{
	if (ascii_casecmp(p->name, "acks") != 0)
		return false;
	add_hint(l, d, "producers decide this: for acks=1, set 'system: kafka-acks1'; "
	         "'kafka' means acks=all");
	return true;
}

static bool is_word_for_quorum(const char *key)
{
	return text_is_any_word(key, "min_replicas", "minimum_replicas", "min_instances", "min_servers",
	                        "min_nodes", "min_members", "min_available", "min_healthy", "min_ready",
	                        "min_up", "min", "minimum", "at_least", "quorum_size", "min_quorum");
}

static bool is_one_of_two_quorums(const char *key)
{
	return text_is_same_word(key, "write_quorum") || text_is_same_word(key, "read_quorum");
}

/* Translates other words for the number of replicas that must be up. */
static bool hint_quorum(struct loader *l, struct diag *d, const struct parameter *p)
{
	if (!is_valid_quorum(l, p->value.text))
		return false;
	const char *value = shown(l, p->value.text);

	if (is_one_of_two_quorums(p->name)) {
		add_hint(l, d, "write 'quorum: {%s: %s}'; it can have both 'write' and 'read'",
		         ascii_lower(*p->name) == 'w' ? "write" : "read", value);
		return true;
	}
	if (!is_word_for_quorum(p->name) || service_has_key(l, QUORUM_KEY))
		return false;
	add_hint(l, d, "if that many replicas must be up, write 'quorum: %s'", value);
	if (!has_named_system(l))
		add_note(l, d, "a service without data also needs 'system: stateless'");
	return true;
}

static bool hint_survive(struct loader *l, struct diag *d, const struct parameter *p)
{
	if (!HAS_PART(p->name, "toleran", "tolerate", "surviv", "withstand", "resilien"))
		return false;
	add_hint(l, d, "list the failures in 'survive', as levels with a count: [LEVEL] or [2 LEVEL]");
	return true;
}

/* Translates "stateless: true" and "replication: raft". */
static bool hint_system(struct loader *l, struct diag *d, const struct parameter *p)
{
	const char *name = p->value.text && !strcmp(p->value.text, "true") ? p->name : p->value.text;

	if (!name || has_named_system(l) || !builtin_system(name))
		return false;
	add_hint(l, d, "write 'system: %s'", name);
	return true;
}

static bool says_synchronous(const char *word)
{
	return text_is_any_word(word, "sync", "synchronous", "sync_replication",
	                        "synchronous_replication", "sync_standby", "synchronous_standby",
	                        "semi_sync", "synchronous_mode");
}

/* Translates "sync: true" and "replication: synchronous" for a primary with standbys. */
static bool hint_synchronous(struct loader *l, struct diag *d, const struct parameter *p,
                             const struct system *system)
{
	const bool has_standbys = system->layer.fields[SYSTEM_PROMOTED_BY].text;

	if (!says_synchronous(p->name) && !says_synchronous(p->value.text))
		return false;
	if (!has_standbys && has_named_system(l))
		return false;
	if (!strcmp(system->name, "sync-standby") ||
	    text_is_any_of(p->value.text, "false", "no", "off"))
		add_hint(l, d, "remove it: sync-standby is synchronous, and primary-standby asynchronous");
	else
		add_hint(l, d, HINT_SYNC_STANDBY);
	return true;
}

/* Names the system that has a setting of corosync. */
static bool hint_two_node(struct loader *l, struct diag *d, const struct parameter *p)
{
	if (!text_is_same_word("two_node", p->name))
		return false;
	add_hint(l, d, "this is a parameter of 'system: pacemaker'");
	return true;
}

/* Returns the role that a key such as "arbiters" names, or NULL. */
static const char *role_of_key(struct loader *l, const char *key)
{
	const size_t len = strlen(key);
	const char *one = arena_strndup(&l->arena, key,
	                                len - (len > 1 && ascii_lower(key[len - 1]) == 's'));

	if (is_role_word(key))
		return key;
	return is_role_word(one) ? one : NULL;
}

static void add_replica_item(struct loader *l, struct strbuf *sb, const char *name,
                             const char *role)
{
	sb_addf(sb, "%s{at: %s, role: %s}", sb->len ? ", " : "", shown(l, name), role);
}

/* Shows the members of a key such as "primary" or "standbys" as items of `replicas`. */
static bool hint_members(struct loader *l, struct diag *d, const struct parameter *p)
{
	enum { MAX_SHOWN_BYTES = 200 };
	const char *role = role_of_key(l, p->name);
	CLEANUP(sb_release) struct strbuf items = {0};

	if (!role)
		return false;
	if (p->value.text)
		add_replica_item(l, &items, p->value.text, role);
	YAML_EACH(item, p->tree ? p->tree : p->unread)
		if (yaml_text(item) && !item->value && items.len < MAX_SHOWN_BYTES)
			add_replica_item(l, &items, item->text, role);
	if (!items.len || (p->value.text && is_whole_number(p->value.text))) {
		sb_clear(&items);
		add_replica_item(l, &items, "DOMAIN", role);
	}
	add_hint(l, d, "list it in 'replicas' instead: %s", sb_text(&items));
	return true;
}

bool is_synonym_of_our_key(struct loader *l, const struct parameter *p)
{
	const bool is_quorum = is_word_for_quorum(p->name) || is_one_of_two_quorums(p->name);

	if (is_quorum)
		return !service_has_key(l, QUORUM_KEY) && is_valid_quorum(l, p->value.text);
	return role_of_key(l, p->name) || HAS_PART(p->name, "^surviv", "^withstand", "^tolerate");
}

/* Names both if reads and writes have a parameter of their own, as "consistency" in Cassandra. */
static bool hint_both(struct loader *l, struct diag *d, const struct parameter *p,
                      const struct system *system)
{
	const char *first = NULL;

	VEC_EACH(one, &system->params) {
		if (!one->nchoices || !key_ends_with(one->name, p->name))
			continue;
		if (first) {
			add_hint(l, d, "write both '%s' and '%s'", first, one->name);
			return true;
		}
		first = one->name;
	}
	return false;
}

static bool declares_parameter(const struct embedded *system, const char *key)
{
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};

	source_from_text(&source, system->name, system->text, system->len);
	if (!yaml_tree_read(&tree, &source, &diags))
		return false;
	const struct yaml_node *root = *tree.documents.at;

	return yaml_key(yaml_get(root, "params"), key) || yaml_key(yaml_get(root, "aliases"), key);
}

/* Names a variant of the system that has the key, as ceph-ec has `k`. */
static bool hint_variant(struct loader *l, struct diag *d, const struct parameter *p,
                         const struct system *system)
{
	const size_t len = strlen(system->name);

	for (const struct embedded *b = builtin_systems; b->name && !system->pos.line; b++) {
		if (strncmp(b->name, system->name, len) != 0 || b->name[len] != '-')
			continue;
		if (declares_parameter(b, p->name)) {
			add_hint(l, d, "this is a parameter of 'system: %s'", b->name);
			return true;
		}
	}
	return false;
}

/* Names the key behind a prefix, as in "backup.every". */
static bool hint_without_prefix(struct loader *l, struct diag *d, const struct parameter *p,
                                const struct system *system)
{
	const char *dot = strchr(p->name, '.');

	if (!dot)
		return false;
	bool is_known = find_parameter(&system->params, dot + 1);

	VEC_EACH(alias, &system->aliases)
		is_known |= !strcmp(alias->name, dot + 1);
	ARRAY_EACH(field, l->service->fields, l->service->nfields)
		is_known |= !strcmp(field->name, dot + 1);
	if (is_known)
		add_hint(l, d, "did you mean '%s'?", shown(l, dot + 1));
	return is_known;
}

static bool hint_from_catalog(struct loader *l, struct diag *d, const struct parameter *p,
                              const struct product_settings *settings)
{
	const struct yaml_node *hint = product_settings_find(settings, "hints", p->name);

	if (hint)
		add_hint(l, d, "%s", hint->value->text);
	return hint != NULL;
}

bool has_several_words(const char *key)
{
	for (const char *c = key; *c && c[1]; c++)
		if (strchr("._- ", *c) || (ascii_lower(*c) == *c && ascii_lower(c[1]) != c[1]))
			return true;
	return false;
}

/* Without a system, no setting of a product is known, and hiding it would lose it. */
static bool hint_missing_system(struct loader *l, struct diag *d, const struct parameter *p)
{
	if (has_named_system(l) || !p->value.text || !has_several_words(p->name))
		return false;
	add_hint(l, d, "if it is a setting of a product, first name that in 'system'");
	return true;
}

/* Names the parameters of a built-in system. */
static void note_parameters(struct loader *l, struct diag *d, const struct system *system)
{
	CLEANUP(sb_release) struct strbuf all = {0};

	VEC_EACH(p, &system->params)
		if (p->about && *p->about)
			sb_addf(&all, "%s%s", all.len ? ", " : "", p->name);
	if (all.len)
		add_note(l, d, arena_printf(&l->arena, "'%s' has the parameters %s", system->name,
		                            sb_text(&all)));
}

static void offer_settings(struct did_you_mean *s, const struct product_settings *settings,
                           bool is_mapping)
{
	CLEANUP(arena_release) struct arena arena = {0};

	did_you_mean_offer(s, "version");
	for (const char *const *name = product_settings_names(settings, &arena); *name; name++)
		if (!product_settings_find(settings, "sections", *name))
			did_you_mean_offer(s, *name);
	ARRAY_EACH(row, settings->rows, is_mapping ? settings->nrows : 0)
		YAML_EACH(section, yaml_get(*row, "sections"))
			did_you_mean_offer(s, section->text);
}

static struct diag *report_key(struct loader *l, struct scalar key)
{
	return error_at(l, UNKNOWN_KEY, key.pos, "unknown key '%s'", shown(l, key.text));
}

/* For a service that may have chosen the wrong pattern. */
static bool hint_other_pattern(struct loader *l, struct diag *d, const struct parameter *p,
                               const struct system *system)
{
	const char *other = system_is_pattern(system->name) ? pattern_with_parameter(p->name) : NULL;

	if (other)
		add_hint(l, d, "it needs 'system: %s'; if it changes nothing in a failure, write 'x-%s'",
		         other, p->name);
	return other;
}

void report_no_parameter(struct loader *l, const struct parameter *p, const struct system *system,
                         const struct product_settings *settings)
{
	const struct field *meant = service_field_meant(l, p->name);
	struct did_you_mean s = did_you_mean_begin(p->name);

	for (size_t i = 0; i < l->service->nfields && load_may_suggest(&l->errors, 1); i++)
		did_you_mean_offer(&s, l->service->fields[i].name);
	for (size_t i = 0; i < system->params.len && load_may_suggest(&l->errors, 1); i++)
		did_you_mean_offer(&s, system->params.at[i].name);
	for (size_t i = 0; i < system->aliases.len && load_may_suggest(&l->errors, 1); i++)
		did_you_mean_offer(&s, system->aliases.at[i].name);
	if (load_may_suggest(&l->errors, 1))
		offer_settings(&s, settings, text_is_any_of(p->found, "a mapping"));
	const bool is_typo = s.best && (text_is_same_word(p->name, s.best) ||
	                                edit_distance(p->name, s.best, 2) <= 2);
	const struct scalar key = {name_as_written(p), p->key};
	struct diag *d = report_key(l, key);

	l->errors.incomplete |= !p->value.text && !p->found; /* the next lines may belong to it */
	if (hint_from_catalog(l, d, p, settings) || hint_generate(l, d, p) || hint_acks(l, d, p) ||
	    hint_synchronous(l, d, p, system) || hint_both(l, d, p, system) || hint_two_node(l, d, p) ||
	    hint_other_pattern(l, d, p, system) ||
	    (!find_parameter(&system->params, QUORUM_KEY) && hint_quorum(l, d, p)) ||
	    (!is_typo && hint_members(l, d, p)) || (!s.best && !meant && hint_system(l, d, p)))
		return;
	if (meant && !service_has_key(l, meant->name)) {
		add_hint(l, d, "did you mean '%s'?", meant->name);
		return;
	}
	load_error_suggest(&l->errors, d, &s);
	if (s.best || hint_survive(l, d, p) || hint_variant(l, d, p, system) ||
	    hint_without_prefix(l, d, p, system) || hint_missing_system(l, d, p))
		return;
	if (!p->value.text && p->key.line == l->key_without_value.line) {
		add_hint(l, d, "it has no value; if it is a service, indent it like the others");
		return;
	}
	vec_push(&l->unknown_keys, key);
}

/* Lists the unknown keys in quotes, each after a prefix. */
static const char *list_unknown_keys(struct loader *l, const char *prefix)
{
	CLEANUP(vec_release) word_list keys = {0};

	VEC_EACH(key, &l->unknown_keys)
		vec_push(&keys, arena_printf(&l->arena, "'%s%s'", prefix, shown(l, key->text)));
	return TEXT(&l->arena, sb_add_list, keys.at, keys.len, "and");
}

static void remove_error_at(struct loader *l, struct src_pos pos)
{
	const struct diag *d = load_error_at(&l->errors, pos);

	if (d)
		load_error_remove(&l->errors, d);
}

void report_unknown_keys(struct loader *l, const struct system *system)
{
	const size_t n = l->unknown_keys.len;

	for (size_t i = 1; i < n; i++)
		remove_error_at(l, l->unknown_keys.at[i].pos);
	struct diag *d = n ? load_error_at(&l->errors, l->unknown_keys.at->pos) : NULL;

	if (d && n > 1)
		d->message = arena_printf(&l->errors.diags->arena, "unknown keys %s",
		                          list_unknown_keys(l, ""));
	if (d && !system->pos.line && has_named_system(l))
		note_parameters(l, d, system);
	if (d) {
		add_note(l, d, MAIN_KEYS_OF_SERVICE);
		add_hint(l, d, "if %s nothing in a failure, write %s", n > 1 ? "they change" : "it changes",
		         list_unknown_keys(l, "x-"));
	}
	vec_clear(&l->unknown_keys);
}

/*
 * product_names - the names that people type for a system, and what they mean
 *
 * A name stands for a system only if that system doesn't promise more than the usual setup of the
 * product. A name that can mean several things is refused, with a line for each choice.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "systems/catalog.h"
#include "systems/values_p.h"

#define LONGEST_NAME 40

static const char *const providers[] = {"amazon", "aws",       "azure", "gcp",
                                        "google", "microsoft", NULL};

static const char *without_first_word(const char *name, const char *const *words)
{
	static const char separators[] = " -_";
	const size_t len = strcspn(name, separators);

	for (; *words; words++)
		if (name[len] && strlen(*words) == len && !ascii_ncasecmp(name, *words, len))
			return name + len + strspn(name + len, separators);
	return name;
}

bool names_cloud_provider(const char *name)
{
	return without_first_word(name, providers) != name;
}

const char *without_vendor(const char *name)
{
	if (names_cloud_provider(name))
		return without_first_word(name, providers);
	return without_first_word(name, WORDS("apache", "grafana", "hashicorp"));
}

/* ---- what a name means ---- */

static const struct meaning no_meaning;

static bool has_versions(const struct embedded *system)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct yaml_node *top =
		read_embedded_yaml(&tree, system->name, system->text, system->len);

	YAML_EACH(parameter, yaml_get(top, "params"))
		if (yaml_get(parameter->value, "versions"))
			return true;
	return false;
}

static bool differs_between_versions(const struct embedded *system)
{
	for (; system; system = system_base(system))
		if (has_versions(system))
			return true;
	return false;
}

/* Finds the system for a name such as "nginx 1.25", unless results depend on the version. */
static struct meaning find_without_version(const char *name)
{
	const size_t len = strcspn(name, "0123456789");
	const char *version = name + len;
	char product[LONGEST_NAME + 1];

	if (len < 2 || len > LONGEST_NAME || !strchr(" :-", name[len - 1]) ||
	    version[strspn(version, "0123456789.x")])
		return no_meaning;
	memcpy(product, name, len - 1);
	product[len - 1] = '\0';
	const struct meaning found = *version ? find_by_any_name(product) : no_meaning;
	return differs_between_versions(found.system) ? no_meaning : found;
}

/*
 * Finds the system for a name such as "etcd-cluster" or "MariaDB Galera Cluster", unless a provider
 * sells it in tiers.
 */
static struct meaning find_without_suffix(const char *name)
{
	const char *gap = NULL;
	char product[LONGEST_NAME + 1];

	for (const char *c = name; *c; c++)
		gap = strchr(" -_", *c) ? c : gap;
	if (!gap || gap - name > LONGEST_NAME ||
	    !text_is_any_word(gap + 1, "cluster", "ensemble", "server", "servers", "ha"))
		return no_meaning;
	memcpy(product, name, (size_t)(gap - name));
	product[gap - name] = '\0';
	const struct meaning found = find_by_any_name(product);
	return found.system && !system_has_keyword(found.system, "managed") ? found : no_meaning;
}

static struct meaning find_meaning(const char *name)
{
	struct meaning found = find_by_any_name(name);

	if (!found.system)
		found = find_by_any_name(without_vendor(name));
	if (!found.system)
		found = find_without_suffix(without_vendor(name));
	return found.system ? found : find_without_version(without_vendor(name));
}

const struct embedded *system_meant_by(const char *name)
{
	return find_meaning(name).system;
}

const char *listed_name_of(const char *name)
{
	const struct meaning found = find_meaning(name);

	return found.system ? found.name : without_vendor(name);
}

void system_offer_names(struct did_you_mean *s)
{
	for (const struct embedded *b = builtin_systems; b->name; b++)
		did_you_mean_offer(s, b->name);
	for (const struct embedded *b = builtin_systems; b->name; b++)
		ARRAY_EACH(name, product_of(b)->names.at, product_of(b)->names.n)
			did_you_mean_offer(s, *name);
}

/* ---- names with several meanings ---- */

static bool lists_name(const struct yaml_node *names, const char *name)
{
	const char *plain = names ? without_vendor(name) : name;

	YAML_EACH(listed, names) {
		if (text_is_same_word(listed->text, name))
			return true;
		/* the vendor can settle it, as in "azure-redis" */
		if (plain != name && text_is_same_word(listed->text, plain) &&
		    !find_by_any_name(name).system)
			return true;
	}
	return false;
}

static const char *const *choice_lines(const struct yaml_node *choices, struct arena *arena)
{
	CLEANUP(vec_release) VEC(const char *) lines = {0};

	YAML_EACH(system, choices)
		vec_push(&lines, arena_printf(arena, "%s: %s", system->text, system->value->text));
	vec_push(&lines, NULL);
	return ARENA_COPY(arena, &lines);
}

static const char *const layout_keys[] = {
	[LAYOUT_WITHOUT_REPLICAS] = "without_replicas",
	[LAYOUT_ALONE] = "alone",
	[LAYOUT_ON_ZONES] = "on_zones",
	[LAYOUT_ON_REGION] = "on_region",
	[LAYOUT_ON_REGIONS] = "on_regions",
	[LAYOUT_OTHER] = "on_machines",
};

static bool has_layout(const struct yaml_node *row)
{
	ARRAY_EACH(key, layout_keys, COUNT_OF(layout_keys))
		if (yaml_get(row, *key))
			return true;
	return false;
}

static const char *system_by_key(const char *name, const char *key, struct arena *arena)
{
	YAML_EACH(row, ambiguous_rows())
		if (lists_name(yaml_get(row, "names"), name) && yaml_get(row, key))
			return arena_strdup(arena, yaml_get(row, key)->text);
	return NULL;
}

const char *system_of_layout(const char *name, enum replica_layout layout, struct arena *arena)
{
	return system_by_key(name, layout_keys[layout], arena);
}

const char *system_plain_for(const char *name, struct arena *arena)
{
	return system_by_key(name, "plain", arena);
}

const char *system_likely_for(const char *name, struct arena *arena)
{
	return system_by_key(name, "likely", arena);
}

const char *system_weaker_for(const char *name, struct arena *arena)
{
	return system_by_key(name, "weaker", arena);
}

bool system_may_be_unreplicated(const char *name, struct arena *arena)
{
	return system_by_key(name, "unreplicated", arena);
}

bool system_name_has_manual(const char *name)
{
	YAML_EACH(row, ambiguous_rows())
		YAML_EACH(generic, yaml_get(row, "without_manual"))
			if (text_is_same_word(generic->text, name))
				return false;
	return true;
}

const char *const *system_names_for_layouts(struct arena *arena)
{
	CLEANUP(vec_release) VEC(const char *) names = {0};

	YAML_EACH(row, ambiguous_rows())
		if (has_layout(row))
			YAML_EACH(name, yaml_get(row, "names"))
				vec_push(&names, arena_strdup(arena, name->text));
	vec_push(&names, NULL);
	return ARENA_COPY(arena, &names);
}

const char *const *system_choices_for(const char *name, struct arena *arena)
{
	YAML_EACH(row, ambiguous_rows())
		if (lists_name(yaml_get(row, "names"), name))
			return choice_lines(yaml_get(row, "choices"), arena);
	return NULL;
}

/* ---- systems that settings select ---- */

static bool has_all_settings(const struct yaml_node *settings, setting_test *has,
                             const void *context)
{
	YAML_EACH(key, settings)
		if (!has(context, key->text, key->value->text))
			return false;
	return true;
}

const char *system_of_settings(const char *system, setting_test *has, const void *context)
{
	YAML_EACH(row, ambiguous_rows()) {
		if (lists_name(yaml_get(row, "systems"), system) &&
		    has_all_settings(yaml_get(row, "with"), has, context))
			return yaml_get(row, "becomes")->text;
	}
	return NULL;
}

static struct offers inherited_offers(const struct embedded *system)
{
	if (!system)
		return (struct offers){0};
	const struct catalog_entry *own = catalog_entry(system);
	const struct offers base = inherited_offers(own->base);
	struct offers offers = own->product.offers ? *own->product.offers : base;

	offers.how_to_hand_over = own->handover ? own->handover : base.how_to_hand_over;
	if (own->handover && !strcmp(own->handover, "none"))
		offers.how_to_hand_over = NULL;
	if (!offers.how_to_adopt) {
		offers.how_to_adopt = base.how_to_adopt;
		offers.adopts_from = base.adopts_from;
	}
	return offers;
}

bool system_name_is_among(const char *const *names, const char *name)
{
	return !names || text_is_among_words(name, names) ||
	       text_is_among_words(listed_name_of(name), names);
}

const struct product_variant *offers_find_variant(const struct offers *offers, const char *name)
{
	static const struct product_variant none;

	for (const struct product_variant *v = offers->variants; v; v = v->next)
		if (system_name_is_among(v->names, name))
			return v;
	return &none;
}

static void drop_member_instructions(struct offers *offers)
{
	const char **all[] = {
		&offers->how_to_move,           &offers->how_to_move_tiebreaker, &offers->how_to_add,
		&offers->how_to_add_tiebreaker, &offers->how_to_remove,          &offers->how_to_move_shard,
		&offers->how_to_retire,         &offers->how_to_replace,         &offers->how_to_grow,
		&offers->how_to_reconnect,      &offers->how_to_prepare,         &offers->how_to_move_named,
		&offers->how_to_enable,         &offers->how_to_replace_named,   &offers->how_to_add_named};

	ARRAY_EACH(how, all, COUNT_OF(all))
		**how = NULL;
	offers->how_to_adopt = NULL;
}

/* Microsoft also sells software that people run themselves, and calls its services Azure. */
static bool names_managed_service(const char *name)
{
	if (names_cloud_provider(name))
		return without_first_word(name, WORDS("microsoft")) == name;
	return text_is_same_word(listed_name_of(name), "opensearch-service");
}

void offers_select_instructions(struct offers *offers, const char *name)
{
	const struct product_variant *variant = offers_find_variant(offers, name);

	offers->name = names_cloud_provider(name) ? name : listed_name_of(name);
	offers->is_managed = names_managed_service(name);
	if (variant->manual)
		offers->manual = variant->manual;
	if (variant->manual && offers->manual_beside_arbiter)
		offers->manual_beside_arbiter = variant->manual;
	if (offers->drilled_for &&
	    (names_cloud_provider(name) || !system_name_is_among(offers->drilled_for, name)))
		drop_member_instructions(offers);
	if (variant->how_to_move) { /* an operator or a provider does all the rest itself */
		const struct offers usual = *offers;

		drop_member_instructions(offers);
		offers->how_to_move = variant->how_to_move;
		offers->how_to_add = usual.how_to_add;
		offers->how_to_add_tiebreaker = usual.how_to_add_tiebreaker;
		offers->how_to_move_shard = usual.how_to_move_shard;
		offers->how_to_hand_over = NULL;
		offers->is_listed_by_clients = false;
	}
	if (variant->how_to_add)
		offers->how_to_add = variant->how_to_add;
	if (variant->how_to_copy)
		offers->how_to_copy = variant->how_to_copy;
	offers->needs_drills = offers->drilled_for != NULL;
}

struct offers system_offers(const char *name)
{
	struct offers offers = inherited_offers(builtin_system(name) ? builtin_system(name) :
	                                                               system_meant_by(name));

	offers_select_instructions(&offers, name);
	return offers;
}

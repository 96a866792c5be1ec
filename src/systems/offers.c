/* offers - reads the key `offers` of a system */
#include "model/offers.h"

#include "systems/values_p.h"

/* ---- one change ---- */

/* Returns their number. */
static uint32_t read_settings(struct product_reader *r, const struct yaml_node *node,
                              struct offered_setting **ret)
{
	CLEANUP(vec_release) VEC(struct offered_setting) all = {0};

	if (!is_of_kind(r, node, YAML_MAPPING, "a mapping of a service's keys"))
		return 0;
	YAML_EACH(key, node) {
		const char *name = product_text(r, key), *value = product_text(r, key->value);

		if (name && value)
			vec_push(&all, (struct offered_setting){name, value, NULL});
	}
	*ret = ARENA_COPY(r->arena, &all);
	return (uint32_t)all.len;
}

static ailment_set read_ailments(struct product_reader *r, const struct yaml_node *node)
{
	static const char *const names[] = {"loss",    "outage",  "pause", "lag",
	                                    "overlap", "restart", "split", NULL};
	ailment_set all = 0;

	if (is_of_kind(r, node, YAML_LIST, "a list, such as [loss, outage]"))
		YAML_EACH(item, node)
			all |= 1u << product_word(r, "against", item, names);
	return all;
}

static void read_change_key(struct product_reader *r, const struct yaml_node *key,
                            struct offered_change *ret)
{
	enum { SET, AGAINST, HOW, COST, VOTERS, FOR, WEAKENS, IN_CLIENTS, MEMBERS_FIRST, CURE };
	const struct yaml_node *value = key->value;

	switch (index_of_key(r, key,
	                     WORDS("set", "against", "how", "cost", "voters", "for", "weakens",
	                           "in_clients", "members_first", "cure"))) {
	case SET:
		ret->nsettings = read_settings(r, value, &ret->settings);
		break;
	case AGAINST:
		ret->against = read_ailments(r, value);
		break;
	case HOW:
		ret->how = product_text(r, value);
		break;
	case COST:
		ret->cost = product_text(r, value);
		break;
	case VOTERS:
		ret->voters = VOTERS_ONE_MORE +
		              product_word(r, "voters", value, WORDS("one", "all", "arbiters"));
		break;
	case FOR:
		ret->names = product_texts(r, value).at;
		break;
	case IN_CLIENTS:
		ret->is_in_clients = product_flag(r, "in_clients", value);
		break;
	case MEMBERS_FIRST:
		ret->follows_members = product_flag(r, "members_first", value);
		break;
	case CURE:
		ret->cure = CURE_RECOMMENDED +
		            product_word(r, "cure", value, WORDS("recommended", "partial"));
		break;
	case WEAKENS:
		ret->weakens = product_flag(r, "weakens", value);
		break;
	default:
		break;
	}
}

static void read_changes(struct product_reader *r, const struct yaml_node *node, struct offers *ret)
{
	CLEANUP(vec_release) VEC(struct offered_change) all = {0};

	if (!is_of_kind(r, node, YAML_LIST, "a list of changes"))
		return;
	YAML_EACH(item, node) {
		struct offered_change change = {.against = (1u << AILMENT_LAYOUT) - 1};

		if (!is_of_kind(r, item, YAML_MAPPING, "a mapping, such as {set: {ack: majority}}"))
			continue;
		YAML_EACH(key, item)
			read_change_key(r, key, &change);
		vec_push(&all, change);
	}
	ret->changes = ARENA_COPY(r->arena, &all);
	ret->nchanges = (uint32_t)all.len;
}

/* ---- variants ---- */

static void read_variant_key(struct product_reader *r, const struct yaml_node *key,
                             struct product_variant *ret)
{
	enum { FOR, MOVE, ADD, HOW, PROGRAM, SEE, COPIES };

	switch (index_of_key(r, key, WORDS("for", "move", "add", "how", "program", "see", "copies"))) {
	case FOR:
		ret->names = product_texts(r, key->value).at;
		break;
	case MOVE:
		ret->how_to_move = product_text(r, key->value);
		break;
	case ADD:
		ret->how_to_add = product_text(r, key->value);
		break;
	case COPIES:
		ret->how_to_copy = product_text(r, key->value);
		break;
	case HOW:
		ret->nhows = read_settings(r, key->value, &ret->hows);
		break;
	case PROGRAM:
		ret->program = product_text(r, key->value);
		break;
	case SEE:
		ret->manual = product_text(r, key->value);
		break;
	default:
		break;
	}
}

static void read_variants(struct product_reader *r, const struct yaml_node *node,
                          struct offers *ret)
{
	const struct product_variant **end = &ret->variants;

	if (!is_of_kind(r, node, YAML_LIST, "a list of variants"))
		return;
	YAML_EACH(item, node) {
		struct product_variant *variant = arena_alloc(r->arena, sizeof(*variant));

		if (!is_of_kind(r, item, YAML_MAPPING, "a mapping with keys such as 'for' and 'move'"))
			continue;
		YAML_EACH(key, item)
			read_variant_key(r, key, variant);
		*end = variant;
		end = &variant->next;
	}
}

/* ---- where replicas can be ---- */

static uint32_t read_most_voters(struct product_reader *r, const struct yaml_node *node)
{
	const char *text = product_text(r, node);

	if (!text)
		return 0;
	const unsigned long n = text[strspn(text, "0123456789")] ? 0 : strtoul(text, NULL, 10);
	if (n && n <= MAX_REPLICAS)
		return (uint32_t)n;
	load_error(r->errors, WRONG_TYPE, node->pos, "expected %s", "a number of replicas");
	return 0;
}

static void read_within(struct product_reader *r, const struct yaml_node *value, struct offers *ret)
{
	const int word = product_word(r, "within", value, WORDS("any", "region", "region-advised"));

	ret->is_in_one_region = word == 1;
	ret->advises_one_region = word == 2;
}

static void read_offers_key(struct product_reader *r, const struct yaml_node *key,
                            struct offers *ret)
{
	enum {
		CHANGES,
		MOVE,
		ADD,
		ADD_TIEBREAKER,
		TIEBREAKER,
		MAX_VOTERS,
		WITHIN,
		VARIANTS,
		REMOVE,
		MOVE_TIEBREAKER,
		RETIRE,
		REPLACE,
		GROW,
		RECONNECT,
		ADOPT,
		MOVE_SHARD,
		SEE,
		DRILLED_FOR,
		ADOPT_FROM,
		NEW_COPY,
		LISTED_BY_CLIENTS,
		PREPARE,
		ENABLE,
		MOVE_NAMED,
		REPLACE_NAMED,
		ADD_NAMED,
		SEE_BESIDE_ARBITER,
		COPIES
	};
	static const char *const keys[] = {"changes",
	                                   "move",
	                                   "add",
	                                   "add_tiebreaker",
	                                   "tiebreaker",
	                                   "most_voters",
	                                   "within",
	                                   "variants",
	                                   "remove",
	                                   "move_tiebreaker",
	                                   "retire",
	                                   "replace",
	                                   "grow",
	                                   "reconnect",
	                                   "adopt",
	                                   "move_shard",
	                                   "see",
	                                   "drilled_for",
	                                   "adopt_from",
	                                   "new_copy",
	                                   "listed_by_clients",
	                                   "prepare",
	                                   "enable",
	                                   "move_named",
	                                   "replace_named",
	                                   "add_named",
	                                   "see_beside_arbiter",
	                                   "copies",
	                                   "source",
	                                   NULL};
	const struct yaml_node *value = key->value;

	switch (index_of_key(r, key, keys)) {
	case CHANGES:
		read_changes(r, value, ret);
		break;
	case MOVE:
		ret->never_moves = yaml_is(value, "never");
		ret->how_to_move = ret->never_moves ? NULL : product_text(r, value);
		break;
	case ADD:
		ret->never_adds = yaml_is(value, "never");
		ret->how_to_add = ret->never_adds ? NULL : product_text(r, value);
		break;
	case ADD_TIEBREAKER:
		ret->how_to_add_tiebreaker = product_text(r, value);
		break;
	case MOVE_TIEBREAKER:
		ret->how_to_move_tiebreaker = product_text(r, value);
		break;
	case MOVE_SHARD:
		ret->places_by_tokens = yaml_is(value, "never");
		ret->how_to_move_shard = ret->places_by_tokens ? NULL : product_text(r, value);
		break;
	case SEE:
		ret->manual = product_text(r, value);
		break;
	case SEE_BESIDE_ARBITER:
		ret->manual_beside_arbiter = product_text(r, value);
		break;
	case DRILLED_FOR:
		ret->drilled_for = product_texts(r, value).at;
		break;
	case ADOPT_FROM:
		ret->adopts_from = product_texts(r, value).at;
		break;
	case NEW_COPY:
		ret->new_copy_caution = product_text(r, value);
		break;
	case LISTED_BY_CLIENTS:
		ret->is_listed_by_clients = product_flag(r, "listed_by_clients", value);
		break;
	case RETIRE:
		ret->how_to_retire = product_text(r, value);
		break;
	case REPLACE:
		ret->how_to_replace = product_text(r, value);
		break;
	case GROW:
		ret->how_to_grow = product_text(r, value);
		break;
	case COPIES:
		ret->how_to_copy = product_text(r, value);
		break;
	case PREPARE:
		ret->how_to_prepare = product_text(r, value);
		break;
	case ENABLE:
		ret->how_to_enable = product_text(r, value);
		break;
	case MOVE_NAMED:
		ret->how_to_move_named = product_text(r, value);
		break;
	case REPLACE_NAMED:
		ret->how_to_replace_named = product_text(r, value);
		break;
	case ADD_NAMED:
		ret->how_to_add_named = product_text(r, value);
		break;
	case RECONNECT:
		ret->how_to_reconnect = product_text(r, value);
		break;
	case ADOPT:
		ret->how_to_adopt = product_texts(r, value).at;
		break;
	case REMOVE:
		ret->how_to_remove = product_text(r, value);
		break;
	case TIEBREAKER:
		ret->has_tiebreaker = true;
		ret->tiebreaker = ROLE_WITNESS +
		                  product_word(r, "tiebreaker", value, WORDS("witness", "arbiter"));
		break;
	case VARIANTS:
		read_variants(r, value, ret);
		break;
	case MAX_VOTERS:
		ret->most_voters = read_most_voters(r, value);
		break;
	case WITHIN:
		read_within(r, value, ret);
		break;
	default:
		break;
	}
}

const struct offers *read_offers(struct product_reader *r, const struct yaml_node *node)
{
	struct offers *offers = arena_alloc(r->arena, sizeof(*offers));

	if (is_of_kind(r, node, YAML_MAPPING, "a mapping with keys such as 'changes'"))
		YAML_EACH(key, node)
			read_offers_key(r, key, offers);
	return offers;
}

/* procedures - reads the key `recovery` of a system */
#include "model/procedures.h"

#include "systems/values_p.h"

static void read_force(struct product_reader *r, const struct yaml_node *value,
                       struct procedures *ret)
{
	ret->forcing = yaml_is(value, "never") ? FORCING_NEVER : FORCING_POSSIBLE;
	if (ret->forcing == FORCING_POSSIBLE && !yaml_is(value, "manual"))
		ret->of[PROCEDURE_FORCE] = product_text(r, value);
}

/* Returns NULL for `manual`. */
static const char *read_unless_manual(struct product_reader *r, const struct yaml_node *value)
{
	return yaml_is(value, "manual") ? NULL : product_text(r, value);
}

static void read_procedure(struct product_reader *r, const struct yaml_node *key,
                           struct procedures *ret)
{
	enum { FOR = PROCEDURES };
	static const char *const keys[] = {
		[PROCEDURE_PROMOTE] = "promote",
		[PROCEDURE_ENLIST] = "enlist",
		[PROCEDURE_START] = "start",
		[PROCEDURE_FORCE] = "force",
		[PROCEDURE_LOWER] = "lower",
		[PROCEDURE_RESTORE] = "restore",
		[PROCEDURE_PREPARE] = "prepare",
		[PROCEDURE_FRESHEST] = "freshest",
		[PROCEDURE_REJOIN] = "rejoin",
		[PROCEDURE_ABSENT] = "absent",
		[PROCEDURE_FULL_START] = "full_start",
		[PROCEDURE_RAISE] = "raise",
		[PROCEDURE_RECONNECT] = "reconnect",
		[PROCEDURE_CATCH_UP] = "catch_up",
		[PROCEDURE_FAILBACK] = "failback",
		[PROCEDURE_FOLLOWER] = "follower",
		[PROCEDURE_HINT] = "hint",
		[PROCEDURE_SOURCE] = "source",
		[PROCEDURE_TESTED] = "tested",
		[FOR] = "for",
		NULL,
	};
	const int which = index_of_key(r, key, keys);

	ret->covers_restore |= which == PROCEDURE_RESTORE;
	ret->rebuilds_coordinator |= which == PROCEDURE_RECONNECT;
	if (which == FOR)
		ret->names = product_texts(r, key->value).at;
	else if (which == PROCEDURE_FORCE)
		read_force(r, key->value, ret);
	else if (which == PROCEDURE_RESTORE || which == PROCEDURE_RECONNECT)
		ret->of[which] = read_unless_manual(r, key->value);
	else if (which >= 0)
		ret->of[which] = product_text(r, key->value);
}

static struct procedures *read_one_product(struct product_reader *r, const struct yaml_node *node)
{
	struct procedures *procedures = arena_alloc(r->arena, sizeof(*procedures));

	if (is_of_kind(r, node, YAML_MAPPING, "a mapping with keys such as 'promote' and 'force'"))
		YAML_EACH(key, node)
			read_procedure(r, key, procedures);
	return procedures;
}

const struct procedures *read_procedures(struct product_reader *r, const struct yaml_node *node)
{
	const struct procedures *first = NULL, **end = &first;

	if (node->kind != YAML_LIST)
		return read_one_product(r, node);
	YAML_EACH(item, node) {
		struct procedures *one = read_one_product(r, item);

		*end = one;
		end = &one->next;
	}
	return first;
}

/* pod_signs - reads the key `kubernetes` of a system */
#include <stdlib.h>

#include "systems/values_p.h"

/* The keys of a rule. The first ones are in the order of enum container_fact. */
enum { RULE_OF = CONTAINER_FACTS, RULE_IS };
static const char *const rule_keys[] = {
	"container", "command", "argument", "env", "port", "claim", "config", "of", "is", NULL,
};

enum sign_key {
	SIGN_IMAGES, SIGN_LABELS, SIGN_NEEDS, SIGN_DIVIDED, SIGN_COPIES, SIGN_CONTAINERS, SIGN_VOTERS,
	SIGN_WITHOUT_LEADER, SIGN_IMPORTER, SIGN_GROUP_LABEL, SIGN_NO_VOTES_WITH, SIGN_ON_CORDON,
};
static const char *const sign_keys[] = {
	"images", "labels", "needs", "divided", "copies", "containers", "voters", "without_leader",
	"importer", "group_label", "no_votes_with", "on_cordon", NULL,
};

/* Reads patterns. `example` shows the form that each needs, or is NULL if it can have any. */
static struct text_array read_patterns(struct product_reader *r, const struct yaml_node *node,
                                       const char *example)
{
	if (example && node->kind == YAML_MAPPING) {
		load_error(r->errors, WRONG_TYPE, node->pos, "expected a list such as [%s]", example);
		return (struct text_array){0};
	}
	const struct text_array patterns = product_texts(r, node);
	ARRAY_EACH(pattern, patterns.at, patterns.n)
		if (example && !strchr(*pattern, '='))
			load_error(r->errors, WRONG_TYPE, node->pos, "'%s' has no value: write it as in %s",
			           load_shown_text(r->errors, *pattern), example);
	return patterns;
}

/* Tags and digests are removed from an image before it is compared, so these would never match. */
static struct text_array read_images(struct product_reader *r, const struct yaml_node *node)
{
	const struct text_array images = product_texts(r, node);

	ARRAY_EACH(image, images.at, images.n) {
		const char *slash = strrchr(*image, '/');

		if (strpbrk(slash ? slash : *image, ":@"))
			load_error(r->errors, WRONG_TYPE, node->pos, "write the image '%s' without its tag",
			           load_shown_text(r->errors, *image));
	}
	return images;
}

static struct container_rule read_rule(struct product_reader *r, const struct yaml_node *node)
{
	struct container_rule rule = {0};
	bool has_condition = false;

	if (!is_of_kind(r, node, YAML_MAPPING, "a mapping such as {env: ROLE=voter, is: voter}"))
		return rule;
	YAML_EACH(key, node) {
		const int i = index_of_key(r, key, rule_keys);

		if (i == RULE_OF)
			rule.of = product_text(r, key->value);
		else if (i == RULE_IS)
			rule.role = product_word(r, "is", key->value,
			                         WORDS("voter", "only-voter", "arbiter", "without-data", "client",
			                               "cache", "member"));
		else if (i >= 0)
			rule.patterns[i] = read_patterns(r, key->value, i == FACT_ENV ? "ROLE=voter" : NULL);
	}
	for (int i = 0; i < CONTAINER_FACTS; i++)
		has_condition |= rule.patterns[i].n > 0;
	if (!has_condition || !yaml_get(node, "is"))
		load_error(r->errors, MISSING_KEY, node->pos,
		           "a rule needs 'is', and one of container, command, argument, env, port and claim");
	return rule;
}

static void read_rules(struct product_reader *r, const struct yaml_node *node, struct pod_signs *s)
{
	CLEANUP(vec_release) VEC(struct container_rule) rules = {0};

	if (!is_of_kind(r, node, YAML_LIST, "a list of rules"))
		return;
	YAML_EACH(item, node)
		vec_push(&rules, read_rule(r, item));
	s->rules = ARENA_COPY(r->arena, &rules);
	s->nrules = (uint32_t)rules.len;
}

static void read_copies(struct product_reader *r, const struct yaml_node *node, struct pod_signs *s)
{
	const char *text = product_text(r, node);
	char *end;

	if (!text)
		return;
	const unsigned long copies = strtoul(text, &end, 10);
	if (!strcmp(text, "erasure-sets"))
		s->has_erasure_sets = true;
	else if (!*end && copies >= 1 && copies <= MAX_COPIES)
		s->copies = (uint32_t)copies;
	else
		load_error(r->errors, BAD_NUMBER, node->pos,
		           "'copies' requires a number from 1 to %u, or erasure-sets", MAX_COPIES);
}

static void read_sign(struct product_reader *r, enum sign_key key, const struct yaml_node *value,
                      struct pod_signs *s)
{
	switch (key) {
	case SIGN_IMAGES:
		s->images = read_images(r, value);
		break;
	case SIGN_LABELS:
		s->labels = read_patterns(r, value, "app.kubernetes.io/name=etcd");
		break;
	case SIGN_NEEDS:
		s->need = product_word(r, "needs", value, WORDS("one", "copies", "majority"));
		break;
	case SIGN_DIVIDED:
		s->divides_data = product_flag(r, "divided", value);
		break;
	case SIGN_COPIES:
		read_copies(r, value, s);
		break;
	case SIGN_CONTAINERS:
		read_rules(r, value, s);
		break;
	case SIGN_VOTERS:
		s->voters = product_text(r, value);
		break;
	case SIGN_WITHOUT_LEADER:
		s->without_leader = product_text(r, value);
		break;
	case SIGN_IMPORTER:
		s->importer = product_text(r, value);
		break;
	case SIGN_GROUP_LABEL:
		s->group_label = product_text(r, value);
		break;
	case SIGN_NO_VOTES_WITH:
		s->no_votes_with = read_patterns(r, value, NULL);
		break;
	case SIGN_ON_CORDON:
		s->on_cordon =
			product_word(r, "on_cordon", value, WORDS("nothing", "switchover", "checks-copies"));
		break;
	}
}

const struct pod_signs *read_pod_signs(struct product_reader *r, const struct yaml_node *node)
{
	struct pod_signs *s = arena_alloc(r->arena, sizeof(*s));

	if (!is_of_kind(r, node, YAML_MAPPING, "a mapping such as {images: [etcd], needs: majority}"))
		return s;
	YAML_EACH(key, node) {
		const int i = index_of_key(r, key, sign_keys);

		if (i >= 0)
			read_sign(r, (enum sign_key)i, key->value, s);
	}
	/* a default would let a quorum pass with a single pod */
	if (!yaml_get(node, "needs"))
		load_error(r->errors, MISSING_KEY, node->pos,
		           "'kubernetes' requires 'needs': one, copies or majority");
	else if (yaml_get(node, "copies") && s->need != NEEDS_DATA)
		load_error(r->errors, CLASHING_KEYS, node->pos, "'copies' requires 'needs: copies'");
	s->divides_data |= s->need == NEEDS_DATA;
	return s;
}

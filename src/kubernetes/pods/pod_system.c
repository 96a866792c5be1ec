/* pod_system - finds the system of a pod by its containers and labels */
#include "kubernetes/pods/pod_system.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/path.h"
#include "base/text.h"
#include "systems/catalog.h"

/* ---- patterns ---- */

static bool matches(struct text_array patterns, const char *text)
{
	bool some = false;

	ARRAY_EACH(pattern, patterns.at, patterns.n) {
		if (**pattern != '!')
			some = some || !fnmatch(*pattern, text, 0);
		else if (!fnmatch(*pattern + 1, text, 0))
			return false;
	}
	return some;
}

static bool matches_any(struct text_array patterns, const char *const *texts, size_t n)
{
	ARRAY_EACH(text, texts, n)
		if (matches(patterns, *text))
			return true;
	return false;
}

/* ---- all systems ---- */

static uint32_t count_products(const struct pod_system *s)
{
	return s->own.n + builtin_pod_products().n;
}

static struct pod_product product_at(const struct pod_system *s, uint32_t i)
{
	return i < s->own.n ? s->own.at[i] : builtin_pod_products().at[i - s->own.n];
}

static void offer_system(struct pod_system *s, struct pod_product product, enum member_need need)
{
	if (s->product.name && need <= s->need)
		return;
	if (!s->product.name) /* a cache was only the first container */
		s->has_no_data = false;
	s->product = product;
	s->need = need;
}

/* For a pod that has the image or a label of the system. */
static void offer_member(struct pod_system *s, struct pod_product product)
{
	if (product.signs->divides_data)
		s->divided = product;
	offer_system(s, product, product.signs->need);
}

/* ---- images ---- */

/*
 * A pattern is compared with as many parts at the end of a path as it has itself: "etcd" and
 * "coreos/etcd" match "quay.io/coreos/etcd".
 */
static bool has_image(const struct pod_signs *signs, const char *path)
{
	ARRAY_EACH(pattern, signs->images.at, signs->images.n)
		for (const char *end = path; end; end = strchr(end, '/')) {
			end += *end == '/';
			if (!fnmatch(*pattern, end, FNM_PATHNAME))
				return true;
		}
	return false;
}

/* Returns the first system with this image or program. Its name is NULL if there is none. */
static struct pod_product find_by_image(const struct pod_system *s, const char *image)
{
	const size_t len = strlen(image);
	char path[256]; /* the end of the name, without tag and digest */

	snprintf(path, sizeof(path), "%s", len < sizeof(path) ? image : image + len - sizeof(path) + 1);
	char *slash = strrchr(path, '/'), *last = slash ? slash + 1 : path;
	last[strcspn(last, ":@")] = '\0';
	for (uint32_t i = 0; i < count_products(s); i++)
		if (has_image(product_at(s, i).signs, path))
			return product_at(s, i);
	return (struct pod_product){0};
}

/* ---- programs that a shell starts ---- */

#define BLANKS " \t\r\n"

/* Returns the script in "sh -c SCRIPT", or NULL. */
static const char *shell_script(const struct container *c)
{
	for (size_t i = 1; i + 1 < c->words.len; i++) {
		const char *option = c->words.at[i];

		if (option[0] == '-' && option[1] != '-' && strchr(option, 'c') &&
		    text_is_any_of(path_file_name(c->words.at[0]), "sh", "bash", "ash", "dash"))
			return c->words.at[i + 1];
	}
	return NULL;
}

/* Returns the command that keeps running: the last one of the script, without its `exec`. */
static const char *last_command(const char *script)
{
	const char *last = script;
	bool is_at_start = true;
	int depth = 0; /* of parentheses, as in $(hostname) */

	for (const char *at = script; *at; at++) {
		if (*at == '\\' && at[1]) {
			at++;
		} else if (depth <= 0 && (strchr(";\n", *at) || !strncmp(at, "&&", 2))) {
			is_at_start = true;
		} else if (is_at_start && !strchr(BLANKS "&", *at)) {
			last = *at == '#' ? last : at;
			is_at_start = false;
		}
		depth += (*at == '(') - (*at == ')');
	}
	if (!strncmp(last, "exec ", strlen("exec ")))
		last += strlen("exec ");
	return last + strspn(last, BLANKS);
}

/* Scripts in pods without a disk mostly run the product's client. */
static struct pod_product find_by_program(const struct pod_system *s, const struct container *c)
{
	const char *script = s->claims.n ? shell_script(c) : NULL;
	CLEANUP(sb_release) struct strbuf program = {0};

	if (!script)
		return find_by_image(s, c->has_command ? c->words.at[0] : "");
	const char *command = last_command(script);

	sb_addn(&program, command, strcspn(command, BLANKS ";"));
	return find_by_image(s, sb_text(&program));
}

/* ---- rules ---- */

/* What rules are compared with. */
struct container_view {
	const struct container *container;
	const char *line;     /* see FACT_COMMAND */
	const char *variable; /* the one to compare now, or NULL for the rules without `env` */
	struct text_array claims, config;
};

static bool has_fact(const struct container_view *v, enum container_fact fact,
                     struct text_array patterns)
{
	const struct container *c = v->container;

	switch (fact) {
	case FACT_CONTAINER: return c->name && matches(patterns, c->name);
	case FACT_COMMAND: return matches(patterns, v->line);
	case FACT_ARGUMENT: return matches_any(patterns, c->words.at, c->words.len);
	case FACT_ENV: return v->variable && matches(patterns, v->variable);
	case FACT_PORT:
		return matches_any(patterns, c->ports.at, c->ports.len);
	case FACT_CLAIM: return matches_any(patterns, v->claims.at, v->claims.n);
	case FACT_CONFIG: return matches_any(patterns, v->config.at, v->config.n);
	default: return false;
	}
}

/* `system` is what the pod shows so far, or NULL. */
static bool rule_applies(const struct container_rule *rule, const struct container_view *v,
                         const char *system)
{
	if (v->variable && !rule->patterns[FACT_ENV].n)
		return false;
	if (rule->of && (!system || strcmp(rule->of, system) != 0))
		return false;
	for (enum container_fact fact = 0; fact < CONTAINER_FACTS; fact++)
		if (rule->patterns[fact].n && !has_fact(v, fact, rule->patterns[fact]))
			return false;
	return true;
}

static bool is_client_role(enum container_role role)
{
	return role == CONTAINER_CLIENT || role == CONTAINER_CACHE;
}

/* Returns false for a client. */
static bool take_role(struct pod_system *s, struct pod_product product, enum container_role role)
{
	if (role == CONTAINER_MEMBER)
		offer_member(s, product);
	if (role == CONTAINER_VOTER || role == CONTAINER_ONLY_VOTER)
		offer_system(s, product, NEEDS_MAJORITY);
	if (role == CONTAINER_ONLY_VOTER)
		s->divided = (struct pod_product){0};
	s->is_arbiter |= role == CONTAINER_ARBITER;
	s->has_no_data |= role == CONTAINER_WITHOUT_DATA || role == CONTAINER_CACHE;
	return !is_client_role(role);
}

/* Returns false if the container is a client. A rule for clients is about its own image. */
static bool apply_rules(struct pod_system *s, const struct container_view *v, const char *of_image)
{
	bool is_member = true;

	for (uint32_t i = 0; i < count_products(s); i++) {
		const struct pod_product product = product_at(s, i);

		ARRAY_EACH(rule, product.signs->rules, product.signs->nrules)
			if (rule_applies(rule, v, is_client_role(rule->role) ? of_image : s->product.name))
				is_member &= take_role(s, product, rule->role);
	}
	return is_member;
}

/* Variables come first, in their order, because the first system that votes is kept. */
static bool apply_all_rules(struct pod_system *s, const struct container *c, const char *of_image)
{
	CLEANUP(sb_release) struct strbuf line = {0}, variable = {0};
	bool is_member = true;

	sb_addc(&line, ' ');
	VEC_EACH(word, &c->words)
		sb_addf(&line, "%s ", *word);
	struct container_view view = {
		.container = c, .line = sb_text(&line), .claims = s->claims, .config = s->config};
	VEC_EACH(v, &c->variables) {
		sb_clear(&variable);
		sb_addf(&variable, "%s=%s", v->name, v->value);
		view.variable = sb_text(&variable);
		is_member &= apply_rules(s, &view, of_image);
	}
	view.variable = NULL;
	return apply_rules(s, &view, of_image) && is_member;
}

/* ---- pods ---- */

void pod_system_add_container(struct pod_system *s, const struct container *c)
{
	const struct pod_product image = find_by_image(s, c->image ? c->image : "");
	const struct pod_product program = find_by_program(s, c);
	struct pod_system with_it = *s;

	if (image.name)
		offer_member(&with_it, image);
	if (program.name)
		offer_member(&with_it, program);
	if (apply_all_rules(&with_it, c, image.name ? image.name : program.name))
		*s = with_it;
	else if (!s->containers) /* a cache beside another container says nothing about that one */
		s->has_no_data = with_it.has_no_data;
	s->containers++;
}

/* The label of an operator says more than the image of the database that it runs. */
static bool may_be_shown_by_label(const struct pod_system *s, struct pod_product product)
{
	return !s->product.name || (s->need == NEEDS_ONE && product.signs->on_cordon != CORDON_IGNORED);
}

void pod_system_add_labels(struct pod_system *s, const struct label *labels)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	for (const struct label *label = labels; label; label = label->next) {
		sb_clear(&text);
		sb_addf(&text, "%s=%s", label->key, label->value);
		for (uint32_t i = 0; i < count_products(s); i++) {
			const struct pod_product product = product_at(s, i);

			if (!may_be_shown_by_label(s, product) ||
			    !matches(product.signs->labels, sb_text(&text)))
				continue;
			if (s->product.name)
				s->product = product;
			offer_member(s, product);
		}
	}
}

void container_release(struct container *c)
{
	free_all(c->words.at, c->ports.at, c->variables.at);
}

/* ---- workloads ---- */

bool pod_config_turns_votes_off(const struct pod_signs *signs, const char *configuration)
{
	return matches(signs->no_votes_with, configuration);
}

const char *workload_group(struct arena *a, const struct pod_signs *signs, const char *workload,
                           const struct label *labels)
{
	if (!signs->group_label)
		return NULL;
	/* the name tells two installations in one namespace apart, which the label doesn't */
	const char *zone = strstr(workload, "-zone-");

	if (zone)
		return arena_strndup(a, workload, (size_t)(zone - workload));
	const char *value = label_value(labels, signs->group_label);

	return arena_strdup_or_null(a, value);
}

/* catalog - finds the built-in systems, and reads what their files say about the products */
#include "systems/catalog.h"

#include "base/ascii.h"
#include "systems/values_p.h"

static struct {
	struct arena arena;
	const struct catalog_entry **entries; /* by index in builtin_systems; NULL until it is read */
	struct pod_products pods;
} catalog;

const struct embedded *builtin_system(const char *name)
{
	for (const struct embedded *b = builtin_systems; b->name; b++)
		if (*b->name == *name && !strcmp(b->name, name))
			return b;
	return NULL;
}

/* ---- reading a file ---- */

/* Returns whether a line begins with a key that has much text, and that only the loader needs. */
static bool begins_long_value(const char *line)
{
	static const char *const keys[] = {"aliases:", "assumes:", "notes:", "params:", "source:"};

	ARRAY_EACH(key, keys, COUNT_OF(keys))
		if (!strncmp(line, *key, strlen(*key)))
			return true;
	return false;
}

/*
 * Adds a file without the keys whose first line `skips` selects. That saves time when all files are
 * read.
 */
static void add_short_text(struct strbuf *sb, const struct embedded *system,
                           bool (*skips)(const char *line))
{
	const char *end = system->text + system->len;
	bool is_skipped = false;

	for (const char *line = system->text, *next; line < end; line = next) {
		const char *newline = memchr(line, '\n', (size_t)(end - line));

		next = newline ? newline + 1 : end;
		if (!strchr(" -#\r\n", *line))
			is_skipped = skips(line);
		if (!is_skipped)
			sb_addn(sb, line, (size_t)(next - line));
	}
}

static void read_key(struct product_reader *r, struct catalog_entry *e, const struct yaml_node *key)
{
	if (yaml_is(key, "about"))
		e->about = product_text(r, key->value);
	else if (yaml_is(key, "like"))
		e->base = builtin_system(key->value->text);
	else if (yaml_is(key, "handover_command") || yaml_is(key, "move_command"))
		e->handover = product_text(r, key->value);
	else if (yaml_is(key, "keywords"))
		e->keywords = product_texts(r, key->value);
	else if (yaml_is(key, "roles") || yaml_is(key, "remote"))
		e->sets_roles = true;
	else
		product_read_key(r, &e->product, key->text, key->value);
}

/* Errors are dropped here. The loader reads the same keys, and the tests load each system. */
static const struct catalog_entry *read_entry(const struct embedded *system,
                                              bool (*skips)(const char *line))
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(load_errors_release) struct load_errors errors = {.diags = &diags};
	CLEANUP(sb_release) struct strbuf text = {0};
	struct product_reader r = {.arena = &catalog.arena, .errors = &errors};
	struct catalog_entry *e = arena_alloc(&catalog.arena, sizeof(*e));

	e->about = "";
	add_short_text(&text, system, skips);
	YAML_EACH(key, read_embedded_yaml(&tree, system->name, sb_text(&text), text.len))
		read_key(&r, e, key);
	return e;
}

const struct catalog_entry *catalog_entry(const struct embedded *system)
{
	if (!catalog.entries) {
		size_t n = 0;

		while (builtin_systems[n].name)
			n++;
		catalog.entries = arena_alloc(&catalog.arena, n * sizeof(*catalog.entries));
	}
	const struct catalog_entry **entry = &catalog.entries[system - builtin_systems];
	if (!*entry)
		*entry = read_entry(system, begins_long_value);
	return *entry;
}

bool system_has_roles(const struct embedded *system)
{
	for (; system; system = system_base(system))
		if (catalog_entry(system)->sets_roles)
			return true;
	return false;
}

/* ---- Kubernetes ---- */

static bool is_not_about_pods(const char *line)
{
	return strncmp(line, "kubernetes:", strlen("kubernetes:")) != 0;
}

struct pod_products builtin_pod_products(void)
{
	CLEANUP(vec_release) VEC(struct pod_product) all = {0};

	if (catalog.pods.at)
		return catalog.pods;
	for (const struct embedded *b = builtin_systems; b->name; b++) {
		const struct pod_signs *signs = read_entry(b, is_not_about_pods)->product.pods;

		if (signs)
			vec_push(&all, (struct pod_product){b->name, signs});
	}
	catalog.pods.n = (uint32_t)all.len;
	catalog.pods.at = ARENA_COPY(&catalog.arena, &all);
	return catalog.pods;
}

const struct pod_signs *builtin_pod_signs(const char *name)
{
	static const struct pod_signs none;
	const struct embedded *system = name ? builtin_system(name) : NULL;

	return system && product_of(system)->pods ? product_of(system)->pods : &none;
}

/* ---- keywords ---- */

/* Returns whether a word is between the dashes of a name, ignoring case. */
static bool is_part_of_name(const char *name, const char *word)
{
	for (const char *part = name; *part; part += strspn(part, "-")) {
		const size_t len = strcspn(part, "-");

		if (len == strlen(word) && !ascii_ncasecmp(part, word, len))
			return true;
		part += len;
	}
	return false;
}

bool system_has_keyword(const struct embedded *system, const char *word)
{
	const struct text_array keywords = catalog_entry(system)->keywords;

	ARRAY_EACH(keyword, keywords.at, keywords.n)
		if (!ascii_casecmp(*keyword, word))
			return true;
	return is_part_of_name(system->name, word);
}

const char *system_closest_keyword(const char *word)
{
	struct did_you_mean s = did_you_mean_begin(word);

	for (const struct embedded *b = builtin_systems; b->name; b++) {
		const struct text_array keywords = catalog_entry(b)->keywords;

		ARRAY_EACH(keyword, keywords.at, keywords.n)
			did_you_mean_offer(&s, *keyword);
	}
	return s.best;
}

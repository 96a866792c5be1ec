/* implied_topology - proposes the topology that replicas imply if they are written by levels */
#include "base/ascii.h"
#include "loader/hints_p.h"
#include "loader/references_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"

enum { MAX_IMPLIED_PATHS = 48 }; /* more would make the hint unreadable */

struct implied_path {
	const char *names[MAX_LEVELS]; /* from the widest stated level on */
};

struct implied_topology {
	struct diag *error;
	const char *usual_hint; /* for replicas that don't make up a tree */
	const char *levels[MAX_LEVELS];
	unsigned nlevels;
	struct implied_path paths[MAX_IMPLIED_PATHS]; /* sorted, and distinct */
	size_t npaths;
	bool is_abandoned;
};

/* ---- the labels of one replica ---- */

struct replica_labels {
	struct stray_label at[MAX_LEVELS + 1]; /* by level, from 1; the others have no text */
	struct scalar narrowest;               /* the value of the last one */
};

/* Returns the level of a key, or 0. Without `levels`, any usual name of a level will do. */
static unsigned level_of_label(const struct loader *l, const char *key)
{
	static const char *const usual[] = {"region", "az", "dc", "rack", "node"};

	if (l->levels_pos.line)
		return level_named(l->builder.model, key, strlen(key));
	for (unsigned i = 0; i < COUNT_OF(usual); i++)
		if (!strcmp(level_usual_name(key), usual[i]))
			return i + 1;
	return 0;
}

/* A lone `host` is another word for `at`, and says nothing about the topology. */
static bool find_replica_labels(const struct loader *l, size_t first, struct replica_labels *ret)
{
	bool names_wider_domain = false;

	for (size_t i = first; i < l->stray_settings.len; i++) {
		const struct stray_label label = stray_setting_as_label(l, i);
		const unsigned level = label.value.text ? level_of_label(l, label.key.text) : 0;

		ret->at[level] = label;
		names_wider_domain |= level && strcmp(level_usual_name(label.key.text), "node") != 0;
	}
	for (unsigned level = 1; level <= MAX_LEVELS; level++)
		if (ret->at[level].key.text)
			ret->narrowest = ret->at[level].value;
	return names_wider_domain;
}

/* ---- the tree of all replicas ---- */

static bool needs_no_quotes(const char *name)
{
	for (const char *c = name; *c; c++)
		if (!ascii_is_alnum(*c) && (c == name || !strchr("-_.", *c)))
			return false;
	return *name != '\0';
}

/* Returns false unless the replica has a plain name for just the levels of the first one. */
static bool read_implied_path(struct loader *l, const struct implied_topology *t,
                              const struct replica_labels *labels, struct implied_path *ret)
{
	unsigned n = 0;

	for (unsigned level = 1; level <= MAX_LEVELS; level++) {
		const struct stray_label *label = &labels->at[level];

		if (!label->key.text)
			continue;
		if (n == t->nlevels || strcmp(t->levels[n], label->key.text) != 0 ||
		    !needs_no_quotes(label->value.text))
			return false;
		ret->names[n++] = arena_strdup(&l->arena, label->value.text);
	}
	return n == t->nlevels && (!l->levels_pos.line || n == l->builder.model->nlevels);
}

static unsigned count_common_names(const struct implied_topology *t, const struct implied_path *a,
                                   const struct implied_path *b)
{
	unsigned n = 0;

	while (n < t->nlevels && !strcmp(a->names[n], b->names[n]))
		n++;
	return n;
}

/* Inserts a path after the last one that has the most in common with it. Returns false if full. */
static bool insert_implied_path(struct implied_topology *t, const struct implied_path *path)
{
	size_t at = 0;
	unsigned most = 0;

	for (size_t i = 0; i < t->npaths; i++) {
		const unsigned common = count_common_names(t, &t->paths[i], path);

		at = common >= most ? i + 1 : at;
		most = MAX(most, common);
	}
	if (most == t->nlevels)
		return true;
	if (t->npaths == MAX_IMPLIED_PATHS)
		return false;
	memmove(&t->paths[at + 1], &t->paths[at], (t->npaths++ - at) * sizeof(*path));
	t->paths[at] = *path;
	return true;
}

/* Adds the domains at `depth` of `n` paths, which agree above it: "{a: [r1, r2], b: [r3]}". */
static void add_implied_domains(struct strbuf *sb, const struct implied_topology *t,
                                const struct implied_path *paths, size_t n, unsigned depth)
{
	const bool is_last = depth + 1 == t->nlevels;

	sb_addc(sb, is_last ? '[' : '{');
	for (size_t first = 0, end = 0; first < n; first = end) {
		while (end < n && count_common_names(t, &paths[first], &paths[end]) > depth)
			end++;
		sb_addf(sb, "%s%s%s", first ? ", " : "", paths[first].names[depth], is_last ? "" : ": ");
		if (!is_last)
			add_implied_domains(sb, t, &paths[first], end - first, depth + 1);
	}
	sb_addc(sb, is_last ? ']' : '}');
}

static void add_implied_keys(struct strbuf *sb, const struct loader *l,
                             const struct implied_topology *t)
{
	if (!l->levels_pos.line) {
		for (unsigned i = 0; i < t->nlevels; i++)
			sb_addf(sb, "%s%s", i ? ", " : "'levels: [", t->levels[i]);
		sb_add(sb, "]' and ");
	}
	sb_add(sb, "'topology: ");
	add_implied_domains(sb, t, t->paths, t->npaths, 0);
	sb_addc(sb, '\'');
}

static struct implied_topology *begin_implied_topology(struct loader *l,
                                                       const struct replica_labels *labels,
                                                       struct diag *error)
{
	struct implied_topology *t = arena_alloc(&l->arena, sizeof(*t));

	t->error = error;
	t->usual_hint = error->hint;
	for (unsigned level = 1; level <= MAX_LEVELS; level++)
		if (labels->at[level].key.text)
			t->levels[t->nlevels++] = arena_strdup(&l->arena, labels->at[level].key.text);
	return t;
}

static void extend_implied_topology(struct loader *l, const struct replica_labels *labels)
{
	struct implied_topology *t = l->implied_topology;
	struct implied_path path;

	t->is_abandoned = !read_implied_path(l, t, labels, &path) || !insert_implied_path(t, &path);
	if (t->is_abandoned) {
		t->error->hint = t->usual_hint;
		t->error->alternative = NULL;
		mark_wrong_shape(l, t->error->pos, PART_TOP);
		return;
	}
	diag_hint(l->errors.diags, t->error, "the file has no 'topology'; at the top level, add %s",
	          TEXT(&l->arena, add_implied_keys, l, t));
	t->error->alternative = "use a root file with 'include'";
	unmark_wrong_shape(l, t->error->pos);
	unmark_wrong_shape(l, labels->narrowest.pos);
}

bool report_labeled_replica(struct loader *l, size_t first)
{
	struct replica_labels labels = {.narrowest.text = NULL};

	if (l->builder.model->ndomains > 1 || !find_replica_labels(l, first, &labels))
		return false;
	const struct scalar name = labels.narrowest;

	find_place(l, name.text, strlen(name.text), name.pos); /* which reports it */
	struct diag *error = load_error_at(&l->errors, name.pos);

	if (!l->implied_topology && error)
		l->implied_topology = begin_implied_topology(l, &labels, error);
	if (l->implied_topology && !l->implied_topology->is_abandoned)
		extend_implied_topology(l, &labels);
	l->stray_settings.len = first;
	return true;
}

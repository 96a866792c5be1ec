/* baseline_file - reads and writes the list of findings that a team has accepted */
#include "pipeline/baseline_file.h"

#include "base/ascii.h"
#include "base/merge_conflict.h"
#include "base/messages.h"
#include "base/ranges.h"
#include "base/text.h"
#include "io/output_file.h"
#include "yaml/quoting.h"

#define MAX_BASELINE_ENTRIES 4000000u /* with all ranges of shards expanded */
#define MAX_SHARD_NAME_BYTES ((size_t)1 << 28)
#define MAX_MEASURES 4000u /* of an entry */

/* In the order in which they are written. */
static const struct baseline_field {
	const char *key;
	size_t offset;
	bool is_required;
} fields[] = {
	{"file", offsetof(struct baseline_entry, file), true},
	{"overlay", offsetof(struct baseline_entry, overlay), false},
	{"template", offsetof(struct baseline_entry, template), false},
	{"resource", offsetof(struct baseline_entry, resource), false},
	{"service", offsetof(struct baseline_entry, service), false},
	{"shard", offsetof(struct baseline_entry, shard), false},
	{"code", offsetof(struct baseline_entry, code), true},
	{"requirement", offsetof(struct baseline_entry, requirement), false},
	{"about", offsetof(struct baseline_entry, about), false},
	{"message", offsetof(struct baseline_entry, message), true},
	{"id", offsetof(struct baseline_entry, id), false},
};

static const char **text_of(const struct baseline_entry *e, const struct baseline_field *field)
{
	return (const char **)((uintptr_t)e + field->offset);
}

/* ---- reading ---- */

/* `why` has a %s for `word`. Returns false. */
#define refuse(diags, code, pos, why, word) \
	(diag_error(diags, code, pos, MSG_BASELINE_DAMAGED, arena_printf(&(diags)->arena, why, word)), \
	 false)

static bool is_key_of_entry(const char *key)
{
	ARRAY_EACH(field, fields, COUNT_OF(fields))
		if (text_is_any_of(key, field->key))
			return true;
	return text_is_any_of(key, "severity", "extent", "shards");
}

static bool is_key_of_file(const char *key)
{
	return text_is_any_of(key, BASELINE_KEY, "findings");
}

static bool has_valid_keys(const struct yaml_node *mapping, bool (*is_key)(const char *),
                           struct diag_list *diags)
{
	YAML_EACH(key, mapping) {
		if (!is_key(yaml_text(key)))
			return refuse(diags, "FL020", key->pos, "unknown key '%.40s'",
			              key->text ? key->text : "");
		if (key->replaces)
			return refuse(diags, "FL021", key->pos, "'%s' is set twice", key->text);
	}
	return true;
}

static bool read_severity(const struct yaml_node *node, enum severity *ret)
{
	for (enum severity s = SEVERITY_NOTE; s <= SEVERITY_ERROR; s++)
		if (yaml_is(node, severity_name(s))) {
			*ret = s;
			return true;
		}
	return false;
}

static bool read_entry(const struct yaml_node *node, struct diag_list *diags,
                       struct baseline_entry *e)
{
	if (node->kind == YAML_MAPPING && !has_valid_keys(node, is_key_of_entry, diags))
		return false;
	ARRAY_EACH(field, fields, COUNT_OF(fields)) {
		const struct yaml_node *value = yaml_get(node, field->key);

		*text_of(e, field) = yaml_text(value);
		if ((value || field->is_required) && !yaml_text(value))
			return refuse(diags, "FL023", node->pos, "this entry has no text for '%s'", field->key);
	}
	if (!read_severity(yaml_get(node, "severity"), &e->severity))
		return refuse(diags, "FL043", node->pos, "'%s' must be error, warning or note", "severity");
	if (!!e->id + !!e->about + !!yaml_get(node, "extent") != 1)
		return refuse(diags, "FL023", node->pos, "this entry needs one of %s",
		              "'extent', 'about' and 'id'");
	const struct yaml_node *hash = yaml_get(node, e->id ? "id" : "about");

	if (hash && (strspn(hash->text, "0123456789abcdef") != BASELINE_ID_DIGITS ||
	             hash->len != BASELINE_ID_DIGITS))
		return refuse(diags, "FL043", hash->pos, "'%.40s' is not an ID", hash->text);
	e->pos = yaml_get(node, "message")->pos;
	return true;
}

static bool is_key_of_extent(const char *key)
{
	return measure_of_key(key) != MEASURE_KINDS;
}

static bool is_key_of_measure(const char *key)
{
	return key != NULL;
}

/* `key` has the value of the measure. */
static bool read_measure(struct arena *a, const struct yaml_node *key, struct measure m,
                         struct diag_list *diags, struct extent *ret)
{
	if (!yaml_text(key->value) || !measure_parse_value(m.kind, key->value->text, &m.value))
		return refuse(diags, "FL043", key->value->pos, "invalid amount for '%s'",
		              measure_key(m.kind));
	if (ret->len == MAX_MEASURES)
		return refuse(diags, "FL010", key->pos, "'%s' has too many values", "extent");
	extent_raise(ret, a, m);
	return true;
}

/* Reads "pending: 2" or "stops: {zone: 1, node: 1}". */
static bool read_measures(struct arena *a, const struct yaml_node *key, struct diag_list *diags,
                          struct extent *ret)
{
	struct measure m = {.kind = measure_of_key(key->text), .where = ""};

	if (key->value->kind != YAML_MAPPING)
		return read_measure(a, key, m, diags, ret);
	if (!has_valid_keys(key->value, is_key_of_measure, diags))
		return false;
	YAML_EACH(where, key->value) {
		m.where = where->text;
		if (!read_measure(a, where, m, diags, ret))
			return false;
	}
	return true;
}

static bool read_extent(struct arena *a, const struct yaml_node *node, struct diag_list *diags,
                        struct baseline_entry *e)
{
	if (!node)
		return true;
	if (node->kind != YAML_MAPPING)
		return refuse(diags, "FL022", node->pos, "'%s' must be a mapping", "extent");
	if (!has_valid_keys(node, is_key_of_extent, diags))
		return false;
	struct extent *extent = extent_new(a);

	e->extent = extent;
	YAML_EACH(key, node)
		if (!read_measures(a, key, diags, extent))
			return false;
	return true;
}

/* Adds a copy of the entry for each shard in the list, or the entry itself if that is NULL. */
static bool add_for_shards(struct arena *a, const struct yaml_node *shards, struct diag_list *diags,
                           struct baseline_entry e, baseline_entries *ret)
{
	CLEANUP(sb_release) struct strbuf name = {0};
	struct range range;
	const char *why;

	if (!shards)
		vec_push(ret, e);
	else if (shards->kind != YAML_LIST || !shards->first || e.shard || e.id)
		return refuse(diags, "FL022", shards->pos, "'%s' must be a list, without 'shard' or 'id'",
		              "shards");
	YAML_EACH(item, shards) {
		if (!yaml_text(item) || !range_parse(&range, item->text, item->len, &why))
			return refuse(diags, "FL027", item->pos, "expected a shard, or a range such as %s",
			              "db-(0..9)");
		if (ret->len + range.count > MAX_BASELINE_ENTRIES ||
		    a->used + range.count * item->len > MAX_SHARD_NAME_BYTES)
			return refuse(diags, "FL010", item->pos, "it has too many %s", "shards");
		for (uint64_t i = 0; i < range.count; i++) {
			range_name(&range, i, &name);
			e.shard = arena_strdup(a, sb_text(&name));
			vec_push(ret, e);
		}
	}
	return true;
}

static bool read_entries(struct yaml_tree *tree, struct diag_list *diags, baseline_entries *ret)
{
	const struct yaml_node *top = tree->documents.len ? *tree->documents.at : NULL;
	const struct yaml_node *version = yaml_get(top, BASELINE_KEY),
						   *list = yaml_get(top, "findings");
	const struct src_pos start = {.line = 1, .col = 1};

	if (!yaml_text(version))
		return refuse(diags, "FL002", start, "it lacks '%s: 2'", BASELINE_KEY);
	if (!text_is_any_of(version->text, "1", "2")) {
		diag_hint(diags,
		          diag_error(diags, "FL003", version->pos, MSG_BASELINE_VERSION, version->text),
		          "upgrade faultline");
		return false;
	}
	if (tree->documents.len > 1)
		return refuse(diags, "FL007", tree->documents.at[1]->pos, "it has a second %s", "document");
	if (!has_valid_keys(top, is_key_of_file, diags))
		return false;
	if (!list || list->kind == YAML_MAPPING || yaml_text(list))
		return refuse(diags, "FL022", list ? list->pos : start, "it lacks the list '%s'",
		              "findings");
	YAML_EACH(node, list) {
		struct baseline_entry e = {0};

		if (!read_entry(node, diags, &e) ||
		    !read_extent(&tree->arena, yaml_get(node, "extent"), diags, &e) ||
		    !add_for_shards(&tree->arena, yaml_get(node, "shards"), diags, e, ret))
			return false;
	}
	return true;
}

bool baseline_read(const struct source *source, struct yaml_tree *tree, struct diag_list *diags,
                   baseline_entries *ret)
{
	if (yaml_tree_read(tree, source, diags) && read_entries(tree, diags, ret))
		return true;
	vec_clear(ret);
	DIAG_EACH(d, diags)
		if (merge_conflict_find(source->text, source->len))
			diag_hint(diags, d,
			          "keep the entries of both sides: remove only the lines with '<<<<<<<', "
			          "'=======' and '>>>>>>>', then check with --tighten-baseline");
		else if (!d->hint)
			diag_hint(diags, d,
			          "restore the baseline from git, or record a new one with "
			          "--write-baseline and a file that doesn't exist");
	return false;
}

/* ---- writing ---- */

static void add_measures(struct strbuf *sb, const struct extent *extent, enum measure_kind kind)
{
	bool is_mapping = false;

	VEC_EACH(m, extent) {
		if (m->kind != kind)
			continue;
		if (!is_mapping)
			sb_addf(sb, "%s%s: ", sb->text[sb->len - 1] == '{' ? "" : ", ", measure_key(kind));
		if (*m->where) {
			sb_add(sb, is_mapping ? ", " : "{");
			sb_add_yaml(sb, m->where);
			sb_add(sb, ": ");
			is_mapping = true;
		}
		sb_add_measure_value(sb, kind, m->value);
	}
	if (is_mapping)
		sb_addc(sb, '}');
}

/* Only a name that can't be mistaken for a range goes into a list. */
static bool can_be_joined(const struct baseline_entry *e)
{
	return e->shard && !e->id && !strpbrk(e->shard, "()");
}

/* Adds the keys that entries must have in common to share a line. */
static void add_common_keys(struct strbuf *sb, const struct baseline_entry *e)
{
	ARRAY_EACH(field, fields, COUNT_OF(fields)) {
		const char **text = text_of(e, field);

		if (!*text || text == &e->message || (text == &e->shard && can_be_joined(e)))
			continue;
		sb_addf(sb, "%s: ", field->key);
		sb_add_yaml(sb, *text);
		sb_add(sb, ", ");
		if (text == &e->code)
			sb_addf(sb, "severity: %s, ", severity_name(e->severity));
	}
	if (!e->extent)
		return;
	sb_add(sb, "extent: {");
	for (enum measure_kind kind = 0; kind < MEASURE_KINDS; kind++)
		add_measures(sb, e->extent, kind);
	sb_add(sb, "}, ");
}

#define MAX_NUMBER_DIGITS 9

struct written_entry {
	const char *common, *message;
	const char *shard; /* "" unless it can be joined */
	size_t stem;       /* the length of its name before the number at the end */
	long number;       /* without leading zeros; -1 if there is none */
};
typedef VEC(struct written_entry) written_entries;

static struct written_entry written_entry_of(struct arena *a, const struct baseline_entry *e)
{
	const char *shard = can_be_joined(e) ? e->shard : "";
	const size_t len = strlen(shard);
	size_t stem = len;

	while (stem && ascii_is_digit(shard[stem - 1]) && len - stem < MAX_NUMBER_DIGITS)
		stem--;
	while (stem + 1 < len && shard[stem] == '0')
		stem++;
	return (struct written_entry){TEXT(a, add_common_keys, e), e->message, shard, stem,
	                              stem < len ? strtol(shard + stem, NULL, 10) : -1};
}

static int compare_stems(const struct written_entry *x, const struct written_entry *y)
{
	return order_by(memcmp(x->shard, y->shard, MIN(x->stem, y->stem)), ORDER(x->stem, y->stem));
}

static int compare_entries(const void *a, const void *b)
{
	const struct written_entry *x = a, *y = b;
	const int by_shard = order_by(compare_stems(x, y), ORDER(x->number, y->number));

	return order_by(strcmp(x->common, y->common),
	                order_by(by_shard, strcmp(x->message, y->message)));
}

static bool is_next_shard(const struct written_entry *e, const struct written_entry *next)
{
	return e->number >= 0 && next->number == e->number + 1 && !compare_stems(e, next);
}

static void add_shard_list(struct strbuf *sb, const struct written_entry *all, size_t n)
{
	sb_add(sb, "shards: [");
	for (size_t first = 0, last = 0; first < n; first = ++last) {
		CLEANUP(sb_release) struct strbuf range = {0};

		while (last + 1 < n && is_next_shard(&all[last], &all[last + 1]))
			last++;
		sb_addf(&range, "%.*s(%ld..%ld)", (int)all[first].stem, all[first].shard, all[first].number,
		        all[last].number);
		sb_add_yaml(sb, first == last ? all[first].shard : range.text);
		sb_add(sb, last + 1 < n ? ", " : "], ");
	}
}

/* Each entry is one line, so that a merge can keep both sides without mixing their keys. */
static void write_lines(FILE *out, const written_entries *all)
{
	CLEANUP(sb_release) struct strbuf line = {0};

	for (size_t i = 0, n; i < all->len; i += n) {
		const struct written_entry *e = &all->at[i];

		for (n = 1; *e->shard && i + n < all->len && !strcmp(e[n].common, e->common);)
			n++;
		sb_addf(&line, "  - {%s", e->common);
		if (*e->shard)
			add_shard_list(&line, e, n);
		sb_add(&line, "message: ");
		sb_add_yaml(&line, e->message);
		sb_add(&line, "}\n");
		sb_flush(&line, out, 0);
	}
}

bool baseline_write(const char *path, const baseline_entries *entries)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) written_entries all = {0};
	struct output_file file;

	output_file_allow_update(path);
	if (!output_file_begin(&file, path))
		return false;
	VEC_EACH(e, entries)
		vec_push(&all, written_entry_of(&arena, e));
	vec_sort(&all, compare_entries);
	fprintf(
		file.out,
		"# Findings that 'faultline check' accepts as long as they get no worse.\n"
		"# Delete an entry to see its finding again. In a merge, keep both sides.\n" BASELINE_KEY
		": 2\nfindings:%s\n",
		all.len ? "" : " []");
	write_lines(file.out, &all);
	return output_file_end(&file);
}

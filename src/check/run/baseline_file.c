/* baseline_file - reads and writes the list of findings that a team has accepted */
#include "check/run/baseline_file.h"

#include "base/messages.h"
#include "base/text.h"
#include "io/output_file.h"
#include "yaml/quoting.h"

/* In the order in which they are written, and by which entries are sorted. */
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
	{"message", offsetof(struct baseline_entry, message), true},
	{"id", offsetof(struct baseline_entry, id), true},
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
	return text_is_any_of(key, "severity");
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
		if (yaml_get(mapping, key->text) != key->value)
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
	if (strspn(e->id, "0123456789abcdef") != BASELINE_ID_DIGITS || e->id[BASELINE_ID_DIGITS])
		return refuse(diags, "FL043", yaml_get(node, "id")->pos, "'%.40s' is not an ID", e->id);
	e->pos = yaml_get(node, "message")->pos;
	return true;
}

static bool read_entries(const struct yaml_tree *tree, struct diag_list *diags,
                         baseline_entries *ret)
{
	const struct yaml_node *top = tree->documents.len ? *tree->documents.at : NULL;
	const struct yaml_node *version = yaml_get(top, BASELINE_KEY),
						   *list = yaml_get(top, "findings");
	const struct src_pos start = {.line = 1, .col = 1};

	if (!yaml_text(version))
		return refuse(diags, "FL002", start, "it lacks '%s: 1'", BASELINE_KEY);
	if (!yaml_is(version, "1")) {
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

		if (!read_entry(node, diags, &e))
			return false;
		vec_push(ret, e);
	}
	return true;
}

bool baseline_read(const struct source *source, struct yaml_tree *tree, struct diag_list *diags,
                   baseline_entries *ret)
{
	if (yaml_tree_read(tree, source, diags) && read_entries(tree, diags, ret))
		return true;
	vec_clear(ret);
	VEC_EACH(d, &diags->all)
		if (!d->hint)
			diag_hint(diags, d,
			          "restore the baseline from git, or record a new one with "
			          "--write-baseline and a file that doesn't exist");
	return false;
}

/* ---- writing ---- */

static int compare_entries(const void *a, const void *b)
{
	ARRAY_EACH(field, fields, COUNT_OF(fields)) {
		const char *x = *text_of(a, field), *y = *text_of(b, field);
		const int order = strcmp(x ? x : "", y ? y : "");

		if (order)
			return order;
	}
	return 0;
}

static void add_entry(struct strbuf *sb, const struct baseline_entry *e)
{
	ARRAY_EACH(field, fields, COUNT_OF(fields)) {
		if (!*text_of(e, field))
			continue;
		sb_addf(sb, "  %c %s: ", field == fields ? '-' : ' ', field->key);
		sb_add_yaml(sb, *text_of(e, field));
		sb_addc(sb, '\n');
		if (text_of(e, field) == &e->code)
			sb_addf(sb, "    severity: %s\n", severity_name(e->severity));
	}
}

bool baseline_write(const char *path, baseline_entries *entries)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct output_file file;

	output_file_allow_update(path);
	if (!output_file_begin(&file, path))
		return false;
	vec_sort(entries, compare_entries);
	fprintf(file.out,
	        "# Findings that 'faultline check' accepts, written by --write-baseline.\n"
	        "# Delete an entry to see its finding again.\n" BASELINE_KEY ": 1\nfindings:%s\n",
	        entries->len ? "" : " []");
	VEC_EACH(e, entries) {
		add_entry(&text, e);
		sb_flush(&text, file.out, 0);
	}
	return output_file_end(&file);
}

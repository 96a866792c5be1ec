/*
 * gaps - raises an unknown for each sign that exports are incomplete: a list is shorter than its
 * count, a field or an output is missing, a command failed, two lists of all members differ, or
 * a member is in no shard.
 */
#include <inttypes.h>
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kind_texts_p.h"
#include "import/reader_p.h"

/* Returns the command that prints an output, or NULL. */
static const char *command_of(const struct kind *kind, const struct export_shape *shape)
{
	return text_of_kind(kind->name, "again", shape->name);
}

/* ---- counts and pages ---- */

void inv_check_count(struct reader *r, struct slice where, const char *what, uint64_t declared,
                     uint64_t listed)
{
	static const struct unknown_form short_list = {
		.id = "count", .interpretation = INTERPRET_MORE, .text = MSG_EXPORT_FILTERED,
		.fix = "export the whole list again",
	};

	if (listed >= declared)
		return;
	struct found_unknown *u = inv_add_unknown(r, where, &short_list);

	if (!u->detail)
		u->detail = inv_printf(r, "%" PRIu64 " of %" PRIu64 " %s", listed, declared, what).at;
}

static struct paged_list *find_paged_list(struct reader *r, const struct unknown_form *form)
{
	struct inventory_work *w = r->inv->work;

	VEC_EACH(list, &w->paged_lists)
		if (list->unknown.form == form)
			return list;
	vec_push(&w->paged_lists, (struct paged_list){
		.unknown = {.form = form, .kind = r->kind, .file = r->file,
		            .pos = locate_text(&r->locator, r->text)},
	});
	return &w->paged_lists.at[w->paged_lists.len - 1];
}

void inv_add_page(struct reader *r, const struct unknown_form *form, struct list_page page)
{
	struct table *seen = &r->inv->work->page_index;

	if (!page.continues && page.rows >= page.total && page.is_first)
		return;
	struct paged_list *list = find_paged_list(r, form);
	bool is_json = r->json && r->json->done; /* its text goes on to the end of the file */
	struct slice text = is_json ? slice_between(r->text.at, r->json->at) : r->text;
	uint64_t key = slice_hash(text) ^ (uintptr_t)form;

	if (!table_add_new(seen, key)) /* the same page again */
		return;
	list->rows += page.rows;
	list->total = page.total > list->total ? page.total : list->total;
	list->continues |= page.continues;
	list->ends |= !page.continues;
}

static void suspect_missing_pages(struct inventory *inv)
{
	VEC_EACH(list, &inv->work->paged_lists)
		if (list->rows < list->total || (list->continues && !list->ends))
			add_unknown(inv, list->unknown);
}

/* ---- fields ---- */

void inv_lacks_field(struct reader *r, struct slice where, struct slice name)
{
	static const struct unknown_form no_field = {
		.id = "field", .interpretation = INTERPRET_MORE, .text = MSG_EXPORT_LACKS_FIELD,
		.fix = "export it again with all fields",
	};
	struct found_unknown *u = inv_add_unknown(r, where, &no_field);

	inv_add_detail(r, u, name);
	if (!u->run)
		u->run = command_of(r->kind, r->shape);
}

static bool is_name_character(char c)
{
	return ascii_is_alnum(c) || c == '_';
}

/* Returns whether a text has a name as a whole word, and in JSON as a key. */
static bool has_field(struct slice text, struct slice name, bool json)
{
	const char *end = text.at + text.len;

	for (const char *at = text.at; (at = slice_find_part(slice_between(at, end), name)); at++) {
		struct slice after = slice_between(at + name.len, end);

		if ((at > text.at && is_name_character(at[-1])) ||
		    (after.len && is_name_character(*after.at)))
			continue;
		after = slice_trim_start(slice_from(after, slice_begins(after, "\"")));
		if (!json || slice_begins(after, ":"))
			return true;
	}
	return false;
}

/* `names` are alternatives, separated by "|". */
static bool has_any_field(struct slice text, struct slice names, bool json)
{
	for (struct slice name; slice_cut(&names, '|', &name);)
		if (has_field(text, name, json))
			return true;
	return false;
}

void check_required_fields(struct reader *r, struct slice text)
{
	const char *fields = r->topology ? NULL : kind_subtext(r, "fields", r->shape->name);
	struct slice rest = slice_of(fields ? fields : ""), names;

	while (slice_word(&rest, &names))
		if (!has_any_field(text, names, r->shape->form == FORM_JSON))
			inv_lacks_field(r, (struct slice){text.at, 0}, slice_before(names, "|"));
}

/* ---- outputs ---- */

/* Returns the first output of a kind in one of these shapes, or in any for NULL. */
static const struct read_output *find_output(const struct inventory *inv, const struct kind *kind,
                                             const char *shapes)
{
	VEC_EACH(o, &inv->work->sources)
		if (o->kind == kind && !o->topology &&
		    (!shapes || slice_list_has(slice_of(shapes), ' ', o->shape->name)))
			return o;
	return NULL;
}

static const char *requirement_text(const struct kind *kind, const char *name, const char *key)
{
	CLEANUP(sb_release) struct strbuf path = {0};

	sb_addf(&path, "%s/%s", name, key);
	return text_of_kind(kind->name, "requires", sb_text(&path));
}

static void check_required_output(struct inventory *inv, const struct kind *kind, const char *name)
{
	const struct read_output *o = find_output(inv, kind, requirement_text(kind, name, "with"));

	if (!o || find_output(inv, kind, requirement_text(kind, name, "shapes")))
		return;
	const struct unknown_form form = {
		.id = name, .interpretation = INTERPRET_MORE, .text = requirement_text(kind, name, "text"),
		.run = requirement_text(kind, name, "run"),
	};

	add_unknown(inv, (struct found_unknown){
		.form = arena_copy(&inv->arena, &form, sizeof(form)), .kind = kind, .file = o->file,
		.pos = o->pos,
	});
}

static void check_required_outputs(struct inventory *inv, const struct kind *kind)
{
	const char *prefix = arena_printf(&inv->arena, "readers/%s/requires/", kind->name);

	ARRAY_EACH(row, kind_texts, kind_texts_len) {
		struct slice path = slice_of(row->path), name;

		if (!slice_begins(path, prefix))
			continue;
		path = slice_from(path, strlen(prefix));
		if (slice_cut(&path, '/', &name) && slice_is(path, "shapes"))
			check_required_output(inv, kind, arena_strndup(&inv->arena, name.at, name.len));
	}
}

static const struct kind *kind_of_outputs(const struct inventory *inv, const char *name)
{
	VEC_EACH(o, &inv->work->sources)
		if (name && !strcmp(o->kind->name, name))
			return o->kind;
	return NULL;
}

static void suspect_failed_commands(struct inventory *inv)
{
	ARRAY_EACH(failed, inv->options.failed, inv->options.nfailed) {
		const struct unknown_form form = {
			.id = "failed", .interpretation = INTERPRET_MORE, .text = MSG_COMMAND_FAILED,
		};

		add_unknown(inv, (struct found_unknown){
			.form = arena_copy(&inv->arena, &form, sizeof(form)),
			.kind = kind_of_outputs(inv, failed->kind),
			.detail = arena_strdup(&inv->arena, failed->name),
			.run = failed->run ? arena_strdup(&inv->arena, failed->run) : NULL,
		});
	}
}

/* ---- two lists of all members ---- */

#define MAX_LISTS 8 /* commands of a kind that list all members */

struct member_lists {
	const char *titles[MAX_LISTS]; /* of their commands */
	size_t n;
	uint8_t *of_output;            /* the bit of its list, or 0 */
	uint8_t *of_machine;           /* the bits of the lists that have it */
	uint8_t *related;              /* by output: the lists that have one of its machines */
};

/* Returns the bit of the command that printed an output, or 0 if that doesn't list all members. */
static uint8_t number_list_of(struct member_lists *lists, const struct read_output *o)
{
	const char *shapes = text_of_kind(o->kind->name, "full_lists", NULL);
	const char *title = text_of_kind(o->kind->name, "shapes", o->shape->name);
	size_t i = 0;

	if (!shapes || !title || !slice_list_has(slice_of(shapes), ' ', o->shape->name))
		return 0;
	while (i < lists->n && strcmp(lists->titles[i], title) != 0)
		i++;
	if (i == MAX_LISTS)
		return 0;
	lists->titles[i] = title;
	lists->n += i == lists->n;
	return (uint8_t)(1u << i);
}

static void suspect_member_of_one_list(struct inventory *inv, const struct read_output *o,
                                       uint32_t machine, const char *other)
{
	static const struct unknown_form one_list = {
		.id = "lists", .interpretation = INTERPRET_MORE, .text = "{file} has [a member|members] that the output of '{detail}' lacks",
		.fix = "export both again",
		.message = MSG_MEMBERS_MISSING,
	};
	const struct found_machine *m = &inv->machines.at[machine];

	/* a member with replicas only lacks a state or a location, which have their own unknowns */
	if (!(m->member_of & o->kind_bit) && !(m->flags & FOUND_FORGOTTEN))
		add_unknown(inv, (struct found_unknown){
			.form = &one_list, .kind = o->kind, .file = o->file, .detail = other, .pos = m->pos,
		});
}

/* Outputs without a common member are about different clusters, and aren't compared. */
static void compare_full_lists(struct inventory *inv, const struct kind *kind)
{
	const struct inventory_work *w = inv->work;
	struct member_lists lists = {
		.of_output = xcalloc(w->sources.len + 1, 1), .related = xcalloc(w->sources.len + 1, 1),
		.of_machine = xcalloc(inv->machines.len + 1, 1),
	};

	for (size_t i = 0; i < w->sources.len; i++)
		if (w->sources.at[i].kind == kind && !w->sources.at[i].topology)
			lists.of_output[i] = number_list_of(&lists, &w->sources.at[i]);
	VEC_EACH(named, &w->named_machines)
		lists.of_machine[named->machine] |= lists.of_output[named->source];
	VEC_EACH(named, &w->named_machines)
		if (lists.of_output[named->source])
			lists.related[named->source] |= lists.of_machine[named->machine];
	VEC_EACH(named, &w->named_machines)
		for (size_t i = 0; i < lists.n; i++)
			if (lists.related[named->source] & ~lists.of_machine[named->machine] & (1u << i))
				suspect_member_of_one_list(inv, &w->sources.at[named->source], named->machine,
				                           lists.titles[i]);
	free_all(lists.of_output, lists.of_machine, lists.related);
}

/* ---- members without a shard ---- */

/* A live member that is in no shard shows that a list of shards or of voters is incomplete. */
static void suspect_idle_members(struct inventory *inv, const struct read_output *o)
{
	static const struct unknown_form idle = {
		.id = "idle", .interpretation = INTERPRET_MORE,
		.text = MSG_MEMBER_UNUSED,
		.fix = "export the cluster again",
	};

	if (has_own_tables(o->kind) || text_of_kind(o->kind->name, "idle_members", NULL) ||
	    inv->options.nonly || inv->options.nexcept)
		return;
	VEC_EACH(named, &inv->work->named_machines) {
		const struct found_machine *m = &inv->machines.at[named->machine];
		const struct read_output *naming = &inv->work->sources.at[named->source];

		if (naming->kind == o->kind && !naming->topology && m->domain != NOTHING &&
		    !(m->flags & FOUND_CAN_HOST) && (m->up_for & o->kind_bit) &&
		    !(m->member_of & o->kind_bit))
			add_unknown(inv, (struct found_unknown){
				.form = &idle, .kind = o->kind, .detail = m->name, .pos = m->pos,
			});
	}
}

/* ---- members without a disk ---- */

static void suspect_missing_volumes(struct inventory *inv)
{
	static const struct unknown_form no_volumes = {
		.id = "no-volumes",
		.interpretation = INTERPRET_NONE,
		.is_always_named = true,
		.message = "",
		.text = "pods that keep no data, because they have no volumes",
		.fix = "if they keep some, add volumes: a restarted pod is empty",
	};

	VEC_EACH(service, &inv->service_order) {
		if (!inv->services.at[*service].lacks_volumes)
			continue;
		struct found_unknown *u = add_unknown(inv, (struct found_unknown){
			.form = &no_volumes, .kind = inv->work->service_kinds.at[*service],
		});

		vec_push(&u->services, *service);
	}
}

/* ---- all signs ---- */

void suspect_gaps(struct inventory *inv)
{
	static const struct unknown_form no_row = {
		.id = "rows", .interpretation = INTERPRET_MORE, .text = "no row of {file} could be read",
		.message = MSG_NO_ROW_READABLE,
	};
	/* without shards, there is nothing to ask about; a placement file selects what it needs */
	bool is_whole_cluster = inv->shards.len > 1 && !inv->options.in_file;
	uint32_t done = 0;

	VEC_EACH(o, &inv->work->sources) {
		if (o->unread)
			add_unknown(inv, (struct found_unknown){
				.form = arena_copy(&inv->arena, &no_row, sizeof(no_row)), .kind = o->kind,
				.file = o->file, .pos = o->pos,
			});
		if (done & o->kind_bit)
			continue;
		done |= o->kind_bit;
		compare_full_lists(inv, o->kind);
		suspect_idle_members(inv, o);
		if (is_whole_cluster)
			check_required_outputs(inv, o->kind);
	}
	suspect_missing_pages(inv);
	suspect_failed_commands(inv);
	suspect_missing_volumes(inv);
}

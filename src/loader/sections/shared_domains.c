/* shared_domains - reads the section `shared` */
#include <string.h>

#include "base/messages.h"
#include "loader/expansions_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/sections/attributes_p.h"
#include "loader/sections/sections_p.h"
#include "loader/sections/shared_domains_p.h"
#include "loader/values_p.h"
#include "model/names.h"
#include "model/supplies.h"

struct shared_text {
	struct scalar kind, effect, paired_with;
	struct tape_range members;
	struct attributes attributes;
};

RECORD(shared, "a mapping with 'members'", NULL,
       {"kind", read_setting, offsetof(struct shared_text, kind)},
       {"effect", read_setting, offsetof(struct shared_text, effect)},
       {"members", store_value, offsetof(struct shared_text, members)},
       {"paired_with", read_setting, offsetof(struct shared_text, paired_with)},
       ATTRIBUTE_FIELDS(struct shared_text, attributes));

static void add_shared(struct loader *l, struct table *seen, const struct shared_text *text,
                       bool apart, const struct entry *entry)
{
	const char *name = sb_text(&l->name), *kind_name = text->kind.text;
	struct strings *strings = l->builder.model->strings;
	size_t len = l->name.len;

	if (!check_name(l, "shared domain", name, len, entry->pos))
		return;
	str_id id = str_intern(strings, name, len);
	str_id kind = kind_name ? str_intern(strings, kind_name, strlen(kind_name)) : 0;
	uint32_t first = table_first(seen, id);
	if (first != TABLE_END) {
		report_duplicate(l, DUPLICATE_NAME, name, len, entry->pos,
		                 l->shared.at[table_value(seen, first)].shared.pos);
		return;
	}
	table_add(seen, id, (uint32_t)l->shared.len);
	vec_push(&l->shared,
	         (struct shared_draft){
				 {.name = id,
	              .kind = kind,
	              .apart = apart,
	              .may_be_apart = !text->effect.text && kind_name && kind_is_network(kind_name),
	              .attributes = text->attributes,
	              .pos = entry->pos},
				 text->members,
				 l->events,
				 text->paired_with,
			 });
}

static void read_one_shared(struct loader *l, struct table *seen, const struct entry *entry)
{
	struct shared_text text = {.attributes = attributes_unset};
	struct range range;

	record_read(l, &shared_record, &text, NULL);
	/* With 'effect: apart', a failure isolates the members. By default, they go down with it. */
	static const char *const effects[] = {"apart", "down", NULL};
	bool apart = text.effect.text &&
	             parse_word(l, UNKNOWN_WORD, "effect of a shared domain", text.effect, effects) == 0;
	if (!parse_range_name(l, &range, entry->name, entry->len, entry->pos) ||
	    !events_repeat(l->events, range.count - 1, with_name(text.members.amount, entry->len),
	                   entry->pos))
		return;
	for (uint64_t i = 0; i < range.count; i++) {
		range_name(&range, i, &l->name);
		add_shared(l, seen, &text, apart, entry);
	}
}

void read_shared(struct loader *l)
{
	CLEANUP(table_release) struct table seen = {0};

	for (size_t i = 0; i < l->shared.len; i++) /* imported shared domains */
		table_add(&seen, l->shared.at[i].shared.name, (uint32_t)i);
	SECTION_EACH(e, l, SECTION_SHARED, "a mapping of shared domains")
		read_one_shared(l, &seen, &e.now);
}

void check_shared_name(struct loader *l, const struct shared *s)
{
	struct model *m = l->builder.model;
	const char *name = str_text(m->strings, s->name);
	place_id candidates[2], found;
	size_t n;

	if (place_resolve(m, name, str_len(m->strings, s->name), &found, candidates, 2, &n) !=
	    RESOLVE_AMBIGUOUS)
		return;
	struct diag *d = error_at(l, SHARED_NAME_TAKEN, s->pos, MSG_SHARED_IS_TOPOLOGY, shown(l, name));
	load_error_also(d, m->domains[candidates[0]].pos, "this one");
}

static void read_members(struct loader *l, struct shared *s)
{
	domain_list members = {0};
	CLEANUP(table_release) struct table seen = {0};

	if (is_empty_value(l))
		events_next(l->events);
	else if (list_begin(l, "a list of domains", SHAPE_OF_NAMES))
		while (list_more(l)) {
			size_t before = members.len;
			struct src_pos pos = current_event(l)->pos;
			take_domains(l, &members);
			for (size_t i = before; i < members.len; i++) {
				const char *name = place_name(l->builder.model, members.at[i]);
				if (!table_add_new(&seen, members.at[i]))
					error_at(l, DUPLICATE_NAME, pos, MSG_DUPLICATE_MEMBER, shown(l, name));
			}
		}
	s->members = ARENA_MOVE(&l->builder.model->arena, &members, &s->nmembers);
}

/* ---- the size of all lists of members ---- */

#define MEMBERS_DEPTH 2 /* of aliases: one for the list, and one for a member */

/* Adds what the ranges in a stored node expand to. Returns false at the one that is too much. */
static bool add_member_ranges(struct events *es, struct tape_range node, unsigned depth,
                              struct expanded_size *total)
{
	for (uint32_t i = node.start; i < node.end; i++) {
		const struct taped *t = &es->tape.at[i];
		struct range range;
		const char *why;

		if (t->kind == EVENT_ALIAS && depth < MEMBERS_DEPTH &&
		    !add_member_ranges(es, es->anchors.at[t->text].range, depth + 1, total))
			return false;
		if (t->kind != EVENT_SCALAR ||
		    !range_parse(&range, es->tape_text.at + t->text, t->len, &why))
			continue;
		total->nodes += range.count - 1;
		total->bytes += (range.count - 1) * range.len;
		if (load_budget_allows(es->budget, *total))
			continue;
		es->budget->read = (struct expanded_size){0};
		return events_repeat(es, 1, *total,
		                     (struct src_pos){t->line, t->col, t->width, es->source->file});
	}
	return true;
}

bool check_size_of_members(struct loader *l)
{
	struct expanded_size total = l->budget.read;

	VEC_EACH(draft, &l->shared)
		if (draft->events && !add_member_ranges(draft->events, draft->members, 0, &total))
			return false;
	return true;
}

void read_stored_members(struct loader *l, struct shared *s,
                         const struct shared_draft *draft)
{
	struct tape_range range = draft->members;
	const char *name = str_text(l->builder.model->strings, s->name);
	size_t before = l->errors.count;

	if (range.start != range.end) {
		struct events *outer = enter_events(l, draft->events);

		events_replay(l->events, range);
		read_members(l, s);
		leave_events(l, outer);
	}
	if (!s->nmembers && l->errors.count == before)
		error_at(l, NO_MEMBERS, s->pos, MSG_SHARED_WITHOUT_MEMBERS, shown(l, name));
}

/* advice_json - advice as JSON */
#include "output/advice_json.h"

#include "base/shell_words.h"
#include "model/service.h"
#include "model/shard.h"
#include "words/advice_words.h"
#include "words/fix_instructions.h"

static const char *verb_of_edit(const struct replica_edit *edit)
{
	if (edit->from == NO_DOMAIN)
		return "add";
	if (edit->to == NO_DOMAIN)
		return "remove";
	return edit->from == edit->to ? "role" : "move";
}

static void json_setting(struct json *j, const struct setting_edit *s)
{
	const struct service *sv = &j->model->services[s->service];

	if (s->kind == SETTING_NEW_SERVICE)
		json_add(j, "{do: 'add-service', service: %s, value: %s}", s->key, s->value);
	else if (s->kind == SETTING_REMOVAL)
		json_add(j, "{do: 'unset', service: name %u, key: %s, from: ?%s}", sv->name, s->key,
		         *s->value ? s->value : NULL);
	else
		json_add(j, "{do: 'set', service: name %u, key: %s, value: %s, replaces: ?%s}", sv->name,
		         service_key_as_written(sv, s->key), s->value, *s->replaces ? s->replaces : NULL);
}

static void json_edit(struct json *j, const struct advice *a, size_t i)
{
	const struct model *m = j->model;
	const struct replica_edit *edit = &a->change.edits[i];
	const domain_id around = advice_parent_of_new_machine(a, i);

	json_add(j, "{do: %s, service: name %u, shard: name %u", verb_of_edit(edit),
	         m->services[model_service_of(m, edit->shard)].name, m->shards[edit->shard].name);
	json_add(j, "from: place %u, to: place %u, new_machine_in: place %u, role: ?%s}", edit->from,
	         around == NO_DOMAIN ? edit->to : NO_PLACE, around,
	         edit->role < ROLES ? role_info[edit->role].name : NULL);
}

static void json_change(struct json *j, const struct advice *a)
{
	const struct model_change *change = &a->change;

	if (!change->nedits && !change->nsettings)
		return;
	json_open_array(j, "edits");
	ARRAY_EACH(setting, change->settings, change->nsettings)
		json_setting(j, setting);
	for (size_t i = 0; i < change->nedits; i++)
		json_edit(j, a, i);
	json_close(j);
}

static void json_actions(struct json *j, const struct advice *a)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!a->nsteps)
		return;
	sb_add_sequence(&text, a->model, a->steps, a->nsteps);
	json_text(j, "actions", sb_text(&text));
}

static void json_lacking(struct json *j, const struct lacking_domains *x)
{
	if (!x->count)
		return;
	json_add(j, "lacks: {service: name %u, level: %s, count: %u, inside: place %u",
	         j->model->services[x->service].name, level_label(j->model, x->level), x->count,
	         x->inside == ROOT ? NO_PLACE : x->inside);
	json_add(j, "replicas: %u, moves: %u}", x->new_replicas, x->moves);
}

static enum advice_note_kind major_kind(enum advice_note_kind kind)
{
	if (kind == NOTE_MINOR_COST)
		return NOTE_COST;
	return kind == NOTE_MINOR_REMAINS ? NOTE_REMAINS : kind;
}

static void json_notes(struct json *j, const struct advice *a, const char *key,
                       enum advice_note_kind kind)
{
	CLEANUP(vec_release) VEC(const char *) texts = {0};

	ARRAY_EACH(note, a->notes, a->nnotes)
		if (major_kind(note->kind) == kind)
			vec_push(&texts, note->text);
	if (texts.len)
		json_words(j, key, texts.at, texts.len);
}

/* JSON has no labels, so the pointer to a manual says what it is. */
static const char *pointer_to(struct arena *arena, const char *manual)
{
	return arena_printf(arena, ADVICE_SEE " %s", manual);
}

/* Lists the product's instructions, or what replaces them, once each, and a move as one text. */
static void list_product_instructions(struct arena *arena, const struct fix_step *step,
                                      word_list *ret)
{
	CLEANUP(vec_release) fix_instructions all = fix_instructions_of(arena, step);

	VEC_KEEP(one, &all, one->kind <= INSTRUCTION_MANUAL);
	for (size_t i = 0; i < all.len; i++) {
		const char *text = all.at[i].text;

		if (all.at[i].kind == INSTRUCTION_MANUAL)
			text = pointer_to(arena, text);
		else if (i + 1 < all.len && all.at[i + 1].kind == INSTRUCTION_RETIRE)
			text = arena_printf(arena, "%s%c then %s", text, strchr(text, ';') ? ';' : ',',
			                    all.at[++i].text);
		word_list_add_once(ret, text);
	}
}

static void json_fix_step(struct json *j, const struct fix_step *step)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) advice_lines lines = {0};
	bool has_downtime = false;

	json_open_object(j, NULL);
	json_change(j, &step->part);
	fix_step_list_instructions(&arena, step, &lines);
	json_open_array(j, "how");
	VEC_EACH(line, &lines) {
		json_text(j, NULL,
		          strcmp(line->label, ADVICE_SEE) ? line->text : pointer_to(&arena, line->text));
		has_downtime |= !strcmp(line->label, ADVICE_DOWNTIME);
	}
	json_close(j);
	json_add(j, "has_downtime: ?!%d", has_downtime);
	json_close(j);
}

static void json_instructions(struct json *j, const struct advice *a)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) fix_steps steps = fix_steps_of(&arena, a);
	CLEANUP(vec_release) word_list how = {0};

	VEC_EACH(step, &steps)
		list_product_instructions(&arena, step, &how);
	ARRAY_EACH(note, a->notes, a->nnotes)
		if (note->kind == NOTE_HOW)
			vec_push(&how, note->text);
	if (how.len)
		json_words(j, "how", how.at, how.len);
	if (change_only_sets_requirements(&a->change))
		return;
	json_open_array(j, "in_order");
	VEC_EACH(step, &steps)
		json_fix_step(j, step);
	json_close(j);
}

void json_advice_members(struct json *j, const struct advice *a)
{
	static const char *const kinds[] = {
		[ADVICE_CHANGES] = "change", [ADVICE_ACCEPTS] = "accept", [ADVICE_LACKS] = "lacks",
	};
	const struct model *outer = j->model;

	j->model = a->model;
	json_text(j, "kind", kinds[a->kind]);
	json_add(j, "is_alternative: ?!%d", a->is_alternative);
	json_change(j, a);
	json_actions(j, a);
	if (a->noptions)
		json_words(j, "options", a->options, a->noptions);
	json_lacking(j, &a->lacking);
	json_add(j, "needs: ?%s", a->lacking.other);
	json_instructions(j, a);
	json_notes(j, a, "if", NOTE_IF);
	json_notes(j, a, "costs", NOTE_COST);
	json_notes(j, a, "remains", NOTE_REMAINS);
	j->model = outer;
}

void json_advice_set(struct json *j, const struct advice_set *set)
{
	if (!set)
		return;
	const char *lacks = set->lacks || !set->n ? set->lacks : set->at->lacking.other;

	json_open_array(j, "advice");
	ARRAY_EACH(a, set->at, set->n) {
		json_open_object(j, NULL);
		json_advice_members(j, a);
		json_close(j);
	}
	json_close(j);
	json_add(j, "advice_ran_out: ?!%d, advice_lacks: ?%s", set->ran_out, lacks);
}

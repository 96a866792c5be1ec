/* advice - rounds the times that advice asks people to write */
#include "base/table.h"
#include "model/advice.h"
#include "model/service.h"
#include "model/shard.h"

duration advice_round_time_up(duration time)
{
	enum { SECOND = 1000000, MINUTE = 60, HOUR = 3600 };
	static const struct {
		int64_t up_to, step;
	} scales[] = {
		{10, 1},
		{MINUTE, 5},
		{10 * MINUTE, MINUTE},
		{HOUR, 5 * MINUTE},
		{2 * HOUR, 30 * MINUTE},
		{INT64_MAX, HOUR},
	};
	const int64_t seconds = time / SECOND + (time % SECOND != 0);
	size_t i = 0;

	while (seconds > scales[i].up_to)
		i++;
	const int64_t rounded = (seconds + scales[i].step - 1) / scales[i].step * scales[i].step;
	return rounded <= INT64_MAX / SECOND ? rounded * SECOND : time;
}

uint32_t advice_service(const struct advice *advice)
{
	if (advice->change.nsettings)
		return advice->change.settings->service;
	if (advice->change.nedits)
		return model_service_of(advice->model, advice->change.edits->shard);
	return advice->lacking.service;
}

uint64_t advice_note_key(uint32_t service, const struct advice_note *note)
{
	return hash_text(hash_pair(service, note->kind), note->text);
}

bool advice_is_partial(const struct advice *a)
{
	ARRAY_EACH(note, a->notes, a->nnotes)
		if (note->kind == NOTE_REMAINS || note->kind == NOTE_MINOR_REMAINS)
			return true;
	return false;
}

bool advice_needs_new_machine(const struct advice *a)
{
	return a->needs_new_machine && memchr(a->needs_new_machine, true, a->change.nedits);
}

/* ---- parts ---- */

/* Returns a copy with some of the edits, in the same order. */
static struct advice with_change(struct arena *arena, const struct advice *a,
                                 struct model_change part)
{
	bool *is_new = arena_alloc(arena, part.nedits + 1);
	struct advice ret = *a;

	for (size_t i = 0, kept = 0; a->needs_new_machine && kept < part.nedits; i++) {
		const struct replica_edit *edit = &a->change.edits[i], *next = &part.edits[kept];

		if (edit->shard == next->shard && edit->from == next->from && edit->to == next->to)
			is_new[kept++] = a->needs_new_machine[i];
	}
	ret.change = part;
	ret.needs_new_machine = is_new;
	return ret;
}

struct advice advice_without(struct arena *arena, const struct advice *a,
                             const struct model_change *others, size_t n)
{
	return with_change(arena, a, model_change_without(arena, &a->change, others, n));
}

static struct advice part_for_service(struct arena *arena, const struct advice *a, uint32_t service)
{
	CLEANUP(vec_release) edit_list edits = {0};
	CLEANUP(vec_release) setting_edits settings = {0};

	ARRAY_EACH(edit, a->change.edits, a->change.nedits)
		if (model_service_of(a->model, edit->shard) == service)
			vec_push(&edits, *edit);
	ARRAY_EACH(setting, a->change.settings, a->change.nsettings)
		if (setting->service == service)
			vec_push(&settings, *setting);
	return with_change(arena, a,
	                   (struct model_change){ARENA_COPY(arena, &edits), edits.len,
	                                         ARENA_COPY(arena, &settings), settings.len});
}

/* A service has more of these than each one that it needs. */
static uint32_t count_all_dependencies(const struct advice *part)
{
	CLEANUP(free_pointer)
	bool *is_needed = xcalloc(part->model->nservices + 1ul, sizeof(*is_needed));
	uint32_t n = 0;

	is_needed[advice_service(part)] = true;
	services_mark_dependencies(part->model, is_needed);
	ARRAY_EACH(needed, is_needed, part->model->nservices)
		n += *needed;
	return n;
}

static int dependencies_first(const void *a, const void *b)
{
	const uint32_t of_a = count_all_dependencies(a), of_b = count_all_dependencies(b);

	return ORDER(of_a, of_b);
}

static void add_part_once(struct arena *arena, const struct advice *a, uint32_t service,
                          advice_parts *ret)
{
	VEC_EACH(part, ret)
		if (advice_service(part) == service)
			return;
	vec_push(ret, part_for_service(arena, a, service));
}

advice_parts advice_split_by_service(struct arena *arena, const struct advice *a)
{
	advice_parts parts = {0};

	ARRAY_EACH(setting, a->change.settings, a->change.nsettings)
		add_part_once(arena, a, setting->service, &parts);
	ARRAY_EACH(edit, a->change.edits, a->change.nedits)
		add_part_once(arena, a, model_service_of(a->model, edit->shard), &parts);
	vec_sort(&parts, dependencies_first);
	return parts;
}

struct model_change advice_join_changes(struct arena *arena, const struct advice *all, size_t n)
{
	CLEANUP(vec_release) edit_list edits = {0};
	CLEANUP(vec_release) setting_edits settings = {0};

	ARRAY_EACH(a, all, n) {
		ARRAY_EACH(edit, a->change.edits, a->change.nedits)
			vec_push(&edits, *edit);
		ARRAY_EACH(setting, a->change.settings, a->change.nsettings)
			vec_push(&settings, *setting);
	}
	return (struct model_change){ARENA_COPY(arena, &edits), edits.len, ARENA_COPY(arena, &settings),
	                             settings.len};
}

/*
 * changed_model - applies edits to a model
 *
 * The loader derives roles, quorums and unknowns from what a service lists, so edits go through the
 * text. Members only change in memory if no text lists them, or if a large text would give the
 * same.
 */
#include "model/changed_model.h"

#include "model/service.h"
#include "model/unknowns.h"

#define LARGE_TEXT ((size_t)32 << 10)

static bool has_implied_service(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (m->services[need->service].implied)
			return true;
	return false;
}

/* Returns whether the loader derives nothing from the places of a service's replicas. */
static bool has_plain_members(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	if (sv->regional || sv->sem.copies.n || sv->usual_copies.n || *sv->assumed)
		return false;
	return !has_implied_service(m, service);
}

static bool is_made_in_memory(const struct model *m, const struct model_text *text,
                              const struct replica_edit *edit)
{
	if (!text->load || shard_why_unmovable(m, edit->shard))
		return true;
	return text->bytes > LARGE_TEXT && edit_is_move(edit) &&
	       has_plain_members(m, model_service_of(m, edit->shard));
}

bool change_needs_loading(const struct model *m, const struct model_text *text,
                          const struct model_change *change)
{
	ARRAY_EACH(edit, change->edits, change->nedits)
		if (!is_made_in_memory(m, text, edit))
			return true;
	return change->nsettings > 0;
}

static bool is_same_unknown(const struct unknown *a, const struct unknown *b)
{
	return a->service == b->service && !strcmp(a->id, b->id);
}

/* Copies what --may-stop and --assume have set. */
static void keep_options(const struct model *from, struct model *to)
{
	const uint32_t nservices = model_count_own_services(from);

	for (uint32_t v = 0; v < nservices; v++)
		to->services[v].may_stop |= from->services[v].may_stop;
	ARRAY_EACH(assumed, from->unknowns, from->nunknowns) {
		if (!assumed->is_assumed)
			continue;
		ARRAY_EACH(u, to->unknowns, to->nunknowns)
			u->is_assumed |= is_same_unknown(u, assumed);
	}
}

static struct model *change_members_in_memory(const struct model *m, const edit_list *edits,
                                              struct strbuf *why)
{
	const struct model_change change = {.edits = edits->at, .nedits = edits->len};
	CLEANUP(changed_shards_release) changed_shards changed = {0};

	if (!edits->len)
		return model_with_own_services(m);
	VEC_EACH(edit, edits)
		if (shard_has_derived_members(m, edit->shard)) {
			sb_add(why, "these replicas are derived from other parts of the file");
			return NULL;
		}
	if (!members_after_change(m, &change, &changed, why))
		return NULL;
	edits_imply_roles(m, &changed);
	return model_with_members(m, changed.at, changed.len);
}

bool change_model(const struct model *m, const struct model_text *text,
                  const struct model_change *change, struct changed_model *ret)
{
	const bool needs_loading = change_needs_loading(m, text, change);
	CLEANUP(vec_release) edit_list written = {0}, in_memory = {0};

	*ret = (struct changed_model){0};
	ARRAY_EACH(edit, change->edits, change->nedits) {
		if (needs_loading && !shard_why_unmovable(m, edit->shard))
			vec_push(&written, *edit);
		else
			vec_push(&in_memory, *edit);
	}
	if (needs_loading) {
		const struct model_change of_text = {written.at, written.len, change->settings,
		                                     change->nsettings};

		if (text->load)
			ret->model = ret->loaded = text->load(text->source, m, &of_text, &ret->is_shared);
		if (!ret->loaded) {
			sb_add(&ret->why, "the file can't be loaded with this change");
			return false;
		}
		keep_options(m, ret->loaded);
		m = ret->loaded;
	}
	if (in_memory.len || !needs_loading)
		ret->model = ret->with_members = change_members_in_memory(m, &in_memory, &ret->why);
	return ret->model != NULL;
}

void changed_model_release(struct changed_model *c)
{
	model_free_members(c->with_members);
	model_free(c->loaded);
	sb_release(&c->why);
	*c = (struct changed_model){0};
}

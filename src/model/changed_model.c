/*
 * changed_model - applies edits to a model
 *
 * The loader derives roles, quorums and unknowns from what a service lists, so edits go through the
 * text. Members only change in memory if no text lists them, or if loading it, which takes much
 * longer, would give the same.
 */
#include "model/changed_model.h"

#include "model/offers.h"
#include "model/service.h"
#include "model/unknowns.h"

/* Returns whether the loader derives nothing from the places of a service's replicas. */
static bool has_plain_members(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	if (sv->regional || sv->sem.copies.n || sv->usual_copies.n || *sv->assumed ||
	    sv->default_roles.outside || offers_of(sv)->has_local_factors || offers_of(sv)->member_key)
		return false;
	return !service_has_implied_need(m, service);
}

/* Returns [nservices], to be freed: those whose edits have to be written into the text. */
static bool *find_rewritten_services(const struct model *m, const struct model_change *change)
{
	bool *is_rewritten = xcalloc(m->nservices + 1ul, sizeof(*is_rewritten));

	ARRAY_EACH(setting, change->settings, change->nsettings)
		is_rewritten[setting->service] = true;
	ARRAY_EACH(edit, change->edits, change->nedits) {
		const uint32_t service = model_service_of(m, edit->shard);

		is_rewritten[service] |= !edit_is_move(edit) || !has_plain_members(m, service);
	}
	return is_rewritten;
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
	CLEANUP(free_pointer) bool *is_rewritten = find_rewritten_services(m, change);
	CLEANUP(vec_release) edit_list written = {0}, in_memory = {0};

	*ret = (struct changed_model){0};
	ARRAY_EACH(edit, change->edits, change->nedits) {
		if (text->load && is_rewritten[model_service_of(m, edit->shard)] &&
		    !shard_why_unmovable(m, edit->shard))
			vec_push(&written, *edit);
		else
			vec_push(&in_memory, *edit);
	}
	const bool needs_loading = written.len || change->nsettings;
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

bool change_text(const struct model *m, const struct model_text *text,
                 const struct model_change *change, struct varied_text *ret, struct strbuf *why)
{
	*ret = (struct varied_text){0};
	if (!text->edit || !text->edit(text->source, m, change, ret, why)) {
		varied_text_release(ret);
		return false;
	}
	keep_options(m, ret->model);
	return true;
}

bool vary_text(const struct model *m, const struct model_text *text,
               const struct text_variation *variation, struct varied_text *ret)
{
	*ret = (struct varied_text){0};
	if (!text->vary || !text->vary(text->source, variation, ret) ||
	    ret->model->ndomains != m->ndomains) {
		varied_text_release(ret);
		return false;
	}
	keep_options(m, ret->model);
	return true;
}

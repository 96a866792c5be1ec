/*
 * generate_rule - advice for shards that `generate` has placed
 *
 * The user never wrote these shards, and can't edit one of them. So advice names a new rule.
 */
#include "advice/adviser_p.h"

#include "model/names.h"
#include "words/name_words.h"

struct new_rule {
	const struct model *m;
	const struct generate_rule *old;
	struct placement_rule placement;
	bool *is_candidate; /* [domain] */
	place_list candidates;
	struct strbuf added_roles; /* each after a comma */
};

static void new_rule_release(struct new_rule *r)
{
	free_all(r->is_candidate, r->candidates.at);
	sb_release(&r->added_roles);
}

/* ---- the number of replicas ---- */

/* All shards get what the first edited one does. Returns false if the rule can't say that. */
static bool add_replicas(struct new_rule *r, const edit_list *edits)
{
	VEC_EACH(edit, edits) {
		if (edit->from == edit->to)
			return false;
		if (edit->from != NO_DOMAIN || edit->shard != edits->at->shard)
			continue;
		if (edit->role != ROLES && !*r->old->roles)
			return false;
		sb_addf(&r->added_roles, ", %s",
		        role_info[edit->role == ROLES ? ROLE_VOTER : edit->role].name);
		r->placement.replicas++;
	}
	return r->placement.replicas <= MAX_PLACED;
}

/* ---- the machines ---- */

static bool is_ruled_out_for_generating(const struct adviser *adviser,
                                        const struct layout_plan *plan, domain_id d)
{
	if (adviser->down && state_gone(adviser->down, d) & GONE_LOST)
		return true;
	return plan->apart.level && apart_of_destination(adviser->apart, plan->service, d) != APART;
}

static void choose_candidates(struct new_rule *r, const struct adviser *adviser,
                              const struct layout_plan *plan, const edit_list *edits)
{
	ARRAY_EACH(d, r->old->placement.candidates, r->old->placement.ncandidates)
		r->is_candidate[*d] = !is_ruled_out_for_generating(adviser, plan, *d);
	VEC_EACH(edit, edits)
		r->is_candidate[edit->to] = true;
	for (domain_id d = 1; d < r->m->ndomains; d++)
		if (r->is_candidate[d])
			vec_push(&r->candidates, d);
	r->placement.candidates = r->candidates.at;
	r->placement.ncandidates = (uint32_t)r->candidates.len;
}

static bool has_same_candidates(const struct new_rule *r)
{
	const struct placement_rule *old = &r->old->placement;

	return old->ncandidates == r->candidates.len &&
	       !memcmp(old->candidates, r->candidates.at, old->ncandidates * sizeof(domain_id));
}

/* ---- the spread ---- */

static bool has_room(const struct new_rule *r)
{
	struct placement *p = placement_new(r->m, &r->placement);
	const bool fits = placement_room(p) == r->placement.replicas;

	placement_free(p);
	return fits;
}

static bool are_candidates_below(const struct new_rule *r, uint8_t level)
{
	VEC_EACH(d, &r->candidates)
		if (r->m->domains[*d].level <= level)
			return false;
	return true;
}

/* Sets the lowest limit for a level that leaves room for all replicas. */
static void spread_over(struct new_rule *r, uint8_t level)
{
	if (!level || level == LEVEL_SHARED || !are_candidates_below(r, level))
		return;
	uint32_t *most = &r->placement.most[level];
	for (*most = 1; *most < r->placement.replicas; ++*most)
		if (has_room(r))
			return;
	*most = 0;
}

/* New shards can miss a requirement that the old ones met by chance, so all of them count. */
static void choose_spread(struct new_rule *r, const struct layout_plan *plan)
{
	const struct service *sv = &r->m->services[plan->service];

	if (!plan->apart.level)
		spread_over(r, plan->level);
	ARRAY_EACH(requirement, sv->spread, sv->nspread)
		spread_over(r, requirement->level);
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement)
			spread_over(r, term->level);
}

/* ---- the text ---- */

static bool has_only_candidates(const struct new_rule *r, domain_id around)
{
	for (domain_id d = around; d < r->m->domains[around].end;) {
		if (!r->is_candidate[d] && !domain_has_children(r->m, d))
			return false;
		d = r->is_candidate[d] ? r->m->domains[d].end : d + 1;
	}
	return true;
}

/* Adds the widest domains that have nothing but candidates. */
static void add_candidates(struct strbuf *sb, const struct new_rule *r)
{
	const char *separator = "";

	for (domain_id d = 1; d < r->m->ndomains;) {
		if (!has_only_candidates(r, d)) {
			d++;
			continue;
		}
		sb_add(sb, separator);
		sb_add_short(sb, r->m, d);
		separator = ", ";
		d = r->m->domains[d].end;
	}
}

static void add_inside(struct strbuf *sb, const struct new_rule *r)
{
	if (!has_same_candidates(r)) {
		sb_add(sb, ", in: [");
		add_candidates(sb, r);
		sb_addc(sb, ']');
	} else if (*r->old->inside) {
		sb_addf(sb, ", in: [%s]", r->old->inside);
	}
}

static void add_spread(struct strbuf *sb, const struct new_rule *r)
{
	const size_t start = sb->len;

	for (uint32_t level = 1; level <= r->m->nlevels; level++)
		if (r->placement.most[level])
			sb_addf(sb, "%s%s: %u", sb->len > start ? ", " : ", spread: {",
			        level_label(r->m, level), (unsigned)r->placement.most[level]);
	if (sb->len > start)
		sb_addc(sb, '}');
}

static void add_rule(struct strbuf *sb, const struct new_rule *r)
{
	sb_addf(sb, "{generate: {%s", r->old->other_keys);
	if (*r->old->roles)
		sb_addf(sb, ", roles: [%s%s]", r->old->roles, sb_text(&r->added_roles));
	else
		sb_addf(sb, ", replicas: %u", (unsigned)r->placement.replicas);
	add_inside(sb, r);
	add_spread(sb, r);
	sb_add(sb, "}}");
}

/* ---- the draft ---- */

static bool is_unchanged(const struct new_rule *r)
{
	const struct placement_rule *old = &r->old->placement;

	return old->replicas == r->placement.replicas && has_same_candidates(r) &&
	       !memcmp(old->most, r->placement.most, sizeof(old->most));
}

static void add_how_of_rule(struct adviser *adviser, uint32_t service, bool adds,
                            struct advice_draft *draft)
{
	const struct offers *offers = offers_of(&adviser->m->services[service]);

	if (offers->how_to_move_shard)
		draft_add_how(draft, service, adds ? offers->how_to_add : offers->how_to_move_shard);
	else if (!adds)
		draft_add_how_to_move(adviser, draft, service);
	else if (!offers->needs_drills)
		draft_add_how(draft, service, offers->how_to_add);
}

/* The rule hides the edits that would tell how to apply it, and what it takes. */
static void note_edits_of_rule(struct adviser *adviser, const struct new_rule *r, uint32_t service,
                               struct advice_draft *draft)
{
	const uint32_t before = r->old->placement.replicas, after = r->placement.replicas;

	if (!draft_changes_system(draft, service))
		add_how_of_rule(adviser, service, after > before, draft);
	if (after > before)
		add_advice_note(&draft->notes, NOTE_COST,
		                arena_printf(&adviser->arena, "each shard has %u replicas instead of %u",
		                             (unsigned)after, (unsigned)before));
	note_foreign_machines(adviser, draft);
}

bool draft_as_generate_rule(struct adviser *adviser, const struct layout_plan *plan,
                            struct advice_draft *draft)
{
	const struct model *m = adviser->m;
	const struct generate_rule *old = offers_of(&m->services[plan->service])->generate;
	CLEANUP(new_rule_release)
	struct new_rule r = {m, old, old->placement,
	                     .is_candidate = xcalloc(m->ndomains, sizeof(bool))};
	struct setting_edit setting;

	if (!add_replicas(&r, &draft->edits))
		return false;
	choose_candidates(&r, adviser, plan, &draft->edits);
	if (!r.candidates.len)
		return false;
	choose_spread(&r, plan);
	if (is_unchanged(&r) || !setting_edit_of(plan->service, old->key,
	                                         TEXT(&adviser->arena, add_rule, &r), NULL, &setting))
		return false;
	note_edits_of_rule(adviser, &r, plan->service, draft);
	vec_clear(&draft->edits);
	vec_push(&draft->settings, setting);
	return true;
}

/* room - checks whether other machines have room for lost replicas, FL313 */
#include <math.h>

#include "analysis/survive/survive.h"
#include "base/messages.h"
#include "base/work_scale.h"
#include "check/check_p.h"
#include "engine/repair/repair.h"
#include "words/phrases.h"
#include "words/unit_words.h"

/* About a second of work, because commits may wait for the check. */
#define MAX_REPLICAS_TRIED 100000u

static bool knows_capacity(const struct model *m)
{
	bool known = false;

	for (uint32_t level = 1; level <= m->nlevels; level++)
		known |= m->level_attributes[level].capacity > 0;
	for (uint32_t i = 0; i < m->nown_attributes; i++)
		known |= m->own_attributes[i].attributes.capacity > 0;
	return known;
}

static void report_shortage(const struct check *c, const struct missing_room *s)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	set_failure(c, s->domain, &w);
	if (c->sv->nshards == 1)
		sb_add_phrase(&w.message, c->m, "'{name %u}' stays a replica short if %s", c->sv->name,
		              sb_text(&w.when));
	else
		sb_add_phrase(&w.message, c->m, "'{name %u}' can't repair %u of %u %s if %s", c->sv->name,
		              s->shards, c->sv->nshards, unit_word(c->sv, true), sb_text(&w.when));
	sb_add_phrase(&w.why, NULL, "the other machines have no room for {size %f}", s->bytes);
	sb_add_phrase(&w.further_why, NULL, "{text %s} fills no machine above %u%%",
	              c->sv->sem.system ? service_product(c->sv) : "the system", c->sv->repair.fill);
	sb_add(&w.hint, "add machines, or remove data");
	share_note(&w, hash_text(hash_pair(s->shards, c->sv->nshards), unit_word(c->sv, true)));
	identify(c, &w, "when ");
	identify_places(c, &w, w.domains, 1);
	identify(c, &w, ID_NO_ROOM_FOR_DATA, s->bytes, c->sv->name, s->shards, c->sv->nshards);
	w.extent = extent_of(&c->diags->arena, MEASURE_SHARDS, "", s->shards);
	report_text(c, "FL313", c->sv->pos, NULL, &w);
}

static void report_untried(const struct check *c, uint8_t level, uint32_t untried)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' has room to repair each {kind %u}",
	              c->sv->name, level);
	sb_add_phrase(&w.why, NULL, "it has for those with the most data, and "
	              "{count %u} [other was|others were] not tried", untried);
	sb_add(&w.hint, "set a longer --budget to check more of them");
	share_note(&w, level);
	identify(c, &w, ID_ROOM_UNDECIDED, c->sv->name, level);
	report_text(c, "FL313", c->sv->pos, NULL, &w)->is_undecided = true;
}

/* The check may take longer if the user has set a later deadline. */
static uint32_t most_replicas_tried(const struct work_limit *w)
{
	double seconds = w && w->deadline > 0 ? (w->deadline - monotonic_now()) / 2 : 0;

	return (uint32_t)fmin((double)scaled_limit(MAX_REPLICAS_TRIED) * fmax(seconds, 1), UINT32_MAX);
}

void evaluate_room(const struct check *c)
{
	if (!knows_capacity(c->m))
		return;
	struct level_set *required = xcalloc(c->m->nservices + 1ul, sizeof(*required)), any = {{false}};
	const struct state *start = analysis_start(c->a);
	struct state *s = start ? state_clone(start) : state_new(c->engine);
	struct missing_room *found;
	uint32_t untried[MAX_LEVELS + 1];
	struct check of = *c;

	for (uint32_t v = 0; v < c->m->nservices; v++) {
		survive_levels(&c->m->services[v], &required[v]);
		survive_levels(&c->m->services[v], &any);
	}
	found = repair_find_missing_room(s, any.has, most_replicas_tried(analysis_work_limit(c->a)),
	                                 untried);
	for (uint32_t level = c->m->nlevels; level > 0; level--)
		for (uint32_t v = 0; v < c->m->nservices; v++) {
			const struct missing_room *missing = &found[level * c->m->nservices + v];

			if (!required[v].has[level])
				continue;
			select_service(&of, v);
			if (missing->domain != NO_DOMAIN)
				report_shortage(&of, missing);
			else if (untried[level] && of.sv->repair.happens)
				report_untried(&of, (uint8_t)level, untried[level]);
		}
	state_free(s);
	free_all(found, required);
}

/* unknowns_json - the unknowns below an answer, as JSON */
#include "output/unknowns_json.h"

#include <string.h>

#include "model/assumed_setting.h"
#include "words/topology_assumptions.h"
#include "words/unknown_lines.h"
#include "words/unknown_words.h"

static const char *service_name(const struct model *m, const struct unknown *u)
{
	return u->service == NO_SERVICE ? NULL : str_text(m->strings, m->services[u->service].name);
}

void json_assumed_setting(struct json *j, const struct unknown *u)
{
	CLEANUP(sb_release) struct strbuf run = {0};
	const struct assumed_setting *a = unknown_value(u)->setting;

	json_add(j, "run: ?%s, expect: %s", unknown_settling_command(&run, u), a->expect[0]);
	json_text(j, "setting", a->names[0]);
	json_words(j, "allowed", a->expect, a->nexpect);
}

/* Unknowns about several setups of a service assume the same, and are neighbors in a list. */
static void add_once(unknown_list *all, const struct unknown *u)
{
	for (size_t i = all->len; i-- > 0 && all->at[i]->service == u->service;)
		if (!strcmp(all->at[i]->assumes, u->assumes) &&
		    unknown_value(all->at[i])->setting == unknown_value(u)->setting)
			return;
	vec_push(all, u);
}

void json_assumes(struct json *j, const struct model *m, const struct answer_basis *basis,
                  const struct step *approved)
{
	CLEANUP(vec_release) unknown_list assumed = {0};
	CLEANUP(vec_release) assumption_list readings = {0};
	CLEANUP(arena_release) struct arena arena = {0};

	VEC_EACH(d, &basis->doubts.about)
		if ((*d)->assumes)
			add_once(&assumed, *d);
	VEC_EACH(d, &basis->assumptions)
		add_once(&assumed, *d);
	if (approved)
		assumptions_add_topology(m, approved, &arena, &readings);
	if (!assumed.len && !readings.len)
		return;
	json_open_array(j, "assumes");
	VEC_EACH(reading, &readings)
		json_add(j, "{text: %s}", reading->before);
	VEC_EACH(d, &assumed) {
		json_add(j, "{service: %s, text: %s, fix: ?%s", service_name(m, *d), (*d)->assumes,
		         (*d)->fix);
		if (unknown_value(*d)->setting)
			json_assumed_setting(j, *d);
		json_close(j);
	}
	json_close(j);
}

static void json_unknown(struct json *j, const struct model *m, const struct unknown *u,
                         bool decides)
{
	CLEANUP(sb_release) struct strbuf text = {0}, run = {0}, fix = {0};

	sb_add_unknown(&text, m, u);
	sb_add_unknown_fix(&fix, m, u);
	json_add(j,
	         "{id: %s, service: ?%s, text: %s, reading: %s, run: ?%s, fix: ?%s, decides: !%d, "
	         "assumed: ?!%d}",
	         u->id, service_name(m, u), sb_text(&text), unknown_row(u)->name,
	         unknown_settling_command(&run, u), fix.text, decides, u->is_assumed);
}

void json_unknowns(struct json *j, const struct model *m, const unknown_list *deciding)
{
	CLEANUP(vec_release) unknown_list unknowns = {0};

	unknowns_list_reported(m, &unknowns);
	json_open_array(j, "doubts");
	VEC_EACH(u, deciding)
		json_unknown(j, m, *u, true);
	VEC_EACH(u, &unknowns)
		if (!unknowns_find_id(deciding, (*u)->id))
			json_unknown(j, m, *u, false);
	json_close(j);
}

/* ---- below the result of steps ---- */

void json_unknowns_of_steps(struct json *j, const struct state *s)
{
	const struct model *m = engine_model(state_first_engine(s));
	CLEANUP(answer_basis_release) struct answer_basis basis;

	answer_basis_find(s, BASIS_OF_ALL(WHOLE_BASIS), &basis);
	json_add(j, "planned: ?!%d", model_find_saved_plan(m) != NULL);
	json_assumes(j, m, &basis, NULL);
	if (basis.doubts.about.len)
		json_unknowns(j, m, &basis.doubts.about);
}

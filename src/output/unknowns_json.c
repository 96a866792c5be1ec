/* unknowns_json - the doubts below an answer, as JSON */
#include "output/unknowns_json_p.h"

#include <string.h>

#include "model/assumed_setting.h"
#include "output/words/unknown_lines.h"
#include "output/words/unknown_words.h"

static const char *service_name(const struct model *m, const struct doubt *d)
{
	return d->service == NO_SERVICE ? NULL : str_text(m->strings, m->services[d->service].name);
}

static void json_setting(struct json *j, const struct doubt *d)
{
	CLEANUP(sb_release) struct strbuf run = {0};
	const struct assumed_setting *a = d->setting;

	json_add(j, "run: ?%s, expect: %s", doubt_command(&run, d), a->expect[0]);
	json_add(j, "setting: %s, allowed: [", a->names[0]);
	for (uint32_t i = 0; i < a->nexpect; i++)
		json_text(j, NULL, a->expect[i]);
	json_add(j, "]");
}

void json_assumes(struct json *j, const struct model *m, const struct named_doubt *named)
{
	CLEANUP(vec_release) doubt_list assumed = {0};

	VEC_EACH(d, &named->about)
		if ((*d)->assumes)
			vec_push(&assumed, *d);
	if (!assumed.len)
		return;
	json_open_array(j, "assumes");
	VEC_EACH(d, &assumed) {
		json_add(j, "{service: %s, text: %s, fix: ?%s", service_name(m, *d), (*d)->assumes,
		         (*d)->fix);
		if ((*d)->setting)
			json_setting(j, *d);
		json_close(j);
	}
	json_close(j);
}

static const struct doubt *with_same_id(const doubt_list *list, const struct doubt *d)
{
	VEC_EACH(other, list)
		if (!strcmp((*other)->id, d->id))
			return *other;
	return NULL;
}

static void json_doubt(struct json *j, const struct model *m, const struct doubt *d, bool decides)
{
	CLEANUP(sb_release) struct strbuf text = {0}, run = {0}, fix = {0};

	sb_add_doubt(&text, m, d);
	sb_add_doubt_fix(&fix, m, d);
	json_add(j, "{id: %s, service: ?%s, text: %s, reading: %s, run: ?%s, fix: ?%s, decides: !%d, "
	            "assumed: ?!%d}",
	         d->id, service_name(m, d), sb_text(&text), reading_names[d->reading],
	         doubt_command(&run, d), fix.text, decides, d->is_assumed);
}

void json_doubts(struct json *j, const struct model *m, const doubt_list *deciding)
{
	CLEANUP(vec_release) doubt_list doubts = {0};

	list_reported_doubts(m, &doubts);
	json_open_array(j, "doubts");
	VEC_EACH(d, deciding)
		json_doubt(j, m, *d, true);
	VEC_EACH(d, &doubts)
		if (!with_same_id(deciding, *d))
			json_doubt(j, m, *d, false);
	json_close(j);
}

/* ---- below the result of steps ---- */

void json_doubts_of_steps(struct json *j, const struct state *s)
{
	const struct model *m = engine_model(state_first_engine(s));
	CLEANUP(named_doubt_release) struct named_doubt named;

	find_named_doubt(s, DURATION_NONE, NO_SERVICE, &named);
	json_assumes(j, m, &named);
	if (named.decides)
		json_doubts(j, m, &named.about);
}

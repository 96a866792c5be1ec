/* harmful_settings - reports settings that lose writes in events outside `survive`, FL449 */
#include "check/check_p.h"
#include "model/assumed_setting.h"
#include "output/words/phrases.h"

/* Doubts each failure in which the service must keep all data. Returns whether it has one. */
static bool doubt_data_of_service(const struct check *c)
{
	bool has_any = false;

	ARRAY_EACH(failure, c->sv->survive, c->sv->nsurvive) {
		if (!failure_must_keep_all(c, failure))
			continue;
		suspect_data(c, failure, "a setting can lose writes");
		has_any = true;
	}
	return has_any;
}

static bool keeps_data_in(const struct service *sv, uint32_t storage)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == storage && need_is_storage(sv, need))
			return true;
	return false;
}

/* The same for the current service, and for those that keep their data in it. */
static bool doubt_data(const struct check *c)
{
	bool has_any = doubt_data_of_service(c);
	struct check of = *c;

	for (uint32_t v = 0; v < c->m->nservices && c->sv->is_storage; v++) {
		if (!keeps_data_in(&c->m->services[v], c->service))
			continue;
		select_service(&of, v);
		has_any |= doubt_data_of_service(&of);
	}
	return has_any;
}

static void report_harmful_setting(const struct check *c, const struct harmful_setting *setting)
{
	CLEANUP(finding_text_release)
	struct finding_text w = {.is_doubt = setting->is_danger && doubt_data(c)};

	sb_addf(&w.message, "with '%s: %s', %s", setting->key, setting->value, setting->harm);
	if (w.is_doubt) {
		sb_add_phrase(&w.why, c->m, "the data of {name %u} has to survive, with no loss allowed",
		              c->sv->name);
		sb_add_phrase(&w.hint, c->m, "set '{text %s}: %s'", setting->key,
		              setting_value_fits("true", setting->value, NULL) ? "false" : "on");
		sb_add(&w.alternative, "to accept the risk, allow a loss, as with 'may_lose: 1m'");
	} else {
		sb_add(&w.hint, "use the product's default, unless you accept that");
	}
	report_text(c, "FL449", setting->pos, NULL, &w);
}

void evaluate_harmful_settings(const struct check *c)
{
	struct check of = *c;

	for (uint32_t v = 0; v < model_count_own_services(c->m); v++) {
		if (!c->m->services[v].nharmful_settings || (c->only && !c->only[v]))
			continue;
		select_service(&of, v);
		ARRAY_EACH(setting, of.sv->harmful_settings, of.sv->nharmful_settings)
			report_harmful_setting(&of, setting);
	}
}

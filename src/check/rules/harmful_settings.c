/* harmful_settings - reports settings that lose writes in events outside `survive`, FL449 */
#include "analysis/survive/split_brains.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "model/assumed_setting.h"
#include "model/unknowns.h"
#include "words/phrases.h"

#define HAS_NO_LIMIT "nothing limits that loss, and the data of {name %u} has to survive"
#define ACCEPT_ANY_LOSS "to accept a loss of any size, set 'may_lose: all'"

/* Doubts each failure that limits the loss of the service. Returns whether it has one. */
static bool doubt_data_of_service(const struct check *c, const char *reason)
{
	bool has_any = false;

	ARRAY_EACH(failure, c->sv->survive, c->sv->nsurvive) {
		if (!failure_limits_loss(c->sv, failure))
			continue;
		suspect_data(c, failure, reason);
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
static bool doubt_data(const struct check *c, const char *reason)
{
	bool has_any = doubt_data_of_service(c, reason);
	struct check of = *c;

	for (uint32_t v = 0; v < c->m->nservices && c->sv->is_storage; v++) {
		if (!keeps_data_in(&c->m->services[v], c->service))
			continue;
		select_service(&of, v);
		has_any |= doubt_data_of_service(&of, reason);
	}
	return has_any;
}

static void report_harmful_setting(const struct check *c, const struct harmful_setting *setting)
{
	CLEANUP(finding_text_release)
	struct finding_text w = {.is_doubt = setting->is_danger &&
	                                     doubt_data(c, "a setting can lose writes")};

	sb_addf(&w.message, "with '%s: %s', %s", setting->key, setting->value, setting->harm);
	if (w.is_doubt) {
		sb_add_phrase(&w.why, c->m, HAS_NO_LIMIT, c->sv->name);
		sb_add_phrase(&w.hint, c->m, "set '{text %s}: %s'", setting->key,
		              setting_value_fits("true", setting->value, NULL) ? "false" : "on");
		sb_add(&w.alternative, ACCEPT_ANY_LOSS);
	} else {
		sb_add(&w.hint, "use the product's default, unless you accept that");
	}
	report_text(c, "FL449", setting->pos, NULL, &w);
}

static bool has_dangerous_setting(const struct service *sv)
{
	ARRAY_EACH(setting, sv->harmful_settings, sv->nharmful_settings)
		if (setting->is_danger)
			return true;
	return false;
}

/* Prefers a setting of the product with which a minority stops, such as DRBD's `quorum`. */
static void hint_fencing(const struct check *c, struct strbuf *hint)
{
	const bool can_spare_one = shard_count_members(c->m, c->sv->first_shard) > 2;

	UNKNOWNS_EACH(u, c->m, c->service) {
		const struct unknown_value *v = unknown_value(u);

		if (!can_spare_one || !v->setting || !v->otherwise ||
		    !(v->otherwise->sem.pauses || semantics_need_majority(&v->otherwise->sem)))
			continue;
		sb_add_phrase(hint, c->m, "set '{text %s}: {text %s}', so that a minority stops",
		              v->setting->names[0], v->setting->other);
		return;
	}
	if (!c->sv->sem.has_leader) {
		sb_add(hint, "let only a majority accept writes, and write 'fencing: quorum'");
		return;
	}
	sb_add(hint, "fence the old primary before each failover, and write 'fencing: quorum'");
	if (!can_spare_one && semantics_have_manager(&c->sv->sem))
		sb_add(hint, "; list the witness that decides as '{at: DOMAIN, role: witness}'");
}

/* Like level_of_split_brain(). Once that search has given up, any automatic failover counts. */
static uint8_t level_that_splits(const struct check *c, struct split_search *splits)
{
	const uint8_t level = level_of_split_brain(splits, c->service);

	if (level || !splits->sweep.state || !sweep_must_stop(&splits->sweep))
		return level;
	const bool fails_over = shard_count_members(c->m, c->sv->first_shard) > 1 &&
	                        !semantics_fail_over_by_hand(&c->sv->sem);

	return fails_over && c->sv->sem.min_fragments ? model_lowest_level(c->m) : 0;
}

/* Where no requirement limits the loss, the line `other risks` has the split brain. */
static void report_unfenced_failover(const struct check *c, struct split_search *splits)
{
	CLEANUP(finding_text_release) struct finding_text w = {.is_doubt = true};
	const struct semantics *sem = &c->sv->sem;

	if (sem->fencing != FENCING_NONE || has_dangerous_setting(c->sv))
		return;
	const uint8_t level = level_that_splits(c, splits);

	if (!level || !doubt_data(c, "a split brain can lose writes"))
		return;
	sb_add_phrase(&w.message, c->m,
	              sem->has_leader ? "'{name %u}' fails over without fencing, and can lose writes" :
	                                "'{name %u}' runs without a quorum, and can lose writes",
	              c->sv->name);
	sb_add_phrase(&w.why, c->m,
	              "if one {kind %u} is cut off, both sides accept writes, and one side's are lost",
	              level);
	sb_add_phrase(&w.further_why, c->m, HAS_NO_LIMIT, c->sv->name);
	ARRAY_EACH(failure, c->sv->survive, c->sv->nsurvive)
		if (!w.requirement && failure_limits_loss(c->sv, failure))
			w.requirement = failure->text;
	hint_fencing(c, &w.hint);
	sb_add(&w.alternative, ACCEPT_ANY_LOSS);
	if (service_has_offer_against(c->sv, AILMENT_SPLIT))
		set_fault(c, &w, AILMENT_SPLIT, NULL);
	identify(c, &w, ID_UNFENCED_FAILOVER, c->sv->name);
	report_text(c, "FL449", c->sv->pos, NULL, &w);
}

void evaluate_harmful_settings(const struct check *c)
{
	CLEANUP(split_search_release) struct split_search splits = {.a = c->a};
	struct check of = *c;

	for (uint32_t v = 0; v < model_count_own_services(c->m); v++) {
		const struct service *sv = &c->m->services[v];

		if ((!sv->nharmful_settings && sv->sem.fencing != FENCING_NONE) || (c->only && !c->only[v]))
			continue;
		select_service(&of, v);
		ARRAY_EACH(setting, sv->harmful_settings, sv->nharmful_settings)
			report_harmful_setting(&of, setting);
		report_unfenced_failover(&of, &splits);
	}
}

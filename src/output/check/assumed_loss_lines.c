/* assumed_loss_lines - names the default `lag` and `every` that limits on data loss rely on */
#include <string.h>

#include "output/check/check_report_p.h"
#include "output/words/name_words.h"

enum { NAMED_PER_DEFAULT = 4 };

typedef VEC(uint32_t) service_list;

static duration value_of_setting(const struct model *m, uint32_t service, enum loss_setting setting)
{
	const struct semantics *sem = &m->services[service].sem;

	return setting == LOSS_SETTING_LAG ? sem->lag : sem->backup_interval;
}

/* Returns whether one of these assumptions is about the lag of a service. */
static bool has_assumption_of_lag(const unknown_list *assumed, uint32_t service)
{
	VEC_EACH(u, assumed)
		if ((*u)->service == service && strstr((*u)->id, UNKNOWN_TOPIC_LAG))
			return true;
	return false;
}

/* Returns the text for the services that have the value of the first one, and removes them. */
static const char *take_same_default(struct document *doc, service_list *left,
                                     enum loss_setting setting)
{
	const duration value = value_of_setting(doc->model, left->at[0], setting);
	CLEANUP(vec_release) service_list same = {0};

	VEC_EACH(service, left)
		if (value_of_setting(doc->model, *service, setting) == value)
			vec_push(&same, *service);
	VEC_KEEP(service, left, value_of_setting(doc->model, *service, setting) != value);

	const char *names = document_list(doc, same.at, same.len, NAMED_PER_DEFAULT,
	                                  sb_add_name_of_service);

	if (setting == LOSS_SETTING_LAG)
		return document_text(doc, "a lag of {exact %jd} for %s; set 'lag'", value, names);
	return document_text(doc, "a backup every {exact %jd} for %s; set 'every'", value, names);
}

void describe_assumed_losses(struct document *doc, const struct requirement_results *results,
                             const unknown_list *assumed, assumption_texts *ret)
{
	if (!results->assumed_losses)
		return;
	for (enum loss_setting setting = 0; setting < LOSS_SETTINGS; setting++) {
		CLEANUP(vec_release) service_list left = {0};

		for (uint32_t service = 0; service < model_count_own_services(doc->model); service++)
			if (results->assumed_losses[service] >> setting & 1)
				vec_push(&left, service);
		if (setting == LOSS_SETTING_LAG)
			VEC_KEEP(service, &left, !has_assumption_of_lag(assumed, *service));
		while (left.len)
			vec_push(ret, take_same_default(doc, &left, setting));
	}
}

/* cut_off - doubts `survive: [shared]` for a service that runs on behind a dead switch, FL430 */
#include "analysis/survive/cut_off_services.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "words/phrases.h"

static void report_cut_off(const struct check *c, const struct survive_requirement *requirement,
                           place_id network)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = requirement->text};

	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' survives '{text %s}'",
	              c->sv->name, requirement->text);
	sb_add_phrase(&w.why, c->m, "if {place %u} fails, {name %u} keeps running, but is cut off",
	              network, c->sv->name);
	sb_add(&w.further_why, "the file doesn't say where its clients are");
	sb_add_phrase(
		&w.hint, c->m,
		"let replicas outside {place %u} take over; if its clients are inside, add '--assume {name %u}" UNKNOWN_CUT_OFF
		"'",
		network, c->sv->name);
	if (!place_partner(c->m, network))
		sb_add_phrase(&w.alternative, c->m,
		              "if {place %u} has a redundant partner, name it in 'paired_with'", network);
	identify(c, &w, ID_REQUIREMENT_IN_DOUBT, requirement->text, "cut-off");
	report_text(c, "FL430", requirement->pos, NULL, &w);
	set_result(c, survive_item(c, requirement), REQUIREMENT_UNCERTAIN, "cut off");
}

void evaluate_cut_off(const struct check *c)
{
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		const place_id network = find_network_that_cuts_off(c->a, c->service, requirement);

		if (network != NO_PLACE)
			report_cut_off(c, requirement, network);
	}
}

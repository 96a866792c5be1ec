/*
 * can_members - the members that are down, behind or uncertain before the step of `faultline can`
 */
#include "cmd/can/can_p.h"

#include "analysis/unknowns/taken_machines.h"
#include "base/bisect.h"
#include "output/export_status.h"
#include "words/unknown_lines.h"

enum { MAX_MEMBER_LINES = 3, MAX_IN_ADVICE = 5 };

/* Returns the unknown about the state of a machine that the step takes, or NULL. */
static const struct unknown *find_state_unknown(const struct can_parts *c, place_id place)
{
	const struct model *m = c->form.model;

	if (place >= m->ndomains || !step_takes_machine(m, c->question->step, place))
		return NULL;
	VEC_EACH(d, &c->result->absent.unknown)
		ARRAY_EACH(machine, (*d)->machines, (*d)->nmachines)
			if (*machine == place)
				return *d;
	return NULL;
}

bool takes_unsure_member(const struct can_parts *c)
{
	const struct absent_members *absent = &c->result->absent;

	VEC_EACH(place, &absent->down)
		if (find_state_unknown(c, *place))
			return true;
	VEC_EACH(member, &absent->behind)
		if (step_takes_machine(c->form.model, c->question->step, member->machine))
			return true;
	return false;
}

/* A machine that the step takes counts as up if its state is uncertain, so it isn't named here. */
static void add_already_down(struct can_parts *c)
{
	CLEANUP(vec_release) place_list down = {0};

	if (!c->report->now)
		return;
	struct export_status now = *c->report->now;

	ARRAY_EACH(place, now.down, now.ndown) {
		const struct unknown *unknown = find_state_unknown(c, *place);

		if (!unknown)
			vec_push(&down, *place);
		else if (!c->result->unknowns.len)
			add_unknown_text(c, LABEL_UNKNOWN, unknown);
	}
	now.down = down.at;
	now.ndown = (uint32_t)down.len;
	now.nstopped = 0; /* these are behind */
	if (export_status_any_down(&now))
		document_line(&c->form, LABEL_DOWN_ALREADY, "%s", TEXT(&c->form.arena, sb_add_down, &now));
}

struct seen_member seen_member_at(const struct can_parts *c, domain_id machine)
{
	ARRAY_EACH(member, c->report->members, c->report->nmembers)
		if (member->machine == machine)
			return *member;
	return (struct seen_member){.machine = machine};
}

static void add_behind(struct can_parts *c)
{
	const size_t n = c->result->absent.behind.len;
	const size_t shown = c->report->detail == DETAIL_ALL || n <= MAX_MEMBER_LINES ?
	                         n :
	                         MAX_MEMBER_LINES - 1;

	ARRAY_EACH(member, c->result->absent.behind.at, shown) {
		const struct seen_member seen = seen_member_at(c, member->machine);

		if (seen.fault)
			document_line(&c->form, LABEL_BEHIND, "{place %u} %s", member->machine, seen.fault);
		else if (seen.lag)
			document_line(&c->form, LABEL_BEHIND, "{place %u} lacks {text %s} of {service %u}",
			              member->machine, seen.lag, member->service);
		else
			document_line(&c->form, LABEL_BEHIND, "{place %u} is not in sync with {service %u}",
			              member->machine, member->service);
	}
	if (shown < n)
		document_line(&c->form, LABEL_BEHIND, "and %zu more", n - shown);
}

void add_catching_up(struct can_parts *c, const place_id *machines, size_t n)
{
	CLEANUP(vec_release) place_list faulty = {0}, late = {0};

	ARRAY_EACH(machine, machines, n) {
		place_list *list = seen_member_at(c, *machine).fault ? &faulty : &late;

		vec_push(list, *machine);
	}
	if (faulty.len)
		document_line(&c->form, LABEL_FIRST, "get %s replicating again",
		              document_list(&c->form, faulty.at, faulty.len, MAX_IN_ADVICE, sb_add_place));
	if (late.len)
		document_line(&c->form, LABEL_FIRST, "wait until %s %s caught up",
		              document_list(&c->form, late.at, late.len, MAX_IN_ADVICE, sb_add_place),
		              late.len == 1 ? "has" : "have");
}

/* For --settled. The other lines name what is down and behind. */
static void add_unsettled(struct can_parts *c)
{
	const struct absent_members *absent = &c->result->absent;
	CLEANUP(vec_release) place_list faulty = {0};

	VEC_EACH(d, &absent->unknown)
		document_add_unknown(&c->form, *d);
	if (absent->down.len)
		document_line(&c->form, LABEL_FIRST, "bring back %s",
		              document_list(&c->form, absent->down.at, absent->down.len, MAX_MEMBER_LINES,
		                            sb_add_place));
	VEC_EACH(member, &absent->behind)
		if (seen_member_at(c, member->machine).fault)
			vec_push(&faulty, member->machine);
	add_catching_up(c, faulty.at, faulty.len);
	if (absent->behind.len > faulty.len)
		document_line(&c->form, LABEL_FIRST, "wait until all members have caught up");
}

/* ---- what nobody has confirmed ---- */

void list_unasked_members(const struct can_parts *c, place_list *ret)
{
	ARRAY_EACH(member, c->report->members, c->report->nmembers)
		if (member->is_unasked)
			vec_push(ret, member->machine);
	vec_sort(ret, bisect_compare);
}

static void add_unasked(struct can_parts *c, const place_list *unasked)
{
	const struct live_source *live = c->report->live;
	struct document *doc = &c->form;
	const char *names = document_list(doc, unasked->at, unasked->len, MAX_MEMBER_LINES,
	                                  sb_add_place);
	const char *server = live && live->server ? live->server : "one server";

	document_line(doc, c->result->allowed ? LABEL_NOT_CHECKED : LABEL_UNKNOWN,
	              unasked->len == 1 ? "%s didn't answer for itself: this is {text %s}'s view" :
	                                  "%s didn't answer for themselves: this is {text %s}'s view",
	              names, server);
	if (!live || c->result->allowed)
		return;
	if (!live->connect) {
		document_line(doc, LABEL_FIND_OUT,
		              "check that the commands of --dry-run work on each member");
		return;
	}
	document_line(doc, LABEL_FIND_OUT, "name every member");
	document_command(doc, "{text %s}", live->connect);
}

/* Saved exports only claim to be settled with --settled. */
static void add_unconfirmed(struct can_parts *c)
{
	CLEANUP(vec_release) place_list unasked = {0};
	const bool needs_settled = c->question->needs_settled;
	const bool is_claimed = c->result->allowed && (needs_settled || c->report->live);

	list_unasked_members(c, &unasked);
	if (unasked.len && (is_claimed || (needs_settled && c->report->live)))
		add_unasked(c, &unasked);
	if (!is_claimed)
		return;
	ARRAY_EACH(fact, c->report->trusted, c->report->ntrusted)
		document_line(&c->form, LABEL_ASSUMES, "%s", *fact);
}

void add_can_members(struct can_parts *c)
{
	add_already_down(c);
	add_behind(c);
	if (c->result->is_unsettled)
		add_unsettled(c);
	add_unconfirmed(c);
}

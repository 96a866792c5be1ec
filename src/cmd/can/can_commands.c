/* can_commands - points the commands in an answer at the cluster that was asked */
#include "cmd/can/can_p.h"

#include <string.h>

const char *aimed_command(const struct can_parts *c, const char *command)
{
	const struct live_source *live = c->report->live;
	const char *aimed = live ? live->aim(live->cluster, command, NULL) : NULL;

	return aimed ? aimed : command;
}

const char *aimed_handover(const struct can_parts *c, const struct leader_handover *h)
{
	const struct live_source *live = c->report->live;
	const struct model *m = c->form.model;
	const struct handover_parties parties = {
		.leader = seen_member_at(c, h->leader).contact,
		.successor = seen_member_at(c, h->successor).contact,
		.shard = str_text(m->strings, m->shards[h->first].name),
	};

	return live ? live->aim(live->cluster, maintenance_handover_command(m, h->first), &parties) :
	              NULL;
}

static const char *aimed_line_command(const struct can_parts *c, const char *command)
{
	VEC_EACH(h, &c->result->handovers) {
		if (strcmp(command, maintenance_handover_command(c->form.model, h->first)) != 0)
			continue;
		const char *aimed = aimed_handover(c, h);

		if (aimed)
			return aimed;
	}
	return aimed_command(c, command);
}

void aim_can_commands(struct can_parts *c)
{
	VEC_EACH(line, &c->form.lines)
		if (line->command && c->report->live)
			line->command = document_text(&c->form, "{text %s}",
			                              aimed_line_command(c, line->command));
}

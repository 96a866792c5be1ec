/* room_report - the room that clusters have for lost replicas, as a table and JSON */
#include <stdio.h>

#include "report/check/check_report_p.h"
#include "report/columns.h"
#include "words/load_words.h"
#include "words/phrases.h"

static const char *const room_words[] = {
	[ROOM_YES] = "yes", [ROOM_MAYBE] = "maybe", [ROOM_NO] = "no",
};

static void add_used(struct strbuf *sb, double share)
{
	sb_addf(sb, "%u%%", load_percent(share));
}

static const struct report_column room_columns[] = {
	{.heading = "failure"}, {.heading = "room"}, {.heading = "pending", .align = ALIGN_RIGHT},
	{.heading = "domain"}, {.heading = "CPU", .show = add_used}, {.heading = "memory", .show = add_used},
};

static void add_room_row(struct rows_out *rows, const char *failure, const struct room_answer *a)
{
	if (!a)
		return;
	struct value *v = rows_add(rows, NULL, "%s, %s, ?%u, ?%s, %g, %g", failure, room_words[a->room],
	                           a->pending, a->domain, a->used[0], a->used[1]);
	if (!a->pending)
		value_null(v - 4);
	if (!a->domain)
		value_null(v - 3);
}

/* Says after which failures pods wait for their disks. */
static void print_waiting(FILE *out, const struct room_report *room)
{
	bool waits[FAILURE_LEVELS] = {0};

	ARRAY_EACH(a, room->all, room->n)
		if (a->level < FAILURE_LEVELS)
			waits[a->level] |= a->waits_for_disks;
	if (waits[FAILURE_OF_HOST] || waits[FAILURE_OF_ZONE])
		fprintf(out, "not counted: pods that wait for their disks until a failed %s returns\n",
		        waits[FAILURE_OF_HOST] ? "zone or node" : "zone");
	if (room->stateful)
		fputs("StatefulSets replace a pod only after its failed Node is deleted\n", out);
}

void room_text(FILE *out, const char *file, const struct room_report *room)
{
	print_phrase(out, NULL, "{file %s}", file);
	if (room->files > 1)
		fprintf(out, " and %u other%s", room->files - 1, room->files > 2 ? "s" : "");
	fputs(": room for all pods after a failure\n", out);
	struct rows_out rows = rows_text(out, 2, room_columns, COUNT_OF(room_columns));
	add_room_row(&rows, "none", worst_room(room, FAILURE_OF_NOTHING));
	add_room_row(&rows, "any zone", worst_room(room, FAILURE_OF_ZONE));
	add_room_row(&rows, "any node", worst_room(room, FAILURE_OF_HOST));
	rows_done(&rows);
	print_waiting(out, room);
	if (room->tolerating)
		fprintf(out, "pods that tolerate a failed node, and may stay on it or return to it: %u\n",
		        room->tolerating);
	if (room->nodes_down)
		fprintf(out, "nodes that aren't ready, and count as failed: %u\n", room->nodes_down);
	if (room->without_requests)
		fprintf(out, "pods without a request for CPU or memory: %u of %u; these need more room than is shown\n",
		        room->without_requests, room->pods);
	if (room->missing_pods)
		fprintf(out, "%s; other pods also need room\n", room->missing_pods);
}

void room_json(struct json *j, const struct room_report *room)
{
	static const char *const levels[] = {
		[FAILURE_OF_ZONE] = "zone", [FAILURE_OF_HOST] = "node", [FAILURE_OF_NOTHING] = "none",
	};

	json_open_array(j, "room");
	ARRAY_EACH(a, room->all, room->n)
		json_add(j, "{level: %s, domain: ?%s, room: %s, pending: %u, short: ?%s, cpu: %g, "
		         "memory: %g, waits_for_disks: !%d}", levels[a->level], a->domain,
		         room_words[a->room], a->pending, a->lacks, a->used[0], a->used[1],
		         a->waits_for_disks);
	json_close(j);
}

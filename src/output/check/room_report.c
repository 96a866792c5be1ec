/* room_report - the room that clusters have for lost replicas, as a table and JSON */
#include <stdio.h>

#include "output/check/check_report_p.h"
#include "words/document/document_columns.h"
#include "words/load_words.h"
#include "words/phrases.h"

static const char *const room_words[] = {
	[ROOM_YES] = "yes", [ROOM_MAYBE] = "maybe", [ROOM_NO] = "no",
};

static void add_room_row(struct document *doc, const char *failure, const struct room_result *room)
{
	if (!room)
		return;
	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", failure);
	document_cell(doc, room->room == ROOM_YES ? TONE_PLAIN : TONE_WARNING, "%s",
	              room_words[room->room]);
	document_cell(doc, TONE_PLAIN, "%s",
	              room->pending ? document_text(doc, "%u", room->pending) : "-");
	document_cell(doc, TONE_PLAIN, "{text %s}", room->domain && *room->domain ? room->domain : "-");
	document_cell(doc, TONE_PLAIN, "%u%%", load_percent(room->used[0]));
	document_cell(doc, TONE_PLAIN, "%u%%", load_percent(room->used[1]));
}

static void print_room_table(FILE *out, const struct room_report *room, struct text_look look)
{
	CLEANUP(document_release) struct document doc = document_for(NULL, look);

	document_headings(&doc, "Failure", "Room");
	document_column(&doc, COLUMN_OF_AMOUNTS, "Pending");
	document_column(&doc, COLUMN_OF_WORDS, "Domain");
	document_column(&doc, COLUMN_OF_AMOUNTS, "CPU");
	document_column(&doc, COLUMN_OF_AMOUNTS, "Memory");
	add_room_row(&doc, "none", room_worst_result(room, FAILURE_OF_NOTHING));
	add_room_row(&doc, "any zone", room_worst_result(room, FAILURE_OF_ZONE));
	add_room_row(&doc, "any node", room_worst_result(room, FAILURE_OF_HOST));
	document_print(out, &doc, look);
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

void room_text(FILE *out, const char *file, const struct room_report *room, struct text_look look)
{
	phrase_print(out, NULL, "{file %s}", file);
	if (room->files > 1)
		fprintf(out, " and %u other%s", room->files - 1, room->files > 2 ? "s" : "");
	fputs(": room for all pods after a failure\n", out);
	print_room_table(out, room, look);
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

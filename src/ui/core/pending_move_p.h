/*
 * pending_move - the replica that the user holds, to move, add or remove it. See
 * ui/view/edit/edit_p.h.
 */
#ifndef UI_CORE_PENDING_MOVE_P_H
#define UI_CORE_PENDING_MOVE_P_H

#include "analysis/whatif/shard_snapshot.h"
#include "ui/core/background_query_p.h"

enum move_task { PENDING_NONE, PENDING_MOVE, PENDING_ADD, PENDING_REMOVE };

/* Whether the shard meets its requirements after an edit. */
enum edit_verdict {
	EDIT_UNREQUIRED, /* nothing is required of the shard */
	EDIT_MEETS,
	EDIT_MISSES,
	EDIT_FALLS_SHORT, /* a new replica makes nothing worse, but a requirement stays missed */
	EDIT_IMPOSSIBLE,  /* the edit can't be written into the file */
	EDIT_UNKNOWN,     /* the preview has failed, or a location isn't known */
};

/* One row of the comparison: "if zone-a fails", "stops", "pauses 2 s". `style` is for `after`. */
struct compared_fact { const char *label, *before, *after; enum text_style style; /* after */ };

/* What one edit would lead to. Its texts are clean. */
struct edit_preview {
	struct replica_edit edit;
	enum edit_verdict verdict;
	const char *reason;      /* from EDIT_MISSES on; otherwise "" */
	duration latency;        /* write latency while everything is up, or DURATION_NONE */
	struct quorum_figures quorum; /* after the edit and the steps */
	struct compared_fact *facts; /* the first one is about the current state */
	uint32_t nfacts;
};

/* The edit that a column stands for. */
struct column_edit { bool is_known, exists; struct replica_edit edit; };

struct pending_move {
	enum move_task task;
	edit_list choices;        /* the replicas of the selection, the misplaced ones first */
	size_t choice;            /* index of the held replica in `choices` */
	struct homes *homes;      /* where the held replica can go; NULL for PENDING_REMOVE */
	struct replica_edit edit; /* what Enter does, if `options` isn't empty */
	uint32_t column;          /* the grid column that it is held over */
	edit_list options;        /* all edits in that column */

	domain_id within;         /* the columns that `best` is for: see struct replica_columns */
	uint8_t level;
	VEC(struct column_edit) best; /* [column] the best edit in it */

	VEC(struct edit_preview) previews; /* the previews that have arrived */
	struct arena arena;                /* their texts */
	struct background_query query;
	edit_list asked;                   /* the query has a row for each, in this order */
	size_t nread;                      /* rows that are in `previews` */

	bool is_pressed;          /* the mouse button went down on a replica, in `pressed_column` */
	uint32_t pressed_column;
	int pressed_x;
};

#endif

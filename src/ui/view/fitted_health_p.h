/* fitted_health - a state and its missing data in the words that a cell has room for. */
#ifndef UI_VIEW_FITTED_HEALTH_P_H
#define UI_VIEW_FITTED_HEALTH_P_H

#include "output/words/vocabulary.h"
#include "ui/core/core_p.h"

enum {
	NARROWEST_HEALTH_W = 15, /* "DOWN, LOST data", "stops, may lose" */
	USUAL_HEALTH_W = 21,     /* "DOWN, may lose writes", "STOPS, LOST, may lose" */
};

struct health_room {
	int cells;
	enum mood mood;
	/* it is read without a heading: "ok", "would stop, may lose all data" */
	bool stands_alone;
	bool counts_services; /* each of its shards is a service */
};

struct fitted_health {
	struct strbuf text;
	size_t state_len;    /* the bytes before the words for missing data */
	size_t lost_end;     /* where those for a permanent loss end, or 0 */
	bool has_whole_loss; /* it has each kind of loss, and the larger amount */
	bool has_own_state;  /* a problem with requests has its own word */
};
void fitted_health_release(struct fitted_health *fitted);

/*
 * Returns "2 OF 6 SHARDS DOWN, may lose up to 1 s", or the fullest wording that fits. For only one of
 * the two, pass service_health_of_requests() or service_health_of_data().
 */
struct fitted_health fit_health(const struct ui *ui, const struct service_health *c,
                                struct health_room room);

#endif

/* failure_pairs - puts the rows of both versions side by side, and ranks their harm */
#include "diff/diff_p.h"

static const struct failure_harm no_failure_harm;

bool result_exceeds(const struct level_harm *a, const struct level_harm *b, enum result_part part)
{
	switch (part) {
	case RESULT_REQUESTS:
		return a->requests > b->requests;
	case RESULT_LOSS:
		return data_amount_compare(harm_loss(a), harm_loss(b)) < 0;
	case RESULT_LOST:
		return duration_exceeds(harm_lost_writes(a), harm_lost_writes(b));
	default:
		return !health_is_outage(b->requests) && duration_exceeds(a->pause, b->pause);
	}
}

int64_t harm_rank(const struct failure_harm *harm, enum harm_scale scale)
{
	if (scale == SCALE_REQUESTS)
		return harm->worst.requests;
	if (scale == SCALE_TIME)
		return harm->wait == DURATION_NONE ? INT64_MAX : harm->wait;
	const struct data_amount loss = harm_loss(&harm->worst);

	return loss.kind > AMOUNT_LIMITED ? INT64_MAX - (AMOUNT_ALL - loss.kind) :
	                                    loss.kind + loss.limit;
}

/* Raises one side of a pair to a row. Of several rows, it shows the last that raises it. */
static void raise_failure_pair(struct failure_pair *pair, const struct harm_row *row)
{
	bool is_shown = pair->place[row->side] == NO_MATCH;

	for (enum harm_scale scale = 0; scale < HARM_SCALES; scale++) {
		const int64_t rank = harm_rank(row->harm, scale);

		is_shown |= rank > pair->rank[row->side][scale];
		pair->rank[row->side][scale] = MAX(pair->rank[row->side][scale], rank);
	}
	if (!is_shown)
		return;
	pair->place[row->side] = row->place;
	pair->harm[row->side] = row->harm;
}

struct failure_pair harm_rows_pair(const harm_rows *rows, size_t *at, failure_pairs *ret)
{
	const uint32_t subject = rows->at[*at].subject;
	struct failure_pair start = {.place = {NO_MATCH, NO_MATCH},
	                             .harm = {&no_failure_harm, &no_failure_harm}};
	struct failure_pair *pair = &start;

	vec_clear(ret);
	for (; *at < rows->len && rows->at[*at].subject == subject; (*at)++) {
		const struct harm_row *row = &rows->at[*at];

		if (row->level != pair->level || row->failure != pair->failure) {
			vec_push(ret, start);
			pair = &ret->at[ret->len - 1];
			pair->level = row->level;
			pair->failure = row->failure;
		}
		raise_failure_pair(pair, row);
	}
	return start;
}

void diff_list_events(const struct diff *d, const harm_rows *rows, compared_events *ret)
{
	CLEANUP(vec_release) failure_pairs pairs = {0};

	for (size_t at = 0; at < rows->len;) {
		const uint32_t service = rows->at[at].subject;

		harm_rows_pair(rows, &at, &pairs);
		VEC_EACH(pair, &pairs) {
			struct compared_event e = {service, .level = pair->level};

			for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
				e.at[side] = pair->harm[side]->worst;
				e.place[side] = pair->place[side] != NO_MATCH ?
				                    pair->place[side] :
				                    d->places[!side][pair->place[!side]];
			}
			if (pair->level != LEVEL_PROVIDER)
				vec_push(ret, e);
		}
	}
}

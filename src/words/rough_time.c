/* rough_time - rounds estimated times, but never across a limit */
#include "words/rough_time.h"

#include "base/mem.h"
#include "engine/harm.h"
#include "engine/state.h"
#include "model/service.h"

#define SECOND ((duration)1000 * 1000)
#define MINUTE (60 * SECOND)
#define HOUR (60 * MINUTE)
#define DAY (24 * HOUR)
#define MONTH (1461 * DAY / 48)

/* ---- how far a time may move ---- */

/* Both ends are included. */
struct time_leeway {
	duration time, least, most;
};

static void keep_side_of_limit(struct time_leeway *l, duration limit)
{
	if (l->time > limit)
		l->least = MAX(l->least, limit + 1);
	else
		l->most = MIN(l->most, limit);
}

static void keep_sides_of_rto(struct time_leeway *l, const struct service *sv)
{
	keep_side_of_limit(l, service_accepted_pause(sv));
	ARRAY_EACH(failure, sv->survive, sv->nsurvive)
		if (failure->rto.set)
			keep_side_of_limit(l, failure->rto.limit);
}

static void stop_at(struct time_leeway *l, duration setting)
{
	if (setting <= l->time)
		l->least = MAX(l->least, setting);
	if (setting >= l->time)
		l->most = MIN(l->most, setting);
}

static struct time_leeway find_leeway(const struct model *m, duration time, duration limit)
{
	static const struct service without_rto;
	struct time_leeway l = {.time = time, .most = INT64_MAX};

	keep_side_of_limit(&l, limit);
	keep_side_of_limit(&l, service_accepted_pause(&without_rto));
	keep_side_of_limit(&l, LONG_PAUSE);
	for (uint32_t i = 0; m && i < m->nservices; i++) {
		const struct service *sv = &m->services[i];

		keep_sides_of_rto(&l, sv);
		stop_at(&l, sv->repair.after);
		for (enum rto_part part = 0; part < RTO_PARTS; part++)
			stop_at(&l, rto_part_length(&sv->sem, part));
	}
	return l;
}

static bool is_in_leeway(const struct time_leeway *l, duration rounded)
{
	return rounded >= l->least && rounded <= l->most;
}

/* ---- rounding ---- */

static const struct time_precision {
	duration from, step;
} precisions[] = {
	{5 * DAY, DAY},
	{5 * HOUR, HOUR},
	{150 * MINUTE, 30 * MINUTE},
	{25 * MINUTE, 5 * MINUTE},
	{5 * MINUTE, MINUTE},
	{2 * MINUTE, 30 * SECOND},
	{MINUTE, 5 * SECOND},
	{10 * SECOND, SECOND},
	{SECOND, SECOND / 10},
	{0, 1},
};

/* Returns the nearest allowed multiple of `step`, or DURATION_NONE if none is close enough. */
static duration round_to_step(const struct time_leeway *l, duration step)
{
	const duration rest = l->time % step;
	const duration below = l->time - rest, above = below + step;
	const duration nearer = 2 * rest < step ? below : above;
	const duration farther = 2 * rest < step ? above : below;

	if (is_in_leeway(l, nearer))
		return nearer;
	return is_in_leeway(l, farther) && below >= 20 * step ? farther : DURATION_NONE;
}

duration rough_estimate(const struct model *m, duration time, enum time_rounding rounding,
                        duration limit)
{
	const struct time_precision *precision = precisions;

	if (time <= 0 || time > INT64_MAX - DAY)
		return time;
	while (time < precision->from)
		precision++;
	if (time % precision->step == 0)
		return time;
	struct time_leeway leeway = find_leeway(m, time, limit);
	if (rounding == ROUND_UP)
		leeway.least = time;
	if (rounding == ROUND_DOWN)
		leeway.most = time;
	duration rounded = DURATION_NONE;
	for (; rounded == DURATION_NONE; precision++) /* the last step fits every time */
		rounded = round_to_step(&leeway, precision->step);
	return rounded;
}

/* ---- printing ---- */

void sb_add_about_time(struct strbuf *sb, const struct model *m, duration time, duration limit)
{
	const duration rounded = rough_estimate(m, time, ROUND_NEAREST, limit);

	if (rounded != time)
		sb_add(sb, "about ");
	sb_add_exact_time(sb, rounded);
}

void sb_add_recovery_time(struct strbuf *sb, const struct model *m, duration time)
{
	struct time_leeway leeway = {.time = time, .most = INT64_MAX};
	const duration minutes = time - time % MINUTE;

	for (uint32_t v = 0; m && v < m->nservices; v++)
		keep_sides_of_rto(&leeway, &m->services[v]);
	sb_add_exact_time(sb, time >= HOUR && is_in_leeway(&leeway, minutes) ? minutes : time);
}

/* Returns the part of a time that is too small for duration_text(). */
static duration unprinted_rest(duration time)
{
	if (time < SECOND || time % MONTH == 0)
		return 0;
	if (time >= 12 * MONTH)
		return time % (12 * MONTH) % DAY;
	if (time >= DAY)
		return time % HOUR;
	if (time >= HOUR)
		return time % MINUTE;
	return time % (time >= 2 * MINUTE ? SECOND : SECOND / 1000);
}

void sb_add_exact_time(struct strbuf *sb, duration time)
{
	const duration rest = unprinted_rest(time);
	char text[32];

	sb_add(sb, duration_text(time - rest, text));
	if (!rest)
		return;
	sb_addc(sb, ' ');
	sb_add_exact_time(sb, rest);
}

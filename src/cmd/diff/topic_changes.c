/*
 * topic_changes - compares the copies of Strimzi's topics, and how many must be in sync
 *
 * The worst placement of a manifest only has pods, so it shows neither. The rules are those that
 * follow for a `system: kafka` with `survive`, and a test compares the two.
 */
#include <string.h>

#include "cmd/diff/diff_run_p.h"
#include "diff/diff_result.h"

enum { USUAL_COPIES = 3, USUAL_IN_SYNC = 2, AMPLE_SPARES = 2 };

struct topic_safety {
	uint32_t copies;
	uint32_t in_sync; /* at most `copies`, as since Kafka 3.7 */
	uint32_t spare;   /* copies that writes can do without */
};

/* A value that is left to an unseen cluster was the usual one, and may now be Kafka's default. */
static uint32_t choose_value(enum diff_side side, uint32_t own, uint32_t other, uint32_t usual)
{
	if (own)
		return own;
	return side == DIFF_NEW && other ? 1 : usual;
}

static struct topic_safety safety_of_topic(const struct placed_topic *const t[DIFF_SIDES],
                                           enum diff_side side)
{
	const uint32_t copies = choose_value(side, t[side]->copies, t[!side]->copies, USUAL_COPIES);
	const uint32_t in_sync = MIN(
		choose_value(side, t[side]->in_sync, t[!side]->in_sync, USUAL_IN_SYNC), copies);

	return (struct topic_safety){copies, in_sync, copies - in_sync};
}

/* Two in sync and one to spare may cost a further spare or a third copy in sync, as a fix. */
static bool is_worse_topic(struct topic_safety old, struct topic_safety now)
{
	const bool is_sound = now.in_sync >= USUAL_IN_SYNC && now.spare && now.copies >= old.copies;

	if (MIN(now.copies, USUAL_COPIES) < MIN(old.copies, USUAL_COPIES))
		return true;
	if (now.in_sync < old.in_sync)
		return old.spare || !is_sound;
	if (MIN(now.spare, AMPLE_SPARES) < MIN(old.spare, AMPLE_SPARES))
		return old.in_sync > 1 || now.in_sync > USUAL_IN_SYNC || !is_sound;
	return !now.spare && now.copies > old.copies; /* more brokers can each stop it */
}

static unsigned sense_of_topic(const struct placed_topic *const t[DIFF_SIDES])
{
	const struct topic_safety old = safety_of_topic(t, DIFF_OLD),
							  now = safety_of_topic(t, DIFF_NEW);

	if (is_worse_topic(old, now))
		return DIFF_WORSE;
	if (!t[DIFF_OLD]->copies || now.in_sync < old.in_sync)
		return 0;
	return now.copies > old.copies && now.spare >= old.spare ? DIFF_BETTER : 0;
}

static void add_topic_change(struct diff *d, const char *what, uint32_t before, uint32_t now,
                             unsigned sense)
{
	const uint32_t values[DIFF_SIDES] = {before, now};
	struct setting_change c = {.service = "", .what = what, .sense = sense};

	if (before == now)
		return;
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		c.at[side] = values[side] ? arena_printf(&d->arena, "%u", values[side]) :
		                            "set by its cluster";
	if (sense)
		vec_push(&d->requirements, c);
	else
		vec_push(&d->parameters, c);
	d->senses |= sense | DIFF_CHANGED;
}

const struct placed_topic *diff_find_topic(const struct file_version *v, const char *key)
{
	VEC_EACH(topic, &v->workloads.topics)
		if (!strcmp(topic->key, key))
			return topic;
	return NULL;
}

void diff_add_topic_changes(struct diff *d, const struct file_version *old,
                            const struct file_version *new)
{
	VEC_EACH(now, &new->workloads.topics) {
		const struct placed_topic *const t[DIFF_SIDES] = {diff_find_topic(old, now->key), now};

		if (!t[DIFF_OLD])
			continue;
		add_topic_change(d, arena_printf(&d->arena, "copies of %s", now->name), t[DIFF_OLD]->copies,
		                 now->copies, sense_of_topic(t));
		add_topic_change(d, arena_printf(&d->arena, "min.insync.replicas of %s", now->name),
		                 t[DIFF_OLD]->in_sync, now->in_sync, sense_of_topic(t));
	}
}

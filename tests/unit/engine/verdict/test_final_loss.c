/* Compares the loss that the engine calls final with what is missing after all has come back. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "lib/themes.h"

/* A return can also lose more, which isn't final before it happens. */
static const char *final_loss_is_what_stays(struct state *s, const struct step *back)
{
	const struct shard_loss now = state_outcome(s, 0)->loss;

	state_step(s, back, NULL);
	const struct shard_loss later = state_outcome(s, 0)->loss;

	state_undo(s);
	if (now.final_verdict != MIN(now.verdict, later.verdict))
		return "another verdict is final";
	if (now.final_rpo != duration_min(now.rpo, later.rpo))
		return "another RPO is final";
	if (now.is_for_good != (now.final_verdict == DATA_LOST))
		return "data is lost for good if and only if its final verdict says so";
	return NULL;
}

static void final_losses__stay_when_everything_is_back(void **state)
{
	static const struct theme theme = {
		.keys =
			{
				"write: any|2|majority",
				"ack: leader|insync|",
				"leader: one|one|none",
				"rebuild: 1|1|1|2",
				"failover: auto|manual",
				"flush: 10s|",
				"unclean: auto||",
				"restart: all|clean|||",
				"empty: votes|leads||",
			},
		.sizes = "2|3|4",
		.roles = "voter|voter|standby|witness|backup",
		.verbs = MARKS "|kill|replace|reboot|stop|accept|restore|" CUTS,
	};

	(void)state;
	theme_obeys(&theme, final_loss_is_what_stays);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(final_losses__stay_when_everything_is_back),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

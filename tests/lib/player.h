/*
 * player - one interface for the engine and its twin, so that a test can use both
 *
 *	for (size_t i = 0; i < PLAYERS; i++) {
 *		void *game = players[i]->open(model);
 *		players[i]->step(game, &step);
 *		struct outcome o = players[i]->outcome(game, shard);
 *		players[i]->close(game);
 *	}
 */
#ifndef TESTS_PLAYER_H
#define TESTS_PLAYER_H

#include "engine/outcome.h"
#include "engine/repair/repair.h"
#include "model/scenario.h"
#include "model/service.h"
#include "model/topology.h"
#include "reference/shard_memory.h"

struct player {
	const char *name;
	void *(*open)(const struct model *m); /* starts in the healthy state; borrows the model */
	void (*step)(void *game, const struct step *step);
	bool (*undo)(void *game);
	bool (*redo)(void *game);
	const struct model *(*model)(const void *game); /* with the current members */
	struct outcome (*outcome)(const void *game, uint32_t shard);
	struct shard_memory (*memory)(const void *game, uint32_t shard);
	/* the side of a split brain; see twin_side */
	uint32_t (*side)(const void *game, uint32_t shard, uint32_t replica);
	/* what a `repair` in the last step replaced and what not; see struct repair_result */
	const struct lost_replica *(*lost)(const void *game, uint32_t *ret_n);
	double (*used)(const void *game, domain_id d); /* the bytes on a machine */
	/* Computes the failure tolerance without a game. */
	int32_t (*tolerance)(const struct model *m, uint32_t service, enum target target, unsigned level);
	const char *(*wrong)(const void *game); /* returns a description of an inconsistency, or NULL */
	void (*close)(void *game);
};

enum { ENGINE, TWIN, PLAYERS };
extern const struct player players[PLAYERS];

#endif

/*
 * protocols - how particular products start again, each in a file of protocols/
 *
 * A behavior key selects each protocol. unready.c calls them in order, and only if it does.
 */
#ifndef ENGINE_PROTOCOLS_P_H
#define ENGINE_PROTOCOLS_P_H

#include "engine/verdict/step_p.h"

/* ---- galera_component.c: `restart: component` ---- */

/* `outage`: the quorum was lost before this step. */
void galera_note_leavers(struct eval *ev, const struct step_input *now, bool outage);
/* The next two are for a step after the quorum was lost. */
void galera_find_old_views(struct eval *ev);
bool galera_waits(const struct eval *ev, const struct step_input *now);
bool galera_awaits(const struct eval *ev, uint16_t i);

/* ---- kafka_eligible_leaders.c: `restart: clean` ---- */

void kafka_note_aborted_stops(struct eval *ev, const struct step_input *now);
/* `waits` has the reasons why the replica can't start. */
void kafka_note_clean_stop(struct eval *ev, uint16_t i, uint8_t waits);
bool kafka_waits_for_crashed(const struct eval *ev, const struct step_input *now);
bool kafka_awaits(const struct eval *ev, uint16_t i);

/* ---- kafka_last_replica.c: `restart: last` ---- */

void kafka_find_earlier_failures(struct eval *ev, const struct step_input *now);

/* ---- full_restart.c: `restart: all` and `restart: manual` ---- */

bool full_restart_waits(const struct eval *ev);

/* ---- mysql_admission.c: `restart: admitted` ---- */

bool mysql_awaits_admission(const struct eval *ev, const struct step_input *now, uint16_t i);
bool mysql_answers_outside_group(const struct eval *ev);

/* ---- corosync_wait_for_all.c: `restart: meet` ---- */

bool corosync_waits_for_all(const struct eval *ev, const struct step_input *now, uint16_t i);
bool corosync_awaits(const struct eval *ev, uint16_t i);

/* ---- gluster_blame.c: `blame: stale` ---- */

/* Call it after the shard has settled with writes. */
void gluster_update_blame(struct eval *ev);
bool gluster_waits_for_source(const struct eval *ev, const struct step_input *now, uint16_t i);

/* ---- vault_seal.c: `returns_without: vote` ---- */

/* Returns whether the replica is up, but sealed. Notes if an operator unseals it in this step. */
bool vault_stays_sealed(struct eval *ev, const struct step_input *now, uint16_t i);

/* ---- redis_empty_master.c: `empty: wipes` ---- */

void redis_wipe_replicas(struct eval *ev, const struct step_input *now);

#endif

/*
 * inference - concludes what a file leaves out, once all services are read
 *
 * It adds the quorums that run inside other services, such as Kafka's controllers, and raises the
 * unknowns about missing dependencies and about replicas on whole zones. finish_services()
 * (sections/services.c) calls it.
 */
#ifndef LOADER_INFERENCE_INFERENCE_P_H
#define LOADER_INFERENCE_INFERENCE_P_H

#include "loader/loader_p.h"

struct system_premise;

/* ---- implied_quorums.c ---- */

/*
 * Adds a service for each quorum that runs inside another service's processes, and that the file
 * doesn't list. Call it after resolve_needs().
 */
void add_implied_quorums(struct loader *l);

/* ---- missing_needs.c ---- */

/*
 * Compares each service with `assumes` of its system. Sets need.advised of all dependencies, and
 * adds the unknowns about what the file lacks.
 */
void find_premises(struct loader *l);
/*
 * Finds the built-in system of each service so far. Call it before find_lacking_quorum(). Fills
 * l->builtins, and sets `regional` of services whose system has that keyword.
 */
void find_builtin_systems(struct loader *l);
/*
 * Returns the premise about a quorum that runs inside a service (`runs_in`), if the file has no
 * service for that quorum. Otherwise, returns NULL.
 */
const struct system_premise *find_lacking_quorum(struct loader *l, const struct service *s);

/* ---- related_services.c ---- */

/* Gives a service other semantics, and returns those that it had. */
const struct changed_semantics *swap_semantics(struct loader *l, struct service *s,
                                               const struct changed_semantics *other);
/* Takes timers from the service's coordinators, and suspects its routes to zonal gateways. */
void learn_from_needs(struct loader *l, uint32_t service);

/* ---- routing.c ---- */

/*
 * Ties the endpoints of DNS to the backends in their sites, and adds an assumption for services
 * whose clients nothing routes. Call it after find_premises().
 */
void infer_routing(struct loader *l);
/* Returns whether members of a service are in several domains of a level. Backups don't count. */
bool service_spans_level(const struct builder *b, const struct service *s, unsigned level);

/* ---- local_quorums.c ---- */

/* Adds the needs with NEED_FOR_LOCAL_QUORUM. Call it after infer_routing(). */
void tie_instances_to_local_quorums(struct loader *l);

/* ---- default_losses.c ---- */

/* Adds the assumptions about a default `lag` and `every`. The model must have its services. */
void assume_default_losses(struct loader *l);

/* ---- wide_replicas.c ---- */

/*
 * Sets `has_managed` of domains, and adds the unknowns about other replicas on whole zones or
 * regions. Call it after find_premises().
 */
void settle_wide_replicas(struct loader *l);

/* ---- premise_fit.c ---- */

/* How well a service fits a premise. */
enum fit {
	FITS_NOT,
	FITS_PERHAPS, /* its system can be anything, such as raft, load-balancer or one of the file */
	FITS_BY_NAME, /* the same, but its name says what it is */
	FITS
};

/* Returns whether a system stands for many products. */
bool system_is_generic(const struct embedded *system);
/* Returns how well a service fits a premise, which must name a `service`. */
enum fit premise_fit(struct loader *l, uint32_t service, const struct system_premise *p);

/* ---- coordinator_doubts.c ---- */

/* Adds the unknowns that count once a coordinator of the service is down, or has lost its data. */
void suspect_coordinators(struct loader *l, uint32_t service, const struct system *system);

/* ---- tiebreakers.c ---- */

/* Adds an unknown for each automatic failover with fencing that has no witness or coordinator. */
void doubt_missing_tiebreakers(struct loader *l);
/* Makes a doubt of an unlisted control plane if it has only two domains of some level to run in. */
void doubt_control_plane(struct loader *l, const struct service *s, struct unknown *u);

#endif

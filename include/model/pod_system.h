/*
 * pod_system - the replication system that the containers of a Kubernetes pod show. Manifests and
 * exports of a running cluster both ask here, so that they recognize the same systems.
 */
#ifndef MODEL_POD_SYSTEM_H
#define MODEL_POD_SYSTEM_H

#include <stdbool.h>

#include "base/mem.h"

#define JETSTREAM_SYSTEM "nats-jetstream"

/* How many pods a system needs. The strictest is the last one. */
enum member_need {
	NEEDS_ONE,      /* any pod is enough */
	NEEDS_DATA,     /* any pod is enough, but pods don't show which of them have which data */
	NEEDS_MAJORITY,
};

struct container_variable { const char *name, *value; };

/* What a container shows. It doesn't own its texts. Only `name` and `image` can be NULL. */
struct container {
	const char *name, *image;
	VEC(const char *) words; /* its command, and then its arguments */
	bool has_command;        /* otherwise, the first word is an argument */
	VEC(const char *) port_names;
	VEC(struct container_variable) variables;
};

struct pod_system {
	bool has_disk_for_messages; /* set by the caller: see is_disk_for_messages() */
	const char *name;           /* of a built-in system, or NULL */
	enum member_need need;
	bool has_no_data;           /* replicas of a master, or nodes that only answer requests */
	bool is_arbiter;
	/* a system that divides its data among the pods, also if they vote, too; or NULL */
	const char *divided;
};

/* Call it for each container of a pod. The one with the strictest need decides. */
void pod_system_add_container(struct pod_system *system, const struct container *container);
/* Whether a volume claim with this name shows that a server of NATS has JetStream. */
bool is_disk_for_messages(const char *claim);
void container_release(struct container *container);

#endif

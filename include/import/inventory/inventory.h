/*
 * inventory - the content of all exports: machines with their locations, services, shards, and the
 * machines that have replicas of them.
 *
 * Readers of all kinds (docs/dev/importers.md) fill one inventory, file after file, in any order.
 * inventory_finish() then applies the rules that are the same for all kinds. It finds the levels,
 * replaces characters that names can't have, merges machines, finds out which were down, and sorts
 * everything. Guesses, skipped content and errors are reported as diagnostics with positions. Users
 * of the result, such as the YAML writer and the loader, read its arrays and don't depend on kinds.
 *
 * Strings are in the arena of the inventory or in the text of an export, which must outlive it.
 *
 * Machines, services, shards and the like refer to each other by their indexes in the arrays of
 * struct inventory. Fields marked "final" are set by inventory_finish().
 *
 * Each kind has the same rules for evidence that conflicts or is missing. They are in
 * import/inventory/disputes.c for exports that disagree about a member, other_clusters.c for
 * exports of different clusters, two_names.c for machines with two names, and gaps.c for members in
 * no shard or quorum.
 */
#ifndef IMPORT_INVENTORY_INVENTORY_H
#define IMPORT_INVENTORY_INVENTORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/diag.h"
#include "base/mem.h"
#include "import/inventory/stops.h"
#include "import/inventory/unknowns.h"
#include "import/live_outputs.h"
#include "kubernetes/pods/drain_facts.h"
#include "systems/pod_signs.h"
#include "yaml/to_json.h"

#define NOTHING UINT32_MAX /* no machine, shard, label, ... */

/* A command that failed, so that its output is missing or can be incomplete. */
struct failed_command {
	const char *name; /* for messages: "kafka-topics.sh" */
	const char *run;  /* the whole command, or NULL */
	/* the kind of its output, such as "kafka"; NULL: it can be about any machine */
	const char *kind;
};

/* Options of an import. Zeros are the defaults. */
struct import_options {
	/* converts YAML to JSON for the readers; NULL: YAML is not recognized */
	void (*yaml)(const char *text, size_t len, struct yaml_meaning *ret);
	/* "NAME=KEY": the label KEY is the level NAME; in the order of the levels */
	const char *const *levels;
	size_t nlevels;
	/* if set, tables have no other levels than those, and this heading is that of the machines */
	const char *machine_level;
	const char *service;                     /* name for services without one in the export */
	const char *const *only, *const *except; /* shard name patterns to include and to exclude */
	size_t nonly, nexcept;
	/* "topic": creates a service for each topic, not one for each set of parameters */
	const char *per;
	bool as_of_now;                      /* imports lagging replicas as learners */
	/* if a reassignment plan has a current and a proposed placement, uses the proposed one */
	bool proposed;
	/* a placement file refers to the exports, so messages don't recommend options of `import` */
	bool in_file;
	/* no file is written: the command itself reports machines that were down */
	bool in_memory;
	/* the command has no options for exports, so messages don't recommend any */
	bool without_options;
	/*
	 * The values of `inventory.members` after earlier imports, newest first. The import uses the
	 * first text that shares a machine with these exports, counting only machines of the first
	 * export's kind. Members that this text has and the exports lack count as down.
	 */
	const char *const *earlier;
	size_t nearlier;
	bool forgets;                        /* members that are missing were removed on purpose */
	bool saves_members;                  /* sets `inventory.members` */
	/* addresses of servers that didn't answer: members with one of them were down */
	const char *const *silent;
	size_t nsilent;
	const char *const *contacts;         /* all servers that the user named for a connection */
	size_t ncontacts;
	const struct live_outputs *live;     /* for `can`; otherwise NULL */
	const struct failed_command *failed; /* each becomes an unknown */
	size_t nfailed;
	/* pods without data are used, too, so that no message says that they are skipped */
	bool uses_all_pods;
	/* systems defined in the placement file, to recognize their pods */
	struct pod_products own_systems;
};

/* Bits of found_machine.flags. */
enum found_flags {
	FOUND_UP = 1,      /* an export shows that the machine is up */
	FOUND_DOWN = 2,    /* an export says that it is down */
	FOUND_SUSPECT = 4, /* its state is unknown, but it is more likely down */
	/* it is in a list of machines, and is merged with the machine that has replicas */
	FOUND_IN_LIST = 8,
	/* its name is a host name: a domain suffix that all hosts share is removed */
	FOUND_HOSTNAME = 16,
	FOUND_HAS_REPLICAS = 32, /* has replicas */
	FOUND_MERGED = 64,       /* final: merged into another machine, or only the host of others */
	/* an export shows that it is what the kind calls a machine: see `unconfirmed_name` */
	FOUND_CONFIRMED = 128,
	/* its name is an address; the port is removed if the host has no other member */
	FOUND_ADDRESS = 256,
	FOUND_IS_HOST = 512,   /* it is a domain of the host level itself, not below one */
	FOUND_CAN_HOST = 1024, /* in a list of machines that can run replicas of other systems */
	FOUND_IN_LOCATED_EXPORT = 2048, /* in an export that has locations */
	FOUND_UNKNOWN_LEVEL = 4096,     /* final: a level of its location is unknown */
	FOUND_UNASSIGNED = 8192,        /* not a real machine: it stands for all lost machines */
	/* a duplicate whose facts were moved to another machine; set together with FOUND_MERGED */
	FOUND_FORGOTTEN = 16384,
	/* only earlier exports have it: see import_options.earlier */
	FOUND_MISSING = 32768,
	FOUND_UNCLEAR = 1 << 16,     /* an export has no known word for its state */
	FOUND_PLACEHOLDER = 1 << 17, /* it stands for a member that no export lists */
	FOUND_POD = 1 << 18,         /* final: it is a pod on its host */
	/* a list of all members that are up lacks it, but another process on it is up */
	FOUND_DISPUTED = 1 << 19,
	/* its real name is unknown for now, so `inventory.members` omits it */
	FOUND_NAMELESS = 1 << 20,
};

struct kind;

/* What a kind places replicas on: a host, or a process such as a broker or an OSD. */
struct found_machine {
	const char *name;    /* final: as shown to users */
	/* name to use without FOUND_CONFIRMED, such as "controller-101"; or NULL */
	const char *unconfirmed_name;
	/* number that the name was made from, such as "12" for broker-12; or NULL */
	const char *number;
	const char *address; /* the name with its port, if that was removed; or NULL */
	const char *host;    /* the host that it runs on, or NULL if unknown */
	const char *word;    /* what the kind calls a machine: "broker", "node" */
	struct src_pos pos;
	uint32_t labels;       /* first of a linked list in inventory.labels, or NOTHING */
	uint32_t shared_links; /* first link to a shared domain, or NOTHING */
	uint32_t domain;       /* final: index in `domains`, or NOTHING for FOUND_MERGED */
	uint32_t flags;        /* enum found_flags */
	/*
	 * Sets with a bit for each kind. up_for: kinds whose exports show the machine up. member_of
	 * (final): kinds that have replicas on it.
	 */
	uint32_t up_for, member_of;
	uint16_t source; /* last export that named it */
	uint32_t named;  /* index of its last entry in inventory_work.named_machines */
	/* kind of the list that sets FOUND_IN_LIST, or NULL; list_source is its export */
	const struct kind *list;
	uint16_t list_source;
	uint32_t outer_host; /* final: the outermost machine that it runs on, or NOTHING */
	/* total and used bytes of its disks; AMOUNT_NONE if unknown */
	double capacity, used;
	const char *lag;     /* how far its replica is behind, such as "11 MB"; or NULL */
	const char *fault;   /* why it doesn't replicate, such as "is locked against writes"; or NULL */
	const char *contact; /* the address at which it replied or can be asked, or NULL */
	bool is_unnoticed;   /* it didn't answer, but the cluster still lists it as up */
	/* only other members say that it is up, although it could be asked directly */
	bool is_unasked;
	const char *ambiguous_name; /* final: one of its names that several machines have, or NULL */
};

/* A label of a machine, which can be a level of its location. */
struct found_label {
	uint32_t next;   /* index of the machine's next label, or NOTHING */
	uint16_t level;  /* index in inventory.levels */
	uint16_t source; /* export that sets it; --topology overrides others */
	const char *value;
	struct src_pos pos;
};

/* A level of the topology, such as "rack". */
struct found_level {
	const char *name;
	bool set_by_user;    /* set by --level */
	uint32_t machines;   /* final: number of machines that have it */
	bool is_expected;    /* it stays even if the location of no machine is known there */
};

#define MAX_LEVEL_LIMITS 12
/* At most `most` replicas in each domain of a level, which is an index in inventory.levels. */
struct level_limit { uint32_t level, most; };
struct level_limits { struct level_limit at[MAX_LEVEL_LIMITS]; uint32_t n; };

/* A key and a value that an imported service gets in the placement file. */
struct found_setting {
	const char *key, *value; /* "min_insync", "2" */
	/* `value` is a flow mapping in YAML syntax, such as "{rack: 1}", not plain text */
	bool yaml;
	const char *comment;     /* or NULL */
	/* limits by level, which inventory_finish() turns into `value`; or NULL */
	const struct level_limits *levels;
};

struct found_service {
	const char *name;
	/* service to merge it into, unless --per asks for separate ones; or NULL */
	const char *merge_into;
	const char *system;      /* or NULL */
	/* final: systems that it can't have, separated by spaces; or NULL */
	const char *rules_out;
	const char *comment;     /* or NULL */
	VEC(struct found_setting) settings;
	struct src_pos pos;
	bool single;        /* has one shard with the name of the service */
	bool is_of_table;   /* its replicas are rows of a table */
	bool is_unnamed;    /* that table has no column of services */
	bool lacks_volumes; /* it counts as stateless only because its pods have no volumes */
	bool is_standby_cluster; /* it only follows another cluster, and accepts no writes */
	/* each shard is a cluster of its own in one domain, such as a datacenter of Consul */
	bool federated;
	bool superseded;         /* final: skipped, because another export has its shards */
	uint32_t target;         /* final: the service that has its shards after merging */
};

struct found_shard {
	const char *name;
	const char *at;          /* the name in the text of the export, `len` bytes long */
	uint32_t service;
	uint32_t first;          /* index of its first replica; its replicas are adjacent */
	uint16_t nreplicas;      /* final */
	uint16_t len;
	uint16_t source;         /* export that has it */
	bool inexact;            /* another export that has the same shard takes precedence */
	bool lacks_copy;         /* the system has yet to replace a copy that no export places */
	/*
	 * 0 if the shard worked. If it served nothing: how many replicas it needs, or UINT8_MAX for a
	 * majority of its voters.
	 */
	uint8_t enough;
};

struct found_replica {
	uint32_t machine;
	uint32_t lag;          /* seconds by which it is behind on purpose, or 0 */
	uint16_t rank;         /* sort key of replicas; replicas of equal rank are sorted by name */
	uint16_t instance;     /* tells the replicas of a shard on one machine apart */
	uint8_t role;          /* enum role */
	bool is_repeated : 1;  /* an earlier row has the same replica, so this one is removed */
	bool lagging : 1;      /* not in sync */
	bool stalls : 1;       /* it lags, and writes would wait for it, even if it votes already */
	bool keeps_vote : 1;   /* the cluster hasn't removed it from its voters, even if it is down */
	bool has_position : 1; /* an output shows its position in the log */
	bool is_idle : 1;      /* it reported its position, but wasn't seen to advance */
	bool shows_link : 1;   /* an output would show if it had just been cut off */
	bool shows_pause : 1;  /* an output would show if it were paused or locked */
	bool usual : 1;        /* no role is given: it votes, unless its system has another default */
	bool is_unordered : 1; /* its row has no number, and no role that tells it from the others */
	bool lacks_id : 1;     /* its row can't be told from that of another member with its name */
	bool missing : 1;      /* only earlier exports have it: see import_options.earlier */
	bool stopped : 1;      /* final: was up, but served nothing */
	bool stops_last : 1;   /* final: see STOPS_LAST */
};

/* A domain of the final tree, in pre-order. */
struct found_domain {
	const char *name;
	/* shortest end of its path that is unique in the file */
	const char *reference;
	uint32_t machine;        /* or NOTHING */
	/* disk bytes of its machine if replicas are at this level, otherwise AMOUNT_NONE */
	double capacity, used;
	uint8_t depth;           /* 1 is the first level */
	bool down;
};

/* Another name of a machine in the exports: its host, an address, a number or an ID. */
struct found_name { uint32_t domain; const char *name; };

/* A shared domain, such as a power panel, whose failure takes down several machines. */
struct found_shared {
	/* its number or its name; unique among shared domains of the same kind */
	const char *key;
	const char *name, *kind; /* kind: "power", or NULL */
	const char *site;        /* added before the name if others have the same one; or NULL */
	struct src_pos pos;
	VEC(uint32_t) members;   /* final: indexes of domains, sorted */
};

struct inventory {
	struct arena arena;
	struct import_options options;
	struct diag_list *diags;             /* borrowed from the caller */

	VEC(struct found_machine) machines;
	VEC(struct found_label) labels;
	/* final: from the largest level to the smallest, which has the machines */
	VEC(struct found_level) levels;
	VEC(struct found_service) services;
	/* final: sorted by service and name, followed by an extra one without a service */
	VEC(struct found_shard) shards;
	VEC(struct found_replica) replicas;
	VEC(struct found_domain) domains;    /* final */
	/* final: replicas that were up and served nothing, with indexes of domains as places */
	stop_list stops;
	/* final: sorted by name; those without members are removed */
	VEC(struct found_shared) shared;
	VEC(uint32_t) service_order;        /* final: services that have shards, by name */
	VEC(struct found_name) other_names; /* final; filled only with options.in_memory */
	/* what `kubectl drain` would run into on each machine */
	VEC(struct found_drain_fact {
		enum drain_fact fact;
		uint32_t machine;
		const char *name;
	})
	drain_facts;
	/* with options.in_file: errors in rows, which only count if the file imports that shard */
	VEC(struct row_error {
		uint32_t service;
		const char *shard;
		const char *message;
		struct src_pos pos;
	})
	row_errors;
	VEC(struct found_unknown) unknowns;  /* all that the exports leave unknown */
	/* final, with options.in_memory: what a yes from `can` assumes, because no output shows it */
	VEC(const char *) trusted;
	/* final: a member that seems current stands still, while others have advanced */
	bool has_standstill;
	/* final: seconds after which an idle member would show that it is cut off; or 0 */
	double idle_watch;
	const char *no_requirement;          /* why no service gets a default requirement, or NULL */
	/* final: all members, as a text for `import_options.earlier`; or NULL */
	const char *members;
	/*
	 * Final. missing: how many members only an earlier import had. same_cluster: the index of that
	 * import in options.earlier, or SIZE_MAX.
	 */
	size_t missing, same_cluster;

	struct inventory_work *work;         /* private to src/import */
};

/* Begins an empty inventory. Makes a shallow copy of `options`, and borrows `diags`. */
void inventory_init(struct inventory *inv, const struct import_options *options,
                    struct diag_list *diags);
void inventory_release(struct inventory *inv);
/* Returns a copy of a text from `inventory.members` in which no machine has a location. */
const char *inventory_members_without_locations(const char *members, struct arena *arena);
/* Completes the inventory after all exports are read. Returns false if there are any errors. */
bool inventory_finish(struct inventory *inv);
/*
 * Reports each kind in `inv` for which none of the `n` inventories in `all` shows whether machines
 * are up, so that a machine that was down counts as up. inventory_finish() does this itself, except
 * with options.in_file.
 */
void inventory_report_unknown_states(const struct inventory *inv,
                                     const struct inventory *const *all, size_t n,
                                     struct diag_list *diags);
/* Returns whether a server has answered as a member, or any machine has its address. */
bool inventory_knows_server(struct inventory *inv, const char *server);
/* Removes the unknowns about a parameter of a service, because its value is known now. */
void inventory_settle_value(struct inventory *inv, uint32_t service, const char *key);
/*
 * Returns the position of each shard in the exports. `ret` has room for shards.len - 1 positions.
 * Line 0 means that there is none. Call it after inventory_finish().
 */
void inventory_shard_positions(struct inventory *inv, struct src_pos *ret);

/* Returns whether a replica has to be stopped: see import/inventory/stops.h. */
enum stop_effect inventory_stop_effect(const struct inventory *inv,
                                       const struct found_replica *replica);

/*
 * Adds the section `domains` of a placement file, with the capacity and the use of disks. Adds
 * nothing if no export has them.
 */
void sb_add_disks(struct strbuf *sb, const struct inventory *inv);

#endif

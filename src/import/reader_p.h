/*
 * reader - functions for readers of exports: they parse the text of an export and fill the
 * inventory.
 *
 * A kind is a product, and a shape is one of its output formats. Each kind has a file readers/X.c
 * with a table of its shapes, and texts in readers/X.yaml. docs/dev/importers.md describes how to
 * add one. `where` is always a slice of the text that is being read, for the position of a message.
 * Functions copy their arguments if they need them later.
 *
 * Machines, levels, services and shards are indexes in the arrays of struct inventory. A word in
 * backquotes "of the kind" is a key in its YAML file.
 */
#ifndef IMPORT_READER_P_H
#define IMPORT_READER_P_H

#include "import/inventory/inventory.h"
#include "import/text/json_reader_p.h"
#include "import/text/slice_p.h"
#include "import/text/text_locator_p.h"
#include "model/roles.h"

/* ---- the formats of a kind ---- */

/* FORM_YAML is converted to JSON for another shape of the kind, and has no reader itself. */
enum form { FORM_TEXT, FORM_JSON, FORM_YAML };
#define MAX_MARKS 6

struct reader;
struct table_form; /* text_table_p.h */

/* One format of a kind's exports. The table of a kind ends with a NULL name. */
struct export_shape {
	/* "describe"; its title is in readers/X.yaml */
	const char *name;
	enum form form;
	/*
	 * Each of these marks identifies the shape. A mark for text lists parts that are in one line in
	 * this order, separated by "*", such as "Topic:*Partition:*Isr:". With "^" before it, the line
	 * must begin with the first part. A mark for JSON lists paths that must all exist, separated by
	 * spaces, such as "members[].peerURLs", "kind=NodeList" or "nodes.*.attributes". The case of
	 * letters matters.
	 */
	const char *marks[MAX_MARKS];
	/*
	 * finds a table whose columns can be in any order or lack their headings, which marks can't do;
	 * or NULL
	 */
	const struct table_form *table;
	/* for text that marks can't describe: returns whether this is its first line; or NULL */
	bool (*fits)(struct slice line);
	/* `fits` can accept a line without spaces; otherwise, it isn't called for these */
	bool single_words;
	/* it fits many texts, such as any table, so more specific shapes are preferred */
	bool general;
	/* NULL: recognized but can't be imported; readers/X.yaml has the reason under `refused` */
	void (*read)(struct reader *r);
};

struct kind {
	const char *name;              /* as in readers/X.yaml, such as "kafka" */
	const struct export_shape *shapes;
	/* its exports are tables that people write, not the output of a system */
	bool own_tables;
	/* a member that is not in sync yet already votes, or takes new writes */
	bool lagging_votes;
	/* reads what the keys under `member` can't describe in the outputs of `ask`; or NULL */
	void (*read_replies)(struct reader *r, const struct live_reply *replies, size_t n);
	/* raised if exports lack the answer of a member about itself; or NULL */
	const struct unknown_form *unasked;
	/* frees what inv_kind_memory() points to, also after errors; or NULL */
	void (*release)(void *memory);
};
static inline bool has_own_tables(const struct kind *kind)
{
	return kind && kind->own_tables;
}

/* The context in which one output is read. */
struct reader {
	struct inventory *inv;
	const struct kind *kind;
	const struct export_shape *shape;
	/* starts at the first line of the output; for JSON, at the value */
	struct slice text;
	struct text_locator locator;
	uint16_t source;               /* number of the output, counted over all files */
	/* only locations of machines are used: see struct export */
	bool topology;
	struct jr *json;     /* for FORM_JSON: positioned before the first value */
	const char *file;    /* file name for messages */
	struct slice server; /* the server that printed it, if the file name says so */
	/*
	 * the text was YAML, which can look complete when it is truncated: readers must check the end
	 */
	bool endless;
	/* name for services without one; NULL: not looked up yet */
	const char *unnamed;
	/* set by a reader if the output comes from one of the kind's `relatives`, such as "nomad" */
	const char *relative;
};

/* Reads the whole value of `r->json`, with fields as for jr_read(). */
#define read_json(r, target, ...) (jr_next((r)->json), jr_read((r)->json, target, __VA_ARGS__))

/* Returns the text of a key in the object that begins at `object`. Keys can be in any order. */
struct slice json_text_at(struct reader *r, const char *object, const char *key);

/* ---- texts and messages ---- */

/*
 * Returns a text of a kind from readers/X.yaml, such as "system" or "machine", or one for `name`
 * below that key, such as "parameters", "min.insync.replicas". Returns NULL if there is none.
 */
const char *text_of_kind(const char *kind, const char *key, const char *name);
static inline const char *kind_subtext(const struct reader *r, const char *key, const char *name)
{
	return text_of_kind(r->kind->name, key, name);
}
static inline const char *kind_text(const struct reader *r, const char *key)
{
	return kind_subtext(r, key, NULL);
}
/* Returns the title of `relative` if that isn't NULL and has one, and otherwise the kind's. */
static inline const char *title_of_kind(const struct kind *kind, const char *relative)
{
	const char *own = relative ? text_of_kind(kind->name, "titles", relative) : NULL;

	return own ? own : text_of_kind(kind->name, "title", NULL);
}
/* Reports an error in the export. Reading can continue, but nothing is imported. */
__attribute__((format(printf, 4, 5)))
void report_at(struct reader *r, const char *code, struct slice where, const char *fmt, ...);
#define report_error(r, where, ...) report_at((r), "FL091", (where), __VA_ARGS__)
/* Reports that the text is truncated. */
#define report_truncated(r, where, ...) report_at((r), "FL092", (where), __VA_ARGS__)

/* Codes of notes: something was skipped (FL097), guessed (FL098) or is incomplete (FL099). */
#define NOTE_SKIPPED "FL097"
#define NOTE_GUESSED "FL098"
#define NOTE_INCOMPLETE "FL099"
/*
 * Counts an occurrence of a note. Each note is reported once, at its first position. `code` is
 * NOTE_GUESSED, or NOTE_SKIPPED, which results list but which never changes them. If the gap could
 * make a result too favorable, use inv_add_unknown() instead.
 *
 * `text` comes from base/messages.inc. If it has a singular and a plural, such as "[pod is|pods
 * are] on no node", the count precedes it.
 */
void count_note(struct reader *r, struct slice where, const char *code, const char *text);
/* Removes a message that no longer applies, because another export has what was missing. */
void withdraw_note(struct reader *r, const char *text);

/* ---- unknowns: what a reader saw that leaves a fact open ---- */

/*
 * Counts an occurrence of an unknown, and returns its entry, which is valid until the next call.
 * Occurrences with the same form share an entry. With INTERPRET_MORE, it is about all machines of
 * the kind.
 */
struct found_unknown *inv_add_unknown(struct reader *r, struct slice where,
                                      const struct unknown_form *form);
/*
 * Like inv_add_unknown(), for one machine. An unknown about its state ends if any export shows that
 * it is up or down, whatever their order.
 */
struct found_unknown *inv_unknown_add_machine(struct reader *r, struct slice where,
                                              const struct unknown_form *form, uint32_t machine);
/*
 * Like inv_unknown_add_machine(), at the machine's first position. For inv_call_at_end() callbacks,
 * which have no text to point at.
 */
void inv_unknown_add_seen_machine(struct reader *r, const struct unknown_form *form,
                                  uint32_t machine);
/* Returns "n1 and n2 are both primaries". The text belongs to the inventory. */
const char *inv_name_primaries(struct inventory *inv, const uint32_t *machines, size_t n);
/* Takes the running primaries of one shard, and adds an unknown if there are several. */
void inv_suspect_split_brain(struct inventory *inv, const struct kind *kind,
                             const uint32_t *machines, size_t n);
/*
 * Like inv_add_unknown(), for a parameter of a service, or for the key "system". `value` is its
 * less favorable value. `key` and `value` must live as long as the inventory.
 */
struct found_unknown *inv_add_unknown_value(struct reader *r, struct slice where,
                                            const struct unknown_form *form, uint32_t service,
                                            const char *key, const char *value);
/* Adds an unknown that stays apart from others with its form, with the whole text as {detail}. */
struct found_unknown *inv_add_unknown_once(struct reader *r, struct slice where,
                                           const struct unknown_form *form, struct slice detail);
/* Sets {detail} of an unknown to the beginning of a text, unless it has one. */
void inv_add_detail(struct reader *r, struct found_unknown *u, struct slice detail);
/* Removes the unknowns with this form, because another export has what was missing. */
void inv_settle(struct reader *r, const struct unknown_form *form);

/*
 * Adds an unknown, that the export may be filtered, if it has `listed` fewer items than it has
 * `declared`. More are accepted. `what` is a plural: "bricks".
 */
void inv_check_count(struct reader *r, struct slice where, const char *what, uint64_t declared,
                     uint64_t listed);
/* What one output has of a list that can have several pages. */
struct list_page {
	uint64_t rows, total; /* on this page, and on all; total 0: unknown */
	bool continues;       /* it has the marker of a next page */
	bool is_first;        /* it is known that no page is before it */
};
/*
 * Counts a page of the list that `form` identifies; the same text counts only once. If rows or the
 * last page are missing after all files, adds the unknown `form`.
 */
void inv_add_page(struct reader *r, const struct unknown_form *form, struct list_page page);
/*
 * Reports a row without a field that the tool always prints. For whole outputs, see `fields` of the
 * kind.
 */
void inv_lacks_field(struct reader *r, struct slice where, struct slice name);

/* Adds an unknown for a line that ends in a piece of a field, or before one that it must have. */
void inv_cut_line(struct reader *r, struct slice line);
/*
 * Says whether a line has all of its fields. This only matters for the last line of a file, if it
 * has no line break. Without a verdict, its words are compared with those of the lines above it.
 */
enum line_end {
	LINE_UNSURE,
	LINE_WHOLE, /* it has all fields, but its last value can be cut */
	LINE_ENDED, /* it ends in fixed words */
	LINE_CUT
};
void inv_judge_last_line(struct reader *r, struct slice line, enum line_end verdict);

/* ---- states ---- */

/*
 * A member with replicas is up only if an export of its kind sets FOUND_UP, and down if any sets
 * FOUND_DOWN. For a member with neither, or with both, inventory_finish() raises an unknown.
 */
enum seen_state { SEEN_NOTHING, SEEN_UP, SEEN_DOWN };
/* Looks a word up in `up` and `down` of the kind, without regard to case. */
enum seen_state state_of_word(const struct reader *r, struct slice word);
/*
 * Sets a machine's state by state_of_word(), and returns it. An unrecognized or empty word leaves
 * the state unknown.
 */
enum seen_state inv_state_word(struct reader *r, uint32_t machine, struct slice word,
                               struct slice where);
/*
 * Declares that this output doesn't show whether machines are up. `states` of the kind is the
 * command that does.
 */
void inv_lacks_states(struct reader *r);
/* Declares that the machines which this output names were down, unless it shows them up. */
void inv_shows_all_up(struct reader *r);
/* Declares that this output lists every `machine` of the kind, such as a broker, that is up. */
void inv_lists_all_up(struct reader *r);
/*
 * Returns a new placeholder machine for a member that the export counts but doesn't list. The
 * caller adds its replicas.
 */
uint32_t inv_unseen_member(struct reader *r, struct slice where);

/* ---- machines ---- */

/* Returns the machine with this name. Adds it if it is new. */
uint32_t inv_machine(struct reader *r, struct slice name, struct slice where);
/*
 * The same for a machine with a number. Its name is made from the pattern of the kind, such as
 * "numbered: broker-{}".
 */
uint32_t inv_numbered_machine(struct reader *r, uint64_t number, struct slice where);
/* Returns the name that inv_numbered_machine() gives to a machine. */
struct slice inv_numbered_name(struct reader *r, uint64_t number);
/* Returns a formatted text that lives as long as the inventory. */
__attribute__((format(printf, 2, 3)))
struct slice inv_printf(struct reader *r, const char *fmt, ...);
/*
 * Adds another name that exports can use for the machine, or an address with or without a port. The
 * name is copied; an empty one is ignored.
 */
void inv_add_alias(struct reader *r, uint32_t machine, struct slice name);
/*
 * Adds an ID that people can use for the machine. Unlike an alias, it doesn't join exports, because
 * others can have the same number for something else.
 */
void inv_add_id(struct reader *r, uint32_t machine, struct slice id);
/*
 * Like inv_machine(), for a member that is known by its address, such as "db1.example.net:27017".
 */
uint32_t inv_machine_at_address(struct reader *r, struct slice address, struct slice where);
/* Sets the host that a machine runs on, without its port and the brackets of IPv6. */
void inv_set_host(struct reader *r, uint32_t machine, struct slice host);
/* Adds bits of enum found_flags to a machine. */
void inv_set_flags(struct reader *r, uint32_t machine, unsigned flags);
/* Returns an array with NOTHING for each machine. The caller frees it. */
uint32_t *inv_new_machine_map(const struct reader *r);
/*
 * Joins machines that exports have under two names, for functions of inv_call_at_end(). Each
 * machine i hands its replicas, states and labels over to same[i], unless that is NOTHING, and its
 * name becomes an ID. Following `same` must not lead in a circle.
 */
void inv_join_machines(struct reader *r, const uint32_t *same);
/*
 * Adds a pod that runs on a machine, and returns its index. inv_pod_name() adds its names. If other
 * exports use one, they mean a member on that machine. `service` is the one whose replica the pod
 * is, or NOTHING.
 */
uint32_t inv_pod(struct reader *r, uint32_t machine, uint32_t service);
void inv_pod_name(struct reader *r, uint32_t pod, struct slice name);

/*
 * Returns the index of a level for inv_add_label(). Call it for each level of an export, from the
 * largest to the smallest.
 */
uint32_t inv_level(struct reader *r, struct slice name);
/* The same for an exact name: "Site" is not replaced by "dc". `name` must outlive the inventory. */
uint32_t inv_exact_level(struct reader *r, const char *name);
/*
 * The same for labels, tags and attributes, of which only some are levels. They are selected by
 * --level, by `labels` of the kind, or by usual names. Returns NOTHING for others. Doesn't set an
 * order.
 */
uint32_t inv_tag_level(struct reader *r, struct slice name);
/* Returns the index of a level for inv_set_level_parameter(). Doesn't set an order. */
uint32_t inv_unordered_level(struct reader *r, struct slice name);
/*
 * Sets the domain of a machine at a level. `value` can be any text. Messages only have a position
 * if it is part of the export.
 */
void inv_add_label(struct reader *r, uint32_t machine, uint32_t level, struct slice value);
/*
 * The same for a value that the export has once for many machines. *pos begins as zero and keeps
 * its position, because finding one takes time for the text in between.
 */
void inv_add_common_label(struct reader *r, uint32_t machine, uint32_t level, struct slice value,
                          struct src_pos *pos);
/* Adds the labels in a list such as "zone=a,rack=r1". */
static inline void inv_add_listed_labels(struct reader *r, uint32_t machine, struct slice list)
{
	struct slice one, key;

	while (list.len && slice_cut(&list, ',', &one))
		if (slice_cut(&one, '=', &key))
			inv_add_label(r, machine, inv_tag_level(r, slice_trim(key)), one);
}
/* Adds the labels in a JSON object that has just begun: {"zone": "a", "rack": "r1"}. */
static inline void inv_add_tags(struct reader *r, uint32_t machine, struct jr *tags)
{
	for (unsigned in = jr_enter(tags, JR_OBJECT); jr_more(tags, in);)
		inv_add_label(r, machine, inv_tag_level(r, tags->key), jr_text(tags));
}

/*
 * Returns the shared domain with this key, which is a name or a number. Adds it if it is new, with
 * the key as its name. `kind` is "power" or NULL, and must outlive the inventory.
 */
uint32_t inv_shared(struct reader *r, struct slice key, const char *kind, struct slice where);
/*
 * Links a machine to a shared domain: it fails when that domain does, or with `feeds`, when all
 * domains that feed it do. Duplicates are ignored.
 */
void inv_link_shared(struct reader *r, uint32_t machine, uint32_t shared, bool feeds);

/* ---- disks ---- */

/*
 * Return the bytes of a size, or AMOUNT_NONE if it is unknown. A text that isn't a size is
 * reported. The first function needs a unit: "9.1 TiB", "8TB". With `binary`, a kB has 1024 bytes,
 * and a unit can be a single letter: "31.1gb", "512M". The second one reads a plain number of
 * `unit` bytes.
 */
double read_disk_size(struct reader *r, struct slice text, bool binary);
double read_disk_number(struct reader *r, struct slice text, unsigned unit);
/*
 * Returns the used bytes of a disk: all that aren't available. Returns AMOUNT_NONE if a size is
 * unknown, or if `available` exceeds `capacity`.
 */
double disk_use(struct reader *r, double capacity, double available, struct slice where);
/*
 * Returns false, with a note, if `used` and `available` miss `capacity` by more than an eighth of
 * it. A size is then missing from the row, and others are in its place. Returns true if a size is
 * unknown (negative), or if `used` exceeds `capacity`.
 */
bool disk_adds_up(struct reader *r, double capacity, double used, double available,
                  struct slice where);
/* Sets the total and the used bytes of a machine's disks. A capacity of 0 means unknown. */
void inv_set_disk(struct reader *r, uint32_t machine, double capacity, double used);
/*
 * inv_add_disk() is inv_set_disk() for lists without locations: another export must have the
 * machine, with this name or else this address.
 */
struct listed_disk { struct slice name, address, where; double capacity, used; };
void inv_add_disk(struct reader *r, struct listed_disk disk);

/* ---- services, shards, replicas ---- */

/*
 * Returns the service with this name. Adds it if it is new. Without a name (at: NULL), the name
 * comes from --service, or is the kind's default.
 */
uint32_t inv_service(struct reader *r, struct slice name, struct slice where);
/*
 * Sets a parameter by faultline's name for it. Replaces an earlier value. Copies `value`; `key`
 * must live as long as the inventory.
 */
void inv_set_parameter(struct reader *r, uint32_t service, const char *key, struct slice value);
/*
 * Sets a parameter that contains levels, such as "{dc: 2, host: 1}", or "dc" if its `most` is 0.
 * Levels without machines are omitted. Copies `levels`; `key` and `comment` must live as long as
 * the inventory.
 */
void inv_set_level_parameter(struct reader *r, uint32_t service, const char *key,
                             const struct level_limits *levels, const char *comment);
/*
 * Makes all other services of this kind depend on `service`, if it exists. `mode` is as for `needs`
 * in a placement file: with "freeze", they keep running, but can't elect a leader. Neither text is
 * copied, and only the kind's first call for a service counts.
 */
void inv_add_dependency(struct reader *r, const char *service, const char *mode);
/* Marks a service as a cluster that only follows another one, and accepts no writes. */
void inv_mark_standby_cluster(struct reader *r, uint32_t service);
/* Sets the system of a shard's service to the kind's text under `key`, such as "masters". */
static inline void inv_set_system(struct reader *r, uint32_t shard, const char *key)
{
	r->inv->services.at[r->inv->shards.at[shard].service].system = kind_text(r, key);
}
/* Adds a shard, and returns its index. Add its replicas with inv_add_replica(). */
uint32_t inv_add_shard(struct reader *r, uint32_t service, struct slice name, struct slice where);
/*
 * Returns the shard with this name in this export. Adds it if it is new. For exports with a line
 * for each replica.
 */
uint32_t inv_shard(struct reader *r, uint32_t service, struct slice name, struct slice where);
/* For lists of members: adds a service with one shard of the same name. Returns the shard. */
static inline uint32_t inv_single_shard(struct reader *r, struct slice name, struct slice where)
{
	uint32_t service = inv_service(r, name, where);

	r->inv->services.at[service].single = true;
	return inv_add_shard(r, service, slice_of(r->inv->services.at[service].name), where);
}
/* Marks a shard whose roles or order are not exact. Exact ones of other exports replace it. */
static inline void inv_mark_inexact(struct reader *r, uint32_t shard)
{
	r->inv->shards.at[shard].inexact = true;
}
/*
 * Adds a replica. Replicas are sorted by rank, and then by name. The first voter is the initial
 * leader. If the order of the export means nothing, all have the same rank. Does nothing in an
 * export that is only read for its topology. A machine counts once in a shard, and two rows that
 * disagree about it are an error.
 */
void inv_add_replica(struct reader *r, uint32_t shard, uint32_t machine, enum role role,
                     unsigned rank);
/*
 * Says which member the last added replica is: the one with this ID, or without one, with this
 * address. Both can be empty. An ID on two machines of one output makes these one machine.
 */
void inv_identify_member(struct reader *r, struct slice id, struct slice address);
/* Marks the last added replica as a member whose row has neither an ID nor a port. */
static inline void inv_mark_without_id(struct reader *r)
{
	if (!r->topology)
		r->inv->replicas.at[r->inv->replicas.len - 1].lacks_id = true;
}
/* For several replicas of a shard on a machine that aren't members: numbers the last added one. */
static inline void inv_set_instance(struct reader *r, uint64_t id)
{
	if (!r->topology)
		r->inv->replicas.at[r->inv->replicas.len - 1].instance = (uint16_t)id;
}
/* Marks the last added replica as one without a role: its system decides. */
static inline void inv_mark_usual_role(struct reader *r)
{
	if (!r->topology)
		r->inv->replicas.at[r->inv->replicas.len - 1].usual = true;
}
/* Marks the last added replica as one whose position in the list is unknown. */
static inline void inv_mark_unordered(struct reader *r)
{
	if (!r->topology)
		r->inv->replicas.at[r->inv->replicas.len - 1].is_unordered = true;
}
/* Marks the last added replica as not in sync. It doesn't count until it is: see lagging_votes. */
static inline void inv_mark_lagging(struct reader *r)
{
	if (!r->topology)
		r->inv->replicas.at[r->inv->replicas.len - 1].lagging = true;
}
/* Records how far a machine's replica is behind, for display. `unit` is a plural. */
void inv_set_lag(struct reader *r, uint32_t machine, uint64_t amount, const char *unit);
/*
 * Marks a shard that serves nothing, for example because it has no leader. `enough` is the number
 * of replicas that it needs, or MAJORITY of those that vote. If fewer were up and in sync, that is
 * the reason. Otherwise, all of its replicas count as stopped. If none of them can be the leader,
 * the first standby is.
 */
#define MAJORITY UINT8_MAX
void inv_mark_unavailable(struct reader *r, uint32_t shard, unsigned enough);

/*
 * Returns memory that all exports of this kind share, for data that one needs about another. It is
 * zeroed at first, and lives as long as the inventory. `size` must always be the same.
 */
void *inv_kind_memory(struct reader *r, size_t size);
/*
 * Registers a function of this kind that is called once after all files are read. Use it for
 * results that depend on several files. It gets a copy of the reader that registered it first.
 */
void inv_call_at_end(struct reader *r, void (*finish)(struct reader *r));
/*
 * Copies text into the inventory. Reports text that is too long or has a NUL byte, and returns ""
 * for it.
 */
const char *inv_copy_text(struct reader *r, struct slice s);

#endif

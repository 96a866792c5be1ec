/*
 * codes - codes and titles of the errors and warnings in files, FL001 to FL099
 *
 * Codes are stable because users suppress findings and look up messages by code. Don't reuse the
 * code of a removed message.
 */
#ifndef YAML_CODES_H
#define YAML_CODES_H

#include <stddef.h>

#define LOAD_CODES(X) /* name, code, title */ \
	X(YAML_SYNTAX, "FL001", "invalid YAML") \
	X(BAD_VERSION, "FL002", "missing or unknown format version") \
	X(NEWER_VERSION, "FL003", "file requires a newer version of faultline") \
	X(FOREIGN_FILE, "FL004", "not a faultline file") \
	X(BAD_ENCODING, "FL005", "invalid text encoding") \
	X(BAD_CHARACTER, "FL006", "character not allowed") \
	X(SEVERAL_DOCUMENTS, "FL007", "more than one YAML document") \
	X(TOO_LONG, "FL008", "name, value or comment too long") \
	X(TOO_DEEP, "FL009", "nesting too deep") \
	X(TOO_MANY_NODES, "FL010", "file expands to too many values") \
	X(TOO_MANY_DOMAINS, "FL011", "too many domains") \
	X(UNKNOWN_ANCHOR, "FL012", "undefined alias") \
	X(RECURSIVE_ALIAS, "FL013", "recursive alias") \
	X(BAD_MERGE, "FL014", "merge key without a mapping") \
	X(TOO_MUCH_KEPT, "FL015", "too much data before it can be resolved") \
	X(UNREADABLE_FILE, "FL016", "unreadable file") \
	X(NOTHING_CHECKED, "FL017", "nothing was checked") \
	X(UNKNOWN_KEY, "FL020", "unknown key") \
	X(DUPLICATE_KEY, "FL021", "duplicate key") \
	X(WRONG_TYPE, "FL022", "wrong type") \
	X(MISSING_KEY, "FL023", "missing required key") \
	X(BAD_KEY, "FL024", "key is not text") \
	X(BAD_NAME, "FL025", "invalid name") \
	X(DUPLICATE_NAME, "FL026", "duplicate name") \
	X(BAD_RANGE, "FL027", "invalid range") \
	X(CLASHING_KEYS, "FL028", "conflicting keys") \
	X(UNKNOWN_DOMAIN, "FL030", "unknown domain") \
	X(AMBIGUOUS_DOMAIN, "FL031", "ambiguous domain") \
	X(NOT_A_TREE_DOMAIN, "FL032", "shared domain or root not allowed here") \
	X(BAD_LEVELS, "FL033", "invalid levels") \
	X(UNKNOWN_LEVEL, "FL034", "unknown level") \
	X(BELOW_LEVELS, "FL035", "topology deeper than 'levels'") \
	X(NO_MEMBERS, "FL036", "shared domain without members") \
	X(SHARED_NAME_TAKEN, "FL037", "shared domain name already used in the topology") \
	X(BAD_LINK, "FL038", "link endpoints must be separate domains") \
	X(BAD_DURATION, "FL040", "invalid duration") \
	X(BAD_NUMBER, "FL041", "number out of range") \
	X(BAD_EXPRESSION, "FL042", "invalid quorum expression") \
	X(UNKNOWN_WORD, "FL043", "invalid value") \
	X(UNKNOWN_SYSTEM, "FL050", "unknown system") \
	X(CIRCULAR_LIKE, "FL052", "circular 'like'") \
	X(BAD_PARAMETER, "FL053", "invalid parameter declaration") \
	X(UNKNOWN_PARAMETER, "FL054", "unknown parameter") \
	X(BAD_CHOICE, "FL055", "invalid parameter value") \
	X(ENDLESS_PARAMETER, "FL056", "circular parameters") \
	X(LEADERLESS_ACK, "FL057", "'ack: leader' without a leader") \
	X(NO_SHARDS, "FL060", "service without shards") \
	X(EMPTY_SHARD, "FL061", "shard without replicas") \
	X(NO_VOTER, "FL062", "shard without a voter") \
	X(TOO_MANY_REPLICAS, "FL063", "too many replicas in a shard") \
	X(UNKNOWN_ROLE, "FL064", "unknown role") \
	X(VOTER_ABOVE_LEVEL, "FL065", "voting replica above the level used by a quorum") \
	X(NO_ROOM, "FL066", "not enough domains for generated shards") \
	X(TOO_MUCH_PLACING, "FL067", "generated placement is too expensive to compute") \
	X(ABOVE_NEED, "FL068", "replica above the level used by a dependency") \
	X(BAD_SPREAD, "FL070", "invalid anti-affinity rule") \
	X(BAD_SURVIVE, "FL071", "invalid 'survive'") \
	X(UNKNOWN_NEED, "FL072", "unknown dependency") \
	X(CIRCULAR_NEEDS, "FL073", "circular dependency") \
	X(BAD_SCENARIO, "FL074", "invalid scenario") \
	X(BAD_RULE, "FL075", "invalid custom rule") \
	X(BAD_LESSON, "FL076", "invalid lesson step") \
	X(BAD_INCLUDE, "FL080", "file can't be included") \
	X(CIRCULAR_INCLUDE, "FL081", "circular include") \
	X(DISAGREEING_FILES, "FL082", "conflicting settings in included files") \
	X(UNKNOWN_EXPORT, "FL090", "unrecognized export format") \
	X(BROKEN_EXPORT, "FL091", "malformed export") \
	X(CUT_EXPORT, "FL092", "incomplete export") \
	X(NO_LOCATION, "FL093", "replicas without a location") \
	X(NO_DOMAIN_FOR_MACHINE, "FL094", "machine not in the topology") \
	X(CLASHING_EXPORTS, "FL095", "exports disagree about a shard") \
	X(DIFFERS_FROM_EXPORT, "FL096", "parameter differs from the cluster") \
	X(LEFT_OUT_OF_EXPORT, "FL097", "export entries skipped") \
	X(GUESSED_OF_EXPORT, "FL098", "missing information was guessed") \
	X(PART_OF_EXPORT, "FL099", "partial export")

enum load_code {
#define X(name, code, title) name,
	LOAD_CODES(X)
#undef X
};

struct load_code_info { const char *code, *title; };
extern const struct load_code_info load_codes[]; /* in the order of LOAD_CODES */
extern const size_t nload_codes;

#endif

/* Tests the position, code and message of each error in a file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "lib/loaded.h"
#include "model/model.h"
#include "yaml/codes.h"

#define SERVICE TREE "services:\n  s:\n    replicas: [n1, n2, n3]\n"                      /* eight */
#define RULE TREE "services:\n  s: {groups: {generate: "                                    /* column 26 */

struct wrong {
	const char *text;
	const char *code;
	unsigned line, col;
	const char *message; /* part of the message */
	const char *hint;    /* part of the hint, or NULL for any */
	unsigned also;       /* line of the related position, or 0 for none */
};

static const struct wrong wrongs[] = {
	/* YAML itself */
	{"faultline: 1\nx-a: [a, b\n", "FL001", 2, 6, "'[' is not closed", "add the closing ']'", 0},
	{"faultline: 1\nx-a: [a, b\nx-b: c\n", "FL001", 2, 6, "'[' is not closed", NULL, 0},
	{"faultline: 1\nx-a: {b: [c}\n", "FL001", 2, 12, "'}' closes a '['", NULL, 2},
	{"faultline: 1\nx-a: ['b' 'c']\n", "FL001", 2, 11, "missing ',' before this value", NULL, 0},
	{"faultline: 1\nx-a: [b], [c]\n", "FL001", 2, 9, "text after the closing ']'",
     "the same brackets", 0},
	{"faultline: 1\nx-a: 'it's'\n", "FL001", 2, 10, "text after the closing '", "written twice", 0},
	{"faultline: 1\n\ttitle: a\n", "FL001", 2, 1, "a tab in the indentation", "spaces", 0},
	{"faultline: 1\n\xc2\xa0 title: a\nx-a: [\n", "FL001", 2, 1, "U+00A0 in the indentation",
     "ordinary spaces", 0},
	{"faultline: 1\ntitle: @a\n", "FL001", 2, 8, "can't begin with '@'", "quotes", 0},
	{"faultline: 1\ntitle: ** a\n", "FL001", 2, 9, "a name is missing after '&' or '*'", "quotes",
     0},
	{"faultline: 1\ntitle: 'a\n", "FL001", 2, 8, "this quote is not closed", NULL, 0},
	{"faultline: 1\ntitle: \"a\nabout: \"b\"\n", "FL001", 2, 8, "this quote is not closed", NULL,
     0},
	{"faultline: 1\ntitle: \"\\d\"\n", "FL001", 2, 9, "unknown escape sequence", "single quotes",
     0},
	{"faultline: 1\n{{- if .Values.x }}\nx-a: b\n", "FL001", 2, 1, "expression of a template", NULL,
     0},
	{"a: b: c\nfaultline: 1\n", "FL001", 1, 5, "a second ':' in this line",
     "braces around a mapping", 0},
	{"faultline: 1\nx-a: - b\n", "FL001", 2, 6, "a list can't begin behind its key", "brackets", 0},

	/* colons */
	{"faultline: 1\ntitle a\nx-a: b\n", "FL001", 2, 1, "missing ':' after 'title'", NULL, 0},
	{"faultline: 1\nservices\n  s: {}\n", "FL001", 2, 1, "missing ':' after 'services'", NULL, 0},
	{"faultline: 1\nx-a:\n  b c\n  d: e\n", "FL001", 3, 3, "missing ':' after 'b'", NULL, 0},
	{"faultline: 1\nx-a:\n  b: c\n  d e\nx-b: f\n", "FL001", 4, 3, "missing ':' after 'd'", NULL,
     0},
	{"faultline: 1\nx-a:\n  b:c\n  d: e\n", "FL001", 3, 4, "':' without a space after 'b'",
     "write 'b: c'", 0},
	{"faultline: 1\nx-a:\n  b = c\n  d: e\n", "FL001", 3, 5, "'=' after 'b'", "write 'b: c'", 0},
	{"faultline: 1\nx-a\xef\xbc\x9a\n  b: c\n", "FL001", 2, 4, "a full-width colon after 'x-a'",
     "write 'x-a:'", 0},

	/* indentation */
	{"faultline: 1\nx-a: b\n  x-c: d\n", "FL001", 3, 3, "indented deeper than 'x-a: b'",
     "both lines", 2},
	{"faultline: 1\nx-a:\n  b:\n    c: d\n   e: f\n", "FL001", 5, 4,
     "indented by 3 spaces; 4 would", NULL, 0},
	{"faultline: 1\nx-a:\n  b:\n    c: d\n   e: f\n    g: h\n", "FL001", 5, 4,
     "indented by 3 spaces; 4 would", NULL, 0},
	{"faultline: 1\nx-a:\n  b:\n    c: d\n   e:\n    g: h\n", "FL001", 5, 4,
     "indented by 3 spaces; 2 would", NULL, 0},
	{"faultline: 1\nx-a:\n  b:\n     c: d\n    e: f\n", "FL001", 4, 6,
     "indented by 5 spaces; 4 would", NULL, 0},
	{"faultline: 1\nx-a:\n  b: {}\nc:\n    d: {}\n  e:\n    f: {}\n", "FL001", 4, 1,
     "indented by 0 spaces; 2 would", NULL, 0},
	{" faultline: 1\nx-a: b\n", "FL001", 1, 2, "indented by 1 space; 0 would", NULL, 0},

	/* lists */
	{"faultline: 1\nx-a:\n  - b\n  c\n  - d: e\n", "FL001", 4, 3, "missing '-' before 'c'", NULL,
     0},
	{"faultline: 1\nx-a:\n  - b: c\n  d: e\n  f: g\n", "FL001", 3, 3, "begin with '-', but not all",
     NULL, 4},
	{"faultline: 1\nx-a:\n  b: c\n  - d: e\n", "FL001", 4, 3, "begin with '-', but not all", NULL,
     3},

	/* text before the version, or a mistyped version */
	{"My cluster\nfaultline: 1\n", "FL001", 1, 1, "missing ':' after 'My', or '#'", NULL, 0},
	{"faultline 1\ntitle: a\n", "FL001", 1, 1, "missing ':' after 'faultline'", NULL, 0},
	{"faultline\xef\xbc\x9a"
     "1\ntitle: a\n",
     "FL001", 1, 10, "a full-width colon", "write 'faultline: 1'", 0},
	{"- faultline: 1\ntitle: a\n", "FL001", 1, 1, "begin with '-', but not all", NULL, 2},
	{"title: a\nFaultline: 1\n", "FL002", 2, 1, "'Faultline' is not the key 'faultline'",
     "lower case", 0},
	{"#faultline: 1\n", "FL002", 1, 1, "'#faultline' is not the key 'faultline'", "lower case", 0},
	{"title: a\n---\nfaultline: 1\n", "FL007", 3, 1, "not in the first document", "'---'", 0},
	{"faultline: 1\n  title: a\n", "FL001", 2, 3, "indented deeper than 'faultline: 1'", NULL, 1},

	/* lists, mappings and text in each other's place */
	{"faultline: 1\nservices:\n  - s: {}\n", "FL022", 3, 3, "found a list", "without '-'", 0},
	{"faultline: 1\nlevels: az, node\n", "FL022", 2, 9, "found text", "write a list: [az, node]",
     0},
	{"faultline: 1\nlevels: {az: 3, node: }\n", "FL022", 2, 9, "found a mapping", "[az, node]", 0},
	{"faultline: 1\nlevels:\n  1: az\n  2: node\n", "FL022", 3, 3, "found a mapping", "[az, node]",
     0},
	{"faultline: 1\nlevels: {}\n", "FL022", 2, 9, "found a mapping", "[a, b]", 0},
	{TREE "shared:\n  p:\n    members:\n      n1:\n      n2: {}\n", "FL022", 9, 7,
     "found a mapping", "[n1, n2]", 0},
	{TREE "services:\n  s: {groups: {g: {n1: learner}}}\n", "FL022", 7, 19, "a list of replicas",
     "where each replica runs", 0},
	{TREE "services:\n  s: {replicas: n1 n2}\n", "FL022", 7, 17, "found text",
     "write a list: [n1, n2]", 0},
	{TREE "services:\n  s: {replicas: [n1]}\nscenarios:\n  c: kill n1\n", "FL022", 9, 6,
     "found text", "write a list: [kill n1]", 0},
	{TREE "services:\n  s: {replicas: 3, groups: {g: [n1]}}\n", "FL028", 7, 20,
     "'shards' or 'replicas', not both", NULL, 7},
	{TREE "services:\n  s: {replicas: 3}\n", "FL022", 7, 17, "found a number",
     "where each replica runs", 0},
	{TREE "services:\n  s: {replicas: [n1], system: [raft]}\n", "FL022", 7, 31, "found a list",
     "a single value", 0},
	{TREE "services:\n  s:\n    replicas [n1, n2]\n", "FL022", 8, 5, "found text",
     "'replicas: ...'", 0},

	/* missing commas */
	{"faultline: 1\nlevels: [az node]\ntopology: {a: [b]}\n", "FL033", 2, 10, "contains a blank",
     "[az, node]", 0},
	{TREE "services:\n  s: {replicas: [n1 n2]}\n", "FL030", 7, 18, "'n1 n2'",
     "commas missing? Write n1, n2", 0},
	{"faultline: 1\ntopology: {a: [b c], d: [e]}\nservices:\n  s: {replicas: [b, c, e]}\n", "FL030",
     2, 16, "'b c' is the name of one domain", "[b, c]", 0},

	/* lines in the wrong section */
	{"faultline: 1\ntopology:\n  a: [b]\n  services:\n  s:\n    replicas: [b]\n    system: raft\n",
     "FL022", 4, 3, "'services' is indented", "first column", 0},
	{"faultline: 1\ntopology:\n  a: [b]\n  services:\n    s:\n      replicas: [b]\n", "FL022", 4, 3,
     "'services' is indented", NULL, 0},
	{"faultline: 1\ntopology:\n  a:\n    type: az\n", "FL022", 4, 11, "found text",
     "without fields", 0},
	{"faultline: 1\ntopology:\n  zone: a\n", "FL022", 3, 9, "found text", "each name as a key", 0},
	{"faultline: 1\ntopology:\n  a: b\n", "FL022", 3, 6, "found text", "a list: [b]", 0},
	{"faultline: 1\ntopology:\n  - name: a\n", "FL022", 3, 5, "found a mapping",
     "each name as a key", 0},
	{"faultline: 1\ntopology:\n  levels: [az, node]\n  a: [b]\nservices:\n  s: {replicas: [b]}\n",
     "FL022", 3, 3, "'levels' is indented", "above 'topology'", 0},
	{"faultline: 1\ntopology:\na:\n  b: [c]\nservices:\n  s: {replicas: [c]}\n", "FL020", 3, 1,
     "unknown key 'a'", "belongs to 'topology'", 0},
	{TREE "services:\n  s:\n    system: raft\n  replicas: [n1]\n", "FL022", 9, 13, "found a list",
     "belongs to 's'", 0},
	{TREE "services:\n  s:\n    system: raft\n  groups:\n    g: [n1]\n", "FL022", 9, 3,
     "'groups' is a field", "belongs to 's'", 0},
	{SERVICE "    t:\n    replicas: [n1]\n", "FL020", 9, 5, "unknown key 't'", "if it is a service",
     0},
	{TREE "services:\n  s:\n    REPLICAS: [n1]\n", "FL020", 8, 5, "unknown key 'REPLICAS'",
     "'replicas'?", 0},
	{TREE "services:\n  s:\n    SYSTEM: kafka\n    min_insync: 1\n    replicas: [n1]\n", "FL020", 8,
     5, "unknown key 'SYSTEM'", "'system'?", 0},

	/* a key without a value explains only the errors of a name that it could have been */
	{TREE "services:\n  s:\n    system: kafak\n    min_insync:\n    replicas: [n1]\n", "FL050", 8,
     13, "unknown system 'kafak'", "'kafka'?", 0},
	{TREE "services:\n  s: {system: kafak, frobnicate: 3, replicas: [n1]}\n", "FL050", 7, 15,
     "unknown system 'kafak'", NULL, 0},

	/* values of parameters */
	{TREE "services:\n  s: {system: kafka, min_insync: [1, 2], replicas: [n1]}\n", "FL022", 7, 34,
     "parameter 'min_insync' must be text, not a list", NULL, 0},
	{TREE "services:\n  s: {system: kafka, min_insync: , replicas: [n1]}\n", "FL022", 7, 34,
     "parameter 'min_insync' has no value", NULL, 0},
	{TREE
     "systems: {my: {params: {repair: a}}}\nservices:\n  s: {system: my, repair: {after: 1m}, replicas: [n1]}\n",
     "FL022", 8, 27, "parameter 'repair' must be text, not a mapping", NULL, 0},
	{TREE "services:\n  s: {system: aurora-global, remote: learner, replicas: [n1]}\n", "FL043", 7,
     38, "'learner' is not valid for 'remote'", NULL, 0},
	{TREE "systems: {my: {remote: region}}\nservices:\n  s: {replicas: [n1]}\n", "FL043", 6, 24,
     "'region' is not valid for 'remote'", NULL, 0},
	{TREE "services:\n  s: {size: 3 cows, replicas: [n1]}\n", "FL041", 7, 13, "'3 cows'", NULL, 0},

	/* more than one document, anchors */
	{"faultline: 1\n---\nfaultline: 1\n", "FL007", 2, 1, "second YAML document", NULL, 0},
	{"faultline: 1\nx-a: *b\n", "FL012", 2, 6, "no anchor '&b'", NULL, 0},
	{"faultline: 1\nx-a: &base [1]\nx-b: *bas\n", "FL012", 3, 6, "no anchor '&bas'",
     "did you mean 'base'?", 0},
	{"faultline: 1\nx-a: &a [1, *a]\n", "FL013", 2, 13, "refers to itself", NULL, 0},
	{"faultline: 1\nx-a: &a [1]\n<<: *a\n", "FL014", 2, 10, "a mapping or a list of mappings", NULL,
     0},
	{"faultline: 1\n? [a, b]\n: c\n", "FL024", 2, 3, "a key must be text", NULL, 0},

	/* the version */
	{"faultline: 2\n", "FL003", 1, 12, "'faultline: 2' requires a newer version", NULL, 0},
	{"title: a\nfaultline: 17\nnonsense: 1\n", "FL003", 2, 12, "requires a newer version", NULL, 0},
	{"faultline: one\n", "FL002", 1, 12, "'one' is not a format version", "faultline: 1", 0},
	{"faultline: 0\n", "FL002", 1, 12, "not a format version", NULL, 0},
	{"faultline:\n", "FL002", 1, 11, "not a format version", NULL, 0},
	{"faultline: [1]\n", "FL002", 1, 12, "not a format version", NULL, 0},

	/* keys */
	{"faultline: 1\ntopologie: {}\n", "FL020", 2, 1, "unknown key 'topologie'",
     "did you mean 'topology'?", 0},
	{"faultline: 1\ntitle: a\ntitle: b\n", "FL021", 3, 1, "duplicate key 'title'", NULL, 2},
	{"faultline: 1\n<<: {title: a}\n<<: {title: b}\n", "FL021", 3, 1, "duplicate key '<<'", NULL,
     2},
	{"faultline: 1\ntitle: {a: b}\n", "FL022", 2, 8, "expected text, found a mapping", NULL, 0},
	{TREE "scenarios:\n  - kill n1\n", "FL022", 7, 3, "found a list", "give the steps a name", 0},
	{"faultline: 1\nservices: [a]\n", "FL022", 2, 11,
     "expected a mapping of services, found a list", NULL, 0},
	{"faultline: 1\nservices: a\n", "FL022", 2, 11, "found text", NULL, 0},
	{"faultline: 1\nservices: ''\n", "FL022", 2, 11, "found text", NULL, 0},

	/* levels */
	{"faultline: 1\nlevels: []\n", "FL033", 2, 9, "at least one level", NULL, 0},
	{"faultline: 1\nlevels:\n", "FL022", 2, 8, "found nothing", NULL, 0},
	{"faultline: 1\nlevels: [dc, shared]\n", "FL033", 2, 14, "'shared' is reserved", NULL, 0},
	{"faultline: 1\nlevels: [dc, root]\n", "FL033", 2, 14, "'root' is reserved", NULL, 0},
	{"faultline: 1\nlevels: [dc, the rack]\n", "FL033", 2, 14, "contains a blank", NULL, 0},
	{"faultline: 1\nlevels: [dc, rack, dc]\n", "FL026", 2, 20, "duplicate key 'dc'", NULL, 2},

	/* topology */
	{"faultline: 1\ntopology:\n  a:\n    b: {}\n    b: {}\n", "FL026", 5, 5, "duplicate key 'b'",
     NULL, 4},
	{"faultline: 1\ntopology:\n  a: [b, c, b]\n", "FL026", 3, 13, "duplicate key 'b'", NULL, 3},
	{"faultline: 1\ntopology:\n  a: ['n-(1..3)', n-2]\n", "FL026", 3, 19, "duplicate key 'n-2'",
     NULL, 3},
	{"faultline: 1\ntopology:\n  n-(1..3): {}\n  n-2: {}\n", "FL026", 4, 3, "duplicate key 'n-2'",
     NULL, 3},
	{"faultline: 1\ntopology:\n  a: b\n", "FL022", 3, 6,
     "a mapping, or a list of names, found text", NULL, 0},
	{"faultline: 1\ntopology:\n  a: [[b]]\n", "FL022", 3, 7, "found a list", NULL, 0},
	{"faultline: 1\ntopology:\n  a/b: {}\n", "FL025", 3, 3, "contains a slash", NULL, 0},
	{"faultline: 1\ntopology:\n  \"a\\u202eb\": {}\n", "FL025", 3, 3,
     "'a<U+202E>b' contains a bidirectional", NULL, 0},
	{"faultline: 1\ntopology:\n  \"a\\u200bb\": {}\n", "FL025", 3, 3, "invisible", NULL, 0},
	{"faultline: 1\ntopology:\n  \"a\\e[1m\": {}\n", "FL025", 3, 3, "control character", NULL, 0},
	{"faultline: 1\ntopology:\n  \"a\\0\": {}\n", "FL025", 3, 3, "control character", NULL, 0},
	{"faultline: 1\ntopology:\n  '': {}\n", "FL025", 3, 3, "is empty", NULL, 0},
	{"faultline: 1\nlevels: [dc]\ntopology:\n  a: [b]\n", "FL035", 4, 7,
     "below the last level, 'dc'", "levels", 0},
	{"faultline: 1\ntopology:\n  a: [b]\nlevels: [dc]\n", "FL035", 3, 7,
     "below the last level, 'dc'", NULL, 0},

	/* ranges */
	{"faultline: 1\ntopology:\n  a: ['n-(3..1)']\n", "FL027", 3, 7, "first number of a range", NULL,
     0},
	{"faultline: 1\ntopology:\n  n-(a..c): {}\n", "FL027", 3, 3, "two whole numbers", NULL, 0},
	{"faultline: 1\ntopology:\n  n-(1..99999999999): {}\n", "FL027", 3, 3, "too large", NULL, 0},
	{"faultline: 1\ntopology:\n  n-(1..99999)-(1..99999): {}\n", "FL027", 3, 3, "too many names",
     NULL, 0},
	{"faultline: 1\ntopology:\n  n-(1..1000001): {}\n", "FL011", 3, 3, "more than 1000000 domains",
     NULL, 0},
	{"faultline: 1\ntopology:\n  n-(1..1000000000): {}\n", "FL011", 3, 3,
     "more than 1000000 domains", NULL, 0},
	{"faultline: 1\ntopology:\n  r-(1..1000): [n-(1..1000)]\n", "FL011", 3, 17,
     "more than 1000000 domains", NULL, 0},

	/* shared domains, references */
	{TREE "shared:\n  f: {members: [n1, n9]}\n", "FL030", 7, 21, "n9", NULL, 0},
	{TREE "shared:\n  f: {members: []}\n", "FL036", 7, 3, "'f' has no members", NULL, 0},
	{TREE "shared:\n  f: {members: }\n", "FL036", 7, 3, "'f' has no members", NULL, 0},
	{TREE "shared:\n  f: {kind: power}\n", "FL036", 7, 3, "'f' has no members", NULL, 0},
	{TREE "shared:\n  f: {members: [n1, n1]}\n", "FL026", 7, 21, "duplicate member 'n1'", NULL, 0},
	{TREE "shared:\n  f: {members: [n1]}\n  g: {members: [f]}\n", "FL032", 8, 17,
     "'f' is a shared domain", NULL, 0},
	{TREE "shared:\n  n1: {members: [n2]}\n", "FL037", 7, 3, "'n1' is also a topology domain", NULL,
     4},
	{TREE "shared:\n  f: {members: [n1, n2], effect: appart}\n", "FL043", 7, 34,
     "'appart' is not a valid effect", "'apart'", 0},
	{TREE "shared:\n  f: {members: [n1, n2], effect: slow}\n", "FL043", 7, 34,
     "'slow' is not a valid effect of a shared domain", "allowed values: apart", 0},
	{TREE "shared:\n  f: {members: [n1], colour: red}\n", "FL020", 7, 22, "unknown key 'colour'",
     NULL, 0},
	{"faultline: 1\nlevels: [dc, n]\ntopology: {a: [n1], b: [n1]}\nshared: {f: {members: [n1]}}\n",
     "FL031", 3, 25, "'/a/n1' and '/b/n1'", "such as 'a/n1'", 4},
	{"faultline: 1\ntopology: {a: [node-1, node-2], b: [node-1]}\nservices:\n  s: {replicas: [node-1, node-2, node-3]}\n",
     "FL031", 2, 37, "any of 2 domains", "rename it", 4},
	{"faultline: 1\nlevels: [dc, n]\ntopology: {a: [n1], b: [n1], c: [n1]}\nshared: {f: {members: [n1]}}\n",
     "FL031", 4, 24, "any of 3 domains", NULL, 0},

	/* attributes and links */
	{TREE "domains:\n  rack: {rtt: 1ms}\n", "FL030", 7, 3, "rack", NULL, 0},
	{TREE "domains:\n  dc: {rtt: 1 ms}\n", "FL040", 7, 13, "'1 ms' is not a duration", NULL, 0},
	{TREE "domains:\n  dc: {mtbf: 0}\n", "FL040", 7, 14, "can't be 0", NULL, 0},
	{TREE "domains:\n  dc: {down: 1.5}\n", "FL041", 7, 14, "not a probability", NULL, 0},
	{TREE "domains:\n  dc: {down: nan}\n", "FL041", 7, 14, "not a probability", NULL, 0},
	{TREE "domains:\n  n1: {rtt: 1ms}\n  a/n1: {rtt: 1ms}\n", "FL026", 8, 3, "duplicate key", NULL,
     7},
	{TREE "shared: {f: {members: [a]}}\ndomains:\n  f: {rtt: 1ms}\n", "FL032", 8, 3,
     "shared domain", "under 'shared'", 0},
	{TREE "links:\n  - {between: [a], rtt: 1ms}\n", "FL038", 7, 15, "two domains, not 1", NULL, 0},
	{TREE "links:\n  - {between: [a, n1], rtt: 1ms}\n", "FL038", 7, 15, "contains the other", NULL,
     0},
	{TREE "links:\n  - {between: [a, b]}\n", "FL023", 7, 5, "requires 'rtt'", NULL, 0},
	{TREE "links:\n  - {between: [a, b], rtt: 1ms}\n  - {between: [b, a], rtt: 2ms}\n", "FL026", 8,
     15, "duplicate link", NULL, 7},

	/* shards */
	{TREE "services:\n  s: {}\n", "FL060", 7, 3, "'s' has no replicas", NULL, 0},
	{TREE "services:\n  s: {groups: {}}\n", "FL060", 7, 3, "'s' has no replicas", NULL, 0},
	{TREE "services:\n  s: {groups: {g: []}}\n", "FL061", 7, 16, "'g' has no replicas", NULL, 0},
	{TREE "services:\n  s: {groups: {g: }}\n", "FL061", 7, 16, "'g' has no replicas", NULL, 0},
	{TREE "services:\n  s: {replicas: {}}\n", "FL061", 7, 3, "'s' has no replicas", NULL, 0},
	{TREE "services:\n  s: {groups: {g: n1}}\n", "FL022", 7, 19,
     "expected a list of replicas, found text", NULL, 0},
	{TREE "services:\n  s: {shards: 3}\n", "FL022", 7, 15,
     "a mapping from names to replicas, not '3'", "{generate: {count: 3, replicas: 3}}", 0},
	{TREE "services:\n  s: {groups: {g: [[n1]]}}\n", "FL022", 7, 20, "found a list", NULL, 0},
	{TREE "services:\n  s: {groups: {g: [{role: voter}]}}\n", "FL023", 7, 20, "requires 'at'", NULL,
     0},
	{TREE "services:\n  s: {replicas: [n1, {at: n2, role: Async}]}\n", "FL064", 7, 37,
     "is not a valid role", "'standby'", 0},
	{TREE "services:\n  s: {replicas: [{at: n1, role: observer}]}\n", "FL064", 7, 33,
     "'observer' is not a valid role", "'learner'", 0},
	{TREE "services:\n  s: {system: consul, replicas: [n1, {at: n2, role: client}]}\n", "FL064", 7,
     53, "'client'", "leave it out", 0},
	{TREE
     "services:\n  s: {system: cassandra, replication: {dc1: 3, dc2: 3}, replicas: [n1, n2]}\n",
     "FL055", 7, 48, "'dc2' is not a datacenter", "name domains of one level", 0},
	{TREE "services:\n  s: {replicas: [n1, {at: n2, priority: 0}]}\n", "FL020", 7, 31, "'priority'",
     "'role: follower'", 0},
	{TREE "services:\n  s: {replicas: [n1, {at: n2, delay: 1h}]}\n", "FL020", 7, 31, "'delay'",
     "'lag'", 0},
	{TREE "services:\n  s: {replicas: [n1, {at: n2, mode: async}]}\n", "FL020", 7, 31, "'mode'",
     "'role: standby'", 0},
	{TREE
     "services:\n  s: {system: redis-cluster, replication_factor: 2, replicas: [n1, n2, n3]}\n",
     "FL028", 7, 50, "in the same shard", "shards: {s1: [n1, n2]}", 0},
	{TREE "services:\n  s: {groups: {g: [{at: n1, role: votre}]}}\n", "FL064", 7, 35,
     "'votre' is not a valid role", "'voter'", 0},
	{TREE "services:\n  s: {groups: {g: [{at: n1, role: learner}]}}\n", "FL062", 7, 16,
     "'g' has no voter", NULL, 0},
	{TREE
     "services:\n  s: {groups: {g: [n1], h: [{at: n2, role: follower}, {at: n3, role: witness}]}}\n",
     "FL062", 7, 25, "no replica of shard 'h' can lead", "leader: none", 0},
	{TREE
     "services:\n  s: {replicas: [{at: n1, role: arbiter}, {at: n3, role: witness}], leader: none}\n",
     "FL062", 7, 3, "'s' has no voter", NULL, 0},
	{TREE "services:\n  s: {groups: {g: [n1, n8]}}\n", "FL030", 7, 24, "n8", NULL, 0},
	{TREE "services:\n  s: {groups: {g: [n1, '/']}}\n", "FL032", 7, 24, "the root", NULL, 0},
	{TREE "services:\n  s: {groups: {g: [n1], h: [n2], g: [n3]}}\n", "FL026", 7, 34,
     "duplicate key 'g'", NULL, 7},
	{TREE "services:\n  s: {groups: {'g(1..3)': [n1], g2: [n2]}}\n", "FL026", 7, 33,
     "duplicate key 'g2'", NULL, 7},
	{TREE "services:\n  s: {replicas: [n1], groups: {g: [n1]}}\n", "FL028", 7, 23,
     "'shards' or 'replicas', not both", NULL, 7},
	{TREE "services:\n  s: {replicas: [n1]}\n  s: {replicas: [n2]}\n", "FL026", 8, 3,
     "duplicate key 's'", NULL, 7},
	{TREE "services:\n  s: {groups: {'g-(1..1000000000)': [n1]}}\n", "FL010", 7, 16,
     "100000000 nodes", NULL, 0},
	{"faultline: 1\nlevels: [n]\ntopology: ['n(1..50001)']\nservices: {s: {replicas: ['n(1..50001)']}}\n",
     "FL063", 4, 12, "more than 50000 replicas", NULL, 0},

	/* shards by rule */
	{RULE "{count: 9, replicas: 2, sprd: [dc]}}}\n", "FL020", 7, 50, "unknown key 'sprd'",
     "'spread'", 0},
	{RULE "{}}}\n", "FL023", 7, 16, "requires 'count'", NULL, 0},
	{RULE "{count: 9}}}\n", "FL023", 7, 16, "requires 'replicas'", NULL, 0},
	{RULE "{count: 0, replicas: 2}}}\n", "FL041", 7, 34, "from 1 to 100000000", NULL, 0},
	{RULE "{count: 9, replicas: 257}}}\n", "FL041", 7, 47, "from 1 to 256", NULL, 0},
	{RULE "{count: 9, replicas: 4}}}\n", "FL066", 7, 37,
     "4 replicas per shard don't fit on 3 domains", "fewer replicas", 0},
	{RULE "{count: 9, replicas: 3, spread: [dc]}}}\n", "FL066", 7, 50,
     "spread like this, 3 replicas", "'spread'", 0},
	{RULE "{count: 9, replicas: 3, spread: {dc: 1, node: 1}}}}\n", "FL066", 7, 50,
     "only 2 can be placed", NULL, 0},
	{RULE "{count: 9, replicas: 2, in: a, spread: [dc]}}}\n", "FL066", 7, 57,
     "inside 'in', 2 replicas", NULL, 0},
	{RULE "{count: 9, replicas: 1, level: dc, spread: [node]}}}\n", "FL066", 7, 37, "on 0 domains",
     NULL, 0},
	{RULE "{count: 9, replicas: 2, in: [c]}}}\n", "FL030", 7, 55, "'c'", NULL, 0},
	{RULE "{count: 9, replicas: 2, level: rack}}}\n", "FL034", 7, 57, "'rack' is not a level", NULL,
     0},
	{RULE "{count: 9, replicas: 2, level: shared}}}\n", "FL034", 7, 57, "on shared domains", NULL,
     0},
	{RULE "{count: 9, replicas: 2, spread: [shared]}}}\n", "FL070", 7, 59, "over shared domains",
     NULL, 0},
	{RULE "{count: 9, replicas: 2, spread: {dc: even}}}}\n", "FL070", 7, 63, "a number", NULL, 0},
	{RULE "{count: 9, replicas: 2, method: copysets}}}\n", "FL043", 7, 58,
     "'copysets' is not a valid method", "'copyset'", 0},
	{RULE "{count: 9, replicas: 2, scatter: 4}}}\n", "FL028", 7, 59, "'method: copyset'", NULL, 0},
	{RULE "{count: 9, replicas: 2, roles: [voter]}}}\n", "FL028", 7, 57, "1 roles for 2 replicas",
     NULL, 0},
	{RULE "{count: 9, roles: [witness, learner]}}}\n", "FL062", 7, 44, "no voter", NULL, 0},
	{RULE "{count: 9, roles: [voter, votre]}}}\n", "FL064", 7, 52, "'votre' is not a valid role",
     "'voter'", 0},
	{RULE "{count: 9, replicas: 2}, g: [n1]}}\n", "FL028", 7, 16, "combined with listed shards",
     "two services", 0},
	{RULE "{count: 9, replicas: 2}, generate: {count: 9, replicas: 2}}}\n", "FL021", 7, 51,
     "duplicate key 'generate'", NULL, 7},
	{RULE "{count: 50000000, replicas: 2}}}\n", "FL010", 7, 16, "100000000 nodes", NULL, 0},
	{RULE "{count: 1, replicas: 2, method: copyset, scatter: 3}}}\n", "FL066", 7, 76,
     "the maximum is 2", NULL, 0},
	{"faultline: 1\nlevels: [n]\ntopology: {'n(1..5000)': }\nservices:\n  s: {groups: {generate: "
     "{count: 1, replicas: 2, method: copyset, scatter: 4000}}}\n",
     "FL067", 5, 67, "too expensive", "10,000,000", 0},
	{RULE "{count: 9, roles: [follower, follower]}}}\n", "FL062", 7, 16,
     "no replica of shard 's-0' can lead", NULL, 0},
	{RULE "{count: 9, roles: [learner, follwer]}}}\n", "FL064", 7, 54,
     "'follwer' is not a valid role", "'follower'", 0},
	{RULE "{count: 9, replicas: 2, level: dc}}, needs: {t: {in: node}}}\n  t: {replicas: [n1]}\n",
     "FL068", 7, 16, "above the level 'node'", NULL, 7},
	{RULE "{count: 9, replicas: 2, level: dc}}, write: 1 in each node}\n", "FL065", 7, 16,
     "above the level 'node'", NULL, 7},

	/* fields of systems, on a service */
	{SERVICE "    write: majorit\n", "FL042", 9, 12, "majorit", NULL, 0},
	{SERVICE "    read: 1 in each rack\n", "FL042", 9, 11, "rack", NULL, 0},
	{SERVICE "    ack: insink\n", "FL042", 9, 10, "insink", NULL, 0},
	{SERVICE "    ack: leader\n    leader: none\n", "FL057", 9, 10, "requires a leader", NULL, 10},
	{SERVICE "    rebuild: -1\n", "FL041", 9, 14, "whole number", NULL, 0},
	{SERVICE "    leader: two\n", "FL043", 9, 13, "'two' is not a valid value for 'leader'",
     "one, none", 0},
	{SERVICE "    failover: quroum\n", "FL043", 9, 15,
     "'quroum' is not a valid value for 'failover'", "'quorum'", 0},
	{SERVICE "    unclean: yes\n", "FL043", 9, 14, "'yes' is not a valid value for 'unclean'",
     "manual, auto", 0},
	{SERVICE "    electorate: alive\n", "FL043", 9, 17, "not a valid value for 'electorate'",
     "'live'", 0},
	{SERVICE "    electorate: live\n    floor: 0\n", "FL041", 10, 12,
     "a whole number from 1 to 4096", NULL, 0},
	{SERVICE "    flush: often\n", "FL040", 9, 12, "'often' is not a duration", NULL, 0},
	{SERVICE "    elektorate: live\n", "FL020", 9, 5, "unknown key 'elektorate'", "'electorate'",
     0},
	{SERVICE "    fallback: nothing\n", "FL022", 9, 15,
     "expected none, or a mapping of after, write, read, ack and after_restart", NULL, 0},
	{SERVICE "    fallback: {after: soon, write: any}\n", "FL040", 9, 23,
     "'soon' is not a duration", NULL, 0},
	{SERVICE "    failover: autom\n", "FL043", 9, 15, "failover", "'auto'", 0},
	{SERVICE "    lag: soon\n", "FL040", 9, 10, "'soon' is not a duration", NULL, 0},
	{SERVICE "    fallback: {after: 1s, wirte: any}\n", "FL020", 9, 27, "'wirte'", "'write'", 0},
	{SERVICE "    fallback: {write: most}\n", "FL042", 9, 23, "most", NULL, 0},
	{SERVICE "    rpo: nothing\n", "FL040", 9, 10, "'nothing' is not a duration", NULL, 0},
	{SERVICE "    rpo: 2 hours\n", "FL040", 9, 10, "'2 hours' is not a duration",
     "did you mean '2h'?", 0},
	{SERVICE "    size: 100 GB\n", "FL041", 9, 11, "'100 GB'", "did you mean '100GB'?", 0},
	{SERVICE "    sytem: raft\n", "FL020", 9, 5, "unknown key 'sytem'", "'system'", 0},
	{SERVICE "    lag: 1s\n    lag: 2s\n", "FL021", 10, 5, "duplicate key 'lag'", NULL, 9},
	{SERVICE "    q: 1\n    q: 2\n    system: k\nsystems: {k: {params: {q: 1}}}\n", "FL021", 10, 5,
     "duplicate key 'q'", NULL, 9},
	{SERVICE "    write: $n\n", "FL054", 9, 12, "unknown parameter '$n'", NULL, 0},
	{SERVICE "    system: rafd\n", "FL050", 9, 13, "unknown system 'rafd'", "'raft'", 0},
	{TREE "services:\n  s:\n    replicas: [a, n3]\n    write: 1 in each node\n", "FL065", 8, 16,
     "'a' is above the level 'node'", NULL, 9},
	{TREE
     "services:\n  s:\n    write: 1 in each node\n    replicas: [n1, {at: b, role: arbiter}]\n",
     "FL065", 9, 20, "'b' is above the level 'node'", NULL, 8},

	/* systems */
	{SERVICE "    system: postgress\n", "FL050", 9, 13, "unknown system 'postgress'", "'postgres'",
     0},
	{SERVICE "    system: ceph-ec\n    k: foo\n", "FL041", 10, 8, "'foo' is not a whole number",
     NULL, 0},
	{SERVICE "    system: ceph-ec\n    min_size: 3\n", "FL041", 10, 15, "must be at least 4 ('k')",
     NULL, 0},
	{SERVICE "    system: kafka\n    version: 4..1\n", "FL055", 10, 14,
     "not a valid value for 'version'", NULL, 0},
	{SERVICE "    system: kafka\n    version: v\n", "FL055", 10, 14,
     "not a valid value for 'version'", NULL, 0},
	{SERVICE "    system: kafka\n    version: old\n", "FL055", 10, 14,
     "not a valid value for 'version'", "0.8, 3.7, 4.1", 0},
	{SERVICE "    system: kafka\n    min_insync: 2\n    min.insync.replicas: 2\n", "FL028", 11, 5,
     "set the same parameter", NULL, 10},
	{TREE "systems:\n  k: {params: {q: 1}, aliases: {a: z}}\n", "FL054", 7, 33,
     "the unknown parameter 'z'", NULL, 0},
	{TREE "systems:\n  k: {params: {q: 1}, aliases: {write: q}}\n", "FL053", 7, 33,
     "the name of a field", NULL, 0},
	{TREE "systems:\n  k: {like: l}\n  l: {like: k}\n", "FL052", 8, 13, "is based on itself", NULL,
     0},
	{TREE "systems:\n  k: {like: k}\n", "FL052", 7, 13, "is based on itself", NULL, 0},
	{TREE "systems:\n  k: {like: paxis}\n", "FL050", 7, 13, "unknown system 'paxis'", NULL, 0},
	{SERVICE "    system: k\nsystems: {k: {like: raft, replica_system: rafd}}\n", "FL050", 10, 43,
     "unknown system 'rafd'", "'raft'", 0},
	{TREE "systems:\n  k: {instances_system: rafd}\n", "FL050", 7, 25, "unknown system 'rafd'",
     "'raft'", 0},
	{TREE "systems:\n  k: {write: $q}\n", "FL054", 7, 14, "unknown parameter '$q'", NULL, 0},
	{TREE "systems:\n  k: {params: {write: 1}}\n", "FL053", 7, 16, "the name of a field", NULL, 0},
	{TREE "systems:\n  k: {params: {groups: 1}}\n", "FL053", 7, 16, "the name of a field", NULL, 0},
	{TREE "systems:\n  k: {params: {'a b': 1}}\n", "FL053", 7, 16, "can contain only letters", NULL,
     0},
	{TREE "systems:\n  k: {params: {q: {choices: {A: 1}}}}\n", "FL053", 7, 16, "no default", NULL,
     0},
	{TREE "systems:\n  k: {params: {q: {default: B, choices: {A: 1}}}, write: $q}\n", "FL055", 7,
     58, "'B' is not a valid value for 'q'", NULL, 0},
	{TREE "systems:\n  k: {params: {a: $b, b: $a}, write: $a}\n", "FL056", 7, 38,
     "circular parameter references", NULL, 0},
	{TREE
     "systems: {k: {params: {q: {default: A, choices: {A: 1, BB: 2}}}, write: $q}}\nservices:\n  s:\n"
     "    system: k\n    replicas: [n1]\n    q: CC\n",
     "FL055", 11, 8, "'CC' is not a valid value for 'q'", NULL, 0},
	{TREE "systems: {k: {params: {dc: dc}, write: 1 in each $dc}}\nservices:\n  s:\n    system: k\n"
          "    replicas: [n1]\n    dc: rack\n",
     "FL042", 11, 9, "rack", NULL, 0},
	{TREE "systems: {k: {params: {quorum: 2}, write: $quorum}}\nservices:\n  s:\n    system: k\n"
          "    replicas: [n1]\n    quorun: 1\n",
     "FL020", 11, 5, "'quorun'", "'quorum'", 0},
	{TREE
     "systems: {k: {params: {q: 2}, write: $q}}\nservices:\n  s: {system: k, replicas: [n1], q: [1]}\n",
     "FL022", 8, 37, "must be text, not a list", NULL, 0},

	/* goals */
	{SERVICE "    spread: {rack: 1}\n", "FL034", 9, 14, "'rack' is not a level", NULL, 0},
	{SERVICE "    spread: [dcc]\n", "FL034", 9, 14, "'dcc' is not a level", "'dc'", 0},
	{SERVICE "    spread: {dc: few}\n", "FL070", 9, 18, "'few' is not an anti-affinity rule",
     "at least N", 0},
	{SERVICE "    spread: {dc: 0}\n", "FL041", 9, 18, "'0' is not a whole number", NULL, 0},
	{SERVICE "    spread: rack\n", "FL034", 9, 13, "'rack' is not a level", NULL, 0},
	{SERVICE "    survive: {dc: 1, node: 2}\n", "FL020", 9, 15, "'dc' is not a key",
     "survive: [dc, 2 node]", 0},
	{SERVICE "    survive: [dc, 2 racks]\n", "FL034", 9, 19, "'racks' is not a level", NULL, 0},
	{SERVICE "    survive: 2\n", "FL071", 9, 14, "': a level is missing", NULL, 0},
	{SERVICE "    survive: dc +\n", "FL071", 9, 14, "': a level is missing", NULL, 0},
	{SERVICE "    survive: dc node\n", "FL071", 9, 14, "join levels with '+' or 'then'", NULL, 0},
	{SERVICE "    survive: 0 dc\n", "FL041", 9, 14, "'0' is not a whole number", NULL, 0},
	{SERVICE "    survive: {write: dc}\n", "FL020", 9, 15, "'write'", "'writes'", 0},
	{SERVICE "    needs: [t]\n", "FL072", 9, 13, "unknown service 't'", NULL, 0},
	{SERVICE "    needs: {t: up}\n", "FL043", 9, 16, "dependency mode", "read-only", 0},
	{SERVICE "    needs: {t: {mode: freze}}\n", "FL043", 9, 23,
     "'freze' is not a valid dependency mode", "'freeze'", 0},
	{SERVICE "    needs: {t: {mod: down}}\n", "FL020", 9, 17, "unknown key 'mod'", "'mode'", 0},
	{SERVICE "    needs: {t: {of: most}}\n", "FL043", 9, 21, "'most' is not a valid value for 'of'",
     "any, all", 0},
	{SERVICE "    needs: {t: {in: rack}}\n", "FL034", 9, 21, "'rack' is not a level", "dc and node",
     0},
	{SERVICE "    needs: {t: {in: shared}}\n", "FL034", 9, 21, "does not support shared domains",
     NULL, 0},
	{SERVICE "    needs: {t: {mode: read-only, in: dc}}\n", "FL028", 9, 38,
     "mode 'read-only' does not support 'in'", "'pass' and 'down'", 0},
	{SERVICE "    needs: {t: {in: dc, mode: start}}\n", "FL028", 9, 21,
     "mode 'start' does not support 'in'", NULL, 0},
	{SERVICE "    needs: {t: [down]}\n", "FL022", 9, 16,
     "or a mapping of mode, of and in, found a list", NULL, 0},
	{TREE
     "services:\n  s: {replicas: [n1, {at: b, role: backup}], needs: {t: {mode: down, in: node}}}\n  t: {replicas: [n3]}\n",
     "FL068", 7, 22, "replica on 'b' is above the level 'node'", NULL, 7},
	{SERVICE
     "    needs: {t: start}\n  t: {replicas: [n1], needs: [u]}\n  u: {replicas: [n1], needs: {t: down}}\n",
     "FL073", 11, 31, "t needs u needs t", "'start'", 0},
	{SERVICE "    needs: [s]\n", "FL073", 9, 13, "s needs s", NULL, 0},
	{SERVICE "    needs: [t]\n  t: {replicas: [n1], needs: [s]}\n", "FL073", 10, 31,
     "s needs t needs s", NULL, 0},
	{SERVICE "    needs: [t, t]\n  t: {replicas: [n1]}\n", "FL026", 9, 16, "duplicate key 't'",
     NULL, 9},

	/* scenarios */
	{SERVICE "scenarios:\n  x: [kill n7]\n", "FL074", 10, 7, "n7", NULL, 0},
	{SERVICE "scenarios:\n  x: [\"\"]\n", "FL074", 10, 7, "without actions", NULL, 0},
	{SERVICE "scenarios:\n  x: kill n1\n", "FL022", 10, 6, "a list of steps", NULL, 0},
	{SERVICE "scenarios:\n  x: [{say: so it began}]\n", "FL023", 10, 7, "a step requires 'do'",
     NULL, 0},
	{SERVICE "scenarios:\n  x: [{do: kill n7, say: so it began}]\n", "FL074", 10, 12, "n7", NULL,
     0},
	{SERVICE "scenarios:\n  x: [{do: kill n1, tell: it}]\n", "FL020", 10, 21, "unknown key 'tell'",
     NULL, 0},
	{SERVICE "scenarios:\n  x: [{do: [kill n1]}]\n", "FL022", 10, 12, "expected text", NULL, 0},

	/* lessons, what a file is about */
	{SERVICE "lesson:\n  - {tell: it}\n", "FL020", 10, 6, "unknown key 'tell'", NULL, 0},
	{SERVICE "lesson:\n  - {}\n", "FL023", 10, 5, "requires 'say', 'show', 'ask' or 'do'", NULL, 0},
	{SERVICE "lesson:\n  - {show: n7}\n", "FL030", 10, 12, "n7", NULL, 0},
	{SERVICE "lesson:\n  - {ask: halt n1}\n", "FL076", 10, 11, "'halt' is not a valid action", NULL,
     0},
	{SERVICE "lesson:\n  - {do: ''}\n", "FL076", 10, 10, "without actions", NULL, 0},
	{SERVICE "lesson:\n  - {ask: kill n1, do: heal}\n", "FL028", 10, 20,
     "only one of 'show', 'ask' and 'do'", "two steps", 10},
	{SERVICE "lesson:\n  - kill n1\n", "FL022", 10, 5,
     "expected a mapping of say, show, ask or do, found text", NULL, 0},
	{SERVICE "lesson:\n  - {ask: kill n1, questions: [why]}\n", "FL043", 10, 32,
     "unknown question 'why'", "runs, data", 0},
	{SERVICE "lesson:\n  - {ask: kill n1, questions: [reads in n7]}\n", "FL030", 10, 32, "n7", NULL,
     0},
	{SERVICE "former_names: {old: n7}\n", "FL030", 9, 21, "no service or domain is named 'n7'",
     NULL, 0},
	{SERVICE "lesson: {say: it}\n", "FL022", 9, 9, "expected a list of a lesson's steps", NULL, 0},
	{SERVICE "about: [it]\n", "FL022", 9, 8, "expected text, found a list", NULL, 0},

	/* columns are in code points, also after wide and combining characters */
	{"faultline: 1\ntitle: {\xc3\xa4\xe6\xbc\xa2: x}\n", "FL022", 2, 8, "expected text", NULL, 0},
	{"faultline: 1\ntopology:\n  \xe6\xbc\xa2: [\xc3\xa4, b, \xc3\xa4]\n", "FL026", 3, 13,
     "duplicate key '\xc3\xa4'", NULL, 3},
	{"\xef\xbb\xbf"
     "nonsense: 1\nfaultline: 1\n",
     "FL020", 1, 1, "'nonsense'", NULL, 0},
	{"faultline: 1\r\nnonsense: 1\r\n", "FL020", 2, 1, "'nonsense'", NULL, 0},

	/* encodings */
	{"faultline: 1\ntitle: a\x80"
     "b\n",
     "FL005", 2, 9, "byte 0x80 is not UTF-8", NULL, 0},
	{"faultline: 1\ntitle: \xc3\xa4\x01\n", "FL006", 2, 9, "U+0001", NULL, 0},
	{"faultline: 1\ntitle: a\xe2\x80\xa8\n", "FL006", 2, 9, "U+2028", NULL, 0},
	{"faultline: 1\ntitle: \"a\\0b\"\n", "FL006", 2, 8, "U+0000", NULL, 0},
};

static void explain(const struct wrong *w, const struct diag *d)
{
	print_error("in:\n%s\nexpected %s at %u:%u with \"%s\"\n", w->text, w->code, w->line, w->col, w->message);
	if (d)
		print_error("got %s at %u:%u: %s (hint: %s) also line %u\n", d->code, d->pos.line, d->pos.col,
		            d->message,
		            d->hint ? d->hint : "none", d->also.line);
	else
		print_error("got nothing\n");
}

static bool is_as_expected(const struct wrong *w, const struct diag_list *dl)
{
	const struct diag *d = dl->all.at[0];

	return dl->all.len == 1 && !strcmp(d->code, w->code) && d->pos.line == w->line && d->pos.col == w->col &&
	       strstr(d->message, w->message) && (!w->hint ||
	                                          (d->hint && strstr(d->hint, w->hint))) && d->also.line == w->also;
}

static void wrong_files__are_refused_with_code_place_and_message(void **state)
{
	(void)state;
	size_t bad = 0;

	for (const struct wrong *w = wrongs; w < wrongs + sizeof(wrongs) / sizeof(*wrongs); w++) {
		struct diag_list dl = {0};
		struct model *m = NULL;
		load_as(w->text, strlen(w->text), &dl, LOAD_FAILED, &m);
		assert_null(m);
		if (!is_as_expected(w, &dl)) {
			explain(w, dl.all.len ? dl.all.at[0] : NULL);
			for (size_t i = 1; i < dl.all.len; i++)
				print_error("and %s at %u:%u: %s\n", dl.all.at[i]->code, dl.all.at[i]->pos.line,
				            dl.all.at[i]->pos.col, dl.all.at[i]->message);
			bad++;
		}
		diag_release(&dl);
	}
	assert_int_equal(bad, 0);
}

static void every_code__is_unique_and_titled(void **state)
{
	(void)state;
	for (size_t i = 0; i < nload_codes; i++) {
		assert_int_equal(strlen(load_codes[i].code), 5);
		assert_memory_equal(load_codes[i].code, "FL0", 3);
		assert_true(*load_codes[i].title);
		if (i)
			assert_true(strcmp(load_codes[i - 1].code, load_codes[i].code) < 0);
	}
}

/* ---- a single mistyped line ---- */

static const char lines_as_people_write_them[] =
	"faultline: 1\nlevels: [region, az, rack, node]\ntopology:\n  eu:\n"
	"    eu-a:\n      rack-a1: [node-1]\n      rack-a2: [node-2]\n"
	"    eu-b:\n      rack-b1: [node-3]\n      rack-b2: [node-4]\n"
	"    eu-c:\n      rack-c1: [node-5]\n      rack-c2: [node-6]\n"
	"services:\n  orders:\n    system: kafka\n    min_insync: 2\n    survive: [az]\n    spread: {az: 1}\n"
	"    groups:\n      orders-0: [node-1, node-3, node-5]\n"
	"  etcd:\n    system: etcd\n    survive: [az]\n    replicas: [node-1, node-3, node-5]\n"
	"  pg:\n    system: postgres-patroni\n    rpo: 30s\n    replicas:\n"
	"      - node-2\n      - {at: node-4, role: standby}\n";

/* Spaces to add before the line or, if negative, to remove. 0 removes its first colon. */
static const int mistypings[] = {1, 2, 4, -1, -2, -4, 0};

/* Appends the text with line `wrong` mistyped. Returns false if that isn't possible. */
static bool mistype(struct strbuf *text, uint32_t wrong, int how)
{
	const char *line = lines_as_people_write_them;
	bool done = false;

	sb_clear(text);
	for (uint32_t number = 1; *line; number++) {
		size_t len = strcspn(line, "\n") + 1, indent = strspn(line, " "), colon = strcspn(line, ":");

		if (number != wrong) {
			sb_addn(text, line, len);
		} else if (how > 0) {
			sb_repeat(text, " ", (size_t)how);
			sb_addn(text, line, len);
			done = true;
		} else if (how < 0 && indent >= (size_t)-how) {
			sb_addn(text, line - how, len - (size_t)-how);
			done = true;
		} else if (!how && colon < len) {
			sb_addn(text, line, colon);
			sb_addn(text, line + colon + 1, len - colon - 1);
			done = true;
		}
		line += len;
	}
	return done;
}

/*
 * The result is either another valid topology, or one error near the line that doesn't use
 * libyaml's message.
 */
static void one_wrong_line__gives_one_error_beside_it(void **state)
{
	struct strbuf text = {0};
	size_t wrong = 0;

	(void)state;
	for (uint32_t line = 1; line <= 32; line++)
		for (size_t i = 0; i < sizeof(mistypings) / sizeof(*mistypings); i++) {
			struct diag_list dl = {0};
			struct model *m = NULL;
			struct source source;

			if (!mistype(&text, line, mistypings[i]))
				continue;
			source_from_text(&source, "test", sb_text(&text), text.len);
			if (load_model(&source, &dl, &m) == LOAD_FAILED) {
				const struct diag *d = dl.all.at[0];

				if (dl.all.len != 1 || d->pos.line > line + 1 || d->pos.line + 1 < line ||
				    strstr(d->message, "not valid YAML")) {
					print_error("line %u, %d spaces: %zu errors, first at %u: %s\n", line, mistypings[i],
					            dl.all.len, d->pos.line, d->message);
					wrong++;
				}
			}
			model_free(m);
			source_release(&source);
			diag_release(&dl);
		}
	sb_release(&text);
	assert_int_equal(wrong, 0);
}

/* ---- several errors in one file ---- */

static void several_mistakes__are_all_reported_in_one_run(void **state)
{
	static const char text[] = "faultline: 1\nlevel: [dc, n]\ntopology: {a: [n, n]}\nservices:\n"
	                           "  s: {replicas: [n, m], write: most}\n  t: {replicas: [], needs: [u]}\n"
	  "scenarios: {x: [kill z]}\n";
	static const char *const codes[] = { "FL020", "FL026", "FL030", "FL042", "FL061", "FL072", "FL074" };
	struct diag_list dl = {0};
	struct model *m = NULL;

	(void)state;
	load_as(text, sizeof(text) - 1, &dl, LOAD_FAILED, &m);
	diag_sort(&dl);
	assert_int_equal(dl.all.len, sizeof(codes) / sizeof(*codes));
	for (size_t i = 0; i < dl.all.len; i++)
		assert_string_equal(dl.all.at[i]->code, codes[i]);
	diag_release(&dl);
}

/* Duplicate names must be found even if generated shards are between them. */
static void names_around_a_rule__are_compared(void **state)
{
	static const char text[] = TREE "services:\n  s:\n    groups:\n      b: [n1]\n      generate: {count: 3, replicas: 1}\n"
	                           "      <<: {b: [n2], c: [n1], a: [n1]}\n      c: [n1]\n      b: [n1]\n";
	struct diag_list dl = {0};
	struct model *m = NULL;

	(void)state;
	load_as(text, sizeof(text) - 1, &dl, LOAD_FAILED, &m);
	diag_sort(&dl);
	assert_int_equal(dl.all.len, 2);
	assert_string_equal(dl.all.at[0]->message, "'generate' can't be combined with listed shards");
	assert_string_equal(dl.all.at[1]->message, "duplicate key 'b'");
	assert_int_equal(dl.all.at[1]->pos.line, dl.all.at[1]->also.line + 4);
	diag_release(&dl);
}

static void a_mistake_under_an_anchor__is_reported_once(void **state)
{
	static const char text[] = "faultline: 1\ntopology:\n  r-(1..50): [a, a]\n  x: &x {b: {}, b: {}}\n  y: *x\n"
	  "  z: *x\n";
	struct diag_list dl = {0};
	struct model *m = NULL;

	(void)state;
	load_as(text, sizeof(text) - 1, &dl, LOAD_FAILED, &m);
	assert_int_equal(dl.all.len, 2);
	diag_release(&dl);
}

static void mistakes_beyond_the_cap__are_counted(void **state)
{
	struct strbuf text = {0};
	struct diag_list dl = { .cap = 10 };
	struct model *m = NULL;

	(void)state;
	sb_add(&text, SERVICE "  t:\n    groups:\n");
	for (int i = 0; i < 5000; i++)
		sb_addf(&text, "      g%d: [x%d]\n", i, i);
	load_as(sb_text(&text), text.len, &dl, LOAD_FAILED, &m);
	assert_int_equal(dl.all.len, 10);
	assert_int_equal(dl.errors, 5000);
	assert_int_equal(dl.dropped, 4990);
	sb_release(&text);
	diag_release(&dl);
}

/* ---- files of other programs ---- */

#define PROSE "Members: 3: all up\n"

static void load_wrong_file(const char *name, const char *text, struct diag_list *dl)
{
	struct source source;
	struct model *m = NULL;

	source_from_text(&source, name, text, strlen(text));
	assert_int_equal(load_model(&source, dl, &m), LOAD_FAILED);
	source_release(&source);
}

static bool calls_text_unreadable(const struct diag *d)
{
	return strstr(d->message, "neither YAML nor a known export");
}

static void a_syntax_error__is_reworded_if_nothing_suggests_yaml(void **state)
{
	static const struct {
		const char *name, *text;
		bool is_reworded;
	} files[] = {
		{"status.txt", PROSE, true},
		{"status", PROSE, true},
		{"status.yaml", PROSE, false},
		{"status.yml", PROSE, false},
		{"status.json", PROSE, false},
		{"status.txt", PROSE "faultline: 1\n", false},
		{"status.txt", PROSE "apiVersion: v1\n", false},
		{"status.txt", PROSE "racks: 3\n", false},
		{"status.txt", PROSE "# for faultline\n", false},
	};

	(void)state;
	ARRAY_EACH(file, files, COUNT_OF(files)) {
		CLEANUP(diag_release) struct diag_list dl = {0};

		load_wrong_file(file->name, file->text, &dl);
		assert_string_equal(dl.all.at[0]->code, "FL001");
		assert_int_equal(calls_text_unreadable(dl.all.at[0]), file->is_reworded);
	}
}

static void a_syntax_error_beyond_the_cap__rewords_no_other_message(void **state)
{
	CLEANUP(diag_release) struct diag_list dl = {0};

	(void)state;
	load_wrong_file("kept.yaml", PROSE, &dl);
	load_wrong_file("removed.yaml", PROSE, &dl);
	const struct diag *kept = dl.all.at[0], *removed = dl.all.at[1];

	DIAG_REMOVE(d, &dl, d != kept);
	dl.cap = 1;
	load_wrong_file("status.txt", PROSE, &dl);
	assert_int_equal(dl.dropped, 1);
	assert_false(calls_text_unreadable(kept));
	assert_false(calls_text_unreadable(removed));
}

static void files_without_the_key__are_foreign_and_say_nothing(void **state)
{
	static const char *const texts[] = {
		"", "\n# only a comment\n", "---\n", "a\n", "[a, b]\n", "{}\n", "services:\n  web: {image: nginx}\n",
		"services: {web: {faultline: 1}}\n",
	};

	(void)state;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		struct diag_list dl = {0};
		struct model *m = NULL;
		load_as(texts[i], strlen(texts[i]), &dl, LOAD_FOREIGN, &m);
		assert_int_equal(dl.all.len, 0);
		assert_null(m);
	}
}

static void a_foreign_file_named_by_hand__is_explained(void **state)
{
	static const char has_no_key[] = "the file has no top-level key 'faultline'";
	static const struct { const char *text, *message, *hint; size_t others; } files[] = {
		{"a: 1\n", "this is neither a placement file nor a known export", "faultline: 1", 0},
		{"services: {s: {replicas: [a]}}\n", has_no_key, "faultline: 1", 1},
		{"{\"kind\": \"StatefulSet\", \"apiVersion\": \"apps/v1\"}",
		 "this is a Kubernetes manifest (StatefulSet), not a placement file", "kubectl get nodes,pods", 0},
		{"topology: [a]\nservices: {s: {replicas: [a]}}\n", has_no_key, "faultline: 1", 0},
		/* a placement file without the key, although some keys look like those of other programs */
		{"topology: [a]\nservices:\n  s:\n    image: 1\nkind: a\napiVersion: v1\n", has_no_key,
		 "faultline: 1", 3},
		{"---\nkind: StatefulSet  \napiVersion: apps/v1\n",
		 "this is a Kubernetes manifest (StatefulSet), not a placement file", "kubectl get nodes,pods", 0},
		{"apiVersion: v1\n", "this is a Kubernetes manifest, not a placement file", "kubectl", 0},
		{"services:\n  db:\n    image: postgres\n",
		 "this is a Docker Compose file, not a placement file", "faultline import", 0},
		{"on: push\njobs:\n  a: {}\n", "this is a GitHub workflow, not a placement file", "import", 0},
		{"- hosts: all\n  tasks: []\n", "this is an Ansible playbook, not a placement file", "import", 0},
		{"", "the file is empty", "that command may have failed", 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(files) / sizeof(*files); i++) {
		struct diag_list dl = {0};
		struct source source;

		source_from_text(&source, "a.yaml", files[i].text, strlen(files[i].text));
		load_report_foreign_file(&source, &dl);
		assert_int_equal(dl.errors, 1 + files[i].others);
		assert_string_equal(dl.all.at[0]->code, "FL004");
		assert_string_equal(dl.all.at[0]->message, files[i].message);
		assert_non_null(strstr(dl.all.at[0]->hint, files[i].hint));
		source_release(&source);
		diag_release(&dl);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wrong_files__are_refused_with_code_place_and_message),
		cmocka_unit_test(every_code__is_unique_and_titled),
		cmocka_unit_test(one_wrong_line__gives_one_error_beside_it),
		cmocka_unit_test(several_mistakes__are_all_reported_in_one_run),
		cmocka_unit_test(names_around_a_rule__are_compared),
		cmocka_unit_test(a_mistake_under_an_anchor__is_reported_once),
		cmocka_unit_test(mistakes_beyond_the_cap__are_counted),
		cmocka_unit_test(a_syntax_error__is_reworded_if_nothing_suggests_yaml),
		cmocka_unit_test(a_syntax_error_beyond_the_cap__rewords_no_other_message),
		cmocka_unit_test(files_without_the_key__are_foreign_and_say_nothing),
		cmocka_unit_test(a_foreign_file_named_by_hand__is_explained),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

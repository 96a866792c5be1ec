/*
 * file_rules - the rows of rules[] for errors in files, FL001 to FL099
 *
 * The titles are those in include/yaml/codes.h. rule_list.c includes this file.
 */
	{"FL001", SEVERITY_ERROR, "invalid YAML",
	 "The usual causes are an unclosed bracket or quote, wrong indentation, and tabs used for "
	 "indentation. Parsing stops at the first error, so there may be more.",
	 "topology:\n"
	 "  us-east-1: {us-east-1a: [n1, n2]     # the brace is not closed\n"
	 "services:",
	 "Check the reported position and the line before it; a missing bracket is often detected late."},
	{"FL002", SEVERITY_ERROR, "missing or unknown format version",
	 "The key 'faultline' gives the version of the file format. The only version is 1.",
	 "faultline: one",
	 "Write 'faultline: 1'."},
	{"FL003", SEVERITY_ERROR, "file requires a newer version of faultline",
	 "This faultline doesn't support the file's format version.",
	 "faultline: 2",
	 "Install a newer faultline."},
	{"FL004", SEVERITY_ERROR, "not a faultline file",
	 "The file has no top-level key 'faultline', so it probably belongs to another program. This is "
	 "an error only if you named the file explicitly; files found in a directory or passed by pre-commit are skipped "
	 "with a note.",
	 "apiVersion: v1\n"
	 "kind: Service",
	 "If it is a faultline file, add 'faultline: 1' at the top. Otherwise remove it from the command line."},
	{"FL005", SEVERITY_ERROR, "invalid text encoding",
	 "The file isn't valid UTF-8, or UTF-16 or UTF-32 with a byte order mark.",
	 "title: Zürich       # saved as Latin-1",
	 "Save the file as UTF-8."},
	{"FL006", SEVERITY_ERROR, "character not allowed",
	 "The file contains a control character, or a Unicode line separator that YAML treats as a line break but most "
	 "editors do not.",
	 "title: \"a\\0b\"      # U+0000, written as an escape",
	 "Remove the character."},
	{"FL007", SEVERITY_ERROR, "more than one YAML document",
	 "A '---' line starts a second YAML document. A faultline file must contain exactly one.",
	 "faultline: 1\n"
	 "---\n"
	 "faultline: 1",
	 "Put each document into a file of its own."},
	{"FL008", SEVERITY_ERROR, "name, value or comment too long",
	 "A single value is longer than 1 MiB. The usual cause is an unclosed quote that swallows the rest of the file.",
	 "title: \"Orders platform     # the closing quote is missing\n"
	 "topology: …",
	 "Close the quote, or shorten the text."},
	{"FL009", SEVERITY_ERROR, "nesting too deep",
	 "Mappings and lists are nested more than 110 levels deep, counting expanded aliases. A topology can have at most "
	 "100 levels.",
	 "topology: {a: {b: {c: {d: …}}}}      # and so on",
	 "Reduce the nesting."},
	{"FL010", SEVERITY_ERROR, "file expands to too many values",
	 "The file is too large once its aliases, ranges and generated shards are expanded. See "
	 "docs/reference/file-format.md#size-limits.",
	 "x-a: &a [1, 2, 3, 4]\n"
	 "x-b: &b [*a, *a, *a, *a]\n"
	 "x-c: &c [*b, *b, *b, *b]             # and so on, twelve times",
	 "Use smaller ranges, generate fewer shards, or avoid nested aliases."},
	{"FL011", SEVERITY_ERROR, "too many domains",
	 "The topology has more than 1,000,000 domains after expanding ranges.",
	 "topology: {eu: {az-(1..9): {dc: {rack-(1..999): [n-(1..999)]}}}}",
	 "Use smaller ranges, or omit the lowest level where it holds no replicas."},
	{"FL012", SEVERITY_ERROR, "undefined alias",
	 "'*name' refers to an anchor '&name', which must be defined earlier in the file. Text that starts with '*' is "
	 "read as an alias unless it is quoted.",
	 "services:\n"
	 "  orders: {<<: *defaults, replicas: [n1]}\n"
	 "x-defaults: &defaults {detect: 5s}",
	 "Move the anchor before its first use, or put the text in quotes."},
	{"FL013", SEVERITY_ERROR, "recursive alias",
	 "The alias refers to a value that contains the alias itself.",
	 "topology: &all\n"
	 "  us-east-1: *all",
	 "Write the value out instead of using the alias."},
	{"FL014", SEVERITY_ERROR, "merge key without a mapping",
	 "The value of '<<' must be a mapping or a list of mappings, usually given as aliases.",
	 "services:\n"
	 "  orders: {<<: fast, replicas: [n1]}     # *fast was meant",
	 "Write '<<: *name', where 'name' is the anchor of a mapping."},
	{"FL015", SEVERITY_ERROR, "too much data before it can be resolved",
	 "Anchored values, and sections that come before the sections they refer to, are buffered. At most 30,000,000 "
	 "values can be buffered.",
	 "services: {…}      # millions of shards, before the topology that they refer to\n"
	 "topology: {…}",
	 "Use fewer anchors, and put 'services' last."},
	{"FL016", SEVERITY_ERROR, "unreadable file",
	 "The file does not exist, is not readable or is not a text file. CI reports list this as a finding, and the exit "
	 "status is 3.",
	 "faultline check no-such-file.yaml",
	 "Check the path. If a hook passes the file names, make sure that it leaves out deleted files."},
	{"FL017", SEVERITY_ERROR, "nothing was checked",
	 "The directories that you named have no placement file, and no workload that was checked. A search skips hidden and "
	 "excluded files, exports, and Kubernetes manifests unless they are turned on. A hook doesn't report that. "
	 "It also fails a file with a topology and no service or custom rule, unless another file includes it.",
	 "faultline check deploy/      # which only has manifests",
	 "Add --kubernetes for manifests, and name other files. If there may be nothing to check, add --if-ours. "
	 "Add services to a topology, include it, or list it under 'exclude' in .faultline.yaml."},
	{"FL020", SEVERITY_ERROR, "unknown key",
	 "The key is usually a typo, or belongs one level higher or lower. 'check' skips the service "
	 "and those that refer to it. See docs/reference/file-format.md#text-names-and-references.",
	 "services:\n"
	 "  orders: {survives: [az], replicas: [n1]}   # the key is 'survive'",
	 "Fix the key; the finding suggests the closest match. If a key of the file or of a service "
	 "changes nothing in a failure, put 'x-' before it. Such keys are ignored, except for a "
	 "product's real settings, such as RabbitMQ's 'x-queue-type'."},
	{"FL021", SEVERITY_ERROR, "duplicate key",
	 "The same key appears twice in one mapping. The finding shows both positions.",
	 "services:\n"
	 "  orders:\n"
	 "    rto: 30s\n"
	 "    rto: 60s",
	 "Remove one of the two."},
	{"FL022", SEVERITY_ERROR, "wrong type",
	 "The value has the wrong type (list, mapping or text), or it is missing.",
	 "services:\n"
	 "  orders: {replicas: n1}      # a list is needed: [n1]",
	 "Use the type named in the finding."},
	{"FL023", SEVERITY_ERROR, "missing required key",
	 "A required key is missing, such as 'at' in a replica that is written as a mapping, or "
	 "'between' in a link.",
	 "replicas: [n1, {role: learner}]      # on which domain?",
	 "Add the key."},
	{"FL024", SEVERITY_ERROR, "key is not text",
	 "A list or mapping is used as a key, often because of '{name}' or '[name]' before a colon.",
	 "services:\n"
	 "  [orders, carts]: {replicas: [n1]}",
	 "Write one name for each key."},
	{"FL025", SEVERITY_ERROR, "invalid name",
	 "A name can't be empty and can't contain '/', which separates the parts of a path. Control characters, "
	 "bidirectional overrides and zero-width characters are not allowed either, because they make names look alike.",
	 "topology: {us/east: [n1]}",
	 "Remove the character from the name."},
	{"FL026", SEVERITY_ERROR, "duplicate name",
	 "Two domains with the same parent, two services, two shards of a service or two members of a shared domain have "
	 "the same name after expanding ranges. The finding shows both positions.",
	 "topology:\n"
	 "  us-east-1a: [rack-(1..4), rack-3]",
	 "Rename or remove one of the two."},
	{"FL027", SEVERITY_ERROR, "invalid range",
	 "A range is two whole numbers in parentheses, with the smaller one first. See "
	 "docs/reference/file-format.md#text-names-and-references.",
	 "topology: {us-east-1a: [n-(4..1)]}",
	 "Use a form like 'n-(1..4)' or 'n-(01..40)'."},
	{"FL028", SEVERITY_ERROR, "conflicting keys",
	 "The two keys can't be used together. For example, a service has either 'shards' or, for a "
	 "single shard, 'replicas'.",
	 "services:\n"
	 "  orders: {replicas: [n1], shards: {orders-0: [n2]}}",
	 "Keep one of the two keys."},
	{"FL030", SEVERITY_ERROR, "unknown domain",
	 "No domain in the topology has this name or path. A path can be partial, as in "
	 "'dc-b/rack-1', or full, with a leading slash.",
	 "topology: {us-east-1a: [rack-1]}\n"
	 "services:\n"
	 "  orders: {replicas: [rack-2]}",
	 "Fix the name, or add the domain to the topology."},
	{"FL031", SEVERITY_ERROR, "ambiguous domain",
	 "The reference matches more than one domain. The finding lists the matches.",
	 "topology: {a: [rack-1], b: [rack-1]}\n"
	 "services:\n"
	 "  orders: {replicas: [rack-1]}",
	 "Use a longer path, such as 'a/rack-1'. If both are the same machine, because the topology also has power feeds or "
	 "networks, list these under 'shared'."},
	{"FL032", SEVERITY_ERROR, "shared domain or root not allowed here",
	 "Replicas, members of shared domains and link endpoints can't be shared domains or the root. "
	 "A shared domain's attributes go in its own mapping. See "
	 "docs/reference/file-format.md#shared-domains.",
	 "shared: {feed-7: {members: [n1]}}\n"
	 "services:\n"
	 "  orders: {replicas: [feed-7]}",
	 "Use a domain from 'topology'."},
	{"FL033", SEVERITY_ERROR, "invalid levels",
	 "'levels' lists the levels of the topology from the widest to the narrowest: 1 to 100 different names without "
	 "spaces. The names 'shared' and 'root' are reserved.",
	 "levels: [region, shared]",
	 "Rename the levels."},
	{"FL034", SEVERITY_ERROR, "unknown level",
	 "The level is neither one of the file's levels nor 'shared'. See "
	 "docs/reference/file-format.md#topology-and-levels.",
	 "survive: [zone]      # the level is called az",
	 "Use one of the file's levels, or set your own names in 'levels'."},
	{"FL035", SEVERITY_ERROR, "topology deeper than 'levels'",
	 "This domain is nested below the last level. See "
	 "docs/reference/file-format.md#topology-and-levels.",
	 "levels: [az, node]\n"
	 "topology: {eu: {eu-a: [n1]}}      # three deep",
	 "List all levels in 'levels', or reduce the nesting."},
	{"FL036", SEVERITY_ERROR, "shared domain without members",
	 "A shared domain needs at least one member. See "
	 "docs/reference/file-format.md#shared-domains.",
	 "shared: {feed-7: {kind: power}}",
	 "Add 'members: […]', or remove the shared domain."},
	{"FL037", SEVERITY_ERROR, "shared domain name already used in the topology",
	 "Shared domains and domains in 'topology' are referred to in the same way, so they can't have the same name.",
	 "topology: {feed-7: [n1]}\n"
	 "shared: {feed-7: {members: [n1]}}",
	 "Rename the shared domain."},
	{"FL038", SEVERITY_ERROR, "link endpoints must be separate domains",
	 "A link is between exactly two domains, and neither may be inside the other. See "
	 "docs/reference/file-format.md#links.",
	 "topology: {us-east-1: {us-east-1a: [n1]}}\n"
	 "links: [{between: [us-east-1, us-east-1a], rtt: 5ms}]      # one is inside the other",
	 "Use two separate domains. To set the round-trip time inside a domain, use 'rtt' under 'domains'."},
	{"FL040", SEVERITY_ERROR, "invalid duration",
	 "A duration is a number and a unit, without a space. See "
	 "docs/reference/file-format.md#text-names-and-references.",
	 "rto: 30 seconds",
	 "Use a form like '30s', '1.5h' or '6mo'."},
	{"FL041", SEVERITY_ERROR, "number out of range",
	 "The value is not a number, or is outside the allowed range given in the finding.",
	 "anti_affinity: {az: 0}",
	 "Use a number in the allowed range."},
	{"FL042", SEVERITY_ERROR, "invalid quorum expression",
	 "The value of 'write', 'read' or 'ack' isn't a quorum expression. See "
	 "docs/reference/custom-systems.md#quorum-expressions.",
	 "write: majority of az      # majority in each az",
	 "Use a form like '2', 'majority' or 'majority and 1 in each az'."},
	{"FL043", SEVERITY_ERROR, "invalid value",
	 "This field accepts only the values listed in the finding.",
	 "leader: many      # one or none",
	 "Use one of the listed values."},
	{"FL050", SEVERITY_ERROR, "unknown system",
	 "The value of 'system' or 'like' is neither a built-in system nor one defined under "
	 "'systems', or it names a product that can be set up in several ways. 'check' skips the "
	 "service and those that refer to it. See docs/systems.md#any-other-product.",
	 "services:\n"
	 "  orders: {system: kafak, replicas: [n1]}",
	 "Fix the name, or add 'like' with the pattern that the product follows, such as 'like: raft'. "
	 "The finding lists the patterns. If none fits, define the system under 'systems'."},
	{"FL052", SEVERITY_ERROR, "circular 'like'",
	 "A system is based on itself, through a chain of 'like'.",
	 "systems:\n"
	 "  a: {like: b}\n"
	 "  b: {like: a}",
	 "Remove 'like' from one system in the chain."},
	{"FL053", SEVERITY_ERROR, "invalid parameter declaration",
	 "The name of a parameter consists of letters, digits, '_' and '-', and every parameter needs "
	 "a default. It can't have the name of a system or service field, because services set both "
	 "in the same way. See docs/reference/custom-systems.md#parameters.",
	 "systems:\n"
	 "  my-kv: {params: {write: 2}}",
	 "Rename the parameter, or give it a default."},
	{"FL054", SEVERITY_ERROR, "unknown parameter",
	 "'$name' refers to a parameter that the system doesn't have. See "
	 "docs/reference/custom-systems.md#parameters.",
	 "systems:\n"
	 "  my-kv: {params: {copies: 2}, write: $copy}",
	 "Fix the name, or add it to the system's 'params'."},
	{"FL055", SEVERITY_ERROR, "invalid parameter value",
	 "This parameter accepts only the values listed in the finding.",
	 "systems:\n"
	 "  my-kv: {params: {level: {default: one, choices: {one: 1, most: majority}}}, write: $level}\n"
	 "services:\n"
	 "  orders: {system: my-kv, level: all, replicas: [n1]}",
	 "Use one of the listed values."},
	{"FL056", SEVERITY_ERROR, "circular parameters",
	 "A parameter's value may refer to other parameters, but here it refers back to itself or becomes too long.",
	 "systems:\n"
	 "  my-kv: {params: {a: $b, b: $a}, write: $a}",
	 "Give one of the parameters a plain value."},
	{"FL057", SEVERITY_ERROR, "'ack: leader' without a leader",
	 "With 'ack: leader', only the leader acknowledges writes, but this system has 'leader: "
	 "none'.",
	 "leader: none\n"
	 "ack: leader",
	 "Set 'leader: one', or set 'ack' to a number of replicas."},
	{"FL060", SEVERITY_ERROR, "service without shards",
	 "A service needs at least one shard.",
	 "services:\n"
	 "  orders: {system: raft}",
	 "Add 'shards', or 'replicas' for a single shard."},
	{"FL061", SEVERITY_ERROR, "shard without replicas",
	 "The shard has an empty list of replicas.",
	 "shards: {orders-0: []}",
	 "List its replicas, or remove the shard."},
	{"FL062", SEVERITY_ERROR, "shard without a voter",
	 "Every shard needs at least one 'voter' (the default role). In leaderless systems ('leader: none') a 'follower' "
	 "is enough.",
	 "shards:\n"
	 "  orders-0: [{at: n1, role: learner}, {at: n2, role: witness}]\n"
	 "  orders-1: [{at: n1, role: follower}, {at: n2, role: follower}]",
	 "Set the role of one replica to 'voter'."},
	{"FL063", SEVERITY_ERROR, "too many replicas in a shard",
	 "A shard can have at most 50,000 replicas after expanding ranges. The usual cause is listing all machines of a "
	 "cluster although each machine holds only some of the shards.",
	 "topology: {us-east-1: [n-(1..60000)]}\n"
	 "services:\n"
	 "  orders: {replicas: [n-(1..60000)]}",
	 "For each shard, list only the replicas that hold its data."},
	{"FL064", SEVERITY_ERROR, "unknown role",
	 "The role is neither one of faultline's nor one of the system's own, which 'faultline "
	 "systems NAME' shows. See docs/reference/file-format.md#replicas.",
	 "replicas: [n1, {at: n2, role: asynchronous}]",
	 "Use a known role, such as voter, standby or backup, or leave it out."},
	{"FL065", SEVERITY_ERROR, "voting replica above the level used by a quorum",
	 "The service's 'write', 'read' or 'ack' counts votes in the domains of a level. This voting replica is placed on "
	 "a wider domain, so its vote can't be assigned to any of them.",
	 "topology: {us: {us-a: {dc: [rack-1, rack-2]}, us-b: {}}}\n"
	 "services:\n"
	 "  orders: {write: majority in each rack, replicas: [rack-1, rack-2, us-b]}      # us-b is an az",
	 "Place the replica on a domain at that level or inside one, or count votes at a wider level."},
	{"FL066", SEVERITY_ERROR, "not enough domains for generated shards",
	 "'generate' places each replica of a shard on a different domain and follows 'spread'. There "
	 "are too few domains for all replicas of a shard, or for the number of neighbors that "
	 "'scatter' requires. Only domains inside 'in' and at 'level' are used (default: domains "
	 "without children), except for those above a level used in 'spread'. See "
	 "docs/reference/file-format.md#generated-shards.",
	 "topology: {us: {us-a: [dc-(1..9)], us-b: [dc-(1..9)]}}\n"
	 "services:\n"
	 "  kv: {shards: {generate: {count: 100, replicas: 3, spread: [az]}}}      # three replicas, two AZs",
	 "Use fewer replicas, relax 'spread', or add domains."},
	{"FL067", SEVERITY_ERROR, "generated placement is too expensive to compute",
	 "The method 'copyset' uses ceil(scatter / (replicas - 1)) permutations of all usable domains, and permutations "
	 "times domains can be at most 10,000,000. The method 'round-robin' gives up if 'spread' rules out nearly every "
	 "next domain, because most domains are inside the same one at that level.",
	 "topology: {us: [n-(1..5000)]}\n"
	 "services:\n"
	 "  kv: {shards: {generate: {count: 100, replicas: 3, method: copyset, scatter: 4900}}}",
	 "Lower 'scatter', or use 'method: random'."},
	{"FL068", SEVERITY_ERROR, "replica above the level used by a dependency",
	 "A dependency with 'in' is checked for each replica, inside the replica's own domain at that level. This replica "
	 "is placed on a wider domain, so it has no such domain.",
	 "topology: {us: {us-a: [dc-1], us-b: [dc-2]}}\n"
	 "services:\n"
	 "  dns: {replicas: [us], needs: {db: {mode: down, in: az}}}      # us is a region\n"
	 "  db: {replicas: [us-a, us-b]}",
	 "Place the replica on a domain at that level or inside one, or use a wider level in 'in'."},
	{"FL070", SEVERITY_ERROR, "invalid anti-affinity rule",
	 "The value of 'anti_affinity', 'spread' or 'apart_from' isn't a rule. See "
	 "docs/reference/file-format.md#anti-affinity.",
	 "anti_affinity: {az: one}",
	 "For each level, write the most replicas allowed in one domain, 'even' or 'at least N'. In "
	 "'apart_from', map services to levels: '{orders: rack}'."},
	{"FL071", SEVERITY_ERROR, "invalid 'survive'",
	 "An entry of 'survive' doesn't describe a failure. See "
	 "docs/reference/requirements.md#failures-in-survive.",
	 "survive: [az and node]      # az + node",
	 "Use a form like 'az', '2 rack', 'az + node' (at once) or 'node then az' (one after the "
	 "other)."},
	{"FL072", SEVERITY_ERROR, "unknown dependency",
	 "'needs' names a service that isn't in this placement.",
	 "services:\n"
	 "  orders: {needs: [controller], replicas: [n1]}\n"
	 "  controllers: {replicas: [n2]}",
	 "Fix the name, or add the service."},
	{"FL073", SEVERITY_ERROR, "circular dependency",
	 "These services depend on each other, so none of them could start after a full outage.",
	 "services:\n"
	 "  a: {needs: [b], replicas: [n1]}\n"
	 "  b: {needs: [a], replicas: [n2]}",
	 "Remove one of the dependencies. If it is needed only at startup, give it the mode 'start'. "
	 "The cycle is then allowed, and the services stay down after a full outage."},
	{"FL074", SEVERITY_ERROR, "invalid scenario",
	 "A step of the scenario has no action, or an unknown action or domain. See "
	 "docs/reference/file-format.md#scenarios.",
	 "scenarios:\n"
	 "  outage: [crash us-east-1a]      # kill us-east-1a",
	 "Fix the step; 'faultline whatif --help' lists the actions."},
	{"FL075", SEVERITY_ERROR, "invalid custom rule",
	 "The rule's query has a syntax error, uses an unknown table or column, or is not a SELECT. "
	 "Or its message refers to a column that the query doesn't return. See "
	 "docs/sql.md#custom-rules.",
	 "rules:\n"
	 "  no-leader-in-b: {sql: \"SELECT name FROM groups\"}     # the table is 'shards'",
	 "Test the query with 'faultline sql FILE \"SELECT …\"'. 'faultline sql FILE --tables' lists the tables and "
	 "columns."},
	{"FL076", SEVERITY_ERROR, "invalid lesson step",
	 "A step of the lesson has no action, or an unknown action or domain. See "
	 "docs/reference/lessons.md#lessons.",
	 "lesson:\n"
	 "  - {ask: crash us-east-1a}      # kill us-east-1a",
	 "Fix the step; 'faultline whatif --help' lists the actions."},
	{"FL080", SEVERITY_ERROR, "file can't be included",
	 "An included file must be a regular file with 'faultline: 1'. It must be inside the "
	 "repository, even after following symbolic links. See "
	 "docs/reference/file-format.md#several-files.",
	 "include: ../../elsewhere/topology.yaml",
	 "Move the file into the repository, and use a path relative to the including file. If a hook "
	 "finds it untracked, run 'git add'."},
	{"FL081", SEVERITY_ERROR, "circular include",
	 "A file includes itself, directly or through other files. Including the same file from several files is fine; it "
	 "is read once.",
	 "include: this-file.yaml",
	 "Move the shared parts into a separate file, and include it in both."},
	{"FL082", SEVERITY_ERROR, "conflicting settings in included files",
	 "A global key, such as 'levels', is set to different values in several files.",
	 "include: topology.yaml       # levels: [region, node]\n"
	 "levels: [region, az, node]",
	 "Set it in only one file, preferably the one with the topology."},
	{"FL090", SEVERITY_ERROR, "unrecognized export format",
	 "Exports are recognized by their content, not by file name. This text matches no supported "
	 "format, or more than one. See docs/reference/sources.md#what-is-imported.",
	 "topology:\n"
	 "  from: {file: notes.txt}",
	 "Export it with the commands from 'faultline import --how KIND'. If several formats match, "
	 "select one with 'kind: kafka:describe' or '--from'."},
	{"FL091", SEVERITY_ERROR, "malformed export",
	 "The text looks like a supported export, but it can't be parsed here: for example, a column is missing, a number "
	 "is invalid or the JSON is malformed.",
	 "Topic: orders\tPartition: 0\tLeader: 1\tReplicas: one,2\tIsr: 1",
	 "Export it again and don't edit it; editors and ticket systems change whitespace and quotes."},
	{"FL092", SEVERITY_ERROR, "incomplete export",
	 "The export is incomplete, for example because a disk was full or a command was interrupted. Nothing is imported, "
	 "because a partial placement would give wrong results. Exports that are checked directly must also list shards, "
	 "not only machines.",
	 "{\"members\": [{\"ID\": 17, \"name\": \"etcd-0\",",
	 "Export it again, or add the missing export."},
	{"FL093", SEVERITY_ERROR, "replicas without a location",
	 "Other machines have a location, but no export gives one for this machine, so results for "
	 "zones and racks would be wrong. If no machine has a location, this is a note. See "
	 "docs/import.md#set-machine-locations.",
	 "orders 0 p STARTED 10 5kb 10.244.1.7 es-data-7     # no list has es-data-7",
	 "Add the export that lists the machine, or add a row for it to the '--topology' table."},
	{"FL094", SEVERITY_ERROR, "machine not in the topology",
	 "A machine in an export that is used with 'from' matches no domain in the topology, or "
	 "several. Exports often leave out machines that are down. See "
	 "docs/reference/file-format.md#exports-in-a-file.",
	 "topology: {r: {a: [b1]}}\n"
	 "services:\n"
	 "  orders: {system: kafka, shards: {from: {file: topics.txt}}}     # on broker-1",
	 "Add it to the topology, or list the same export in the topology's 'file'. If the topology uses another name, set "
	 "'names', for example 'names: \"b{}\"'."},
	{"FL095", SEVERITY_ERROR, "exports disagree about a shard",
	 "Two exports or rows disagree about the members of a shard, so one of them is outdated.",
	 "shards: {from: {file: [monday.txt, tuesday.txt]}}",
	 "Remove the older export or rows."},
	{"FL096", SEVERITY_WARNING, "parameter differs from the cluster",
	 "The file and the export have different values for this parameter. The file's value is used, so the results may "
	 "not match the real cluster. 'faultline explain FILE --commands' prints the commands for settings that no other "
	 "export shows. 'system' is compared only with variants of the same product, such as synchronous and asynchronous "
	 "Patroni. Any other system in the file is taken as your choice.",
	 "orders: {system: kafka, min_insync: 2, shards: {from: {file: topics.txt}}}    # min.insync.replicas=1",
	 "Update the file to match the cluster, or change the cluster."},
	{"FL097", SEVERITY_NOTE, "export entries skipped",
	 "Entries without a machine, such as unassigned shards, are skipped and counted. A missing replica is not treated "
	 "as a failed one; the rest of its shard is still checked. A file that selects services of an export by name can "
	 "lack others.",
	 "orders 1 r UNASSIGNED",
	 "Check the reported entry. If it is expected, no action is needed."},
	{"FL098", SEVERITY_NOTE, "missing information was guessed",
	 "Exports don't contain everything faultline needs, for example the location of a machine that was down. The "
	 "finding shows the assumed value.",
	 "Topic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,12\tIsr: 1     # no list has broker 12",
	 "Add an export that contains it, or set it in the file."},
	{"FL099", SEVERITY_NOTE, "partial export",
	 "The export was filtered, is one page of several, contains an error message, lacks fields "
	 "or machine states, or has settings for differently named services. Anything missing from "
	 "it is not checked, and 'faultline can' says yes only if the answer doesn't depend on it. "
	 "It is a warning if what is missing could change a verdict: if a requirement depends on the "
	 "missing shards, or if the present state of a cluster is checked.",
	 "kafka-topics.sh --describe --under-replicated-partitions",
	 "Export it without the filter, or include all pages."},

# shellcheck shell=bash
# What the `shell` steps of tests can use. A script ends at the first command that fails.
set -eE
exec 9>&2 # for failures, wherever a test redirects its messages
trap 'echo "failed in line $LINENO${FUNCNAME:+ of $FUNCNAME}: $BASH_COMMAND" >&9' ERR

export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b
export GIT_AUTHOR_DATE='2026-01-01T00:00:00Z' GIT_COMMITTER_DATE='2026-01-01T00:00:00Z'
export GIT_CONFIG_COUNT=2 GIT_CONFIG_KEY_0=protocol.file.allow GIT_CONFIG_VALUE_0=always
export GIT_CONFIG_KEY_1=maintenance.auto GIT_CONFIG_VALUE_1=false

baselines=${0%/*}/../compat/baselines
folder=$PWD     # where the test began
out=$folder/out # what the last `status` or `run` printed

faultline() { "$FAULTLINE" "$@"; }

# ---- assertions ----

fail() { # MESSAGE
	echo "failed in line ${BASH_LINENO[${#BASH_LINENO[@]} - 1]}: $1" >&9
	[ ! -e "$out" ] || cat "$out" >&9
	exit 1
}

exits() { # STATUS COMMAND...
	local got=0
	"${@:2}" || got=$?
	[ $got = "$1" ] || fail "${*:2}: exit status $got, not $1"
}

not() { exits 1 "$@"; } # a missing file or a crash doesn't count
status() { exits "$@" >"$out" 2>&1; } # STATUS COMMAND...
run() { status "$1" faultline "${@:2}"; } # STATUS ARGUMENT...
says() { grep -q -- "$1" "$out" || fail "nothing matches '$1'"; }
lacks() { not grep -- "$1" "$out"; }

compared() { # STATUS ARGUMENT...: both ways to compare with $revision agree
	run "$1" diff --git "${revision:-HEAD}" "${@:2}"
	run "$1" check --new-only "${revision:-HEAD}" "${@:2}"
}
worse() { compared 1 "$@"; }
same() { compared 0 "$@"; }

hooks() { # STATUS FILE...: both hooks agree
	PRE_COMMIT=1 run "$1" check -- "${@:2}"
	PRE_COMMIT=1 run "$1" diff --git HEAD -- "${@:2}"
}

# ---- inputs ----

topology() { printf 'faultline: 1\nlevels: [az, node]\ntopology: {a: %s}\n' "$1"; }

placement() { # REPLICAS
	topology '[n1, n4], b: [n2], c: [n3]'
	printf '# %s\n' one two three four
	printf 'services: {s: {survive: [az], replicas: [%s]}}\n' "$1"
}
good() { placement 'n1, n2, n3' >"$1"; }
bad() { placement 'n1, n4, n3' >"$1"; }

workload() { # KIND NAME REPLICAS IMAGE
	printf 'apiVersion: apps/v1\nkind: %s\nmetadata:\n  name: %s\nspec:\n  replicas: %s\n' "$1" "$2" "$3"
	printf '  selector: {matchLabels: {app: %s}}\n  template:\n    metadata: {labels: {app: %s}}\n' "$2" "$2"
	printf '    spec:\n      containers: [{image: %s}]\n' "$4"
}

spread() { # NAME: a rule to append to a workload
	printf '      topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, '
	printf 'whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: %s}}}]\n' "$1"
}

one_per_node() { # NAME: another such rule
	printf '      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: '
	printf '[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: %s}}}]}}\n' "$1"
}

budget() { # NAME MAX-UNAVAILABLE
	printf -- '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: %s}\n' "$1"
	printf 'spec: {maxUnavailable: %s, selector: {matchLabels: {app: %s}}}\n' "$2" "$1"
}

# ---- repositories ----

commit() {
	git add -A
	git commit -q --allow-empty -m change
}

# in/file.yaml includes in/base.yaml.
repository_with_include() {
	git init -q .
	mkdir in
	topology '[n1], b: [n2], c: [n3]' >in/base.yaml
	printf 'faultline: 1\ninclude: base.yaml\nservices: {s: {replicas: [n1, n2, n3]}}\n' >in/file.yaml
	commit
}

# Enters the directory repo, where p.yaml and in/p.yaml are good.
repository() {
	git init -q repo
	cd repo
	mkdir in
	good p.yaml
	good in/p.yaml
	commit
}

# In addition, app/shop.yaml includes parts/zones.yaml through parts/all.yaml, and app/queue.yaml
# reads app/shards.csv. weak.yaml fails, but uses none of them.
repository_with_parts() {
	repository
	mkdir parts app
	bad weak.yaml
	topology '[n1], b: [n2], c: [n3]' >parts/zones.yaml
	printf 'faultline: 1\ninclude: zones.yaml\n' >parts/all.yaml
	printf 'faultline: 1\ninclude: ../parts/all.yaml\n' >app/shop.yaml
	echo 'services: {s: {survive: [az], replicas: [n1, n2, n3]}}' >>app/shop.yaml
	topology '[n1, n4], b: [n2], c: [n3]' >app/queue.yaml
	echo 'services: {q: {system: raft, survive: [az], shards: {from: {file: shards.csv}}}}' >>app/queue.yaml
	printf 'group,replicas\nq,n1|n2|n3\n' >app/shards.csv
	commit
}

# An empty repository. .git/bin has git, and a kustomize that prints the file 'built' of an overlay.
repository_with_kustomize() {
	git init -q .
	mkdir .git/bin
	ln -s "$(command -v git)" "$(command -v cat)" .git/bin
	cat >.git/bin/kustomize <<-'END'
		#!/bin/sh
		cat "$2/built" 2>/dev/null && exit
		echo "Error: no match in $2" >&2
		exit 1
	END
	chmod +x .git/bin/kustomize
}

# Has db.yaml and locks.yaml, and a baseline of version $1 that accepts their findings.
repository_with_baseline() {
	git init -q .
	cp "$baselines/db.yaml" "$baselines/locks.yaml" .
	cp "$baselines/version-$1.yaml" known.yaml
	echo 'baseline: known.yaml' >.faultline.yaml
	commit
}

# Applies the sed script $2 to the file $1.
change() {
	sed "$2" "$1" >"$1.new"
	mv "$1.new" "$1"
}

# Has a topology, and the files of two teams in prod/ and staging/. web in shop.yaml needs db in
# data.yaml. $1 says how they are joined: "root" by all.yaml, "both" by all.yaml although they
# include the topology themselves, and "chain" by shop.yaml and blog.yaml, which include data.yaml.
repository_of_teams() {
	git init -q -b main "$folder/$1"
	cd "$folder/$1"
	topology '[a1, a2], b: [b1, b2], c: [c1, c2]' >topology.yaml
	local environment data=../topology.yaml shop=../topology.yaml
	[ "$1" != root ] || data='' shop=''
	[ "$1" != chain ] || shop=data.yaml
	for environment in prod staging; do
		mkdir $environment
		team_file "$data" 'db: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' \
			'files: {system: single, replicas: [a2, {at: b2, role: backup}], every: 1h}' >$environment/data.yaml
		team_file "$shop" 'web: {system: stateless, replicas: [a2, b2], needs: [db], survive: [az]}' >$environment/shop.yaml
		if [ "$1" = chain ]; then
			team_file data.yaml 'blog: {system: stateless, replicas: [c2]}' >$environment/blog.yaml
		else
			team_file '../topology.yaml, data.yaml, shop.yaml' >$environment/all.yaml
		fi
	done
	commit
}

team_file() { # INCLUDES SERVICE...
	echo 'faultline: 1'
	[ -z "$1" ] || echo "include: [$1]"
	[ $# = 1 ] || { echo services: && printf '  %s\n' "${@:2}"; }
}

hook() { # STATUS ARGUMENT...: stages everything, and runs a command as pre-commit would
	git add -A
	# shellcheck disable=SC2046 # these names have no spaces
	PRE_COMMIT=1 run "$@" -- $(git diff --cached --name-only --diff-filter=d)
}

says_once() { [ "$(grep -c -- "$1" "$out")" = 1 ] || fail "not one line matches '$1'"; }

# Makes git run both hooks for commits and merges, as pre-commit does with the README's configuration.
install_hooks() {
	echo 'repos: [{hooks: [{id: faultline}, {id: faultline-no-worse}]}]' \
		>.pre-commit-config.yaml
	commit
	mkdir -p .git/hooks
	tee .git/hooks/pre-commit >.git/hooks/pre-merge-commit <<-'END'
		#!/bin/sh
		export PRE_COMMIT=1
		files=$(git diff --cached --name-only --diff-filter=d -- '*.yaml') status=0
		"$FAULTLINE" check -- $files || status=1
		"$FAULTLINE" diff --git HEAD -- $files || status=1
		exit $status
	END
	chmod +x .git/hooks/pre-*commit
}

commits() { git add -A && status "$1" git commit -qm change; } # STATUS
merges() { status "$1" git merge -q --no-ff --no-edit "${@:2}"; } # STATUS ARGUMENT...

branch_with() { # BRANCH FILE SCRIPT: commits an edit past the hooks, on a branch from main
	git checkout -qB "$1" main
	change "$2" "$3"
	git commit -qnam "$1"
}

publish() { # REMOTE BRANCH: makes that the remote's default branch
	git config "remote.$1.url" .
	git update-ref "refs/remotes/$1/main" "$2"
}

design() { # SERVICE...: on three zones of three nodes
	topology '[a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]'
	echo services:
	printf '  %s\n' "$@"
}

edited() { # STATUS SCRIPT: compares old.yaml with what sed makes of it
	sed "$2" old.yaml >new.yaml
	run "$1" diff old.yaml new.yaml
}

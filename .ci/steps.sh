# shellcheck shell=bash
# Runs the parts of .ci/run, and reports their times. A part is a function part_NAME that calls `step`.
# If it has a function prepare_NAME, that compiles for it while earlier parts leave a core idle.

logs=$(mktemp -d)
preparing='' # the process group that compiles for later parts
failed_parts=()
skipped_steps=''
trap 'stop_preparing; rm -rf "$logs"' EXIT

# Runs a command, and skips the rest of the part if it fails. Exit status 77 means that this machine can't run it.
step() { # NAME COMMAND...
	local status result TIMEFORMAT='%R %U %S'
	if has_failed "$part"; then return; fi
	printf '\n==== %s: %s\n' "$part" "$1"
	set +e # before ||, the shell would ignore the set -e below
	(time { (set -e; "${@:2}") 2>&1; }) 2>"$logs/time"
	status=$?
	set -e
	case $status in
	0) result='' ;;
	77) result=' (skipped)' skipped_steps+="${skipped_steps:+; }$part: $1" ;;
	*) result=" FAILED with exit status $status" ;;
	esac
	printf '%s\t%s\t%s\n' "$part" "$1$result" "$(tail -n 1 "$logs/time" | tr ' ' '\t')" >>"$logs/steps"
	if [ "$status" != 0 ] && [ "$status" != 77 ]; then failed_parts+=("$part"); fi
}

has_failed() { # PART
	[[ " ${failed_parts[*]} " = *" $1 "* ]]
}

skip() { # REASON
	echo "skipped: $1"
	exit 77
}

# Runs tests, and saves their output for the summary.
summarized() { # COMMAND...
	"$@" 2>&1 | tee "$logs/$part.tests"
}

# The parts run make again, so they report any error.
start_preparing() { # PART...
	local later
	set -m # for a process group
	(
		renice -n 39 -p "$BASHPID"
		for later; do
			if declare -F "prepare_$later"; then MAKEFLAGS='' "prepare_$later"; fi
		done
	) >/dev/null 2>&1 &
	preparing=$!
	set +m
}

stop_preparing() {
	[ -n "$preparing" ] || return 0
	kill -- "-$preparing" 2>/dev/null || true
	wait "$preparing" 2>/dev/null || true
	preparing=''
}

print_times() {
	printf '\n==== seconds on the clock, and of the processors\n'
	awk -F '\t' '
		function row(clock, processors, name) { return sprintf("%6.0f %6.0f  %s\n", clock, processors, name) }
		!($1 in steps) { parts[++n] = $1 }
		{
			clock[$1] += $3
			processors[$1] += $4 + $5
			steps[$1] = steps[$1] row($3, $4 + $5, "    " $2)
		}
		END {
			for (i = 1; i <= n; i++)
				printf "%s%s", row(clock[parts[i]], processors[parts[i]], parts[i]), steps[parts[i]]
		}' "$logs/steps"
}

print_test_results() {
	local log
	for log in "$logs"/*.tests; do
		[ -e "$log" ] || continue
		printf '\n==== results of %s\n' "$(basename "$log" .tests)"
		grep -E '^((unit|term)/|\[(==========|  PASSED  |  FAILED  )\]|[a-z]+: .* passed|(skipped|ran|FAILED): |[0-9]+ passed, )' "$log" || true
	done
}

# Runs the part `setup`, and then these. After a failed part, AFTER-FAILURE is `stop` or `continue`.
run_parts() { # COMMAND-TO-REPEAT AFTER-FAILURE PART...
	local command_to_repeat=$1 after_failure=$2 part=setup
	shift 2
	part_setup
	for part; do
		shift
		if has_failed setup; then break; fi
		[ "$part" != setup ] || continue
		if declare -F "prepare_$part" >/dev/null; then stop_preparing; fi
		[ -n "$preparing" ] || start_preparing "$@"
		"part_$part"
		if has_failed "$part" && [ "$after_failure" = stop ]; then break; fi
	done
	print_test_results
	print_times
	if [ "${#failed_parts[@]}" != 0 ]; then
		echo "==== FAILED ($SECONDS s). To repeat the failed parts, run: $command_to_repeat ${failed_parts[*]}"
		exit 1
	fi
	if [ -n "$skipped_steps" ]; then
		echo "==== no step failed ($SECONDS s), but these were skipped: $skipped_steps"
	else
		echo "==== all steps passed ($SECONDS s)"
	fi
}

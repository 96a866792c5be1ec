#!/bin/sh
# Writes a file that includes the sources of one directory, so that their headers are compiled once.
#
#	join.sh OUTPUT SOURCE...
#
# The macros of a source end with it. The compiler reports other private names that clash, except
# for variables without a value, which it would merge. OUTPUT is only replaced if it changes.
set -eu
output=$1
shift
mkdir -p "${output%/*}"

awk '
	FNR == 1 { print "#include \"" substr(FILENAME, length("src/") + 1) "\"" }
	/^#define / { sub(/\(.*/, "", $2); print "#undef " $2 }
	/^static [^({]*[;=]/ {
		sub(/ *[;=[].*/, "")
		sub(/.*[ *]/, "")
		if ($0 in home && home[$0] != FILENAME)
			print "#error " home[$0] " and " FILENAME " both have a variable " $0
		home[$0] = FILENAME
	}' "$@" >"$output.$$"

if cmp -s "$output.$$" "$output"; then rm "$output.$$"; else mv "$output.$$" "$output"; fi

#!/bin/sh
# Generates a C file with embedded data: systems and their comparisons with real clusters, the demo,
# lessons, exercises, import formats and JSON schemas.
#
#	embed.sh OUT.c
set -eu
export LC_ALL=C

out=$1
here=$(dirname "$0")
comparisons=$here/compared.yaml
ambiguous=$here/ambiguous.yaml
zone_options=$here/zone_options.yaml
awareness=$here/awareness.yaml
settings=$here/settings.yaml
import=$here/../import

# Prints the bytes of a file as elements of an array initializer. The od of macOS pads its lines.
bytes() {
	od -An -v -tu1 "$1" | awk -v OFS=, 'NF { $1 = $1; print "\t" $0 "," }'
}

array() {
	printf 'static const unsigned char %s[] = {\n' "$1"
	bytes "$2"
	printf '\t0\n};\n\n'
}

texts() {
	printf 'const struct kind_text %s[] = {\n%s\n};\n' "$1" "$2"
	printf 'const size_t %s_len = sizeof(%s) / sizeof(*%s);\n\n' "$1" "$1" "$1"
}

entry() {
	printf '{ "%s", (const char *)%s, sizeof(%s) - 1 }' "$1" "$2" "$2"
}

# Prints the table of a directory in topologies, whose files begin with their number.
numbered() {
	rows=
	for name in $(cd "$here/../../topologies/$1" && printf '%s\n' *.yaml | sort -n); do
		array "$1_${name%%-*}" "$here/../../topologies/$1/$name"
		rows="$rows	$(entry "${name%.yaml}" "$1_${name%%-*}"),
"
	done
	printf 'const struct embedded builtin_%s[] = {\n%s\t{ 0 },\n};\n\n' "$1" "$rows"
}

{
	printf '/* Made by embed.sh: do not edit. */\n#include "import/kind_texts_p.h"\n#include "loader/builtin_systems.h"\n#include "systems/product_settings.h"\n\n'
	n=0
	rows=
	for file in "$here"/*.yaml; do
		case $file in "$comparisons" | "$ambiguous" | "$zone_options" | "$awareness" | "$settings") continue ;; esac
		n=$((n + 1))
		array "system_$n" "$file"
		rows="$rows	$(entry "$(basename "$file" .yaml)" "system_$n"),
"
	done
	printf 'const struct embedded builtin_systems[] = {\n%s\t{ 0 },\n};\n\n' "$rows"
	numbered lessons
	numbered exercises
	array comparisons "$comparisons"
	printf 'const struct embedded embedded_comparisons = %s;\n\n' "$(entry compared.yaml comparisons)"
	array ambiguous "$ambiguous"
	printf 'const struct embedded embedded_ambiguous_names = %s;\n\n' "$(entry ambiguous.yaml ambiguous)"
	array zone_options "$zone_options"
	printf 'const struct embedded embedded_zone_options = %s;\n\n' "$(entry zone_options.yaml zone_options)"
	array awareness "$awareness"
	printf 'const struct embedded embedded_awareness = %s;\n\n' "$(entry awareness.yaml awareness)"
	array product_settings "$settings"
	printf 'const struct embedded embedded_product_settings = %s;\n\n' "$(entry settings.yaml product_settings)"
	printf 'const struct setting_row setting_rows[] = {\n'
	awk -f "$here/setting_rows.awk" "$settings"
	printf '\t{ 0 },\n};\n\n'
	array demo "$here/../../topologies/demo.yaml"
	printf 'const struct embedded embedded_demo = %s;\n\n' "$(entry '<demo>' demo)"
	array shop "$here/../../topologies/shop.yaml"
	printf 'const struct embedded embedded_shop = %s;\n\n' "$(entry '<shop>' shop)"
	awk -f "$import/kinds.awk" "$import/failures.yaml" "$import"/readers/*.yaml >"$out.kinds"
	texts known_failures "$(grep '"failures/' "$out.kinds")"
	texts kind_texts "$(grep '"readers/' "$out.kinds" | sort -t '"' -k 2,2)"
	rm "$out.kinds"
	array file_schema "$here/../loader/file.schema.json"
	array settings_schema "$here/../loader/settings.schema.json"
	printf 'const struct embedded embedded_schemas[] = {\n\t%s,\n\t%s,\n\t{ 0 },\n};\n' \
		"$(entry file file_schema)" "$(entry settings settings_schema)"
} >"$out.new"
mv "$out.new" "$out"

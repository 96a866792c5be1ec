# Converts readers/*.yaml and failures.yaml into rows of C: {"readers/kafka/title", "Kafka"},
#
# It supports what these files need: mappings nested by indentation, plain and double-quoted values,
# and literal texts after '|'. A test compares the result with libyaml.

# Awks disagree about backslashes in gsub(), and split() of macOS also splits at line breaks.
function replace(text, old, new,    at, result) {
	while ((at = index(text, old)) > 0) {
		result = result substr(text, 1, at - 1) new
		text = substr(text, at + length(old))
	}
	return result text
}

function quote(text) {
	text = replace(replace(text, "\\", "\\\\"), "\"", "\\\"")
	return "\"" replace(text, "\n", "\\n") "\""
}

# Removes the comment and the quotes of a value, or the quotes of a key.
function scalar(text) {
	gsub(/^ +| +$/, "", text)
	if (text ~ /^"/) {
		text = substr(text, 2)
		return substr(text, 1, index(text, "\"") - 1)
	}
	sub(/(^| +)#.*/, "", text)
	return text
}

function row(path, value) { print "\t{" quote(path) ", " quote(value) "}," }

function end_text() {
	if (literal != "")
		row(literal, text)
	literal = ""
}

# The paths of a file begin with its own path below src/import.
FNR == 1 {
	end_text()
	depth = 0
	root = FILENAME
	sub(/.*import\//, "", root)
	sub(/\.yaml$/, "", root)
}

{ indent = match($0, /[^ ]/) - 1 }

# The lines of a literal text are indented deeper than its key.
literal != "" && indent < 0 { blank++; next }
literal != "" && indent > indents[depth + 1] {
	if (own == "")
		own = indent
	for (; blank; blank--)
		text = text (text == "" ? "" : "\n")
	text = text substr($0, own + 1) "\n"
	next
}
{ end_text() }

indent < 0 || /^ *#/ { next }
{
	colon = index($0, ":")
	while (depth && indents[depth] >= indent)
		depth--
	path = (depth ? paths[depth] : root) "/" scalar(substr($0, 1, colon - 1))
	value = scalar(substr($0, colon + 1))
	indents[depth + 1] = indent
	paths[depth + 1] = path
	if (value == "|") {
		literal = path
		text = own = ""
		blank = 0
	} else if (value == "") {
		depth++
	} else {
		row(path, value)
	}
}
END { end_text() }

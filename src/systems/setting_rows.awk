# Prints an index of settings.yaml as rows of C (struct setting_row), so that the program only parses
# the rows that it needs. A test compares the result with libyaml. Run it with LC_ALL=C.

# Returns the names in the list, or the alias of a list, under this key, each with a blank before it.
function names_under(key,    value, anchor) {
	if (!match(text, "(^- [{]?|\n  |, )" key ": "))
		return ""
	value = substr(text, RSTART + RLENGTH)
	if (match(value, /^[*&][a-z0-9-]+/))
		anchor = substr(value, 2, RLENGTH - 1)
	if (value ~ /^[*]/)
		return lists[anchor]
	value = substr(value, 1, index(value, "]") - 1)
	value = " " substr(value, index(value, "[") + 1)
	gsub(/[, \n]+/, " ", value)
	return lists[anchor] = value
}

# Returns the earlier rows whose anchors this row uses, and remembers its own anchors.
function rows_with_anchors(    rest, name, found) {
	for (rest = text; match(rest, /[[ ][*&][a-z0-9-]+/); rest = substr(rest, RSTART + RLENGTH)) {
		name = substr(rest, RSTART + 2, RLENGTH - 2)
		if (substr(rest, RSTART + 1, 1) == "&")
			row_of[name] = rows
		else if (name in row_of && row_of[name] != rows)
			found = found row_of[name] ", "
	}
	return found
}

function print_row(    products) {
	products = names_under("systems")
	products = products names_under("names")
	gsub(/ [^ ]+/, "\"&\",", products)
	gsub(/" /, "\"", products)
	printf "\t{%d, %d, (const char *const[]){%s NULL}, (const int[]){%s-1}},\n", start, length(text), products, rows_with_anchors()
	rows++
}

BEGIN { rows = 0 }
/^- / {
	if (text ~ /^- /)
		print_row()
	start += length(text)
	text = ""
}
{ text = text $0 "\n" }
END { print_row() }

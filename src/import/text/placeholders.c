/* placeholders - recognizes what people and programs write where a value is missing */
#include "import/text/placeholders_p.h"

#include "base/ascii.h"

#define LONGEST_WORD 24u /* letters of a placeholder */

/* Without their spaces and signs: "not set", "NOT_SET" and "(not set)" are all "notset". */
static const char missing_words[] =
	"null|nil|none|unknown|undefined|unset|unassigned|unspecified|missing|empty|blank|pending|"
	"tbd|tba|tbc|todo|fixme|changeme|placeholder|xxx|xxxx|novalue|nodata|notset|notknown|"
	"notdefined|notassigned|notspecified|notavailable|notapplicable|notfound|tobedetermined|"
	"tobedefined|tobedecided|tobeconfirmed|variableisnotdefined|"
	"unknowndc|unknownrack|unknownzone|unknownregion|unknownsite|unknownhost";

/* Their letters alone could be a name: a continent, an airport or a rack. */
static const char missing_signs[] = "n/a|n.a.|n.a|n\\a|#n/a|(n/a)|[n/a]|\\n|#ref!|#value!|#name?";

static bool is_missing_word(struct slice cell)
{
	char letters[LONGEST_WORD];
	size_t n = 0;

	ARRAY_EACH(c, cell.at, cell.len) {
		if (ascii_is_digit(*c) || (*c & 0x80) || n == LONGEST_WORD)
			return false;
		if (ascii_is_letter(*c))
			letters[n++] = *c;
	}
	return !n || slice_is_like_any((struct slice){letters, n}, missing_words);
}

bool has_template_variable(struct slice cell)
{
	static const char *const openings[] = {"{{", "{%", "<%", "%{", "${", "$("};

	ARRAY_EACH(opening, openings, COUNT_OF(openings))
		if (slice_find(cell, *opening))
			return true;
	return slice_begins(cell, "$");
}

/* Returns whether a cell is like "db-12", as most of the million in a large table are. */
static bool is_numbered_name(struct slice cell)
{
	ARRAY_EACH(c, cell.at, cell.len)
		if (!ascii_is_alnum(*c) && *c != '-' && *c != '.' && *c != '_')
			return false;
	return slice_has_digit(cell);
}

bool is_placeholder(struct slice cell)
{
	cell = slice_trim(cell);
	if (!cell.len || is_numbered_name(cell))
		return false;
	const char first = *cell.at, last = cell.at[cell.len - 1];

	/* "<no value>", "<your zone>", and a guess such as "fra?" */
	if ((first == '<' && last == '>') || last == '?')
		return true;
	return is_missing_word(cell) || has_template_variable(cell) ||
	       slice_is_like_any(cell, missing_signs) || slice_is_any(cell, "NaN|nan|–|—|−|…");
}

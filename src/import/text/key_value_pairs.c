/* key_value_pairs - reads a line of "Key: value" pairs */
#include "import/text/key_value_pairs_p.h"

#include <string.h>

#include "import/text/slice_p.h"

/*
 * Returns the field whose key is at the beginning of `s`, followed by a colon. Tries `first` first,
 * because pairs are usually in the order of the table.
 */
static const struct pair_field *find_pair_field(struct slice s, const struct pair_field *fields,
                                                const struct pair_field *first)
{
	const struct pair_field *f = first;

	do {
		if (!f->key) {
			f = fields;
			continue;
		}
		size_t len = strlen(f->key);
		if (s.len > len && s.at[len] == ':' && !memcmp(s.at, f->key, len))
			return f;
		f++;
	} while (f != first);
	return NULL;
}

/* Returns the offset of the next pair in a line without tabs. */
static size_t next_pair_offset(struct slice s, const struct pair_field *fields)
{
	const struct pair_field *own = find_pair_field(s, fields, fields);

	/* "Adding Replicas: 4" must not end before "Replicas:" */
	for (size_t i = own ? strlen(own->key) : 1; i < s.len; i++)
		if (s.at[i - 1] == ' ' && s.at[i] != ' ' &&
		    find_pair_field(slice_from(s, i), fields, fields))
			return i;
	return s.len;
}

size_t read_pairs(struct slice line, const struct pair_field *fields, void *target)
{
	bool tabs = line.len && memchr(line.at, '\t', line.len);
	const struct pair_field *next = fields;
	struct slice rest = slice_trim(line);
	size_t n = 0;

	while (rest.len) {
		const char *end = rest.at + rest.len;
		const char *cut = tabs ? memchr(rest.at, '\t', rest.len) :
		                         rest.at + next_pair_offset(rest, fields);
		struct slice pair = slice_between(rest.at, cut ? cut : end);
		const struct pair_field *f = find_pair_field(pair, fields, next);
		rest = slice_trim_start(slice_between(pair.at + pair.len, end));
		if (!f)
			continue;
		size_t key = strlen(f->key) + 1;
		struct slice value = slice_trim(slice_from(pair, key));
		memcpy((char *)target + f->offset, &value, sizeof(value));
		next = f[1].key ? f + 1 : fields;
		n++;
	}
	return n;
}

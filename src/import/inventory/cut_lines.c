/*
 * cut_lines - raises an unknown for a line that a terminal or a selection has cut short.
 *
 * Many whole exports lack their final line break, so that alone is no sign. Such a line is cut if
 * it lacks fields, or if it ends in what looks like a part of another name.
 */
#include "base/ascii.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/last_line_p.h"
#include "import/text_table_p.h"

#define SHOWN_END 24u /* bytes of a line that a message quotes */

/* Returns the last word or item of a line, or the end of that if it is long. */
static struct slice end_of_line(struct slice line)
{
	size_t at = line.len > SHOWN_END ? line.len - SHOWN_END : 0;

	for (size_t i = line.len; i > at; i--)
		if (is_slice_space(line.at[i - 1]) || (i < line.len && line.at[i - 1] == ','))
			return slice_from(line, i);
	while (at < line.len && ((unsigned char)line.at[at] & 0xc0) == 0x80)
		at++;
	return slice_from(line, at);
}

void inv_cut_line(struct reader *r, struct slice line)
{
	static const struct unknown_form cut = {
		.id = "cut",
		.interpretation = INTERPRET_MORE,
		.text = "a line of {file} is cut short after '{detail}'",
		.fix = "write the output to a file instead of copying it from the screen",
	};
	const struct slice end = end_of_line(slice_trim(line));

	inv_add_detail(r, inv_add_unknown(r, end, &cut), end);
}

/* ---- a last line without a line break ---- */

static void suspect_last_line(struct inventory *inv, struct read_output *o)
{
	static const struct unknown_form cut = {
		.id = "end",
		.interpretation = INTERPRET_MORE,
		.text = "{file} seems to end in the middle of a line, after '{detail}'",
		.fix = "copy the whole output, or add a line break if that line is complete",
	};
	const struct slice end = end_of_line(o->last_line);

	add_unknown(inv, (struct found_unknown){
						 .form = arena_copy(&inv->arena, &cut, sizeof(cut)),
						 .kind = o->kind,
						 .file = o->file,
						 .detail = arena_strndup(&inv->arena, end.at, end.len),
						 .pos = locate_text(&o->locator, end),
					 });
}

void inv_judge_last_line(struct reader *r, struct slice line, enum line_end verdict)
{
	if (!line.at || line.at < r->locator.text || line.at + line.len > r->locator.end)
		return; /* it was joined from several lines */
	if (!slice_trim_start(slice_between(line.at + line.len, r->locator.end)).len)
		r->inv->work->sources.at[r->source].line_end = verdict;
}

void inspect_last_line(struct reader *r)
{
	struct read_output *o = &r->inv->work->sources.at[r->source];
	const struct slice line = unterminated_line(slice_between(o->text.at, r->locator.end));

	if (!line.len || o->line_end == LINE_ENDED)
		return;
	/* after a prompt, there can be lines that belong to no output */
	const char *end = o->text.at + o->text.len;
	const struct slice above = slice_between(o->text.at, MIN(line.at, end));

	o->last_line = line;
	if (o->line_end == LINE_UNSURE && begins_line_above(line, above))
		o->line_end = LINE_CUT;
	if (has_own_tables(r->kind)) /* people write anything there */
		return;
	if (begins_value_above(line, above) ||
	    (line.at < end && (has_open_bracket(line) || has_open_number(line))))
		o->line_end = LINE_CUT;
}

/* ---- names that such a line introduces ---- */

static bool is_longer_name(const char *other, const char *name)
{
	return is_piece_of(slice_of(name), other);
}

static bool is_in_line(struct src_pos pos, struct src_pos line)
{
	return pos.file == line.file && pos.line == line.line;
}

static bool is_named_elsewhere(const struct inventory *inv, uint32_t machine, uint16_t source)
{
	VEC_EACH(named, &inv->work->named_machines)
		if (named->machine == machine && named->source != source)
			return true;
	return false;
}

/* Returns whether another machine has a name that begins with this one's. */
static bool begins_other_name(const struct inventory *inv, uint32_t machine)
{
	const char *name = inv->machines.at[machine].name;

	VEC_EACH(other, &inv->machines)
		if (is_longer_name(other->name, name) && !can_be_same_host(other->name, name))
			return true;
	VEC_EACH(alias, &inv->work->aliases)
		if (alias->machine != machine && is_longer_name(alias->name, name) &&
		    !can_be_same_host(alias->name, name))
			return true;
	return false;
}

/* Returns the address of a machine. A row that ends after its address has that for a name. */
static const char *address_of(const struct inventory *inv, uint32_t machine)
{
	VEC_EACH(alias, &inv->work->aliases)
		if (alias->machine == machine && is_address(alias->name))
			return alias->name;
	return inv->machines.at[machine].name;
}

/* Returns whether another machine of an output has the same address. */
static bool shares_its_address(const struct inventory *inv, uint32_t machine, uint16_t source)
{
	const char *address = address_of(inv, machine);
	CLEANUP(free_pointer) bool *has_it = xcalloc(inv->machines.len, sizeof(*has_it));

	VEC_EACH(alias, &inv->work->aliases)
		has_it[alias->machine] |= !strcmp(alias->name, address);
	VEC_EACH(named, &inv->work->named_machines)
		if (named->source == source && named->machine != machine && has_it[named->machine])
			return true;
	return false;
}

static bool ends_in_cut_machine(const struct inventory *inv, uint16_t source, struct src_pos line)
{
	const struct slice text = inv->work->sources.at[source].last_line;

	for (uint32_t i = (uint32_t)inv->machines.len; i--;)
		if (is_in_line(inv->machines.at[i].pos, line) &&
		    ends_with_name(text, inv->machines.at[i].name))
			return !is_named_elsewhere(inv, i, source) &&
			       (begins_other_name(inv, i) || shares_its_address(inv, i, source));
	return false;
}

static bool ends_in_cut_location(const struct inventory *inv, uint16_t source, struct src_pos line)
{
	const struct found_label *own = NULL;
	bool begins = false;

	VEC_EACH(label, &inv->labels)
		if (is_in_line(label->pos, line) &&
		    ends_with_name(inv->work->sources.at[source].last_line, label->value))
			own = label;
	VEC_EACH(label, &inv->labels) {
		if (!own || label == own || label->level != own->level)
			continue;
		if (!strcmp(label->value, own->value))
			return false;
		begins |= is_longer_name(label->value, own->value);
	}
	return begins;
}

/* ---- names that a screen has clipped in all lines ---- */

#define MAX_AT_ADDRESS 16u /* machines with one address that are compared */

struct machine_index {
	const struct inventory *inv;
	struct table outputs;   /* by machine: the outputs that name it */
	struct table addresses; /* by machine: its aliases that are addresses */
};

static bool share_output(const struct machine_index *index, uint32_t a, uint32_t b)
{
	TABLE_EACH(own, &index->outputs, a)
		TABLE_EACH(other, &index->outputs, b)
			if (table_value(&index->outputs, own) == table_value(&index->outputs, other))
				return true;
	return false;
}

/* Returns whether the beginning of a name is like "es-" or "da", and not like "es" or "es-1". */
static bool ends_inside_word(const char *start, const char *name)
{
	const size_t len = strlen(start);

	return !ascii_is_alnum(start[len - 1]) ||
	       (ascii_is_letter(start[len - 1]) && ascii_is_letter(name[len]));
}

/* Two products can differ in whether they print a domain, but the outputs of one don't. */
static bool is_spelling_of_other_product(const struct inventory *inv, uint32_t shorter,
                                         uint32_t longer)
{
	const struct found_machine *a = &inv->machines.at[shorter], *b = &inv->machines.at[longer];

	return inv->work->sources.at[a->source].kind != inv->work->sources.at[b->source].kind &&
	       continues_with_domain(b->name, a->name);
}

/*
 * Returns a machine at the same address whose name continues that of an alias's machine, or
 * NOTHING. "es-1" and "es-10" can be on one host, but then one output has both.
 */
static uint32_t find_unclipped_machine(const struct machine_index *index, const struct alias *alias)
{
	const struct inventory_work *w = index->inv->work;
	const char *name = index->inv->machines.at[alias->machine].name;
	unsigned tries = 0;

	TABLE_EACH(at, &w->alias_index, slice_hash(slice_of(alias->name))) {
		const uint32_t other = w->aliases.at[table_value(&w->alias_index, at)].machine;
		const char *longer = index->inv->machines.at[other].name;

		if (++tries > MAX_AT_ADDRESS)
			break;
		if (is_longer_name(longer, name) &&
		    !is_spelling_of_other_product(index->inv, alias->machine, other) &&
		    (ends_inside_word(name, longer) ||
		     table_has_several(&index->addresses, alias->machine) ||
		     !share_output(index, alias->machine, other)))
			return other;
	}
	return NOTHING;
}

static void suspect_clipped_names(struct inventory *inv)
{
	static const struct unknown_form clipped = {
		.id = "clipped",
		.interpretation = INTERPRET_MORE,
		.text = "some rows at the address of {detail} have only the beginning of its name",
		.fix = "write the outputs to files instead of copying them from the screen",
	};
	struct machine_index index = {.inv = inv};

	if (!inv->work->aliases.len)
		return;
	VEC_EACH(named, &inv->work->named_machines)
		table_add(&index.outputs, named->machine, named->source);
	VEC_EACH(alias, &inv->work->aliases)
		if (cell_is_ip(slice_of(alias->name)))
			table_count(&index.addresses, alias->machine);
	VEC_EACH(alias, &inv->work->aliases) {
		const struct found_machine *m = &inv->machines.at[alias->machine];
		const uint32_t whole = cell_is_ip(slice_of(alias->name)) ?
		                           find_unclipped_machine(&index, alias) :
		                           NOTHING;
		const struct read_output *o = &inv->work->sources.at[m->source];

		/* an output that ends in the middle of a line already has an unknown */
		if (whole != NOTHING && !(m->flags & FOUND_CAN_HOST) && o->line_end != LINE_CUT)
			add_unknown(inv, (struct found_unknown){
								 .form = &clipped,
								 .kind = o->kind,
								 .pos = m->pos,
								 .detail = inv->machines.at[whole].name,
							 });
	}
	free_all(index.outputs.slots, index.addresses.slots);
}

/* ---- all names ---- */

void suspect_cut_lines(struct inventory *inv)
{
	for (uint16_t source = 0; source < inv->work->sources.len; source++) {
		struct read_output *o = &inv->work->sources.at[source];

		if (!o->last_line.len)
			continue;
		const struct src_pos line = locate_text(&o->locator, o->last_line);

		if (ends_in_cut_machine(inv, source, line) || ends_in_cut_location(inv, source, line))
			o->line_end = LINE_CUT;
		if (o->line_end == LINE_CUT)
			suspect_last_line(inv, o);
	}
	suspect_clipped_names(inv);
}

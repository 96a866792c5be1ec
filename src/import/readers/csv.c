/*
 * csv - reads tables that people write or export, with the locations of machines, with
 * replicas, or with both.
 *
 * A table of machines has a column with their names, and one for each level or a `path`. A table of
 * replicas has a row for each replica, with `group` and `domain` or the machine. It can also have a
 * row for each shard, with a list of `replicas`. With `service` and without `group`, each service
 * has one shard.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/did_you_mean.h"
#include "base/messages.h"
#include "import/column_names_p.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/paste/prompts_p.h"
#include "import/reader_p.h"
#include "import/text/csv_p.h"
#include "import/text/lines_p.h"
#include "import/text/placeholders_p.h"
#include "import/text_table_p.h"

static const char separators[] = ",;\t|";

/* Columns with fixed headings. Those `of_replicas` are only notes in a table of machines. */
enum fixed_column { PATH, STATE, SHARED, CAPACITY, USED, GROUP, DOMAIN, REPLICA, ROLE, REPLICAS,
                    SERVICE, SYSTEM, FIXED_COLUMNS };

static const struct {
	bool of_replicas;
	const char *headings[8];
} column_headings[FIXED_COLUMNS] = {
	[PATH] = {false, {"path"}},
	[STATE] = {false, {"state", "status"}},
	[SHARED] = {false, {"shared"}},
	[CAPACITY] = {false, {"capacity"}},
	[USED] = {false, {"used"}},
	[GROUP] = {true, {"group", "shard", "partition", "tablet"}},
	[DOMAIN] = {true, {"domain"}},
	[REPLICA] = {true, {"replica"}},
	[ROLE] = {true, {"role"}},
	[REPLICAS] = {true, {"replicas", "members", "nodes", "brokers", "hosts"}},
	[SERVICE] = {true, {"service", "topic", "keyspace", "table"}},
	[SYSTEM] = {true, {"system"}},
};

enum column_use {
	COLUMN_UNUSED,    /* not decided yet */
	COLUMN_MACHINE, COLUMN_ALIAS, COLUMN_LEVEL,
	COLUMN_ATTRIBUTE, /* not a location */
	COLUMN_TAKEN,     /* has a fixed heading, a parameter or a state */
};

struct csv_column {
	struct slice heading;
	const char *usual;     /* level that the heading means, or NULL */
	const char *parameter; /* "ack" for the heading "param.ack", or NULL */
	enum column_use use;
	const char *level;     /* for COLUMN_LEVEL; `number` is its index */
	uint32_t number;
	bool set_by_user;      /* set by --level, so its values aren't checked */
	bool state;            /* has the state of the machine */
	bool has_states;       /* also for machines that are up, so an empty cell lacks one */
};

struct table_of { /* the table that is being read */
	struct reader *r;
	struct csv csv;              /* the current row; that of the headings until all have a use */
	VEC(struct csv_column) columns;
	size_t fixed[FIXED_COLUMNS]; /* indexes of columns; SIZE_MAX if there is none */
	size_t machine;              /* SIZE_MAX if there is none, or it is not decided yet */
	VEC(uint32_t) path_levels;   /* levels for the last path, reused for paths with as many parts */
	/* hashes of all cells, or 0 for an empty one; they are only computed if needed */
	VEC(uint64_t) values;
	size_t rows;
	uint64_t rows_read;  /* so far */
	bool names_services; /* one of those has a service */
};

static struct slice fixed_cell(const struct table_of *t, enum fixed_column column)
{
	return csv_cell(&t->csv, t->fixed[column]);
}

/* Returns a cell, or an empty one for a placeholder. */
static struct slice known_value(struct slice cell)
{
	return is_placeholder(cell) ? (struct slice){cell.at, 0} : cell;
}

/* The same for a machine. Placements have a meaning for the names "unknown" and "unassigned". */
static struct slice known_machine(struct slice cell)
{
	const struct slice name = slice_after_last(cell, '/');

	if (slice_is_any(name, "unknown|unassigned"))
		return cell;
	return is_placeholder(name) ? (struct slice){cell.at, 0} : known_value(cell);
}

/* ---- the values of a column ---- */

#define MAX_COMPARED_CELLS ((size_t)1 << 22) /* cells to compare */

/* Begins to read the rows below the headings. */
static struct csv rows_below(const struct table_of *t, struct arena *arena)
{
	struct csv rows;

	csv_begin(&rows, slice_between(t->csv.at, t->csv.end), t->csv.separator, arena);
	return rows;
}

/* Returns the number of rows whose cells are in `values`. */
static size_t read_values(struct table_of *t)
{
	size_t width = t->columns.len;

	if (t->values.at)
		return t->rows;
	vec_reserve(&t->values, width);
	CLEANUP(csv_release) struct csv rows = rows_below(t, &t->r->inv->arena);
	while (t->values.len + width <= MAX_COMPARED_CELLS && csv_next(&rows)) {
		if (rows.cells.len != width)
			continue;
		VEC_EACH(cell, &rows.cells)
			vec_push(&t->values, known_value(*cell).len ? slice_hash(*cell) | 1 : 0);
		t->rows++;
	}
	return t->rows;
}

static uint64_t cell_value(const struct table_of *t, size_t row, size_t column)
{
	return t->values.at[row * t->columns.len + column];
}

/*
 * Returns whether rows with the same value in `inner` also have the same value in `outer`. Without
 * `outer` (SIZE_MAX), returns whether all values are different. Empty cells are ignored.
 */
static bool is_column_nested(struct table_of *t, size_t inner, size_t outer)
{
	CLEANUP(table_release) struct table first = {0};

	for (size_t row = 0, n = read_values(t); row < n; row++) {
		uint64_t value = cell_value(t, row, inner),
		         around = outer == SIZE_MAX ? row + 1 : cell_value(t, row, outer);
		if (!value || !around)
			continue;
		size_t same = table_find_or_add(&first, value, (uint32_t)row);
		if (same != row && (outer == SIZE_MAX || cell_value(t, same, outer) != around))
			return false;
	}
	return true;
}

static bool are_distinct(struct table_of *t, size_t column)
{
	return is_column_nested(t, column, SIZE_MAX);
}

/* Returns whether a test is true for the cells of two columns in all rows that have both. */
static bool is_true_in_all_rows(const struct table_of *t, size_t a, size_t b,
                                bool (*test)(const char *a, const char *b))
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(csv_release) struct csv rows = rows_below(t, &arena);

	while (csv_next(&rows)) {
		struct slice x = known_value(csv_cell(&rows, a)), y = csv_cell(&rows, b);
		if (!has_template_variable(y)) /* it can stand for any name */
			y = known_value(y);
		if (rows.cells.len == t->columns.len && x.len && y.len &&
		    !test(arena_strndup(&arena, x.at, x.len), arena_strndup(&arena, y.at, y.len)))
			return false;
	}
	return true;
}

static bool is_same_machine(const char *name, const char *other)
{
	return is_address(other) || can_be_same_host(name, other);
}

static bool is_not_a_name(const char *value, const char *other)
{
	(void)other;
	return strchr(value, ':') || (strchr(value, '.') && is_address(value)) ||
	       (strlen(value) > 30 && !strchr(value, ' ')); /* addresses, versions, times, UUIDs */
}

static bool begins_with_digit(const char *value, const char *other)
{
	(void)other;
	return ascii_is_digit(*value);
}

/* ---- columns of machines ---- */

/*
 * Returns the column of virtual machines or pods if another column has the hosts that they run on.
 */
static size_t guest_column(struct table_of *t)
{
	size_t guest = SIZE_MAX;
	bool host = false;

	for (size_t i = 0; i < t->columns.len; i++) {
		if (is_heading_of(t->columns.at[i].heading, GUEST_HEADING))
			guest = i;
		else
			host |= is_heading_of(t->columns.at[i].heading, MACHINE_HEADING);
	}
	return host && guest != SIZE_MAX && are_distinct(t, guest) ? guest : SIZE_MAX;
}

static size_t preferred_column(struct table_of *t, bool distinct)
{
	size_t best = SIZE_MAX, best_rank = SIZE_MAX;

	for (size_t i = 0; i < t->columns.len; i++) {
		size_t rank = heading_rank(t->columns.at[i].heading, MACHINE_HEADING);
		if (t->columns.at[i].use == COLUMN_UNUSED && rank < best_rank &&
		    (!distinct || are_distinct(t, i))) {
			best = i;
			best_rank = rank;
		}
	}
	return best;
}

/*
 * Finds the column of machines, and the purpose of similar ones. They have other names of the same
 * machines, or their hosts.
 */
static void find_machines(struct table_of *t)
{
	if (t->machine == SIZE_MAX)
		t->machine = guest_column(t);
	if (t->machine == SIZE_MAX)
		t->machine = preferred_column(t, true);
	if (t->machine == SIZE_MAX)
		t->machine = preferred_column(t, false);
	if (t->machine == SIZE_MAX)
		return;
	t->columns.at[t->machine].use = COLUMN_MACHINE;
	bool guest = is_heading_of(t->columns.at[t->machine].heading, GUEST_HEADING);
	for (size_t i = 0; i < t->columns.len; i++) {
		struct csv_column *column = &t->columns.at[i];
		bool host = column->usual && !strcmp(column->usual, "host");
		if (column->use != COLUMN_UNUSED ||
		    (!host && !is_heading_of(column->heading, MACHINE_HEADING)))
			continue;
		column->use = COLUMN_ALIAS;
		if ((host || guest) && !is_true_in_all_rows(t, t->machine, i, is_same_machine)) {
			column->use = COLUMN_LEVEL;
			column->level = "host";
		}
	}
}

/* ---- columns of levels ---- */

static bool has_level_column(const struct table_of *t, const char *level)
{
	VEC_EACH(column, &t->columns)
		if (column->use == COLUMN_LEVEL && !strcmp(column->level, level))
			return true;
	return false;
}

/* Returns whether a column is a level with this name, or has it as its heading and will be one. */
static bool is_level_name_taken(const struct table_of *t, const char *level)
{
	VEC_EACH(column, &t->columns)
		if (column->use == COLUMN_UNUSED && slice_is(column->heading, level))
			return true;
	return has_level_column(t, level);
}

/*
 * Sets the purpose of columns with known headings. If two headings mean the same level, such as
 * "Data Center" and "Site", only one gets its usual name.
 */
static void choose_known_columns(struct table_of *t)
{
	VEC_EACH(column, &t->columns) {
		if (column->use != COLUMN_UNUSED)
			continue;
		column->set_by_user = level_set_by_user(t->r, column->heading);
		if (column->set_by_user || column->usual) {
			column->level = column->set_by_user || is_level_name_taken(t, column->usual) ?
			                    inv_copy_text(t->r, column->heading) :
			                    column->usual;
			column->use = COLUMN_LEVEL;
		} else if (is_heading_of(column->heading, ALIAS_HEADING)) {
			column->use = COLUMN_ALIAS;
		} else if (!column->heading.len || is_heading_of(column->heading, ATTRIBUTE_HEADING)) {
			column->use = COLUMN_ATTRIBUTE;
		}
	}
}

/* Returns the nearest column with a level in one direction. Ignores levels set by --level. */
static size_t nearest_level_column(const struct table_of *t, size_t column, int step)
{
	for (size_t i = column + (size_t)step; i < t->columns.len; i += (size_t)step)
		if (t->columns.at[i].use == COLUMN_LEVEL && !t->columns.at[i].set_by_user)
			return i;
	return SIZE_MAX;
}

/* Returns whether the levels are ordered from the smallest to the largest. */
static bool are_reversed(const struct table_of *t)
{
	size_t last = SIZE_MAX, up = 0, down = 0;

	VEC_EACH(column, &t->columns) {
		size_t rank = column->use == COLUMN_LEVEL ? level_rank(column->level) : SIZE_MAX;
		if (rank == SIZE_MAX)
			continue;
		up += last != SIZE_MAX && rank < last;
		down += last != SIZE_MAX && rank > last;
		last = rank;
	}
	return up > down;
}

/*
 * Returns whether a column names other machines of the table, such as the one that each follows.
 * Then it is no location.
 */
static bool names_machines(struct table_of *t, size_t column)
{
	CLEANUP(table_release) struct table machines = {0};
	size_t n = t->machine != SIZE_MAX ? read_values(t) : 0;

	for (size_t row = 0; row < n; row++)
		if (cell_value(t, row, t->machine))
			table_add(&machines, cell_value(t, row, t->machine), (uint32_t)row);
	for (size_t row = 0; row < n; row++) {
		uint64_t value = cell_value(t, row, column);
		uint32_t at = value ? table_first(&machines, value) : TABLE_END;
		if (at != TABLE_END && table_value(&machines, at) != row)
			return true;
	}
	return false;
}

/*
 * Returns whether a column with an unknown heading is a level. It must be nested in the next larger
 * level. If there is none, the next smaller level must be nested in it. A column with a different
 * value in each row only has another name of each machine.
 */
static bool is_level(struct table_of *t, size_t column, size_t larger, size_t smaller)
{
	bool is_count = is_count_heading(t->columns.at[column].heading) &&
	                is_true_in_all_rows(t, column, column, begins_with_digit);

	if (is_count || names_machines(t, column) ||
	    is_true_in_all_rows(t, column, column, is_not_a_name))
		return false;
	if (larger == SIZE_MAX && smaller == SIZE_MAX)
		return true;
	return (larger != SIZE_MAX ? is_column_nested(t, column, larger) :
	                             is_column_nested(t, smaller, column)) && !are_distinct(t, column);
}

/* Adds the heading of a column to a list for a message. */
static void list_heading(struct strbuf *names, struct slice *first, struct slice heading)
{
	*first = names->len ? *first : heading;
	sb_addf(names, "%s%.*s", names->len ? ", " : "", SLICE_ARGS(heading));
}

static void choose_unknown_columns(struct table_of *t)
{
	CLEANUP(sb_release) struct strbuf guessed = {0};
	struct slice first = {0};
	size_t n = t->columns.len;
	bool reversed = are_reversed(t);

	for (size_t k = 0; k < n; k++) {
		size_t i = reversed ? n - 1 - k : k;
		struct csv_column *column = &t->columns.at[i];
		if (column->use != COLUMN_UNUSED)
			continue;
		column->use = COLUMN_ATTRIBUTE;
		if (!is_level(t, i, nearest_level_column(t, i, reversed ? 1 : -1),
		              nearest_level_column(t, i, reversed ? -1 : 1)))
			continue;
		list_heading(&guessed, &first, column->heading);
		column->use = COLUMN_LEVEL;
		column->level = inv_copy_text(t->r, column->heading);
	}
	if (guessed.len)
		diag_add(t->r->inv->diags, NOTE_GUESSED, SEVERITY_NOTE, locate_text(&t->r->locator, first),
		         MSG_CSV_UNKNOWN_HEADINGS, sb_text(&guessed));
}

/* Returns the usual position of a level. An unknown level has that of the next larger one. */
static size_t column_level_rank(const struct table_of *t, size_t column, bool reversed)
{
	size_t rank = level_rank(t->columns.at[column].level);

	while (rank == SIZE_MAX) {
		column = nearest_level_column(t, column, reversed ? 1 : -1);
		if (column == SIZE_MAX)
			return 0;
		rank = level_rank(t->columns.at[column].level);
	}
	return rank;
}

/* Adds the levels to the inventory, from the largest to the smallest. */
static void add_levels(struct table_of *t)
{
	CLEANUP(vec_release) VEC(size_t) levels = {0};
	bool reversed = are_reversed(t);
	size_t n = t->columns.len;

	for (size_t k = 0; k < n; k++) {
		size_t column = reversed ? n - 1 - k : k, at = levels.len;
		if (t->columns.at[column].use != COLUMN_LEVEL)
			continue;
		vec_push(&levels, column);
		for (; at && column_level_rank(t, levels.at[at - 1], reversed) >
		             column_level_rank(t, column, reversed); at--)
			levels.at[at] = levels.at[at - 1];
		levels.at[at] = column;
	}
	VEC_EACH(at, &levels) {
		struct csv_column *column = &t->columns.at[*at];
		column->number = level_set_by_user(t->r, column->heading) ?
		                 inv_level(t->r, column->heading) : inv_exact_level(t->r, column->level);
	}
}

/* ---- columns for the levels of a placement file ---- */

/* Returns an unused column with this heading, or with `by_meaning` a synonym; or SIZE_MAX. */
static size_t find_column_for(const struct table_of *t, const char *heading, bool by_meaning)
{
	const char *usual = level_for_heading(slice_of(heading));

	VEC_EACH(column, &t->columns)
		if (column->use == COLUMN_UNUSED &&
		    (by_meaning ? usual && column->usual && !strcmp(usual, column->usual) :
		                  is_heading_named(column->heading, heading)))
			return (size_t)(column - t->columns.at);
	return SIZE_MAX;
}

/* Gives each level that still lacks one its column. An entry is "LEVEL=HEADING". */
static void match_own_levels(struct table_of *t, bool by_meaning)
{
	const struct import_options *o = &t->r->inv->options;

	ARRAY_EACH(entry, o->levels, o->nlevels) {
		const char *level = arena_strndup(&t->r->inv->arena, *entry, strcspn(*entry, "="));
		const size_t i = find_column_for(t, *entry + strlen(level) + 1, by_meaning);

		if (i == SIZE_MAX || has_level_column(t, level))
			continue;
		t->columns.at[i].use = COLUMN_LEVEL;
		t->columns.at[i].level = level;
		t->columns.at[i].number = inv_exact_level(t->r, level);
		t->r->inv->levels.at[t->columns.at[i].number].set_by_user = true;
		t->r->inv->levels.at[t->columns.at[i].number].is_expected = true;
	}
}

static void choose_own_columns(struct table_of *t)
{
	match_own_levels(t, false);
	if (t->machine == SIZE_MAX)
		t->machine = find_column_for(t, t->r->inv->options.machine_level, false);
	if (t->machine != SIZE_MAX)
		t->columns.at[t->machine].use = COLUMN_MACHINE;
	match_own_levels(t, true);
}

/* The other columns are no levels, even if they have locations. A note lists them. */
static void skip_other_columns(struct table_of *t)
{
	VEC_EACH(column, &t->columns) {
		if (column->use == COLUMN_UNUSED && is_heading_of(column->heading, ALIAS_HEADING))
			column->use = COLUMN_ALIAS;
		else if (column->use == COLUMN_UNUSED ||
		         (column->use == COLUMN_LEVEL && column->number == NOTHING))
			column->use = COLUMN_ATTRIBUTE;
	}
}

/* ---- states ---- */

static const char down_words[] =
	"down|offline|dead|failed|unreachable|stopped|off|poweredoff|powered off|power off|terminated|"
	"notready|not ready|shut off|shutoff|shutdown|shut down|halted|broken|unhealthy|unavailable|"
	"not responding|disconnected|lost|crashed|exited|inoperative|deallocated",
	up_words[] =
	"up|online|ok|active|running|ready|alive|on|healthy|poweredon|powered on|power on|in use|"
	"production|available|reachable|connected|operational|good|normal|green|passing|started|"
	"in service|enabled|degraded|warning",
	yes_words[] = "yes|true|1|y", no_words[] = "no|false|0|n";

enum table_state { STATE_EMPTY, STATE_UP, STATE_DOWN, STATE_OTHER };

/*
 * Returns the state in a cell, which can have details: "Up 3 days", "NotReady,SchedulingDisabled".
 * Ignores signs before it, such as "- failed" or a colored dot.
 */
static enum table_state read_state(struct slice cell)
{
	struct slice state = cell, first;

	while (state.len && !ascii_is_alnum(*state.at))
		state = slice_from(state, 1);
	first = (struct slice){state.at, 0};
	while (first.len < state.len && ascii_is_letter(state.at[first.len]))
		first.len++;
	if (!cell.len || slice_is_any(cell, "-|?|n/a|N/A|\\N"))
		return STATE_EMPTY;
	if (first.len < 2 && state.len > 1) /* a number, or a name such as "n17" */
		return STATE_OTHER;
	if (slice_is_like_any(state, down_words) || slice_is_like_any(state, no_words))
		return STATE_DOWN;
	if (slice_is_like_any(state, up_words) || slice_is_like_any(state, yes_words))
		return STATE_UP;
	return slice_is_like_any(first, down_words) ? STATE_DOWN :
	       slice_is_like_any(first, up_words)   ? STATE_UP : STATE_OTHER;
}

/* What the cells of a column have, if they are read as states. */
struct state_cells {
	bool words, numbers;
	bool says_up;
	struct slice down; /* the first one that says that something is down, or empty */
};

/* `is_state`: the heading means a state, so that a mere "no" says that something is down. */
static void note_state_cell(struct state_cells *cells, struct slice cell, bool is_state)
{
	bool flag = slice_is_like_any(cell, no_words) || slice_is_like_any(cell, yes_words);

	cells->numbers |= cell.len && ascii_is_digit(*cell.at) && !flag;
	cells->words |= cell.len && !ascii_is_digit(*cell.at);
	cells->says_up |= read_state(cell) == STATE_UP;
	if (!cells->down.len && read_state(cell) == STATE_DOWN && (is_state || !flag))
		cells->down = cell;
}

static bool is_state_column(const struct table_of *t, size_t i)
{
	return i == t->fixed[STATE] || is_state_heading(t->columns.at[i].heading);
}

static bool may_be_state_column(const struct table_of *t, size_t i)
{
	return t->columns.at[i].use == COLUMN_UNUSED || i == t->fixed[STATE];
}

/* Returns [columns], to be freed: what the cells of each column that may have states are like. */
static struct state_cells *read_state_cells(struct table_of *t)
{
	CLEANUP(csv_release) struct csv rows = rows_below(t, &t->r->inv->arena);
	struct state_cells *all = xcalloc(t->columns.len + 1, sizeof(*all));
	CLEANUP(free_pointer) bool *is_state = xcalloc(t->columns.len + 1, sizeof(*is_state));
	bool has_any = false;

	for (size_t i = 0; i < t->columns.len; i++) {
		is_state[i] = is_state_column(t, i);
		has_any |= may_be_state_column(t, i);
	}
	while (has_any && csv_next(&rows))
		for (size_t i = 0; i < MIN(t->columns.len, rows.cells.len); i++)
			if (may_be_state_column(t, i) && csv_cell(&rows, i).len)
				note_state_cell(&all[i], csv_cell(&rows, i), is_state[i]);
	return all;
}

/*
 * Finds all columns with the state of the machine. If a heading could mean the state of something
 * else, such as "Backup status", and the column says that something is down, it is reported.
 */
static void find_state_columns(struct table_of *t)
{
	static const struct unknown_form unread_states = {
		.id = "column", .interpretation = INTERPRET_MORE, .text = "{detail}",
		.fix = "if it is the state, rename the heading to 'state'",
		.message = "{detail}; if it is the state, rename the heading to 'state'",
	};
	CLEANUP(free_pointer) struct state_cells *of_columns = read_state_cells(t);
	bool found = false;

	for (size_t i = 0; i < t->columns.len; i++) {
		struct csv_column *column = &t->columns.at[i];
		const struct state_cells cells = of_columns[i];
		const bool is_state = is_state_column(t, i);

		if (!may_be_state_column(t, i))
			continue;
		if (is_state && (cells.words || !cells.numbers)) { /* "Power" can also have watts */
			column->state = found = true;
			column->has_states = cells.says_up;
			column->use = COLUMN_TAKEN;
		} else if (!is_state && cells.down.len) {
			inv_add_unknown_once(t->r, cells.down, &unread_states,
			                     inv_printf(t->r, "the column '%.*s' is not read as the state of machines, "
			                                "and '%.*s' counts as up", SLICE_ARGS(column->heading),
			                                SLICE_ARGS(cells.down)));
		}
	}
	if (!found)
		inv_lacks_states(t->r);
}

/* ---- roles ---- */

static const char leader_words[] = "leader|primary|master",
	usual_words[] = "replica|secondary|follower|slave";

/* Returns the role that a word means, or ROLES. */
static int find_replica_role(struct slice word)
{
	int role = ROLE_VOTER;

	if (slice_is_like_any(word, leader_words) || slice_is_like_any(word, usual_words))
		return ROLE_VOTER;
	while (role < ROLES && !slice_is_like(word, role_info[role].name))
		role++;
	return role;
}

/* ---- the headings ---- */

static size_t find_fixed_column(const struct csv *c, enum fixed_column column)
{
	for (const char *const *name = column_headings[column].headings; *name; name++)
		if (csv_column(c, *name) != SIZE_MAX)
			return csv_column(c, *name);
	return SIZE_MAX;
}

/* Returns whether a cell can be a heading, and not data or a sentence. */
static bool can_be_heading(struct slice cell)
{
	bool letters = !cell.len;

	for (size_t i = 0; i < cell.len; i++)
		letters |= ascii_is_letter(cell.at[i]) || (cell.at[i] & 0x80);
	return letters && cell.len < 64 && !slice_find(cell, "=");
}

/*
 * Returns whether a row is the header of a table of machines or replicas. Other tables have "name",
 * "host" and "device", too, so these need a column with locations.
 */
static bool is_header(const struct csv *c)
{
	bool named = false, level = false;

	VEC_EACH(cell, &c->cells) {
		if (!can_be_heading(*cell))
			return false;
		named |= is_heading_of(*cell, MACHINE_HEADING) &&
		         !slice_is_like_any(*cell, "name|host|device|instance");
		level |= level_for_heading(*cell) && !slice_is_like(*cell, "host");
	}
	return c->cells.len > 1 && (level || (named && c->separator != '|') ||
	                            find_fixed_column(c, GROUP) != SIZE_MAX ||
	                            (csv_column(c, "service") != SIZE_MAX &&
	                             (find_fixed_column(c, ROLE) != SIZE_MAX ||
	                              find_fixed_column(c, REPLICAS) != SIZE_MAX)));
}

static bool is_csv(struct slice line)
{
	return csv_separator(line, separators, is_header);
}

/* Returns the text after "param." in lower case, or NULL for other columns. */
static const char *parameter_name(struct table_of *t, struct slice heading)
{
	static const char prefix[] = "param.";
	size_t n = strlen(prefix);

	if (heading.len < n || !slice_is_like((struct slice){heading.at, n}, prefix))
		return NULL;
	char *name = arena_strndup(&t->r->inv->arena, heading.at + n, heading.len - n);
	for (char *c = name; *c; c++)
		*c = ascii_lower(*c);
	return name;
}

/* Returns the fixed heading that a table lacks and that one of its headings resembles, or NULL. */
static const char *find_similar_heading(struct table_of *t, struct slice heading)
{
	struct did_you_mean near = did_you_mean_begin(inv_copy_text(t->r, heading));
	const bool has_replicas = t->fixed[GROUP] != SIZE_MAX;

	for (int i = 0; i < FIXED_COLUMNS; i++) {
		/* without a column of shards, the others about replicas are only notes */
		if (t->fixed[i] != SIZE_MAX ||
		    (column_headings[i].of_replicas && !has_replicas && i != GROUP))
			continue;
		for (const char *const *name = column_headings[i].headings; *name; name++)
			did_you_mean_offer(&near, *name);
	}
	if (has_replicas && slice_find(heading, ".")) {
		struct did_you_mean prefix = did_you_mean_begin(
			inv_copy_text(t->r, slice_before(heading, ".")));

		did_you_mean_offer(&prefix, "param");
		if (prefix.best)
			return inv_printf(t->r, "param.%.*s", SLICE_ARGS(slice_after(heading, "."))).at;
	}
	return near.best && !slice_is_like(heading, near.best) ? near.best : NULL;
}

/* A misspelled heading isn't a level, and what its column says is unknown. */
static void suspect_misspelled_headings(struct table_of *t)
{
	static const struct unknown_form misspelled = {
		.id = "heading",
		.interpretation = INTERPRET_MORE,
		.text = "{detail}",
		.fix = "correct the heading",
	};

	VEC_EACH(column, &t->columns) {
		const char *meant = column->use == COLUMN_UNUSED ?
		                        find_similar_heading(t, column->heading) :
		                        NULL;
		if (!meant)
			continue;
		column->use = COLUMN_TAKEN;
		inv_add_unknown_once(
			t->r, column->heading, &misspelled,
			inv_printf(t->r, "the column '%.*s' is not read, and may be meant as '%s'",
		               SLICE_ARGS(column->heading), meant));
	}
}

/*
 * Reports the columns that are not locations. If no column has machines, reports an error with the
 * heading to change, and returns false.
 */
static bool check_columns(struct table_of *t)
{
	CLEANUP(sb_release) struct strbuf names = {0}, unused = {0};
	static const struct unknown_form
		unused_columns =
			{
				.id = "columns",
				.interpretation = INTERPRET_NONE,
				.text = MSG_CSV_OTHER_COLUMNS,
			},
		unlisted_columns = {
			.id = "columns",
			.interpretation = INTERPRET_NONE,
			.text = "columns that 'levels' doesn't list are skipped: {detail}",
		};
	struct slice first = {0}, likely = {0};

	for (size_t i = 0; i < t->columns.len; i++) {
		const struct csv_column *column = &t->columns.at[i];
		sb_addf(&names, "%s%.*s", i ? ", " : "", SLICE_ARGS(column->heading));
		if ((column->use == COLUMN_ATTRIBUTE || column->use == COLUMN_ALIAS) && column->heading.len)
			list_heading(&unused, &first, column->heading);
		/* the first column with a different name in each row */
		if (t->machine == SIZE_MAX && !likely.at && !column->usual && column->use != COLUMN_TAKEN &&
		    read_values(t) && are_distinct(t, i) && !is_true_in_all_rows(t, i, i, is_not_a_name))
			likely = column->heading;
	}
	if (unused.len && !likely.at)
		inv_add_unknown_once(t->r, first,
		                     t->r->inv->options.machine_level ? &unlisted_columns : &unused_columns,
		                     slice_of(sb_text(&unused)));
	if (t->machine != SIZE_MAX || t->fixed[DOMAIN] != SIZE_MAX || t->fixed[REPLICAS] != SIZE_MAX)
		return true;
	struct diag *d = diag_error(t->r->inv->diags, "FL091", locate_text(&t->r->locator, t->csv.row),
	                            MSG_CSV_NO_MACHINE_COLUMN, sb_text(&names));
	if (likely.at)
		diag_hint(t->r->inv->diags, d,
		          "if these are in the column '%.*s', rename its heading to 'node'", SLICE_ARGS(likely));
	else
		diag_hint(t->r->inv->diags, d, "rename the heading of that column to 'node'");
	return false;
}

static bool has_location_heading(const struct csv *c)
{
	VEC_EACH(cell, &c->cells)
		if (level_for_heading(*cell) && !is_heading_of(*cell, MACHINE_HEADING))
			return true;
	return find_fixed_column(c, PATH) != SIZE_MAX;
}

/*
 * Returns the column with the names of shards, or SIZE_MAX for a table of machines. These can have
 * a service, too, beside locations and roles that aren't those of replicas.
 */
static size_t find_shard_column(const struct table_of *t)
{
	size_t group = find_fixed_column(&t->csv, GROUP), service = csv_column(&t->csv, "service"),
	       role = find_fixed_column(&t->csv, ROLE);

	if (group != SIZE_MAX || service == SIZE_MAX ||
	    find_fixed_column(&t->csv, REPLICAS) != SIZE_MAX)
		return group != SIZE_MAX ? group : service;
	CLEANUP(csv_release) struct csv rows = rows_below(t, &t->r->inv->arena);
	while (role != SIZE_MAX && csv_next(&rows))
		if (find_replica_role(csv_cell(&rows, role)) != ROLES)
			return service;
	if (t->r->topology || (role != SIZE_MAX && has_location_heading(&t->csv)))
		return SIZE_MAX;
	return service;
}

/* Decides the use of each column. The current row has the headings. */
static bool read_headings(struct table_of *t)
{
	size_t shards = find_shard_column(t);
	bool replicas = shards != SIZE_MAX;
	const bool has_own_levels = t->r->inv->options.machine_level;

	VEC_EACH(heading, &t->csv.cells) {
		const char *parameter = parameter_name(t, *heading);
		vec_push(&t->columns, (struct csv_column){
			.heading = *heading, .usual = level_for_heading(*heading), .parameter = parameter,
			.use = parameter ? COLUMN_TAKEN : COLUMN_UNUSED, .number = NOTHING,
		});
	}
	for (int i = 0; i < FIXED_COLUMNS; i++) {
		t->fixed[i] = replicas || !column_headings[i].of_replicas ?
		              find_fixed_column(&t->csv, (enum fixed_column)i) : SIZE_MAX;
		if (i == USED && replicas && t->fixed[CAPACITY] == SIZE_MAX)
			t->fixed[i] = SIZE_MAX; /* it can be the size of a replica */
		if (t->fixed[i] != SIZE_MAX)
			t->columns.at[t->fixed[i]].use = COLUMN_TAKEN;
	}
	t->fixed[GROUP] = shards;
	t->machine = replicas ? csv_column(&t->csv, "node") : SIZE_MAX;
	if (has_own_levels)
		choose_own_columns(t);
	find_state_columns(t);
	find_machines(t);
	if (!has_own_levels)
		choose_known_columns(t);
	suspect_misspelled_headings(t);
	if (has_own_levels) {
		skip_other_columns(t);
	} else {
		choose_unknown_columns(t);
		add_levels(t);
	}
	return check_columns(t);
}

static bool find_header(struct table_of *t)
{
	LINES_EACH(lines, t->r->text) {
		char separator = csv_separator(lines.now, separators, is_header);
		if (!separator)
			continue;
		csv_begin(&t->csv, slice_between(lines.now.at, lines.end), separator, &t->r->inv->arena);
		csv_next(&t->csv);
		return read_headings(t);
	}
	report_error(t->r, t->r->text, MSG_CSV_NO_HEADINGS);
	return false;
}

/* ---- machines ---- */

/* Sets the most likely levels for a path, by the number of its parts. */
static void guess_path_levels(struct table_of *t, size_t parts)
{
	static const char *const names[][4] = {
		{"az"}, {"region", "az"}, {"region", "az", "rack"}, {"region", "az", "dc", "rack"},
	};

	count_note(t->r, t->csv.row, NOTE_GUESSED, MSG_CSV_LEVELS_GUESSED);
	vec_clear(&t->path_levels);
	for (size_t i = 0; i < parts; i++)
		vec_push(&t->path_levels, inv_level(t->r, parts <= 4 ? slice_of(names[parts - 1][i]) :
		                                                       inv_printf(t->r, "level-%zu", i + 1)));
}

static void add_path_labels(struct table_of *t, uint32_t machine, struct slice path)
{
	struct slice name;

	if (slice_begins(path, "/"))
		path = slice_from(path, 1);
	if (!path.len || slice_is_like(path, "n/a") ||
	    (!slice_count(path, '/') && is_placeholder(path)))
		return;
	size_t parts = slice_count(path, '/') + 1;
	if (parts >= MAX_LEVELS) {
		report_error(t->r, path, MSG_CSV_PATH_TOO_DEEP, MAX_LEVELS);
		return;
	}
	if (parts != t->path_levels.len)
		guess_path_levels(t, parts);
	for (size_t i = 0; slice_cut(&path, '/', &name); i++)
		inv_add_label(t->r, machine, t->path_levels.at[i], name);
}

static void read_machine_state(struct table_of *t, uint32_t machine, size_t column)
{
	static const struct unknown_form unknown_state = {
		.id = "state-word", .interpretation = INTERPRET_STATE, .code = NOTE_GUESSED,
		.text = MSG_UNKNOWN_STATE,
		.fix = "write 'up' or 'down' there",
		.message = MSG_CSV_UNKNOWN_STATE,
	}, no_state = {
		.id = "no-state", .interpretation = INTERPRET_STATE, .text = MSG_NO_STATE_IN_EXPORT,
		.fix = "write 'up' or 'down' there",
	};
	const struct slice cell = csv_cell(&t->csv, column);
	enum table_state state = read_state(cell);

	if (state == STATE_EMPTY && t->columns.at[column].has_states)
		inv_unknown_add_machine(t->r, t->csv.row, &no_state, machine);
	else if (state == STATE_DOWN)
		inv_set_flags(t->r, machine, FOUND_DOWN);
	else if (slice_is_like(cell, "drained"))
		count_note(t->r, cell, NOTE_SKIPPED, MSG_CSV_DRAINED);
	else if (state == STATE_OTHER)
		inv_add_detail(t->r, inv_unknown_add_machine(t->r, cell, &unknown_state, machine), cell);
}

static uint32_t read_machine(struct table_of *t)
{
	struct slice node = csv_cell(&t->csv, t->machine), shared = fixed_cell(t, SHARED), one;
	uint64_t number;

	if (node.len && !known_machine(node).len && t->fixed[GROUP] == SIZE_MAX)
		count_note(t->r, node, NOTE_SKIPPED, MSG_MACHINE_PLACEHOLDER);
	if (!known_machine(node).len)
		return NOTHING;
	uint32_t machine = inv_machine(t->r, node, node);
	inv_set_flags(t->r, machine, FOUND_IN_LIST | FOUND_CAN_HOST);
	for (size_t i = 0; i < t->columns.len; i++) {
		struct slice cell = csv_cell(&t->csv, i);
		if (t->columns.at[i].number != NOTHING)
			inv_add_label(t->r, machine, t->columns.at[i].number, cell);
		else if (t->columns.at[i].use == COLUMN_ALIAS && !is_placeholder(cell) &&
		         slice_cut(&cell, '/', &one) &&
		         !slice_uint(one, &number)) /* "10.0.0.11/24"; a number could identify anything */
			inv_add_alias(t->r, machine, one);
	}
	add_path_labels(t, machine, fixed_cell(t, PATH));
	for (size_t i = 0; i < t->columns.len; i++)
		if (t->columns.at[i].state)
			read_machine_state(t, machine, i);
	/* read the shared domains whose failure takes down the machine, such as "feed-a|chassis-7" */
	while (shared.len && slice_cut(&shared, '|', &one)) {
		one = slice_trim(one);
		if (one.len)
			inv_link_shared(t->r, machine, inv_shared(t->r, one, NULL, one), false);
	}
	double capacity = read_disk_size(t->r, known_value(fixed_cell(t, CAPACITY)), false);
	inv_set_disk(t->r, machine, capacity,
	             read_disk_size(t->r, known_value(fixed_cell(t, USED)), false));
	return machine;
}

/* ---- replicas ---- */

/* Reports an unknown role. In a placement file, that waits until a service imports the shard. */
static void report_role(struct reader *r, uint32_t shard, struct slice word)
{
	CLEANUP(sb_release) struct strbuf close = {0};
	const char *name = inv_copy_text(r, word);
	struct did_you_mean near = did_you_mean_begin(name);
	did_you_mean_offer(&near, "leader");
	for (int i = 0; i < ROLES; i++)
		did_you_mean_offer(&near, role_info[i].name);
	sb_add_suggestion(&close, &near);
	if (!r->inv->options.in_file) {
		report_error(r, word, MSG_CSV_UNKNOWN_ROLE, name, sb_text(&close));
		return;
	}
	const struct found_shard *own = &r->inv->shards.at[shard];
	const char *message = arena_printf(&r->inv->arena, MSG_CSV_UNKNOWN_ROLE, name, sb_text(&close));

	vec_push(&r->inv->row_errors,
	         (struct row_error){own->service, own->name, message, locate_text(&r->locator, word)});
}

#define RANK_WITHOUT_NUMBER 5000u /* greater than all numbers in 'replica' */

/*
 * Adds the replica of a row. The leader comes first. Others that are only called a replica have the
 * usual role of the system, as without a role.
 */
static void add_row_replica(struct table_of *t, uint32_t shard, uint32_t machine)
{
	struct slice order = fixed_cell(t, REPLICA);
	uint64_t rank = RANK_WITHOUT_NUMBER;
	struct slice word = fixed_cell(t, ROLE);
	bool leads = slice_is_like_any(word, leader_words),
	     usual = !word.len || slice_is_like_any(word, usual_words);
	int role = word.len ? find_replica_role(word) : ROLE_VOTER;

	if (role == ROLES) {
		report_role(t->r, shard, word);
		role = ROLE_VOTER;
	}
	if (order.len && !slice_uint(order, &rank))
		report_error(t->r, order, MSG_CSV_BAD_REPLICA_NUMBER);
	inv_add_replica(t->r, shard, machine, (enum role)role, leads ? 0 :
	                (unsigned)(rank < RANK_WITHOUT_NUMBER ? rank + 1 : RANK_WITHOUT_NUMBER));
	inv_set_instance(t->r, rank);
	if (usual)
		inv_mark_usual_role(t->r);
	if (role == ROLE_VOTER && !leads && !order.len)
		inv_mark_unordered(t->r);
}

/* Adds the replicas in "n1|n2|n3". A machine that one list names twice has two of them. */
static void add_listed_replicas(struct reader *r, uint32_t shard, struct slice name,
                                struct slice list)
{
	CLEANUP(table_release) struct table named = {0};
	struct slice one;

	if (list.len && list.at[list.len - 1] == '|')
		inv_judge_last_line(r, list, LINE_CUT);
	for (unsigned rank = 0; list.len && slice_cut(&list, '|', &one); rank++) {
		one = slice_trim(one);
		if (!one.len)
			continue;
		if (!known_machine(one).len) {
			report_error(r, one, MSG_CSV_REPLICA_WITHOUT_MACHINE, SLICE_ARGS(name));
			continue;
		}
		const uint32_t machine = inv_machine(r, slice_after_last(one, '/'), one);

		inv_add_replica(r, shard, machine, ROLE_VOTER, rank);
		inv_mark_usual_role(r);
		if (table_find_or_add(&named, hash_mix(machine), rank) != rank)
			inv_set_instance(r, rank);
	}
}

/* A spreadsheet saves merged cells as one value, and empty cells below it. */
static void suspect_row_without_group(struct table_of *t, uint32_t machine, struct slice domain)
{
	static const struct unknown_form no_group = {
		.id = "empty-group",
		.interpretation = INTERPRET_MORE,
		.text = "{file} has an empty group in the [row|rows] of {machines}",
		.fix = "write the group in each row, or 'spare' for none",
		.lacks_only_rows = true,
	};
	struct slice list = fixed_cell(t, REPLICAS), one;

	if (t->fixed[GROUP] == SIZE_MAX || t->r->topology)
		return;
	if (!list.len)
		list = domain;
	if (!list.len && machine != NOTHING)
		inv_unknown_add_machine(t->r, t->csv.row, &no_group, machine);
	while (list.len && slice_cut(&list, '|', &one))
		if (known_machine(one = slice_trim(one)).len)
			inv_unknown_add_machine(t->r, t->csv.row, &no_group,
			                        inv_machine(t->r, slice_after_last(one, '/'), one));
}

/*
 * Adds the replicas of a row. A machine can have a path, such as "us-east-1/us-east-1a/b11", but
 * its location is set only by tables of machines.
 */
static void read_table_row(struct table_of *t)
{
	uint32_t machine = read_machine(t);
	struct slice name = fixed_cell(t, GROUP), full = name,
				 domain = known_machine(fixed_cell(t, DOMAIN)), group = fixed_cell(t, SERVICE),
				 system = fixed_cell(t, SYSTEM);
	uint64_t number;

	if (!name.len || (!group.len && t->names_services))
		suspect_row_without_group(t, machine, domain);
	t->names_services |= group.len > 0;
	if (!name.len)
		return;
	uint32_t service = inv_service(t->r, group, name);
	t->r->inv->services.at[service].is_of_table = true;
	t->r->inv->services.at[service].is_unnamed = !group.len;
	if (system.len)
		t->r->inv->services.at[service].system = inv_copy_text(t->r, system);
	for (size_t i = 0; i < t->columns.len; i++)
		if (t->columns.at[i].parameter && csv_cell(&t->csv, i).len)
			inv_set_parameter(t->r, service, t->columns.at[i].parameter, csv_cell(&t->csv, i));
	if (group.len && slice_uint(name, &number)) /* partition 0 of the topic "orders" is "orders-0" */
		full = inv_printf(t->r, "%.*s-%.*s", SLICE_ARGS(group), SLICE_ARGS(name));
	uint32_t shard = inv_shard(t->r, service, full, name);
	if (t->fixed[REPLICAS] != SIZE_MAX) {
		add_listed_replicas(t->r, shard, name, fixed_cell(t, REPLICAS));
		return;
	}
	if (domain.len)
		machine = inv_machine(t->r, slice_after_last(domain, '/'), domain);
	if (machine != NOTHING)
		add_row_replica(t, shard, machine);
	else
		report_error(t->r, t->csv.row, MSG_CSV_REPLICA_WITHOUT_MACHINE, SLICE_ARGS(name));
}

/* Skips a line without a separator. At the very end, a single word is the beginning of a row. */
static void skip_line(struct table_of *t)
{
	const struct slice line = slice_trim(t->csv.row);
	uint64_t announced;

	if (parse_row_count(line, &announced))
		inv_check_count(t->r, line, "rows", announced, t->rows_read);
	else if (is_word_with_signs(line, "._-/:@"))
		inv_judge_last_line(t->r, line, LINE_CUT);
	count_note(t->r, t->csv.row, NOTE_SKIPPED, MSG_CSV_LINES_SKIPPED);
}

/*
 * Returns whether the current line is a row. A line without a separator is skipped, because it is a
 * prompt, a fence or a row count.
 */
static bool is_row(struct table_of *t)
{
	size_t width = t->columns.len, n = t->csv.cells.len;
	bool extra = false;

	for (size_t i = width; i < n; i++)
		extra |= t->csv.cells.at[i].len > 0;
	if (t->csv.open)
		report_truncated(t->r, t->csv.row, MSG_CSV_OPEN_QUOTES);
	else if (slice_has_only(t->csv.row, "-+|:= "))
		return false; /* a line between rows, as in frames and in Markdown: "|---|:--|" */
	else if (n >= width && !extra)
		return true;
	else if (n == 1)
		skip_line(t);
	else if (t->csv.at == t->csv.end && n < width)
		report_truncated(t->r, t->csv.row, MSG_CSV_LAST_ROW_CELLS, n, width);
	else
		report_error(t->r, t->csv.row, MSG_CSV_ROW_CELLS, n, width);
	return false;
}

static void read_csv_table(struct reader *r)
{
	struct table_of t = {.r = r};

	if (find_header(&t))
		while (r->inv->machines.len <= MAX_DOMAINS && csv_next(&t.csv))
			if (is_row(&t)) {
				t.rows_read++;
				inv_judge_last_line(r, t.csv.row, LINE_WHOLE);
				read_table_row(&t);
			}
	csv_release(&t.csv);
	free_all(t.columns.at, t.path_levels.at, t.values.at);
}

static const struct export_shape csv_shapes[] = {
	{.name = "table", .form = FORM_TEXT, .fits = is_csv, .single_words = true, .general = true,
	 .read = read_csv_table},
	{.name = NULL},
};
const struct kind csv_kind = {.name = "csv", .shapes = csv_shapes, .own_tables = true};

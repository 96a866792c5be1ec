/*
 * netbox - reads the locations of devices from a datacenter's inventory.
 *
 * Several devices in different places can have the same name. They are distinguished by their
 * location, but other exports can't refer to them by name.
 */
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/csv_p.h"
#include "import/text/lines_p.h"

struct device {
	struct slice name, site, location, rack, position;
	struct slice rack_id;
	struct slice address; /* "10.1.0.11/24" */
	struct slice state, state_label; /* "active" and "Active", or only one of them */
	struct slice where;
};

struct site {
	const struct site *next;
	struct slice name, region;
};

/* Racks are identified by ID, because their names are not unique across sites. */
struct racked_machine { /* a device, which can be in a rack */
	const struct racked_machine *next;
	uint32_t machine;
	struct slice rack_id, site;
};

struct power_feed {
	const struct power_feed *next;
	uint32_t panel;       /* index of the shared domain */
	struct slice rack_id;
};

struct netbox_lists { /* data of all exports together */
	bool any;
	uint16_t first, last; /* range of source numbers */
	const struct site *sites;
	bool located;         /* some device has a location */
	const struct racked_machine *machines;
	const struct power_feed *feeds;
};

struct devices {
	struct reader *r;
	struct netbox_lists *lists;
	VEC(struct device) all;
	struct table names;
	uint32_t dc, location, rack;
};

/* ---- devices ---- */

static struct devices new_device_list(struct reader *r)
{
	struct devices devices = {.r = r, .lists = inv_kind_memory(r, sizeof(struct netbox_lists))};

	/* regions are the largest level; the list of sites can add them */
	inv_level(r, slice_of("region"));
	devices.dc = inv_level(r, slice_of("dc"));
	devices.location = inv_level(r, slice_of("location"));
	devices.rack = inv_level(r, slice_of("rack"));
	return devices;
}

static bool is_in_state(const struct device *d, const char *state)
{
	return slice_is_like(d->state, state) || slice_is_like(d->state_label, state);
}

static void add_valid_device(struct devices *devices, const struct device *d)
{
	if (!d->name.len) {
		count_note(devices->r, d->where, NOTE_SKIPPED, MSG_NETBOX_NAMELESS_DEVICE);
	} else if (is_in_state(d, "planned") || is_in_state(d, "inventory")) {
		count_note(devices->r, d->where, NOTE_SKIPPED, MSG_NETBOX_PLANNED_DEVICE);
	} else {
		table_count(&devices->names, slice_hash(d->name));
		vec_push(&devices->all, *d);
	}
}

/* Returns whether another page has a device with this name at another site. */
static bool is_at_other_site(const struct devices *devices, const struct device *d,
                             uint32_t machine)
{
	const struct inventory *inv = devices->r->inv;
	const struct netbox_lists *lists = devices->lists;

	for (uint32_t l = inv->machines.at[machine].labels; l != NOTHING; l = inv->labels.at[l].next) {
		const struct found_label *label = &inv->labels.at[l];
		if (label->level == devices->dc && lists->any && label->source >= lists->first &&
		    label->source <= lists->last && !slice_is(d->site, label->value))
			return true;
	}
	return false;
}

/*
 * Returns a machine for a device whose name is not unique. The machine is identified by its
 * location, but shown with its name.
 */
static uint32_t add_machine_by_location(struct devices *devices, const struct device *d)
{
	struct reader *r = devices->r;
	const struct slice place[] = {d->name, d->site, d->location, d->rack, d->position};
	struct strbuf key = {0};

	for (size_t i = 0; i < COUNT_OF(place); i++)
		sb_addf(&key, "%.*s\n", SLICE_ARGS(place[i]));
	uint32_t machine = inv_machine(r, slice_of(sb_to_arena(&key, &r->inv->arena)), d->where);
	r->inv->machines.at[machine].unconfirmed_name = inv_copy_text(r, d->name);
	inv_add_alias(r, machine, d->name);
	count_note(r, d->where, NOTE_GUESSED, MSG_NETBOX_DUPLICATE_NAME);
	return machine;
}

static void add_device(struct devices *devices, const struct device *d)
{
	struct reader *r = devices->r;
	struct slice address = d->address, host;
	uint32_t machine = NOTHING;

	if (!table_has_several(&devices->names, slice_hash(d->name)))
		machine = inv_machine(r, d->name, d->where);
	if (machine == NOTHING || is_at_other_site(devices, d, machine))
		machine = add_machine_by_location(devices, d);
	if (slice_cut(&address, '/', &host))
		inv_add_alias(r, machine, host);
	inv_set_flags(r, machine, FOUND_IN_LIST | FOUND_CAN_HOST);
	if (is_in_state(d, "offline") || is_in_state(d, "failed"))
		inv_set_flags(r, machine, FOUND_DOWN);
	inv_add_label(r, machine, devices->dc, d->site);
	inv_add_label(r, machine, devices->location, d->location);
	devices->lists->located |= d->location.len > 0;
	inv_add_label(r, machine, devices->rack, d->rack);
	const struct racked_machine housed = {devices->lists->machines, machine, d->rack_id, d->site};
	devices->lists->machines = arena_copy(&r->inv->arena, &housed, sizeof(housed));
}

/* ---- data from other lists ---- */

/* Adds regions, which only the list of sites has. */
static void add_regions(struct reader *r, const struct netbox_lists *lists, uint32_t region,
                        uint32_t dc)
{
	CLEANUP(vec_release) VEC(const struct site *) all = {0};
	CLEANUP(table_release) struct table sites = {0}; /* by name */

	for (const struct site *s = lists->sites; s; s = s->next) {
		table_add(&sites, slice_hash(s->name), (uint32_t)all.len);
		vec_push(&all, s);
	}
	for (uint32_t i = 0; i < r->inv->machines.len; i++) {
		const struct found_label *label = find_machine_label(r->inv, i, dc);
		struct slice site = slice_of(label ? label->value : "");
		TABLE_EACH(at, &sites, slice_hash(site))
			if (slice_equal(site, all.at[table_value(&sites, at)]->name))
				inv_add_label(r, i, region, all.at[table_value(&sites, at)]->region);
	}
}

/* ---- power ---- */

static void connect_power(struct reader *r, const struct netbox_lists *lists)
{
	CLEANUP(vec_release) VEC(const struct power_feed *) feeds = {0};
	CLEANUP(table_release) struct table racks = {0};

	for (const struct power_feed *f = lists->feeds; f; f = f->next) {
		table_add(&racks, slice_hash(f->rack_id), (uint32_t)feeds.len);
		vec_push(&feeds, f);
	}
	for (const struct racked_machine *h = lists->machines; h; h = h->next)
		TABLE_EACH(at, &racks, slice_hash(h->rack_id)) {
			const struct power_feed *f = feeds.at[table_value(&racks, at)];
			if (!slice_equal(f->rack_id, h->rack_id)) /* those of feeds are never empty */
				continue;
			r->inv->shared.at[f->panel].site = inv_copy_text(r, h->site);
			inv_link_shared(r, h->machine, f->panel, true);
		}
}

/* If some devices of any site have a location, others are put into the location 'other'. */
static void combine_lists(struct reader *r)
{
	const struct netbox_lists *lists = inv_kind_memory(r, sizeof(*lists));
	uint32_t region = inv_level(r, slice_of("region")), dc = inv_level(r, slice_of("dc")),
	         location = inv_level(r, slice_of("location"));

	for (const struct racked_machine *h = lists->machines; h && lists->located; h = h->next)
		if (!find_machine_label(r->inv, h->machine, location) &&
		    find_machine_label(r->inv, h->machine, dc))
			inv_add_label(r, h->machine, location, slice_of("other"));
	add_regions(r, lists, region, dc);
	connect_power(r, lists);
}

static void finish_devices(struct devices *devices)
{
	struct netbox_lists *lists = devices->lists;

	VEC_EACH(device, &devices->all)
		add_device(devices, device);
	lists->first = lists->any ? lists->first : devices->r->source;
	lists->last = devices->r->source;
	lists->any = true;
	inv_call_at_end(devices->r, combine_lists);
	free_all(devices->all.at, devices->names.slots);
}

/* ---- pages of the API ---- */

#define PAGES_FORM(name, is_of_machines) \
	{ \
		.id = (name), .interpretation = INTERPRET_MORE, .lacks_only_rows = (is_of_machines), \
		.text = "{file} has only some pages of its list", \
		.fix = \
			"import all pages together: 'faultline import --how netbox' has a loop that gets them", \
		.message = \
			"this is one page of the list: 'next' has the address of the following one; import all pages together", \
	}
static const struct unknown_form device_pages = PAGES_FORM("devices", true),
								 site_pages = PAGES_FORM("sites", false),
								 feed_pages = PAGES_FORM("feeds", false);

struct page_rows { void (*read)(struct jr *j, void *target); void *target; uint64_t n; };

static void read_page_row(struct jr *j, void *target)
{
	struct page_rows *rows = target;

	rows->n++;
	rows->read(j, rows->target);
}

static void read_page(struct reader *r, const struct unknown_form *pages,
                      void (*read_row)(struct jr *j, void *target), void *target)
{
	struct page_rows rows = {read_row, target, 0};
	struct slice count = {0}, next = {0}, previous = {0};
	uint64_t total = 0;

	read_json(r, &rows, {"count", .text = &count}, {"next", .text = &next},
	          {"previous", .text = &previous}, {"results[]", .call = read_page_row});
	slice_uint(count, &total);
	inv_add_page(r, pages, (struct list_page){
		.rows = rows.n, .total = total, .continues = next.len, .is_first = !previous.len,
	});
}

/* ---- GET /api/dcim/devices/ ---- */

static void read_device(struct jr *j, void *target)
{
	struct device d = {.where = j->token};

	jr_read(j, &d, {"name", .text = &d.name}, {"position", .text = &d.position},
	        {"site.name", .text = &d.site}, {"location.name", .text = &d.location},
	        {"rack.name", .text = &d.rack}, {"rack.id", .text = &d.rack_id},
	        {"status.value", .text = &d.state}, {"status.label", .text = &d.state_label},
	        {"primary_ip.address", .text = &d.address});
	add_valid_device(target, &d);
}

static void read_devices(struct reader *r)
{
	struct devices devices = new_device_list(r);

	read_page(r, &device_pages, read_device, &devices);
	finish_devices(&devices);
}

/* ---- GET /api/dcim/sites/ ---- */

static void read_netbox_site(struct jr *j, void *target)
{
	struct reader *r = target;
	struct netbox_lists *lists = inv_kind_memory(r, sizeof(*lists));
	struct site site = {.next = lists->sites};

	jr_read(j, NULL, {"name", .text = &site.name}, {"region.name", .text = &site.region});
	if (site.name.len && site.region.len)
		lists->sites = arena_copy(&r->inv->arena, &site, sizeof(site));
}

/* ---- GET /api/dcim/power-feeds/ ---- */

/*
 * Skips feeds that are planned or switched off. A failed feed is kept, because it will be repaired.
 * A panel is identified by its ID, because its name may not be unique.
 */
static void read_power_feed(struct jr *j, void *target)
{
	struct reader *r = target;
	struct netbox_lists *lists = inv_kind_memory(r, sizeof(*lists));
	struct power_feed feed = {.next = lists->feeds};
	struct slice where = j->token, id = {0}, name = {0}, state = {0};

	jr_read(j, NULL, {"rack.id", .text = &feed.rack_id}, {"power_panel.id", .text = &id},
	        {"power_panel.name", .text = &name}, {"status.value", .text = &state});
	if (!feed.rack_id.len || !id.len || !name.len || slice_is_any(state, "planned|offline"))
		return;
	feed.panel = inv_shared(r, id, "power", where);
	r->inv->shared.at[feed.panel].name = inv_copy_text(r, name);
	lists->feeds = arena_copy(&r->inv->arena, &feed, sizeof(feed));
}

/* Reads a list of sites or power feeds. */
static void read_other_list(struct reader *r)
{
	bool sites = !strcmp(r->shape->name, "sites");

	read_page(r, sites ? &site_pages : &feed_pages, sites ? read_netbox_site : read_power_feed, r);
	inv_call_at_end(r, combine_lists);
}

/* ---- the table of devices, exported as CSV ---- */

static bool has_device_headings(const struct csv *c)
{
	return csv_column(c, "Name") != SIZE_MAX && csv_column(c, "Status") != SIZE_MAX &&
	       csv_column(c, "Site") != SIZE_MAX && csv_column(c, "Rack") != SIZE_MAX;
}

/* Spreadsheets save tables with semicolons or tabs, too. */
static char find_device_separator(struct slice line)
{
	return slice_find(line, "Rack") ? csv_separator(line, ",;\t", has_device_headings) : '\0';
}

static bool is_device_table_heading(struct slice line)
{
	return find_device_separator(line);
}

static void read_device_table(struct reader *r)
{
	struct devices devices = new_device_list(r);
	struct text_lines lines = lines_of(r->text);
	CLEANUP(csv_release) struct csv c;

	while (lines_next(&lines) && !is_device_table_heading(lines.now))
		continue;
	csv_begin(&c, slice_between(lines.now.at, lines.end), find_device_separator(lines.now),
	          &r->inv->arena);
	if (!csv_next(&c) || !has_device_headings(&c)) {
		report_error(r, r->text, MSG_NETBOX_NO_HEADINGS);
		c.at = c.end;
	}
	size_t name = csv_column(&c, "Name"), state = csv_column(&c, "Status"),
	       site = csv_column(&c, "Site"), location = csv_column(&c, "Location"),
	       rack = csv_column(&c, "Rack"), position = csv_column(&c, "Position"),
	       address = csv_column(&c, "IP Address"), columns = c.cells.len;
	const struct slice headings = c.row;

	while (csv_next(&c)) {
		if (slice_equal(c.row, headings))
			continue; /* headings of another page */
		if (c.cells.len == columns && !c.open)
			add_valid_device(&devices, &(struct device){
				.name = csv_cell(&c, name), .state = csv_cell(&c, state),
				.site = csv_cell(&c, site), .location = csv_cell(&c, location),
				.rack = csv_cell(&c, rack), .position = csv_cell(&c, position),
				.address = csv_cell(&c, address), .where = c.row,
			});
		else if (c.at == c.end && c.cells.len > 1)
			report_truncated(r, c.row, MSG_NETBOX_LAST_ROW_CUT);
		else if (c.cells.len > 1) /* otherwise a prompt or the end of a fence */
			report_error(r, c.row, MSG_CSV_ROW_CELLS, c.cells.len, columns);
	}
	finish_devices(&devices);
}

static const struct export_shape netbox_shapes[] = {
	{.name = "devices", .form = FORM_JSON, .read = read_devices,
	 .marks = {"results[].site results[].rack"}},
	{.name = "sites", .form = FORM_JSON, .read = read_other_list,
	 .marks = {"results[].slug results[].region"}},
	{.name = "feeds", .form = FORM_JSON, .read = read_other_list,
	 .marks = {"results[].power_panel results[].rack"}},
	{.name = "table", .fits = is_device_table_heading, .single_words = true,
	 .read = read_device_table},
	{.name = "panels", .form = FORM_JSON, .marks = {"results[].powerfeed_count"}},
	{.name = NULL},
};
const struct kind netbox_kind = {.name = "netbox", .shapes = netbox_shapes};

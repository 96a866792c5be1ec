/*
 * minio - reads the drives of a deployment. Each erasure set becomes a shard, because an
 * object is in a single set. Sites that replicate each other are another service.
 *
 * Drives are added after the whole text was read. Some releases don't print the set of drives whose
 * server is offline, and the names of drives depend on all others.
 */
#include <inttypes.h>
#include <string.h>

#include "base/messages.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"

struct minio_drive {
	/* endpoint: "http://minio1:9000/mnt/d1" */
	struct slice endpoint, path, state, pool, set, index;
	struct slice host, where;
	struct slice capacity, used; /* in bytes; missing if they are 0 */
	struct slice server_state;
	bool healing;
};

struct minio_info {
	struct reader *r;
	uint32_t service;
	uint64_t parity;          /* for each set; UINT64_MAX: unknown */
	number_list sets, sizes;  /* for each pool: the number of sets, and of drives in each set */
	VEC(struct minio_drive) all;
	struct slice endpoint, state, list; /* for the current server; list: position of its drives */
};

struct deployment { /* one that an output describes, or that it lists as a site */
	struct deployment *next;
	const char *id;
	const char *site; /* NULL if `source` has its drives */
	uint16_t source;
};

static struct deployment **deployments(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct deployment *));
}

static void add_deployment(struct reader *r, struct deployment one)
{
	one.next = *deployments(r);
	one.source = r->source;
	*deployments(r) = arena_copy(&r->inv->arena, &one, sizeof(one));
}

/* ---- drives ---- */

/* Returns the directory of a drive. For an offline drive, it is only in the endpoint. */
static struct slice drive_path(const struct minio_drive *d)
{
	struct slice address = slice_after(d->endpoint, "://");
	const char *slash = slice_find(address, "/");

	if (d->path.len || !slash)
		return d->path.len ? d->path : d->endpoint;
	return slice_between(slash, address.at + address.len);
}

/* Returns a name such as "minio1-disk3", or "minio1-mnt-disk3-data" with the whole path. */
static struct slice drive_name(struct reader *r, const struct minio_drive *d, bool whole)
{
	struct slice path = drive_path(d), part = whole ? path : slice_after_last(path, '/'),
	             host = slice_before(d->host, ".");

	if (whole && slice_begins(part, "/"))
		part = slice_from(part, 1);
	char *name = arena_printf(&r->inv->arena, "%.*s-%.*s", SLICE_ARGS(host), SLICE_ARGS(part));
	for (char *c = name; *c; c++)
		*c = *c == '/' ? '-' : *c;
	return slice_of(name);
}

/* Returns whether short names are ambiguous, as for /mnt/disk1/data and /mnt/disk2/data. */
static bool has_duplicate_names(const struct minio_info *info)
{
	CLEANUP(table_release) struct table names = {0};

	VEC_EACH(drive, &info->all) {
		uint64_t key = slice_hash(drive_name(info->r, drive, false));
		if (!table_add_new(&names, key))
			return true;
	}
	return false;
}

/*
 * Returns whether a drive is drive 0 of the first set. Until 2024, MinIO printed this for all
 * drives of an offline server.
 */
static bool is_first_drive(const struct minio_drive *d)
{
	return slice_is(d->pool, "0") && slice_is(d->set, "0") && slice_is(d->index, "0");
}

static const struct unknown_form no_set = {
	.id = "sets", .interpretation = INTERPRET_MORE,
	.text = "offline [drive doesn't|drives don't] say which [set it is|sets they are] in",
	.fix = "ask again when all servers are online",
	.message = MSG_MINIO_DRIVE_WITHOUT_SET,
}, not_listed = {
	.id = "drives", .interpretation = INTERPRET_MORE,
	.text = "[drive is|drives are] counted but not listed",
	.run = "mc admin info --json ALIAS",
	.message = MSG_MINIO_DRIVES_MISSING,
}, other_state = {
	.id = "errors", .interpretation = INTERPRET_STATE, .starts_down = true,
	.text = MSG_UNKNOWN_STATE,
};

/* In place of a state, a drive can have the text of an error. */
static void set_drive_state(struct reader *r, uint32_t drive, const struct minio_drive *d)
{
	if (state_of_word(r, d->server_state) == SEEN_DOWN)
		inv_set_flags(r, drive, FOUND_DOWN);
	else if (d->state.len && state_of_word(r, d->state) == SEEN_NOTHING)
		inv_add_detail(r, inv_unknown_add_machine(r, d->where, &other_state, drive), d->state);
	else
		inv_state_word(r, drive, d->state, d->where);
}

/* Shards are sorted by name, so those of pool 0 come first. A selection of them has no number. */
static void set_first_pool(const struct minio_info *info, size_t first_shard)
{
	struct reader *r = info->r;
	const struct import_options *options = &r->inv->options;
	unsigned n = 0;

	if (r->inv->shards.len < first_shard + 2 || options->in_file || options->nonly ||
	    options->nexcept)
		return;
	for (size_t i = first_shard; i < r->inv->shards.len; i++) {
		const struct found_shard *shard = &r->inv->shards.at[i];

		n += slice_begins((struct slice){shard->at, shard->len}, "pool-0-");
	}
	if (n)
		inv_set_parameter(r, info->service, "first_pool", inv_printf(r, "%u", n));
}

static void add_drives(struct minio_info *info)
{
	struct reader *r = info->r;
	uint32_t host = inv_level(r, slice_of("host"));
	bool whole = has_duplicate_names(info);
	uint64_t expected = 0, sets = 0;
	size_t first = 0;

	VEC_EACH(one, &info->all)
		first += is_first_drive(one);
	VEC_EACH(set, &info->sets)
		sets += *set < MAX_REPLICAS ? *set : MAX_REPLICAS;
	VEC_EACH(d, &info->all) {
		bool unknown = !d->path.len && first > 1 && is_first_drive(d) && sets != 1;
		if (unknown || slice_begins(d->set, "-")) {
			inv_add_unknown(r, d->where, &no_set);
			continue;
		}
		uint32_t drive = inv_machine(r, drive_name(r, d, whole), d->where);
		struct slice set = inv_printf(r, "pool-%.*s-set-%.*s", SLICE_ARGS(d->pool), SLICE_ARGS(d->set));
		inv_add_label(r, drive, host, d->host);
		set_drive_state(r, drive, d);
		inv_set_disk(r, drive, read_disk_number(r, d->capacity, 1),
		             read_disk_number(r, d->used, 1));
		inv_add_replica(r, inv_shard(r, info->service, set, d->where), drive, ROLE_VOTER, 1);
		if (d->healing)
			inv_mark_lagging(r);
	}
	for (size_t i = 0; i < info->sets.len && i < info->sizes.len; i++)
		if (info->sets.at[i] < 1u << 20 && info->sizes.at[i] < 1u << 10)
			expected += info->sets.at[i] * info->sizes.at[i];
	if (info->all.len < expected)
		inv_add_unknown(r, r->text, &not_listed)->n += expected - info->all.len - 1;
}

/* A drive without a format is new or was replaced, and has no data yet. */
static void read_drive(struct jr *j, void *target)
{
	struct minio_info *info = target;
	struct minio_drive d = {.host = host_of(info->endpoint), .where = j->token};

	jr_read(j, &d, {"endpoint", .text = &d.endpoint}, {"path", .text = &d.path},
	        {"healing", .flag = &d.healing}, {"state", .text = &d.state},
	        {"pool_index", .text = &d.pool}, {"set_index", .text = &d.set},
	        {"disk_index", .text = &d.index}, {"totalspace", .text = &d.capacity},
	        {"usedspace", .text = &d.used});
	d.server_state = info->state;
	if (!d.set.len)
		jr_fail(j, d.where, "a drive must have 'set_index', which MinIO prints since 2022");
	else if (!d.path.len && !d.endpoint.len)
		jr_fail(j, d.where, "a drive must have 'path' or 'endpoint'");
	else
		vec_push(&info->all, d);
}

/* ---- servers and sets ---- */

static void read_minio_server(struct jr *j, void *target)
{
	struct minio_info *info = target;
	struct jr drives;

	info->endpoint = info->state = info->list = (struct slice){0};
	jr_read(j, info, {"endpoint", .text = &info->endpoint}, {"state", .text = &info->state},
	        {"drives", .place = &info->list}, {"disks", .place = &info->list});
	jr_reopen(j, info->list, &drives);
	jr_each(&drives, read_drive, info);
	if (drives.fault)
		jr_fail(j, drives.token, drives.fault);
}

/* Sets how many drives of a set hold data. Without the parity, it can be all of them. */
static void set_data_drives(const struct minio_info *info)
{
	static const struct unknown_form no_parity = {
		.id = "parity", .interpretation = INTERPRET_VALUE, .text = MSG_MINIO_NO_PARITY,
		.run = "mc admin info --json ALIAS",
	};
	struct reader *r = info->r;
	uint64_t drives = info->sizes.len ? info->sizes.at[0] : 0;

	if (!drives)
		inv_lacks_field(r, r->text, slice_of("totalDrivesPerSet"));
	else if (info->parity == UINT64_MAX)
		inv_add_unknown_value(r, r->text, &no_parity, info->service, kind_text(r, "data"),
		                      inv_printf(r, "%" PRIu64, drives).at);
	else if (drives > info->parity)
		inv_set_parameter(r, info->service, kind_text(r, "data"),
		                  inv_printf(r, "%" PRIu64, drives - info->parity));
}

static void read_info(struct reader *r)
{
	struct minio_info info = {
		.r = r, .service = inv_service(r, (struct slice){0}, r->text), .parity = UINT64_MAX,
	};
	struct slice id = {0};

	read_json(r, &info, {"info.servers[]", .call = read_minio_server},
	          {"info.deploymentID", .text = &id},
	          {"info.backend.standardSCParity", .number = &info.parity},
	          {"info.backend.totalSets[]", .numbers = &info.sets},
	          {"info.backend.totalDrivesPerSet[]", .numbers = &info.sizes});
	if (id.len)
		add_deployment(r, (struct deployment){.id = inv_copy_text(r, id)});
	const size_t first_shard = r->inv->shards.len;
	add_drives(&info);
	set_first_pool(&info, first_shard);
	set_data_drives(&info);
	free_all(info.all.at, info.sets.at, info.sizes.at);
}

/* ---- site replication ---- */

/* A site is one machine, because the output has only its address, such as a load balancer's. */
static void read_site(struct jr *j, void *target)
{
	static const struct unknown_form no_states = {
		.id = "sites", .interpretation = INTERPRET_STATE,
		.text = MSG_MINIO_NO_STATES,
		.fix = "see 'mc admin replicate status ALIAS'",
	};
	struct reader *r = target;
	struct slice where = j->token, name = {0}, endpoint = {0}, id = {0};

	jr_read(j, NULL, {"name", .text = &name}, {"endpoint", .text = &endpoint},
	        {"deploymentID", .text = &id});
	if (!name.len) {
		jr_fail(j, where, "a site must have 'name'");
		return;
	}
	uint32_t service = inv_service(r, slice_of("sites"), where);
	uint32_t shard = inv_shard(r, service, slice_of("sites"), where);
	uint32_t machine = inv_machine(r, inv_printf(r, "%.*s-site", SLICE_ARGS(name)), where);

	r->inv->services.at[service].single = true;
	inv_set_system(r, shard, "sites");
	inv_add_label(r, machine, inv_level(r, slice_of("site")), name);
	inv_add_label(r, machine, inv_level(r, slice_of("host")), host_of(endpoint));
	inv_unknown_add_machine(r, where, &no_states, machine);
	inv_add_replica(r, shard, machine, ROLE_VOTER, 1);
	add_deployment(r, (struct deployment){
		.id = inv_copy_text(r, id), .site = inv_copy_text(r, name),
	});
}

static void put_drives_in_site(struct reader *r, uint16_t source, const char *site)
{
	uint32_t level = inv_level(r, slice_of("site"));

	for (uint32_t i = 0; i < r->inv->machines.len; i++)
		if (r->inv->machines.at[i].source == source)
			inv_add_label(r, i, level, slice_of(site));
}

static void find_sites_of_drives(struct reader *r)
{
	for (const struct deployment *drives = *deployments(r); drives; drives = drives->next) {
		const struct deployment *site = drives->site ? NULL : *deployments(r);

		while (site && !(site->site && !strcmp(site->id, drives->id)))
			site = site->next;
		if (site)
			put_drives_in_site(r, drives->source, site->site);
	}
}

static void read_sites(struct reader *r)
{
	read_json(r, r, {"sites[]", .call = read_site});
	inv_call_at_end(r, find_sites_of_drives);
}

static const struct export_shape minio_shapes[] = {
	{.name = "info", .form = FORM_JSON, .read = read_info,
	 .marks = {"info.servers[].endpoint info.backend.backendType"}},
	{.name = "sites", .form = FORM_JSON, .read = read_sites,
	 .marks = {"sites[].endpoint sites[].deploymentID"}},
	{.name = "people", .marks = {"^Drives: */* OK"}},
	{.name = NULL},
};
const struct kind minio_kind = {.name = "minio", .shapes = minio_shapes, .lagging_votes = true};

/* client_table - what the clients in each region see, as a table and as JSON */
#include "cmd/latency/client_table_p.h"
#include "cmd/latency/latency_report.h"
#include "output/design_parts.h"
#include "words/document/document_columns.h"

enum { CLIENTS_IN_TABLE = 18 };

/* ---- text ---- */

static const char *name_route_time(struct document *doc, const struct client_route *route)
{
	if (route->time == DURATION_NONE)
		return route->fails ? "stopped" : "unknown";
	return document_text(doc, "%s{time %jd}%s", route->is_bound ? "up to " : "", route->time,
	                     route->may_be_stale ? "*" : "");
}

static void add_route_cell(struct document *doc, const struct client_route *now,
                           const struct client_route *before)
{
	const enum tone tone = duration_exceeds(now->time, before->time) ? TONE_WARNING : TONE_PLAIN;

	if (now->time == before->time || before->time == DURATION_NONE)
		document_cell(doc, now->fails ? TONE_BAD : TONE_PLAIN, "%s", name_route_time(doc, now));
	else
		document_cell(doc, now->fails ? TONE_BAD : tone, "%s, was {time %jd}",
		              name_route_time(doc, now), before->time);
}

static void add_server_cell(struct document *doc, const struct regional_client *c)
{
	const domain_id server = regional_client_server(doc->model, c, c->now);

	if (server == NO_DOMAIN)
		document_cell(doc, TONE_FAINT, "-");
	else if (c->has_moved)
		document_cell(doc, TONE_WARNING, "{place %u}, was {place %u}", server,
		              regional_client_server(doc->model, c, c->before));
	else
		document_cell(doc, TONE_PLAIN, "{place %u}", server);
}

static void add_client_notes(struct document *doc, const struct regional_client *c)
{
	if (c->wait)
		document_line(
			doc, LABEL_PAUSES, "clients of {service %u} in {place %u} wait {exact %jd} for %s",
			c->service, c->site, c->wait,
			doc->model->services[c->service].sem.reaches_own_site ? "DNS" : "the new route");
	else if (c->has_moved)
		document_line(doc, LABEL_ASSUMES, "clients find another site at once; set 'reroute'");
	if (c->now[REQUEST_WRITE].has_provider)
		document_line(doc, LABEL_NOT_CHECKED, "the time for external providers");
}

static bool has_changed_route(const struct regional_client *c)
{
	return c->has_moved || c->now[REQUEST_READ].time != c->before[REQUEST_READ].time ||
	       c->now[REQUEST_WRITE].time != c->before[REQUEST_WRITE].time;
}

void document_add_clients(struct document *doc, const regional_clients *all)
{
	size_t room = document_limit(doc, all->len, CLIENTS_IN_TABLE);
	uint32_t named = NO_SERVICE;
	bool has_stale_cell = false;

	VEC_EACH(c, all) /* these always have a row */
		room -= room && has_changed_route(c);
	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_WORDS, "Clients in");
	document_column(doc, COLUMN_OF_WORDS, "Served by");
	document_column(doc, COLUMN_OF_AMOUNTS, "Write");
	document_column(doc, COLUMN_OF_AMOUNTS, "Read");
	VEC_EACH(c, all) {
		if (!has_changed_route(c) && !room)
			continue;
		room -= !has_changed_route(c);
		document_row(doc);
		document_cell(doc, TONE_PLAIN, "%s",
		              c->service == named ? "" : design_service_name(doc, c->service));
		named = c->service;
		document_cell(doc, TONE_PLAIN, "{place %u}", c->site);
		add_server_cell(doc, c);
		for (enum request_kind kind = 0; kind < REQUESTS; kind++)
			add_route_cell(doc, &c->now[kind], &c->before[kind]);
		ARRAY_EACH(route, c->now, REQUESTS)
			has_stale_cell |= route->may_be_stale && route->time != DURATION_NONE;
		add_client_notes(doc, c);
	}
	document_add_rest(doc, all->len - doc->rows.len, "row", "rows");
	document_line(doc, LABEL_ASSUMES,
	              "one round trip for each dependency, and no time for processing");
	if (has_stale_cell)
		document_line(doc, LABEL_TERMS, "* the nearest copy answers, and its data can be stale");
}

static duration added_time(const struct regional_client *c, enum request_kind kind)
{
	if (c->now[kind].time == DURATION_NONE || c->before[kind].time == DURATION_NONE)
		return 0;
	return c->now[kind].time - c->before[kind].time;
}

bool add_headline_of_clients(struct document *doc, const regional_clients *all)
{
	const struct regional_client *worst = NULL;
	enum request_kind slowest = REQUEST_WRITE;

	VEC_EACH(c, all) {
		if (c->now[REQUEST_WRITE].fails) {
			document_headline(doc, "outage", TONE_BAD,
			                  "clients of {service %u} in {place %u} can't write.", c->service,
			                  c->site);
			return true;
		}
		for (enum request_kind kind = 0; kind < REQUESTS; kind++)
			if (added_time(c, kind) > (worst ? added_time(worst, slowest) : 0)) {
				worst = c;
				slowest = kind;
			}
	}
	if (worst)
		document_headline(
			doc, "slower", TONE_WARNING,
			"a %s %s {service %u} takes {time %jd} in {place %u}, instead of {time %jd}.",
			request_names[slowest],
			service_only_routes(&doc->model->services[worst->service]) ? "through" : "of",
			worst->service, worst->now[slowest].time, worst->site, worst->before[slowest].time);
	return worst != NULL;
}

/* ---- JSON ---- */

void clients_json(struct json *j, const struct latency_report *r)
{
	json_open_array(j, "clients");
	VEC_EACH(c, r->clients) {
		json_add(j, "{service: name %u, in: place %u, served_by: place %u",
		         r->model->services[c->service].name, c->site,
		         regional_client_server(r->model, c, c->now));
		json_ms(j, "write_ms", c->now[REQUEST_WRITE].time);
		json_ms(j, "read_ms", c->now[REQUEST_READ].time);
		if (r->before) {
			json_add(j, "served_by_before: place %u",
			         regional_client_server(r->model, c, c->before));
			json_ms(j, "write_ms_before", c->before[REQUEST_WRITE].time);
			json_ms(j, "read_ms_before", c->before[REQUEST_READ].time);
		}
		if (c->has_moved)
			json_ms(j, "reroute_ms", c->wait);
		json_add(j, "upper_bound: ?!%d}",
		         c->now[REQUEST_WRITE].is_bound || c->now[REQUEST_READ].is_bound);
	}
	json_close(j);
}

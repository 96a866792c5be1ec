/* client_table - what the clients in each region see */
#ifndef CMD_LATENCY_CLIENT_TABLE_P_H
#define CMD_LATENCY_CLIENT_TABLE_P_H

#include "cmd/latency/latency_report.h"
#include "output/json.h"

/* Adds the table and its lines. Of many rows, it keeps all that have changed. */
void document_add_clients(struct document *doc, const regional_clients *all);
/* Sets a headline and returns true if some clients can't write, or wait longer than before. */
bool add_headline_of_clients(struct document *doc, const regional_clients *all);
/* Writes the array `clients`. */
void clients_json(struct json *j, const struct latency_report *r);

#endif

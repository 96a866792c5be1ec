/* file_changes - how a file has changed since a session saved it. */
#ifndef OUTPUT_LOG_FILE_CHANGES_H
#define OUTPUT_LOG_FILE_CHANGES_H

#include "sql/journal/journal.h"

/*
 * Adds how a file and the files it includes have changed since they were saved: "cluster.yaml is
 * unchanged" or "cluster.yaml has changed since: shard orders/orders-1 was added". The text is
 * clean.
 */
void sb_add_file_changes(struct strbuf *sb, const struct saved_session *e);

#endif

/* job_names - whether the name of a host, or of a group of hosts, stands for a job */
#ifndef MODEL_JOB_NAMES_H
#define MODEL_JOB_NAMES_H

#include <stdbool.h>

#include "model/model.h"
#include "model/roles.h"

/*
 * Returns whether a host's name tells no job. It is then a spare's, such as spare-2, or generic,
 * such as n3, node07, fra-srv-1 or ip-10-0-3-7.
 */
bool host_name_tells_no_job(const struct model *m, domain_id host);
/* Returns whether a host is named for backups with ROLE_BACKUP, or else for tiebreakers. */
bool host_name_tells_role(const struct model *m, domain_id host, enum role role);
/* Returns whether a group is named after spares, all machines, or a domain with machines in it. */
bool group_name_tells_no_job(const struct model *m, const char *name);

#endif

/* left_out_services - finds the services that a file must lose so that the others can be loaded */
#ifndef LOADER_LEFT_OUT_SERVICES_P_H
#define LOADER_LEFT_OUT_SERVICES_P_H

#include "loader/loader.h"
#include "loader/loader_p.h"

/* Notes that a service names another one, which may not have been read yet. */
void note_service_reference(struct loader *l, uint32_t service, const char *other);
/* Lists l->unknown_services, and all that refer to them, directly or not. */
void list_left_out_services(const struct loader *l, struct left_out_services *ret);
/* Sets `is_occupied` of the domains that have replicas of the services that are left out. */
void mark_hosts_of_left_out(struct loader *l);
/* Returns whether the source is loaded without this service. */
bool is_left_out(const struct loader *l, const char *service);

#endif

/* packed_losses - sends the losses of services from a child process, as bytes */
#ifndef UI_CORE_PACKED_LOSSES_P_H
#define UI_CORE_PACKED_LOSSES_P_H

#include "analysis/whatif/damage.h"
#include "analysis/whatif/service_losses.h"

/* Adds the losses as bytes, to send them from a child process. Their number isn't included. */
void pack_losses(struct strbuf *sb, const service_losses *losses);
/* Copy the next part of what a child process has sent, and advance *bytes past it. */
void take_bytes(const char **bytes, void *ret, size_t size);
service_losses take_losses(const char **bytes, size_t n);
void pack_damage(struct strbuf *sb, const struct damage *d);
/* Returns the damage of the services of a model, and advances past its bytes. */
struct damage take_damage(const char **bytes, const struct model *m);

#endif

/* packed_losses - sends the losses and the damage of services from a child process, as bytes */
#include "ui/core/packed_losses_p.h"

#include <string.h>

void pack_losses(struct strbuf *sb, const service_losses *losses)
{
	VEC_EACH(loss, losses)
		sb_addn(sb, (const char *)loss, sizeof(*loss));
}

void take_bytes(const char **bytes, void *ret, size_t size)
{
	memcpy(ret, *bytes, size);
	*bytes += size;
}

service_losses take_losses(const char **bytes, size_t n)
{
	service_losses losses = {0};

	for (size_t i = 0; i < n; i++) {
		struct service_loss loss;

		take_bytes(bytes, &loss, sizeof(loss));
		vec_push(&losses, loss);
	}
	return losses;
}

void pack_damage(struct strbuf *sb, const struct damage *d)
{
	sb_addn(sb, (const char *)d, sizeof(*d));
	VEC_EACH(service, &d->services)
		sb_addn(sb, (const char *)service, sizeof(*service));
}

struct damage take_damage(const char **bytes, const struct model *m)
{
	struct damage sent;

	take_bytes(bytes, &sent, sizeof(sent));
	struct damage d = {.model = m, .is_forecast = sent.is_forecast, .doubted = sent.doubted};

	for (size_t i = 0; i < sent.services.len; i++) {
		struct service_damage service;

		take_bytes(bytes, &service, sizeof(service));
		vec_push(&d.services, service);
	}
	return d;
}

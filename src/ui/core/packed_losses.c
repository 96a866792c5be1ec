/* packed_losses - sends the losses of services from a child process, as bytes */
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

/* copy_limits - tells the confirmed limits of copies from the assumed ones */
#include "model/copy_limits.h"

#include <string.h>

#include "base/mem.h"
#include "model/model.h"
#include "model/offers.h"

/* A limit for a zone also holds for each rack in it. */
static bool is_limit_confirmed(const struct copies *c, struct copy_limit limit)
{
	ARRAY_EACH(sure, c->confirmed, c->nconfirmed)
		if (sure->level <= limit.level && sure->most <= limit.most)
			return true;
	return limit.most >= c->all;
}

const struct copy_limit *copies_unconfirmed_limit(const struct copies *c)
{
	for (uint8_t i = c->nlimits; i-- > 0;)
		if (!is_limit_confirmed(c, c->limits[i]))
			return &c->limits[i];
	return NULL;
}

void copies_keep_confirmed(struct copies *c)
{
	c->nlimits = c->nconfirmed;
	memcpy(c->limits, c->confirmed, sizeof(c->limits));
}

/* Adds the limits as a value for `anti_affinity`: "{zone: 2, rack: 1}". */
static void sb_add_copy_limits(struct strbuf *sb, const struct model *m, const struct copies *c)
{
	sb_addc(sb, '{');
	for (uint8_t i = c->nlimits; i-- > 0;)
		sb_addf(sb, "%s: %u%s", level_label(m, c->limits[i].level), (unsigned)c->limits[i].most,
		        i ? ", " : "");
	sb_addc(sb, '}');
}

void sb_add_spread_confirmation(struct strbuf *sb, const struct model *m, const struct service *sv,
                                const struct copies *c)
{
	if (offers_of(sv)->spread_setting) {
		sb_add(sb, offers_of(sv)->spread_setting);
		return;
	}
	sb_addf(sb, "%s: ", service_spread_key(sv));
	sb_add_copy_limits(sb, m, c);
}

/* setting_words - names the settings of a system that advice recommends to change. */
#include "words/setting_words.h"

#include <string.h>

#include "base/text.h"
#include "model/service.h"

void sb_add_setting_name(struct strbuf *sb, const struct service *sv, enum quorum_field field)
{
	static const char *const names[QUORUM_FIELDS] = {
		[QUORUM_WRITE] = "'write'", [QUORUM_READ] = "'read'", [QUORUM_ACK] = "'ack'",
		[QUORUM_REBUILD] = "'rebuild'", [QUORUM_FALLBACK_WRITE] = "'write'",
		[QUORUM_FALLBACK_READ] = "'read'", [QUORUM_FALLBACK_ACK] = "'ack'",
	};
	const struct parameter_names *set_by = &sv->set_by[field];

	if (!set_by->n)
		sb_add(sb, names[field]);
	for (uint32_t i = 0; i < set_by->n; i++) {
		sb_add(sb, i ? " or '" : "'");
		sb_add_clean(sb, set_by->at[i], strlen(set_by->at[i]));
		sb_add(sb, "'");
	}
}

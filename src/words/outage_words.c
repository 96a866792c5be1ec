/* outage_words - counts the shards in an outage: "writes and reads stop for 3 shards". */
#include "words/outage_words.h"

#include "words/phrases.h"

void sb_add_broken(struct strbuf *sb, unsigned targets, uint64_t shards)
{
	bool writes = targets >> TARGET_WRITES & 1, reads = targets >> TARGET_READS & 1,
	     data = targets >> TARGET_DATA & 1;

	sb_add(sb, writes && reads ? "writes and reads stop" :
	           writes          ? "writes stop" :
	           reads           ? "reads stop" :
	                             "");
	if (data)
		sb_add(sb, writes || reads ? " and data is at risk" : "data is at risk");
	sb_add_phrase(sb, NULL, " for {count %ju} [shard|shards]", shards);
}

void sb_add_all_broken(struct strbuf *sb, const uint64_t shards[TARGETS])
{
	unsigned added = 0;

	for (enum target t = 0; t < TARGETS; t++) {
		unsigned alike = 0;

		if (!shards[t] || added >> t & 1)
			continue;
		for (enum target other = t; other < TARGETS; other++)
			if (shards[other] == shards[t])
				alike |= 1u << other;
		sb_add(sb, added ? "; " : "");
		sb_add_broken(sb, alike, shards[t]);
		added |= alike;
	}
}

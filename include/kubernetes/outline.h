/*
 * outline - which workloads a manifest defines, or else which workloads it may apply to
 *
 * A *companion* is a file without workloads that has budgets, autoscalers, claims, storage classes
 * or ConfigMaps. `diff` compares a file together with its companions.
 */
#ifndef KUBERNETES_OUTLINE_H
#define KUBERNETES_OUTLINE_H

#include "base/shell_words.h"
#include "yaml/source.h"

/* Both lists are empty for a file with errors. */
struct manifest_outline {
	word_list workloads; /* their names, and the keys of Kafka topics */
	word_list keywords;  /* of a companion: a file that it applies to has one of them */
};

/* Fills a zeroed `ret`. The texts belong to the arena. */
void manifest_outline_read(const struct source *source, struct arena *a,
                           struct manifest_outline *ret);
/* Returns whether a companion may apply to a workload in a file. False for other outlines. */
bool manifest_outline_applies_to(const struct manifest_outline *companion,
                                 const struct source *file);

static inline void manifest_outline_release(struct manifest_outline *o)
{
	free_all(o->workloads.at, o->keywords.at);
}

#endif

/* hook_config - what pre-commit's configuration says about our hooks, which it doesn't pass on */
#ifndef INPUT_HOOK_CONFIG_H
#define INPUT_HOOK_CONFIG_H

#include <stdbool.h>

#include "base/mem.h"

#define PRE_COMMIT_CONFIG ".pre-commit-config.yaml"

struct yaml_node;
/* Returns whether an item of `hooks` runs "check" or "diff". */
bool hook_config_runs(const struct yaml_node *hook, const char *command);
/* Returns the ID of the hook that will compare versions, or NULL if none does. */
const char *hook_config_find_comparison(struct arena *a);

/* Returns the ID of the hook that runs "check" or "diff": `usual_id`, or a text in the arena. */
const char *hook_config_find_id(const char *command, const char *usual_id, struct arena *a);

/* Whether `check` reports on the same change, so that `diff` needn't repeat it. */
struct check_hook {
	bool may_run; /* pre-commit runs us, and nothing says that it leaves `check` out */
	bool has_run; /* it comes before `diff`, and git has started both */
	bool passes_warnings; /* it may have --fail-on=error */
};
struct check_hook hook_config_find_check(void);

#endif

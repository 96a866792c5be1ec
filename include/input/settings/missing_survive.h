/* missing_survive - FL452, which is only reported for those who ask for it by its code */
#ifndef INPUT_SETTINGS_MISSING_SURVIVE_H
#define INPUT_SETTINGS_MISSING_SURVIVE_H

#include "input/settings/repository_settings.h"
#include "model/model.h"

/* Who may ask for the findings. Both can be NULL. `prefix` is as for settings_apply(). */
struct survive_policy {
	const struct settings_file *settings;
	const struct selection *selection;
	size_t prefix;
};

/* Adds a note for each service without `survive`, if `severity` or --select names the code. */
void add_missing_survive(const struct survive_policy *asked, const struct source *source,
                         const struct model *m, struct diag_list *diags);

#endif

/* export_age - finds out how old the files are that an answer about "now" rests on */
#include "cmd/can/export_age.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#define FRESH_SECONDS 300 /* time enough to run the commands by hand, and to ask */

struct old_export export_find_oldest(const struct source *source)
{
	struct old_export oldest = {0};
	const time_t now = time(NULL);

	if (getenv("SOURCE_DATE_EPOCH")) /* the output must not depend on the clock */
		return oldest;
	for (size_t i = 1; i < source_nfiles(source); i++) {
		const struct source *file = source_file(source, i);
		struct stat st;

		if (!file->is_export || stat(file->name, &st) != 0 || !S_ISREG(st.st_mode))
			continue;
		const int64_t seconds = (int64_t)(now - st.st_mtime);

		if (seconds > FRESH_SECONDS && seconds > oldest.seconds)
			oldest = (struct old_export){file->name, seconds};
	}
	return oldest;
}

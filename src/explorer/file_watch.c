/* file_watch - notices that the explored files have changed on disk */
#include "explorer/file_watch_p.h"

#include <sys/stat.h>

#include "explorer/save_edits_p.h"

static uint64_t current_stamp(const struct source *file)
{
	struct stat st;

	return *file->name != '<' && stat(file->name, &st) == 0 ? source_stamp(&st) : 0;
}

static uint64_t earliest_stamp(const struct source *file)
{
	return *file->name != '<' && file->stamp ? file->stamp : current_stamp(file);
}

static uint64_t join_stamps(const struct explorer_model *w,
                            uint64_t (*stamp_of)(const struct source *file))
{
	const struct source *source = &without_edits(w)->subject.source;
	uint64_t joined = 0;

	for (size_t i = 0; i < source_nfiles(source); i++) {
		const uint64_t stamp = stamp_of(source_file(source, i));

		if (stamp)
			joined = hash_mix(joined ^ stamp);
	}
	return joined;
}

uint64_t stamp_on_disk(const struct explorer_model *w)
{
	return join_stamps(w, current_stamp);
}

uint64_t stamp_when_read(const struct explorer_model *w)
{
	return join_stamps(w, earliest_stamp);
}

void label_changed_files(const struct explorer_session *s)
{
	const struct explorer_model *w = s->current;

	if (s->poller || w->session || stamp_on_disk(w) == s->stamp)
		return;
	if (w->subject.imported.any || !do_files_have_edits(w, ui_saved_edits(w->ui)))
		ui_set_file_problem(w->ui, FILE_HAS_CHANGED);
}

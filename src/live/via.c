/* via - runs the commands that read a cluster somewhere else, as --via says */
#include "live/via.h"

#include "base/path.h"
#include "base/shell_words.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "live/secrets.h"

/*
 * ssh and programs with an option -c pass the command to a shell. The option -t of containers is
 * removed, because the output isn't for a terminal.
 */
int via_read(struct via *ret, const char *text, struct arena *a)
{
	CLEANUP(vec_release) word_list words = {0};
	const char *why = "there is no command";
	bool container = false;

	*ret = (struct via){0};
	if (!text)
		return EXIT_OK;
	if (!shell_split_words(text, a, &words, &why) || !words.len)
		return report_usage_error("--via: %s", why); /* its text can have a password */
	for (size_t i = 0; i < words.len; i++) {
		const char *word = words.at[i], *name = path_file_name(word);

		container |= words_contain("docker podman nerdctl kubectl oc", name);
		ret->quotes |= !strcmp(name, "ssh");
		if (container && (!strcmp(word, "-t") || !strcmp(word, "--tty")))
			continue;
		vec_push(&ret->words,
		         container && (!strcmp(word, "-it") || !strcmp(word, "-ti")) ? "-i" : word);
	}
	sb_add_without_secrets(a, NULL, ret->words.at, ret->words.len, &ret->shown);
	const char *last = words.at[words.len - 1];
	ret->quotes |= !strcmp(last, "-c") || !strcmp(last, "--command");
	return EXIT_OK;
}

const char *const *via_words(const struct via *via, const word_list *command, bool shown,
                             struct arena *a)
{
	CLEANUP(vec_release) word_list all = {0};

	VEC_EACH(word, shown ? &via->shown : &via->words)
		vec_push(&all, *word);
	if (via->quotes) {
		CLEANUP(sb_release) struct strbuf quoted = {0};

		sb_add_shell_words(&quoted, command->at);
		vec_push(&all, arena_strdup(a, sb_text(&quoted)));
		vec_push(&all, NULL);
	} else {
		vec_append_all(&all, command);
	}
	return ARENA_COPY(a, &all);
}

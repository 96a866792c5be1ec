/*
 * completion_command - `faultline completion`: scripts for shell completion.
 *
 * The scripts only call the hidden command 'complete', see cmd/complete_line_p.h. If faultline was
 * typed with a path, they call that program, otherwise the installed one.
 */
#include <stdio.h>
#include <string.h>

#include "cli/command.h"
#include "cli/shared_options.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

static const char bash_script[] =
	"# bash completion for faultline, written by 'faultline completion bash'\n"
	"_faultline() {\n"
	"\tlocal program=${COMP_WORDS[0]} line last\n"
	"\t[[ $program == */* ]] || program=faultline\n"
	"\tprogram=${program/#\\~\\//$HOME/}\n"
	"\tCOMPREPLY=()\n"
	"\twhile IFS= read -r line; do\n"
	"\t\tCOMPREPLY+=(\"$line\")\n"
	"\tdone < <(\"$program\" complete --bash \"${COMP_WORDS[@]:1:COMP_CWORD}\" 2>/dev/null)\n"
	"\tlast=$((${#COMPREPLY[@]} - 1))\n"
	"\tif ((last < 0)); then\n"
	"\t\tcompopt +o bashdefault +o default 2>/dev/null || : # no file's name makes sense here\n"
	"\telif [[ -z ${COMPREPLY[last]} ]]; then\n"
	"\t\tunset 'COMPREPLY[last]'\n"
	"\tfi\n"
	"}\n"
	"complete -o bashdefault -o default -F _faultline faultline\n";

static const char zsh_script[] =
	"#compdef faultline\n"
	"# zsh completion for faultline, written by 'faultline completion zsh'\n"
	"_faultline() {\n"
	"\tlocal program=${(Q)words[1]} typed=${(Q)PREFIX} line files\n"
	"\tlocal -a offered shown\n"
	"\t[[ $program == */* ]] || program=faultline\n"
	"\twhile IFS= read -r line; do\n"
	"\t\tif [[ -z $line ]]; then\n"
	"\t\t\tfiles=1\n"
	"\t\telse\n"
	"\t\t\toffered+=(\"${line%%$'\\t'*}\")\n"
	"\t\t\tshown+=(\"${${line%%$'\\t'*}//:/\\\\:}:${line#*$'\\t'}\")\n"
	"\t\tfi\n"
	"\tdone < <(\"${program/#\\~\\//$HOME/}\" complete --line \"${(@Q)words[2,CURRENT-1]}\" \"$typed\" 2>/dev/null)\n"
	"\tif (( $#offered )); then\n"
	"\t\tzformat -a shown '  -- ' \"${shown[@]}\"\n"
	"\t\tcompadd -U -l -d shown -a offered\n"
	"\t\t# dc-b/rack-1 for \"rack\": whole words in turn, not what they have in common\n"
	"\t\tif (( ${#${(@)offered:#${(b)typed}*}} )); then compstate[insert]=menu; fi\n"
	"\tfi\n"
	"\tif [[ -n $files ]]; then _files; fi\n"
	"}\n"
	"if [ \"$funcstack[1]\" = _faultline ]; then _faultline \"$@\"; else compdef _faultline faultline; fi\n";

static const char fish_script[] =
	"# fish completion for faultline, written by 'faultline completion fish'\n"
	"function __faultline_offer\n"
	"\tset -l words (commandline -opc)\n"
	"\tset -l typed (commandline -ct)\n"
	"\tset -l meant (string unescape -- $typed; or string trim -l -c '\"\\'' -- $typed)\n"
	"\tset -l program (string replace -r '^~/' $HOME/ -- $words[1])\n"
	"\tstring match -q '*/*' -- $program; or set program faultline\n"
	"\tset -e words[1]\n"
	"\tfor line in ($program complete --line $words \"$meant\" 2>/dev/null)\n"
	"\t\tif test -n \"$line\"\n"
	"\t\t\techo $line\n"
	"\t\telse\n"
	"\t\t\t__fish_complete_path $typed\n"
	"\t\tend\n"
	"\tend\n"
	"end\n"
	"complete -c faultline -f -a '(__faultline_offer)'\n";

static int run_completion(const struct invocation *call)
{
	const struct input_request *in = call->request;
	static const struct {
		const char *shell, *script;
	} scripts[] = {{"bash", bash_script}, {"zsh", zsh_script}, {"fish", fish_script}};

	if (in->nwords != 1)
		return report_usage_error("missing shell name: bash, zsh or fish");
	for (size_t i = 0; i < COUNT_OF(scripts); i++) {
		if (strcmp(scripts[i].shell, in->words[0]))
			continue;
		fputs(scripts[i].script, stdout);
		return EXIT_OK;
	}
	return report_usage_error("no completion for '%s'; supported shells: bash, zsh, fish",
	                          in->words[0]);
}

const struct command completion_command = {
	.name = "completion",
	.topic = TOPIC_REFERENCE,
	.arguments = "bash|zsh|fish",
	.summary = "generate shell completion scripts",
	.examples = "  eval \"$(faultline completion bash)\"\n",
	.about =
		"Prints the completion script for a shell. 'make install' installs it automatically.\n",
	.options = no_options,
	.run = run_completion,
};

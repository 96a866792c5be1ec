/* exit_status - the exit statuses of all commands */
#ifndef IO_EXIT_STATUS_H
#define IO_EXIT_STATUS_H

/*
 * EXIT_FINDINGS also stands for an invalid file or a refusal. EXIT_STOPPED means that results are
 * incomplete, because of a time limit or Ctrl-C. See docs/ci.md.
 */
enum { EXIT_OK = 0, EXIT_FINDINGS = 1, EXIT_USAGE = 2, EXIT_IO = 3, EXIT_STOPPED = 4 };

static inline int worse_status(int a, int b)
{
	return a > b ? a : b;
}

#endif

/* repository - the Git repository of a file */
#ifndef BASE_REPOSITORY_H
#define BASE_REPOSITORY_H

/*
 * Returns the nearest directory with a ".git", which is a file in a worktree. Starts with `folder`
 * itself. Returns NULL if there is none. The caller frees it.
 */
char *repository_above(const char *folder);

#endif

/* version - prints the version and how the program was built */
#include "cmd/version_p.h"

#include <stdio.h>

#include "base/version.h"

/* The Makefile sets these. Other builds may not. */
#ifndef BUILT_FLAGS
#define BUILT_FLAGS "unknown flags"
#endif
#ifndef BUILT_FOR
#define BUILT_FOR "an unknown machine"
#endif
#ifndef BUILT_LIBRARIES
#define BUILT_LIBRARIES "unknown"
#endif

#ifdef __clang__
#define COMPILER "clang " __clang_version__
#else
#define COMPILER "gcc " __VERSION__
#endif

#ifdef NOTUI
#define EXPLORER "left out (NOTUI)"
#else
#define EXPLORER "built in"
#endif

void print_version(void)
{
	puts("faultline " FAULTLINE_VERSION "\n"
	     "compiler:  " COMPILER ", for " BUILT_FOR ", " BUILT_FLAGS "\n"
	     "libraries: " BUILT_LIBRARIES "\n"
	     "explorer:  " EXPLORER);
}

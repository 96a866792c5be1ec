/* program - see program.h */
#include "lib/program.h"

#define main faultline_main
#include "cmd/main.c"

/* version - the version, and how the program was built */
#ifndef CMD_VERSION_P_H
#define CMD_VERSION_P_H

/* Prints "faultline 0.10.0", and how the program was built, for bug reports. */
void print_version(void);

#endif

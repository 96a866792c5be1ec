/*
 * parse_time - prints the processor time in seconds that libyaml needs to read a file (T)
 *
 *	parse_time FILE
 */
#include <stdio.h>
#include <time.h>

#include "measure.h"
#include "yaml/source.h"

int main(int argc, char **argv)
{
	const char *why = "usage: parse_time FILE";
	struct source source;

	if (argc != 2 || !source_read(&source, argv[1], &why)) {
		fprintf(stderr, "parse_time: %s\n", why);
		return 1;
	}
	const clock_t start = clock();
	count_yaml_events(source.text, source.len);
	printf("%f\n", (double)(clock() - start) / CLOCKS_PER_SEC);
	source_release(&source);
	return 0;
}

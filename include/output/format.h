/* format - the output formats that most commands have. */
#ifndef OUTPUT_FORMAT_H
#define OUTPUT_FORMAT_H

enum format { FORMAT_TEXT, FORMAT_JSON, FORMAT_CSV };

#endif

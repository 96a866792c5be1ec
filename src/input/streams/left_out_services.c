/* left_out_services - says which services a result leaves out */
#include "input/streams/left_out_services.h"

#include "base/intern.h"
#include "io/error_messages.h"
#include "model/model.h"
#include "model/service.h"

void left_out_services_note(const struct model *m, const bool *among)
{
	const char *first = NULL;
	uint32_t n = 0;

	for (uint32_t v = 0; v < m->nservices; v++) {
		if (!m->services[v].sem.copies.n || (among && !among[v]))
			continue;
		first = first ? first : str_text(m->strings, m->services[v].name);
		n++;
	}
	if (n == 1)
		print_note("'%s' is left out: its system chooses the machines of "
		           "each shard",
		           first);
	else if (n)
		print_note("%u services are left out, first '%s': their systems "
		           "choose the machines of each shard",
		           n, first);
}

/* returns_json - what an operator has to do when members are back: see returns_json.h */
#include "output/returns_json.h"

#include "words/outcome_text.h"

void json_completions(struct json *j, const struct model *m, const place_id *places, uint32_t n)
{
	bool is_open = false;

	for (uint32_t service = 0; service < m->nservices; service++) {
		const struct service *sv = &m->services[service];

		if (!service_needs_operator(m, service, places, n))
			continue;
		if (!is_open)
			json_open_array(j, "then");
		is_open = true;
		json_add(j, "{service: %s, command: ?%s}", str_text(m->strings, sv->name),
		         sv->sem.return_command);
	}
	if (is_open)
		json_close(j);
}

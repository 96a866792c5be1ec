/* usual_timeouts - finds the timeouts that a service has raised, so that advice can undo that */
#include <string.h>

#include "loader/system/system_p.h"
#include "model/offers.h"

/* Returns whether a parameter is the time that a successor takes to start, which nobody can set. */
static bool is_measured_time(const struct system_use *u, const struct parameter *p)
{
	const char *elect = u->system->layer.fields[SYSTEM_ELECT].text;
	const char *reroute = u->system->layer.fields[SYSTEM_REROUTE].text;

	return (elect && strstr(elect, p->name)) || (reroute && strstr(reroute, p->name));
}

/* Returns the value of a parameter, or 0 if it is no time. */
static duration time_of(const struct system_use *u, const struct parameter *p)
{
	const char *text = p->value.text, *why;
	duration time;

	if (text && p->unit && !text[strspn(text, "0123456789")])
		text = arena_printf(&u->l->arena, "%s%s", text, p->unit);
	return text && duration_parse(text, &time, &why) ? time : 0;
}

/* Returns a time for a parameter. If the file's key counts milliseconds, it keeps doing so. */
static struct offered_setting setting_of_time(const struct system_use *u, const struct parameter *p,
                                              duration time)
{
	const struct parameter_alias *alias = p->written ? next_alias(u->system, p->written, NULL) :
	                                                   NULL;
	const char *unit = alias && alias->unit ? alias->unit : p->unit;

	if (unit ? !strcmp(unit, "ms") : alias && strstr(alias->name, ".ms"))
		return (struct offered_setting){alias ? p->written : p->name,
		                                arena_printf(&u->l->arena, "%lld", (long long)time / 1000),
		                                NULL};
	return (struct offered_setting){p->name, TEXT(&u->l->arena, sb_add_duration, time), NULL};
}

bool find_usual_timeout(const struct system_use *u, const struct parameter *own,
                        struct offered_setting *ret)
{
	const struct parameter *usual = own->is_set ? find_parameter(&u->system->params, own->name) :
	                                              NULL;
	const duration time = usual ? time_of(u, usual) : 0;

	if (!time || time_of(u, own) <= time || is_measured_time(u, own))
		return false;
	*ret = setting_of_time(u, own, time);
	return true;
}

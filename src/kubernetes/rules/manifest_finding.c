/* manifest_finding - adds a finding about a workload */
#include <stdarg.h>
#include <string.h>

#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/selectors_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/workloads_p.h"

struct diag *add_manifest_finding(struct manifests *m, const struct workload *w, const char *code,
                                  enum severity severity, struct src_pos pos, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	struct diag *d = diag_vadd(m->files.at[w->result.file].diags, code, severity,
	                           pos.file & INHERITED_POSITION ? w->pos : pos, fmt, ap);
	va_end(ap);
	d->service = w->result.name;
	if (w->template)
		add_why(m, d, "from %s", w->template);
	if (pos.file & INHERITED_POSITION)
		add_why(m, d, "it inherits the rule at %s:%u:%u",
		        m->files.at[pos.file & ~INHERITED_POSITION].source->name, pos.line, pos.col);
	return d;
}

void add_why(struct manifests *m, struct diag *d, const char *fmt, ...)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	diag_add_detail(&m->arena, d, sb_text(&text));
}

void add_measure(struct manifests *m, struct diag *d, enum measure_kind kind, const char *where,
                 int64_t value)
{
	struct extent *extent = d->extent ? extent_copy(&m->arena, d->extent) : extent_new(&m->arena);

	extent_raise(extent, &m->arena, (struct measure){kind, where, value, NULL});
	d->extent = extent;
}

void sb_add_manifest_fix(struct strbuf *sb, struct manifest_fix fix)
{
	sb_add(sb, fix.text);
	if (fix.selector)
		sb_add_selector_yaml(sb, fix.selector);
	if (fix.rest)
		sb_add(sb, fix.rest);
}

void set_manifest_fix(struct manifests *m, const struct workload *w, struct diag *d,
                      struct manifest_fix fix)
{
	struct diag_list *diags = m->files.at[w->result.file].diags;
	CLEANUP(arena_release) struct arena texts = {0};

	if (!fix.text)
		return;
	set_advice(m, w, d, TEXT(&texts, sb_add_manifest_fix, fix));
	if (!fix.selector || !w->selector.first)
		return;
	const char *own = TEXT(&texts, sb_add_selector_yaml, &w->selector);

	if (strcmp(own, TEXT(&texts, sb_add_selector_yaml, fix.selector)) != 0)
		return;
	fix.selector = NULL;
	const char *cause = TEXT(&texts, sb_add_manifest_fix, fix);

	d->cause = TEXT(&diags->arena, sb_add_clean, cause, strlen(cause));
	d->variant = arena_printf(&diags->arena, "the selector %s",
	                          TEXT(&texts, sb_add_clean, own, strlen(own)));
}

void set_advice(struct manifests *m, const struct workload *w, struct diag *d, const char *advice)
{
	if (!advice)
		return;
	diag_hint(m->files.at[w->result.file].diags, d, "%s", advice);
	d->cause = d->hint;
}

void add_assumed_zones(struct manifests *m, struct diag *d)
{
	if (m->set.has_assumed_nodes)
		add_why(m, d,
		        "this assumes 3 zones; if yours differ, set 'nodes' in .faultline.yaml, "
		        "such as 'nodes: 1x3'");
}

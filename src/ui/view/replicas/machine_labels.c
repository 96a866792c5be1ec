/* machine_labels - names the machines in a cell of the grid */
#include "ui/view/replicas/replicas_p.h"

/* Adds "rack-1/n1" if the column has other racks, and one of them may have an n1. */
#include "model/labels.h"
#include "words/name_words.h"

void add_machine_name(struct strbuf *sb, const struct ui *ui, domain_id d, enum cell_form form)
{
	const struct replica_columns *columns = &REPLICAS(ui)->columns;
	const domain_id column = columns->all.at[columns->of[d].first];
	const bool shows_parent = column != NO_DOMAIN &&
	                          domain_contains(ui->m, domain_written_parent(ui->m, d), column);
	CLEANUP(sb_release) struct strbuf path = {0};

	if (!shows_parent)
		sb_add_fitted_place(&path, ui->m, d, UI_MAX_W, ui->ascii);
	if (strchr(sb_text(&path), '/'))
		sb_add(sb, sb_text(&path));
	else
		sb_add(sb,
		       place_label_in(ui->m, d, form == CELL_NAMES ? UI_MAX_W : FEWEST_WORDS, ui->ascii));
}

void add_machine_range(struct strbuf *sb, const struct ui *ui, const domain_id *machines, size_t n,
                       enum cell_form form)
{
	if (n > 2) {
		sb_addf(sb, "%zu ", n);
		sb_add_place_level(sb, ui->m, machines[0], true);
	} else {
		ARRAY_EACH(d, machines, n) {
			sb_add(sb, d > machines ? "," : "");
			add_machine_name(sb, ui, *d, form);
		}
	}
}

/* typed_move - picks up a replica and aims it by name: "move sessions a4 c2". */
#include "ui/view/edit/edit_p.h"

#include <string.h>

#include "model/machine_names.h"
#include "model/names.h"
#include "words/phrases.h"

static bool find_domain(const struct ui *ui, const char *name, size_t len, place_id *ret)
{
	CLEANUP(sb_release) struct strbuf word = {0};

	sb_addn(&word, name, len);
	return (place_resolve(ui->m, name, len, ret, NULL, 0, NULL) == RESOLVE_OK ||
	        model_find_other_name(ui->m, sb_text(&word), ret)) &&
	       *ret < ui->m->ndomains;
}

static void aim_by_name(struct ui *ui, domain_id d)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	grid_zoom_out_to(ui, d);
	if (move_aim_at(ui, d))
		return;
	sb_add_phrase(&text, ui->m, "%s in {place %u}.", why_no_edit(ui), d);
	ui_say(ui, "%s", sb_text(&text));
}

/* Parses "SHARD DOMAIN" as `remove` does. Returns false with the reason, which is in the arena. */
static bool parse_replica(const struct ui *ui, const char *text, size_t len, struct arena *arena,
                          struct action *ret, const char **ret_why)
{
	CLEANUP(vec_release) step_list steps = {0};

	if (!actions_parse_step(ui->m, arena_printf(arena, "remove %.*s", (int)len, text), arena, &steps,
	                        ret_why))
		return false;
	*ret_why = "Name one shard and one machine.";
	*ret = steps.at->actions[0];
	return steps.len == 1 && steps.at->nactions == 1 && ret->place < ui->m->ndomains;
}

/* Picks up the replica of "SHARD DOMAIN". For a move, a third word can say where to hold it. */
static void pick_up_by_name(struct ui *ui, enum move_task task, const char *text, size_t len)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const char *why, *unused;
	size_t last = len;
	struct action named;
	place_id to = NO_PLACE;

	while (last && text[last - 1] != ' ')
		last--;
	if (task == PENDING_MOVE && parse_replica(ui, text, last, &arena, &named, &unused)) {
		if (!find_domain(ui, text + last, len - last, &to)) {
			ui_say(ui, "The last word must name one machine or domain.");
			return;
		}
	} else if (!parse_replica(ui, text, len, &arena, &named, &why)) {
		ui_say(ui, "%s", why);
		return;
	}
	list_named_replicas(ui, task, &named, &ui->pending_move.choices);
	if (!ui->pending_move.choices.len) {
		ui_say(ui, "It has no replica there.");
		return;
	}
	grid_zoom_out_to(ui, named.place);
	move_hold_first(ui, task, grid_columns(ui)->of[named.place].first);
	if (move_is_pending(ui) && (task == PENDING_ADD || to != NO_PLACE))
		aim_by_name(ui, task == PENDING_ADD ? named.place : to);
}

/* Returns false for the name of a command, which runs as its key does. */
static bool take_text_while_holding(struct ui *ui, const char *text, size_t len)
{
	place_id p;

	if (ui_find_command(ui, text, len))
		return false;
	if (find_domain(ui, text, len, &p))
		aim_by_name(ui, p);
	else
		move_say_how_to_end(ui);
	return true;
}

bool move_takes_text(struct ui *ui, const char *text)
{
	size_t len = strlen(text), word = strcspn(text, " ");
	const struct ui_command *c = ui_find_command(ui, text, word);
	const struct ui_command *show_grid = ui_find_command(ui, "replicas", strlen("replicas"));

	while (len && text[len - 1] == ' ')
		len--;
	if (move_is_pending(ui))
		return take_text_while_holding(ui, text, len);
	if (!c || c->run_with != move_pick_up)
		return false;
	show_grid->run_with(ui, show_grid->with);
	if (word >= len) /* the command itself picks up the selection */
		return false;
	pick_up_by_name(ui, (enum move_task)c->with, text + word + 1, len - word - 1);
	return true;
}

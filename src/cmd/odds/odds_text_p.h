/* odds_text - the text of odds */
#ifndef CMD_ODDS_ODDS_TEXT_P_H
#define CMD_ODDS_ODDS_TEXT_P_H

#include "cmd/odds/odds_report.h"

void print_odds_text(FILE *out, struct analysis *analysis, const struct odds_report *r);

#endif

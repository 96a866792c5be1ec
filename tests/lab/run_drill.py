"""Plays one recovery drill, in the namespaces that lab.py has made for it, and prints the result as JSON."""
import json
import os
import sys
import traceback

import drills
import full_stop
import recovery
import round_trip
from drill import Drill, FullStop, RoundTrip

PLAYS = {Drill: recovery.play, RoundTrip: round_trip.play, FullStop: full_stop.play}


def main(program: str, product: str, name: str, logs: str) -> None:
    kind = drills.OPERATORS[product]
    [drill] = [one for one in kind.drills if one.name == name]
    try:
        result = PLAYS[type(drill)](recovery.start_cluster(program, kind, drill, logs))
    except Exception as error:
        traceback.print_exc()
        result = {'failed': repr(error)}
    print(json.dumps(result), flush=True)
    os._exit(0)     # some client libraries wait for their servers


if __name__ == '__main__':
    main(*sys.argv[1:])

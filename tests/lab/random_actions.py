"""Makes random sequences of failures that are possible on a cluster."""
import random

import systems
from placement import Placement


def make(placement: Placement, count: int, seed: str) -> list[str]:
    """Actions in the words of `faultline whatif`. The same seed gives the same ones."""
    chance = random.Random(seed)
    made = [sequence(placement.members, chance) for _ in range(count)]
    if systems.cluster_for(placement).needs_repair:
        made = [with_repairs(steps, chance) for steps in made]
    return [' then '.join(steps) for steps in made]


def with_repairs(steps: list[str], chance: random.Random) -> list[str]:
    """The steps with an operator who runs `repair` after about half of the returns."""
    result = []
    for step in steps:
        result.append(step)
        if ('heal ' in step or 'join ' in step) and chance.random() < 0.5:
            result.append('repair')
    return result


def sequence(members: list[str], chance: random.Random) -> list[str]:
    down: list[str] = []
    cut: list[str] = []
    steps = []
    for _ in range(chance.randint(3, 5)):
        up = [member for member in members if member not in down]
        choices = ['kill', 'kill', 'drain'] * bool(up) + ['heal', 'heal', 'kill and heal'] * bool(down)
        choices += ['isolate'] * (not cut and len(up) > 1) + ['join'] * bool(cut)
        verb = chance.choice(choices)
        if verb in ('kill', 'drain'):
            chosen = chance.sample(up, min(len(up), chance.choice([1, 1, 2, 3])))
            down += chosen
        elif verb in ('heal', 'kill and heal'):
            chosen = chance.sample(down, chance.randint(1, len(down)))
            down = [member for member in down if member not in chosen]
            if verb != 'heal' and (others := [member for member in up if member not in cut]):
                victim = chance.choice(others)
                steps.append(f'kill {victim} and heal {" ".join(sorted(chosen))}')
                down.append(victim)
                continue
        elif verb == 'isolate':
            chosen = cut = [chance.choice(up)]
        else:
            chosen, cut = cut, []
        verb = verb.split()[0] if verb != 'kill and heal' else 'heal'
        steps.append(f'{verb} {" ".join(sorted(chosen))}')
    return steps

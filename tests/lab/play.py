"""Plays actions on a real cluster, and compares each step with the forecast of the program."""
import json
import os
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field

import judge
import network
import power_loss
import slow_machine
import systems
from clients import Clients
from cluster import Cluster, Repaired, must, retry
from placement import CHANGES, Placement, Step, Story

SLOW_TIMEOUT = 5.0  # seconds after which clients of slow machines give up
WARM = 10.0         # a cluster is warm if a write doesn't become faster by so many ms


@dataclass
class Result:
    """One shard after one step, until the next one. judge.py compares it with the forecast."""
    shard: str
    system: str
    actions: str
    writes: bool
    reads: bool
    pause: float | None         # the longest time without a write
    lost: int | None            # acknowledged writes that are missing, except those that were expected to be
    lost_s: float | None        # the time in which all missing writes were acknowledged
    all_lost: bool
    acknowledged: int
    leader: str | None          # by its name in the placement
    ordered: bool               # whether the order of the replicas decides who leads
    starting: float             # seconds that members needed to start, which the program doesn't know
    busy: float                 # part of the step in which programs waited for a processor
    forecast: dict[str, object]
    refused: str = ''           # why the cluster refused a change
    delay_ms: float | None = None   # how much longer a write takes than before; only in scenarios with slow machines
    # After a repair in which the cluster chose machines: whether the shard still lacks a replica, and the use of the fullest machine.
    repaired: dict[str, float] | None = None
    error: str = ''
    sign: str = ''
    differs: list[str] = field(default_factory=list)


def waited() -> float:
    """Seconds in which any program waited for a processor, since the machine started."""
    try:
        with open('/proc/pressure/cpu') as pressure:
            return int(pressure.readline().rsplit('total=', 1)[1]) / 1e6
    except OSError:             # the kernel doesn't count them
        return time.monotonic() if os.getloadavg()[0] > 2 * (os.cpu_count() or 1) else 0.0


class Player:
    def __init__(self, placement: Placement, logs: str, slow: bool = False) -> None:
        self.placement = placement
        if slow:
            slow_machine.build()        # before the directories of the namespaces hide others
        network.enter()
        network.prefer()
        network.write_hosts(placement.members)
        self.cluster: Cluster = systems.cluster_for(placement)(placement)
        machine = (slow_machine.SlowMachine if slow else power_loss.PowerLossMachine if 'x-power-loss' in placement.extra else
                   network.Machine)
        for number, name in enumerate(placement.members, 1):
            self.cluster.machines[name] = machine(name, number, logs)
        # Members of the placement that were exchanged, because another one than forecast leads.
        self.machine = {name: name for name in placement.members}
        self.missing: dict[str, set[str]] = {}      # writes that the last reads of a shard lacked
        self.known_lost: dict[str, set[str]] = {}   # those that the program expected to be lost
        self.cuts: set[tuple[str, str]] = set()
        self.stopped: set[str] = set()      # shards that accepted no writes after the last step
        self.restarted = False              # whether machines started in this step
        self.killed: set[str] = set()       # machines that were turned off in this step, also if they are on again
        self.all_restarted: set[str] = set()    # shards whose members all were
        self.by_chance: set[str] = set()    # shards whose leader is the first member that came back after all were down
        self.marks: set[str] = set()    # the domains that are killed or drained
        self.slow: dict[str, tuple[int, bool]] = {}     # slow domains: by how many ms, and whether only their disks are
        self.usual: dict[str, float | None] = {}        # ms that a write to each shard took before the first step
        self.repaired: Repaired | None = None   # what the cluster chose in this step
        self.timed = 0                      # how often writes were timed: their keys must differ

    def members(self, domains: list[str]) -> list[str]:
        """The machines inside domains, without duplicates."""
        return list(dict.fromkeys(self.machine[m] for d in domains for m in self.placement.inside[d]))

    def machines_of(self, shard: str) -> list[str]:
        return [self.machine[member] for member in self.placement.roles[shard]]

    def is_up(self, shard: str) -> bool:
        """Whether any member of a shard is on."""
        return any(machine in self.cluster.on() for machine in self.machines_of(shard))

    def leader(self, shard: str) -> str | None:
        """The leader, by its name in the placement."""
        leader = self.cluster.leader_of(shard)
        return next((name for name, machine in self.machine.items() if machine == leader), None)

    def follow_leader(self, step: Step, shard: str) -> None:
        """If another member leads than forecast, the two exchange their names in the steps that follow.

        Only members with the same part in everything can do that.
        """
        forecast, one = step.shards[shard].get('leader'), self.leader(shard)
        if not forecast or not one or self.cluster.ordered:
            return
        other = forecast.rsplit('/', 1)[-1]
        is_cut = any(machine in pair for pair in self.cuts for machine in (self.machine[one], self.machine[other]))
        is_same = all(roles.get(one) == roles.get(other) for roles in self.placement.roles.values())
        if is_same and not is_cut and self.machine[other] in self.cluster.on():
            self.machine[one], self.machine[other] = self.machine[other], self.machine[one]

    # ---- actions ----

    def act(self, step: str) -> dict[str, str]:
        """Plays the actions of a step. Returns the changes that the cluster refused, with its reasons."""
        self.restarted, refused = False, {}
        self.killed, self.repaired = set(), None
        for action in step.split(' and '):
            verb, *words = action.split()
            if verb == 'repair':
                self.repaired = self.cluster.repair()
            elif verb in CHANGES:
                try:
                    self.change(verb, words)
                except NotImplementedError as error:    # the cluster wasn't asked
                    raise NotImplementedError(f'the lab can\'t play {action!r} with {self.cluster.product}') from error
                except Exception as error:
                    traceback.print_exc()
                    refused[action] = f'{error!r}'[:300]
            elif verb in ('kill', 'drain', 'heal', 'replace', 'cut', 'isolate', 'join'):
                getattr(self, verb)(words)
            elif verb == 'slow':
                self.slow_down(words)
            else:
                raise NotImplementedError(f'the lab can\'t play {verb!r}')
        for name, machine in self.cluster.machines.items():
            if isinstance(machine, slow_machine.SlowMachine):
                late = [(ms, disk) for domain, (ms, disk) in self.slow.items() if name in self.members([domain])]
                machine.slow_down(max((ms for ms, disk in late if not disk), default=0),
                                  max((ms for ms, disk in late if disk), default=0))
        return refused

    def change(self, verb: str, words: list[str]) -> None:
        shard = words[0].split('/')[-1]
        if verb == 'accept':
            self.cluster.accept(shard)
        elif verb == 'add':
            self.cluster.add(shard, self.machine[words[1]], words[2] if words[2:] else 'voter')
        else:
            self.cluster.remove(shard, self.machine[words[1]])

    def kill(self, domains: list[str]) -> None:
        self.marks |= {self.placement.paths[domain] for domain in domains}
        self.killed |= set(self.members(domains))
        for member in self.members(domains):
            self.cluster.machines[member].turn_off()

    def drain(self, domains: list[str]) -> None:
        self.marks |= {self.placement.paths[domain] for domain in domains}
        members = [m for m in self.members(domains) if m in self.cluster.on()]
        self.killed |= set(members)
        for member in members:
            self.cluster.stop(member)
        for member in members:
            self.cluster.machines[member].turn_off()

    def slow_down(self, words: list[str]) -> None:
        disk = words[-1] == 'disk'
        *domains, time = words[:-1] if disk else words
        for path in (self.placement.paths[domain] for domain in domains):
            self.slow.pop(path, None)
            if time != '0':
                self.slow[path] = slow_machine.milliseconds(time), disk

    def speed_up(self, domains: list[str]) -> None:
        for path in [self.placement.paths[domain] for domain in domains] or list(self.slow):
            self.slow.pop(path, None)

    def turn_on(self, domains: list[str]) -> list[str]:
        """Returns the machines that are on now. One inside another domain that failed stays off, as in the program."""
        self.marks = self.marks - {self.placement.paths[domain] for domain in domains} if domains else set()
        other = self.cluster.on() + self.members(list(self.marks))
        members = [member for member in self.members(domains or ['/']) if member not in other]
        for member in members:
            self.cluster.machines[member].turn_on()
        self.restarted |= bool(members)
        return members

    def heal(self, domains: list[str]) -> None:
        self.speed_up(domains)
        for member in self.turn_on(domains):
            self.cluster.start(member)

    def replace(self, domains: list[str]) -> None:
        if set(self.members(domains)) & set(self.cluster.on()):
            self.kill(domains)
        self.speed_up(domains)
        try:
            self.cluster.replace(self.turn_on(domains))
        except Exception:
            traceback.print_exc()       # too few others are up for it; the step shows what works then

    def cut(self, domains: list[str], on: bool = True) -> None:
        one, other = (self.members([domain]) for domain in domains)
        for a in one:
            for b in other:
                if ((a, b) in self.cuts) != on:
                    change = network.Machine.throttle if 'x-throttle' in self.placement.extra else network.Machine.cut
                    change(self.cluster.machines[a], self.cluster.machines[b], on)
                    change(self.cluster.machines[b], self.cluster.machines[a], on)
                    self.cuts ^= {(a, b), (b, a)}

    def isolate(self, domains: list[str], on: bool = True) -> None:
        inside = self.placement.inside[domains[0]]
        for member in self.placement.members:
            if member not in inside:
                self.cut([domains[0], member], on)

    def join(self, domains: list[str]) -> None:
        if domains[1:]:
            self.cut(domains, False)
        else:
            self.isolate(domains, False)

    # ---- measurements ----

    def settled(self) -> bool:
        try:
            return self.cluster.settled()
        except Exception:
            return False            # a member is starting or just failed

    def steady(self, clients: Clients, since: float) -> bool:
        """Whether writes have worked all the time lately."""
        now, cluster = time.monotonic(), self.cluster
        recent = [w for w in clients.acknowledged(since) if w.acknowledged > now - cluster.quiet]
        return (len(recent) >= 3 and recent[-1].acknowledged - recent[0].acknowledged > cluster.quiet * 0.6
                and recent[-1].acknowledged > now - 2 * cluster.timeout)

    def wait(self, clients: Clients, forecast: dict[str, object], acted: float) -> bool:
        """Waits until writes work steadily and members have caught up, or until writes have stopped for good."""
        cluster, pause = self.cluster, forecast['rto_s']
        expected = pause if isinstance(pause, (int, float)) and forecast['writes'] != 'no' else 0.0
        longest = max(cluster.longest, expected + judge.SHORT) + cluster.starting * self.restarted
        if forecast['writes'] != 'no':
            longest *= 3        # a busy machine is slow
        began = time.monotonic()
        while True:
            time.sleep(0.1)
            now = time.monotonic()
            writes = self.steady(clients, acted)
            if (now > acted + cluster.hold and writes and (forecast['writes'] != 'no' or now > acted + longest)
                    and (now > acted + cluster.settling or self.settled())):
                return True
            if now > began + longest and not any(w.acknowledged > now - cluster.quiet for w in clients.acknowledged(acted)):
                return False
            if now > began + 3 * longest:
                return writes

    def look(self, clients: Clients, began: float) -> Result:
        """What a shard does at the end of a step."""
        cluster, shard = self.cluster, clients.shard
        writes = self.steady(clients, began)
        pause = clients.pause(began)
        times = {w.key: w.acknowledged for w in clients.acknowledged(0)}
        wanted = set(cluster.to_read(shard, list(times)))
        keys, error = clients.read(wanted, 3 * cluster.timeout + 2 + cluster.patience)
        missing = sorted(wanted - keys, key=lambda key: times[key]) if keys is not None else []
        known = self.known_lost.setdefault(shard, set())
        self.missing[shard] = set(missing)
        return Result(
            shard=shard, system=self.placement.system(shard), actions='', writes=writes, reads=keys is not None,
            pause=round(pause, 1) if writes else None, lost=len(set(missing) - known) if keys is not None else None,
            lost_s=None if keys is None else round(times[missing[-1]] - times[missing[0]] + cluster.every, 1) if missing else 0.0,
            all_lost=bool(missing) and missing[0] == min(times, key=lambda key: times[key]),
            acknowledged=len(times), leader=self.leader(shard),
            ordered=cluster.ordered and shard not in self.by_chance,
            # A shard that waited for members also waits until they run, and so does one that lost others in the same step.
            starting=(cluster.time_to_start(self.machines_of(shard))
                      if shard in self.stopped | self.all_restarted or self.restarted and self.killed else 0.0),
            busy=0.0, forecast={}, error=error if writes else clients.error or error)

    def time_of_write(self, clients: list[Clients], shard: str) -> float | None:
        """How many ms a write takes while no other client writes."""
        for client in clients:
            client.resting = True
        time.sleep(1)
        self.timed += 1
        try:
            return slow_machine.time_of_write(self.cluster, shard, set(self.members(list(self.slow))), f'timed-{self.timed}')
        finally:
            for client in clients:
                client.resting = False

    def usual_time_of_write(self, clients: list[Clients], shard: str) -> float | None:
        """The same before the first step. A new cluster becomes faster for a while, above all with Java."""
        times: list[float] = []
        while len(times) < 8 and (len(times) < 3 or min(times[-2:]) < min(times[:-2]) - WARM):
            if (now := self.time_of_write(clients, shard)) is None:
                break
            times.append(now)
        return min(times, default=None)

    def play_step(self, story: Story, clients: list[Clients]) -> list[Result]:
        """Plays the next step, and compares what each shard does until the one after it."""
        began, idle = time.monotonic(), waited()
        up = {client.shard: {m for m in self.machines_of(client.shard) if m in self.cluster.on()} for client in clients}
        refused = self.act(story.later[0].actions)
        self.all_restarted = {shard for shard, members in up.items() if members <= self.killed}
        acted = time.monotonic()
        self.cluster.notice()
        step = story.step(refused)
        with ThreadPoolExecutor(len(clients)) as pool:
            for _ in range(2):          # what works must work until the next step
                work = list(pool.map(lambda client: self.wait(client, step.shards[client.shard], acted), clients))
                if all(self.steady(client, acted) for client, works in zip(clients, work) if works):
                    break
            results = list(pool.map(lambda client: self.look(client, began), clients))
        for result in results:
            if self.usual.get(result.shard) and result.writes:
                now = self.time_of_write(clients, result.shard)
                result.delay_ms = None if now is None else round(now - (self.usual[result.shard] or 0), 1)
        for result in results:
            if self.repaired:
                result.repaired = {'short': result.shard in self.repaired.short, 'fullest': self.repaired.fullest}
            result.busy = round((waited() - idle) / (time.monotonic() - began), 2)
            result.refused = judge.refused(self.placement, refused, result.shard)
            result.forecast = judge.verdict(self.placement, step, result.shard)
        for result, differs in zip(results, judge.compare([asdict(result) for result in results])):
            result.differs = differs
            if differs:
                result.sign = self.cluster.sign()
            if result.forecast['data'] != 'safe' and result.lost:
                self.known_lost[result.shard] |= self.missing[result.shard]
            if not self.is_up(result.shard):
                self.by_chance.add(result.shard)
            elif judge.leads({**asdict(result), 'ordered': True}, result.forecast):
                self.by_chance.discard(result.shard)
        self.stopped = {result.shard for result in results if not result.writes}
        return results


def show_choice(placement: Placement, done: list[str]) -> None:
    """Prints where the cluster itself has put its replicas, and the failures that this includes."""
    print(json.dumps({'placement': placement.content, 'done': done}), flush=True)


def begin(placement: Placement, logs: str, slow: bool = False, is_read: bool = False) -> Player:
    """Starts a new cluster, and returns when clients can use it."""
    player = Player(placement, logs, slow)
    cluster = player.cluster
    cluster.is_read = is_read
    cluster.start_all()
    retry(cluster.prepare, cluster.boot, 'the new cluster is not ready')
    player.placement = cluster.placement = cluster.found()
    return player


def play(placement: Placement, actions: str, logs: str) -> None:
    """Prints a line of JSON for each step, with the results of its shards, and for each choice of the cluster."""
    placement.forecast(actions)         # refused before anything starts
    slow = 'slow ' in actions
    player = begin(placement, logs, slow)
    cluster = player.cluster
    story = Story(player.placement, actions)
    if player.placement is not placement:
        show_choice(player.placement, [])
    clients = [Clients(cluster, shard) for shard in story.now.shards if systems.is_played(player.placement, shard)]
    for client in clients:
        retry(lambda: must(len(client.acknowledged(0)) >= 5), cluster.boot, f'{client.shard} accepts no writes')
    if slow:
        cluster.timeout = max(cluster.timeout, SLOW_TIMEOUT)
        player.usual = {client.shard: player.usual_time_of_write(clients, client.shard) for client in clients}
    done: list[str] = []
    while story.later:
        if len(clients) == 1:
            player.follow_leader(story.now, clients[0].shard)
        results = player.play_step(story, clients)
        done.append(story.now.actions)
        for result in results:
            result.actions = ' then '.join(done)
        cluster.record(f'{logs}/{len(done)}')
        print(json.dumps([asdict(result) for result in results]), flush=True)
        if player.repaired and story.later:
            # The next steps begin with what the system has chosen.
            down = f'kill {" ".join(sorted(player.marks))}'
            player.placement = cluster.found()
            story = Story(player.placement, ' then '.join([down, *(step.actions for step in story.later)]), [down])
            show_choice(player.placement, [down])


if __name__ == '__main__':
    program, path, actions, logs = sys.argv[1:]
    try:
        play(Placement(program, path), actions, logs)
    except Exception as error:
        traceback.print_exc()
        print(json.dumps({'failed': repr(error)}), flush=True)
        sys.exit(1)

"""
Compares whether pods have room after a failure with a slow second version of the rules.

FAULTLINE_CASES and FAULTLINE_SEED have the same meaning as for unit tests. Each random cluster is given to the program
either as manifests with its nodes, or as an export with the places of all pods. For some clusters, all placements that
the scheduler may choose are tried, too. A case has these members. Amounts are whole numbers: thousandths of a CPU, and MiB.

  nodes      name: zone, cpu, memory, pods (110), labels, taints ("key=value", of the effect NoSchedule)
  workloads  name: kind (Deployment), replicas, cpu, memory, select (node labels), tolerate (taints), disk (true: in a zone),
             apart ("node" or "zone": required anti-affinity to its own pods), spread (key, skew, honor, min_domains),
             on (the nodes of its pods, from an export; without it, the placement is unknown)
  fails      a zone, a node, or "" for none
"""
import json
import os
import random
from collections import Counter
from typing import Any, Dict, Iterable, Iterator, List, Optional, Set, Tuple

from runner.program import TESTS, Miss, Program, number_of_cases

Case = Dict[str, Any]
WORKED = TESTS / "semantics/engine/room.jsonl"
RESOURCES = 'cpu', 'memory', 'pods'


class Room:
    def __init__(self, case: Case, by_zone: bool = True) -> None:
        self.nodes, self.work, self.fails = case['nodes'], case['workloads'], case['fails']
        self.dead = {n for n, node in self.nodes.items() if self.fails in (n, node['zone'])}
        self.left = [n for n in self.nodes if n not in self.dead]
        self.free = {n: [node['cpu'], node['memory'], node.get('pods', 110)] for n, node in self.nodes.items()}
        for w in self.of('DaemonSet'):
            for n in self.allowed(w, self.nodes):
                self.take(n, w)
        self.placed = all('on' in self.work[w] for w in self.pods())
        if self.placed:
            for w in self.pods():
                for n in self.work[w]['on']:
                    self.take(n, w)
            if by_zone:
                self.work = dict(self.divided())

    def divided(self) -> Iterator[Tuple[str, Case]]:
        """Pods with a disk can only restart in their zone, so they are a workload for each zone."""
        for w, rules in self.work.items():
            if not rules.get('disk'):
                yield w, rules
                continue
            for zone in sorted({self.nodes[n]['zone'] for n in rules['on']}):
                yield f'{w} in {zone}', {**rules, 'zone': zone, 'on': [n for n in rules['on'] if self.nodes[n]['zone'] == zone]}

    # ---- facts ----

    def of(self, kind: str) -> List[str]:
        return [w for w in self.work if self.work[w].get('kind', 'Deployment') == kind]

    def pods(self) -> List[str]:
        return [w for w in self.work if w not in self.of('DaemonSet')]

    def size(self, w: str) -> List[int]:
        return [self.work[w].get('cpu', 0), self.work[w].get('memory', 0), 1]

    def take(self, n: str, w: str) -> None:
        self.free[n] = [a - b for a, b in zip(self.free[n], self.size(w))]

    def selected(self, w: str, n: str) -> bool:
        return bool(self.work[w].get('select', {}).items() <= self.nodes[n].get('labels', {}).items())

    def tolerated(self, w: str, n: str) -> bool:
        return set(self.nodes[n].get('taints', [])) <= set(self.work[w].get('tolerate', []))

    def allowed(self, w: str, nodes: Iterable[str]) -> List[str]:
        zone = self.work[w].get('zone')
        return [n for n in nodes if self.selected(w, n) and self.tolerated(w, n) and zone in (None, self.nodes[n]['zone'])]

    def domain(self, n: str, key: str) -> str:
        return n if key == 'node' else str(self.nodes[n]['zone'])

    def counted(self, w: str) -> Set[str]:
        """The domains that a spread constraint counts after the failure."""
        return {self.domain(n, self.work[w]['spread']['key']) for n in self.nodes if self.counts_node(w, n, self.left)}

    def counts_node(self, w: str, n: str, up: List[str]) -> bool:
        """Failed nodes are still listed, with a taint. The pods of a StatefulSet wait until their node is no longer listed."""
        honors = self.work[w]['spread'].get('honor')
        gone = n not in up and (honors or w in self.of('StatefulSet'))
        return self.selected(w, n) and not gone and (not honors or self.tolerated(w, n))

    def counts_dead(self, w: str) -> bool:
        """Whether the fewest pods in a domain are 0, because a failed one counts, or because too few are left."""
        s = self.work[w]['spread']
        alive = {self.domain(n, s['key']) for n in self.left if self.selected(w, n)}
        return bool(self.counted(w) - alive) or len(self.counted(w)) < s.get('min_domains', 1)

    # ---- the rule ----

    def moving(self, w: str) -> int:
        """How many pods need a new place. All of them, if their nodes are unknown."""
        return sum(n in self.dead for n in self.work[w]['on']) if self.placed else int(self.work[w]['replicas'])

    def answer(self) -> Case:
        moving = {w: self.moving(w) for w in self.pods()}
        disks = {w for w in moving if self.fails and self.work[w].get('disk')}
        alive = {self.nodes[n]['zone'] for n in self.left}
        if self.placed:                                         # a pod whose whole zone has failed waits for its disk
            moving = {w: 0 if w in disks and self.work[w]['zone'] not in alive else n for w, n in moving.items()}
        pending, why = self.fewest({w: 0 if w in disks and not self.placed else n for w, n in moving.items()})
        if pending:
            return {'room': 'no', 'pending': pending, 'short': why}
        sure = all(self.always_fits(w, moving) for w in moving if moving[w])
        return {'room': 'yes' if sure else 'maybe'}

    def fewest(self, moving: Dict[str, int]) -> Tuple[int, str]:
        """Returns how many pods stay Pending at least, and for which resource or rule."""
        found = [(0, '')]
        sets = {frozenset(self.allowed(w, self.left)) for w in moving if moving[w]} | {frozenset(self.left)}
        for nodes in sets:
            sizes = [self.size(w) for w in moving if set(self.allowed(w, self.left)) <= nodes for _ in range(moving[w])]
            for r, resource in enumerate(RESOURCES):
                too_many = self.too_many([s[r] for s in sizes], [self.free[n][r] for n in nodes])
                found.append((too_many, resource if nodes else 'nodes'))
        for w in moving:
            found.append((self.held(w, moving[w]), self.work[w].get('apart') and 'affinity' or 'spread'))
        most = max(n for n, _ in found)
        return most, next(why for why in ('nodes', *RESOURCES, 'affinity', 'spread', '') if (most, why) in found)

    @staticmethod
    def too_many(sizes: List[int], free: List[int]) -> int:
        sizes, free = sorted(sizes, reverse=True), [max(0, f) for f in free]
        over, count = sum(sizes) - sum(free), 0
        while over > 0:
            over -= sizes[count]
            count += 1
        slots = [sum(s >= size for s in sizes) - sum(f // size for f in free) for size in set(sizes) if size]
        return max([count] + slots)

    def held(self, w: str, moving: int) -> int:
        """Returns how many pods a rule of their own workload keeps out of the nodes that are left."""
        rules, allowed = self.work[w], self.allowed(w, self.left)
        stay: Dict[str, int] = Counter()
        most = 0
        if 'apart' in rules:
            places = {self.domain(n, rules['apart']) for n in allowed}
            if self.placed:
                places -= {self.domain(n, rules['apart']) for n in rules['on'] if n in self.left}
            most = moving - len(places)
        if 'spread' in rules and moving and not rules.get('disk') and self.counts_dead(w):
            key, skew = rules['spread']['key'], rules['spread']['skew']
            places = {self.domain(n, key) for n in allowed}
            if self.placed:
                stay = Counter(self.domain(n, key) for n in rules['on'] if n in self.left)
                most = max(most, moving - sum(max(0, skew - stay[d]) for d in places))
            else:
                most = max(most, self.held_anywhere(w, moving, len(places), skew))
        return max(0, most)

    def held_anywhere(self, w: str, pods: int, places: int, skew: int) -> int:
        """The same if the nodes of the pods are unknown: the fewest, for all numbers of pods in each domain that the constraint
        permits at first. 'low' is the smallest number."""
        key, found = self.work[w]['spread']['key'], []
        dead = len({self.domain(n, key) for n in self.allowed(w, self.nodes)}) - places
        for low in range(pods // (places + dead) + 1 if places + dead else 0):
            for lost in range(low * dead, (low + skew) * dead + 1):
                more = pods - lost - low * places               # above 'low', in the domains that are left
                if 0 <= more <= skew * places:                  # an uneven distribution leaves the most places open
                    each = [low + min(skew, max(0, more - i * skew)) for i in range(places)]
                    found.append(max(0, lost - sum(max(0, skew - n) for n in each)))
        return min(found, default=0)

    def always_fits(self, w: str, moving: Dict[str, int]) -> bool:
        """Whether a pod has room however the scheduler places the others."""
        rules, pod = self.work[w], self.size(w)
        if rules.get('apart') == 'zone' or ('spread' in rules and ('apart' in rules or rules.get('disk'))):
            return False                                        # too many cases: 'maybe'
        return all(self.blocked(w, pod, nodes, {**moving, w: own}) < len(nodes) for nodes, own in self.open_groups(w, moving[w]))

    def open_groups(self, w: str, moving: int) -> List[Tuple[List[str], int]]:
        """Returns groups of nodes. At any time, the rules of the workload open at least one group for its next pod. With each
        group: how many other new pods of the workload can be there at that time."""
        rules, nodes = self.work[w], self.allowed(w, self.left)
        if rules.get('disk') and not self.placed and self.fails:
            zones = {self.nodes[n]['zone'] for n in self.dead} & {self.nodes[n]['zone'] for n in self.left}
            nodes = [n for n in nodes if self.nodes[n]['zone'] in zones]
            if not zones:
                return []                                       # all wait for their disks
        stay = [n for n in rules['on'] if n in self.left] if self.placed else []
        if 'apart' in rules:
            return [([n for n in nodes if n not in stay], moving - 1)]
        if 'spread' not in rules:
            return [(nodes, moving - 1)]
        key, skew = rules['spread']['key'], rules['spread']['skew']
        inside = {d: [n for n in nodes if self.domain(n, key) == d] for d in self.counted(w) | {self.domain(n, key) for n in nodes}}
        there = Counter(self.domain(n, key) for n in stay)
        if not self.counts_dead(w):                             # a domain with the fewest pods is open
            return [(inside[d], max(0, (len(stay) + moving - 1) // len(inside) - there[d])) for d in inside]
        if not self.placed:
            return [([], 0)]
        return [(inside[d], skew - 1 - there[d]) for d in inside if inside[d] and there[d] < skew]

    def blocked(self, w: str, pod: List[int], nodes: List[str], others: Dict[str, int]) -> int:
        """Returns on how many nodes the other pods can take the room of this one."""
        count = others[w] if 'apart' in self.work[w] else 0
        for r in range(len(RESOURCES)):
            left = sum(self.size(v)[r] * n for v, n in others.items())
            for cost in sorted(max(0, self.free[n][r] - pod[r] + 1) for n in nodes):
                left -= cost
                count += left >= 0
        return count

    # ---- all placements ----

    def accepts(self, w: str, n: str, at: Dict[str, List[str]], up: List[str]) -> bool:
        """The scheduler's filters for a pod on a node. 'at': the nodes of the running pods of each workload."""
        rules = self.work[w]
        used = [sum(self.size(v)[r] * at[v].count(n) for v in at) for r in range(3)]
        if any(used[r] + self.size(w)[r] > self.base[n][r] for r in range(3)):
            return False
        if 'apart' in rules and self.domain(n, rules['apart']) in {self.domain(m, rules['apart']) for m in at[w]}:
            return False
        if 'spread' in rules:
            key, s = rules['spread']['key'], rules['spread']
            counts = {self.domain(m, key): 0 for m in self.nodes if self.counts_node(w, m, up)}
            for m in at[w]:
                counts[self.domain(m, key)] += 1
            least = min(counts.values()) if len(counts) >= s.get('min_domains', 1) else 0
            return bool(counts[self.domain(n, key)] + 1 - least <= s['skew'])
        return True

    def outcomes(self, waiting: List[Tuple[str, str]], at: Dict[str, List[str]], nodes: List[str], ends: Set[Any],
                 seen: Set[Any]) -> None:
        """Collects how the pods can be placed, in any order and on any node that accepts them."""
        state = tuple(sorted(waiting)), tuple(tuple(sorted(at[w])) for w in at)
        if state in seen:
            return
        seen.add(state)
        stuck = True
        for w, zone in set(waiting):
            for n in self.allowed(w, nodes):
                if zone in ('', self.nodes[n]['zone']) and self.accepts(w, n, at, nodes):
                    rest = list(waiting)
                    rest.remove((w, zone))
                    self.outcomes(rest, {**at, w: [*at[w], n]}, nodes, ends, seen)
                    stuck = False
        if stuck:
            ends.add(state)

    def home(self, w: str, n: str) -> str:
        """The zone that a pod can't leave, because its disk is there."""
        return str(self.nodes[n]['zone']) if self.work[w].get('disk') else ''

    def every_result(self) -> Set[int]:
        """Returns all possible numbers of pods that stay Pending after the failure."""
        self.base = {n: list(f) for n, f in self.free.items()}
        pods = self.pods()
        ends: Set[Any] = set()
        after: Set[Any] = set()
        seen: Set[Any] = set()
        if self.placed:
            for w in pods:
                for n in self.work[w]['on']:
                    self.base[n] = [a + b for a, b in zip(self.base[n], self.size(w))]
            ends = {((), tuple(tuple(sorted(self.work[w]['on'])) for w in pods))}
        else:
            all_pods = [(w, '') for w in pods for _ in range(self.work[w]['replicas'])]
            self.outcomes(all_pods, {w: [] for w in pods}, list(self.nodes), ends, set())
        for waiting, at in ends:
            if not waiting:                                     # everything ran before the failure
                lost = [(w, self.home(w, n)) for w, on in zip(pods, at) for n in on if n in self.dead]
                lost = [(w, zone) for w, zone in lost if not zone or zone in {self.nodes[n]['zone'] for n in self.left}]
                stay = {w: [n for n in on if n not in self.dead] for w, on in zip(pods, at)}
                self.outcomes(lost, stay, self.left, after, seen)
        return {len(waiting) for waiting, _ in after}


# ---- files for the program ----

def kubernetes(case: Case) -> Tuple[Case, Case]:
    """Returns the nodes, and the pods (if their nodes are known) or the workloads, as kubectl prints them."""
    nodes, items = [], []
    for name, n in case['nodes'].items():
        labels = {'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': n['zone'], **n.get('labels', {})}
        taints = [dict(zip(('key', 'value'), t.split('=')), effect='NoSchedule') for t in n.get('taints', [])]
        size = {'cpu': f"{n['cpu']}m", 'memory': f"{n['memory']}Mi", 'pods': str(n.get('pods', 110))}
        nodes.append({'apiVersion': 'v1', 'kind': 'Node', 'metadata': {'name': name, 'labels': labels},
                      'spec': {'taints': taints}, 'status': {'allocatable': size}})
    keys = {'node': 'kubernetes.io/hostname', 'zone': 'topology.kubernetes.io/zone'}
    for name, w in case['workloads'].items():
        own = {'matchLabels': {'app': name}}
        requests = {key: f'{w[key]}{unit}' for key, unit in (('cpu', 'm'), ('memory', 'Mi')) if w.get(key)}
        spec: Case = {'containers': [{'name': 'main', 'image': 'nginx', 'resources': {'requests': requests}}]}
        if 'select' in w:
            spec['nodeSelector'] = w['select']
        if w.get('disk') and 'on' in w:
            spec['volumes'] = [{'name': 'data', 'persistentVolumeClaim': {'claimName': f'data-{name}'}}]
        if 'tolerate' in w:
            spec['tolerations'] = [dict(zip(('key', 'value'), t.split('=')), effect='NoSchedule') for t in w['tolerate']]
        if 'apart' in w:
            term = {'topologyKey': keys[w['apart']], 'labelSelector': own}
            spec['affinity'] = {'podAntiAffinity': {'requiredDuringSchedulingIgnoredDuringExecution': [term]}}
        if 'spread' in w:
            s = w['spread']
            rule = {'topologyKey': keys[s['key']], 'maxSkew': s['skew'], 'whenUnsatisfiable': 'DoNotSchedule', 'labelSelector': own}
            rule.update({'nodeTaintsPolicy': 'Honor'} if s.get('honor') else {})
            rule.update({'minDomains': s['min_domains']} if 'min_domains' in s else {})
            spec['topologySpreadConstraints'] = [rule]
        kind, template = w.get('kind', 'Deployment'), {'metadata': {'labels': {'app': name}}, 'spec': spec}
        owner = {'apiVersion': 'apps/v1', 'kind': 'ReplicaSet' if kind == 'Deployment' else kind, 'name': name}
        if 'on' in w:
            items += [{'apiVersion': 'v1', 'kind': 'Pod', 'status': {'phase': 'Running'}, 'spec': {**spec, 'nodeName': n},
                       'metadata': {'name': f'{name}-{i}', 'labels': {'app': name}, 'ownerReferences': [owner]}}
                      for i, n in enumerate(w['on'])]
        else:
            body: Case = {'selector': own, 'template': template, **({} if kind == 'DaemonSet' else {'replicas': w['replicas']})}
            if w.get('disk'):
                body['volumeClaimTemplates'] = [{'metadata': {'name': 'data'}, 'spec': {'storageClassName': 'zonal'}}]
            items.append({'apiVersion': 'apps/v1', 'kind': kind, 'metadata': {'name': name}, 'spec': body})
    return {'apiVersion': 'v1', 'kind': 'List', 'items': nodes}, {'apiVersion': 'v1', 'kind': 'List', 'items': items}


# ---- random clusters ----

def random_case(r: random.Random) -> Case:
    nodes: Case = {f'{z}{i}': {'zone': z, 'cpu': r.choice([3, 4, 4, 4, 6]), 'memory': r.choice([4, 4, 6])}
             for z in 'abc'[:r.choice([2, 3, 3])] for i in range(r.choice([1, 1, 2]))}
    for n in nodes.values():
        if r.random() < .2:
            n['labels'] = {'pool': 'x'}
        if r.random() < .15:
            n['taints'] = ['for=x']
    work: Case = {}
    for w in 'pq'[:r.choice([1, 2, 2])]:
        work[w] = {'replicas': r.randint(1, 4), 'cpu': r.randint(0, 3), 'memory': r.randint(0, 2)}
        if r.random() < .2:
            work[w]['kind'] = 'StatefulSet'
            work[w]['disk'] = r.random() < .6
        if r.random() < .2:
            work[w]['select'] = {'pool': 'x'}
        if r.random() < .3:
            work[w]['tolerate'] = ['for=x']
        kind = r.random()
        if kind < .2:
            work[w]['apart'] = r.choice(['node', 'zone'])
        elif kind < .55:
            work[w]['spread'] = {'key': r.choice(['zone', 'zone', 'node']), 'skew': r.choice([1, 1, 2]), 'honor': r.random() < .5}
            if r.random() < .2:
                work[w]['spread']['min_domains'] = r.choice([2, 3])
    if r.random() < .2:
        work['daemon'] = {'kind': 'DaemonSet', 'cpu': 1, 'memory': 1, 'tolerate': ['for=x']}
    return {'nodes': nodes, 'workloads': work, 'fails': r.choice([*nodes, *sorted({n['zone'] for n in nodes.values()})])}


def place(case: Case, r: random.Random) -> bool:
    """Places all pods as the scheduler may. Returns False if some stay Pending."""
    room = Room({**case, 'fails': ''})
    room.base = {n: list(f) for n, f in room.free.items()}
    at: Dict[str, List[str]] = {w: [] for w in room.pods()}
    waiting = [w for w in at for _ in range(case['workloads'][w]['replicas'])]
    r.shuffle(waiting)
    for w in waiting:
        open_nodes = [n for n in room.allowed(w, room.nodes) if room.accepts(w, n, at, room.nodes)]
        if not open_nodes:
            return False
        at[w].append(r.choice(open_nodes))
    for w in at:
        case['workloads'][w]['on'] = at[w]
    for w in room.of('DaemonSet') if r.random() < .8 else []:   # otherwise, the export has no pods of it
        case['workloads'][w]['on'] = room.allowed(w, room.nodes)
    return True


# ---- the program ----

def write_files(case: Case, folder: str) -> List[str]:
    """Writes the files of a case. Returns the arguments that name them."""
    nodes, pods = (os.path.join(folder, name) for name in ('nodes.json', 'pods.json'))
    for path, content in zip((nodes, pods), kubernetes(case)):
        with open(path, 'w', encoding='utf-8') as f:
            f.write(json.dumps(content))
    return [nodes, pods] if any('on' in w for w in case['workloads'].values()) else ['--nodes', nodes, pods]


def ask(program: Program, case: Case) -> Dict[str, Case]:
    """Returns the answers of the program by the name of the zone or node that fails."""
    result = program.run('check', '--format', 'json', *write_files(case, program.folder))
    return {row.get('domain', ''): row for file in json.loads(result.out)['files'] for row in file.get('room', [])}


def differences(program: Program, case: Case, fails: List[str]) -> Iterator[str]:
    """Compares the program with the rules, or with what the case expects."""
    answers = ask(program, case)
    for name in fails:
        expected = case.get('expect') or Room({**case, 'fails': name}).answer()
        got = answers.get(name, {})
        if any(got.get(key) != value for key, value in expected.items()):
            yield f'{name or "no failure"}: expected {expected}, got {got} for {json.dumps(case)}'


def wrong_answer(case: Case) -> Optional[str]:
    """Compares the rules with all placements."""
    answer, every = Room(case).answer(), Room(case, by_zone=False).every_result()
    if every and ((answer['room'] == 'yes' and every != {0}) or (answer['room'] == 'no' and min(every) < answer['pending'])):
        return f'{answer}, but {sorted(every)} pods can stay pending: {json.dumps(case)}'
    return None


def compare_random(program: Program, seed: int, count: int) -> Iterator[str]:
    r = random.Random(seed)
    cases: List[Case] = []
    while len(cases) < count:
        case = random_case(r)
        if r.random() < .5 or place(case, r):
            cases.append(case)
    for case in cases:
        yield from differences(program, case, ['', *case['nodes'], *sorted({n['zone'] for n in case['nodes'].values()})])
    yield from filter(None, map(wrong_answer, cases[::10]))


class Worked:
    def __init__(self, case: Case) -> None:
        self.case, self.name, self.why = case, f"room-{case['id']}", case['truth']

    def check(self, program: Program) -> None:
        for wrong in differences(program, self.case, [self.case['fails']]):
            raise Miss(wrong)


class RandomClusters:
    name = 'room-random-clusters'
    why = 'The program agrees with the slow rules, and these agree with every placement.'

    def check(self, program: Program) -> None:
        for wrong in compare_random(program, int(os.environ.get('FAULTLINE_SEED', 20261222)), number_of_cases(3000)):
            raise Miss(wrong)


CASES = [RandomClusters(), *(Worked(json.loads(line)) for line in WORKED.read_bytes().splitlines())]

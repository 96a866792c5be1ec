"""A client of the API server, with a copy of all objects that watches keep current."""
import http.client
import json
import ssl
import threading
import time
from collections.abc import Callable
from typing import Any

Object = dict[str, Any]
PORT = 6443
PATIENCE = 30.0     # seconds for what must happen
# In the order in which a cluster is emptied: owners first.
KINDS = {
    'Deployment': 'apis/apps/v1', 'StatefulSet': 'apis/apps/v1', 'DaemonSet': 'apis/apps/v1',
    'Job': 'apis/batch/v1', 'ReplicaSet': 'apis/apps/v1', 'ControllerRevision': 'apis/apps/v1',
    'PodDisruptionBudget': 'apis/policy/v1', 'HorizontalPodAutoscaler': 'apis/autoscaling/v2',
    'Pod': 'api/v1', 'LimitRange': 'api/v1', 'ResourceQuota': 'api/v1',
    'PersistentVolumeClaim': 'api/v1', 'PersistentVolume': 'api/v1',
    'StorageClass': 'apis/storage.k8s.io/v1', 'Node': 'api/v1',
}
WITHOUT_NAMESPACE = 'PersistentVolume', 'StorageClass', 'Node'


class Refused(Exception):
    """The API server refused a request."""
    def __init__(self, status: Object) -> None:
        super().__init__(status.get('message', ''))
        self.status = status


def name_of(thing: Object) -> str:
    return str(thing['metadata']['name'])


def plural(kind: str) -> str:
    return kind.lower() + ('es' if kind.endswith('s') else 's')


def collection_path(thing: Object) -> str:
    kind = thing['kind']
    if kind in WITHOUT_NAMESPACE:
        return f'/{KINDS[kind]}/{plural(kind)}'
    namespace = thing['metadata'].get('namespace', 'default')
    return f'/{KINDS[kind]}/namespaces/{namespace}/{plural(kind)}'


def path_of(thing: Object) -> str:
    return f'{collection_path(thing)}/{name_of(thing)}'


class Api:
    """Each change returns once the copy shows it."""
    def __init__(self, certificate: str, token: str) -> None:
        self.context = ssl.create_default_context(cafile=certificate)
        self.headers = {'Authorization': f'Bearer {token}'}
        self.connection = self.connect(PATIENCE)
        self.changed = threading.Condition()
        self.changes = 0
        self.objects: dict[str, dict[str, Object]] = {kind: {} for kind in KINDS}   # by path
        self.versions = dict.fromkeys(KINDS, 0)

    def connect(self, timeout: float | None) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection('127.0.0.1', PORT, context=self.context, timeout=timeout)

    def is_ready(self) -> bool:
        try:
            self.connection.request('GET', '/readyz', headers=self.headers)
            return self.connection.getresponse().read() == b'ok'
        except (OSError, http.client.HTTPException):
            self.connection.close()
            return False

    def request(self, method: str, path: str, body: Any = None, form: str = 'json') -> Object:
        self.connection.request(method, path, None if body is None else json.dumps(body),
                                {**self.headers, 'Content-Type': f'application/{form}'})
        response = self.connection.getresponse()
        answer: Object = json.load(response)
        if response.status >= 300:
            raise Refused(answer)
        return answer

    # ---- the copy ----

    def watch(self, kind: str) -> None:
        connection = self.connect(None)
        connection.request('GET', f'/{KINDS[kind]}/{plural(kind)}?watch=1&resourceVersion=0'
                                  '&timeoutSeconds=86400', headers=self.headers)
        for event in map(json.loads, connection.getresponse()):
            thing = event['object']
            with self.changed:
                if event['type'] == 'DELETED':
                    del self.objects[kind][path_of(thing)]
                else:
                    self.objects[kind][path_of(thing)] = thing
                self.versions[kind] = int(thing['metadata']['resourceVersion'])
                self.changes += 1
                self.changed.notify_all()

    def watch_all(self) -> None:
        for kind in KINDS:
            threading.Thread(target=self.watch, args=[kind], daemon=True).start()

    def all(self, *kinds: str) -> list[Object]:
        with self.changed:
            return [thing for kind in kinds for _, thing in sorted(self.objects[kind].items())]

    def find(self, thing: Object) -> Object | None:
        """The current state of an object, or of another one with its name."""
        return self.objects[thing['kind']].get(path_of(thing))

    def happens(self, condition: Callable[[], object], seconds: float) -> bool:
        with self.changed:
            return bool(self.changed.wait_for(condition, seconds))

    def wait(self, what: str, condition: Callable[[], object]) -> None:
        if not self.happens(condition, PATIENCE):
            raise TimeoutError(f'waited in vain for {what}')

    def stays_quiet(self, changes: int, seconds: float) -> bool:
        """Whether nothing changes for this time, after the number of changes was `changes`."""
        if self.happens(lambda: self.changes != changes, seconds):
            time.sleep(0.005)       # changes come in bursts
            return False
        return True

    # ---- changes ----

    def wait_for_copy(self, thing: Object) -> None:
        version = int(thing['metadata']['resourceVersion'])
        self.wait(path_of(thing), lambda: self.versions[thing['kind']] >= version)

    def create(self, thing: Object) -> None:
        path = f'{collection_path(thing)}?fieldValidation=Strict'
        self.wait_for_copy(self.request('POST', path, thing))

    def patch(self, thing: Object, patch: Object | list[Object], part: str = '') -> None:
        """`patch` is merged, or is a list of operations. An object that is gone is skipped."""
        form = 'json-patch+json' if isinstance(patch, list) else 'merge-patch+json'
        try:
            self.wait_for_copy(self.request('PATCH', path_of(thing) + part, patch, form))
        except Refused as refusal:
            if refusal.status['reason'] not in ('NotFound', 'Conflict'):
                raise

    def is_gone(self, thing: Object) -> bool:
        current = self.find(thing)
        return not current or current['metadata']['uid'] != thing['metadata']['uid']

    def delete(self, *things: Object) -> None:
        """Removes objects of the copy at once, but not others that have replaced them."""
        for thing in things:
            options = {'gracePeriodSeconds': 0, 'propagationPolicy': 'Background',
                       'preconditions': {'uid': thing['metadata']['uid']}}
            try:
                self.request('DELETE', path_of(thing), options)
            except Refused as refusal:
                if refusal.status['reason'] not in ('NotFound', 'Conflict'):
                    raise
        for thing in things:
            if thing['metadata'].get('finalizers'):     # those of Jobs
                self.patch(thing, {'metadata': {'finalizers': None}})
        self.wait('a deletion', lambda: all(map(self.is_gone, things)))

    def evict(self, pod: Object) -> None:
        """Asks as `kubectl drain` does. Raises Refused if a budget forbids it."""
        def has_effect() -> bool:
            current = self.find(pod)
            return not current or self.is_gone(pod) or 'deletionTimestamp' in current['metadata']

        self.request('POST', f'{path_of(pod)}/eviction', {
            'apiVersion': 'policy/v1', 'kind': 'Eviction', 'metadata': {'name': name_of(pod)}})
        self.wait('an eviction', has_effect)

"""Chooses among the nodes that the real scheduler permits, as if the others were full.

The scheduler asks this extender after its own filters, and only if some node has passed them.
"""
import http.server
import json
import threading
import time
from collections.abc import Callable

from kubernetes.api import Object

STEERING_PORT = 8888
BINDING_SECONDS = 5     # the scheduler looks for a new disk once a second
Choice = Callable[[Object, list[str]], list[str]]     # the nodes that are left for a pod


def any_node(pod: Object, nodes: list[str]) -> list[str]:
    return nodes


class Steering:
    def __init__(self) -> None:
        self.choose: Choice = any_node
        self.offered: dict[str, float] = {}     # when a pod got a node, by its ID
        steering = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = 'HTTP/1.1'
            disable_nagle_algorithm = True

            def do_POST(self) -> None:
                question = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
                answer = json.dumps(steering.answer(question)).encode()
                self.send_response_only(200)
                self.send_header('Content-Length', str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

        server = http.server.ThreadingHTTPServer(('127.0.0.1', STEERING_PORT), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def answer(self, question: Object) -> Object:
        pod, permitted = question['Pod'], question['NodeNames']
        chosen = self.choose(pod, permitted)
        if chosen:
            self.offered[pod['metadata']['uid']] = time.monotonic()
        return {'NodeNames': chosen,
                'FailedNodes': {node: 'full' for node in permitted if node not in chosen}}

    def is_binding(self, pod: Object) -> bool:
        """Whether a pod without a node is about to get one."""
        offered = self.offered.get(pod['metadata']['uid'])
        return offered is not None and time.monotonic() < offered + BINDING_SECONDS

"""Requests to the HTTP APIs of members."""
import http.client
import json
from typing import Any


class Rejected(OSError):
    """A server answered, but with an error."""
    def __init__(self, status: int, text: bytes) -> None:
        super().__init__(f'{status} {text[:200].decode(errors="replace")}')
        self.status = status


def request(server: str, method: str, path: str, timeout: float, body: bytes | None = None,
            headers: dict[str, str] | None = None) -> bytes:
    """The answer of a server (HOST:PORT), over a new connection."""
    connection = http.client.HTTPConnection(server, timeout=timeout)
    try:
        connection.request(method, path, body, headers or {})
        answer = connection.getresponse()
        text = answer.read()
    except http.client.HTTPException as error:
        raise ConnectionError(f'{server}: {error!r}') from error
    finally:
        connection.close()
    if answer.status >= 300:
        raise Rejected(answer.status, text)
    return text


def call(server: str, method: str, path: str, timeout: float, body: object = None,
         headers: dict[str, str] | None = None) -> Any:
    """The same with JSON in both directions. An empty answer is None."""
    sent = None if body is None else json.dumps(body).encode()
    return json.loads(request(server, method, path, timeout, sent, headers) or 'null')

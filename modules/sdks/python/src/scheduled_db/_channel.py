"""One HTTP connection, while a request uses it."""

import http.client
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple, Protocol

# The statuses with which a node or a proxy reports that it is temporarily unavailable.
UNAVAILABLE = (502, 503, 504)


class Request(NamedTuple):
    method: str
    target: str
    headers: dict[str, str]
    body: bytes | None = None


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes


class Failure(NamedTuple):
    reason: str
    may_have_arrived: bool
    is_timeout: bool


class Silence(NamedTuple):
    """The response hasn't begun in time, but can still arrive."""

    reason: str = "timed out"


Result = Response | Failure | Silence


class Pool(Protocol):
    def write(self, connection: http.client.HTTPConnection, request: Request) -> None: ...
    def describe(self, error: Exception, is_sent: bool) -> str: ...
    def release(self, connection: http.client.HTTPConnection) -> None: ...
    def close_idle(self) -> None: ...


class Channel:
    """One thread at a time sends and receives. Another one may call `close` meanwhile."""

    def __init__(self, pool: Pool, connection: http.client.HTTPConnection) -> None:
        self._pool = pool
        self._connection = connection
        self._was_idle = connection.sock is not None
        self._lock = threading.Lock()
        self._is_sent = self._is_busy = self._is_closed = self._is_reusable = False

    def send(self, request: Request, timeout: float, wait: float = 0) -> Result:
        """Make one attempt. The node may hold the request for `wait` seconds, in addition to `timeout`."""

        def exchange() -> Result:
            self._is_sent = False
            if self._connection.sock is None:
                self._connection.timeout = timeout
                self._connection.connect()
            if self._is_closed:
                raise ConnectionAbortedError
            self._connection.sock.settimeout(timeout + wait)
            self._is_sent = True
            self._pool.write(self._connection, request)
            return self._receive()

        return self._use(exchange)

    def resume(self, timeout: float) -> Result:
        """Continue to wait after `Silence`."""

        def receive() -> Result:
            self._was_idle = False
            self._connection.sock.settimeout(timeout)
            return self._receive()

        return self._use(receive)

    def _receive(self) -> Result:
        try:
            response = self._connection.getresponse()
        except TimeoutError:
            return Silence()
        with response:
            return Response(response.status, response.headers, response.read())

    def _use(self, work: Callable[[], Result]) -> Result:
        try:
            with self._lock:
                if self._is_closed:
                    raise ConnectionAbortedError
                self._is_busy, self._is_reusable = True, False
            result = work()
            # A load balancer chooses another node only for a new connection.
            self._is_reusable = isinstance(result, Response) and result.status not in UNAVAILABLE
        except (OSError, http.client.HTTPException) as error:
            result = Failure(self._pool.describe(error, self._is_sent), self._is_sent, isinstance(error, TimeoutError))
        finally:
            with self._lock:
                if self._is_busy and self._is_closed:
                    self._connection.close()
                self._is_busy = False
        # The idle connections may lead to the same node, or through a NAT that has forgotten them. Those that have
        # become idle since a new connection was needed have just responded.
        if not self._is_reusable and not self._is_closed and (self._was_idle or not isinstance(result, Silence)):
            self._pool.close_idle()
        return result

    def close(self) -> None:
        """Return the connection to its pool if it has served a request, and otherwise end it."""
        with self._lock:
            was_closed, self._is_closed = self._is_closed, True
            if was_closed:
                return
            if self._is_busy:
                # This wakes the other thread, which closes the socket. The method of a TLS socket isn't thread-safe.
                with suppress(OSError, TypeError):
                    socket.socket.shutdown(self._connection.sock, socket.SHUT_RDWR)
            elif self._is_reusable:
                self._pool.release(self._connection)
            else:
                self._connection.close()

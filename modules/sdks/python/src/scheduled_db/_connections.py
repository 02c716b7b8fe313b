"""The pooled HTTP connections to one URL."""

import base64
import http.client
import ssl
import urllib.request
import weakref
from collections import deque
from urllib.parse import unquote, urlsplit

from ._channel import Channel, Request
from ._clock import monotonic
from ._threads import PerProcess

_MAX_IDLE_CONNECTIONS = 32
_MAX_IDLE_SECONDS = 30
_DEFAULT_ADDRESSES = (("localhost", 8080), ("127.0.0.1", 8080))
_Idle = deque[tuple[http.client.HTTPConnection, float]]


def _close_all(idle: _Idle) -> None:
    try:
        while True:
            idle.pop()[0].close()
    except IndexError:
        pass


class Connections(PerProcess):
    """A request never waits for a connection: it opens another if none is idle."""

    def __init__(self, url: str, ca_file: str | None) -> None:
        parts = urlsplit(url)
        if parts.username:
            raise ValueError("url contains credentials; pass an API key as api_key instead")
        if parts.scheme not in ("http", "https") or not parts.hostname or parts.query:
            raise ValueError(f"url is {url!r}; expected one such as http://localhost:8080")
        self.url = url
        self._tls = ssl.create_default_context(cafile=ca_file) if parts.scheme == "https" else None
        self._address = (parts.hostname, parts.port or (443 if self._tls else 80))
        self._prefix = parts.path.rstrip("/")
        self._proxy: tuple[str, int] | None = None
        self._proxy_headers: dict[str, str] = {}
        proxy = urllib.request.getproxies().get(parts.scheme)
        is_local = parts.hostname in ("localhost", "127.0.0.1", "::1")
        if proxy and not is_local and not urllib.request.proxy_bypass(parts.netloc):
            self._use_proxy(proxy)
        self._idle: _Idle = deque()
        weakref.finalize(self, _close_all, self._idle)
        super().__init__()

    def _use_proxy(self, url: str) -> None:
        proxy = urlsplit(url if "://" in url else f"http://{url}")
        self._proxy = (proxy.hostname or "", proxy.port or 80)
        if proxy.username:
            credentials = unquote(f"{proxy.username}:{proxy.password or ''}").encode()
            self._proxy_headers["Proxy-Authorization"] = f"Basic {base64.b64encode(credentials).decode()}"
        if not self._tls:
            self._prefix = self.url.rstrip("/")

    def _reset(self) -> None:
        _close_all(self._idle)

    def take(self, may_reuse: bool) -> Channel:
        """Return an idle connection, or one that opens with its first request."""
        return Channel(self, self._take(may_reuse))

    def _take(self, may_reuse: bool) -> http.client.HTTPConnection:
        try:
            while may_reuse:
                connection, since = self._idle.pop()
                if monotonic() - since < _MAX_IDLE_SECONDS:
                    return connection
                connection.close()
        except IndexError:
            pass
        if not self._tls:
            return http.client.HTTPConnection(*(self._proxy or self._address))
        connection = http.client.HTTPSConnection(*(self._proxy or self._address), context=self._tls)
        if self._proxy:
            connection.set_tunnel(*self._address, headers=self._proxy_headers)
        return connection

    def write(self, connection: http.client.HTTPConnection, request: Request) -> None:
        headers = request.headers if self._tls else {**request.headers, **self._proxy_headers}
        connection.request(request.method, self._prefix + request.target, request.body, headers)

    def describe(self, error: Exception, is_sent: bool) -> str:
        reason = str(error) or type(error).__name__
        if self._address in _DEFAULT_ADDRESSES and not is_sent and not isinstance(error, TimeoutError | ssl.SSLError):
            reason += '. To start a node, run "scheduled-db"; to use another one, set SCHEDULED_DB_URL'
        return reason

    def release(self, connection: http.client.HTTPConnection) -> None:
        if len(self._idle) < _MAX_IDLE_CONNECTIONS:
            self._idle.append((connection, monotonic()))
        else:
            connection.close()

    def close_idle(self) -> None:
        _close_all(self._idle)

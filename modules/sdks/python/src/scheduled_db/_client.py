"""The part of an `App` that sends requests, for the modules that `App` is built from."""

from typing import Protocol

from ._creates import Creator
from ._send_buffer import SendBuffer
from ._transport import Transport
from ._wire import Json


class JobControl(Protocol):
    """The operations of `app.jobs` that a handle uses."""

    def _cancel_directly(self, job_id: str, reason: str | None) -> Json: ...

    def _send_event_directly(self, job_id: str, name: str, value: object, event_id: str | None) -> bool: ...


class Client(Protocol):
    """An application's connection. It opens on first use, and the test fixture can replace it."""

    _has_outbox: bool

    @property
    def _send_buffer(self) -> SendBuffer: ...

    @property
    def jobs(self) -> JobControl: ...

    @property
    def _creator(self) -> Creator: ...

    @property
    def _transport(self) -> Transport: ...

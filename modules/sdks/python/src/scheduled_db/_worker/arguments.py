"""Reads a handler's arguments. Only an unknown field costs a request, for the label that may allow ignoring it."""

from typing import Any

from .._defaults_label import IgnorableFields
from .._errors import ApiError, ConversionError, is_temporary
from .._lease import Lease
from .._parameters import Parameters
from .._threads import WORK
from .._wire import route

Arguments = tuple[list[Any], dict[str, Any]]


class ArgumentReader:
    def __init__(self, parameters: Parameters, payload: object, lease: Lease) -> None:
        self._parameters = parameters
        self._payload = payload
        self._lease = lease
        self._ignorable = IgnorableFields()
        self._refusal: ApiError | None = None

    def read(self) -> Arguments:
        if arguments := self._without_label():
            return arguments
        self._load_label()
        return self._convert()

    async def aread(self) -> Arguments:
        if arguments := self._without_label():
            return arguments
        await WORK.run(self._load_label)
        return self._convert()

    def _without_label(self) -> Arguments | None:
        try:
            arguments = self._convert()
        except ConversionError:
            if self._ignorable.was_asked:
                return None
            raise
        return None if self._ignorable.was_asked else arguments

    def _load_label(self) -> None:
        try:
            job = self._lease.transport.send("GET", route("jobs", self._lease.granted["job_id"]))
        except ApiError as error:
            if is_temporary(error):
                raise
            self._refusal = error
        else:
            self._ignorable.load(job, self._payload)

    def _convert(self) -> Arguments:
        try:
            return self._parameters.arguments(self._payload, self._ignorable)
        except ConversionError as error:
            if not self._refusal:
                raise
            raise ConversionError(
                f"{error}. To ignore a field that has its default, the worker must read the job: {self._refusal}"
            ) from error

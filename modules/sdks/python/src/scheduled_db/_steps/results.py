"""Checks what a step is about to store, and restores it."""

from functools import partial
from typing import Any

from .. import _open_writes
from .._errors import ConversionError
from .._task import MAX_VALUE_BYTES
from .._wire import dumps
from . import step_values, unstored_value
from .calls import Call
from .formats import FAILED_TRY, failed_try_in
from .handler_pass import HandlerPass
from .marks import id_of


class Results:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass, self._journal = handler_pass, handler_pass.journal
        self._changed_names: set[str] = set()

    def compare_arguments(self, call: Call, work: partial[Any], *, is_try: bool) -> None:
        """Warn if the uses of a name have moved to other items."""
        name, marks = call.key[0], self._journal.marks
        if digest := step_values.digest_of(work):
            if call.key not in self._journal.entries:
                marks.add("arguments", id_of(*call.key), digest, into=call.marks)
            elif digest != marks["arguments"].get(id_of(*call.key), digest):
                self._changed_names.add(name)
        is_repeated = call.previous or ((name, 2) in self._journal.entries and not is_try)
        if name in self._changed_names and is_repeated:
            self._changed_names.discard(name)
            self._pass.warn(
                f'repeats the step "{name}" with other arguments than in an earlier pass, so it may skip or repeat '
                "items; put each item's ID in the name"
            )

    def encoded(self, call: Call, value: object, hint: Any, *, is_try: bool) -> Any:
        """Convert a step's value. A failure is final, because each retry would repeat the work."""
        if _open_writes.exist():
            self._pass.warn(
                "finishes a step while a SQLAlchemy transaction has uncommitted writes, so a rollback could undo work "
                "that is stored as finished; commit inside the step"
            )
        subject = f'the value of the step "{call.key[0]}"'
        try:
            data = step_values.stored(value, hint, subject, self._pass.lease.app)
        except ConversionError as error:
            if not unstored_value.can_replace(value):
                raise self._pass.reject(str(error)) from None
            return unstored_value.record_of(value, str(error))
        if failed_try_in(data) or (is_try and isinstance(data, dict) and FAILED_TRY in data):
            raise self._pass.reject(f'{subject} has the key "{FAILED_TRY}", which marks a failed try; use another key')
        if (size := len(dumps(data))) > MAX_VALUE_BYTES:
            raise self._pass.reject(
                f"{subject} has {size} bytes; the limit is {MAX_VALUE_BYTES}, so return a reference to it"
            )
        return data

    def value_of(self, call: Call, hint: Any) -> Any:
        """Return a finished step's value. The first pass gets the same copy as later ones."""
        data = self._journal.entries[call.key].get("result")
        if unstored_value.is_record(data):
            return unstored_value.UnstoredValue(data, self._pass.reject)
        try:
            subject = f'the stored value of the step "{call.key[0]}"'
            return step_values.restored(data, hint, subject, self._pass.lease.app)
        except ConversionError as error:
            self._pass.fail(error)
            raise

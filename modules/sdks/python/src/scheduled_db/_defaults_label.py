"""Tells older code which unknown fields of an argument it may ignore, because they have their defaults.

The payload has every field of a dataclass, because the worker's defaults can differ from the sender's. It has no room
for this list, because release 1.3 and other languages reject further fields.

The label's value is a digest of the payload, so that an edit of the job invalidates it, followed by one digest per
field. A field is listed only if no field with the same digest is set anywhere in the arguments.
"""

import base64
import functools
import hashlib
import json
from collections.abc import Mapping, Set
from typing import Any

from ._values.comparison import parts_of
from ._values.defaults import declared_fields, has_default
from ._values.scalars import JSON_TYPES
from ._wire import Json

LABEL = "python-defaults"
_PAYLOAD_CHARACTERS, _FIELD_CHARACTERS = 8, 4
_MAX_FIELDS = (256 - _PAYLOAD_CHARACTERS) // _FIELD_CHARACTERS
# A job can have 32, and the server adds one to a child.
_MAX_LABELS = 31


def _digest(value: object, characters: int) -> str:
    digest = hashlib.sha256(json.dumps(value, sort_keys=True).encode()).digest()
    return base64.urlsafe_b64encode(digest).decode()[:characters]


@functools.lru_cache(maxsize=4096)
def _field_digest(owner: str, name: str) -> str:
    return _digest([owner.partition("[")[0], name], _FIELD_CHARACTERS)


class DefaultedFields:
    """Collects the fields of the records and models that a sender writes."""

    def __init__(self) -> None:
        # Each field's distance from the end of its class, where new fields usually are.
        self._defaulted: dict[str, int] = {}
        self._set: set[str] = set()

    def add(self, record: Any, model: str = "") -> None:
        """Add an instance. Pydantic's errors don't name a class, so nested fields belong to the outermost model."""
        kind: Any = type(record)
        model = model or (kind.__name__ if hasattr(kind, "model_fields") else "")
        for distance, (name, field) in enumerate(reversed(declared_fields(kind).items())):
            is_default = has_default(record, name, getattr(record, name, None))
            for each in {name, (model and getattr(field, "serialization_alias", None)) or name}:
                digest = _field_digest(model or kind.__name__, each)
                if is_default:
                    self._defaulted[digest] = min(distance, self._defaulted.get(digest, distance))
                else:
                    self._set.add(digest)
        if model:
            keys = record if isinstance(record, Mapping) else getattr(record, "model_extra", None) or ()
            self._set.update(_field_digest(model, key) for key in keys if isinstance(key, str))
            for part in record if isinstance(record, Set) else (parts_of(record) or {}).values():
                if type(part) not in JSON_TYPES:
                    self.add(part, model)

    def labeled(self, job: Json) -> Json:
        """Return a job's fields, with the label if it is needed and fits."""
        listed = sorted((distance, digest) for digest, distance in self._defaulted.items() if digest not in self._set)
        labels = job.get("labels", {})
        if not listed or len(labels) >= _MAX_LABELS:
            return job
        value = _digest(job["payload"], _PAYLOAD_CHARACTERS) + "".join(digest for _, digest in listed[:_MAX_FIELDS])
        return job | {"labels": labels | {LABEL: value}}


def unlabeled(job: Json) -> Json:
    return job | {"labels": {name: value for name, value in job["labels"].items() if name != LABEL}}


class IgnorableFields:
    """Answers a worker's questions about unknown fields. A lease has no labels, so they are loaded on demand."""

    def __init__(self) -> None:
        self.was_asked = False
        self._digests: set[str] = set()

    def load(self, job: Json, payload: object) -> None:
        value = job.get("labels", {}).get(LABEL, "")
        if value.startswith(_digest(payload, _PAYLOAD_CHARACTERS)):
            starts = range(_PAYLOAD_CHARACTERS, len(value), _FIELD_CHARACTERS)
            self._digests = {value[start : start + _FIELD_CHARACTERS] for start in starts}

    def __call__(self, owner: type, name: str) -> bool:
        self.was_asked = True
        return _field_digest(owner.__name__, name) in self._digests

"""Converts values that have no type hint. Standard types that JSON lacks get a tag, from a fixed list."""

from collections.abc import Callable, Mapping
from typing import Any

from .._wire import Json
from .scalars import JSON_TYPES, TEXT_FORMS, is_text, mismatch, read_text, write_primitive, write_text
from .sets import builtin_type, stable_frozenset, stable_set

TAG = "$python"
_SCALARS = {kind.__name__: kind for kind in TEXT_FORMS}
_CONTAINERS: dict[str, Callable[[Any], Any]] = {
    "tuple": tuple,
    "set": stable_set,
    "frozenset": stable_frozenset,
    "dict": dict,
}


def is_tagged(data: object) -> bool:
    return type(data) is dict and TAG in data and len(data) == 2 and "value" in data


def tagged(name: str, data: object) -> Json:
    return {TAG: name, "value": data}


def require_single_values(value: Mapping[Any, Any], path: str) -> None:
    """Reject a dictionary, such as Django's `request.POST`, whose items hide all values of a key but one."""
    if (getlist := getattr(value, "getlist", None)) and any(len(getlist(key)) > 1 for key in value):
        raise mismatch(value, "one value per key, or a dict of lists", path)


class Untyped:
    """Writes a tuple as an array, as other languages and release 1.3 expect, unless it must stay hashable."""

    key = TAG
    expected = "a JSON value, or a type hint that says how to read it"

    def __init__(self, *, tags: bool) -> None:
        self._tags = tags

    def write(self, value: Any, path: str, keeps_tuples: bool = False) -> Any:
        if type(value) in JSON_TYPES:
            return value
        if isinstance(value, dict):
            return self._write_dict(value, path, keeps_tuples)
        if isinstance(value, list) or (isinstance(value, tuple) and not keeps_tuples):
            return [self.write(item, f"{path}[{index}]", keeps_tuples) for index, item in enumerate(value)]
        for kind in (float, str, int):
            if isinstance(value, kind):
                return write_primitive(value, kind, path)
        if is_text(value):
            return str(value)
        if self._tags:
            if (container := builtin_type(value)) in (tuple, set, frozenset):
                items = self.write(list(value), path, True)
                return {self.key: container.__name__, "value": items if container is tuple else sorted(items, key=repr)}
            for name, scalar in _SCALARS.items():
                if isinstance(value, scalar):
                    return {self.key: name, "value": write_text(value, scalar, path)}
        raise mismatch(value, self.expected, path)

    def _write_dict(self, value: dict[Any, Any], path: str, keeps_tuples: bool) -> Json:
        require_single_values(value, path)
        subject = f"a key of {path}"
        pairs = [
            [self._write_key(key, subject), self.write(item, f"{path}[{key!r}]", keeps_tuples)]
            for key, item in value.items()
        ]
        is_reserved = self.key in value or TAG in value
        if not self._tags or (not is_reserved and all(type(key) is str for key, _ in pairs)):
            return dict(pairs)
        return {self.key: "dict", "value": pairs}

    def _write_key(self, key: Any, path: str) -> Any:
        if type(key) is str:
            return key
        return self.write(key, path, True) if self._tags else write_primitive(key, str, path)

    def read(self, data: Any, path: str) -> Any:
        if type(data) is list:
            return [item if type(item) in JSON_TYPES else self.read(item, path) for item in data]
        if type(data) is not dict:
            return data
        if len(data) == 2 and "value" in data and (self.key in data or TAG in data):
            return self._read_tagged(data, path)
        return {key: item if type(item) in JSON_TYPES else self.read(item, path) for key, item in data.items()}

    def _read_tagged(self, data: Json, path: str) -> Any:
        name = str(data.get(self.key, data.get(TAG)))
        if name in _SCALARS:
            return read_text(data["value"], _SCALARS[name], path)
        content = self.read(data["value"], path)
        if name not in _CONTAINERS:
            # The member of a union is only JSON to a reader that lacks the hint.
            return content if TAG in data else data | {"value": content}
        try:
            return _CONTAINERS[name](content)
        except (TypeError, ValueError):
            raise mismatch(content, f"the items of a {name}", path) from None


PLAIN = Untyped(tags=False)
TAGGED = Untyped(tags=True)
